/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/kinds.h"

#include <assert.h>
#include <string.h>

#include "base/text.h"

#define DATABASE_TRAITS (KIND_DATABASE | KIND_DIALS | KIND_CERTIFICATE)

const CheckKindInfo check_kinds[_CHECK_KIND_MAX] = {
        [CHECK_NODE] = { "node", NULL, TARGET_ADDRESS,
                        { "alpha", "alpha.example.com:9901", "node does not respond", "node responds" } },
        [CHECK_HTTP] = { "http", "Monitor a URL", TARGET_URL,
                        { "homepage", "https://example.com/", "status 503 Service Unavailable",
                                        "status as expected" },
                        .traits = KIND_DIALS | KIND_CERTIFICATE | KIND_HEADERS | KIND_EACH_ADDRESS |
                                  KIND_INVERTIBLE },
        [CHECK_TCP] = { "tcp", "Monitor a TCP port", TARGET_ADDRESS,
                        { "database", "db.example.com:5432", "connection refused", "connected" },
                        .traits = KIND_DIALS | KIND_EACH_ADDRESS | KIND_INVERTIBLE },
        [CHECK_ICMP] = { "icmp", "Monitor a host with ping", TARGET_HOST,
                        { "gateway", "gw.example.com", "no reply", "answered" },
                        .traits = KIND_EACH_ADDRESS | KIND_INVERTIBLE },
        [CHECK_TLS] = { "tls", "Monitor a TLS server and its certificate", TARGET_ADDRESS,
                        { "mail", "mail.example.com:993", "TLS: certificate has expired",
                                        "certificate is valid" },
                        .traits = KIND_DIALS | KIND_CERTIFICATE | KIND_SERVER_NAME | KIND_EACH_ADDRESS |
                                  KIND_INVERTIBLE },
        [CHECK_DNS] = { "dns", "Monitor a DNS record", TARGET_HOST,
                        { "zone", "example.com", "rcode SERVFAIL", "answer as expected" },
                        .traits = KIND_INVERTIBLE },
        [CHECK_BEAT] = { "beat", "Monitor a job, or a server's disks and units", TARGET_NONE,
                        { "backup", "", "no beat within 25h0m0s", "reported in time" } },
        [CHECK_UNIT] = { "unit", "Monitor a systemd unit or timer", TARGET_UNIT,
                        { "nginx", "nginx.service", "failed (exit-code)", "active" } },
        [CHECK_EXEC] = { "exec", "Run a monitoring plug-in; quote its command", TARGET_COMMAND,
                        { "ssh", "check_ssh gw.example.com", "CRITICAL - Socket timeout",
                                        "exit status 0" } },
        [CHECK_UDP] = { "udp", "Monitor a UDP service that replies to a datagram", TARGET_ADDRESS,
                        { "game", "game.example.com:27015", "no reply", "replied" },
                        .traits = KIND_DIALS | KIND_INVERTIBLE },
        [CHECK_DOMAIN] = { "domain", "Monitor the registration of a domain", TARGET_DOMAIN,
                        { "registration", "example.com", "the registry is about to delete the domain",
                                        "registered" } },
        [CHECK_POSTGRES] = { "postgres", "Monitor PostgreSQL", TARGET_ADDRESS,
                        { "db", "db.example.com", "the server has too many connections", "answered" },
                        .traits = DATABASE_TRAITS | KIND_LOGIN | KIND_SQL_CLIENT, .port = 5432,
                        .schemes = "postgresql postgis pgsql",
                        .unseen_without_login =
                                        "it stays up if only reserved connections are left, if logins fail "
                                        "for a full disk, or if the server behind PgBouncer is dead" },
        [CHECK_MYSQL] = { "mysql", "Monitor MySQL or MariaDB", TARGET_ADDRESS,
                        { "db", "db.example.com", "the server has too many connections", "answered" },
                        .traits = DATABASE_TRAITS | KIND_LOGIN | KIND_SQL_CLIENT, .port = 3306,
                        .schemes = "mariadb",
                        .unseen_without_login =
                                        "it stays up if only reserved connections are left, or in offline "
                                        "mode; the server also blocks a node after 100 timeouts, and "
                                        "MySQL's connection control delays its probes" },
        [CHECK_REDIS] = { "redis", "Monitor Redis or Valkey", TARGET_ADDRESS,
                        { "cache", "cache.example.com", "the server has too many connections", "answered" },
                        .traits = DATABASE_TRAITS | KIND_LOGIN | KIND_TLS_FIRST, .port = 6379,
                        .schemes = "valkey", .tls_schemes = "rediss valkeys",
                        .unseen_without_login = "if the server demands one, the check stays up while the "
                                                "server loads its data or cannot save" },
        [CHECK_MQTT] = { "mqtt", "Monitor an MQTT broker", TARGET_ADDRESS,
                        { "broker", "mqtt.example.com", "the server takes no clients", "answered" },
                        .traits = DATABASE_TRAITS | KIND_TLS_FIRST, .port = 1883, .tls_port = 8883,
                        .tls_schemes = "mqtts" },
        [CHECK_MONGODB] = { "mongodb", "Monitor MongoDB", TARGET_ADDRESS,
                        { "db", "db.example.com", "the server takes no clients", "answered" },
                        .traits = DATABASE_TRAITS | KIND_TLS_FIRST, .port = 27017 },
        [CHECK_GRPC] = { "grpc", "Monitor the health of a gRPC server", TARGET_ADDRESS,
                        { "orders", "orders.example.com:50051", "the server reports NOT_SERVING",
                                        "the server reports SERVING" },
                        .traits = KIND_DIALS | KIND_CERTIFICATE | KIND_TLS_FIRST | KIND_SERVER_NAME |
                                  KIND_HEADERS | KIND_EACH_ADDRESS | KIND_INVERTIBLE,
                        .tls_schemes = "grpcs" },
};
DEFINE_STRTAB_OF(check_kind, CheckKind, check_kinds);

bool check_kind_has(CheckKind kind, KindTraits traits) {
        assert((unsigned) kind < _CHECK_KIND_MAX);
        return (check_kinds[kind].traits & traits) == traits;
}

bool check_kind_has_host(CheckKind kind) {
        TargetForm form;

        assert((unsigned) kind < _CHECK_KIND_MAX);

        form = check_kinds[kind].form;
        return kind != CHECK_NODE && (form == TARGET_URL || form == TARGET_ADDRESS || form == TARGET_HOST);
}

bool check_begins_with_tls(const Check *check) {
        return check->tls || text_is_set(check->ca);
}

bool check_needs_program(const Check *check) {
        return check_kind_has(check->type, KIND_SQL_CLIENT);
}

KindTraits kind_traits(const char *kind) {
        const int of_check = check_kind_from_string(kind);

        return of_check >= 0 ? check_kinds[of_check].traits : 0;
}

/* 0: the word names one kind. */
static KindTraits trait_of_word(const char *word) {
        static const struct {
                const char *word;
                KindTraits trait;
        } words[] = {
                { LOGIN_KINDS, KIND_LOGIN },
                { TLS_FIRST_KINDS, KIND_TLS_FIRST },
                { DIALING_KINDS, KIND_DIALS },
                { CERTIFICATE_KINDS, KIND_CERTIFICATE },
                { SERVER_NAME_KINDS, KIND_SERVER_NAME },
                { HEADER_KINDS, KIND_HEADERS },
                { EACH_ADDRESS_KINDS, KIND_EACH_ADDRESS },
                { INVERTIBLE_KINDS, KIND_INVERTIBLE },
        };

        for (size_t i = 0; *word == '@' && i < G_N_ELEMENTS(words); i++)
                if (g_str_equal(word, words[i].word))
                        return words[i].trait;
        return 0;
}

bool kinds_include(const char *kinds, const char *kind, KindTraits traits) {
        g_auto(GStrv) words = g_strsplit_set(kinds, "! ", -1);

        for (char **word = words; *word; word++)
                if (g_str_equal(*word, kind) || trait_of_word(*word) & traits)
                        return *kinds != '!';
        return *kinds == '!';
}

static void add_names(GPtrArray *names, const char *kinds, bool of_databases) {
        for (CheckKind kind = 0; kind < _CHECK_KIND_MAX; kind++) {
                const CheckKindInfo *info = &check_kinds[kind];

                if (check_kind_has(kind, KIND_DATABASE) == of_databases &&
                                kinds_include(kinds, info->name, info->traits))
                        g_ptr_array_add(names, (char *) info->name);
        }
}

char *kinds_spelled_out(const char *kinds) {
        g_autoptr(GPtrArray) names = g_ptr_array_new();

        if (!strchr(kinds, '@'))
                return g_strdup(kinds);
        add_names(names, kinds, /* of_databases= */ false);
        add_names(names, kinds, /* of_databases= */ true);
        g_ptr_array_add(names, NULL);
        return g_strjoinv(" ", (char **) names->pdata);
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
