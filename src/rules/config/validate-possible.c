/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Rejects settings with which a check can never be up. A stored check may have them, so a rule applies only
 * to a change that brings its problem about. */

#include <arpa/inet.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "config/condition.h"
#include "config/host.h"
#include "config/json-entries.h"
#include "config/validate-dns.h"
#include "config/validate.h"
#include "model/document-list.h"
#include "model/kinds.h"
#include "wire/json-path.h"

#define LABEL_MAX_BYTES 63 /* RFC 1035 section 2.3.4 */

#define REFUSE(field, ...) diagnostic_new_naming(&check_type, field, __VA_ARGS__)

/* ---- the target ---- */

/* NULL: the kind connects to no host of its target. */
static Diagnostic *other_family(const Check *check) {
        g_autofree char *host = check_target_host(check);
        const unsigned family = host && strchr(host, ':') ? 6 : 4;

        if (!host || check->ip == 0 || check->ip == family ||
                        (family == 4 && !g_hostname_is_ip_address(host)))
                return NULL;
        return REFUSE("ip", "the target is an IPv%u address; remove {ip=0}, or use a name", family);
}

static Diagnostic *impossible_name(const char *host) {
        g_autofree char *ascii = g_hostname_to_ascii(host);

        /* A no-break space becomes a space, and a wide slash a slash. */
        if (!g_str_is_ascii(host) && !(ascii && text_is_host(ascii)))
                return REFUSE("target", "no host has this name; it is not a valid international name");
        for (const char *label = g_str_is_ascii(host) ? host : ascii; *label; label += *label == '.') {
                const size_t n = strcspn(label, ".");

                if (n == 0 || n > LABEL_MAX_BYTES)
                        return REFUSE("target", "no host has this name; use 1 to %d characters between dots",
                                        LABEL_MAX_BYTES);
                label += n;
        }
        return NULL;
}

static Diagnostic *impossible_host(const Check *check) {
        g_autofree char *host = check_target_host(check),
                        *bare = host ? g_strndup(host, strcspn(host, "%")) : NULL;
        bool is_group;
        uint8_t bytes[16];

        if (!host)
                return NULL;
        if (inet_pton(AF_INET, host, bytes) == 1)
                is_group = (bytes[0] & 0xf0) == 0xe0 || g_str_equal(host, "255.255.255.255");
        else if (inet_pton(AF_INET6, bare, bytes) == 1)
                is_group = bytes[0] == 0xff;
        else if (strchr(host, ':'))
                return REFUSE("target", "not an IPv6 address; for example 2001:db8::1");
        else
                return impossible_name(host);

        if (is_group && check->type != CHECK_ICMP)
                return REFUSE("target", "a multicast or broadcast address never replies; use the address of "
                                        "one host");
        return NULL;
}

static Diagnostic *impossible_login(const Check *check) {
        if (check->type != CHECK_HTTP || !g_regex_match_simple("^[^/]*//[^/?#]*%[01][[:xdigit:]][^/?#]*@",
                                                         check->target ?: "", 0, 0))
                return NULL;
        return REFUSE("target", "the login in the URL contains an encoded control character; write a "
                                "percent sign as %%25");
}

/* ---- the response ---- */

/* RFC 9110 section 15.2: only 101 ends an exchange. */
static Diagnostic *interim_status(const Check *check) {
        if (check->type != CHECK_HTTP || check_expects(check, 101) != 0)
                return NULL;
        for (unsigned status = 200; status <= 599; status++)
                if (check_expects(check, status) > 0)
                        return NULL;
        return REFUSE("expect_status",
                        "the final status of a response is 101, or 200 to 599; use one of these");
}

static bool is_late(void *steps) {
        return ++*(unsigned *) steps > 10000;
}

static bool needs_body(const Check *check) {
        g_autoptr(GArray) conditions = conditions_about(check, SUBJECT_BODY);
        const SearchLimit limit = { is_late, &(unsigned){ 0 } };
        const Comparison regex = { .op = OPERATOR_MATCHES, .value = check->body_regex };
        g_auto(GStrv) json = json_entries_join(check);

        for (unsigned i = 0; i < conditions->len; i++) {
                const Comparison *comparison = &g_array_index(conditions, Condition, i).comparison;

                if (comparison->of_length ? !comparison_holds_for_length(comparison, 0)
                                          : comparison_holds(comparison, "", 0, &limit) == 0)
                        return true;
        }
        return text_is_set(check->body_match) || (json && *json) ||
               (text_is_set(check->body_regex) && comparison_holds(&regex, "", 0, &limit) == 0);
}

/* RFC 9110 sections 6.4.1 and 15.3.6 */
static Diagnostic *status_without_body(const Check *check) {
        if (!needs_body(check))
                return NULL;
        for (unsigned status = 200; status <= 599; status++)
                if (status != 204 && status != 205 && status != 304 && check_expects(check, status) > 0)
                        return NULL;
        return REFUSE("expect_status", "a response with this status has no body; expect another status, or "
                                       "nothing of the body");
}

static Diagnostic *conflict(const char *field, const Comparison *a, const Comparison *b) {
        if (!comparisons_conflict(a, b))
                return NULL;
        return REFUSE(field, "'%s %s' and '%s %s' are never both true, but all entries must be; remove one",
                        a->left, a->expected, b->left, b->expected);
}

static Diagnostic *conflicts_about(const Check *check, Subject subject) {
        g_autoptr(GArray) array = conditions_about(check, subject);
        const Condition *conditions = (const Condition *) (const void *) array->data;
        const Comparison match = {
                .op = OPERATOR_CONTAINS,
                .value = check->body_match,
                .left = (char *) "body_match",
                .expected = check->body_match,
        };
        Diagnostic *d = NULL;

        for (unsigned i = 0; i < array->len; i++) {
                if (subject == SUBJECT_BODY && text_is_set(check->body_match))
                        d = d ?: conflict("conditions", &match, &conditions[i].comparison);
                for (unsigned j = 0; j < i; j++)
                        if (g_ascii_strcasecmp(conditions[i].header ?: "", conditions[j].header ?: "") == 0)
                                d = d
                                                    ?: conflict("conditions", &conditions[j].comparison,
                                                                       &conditions[i].comparison);
        }
        return d;
}

static Diagnostic *conflicting_conditions(const Check *check) {
        return conflicts_about(check, SUBJECT_BODY) ?: conflicts_about(check, SUBJECT_HEADER);
}

static Diagnostic *conflicting_json(const Check *check) {
        g_auto(GStrv) entries = json_entries_join(check);
        Diagnostic *d = NULL;

        for (char **x = entries; x && *x; x++)
                for (char **y = x + 1; *y && !d; y++) {
                        _cleanup_(comparison_done) Comparison a = {}, b = {};

                        if (comparison_init(&a, *x) && comparison_init(&b, *y) &&
                                        json_paths_equal(a.subject, b.subject))
                                d = conflict("json", &a, &b);
                }
        return d;
}

/* json_entries_sort() leaves an invalid comparison in json, where it would be a strange key or value. */
static Diagnostic *misread_json(const Check *check, const Check *base) {
        for (char **entry = check->json; entry && *entry; entry++) {
                g_autofree char *problem = json_comparison_problem(*entry);

                if (problem && !(base && base->json &&
                                               g_strv_contains((const char *const *) base->json, *entry)))
                        return REFUSE("json", "entry '%s': %s", *entry, problem);
        }
        return NULL;
}

/* ---- all rules ---- */

static Diagnostic *find_new_problem(const Check *check, const Check *base) {
        static Diagnostic *(*const rules[])(const Check *check) = {
                other_family,
                impossible_host,
                impossible_login,
                interim_status,
                status_without_body,
                conflicting_conditions,
                conflicting_json,
                dns_futility,
        };

        for (size_t i = 0; i < G_N_ELEMENTS(rules); i++) {
                _cleanup_(diagnostic_freep) Diagnostic *now = rules[i](check);
                _cleanup_(diagnostic_freep) Diagnostic *before = now && base ? rules[i](base) : NULL;

                if (now && !(before && g_str_equal(before->text, now->text)))
                        return TAKE_PTR(now);
        }
        return NULL;
}

int check_validate_possible(const Check *check, const Check *base, Diagnostic **reterr) {
        Diagnostic *diagnostic;

        if (base && !check_probes_differently(check, base))
                return 0;
        diagnostic = misread_json(check, base);
        diagnostic = diagnostic ?: find_new_problem(check, base);
        if (!diagnostic)
                return 0;
        *reterr = diagnostic;
        return -EINVAL;
}

int checks_validate_possible(const Document *document, const Document *base, Diagnostic **reterr) {
        g_autoptr(GHashTable) before =
                        document_list_index(&document_lists[DOCUMENT_CHECKS], base ?: &(Document){});

        for (unsigned i = 0; i < list_length(document->checks); i++) {
                const Check *check = document->checks->pdata[i];

                if (check_validate_possible(check, g_hash_table_lookup(before, check->id ?: ""), reterr) <
                                0) {
                        diagnostic_prefix(*reterr, "checks", i);
                        return -EINVAL;
                }
        }
        return 0;
}
