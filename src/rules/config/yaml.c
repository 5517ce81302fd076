/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/yaml.h"

#include <assert.h>
#include <string.h>

#include "base/secret.h"
#include "config/secrets.h"
#include "config/yaml-json.h"
#include "config/yaml-keys.h"
#include "wire/codec.h"

static void hide_key(char **text, const char *key) {
        g_autofree char *before = *text;

        *text = before ? diagnostic_without_key(before, key) : nullptr;
}

static void locate(Diagnostic *diagnostic, const Tree *tree) {
        const Tree *at = tree_find(tree, diagnostic->field), *key;

        if (diagnostic->line > 0 || !at)
                return;
        key = diagnostic->key ? tree_find_key(at, diagnostic->key) : nullptr;
        if (yaml_key_may_be_secret(at, key)) {
                hide_key(&diagnostic->text, diagnostic->key);
                hide_key(&diagnostic->fact, diagnostic->key);
        }
        at = key ?: at;
        diagnostic->line = at->line;
        diagnostic->column = at->column;
}

int yaml_decode(const ObjectType *type, const Tree *tree, size_t size, void **ret, Diagnostic **reterr) {
        g_autoptr(GString) json = g_string_sized_new(2 * size + 2);
        int r;

        if (tree_is_null(tree))
                g_string_append(json, "{}");
        else
                tree_to_json(json, tree, type);
        r = codec_decode_input(type, json->str, json->len, CODEC_FORMER, ret, reterr,
                        /* reterr_text= */ NULL);
        if (r < 0 && tree)
                locate(*reterr, tree);
        else if (r < 0) /* the text is empty */
                (*reterr)->line = (*reterr)->column = 1;
        explicit_bzero(json->str, json->len); /* it may have passwords */
        return r;
}

int yaml_parse(const ObjectType *type, const char *text, size_t size, void **ret, Diagnostic **reterr) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;
        int r;

        assert(type);
        assert(ret);

        r = tree_parse(text, size, &tree, &diagnostic);
        if (r >= 0)
                r = yaml_decode(type, tree, size, ret, &diagnostic);
        if (r < 0 && reterr)
                *reterr = TAKE_PTR(diagnostic);
        return r;
}

void yaml_locate(GPtrArray *diagnostics, const char *text, size_t size) {
        _cleanup_(diagnostic_freep) Diagnostic *ignored = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;

        assert(diagnostics);

        if (diagnostics->len == 0 || tree_parse(text, size, &tree, &ignored) < 0)
                return;
        for (unsigned i = 0; i < diagnostics->len; i++) {
                Diagnostic *diagnostic = g_ptr_array_index(diagnostics, i);

                if (diagnostic->field || diagnostic->key)
                        locate(diagnostic, tree);
        }
}

void yaml_locate_one(Diagnostic *diagnostic, const char *text, size_t size) {
        g_autoptr(GPtrArray) one = g_ptr_array_new();

        g_ptr_array_add(one, diagnostic);
        yaml_locate(one, text, size);
}

static void append_comment(GString *s, const char *comment) {
        g_auto(GStrv) lines = g_strsplit(comment, "\n", -1);

        for (char **line = lines; *line; line++)
                if (**line || line[1])
                        g_string_append_printf(s, **line ? "# %s\n" : "#%s\n", *line);
}

static unsigned codec_flags_of(unsigned flags) {
        return CODEC_PEOPLE | (flags & YAML_BLANK_SECRETS ? CODEC_BLANK_SECRETS : 0) |
               (flags & YAML_WITH_ZONES ? CODEC_WITH_ZONES : 0);
}

char *yaml_emit(const ObjectType *type, const void *object, const char *comment, unsigned flags) {
        g_autoptr(GString) json = g_string_new(NULL), s = g_string_new(NULL);
        void *masked = flags & YAML_MASK_SECRETS ? object_copy(type, object) : NULL;

        assert(type);
        assert(object);

        if (masked)
                secret_mask(type, masked);
        codec_encode_as(type, masked ?: object, codec_flags_of(flags), json);
        (void) object_free(type, masked);

        if (comment)
                append_comment(s, comment);
        json_to_yaml(s, json->str, json->len);
        if (flags & YAML_END_MARK)
                g_string_append(s, "...\n");
        explicit_bzero(json->str, json->len);
        return g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
}
