/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/credential.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "model/setting.h"

#define MARK "\001credential "

bool credential_name_is_valid(const char *name) {
        size_t n = name ? strlen(name) : 0;

        if (n == 0 || n > CREDENTIAL_NAME_MAX_BYTES || strspn(name, ".") == n)
                return false;
        for (const char *p = name; *p; p++)
                if (!g_ascii_isprint(*p) || *p == ':' || *p == '/')
                        return false;
        return true;
}

char *credential_mark(const char *name) {
        assert(name);
        return g_strconcat(MARK, name, NULL);
}

const char *credential_of(const char *value) {
        return value && g_str_has_prefix(value, MARK) ? value + strlen(MARK) : NULL;
}

char **alert_credentials(const Alert *alert) {
        const char *names[PRESET_FIELDS_MAX + 2] = {
                credential_of(alert->smtp_password) ?: credential_of(alert->oauth_secret) /* never both */
        };
        size_t n = names[0] != NULL;

        FOREACH (const Setting, setting, alert->settings)
                if (credential_of(setting->value) && n <= PRESET_FIELDS_MAX)
                        names[n++] = credential_of(setting->value);
        return n > 0 ? g_strdupv((char **) names) : NULL;
}
