/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/login-vote.h"

#include <assert.h>

#include "probes/context.h"
#include "probes/database.h"
#include "probes/expectations.h"

/* A text of NULL is that of the answer. */
static const struct {
        DatabaseAnswer answer;
        const char *text, *hint, *field;
        bool needs_code; /* the text is too general without the server's error code */
} causes[_LOGIN_RESULT_MAX] = {
        [LOGIN_SERVES] = { DATABASE_SERVES },

        [LOGIN_REFUSED] = { DATABASE_REFUSES_LOGIN, .hint = "see the server's log", .needs_code = true },
        [LOGIN_WRONG_PASSWORD] = { DATABASE_REFUSES_LOGIN, "the server refuses the user or the password",
                        .field = "password" },
        [LOGIN_UNKNOWN_DATABASE] = { DATABASE_REFUSES_LOGIN, "the server has no such database",
                        "give the check the name of one that exists", "database" },
        [LOGIN_DATABASE_DENIED] = { DATABASE_REFUSES_LOGIN, "the user has no access to such a database",
                        "grant it, or give the check another one", "database" },
        [LOGIN_HOST_DENIED] = { DATABASE_REFUSES_LOGIN, "the server allows no login from this node",
                        "allow the node's address for the user" },
        [LOGIN_ACCOUNT_UNUSABLE] = { DATABASE_REFUSES_LOGIN,
                        "the account is locked, or its password has expired", "renew it on the server",
                        "user" },
        [LOGIN_ACCOUNT_LIMIT] = { DATABASE_REFUSES_LOGIN, "the account has reached a limit of its own",
                        "allow it a connection for each node", "user" },
        [LOGIN_UNKNOWN_METHOD] = { DATABASE_REFUSES_LOGIN, "this node lacks the account's login method",
                        "use an account with an ordinary password", "user" },
        [LOGIN_HOST_BLOCKED] = { DATABASE_BLOCKS_HOST },

        [LOGIN_FULL] = { DATABASE_FULL },
        [LOGIN_STARTING] = { DATABASE_NOT_READY, "the server is starting or recovering" },
        [LOGIN_SHUTTING_DOWN] = { DATABASE_NOT_READY, "the server is shutting down" },
        [LOGIN_DISK_FULL] = { DATABASE_NOT_READY, "the server's disk is full or takes no writes" },
        [LOGIN_NO_RESOURCES] = { DATABASE_NOT_READY, "the server is out of memory or processes" },
        [LOGIN_OFFLINE] = { DATABASE_NOT_READY, "the server is in offline mode" },
        [LOGIN_POOLER_CUT_OFF] = { DATABASE_NOT_READY, "the pooler gets no connection to its server" },
        [LOGIN_NOT_READY] = { DATABASE_NOT_READY, .needs_code = true },
        [LOGIN_SERVER_ERROR] = { DATABASE_NOT_READY, "the server reports a failure", .needs_code = true },
        [LOGIN_TLS_FAILED] = { DATABASE_CLOSED, "the TLS handshake has failed" },
        [LOGIN_CLOSED] = { DATABASE_CLOSED },
        [LOGIN_OTHER_PROTOCOL] = { DATABASE_OTHER_PROTOCOL },

        [LOGIN_UNKNOWN_USER] = { DATABASE_REFUSES_LOGIN, "the server has no such user, or it may not log in",
                        .field = "user" },
        [LOGIN_PROJECT_MISSING] = { DATABASE_REFUSES_LOGIN,
                        "the pooler needs the project in the name of the user", "write it as USER.PROJECT",
                        "user" },
        [LOGIN_UNKNOWN_PROJECT] = { DATABASE_REFUSES_LOGIN,
                        "the pooler at this host knows no such project or user",
                        "verify the host, and the user in the form USER.PROJECT", "user" },
        [LOGIN_INVALID_NAME] = { DATABASE_REFUSES_LOGIN,
                        "the pooler rejects the name of the user or the database", .field = "user" },
        [LOGIN_UNUSABLE_SECRET] = { DATABASE_REFUSES_LOGIN,
                        "the pooler cannot use the account's stored hash",
                        "on the server, set its password again with SCRAM", "user" },
        [LOGIN_PAUSED] = { DATABASE_PAUSES_LOGINS },
};

bool login_result_is_refusal(LoginResult result) {
        assert(result < _LOGIN_RESULT_MAX);
        return causes[result].answer == DATABASE_REFUSES_LOGIN ||
               causes[result].answer == DATABASE_BLOCKS_HOST;
}

bool login_result_is_failure(LoginResult result) {
        assert(result < _LOGIN_RESULT_MAX);
        return result != LOGIN_UNABLE && database_answer_is_failure(causes[result].answer);
}

static void repeat_last_login(Probe *probe, const LastLogin *last) {
        probe_note_rejection(probe);
        probe->spares_target = true;
        probe_finish_with(probe, last->result, last->reason);
}

void login_finish(Probe *probe, const LoginReport *report) {
        const LoginResult result = report->result;
        const LastLogin *last = last_logins_find(probe->context->last_logins, probe->check->id);
        g_autofree char *code = NULL;

        assert(result < _LOGIN_RESULT_MAX);

        if (result == LOGIN_PAUSED && last)
                return repeat_last_login(probe, last);
        if (result == LOGIN_UNABLE)
                return probe_finish_with(probe, OBSERVATION_ABSTAINED,
                                &(Reason){ .text = (char *) "the client library has failed",
                                                .quote = expectations_may_quote(probe->check)
                                                                         ? (char *) report->words
                                                                         : NULL });
        if (causes[result].needs_code && *report->code)
                code = g_strdup_printf(" (error %s)", report->code);
        database_finish_with(probe, causes[result].answer,
                        &(Reason){ .text = (char *) causes[result].text,
                                        .addition = code,
                                        .quote = (char *) report->words,
                                        .hint = (char *) causes[result].hint,
                                        .field = (char *) causes[result].field });
}
