/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/database.h"

#include <assert.h>

#include "base/text.h"
#include "probes/context.h"
#include "probes/expectations.h"

static Reason *distrust_plain_connection(const Check *check, ObservationResult *ret_result) {
        if (text_is_set(check->ca)) {
                *ret_result = OBSERVATION_FAILED;
                return reason_copy(&(Reason){ .kind = REASON_BAD_CERTIFICATE,
                                .text = (char *) "the server offers no TLS",
                                .field = (char *) "ca" });
        }
        *ret_result = OBSERVATION_ABSTAINED;
        return reason_copy(&(Reason){ .kind = REASON_PASSWORD_WITHHELD,
                        .text = (char *) "the connection has no TLS, so the password was not sent",
                        .hint = (char *) "on a trusted network, use --insecure",
                        .field = (char *) "insecure" });
}

/* A check with a CA has said whom it expects. An inverted one asks whether a client fails, and it does. */
static bool expects_known_certificate(const Probe *probe) {
        return probe->has_verified_before || text_is_set(probe->check->ca) || probe->check->invert;
}

static bool has_expired(const TlsPeer *peer) {
        _cleanup_(trust_clear) Trust trust = tls_peer_trust_blindly(peer);

        return trust.end < (usec_t) g_get_real_time();
}

static Reason *distrust_stranger(const Check *check, const char *problem) {
        return reason_copy(&(Reason){ .kind = REASON_BAD_CERTIFICATE,
                        .fault = FAULT_SETTINGS,
                        .text = (char *) problem,
                        .addition = text_is_set(check->password) ? (char *) "; the password was not sent"
                                                                 : NULL,
                        .field = (char *) "insecure" });
}

Reason *database_distrust(
                Probe *probe, const TlsPeer *peer, const char *host, ObservationResult *ret_result) {
        g_autofree char *problem = NULL;
        ObservationResult result;

        if (!check_verifies_database(probe->check))
                return NULL;
        probe_note_reached(probe);
        if (!peer)
                return distrust_plain_connection(probe->check, ret_result);

        result = probe_verify(probe, peer, host, &problem);
        if (result == OBSERVATION_OK)
                return NULL;
        if (probe->has_met_stranger && !expects_known_certificate(probe) && !has_expired(peer)) {
                *ret_result = OBSERVATION_ABSTAINED;
                return distrust_stranger(probe->check, problem);
        }
        *ret_result = result;
        if (result == OBSERVATION_ABSTAINED)
                return reason_copy(&(Reason){ .text = problem });
        return reason_copy(&(Reason){
                        .kind = REASON_BAD_CERTIFICATE, .text = problem, .field = (char *) "insecure" });
}

static const struct {
        ObservationResult result;
        ReasonKind kind;
        const char *text, *hint;
} votes[_DATABASE_ANSWER_MAX] = {
        [DATABASE_SERVES] = { OBSERVATION_OK, REASON_OTHER, "" },
        [DATABASE_REFUSES_LOGIN] = { OBSERVATION_ABSTAINED, REASON_LOGIN_REFUSED,
                        "the server refuses the login" },
        [DATABASE_FULL] = { OBSERVATION_FAILED, REASON_WRONG_ANSWER, "the server has too many connections" },
        [DATABASE_NOT_READY] = { OBSERVATION_FAILED, REASON_WRONG_ANSWER, "the server takes no clients" },
        [DATABASE_CLOSED] = { OBSERVATION_FAILED, REASON_OTHER, "connection closed without a reply" },
        [DATABASE_OTHER_PROTOCOL] = { OBSERVATION_FAILED, REASON_WRONG_ANSWER,
                        "the server speaks another protocol" },
        [DATABASE_BLOCKS_HOST] = { OBSERVATION_ABSTAINED, REASON_HOST_BLOCKED,
                        "the server has blocked this node after connection errors",
                        "run \"mysqladmin flush-hosts\" or \"mariadb-admin flush-hosts\" on the server" },
        [DATABASE_PAUSES_LOGINS] = { OBSERVATION_ABSTAINED, REASON_OTHER,
                        "the pooler blocks logins for a while, because earlier ones have failed",
                        "see the pooler's log" },
};

bool database_answer_is_failure(DatabaseAnswer answer) {
        assert(answer < _DATABASE_ANSWER_MAX);
        return votes[answer].result == OBSERVATION_FAILED;
}

void database_finish_with(Probe *probe, DatabaseAnswer answer, const Reason *cause) {
        const Check *check = probe->check;
        Reason reason = *cause;

        assert(answer < _DATABASE_ANSWER_MAX);

        if (answer != DATABASE_CLOSED)
                probe_note_rejection(probe);
        /* Without a password, the check only asks whether the server answers, and a refusal does. */
        if (answer == DATABASE_REFUSES_LOGIN && !text_is_set(check->password))
                return probe_finish(probe, OBSERVATION_OK, "answers; no login was tried");
        probe->spares_target = answer == DATABASE_REFUSES_LOGIN || answer == DATABASE_PAUSES_LOGINS;

        reason.kind = votes[answer].kind;
        reason.text = reason.text ?: (char *) votes[answer].text;
        reason.hint = reason.hint ?: (char *) votes[answer].hint;
        if (answer == DATABASE_REFUSES_LOGIN && !reason.field)
                reason.field = (char *) "password";
        if (!expectations_may_quote(check))
                reason.quote = NULL;
        probe_finish_with(probe, votes[answer].result, &reason);
}

void database_finish(Probe *probe, DatabaseAnswer answer, const char *cause, const char *words) {
        database_finish_with(probe, answer, &(Reason){ .text = (char *) cause, .quote = (char *) words });
}
