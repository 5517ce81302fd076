/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/beat-url.h"

#include <glib.h>
#include <string.h>

static bool may_be_generated(const char *token) {
        return token && strlen(token) == BEAT_GENERATED_TOKEN_CHARS;
}

/* The time that it takes reveals nothing. Hashing the token of each check would hold up the loop. */
static bool is_same_token(const char *a, const char *b) {
        volatile unsigned differs = 0;

        for (size_t i = 0; i < BEAT_GENERATED_TOKEN_CHARS; i++)
                differs |= (unsigned) (a[i] ^ b[i]);
        return differs == 0;
}

const Check *beat_url_check(const Value *value, const char *id_or_name, const char *token) {
        const Check *found = value_check(value, id_or_name);
        size_t n;
        Record *const *records = value_slice(value, RECORD_CHECK, &n);

        /* Users may share a token among checks. Then a name that is gone must not reach another check. */
        if (found || !g_uuid_string_is_valid(id_or_name) || !may_be_generated(token))
                return found;
        for (size_t i = 0; i < n; i++) {
                const Check *check = records[i]->object;

                if (!may_be_generated(check->token) || !is_same_token(check->token, token))
                        continue;
                if (found)
                        return NULL;
                found = check;
        }
        return found;
}
