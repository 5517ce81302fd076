/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "node/credentials.h"

#include <assert.h>

#include "base/list.h"
#include "base/names.h"
#include "base/secret.h"
#include "config/settings.h"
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

/* text: a secret of `alert`, which is a copy of `original` */
static int resolve(Alert *alert, const Alert *original, char **text, char **reterr_text) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        g_autofree char *name = g_strdup(credential_of(*text));
        int r;

        if (!name)
                return 0;
        g_clear_pointer(text, g_free);
        r = credential_read(directory(), name, text, reterr_text);
        if (r < 0)
                return r;
        /* The file can contain anything. The diagnostic does not quote the secret. */
        r = alert_bind(alert, original, /* presets= */ NULL, &diagnostic);
        if (r >= 0)
                r = alert_validate(alert, &diagnostic);
        return r < 0 ? FAIL(r, reterr_text, "the credential \"%s\": %s", name, diagnostic_fact(diagnostic))
                     : 0;
}

int credentials_resolve(const Alert *alert, Alert **ret, char **reterr_text) {
        _cleanup_(alert_freep) Alert *copy = alert_copy(alert);
        int r;

        assert(ret);

        r = resolve(copy, alert, &copy->smtp_password, reterr_text);
        if (r >= 0)
                r = resolve(copy, alert, &copy->oauth_secret, reterr_text);
        for (unsigned i = 0; r >= 0 && i < list_length(copy->settings); i++)
                r = resolve(copy, alert, &((Setting *) copy->settings->pdata[i])->value, reterr_text);
        if (r < 0)
                return r;
        *ret = TAKE_PTR(copy);
        return 0;
}
