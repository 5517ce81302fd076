/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "manager/credentials.h"

#include <assert.h>

#include "base/names.h"
#include "base/secret.h"
#include "config/validate.h"
#include "model/credential.h"
#include "store/credential.h"
#include "store/error.h"

static const char *directory(void) {
        return g_getenv(ENV_CREDENTIALS); /* NULL without credentials */
}

char **credentials_readable(char *const *names) {
        g_autoptr(GStrvBuilder) readable = g_strv_builder_new();

        for (; names && *names; names++) {
                _cleanup_(secret_freep) char *secret = NULL;

                if (credential_read(directory(), *names, &secret, NULL) >= 0)
                        g_strv_builder_add(readable, *names);
        }
        return g_strv_builder_end(readable);
}

int credentials_resolve(const Alert *alert, Alert **ret, char **reterr_text) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(alert_freep) Alert *copy = alert_copy(alert);
        const Field *field = alert_credential_field(alert);
        char *secret;
        int r;

        assert(ret);

        if (field) {
                const char *name = alert_credential(alert);

                r = credential_read(directory(), name, &secret, reterr_text);
                if (r < 0)
                        return r;
                object_clear_field(field, copy);
                *FIELD_AT(char *, field, copy) = secret;
                /* The file can contain anything. The diagnostic does not quote the secret. */
                r = alert_validate(copy, &diagnostic);
                if (r < 0)
                        return FAIL(r, reterr_text, "the credential \"%s\": %s", name, diagnostic->text);
        }
        *ret = TAKE_PTR(copy);
        return 0;
}
