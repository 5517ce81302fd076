/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "sql-client/mysql-tls.h"

static const SSL *session;

static void on_new_session(
                void *parent, void *data, CRYPTO_EX_DATA *all, int index, long number, void *userdata) {
        session = parent;
}

bool mysql_tls_watch(void) {
        return SSL_get_ex_new_index(0, NULL, on_new_session, /* dup= */ NULL, /* free= */ NULL) >= 0;
}

const SSL *mysql_tls_session(void) {
        return session;
}
