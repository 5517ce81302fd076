/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "client/excerpt.h"

#include "base/limits.h"
#include "problems/overview.h"
#include "problems/query.h"
#include "wire/codec.h"

/* A recovered check is read for this long, and so its notification stays. */
#define RECOVERED_USEC USEC_PER_DAY

struct Excerpt {
        char **followed; /* IDs of the checks that are down, or were */
};

Excerpt *excerpt_new(void) {
        return g_new0(Excerpt, 1);
}

Excerpt *excerpt_free(Excerpt *excerpt) {
        if (!excerpt)
                return NULL;

        g_strfreev(excerpt->followed);
        g_free(excerpt);
        return NULL;
}

char *excerpt_arguments(const Excerpt *excerpt) {
        const CheckQuery query = {
                .sort = ORDER_SEVERITY, .limit = EXCERPT_ROWS, .also = excerpt->followed
        };
        g_autofree char *json = codec_encode_text(&check_query_type, &query);

        return g_strconcat("{\"query\":", json, "}", NULL);
}

static bool is_worth_following(const Excerpt *excerpt, const CheckInfo *check, usec_t now) {
        const bool is_settled = check->state == CHECK_UP && usec_sub(now, check->since) > RECOVERED_USEC;

        if (!check->check.id || check->check.disabled || is_settled)
                return false;
        return check->state == CHECK_DOWN || strv_has(excerpt->followed, check->check.id);
}

bool excerpt_suffices(Excerpt *excerpt, const Answer *answer) {
        g_autoptr(GStrvBuilder) followed = g_strv_builder_new();
        const Overview *summary = answer->summary;

        if (!summary || !summary->headline || !answer->counts || summary->n_checks <= BUS_LIST_MAX)
                return false;

        FOREACH (const CheckInfo, check, answer->checks)
                if (is_worth_following(excerpt, check, summary->at))
                        g_strv_builder_add(followed, check->check.id);
        g_strfreev(excerpt->followed);
        excerpt->followed = g_strv_builder_end(followed);

        /* A planned outage needs no attention, but must be on the page too. */
        return answer->counts->attention_or_late + summary->groups[GROUP_DOWN] <= EXCERPT_ROWS &&
               g_strv_length(excerpt->followed) <= QUERY_ALSO_MAX;
}
