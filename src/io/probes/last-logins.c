/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/last-logins.h"

#include "model/reason.h"

struct LastLogins {
        GHashTable *by_check; /* check ID -> LastLogin */
};

static void last_login_free(void *p) {
        LastLogin *login = p;

        (void) reason_free(login->reason);
        g_free(login);
}

LastLogins *last_logins_new(void) {
        LastLogins *logins = g_new0(LastLogins, 1);

        logins->by_check = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, last_login_free);
        return logins;
}

LastLogins *last_logins_free(LastLogins *logins) {
        if (logins)
                g_hash_table_unref(logins->by_check);
        g_free(logins);
        return NULL;
}

void last_logins_note(
                LastLogins *logins, const char *check_id, ObservationResult result, const Reason *reason) {
        LastLogin *login;

        if (result == OBSERVATION_OK)
                return last_logins_forget(logins, check_id);

        login = g_new(LastLogin, 1);
        *login = (LastLogin){ result, reason_copy(reason) };
        (void) g_hash_table_insert(logins->by_check, g_strdup(check_id), login);
}

const LastLogin *last_logins_find(const LastLogins *logins, const char *check_id) {
        return g_hash_table_lookup(logins->by_check, check_id);
}

void last_logins_forget(LastLogins *logins, const char *check_id) {
        (void) g_hash_table_remove(logins->by_check, check_id);
}
