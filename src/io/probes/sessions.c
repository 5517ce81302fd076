/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/sessions.h"

#include <assert.h>

#include "base/secret.h"
#include "base/text.h"
#include "net/clock.h"

/* Both kinds of session are counted by g_rc_box_acquire(). */
struct Sessions {
        Tokens *tokens;
        GHashTable *by_check; /* check ID -> CheckSession */
        GHashTable *by_key;   /* SharedSession.key -> SharedSession, without a reference */
};

static void shared_session_clear(void *p) {
        SharedSession *shared = p;

        (void) g_hash_table_remove(shared->owner->by_key, shared->key);
        tokens_end_pause(shared->owner->tokens, shared->key);
        (void) secret_free(shared->text);
        (void) reason_free(shared->problem);
        g_free(shared->key);
}

static SharedSession *shared_session_acquire(Sessions *sessions, const char *key) {
        SharedSession *shared = g_hash_table_lookup(sessions->by_key, key);

        if (shared)
                return g_rc_box_acquire(shared);
        shared = g_rc_box_new0(SharedSession);
        shared->owner = sessions;
        shared->key = g_strdup(key);
        (void) g_hash_table_insert(sessions->by_key, shared->key, shared);
        return shared;
}

static void check_session_clear(void *p) {
        const CheckSession *session = p;

        if (session->shared)
                g_rc_box_release_full(session->shared, shared_session_clear);
}

CheckSession *check_session_release(CheckSession *session) {
        if (session)
                g_rc_box_release_full(session, check_session_clear);
        return nullptr;
}

static void release_item(void *session) {
        (void) check_session_release(session);
}

static void on_login(void *userdata, const char *key, const TokenAnswer *answer) {
        const Sessions *sessions = userdata;
        SharedSession *shared = g_hash_table_lookup(sessions->by_key, key);
        const SessionKind kind = !*answer->token       ? SESSION_EMPTY
                                 : answer->has_cookies ? SESSION_COOKIES
                                                       : SESSION_TOKEN;

        if (!shared) /* its checks were removed meanwhile */
                return;
        (void) secret_free(shared->text);
        (void) reason_free(shared->problem);
        shared->text = kind == SESSION_EMPTY ? nullptr : g_strdup(answer->token);
        shared->problem = answer->problem ? reason_copy(answer->problem) : nullptr;
        session_take_login(&shared->state, &(SessionLogin){ .began = answer->request,
                                                           .made = answer->times.issued,
                                                           .end = answer->times.end,
                                                           .kind = kind,
                                                           .is_refused = answer->is_refused,
                                                           .status = answer->status,
                                                           .page = answer->page });
}

Sessions *sessions_new(Tokens *tokens) {
        Sessions *sessions = g_new0(Sessions, 1);

        assert(tokens);

        sessions->tokens = tokens;
        sessions->by_check = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, release_item);
        sessions->by_key = g_hash_table_new(g_str_hash, g_str_equal);
        tokens_set_keeper(tokens, on_login, sessions);
        return sessions;
}

Sessions *sessions_free(Sessions *sessions) {
        if (!sessions)
                return nullptr;
        g_hash_table_unref(sessions->by_check);
        assert(g_hash_table_size(sessions->by_key) == 0);
        g_hash_table_unref(sessions->by_key);
        g_free(sessions);
        return nullptr;
}

static CheckSession *add_check(Sessions *sessions, const Check *check) {
        CheckSession *session = g_rc_box_new0(CheckSession);

        session->revision = check->revision;
        (void) g_hash_table_insert(sessions->by_check, g_strdup(check->id), session);
        return session;
}

static void note_asked(Sessions *sessions, CheckSession *session) {
        session->state.is_asked = true;
        if (session->shared &&
                        !failed_login_is_rate_limit(tokens_failure(sessions->tokens, session->shared->key)))
                tokens_end_pause(sessions->tokens, session->shared->key);
}

CheckSession *sessions_acquire(Sessions *sessions, const Check *check, const char *key) {
        CheckSession *session = g_hash_table_lookup(sessions->by_check, check->id);

        /* A new credential or proxy of the cluster changes the login without an edit of the check. */
        if (!session || (session->shared && !g_str_equal(session->shared->key, key))) {
                const usec_t outdated = session ? session->state.outdated : 0;

                session = add_check(sessions, check);
                session->state.outdated = outdated;
        }
        session->shared = session->shared ?: shared_session_acquire(sessions, key);
        if (check->revision > session->revision) {
                session->revision = check->revision;
                note_asked(sessions, session);
        }
        return g_rc_box_acquire(session);
}

void sessions_end_probe(Sessions *sessions, const char *check_id, bool has_passed) {
        CheckSession *session = g_hash_table_lookup(sessions->by_check, check_id);

        if (session)
                session_check_end_probe(&session->state, has_passed);
}

void sessions_outdate(Sessions *sessions, const Check *check) {
        CheckSession *session;

        if (!check_logs_in_first(check))
                return;
        session = g_hash_table_lookup(sessions->by_check, check->id) ?: add_check(sessions, check);
        note_asked(sessions, session);
        session->state.outdated = now_boottime();
}

void sessions_forget(Sessions *sessions, const char *check_id) {
        (void) g_hash_table_remove(sessions->by_check, check_id);
}
