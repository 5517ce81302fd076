/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* What "quctl doctor" finds about the servers and jobs that may report over HTTP. */

#include <glib.h>

#include "api/container.h"
#include "base/names.h"
#include "base/text.h"
#include "diagnosis/diagnosis.h"
#include "model/beat.h"

/* A job on a node may use its token with "quctl beat". */
static bool reports_locally(const Value *value, const Check *check) {
        const Beat *beat = value_object(value, RECORD_BEAT, check->id);

        return beat && text_is_set(beat->node_id) && !beat->over_http;
}

/* Only the first beat shows whether a check is for a server or a job. */
static const char *noun_of(const Value *value, const Check *check) {
        const Beat *beat = value_object(value, RECORD_BEAT, check->id);
        const char *source = beat ? beat_source(beat) : NULL;

        return source ?: "check";
}

void diagnosis_check_beats(const LocalNode *local, GPtrArray *findings) {
        g_autoptr(GPtrArray) checks = value_in_order(local->value, RECORD_CHECK);
        const Check *remote = NULL;
        bool has_token = false;

        if (local->receivers == RECEIVERS_SOME)
                return;
        FOREACH (const Check, check, checks) {
                if (check->type != CHECK_BEAT || check->disabled || !text_is_set(check->token))
                        continue;
                has_token = true;
                if (!remote && !reports_locally(local->value, check))
                        remote = check;
        }
        if (remote)
                finding_add(findings, "beats", GRADE_WARN,
                                advice_for_here("run \"systemctl enable --now " PUBLIC_SOCKET_UNIT
                                                "\", which is in the package quptime-http",
                                                "start the container quptime-web"),
                                "this node takes no beats over HTTP, although %s %s has a token%s",
                                noun_of(local->value, remote), remote->name,
                                core_receivers(local->core, instant_now()) == RECEIVERS_NONE
                                                ? "; no live node takes them"
                                                : "");
        else if (has_token)
                finding_add(findings, "beats", GRADE_OK, /* remedy= */ NULL,
                                "this node takes no beats over HTTP, and the jobs with tokens have reported "
                                "without HTTP");
}
