/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/extra-fields.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include <json-glib/json-glib.h>

#include "wire/codec.h"
#include "wire/scan.h"

#define MARK "{\"kept\":true}"

/* One member, with its value as raw JSON. */
typedef struct Member {
        char *name;
        const char *value; /* borrowed */
        size_t size;
} Member;

static void member_clear(void *member) {
        g_free(((Member *) member)->name);
}

/* The codec has read the text before, so it is valid. */
static GArray *members_of(const char *json, size_t size) {
        GArray *members = g_array_new(/* zero_terminated= */ FALSE, /* clear= */ FALSE, sizeof(Member));
        bool first = true;
        ScanText name;
        Scan scan;

        g_array_set_clear_func(members, member_clear);
        if (scan_init(&scan, json, size) >= 0 && scan_enter(&scan, '{') >= 0)
                while (scan_next(&scan, '}', &first) > 0 && scan_name(&scan, &name) >= 0) {
                        Member member = { .name = scan_text_value(&name, /* ret_size= */ NULL) };

                        (void) scan_peek(&scan);
                        member.value = scan.p;
                        (void) scan_skip(&scan);
                        member.size = (size_t) (scan.p - member.value);
                        g_array_append_val(members, member);
                }
        scan_done(&scan);
        return members;
}

static void append_member(GString *s, const char *name, const char *value, size_t size) {
        g_string_append_c(s, s->len > 0 ? ',' : '{');
        codec_append_text(s, name);
        g_string_append_c(s, ':');
        g_string_append_len(s, value, (gssize) size);
}

char **extra_names(const char *extra) {
        g_autoptr(GArray) members = members_of(extra, extra ? strlen(extra) : 0);
        char **names = g_new0(char *, members->len + 1);

        for (unsigned i = 0; i < members->len; i++)
                names[i] = g_steal_pointer(&g_array_index(members, Member, i).name);
        return names;
}

bool extra_equal(const char *a, const char *b) {
        g_autoptr(JsonNode) node_a = NULL, node_b = NULL;

        if (g_strcmp0(a, b) == 0)
                return true;
        node_a = a ? json_from_string(a, NULL) : NULL;
        node_b = b ? json_from_string(b, NULL) : NULL;
        return node_a && node_b && json_node_equal(node_a, node_b);
}

char *extra_mask(const char *extra) {
        g_autoptr(GArray) members = members_of(extra, extra ? strlen(extra) : 0);
        g_autoptr(GString) s = g_string_new(NULL);

        for (unsigned i = 0; i < members->len; i++)
                append_member(s, g_array_index(members, Member, i).name, MARK, strlen(MARK));
        if (s->len == 0)
                return NULL;
        g_string_append_c(s, '}');
        return g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
}

static bool is_mark(const Member *member) {
        g_autoptr(GArray) inner = members_of(member->value, member->size);
        const Member *kept;

        if (inner->len != 1)
                return false;
        kept = &g_array_index(inner, Member, 0);
        return strcmp(kept->name, "kept") == 0 && kept->size == strlen("true") &&
               memcmp(kept->value, "true", kept->size) == 0;
}

char **extra_values(const char *extra) {
        g_autoptr(GArray) members = members_of(extra, extra ? strlen(extra) : 0);
        char **values = g_new0(char *, members->len + 1);

        for (unsigned i = 0; i < members->len; i++) {
                const Member *member = &g_array_index(members, Member, i);

                values[i] = g_strndup(member->value, is_mark(member) ? 0 : member->size);
        }
        return values;
}

int extra_resolve(char **extra, const char *base) {
        g_autoptr(GHashTable) before = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GArray) members = NULL, base_members = NULL;
        g_autoptr(GString) s = g_string_new(NULL);

        assert(extra);

        if (!*extra)
                return 0;
        members = members_of(*extra, strlen(*extra));
        base_members = members_of(base, base ? strlen(base) : 0);
        for (unsigned i = 0; i < base_members->len; i++) {
                Member *member = &g_array_index(base_members, Member, i);

                g_hash_table_insert(before, member->name, member);
        }
        for (unsigned i = 0; i < members->len; i++) {
                const Member *member = &g_array_index(members, Member, i), *value = member;

                if (is_mark(member))
                        value = g_hash_table_lookup(before, member->name);
                if (!value)
                        return -ENOKEY;
                append_member(s, member->name, value->value, value->size);
        }
        if (s->len == 0)
                return 0;
        g_string_append_c(s, '}');
        g_free(*extra);
        *extra = g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
        return 0;
}
