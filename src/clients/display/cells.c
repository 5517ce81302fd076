/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "display/cells.h"

#include "base/text.h"
#include "client/hold-text.h"
#include "display/text.h"
#include "former/screen-text.h"

char *check_alerts_text(const GPtrArray *alerts) {
        GString *s = g_string_new(NULL);

        for (unsigned i = 0; alerts && i < alerts->len; i++) {
                const NotifiedAlert *alert = g_ptr_array_index(alerts, i);

                g_string_append_printf(
                                s, "%s%s%s", i > 0 ? "," : "", alert->name, alert->is_default ? "*" : "");
        }
        if (s->len == 0)
                g_string_append_c(s, '-');
        return g_string_free(s, /* free_segment= */ FALSE);
}

char *check_state_text(const CheckInfo *check, usec_t now_realtime) {
        g_autofree char *age = NULL, *holds = holds_text(check->holds, now_realtime);

        if (check->check.disabled)
                return g_strdup("disabled");
        if (check->stale_since == 0)
                return g_strconcat(check_state_to_string(check->state), holds, NULL);
        age = text_age(usec_sub(now_realtime, check->stale_since));
        return g_strdup_printf("%s (stale %s)%s", check_state_to_string(check->state), age, holds);
}

#define VOTES_LAG_USEC (5 * USEC_PER_SEC)

/* A new state reaches the other nodes at once, and the votes for it a moment later. */
static bool votes_lag(const CheckInfo *check, usec_t now_realtime) {
        const bool has_majority_up = check->ok > check->total / 2;

        return check->state == CHECK_DOWN && has_majority_up && !check->check.disabled &&
               usec_sub(now_realtime, check->since) < VOTES_LAG_USEC;
}

char *check_votes_text(const CheckInfo *check, usec_t now_realtime) {
        if (votes_lag(check, now_realtime))
                return g_strdup_printf("?/%" G_GUINT64_FORMAT, check->total);
        /* "0/3" would suggest failed probes, but a failed probe always has a detail. */
        if (check->ok == 0 && !check->check.disabled &&
                        (check->stale_since > 0 || !check->detail || !*check->detail))
                return g_strdup_printf("?/%" G_GUINT64_FORMAT, check->total);
        return g_strdup_printf("%" G_GUINT64_FORMAT "/%" G_GUINT64_FORMAT, check->ok, check->total);
}

char *unstable_reason(Instability instability, const char *detail, usec_t until, usec_t now_realtime) {
        g_autofree char *last_failure = until > 0 ? past_time_text(until, now_realtime) : NULL;

        return instability_reason(instability, detail, last_failure);
}

static char *latest_result_text(const CheckInfo *check, usec_t now_realtime, bool for_people) {
        g_autofree char *text = NULL;

        if (check_is_unstable(check)) {
                text = unstable_reason(check->instability, check->unstable_detail, check->unstable_until,
                                now_realtime);
                return g_strconcat("unstable: ", text, NULL);
        }
        if (check_dissent(check))
                return g_strdup(check->dissent);
        if (text_is_set(check->detail))
                return for_people ? screen_text_from_phrase(check->detail) : g_strdup(check->detail);
        if (check->certificate_expires > 0) {
                text = text_days_left(check->certificate_expires, now_realtime);
                if (text_is_set(check->certificate_host))
                        return g_strdup_printf("certificate: %s on %s", text, check->certificate_host);
                return g_strdup_printf("%s: %s",
                                check->check.type == CHECK_DOMAIN ? "registration" : "certificate", text);
        }
        if (check->last_beat > 0) {
                text = text_beat(usec_sub(now_realtime, check->last_beat), check->beat_duration,
                                check->beat_message, for_people);
                return g_strdup_printf("%slast beat %s", check->running_since > 0 ? "running; " : "", text);
        }
        return g_strdup("");
}

char *check_detail_text(const CheckInfo *check, usec_t now_realtime, bool for_people) {
        g_autofree char *text = latest_result_text(check, now_realtime, for_people);

        return check->late_since > 0 ? g_strconcat("the next report is late; ", text, NULL) : TAKE_PTR(text);
}

char *test_results_text(const GPtrArray *results, bool is_check, bool *ret_delivered) {
        unsigned n = results ? results->len : 0, n_failed = 0;
        GString *text = g_string_new(NULL);

        for (unsigned i = 0; i < n; i++)
                n_failed += !((const TestResult *) g_ptr_array_index(results, i))->delivered;
        *ret_delivered = n > 0 && n_failed == 0;
        if (is_check && n_failed > 0)
                g_string_append_printf(text, "%u/%u alerts failed", n_failed, n);
        else if (is_check)
                g_string_append_printf(text, "%u alert%s delivered", n, n == 1 ? "" : "s");
        for (unsigned i = 0; i < n; i++) {
                const TestResult *result = g_ptr_array_index(results, i);
                g_auto(GStrv) lines = g_strsplit(result->answer ?: "", "\n", -1);
                g_autofree char *indented = g_strjoinv(is_check ? "\n    " : "\n", lines);

                if (is_check)
                        g_string_append_printf(text, "\n    %s: ", result->alert);
                g_string_append(text, indented);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

Color vote_color(const ExplainedVote *vote) {
        if (!vote->counts)
                return COLOR_DIM;
        return g_strcmp0(vote->result, "ok") == 0       ? COLOR_GOOD
               : g_strcmp0(vote->result, "failed") == 0 ? COLOR_BAD
                                                        : COLOR_NOTICE;
}

Color headline_color(CheckState state) {
        if (state == CHECK_UP)
                return COLOR_GOOD;
        return state == CHECK_DOWN ? COLOR_BAD : COLOR_NOTICE;
}

Color severity_color(Severity severity) {
        if (severity == SEVERITY_CRITICAL)
                return COLOR_BAD;
        return severity == SEVERITY_WARNING ? COLOR_NOTICE : COLOR_NONE;
}

/* An outage within maintenance is neither bad nor good, and neither is a cluster without results. */
Color overview_color(const Overview *overview) {
        if (overview->severity >= SEVERITY_WARNING)
                return severity_color(overview->severity);
        return overview->state == CHECK_UP ? COLOR_GOOD : COLOR_NOTICE;
}
