/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/change.h"

#include <stdio.h>
#include <string.h>

#include "base/secret.h"
#include "base/text.h"
#include "base/zone.h"
#include "config/spelling.h"
#include "ctl/alert-view.h"
#include "ctl/beat-token.h"
#include "ctl/call.h"
#include "ctl/confirm.h"
#include "ctl/fields.h"
#include "ctl/id-prefix.h"
#include "ctl/output.h"

void change_name_option(const Verb *verb, const Arguments *arguments, ClientError *error) {
        const Flag *flag = verb->flags;

        if (!error->field)
                return;
        while (flag->name && g_strcmp0(flag->field, error->field) != 0)
                flag++;
        if (!flag->name)
                return;

        g_free(error->text);
        if (flag->bits & FLAG_SECRET && !arguments_given(arguments, flag->name))
                error->text = g_strdup_printf("--%s: %s. Repeat the command with \"--%s-file -\".",
                                flag->name, error->problem, flag->name);
        else
                error->text = g_strdup_printf("--%s: %s", flag->name, error->problem);
}

static void warn_of_reminders(const Verb *verb, const Arguments *arguments) {
        char *const *typed =
                        flag_find(verb->flags, "remind", 0) ? arguments_list(arguments, "remind") : NULL;
        g_auto(GStrv) stored = typed ? spelling_of_durations(typed) : NULL;

        for (; typed && *typed; typed++)
                if (spelling_lists_durations(*typed))
                        warn("\"%s\" was %s. Separate reminders with commas, in ascending order.", *typed,
                                        strv_has(stored, *typed) ? "added up to one duration"
                                                                 : "read as a list");
}

/* A preset may have a field of the same name. */
static bool is_built_in(const Verb *verb, const Flag *flag) {
        return flag &&
               (verb->type == &check_type || object_field(verb->type, flag->field)->flags & FIELD_YIELDS);
}

/* These settings mean nothing without the first one, so clearing that clears them too. */
void change_clear_companions(GString *json, const Verb *verb, const Arguments *arguments) {
        static const char *const pairs[][2] = { { "hours", "hours-for" }, { "oauth-url", "oauth-client" },
                { "oauth-url", "oauth-scope" }, { "oauth-url", "oauth-param" },
                { "oauth-url", "oauth-secret" }, { "login-url", "login-data" },
                { "login-url", "login-token" }, { "login-url", "token-header" },
                { "oauth-url", "token-header" } };
        const Flag *cleared = NULL;

        for (size_t i = 0; i < G_N_ELEMENTS(pairs); i++) {
                const Flag *first = flag_find(verb->flags, pairs[i][0], 0),
                           *other = flag_find(verb->flags, pairs[i][1], 0);

                if (!is_built_in(verb, first) || !is_built_in(verb, other) ||
                                g_strcmp0(arguments_text(arguments, first->name), "") != 0 ||
                                arguments_given(arguments, other->name) || other == cleared)
                        continue;
                cleared = other;
                if (other->type == FLAG_LIST)
                        append_list(json, other->field, NULL);
                else
                        append_field(json, other->field, "");
        }
}

/* Prints no error of the daemon, but returns it. */
static ExitStatus try_change(Context *context, GString *json_consumed, const Arguments *arguments,
                Answer **ret, ClientError *reterr) {
        _cleanup_(secret_freep) char *text = NULL;
        ExitStatus status;

        status = beat_token_generate(context, arguments, json_consumed);
        append_fields(json_consumed, context->verb->flags, arguments);
        g_string_append(json_consumed, "}}");
        text = g_string_free(json_consumed, /* free_segment= */ FALSE);
        if (status != STATUS_DONE)
                return status;
        status = daemon_try(context, context->verb->method, text, ret, reterr);
        if (status == STATUS_DONE)
                warn_of_reminders(context->verb, arguments);
        return status;
}

static ExitStatus fail_change(const Context *context, const Arguments *arguments, ClientError *error) {
        change_name_option(context->verb, arguments, error);
        return error_print(error);
}

ExitStatus change_call(Context *context, GString *json_consumed, const Arguments *arguments, Answer **ret) {
        ClientError error = {};
        const ExitStatus status = try_change(context, json_consumed, arguments, ret, &error);

        return error.text ? fail_change(context, arguments, &error) : status;
}

void change_append_new(GString *json, const Verb *verb, const Arguments *arguments) {
        size_t n_words = 0;

        append_field(json, "type", verb->kind);
        for (size_t i = 0; i < verb->type->n_fields; i++)
                if (verb->type->fields[i].flags & FIELD_WORD && n_words < arguments_n_words(arguments))
                        append_field(json, verb->type->fields[i].name, arguments_word(arguments, n_words++));
}

/* A person reads the messages of a new alert in the same zone as the output of quctl. A script gets UTC,
 * whichever host it runs on. Returns NULL if the alert keeps the default. The caller frees the result. */
static char *zone_for_new_alert(const Context *context, const Arguments *arguments) {
        const Verb *verb = context->verb;
        const Flag *flag = verb->type == &alert_type ? flag_find(verb->flags, "time-zone", 0) : NULL;
        g_autoptr(GTimeZone) local = g_time_zone_new_local();
        const char *name = zone_to_name(local);

        if (!is_for_people(context) || !is_built_in(verb, flag) || arguments_given(arguments, flag->name))
                return NULL;
        return name && !g_str_has_suffix(name, "UTC") ? g_strdup(name) : NULL;
}

/* zone may be NULL. */
static GString *begin_addition(const Verb *verb, const Arguments *arguments, const char *zone) {
        GString *json = g_string_sized_new(FIELDS_BYTES);

        g_string_append_printf(json, "{\"%s\":{", verb->type->name);
        change_append_new(json, verb, arguments);
        if (zone)
                append_field(json, "time_zone", zone);
        return json;
}

/* Whether the user has given this option of an alert's own field. */
static bool is_given(const Context *context, const Arguments *arguments, const char *name) {
        const Verb *verb = context->verb;

        return g_str_equal(verb->type->name, alert_type.name) &&
               is_built_in(verb, flag_find(verb->flags, name, 0)) && arguments_given(arguments, name);
}

/* NULL: it is not known. The caller frees the alert. */
static AlertInfo *read_alert(Context *context, const char *id_or_name) {
        g_autoptr(GPtrArray) alerts = daemon_list_quietly(context, "ListAlerts");

        return alerts ? alert_info_copy(row_find(alerts, &alert_info_type, id_or_name)) : NULL;
}

/* Only the dates show which week a turn means. A pipe keeps its released lines, unless there is a turn. */
static void confirm_periods(Context *context, const Arguments *arguments, const char *id_or_name) {
        const bool changes_periods = is_given(context, arguments, "hours") ||
                                     is_given(context, arguments, "hours-for") ||
                                     is_given(context, arguments, "turn");
        _cleanup_(alert_info_freep) AlertInfo *info = NULL;

        if (changes_periods && wants_text(context))
                info = read_alert(context, id_or_name);
        if (info && (is_for_people(context) || text_is_set(info->alert.turn)))
                alert_print_periods(context, info);
}

ExitStatus change_add(Context *context, const Arguments *arguments) {
        const Verb *verb = context->verb;
        g_autofree char *zone = zone_for_new_alert(context, arguments);
        _cleanup_(answer_freep) Answer *answer = NULL;
        ClientError error = {};
        ExitStatus status;

        status = try_change(context, begin_addition(verb, arguments, zone), arguments, &answer, &error);
        /* The master may lack the zone. The user has not asked for it, so that must not prevent the
         * alert. */
        if (zone && g_strcmp0(error.field, "time_zone") == 0) {
                g_clear_pointer(&zone, g_free);
                client_error_done(&error);
                status = change_call(context, begin_addition(verb, arguments, zone), arguments, &answer);
        } else if (error.text)
                return fail_change(context, arguments, &error);
        if (status != STATUS_DONE)
                return status;
        if (is_for_people(context))
                confirm_phrase(context, "added %s %s", verb->type->name, arguments_word(arguments, 0));
        else
                confirm_change(context, answer->version, "added %s %s (%s) id=%s", verb->type->name,
                                arguments_word(arguments, 0), verb->kind, answer->id);
        if (zone)
                confirm_phrase(context, "its messages show times in %s; --time-zone sets another zone",
                                zone);
        confirm_periods(context, arguments, answer->id);
        if (context->new_token)
                return beat_token_print(context, arguments, answer, answer->id);
        return status;
}

/* "removed alert ops — cluster version 7" */
static void print_done(const Context *context, const Answer *answer, const char *id_or_name) {
        const Verb *verb = context->verb;

        confirm_change(context, answer->version, "%s %.*s %s", verb->done, (int) strcspn(verb->name, " "),
                        verb->name, confirm_subject(context, id_or_name));
        if (answer->detached_from && answer->detached_from[0]) {
                g_autofree char *joined = g_strjoinv(", ", answer->detached_from);

                confirm_phrase(context, "%s %s",
                                is_for_people(context) ? "it no longer applies to" : "detached from:",
                                joined);
        }
}

static bool changes_anything(const Flag *flags, const Arguments *arguments) {
        for (const Flag *flag = flags; flag->name; flag++)
                if (flag->field && arguments_given(arguments, flag->name))
                        return true;
        return beat_token_is_wanted(flags, arguments);
}

/* The turn is a companion of the hours too. But a master at LEVEL_MIN refuses even an empty turn. */
static void clear_turn(GString *json, Context *context, const Arguments *arguments) {
        _cleanup_(alert_info_freep) AlertInfo *stored = NULL;

        if (!is_given(context, arguments, "hours") || text_is_set(arguments_text(arguments, "hours")) ||
                        is_given(context, arguments, "turn"))
                return;
        stored = read_alert(context, arguments_word(arguments, 0));
        if (stored && text_is_set(stored->alert.turn))
                append_field(json, "turn", "");
}

void change_begin_edited_fields(GString *json, Context *context, const Arguments *arguments) {
        const Verb *verb = context->verb;

        append_name(json, "fields");
        g_string_append_c(json, '{');
        if (arguments_bool(arguments, FLAG_RELOAD_PRESET))
                append_field(json, "type", verb->kind);
        change_clear_companions(json, verb, arguments);
        clear_turn(json, context, arguments);
}

ExitStatus change_edit(Context *context, const Arguments *arguments) {
        const char *id_or_name = context->verb->args ? arguments_word(arguments, 0) : "settings";
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;
        GString *json;

        if (arguments_bool(arguments, FLAG_RELOAD_PRESET) && !context->verb->kind)
                return fail(STATUS_USAGE, "Cannot reload: this type of alert has no preset.");
        if (!arguments_bool(arguments, FLAG_RELOAD_PRESET) &&
                        !changes_anything(context->verb->flags, arguments))
                return fail(STATUS_USAGE,
                                "No option was given, so there is nothing to change. Run \"quctl %s -h\" to "
                                "list the options.",
                                context->verb->name);

        json = g_string_sized_new(FIELDS_BYTES);
        g_string_append_c(json, '{');
        if (context->verb->args)
                append_field(json, "id_or_name", id_or_name);
        change_begin_edited_fields(json, context, arguments);
        status = change_call(context, json, arguments, &answer);
        if (status != STATUS_DONE)
                return status;
        print_done(context, answer, id_or_name);
        confirm_periods(context, arguments, arguments_text(arguments, "name") ?: id_or_name);
        if (context->new_token)
                return beat_token_print(
                                context, arguments, answer, arguments_text(arguments, "name") ?: id_or_name);
        return status;
}

ExitStatus change_one(Context *context, const char *id, const char *label) {
        g_autofree char *json = client_arguments("id_or_name", id, NULL);
        _cleanup_(answer_freep) Answer *answer = NULL;
        ExitStatus status;

        status = daemon_call(context, context->verb->method, json, &answer);
        if (status == STATUS_DONE)
                print_done(context, answer, label);
        return status;
}

void change_confirm_one(const Context *context, const Answer *answer, const char *label) {
        if (context->json != JSON_OFF)
                daemon_print_results(context, context->verb->method, answer);
        print_done(context, answer, label);
}

ExitStatus change_simply(Context *context, const Arguments *arguments) {
        return change_one(context, arguments_word(arguments, 0), arguments_word(arguments, 0));
}
