/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/document.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "api/methods.h"
#include "base/names.h"
#include "base/secret.h"
#include "base/text.h"
#include "config/diagnostic.h"
#include "config/own-host.h"
#include "config/yaml.h"
#include "ctl/output.h"
#include "ctl/transfer.h"
#include "ctl/verbs.h"
#include "display/text.h"
#include "model/path.h"
#include "model/remedy.h"
#include "model/warning-fields.h"
#include "wire/codec.h"

/* ---- calls ---- */

ExitStatus draft_fetch(Context *context, char **ret_text, uint64_t *ret_version) {
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        assert(ret_text);
        assert(ret_version);

        status = daemon_call(context, "GetDocument", /* json= */ NULL, &answer);
        if (status != STATUS_DONE)
                return status;
        *ret_text = g_steal_pointer(&answer->text);
        *ret_version = answer->version;
        return STATUS_DONE;
}

ExitStatus draft_get_document(Context *context, Document **ret) {
        g_autofree char *text = NULL;
        uint64_t version;
        const ExitStatus status = draft_fetch(context, &text, &version);

        if (status != STATUS_DONE)
                return status;
        if (!text || yaml_parse(&document_type, text, strlen(text), (void **) ret,
                                     /* reterr= */ NULL) < 0)
                return fail(STATUS_FAILED, "Cannot read the configuration. Check that quctl and quptimed "
                                           "have the same version.");
        return STATUS_DONE;
}

static const char *truth(bool value) {
        return value ? "true" : "false";
}

static ExitStatus call_with(Context *context, const char *member, const Draft *draft, Answer **ret,
                ClientError *reterr) {
        /* large enough to avoid a reallocation, which would copy secrets */
        GString *json = g_string_sized_new(2 * strlen(draft->text) + 1024);
        _cleanup_(secret_freep) char *arguments = NULL;

        g_string_append(json, "{\"text\":");
        codec_append_text(json, draft->text);
        g_string_append_printf(json, ",\"options\":{\"adopt\":%s,\"change_peers\":%s,\"remove_node\":",
                        truth(draft->adopt), truth(draft->change_peers));
        codec_append_text(json, draft->remove_node);
        if (draft->owner)
                append_field(json, "owner", draft->owner);
        if (draft->expected > 0)
                g_string_append_printf(json, ",\"expected\":%" G_GUINT64_FORMAT, draft->expected);
        if (draft->add)
                g_string_append(json, ",\"add\":true");
        g_string_append(json, draft->replace ? ",\"replace\":true}}" : "}}");
        arguments = g_string_free(json, /* free_segment= */ FALSE);
        return daemon_try(context, member, arguments, ret, reterr);
}

ExitStatus draft_check(Context *context, const Draft *draft, GPtrArray **ret_differences,
                GPtrArray **ret_warnings, ClientError *reterr) {
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        assert(draft);
        assert(ret_differences);
        assert(ret_warnings);

        status = call_with(context, "CheckDocument", draft, &answer, reterr);
        if (status != STATUS_DONE)
                return status;
        *ret_differences = answer_take(&answer->differences, document_change_free_item);
        *ret_warnings = answer_take(&answer->warnings, document_warning_free_item);
        return STATUS_DONE;
}

ExitStatus draft_apply(Context *context, const Draft *draft, uint64_t *ret_version, ClientError *reterr) {
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        assert(draft);
        assert(ret_version);

        status = call_with(context, "ApplyDocument", draft, &answer, reterr);
        if (status != STATUS_DONE)
                return status;

        /* The preview had all warnings but the master's. */
        context->changed_version = *ret_version = answer->version;
        warnings_show_of_change(context);
        context->changed_version = 0;
        return STATUS_DONE;
}

ExitStatus draft_fail(ExitStatus status, const Draft *draft, const ClientError *error) {
        const Diagnostic diagnostic = {
                .line = error->line, .column = error->column, .field = error->field, .text = error->problem
        };
        g_autofree char *located = NULL;

        assert(draft);

        if (!error->name)
                return status; /* printed already */
        if (g_str_has_prefix(draft->text, BACKUP_START))
                return fail(status, "%s is a backup. Use \"quctl restore\".", draft->label);
        if (draft->replace)
                located = config_files_describe(draft->replace, draft->text, &diagnostic);
        else if (error->line > 0)
                located = diagnostic_to_string(&diagnostic, draft->label);
        if (located)
                return fail(status, "%s", located);
        if (error->remedy)
                return fail(status, "%s: %s\n    %s", draft->label, error->text, error->remedy);
        if (strcmp(error->name, BUS_ERROR_CONFLICT) == 0 || strcmp(error->name, BUS_ERROR_INVALID) == 0)
                return fail(status, "%s: %s", draft->label, error->text);
        return fail(status, "%s", error->text);
}

/* ---- what would change ---- */

const char *differences_removed_peer(const GPtrArray *differences) {
        for (unsigned i = 0; i < differences->len; i++) {
                const DocumentChange *row = g_ptr_array_index(differences, i);

                if (g_strcmp0(row->kind, "removed") == 0 && g_strcmp0(row->object, "peer") == 0)
                        return row->id;
        }
        return NULL;
}

void draft_expect(Draft *draft, const GPtrArray *differences) {
        assert(draft);

        draft->expected = 0;
        FOREACH (const DocumentChange, row, differences)
                draft->expected += row->hash;
}

void draft_allow_peers(Draft *draft, const GPtrArray *differences) {
        assert(draft);
        assert(differences);

        draft->remove_node = differences_removed_peer(differences);
        for (unsigned i = 0; i < differences->len; i++) {
                const DocumentChange *row = g_ptr_array_index(differences, i);

                if (g_strcmp0(row->object, "peer") == 0 && g_strcmp0(row->kind, "removed") != 0)
                        draft->change_peers = true;
        }
}

unsigned differences_n_removed(const GPtrArray *differences, const char *object) {
        unsigned n = 0;

        for (unsigned i = 0; i < differences->len; i++) {
                const DocumentChange *row = g_ptr_array_index(differences, i);

                n += g_strcmp0(row->kind, "removed") == 0 && g_strcmp0(row->object, object) == 0;
        }
        return n;
}

char *differences_removed(const GPtrArray *differences) {
        static const char *const objects[] = { "peer", "check", "alert" };
        g_autoptr(GString) s = g_string_new(NULL);

        assert(differences);

        for (size_t i = 0; i < G_N_ELEMENTS(objects); i++) {
                unsigned n = differences_n_removed(differences, objects[i]);

                if (n > 0)
                        g_string_append_printf(s, "%s%u %s%s", s->len > 0 ? " and " : "", n,
                                        i == 0 ? "node" : objects[i], n == 1 ? "" : "s");
        }
        return s->len > 0 ? g_string_free(g_steal_pointer(&s), /* free_segment= */ FALSE) : NULL;
}

static Color color_of(const DocumentChange *row) {
        return g_strcmp0(row->kind, "added") == 0     ? COLOR_GOOD
               : g_strcmp0(row->kind, "removed") == 0 ? COLOR_BAD
                                                      : COLOR_NOTICE;
}

static const char *noun_of(const Context *context, const DocumentChange *row) {
        if (g_strcmp0(row->object, "peer") == 0)
                return "node";
        return is_for_people(context) && g_strcmp0(row->object, "document") == 0 ? "cluster settings"
                                                                                 : row->object;
}

static const char *verb_of(const DocumentChange *row) {
        return g_strcmp0(row->kind, "added") == 0     ? "add"
               : g_strcmp0(row->kind, "removed") == 0 ? "remove"
                                                      : "change";
}

static void show_one(const Context *context, const DocumentChange *row, const char *verb, bool color) {
        g_autofree char *kind = text_escape(verb), *object = text_escape(noun_of(context, row));
        g_autofree char *name = text_escape(row->name), *field = text_escape(row->field);
        g_autofree char *from = text_escape(row->from), *to = text_escape(row->to);

        (void) printf("%s%-7s%s  %s", color_start(color_of(row), color), kind,
                        color_end(color_of(row), color), object);
        if (*name)
                (void) printf(" \"%s\"", name);
        if (*field && g_str_equal(from, to))
                (void) printf(": %s: changed (%s)", field,
                                strstr(to, "…") ? "too long to show" : "value hidden");
        else if (*field)
                (void) printf(": %s: %s -> %s", field, from, to);
        if (row->dropped_notifications > 0)
                (void) printf(" (drops %" G_GUINT64_FORMAT " pending notification%s)",
                                row->dropped_notifications, row->dropped_notifications == 1 ? "" : "s");
        (void) printf("\n");
}

void differences_show(const Context *context, const GPtrArray *differences) {
        bool color = color_wanted();

        assert(context);
        assert(differences);

        FOREACH (const DocumentChange, row, differences)
                show_one(context, row, row->kind, color);
}

void differences_propose(const Context *context, const GPtrArray *differences) {
        const bool color = color_wanted();

        FOREACH (const DocumentChange, row, differences)
                show_one(context, row, verb_of(row), color);
}

const char *warnings_find_grave(const GPtrArray *warnings) {
        FOREACH (const DocumentWarning, warning, warnings)
                if (warning_field_is_grave(warning->field))
                        return warning->text;
        return NULL;
}

void warnings_show(const GPtrArray *warnings, const char *label) {
        assert(warnings);

        for (unsigned i = 0; i < warnings->len; i++) {
                const DocumentWarning *row = g_ptr_array_index(warnings, i);
                /* a position in that file */
                const bool has_path =
                                label && text_is_set(row->field) && !warning_field_is_grave(row->field);
                const Diagnostic warning = { .line = (unsigned) row->line,
                        .column = (unsigned) row->column,
                        .field = has_path ? row->field : NULL,
                        .text = row->text };
                g_autofree char *text = diagnostic_to_string(&warning, label);

                warn("%s", output_is_recorded() && text_is_set(row->fact) ? row->fact : text);
        }
}

/* The change is made, so a failure is no error. */
static GPtrArray *list_warnings(Context *context) {
        g_autofree char *json =
                        g_strdup_printf("{\"version\":%" G_GUINT64_FORMAT "}", context->changed_version);
        _cleanup_(client_error_done) ClientError error = {};
        _cleanup_(answer_freep) Answer *answer = NULL;

        if (method_has_flag(context->verb->method, METHOD_LAST_WARNINGS))
                (void) client_call(context->client, "ListLastWarnings", "{}", &answer, &error);
        else if (context->changed_version > 0)
                (void) client_call(context->client, "ListWarnings", json, &answer, &error);
        if (!answer)
                return g_ptr_array_new();
        return answer_take(&answer->warnings, document_warning_free_item);
}

void warnings_show_of_change(Context *context) {
        g_autoptr(GPtrArray) warnings = list_warnings(context);

        warnings_show(warnings, /* label= */ NULL);
}

/* The side effect of cluster/side-effects.c. A mistake in the tags has the same remedy, but names its
 * field. */
static bool lists_tagged_checks(const DocumentWarning *warning) {
        return !text_is_set(warning->field) && warning->remedy &&
               g_strcmp0(warning->remedy->field, "tags") == 0;
}

void warnings_show_of_new_page(Context *context) {
        g_autoptr(GPtrArray) warnings = list_warnings(context);

        FOREACH (const DocumentWarning, warning, warnings)
                if (!lists_tagged_checks(warning))
                        warn("%s", warning->text);
        context->changed_version = 0;
}

void warnings_show_of_growth(Context *context) {
        _cleanup_(document_freep) Document *document = NULL;
        const char *example = NULL;
        unsigned n = 0;

        if (draft_get_document(context, &document) != STATUS_DONE)
                return;
        FOREACH (const Check, check, document->checks)
                if (check_means_several_hosts(check, document->peers) &&
                                !checks_name_path(document->checks, check) && n++ == 0)
                        example = check->name;
        if (n > 0)
                warn("Each node now probes its own host for %u %s %s. Choose the node with \"quctl check "
                     "edit CHECK --nodes NODE\". \"quctl doctor\" prints the commands. For the disks of "
                     "several hosts, use \"quptime-beat host\".",
                                n, n == 1 ? "check:" : "checks, such as", example);
}
