/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/record-body.h"

#include <assert.h>
#include <string.h>

#include "wire/codec.h"

static char *encode(RecordKind kind, const void *object, size_t expected_size) {
        GString *text = g_string_sized_new(expected_size);

        codec_encode_as(record_object_type(kind), object, CODEC_RECORD, text);
        return g_string_free(text, /* free_segment= */ FALSE);
}

static bool is_same(const char *text, const char *body, size_t size) {
        return strlen(text) == size && memcmp(text, body, size) == 0;
}

char *record_copy_body(const Record *record) {
        assert(record);

        return record->body ? g_strdup(record->body)
                            : encode(record->kind, record->object, record->body_size);
}

bool record_has_body(const Record *record, const char *body, size_t size) {
        g_autofree char *own = record->body_size == size ? record_copy_body(record) : NULL;

        return own && is_same(own, body, size);
}

static bool is_one_for_each_check(RecordKind kind) {
        return kind == RECORD_CHECK || kind == RECORD_STATUS || kind == RECORD_REACH ||
               kind == RECORD_INCIDENT;
}

bool record_body_is_needless(RecordKind kind, const void *object, const char *body, size_t size) {
        g_autofree char *text = NULL;

        if (!is_one_for_each_check(kind))
                return false;
        text = encode(kind, object, size);
        return is_same(text, body, size);
}
