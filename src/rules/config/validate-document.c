/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rules that involve several objects: unique IDs and names, references and counts. */
#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "base/text.h"
#include "config/host.h"
#include "config/node-entries.h"
#include "config/validate.h"
#include "model/beat-key.h"
#include "model/document-list.h"

static int refuse(Diagnostic **reterr, const char *list, unsigned index, const char *field,
                char *text_consumed) {
        g_autofree char *path = NULL;

        if (!reterr) {
                g_free(text_consumed);
                return -EINVAL;
        }
        path = g_strdup_printf("%s[%u].%s", list, index, field);
        *reterr = diagnostic_new(0, 0, path, text_consumed);
        return -EINVAL;
}

static int index_ids(
                const DocumentList *list, const GPtrArray *objects, GHashTable *ids, Diagnostic **reterr) {
        const char *field = list->type == &peer_type ? "node_id" : "id";

        for (unsigned i = 0; i < objects->len; i++) {
                void *object = g_ptr_array_index(objects, i);
                const char *id = document_list_id(list, object);

                if (!*id)
                        return refuse(reterr, list->name, i, field,
                                        g_strdup("missing; every entry needs an ID"));
                if (!g_hash_table_insert(ids, (void *) id, object))
                        return refuse(reterr, list->name, i, field,
                                        g_strdup_printf("\"%s\" is used twice; every entry needs its own ID",
                                                        id));
        }
        return 0;
}

static int check_names(
                const DocumentList *list, const GPtrArray *objects, GHashTable *ids, Diagnostic **reterr) {
        g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);

        for (unsigned i = 0; i < objects->len; i++) {
                void *object = g_ptr_array_index(objects, i);
                const char *name = document_list_label(list, object);
                const void *other = g_hash_table_lookup(ids, name);

                if (other && other != object)
                        return refuse(reterr, list->name, i, "name",
                                        g_strdup_printf("\"%s\" is the ID of another entry; choose another "
                                                        "name",
                                                        name));
                if (!g_hash_table_insert(names, (void *) name, object))
                        return refuse(reterr, list->name, i, "name",
                                        g_strdup_printf("\"%s\" is already in use; choose another name",
                                                        name));
        }
        return 0;
}

static int validate_count(const DocumentList *list, const Document *document, Diagnostic **reterr) {
        unsigned n = list_length(document_list_get(list, document));

        if (n <= list->max)
                return 0;
        if (reterr)
                *reterr = diagnostic_new(0, 0, list->name,
                                g_strdup_printf("%u entries; at most %zu are allowed", n, list->max));
        return -EINVAL;
}

static int validate_list(const DocumentList *list, const Document *document, Diagnostic **reterr) {
        g_autoptr(GHashTable) ids = g_hash_table_new(g_str_hash, g_str_equal);
        const GPtrArray *objects = document_list_get(list, document);
        int r;

        if (!objects)
                return 0;

        for (unsigned i = 0; i < objects->len; i++) {
                r = object_validate(list->type, g_ptr_array_index(objects, i), reterr);
                if (r < 0) {
                        if (reterr)
                                diagnostic_prefix(*reterr, list->name, i);
                        return r;
                }
        }
        r = index_ids(list, objects, ids, reterr);
        return r < 0 ? r : check_names(list, objects, ids, reterr);
}

/* A fingerprint is an identity: two peers that share one would be one voter with two votes. */
static int check_fingerprints(const GPtrArray *peers, Diagnostic **reterr) {
        g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);

        for (unsigned i = 0; peers && i < peers->len; i++) {
                const Peer *peer = g_ptr_array_index(peers, i);

                if (peer->fingerprint && *peer->fingerprint && !g_hash_table_add(seen, peer->fingerprint))
                        return refuse(reterr, "peers", i, "fingerprint",
                                        g_strdup("another node has the same fingerprint; every node needs "
                                                 "its own key"));
        }
        return 0;
}

/* the set of IDs and names */
static GHashTable *index_names(const DocumentList *list, const Document *document) {
        GHashTable *known = document_list_index(list, document);
        const GPtrArray *objects = document_list_get(list, document);

        FOREACH (const void, object, objects)
                g_hash_table_add(known, (char *) document_list_label(list, object));
        return known;
}

static int check_references(const char *field, char *const *references, GHashTable *known, unsigned index,
                Diagnostic **reterr) {
        for (char *const *p = references; p && *p; p++)
                if (!g_hash_table_contains(known, *p))
                        return refuse(reterr, "checks", index, field,
                                        g_strdup_printf("there is no alert \"%s\"; add it first, or remove "
                                                        "it from the list",
                                                        *p));
        return 0;
}

static int validate_references(const Document *document, Diagnostic **reterr) {
        g_autoptr(GHashTable) known = index_names(&document_lists[DOCUMENT_ALERTS], document);

        for (unsigned i = 0; document->checks && i < document->checks->len; i++) {
                const Check *check = g_ptr_array_index(document->checks, i);
                int r;

                r = check_references("alert_ids", check->alert_ids, known, i, reterr);
                if (r >= 0)
                        r = check_references(
                                        "suppress_alert_ids", check->suppress_alert_ids, known, i, reterr);
                if (r < 0)
                        return r;
        }
        return 0;
}

static int validate_covered_checks(const Document *document, Diagnostic **reterr) {
        g_autoptr(GHashTable) known = index_names(&document_lists[DOCUMENT_CHECKS], document);

        for (unsigned i = 0; i < document->maintenance->len; i++) {
                const Maintenance *window = g_ptr_array_index(document->maintenance, i);

                for (char **p = window->checks; p && *p; p++)
                        if (!g_hash_table_contains(known, *p))
                                return refuse(reterr, "maintenance", i, "checks",
                                                g_strdup_printf(NO_SUCH_CHECK_FORMAT, *p));
        }
        return 0;
}

static int validate_dependencies(const GPtrArray *checks, Diagnostic **reterr) {
        WrongDependency wrong;
        char *text;

        if (dependencies_validate(checks, list_length(checks), &wrong, &text) < 0)
                return refuse(reterr, "checks", wrong.index, wrong.field, text);
        return 0;
}

static int validate_election_timeout(const Document *document, Diagnostic **reterr) {
        usec_t timeout = document->election_timeout;
        g_autofree char *text = usec_to_duration(timeout);

        if (timeout == 0 || (timeout >= ELECTION_MIN_USEC && timeout <= ELECTION_MAX_USEC))
                return 0;
        if (reterr)
                *reterr = diagnostic_new(0, 0, "election_timeout",
                                g_strdup_printf("%s is out of range; use 300ms to 10s (default: 1s)", text));
        return -EINVAL;
}

static int validate_resolvers(const Document *document, Diagnostic **reterr) {
        _cleanup_(diagnostic_freep) Diagnostic *problem = resolvers_problem(document->resolvers);

        if (!problem)
                return 0;
        if (reterr)
                *reterr = TAKE_PTR(problem);
        return -EINVAL;
}

static int validate_heartbeat_url(const char *url, Diagnostic **reterr) {
        const char *problem = "contains a control character";
        g_autofree char *host = NULL;
        bool tls;

        if (!text_is_set(url) ||
                        (!text_has_control(url, "") && text_split_url(url, &tls, &host, &problem) >= 0))
                return 0;
        if (reterr) /* without the URL, which is a secret */
                *reterr = diagnostic_new(0, 0, "heartbeat_url", g_strdup_printf("the URL %s", problem));
        return -EINVAL;
}

static int validate_beat_key(const char *key, Diagnostic **reterr) {
        if (!text_is_set(key) || beat_key_decode(key, /* ret= */ NULL) >= 0)
                return 0;
        if (reterr)
                *reterr = diagnostic_new(0, 0, "beat_key",
                                g_strdup("the key is damaged; delete this line to keep the cluster's key"));
        return -EINVAL;
}

/* Such a URL goes into chat messages and crontab lines as it is, and a path is appended to it. */
static int validate_base_url(const char *field, const char *url, Diagnostic **reterr) {
        static const char allowed[] = G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-._~:/[]";
        const char *problem = "may contain only ASCII letters, digits and -._~:/[], so no query or login";

        if (!text_is_set(url) || (strspn(url, allowed) == strlen(url) &&
                                                 text_split_url(url, NULL, NULL, &problem) >= 0))
                return 0;
        if (reterr)
                *reterr = diagnostic_new(0, 0, field, g_strdup_printf("the URL %s", problem));
        return -EINVAL;
}

static int validate_expanded(const Document *document, Diagnostic **reterr) {
        int r;

        r = validate_election_timeout(document, reterr);
        if (r >= 0)
                r = validate_resolvers(document, reterr);
        for (size_t i = 0; r >= 0 && i < DOCUMENT_N_LISTS; i++)
                r = validate_list(&document_lists[i], document, reterr);
        if (r >= 0)
                r = check_fingerprints(document->peers, reterr);
        if (r >= 0)
                r = validate_references(document, reterr);
        if (r >= 0)
                r = validate_dependencies(document->checks, reterr);
        if (r >= 0 && list_length(document->maintenance) > 0)
                r = validate_covered_checks(document, reterr);
        return r;
}

int document_validate(const Document *document, Diagnostic **reterr) {
        g_autoptr(GPtrArray) derived = g_ptr_array_new_with_free_func(check_free_item), checks = NULL;
        Document expanded = *document;
        int r = 0;

        for (size_t i = 0; r >= 0 && i < DOCUMENT_N_LISTS; i++)
                r = validate_count(&document_lists[i], document, reterr);
        if (r >= 0)
                r = validate_heartbeat_url(document->heartbeat_url, reterr);
        if (r >= 0)
                r = proxy_validate(document->proxy, reterr);
        if (r >= 0)
                r = probes_validate(document->probes, reterr);
        if (r >= 0)
                r = validate_base_url("private_url", document->private_url, reterr);
        if (r >= 0)
                r = validate_base_url("beat_url", document->beat_url, reterr);
        if (r >= 0)
                r = validate_base_url("cockpit_url", document->cockpit_url, reterr);
        if (r >= 0)
                r = validate_beat_key(document->beat_key, reterr);
        if (r >= 0)
                r = node_entries_validate(document, reterr);
        if (r < 0)
                return r;
        expanded.checks = checks = node_entries_expand(document, derived);
        return validate_expanded(&expanded, reterr);
}
