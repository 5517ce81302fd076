/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/yaml-json.h"

#include <assert.h>
#include <string.h>

#include "config/yaml-scalar.h"
#include "model/alert.h"
#include "wire/codec.h"
#include "wire/scan.h"

/* ---- YAML -> JSON ---- */

static void append_typed(GString *s, const Tree *scalar) {
        char number[G_ASCII_DTOSTR_BUF_SIZE];
        bool value = false;

        switch (scalar->plain ? scalar_type(scalar->text) : SCALAR_STRING) {
        case SCALAR_NULL:
                g_string_append(s, "null");
                break;
        case SCALAR_BOOL:
                (void) scalar_to_bool(scalar->text, &value);
                g_string_append(s, value ? "true" : "false");
                break;
        case SCALAR_INT:
                g_string_append_printf(s, "%" G_GINT64_FORMAT, g_ascii_strtoll(scalar->text, NULL, 10));
                break;
        case SCALAR_FLOAT:
                g_string_append(s,
                                g_ascii_dtostr(number, sizeof number, g_ascii_strtod(scalar->text, NULL)));
                if (!strpbrk(number, ".e")) /* stays a number with a fraction */
                        g_string_append(s, ".0");
                break;
        case SCALAR_STRING:
                codec_append_text(s, scalar->text);
                break;
        }
}

/* typed: it belongs to an unknown field. As deep as the tree, which DEPTH_MAX_YAML limits. */
static void append_tree(GString *s, const Tree *tree, const ObjectType *type, bool typed);

static void append_items(GString *s, const Tree *list, const ObjectType *type, bool typed) {
        g_string_append_c(s, '[');
        for (unsigned i = 0; i < list->items->len; i++) {
                const Tree *item = g_ptr_array_index(list->items, i);

                if (i > 0)
                        g_string_append_c(s, ',');
                if (!typed && !type && tree_is_null(item)) /* of a list of texts */
                        g_string_append(s, "\"\"");
                else
                        append_tree(s, item, type, typed);
        }
        g_string_append_c(s, ']');
}

static void append_pairs(GString *s, const Tree *mapping, const ObjectType *type, bool typed) {
        const Tree *kind = type == &alert_type ? tree_get(mapping, "type") : NULL;
        /* settings are texts: `from: +4930123456` */
        const bool has_settings = kind && kind->kind == TREE_SCALAR && alert_type_is_preset(kind->text);

        g_string_append_c(s, '{');
        for (size_t i = 0; i < tree_n_pairs(mapping); i++) {
                const char *key = tree_key(mapping, i)->text;
                const Field *field = type ? object_field(type, key) : NULL;
                const bool is_setting = has_settings && !g_str_equal(key, CODEC_NEWER_FIELDS);

                if (i > 0)
                        g_string_append_c(s, ',');
                codec_append_text(s, key);
                g_string_append_c(s, ':');
                append_tree(s, tree_value(mapping, i), field ? field->object : NULL,
                                typed || (type && (field ? field->type == FIELD_JSON : !is_setting)));
        }
        g_string_append_c(s, '}');
}

static void append_tree(GString *s, const Tree *tree, const ObjectType *type, bool typed) {
        if (tree->kind == TREE_SEQUENCE)
                append_items(s, tree, type, typed);
        else if (tree->kind == TREE_MAPPING)
                append_pairs(s, tree, type, typed);
        else if (typed || tree_is_null(tree))
                append_typed(s, tree);
        else
                codec_append_text(s, tree->text);
}

void tree_to_json(GString *s, const Tree *tree, const ObjectType *type) {
        assert(s);
        assert(tree);

        append_tree(s, tree, type, /* typed= */ !type);
}

/* ---- JSON -> YAML ---- */

static void append_value(GString *s, Scan *scan, unsigned indent);

static char *next_text(Scan *scan) {
        ScanText text = { .text = "" };

        (void) scan_string(scan, &text);
        return scan_text_value(&text, /* ret_size= */ NULL);
}

static char *next_name(Scan *scan) {
        ScanText name = { .text = "" };

        (void) scan_name(scan, &name);
        return scan_text_value(&name, /* ret_size= */ NULL);
}

/* null, true, false and numbers look alike in YAML */
static void append_literal(GString *s, Scan *scan) {
        const char *begin;

        (void) scan_peek(scan);
        begin = scan->p;
        (void) scan_skip(scan);
        g_string_append_len(s, begin, scan->p - begin);
}

static void append_key(GString *s, const char *name, unsigned indent) {
        size_t begin = s->len;

        scalar_append(s, name);
        if (s->len - begin > 1000) { /* YAML's keys of the simple form have 1024 characters at most */
                g_string_insert(s, (gssize) begin, "? ");
                g_string_append_printf(s, "\n%*s", (int) indent, "");
        }
        g_string_append_c(s, ':');
}

/* first_prefix: what the first line has instead of its indentation ("  - "), or NULL */
static void append_members(GString *s, Scan *scan, unsigned indent, const char *first_prefix) {
        bool first = true;

        (void) scan_enter(scan, '{');
        while (scan_next(scan, '}', &first) > 0) {
                g_autofree char *name = next_name(scan);

                if (first_prefix)
                        g_string_append(s, first_prefix);
                else
                        g_string_append_printf(s, "%*s", (int) indent, "");
                first_prefix = NULL;
                append_key(s, name, indent);
                append_value(s, scan, indent);
        }
}

static bool is_empty(const Scan *scan, char closing) {
        Scan ahead = *scan;

        ahead.p++;
        return scan_peek(&ahead) == closing;
}

static void append_list(GString *s, Scan *scan, unsigned indent) {
        g_autofree char *bullet = g_strdup_printf("%*s- ", (int) indent, "");
        bool first = true;

        (void) scan_enter(scan, '[');
        while (scan_next(scan, ']', &first) > 0)
                if (scan_peek(scan) == '{' && !is_empty(scan, '}'))
                        append_members(s, scan, indent + 2, bullet);
                else if (scan_peek(scan) == '"') { /* on one line */
                        g_autofree char *text = next_text(scan);

                        g_string_append(s, bullet);
                        scalar_append(s, text);
                        g_string_append_c(s, '\n');
                } else {
                        g_string_append_len(s, bullet, indent + 1);
                        append_value(s, scan, indent);
                }
}

/* An object with one member that is neither object nor list, on one line. */
static bool append_in_braces(GString *s, Scan *scan) {
        g_autofree char *name = NULL, *text = NULL;
        size_t begin = s->len;
        Scan ahead = *scan;
        bool first = true;

        (void) scan_enter(&ahead, '{');
        (void) scan_next(&ahead, '}', &first);
        name = next_name(&ahead);
        if (strchr("{[", scan_peek(&ahead)))
                return false;

        g_string_append(s, " {");
        scalar_append_in_braces(s, name);
        g_string_append(s, ": ");
        if (scan_peek(&ahead) == '"') {
                text = next_text(&ahead);
                scalar_append_in_braces(s, text);
        } else
                append_literal(s, &ahead);
        if (scan_next(&ahead, '}', &first) > 0 || s->len - begin > 1000 || (text && strchr(text, '\n'))) {
                g_string_truncate(s, begin);
                return false;
        }
        g_string_append(s, "}\n");
        *scan = ahead;
        return true;
}

/* after "key:" or "-" */
static void append_value(GString *s, Scan *scan, unsigned indent) {
        g_autofree char *text = NULL;

        switch (scan_peek(scan)) {
        case '{':
                if (is_empty(scan, '}'))
                        g_string_append(s, " {}\n");
                else if (append_in_braces(s, scan))
                        break;
                else
                        g_string_append_c(s, '\n');
                append_members(s, scan, indent + 2, NULL);
                break;
        case '[':
                g_string_append(s, is_empty(scan, ']') ? " []\n" : "\n");
                append_list(s, scan, indent + 2);
                break;
        case '"':
                text = next_text(scan);
                g_string_append_c(s, ' ');
                scalar_append_value(s, text, indent);
                break;
        default:
                g_string_append_c(s, ' ');
                append_literal(s, scan);
                g_string_append_c(s, '\n');
        }
}

void json_to_yaml(GString *s, const char *json, size_t size) {
        Scan scan;

        assert(s);

        (void) scan_init(&scan, json, size);
        (void) scan_peek(&scan);
        if (is_empty(&scan, '}'))
                g_string_append(s, "{}\n");
        append_members(s, &scan, /* indent= */ 0, NULL);
        scan_done(&scan);
}
