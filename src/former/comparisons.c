/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "former/comparisons.h"

#include "config/json-entries.h"
#include "wire/codec.h"

/* Then the body really has such a key or value, as the value "=b" for "a==b". A move would cause a false
 * DOWN. */
static bool entries_hold(const Value *value, const Check *check) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check->id);

        return status && status->state == (check->invert ? CHECK_DOWN : CHECK_UP);
}

static Change *edit_to(const Check *sorted) {
        GString *body = g_string_new("{\"json\":");
        Change *change = change_new();

        codec_encode_field(object_field(&check_type, "json"), sorted, CODEC_PEOPLE, body);
        g_string_append(body, ",\"json_comparisons\":");
        codec_encode_field(object_field(&check_type, "json_comparisons"), sorted, CODEC_PEOPLE, body);
        g_string_append_c(body, '}');

        change->kind = CHANGE_EDIT;
        change->object_kind = g_strdup(check_type.name);
        change->target = g_strdup(sorted->id);
        change->base_revision = sorted->revision;
        change->body = g_string_free(body, /* free_segment= */ FALSE);
        return change;
}

GPtrArray *former_comparisons_edits(const Value *value) {
        GPtrArray *edits = g_ptr_array_new_with_free_func(change_free_item);
        size_t n;
        Record *const *records = value_slice(value, RECORD_CHECK, &n);

        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;
                _cleanup_(check_freep) Check *sorted = NULL;

                if (!check->json || entries_hold(value, check))
                        continue;
                sorted = check_copy(check);
                json_entries_sort(sorted, /* base= */ NULL);
                if (!check_equal(sorted, check))
                        g_ptr_array_add(edits, edit_to(sorted));
        }
        return edits;
}
