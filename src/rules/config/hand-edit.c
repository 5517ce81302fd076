/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/hand-edit.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/list.h"
#include "base/names.h"
#include "base/text.h"
#include "config/document-size.h"
#include "config/json-entries.h"
#include "config/kept-tokens.h"
#include "config/node-entries.h"
#include "config/normalize.h"
#include "config/outage-size.h"
#include "config/replace.h"
#include "config/secrets.h"
#include "config/settings.h"
#include "config/starttls.h"
#include "config/validate.h"
#include "config/whole-text.h"
#include "config/yaml.h"
#include "config/zones.h"

/* State shared by the steps of hand_edit_judge(). */
typedef struct Judge {
        const HandEditInput *input;
        HandEdit *edit;
        Document *edited;
        Document *base;
        uint64_t version;            /* that the edit is based on; 0: it names none */
        bool base_is_known;          /* only then does a missing object mean a removal */
        GPtrArray *without_starttls; /* alerts of `edited`: starttls_find_omitted() */
        const char *base_text;       /* that this node wrote, or NULL */
} Judge;

HandEdit *hand_edit_free(HandEdit *edit) {
        if (!edit)
                return NULL;
        (void) document_free(edit->merged);
        if (edit->differences)
                g_ptr_array_unref(edit->differences);
        g_free(edit->removed_peer);
        (void) diagnostic_free(edit->diagnostic);
        g_free(edit->reason);
        g_free(edit);
        return NULL;
}

/* These return false, so that the steps can be chained with &&. */

static bool reject(Judge *judge, HandEditReason why, const char *format, ...) G_GNUC_PRINTF(3, 4);
static bool reject(Judge *judge, HandEditReason why, const char *format, ...) {
        va_list args;

        judge->edit->verdict = HAND_EDIT_REJECT;
        judge->edit->why = why;
        va_start(args, format);
        judge->edit->reason = g_strdup_vprintf(format, args);
        va_end(args);
        return false;
}

static bool reject_diagnostic(Judge *judge, Diagnostic *consumed) {
        yaml_locate_one(consumed, judge->input->text, judge->input->size);
        judge->edit->verdict = HAND_EDIT_REJECT;
        judge->edit->diagnostic = consumed;
        /* the client adds its own file name */
        judge->edit->reason = diagnostic_to_string(consumed, judge->input->asked ? NULL : FILE_CLUSTER);
        return false;
}

static bool reject_field(Judge *judge, const DocumentList *list, unsigned index, const char *field,
                char *text_consumed) {
        Diagnostic *diagnostic = diagnostic_new(0, 0, field, text_consumed);

        diagnostic_prefix(diagnostic, list->name, index);
        return reject_diagnostic(judge, diagnostic);
}

/* adopting and adding */

/* Keeps the cluster's objects that the text lacks. */
static void keep_what_it_lacks(const DocumentList *list, Document *edited, const Document *current) {
        g_autoptr(GHashTable) adopted = document_list_index(list, edited);
        const GPtrArray *objects = document_list_get(list, current);
        GPtrArray **where = document_list_at(list, edited);

        for (unsigned i = 0; objects && i < objects->len; i++) {
                const void *object = g_ptr_array_index(objects, i);

                if (g_hash_table_contains(adopted, document_list_id(list, object)))
                        continue;
                if (!*where)
                        *where = object_list_new(list->type);
                g_ptr_array_add(*where, object_copy(list->type, object));
        }
}

static void complete_from(Document *edited, const Document *current) {
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                keep_what_it_lacks(&document_lists[i], edited, current);
        for (size_t i = 0; i < document_type.n_fields; i++) {
                const Field *field = &document_type.fields[i];

                if (field->help && object_field_is_empty(field, edited))
                        object_copy_field(field, edited, current);
        }
}

static void drop_peers(Document *document) {
        for (unsigned i = 0; document->peers && i < document->peers->len; i++)
                (void) peer_free(g_ptr_array_index(document->peers, i));
        g_clear_pointer(&document->peers, g_ptr_array_unref);
}

/* "quctl restore --missing" gives references back to checks whose secrets it cannot read. */
static void keep_secrets_of_relinked(Document *edited, const Document *current) {
        g_autoptr(GHashTable) present = document_list_index(&document_lists[DOCUMENT_CHECKS], current);
        static const char *const references[] = { "alert_ids", "suppress_alert_ids", "depends_on", "via" };

        FOREACH (Check, check, edited->checks) {
                const Check *old = g_hash_table_lookup(present, check->id ?: "");
                const Field *unresolved;

                for (size_t i = 0; old && i < G_N_ELEMENTS(references); i++)
                        if (!object_field_equal(object_field(&check_type, references[i]), check, old))
                                (void) secret_resolve(&check_type, check, old, &unresolved);
        }
}

static bool adopt_text(Judge *judge) {
        const HandEditInput *input = judge->input;
        Diagnostic *diagnostic = NULL;
        Document *edited = judge->edited;

        keep_secrets_of_relinked(edited, input->current);
        if (document_resolve_secrets(edited, /* base= */ NULL, &diagnostic) < 0) {
                g_free(diagnostic->text);
                diagnostic->text = g_strdup("this file is not a backup, because its secrets are hidden; use "
                                            "\"quctl config apply\" without --adopt");
                return reject_diagnostic(judge, diagnostic);
        }
        document_fill_ids(edited, input->current, input->next_id, input->userdata);
        node_entries_adopt(edited, input->current->peers, input->warnings);
        drop_peers(edited);
        complete_from(edited, input->current);
        return true;
}

/* An entry with the ID or the name of an existing one would replace it. */
static bool entries_are_new(Judge *judge, const DocumentList *list) {
        g_autoptr(GHashTable) taken = document_list_index(list, judge->input->current);
        const GPtrArray *objects = document_list_get(list, judge->edited);

        for (unsigned i = 0; i < list_length(objects); i++)
                if (g_hash_table_contains(taken, document_list_id(list, objects->pdata[i])))
                        return reject_field(judge, list, i, "name",
                                        g_strdup_printf("\"%s\" or its ID is already in use",
                                                        document_list_label(list, objects->pdata[i])));
        return true;
}

static bool add_text(Judge *judge) {
        const HandEditInput *input = judge->input;

        if (input->adopt || input->replace)
                return reject(judge, HAND_EDIT_WRONG,
                                "The option add cannot be combined with adopt or replace.");
        node_entries_identify(
                        &(Document){ .checks = judge->edited->checks, .peers = input->current->peers });
        document_fill_ids(judge->edited, input->current, input->next_id, input->userdata);
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                if (!entries_are_new(judge, &document_lists[i]))
                        return false;
        complete_from(judge->edited, input->current);
        return true;
}

/* the text */

static bool text_equals(const HandEditInput *input, const char *text) {
        return text && strlen(text) == input->size && memcmp(text, input->text, input->size) == 0;
}

static bool has_end_mark(const char *text, size_t size) {
        while (size > 0 && g_ascii_isspace(text[size - 1]))
                size--;
        return size >= 3 && memcmp(text + size - 3, "...", 3) == 0 && (size == 3 || text[size - 4] == '\n');
}

static bool text_is_whole(Judge *judge) {
        if (!judge->input->in_place || has_end_mark(judge->input->text, judge->input->size))
                return true;
        judge->edit->verdict = HAND_EDIT_CUT_OFF;
        judge->edit->reason = g_strdup("The file does not end with the line \"...\", so it may be "
                                       "truncated. Add that line and save the file again.");
        return false;
}

/* The daemon always writes both lists. A file that was cut off and then renamed into place lacks one. */
static bool lists_are_present(Judge *judge, const Tree *tree) {
        const HandEditInput *input = judge->input;

        if (input->asked || has_end_mark(input->text, input->size))
                return true;
        for (size_t i = DOCUMENT_CHECKS; i <= DOCUMENT_ALERTS; i++) {
                const DocumentList *list = &document_lists[i];

                if (tree_get(tree, list->name) || list_length(document_list_get(list, input->current)) == 0)
                        continue;
                judge->edit->verdict = HAND_EDIT_CUT_OFF;
                judge->edit->reason = g_strdup_printf("The file has no \"%s:\", so it may be truncated. To "
                                                      "remove all %s, write \"%s: []\".",
                                list->name, list->name, list->name);
                return false;
        }
        return true;
}

static bool parse_text(Judge *judge) {
        _cleanup_(tree_freep) Tree *tree = NULL;
        Diagnostic *diagnostic = NULL;

        if (whole_text_parse(judge->input->text, judge->input->size, &tree, &diagnostic) < 0 ||
                        yaml_decode(&document_type, tree, judge->input->size, (void **) &judge->edited,
                                        &diagnostic) < 0)
                return reject_diagnostic(judge, diagnostic);
        if (!lists_are_present(judge, tree))
                return false;
        if (judge->input->warnings)
                whole_text_warn(tree, judge->input->warnings);
        document_normalize(judge->edited, judge->input->warnings);
        if (!judge->input->adopt) /* a backup is stored data */
                judge->without_starttls = starttls_find_omitted(judge->edited, tree);
        if (secret_is_mark(judge->edited->beat_key)) /* like an omitted key, it then fits any cluster */
                g_clear_pointer(&judge->edited->beat_key, g_free);
        if (judge->input->owner && replace_claim(judge->edited, judge->input->current, judge->input->owner,
                                                   &diagnostic) < 0)
                return reject_diagnostic(judge, diagnostic);
        if (judge->input->add)
                return add_text(judge);
        return !judge->input->adopt || adopt_text(judge);
}

/* the base */

static Document *parse_own(const char *text) {
        void *document = NULL;

        if (!text || yaml_parse(&document_type, text, strlen(text), &document, NULL) < 0)
                return NULL;
        return document;
}

static bool reject_restore(Judge *judge, uint64_t version) {
        return reject(judge, HAND_EDIT_OLD,
                        "This is an unchanged copy of version %" G_GUINT64_FORMAT
                        ", but the cluster is at version %" G_GUINT64_FORMAT
                        ". To undo all later changes, set \"version: %" G_GUINT64_FORMAT "\" in the file.",
                        version, judge->input->current->version, judge->input->current->version);
}

static bool find_base(Judge *judge) {
        const HandEditInput *input = judge->input;
        uint64_t version = input->base_version > 0 ? input->base_version : judge->edited->version;
        const char *kept = version > 0 && input->kept_text && !input->adopt
                                           ? input->kept_text(version, input->userdata)
                                           : NULL;
        Document *last;

        judge->version = version;
        if (input->replace)
                replace_complete(judge->edited, input->current, input->owner, input->next_id,
                                input->userdata);
        if (input->replace || input->add) {
                judge->base = document_copy(input->current);
                judge->base_is_known = true;
                return true;
        }

        /* The daemon's own text. Its version can be ahead if the daemon was killed before it recorded the
         * commit. */
        if (text_equals(input, kept) && version >= input->current->version)
                return false;
        if (text_equals(input, kept))
                return reject_restore(judge, version);

        judge->base = parse_own(kept);
        judge->base_text = judge->base ? kept : NULL;
        judge->base_is_known = judge->base;
        if (judge->base)
                return true;

        last = version == input->current->version ? NULL : parse_own(input->last_text);
        judge->base = last ?: document_copy(input->current);
        judge->base_is_known = input->adopt || (version > 0 && judge->base->version == version);
        return true;
}

/* an omitted smtp_starttls */

/* A cluster.yaml of stored format 11 or earlier omits a false value. A user who edits such a file in its
 * place has not left the field out. */
static bool node_has_omitted_starttls(const Judge *judge, const Alert *alert) {
        _cleanup_(diagnostic_freep) Diagnostic *ignored = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;
        g_autoptr(GPtrArray) omitted = NULL;

        if (judge->input->asked || !judge->base_text ||
                        tree_parse(judge->base_text, strlen(judge->base_text), &tree, &ignored) < 0)
                return false;
        omitted = starttls_find_omitted(judge->base, tree);
        return g_ptr_array_find(omitted, document_alert(judge->base, alert->id), /* index_= */ NULL);
}

static bool fill_starttls(Judge *judge) {
        FOREACH (Alert, alert, judge->without_starttls) {
                const Alert *stored = document_alert(judge->input->current, alert->id);
                Diagnostic *diagnostic;
                unsigned index = 0;

                if (node_has_omitted_starttls(judge, alert) ||
                                starttls_take_default(alert, stored, &diagnostic) >= 0)
                        continue;
                (void) g_ptr_array_find(judge->edited->alerts, alert, &index);
                diagnostic_prefix(diagnostic, "alerts", index);
                return reject_diagnostic(judge, diagnostic);
        }
        return true;
}

/* validation */

static bool resolve_secrets(Judge *judge) {
        Diagnostic *diagnostic;

        (void) document_bind(judge->base, judge->input->current, judge->input->presets, /* reterr= */ NULL);
        return (document_take_own(judge->edited, judge->input->current, judge->input->presets,
                                &diagnostic) >= 0 &&
                               document_resolve_secrets(judge->edited, judge->base, &diagnostic) >= 0) ||
               reject_diagnostic(judge, diagnostic);
}

/* Such a file is meant for --replace or --add, and check_removals() says so. */
static bool is_portable(const Judge *judge) {
        return !judge->base_is_known && judge->input->asked && judge->version == 0 &&
               !judge->edited->peers && list_length(judge->base->peers) > 0;
}

static bool check_rules(Judge *judge) {
        Diagnostic *diagnostic = NULL;
        Document whole;

        if (document_bind(judge->edited, judge->input->current, judge->input->presets, &diagnostic) < 0)
                return reject_diagnostic(judge, diagnostic);
        whole = *judge->edited;
        if (is_portable(judge)) /* a window or a dependency may name a node */
                whole.peers = judge->base->peers;
        return document_validate(&whole, &diagnostic) >= 0 || reject_diagnostic(judge, diagnostic);
}

/* Without the edit's own base, a missing object may be one that the user never saw. */
static bool check_removals(Judge *judge) {
        if (judge->base_is_known)
                return true;
        if (is_portable(judge))
                return reject(judge, HAND_EDIT_OLD,
                                "The file has no \"version:\" and no \"peers:\". If it lists all checks and "
                                "alerts, use --replace, which removes the others. To only add its entries, "
                                "use --add. Preview both with \"quctl config diff\".");

        FOREACH (const Check, check, judge->base->checks)
                if (check->type == CHECK_NODE && !document_check(judge->edited, check->id)) {
                        judge->edited->checks = judge->edited->checks ?: object_list_new(&check_type);
                        g_ptr_array_add(judge->edited->checks, check_copy(check));
                }

        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++) {
                const DocumentList *list = &document_lists[i];
                g_autoptr(GHashTable) edited = document_list_index(list, judge->edited);
                const GPtrArray *objects = document_list_get(list, judge->base);

                for (unsigned j = 0; objects && j < objects->len; j++) {
                        const void *object = g_ptr_array_index(objects, j);

                        if (!g_hash_table_contains(edited, document_list_id(list, object)))
                                return reject(judge, HAND_EDIT_OLD,
                                                "To restore a backup, run \"quctl config apply --adopt "
                                                "FILE\". The file would remove %s \"%s\", but has no "
                                                "\"version:\" that this node knows. To remove an entry, "
                                                "start from %s.",
                                                list->type->name, document_list_label(list, object),
                                                judge->input->asked ? "the current configuration"
                                                                    : "the current " FILE_CLUSTER);
                }
        }
        return true;
}

/* A client's copy has masked secrets, so compare objects instead of bytes. */
static bool check_restore(Judge *judge) {
        g_autoptr(GPtrArray) differences = NULL;
        const Document *base = judge->base;

        if (!judge->input->asked || judge->input->adopt || !judge->base_is_known ||
                        base->version >= judge->input->current->version)
                return true;
        differences = document_diff(base, judge->edited);
        return differences->len > 0 || reject_restore(judge, base->version);
}

/* peers */

static bool check_peer(Judge *judge, const Peer *peer, unsigned index) {
        const DocumentList *list = &document_lists[DOCUMENT_PEERS];
        const Peer *before = document_peer(judge->base, peer->node_id);

        if (!before)
                before = document_peer(judge->input->current, peer->node_id);
        if (!before)
                return reject_field(judge, list, index, "node_id",
                                g_strdup("cannot add a node by editing; run \"quctl node add HOST:PORT\""));

        for (size_t i = 0; i < peer_type.n_fields; i++) {
                const Field *field = &peer_type.fields[i];

                if (field->flags & FIELD_FIXED && !object_field_equal(field, before, peer))
                        return reject_field(judge, list, index, field->name,
                                        g_strdup("is part of the node's identity and cannot be changed; "
                                                 "restore the previous value"));
        }
        return true;
}

static bool note_removed_peer(Judge *judge, const Peer *before) {
        const Peer *now = document_peer(judge->input->current, before->node_id);

        if (now && judge->edit->removed_peer)
                return reject(judge, HAND_EDIT_WRONG,
                                "Cannot remove nodes %s and %s in one edit. Remove one at a time with "
                                "\"quctl node remove\".",
                                judge->edit->removed_peer, before->node_id);
        if (now && !document_object_equal(
                                   &document_lists[DOCUMENT_PEERS], before, now, /* without_id= */ false))
                return reject(judge, HAND_EDIT_CONFLICT,
                                "Node \"%s\" was removed here, but changed in the cluster. Repeat the edit "
                                "with \"quctl edit\".",
                                before->node_id);
        if (now)
                judge->edit->removed_peer = g_strdup(before->node_id);

        /* restore the peer: the merge must not change membership */
        if (!judge->edited->peers)
                judge->edited->peers = object_list_new(&peer_type);
        g_ptr_array_add(judge->edited->peers, peer_copy(before));
        return true;
}

static bool check_peers(Judge *judge) {
        const GPtrArray *edited = judge->edited->peers, *base = judge->base->peers;

        for (unsigned i = 0; edited && i < edited->len; i++)
                if (!check_peer(judge, g_ptr_array_index(edited, i), i))
                        return false;
        for (unsigned i = 0; base && i < base->len; i++) {
                const Peer *before = g_ptr_array_index(base, i);

                if (!document_peer(judge->edited, before->node_id) && !note_removed_peer(judge, before))
                        return false;
        }
        return true;
}

/* A peer without a name keeps its name. */
static void fill_peer_names(Judge *judge) {
        for (unsigned i = 0; judge->edited->peers && i < judge->edited->peers->len; i++) {
                Peer *peer = g_ptr_array_index(judge->edited->peers, i);
                const Peer *before = document_peer(judge->base, peer->node_id)
                                                     ?: document_peer(judge->input->current, peer->node_id);

                if (before && !text_is_set(peer->name))
                        object_copy_field(object_field(&peer_type, "name"), peer, before);
        }
}

/* A backup may name nodes that will be added later. */
static bool check_node_references(Judge *judge) {
        for (size_t i = 0; !judge->input->adopt && i < DOCUMENT_N_LISTS; i++) {
                const DocumentList *list = &document_lists[i];
                g_autoptr(GHashTable) base = document_list_index(list, judge->base);
                const GPtrArray *objects = document_list_get(list, judge->edited);

                for (unsigned j = 0; objects && j < objects->len; j++) {
                        const void *object = g_ptr_array_index(objects, j);
                        const void *before = g_hash_table_lookup(base, document_list_id(list, object));
                        Diagnostic *diagnostic;

                        if (object_validate_nodes(list->type, object, before, judge->edited->peers,
                                            &diagnostic) >= 0)
                                continue;
                        diagnostic_prefix(diagnostic, list->name, j);
                        return reject_diagnostic(judge, diagnostic);
                }
        }
        return true;
}

/* Only "pages: []" removes the last page, because a file need not list them. */
static void keep_unlisted_pages(Judge *judge) {
        if (!judge->edited->pages)
                object_copy_field(object_field(&document_type, "pages"), judge->edited, judge->base);
}

/* Servers and jobs have its pin, so no file removes it. */
static void keep_omitted_beat_key(Judge *judge) {
        if (!text_is_set(judge->edited->beat_key))
                object_copy_field(object_field(&document_type, "beat_key"), judge->edited, judge->base);
}

/* The base is an export, and may spell a schedule differently from both the cluster and the edit. */
static void keep_schedules(Judge *judge) {
        document_keep_schedules(judge->base, judge->input->current);
        document_keep_schedules(judge->edited, judge->input->current);
        document_keep_schedules(judge->edited, judge->base);
}

static bool check_page_references(Judge *judge) {
        const DocumentList *list = &document_lists[DOCUMENT_PAGES];
        g_autoptr(GPtrArray) derived = g_ptr_array_new_with_free_func(check_free_item), checks = NULL;
        g_autoptr(GHashTable) base = document_list_index(list, judge->base);

        if (judge->input->adopt || list_length(judge->edited->pages) == 0)
                return true;
        checks = node_entries_expand(judge->edited, derived);
        for (unsigned i = 0; i < judge->edited->pages->len; i++) {
                const Page *page = judge->edited->pages->pdata[i];
                Diagnostic *diagnostic;

                if (page_validate_references(
                                    page, g_hash_table_lookup(base, page->id), checks, &diagnostic) >= 0)
                        continue;
                diagnostic_prefix(diagnostic, list->name, i);
                return reject_diagnostic(judge, diagnostic);
        }
        return true;
}

/* A backup is stored data, so it only causes a warning. */
static bool check_schedules(Judge *judge) {
        Diagnostic *diagnostic;

        return judge->input->adopt ||
               beat_schedules_validate(judge->edited, judge->base, judge->input->now, &diagnostic) >= 0 ||
               reject_diagnostic(judge, diagnostic);
}

static bool check_possible(Judge *judge) {
        Diagnostic *diagnostic;

        return judge->input->adopt ||
               (checks_validate_possible(judge->edited, judge->base, &diagnostic) >= 0 &&
                               document_validate_usable(judge->edited, judge->base, &diagnostic) >= 0) ||
               reject_diagnostic(judge, diagnostic);
}

static bool check_zones(Judge *judge) {
        g_autoptr(GPtrArray) problems = NULL;

        if (judge->input->adopt)
                return true;
        problems = document_zone_problems(judge->edited, judge->base);
        return problems->len == 0 || reject_diagnostic(judge, g_ptr_array_steal_index(problems, 0));
}

/* the merge */

static void add_removed_peer(HandEdit *edit, const Document *current) {
        Difference *difference = g_new0(Difference, 1);

        difference->kind = DIFFERENCE_REMOVED;
        difference->list = document_lists[DOCUMENT_PEERS].name;
        difference->id = g_strdup(edit->removed_peer);
        difference->name = g_strdup(peer_name(document_peer(current, edit->removed_peer)));
        g_ptr_array_insert(edit->differences, 0, difference);
}

/* Without the edit's own base, a value that differs may be the user's, or one that was changed since. */
static bool check_lost_updates(Judge *judge) {
        if (judge->base_is_known || judge->version == 0)
                return true;

        FOREACH (const Difference, difference, judge->edit->differences) {
                g_autofree char *entry = NULL;

                if (difference->kind != DIFFERENCE_CHANGED)
                        continue;
                entry = difference->list ? g_strdup_printf("%s \"%s\"", difference_noun(difference),
                                                           difference->name)
                                         : g_strdup("the cluster");
                return reject(judge, HAND_EDIT_OLD,
                                "This node does not know version %" G_GUINT64_FORMAT
                                ", so the file could undo later changes. It would change %s of %s. "
                                "Repeat your edit in %s. To apply all values of the file, remove its line "
                                "\"version:\".",
                                judge->version, difference_field(difference), entry,
                                judge->input->asked ? "the current configuration"
                                                    : "the current " FILE_CLUSTER);
        }
        return true;
}

/* The master checks this too, but does not know the lines of the file. */
static bool check_addresses(Judge *judge) {
        const Document *merged = judge->edit->merged;

        for (unsigned i = 0; i < list_length(judge->edited->peers); i++) {
                const char *id = ((const Peer *) judge->edited->peers->pdata[i])->node_id;
                const Peer *peer = document_peer(merged, id);
                char *refusal = peer ? peer_address_refusal(peer, document_peer(judge->input->current, id),
                                                       merged->peers)
                                     : NULL;

                if (refusal)
                        return reject_field(judge, &document_lists[DOCUMENT_PEERS], i, "advertise", refusal);
        }
        return true;
}

static bool merge(Judge *judge) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        const HandEditInput *input = judge->input;
        HandEdit *edit = judge->edit;
        g_autofree char *text = NULL;

        if (input->replace)
                replace_normalize(judge->edited);
        if (document_merge(judge->base, judge->edited, input->current, NULL, NULL, &edit->merged, &text) < 0)
                return reject(judge, HAND_EDIT_CONFLICT, "The edit conflicts with a newer change: %s.",
                                text);
        edit->differences = document_diff(input->current, edit->merged);
        edit->changes_document = edit->differences->len > 0;
        if (edit->changes_document && document_validate(edit->merged, &diagnostic) < 0) {
                g_autofree char *problem = diagnostic_to_string(diagnostic, NULL);

                return reject(judge, HAND_EDIT_CONFLICT, "The edit conflicts with a newer change: %s.",
                                problem);
        }
        if (!check_lost_updates(judge) || !check_addresses(judge))
                return false;
        if (edit->changes_document && document_size_validate(edit->merged, input->current, &text) < 0)
                return reject(judge, HAND_EDIT_WRONG, "%s", text);
        /* A backup is stored data. It gets the warning about too many pairs. */
        if (!input->adopt && outage_size_validate(edit->merged, input->current, &text) < 0)
                return reject(judge, HAND_EDIT_WRONG, "%s", text);
        if (edit->removed_peer)
                add_removed_peer(edit, input->current);
        if (edit->differences->len > 0)
                edit->verdict = HAND_EDIT_PROPOSE;
        return true;
}

static void drop_proposal(HandEdit *edit) {
        edit->merged = document_free(edit->merged);
        g_clear_pointer(&edit->differences, g_ptr_array_unref);
        g_clear_pointer(&edit->removed_peer, g_free);
        edit->changes_document = false;
}

HandEdit *hand_edit_judge(const HandEditInput *input) {
        HandEdit *edit = g_new0(HandEdit, 1);
        Judge judge = { .input = input, .edit = edit };

        assert(input);
        assert(input->current);

        edit->verdict = HAND_EDIT_NOTHING;
        if (!text_equals(input, input->last_text) && text_is_whole(&judge) && parse_text(&judge) &&
                        find_base(&judge)) {
                fill_peer_names(&judge);
                keep_unlisted_pages(&judge);
                keep_omitted_beat_key(&judge);
                document_fill_ids(judge.edited, judge.base, input->next_id, input->userdata);
                keep_schedules(&judge);
                if (input->asked) /* cluster.yaml lists every token, so there a user has deleted it */
                        tokens_keep_omitted(judge.edited, judge.base, input->current, input->warnings);
                json_entries_sort_all(judge.edited, judge.base);
                (void) (fill_starttls(&judge) && resolve_secrets(&judge) && check_rules(&judge) &&
                                check_removals(&judge) && check_restore(&judge) && check_peers(&judge) &&
                                check_node_references(&judge) && check_page_references(&judge) &&
                                check_schedules(&judge) && check_possible(&judge) && check_zones(&judge) &&
                                merge(&judge));
        }
        if (edit->verdict != HAND_EDIT_PROPOSE)
                drop_proposal(edit);

        g_clear_pointer(&judge.without_starttls, g_ptr_array_unref);
        (void) document_free(judge.edited);
        (void) document_free(judge.base);
        return edit;
}
