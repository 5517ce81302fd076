/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Applies a short text to a cluster that has another short text. */

#include "config/hand-edit.h"
#include "documents.h"

static inline const char *stored_text(uint64_t version, void *userdata) {
        return userdata;
}

static inline char *random_id(void *userdata) {
        return g_uuid_string_random();
}

/* Both texts get "version: 1". how: the options. expected: the lines of the differences, or a part of the
 * refusal. Returns the document that the cluster would get, or NULL. */
static inline Document *apply_text(
                const char *stored, const char *edited, HandEditInput how, const char *expected) {
        g_autofree char *before = g_strconcat("version: 1\n", stored, "\n", NULL);
        g_autofree char *text = g_strconcat("version: 1\n", edited, "\n...\n", NULL), *result = NULL;
        _cleanup_(document_freep) Document *current = document_from(before);
        _cleanup_(hand_edit_freep) HandEdit *edit = NULL;

        how.text = text;
        how.size = strlen(text);
        how.current = current;
        how.kept_text = stored_text;
        how.next_id = random_id;
        how.userdata = before;
        edit = hand_edit_judge(&how);

        if (edit->differences)
                result = document_diff_text(edit->differences);
        else
                result = g_strdup(edit->reason ?: "");
        if (!*expected || !edit->reason || !strstr(result, expected))
                g_assert_cmpstr(result, ==, expected);
        return TAKE_PTR(edit->merged);
}

static inline void assert_applied(
                const char *stored, const char *edited, HandEditInput how, const char *expected) {
        (void) document_free(apply_text(stored, edited, how, expected));
}

#define APPLY ((HandEditInput){ .asked = true })
#define ADD ((HandEditInput){ .asked = true, .add = true })
#define ADOPT ((HandEditInput){ .asked = true, .adopt = true })
#define REPLACE ((HandEditInput){ .asked = true, .replace = true })
#define IN_PLACE ((HandEditInput){ .in_place = true })
