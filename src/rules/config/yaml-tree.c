/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/yaml-tree.h"

#include <assert.h>
#include <errno.h>
#include <string.h>
#include <yaml.h>

#include "base/limits.h"
#include "base/text.h"
#include "config/yaml-anchors.h"
#include "config/yaml-mistakes.h"
#include "config/yaml-scalar.h"

typedef struct Reader {
        yaml_parser_t yaml;
        const char *text;
        size_t size;
        size_t n_nodes;
        size_t index, offset; /* of offset_of(): one position in characters and in bytes */
        Anchors anchors;
        Diagnostic **reterr;
} Reader;

Tree *tree_free(Tree *tree) {
        if (!tree)
                return NULL;
        if (tree->n_shares > 0) {
                tree->n_shares--;
                return NULL;
        }
        if (tree->items)
                g_ptr_array_unref(tree->items);
        g_free(tree);
        return NULL;
}

static Tree *tree_new(TreeKind kind, const yaml_mark_t *mark, const void *text, size_t length) {
        Tree *tree = g_malloc0(sizeof(Tree) + length + 1);

        tree->kind = kind;
        tree->line = (unsigned) mark->line + 1;
        tree->column = (unsigned) mark->column + 1;
        if (kind != TREE_SCALAR)
                tree->items = g_ptr_array_new_with_free_func(tree_free_item);
        else
                memcpy(tree->text, text, length);
        return tree;
}

static int refuse(Reader *reader, const yaml_mark_t *mark, const char *format, ...) G_GNUC_PRINTF(3, 4);
static int refuse(Reader *reader, const yaml_mark_t *mark, const char *format, ...) {
        va_list args;

        va_start(args, format);
        *reader->reterr = diagnostic_new((unsigned) mark->line + 1, (unsigned) mark->column + 1,
                        /* field= */ NULL, g_strdup_vprintf(format, args));
        va_end(args);
        return -EBADMSG;
}

/* Encoding errors have only an offset. */
static yaml_mark_t mark_at(const char *text, size_t offset) {
        yaml_mark_t mark = { .index = offset };

        for (size_t i = 0; i < offset; i++)
                if (text[i] == '\n') {
                        mark.line++;
                        mark.column = 0;
                } else if (((unsigned char) text[i] & 0xC0) != 0x80)
                        mark.column++;
        return mark;
}

static int refuse_syntax(Reader *reader) {
        const yaml_parser_t *yaml = &reader->yaml;
        yaml_mark_t mark = yaml->problem_mark;
        g_autofree char *problem = NULL;

        if (yaml->error == YAML_READER_ERROR)
                mark = mark_at(reader->text, MIN(yaml->problem_offset, reader->size));
        problem = yaml_explain_error(yaml, &mark, reader->text, reader->size);
        return refuse(reader, &mark, "not valid YAML: %s", problem);
}

static int next_event(Reader *reader, yaml_event_t *ret) {
        if (!yaml_parser_parse(&reader->yaml, ret))
                return refuse_syntax(reader);
        return 0;
}

static int build(Reader *reader, const yaml_event_t *event, unsigned depth, Tree **ret);

static int refuse_tag(Reader *reader, const yaml_event_t *event, const void *tag) {
        if (tag)
                return refuse(reader, &event->start_mark,
                                "tags (!name) are not allowed; remove the tag, or put the value in quotes "
                                "if the ! is part of it");
        return 0;
}

/* Marks count characters, and never go back. */
static size_t offset_of(Reader *reader, const yaml_mark_t *mark) {
        for (; reader->index < mark->index && reader->offset < reader->size; reader->index++)
                reader->offset = (size_t) (g_utf8_next_char(reader->text + reader->offset) - reader->text);
        return reader->offset;
}

static bool follows_colon(Reader *reader, const yaml_mark_t *mark) {
        size_t n = offset_of(reader, mark);

        while (n > 0 && g_ascii_isspace(reader->text[n - 1]))
                n--;
        return n > 0 && reader->text[n - 1] == ':';
}

static char character_after_hash(Reader *reader, const yaml_mark_t *mark) {
        size_t n = offset_of(reader, mark);

        while (n < reader->size && (reader->text[n] == ' ' || reader->text[n] == '\t'))
                n++;
        if (n + 1 >= reader->size || reader->text[n] != '#' || g_ascii_isspace(reader->text[n + 1]))
                return '\0';
        return reader->text[n + 1];
}

static int build_scalar(Reader *reader, const yaml_event_t *event, Tree **ret) {
        const char *text = (const char *) event->data.scalar.value;
        size_t length = event->data.scalar.length;
        int r;

        r = refuse_tag(reader, event, event->data.scalar.tag);
        if (r < 0)
                return r;

        if (memchr(text, 0, length))
                return refuse(reader, &event->start_mark, "a NUL character (\\0) is not allowed");
        if (noncharacter_find(text, length))
                return refuse(reader, &event->start_mark, "Unicode noncharacters are not allowed");

        *ret = tree_new(TREE_SCALAR, &event->start_mark, text, length);
        (*ret)->plain = event->data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
        (*ret)->lacks_colon = (*ret)->plain && length == 0 && !follows_colon(reader, &event->start_mark);
        if ((*ret)->plain)
                (*ret)->after_hash = character_after_hash(reader, &event->end_mark);
        anchors_define(&reader->anchors, (const char *) event->data.scalar.anchor, *ret);
        return 0;
}

/* Items up to the end event. The parser's own grammar makes a mapping's items even in number. */
static int build_items(Reader *reader, Tree *tree, yaml_event_type_t end, unsigned depth) {
        for (;;) {
                Tree *item = NULL;
                yaml_event_t event;
                bool at_end;
                int r;

                r = next_event(reader, &event);
                if (r < 0)
                        return r;

                at_end = event.type == end;
                if (!at_end)
                        r = build(reader, &event, depth, &item);
                yaml_event_delete(&event);
                if (r < 0)
                        return r;
                if (at_end)
                        return 0;
                g_ptr_array_add(tree->items, item);
        }
}

static int build_sequence(Reader *reader, const yaml_event_t *event, unsigned depth, Tree **ret) {
        _cleanup_(tree_freep) Tree *tree = tree_new(TREE_SEQUENCE, &event->start_mark, NULL, 0);
        int r;

        r = refuse_tag(reader, event, event->data.sequence_start.tag);
        if (r < 0)
                return r;

        r = build_items(reader, tree, YAML_SEQUENCE_END_EVENT, depth + 1);
        if (r < 0)
                return r;

        anchors_define(&reader->anchors, (const char *) event->data.sequence_start.anchor, tree);
        *ret = TAKE_PTR(tree);
        return 0;
}

static int check_keys(Reader *reader, const Tree *mapping) {
        g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);

        for (size_t i = 0; i < tree_n_pairs(mapping); i++) {
                const Tree *key = tree_key(mapping, i);
                Tree *value = g_ptr_array_index(mapping->items, 2 * i + 1);
                const yaml_mark_t mark = { .line = key->line - 1, .column = key->column - 1 };
                const Tree *first;

                if (key->kind != TREE_SCALAR)
                        return refuse(reader, &mark,
                                        "a key must be a string, not a list or a mapping; if the value is "
                                        "text, put it in quotes");
                first = g_hash_table_lookup(seen, key->text);
                if (first)
                        return refuse(reader, &mark,
                                        "duplicate key, first used in line %u, column %u; remove one of "
                                        "them",
                                        first->line, first->column);
                g_hash_table_insert(seen, (void *) key->text, (void *) key);
                /* report errors about a whole list or mapping at its key */
                if (value->line > key->line) {
                        value->line = key->line;
                        value->column = key->column;
                }
        }
        return 0;
}

static int build_mapping(Reader *reader, const yaml_event_t *event, unsigned depth, Tree **ret) {
        _cleanup_(tree_freep) Tree *tree = tree_new(TREE_MAPPING, &event->start_mark, NULL, 0);
        const char *problem;
        int r;

        r = refuse_tag(reader, event, event->data.mapping_start.tag);
        if (r < 0)
                return r;

        r = build_items(reader, tree, YAML_MAPPING_END_EVENT, depth + 1);
        if (r < 0)
                return r;

        r = check_keys(reader, tree);
        if (r < 0)
                return r;

        problem = tree_merge_keys(tree);
        if (problem)
                return refuse(reader, &event->start_mark, "%s", problem);

        anchors_define(&reader->anchors, (const char *) event->data.mapping_start.anchor, tree);
        *ret = TAKE_PTR(tree);
        return 0;
}

static int build_alias(Reader *reader, const yaml_event_t *event, unsigned depth, Tree **ret) {
        const char *problem = anchors_resolve(
                        &reader->anchors, (const char *) event->data.alias.anchor, depth, ret);

        return problem ? refuse(reader, &event->start_mark, "%s", problem) : 0;
}

static int build(Reader *reader, const yaml_event_t *event, unsigned depth, Tree **ret) {
        if (++reader->n_nodes > YAML_NODES_MAX)
                return refuse(reader, &event->start_mark, "more than %d values in one file", YAML_NODES_MAX);
        if (event->type != YAML_SCALAR_EVENT && depth > DEPTH_MAX_YAML)
                return refuse(reader, &event->start_mark, "nested deeper than %d levels", DEPTH_MAX_YAML);

        switch (event->type) {
        case YAML_SCALAR_EVENT:
                return build_scalar(reader, event, ret);
        case YAML_SEQUENCE_START_EVENT:
                return build_sequence(reader, event, depth, ret);
        case YAML_MAPPING_START_EVENT:
                return build_mapping(reader, event, depth, ret);
        case YAML_ALIAS_EVENT:
                return build_alias(reader, event, depth, ret);
        default:
                return refuse(reader, &event->start_mark, "not valid YAML: unexpected end");
        }
}

/* The events around the one document. */
static int build_stream(Reader *reader, Tree **ret) {
        _cleanup_(tree_freep) Tree *tree = NULL;
        unsigned n_documents = 0;

        for (;;) {
                yaml_event_type_t type;
                yaml_event_t event;
                int r;

                r = next_event(reader, &event);
                if (r < 0)
                        return r;

                type = event.type;
                if (type == YAML_DOCUMENT_START_EVENT && ++n_documents > 1)
                        r = refuse(reader, &event.start_mark,
                                        "a separator (---) is allowed only at the start of the file; remove "
                                        "it");
                else if (type != YAML_STREAM_START_EVENT && type != YAML_STREAM_END_EVENT &&
                                type != YAML_DOCUMENT_START_EVENT && type != YAML_DOCUMENT_END_EVENT)
                        r = build(reader, &event, /* depth= */ 1, &tree);
                yaml_event_delete(&event);
                if (r < 0)
                        return r;
                if (type == YAML_STREAM_END_EVENT)
                        break;
        }

        *ret = TAKE_PTR(tree);
        return 0;
}

static int check_encoding(Reader *reader) {
        const char *end;
        yaml_mark_t mark;

        if (g_utf8_validate_len(reader->text, reader->size, &end)) {
                end = noncharacter_find(reader->text, reader->size);
                if (!end)
                        return 0;
                mark = mark_at(reader->text, (size_t) (end - reader->text));
                return refuse(reader, &mark, "Unicode noncharacters are not allowed");
        }
        mark = mark_at(reader->text, (size_t) (end - reader->text));
        return refuse(reader, &mark, "%s; save the file as UTF-8",
                        *end ? "this byte is not UTF-8" : "a NUL character is not allowed");
}

int tree_parse(const char *text, size_t size, Tree **ret, Diagnostic **reterr) {
        Reader reader = { .text = text, .size = size, .reterr = reterr };
        const yaml_mark_t start = {};
        int r;

        assert(text || size == 0);
        assert(ret);
        assert(reterr);

        if (size == 0) {
                *ret = NULL;
                return 0;
        }
        if (size > DOCUMENT_MAX_BYTES)
                return refuse(&reader, &start, "the text is larger than %d bytes", DOCUMENT_MAX_BYTES);

        if (size >= 3 && memcmp(text, "\xEF\xBB\xBF", 3) == 0) { /* skip the byte order mark */
                reader.text += 3;
                reader.size -= 3;
        }
        r = check_encoding(&reader);
        if (r < 0)
                return r;

        if (!yaml_parser_initialize(&reader.yaml))
                return refuse(&reader, &start, "out of memory");
        yaml_parser_set_encoding(&reader.yaml, YAML_UTF8_ENCODING);
        yaml_parser_set_input_string(&reader.yaml, (const unsigned char *) reader.text, reader.size);
        r = build_stream(&reader, ret);
        yaml_parser_delete(&reader.yaml);
        anchors_done(&reader.anchors);
        return r;
}

size_t tree_n_pairs(const Tree *mapping) {
        assert(mapping);
        return mapping->kind == TREE_MAPPING ? mapping->items->len / 2 : 0;
}

const Tree *tree_key(const Tree *mapping, size_t i) {
        return g_ptr_array_index(mapping->items, 2 * i);
}

const Tree *tree_value(const Tree *mapping, size_t i) {
        return g_ptr_array_index(mapping->items, 2 * i + 1);
}

bool tree_is_null(const Tree *tree) {
        return !tree || (tree->kind == TREE_SCALAR && tree->plain && scalar_is_null(tree->text));
}

static const Tree *tree_member(const Tree *tree, const char *name, size_t length) {
        for (size_t i = 0; i < tree_n_pairs(tree); i++) {
                const char *key = tree_key(tree, i)->text;

                if (strlen(key) == length && memcmp(key, name, length) == 0)
                        return tree_value(tree, i);
        }
        return NULL;
}

static const Tree *tree_element(const Tree *tree, guint64 index) {
        if (tree->kind != TREE_SEQUENCE || index >= tree->items->len)
                return NULL;
        return g_ptr_array_index(tree->items, index);
}

const Tree *tree_get(const Tree *tree, const char *key) {
        return tree ? tree_member(tree, key, strlen(key)) : NULL;
}

const Tree *tree_find_key(const Tree *tree, const char *key) {
        for (size_t i = 0; tree && i < tree_n_pairs(tree); i++)
                if (g_str_equal(tree_key(tree, i)->text, key))
                        return tree_key(tree, i);
        return NULL;
}

const Tree *tree_find(const Tree *tree, const char *path) {
        const char *p = path ?: "";

        while (tree && *p) {
                const Tree *next;

                if (*p == '[') {
                        char *end;

                        next = tree_element(tree, g_ascii_strtoull(p + 1, &end, 10));
                        p = *end == ']' ? end + 1 : end;
                } else {
                        size_t length;

                        p += *p == '.';
                        length = strcspn(p, ".[");
                        next = tree_member(tree, p, length);
                        p += length;
                }
                if (!next)
                        return tree;
                tree = next;
        }
        return tree;
}
