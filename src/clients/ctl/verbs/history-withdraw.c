/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib.h>

#include "base/text.h"
#include "ctl/call.h"
#include "ctl/confirm.h"
#include "ctl/history-filter.h"
#include "ctl/id-prefix.h"
#include "ctl/output.h"
#include "display/history-text.h"
#include "wire/codec.h"

#define LATE_NOTE_USEC (30 * USEC_PER_MINUTE) /* as on pages */

static ExitStatus call(Context *context, const Arguments *arguments, GTimeZone *zone, const char *reason,
                Answer **ret) {
        OutageRequest request = { .reason = (char *) reason };
        g_autoptr(GString) json = g_string_new("{");
        g_autofree char *check = NULL;
        ExitStatus status;

        /* A wrong time is told without a daemon, but only the daemon knows the cluster's time. */
        status = history_time_read(context, arguments, "outage", zone, &request.at);
        if (status == STATUS_DONE)
                status = daemon_connect(context);
        if (status == STATUS_DONE)
                status = history_time_read(context, arguments, "outage", zone, &request.at);
        if (status == STATUS_DONE)
                status = id_complete(context, "ListChecks", arguments_word(arguments, 0), &check);
        if (status != STATUS_DONE)
                return status;

        warn_of_typed_time("outage", arguments_text(arguments, "outage"), zone, request.at);
        append_field(json, "id_or_name", check);
        append_name(json, "outage");
        codec_encode(&outage_request_type, &request, json);
        g_string_append_c(json, '}');
        return daemon_call(context, context->verb->method, json->str, ret);
}

static bool is_about(const NoteInfo *info, const IncidentRow *row) {
        FOREACH (const NoteIncident, named, info->note.incidents)
                if (named->since == row->start && g_strcmp0(named->id, row->id) == 0)
                        return true;
        return strv_has(info->note.checks, row->check_id) && list_length(info->note.incidents) == 0 &&
               info->at >= row->start && info->at <= row->end + LATE_NOTE_USEC;
}

/* A note is a person's statement, so it stays until a person withdraws it. */
static void warn_of_notes(const Context *context, const IncidentRow *row) {
        _cleanup_(client_error_done) ClientError ignored = {};
        g_autoptr(GPtrArray) notes = NULL;

        (void) client_read(context->client, "ListNotes", &notes, &ignored);
        FOREACH (const NoteInfo, info, notes)
                if (is_about(info, row))
                        warn("A note about this outage stays public. To remove it, run \"quctl note "
                             "withdraw %.8s\".",
                                        info->note.id);
}

static void print_outage(const Context *context, const IncidentRow *row, GTimeZone *zone, bool withdraws) {
        g_autofree char *start = text_in_zone(row->start, zone, "%F %T %Z"),
                        *seconds = text_seconds(withdraws ? row->withdrawn : row->down);

        confirm_phrase(context, "%s the outage of %s at %s; %s count as %s", context->verb->done, row->check,
                        start, seconds, withdraws ? "not observed" : "down");
        if (!withdraws)
                return;
        if (row->outages > 1)
                warn("The check went down %" G_GUINT64_FORMAT " times in this incident, and all are "
                     "withdrawn. To undo that, use \"quctl history reinstate\".",
                                row->outages);
        warn_of_notes(context, row);
}

/* reason: NULL to reinstate the outage */
static ExitStatus correct(Context *context, const Arguments *arguments, const char *reason) {
        _cleanup_(answer_freep) Answer *answer = NULL;
        g_autoptr(GTimeZone) zone = NULL;
        ExitStatus status;

        status = history_zone_read(arguments, &zone);
        if (status == STATUS_DONE)
                status = call(context, arguments, zone, reason, &answer);
        if (status != STATUS_DONE)
                return status;

        FOREACH (const IncidentRow, row, answer->incidents)
                print_outage(context, row, zone, /* withdraws= */ reason);
        for (char **name = answer->names; name && *name; name++)
                warn("Node %s has not stored the change yet. It copies the change when it can.", *name);
        return STATUS_DONE;
}

static ExitStatus run_withdraw(Context *context, const Arguments *arguments) {
        return correct(context, arguments, arguments_text(arguments, "reason"));
}

static ExitStatus run_reinstate(Context *context, const Arguments *arguments) {
        return correct(context, arguments, /* reason= */ NULL);
}

/* clang-format off */
#define OUTAGE_FLAG \
        { .name = "outage", .type = FLAG_TEXT, .bits = FLAG_REQUIRED | FLAG_ONCE, .value = "TIME", \
          .help = "Select the outage at this time, such as \"2026-11-17 14:09\"" }

static const Flag withdraw_flags[] = {
        OUTAGE_FLAG,
        { .name = "reason", .type = FLAG_TEXT, .bits = FLAG_REQUIRED, .value = "TEXT",
          .help = "Say why it was a false alarm" },
        HISTORY_ZONE_FLAG,
        {},
};
/* clang-format on */

const Verb verb_history_withdraw = {
        .name = "history withdraw",
        .args = "CHECK",
        .help = "Mark an outage that has ended as a false alarm",
        .more = "The outage leaves the status pages, and its time counts as not observed.\n"
                "To undo this, use \"quctl history reinstate\".",
        .flags = withdraw_flags,
        .method = "WithdrawOutage",
        .done = "withdrew",
        .run = run_withdraw,
};

static const Flag reinstate_flags[] = { OUTAGE_FLAG, HISTORY_ZONE_FLAG, {} };

const Verb verb_history_reinstate = {
        .name = "history reinstate",
        .args = "CHECK",
        .help = "Count a withdrawn outage as downtime again",
        .flags = reinstate_flags,
        .method = "ReinstateOutage",
        .done = "reinstated",
        .run = run_reinstate,
};
