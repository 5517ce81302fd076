/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/session-words.h"

#include <assert.h>

#include "model/to-phrase.h"
#include "senders/token-protocol.h"

#define ONE_SESSION_HINT "name one node in --nodes if the account has only one session"

bool session_step_fails(SessionStep step) {
        return step == SESSION_STEP_FAIL || step == SESSION_STEP_FAIL_IN_DOUBT ||
               step == SESSION_STEP_FAIL_EMPTY;
}

/* The reason, followed by what the target has answered. */
static Reason *with_failure(Reason reason, const Reason *failure) {
        g_autofree char *phrase = failure ? reason_to_phrase(failure) : nullptr;
        g_autofree char *addition = phrase ? g_strconcat(": ", phrase, nullptr) : nullptr;

        reason.addition = addition;
        return reason_copy(&reason);
}

static Reason *doubt_password(const SessionWords *words, const char *text, const char *hint) {
        if (words->problem)
                return reason_copy(words->problem);
        return with_failure((Reason){ REASON_TOKEN_REFUSED, .text = (char *) text, .hint = (char *) hint,
                                            .field = (char *) "login_data" },
                        words->failure);
}

static Reason *with_both_causes(const Reason *failure) {
        g_autofree char *addition = g_strconcat(
                        failure->addition ?: "", "; the page is broken, or the password is wrong", nullptr);
        Reason both = *failure;

        both.addition = addition;
        return reason_copy(&both);
}

static Reason *too_new(const SessionWords *words) {
        g_autofree char *text = g_strdup_printf("status %u for a new %s, which may not be valid yet",
                        words->status, words->is_oauth ? "OAuth token" : "session");

        return reason_copy(&(Reason){ .text = text });
}

Reason *session_step_reason(SessionStep step, const SessionWords *words) {
        switch (step) {
        case SESSION_STEP_FAIL:
                assert(words->failure);
                return reason_copy(words->failure);
        case SESSION_STEP_FAIL_IN_DOUBT:
                assert(words->failure);
                return with_both_causes(words->failure);
        case SESSION_STEP_FAIL_EMPTY:
                return reason_copy(&(Reason){ REASON_NO_TOKEN, .text = (char *) SESSION_PROBLEM,
                                .addition = (char *) ": the answer has no session; the login is broken, or "
                                                     "the password is wrong" });
        case SESSION_STEP_ABSTAIN_REFUSED:
        case SESSION_STEP_ABSTAIN_TURNED_AWAY:
                return doubt_password(words, "the login was refused, or its session was ended",
                                "check --login-data, or " ONE_SESSION_HINT);
        case SESSION_STEP_ABSTAIN_IN_DOUBT:
                return doubt_password(words, "the login was refused, or the page after it is wrong",
                                "check --login-data");
        case SESSION_STEP_ABSTAIN_TOO_NEW:
                return too_new(words);
        default:
                assert(step == SESSION_STEP_ABSTAIN_SHARED);
                return with_failure(
                                (Reason){ .fault = FAULT_SETTINGS,
                                                .text = (char *) "another login may have ended this session",
                                                .hint = (char *) ONE_SESSION_HINT,
                                                .field = (char *) "nodes" },
                                words->failure);
        }
}
