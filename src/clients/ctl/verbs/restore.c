/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* "restore". It reads and verifies the whole backup, and says what it leaves out, before it changes
 * anything. */
#include <string.h>

#include "base/calendar.h"
#include "base/short-list.h"
#include "base/text.h"
#include "base/url-mask.h"
#include "config/missing.h"
#include "config/relink.h"
#include "config/secrets.h"
#include "config/yaml.h"
#include "ctl/ask.h"
#include "ctl/backup-host.h"
#include "ctl/confirm.h"
#include "ctl/document.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/token-names.h"
#include "ctl/transfer.h"
#include "ctl/verbs.h"
#include "model/beat-key.h"
#include "model/document-list.h"
#include "wire/codec.h"

#define WARNINGS_SHOWN 10U /* of one kind */
#define ENCODED_STARS "%2A%2A%2A"

/* What --summary prints. */
typedef struct RestoreSummary {
        usec_t created;
        GPtrArray *differences; /* of DocumentChange */
        bool failed;
        char **warnings;
        char **errors;
} RestoreSummary;

static const Field restore_summary_fields[] = {
        FIELD(RestoreSummary, created, FIELD_TIME),
        FIELD(RestoreSummary, differences, FIELD_LIST, .object = &document_change_type),
        FIELD(RestoreSummary, failed, FIELD_BOOL),
        FIELD(RestoreSummary, warnings, FIELD_STRV),
        FIELD(RestoreSummary, errors, FIELD_STRV),
};
const ObjectType restore_summary_type = OBJECT_TYPE(RestoreSummary, "summary", restore_summary_fields);

typedef struct Restore {
        Context *context;
        RestoreSummary *summary; /* NULL: it is not wanted */
        bool only_missing;
        bool is_own; /* the backup is of this cluster */
        Backup backup;
        Document *saved; /* its configuration */
        Document *current;
        Answer *tokens;      /* NULL: no pipeline can have deleted an entry of the backup */
        GHashTable *new_ids; /* of the entries that were created again */
        unsigned n_relinked; /* entries that get references back */
} Restore;

static void restore_done(Restore *restore) {
        backup_done(&restore->backup);
        (void) answer_free(restore->tokens);
        (void) document_free(restore->saved);
        (void) document_free(restore->current);
        g_hash_table_unref(restore->new_ids);
}

/* ---- the configuration ---- */

/* The end of the window's period, or 0 if it is not active. */
static usec_t active_until(const Maintenance *window, usec_t now) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;
        Occurrence present;

        if (!window)
                return 0;
        if (text_is_set(window->schedule))
                (void) calendar_new(window->schedule, &calendar, /* reterr_message= */ NULL);
        present = maintenance_at(window, calendar, now);
        return present.start > window->ended && present.start <= now ? present.end : 0;
}

/* The removal of its last check also removes a window. */
static bool left_with_its_checks(const Restore *restore, const Maintenance *window) {
        if (window->all || (window->tags && *window->tags))
                return false;
        for (char **p = window->checks; p && *p; p++)
                if (!document_check(restore->saved, *p) ||
                                document_check(restore->current, document_check(restore->saved, *p)->id))
                        return false;
        return true;
}

static void review_windows(const Restore *restore, GPtrArray *windows) {
        g_autoptr(GHashTable) present =
                        document_list_index(&document_lists[DOCUMENT_WINDOWS], restore->current);
        const usec_t now = daemon_time(restore->context);

        for (unsigned i = list_length(windows); i-- > 0;) {
                const Maintenance *window = windows->pdata[i];
                const usec_t end = active_until(window, now);
                g_autofree char *until = text_time(end), *word = text_shell_word(window->name ?: "");
                g_autofree char *hint =
                                g_strdup_printf(" To end it, run \"quctl maintenance end %s\".", word);

                if (end <= active_until(g_hash_table_lookup(present, window->id ?: ""), now))
                        continue;
                if (restore->only_missing && restore->is_own && window->start > 0 &&
                                !left_with_its_checks(restore, window)) {
                        warn("Window %s is left out, because it has ended early.", word);
                        (void) maintenance_free(g_ptr_array_steal_index(windows, i));
                } else
                        warn("Window %s becomes active, and holds notifications back until %s.%s", word,
                                        until, shell_only(hint));
        }
}

static void warn_of_some(const GPtrArray *sentences) {
        for (unsigned i = 0; i < MIN(sentences->len, WARNINGS_SHOWN); i++)
                warn("%s", (const char *) sentences->pdata[i]);
        if (sentences->len > WARNINGS_SHOWN)
                warn("The same applies to %u more.", sentences->len - WARNINGS_SHOWN);
}

static void leave_out_owned(const Restore *restore, Document *chosen) {
        g_autoptr(GPtrArray) names = document_drop_owned(chosen, restore->tokens->tokens);
        g_autoptr(GString) list = g_string_new(NULL);

        if (names->len == 0)
                return;
        short_list_append(list, names, WARNINGS_SHOWN);
        warn("These belong to a pipeline with a token, which may have deleted them, so they are left out: "
             "%s. To get one back, run its pipeline.",
                        list->str);
}

static void choose_missing(Restore *restore, Document *chosen) {
        g_autoptr(GPtrArray) left_out = g_ptr_array_new_with_free_func(g_free);

        document_keep_missing(chosen, restore->current, restore->new_ids);
        if (restore->tokens)
                leave_out_owned(restore, chosen);
        restore->n_relinked = document_relink(
                        chosen, restore->saved, restore->current, restore->new_ids, left_out);
        for (size_t i = 0; i < document_type.n_fields; i++) {
                const Field *field = &document_type.fields[i];

                if (field->help && !object_field_is_empty(field, restore->saved) &&
                                object_field_is_empty(field, restore->current))
                        warn("The setting %s is left out.%s", field->name,
                                        shell_only(" See \"quctl cluster edit --help\"."));
        }
        warn_of_some(left_out);
}

/* Clients get only the pin of the cluster's key. If they cannot, the keys count as different. */
static bool has_other_key(const Restore *restore) {
        g_autofree char *pin = beat_key_pin(restore->saved->beat_key);
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(answer_freep) Answer *route = NULL;

        if (!pin)
                return false;
        return client_call(restore->context->client, "GetBeatRoute", "{}", &route, &error) < 0 ||
               g_strcmp0(route->pin, pin) != 0;
}

/* The cluster keeps its key, but the hosts of the checks that return may know only that of the backup. */
static void warn_of_old_pins(const Restore *restore, const Document *chosen) {
        g_autoptr(GHashTable) present =
                        document_list_index(&document_lists[DOCUMENT_CHECKS], restore->current);
        g_autoptr(GPtrArray) names = g_ptr_array_new();
        g_autoptr(GString) list = g_string_new(NULL);
        g_autofree char *word = NULL, *hint = NULL;

        FOREACH (const Check, check, chosen->checks)
                if (check->type == CHECK_BEAT && text_is_set(check->token) && check->name &&
                                !g_hash_table_contains(present, check->id ?: ""))
                        g_ptr_array_add(names, check->name);
        if (names->len == 0 || !has_other_key(restore))
                return;

        short_list_append(list, names, WARNINGS_SHOWN);
        word = text_shell_word(names->pdata[0]);
        hint = g_strdup_printf(", as printed by \"quctl check urls %s\"", word);
        warn("This cluster keeps its own key for beats, so these servers and jobs cannot report with the "
             "pin of the backup: %s. After the restore, give each a new URL file%s.",
                        list->str, shell_only(hint));
}

static char *choose_configuration(Restore *restore) {
        _cleanup_(document_freep) Document *chosen = document_copy(restore->saved);

        if (restore->only_missing)
                choose_missing(restore, chosen);
        /* If the cluster's own backup has another key, that key was replaced since, and may be stolen. */
        if (text_is_set(restore->current->beat_key) && (restore->is_own || restore->only_missing)) {
                object_clear_field(object_field(&document_type, "beat_key"), chosen);
                warn_of_old_pins(restore, chosen);
        }
        review_windows(restore, chosen->maintenance);
        /* In another cluster, feed readers would otherwise show all entries again. */
        FOREACH (Page, page, chosen->pages)
                if (!restore->is_own && !page->origin)
                        page->origin = g_strdup(restore->backup.head->cluster_id);
        return yaml_emit(&document_type, chosen, /* comment= */ NULL, YAML_END_MARK);
}

/* A backup hides nothing, so its "***" is a part of the URL. The cluster would take it for a hidden key. */
static void encode_stars(const DocumentList *list, Document *saved) {
        FOREACH (void, object, document_list_get(list, saved)) {
                const Field *field = secret_masked_key(list->type, object);
                GString *encoded;
                char **text;

                if (!field)
                        continue;
                text = FIELD_AT(char *, field, object);
                encoded = g_string_new(*text);
                (void) g_string_replace(encoded, URL_MASK, ENCODED_STARS, /* limit= */ 0);
                g_free(*text);
                *text = g_string_free(encoded, /* free_segment= */ FALSE);
                warn("The %s of %s \"%s\" has %s in a URL, which is restored as %s.", field->name,
                                list->type->name, document_list_label(list, object), URL_MASK,
                                ENCODED_STARS);
        }
}

static ExitStatus read_documents(Restore *restore) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        const BackupHead *head = restore->backup.head;
        ExitStatus status;

        if (yaml_parse(&document_type, head->configuration, strlen(head->configuration),
                            (void **) &restore->saved, &diagnostic) < 0)
                return fail(STATUS_FAILED, "Cannot restore %s: %s: %s", restore->backup.label,
                                diagnostic->field ?: "configuration", diagnostic->text);
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                encode_stars(&document_lists[i], restore->saved);
        status = daemon_node(restore->context, &node);
        if (status != STATUS_DONE)
                return status;
        restore->is_own = g_strcmp0(head->cluster_id, node->cluster_id) == 0;
        if (restore->is_own && restore->only_missing)
                status = daemon_call(restore->context, "ListTokens", "{}", &restore->tokens);
        return status ?: draft_get_document(restore->context, &restore->current);
}

/* ---- what the history does not get ---- */

/* After a recovery, the cluster uses numbers again. from_newest: its export from that entry's number on. */
static bool has_diverged(Context *context, const HistoryEntry *newest, const char *from_newest) {
        _cleanup_(history_export_freep) HistoryExport *header = NULL;
        _cleanup_(history_entry_freep) HistoryEntry *entry = NULL;
        _cleanup_(answer_freep) Answer *own = NULL;

        if (codec_decode(&history_entry_type, from_newest, strcspn(from_newest, "\n"), (void **) &entry,
                            NULL) >= 0 &&
                        entry->number == newest->number)
                return entry->at != newest->at;
        if (daemon_call(context, "ExportHistory", "{\"cursor\":\"\"}", &own) != STATUS_DONE || !own->text)
                return false;
        return codec_decode(&history_export_type, own->text, strcspn(own->text, "\n"), (void **) &header,
                               NULL) >= 0 &&
               header->next <= newest->number;
}

static bool shares_a_check(const Restore *restore) {
        g_autoptr(GHashTable) present =
                        document_list_index(&document_lists[DOCUMENT_CHECKS], restore->current);

        FOREACH (const Check, check, restore->saved->checks)
                if (check->id && g_hash_table_contains(
                                                 present, g_hash_table_lookup(restore->new_ids, check->id)
                                                                          ?: check->id))
                        return true;
        return false;
}

/* The cluster's own entries keep their bytes, and with them the ID of the removed check. */
static GPtrArray *checks_without_past(const Restore *restore) {
        GPtrArray *sentences = g_ptr_array_new_with_free_func(g_free);

        FOREACH (const Check, check, restore->saved->checks) {
                g_autofree char *word = NULL;

                if (!restore->is_own || !g_hash_table_contains(restore->new_ids, check->id ?: ""))
                        continue;
                word = text_shell_word(check->name);
                g_ptr_array_add(sentences,
                                g_strdup_printf("Check %s was created again, and does not get the history "
                                                "of the "
                                                "removed check. To get the removed check back with its "
                                                "history, "
                                                "run \"quctl check remove %s\", and restore again.",
                                                check->name, word));
        }
        return sentences;
}

static ExitStatus review_history(const Restore *restore) {
        const Backup *backup = &restore->backup;
        g_autofree char *json = g_strdup_printf(
                        "{\"cursor\":\"%" G_GUINT64_FORMAT "\"}", backup->newest->number + 1);
        _cleanup_(answer_freep) Answer *own = NULL;
        const ExitStatus status = daemon_call(restore->context, "ExportHistory", json, &own);
        g_autoptr(GPtrArray) without_past = checks_without_past(restore);

        warn_of_some(without_past);
        if (status != STATUS_DONE || !own->range ||
                        backup->header->until <= own->range->since / USEC_PER_SEC)
                return status;
        if (restore->is_own) {
                if (has_diverged(restore->context, backup->newest, own->text ?: ""))
                        warn("This cluster was recovered from an older state, so the newest history of the "
                             "backup is left out. To get all of it, restore the backup in a new cluster.");
        } else if (shares_a_check(restore))
                warn("This cluster already has checks of the backup. Their history is left out from the "
                     "time when they were added here, or from the end of a backup that was restored "
                     "before.");
        else if (backup->since >= own->range->since / USEC_PER_SEC)
                warn("The history of the backup does not begin before that of this cluster, so it can only "
                     "fill in an earlier restore. To get all of it, restore the backup in a new cluster.");
        return STATUS_DONE;
}

/* ---- the command ---- */

static void show_plan(const Context *context, const Backup *backup, const GPtrArray *differences,
                bool is_dry_run, bool asks) {
        g_autofree char *created = text_time(backup->head->created);

        confirm_phrase(context,
                        is_for_people(context) ? "this backup was written at %s, on %s"
                                               : "backup of %s, written on %s",
                        created, backup->head->node ?: "an unknown node");
        if (differences->len == 0)
                confirm_phrase(context, "the configuration does not change");
        else if (wants_text(context) && is_dry_run)
                differences_show(context, differences);
        else if (wants_text(context) && asks)
                differences_propose(context, differences);
        confirm_phrase(context, backup->history ? "the history gets the entries that it lacks"
                                                : "the history and the last beats are left out");
}

/* A copy on a spare host gets no beats, so it would send a false DOWN for each job. */
static void warn_of_alerts(const Restore *restore) {
        bool has_alert = false;

        FOREACH (const Alert, alert, restore->saved->alerts)
                has_alert = has_alert || !alert->disabled;
        if (has_alert && !restore->is_own)
                warn("If this node has a network, the restored alerts notify their real recipients at once. "
                     "That includes DOWN for servers and jobs that still report to another cluster.%s",
                                shell_only(" The rehearsal in \"man quptime-operations\" has no network, "
                                           "and notifies no one."));
}

/* The address may lead to a proxy, so only the user knows whether it still holds. */
static void warn_of_links(const Restore *restore) {
        const Document *saved = restore->saved;
        const bool links_to_cockpit = text_is_set(saved->cockpit_url);
        const char *url = links_to_cockpit ? saved->cockpit_url : saved->private_url;

        if (text_is_set(url) && !restore->is_own && !restore->only_missing)
                warn("Messages keep their links to %s. If that was the old host, change the address after "
                     "the "
                     "restore%s.",
                                url,
                                shell_only(links_to_cockpit ? ", with \"quctl cluster edit --cockpit-url\""
                                                            : ", with \"quctl cluster edit "
                                                              "--private-url\""));
}

/* The list with the entry whose name is refused: "alerts[2].name". NULL: the error is about something
 * else. */
static const DocumentList *list_of_refused_name(const char *field) {
        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                if (g_str_has_prefix(field, document_lists[i].name) && g_str_has_suffix(field, "].name"))
                        return &document_lists[i];
        return NULL;
}

/* An entry of the cluster has this name, but is not the backup's entry. NULL: there is none. */
static const char *find_taken_name(const Restore *restore, const DocumentList *list) {
        g_autoptr(GHashTable) saved = document_list_index(list, restore->saved);
        g_autoptr(GHashTable) names = g_hash_table_new(g_str_hash, g_str_equal);

        FOREACH (const void, entry, document_list_get(list, restore->saved))
                g_hash_table_add(names, (void *) document_list_label(list, entry));
        FOREACH (const void, entry, document_list_get(list, restore->current))
                if (!g_hash_table_contains(saved, document_list_id(list, entry)) &&
                                g_hash_table_contains(names, document_list_label(list, entry)))
                        return document_list_label(list, entry);
        return NULL;
}

/* The positions are those in the configuration, which is only one line of the file. */
static ExitStatus fail_restore(
                const Restore *restore, ExitStatus status, const Draft *draft, const ClientError *error) {
        const DocumentList *list = list_of_refused_name(error->field ?: "");
        const char *taken = list ? find_taken_name(restore, list) : NULL;

        if (error->line == 0)
                return draft_fail(status, draft, error);
        if (taken)
                return fail(status,
                                "Cannot restore %s: the name \"%s\" is already in use. Rename or remove "
                                "that entry of this "
                                "cluster, and try again.%s",
                                draft->label, taken,
                                shell_only(" If it was created again, you can instead use --missing."));
        return fail(status, "Cannot restore %s: %s%s%s", draft->label, error->field ?: "",
                        error->field ? ": " : "", error->problem);
}

/* The draft has whole copies of the entries that get references back, and the question may take long. */
static ExitStatus verify_unchanged(const Restore *restore) {
        _cleanup_(document_freep) Document *now = NULL;
        const ExitStatus status = draft_get_document(restore->context, &now);

        if (status == STATUS_DONE && !document_equal(now, restore->current))
                return fail(STATUS_FAILED, "The configuration has changed meanwhile. Nothing was restored. "
                                           "Run the command again.");
        return status;
}

static const char *history_outcome(const Restore *restore) {
        g_autoptr(GPtrArray) without_past = checks_without_past(restore);

        if (!restore->backup.history)
                return "left out the history";
        return without_past->len > 0 ? "restored the history, but not for the checks that were created again"
                                     : "restored the history";
}

static ExitStatus carry_out(const Restore *restore, const Draft *draft, const GPtrArray *differences) {
        _cleanup_(client_error_done) ClientError error = {};
        const Backup *backup = &restore->backup;
        Context *context = restore->context;
        ExitStatus status = STATUS_DONE;
        uint64_t version;

        if (differences->len > 0) {
                status = draft_apply(context, draft, &version, &error);
                if (status != STATUS_DONE)
                        return fail_restore(restore, status, draft, &error);
                if (wants_text(context))
                        differences_show(context, differences);
                confirm_phrase(context, "restored the configuration");
        }
        if (backup->history) {
                const ExitStatus of_jobs = backup_restore_jobs(context, backup->head);

                status = transfer_import(context, backup->history, /* n_read= */ 1, backup->label)
                                         ?: of_jobs;
        }
        if (!restore->summary)
                status = transfer_done(context, status, history_outcome(restore));
        backup_name_units(context, backup->head, restore->saved);
        return status;
}

static ExitStatus propose(const Restore *restore, const Arguments *arguments, const char *text) {
        const Draft draft = { .text = text, .label = restore->backup.label, .adopt = true };
        const bool is_dry_run = arguments_bool(arguments, "dry-run");
        const bool asks = !arguments_bool(arguments, "yes") && ask_possible();
        Context *context = restore->context;
        _cleanup_(client_error_done) ClientError error = { 0 };
        g_autoptr(GPtrArray) differences = NULL, warnings = NULL;
        ExitStatus status;

        status = draft_check(context, &draft, &differences, &warnings, &error);
        if (status != STATUS_DONE)
                return fail_restore(restore, status, &draft, &error);
        if (restore->summary) {
                restore->summary->created = restore->backup.head->created;
                restore->summary->differences = g_ptr_array_ref(differences);
        }
        FOREACH (DocumentWarning, warning, warnings)
                warning->line = warning->column = 0;
        warnings_show(warnings, draft.label);
        if (differences->len > 0 && !is_dry_run)
                warn_of_alerts(restore);
        warn_of_links(restore);
        token_names_warn_missing(context, restore->backup.head->tokens);
        show_plan(context, &restore->backup, differences, is_dry_run, asks);
        if (is_dry_run) {
                if (is_for_people(context))
                        inform(context, "This dry run changed nothing and notified no one. A real restore "
                                        "starts the alerts at once.");
                if (context->json != JSON_OFF && !restore->summary)
                        json_print_list(&document_change_type, differences, context->json);
                return differences->len > 0 ? STATUS_DIFFERENT : STATUS_DONE;
        }
        if (asks) {
                if (!ask_yes("Restore this backup?"))
                        return fail(STATUS_FAILED, ABORTED_TEXT);
                if (restore->n_relinked > 0)
                        status = verify_unchanged(restore);
        }
        return status ?: carry_out(restore, &draft, differences);
}

static ExitStatus read_rest(Restore *restore, FILE *file) {
        g_autoptr(GHashTable) none = g_hash_table_new(NULL, NULL);
        ExitStatus status;

        /* This cluster's own entries must keep their bytes. */
        status = backup_read_history(&restore->backup, file, restore->is_own ? none : restore->new_ids);
        if (status == STATUS_DONE && restore->backup.newest)
                status = review_history(restore);
        if (status == STATUS_DONE)
                status = backup_choose_jobs(
                                restore->context, restore->backup.head, restore->saved, restore->new_ids);
        return status;
}

static ExitStatus restore_file(Context *context, const Arguments *arguments, RestoreSummary *summary) {
        const char *path = arguments_word(arguments, 0);
        const bool is_stdin = g_str_equal(path, "-");
        _cleanup_(restore_done) Restore restore = {
                .context = context,
                .summary = summary,
                .only_missing = arguments_bool(arguments, "missing"),
                .backup.label = is_stdin ? "Standard input" : path,
                .new_ids = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free),
        };
        _cleanup_(transfer_closep) FILE *file = is_stdin ? stdin : fopen(path, "re");
        _cleanup_(secret_freep) char *text = NULL;
        ExitStatus status;

        if (!file)
                return transfer_fail("read", path);
        status = backup_read_head(&restore.backup, file);
        if (status == STATUS_DONE)
                status = read_documents(&restore);
        if (status != STATUS_DONE)
                return status;

        text = choose_configuration(&restore);
        if (!arguments_bool(arguments, "no-history"))
                status = read_rest(&restore, file);
        return status == STATUS_DONE ? propose(&restore, arguments, text) : status;
}

static ExitStatus restore_with_summary(Context *context, const Arguments *arguments) {
        g_autoptr(GStrvBuilder) warnings = g_strv_builder_new(), errors = g_strv_builder_new();
        RestoreSummary *summary = object_new(&restore_summary_type);
        ExitStatus status;

        output_record(warnings, errors);
        status = restore_file(context, arguments, summary);
        output_record(/* warnings= */ NULL, /* errors= */ NULL);

        summary->failed = status != STATUS_DONE && status != STATUS_DIFFERENT;
        summary->warnings = g_strv_builder_end(warnings);
        summary->errors = g_strv_builder_end(errors);
        json_print_object(&restore_summary_type, summary, /* names= */ NULL, context->json);
        (void) object_free(&restore_summary_type, summary);
        return status;
}

static ExitStatus run_restore(Context *context, const Arguments *arguments) {
        if (!arguments_bool(arguments, "summary"))
                return restore_file(context, arguments, /* summary= */ NULL);
        if (context->json == JSON_OFF)
                return fail(STATUS_USAGE, "--summary needs --json.");
        return restore_with_summary(context, arguments);
}

static const Flag restore_flags[] = {
        { .name = "yes", .letter = 'y', .type = FLAG_BOOL, .help = "Do not ask for confirmation" },
        { .name = "dry-run", .type = FLAG_BOOL, .help = "Only show what would change" },
        { .name = "missing",
                        .type = FLAG_BOOL,
                        .help = "Restore only missing entries, such as a removed check, and the references "
                                "to them" },
        { .name = "no-history", .type = FLAG_BOOL, .help = "Restore only the configuration" },
        { .name = "summary",
                        .type = FLAG_BOOL,
                        .help = "With --json, print the date, the changes and all messages as one object" },
        {},
};

const Verb verb_restore = {
        .name = "restore",
        .args = "FILE",
        .help = "Restore the configuration and the history",
        .more = "Nothing is removed. The nodes and the cluster secret stay as they are.\n",
        .flags = restore_flags,
        .run = run_restore,
};
