/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/why-view.h"

#include <assert.h>

#include "client/cards.h"
#include "display/incident.h"
#include "display/why.h"
#include "tui/past-lines.h"
#include "tui/view.h"

typedef struct Why {
        ActionContext *context;
        char *id;
        Explanation *explanation; /* NULL: not answered yet */
        char *problem;            /* error of the last call, or NULL */
        bool asking;
        PastReader *past;
} Why;

/* ---- the question ---- */

static void on_answer(void *userdata, const ClientError *error, const Answer *answer) {
        Why *why = userdata;

        why->asking = false;
        g_clear_pointer(&why->problem, g_free);
        if (error)
                why->problem = g_strdup(error->text);
        else {
                (void) explanation_free(why->explanation);
                why->explanation = explanation_copy(answer->explanation);
        }
        why->context->redraw(why->context->userdata);
}

static void ask(Why *why) {
        g_autofree char *json = NULL;

        if (why->asking)
                return;
        why->asking = true;
        json = client_arguments("id_or_name", why->id, NULL);
        client_ask(why->context->client, "ExplainCheck", json, on_answer, why);
}

/* ---- the answer ---- */

static void add_past(GPtrArray *lines, unsigned width, void *userdata) {
        const Why *why = userdata;

        past_add_lines(past_reader_past(why->past), width, why->context->ascii, lines);
}

static GPtrArray *make(void *userdata, unsigned width) {
        const Why *why = userdata;
        const WhyStyle style = {
                .now_realtime = client_time(why->context->client),
                .width = width,
                .for_people = true,
                .card = card_of_check(client_cards(why->context->client), why->id),
                .add_more = add_past,
                .userdata = userdata,
        };
        GPtrArray *lines = why->explanation ? why_lines(why->explanation, &style) : lines_new();

        if (why->explanation)
                why_prepend_cause(lines, why->explanation, style.now_realtime);
        if (why->problem) {
                Line *line = line_new();

                line_add(line, COLOR_BAD, why->problem);
                g_ptr_array_insert(lines, 0, line);
        } else if (!why->explanation)
                line_add(lines_add(lines), COLOR_DIM, "Querying all nodes …");
        if (!why->explanation)
                add_past(lines, width, userdata);
        return lines;
}

static bool on_key(void *userdata, gunichar character) {
        Why *why = userdata;

        if (character != 'r')
                return false;
        ask(why);
        past_reader_read(why->past, client_time(why->context->client));
        return true;
}

static void free_why(void *userdata) {
        Why *why = userdata;

        client_forget(why->context->client, why);
        (void) past_reader_free(why->past);
        (void) explanation_free(why->explanation);
        g_free(why->problem);
        g_free(why->id);
        g_free(why);
}

void why_open(ActionContext *context, Tab tab, const void *row) {
        static const ViewKind kind = {
                .make = make,
                .key = on_key,
                .free = free_why,
                .footer = "↑↓ PgUp PgDn scroll  r refresh  Esc close",
        };
        const Check *check = row;
        g_autofree char *title = NULL;
        Why *why;

        assert(context);
        assert(check);

        why = g_new0(Why, 1);
        why->context = context;
        why->id = g_strdup(check->id);
        why->past = past_reader_new(context->client, check->id, context->redraw, context->userdata);
        title = g_strdup_printf("check %s", check->name);
        dialogs_push(context->dialogs, view_new_made(title, &kind, why));
        ask(why);
        past_reader_read(why->past, client_time(why->context->client));
}
