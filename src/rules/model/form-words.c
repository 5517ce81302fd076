/* SPDX-License-Identifier: LGPL-2.1-or-later */

#include "model/form-words.h"

#include <string.h>

#include "model/kinds.h"

#define ANSWER "Expected answer"
#define REQUEST "Request and login"
#define LOGIN "Login with OAuth"
#define SESSION "Log in first"
#define TLS "TLS"
#define NETWORK FORM_SECTION_NETWORK
#define NOTIFICATIONS "Notifications"

static const FormWords check_words[] = {
        { "name", "Name", NULL, "Messages and lists use this name" },
        { "target", "Target" },
        { "user", "User", NULL,
                        "Use an account without privileges. An administrator may get in while others cannot",
                        LOGIN_KINDS },
        { "password", "Password", NULL, "Without a login, some failures remain unseen", LOGIN_KINDS },
        { "database", "Database" },
        { "grpc_service", "Service", NULL,
                        "Such as shop.Orders. If it is empty, the whole server is meant" },
        { "tls", "Connect with TLS", NULL, "For a port that begins with TLS" },
        { "insecure", "Send password unsafely", NULL,
                        "Also without encryption, or to a server with any certificate. Only for a trusted "
                        "network",
                        LOGIN_KINDS },
        { "every", "Runs every", NULL, "How often the job runs, such as 1h or 1d" },
        { "schedule", "Or runs at", NULL, "A time or a line of cron, with its zone: 02:00 UTC" },
        { "grace", "May be late by", NULL, "Include the time that the job takes" },
        { "dns_record", "Record type" },
        { "dns_answers", "Expected records" },
        { "send", "Text to send" },
        { "match", "Expected reply" },
        { "starttls", "STARTTLS", NULL, "For a server that begins without TLS" },
        { "interval", "Check every", NULL, "Such as 5s, 1m30s or 2h" },
        { "alert_ids", "Notify" },
        { "after", "Notify after", NULL, "A shorter outage sends no message. An alert may wait longer" },
        { "tags", "Tags", NULL, "Labels for alerts, maintenance and status pages" },

        { "expect_status", "Status", ANSWER },
        { "body_match", "Text in the body", ANSWER },
        { "body_regex", "Pattern in the body", ANSWER },
        { "json", "JSON values", ANSWER, "Expect values such as status=ok or load <= 5" },
        { "conditions", "Conditions", ANSWER, "One on each line, such as loss <= 20% or rtt < 100ms",
                        "icmp" },
        { "conditions", "Conditions", ANSWER, "One on each line, such as expiry > 14d", "tls domain" },
        { "conditions", "Conditions", ANSWER,
                        "One on each line, such as body !contains Fatal or header.X-Debug !exists" },
        { "dns_exact", "No other records", ANSWER },
        { "dns_rcode", "Response code", ANSWER },
        { "slower_than", "Slowest answer", ANSWER },
        { "max_runtime", "Longest run", ANSWER,
                        "Fail if the job runs longer after it has reported its start" },
        { "expires", "Registered until", ANSWER },
        { "down_on", "Down on exit status", ANSWER,
                        "Such as 2,3,4. After any other failure, a node abstains" },
        { "invert", "Must fail", ANSWER },

        { "method", "Method", REQUEST },
        { "follow", "Follow redirects", REQUEST, "With off, the redirect itself is the answer" },
        { "headers", "Headers", REQUEST },
        { "data", "Request body", REQUEST },
        { "user", "User", REQUEST },
        { "password", "Password", REQUEST },
        { "bearer", "Bearer token", REQUEST },
        { "secret_headers", "Secret headers", REQUEST },
        { "secret_data", "Secret request body", REQUEST },
        { "token", "Token", REQUEST },

        { "oauth_url", "Token URL", LOGIN },
        { "oauth_client", "Client ID", LOGIN },
        { "oauth_scope", "Scope", LOGIN },
        { "oauth_params", "Token parameters", LOGIN, "One NAME=VALUE on each line, such as audience=URL" },
        { "oauth_secret", "Client secret", LOGIN },

        { "login_url", "Login URL", SESSION, "The address to which the login form or the API call is sent" },
        { "login_data", "Login body", SESSION, "JSON, or a form such as user=monitor&password=SECRET" },
        { "login_token", "Token in the answer", SESSION,
                        "A JSON path such as data.token. If it is empty, the cookies are sent" },
        { "token_header", "Header for the token", SESSION,
                        "Such as X-Token, or \"Authorization: Token\". If it is empty, it is a bearer "
                        "token" },

        { "server_name", "Server name", TLS, "Request and verify this name instead of the host" },
        { "http_server_name", "Server name", TLS },
        { "ca", "Trusted CAs", TLS },
        { "insecure", "Connect unsafely", TLS,
                        "Accept any certificate. Without TLS, send secrets also to a public address",
                        "grpc" },
        { "insecure", "Accept any certificate", TLS },
        { "ignore_expiry", "No expiry warning", TLS },
        { "client_cert", "Client certificate", TLS },
        { "client_key", "Client key", TLS },

        { "timeout", "Timeout", NETWORK },
        { "nodes", "Probe from", NETWORK },
        { "probes", "Number of nodes", NETWORK },
        { "ip", "IP version", NETWORK, "Use only this version: 4 or 6" },
        { "all_addresses", "Every address", NETWORK },
        { "resolvers", "Name servers", NETWORK },
        { "proxy", "Proxy", NETWORK },
        { "via", "Behind the line", NETWORK, "While that check fails, this one is not observed" },
        { "rdap_server", "RDAP server", NETWORK },

        { "description", "Runbook", NOTIFICATIONS },
        { "suppress_alert_ids", "Do not notify", NOTIFICATIONS },
        { "no_default_alerts", "No default alerts", NOTIFICATIONS },
        { "depends_on", "Depends on", NOTIFICATIONS },
        { "unstable", "Report if unstable", NOTIFICATIONS },
        { "quote_body", "Quote error pages", NOTIFICATIONS },
        { "owner", "Owner", NOTIFICATIONS },
        {},
};

#define TIMES "Tags, reminders, report and hours"
#define TEXTS "Texts"

static const FormWords alert_words[] = {
        { "name", "Name", NULL, "Such as ops or on-call" },
        { "smtp_to", "Send to" },
        { "smtp_from", "Send from" },
        { "smtp_host", "Mail server" },
        { "smtp_port", "Port" },
        { "smtp_starttls", "STARTTLS" },
        { "smtp_user", "User" },
        { "smtp_password", "Password" },
        { "command", "Command" },
        { FORM_PRESET_FIELDS },
        { "default", "For all checks" },
        { "after", "Notify after", NULL,
                        "A shorter outage sends no message. Try 1m; longer delays escalate" },
        { "separate", "Separate incidents", NULL, "One for each check, even if many fail together" },

        { "tags", "For the tags", TIMES, "Such as db, or shop+prod for the checks with both tags" },
        { "customer", "For a customer", TIMES, "Only outages and reports, without internal texts" },
        { "remind", "Remind after", TIMES },
        { "report", "Report", TIMES },
        { "hours", "Hours from", TIMES },
        { "hours_for", "Hours for", TIMES },
        { "turn", "Turn", TIMES, "1/2 is the first of each two weeks, and 2/2 the second" },

        { "oauth_url", "Token URL", LOGIN },
        { "oauth_client", "Client ID", LOGIN },
        { "oauth_scope", "Scope", LOGIN },
        { "oauth_secret", "Client secret", LOGIN },

        { "senders", "Sending nodes", NETWORK },
        { "smtp_implicit_tls", "TLS from the start", NETWORK },
        { "proxy", "Proxy", NETWORK },
        { "ca", "Trusted CAs", NETWORK },

        { "time_zone", "Time zone", TEXTS },
        { "smtp_from_name", "Name of the sender", TEXTS },
        { "subject_template", "Subject template", TEXTS },
        { "body_template", "Body template", TEXTS },
        {},
};

const FormWords *form_words_of(const ObjectType *type) {
        return type == &check_type ? check_words : alert_words;
}

const char *kind_help(const ObjectType *type, int kind) {
        return type == &check_type ? check_kinds[kind].help : alert_kinds[kind].help;
}

static char *label_from_name(const char *name) {
        static const char *const spellings[] = { "API", "ID", "SID", "URL" };
        g_auto(GStrv) words = g_strsplit_set(name, "-_", -1);
        char *label;

        for (char **word = words; *word; word++)
                for (size_t i = 0; i < G_N_ELEMENTS(spellings); i++)
                        if (g_ascii_strcasecmp(*word, spellings[i]) == 0)
                                (void) g_strlcpy(*word, spellings[i], strlen(*word) + 1);
        label = g_strjoinv(" ", words);
        *label = g_ascii_toupper(*label);
        return label;
}

char *form_label(const ObjectType *type, const char *field) {
        for (const FormWords *words = type ? form_words_of(type) : NULL; words && words->name; words++)
                if (words->label && !words->kinds && g_str_equal(words->name, field))
                        return g_strdup(words->label);
        return label_from_name(field);
}
