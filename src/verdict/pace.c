/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "verdict/pace.h"

#include "schedule/schedule.h"
#include "verdict/check-votes.h"

#define YOUNG_OUTAGE_USEC USEC_PER_HOUR        /* as long as a dependency can hold back other checks */
#define EXPIRED_PERIOD_USEC (3 * USEC_PER_SEC) /* 20 probes take a minute */

/* A registry limits its queries, a plug-in may be costly, and another method may change something. */
static bool is_harmless(const Check *check) {
        if (check->type == CHECK_HTTP)
                return g_str_equal(check_method(check), "GET") || g_str_equal(check_method(check), "HEAD");
        return check->type != CHECK_DOMAIN && check->type != CHECK_EXEC;
}

static usec_t period_of_outage(usec_t age) {
        usec_t period = SCHEDULE_REPEAT_USEC;

        for (; age >= YOUNG_OUTAGE_USEC; age /= 2)
                period *= 2;
        return period;
}

/* Until the renewal counts, all outputs show the old end. That is urgent only if they say "expired". */
static usec_t period_of_renewal(const Certificate *old, usec_t realtime_usec) {
        return old->expires <= realtime_usec ? EXPIRED_PERIOD_USEC : SCHEDULE_REPEAT_USEC;
}

usec_t verdict_pace(const Verdict *verdict, const char *check_id, usec_t realtime_usec) {
        const CheckVotes *votes = verdict_find(verdict, check_id);
        const CheckStatus *status = votes && votes->status ? votes->status->object : NULL;

        if (!status || !votes->may_repeat || !is_harmless(votes->check))
                return 0;
        if (certificates_need_probes(verdict, votes))
                return period_of_renewal(votes->certificate->object, realtime_usec);
        if (status->state == CHECK_DOWN)
                return period_of_outage(usec_sub(realtime_usec, status->since));
        return 0;
}
