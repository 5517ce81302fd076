/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "mails.h"

#include <stdlib.h>
#include <string.h>

#define TITLE "([A-Z]{2,}(?: [A-Z]{2,})*) ([a-z][a-z0-9-]*)"
#define PART "(\\d+) ?(s|sec|second|min|minute|h|hour|day)s?\\b"

const char *const verb_names[N_VERBS] = { "DOWN", "RECOVERED", "CANNOT PROBE", "PROBED AGAIN", "NO QUORUM",
        "QUORUM", "EXPIRING", "RENEWED", "ALERT FAILING", "ALERT WORKING", "UNSTABLE", "STABLE", "UNWATCHED",
        "STILL DOWN", "ACKNOWLEDGED" };

/* ---- evidence ---- */

static void mail_done(void *p) {
        Mail *mail = p;

        g_free(mail->subject);
        g_free(mail->body);
}

static GArray *mails_new(void) {
        GArray *mails = g_array_sized_new(FALSE, FALSE, sizeof(Mail), 16);

        g_array_set_clear_func(mails, mail_done);
        return mails;
}

/* original: may be NULL, for zeros. */
static void *seconds_new(const void *original, int length) {
        G_STATIC_ASSERT(sizeof(bool) == 1);
        return original ? g_memdup2(original, length) : g_malloc0(length);
}

static void outputs_own_seconds(Outputs *outputs, int length) {
        outputs->failed_on = seconds_new(outputs->failed_on, length);
        outputs->acknowledged = seconds_new(outputs->acknowledged, length);
        outputs->status_down = seconds_new(outputs->status_down, length);
        outputs->colour = seconds_new(outputs->colour, length);
        outputs->counts_as = seconds_new(outputs->counts_as, length);
}

static void outputs_done(Outputs *outputs) {
        g_free(outputs->failed_on);
        g_free(outputs->acknowledged);
        g_free(outputs->status_down);
        g_free(outputs->colour);
        g_free(outputs->counts_as);
        g_array_unref(outputs->ended);
        g_array_unref(outputs->periods);
}

Evidence *evidence_new(int length) {
        Evidence *evidence = g_new0(Evidence, 1);

        g_assert(length <= PLAY_MAX);

        evidence->length = length;
        evidence->forecasts = g_array_sized_new(FALSE, FALSE, sizeof(ShownForecast), 1);
        evidence->mails = mails_new();
        for (Watched what = 0; what < N_WATCHED; what++) {
                outputs_own_seconds(&evidence->of[what], length);
                evidence->of[what].ended = g_array_sized_new(FALSE, FALSE, sizeof(Duration), 1);
                evidence->of[what].periods = g_array_sized_new(FALSE, FALSE, sizeof(UnstableTime), 1);
        }
        return evidence;
}

Evidence *evidence_copy(const Evidence *evidence) {
        Evidence *copy = g_memdup2(evidence, sizeof *evidence);

        copy->report = g_strdup(evidence->report);
        copy->forecasts = g_array_copy(evidence->forecasts);
        copy->mails = mails_new();
        EACH (const Mail, mail, evidence->mails)
                evidence_add_mail(copy, mail->at, mail->level, mail->subject, mail->body);
        for (Watched what = 0; what < N_WATCHED; what++) {
                outputs_own_seconds(&copy->of[what], copy->length);
                copy->of[what].ended = g_array_copy(evidence->of[what].ended);
                copy->of[what].periods = g_array_copy(evidence->of[what].periods);
        }
        return copy;
}

void evidence_free(Evidence *evidence) {
        for (Watched what = 0; what < N_WATCHED; what++)
                outputs_done(&evidence->of[what]);
        g_array_unref(evidence->forecasts);
        g_array_unref(evidence->mails);
        g_free(evidence->report);
        g_free(evidence);
}

void evidence_add_mail(Evidence *evidence, int at, int level, const char *subject, const char *body) {
        const Mail mail = { at, level, g_strdup(subject), g_strdup(body) };
        unsigned place = evidence->mails->len;

        while (place > 0 && g_array_index(evidence->mails, Mail, place - 1).at > at)
                place--;
        g_array_insert_val(evidence->mails, place, mail);
}

/* ---- texts ---- */

/* compiled: a static variable of the caller. */
static GMatchInfo *search(GRegex **compiled, const char *pattern, const char *text) {
        GMatchInfo *match;

        if (!*compiled)
                *compiled = g_regex_new(pattern, G_REGEX_MULTILINE, 0, NULL);
        (void) g_regex_match(*compiled, text, 0, &match);
        return match;
}

static int number_in(const GMatchInfo *match, int group) {
        g_autofree char *digits = g_match_info_fetch(match, group);

        return (int) strtol(digits, NULL, 10);
}

static bool has_group(const GMatchInfo *match, int group) {
        g_autofree char *text = g_match_info_fetch(match, group);

        return text && *text;
}

/* The index of that group of the match among the names. n: it is none of them. */
static int name_in(const GMatchInfo *match, int group, const char *const *names, int n) {
        g_autofree char *name = g_match_info_fetch(match, group);
        int i = 0;

        while (i < n && !g_str_equal(names[i], name))
                i++;
        return i;
}

static void add_parts(Span *span, const char *text) {
        static GRegex *regex;
        g_autoptr(GMatchInfo) match = search(&regex, PART, text);

        for (; g_match_info_matches(match); (void) g_match_info_next(match, NULL)) {
                g_autofree char *unit = g_match_info_fetch(match, 2);

                span->unit = *unit == 's' ? 1 : *unit == 'm' ? 60 : *unit == 'h' ? 3600 : 86400;
                span->duration.down += number_in(match, 1) * span->unit;
        }
}

/* "has not reported within 8 min" names a limit, and not how long something has lasted. */
static bool is_limit(const char *text, const Span *span) {
        g_autofree char *before = g_strndup(text, span->from);

        return g_str_has_suffix(before, "within ");
}

GArray *text_spans(const char *text) {
        static GRegex *regex;
        g_autoptr(GMatchInfo) match = search(&regex,
                        "(?n)(?<before>at least |more than )?\\b(?<parts>" PART "( (and )?" PART ")*)"
                        "(?<after> or (more|longer))?",
                        text);
        GArray *spans = g_array_sized_new(FALSE, FALSE, sizeof(Span), 1);

        for (; g_match_info_matches(match); (void) g_match_info_next(match, NULL)) {
                g_autofree char *parts = g_match_info_fetch(match, 2);
                Span span = { .duration.is_bound = has_group(match, 1) || has_group(match, 3) };

                (void) g_match_info_fetch_pos(match, 2, &span.from, &span.to);
                add_parts(&span, parts);
                if (!is_limit(text, &span))
                        g_array_append_val(spans, span);
        }
        return spans;
}

bool text_votes(const char *text, int *ret_agreeing, int *ret_voters) {
        static GRegex *regex;
        g_autoptr(GMatchInfo) match = search(
                        &regex, "(?i)\\b(?:(\\d+) of (?:the )?|all )(\\d+) (?:\\w+ )?(?:nodes|hosts)", text);

        if (!g_match_info_matches(match))
                return false;
        *ret_voters = number_in(match, 2);
        *ret_agreeing = has_group(match, 1) ? number_in(match, 1) : *ret_voters;
        return true;
}

int text_incidents(const char *text) {
        static GRegex *regex;
        g_autoptr(GMatchInfo) match = search(&regex, "\\b(no|\\d+) (?:incident|outage)", text);

        return g_match_info_matches(match) ? number_in(match, 1) : -1;
}

double text_percentage(const char *text) {
        static GRegex *regex;
        g_autoptr(GMatchInfo) match = search(&regex, "\\d+\\.\\d+ ?%", text);
        g_autofree char *number = g_match_info_matches(match) ? g_match_info_fetch(match, 0) : NULL;

        return number ? g_ascii_strtod(number, NULL) : -1;
}

static bool text_says_unstable(const char *text) {
        static GRegex *regex;
        g_autoptr(GMatchInfo) match = search(&regex, "(?i)unstable", text);

        return g_match_info_matches(match);
}

static bool text_names_stable(const char *text) {
        static GRegex *regex;
        g_autoptr(GMatchInfo) match = search(&regex, "\\bSTABLE\\b", text);

        return g_match_info_matches(match);
}

/* ---- lines ---- */

static void line_done(void *line) {
        g_free(((Line *) line)->text);
}

/* Adds a line for the title that the match has found. text: consumed. */
static bool add_line(GArray *lines, Line line, const GMatchInfo *title, char *text) {
        line.verb = name_in(title, 1, verb_names, N_VERBS);
        line.what = name_in(title, 2, watched_names, N_WATCHED);
        line.text = text;
        line.says_unstable = line.verb == UNSTABLE || (line.verb == RECOVERED && text_says_unstable(text));
        line.promises_stable = line.verb == UNSTABLE || (line.verb != STABLE && text_names_stable(text));
        if (line.verb == N_VERBS || line.what == N_WATCHED) {
                g_free(text);
                return false;
        }
        g_array_append_val(lines, line);
        return true;
}

static bool names_watched(const GMatchInfo *title) {
        return name_in(title, 2, watched_names, N_WATCHED) < N_WATCHED;
}

/* The line of that title, and what it shares with others: the head of its paragraph, "these 2 checks: …",
 * and the paragraph "all 3 checks: …". */
static char *text_of_event(const char *body, const GMatchInfo *title) {
        static GRegex *regex;
        g_autoptr(GMatchInfo) shared = search(&regex,
                        "^(?:(these \\d+)|all \\d+) \\w+:.*(?:\\n(?!" TITLE "(?:$|:| \\())(?:.+))*", body);
        g_autofree char *own = g_match_info_fetch(title, 0);
        GString *text = g_string_new(own);
        int at, from, to;

        (void) g_match_info_fetch_pos(title, 0, &at, NULL);
        for (; g_match_info_matches(shared); (void) g_match_info_next(shared, NULL)) {
                bool is_its_head;

                (void) g_match_info_fetch_pos(shared, 0, &from, &to);
                is_its_head = from < at && !g_strstr_len(body + from, at - from, "\n\n");
                if (is_its_head || !has_group(shared, 1))
                        g_string_append_printf(text, "\n%.*s", to - from, body + from);
        }
        return g_strdelimit(g_string_free(text, /* free_segment= */ FALSE), "\n", '|');
}

/* A mail about several events has a line for each, which begins with a title. Otherwise the subject is the
 * title, and names nothing else. */
static bool read_mail(GArray *lines, const Mail *mail, unsigned index) {
        static GRegex *line_regex, *subject_regex;
        g_autoptr(GMatchInfo) match = search(&line_regex, "^" TITLE ".*", mail->body);
        g_autoptr(GMatchInfo) subject = search(&subject_regex, "^" TITLE "(?:$|:)", mail->subject);
        Line line = { mail->at, mail->level, index, .ended_at = PLAY_MAX };
        const unsigned before = lines->len;

        for (; g_match_info_matches(match); (void) g_match_info_next(match, NULL))
                if (names_watched(match) && !add_line(lines, line, match, text_of_event(mail->body, match)))
                        return false;
        if (lines->len > before + 1)
                return true;

        g_array_set_size(lines, before);
        line.is_whole_mail = true;
        return g_match_info_matches(subject) &&
               add_line(lines, line, subject, g_strdelimit(g_strdup(mail->body), "\n", '|'));
}

bool line_ends(const Line *end, const Line *news) {
        if (end->level != news->level || end < news || !verb_is_bad_news(news->verb))
                return false;
        if (news->verb == NO_QUORUM) /* one node says it for all */
                return end->verb == QUORUM;
        return end->what == news->what && (end->verb == UNWATCHED || end->verb == news->verb + 1);
}

GArray *mails_read(const Evidence *evidence, const Mail **ret_unread) {
        GArray *lines = g_array_sized_new(FALSE, FALSE, sizeof(Line), 16);
        unsigned index = 0;

        g_array_set_clear_func(lines, line_done);
        *ret_unread = NULL;
        EACH (const Mail, mail, evidence->mails)
                if (!read_mail(lines, mail, index++) && !*ret_unread)
                        *ret_unread = mail;
        EACH (Line, news, lines)
                EACH (const Line, end, lines)
                        if (line_ends(end, news))
                                news->ended_at = MIN(news->ended_at, end->at);
        return lines;
}

int line_stable_at(const GArray *lines, const Line *promise) {
        EACH (const Line, end, lines)
                if (end->level == promise->level && end->what == promise->what &&
                                end->mail >= promise->mail &&
                                (end->verb == STABLE || end->verb == UNWATCHED))
                        return end->at;
        return PLAY_MAX;
}

bool evidence_awaits_an_end(const Evidence *evidence) {
        const Mail *unread;
        g_autoptr(GArray) lines = mails_read(evidence, &unread);

        EACH (const Line, line, lines) {
                if (verb_is_bad_news(line->verb) && line->ended_at == PLAY_MAX)
                        return true;
                if (line->promises_stable && line_stable_at(lines, line) == PLAY_MAX)
                        return true;
        }
        return false;
}
