/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Judges an HTTP response by Check.conditions and Check.json_comparisons. */

#include "model/check.h"
#include "model/observation.h"
#include "net/http-head.h"
#include "wire/comparison.h"

bool expectations_need_body(const Check *check);
bool expectations_only_search(const Check *check); /* of the body, they expect only that it contains texts */
bool expectations_name_bytes(const Check *check);  /* an expression for the body does: see base/pattern.h */
bool expectations_identify_page(const Check *check); /* the body must have some text or JSON value */

/* A search that matches in any of these has matched. */
typedef struct BodyForms {
        const GString *text;
        const GString *bytes; /* as the server sent them; NULL: the same */
        const GString *shown; /* by probes/html-text.h; NULL: the same */
} BodyForms;

/* These write *ret_detail unless the result is OBSERVATION_OK. The caller frees it. */
ObservationResult expectations_judge_headers(
                const Check *check, const HttpHead *head, const SearchLimit *limit, char **ret_detail);
/* is_cut: `body` is only the beginning of the response body. The result is then OBSERVATION_ABSTAINED if
 * it depends on the unread part. */
ObservationResult expectations_judge_body(const Check *check, const BodyForms *body, bool is_cut,
                const SearchLimit *limit, char **ret_detail);

/* Whether a detail may quote the response. Every local user reads details, but not every one may read a
 * secret, or what is behind a login. */
bool expectations_may_quote(const Check *check);
