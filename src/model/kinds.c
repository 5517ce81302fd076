/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/kinds.h"

#include "base/text.h"

const CheckKindInfo check_kinds[_CHECK_KIND_MAX] = {
        [CHECK_NODE] = { "node", NULL, TARGET_ADDRESS,
                        { "alpha", "alpha.example.com:9901", "node does not respond", "node responds" } },
        [CHECK_HTTP] = { "http", "Monitor a URL", TARGET_URL,
                        { "homepage", "https://example.com/", "status 503 Service Unavailable",
                                        "status as expected" } },
        [CHECK_TCP] = { "tcp", "Monitor a TCP port", TARGET_ADDRESS,
                        { "database", "db.example.com:5432", "connection refused", "connected" } },
        [CHECK_ICMP] = { "icmp", "Monitor a host with ping", TARGET_HOST,
                        { "gateway", "gw.example.com", "no reply", "answered" } },
        [CHECK_TLS] = { "tls", "Monitor a TLS server and its certificate", TARGET_ADDRESS,
                        { "mail", "mail.example.com:993", "TLS: certificate has expired",
                                        "certificate is valid" } },
        [CHECK_DNS] = { "dns", "Monitor a DNS record", TARGET_HOST,
                        { "zone", "example.com", "rcode SERVFAIL", "answer as expected" } },
        [CHECK_BEAT] = { "beat", "Monitor a job, or a server's disks and units", TARGET_NONE,
                        { "backup", "", "no beat within 25h0m0s", "reported in time" } },
        [CHECK_UNIT] = { "unit", "Monitor a systemd unit or timer", TARGET_UNIT,
                        { "nginx", "nginx.service", "failed (exit-code)", "active" } },
        [CHECK_EXEC] = { "exec", "Run a monitoring plug-in; quote its command", TARGET_COMMAND,
                        { "ssh", "check_ssh gw.example.com", "CRITICAL - Socket timeout",
                                        "exit status 0" } },
        [CHECK_UDP] = { "udp", "Monitor a UDP service that replies to a datagram", TARGET_ADDRESS,
                        { "game", "game.example.com:27015", "no reply", "replied" } },
        [CHECK_DOMAIN] = { "domain", "Monitor the registration of a domain", TARGET_DOMAIN,
                        { "registration", "example.com", "the registry is about to delete the domain",
                                        "registered" } },
        [CHECK_POSTGRES] = { "postgres", "Monitor PostgreSQL", TARGET_ADDRESS,
                        { "db", "db.example.com", "the server has too many connections", "answered" },
                        .port = 5432 },
        [CHECK_MYSQL] = { "mysql", "Monitor MySQL or MariaDB", TARGET_ADDRESS,
                        { "db", "db.example.com", "the server has too many connections", "answered" },
                        .port = 3306 },
        [CHECK_REDIS] = { "redis", "Monitor Redis or Valkey", TARGET_ADDRESS,
                        { "cache", "cache.example.com", "the server has too many connections", "answered" },
                        .port = 6379 },
        [CHECK_MQTT] = { "mqtt", "Monitor an MQTT broker", TARGET_ADDRESS,
                        { "broker", "mqtt.example.com", "the server takes no clients", "answered" },
                        .port = 1883 },
        [CHECK_MONGODB] = { "mongodb", "Monitor MongoDB", TARGET_ADDRESS,
                        { "db", "db.example.com", "the server takes no clients", "answered" },
                        .port = 27017 },
};
DEFINE_STRTAB_OF(check_kind, CheckKind, check_kinds);

bool check_begins_with_tls(const Check *check) {
        return check->tls || text_is_set(check->ca);
}

bool check_needs_program(const Check *check) {
        return check->type == CHECK_POSTGRES || check->type == CHECK_MYSQL;
}

const AlertKindInfo alert_kinds[_ALERT_KIND_MAX] = {
        [ALERT_SMTP] = { "smtp", "Send notifications by mail", "Mail" },
        [ALERT_COMMAND] = { "command", "Send notifications to a program", "Your own program" },
        [ALERT_PRESET] = { ANY_PRESET, "Send notifications to a service" },
};
DEFINE_STRTAB_OF(alert_kind, AlertKind, alert_kinds);

const char *target_form_value(TargetForm form) {
        static const char *const values[_TARGET_FORM_MAX] = {
                [TARGET_URL] = "URL",
                [TARGET_ADDRESS] = "HOST:PORT",
                [TARGET_HOST] = "HOST",
                [TARGET_NONE] = "",
                [TARGET_UNIT] = "UNIT",
                [TARGET_COMMAND] = "COMMAND",
                [TARGET_DOMAIN] = "DOMAIN",
        };

        return values[form];
}

const char *kind_help(const ObjectType *type, int kind) {
        return type == &check_type ? check_kinds[kind].help : alert_kinds[kind].help;
}
