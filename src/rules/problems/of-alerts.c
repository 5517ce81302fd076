/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/of-alerts.h"

#include "base/names.h"
#include "base/text.h"
#include "former/reasons.h"
#include "model/answer-reason.h"
#include "model/credential.h"
#include "model/remedy.h"
#include "model/setting.h"

/* ---- remedies ---- */

static Remedy *remedy_of_field(const Alert *alert, const char *field) {
        Remedy *remedy = remedy_of_edit(REMEDY_EDIT_ALERT, alert->name, field, /* value= */ NULL);
        const Setting *setting = field ? alert_setting(alert, field) : NULL;

        remedy->is_secret |= setting && !setting->is_public;
        return remedy;
}

Remedy *alert_remedy(const Alert *alert, const Reason *reason, bool failed_test) {
        const char *field = text_is_set(reason->field) ? reason->field : NULL;
        const Fault fault = reason_fault(reason);

        if (fault == FAULT_NODE)
                return remedy_of(REMEDY_DIAGNOSE, /* subject= */ NULL);
        if (fault == FAULT_SETTINGS || (field && failed_test))
                return remedy_of_field(alert, field);
        if (fault == FAULT_SERVICE)
                return remedy_of(REMEDY_TEST_ALERT, alert->name);
        if (alert_kind(alert) == ALERT_COMMAND && reason->status != 0) /* only the runner has its output */
                return remedy_of(REMEDY_SHOW_LOG, "quptime-runner@" RUNNER_ALERTS);
        return NULL;
}

/* ---- failures ---- */

static bool has_sender(const AlertInfo *alert, const GPtrArray *peers) {
        FOREACH (const PeerInfo, peer, peers)
                if (peer->live && peer_is_among(&peer->peer, alert->alert.senders) &&
                                !strv_has(alert->lacking, peer->peer.node_id))
                        return true;
        return false;
}

bool alert_is_failing(const AlertInfo *alert, const GPtrArray *peers) {
        return !alert->alert.disabled && (alert->failing_since > 0 || !has_sender(alert, peers));
}

const char *alert_failure_reason(const AlertInfo *alert) {
        if (alert->failing_since == 0)
                return "no live node can send it";
        return alert->answer ?: "";
}

bool alert_has_failed_test(const AlertInfo *alert) {
        return !alert->alert.disabled && alert->failed_test && alert->failed_test->at > 0;
}

static Problem *add(GPtrArray *problems, const AlertInfo *alert, ProblemKind kind, Severity severity,
                const char *predicate, const char *reason) {
        const char *name = alert->alert.name ?: "";
        Problem *problem = problem_add(problems, kind, severity, name, alert->alert.id,
                        g_strdup_printf("Alert %s %s", name, predicate));

        problem_add_reason(problem, reason);
        return problem;
}

static Reason *failure_of(const AlertInfo *alert) {
        const char *answer = alert_failure_reason(alert);
        const bool is_mail = alert_kind(&alert->alert) == ALERT_SMTP;
        _cleanup_(reason_freep) Reason *read =
                        alert->reason ? nullptr : former_reason_of_answer(answer, is_mail);

        return answer_reason(&alert->alert, answer, alert->reason ?: read);
}

/* An alert without a sender begins to fail with its first notification. Until then it is not due. */
static void add_failing(const ClusterReading *reading, const AlertInfo *alert, GPtrArray *problems) {
        _cleanup_(reason_freep) Reason *reason = failure_of(alert);
        Problem *problem = add(problems, alert, PROBLEM_ALERT_FAILING, SEVERITY_CRITICAL, "is failing",
                        reason->text);

        if (!has_sender(alert, reading->peers))
                problem->remedy = remedy_of(REMEDY_DIAGNOSE, /* subject= */ NULL);
        else
                problem->remedy = alert_remedy(&alert->alert, reason, alert_has_failed_test(alert));
        if (problem->remedy && problem->remedy->action == REMEDY_TEST_ALERT)
                problem->retry_at = alert->retry_at;
        problem->since = alert->failing_since;
        if (problem->since > 0)
                problem->due_at = usec_add(
                                problem->since, reading->delays.alert_failing ?: ALERT_FAILING_USEC);
}

/* An edit does not end the problem, because the new password may be wrong too. */
static void add_untested(const AlertInfo *alert, GPtrArray *problems) {
        const FailedTest *test = alert->failed_test;
        const bool was_edited = test->revision != alert->alert.revision;
        _cleanup_(reason_freep) Reason *reason = answer_reason(&alert->alert, test->answer, test->reason);
        Problem *problem = add(problems, alert, PROBLEM_ALERT_UNTESTED, SEVERITY_WARNING,
                        was_edited ? "failed its last test, and was edited since" : "failed its last test",
                        was_edited ? NULL : reason->text);

        problem->since = problem->due_at = test->at;
        problem->remedy = was_edited ? remedy_of(REMEDY_TEST_ALERT, alert->alert.name)
                                     : alert_remedy(&alert->alert, reason, /* failed_test= */ true);
}

static void add_lacking(const ClusterReading *reading, const AlertInfo *alert, GPtrArray *problems) {
        g_auto(GStrv) credentials = alert_credentials(&alert->alert);
        g_autofree char *names = credentials ? g_strjoinv(" + ", credentials) : NULL;
        g_autoptr(GString) text = g_string_new(NULL);
        const char *separator = "";

        g_string_printf(text, "lacks the credential %s on ", names ?: "");
        FOREACH (const PeerInfo, peer, reading->peers)
                if (strv_has(alert->lacking, peer->peer.node_id)) {
                        g_string_append_printf(text, "%s%s", separator, peer_name(&peer->peer));
                        separator = ", ";
                }
        (void) add(problems, alert, PROBLEM_CREDENTIAL_MISSING, SEVERITY_INFO, text->str,
                        /* reason= */ NULL);
}

/* ---- all ---- */

static void add_all_disabled(const ClusterReading *reading, GPtrArray *problems) {
        const Alert *first = reading->alerts->pdata[0];
        Problem *problem = problem_add(problems, PROBLEM_NO_ALERT, SEVERITY_WARNING, /* subject= */ NULL,
                        /* subject_id= */ NULL,
                        g_strdup("Every alert is disabled, so no outages are reported"));

        problem->due_at = reading->at;
        problem->remedy = remedy_of(REMEDY_ENABLE_ALERT, reading->alerts->len == 1 ? first->name : NULL);
}

void problems_of_alerts(const ClusterReading *reading, GPtrArray *problems) {
        bool has_enabled = false;

        FOREACH (const AlertInfo, alert, reading->alerts) {
                if (alert->alert.disabled)
                        continue;
                has_enabled = true;
                if (alert_is_failing(alert, reading->peers))
                        add_failing(reading, alert, problems);
                else if (alert_has_failed_test(alert))
                        add_untested(alert, problems);
                if (alert->lacking && *alert->lacking)
                        add_lacking(reading, alert, problems);
        }
        if (!has_enabled && list_length(reading->alerts) > 0)
                add_all_disabled(reading, problems);
}
