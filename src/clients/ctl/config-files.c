/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/config-files.h"

#include <dirent.h>
#include <stdio.h>
#include <sys/stat.h>

#include "base/calendar.h"
#include "base/file-text.h"
#include "base/limits.h"
#include "base/text.h"
#include "config/normalize.h"
#include "config/replace.h"
#include "config/starttls.h"
#include "config/whole-text.h"
#include "config/yaml-keys.h"
#include "config/yaml.h"
#include "ctl/ask.h"
#include "ctl/call.h"
#include "ctl/output.h"
#include "ctl/secret-keys.h"
#include "model/info.h"

#define DIRECTORY_DEPTH_MAX 8
#define VAULT_START "$ANSIBLE_VAULT;"

typedef struct File {
        char *label;
        char *directory;
        Tree *tree;
} File;

typedef struct Origin {
        const File *file;
        char path[32]; /* within the file */
} Origin;

typedef struct Gap {
        char *path; /* canonical */
        char *error;
} Gap;

static void gap_free(void *p) {
        Gap *gap = p;

        g_free(gap->path);
        g_free(gap->error);
        g_free(gap);
}

static void file_free(void *p) {
        File *file = p;

        g_free(file->label);
        g_free(file->directory);
        (void) tree_free(file->tree);
        g_free(file);
}

void config_files_done(ConfigFiles *files) {
        files->document = document_free(files->document);
        g_clear_pointer(&files->files, g_ptr_array_unref);
        g_clear_pointer(&files->lacked, g_ptr_array_unref);
        g_clear_pointer(&files->gaps, g_ptr_array_unref);
        g_clear_pointer(&files->origins, g_hash_table_unref);
}

/* Returns -EKEYREJECTED for an encrypted file, and otherwise the same as read_value(). */
static int read_plain(Context *context, const char *path, char **ret) {
        _cleanup_(secret_freep) char *text = NULL;
        const int r = read_value(context, path, DOCUMENT_MAX_BYTES, &text);

        if (r < 0)
                return r;
        if (g_str_has_prefix(text, VAULT_START))
                return -EKEYREJECTED;
        *ret = TAKE_PTR(text);
        return 0;
}

/* r and text: from read_plain() */
static ExitStatus accept_text(ConfigFiles *files, int r, const char *text, const char *label) {
        if (r == -EKEYREJECTED)
                return fail(STATUS_FAILED,
                                "%s is encrypted with ansible-vault. Decrypt it, or apply it with the "
                                "Ansible role.",
                                label);
        if (r < 0)
                return read_value_fail(r, label, DOCUMENT_MAX_BYTES);
        /* as a failed command leaves it behind after ">" */
        if (!text[strspn(text, " \t\r\n")])
                return fail(STATUS_FAILED, "%s is empty. Fill it or remove it.", label);
        files->size += strlen(text);
        if (files->size > DOCUMENT_MAX_BYTES)
                return read_value_fail(-EFBIG, "the configuration", DOCUMENT_MAX_BYTES);
        return STATUS_DONE;
}

/* ---- {file: PATH} ---- */

/* Where a value stands. */
typedef struct Place {
        Tree **at;
        const ObjectType *type; /* of the mapping that has it; NULL: not known, or it is in a list */
        const Tree *entry;      /* that mapping */
        const char *key;
} Place;

/* Why a host that only validates may lack a secret, after this result of read_plain(). NULL: it may not. */
static const char *excuse_for(int r) {
        switch (-r) {
        case ENOENT:
                return "is missing";
        case EACCES:
                return "is not readable";
        case EKEYREJECTED:
                return "is encrypted";
        default:
                return NULL;
        }
}

static void replace_value(Tree **at, Tree *value_consumed) {
        value_consumed->line = (*at)->line;
        value_consumed->column = (*at)->column;
        (void) tree_free(*at);
        *at = value_consumed;
}

/* Returns false if the value is no secret. */
static bool assume_secret(Context *context, const Place *place) {
        const char *stand_in =
                        place->type ? secret_key_stand_in(context, place->type, place->entry, place->key)
                                    : NULL;
        _cleanup_(diagnostic_freep) Diagnostic *ignored = NULL;
        Tree *value;

        if (!stand_in || tree_parse(stand_in, strlen(stand_in), &value, &ignored) < 0)
                return false;
        replace_value(place->at, value);
        return true;
}

static ExitStatus include_file(ConfigFiles *files, Context *context, const File *file, const char *name,
                const Place *place) {
        g_autofree char *path = g_path_is_absolute(name) ? g_strdup(name)
                                                         : g_build_filename(file->directory, name, NULL);
        g_autofree char *label = g_strdup_printf("%s (from %s:%u)", path, file->label, (*place->at)->line);
        _cleanup_(secret_freep) char *text = NULL, *trimmed = NULL;
        const int r = read_plain(context, path, &text);
        ExitStatus status;
        const char *value;
        Tree *scalar;

        if (files->is_offline && excuse_for(r) && assume_secret(context, place)) {
                warn("%s %s, so this secret is not validated.", label, excuse_for(r));
                g_ptr_array_add(files->lacked, g_canonicalize_filename(path, /* relative_to= */ NULL));
                return STATUS_DONE;
        }
        status = accept_text(files, r, text, label);
        if (status != STATUS_DONE)
                return status;
        trimmed = g_strdup(text);
        file_text_trim(trimmed);
        value = strpbrk(trimmed, "\r\n") ? text : trimmed; /* several lines stay as they are */
        if (value == trimmed && text_has_blank_end(value))
                warn("%s begins or ends with a space, which counts as part of the value.", label);
        scalar = g_malloc0(sizeof(Tree) + strlen(value) + 1);
        scalar->kind = TREE_SCALAR;
        memcpy(scalar->text, value, strlen(value));
        replace_value(place->at, scalar);
        return STATUS_DONE;
}

/* type: of the mapping, or of the entries of the list; NULL: not known */
static ExitStatus include_files(ConfigFiles *files, Context *context, const File *file, const Tree *tree,
                const ObjectType *type) {
        ExitStatus status = STATUS_DONE;

        for (unsigned i = 0; tree && status == STATUS_DONE && i < list_length(tree->items); i++) {
                Place place = { .at = (Tree **) &tree->items->pdata[i] };
                const Tree *name = tree_get(*place.at, "file");
                const ObjectType *inner = type;

                if (type && tree->kind == TREE_MAPPING && i % 2 == 1) {
                        const char *key = tree_key(tree, i / 2)->text;
                        const Field *field = object_field(type, key);

                        place = (Place){ .at = place.at, .type = type, .entry = tree, .key = key };
                        inner = field ? field->object : NULL;
                }
                if (name && name->kind == TREE_SCALAR && tree_n_pairs(*place.at) == 1)
                        status = include_file(files, context, file, name->text, &place);
                else
                        status = include_files(files, context, file, *place.at, inner);

                /* With aliases, a file that was read once can occur many times. */
                files->n_value_bytes += strlen((*place.at)->text);
                if (status == STATUS_DONE && files->n_value_bytes > DOCUMENT_MAX_BYTES)
                        return read_value_fail(-EFBIG, "the configuration", DOCUMENT_MAX_BYTES);
        }
        return status;
}

/* ---- combining ---- */

static Origin *add_origin(ConfigFiles *files, const File *file, char *path_consumed) {
        Origin *origin = g_new0(Origin, 1);

        origin->file = file;
        g_hash_table_insert(files->origins, path_consumed, origin);
        return origin;
}

/* The cluster removes such a window, so each run would add it again. */
static bool is_over(const Maintenance *window, usec_t now) {
        _cleanup_(calendar_freep) Calendar *calendar = NULL;

        if (window->schedule && calendar_new(window->schedule, &calendar, /* reterr_message= */ NULL) < 0)
                return false;
        return maintenance_is_over(window, calendar, now);
}

static void add_list(
                ConfigFiles *files, const File *file, const DocumentList *list, const GPtrArray *objects) {
        GPtrArray **all = document_list_at(list, files->document);

        *all = *all ?: object_list_new(list->type);
        for (unsigned i = 0; i < list_length(objects); i++) {
                Origin *origin;

                if (list->type == &maintenance_type && is_over(objects->pdata[i], files->now)) {
                        warn("%s: the window \"%s\" is over and is ignored.", file->label,
                                        document_list_label(list, objects->pdata[i]));
                        continue;
                }
                origin = add_origin(files, file, g_strdup_printf("%s[%u]", list->name, (*all)->len));
                (void) g_snprintf(origin->path, sizeof origin->path, "%s[%u]", list->name, i);
                g_ptr_array_add(*all, object_copy(list->type, objects->pdata[i]));
        }
}

static ExitStatus add_document(ConfigFiles *files, const File *file, const Document *document) {
        for (size_t i = 0; i < document_type.n_fields; i++) {
                const Field *field = &document_type.fields[i];
                Origin *origin = g_hash_table_lookup(files->origins, field->name);

                if (!replace_is_setting(field) || object_field_is_empty(field, document))
                        continue;
                if (origin)
                        return fail(STATUS_FAILED, "Both %s and %s set %s. Remove one of the settings.",
                                        origin->file->label, file->label, field->name);
                origin = add_origin(files, file, g_strdup(field->name));
                (void) g_strlcpy(origin->path, field->name, sizeof origin->path);
                object_copy_field(field, files->document, document);
        }
        files->lists_pages |= !!document->pages;
        for (size_t i = files->is_offline ? DOCUMENT_PEERS : DOCUMENT_CHECKS; i < DOCUMENT_N_LISTS; i++)
                add_list(files, file, &document_lists[i], document_list_get(&document_lists[i], document));
        return STATUS_DONE;
}

/* ---- reading ---- */

static void normalize(Document *document, const char *label) {
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();

        document_normalize(document, warnings);
        FOREACH (const Diagnostic, warning, warnings)
                warn("%s: %s", label, warning->text);
}

static void warn_of_comments(const Tree *tree, const char *label) {
        g_autoptr(GPtrArray) warnings = diagnostic_list_new();

        whole_text_warn(tree, warnings);
        FOREACH (const Diagnostic, warning, warnings) {
                g_autofree char *text = diagnostic_to_string(warning, label);

                warn("%s", text);
        }
}

/* If the files are for a cluster, its clock says which windows are over. */
static ExitStatus read_clock(ConfigFiles *files, Context *context) {
        const ExitStatus status = files->is_offline ? STATUS_DONE : daemon_connect(context);

        files->now = daemon_time(context);
        return status;
}

/* An entry with an ID may rename its alert. */
static const Alert *find_stored(const GPtrArray *rows, const Alert *alert) {
        FOREACH (const AlertInfo, row, rows)
                if (g_strcmp0(row->alert.id, alert->id) == 0)
                        return &row->alert;
        FOREACH (const AlertInfo, row, rows)
                if (g_strcmp0(row->alert.name, alert->name) == 0)
                        return &row->alert;
        return NULL;
}

/* The daemon gets a text that quctl has written, so it cannot see what the file has omitted. */
static ExitStatus fill_starttls(
                const ConfigFiles *files, Context *context, const File *file, Document *document) {
        g_autoptr(GPtrArray) omitted = starttls_find_omitted(document, file->tree), stored = NULL;

        if (omitted->len > 0 && !files->is_offline) {
                const ExitStatus status = daemon_list(context, "ListAlerts", &stored);

                if (status != STATUS_DONE)
                        return status;
        }
        FOREACH (Alert, alert, omitted) {
                _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
                g_autofree char *error = NULL;
                unsigned index = 0;
                const Tree *entry;

                if (starttls_take_default(alert, find_stored(stored, alert), &diagnostic) >= 0)
                        continue;
                (void) g_ptr_array_find(document->alerts, alert, &index);
                diagnostic_prefix(diagnostic, "alerts", index);
                entry = tree_find(file->tree, diagnostic->field);
                diagnostic->line = entry->line;
                diagnostic->column = entry->column;
                error = diagnostic_to_string(diagnostic, file->label);
                return fail(STATUS_FAILED, "%s", error);
        }
        return STATUS_DONE;
}

static ExitStatus add_file(ConfigFiles *files, Context *context, const char *path) {
        _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
        _cleanup_(document_freep) Document *document = NULL;
        _cleanup_(secret_freep) char *text = NULL;
        g_autofree char *error = NULL;
        File *file = g_new0(File, 1);
        ExitStatus status;
        int r;

        file->label = g_strdup(g_str_equal(path, "-") ? "(standard input)" : path);
        file->directory = g_path_get_dirname(path);
        g_ptr_array_add(files->files, file);
        r = read_plain(context, path, &text);
        status = accept_text(files, r, text, file->label);
        if (status == STATUS_DONE && whole_text_parse(text, strlen(text), &file->tree, &diagnostic) >= 0) {
                warn_of_comments(file->tree, file->label);
                status = include_files(files, context, file, file->tree, &document_type);
        }
        if (status != STATUS_DONE)
                return status;

        for (size_t i = 0; i < DOCUMENT_N_LISTS; i++)
                if (tree_get(file->tree, document_lists[i].name) && !whole_text_has_entries(file->tree))
                        files->emptied_by[i] = file->label;
        if (!diagnostic && yaml_decode(&document_type, file->tree, files->size, (void **) &document,
                                           &diagnostic) >= 0) {
                normalize(document, file->label);
                status = fill_starttls(files, context, file, document);
                if (status == STATUS_DONE && files->now == 0 && list_length(document->maintenance) > 0)
                        status = read_clock(files, context);
                return status == STATUS_DONE ? add_document(files, file, document) : status;
        }
        error = diagnostic_to_string(diagnostic, file->label);
        return fail(STATUS_FAILED, "%s", error);
}

/* A gap may hide files whose entries would be removed. But a checkout without the secrets has one in their
 * place, such as a submodule that was not fetched. That is known only after all files were read. */
static void add_gap(ConfigFiles *files, const char *path, char *error_consumed) {
        Gap *gap = g_new0(Gap, 1);

        *gap = (Gap){ g_canonicalize_filename(path, /* relative_to= */ NULL), error_consumed };
        g_ptr_array_add(files->gaps, gap);
}

static bool lacks_secret_in(const ConfigFiles *files, const char *path) {
        const size_t length = strlen(path);

        FOREACH (const char, lacked, files->lacked)
                if (strncmp(lacked, path, length) == 0 && (lacked[length] == '/' || !lacked[length]))
                        return true;
        return false;
}

static ExitStatus refuse_gaps(const ConfigFiles *files) {
        FOREACH (const Gap, gap, files->gaps)
                if (!lacks_secret_in(files, gap->path))
                        return fail(STATUS_FAILED, "%s", gap->error);
        return STATUS_DONE;
}

static ExitStatus add_directory(ConfigFiles *files, Context *context, const char *directory, unsigned depth);

/* An entry that cannot be examined may be a directory, as a dangling symbolic link often is. */
static ExitStatus add_entry(ConfigFiles *files, Context *context, const char *path, unsigned depth) {
        struct stat st;

        if (stat(path, &st) < 0) {
                add_gap(files, path, g_strdup_printf("Cannot read %s: %s.", path, g_strerror(errno)));
                return STATUS_DONE;
        }
        if (S_ISDIR(st.st_mode))
                return add_directory(files, context, path, depth + 1);
        if (!g_str_has_suffix(path, ".yaml") && !g_str_has_suffix(path, ".yml"))
                return STATUS_DONE;
        if (!S_ISREG(st.st_mode))
                return fail(STATUS_FAILED, "Cannot read %s: it is not a regular file.", path);
        return add_file(files, context, path);
}

static ExitStatus add_directory(
                ConfigFiles *files, Context *context, const char *directory, unsigned depth) {
        ExitStatus status = STATUS_DONE;
        struct dirent **entries;
        int n;

        if (depth > DIRECTORY_DEPTH_MAX)
                return fail(STATUS_FAILED, "%s is nested too deeply. Use at most %d levels.", directory,
                                DIRECTORY_DEPTH_MAX);
        n = scandir(directory, &entries, /* filter= */ NULL, versionsort);
        if (n < 0) {
                add_gap(files, directory,
                                g_strdup_printf("Cannot read %s: %s.", directory, g_strerror(errno)));
                return STATUS_DONE;
        }
        for (int i = 0; i < n; i++) {
                g_autofree struct dirent *entry = entries[i];
                g_autofree char *path = g_build_filename(directory, entry->d_name, NULL);

                if (status == STATUS_DONE && entry->d_name[0] != '.')
                        status = add_entry(files, context, path, depth);
        }
        free(entries);
        /* only "." and "..", like a Git submodule that was not fetched or a missing mount */
        if (depth > 0 && n <= 2)
                add_gap(files, directory, g_strdup_printf("%s is empty. Fill it or remove it.", directory));
        return status;
}

ExitStatus config_files_add(ConfigFiles *files, Context *context, const char *path) {
        unsigned n_before = list_length(files->files);
        ExitStatus status;

        if (!files->document) {
                files->document = document_new();
                files->files = g_ptr_array_new_with_free_func(file_free);
                files->lacked = g_ptr_array_new_with_free_func(g_free);
                files->gaps = g_ptr_array_new_with_free_func(gap_free);
                files->origins = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
        }
        if (!g_file_test(path, G_FILE_TEST_IS_DIR))
                return add_file(files, context, path);
        status = add_directory(files, context, path, /* depth= */ 0);
        if (status == STATUS_DONE)
                status = refuse_gaps(files);
        if (status == STATUS_DONE && files->files->len == n_before)
                return fail(STATUS_FAILED, "%s contains no .yaml or .yml file. Nothing was changed.", path);
        return status;
}

/* The key of the mapping `own` that is the same as the key at that position in the combined text, or
 * NULL. */
static const Tree *same_key(
                const char *combined, const char *path, unsigned line, unsigned column, const Tree *own) {
        _cleanup_(diagnostic_freep) Diagnostic *ignored = NULL;
        _cleanup_(tree_freep) Tree *tree = NULL;
        const Tree *mapping;

        if (tree_parse(combined, strlen(combined), &tree, &ignored) < 0 || !tree)
                return NULL;
        mapping = tree_find(tree, path);
        for (size_t i = 0; i < tree_n_pairs(mapping); i++)
                if (tree_key(mapping, i)->line == line && tree_key(mapping, i)->column == column)
                        return tree_find_key(own, tree_key(mapping, i)->text);
        return NULL;
}

char *config_files_describe(const ConfigFiles *files, const char *combined, const Diagnostic *diagnostic) {
        const char *field = diagnostic->field ?: "", *below = field + strcspn(field, ".");
        g_autofree char *entry = g_strndup(field, (size_t) (below - field)), *path = NULL;
        const Origin *origin = g_hash_table_lookup(files->origins, entry);
        Diagnostic own = { .field = diagnostic->field, .text = diagnostic->text };
        g_autofree char *without_key = nullptr;
        const Tree *at, *key = nullptr;

        if (!origin)
                return diagnostic_to_string(&own, /* file= */ NULL);

        own.field = path = g_strconcat(origin->path, below, NULL);
        at = tree_find(origin->file->tree, path);
        if (diagnostic->key)
                key = tree_find_key(at, diagnostic->key);
        else if (combined && !*below) /* it may be about an unknown key */
                key = same_key(combined, entry, diagnostic->line, diagnostic->column, at);
        if (key && yaml_key_may_be_secret(at, key)) /* the combined text does not show that */
                own.text = without_key = diagnostic_without_key(own.text, key->text);
        at = key ?: at;
        own.line = at->line;
        own.column = at->column;
        return diagnostic_to_string(&own, origin->file->label);
}
