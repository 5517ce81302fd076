/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/ended-services.h"

#include <glib.h>

#include "base/text.h"
#include "config/host.h"

#define CONNECTOR                                                                                           \
        "uses a connector of Teams, and Microsoft has turned these off",                                    \
                        "create a workflow, and enter its URL"
#define OUTLOOK                                                                                             \
        "logs in to Outlook.com, which has accepted no password since 16 September 2024",                   \
                        "use another mail server"

static const EndedService services[] = {
        { "opsgenie", "", "uses the API of Opsgenie, which ends on 5 April 2027",
                        "add an alert of the type jsm, its successor" },
        { "smtp", "smtp.office365.com",
                        "logs in to Microsoft 365, which turns off passwords by default from the end of "
                        "December 2026",
                        "use --oauth-url, or let the administrator allow SMTP AUTH" },
        { "smtp", "smtp-mail.outlook.com", OUTLOOK },
        { "smtp", "smtp.outlook.com", OUTLOOK },
        { "smtp", "smtp.live.com", OUTLOOK },
        { NULL, ".webhook.office.com", CONNECTOR },
        { NULL, "outlook.office.com", CONNECTOR },
        { NULL, "outlook.office365.com", CONNECTOR },
        { "teams", ".logic.azure.com",
                        "uses a workflow of Teams on logic.azure.com, and these ended on 30 November 2025",
                        "enter the new URL of the workflow" },
};

/* Of a mail server only if the alert logs in with a password, because only that has ended. */
static char *host_of(const Alert *alert) {
        g_autofree char *host = NULL;
        const char *problem;

        if (alert_kind(alert) == ALERT_SMTP && text_is_set(alert->smtp_user) &&
                        !text_is_set(alert->oauth_url))
                host = g_strdup(alert->smtp_host);
        else if (alert->preset_origin)
                (void) text_split_url(alert->preset_origin, NULL, &host, &problem);
        return g_ascii_strdown(host ? host : "", -1);
}

const EndedService *ended_service_of(const Alert *alert) {
        g_autofree char *host = host_of(alert);

        for (const EndedService *service = services; service < services + G_N_ELEMENTS(services); service++)
                if ((service->type ? g_strcmp0(service->type, alert->type_name) == 0
                                   : alert_kind(alert) == ALERT_PRESET) &&
                                g_str_has_suffix(host, service->host))
                        return service;
        return NULL;
}
