/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/hold.h"

#include <assert.h>

#include "base/limits.h"
#include "model/level.h"

#define KIND_ROW(kind, name, places, sentence) { name, places, sentence },
static const struct {
        const char *name;
        HoldPlace places;
        const char *sentence;
} kinds[] = { HOLD_KINDS(KIND_ROW) };
static_assert(G_N_ELEMENTS(kinds) == _HOLD_KIND_MAX, "each kind of hold has a row");
DEFINE_STRTAB_OF(hold_kind, HoldKind, kinds);

bool hold_kind_is_in(int kind, HoldPlace place) {
        return kind >= 0 && kind < _HOLD_KIND_MAX && (kinds[kind].places & place);
}

const char *hold_kind_sentence(HoldKind kind) {
        assert(kind >= 0 && kind < _HOLD_KIND_MAX);
        return kinds[kind].sentence;
}

/* No check has a path before that level. */
static uint64_t level_of_kind(const void *object) {
        return ((const HoldInfo *) object)->kind == HOLD_PATH_DOWN ? LEVEL_2_1 : 0;
}

static const Field hold_info_fields[] = {
        FIELD(HoldInfo, kind, FIELD_ENUM, .names = &hold_kind_table, .value_since = level_of_kind),
        FIELD(HoldInfo, name, FIELD_STRING),
        FIELD(HoldInfo, until, FIELD_TIME),
        FIELD(HoldInfo, reason, FIELD_STRING),
        FIELD(HoldInfo, only_hours, FIELD_BOOL),
};
const ObjectType hold_info_type = OBJECT_TYPE(HoldInfo, "hold", hold_info_fields);

static const Field withheld_fields[] = {
        FIELD(Withheld, alert, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Withheld, event, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Withheld, reason, FIELD_STRING, .max = NAME_MAX_BYTES),
};
const ObjectType withheld_type = OBJECT_TYPE(Withheld, "withheld", withheld_fields);
