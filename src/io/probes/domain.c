/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Asks the registry when the registration of a domain ends. The end takes the place of a certificate's end,
 * so it causes EXPIRING and RENEWED. A registry is not the target: if it does not answer, the node
 * abstains. An old answer can show that a domain is up, but only a fresh one that it is down.
 *
 * After each query that it has waited for, a probe starts over with what the node knows by then. */

#include <errno.h>
#include <string.h>

#include "base/text.h"
#include "config/condition.h"
#include "config/host.h"
#include "probes/registries.h"

#define BOOTSTRAP_URL "https://data.iana.org/rdap/dns.json" /* RFC 9224 section 4 */
#define NO_ANSWER_YET "the RDAP server has not answered yet"
#define AUTO_RENEWED "the registry may have added a year by itself, and the registrar has not confirmed it"

typedef struct Domain {
        char *name;
        bool is_late; /* the timeout has passed */
} Domain;

static void domain_step(Probe *probe);

/* ---- the verdict ---- */

static bool fails_at(const Check *check, const Registration *registration, usec_t realtime_usec) {
        g_autofree char *failure = rdap_failure(registration, realtime_usec);

        if (!failure && registration->end > 0)
                failure = conditions_failure(check, SUBJECT_EXPIRY, registration->end - realtime_usec);
        return failure;
}

/* Only the user can supply the date. */
static void ask_for_date(Probe *probe, const char *text, const char *hint) {
        probe_finish_with(probe, OBSERVATION_ABSTAINED,
                        &(Reason){ .fault = FAULT_SETTINGS,
                                        .field = (char *) "expires",
                                        .text = (char *) text,
                                        .hint = (char *) hint });
}

static void miss_server(Probe *probe, const char *text) {
        probe_finish_with(probe, OBSERVATION_ABSTAINED,
                        &(Reason){ .fault = FAULT_SERVICE, .text = (char *) text });
}

/* has_true_end: otherwise the date must cause no RENEWED */
static void vote(Probe *probe, const Registration *registration, bool has_true_end) {
        g_autofree char *failure = rdap_failure(registration, (usec_t) g_get_real_time());

        if (has_true_end && !registration->is_ending && !registration->hold)
                probe->observation->certificate_end = registration->end;
        probe->is_answer = true;
        if (failure)
                probe_finish_as(probe, OBSERVATION_FAILED, REASON_WRONG_ANSWER, failure);
        else if (registration->end == 0)
                ask_for_date(probe, "the registry gives no expiry date", "enter it with --expires");
        else
                probe_finish(probe, OBSERVATION_OK, "");
}

/* Whether the newest record may decide this probe. A failure needs a query for each probe, until all records
 * that are kept have shown it. */
static bool is_evidence(const Probe *probe, const RdapAnswer *answer) {
        const RdapRecord *records = answer->records;

        if (answer->n_records == 0)
                return false;
        if (records->received_usec >= probe->began_usec ||
                        !fails_at(probe->check, &records->registration, (usec_t) g_get_real_time()))
                return true;
        for (size_t i = 0; i < answer->n_records; i++)
                if (!fails_at(probe->check, &records[i].registration, records[i].realtime_usec))
                        return false;
        return answer->n_records == RDAP_RECORDS_KEPT && !answer->problem;
}

/* ---- asking ---- */

/* NULL: the probe waits. */
static const RdapAnswer *ask(Probe *probe, RdapQuestion question) {
        const Domain *domain = probe->work;

        question.resume = domain->is_late ? NULL : domain_step;
        return registries_ask(probe->context->registries, probe, &question);
}

/* RFC 9082 section 3.1.3 */
static const RdapAnswer *ask_about_domain(Probe *probe, const char *server) {
        const Domain *domain = probe->work;
        g_autofree char *base = g_strconcat(server, g_str_has_suffix(server, "/") ? "" : "/", NULL);
        g_autofree char *path = g_strconcat("domain/", domain->name, NULL);
        RdapQuestion question = { .document = RDAP_DOMAIN, .server = base, .path = path };
        const RdapAnswer *answer = ask(probe, question);

        if (!answer || is_evidence(probe, answer))
                return answer;
        question.insists = true;
        return ask(probe, question);
}

static void doubt_renewal(Probe *probe, const char *reason) {
        g_autofree char *detail = g_strdup_printf(AUTO_RENEWED ": %s", reason);

        miss_server(probe, detail);
}

static bool is_https(const char *url) {
        return g_ascii_strncasecmp(url, "https:", strlen("https:")) == 0;
}

static void ask_registrar(Probe *probe, const char *registry, const char *registrar) {
        const RdapAnswer *answer;
        const Registration *registration;

        /* Without TLS, a registry could direct this node to any service of its network. */
        if (!*registrar || (is_https(registry) && !is_https(registrar)))
                return ask_for_date(probe, AUTO_RENEWED ": it has no usable RDAP server",
                                "enter the paid date with --expires");
        answer = ask_about_domain(probe, registrar);
        if (!answer)
                return;
        if (!is_evidence(probe, answer))
                return doubt_renewal(probe, answer->problem ? answer->problem : NO_ANSWER_YET);
        registration = &answer->records[0].registration;
        if (registration->end == 0)
                return ask_for_date(probe, AUTO_RENEWED ": it gives no date",
                                "enter the paid date with --expires");
        vote(probe, registration, /* has_true_end= */ true);
}

static void ask_registry(Probe *probe, const char *server) {
        const RdapAnswer *answer = ask_about_domain(probe, server);
        const usec_t now = (usec_t) g_get_real_time();
        const Registration *registration;
        g_autofree char *failure = NULL;
        bool is_doubtful;

        if (!answer)
                return;
        if (!is_evidence(probe, answer))
                return miss_server(probe, answer->problem ? answer->problem : NO_ANSWER_YET);
        registration = &answer->records[0].registration;
        is_doubtful = rdap_needs_registrar(registration, now);
        failure = rdap_failure(registration, now);
        if (is_doubtful && !failure)
                return ask_registrar(probe, server, registration->registrar);
        vote(probe, registration, !is_doubtful);
}

static void domain_step(Probe *probe) {
        const char *server =
                        text_is_set(probe->check->rdap_server) ? probe->check->rdap_server : BOOTSTRAP_URL;
        const Domain *domain = probe->work;
        g_autofree char *detail = NULL;
        const RdapAnswer *list;

        if (!g_str_has_suffix(server, ".json"))
                return ask_registry(probe, server);
        list = ask(probe, (RdapQuestion){ .document = RDAP_BOOTSTRAP, .server = server, .path = "" });
        if (!list)
                return;
        if (!list->servers)
                return miss_server(probe, list->problem ? list->problem : NO_ANSWER_YET);
        server = rdap_find_server(list->servers, domain->name);
        if (server)
                return ask_registry(probe, server);
        detail = g_strdup_printf("no RDAP server is listed for %s", strrchr(domain->name, '.'));
        ask_for_date(probe, detail,
                        "if the registry has one, set --rdap-server, or else enter the date with --expires");
}

/* ---- the probe ---- */

static int domain_start(Probe *probe) {
        Domain *domain = g_new0(Domain, 1);

        probe->work = domain;
        domain->name = domain_to_ascii(probe->check->target);
        if (!domain->name)
                return -EINVAL;
        if (text_is_set(probe->check->expires))
                vote(probe, &(Registration){ .end = check_expires(probe->check) }, /* has_true_end= */ true);
        else
                domain_step(probe);
        return 0;
}

static void domain_expired(Probe *probe) {
        Domain *domain = probe->work;

        registries_cancel(probe->context->registries, probe);
        domain->is_late = true;
        domain_step(probe);
}

static void domain_cancel(Probe *probe) {
        Domain *domain = TAKE_PTR(probe->work);

        registries_cancel(probe->context->registries, probe);
        if (domain)
                g_free(domain->name);
        g_free(domain);
}

const ProbeVTable domain_probe = {
        .start = domain_start,
        .expired = domain_expired,
        .cancel = domain_cancel,
};
