/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Plans changes and applies them to a value with the checks of fixture.h. */

#include <string.h>

#include "../fixture.h"
#include "cluster/change.h"
#include "wire/codec.h"

typedef struct Planner {
        Value *value;
        usec_t now;
        unsigned n_ids;
        ChangeAnswer *answer; /* of the last change */
} Planner;

static inline void planner_done(Planner *planner) {
        (void) value_unref(planner->value);
        (void) change_answer_free(planner->answer);
}

static inline char *planner_id(void *planner) {
        return g_strdup_printf("id-%u", ++((Planner *) planner)->n_ids);
}

/* body: JSON with ' for ". Returns the error, or "". */
static inline const char *planner_ask(
                Planner *planner, ChangeKind kind, const char *noun, const char *target, const char *body) {
        g_autofree char *id = planner_id(planner), *json = g_strdelimit(g_strdup(body ?: ""), "'", '"');
        Change change = { .id = id,
                .kind = kind,
                .object_kind = (char *) noun,
                .target = (char *) target,
                .body = json,
                .asked_at = planner->now };
        Delta *delta;

        (void) change_answer_free(planner->answer);
        change_plan(planner->value, &change, planner->now, "leader", planner_id, planner, &delta,
                        &planner->answer);
        if (delta)
                fixture_apply(&planner->value, delta);
        return planner->answer->text ?: "";
}

static inline const char *planner_apply(Planner *planner, const Document *document) {
        g_autofree char *json = codec_encode_text_as(&document_type, document, CODEC_PEOPLE);

        return planner_ask(planner, CHANGE_DOCUMENT, NULL, NULL, json);
}

#define assert_done(error) g_assert_cmpstr(error, ==, "")
#define assert_refused(error, part)                                                                         \
        do {                                                                                                \
                const char *text_ = (error);                                                                \
                if (!strstr(text_, part))                                                                   \
                        g_assert_cmpstr(text_, ==, part);                                                   \
        } while (0)
#define assert_list(list, expected)                                                                         \
        do {                                                                                                \
                g_autofree char *joined_ = (list) ? g_strjoinv(",", list) : NULL;                           \
                g_assert_cmpstr(joined_ ?: "", ==, expected);                                               \
        } while (0)
