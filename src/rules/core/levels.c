/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The level of each member. It is stored, so that a member that is down does not block a feature after this
 * node's restart. */

#include "core/levels.h"

#include <string.h>

#include "base/limits.h"
#include "core/state.h"
#include "wire/codec.h"

static const Field member_level_fields[] = {
        FIELD(MemberLevel, node_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(MemberLevel, level, FIELD_UINT),
};
const ObjectType member_level_type = OBJECT_TYPE(MemberLevel, "member", member_level_fields);

static const Field levels_fields[] = {
        FIELD(Levels, members, FIELD_LIST, .object = &member_level_type, .max = PEERS_MAX),
};
const ObjectType levels_type = OBJECT_TYPE(Levels, "levels", levels_fields);

Levels *levels_load(const char *text) {
        void *levels = NULL;

        if (!text || codec_decode(&levels_type, text, strlen(text), &levels, NULL) < 0)
                return levels_new();
        return levels;
}

uint64_t levels_get(const Core *core, const char *node_id) {
        if (g_str_equal(node_id, core->node_id))
                return LEVEL_OWN;
        FOREACH (const MemberLevel, member, core->levels->members)
                if (g_strcmp0(member->node_id, node_id) == 0)
                        return member->level;
        return LEVEL_NONE;
}

/* A node that has just joined or that lags can get the hello of a member before the value that has it. */
static bool may_be_member(const Core *core, const char *node_id) {
        return value_peer(core->value, node_id) ||
               (!value_barred_node(core->value, node_id) && list_length(core->levels->members) < PEERS_MAX);
}

/* Also forgets the nodes that were removed. */
static void set_level(Core *core, const char *node_id, uint64_t level) {
        Levels *levels;

        if (levels_get(core, node_id) == level)
                return;

        levels = levels_new();
        levels->members = object_list_new(&member_level_type);
        g_ptr_array_add(levels->members, member_level_copy(&(MemberLevel){ (char *) node_id, level }));
        FOREACH (const MemberLevel, member, core->levels->members)
                if (g_strcmp0(member->node_id, node_id) != 0 && may_be_member(core, member->node_id))
                        g_ptr_array_add(levels->members, member_level_copy(member));
        (void) levels_free(core->levels);
        core->levels = levels;
        core_emit(core, CORE_LEVELS)->kept = codec_encode_text(&levels_type, levels);
}

void levels_read_hello(Core *core, const char *node_id, uint64_t level) {
        const uint64_t before = levels_get(core, node_id);

        /* Its first messages will tell which of the two releases it is. */
        if (level == LEVEL_NONE)
                level = CLAMP(before, LEVEL_SECOND_RELEASE, LEVEL_THIRD_RELEASE);
        set_level(core, node_id, level);
}

void levels_read_sign(Core *core, const char *node_id, bool has_sign) {
        if (levels_get(core, node_id) <= LEVEL_THIRD_RELEASE)
                set_level(core, node_id, has_sign ? LEVEL_THIRD_RELEASE : LEVEL_SECOND_RELEASE);
}
