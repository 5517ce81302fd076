/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "http/beat-path.h"

#include <errno.h>
#include <glib.h>
#include <inttypes.h>
#include <string.h>

#include "base/boolean.h"
#include "base/limits.h"
#include "base/output-text.h"
#include "base/secret.h"
#include "base/text.h"
#include "model/beat.h"
#include "model/findings.h"
#include "model/to-phrase.h"
#include "wire/codec.h"
#include "wire/json-path.h"

void beat_path_done(BeatPath *path) {
        g_free(path->check);
        (void) secret_free(path->token);
        *path = (BeatPath){};
}

/* NULL: too long, or not a text that D-Bus can carry. */
static char *decode(const char *segment, size_t max) {
        g_autofree char *text = g_uri_unescape_string(segment, /* illegal_characters= */ NULL);

        if (!text || strlen(text) > max || !g_utf8_validate(text, -1, /* end= */ NULL) ||
                        noncharacter_find(text, strlen(text)))
                return NULL;
        return g_steal_pointer(&text);
}

static bool take_exit_status(BeatPath *path, const char *word) {
        gint64 status; /* Windows has 32 bits, with or without a sign */

        if (!g_ascii_string_to_signed(word, 10, INT32_MIN, UINT32_MAX, &status, /* error= */ NULL))
                return false;
        path->exit_status = status;
        return true;
}

static int parse_signal(const char *word, BeatPath *path) {
        if (g_str_equal(word, "start"))
                path->start = true;
        else if (g_str_equal(word, "fail"))
                path->fail = true;
        else if (g_str_equal(word, "log"))
                path->log = true;
        else if (take_exit_status(path, word))
                path->fail = path->exit_status != 0;
        else
                return -EINVAL;
        path->is_stated = true;
        return 0;
}

int beat_path_parse(const char *text, BeatPath *ret) {
        g_auto(GStrv) segments = g_strsplit(text, "/", /* max_tokens= */ 5);
        unsigned n = g_strv_length(segments);
        BeatPath path = {};

        if (n > 0 && !*segments[n - 1]) /* some clients append a slash */
                n--;
        if (n < 2 || n > 3 || !*segments[0] || !*segments[1])
                return -EINVAL;
        if (n == 3 && parse_signal(segments[2], &path) < 0)
                return -EINVAL;

        path.check = decode(segments[0], DETAIL_MAX_BYTES);
        path.token = decode(segments[1], SECRET_FIELD_MAX_BYTES);
        if (!path.check || !path.token) {
                beat_path_done(&path);
                return -ENOENT;
        }
        *ret = path;
        return 0;
}

/* ---- the query ---- */

/* From the best to the worst. */
typedef enum Report { REPORT_NONE, REPORT_SUCCESS, REPORT_START, REPORT_FAILURE } Report;

static bool is_word(const char *value, const char *word) {
        return g_ascii_strcasecmp(value, word) == 0;
}

/* An unknown value is no success. */
static Report report_of(const char *name, const char *value) {
        bool success;

        if (g_str_equal(name, "status")) /* Uptime Kuma */
                return is_word(value, "up") ? REPORT_SUCCESS : REPORT_FAILURE;
        if (g_str_equal(name, "success")) /* Gatus */
                return bool_from_text(value, &success) >= 0 && success ? REPORT_SUCCESS : REPORT_FAILURE;
        if (g_str_equal(name, "status_code")) /* Cronitor, as is the next */
                return g_str_equal(value, "0") ? REPORT_SUCCESS : REPORT_FAILURE;
        if (!g_str_equal(name, "state"))
                return REPORT_NONE;
        if (is_word(value, "run"))
                return REPORT_START;
        return is_word(value, "complete") || is_word(value, "ok") ? REPORT_SUCCESS : REPORT_FAILURE;
}

static Report worst_report(const char *query) {
        g_auto(GStrv) pairs = g_strsplit(query, "&", /* max_tokens= */ -1);
        Report worst = REPORT_NONE;

        for (char **pair = pairs; *pair; pair++) {
                g_autofree char *decoded = g_uri_unescape_string(*pair, /* illegal_characters= */ NULL);
                char *name = decoded ?: *pair, *value = strchr(name, '=');
                Report report;

                if (!value || !value[1])
                        continue;
                *value++ = '\0';
                if (g_str_has_prefix(name, "amp;")) /* the URL was copied from HTML */
                        name += strlen("amp;");
                report = report_of(name, value);
                worst = MAX(worst, report);
        }
        return worst;
}

void beat_path_take_query(BeatPath *path, const BeatQuery *query) {
        static const char run_characters[] = G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_.:";
        const Report report = worst_report(query->text);
        const char *run = query->run;

        if (report == REPORT_FAILURE && !path->start && !path->log)
                path->fail = true;
        if (report == REPORT_START && !path->fail && !path->log)
                path->start = true;
        path->is_stated |= report != REPORT_NONE;
        if (path->fail && path->exit_status == 0 && query->status_code)
                (void) take_exit_status(path, query->status_code);
        path->message = query->message;
        path->findings = g_strcmp0(query->findings, "1") == 0;
        /* An odd ID must not cost the job its beat. */
        if (text_is_set(run) && strlen(run) <= BEAT_RUN_MAX_BYTES && !run[strspn(run, run_characters)])
                path->run = run;
}

/* ---- the body ---- */

/* curl labels a log as a form, so the text decides. A form ends at the first piece that is no field, or that
 * has several lines. */
static bool form_has(const char *text, const char *field) {
        g_auto(GStrv) pieces = g_strsplit(text, "&", /* max_tokens= */ -1);

        for (char **piece = pieces; *piece; piece++) {
                if (g_str_equal(*piece, field))
                        return true;
                if ((*piece)[strspn(*piece, G_CSET_a_2_z G_CSET_DIGITS "_-")] != '=' || strchr(*piece, '\n'))
                        break;
        }
        return false;
}

static bool multipart_has(const char *text, const char *field) {
        const int n = (int) strcspn(field, "=");
        g_autofree char *part = g_strdup_printf("; name=\"%.*s\"\r\n\r\n%s\r\n--", n, field, field + n + 1);

        return strstr(text, part);
}

static bool json_has(const char *text, const char *field) {
        g_autofree char *mismatch = json_mismatch(
                        (char *[]){ (char *) field, NULL }, text, strlen(text), /* may_quote= */ false);

        return !mismatch;
}

/* Unlike a query, a body may be the job's own output, such as {"status":"done"}. So only these count. */
void beat_path_take_body(BeatPath *path, const char *body, size_t body_size) {
        static const char *const failures[] = { "status=down", "status=fail", "status=failed",
                "status=failure", "status=error", "state=fail", "state=failed", "success=false" };
        g_autofree char *valid = g_utf8_make_valid(body, (gssize) body_size);
        g_autofree char *text = g_ascii_strdown(g_strstrip(valid), -1);
        bool (*has)(const char *, const char *) = *text == '{'   ? json_has
                                                  : *text == '-' ? multipart_has
                                                                 : form_has;

        for (size_t i = 0; i < G_N_ELEMENTS(failures) && !path->is_stated; i++)
                path->fail |= has(text, failures[i]);
}

/* ---- the call ---- */

static char *message_of(const BeatPath *path, const char *text) {
        g_autofree char *message = g_strstrip(
                        path->findings && path->fail ? findings_cut(text, BEAT_MESSAGE_MAX_BYTES)
                                                     : beat_lines(text, path->fail, BEAT_MESSAGE_MAX_BYTES));

        if (path->start) /* Healthchecks' clients may send a body, but a start has no message */
                return g_strdup("");
        if (!*message && path->exit_status != 0)
                return exit_status_to_phrase(path->exit_status);
        return g_steal_pointer(&message);
}

static void append_all_findings(GString *json, const char *text) {
        g_autoptr(GPtrArray) list = findings_parse(text);
        g_autofree char *all = findings_join(list);

        g_string_append(json, ",\"all_findings\":");
        codec_append_text(json, all);
}

char *beat_path_arguments(const BeatPath *path, const char *body, size_t body_size) {
        g_autofree char *valid = output_text_decode(body, body_size);
        const char *text = *valid ? valid : path->message;
        g_autofree char *message = message_of(path, text);
        g_autofree char *status = exit_status_to_phrase(path->exit_status);
        /* The bus has no negative numbers. So such a status of Windows is sent as its 32 bits, unless the
         * message already has it with its sign. */
        const bool is_in_message = path->exit_status < 0 && g_str_equal(message, status);
        /* Preallocated, because growing would leave copies of the token in memory. */
        GString *json = g_string_sized_new(2 * (SECRET_FIELD_MAX_BYTES + FINDINGS_LISTED_MAX_BYTES));

        g_string_append(json, "{\"id_or_name\":");
        codec_append_text(json, path->check);
        g_string_append_printf(json, ",\"options\":{\"start\":%s,\"fail\":%s,\"message\":",
                        path->start ? "true" : "false", path->fail ? "true" : "false");
        codec_append_text(json, message);
        if (path->log)
                g_string_append(json, ",\"log\":true");
        if (path->exit_status != 0 && !is_in_message)
                g_string_append_printf(json, ",\"exit_status\":%" PRIu32, (uint32_t) path->exit_status);
        if (path->findings)
                g_string_append(json, ",\"findings\":true");
        g_string_append(json, ",\"http\":true");
        if (path->known_nodes > 0)
                g_string_append_printf(json, ",\"known_nodes\":%" PRIu64, path->known_nodes);
        if (path->states_start_delay)
                g_string_append_printf(json, ",\"start_delay\":\"%" PRIu64 "s\"", path->start_delay);
        if (path->findings && path->fail)
                append_all_findings(json, text);
        if (path->run) {
                g_string_append(json, ",\"run\":");
                codec_append_text(json, path->run);
        }
        g_string_append(json, "},\"token\":");
        codec_append_text(json, path->token);
        g_string_append_c(json, '}');
        return g_string_free(json, /* free_segment= */ FALSE);
}
