/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/call.h"
#include "api/methods.h"
#include "base/names.h"
#include "client/join-progress.h"
#include "ctl/headlines.h"
#include "ctl/json.h"
#include "ctl/verbs.h"

#include <assert.h>
#include <errno.h>
#include <unistd.h>

#include "ctl/output.h"
#include "wire/codec.h"

/* ---- the connection ---- */

static void on_asking(void *userdata, bool begins) {
}

ClientOptions client_options(const Context *context) {
        static const ClientWay ways[] = {
                [BUS_CHOOSE] = CLIENT_CHOOSE,
                [BUS_SYSTEM] = CLIENT_SYSTEM,
                [BUS_SESSION] = CLIENT_USER,
                [BUS_ADDRESS] = CLIENT_ADDRESS,
        };
        ClientOptions options = {
                .way = ways[context->bus_choice],
                .where = context->host ?: context->machine ?: context->address,
                .may_start = !context->lookup && g_strcmp0(g_getenv("QUPTIME_NO_START"), "1") != 0,
                .timeout_usec = context->lookup ? LOOKUP_TIMEOUT_USEC : context->answer_usec,
        };

        if (context->host)
                options.way = CLIENT_HOST;
        else if (context->machine)
                options.way = options.way == CLIENT_USER ? CLIENT_MACHINE_USER : CLIENT_MACHINE;
        if (!context->no_ask_password && isatty(STDIN_FILENO))
                options.asking = on_asking;
        return options;
}

ExitStatus daemon_connect(Context *context) {
        const ClientOptions options = client_options(context);
        ClientError error;

        if (context->client || client_new(&options, /* event= */ NULL, &context->client, &error) >= 0)
                return STATUS_DONE;
        return error_print(&error);
}

/* ---- errors ---- */

ExitStatus error_status(const ClientError *error) {
        switch (error->code) {
        case -ENOTCONN:
                return STATUS_NO_DAEMON;
        case -ENONET:
                return STATUS_NO_QUORUM;
        case -EINVAL:
                return STATUS_USAGE;
        default:
                return STATUS_FAILED;
        }
}

ExitStatus error_print(ClientError *error) {
        ExitStatus status = fail(error_status(error), "%s", error->text);

        client_error_done(error);
        return status;
}

/* ---- calls ---- */

void daemon_print_results(const Context *context, const char *method, const Answer *answer) {
        g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
        const char *results = method_find(method)->results;
        Argument result;

        while (argument_next(&results, &result))
                g_ptr_array_add(names, g_strdup(result.name));
        g_ptr_array_add(names, NULL);
        json_print_object(&answer_type, answer, (const char *const *) names->pdata, context->json);
}

static int call_with_progress(
                Context *context, const char *method, const char *json, Answer **ret, ClientError *reterr) {
        const ClientOptions options = client_options(context);
        const bool is_long = method_find(method)->flags & METHOD_JOINS;
        const pid_t progress = is_long && !context->quiet ? join_progress_start(&options) : 0;
        const int r = client_call(context->client, method, json, ret, reterr);

        join_progress_stop(progress);
        return r;
}

ExitStatus daemon_try(
                Context *context, const char *method, const char *json, Answer **ret, ClientError *reterr) {
        ClientError error = {};
        ExitStatus status;

        status = daemon_connect(context);
        if (status != STATUS_DONE)
                return status;

        if (method_find(method)->flags & METHOD_ALTERS_PAGES)
                headlines_remember(context);
        if (call_with_progress(context, method, json, ret, &error) >= 0) {
                if (!context->verb->method || !g_str_has_prefix(method, context->verb->method))
                        return STATUS_DONE;
                if (!g_str_equal(method, "ApplyDocument")) /* see draft_apply() */
                        context->changed_version = (*ret)->version;
                if (context->json != JSON_OFF && !context->new_token) /* see beat_token_print() */
                        daemon_print_results(context, method, *ret);
                return STATUS_DONE;
        }
        if (g_strcmp0(error.name, BUS_ERROR_EXISTS) == 0 && context->advise_on_existing)
                context->advise_on_existing(context, &error);
        if (!error.name || !reterr)
                return error_print(&error);
        *reterr = error;
        return error_status(&error);
}

ExitStatus daemon_call(Context *context, const char *method, const char *json, Answer **ret) {
        return daemon_try(context, method, json, ret, /* reterr= */ NULL);
}

ExitStatus daemon_list(Context *context, const char *method, GPtrArray **ret) {
        ClientError error;
        ExitStatus status;

        status = daemon_connect(context);
        if (status != STATUS_DONE || client_read(context->client, method, ret, &error) >= 0)
                return status;
        return error_print(&error);
}

GPtrArray *daemon_list_quietly(Context *context, const char *method) {
        const ClientOptions options = client_options(context);
        ClientError error = {};
        GPtrArray *rows = NULL;

        if (context->client || client_new(&options, /* event= */ NULL, &context->client, &error) >= 0)
                (void) client_read(context->client, method, &rows, &error);
        client_error_done(&error);
        return rows;
}

ExitStatus daemon_find_checks(Context *context, const char *text, GPtrArray **ret) {
        ClientError error;
        ExitStatus status;

        status = daemon_connect(context);
        if (status != STATUS_DONE || client_find_checks(context->client, text, ret, &error) >= 0)
                return status;
        return error_print(&error);
}

ExitStatus daemon_list_checks(Context *context, char *const *tags, client_page_t page, void *userdata) {
        ClientError error;
        ExitStatus status;

        status = daemon_connect(context);
        if (status != STATUS_DONE || client_read_checks(context->client, tags, page, userdata, &error) >= 0)
                return status;
        return error_print(&error);
}

usec_t daemon_time(const Context *context) {
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        _cleanup_(client_error_done) ClientError error = {};

        if (!context->client)
                return (usec_t) g_get_real_time();
        (void) client_read_node(context->client, &node, &error);
        return client_time(context->client);
}

ExitStatus daemon_node(Context *context, NodeInfo **ret) {
        _cleanup_(node_info_freep) NodeInfo *node = NULL;
        ClientError error;
        ExitStatus status;

        status = daemon_connect(context);
        if (status != STATUS_DONE)
                return status;

        if (client_read_node(context->client, &node, &error) < 0)
                return error_print(&error);
        if (!node->initialized)
                return fail(STATUS_FAILED, NOT_INITIALIZED_TEXT);

        *ret = TAKE_PTR(node);
        return STATUS_DONE;
}

/* ---- the fields of an object ---- */

void append_name(GString *json, const char *name) {
        if (json->str[json->len - 1] != '{')
                g_string_append_c(json, ',');
        codec_append_text(json, name);
        g_string_append_c(json, ':');
}

void append_field(GString *json, const char *name, const char *text) {
        append_name(json, name);
        codec_append_text(json, text);
}

void append_list(GString *json, const char *name, char *const *list) {
        append_name(json, name);
        g_string_append_c(json, '[');
        for (size_t i = 0; list && list[i]; i++) {
                if (i > 0)
                        g_string_append_c(json, ',');
                codec_append_text(json, list[i]);
        }
        g_string_append_c(json, ']');
}

void append_fields(GString *json, const Flag *flags, const Arguments *arguments) {
        for (; flags && flags->name; flags++) {
                if (!flags->field || !arguments_given(arguments, flags->name))
                        continue;
                if (flags->type == FLAG_LIST)
                        append_list(json, flags->field, arguments_list(arguments, flags->name));
                else if (flags->stands_for) {
                        append_name(json, flags->field);
                        g_string_append_c(json, '{');
                        append_field(json, "credential", arguments_text(arguments, flags->name));
                        g_string_append_c(json, '}');
                } else
                        append_field(json, flags->field, arguments_text(arguments, flags->name));
        }
}
