/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* This file is for LEVEL_MIN. A master of that release masks no keys in URLs, and would store the "***" that
 * a client of this node writes back. So this node puts the keys into the change, or refuses the change.
 * core/edit.c always sends a configuration with its secrets. */

#include <assert.h>
#include <string.h>

#include "config/normalize.h"
#include "config/secrets.h"
#include "core/state.h"
#include "model/document-list.h"
#include "wire/codec.h"
#include "wire/scan.h"

/* The field of the body that has a masked key, or NULL. */
static const Field *find_masked(const Change *change, const ObjectType *type, const void *stored) {
        void *object = stored ? object_copy(type, stored) : object_new(type);
        const Field *field = NULL;
        bool named[FIELDS_MAX];

        if (codec_update(type, change->body, strlen(change->body), object, named, /* reterr_text= */ NULL) >=
                        0) {
                object_normalize(type, object); /* as the planner does, which splits a connection string */
                field = secret_masked_key(type, object);
        }
        (void) object_free(type, object);
        return field && named[field - type->fields] ? field : NULL;
}

/* The JSON object with another text as the value of one member. */
static char *with_member(const char *json, const char *member, const char *text) {
        _cleanup_(scan_done) Scan scan = {};
        bool first = true;
        ScanText key;

        if (scan_init(&scan, json, strlen(json)) < 0 || scan_enter(&scan, '{') < 0)
                return NULL;
        while (scan_next(&scan, '}', &first) > 0 && scan_name(&scan, &key) >= 0) {
                g_autofree char *name = scan_text_value(&key, /* ret_size= */ NULL);
                const char *value = scan.p;

                if (scan_skip(&scan) >= 0 && g_str_equal(name, member)) {
                        GString *result = g_string_new_len(json, value - json);

                        codec_append_text(result, text);
                        return g_string_free(g_string_append(result, scan.p), /* free_segment= */ FALSE);
                }
        }
        return NULL;
}

static const void *find_object(const Value *value, const ObjectType *type, const char *id_or_name) {
        if (type == &check_type)
                return value_check(value, id_or_name ?: "");
        return value_alert(value, id_or_name ?: "");
}

static char *id_of_change(void *change) {
        return g_strdup(((const Change *) change)->id);
}

ChangeAnswer *masked_keys_restore(const Core *core, Change *change) {
        const ObjectType *type = g_strcmp0(change->object_kind, "check") == 0   ? &check_type
                                 : g_strcmp0(change->object_kind, "alert") == 0 ? &alert_type
                                                                                : NULL;
        _cleanup_(change_answer_freep) ChangeAnswer *answer = NULL;
        _cleanup_(value_unrefp) Value *planned = NULL;
        _cleanup_(delta_freep) Delta *delta = NULL;
        const void *stored, *edited;
        const Field *field;
        char *body;

        if (!core->value || value_level(core->value) >= LEVEL_OWN || !type || !change->body)
                return NULL;
        if (change->kind != CHANGE_ADD && change->kind != CHANGE_EDIT)
                return NULL;
        if (!strstr(change->body, "***"))
                return NULL;
        stored = change->kind == CHANGE_EDIT ? find_object(core->value, type, change->target) : NULL;
        field = find_masked(change, type, stored);
        if (!field)
                return NULL;

        change_plan(core->value, change, change->asked_at, change->origin, id_of_change, change, &delta,
                        &answer);
        if (!delta)
                return TAKE_PTR(answer);
        assert(stored); /* a new object has no key to keep */

        planned = value_apply(core->value, delta);
        edited = find_object(planned, type, document_list_id(document_list_of(type->name), stored));
        body = with_member(change->body, field->name, *FIELD_AT(char *const, field, edited));
        g_free(change->body);
        change->body = body;
        /* The master may have a newer key, which this one must not replace. */
        if (change->base_revision == 0)
                change->base_revision = *document_list_revision(document_list_of(type->name), stored);
        return NULL;
}
