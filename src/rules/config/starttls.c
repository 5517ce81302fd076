/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/starttls.h"

#include <errno.h>

#include "base/host-scope.h"
#include "base/text.h"

/* A name such as "localhost.localdomain" is only usually this host, which is not enough for a password. */
static bool sends_to_other_host(const Alert *alert) {
        if (alert_kind(alert) != ALERT_SMTP || !text_is_set(alert->smtp_host))
                return false;
        if (text_is_set(alert->smtp_user))
                return !text_is_loopback(alert->smtp_host);
        return !host_is_own(alert->smtp_host);
}

GPtrArray *starttls_find_omitted(const Document *document, const Tree *tree) {
        const Tree *list = tree_get(tree, "alerts");
        const unsigned n_entries = list ? list_length(list->items) : 0;
        GPtrArray *found = g_ptr_array_new();

        for (unsigned i = 0; i < n_entries; i++) {
                Alert *alert = document->alerts->pdata[i];

                if (sends_to_other_host(alert) &&
                                tree_is_null(tree_get(list->items->pdata[i], "smtp_starttls")))
                        g_ptr_array_add(found, alert);
        }
        return found;
}

int starttls_take_default(Alert *alert, const Alert *stored, Diagnostic **reterr) {
        /* With implicit TLS the field has no effect, so an unchanged file changes nothing. */
        if (stored && alert_smtp_is_implicit_tls(alert)) {
                alert->smtp_starttls = stored->smtp_starttls;
                return 0;
        }
        if (stored && sends_to_other_host(stored) && !alert_smtp_uses_tls(stored)) {
                *reterr = diagnostic_new(0, 0, "smtp_starttls",
                                g_strdup("missing, and the stored alert has false; write \"smtp_starttls: "
                                         "true\" to send only to a verified server, or "
                                         "\"smtp_starttls: false\" to keep sending to any server"));
                return -EINVAL;
        }

        alert->smtp_starttls = true;
        return 0;
}
