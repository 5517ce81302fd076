/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/import-qu.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "config/secrets.h"
#include "config/settings.h"
#include "config/validate.h"
#include "config/yaml.h"
#include "model/credential.h"
#include "model/fingerprint.h"

typedef struct Importer {
        Document *document;
        const GPtrArray *presets;
        object_id_t next_id;
        void *userdata;
        GPtrArray *warnings;
        const DocumentList *list; /* with index: the current object's position in the file */
        unsigned index;
} Importer;

static void warn(Importer *importer, const char *field, const char *format, ...) G_GNUC_PRINTF(3, 4);
static void warn(Importer *importer, const char *field, const char *format, ...) {
        Diagnostic *diagnostic;
        va_list args;

        va_start(args, format);
        diagnostic = diagnostic_new(0, 0, field, g_strdup_vprintf(format, args));
        va_end(args);
        diagnostic_prefix(diagnostic, importer->list->name, importer->index);
        g_ptr_array_add(importer->warnings, diagnostic);
}

static void set_text(char **where, char *text_consumed) {
        g_free(*where);
        *where = text_consumed;
}

static bool is_empty(const char *text) {
        return !text || !*text;
}

/* texts of every kind */

static char *without_controls(const char *text, const char *allowed) {
        g_autoptr(GString) s = g_string_new(NULL);

        for (const char *p = text; *p; p = g_utf8_next_char(p)) {
                gunichar c = g_utf8_get_char(p);

                if (!g_unichar_iscntrl(c) || strchr(allowed, *p))
                        g_string_append_unichar(s, c);
                else if (c == '\n' || c == '\t')
                        g_string_append_c(s, ' ');
        }
        return g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE);
}

static void clean_texts(Importer *importer, void *object) {
        const ObjectType *type = importer->list->type;

        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];
                char **text = FIELD_AT(char *, field, object);

                if (field->type != FIELD_STRING || is_empty(*text) ||
                                (field->flags & FIELD_CREDENTIAL && credential_of(*text)) ||
                                !text_has_control(*text, field_allowed_controls(field)))
                        continue;
                set_text(text, without_controls(*text, field_allowed_controls(field)));
                warn(importer, field->name, "control characters were removed");
        }
}

static void clear_foreign(Importer *importer, const char *kind, void *object) {
        const ObjectType *type = importer->list->type;

        for (size_t i = 0; i < type->n_fields; i++) {
                const Field *field = &type->fields[i];

                if (field_is_of_kind(field, kind) || object_field_is_empty(field, object))
                        continue;
                object_clear_field(field, object);
                warn(importer, field->name, "not a field of %s %ss; removed", kind, type->name);
        }
}

/* Cuts the end off without breaking a character, so that `suffix` fits. */
static char *cut_name(const char *name, const char *suffix) {
        size_t room = NAME_MAX_BYTES - strlen(suffix), length = strlen(name);

        if (length > room)
                length = (size_t) (g_utf8_find_prev_char(name, name + room + 1) - name);
        return g_strdup_printf("%.*s%s", (int) length, name, suffix);
}

/* Makes the name unique among names and IDs. `names` maps each name to its last suffix number, which avoids
 * quadratic time. */
static void import_name(Importer *importer, void *object, GHashTable *ids, GHashTable *names) {
        char **name = FIELD_AT(char *, object_field(importer->list->type, "name"), object);
        g_autofree char *old = g_strdup(*name), *wanted = g_strdup(*name ?: "");
        g_autofree char *base = NULL;
        unsigned n;

        (void) g_strstrip(wanted);
        if (!*wanted || text_has_blank_end(wanted))
                set_text(&wanted, g_strdup_printf("%s %u", importer->list->type->name, importer->index + 1));
        set_text(name, cut_name(wanted, ""));

        base = g_strdup(*name);
        n = MAX(GPOINTER_TO_UINT(g_hash_table_lookup(names, base)), 1);
        while (g_hash_table_contains(names, *name) ||
                        (g_hash_table_contains(ids, *name) && g_hash_table_lookup(ids, *name) != object)) {
                g_autofree char *suffix = g_strdup_printf(" (%u)", ++n);

                set_text(name, cut_name(wanted, suffix));
        }
        if (g_hash_table_contains(names, base))
                g_hash_table_insert(names, base, GUINT_TO_POINTER(n)); /* keeps its own key */
        g_hash_table_insert(names, *name, GUINT_TO_POINTER(1));
        if (is_empty(old))
                warn(importer, "name", "missing; set to \"%s\"", *name);
        else if (strcmp(*name, base) != 0)
                warn(importer, "name", "\"%s\" is already in use; renamed to \"%s\"", wanted, *name);
}

static void import_id(Importer *importer, void *object, GHashTable *ids) {
        char **id = FIELD_AT(char *, object_field(importer->list->type, "id"), object);

        if (!is_empty(*id))
                (void) g_strstrip(*id);
        if (is_empty(*id) || g_hash_table_contains(ids, *id)) {
                bool missing = is_empty(*id);

                set_text(id, importer->next_id ? importer->next_id(importer->userdata) : NULL);
                warn(importer, "id", missing ? "missing; assigned %s" : "duplicate; assigned %s",
                                *id ?: "one");
        }
        if (*id)
                g_hash_table_insert(ids, *id, object);
}

/* checks */

static void import_times(Importer *importer, Check *check) {
        g_autofree char *interval = usec_to_duration(check->interval);
        g_autofree char *timeout = usec_to_duration(check->timeout);

        if (check->interval > 0 && check->interval < INTERVAL_MIN_USEC) {
                check->interval = INTERVAL_MIN_USEC;
                warn(importer, "interval", "%s is too short; raised to 1s", interval);
        } else if (check->interval > INTERVAL_MAX_USEC) {
                check->interval = INTERVAL_MAX_USEC;
                warn(importer, "interval", "%s is too long; reduced to 24h", interval);
        }
        if (check->timeout > 0 && check->timeout < TIMEOUT_MIN_USEC) {
                check->timeout = TIMEOUT_MIN_USEC;
                warn(importer, "timeout", "%s is too short; raised to 100ms", timeout);
        } else if (check->timeout > check_interval(check)) {
                g_autofree char *limit = usec_to_duration(check_interval(check));

                check->timeout = check_interval(check);
                warn(importer, "timeout", "%s is longer than the interval; reduced to %s", timeout, limit);
        }
}

static void import_expectation(Importer *importer, Check *check) {
        if (check_expects(check, 0) < 0) {
                warn(importer, "expect_status", "%s is not an HTTP status; set to 200",
                                check->expect_status);
                set_text(&check->expect_status, NULL);
        }
}

/* qu also takes host names. Returns whether it removed the list. */
static bool drop_invalid_resolvers(char ***resolvers) {
        _cleanup_(diagnostic_freep) Diagnostic *problem = resolvers_problem(*resolvers);

        if (problem)
                g_clear_pointer(resolvers, g_strfreev);
        return problem;
}

/* qu could not probe such a check either. */
static bool is_probeable(Importer *importer, const Check *check) {
        g_autofree char *problem = NULL;

        if (!check_kind_to_string(check->type)) {
                warn(importer, "type", "missing or unknown; check \"%s\" is skipped", check->name ?: "");
                return false;
        }
        if (target_validate(check->type, check->target, &problem) < 0) {
                warn(importer, "target", "%s; check \"%s\" is skipped", problem, check->name ?: "");
                return false;
        }
        return true;
}

static bool import_check(Importer *importer, void *object) {
        _cleanup_(diagnostic_freep) Diagnostic *problem = NULL;
        Check *check = object;

        clean_texts(importer, check);
        if (!is_probeable(importer, check))
                return false;
        import_times(importer, check);
        clear_foreign(importer, check_kind_to_string(check->type), check);
        import_expectation(importer, check);
        if (drop_invalid_resolvers(&check->resolvers))
                warn(importer, "resolvers", "not IP addresses; removed");
        if (probe_settings_validate(check, &problem) < 0)
                warn(importer, problem->field, "%s; check \"%s\" is skipped", problem->text,
                                check->name ?: "");
        return !problem;
}

/* alerts */

static void keep_valid_recipients(Importer *importer, Alert *alert) {
        g_autoptr(GStrvBuilder) kept = g_strv_builder_new();

        for (char **p = alert->smtp_to; p && *p; p++) {
                g_autofree char *problem = NULL;

                if (mail_address_validate(*p, &problem) >= 0)
                        g_strv_builder_add(kept, *p);
                else
                        warn(importer, "smtp_to", "%s; this recipient is skipped", problem);
        }
        g_strfreev(alert->smtp_to);
        alert->smtp_to = g_strv_builder_end(kept);
}

static bool import_alert(Importer *importer, void *object) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        g_autofree char *name = NULL;
        Alert *alert = object;
        int r;

        clean_texts(importer, alert);
        if (!is_empty(alert->type_name))
                clear_foreign(importer, alert->type_name, alert);
        keep_valid_recipients(importer, alert);
        if (alert->smtp_port > UINT16_MAX) {
                alert->smtp_port = 0;
                warn(importer, "smtp_port", "not a port; set to 587");
        }

        /* the name is corrected later, so it must not fail validation here */
        name = alert->name;
        alert->name = (char *) "alert";
        while ((r = alert_bind(alert, /* before= */ NULL, importer->presets, &diagnostic)) == -ENOENT) {
                warn(importer, diagnostic->field, "%s", diagnostic->text);
                alert_put_setting(alert, diagnostic->field, NULL);
                diagnostic = diagnostic_free(diagnostic);
        }
        if (r >= 0)
                r = alert_validate(alert, &diagnostic);
        alert->name = TAKE_PTR(name);
        if (r < 0)
                warn(importer, diagnostic->field ?: "type", "%s; alert \"%s\" is skipped", diagnostic->text,
                                alert->name ?: "");
        return r >= 0;
}

/* peers */

static bool import_peer(Importer *importer, void *object) {
        Peer *peer = object;
        Fingerprint fingerprint;

        clean_texts(importer, peer);
        if (is_empty(peer->node_id)) {
                warn(importer, "node_id", "missing; the node is skipped");
                return false;
        }
        (void) g_strstrip(peer->node_id);
        if (!is_empty(peer->advertise) && address_split(peer->advertise, NULL, NULL) < 0) {
                warn(importer, "advertise", "\"%s\" is not host:port; removed", peer->advertise);
                set_text(&peer->advertise, NULL);
        }
        if (!is_empty(peer->fingerprint) && fingerprint_from_string(peer->fingerprint, &fingerprint) < 0) {
                warn(importer, "fingerprint", "not a fingerprint; removed");
                set_text(&peer->fingerprint, NULL);
        }
        return true;
}

/* Two peers never share an id or a key: the first one stays. */
static bool is_first(Importer *importer, Peer *peer, GHashTable *ids, GHashTable *fingerprints) {
        if (g_hash_table_contains(ids, peer->node_id)) {
                warn(importer, "node_id", "duplicate; the second node is skipped");
                return false;
        }
        if (!is_empty(peer->fingerprint) && g_hash_table_contains(fingerprints, peer->fingerprint)) {
                warn(importer, "fingerprint", "duplicate; the second node is skipped");
                return false;
        }
        g_hash_table_add(ids, peer->node_id);
        if (!is_empty(peer->fingerprint))
                g_hash_table_add(fingerprints, peer->fingerprint);
        return true;
}

/* qu has no maintenance windows, but a backup is imported in the same way. */
static bool import_window(Importer *importer, const Maintenance *window) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;

        if (maintenance_validate(window, &diagnostic) < 0)
                warn(importer, diagnostic->field, "%s; the window is skipped", diagnostic->text);
        return !diagnostic;
}

/* Skipped objects are removed last, so that the index in each warning matches the file. */

static bool import_object(Importer *importer, void *object) {
        if (importer->list->type == &peer_type)
                return import_peer(importer, object);
        if (importer->list->type == &check_type)
                return import_check(importer, object);
        if (importer->list->type == &maintenance_type)
                return import_window(importer, object);
        return import_alert(importer, object);
}

static void import_identities(Importer *importer, const GPtrArray *objects, bool *kept) {
        g_autoptr(GHashTable) ids = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);

        for (unsigned i = 0; i < objects->len; i++) {
                importer->index = i;
                if (kept[i] && importer->list->type == &peer_type)
                        kept[i] = is_first(importer, g_ptr_array_index(objects, i), ids, names);
                else if (kept[i])
                        import_id(importer, g_ptr_array_index(objects, i), ids);
        }
        for (unsigned i = 0; i < objects->len && importer->list->type != &peer_type; i++) {
                importer->index = i;
                if (kept[i])
                        import_name(importer, g_ptr_array_index(objects, i), ids, names);
        }
}

static void import_list(Importer *importer, const DocumentList *list, bool **ret_kept) {
        GPtrArray *objects = document_list_get(list, importer->document);
        unsigned n = objects ? objects->len : 0;

        importer->list = list;
        *ret_kept = g_new0(bool, n + 1);
        for (unsigned i = 0; i < n; i++) {
                importer->index = i;
                (*ret_kept)[i] = import_object(importer, g_ptr_array_index(objects, i));
        }
        if (n > 0)
                import_identities(importer, objects, *ret_kept);
}

static void remove_skipped(Importer *importer, const DocumentList *list, const bool *kept) {
        GPtrArray **objects = document_list_at(list, importer->document);
        GPtrArray *left;

        if (!*objects)
                return;
        left = object_list_new(list->type);
        for (unsigned i = 0; i < (*objects)->len; i++)
                if (kept[i])
                        g_ptr_array_add(left, g_ptr_array_index(*objects, i));
                else
                        (void) object_free(list->type, g_ptr_array_index(*objects, i));
        g_ptr_array_unref(*objects);
        *objects = left;
}

/* references to alerts; skipped alerts must have been removed */

static void import_references(Importer *importer, const char *field, char ***references) {
        g_autoptr(GStrvBuilder) kept = g_strv_builder_new();

        for (char **p = *references; p && *p; p++)
                if (document_alert(importer->document, *p))
                        g_strv_builder_add(kept, *p);
                else
                        warn(importer, field, "there is no alert \"%s\"; removed", *p);
        g_strfreev(*references);
        *references = g_strv_builder_end(kept);
}

static void import_all_references(Importer *importer, const bool *kept) {
        const GPtrArray *checks = importer->document->checks;

        importer->list = &document_lists[DOCUMENT_CHECKS];
        for (unsigned i = 0; checks && i < checks->len; i++) {
                Check *check = g_ptr_array_index(checks, i);

                importer->index = i;
                if (!kept[i])
                        continue;
                import_references(importer, "alert_ids", &check->alert_ids);
                import_references(importer, "suppress_alert_ids", &check->suppress_alert_ids);
        }
}

static void import_election_timeout(Document *document, GPtrArray *warnings) {
        usec_t wanted = document->election_timeout;

        if (wanted == 0 || (wanted >= ELECTION_MIN_USEC && wanted <= ELECTION_MAX_USEC))
                return;
        document->election_timeout = CLAMP(wanted, ELECTION_MIN_USEC, ELECTION_MAX_USEC);
        g_ptr_array_add(warnings,
                        diagnostic_new(0, 0, "election_timeout",
                                        g_strdup("not between 300ms and 10s; set to the nearest limit")));
}

static void import_document(Document *document, const GPtrArray *presets, object_id_t next_id,
                void *userdata, GPtrArray *warnings) {
        Importer importer = {
                .document = document,
                .next_id = next_id,
                .userdata = userdata,
                .warnings = warnings,
                .presets = presets,
        };
        bool *kept[DOCUMENT_N_LISTS];

        import_election_timeout(document, warnings);
        if (drop_invalid_resolvers(&document->resolvers))
                g_ptr_array_add(warnings,
                                diagnostic_new(0, 0, "resolvers", g_strdup("not IP addresses; removed")));
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                import_list(&importer, &document_lists[i], &kept[i]);
        remove_skipped(&importer, &document_lists[DOCUMENT_ALERTS], kept[DOCUMENT_ALERTS]);
        import_all_references(&importer, kept[DOCUMENT_CHECKS]);
        remove_skipped(&importer, &document_lists[DOCUMENT_PEERS], kept[DOCUMENT_PEERS]);
        remove_skipped(&importer, &document_lists[DOCUMENT_CHECKS], kept[DOCUMENT_CHECKS]);
        remove_skipped(&importer, &document_lists[DOCUMENT_WINDOWS], kept[DOCUMENT_WINDOWS]);
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                g_free(kept[i]);
}

/* Only quptime writes placeholders for secrets. An import would use them as passwords. */
static int refuse_marks(Document *document, Diagnostic **reterr) {
        if (document_resolve_secrets(document, /* base= */ NULL, reterr) >= 0)
                return 0;
        g_free((*reterr)->text);
        (*reterr)->text = g_strdup("this file is from quptime and its secrets are hidden; use \"quctl "
                                   "config apply\" without --adopt");
        return -EBADMSG;
}

int document_adopt_text(const char *text, size_t size, const GPtrArray *presets, object_id_t next_id,
                void *userdata, Document **ret, GPtrArray *warnings, Diagnostic **reterr) {
        g_autoptr(GPtrArray) ignored = warnings ? NULL : diagnostic_list_new();
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(document_freep) Document *document = NULL;
        void *parsed = NULL;
        int r;

        assert(ret);

        warnings = warnings ?: ignored;
        r = yaml_parse_leniently(&document_type, text, size, warnings, &parsed, &diagnostic);
        document = parsed;
        if (r >= 0)
                r = refuse_marks(document, &diagnostic);
        if (r >= 0) {
                import_document(document, presets, next_id, userdata, warnings);
                yaml_locate(warnings, text, size);
                r = document_validate(document, &diagnostic); /* fails on limits or missing IDs */
        }
        if (r < 0) {
                yaml_locate_one(diagnostic, text, size);
                if (reterr)
                        *reterr = TAKE_PTR(diagnostic);
                return -EBADMSG;
        }
        *ret = TAKE_PTR(document);
        return 0;
}
