/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/rdap.h"

#include <curl/curl.h>
#include <json-glib/json-glib.h>
#include <string.h>

#include "base/limits.h"
#include "config/host.h"
#include "wire/codec.h"

#define RETRY_USEC (5 * USEC_PER_MINUTE) /* before CANNOT PROBE is due */
#define RETRY_MAX_USEC (4 * USEC_PER_HOUR)
#define RETRY_AFTER_MAX_SEC (7 * 24 * 3600)
#define YEAR_USEC (365 * USEC_PER_DAY)
#define GRACE_USEC (45 * USEC_PER_DAY) /* in which a registrar may undo the registry's renewal */

/* ---- JSON of any shape; each function accepts NULL ---- */

static JsonNode *parse(JsonParser *parser, const char *text, size_t size) {
        if (size > RDAP_DOCUMENT_MAX_BYTES || json_guard(text, size, NULL) < 0 ||
                        !json_parser_load_from_data(parser, text, (gssize) size, NULL))
                return NULL;
        return json_parser_get_root(parser);
}

static JsonNode *member(JsonNode *node, const char *name) {
        return node && JSON_NODE_HOLDS_OBJECT(node)
                               ? json_object_get_member(json_node_get_object(node), name)
                               : NULL;
}

static JsonNode *element(JsonNode *node, unsigned index) {
        JsonArray *array = node && JSON_NODE_HOLDS_ARRAY(node) ? json_node_get_array(node) : NULL;

        return array && index < json_array_get_length(array) ? json_array_get_element(array, index) : NULL;
}

static const char *string(JsonNode *node) {
        return node && json_node_get_value_type(node) == G_TYPE_STRING ? json_node_get_string(node) : "";
}

/* ---- the bootstrap file ---- */

static const char *best_url(JsonNode *urls) {
        const char *plain = NULL;

        for (unsigned i = 0; element(urls, i); i++) {
                const char *url = string(element(urls, i)), *problem;
                bool tls;

                if (strlen(url) > RDAP_SERVER_MAX_BYTES || text_split_url(url, &tls, NULL, &problem) < 0)
                        continue;
                if (tls)
                        return url;
                plain = plain ?: url;
        }
        return plain;
}

GHashTable *rdap_read_bootstrap(const char *text, size_t size) {
        g_autoptr(JsonParser) parser = json_parser_new();
        JsonNode *services = member(parse(parser, text, size), "services"), *service;
        GHashTable *servers;

        if (!element(services, 0))
                return NULL;
        servers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        for (unsigned i = 0; (service = element(services, i)); i++) {
                const char *url = best_url(element(service, 1));
                JsonNode *suffix;

                for (unsigned j = 0; url && (suffix = element(element(service, 0), j)); j++)
                        if (g_hash_table_size(servers) < RDAP_SUFFIXES_MAX)
                                g_hash_table_insert(
                                                servers, g_ascii_strdown(string(suffix), -1), g_strdup(url));
        }
        return servers;
}

const char *rdap_find_server(GHashTable *servers, const char *domain) {
        for (const char *suffix = domain; *suffix; suffix += *suffix == '.') {
                const char *url = g_hash_table_lookup(servers, suffix);

                if (url)
                        return url;
                suffix += strcspn(suffix, ".");
        }
        return NULL;
}

/* ---- a domain ---- */

/* RFC 9083 demands RFC 3339, which allows "t" and "z". A date without a time or a zone is read as UTC. */
static usec_t read_date(const char *text) {
        g_autofree char *upper = g_ascii_strup(text, -1);
        g_autofree char *whole =
                        g_strconcat(upper, strlen(text) == strlen("2030-01-01") ? "T00:00:00" : "", NULL);
        g_autoptr(GTimeZone) utc = g_time_zone_new_utc();
        g_autoptr(GDateTime) date = g_date_time_new_from_iso8601(whole, utc);

        return date && g_date_time_to_unix(date) > 0 ? (usec_t) g_date_time_to_unix(date) * USEC_PER_SEC : 0;
}

static usec_t read_event(JsonNode *root, const char *action) {
        usec_t date = 0;
        JsonNode *event;

        for (unsigned i = 0; date == 0 && (event = element(member(root, "events"), i)); i++)
                if (g_ascii_strcasecmp(string(member(event, "eventAction")), action) == 0)
                        date = read_date(string(member(event, "eventDate")));
        return date;
}

/* Some servers write "clientHold" as in EPP, instead of "client hold" (RFC 8056). name: in lower case. */
static bool has_status(JsonNode *root, const char *name) {
        JsonNode *status;

        for (unsigned i = 0; (status = element(member(root, "status"), i)); i++) {
                const char *given = string(status), *wanted = name;

                /* NOLINTNEXTLINE(clang-analyzer-security.ArrayBound): no letter equals the final NUL */
                for (; *wanted && (*wanted == ' ' || g_ascii_tolower(*given) == *wanted); wanted++)
                        given += *wanted != ' ' || *given == ' ';
                if (!*wanted && !*given)
                        return true;
        }
        return false;
}

static void read_registrar(JsonNode *root, Registration *registration) {
        JsonNode *link;

        for (unsigned i = 0; (link = element(member(root, "links"), i)); i++) {
                const char *url = string(member(link, "href")), *path = g_strrstr(url, "/domain/"), *problem;
                g_autofree char *base = path ? g_strndup(url, (size_t) (path + 1 - url)) : NULL;

                if (base && g_str_equal(string(member(link, "rel")), "related") &&
                                strlen(base) <= RDAP_SERVER_MAX_BYTES && !strpbrk(base, "@?#") &&
                                text_split_url(base, NULL, NULL, &problem) >= 0) {
                        (void) g_strlcpy(registration->registrar, base, sizeof registration->registrar);
                        return;
                }
        }
}

bool rdap_read_domain(const char *text, size_t size, Registration *ret) {
        g_autoptr(JsonParser) parser = json_parser_new();
        JsonNode *root = parse(parser, text, size);
        const usec_t registrars_end = read_event(root, "registrar expiration");

        if (!member(root, "events") && !member(root, "ldhName"))
                return false;
        *ret = (Registration){
                .end = read_event(root, "expiration"),
                .created = read_event(root, "registration"),
                .changed = read_event(root, "last changed"),
                .has_registrars_end = registrars_end > 0,
                .is_ending = has_status(root, "redemption period") || has_status(root, "pending delete"),
                .is_auto_renewed = has_status(root, "auto renew period"),
        };
        if (ret->end == 0)
                ret->end = read_event(root, "record expires"); /* the registry of .kg */
        if (registrars_end > 0 && (ret->end == 0 || registrars_end < ret->end))
                ret->end = registrars_end;
        if (has_status(root, "client hold"))
                ret->hold = "client hold";
        if (has_status(root, "server hold"))
                ret->hold = "server hold";
        read_registrar(root, ret);
        return true;
}

/* RFC 7480 section 5.3 makes the body optional. */
bool rdap_is_error(const char *content_type, const char *text, size_t size) {
        static const char type[] = "application/rdap+json";
        g_autoptr(JsonParser) parser = json_parser_new();
        JsonNode *root = size > 0 ? parse(parser, text, size) : NULL;

        if (content_type && g_ascii_strncasecmp(content_type, type, strlen(type)) == 0)
                return size == 0 || root;
        return member(root, "errorCode") || member(root, "rdapConformance");
}

char *rdap_failure(const Registration *registration, usec_t realtime_usec) {
        g_autofree char *end = NULL;

        if (registration->is_unknown)
                return g_strdup("the registry has no such domain: it is not registered, or is a subdomain");
        if (registration->is_ending)
                return g_strdup("the registry is about to delete the domain");
        if (registration->hold)
                return g_strdup_printf("the domain is suspended and not in the DNS: its status is %s",
                                registration->hold);
        if (registration->end == 0 || registration->end > realtime_usec)
                return NULL;
        end = usec_to_rfc3339(registration->end, /* without_fraction= */ true);
        return g_strdup_printf("registration expired at %s", end);
}

/* Not every such registry sets the status. Then the sign is a change at an anniversary that has just
 * passed. */
bool rdap_needs_registrar(const Registration *registration, usec_t realtime_usec) {
        const usec_t anniversary =
                        usec_sub(registration->end, YEAR_USEC + USEC_PER_DAY); /* of a leap year */

        if (registration->has_registrars_end)
                return false;
        if (registration->is_auto_renewed)
                return true;
        return *registration->registrar && anniversary <= realtime_usec &&
               realtime_usec < anniversary + GRACE_USEC &&
               registration->created + GRACE_USEC < anniversary &&
               (registration->changed == 0 || registration->changed >= anniversary);
}

/* ---- the pace ---- */

usec_t rdap_retry_after(const char *value, usec_t realtime_usec) {
        usec_t seconds;

        if (!value)
                return 0;
        if (!value[strspn(value, G_CSET_DIGITS)])
                seconds = g_ascii_strtoull(value, NULL, 10);
        else
                seconds = usec_sub((usec_t) MAX(curl_getdate(value, NULL), 0), realtime_usec / USEC_PER_SEC);
        return MIN(seconds, (usec_t) RETRY_AFTER_MAX_SEC) * USEC_PER_SEC;
}

usec_t rdap_back_off(usec_t first_usec, unsigned n_errors) {
        usec_t pause = first_usec;

        for (unsigned i = 1; i < n_errors && pause < RETRY_MAX_USEC; i++)
                pause *= 2;
        return MIN(pause, RETRY_MAX_USEC);
}

void rdap_pace_note(RdapPace *pace, RdapOutcome outcome, usec_t now_usec) {
        static const usec_t pauses[] = {
                [RDAP_SETTLED] = USEC_PER_DAY,
                [RDAP_URGENT] = USEC_PER_DAY / 2,
                [RDAP_LOST] = USEC_PER_HOUR,
                [RDAP_UNREACHED] = USEC_PER_MINUTE,
        };

        if (outcome == RDAP_FAILED) {
                pace->next_usec = now_usec + rdap_back_off(RETRY_USEC, ++pace->n_failures);
                return;
        }
        pace->next_usec = now_usec + pauses[outcome];
        if (outcome != RDAP_UNREACHED)
                pace->n_failures = 0;
}
