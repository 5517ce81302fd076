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

/* typed: scalars keep their YAML type. As deep as the tree, which DEPTH_MAX_YAML limits. */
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

/* ---- other ways to write a list ---- */

#define LIST_TEXT_MAX_BYTES 4096

static bool has_only_scalars(const Tree *tree) {
        FOREACH (const Tree, item, tree->items)
                if (item->kind != TREE_SCALAR)
                        return false;
        return true;
}

static void append_element(GString *s, const char *text) {
        if (s->str[s->len - 1] != '[')
                g_string_append_c(s, ',');
        codec_append_text(s, text);
}

/* `expect_status: [200, 204]` */
static void append_joined(GString *s, const Tree *list) {
        g_autoptr(GString) joined = g_string_new(NULL);

        FOREACH (const Tree, item, list->items)
                g_string_append_printf(joined, "%s%s", joined->len > 0 ? "," : "", item->text);
        codec_append_text(s, joined->str);
}

/* `tags: web, prod`, with the rules of the field's option */
static void append_split(GString *s, const char *text, const Field *field) {
        g_auto(GStrv) parts = g_strsplit(text, ",", field->flags & FIELD_REPEATED ? 1 : -1);

        g_string_append_c(s, '[');
        for (char **part = parts; *part; part++)
                if (*g_strstrip(*part))
                        append_element(s, *part);
        g_string_append_c(s, ']');
}

static void append_header_pairs(GString *s, const Tree *mapping) {
        for (size_t i = 0; i < tree_n_pairs(mapping); i++) {
                g_autofree char *line = g_strconcat(
                                tree_key(mapping, i)->text, ": ", tree_value(mapping, i)->text, NULL);

                append_element(s, line);
        }
}

static bool is_header_mapping(const Tree *tree) {
        return tree->kind == TREE_MAPPING && has_only_scalars(tree);
}

/* For YAML, the header in `- Accept: text/html` is a mapping. */
static void append_headers(GString *s, const Tree *tree) {
        g_string_append_c(s, '[');
        if (tree->kind == TREE_MAPPING)
                append_header_pairs(s, tree);
        for (unsigned i = 0; tree->kind == TREE_SEQUENCE && i < tree->items->len; i++) {
                const Tree *item = tree->items->pdata[i];

                if (item->kind == TREE_MAPPING)
                        append_header_pairs(s, item);
                else
                        append_element(s, item->text);
        }
        g_string_append_c(s, ']');
}

static bool holds_headers(const Tree *tree) {
        if (tree->kind != TREE_SEQUENCE)
                return is_header_mapping(tree) && !tree_get(tree, "kept") && !tree_get(tree, "credential") &&
                       !tree_get(tree, "file");
        FOREACH (const Tree, item, tree->items)
                if (item->kind == TREE_SEQUENCE || (item->kind == TREE_MAPPING && !holds_headers(item)))
                        return false;
        return true;
}

/* Returns false if the value needs no conversion, or none helps. */
static bool append_other_form(GString *s, const Tree *value, const Field *field) {
        if (field->flags & FIELD_NUMERIC && value->kind == TREE_SEQUENCE && has_only_scalars(value))
                append_joined(s, value);
        else if (field->type == FIELD_STRV && value->kind == TREE_SCALAR && !tree_is_null(value) &&
                        strlen(value->text) <= LIST_TEXT_MAX_BYTES)
                append_split(s, value->text, field);
        else if (field->type == FIELD_STRV && g_strcmp0(field->value, "NAME:VALUE") == 0 &&
                        holds_headers(value))
                append_headers(s, value);
        else
                return false;
        return true;
}

/* ---- objects ---- */

static void append_pairs(GString *s, const Tree *mapping, const ObjectType *type, bool typed) {
        const Tree *kind = type == &alert_type ? tree_get(mapping, "type") : NULL;
        /* settings are texts: `from: +4930123456` */
        const bool has_settings = kind && kind->kind == TREE_SCALAR && alert_type_is_preset(kind->text);

        g_string_append_c(s, '{');
        for (size_t i = 0; i < tree_n_pairs(mapping); i++) {
                const char *key = tree_key(mapping, i)->text;
                const Field *field = type ? object_field(type, key) : NULL;

                if (i > 0)
                        g_string_append_c(s, ',');
                codec_append_text(s, key);
                g_string_append_c(s, ':');
                if (field && !(has_settings && field->flags & FIELD_YIELDS) &&
                                append_other_form(s, tree_value(mapping, i), field))
                        continue;
                append_tree(s, tree_value(mapping, i), field ? field->object : NULL,
                                typed || (type && (field ? field->type == FIELD_JSON : !has_settings)));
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
