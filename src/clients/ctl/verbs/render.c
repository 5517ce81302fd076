/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* quctl alert render. Rendering is pure, so it runs in the client. The daemon provides only the templates
 * and the master's node ID. */
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/limits.h"
#include "config/diagnostic.h"
#include "config/preset.h"
#include "ctl/ask.h"
#include "ctl/call.h"
#include "ctl/id-prefix.h"
#include "ctl/json.h"
#include "ctl/output.h"
#include "ctl/verbs.h"
#include "display/text.h"
#include "wording/message.h"
#include "wording/sample.h"
#include "wording/wording.h"

#define DATA_MAX_BYTES (256 * 1024)
#define SAMPLE_NODE_ID "00000000-0000-4000-8000-000000000000" /* used without a daemon */

static const Flag render_flags[] = {
        { .name = "event",
                        .type = FLAG_TEXT,
                        .value = "EVENT",
                        .choices = "down reminder acknowledged recovered unwatched up expiring renewed "
                                   "unstable stable test",
                        .help = "Render this event, such as reminder (default: from --data, or down)" },
        { .name = "subject",
                        .type = FLAG_TEXT,
                        .value = "TEMPLATE",
                        .max = TEMPLATE_MAX_BYTES,
                        .help = "Use this template instead of the alert's template" },
        { .name = "subject-file",
                        .type = FLAG_TEXT,
                        .value = "FILE",
                        .file_of = "subject",
                        .max = 4096,
                        .help = "Read --subject from a file (-: standard input)" },
        { .name = "body",
                        .type = FLAG_TEXT,
                        .value = "TEMPLATE",
                        .max = TEMPLATE_MAX_BYTES,
                        .help = "Use this template instead of the alert's template" },
        { .name = "body-file",
                        .type = FLAG_TEXT,
                        .value = "FILE",
                        .file_of = "body",
                        .max = 4096,
                        .help = "Read --body from a file (-: standard input)" },
        { .name = "data",
                        .type = FLAG_TEXT,
                        .value = "FILE",
                        .max = 4096,
                        .help = "Read the variables from a JSON file (default: a sample outage)" },
        { .name = "type",
                        .type = FLAG_TEXT,
                        .value = "TYPE",
                        .standard = "smtp",
                        .help = "Render for this alert type if no alert is named" },
        { .name = "default",
                        .type = FLAG_TEXT,
                        .value = "KIND",
                        .names = &check_kind_table,
                        .help = "Show the default texts for this type of check" },
        {},
};

typedef struct Rendering {
        AlertKind type;
        char *subject, *body; /* templates; NULL for the default text */
        char *node_id;
        Notice *notice;
} Rendering;

static void rendering_done(Rendering *rendering) {
        g_free(rendering->subject);
        g_free(rendering->body);
        g_free(rendering->node_id);
        (void) notice_free(rendering->notice);
}

/* Chats show one text. Other services have a subject and a body, like a command. */
static AlertKind layout_of(const char *type) {
        _cleanup_(preset_freep) Preset *preset = NULL;

        (void) preset_of_alert(&(Alert){ .type_name = (char *) type }, &preset, NULL, NULL);
        if (preset)
                return preset->has_subject ? ALERT_COMMAND : ALERT_PRESET;
        return alert_kind_from_string(type) == ALERT_COMMAND ? ALERT_COMMAND : ALERT_SMTP;
}

static ExitStatus read_data(Context *context, const char *path, int event, Notice **ret) {
        g_autofree char *text = NULL, *error_text = NULL;
        int r;

        r = read_value(context, path, DATA_MAX_BYTES, &text);
        if (r < 0)
                return read_value_fail(r, path, DATA_MAX_BYTES);
        if (sample_notice_from_json(text, strlen(text), event, ret, &error_text) < 0)
                return fail(STATUS_FAILED, "%s: %s", path, error_text);
        return STATUS_DONE;
}

/* Reads the master's node ID, and the templates that no option overrides. */
static ExitStatus ask_daemon(Context *context, const char *id_or_name, Rendering *rendering) {
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        g_autofree char *id = NULL;
        g_autoptr(GPtrArray) alerts = NULL;
        const Alert *alert = NULL;
        ExitStatus status;

        status = daemon_list(context, "ListAlerts", &alerts);
        if (status == STATUS_DONE)
                status = daemon_node(context, &node);
        if (status != STATUS_DONE)
                return status;
        status = id_complete_in(alerts, &alert_info_type, id_or_name, &id);
        if (status != STATUS_DONE)
                return status;
        alert = row_find(alerts, &alert_info_type, id);
        if (!alert)
                return fail(STATUS_FAILED,
                                "No alert named \"%s\". Run \"quctl alert list\" to list the alerts.",
                                id_or_name);

        rendering->type = layout_of(alert->type_name);
        if (!rendering->subject)
                rendering->subject = g_strdup(alert->subject_template);
        if (!rendering->body)
                rendering->body = g_strdup(alert->body_template);
        rendering->node_id = g_strdup(node->master && *node->master ? node->master : node->node_id);
        return STATUS_DONE;
}

/* ---- printing ---- */

static void print_message(const Message *message, AlertKind type) {
        if (type != ALERT_PRESET) {
                (void) printf("Subject: ");
                text_print_lines(message->subject);
                (void) printf("\n");
        }
        text_print_lines(message->body);
}

static void print_json(const Context *context, const Message *message, AlertKind type) {
        g_autofree char *json = client_arguments("body", message->body, "subject",
                        type != ALERT_PRESET ? message->subject : NULL, NULL);

        json_print(json, context->json);
}

static ExitStatus print_rendering(const Context *context, const Rendering *rendering) {
        g_autoptr(GPtrArray) faults = diagnostic_list_new();
        _cleanup_(message_freep) Message *message = NULL;
        ExitStatus status = STATUS_DONE;
        unsigned flags;

        message = message_make(rendering->type, rendering->notice,
                        /* cluster_id= */ NULL, rendering->subject, rendering->body, &flags, faults);
        if (context->json != JSON_OFF)
                print_json(context, message, rendering->type);
        else
                print_message(message, rendering->type);
        for (unsigned i = 0; i < faults->len; i++) {
                const Diagnostic *fault = g_ptr_array_index(faults, i);

                status = fail(STATUS_FAILED, "%s, line %u, column %u: %.*s; %s text is sent instead%s",
                                fault->field, fault->line, fault->column, (int) strcspn(fault->text, "\n"),
                                fault->text, message_replacement(rendering->notice),
                                strchrnul(fault->text, '\n'));
        }
        return status;
}

/* The default texts of one kind of check, for mail and for chats. */
static ExitStatus render_default(const Context *context, const char *word, int event) {
        NoticeEvent shown = event < 0 ? NOTICE_DOWN : (NoticeEvent) event;
        int kind = check_kind_from_string(word);

        for (int i = 0; i < 2; i++) {
                const AlertKind type = i == 0 ? ALERT_SMTP : ALERT_PRESET;
                Rendering rendering = { .type = type };

                rendering.notice = sample_event(
                                (CheckKind) kind, shown, SAMPLE_NODE_ID, (usec_t) g_get_real_time());
                if (context->json == JSON_OFF)
                        (void) printf("%s%s:\n\n", type == ALERT_SMTP ? "" : "\n",
                                        type == ALERT_SMTP ? "As mail" : "In a chat");
                (void) print_rendering(context, &rendering);
                rendering_done(&rendering);
        }
        return STATUS_DONE;
}

static ExitStatus render(Context *context, const Arguments *arguments, int event, Rendering *rendering) {
        const char *name = arguments_word(arguments, 0), *data = arguments_text(arguments, "data");
        const char *type = arguments_text(arguments, "type");
        NoticeEvent shown = event < 0 ? NOTICE_DOWN : (NoticeEvent) event;
        ExitStatus status = STATUS_DONE;

        rendering->subject = g_strdup(arguments_text(arguments, "subject"));
        rendering->body = g_strdup(arguments_text(arguments, "body"));
        rendering->type = layout_of(type);
        if (alert_type_is_preset(type) && !preset_built_in(type))
                return fail(STATUS_USAGE,
                                "--type must be a built-in type, not \"%s\". Run \"quctl alert types\" to "
                                "list them.",
                                type);
        if (name && !(data && (rendering->subject || rendering->body)))
                status = ask_daemon(context, name, rendering);
        if (status != STATUS_DONE)
                return status;

        if (data)
                status = read_data(context, data, event, &rendering->notice);
        else
                rendering->notice = sample_event(CHECK_HTTP, shown, rendering->node_id ?: SAMPLE_NODE_ID,
                                (usec_t) g_get_real_time());
        return status == STATUS_DONE ? print_rendering(context, rendering) : status;
}

static ExitStatus run_render(Context *context, const Arguments *arguments) {
        const char *kind = arguments_text(arguments, "default");
        _cleanup_(rendering_done) Rendering rendering = { 0 };
        const int event = notice_event_from_verb(arguments_text(arguments, "event"));

        if (arguments_n_words(arguments) > 1)
                return fail(STATUS_USAGE, "Too many arguments. Name only one alert.");
        if (kind)
                return render_default(context, kind, event);
        if (arguments_n_words(arguments) == 0 && !arguments_text(arguments, "subject") &&
                        !arguments_text(arguments, "body"))
                return fail(STATUS_USAGE, "Nothing to render. Name an alert, or use --body or --subject.");
        return render(context, arguments, event, &rendering);
}

const Verb verb_alert_render = {
        .name = "alert render",
        .args = "[ID|NAME]",
        .help = "Preview a notification without sending it",
        .more = "If you name no alert, this command needs no daemon.\n"
                "See quptime-templates(7) for the template language.\n",
        .flags = render_flags,
        .run = run_render,
};
