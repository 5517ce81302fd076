/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/connection-string.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/secret.h"
#include "base/text.h"
#include "config/host.h"
#include "model/kinds.h"

#define THE_STRING "the connection string "
#define KEY_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z "_-"
#define BLANKS " \t\r\n"

/* A stored name may begin with any other scheme, so this list must never grow. */
#define SCHEMES_REFUSED_AS_NAME                                                                             \
        "postgres postgresql mysql mariadb redis rediss valkey valkeys mqtt mqtts mongodb"

typedef struct Scheme {
        const char *begin, *end; /* in the text; the end is at the "+" or the "://" */
        CheckKind kind;
        bool tls;
} Scheme;

/* What the string says, before the kind chooses from it. */
typedef struct Parts {
        char *host, *port, *user, *password, *database;
        bool tls, names_ca, names_service;
} Parts;

static void parts_done(Parts *parts) {
        g_free(parts->host);
        g_free(parts->port);
        g_free(parts->user);
        (void) secret_free(parts->password);
        g_free(parts->database);
}

void connection_string_done(ConnectionString *string) {
        g_free(string->target);
        g_free(string->user);
        (void) secret_free(string->password);
        g_free(string->database);
        *string = (ConnectionString){};
}

static void replace(char **text, char *new_consumed) {
        (void) secret_free(*text);
        *text = new_consumed;
}

/* list: separated by spaces */
static bool is_one_of(const char *word, size_t length, const char *list) {
        g_autofree char *lower = g_ascii_strdown(word, (gssize) length);
        g_auto(GStrv) words = g_strsplit(list, " ", -1);

        return strv_has(words, lower);
}

static void take_parameter(Parts *parts, const char *key, size_t length, const char *value) {
        if (is_one_of(key, length, "host"))
                replace(&parts->host, g_strdup(value));
        else if (is_one_of(key, length, "port"))
                replace(&parts->port, g_strdup(value));
        else if (is_one_of(key, length, "user username"))
                replace(&parts->user, g_strdup(value));
        else if (is_one_of(key, length, "password"))
                replace(&parts->password, g_strdup(value));
        else if (is_one_of(key, length, "dbname"))
                replace(&parts->database, g_strdup(value));
        else if (is_one_of(key, length, "tls ssl"))
                parts->tls = parts->tls || g_ascii_strcasecmp(value, "true") == 0;
        else if (is_one_of(key, length, "sslrootcert sslca ssl-ca ssl_ca ssl_ca_certs tlscafile"))
                parts->names_ca = true;
        else if (is_one_of(key, length, "service"))
                parts->names_service = true;
}

/* ---- URLs ---- */

bool kind_has_connection_string(CheckKind kind) {
        return check_kind_has(kind, KIND_DATABASE) || check_kinds[kind].tls_schemes;
}

/* Also of "jdbc:mysql://" and "postgresql+psycopg://". */
static bool find_scheme(const char *text, Scheme *ret) {
        size_t n;

        if (g_ascii_strncasecmp(text, "jdbc:", strlen("jdbc:")) == 0)
                text += strlen("jdbc:");
        n = strspn(text, G_CSET_a_2_z G_CSET_A_2_Z);
        if (strncmp(text + n + strspn(text + n, "+" G_CSET_a_2_z G_CSET_DIGITS), "://", strlen("://")) != 0)
                return false;
        for (CheckKind kind = 0; kind < _CHECK_KIND_MAX; kind++) {
                const CheckKindInfo *info = &check_kinds[kind];
                bool tls;

                if (!kind_has_connection_string(kind))
                        continue;
                tls = is_one_of(text, n, info->tls_schemes ?: "");
                if (tls || is_one_of(text, n, info->name) || is_one_of(text, n, info->schemes ?: "")) {
                        *ret = (Scheme){ .begin = text, .end = text + n, .kind = kind, .tls = tls };
                        return true;
                }
        }
        return false;
}

/* A password such as "100%sure" was pasted without encoding, and stays as it is. */
static char *decode(const char *begin, const char *end) {
        char *decoded = g_uri_unescape_segment(begin, end, /* illegal_characters= */ NULL);

        if (decoded && g_utf8_validate(decoded, -1, NULL) && !text_has_control(decoded, ""))
                return decoded;
        (void) secret_free(decoded);
        return g_strndup(begin, (size_t) (end - begin));
}

/* The "?" before the first "KEY=", or the end. Any other "?" is a part of the password. */
static const char *find_query(const char *text) {
        for (const char *mark = strchr(text, '?'); mark; mark = strchr(mark + 1, '?')) {
                const size_t n = strspn(mark + 1, KEY_CHARACTERS);

                if (n > 0 && mark[1 + n] == '=')
                        return mark;
        }
        return text + strlen(text);
}

/* In "//app:12?a=b@db", either "app:12" is the server, or "12?a=b" is a password that must not become the
 * target. So only the parameters of a login may have an "@". */
static const char *read_query(Parts *parts, const char *query) {
        while (*query) {
                const char *key = query + 1, *end = strchrnul(key, '&');
                const size_t n = strcspn(key, "=&");
                _cleanup_(secret_freep) char *value = decode(MIN(key + n + 1, end), end);

                if (memchr(key, '@', (size_t) (end - key)) && !is_one_of(key, n, "user username password"))
                        return THE_STRING "is ambiguous; write each ? of its password as %3F, and each @ of "
                                          "its parameters as %40";
                take_parameter(parts, key, n, value);
                query = end;
        }
        return NULL;
}

static void read_login(Parts *parts, CheckKind kind, const char *begin, const char *end) {
        const char *colon = memchr(begin, ':', (size_t) (end - begin));

        if (colon) {
                parts->user = decode(begin, colon);
                parts->password = decode(colon + 1, end);
        } else if (kind == CHECK_REDIS) /* as redis-cli reads it */
                parts->password = decode(begin, end);
        else
                parts->user = decode(begin, end);
}

/* The port follows the last colon, unless that is inside the brackets of an IPv6 address. */
static void read_server(Parts *parts, const char *begin, const char *end) {
        const char *colon = memrchr(begin, ':', (size_t) (end - begin));
        const bool has_port = colon && end[-1] != ']';

        parts->host = decode(begin, has_port ? colon : end);
        parts->port = has_port ? decode(colon + 1, end) : NULL;
}

/* People paste passwords as they are, so the login ends at the last "@", whatever precedes that. */
static const char *read_url(Parts *parts, const Scheme *scheme) {
        const char *begin = strstr(scheme->end, "://") + strlen("://"), *query = find_query(begin);
        const char *at = memrchr(begin, '@', (size_t) (query - begin)), *server = at ? at + 1 : begin;
        const char *path = server + strcspn(server, "/?");

        if (*scheme->end == '+' && scheme->kind == CHECK_MONGODB)
                return "mongodb+srv is not supported, because its host is no server; the SRV record "
                       "_mongodb._tcp.HOST lists the servers, so add a check with TLS for each one";
        /* After "postgresql" and "mysql", a suffix only names the driver. */
        if (*scheme->end == '+' && !check_kind_has(scheme->kind, KIND_SQL_CLIENT))
                return THE_STRING "has a scheme with a +, which is not supported; enter the host of one "
                                  "server";
        parts->tls = scheme->tls;
        if (at)
                read_login(parts, scheme->kind, begin, at);
        read_server(parts, server, path);
        if (*path == '/')
                parts->database = decode(path + 1, strchrnul(path, '?'));
        return read_query(parts, query);
}

/* ---- the pairs of libpq: host=db user=monitor password='a b' ---- */

static bool begins_with_pair(const char *text) {
        const size_t n = strspn(text, KEY_CHARACTERS);

        return text[n + strspn(text + n, " ")] == '=' &&
               is_one_of(text, n, "host port user password dbname sslmode");
}

/* Returns what follows the value, or NULL if its quote is not closed. value has room for the text. */
static const char *read_value(const char *text, char *value) {
        const bool is_quoted = *text == '\'';
        const char last = is_quoted ? '\'' : ' ';

        for (text += is_quoted; *text && *text != last; text++) {
                if (*text == '\\' && text[1])
                        text++;
                *value++ = *text;
        }
        if (is_quoted)
                return *text ? text + 1 : NULL;
        return text;
}

static const char *read_pairs(Parts *parts, const char *text) {
        while (*(text += strspn(text, " "))) {
                _cleanup_(secret_freep) char *value = g_malloc0(strlen(text) + 1);
                const size_t n = strspn(text, KEY_CHARACTERS);
                const char *key = text, *equals = key + n + strspn(key + n, " ");

                text = *equals == '=' ? read_value(equals + 1 + strspn(equals + 1, " "), value) : NULL;
                if (!text)
                        return THE_STRING "is not a list of KEY=VALUE; put a value with spaces in single "
                                          "quotes";
                take_parameter(parts, key, n, value);
        }
        return NULL;
}

/* ---- the fields ---- */

static const char *make_target(const Parts *parts, char **ret) {
        const char *written = parts->host ?: "";
        const bool needs_brackets = strchr(written, ':') && *written != '[';
        g_autofree char *host = needs_brackets ? g_strdup_printf("[%s]", written) : g_strdup(written);
        g_autofree char *address = host_with_port(host, /* port= */ 1);

        if (!*host || *host == '/')
                return THE_STRING "names no host; a socket file cannot be probed";
        if (strchr(host, ',') || strchr(parts->port ?: "", ','))
                return THE_STRING "names several hosts; add a check for each one";
        if (!address)
                return THE_STRING "has no valid host name";
        if (text_is_set(parts->port) &&
                        !g_ascii_string_to_unsigned(parts->port, 10, 1, UINT16_MAX, NULL, NULL))
                return THE_STRING "has no valid port; use 1 to 65535";
        *ret = g_strjoin(":", host, text_is_set(parts->port) ? parts->port : NULL, NULL);
        return NULL;
}

/* gRPC has no port of its own. A path might mean a service, and without it the check would watch another. */
static const char *complete_grpc(Parts *parts) {
        if (text_is_set(parts->database))
                return THE_STRING "has a path; remove it, and enter a service separately";
        if (parts->names_service)
                return THE_STRING "names a service; remove it, and enter it separately";
        if (!text_is_set(parts->port) && parts->tls)
                replace(&parts->port, g_strdup("443"));
        return text_is_set(parts->port) ? NULL : THE_STRING "names no port; for example grpc://orders:50051";
}

static bool kind_has(CheckKind kind, const char *field) {
        return field_is_of_kind(object_field(&check_type, field), check_kind_to_string(kind));
}

static char *copy_for(CheckKind kind, const char *field, const char *text) {
        return text_is_set(text) && kind_has(kind, field) ? g_strdup(text) : NULL;
}

static const char *warning_of(CheckKind kind, const Parts *parts) {
        if (!kind_has(kind, "password") && (text_is_set(parts->user) || text_is_set(parts->password)))
                return "the login of the connection string is dropped, because this type of check needs "
                       "none";
        if (g_regex_match_simple(
                            "^\\$(\\{\\w+.*\\}|[A-Z]+_[A-Z_]+)$", parts->password ?: "", G_REGEX_RAW, 0))
                return "the password of the connection string looks like a variable, which is not expanded; "
                       "enter its value";
        if (parts->names_ca)
                return "the CA file of the connection string is not read; give the check its certificates";
        return NULL;
}

static int bare_kind(const char *text) {
        const char *start = text + strspn(text, BLANKS);
        Scheme scheme;

        if (find_scheme(start, &scheme))
                return (int) scheme.kind;
        return begins_with_pair(start) ? CHECK_POSTGRES : -ENOMSG;
}

bool connection_string_is_refused_as_name(const char *text) {
        const char *start = text + strspn(text, BLANKS);
        Scheme scheme;

        if (find_scheme(start, &scheme))
                return is_one_of(
                                scheme.begin, (size_t) (scheme.end - scheme.begin), SCHEMES_REFUSED_AS_NAME);
        return begins_with_pair(start);
}

/* Without what surrounds a string in a file of settings, as in: export DATABASE_URL="postgres://db" */
static char *unwrap(const char *text) {
        _cleanup_(secret_freep) char *trimmed = g_strstrip(g_strdup(text));
        const char *start = trimmed;
        size_t n;

        if (bare_kind(trimmed) >= 0)
                return TAKE_PTR(trimmed);
        if (g_str_has_prefix(start, "export "))
                start += strlen("export ");
        n = strspn(start, KEY_CHARACTERS G_CSET_DIGITS ".");
        if (n > 0 && (start[n] == '=' || g_str_has_prefix(start + n, ": ")))
                start += n + 1 + strspn(start + n + 1, " ");
        n = strlen(start);
        if (n >= 2 && strchr("\"'", *start) && start[n - 1] == *start)
                return g_strndup(start + 1, n - 2);
        return g_strdup(start);
}

int connection_string_kind(const char *text) {
        _cleanup_(secret_freep) char *bare = unwrap(text);

        return bare_kind(bare);
}

bool connection_string_is_of_dotnet(const char *text) {
        return strchr(text, ';') &&
               g_regex_match_simple("(^|[;=\"'])\\s*(server|host|data source)\\s*=[^; ]*(;|$)", text,
                               G_REGEX_RAW | G_REGEX_CASELESS, 0);
}

static const char *read_parts(Parts *parts, const char *text) {
        _cleanup_(secret_freep) char *trimmed = unwrap(text);
        Scheme scheme;

        if (strlen(trimmed) > TARGET_MAX_BYTES)
                return THE_STRING "is too long";
        if (!g_utf8_validate(trimmed, -1, NULL) || text_has_control(trimmed, ""))
                return THE_STRING "is not one line of text";
        return find_scheme(g_strstrip(trimmed), &scheme) ? read_url(parts, &scheme)
                                                         : read_pairs(parts, trimmed);
}

int connection_string_split(const char *text, ConnectionString *ret, const char **reterr_problem) {
        _cleanup_(parts_done) Parts parts = {};
        const int kind = connection_string_kind(text);
        const char *problem;
        char *target = NULL;

        if (kind < 0)
                return kind;
        problem = read_parts(&parts, text);
        if (!problem && kind == CHECK_GRPC)
                problem = complete_grpc(&parts);
        problem = problem ?: make_target(&parts, &target);
        if (problem) {
                if (reterr_problem)
                        *reterr_problem = connection_string_is_of_dotnet(text) ? DOTNET_PROBLEM : problem;
                return -EINVAL;
        }
        *ret = (ConnectionString){
                .kind = kind,
                .target = target,
                .user = copy_for(kind, "user", parts.user),
                .password = copy_for(kind, "password", parts.password),
                .database = copy_for(kind, "database", parts.database),
                .tls = parts.tls && kind_has(kind, "tls"),
                .warning = warning_of(kind, &parts),
        };
        return 0;
}

const char *check_split_target(Check *check) {
        _cleanup_(connection_string_done) ConnectionString string = {};

        if (!check->target || !kind_has_connection_string(check->type) ||
                        connection_string_split(check->target, &string, /* reterr_problem= */ NULL) < 0 ||
                        string.kind != check->type)
                return NULL;
        replace(&check->target, TAKE_PTR(string.target));
        if (string.user)
                replace(&check->user, TAKE_PTR(string.user));
        if (string.password)
                replace(&check->password, TAKE_PTR(string.password));
        if (string.database)
                replace(&check->database, TAKE_PTR(string.database));
        check->tls = check->tls || string.tls;
        return string.warning;
}
