/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "problems/of-alerts.h"

#include <string.h>

#include "base/text.h"
#include "model/credential.h"
#include "model/from-phrase.h"
#include "model/remedy.h"
#include "model/setting.h"

/* ---- remedies ---- */

/* Senders of every release report only a text. The first phrase that it contains names the field. */
static const struct {
        const char *phrase, *field;
} mail_faults[] = {
        { "--smtp-implicit-tls", "smtp_implicit_tls" }, { "--smtp-port", "smtp_port" },
        { "--oauth-secret", "oauth_secret" }, { "--oauth-url", "oauth_url" },
        { "OAuth token", "oauth_scope" },
        { "authentication failed: 535", "smtp_password" }, /* RFC 4954: the credentials are invalid */
        { ": 530", "smtp_user" },                          /* likewise: a login is required */
};

static const char *find_mail_field(const char *answer) {
        for (size_t i = 0; i < G_N_ELEMENTS(mail_faults); i++)
                if (strstr(answer, mail_faults[i].phrase))
                        return mail_faults[i].field;
        return NULL;
}

/* A service answers 401, 403 or 404 to a wrong token or URL. NULL: the alert has none or several. */
static const char *find_wrong_secret(const Alert *alert, const char *answer) {
        const char *name = NULL;
        unsigned n = 0;

        if (!strstr(answer, "status 401") && !strstr(answer, "status 403") && !strstr(answer, "status 404"))
                return NULL;
        FOREACH (const Setting, setting, alert->settings)
                if (!setting->is_public) {
                        name = setting->name;
                        n++;
                }
        return n == 1 ? name : NULL;
}

static Remedy *remedy_of_field(const Alert *alert, const char *field) {
        Remedy *remedy = remedy_of_edit(REMEDY_EDIT_ALERT, alert->name, field, /* value= */ NULL);
        const Setting *setting = field ? alert_setting(alert, field) : NULL;

        remedy->is_secret |= setting && !setting->is_public;
        return remedy;
}

static const char *find_field(const Alert *alert, const char *answer) {
        return alert_kind(alert) == ALERT_SMTP ? find_mail_field(answer) : find_wrong_secret(alert, answer);
}

Remedy *alert_remedy(const Alert *alert, const char *answer) {
        return remedy_of_field(alert, find_field(alert, answer ?: ""));
}

/* The field with the address of the server, if the answer points to that. */
static const char *find_wrong_address(const Alert *alert, const char *answer) {
        const bool is_other_host = strstr(answer, "no such host") || strstr(answer, "is not valid for");
        const bool is_other_port = strstr(answer, "connection refused");

        if (!is_other_host && !is_other_port && !strstr(answer, "redirects are not followed"))
                return NULL;
        if (alert_kind(alert) == ALERT_SMTP)
                return is_other_port ? "smtp_port" : "smtp_host";
        if (alert_setting(alert, "url"))
                return "url";
        return alert_setting(alert, "server") ? "server" : NULL;
}

Remedy *alert_remedy_of_test(const Alert *alert, const char *answer) {
        return remedy_of_field(
                        alert, find_field(alert, answer ?: "") ?: find_wrong_address(alert, answer ?: ""));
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
        g_autofree char *facts = text_without_advice(reason);
        Problem *problem = problem_add(problems, kind, severity, name, alert->alert.id,
                        g_strdup_printf("Alert %s %s", name, predicate));

        problem_add_reason(problem, facts);
        return problem;
}

/* An alert without a sender begins to fail with its first notification. Until then it is not due. */
static void add_failing(const ClusterReading *reading, const AlertInfo *alert, GPtrArray *problems) {
        Problem *problem = add(problems, alert, PROBLEM_ALERT_FAILING, SEVERITY_CRITICAL, "is failing",
                        alert_failure_reason(alert));

        if (!has_sender(alert, reading->peers))
                problem->remedy = remedy_of(REMEDY_DIAGNOSE, /* subject= */ NULL);
        else if (alert_has_failed_test(alert))
                problem->remedy = alert_remedy_of_test(&alert->alert, alert->answer);
        else
                problem->remedy = alert_remedy(&alert->alert, alert->answer);
        problem->since = alert->failing_since;
        if (problem->since > 0)
                problem->due_at = usec_add(
                                problem->since, reading->delays.alert_failing ?: ALERT_FAILING_USEC);
}

/* An edit does not end the problem, because the new password may be wrong too. */
static void add_untested(const AlertInfo *alert, GPtrArray *problems) {
        const FailedTest *test = alert->failed_test;
        const bool was_edited = test->revision != alert->alert.revision;
        Problem *problem = add(problems, alert, PROBLEM_ALERT_UNTESTED, SEVERITY_WARNING,
                        was_edited ? "failed its last test, and was edited since" : "failed its last test",
                        was_edited ? NULL : test->answer);

        problem->since = problem->due_at = test->at;
        problem->remedy = was_edited ? remedy_of(REMEDY_TEST_ALERT, alert->alert.name)
                                     : alert_remedy_of_test(&alert->alert, test->answer);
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
