/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/event-list.h"

#include <assert.h>

#include "base/list.h"
#include "base/span.h"
#include "model/page-data.h"
#include "wording/time-text.h"

EventLine *event_line_free(EventLine *line) {
        if (!line)
                return NULL;

        g_free(line->summary);
        g_free(line->reason);
        g_free(line->bare);
        for (Remark remark = 0; remark < _REMARK_MAX; remark++)
                g_free(line->remarks[remark]);
        g_free(line->description);
        g_free(line);
        return NULL;
}

static char *with_remarks(const char *start, const EventLine *line, Markdown markdown) {
        g_autoptr(GString) text = g_string_new(start);
        unsigned n = 0;

        for (Remark remark = REMARK_NODE; remark < _REMARK_MAX; remark++)
                if (line->remarks[remark])
                        g_string_append_printf(text, "%s%s", n++ == 0 ? " (" : ", ", line->remarks[remark]);
        if (n > 0)
                g_string_append_c(text, ')');
        return markdown_quote(text->str, markdown);
}

char *event_line_text(const EventLine *line, Markdown markdown) {
        return with_remarks(line->summary, line, markdown);
}

/* ---- what lines share ---- */

/* When the check went down or came up. */
static usec_t time_of(const EventLine *line) {
        return line->item->changed ?: line->item->since;
}

/* The checks of one host are probed in turn, so their times differ by some seconds. */
static bool changed_together(const EventLine *a, const EventLine *b) {
        const NoticeEvent event = a->item->event;

        if (event != NOTICE_DOWN && event != NOTICE_REMINDER && event != NOTICE_RECOVERED)
                return false;
        return usec_distance(time_of(a), time_of(b)) <= PAGE_TOGETHER_SEC * USEC_PER_SEC;
}

static bool have_waited_alike(const NoticeItem *a, const NoticeItem *b) {
        return a->outages == b->outages && g_strcmp0(a->note, b->note) == 0 &&
               usec_distance(a->since, b->since) <= PAGE_TOGETHER_SEC * USEC_PER_SEC;
}

static bool say_the_same(const EventLine *a, const EventLine *b, Remark remark) {
        if (!a->remarks[remark] || !b->remarks[remark] || a->item->event != b->item->event)
                return false;
        if (g_str_equal(a->remarks[remark], b->remarks[remark]))
                return true;
        if (remark == REMARK_TIME)
                return changed_together(a, b) &&
                       outage_was_found_late(a->item) == outage_was_found_late(b->item);
        if (remark == REMARK_LATENESS)
                return changed_together(a, b) && have_waited_alike(a->item, b->item);
        return false;
}

/* The time is that of the first check. The duration is that of the last, so it is true of all. NULL: the
 * lines do not share the remark. */
static char *shared_remark(const GPtrArray *lines, Remark remark) {
        const EventLine *first = lines->pdata[0], *last = first;
        g_autofree char *spread = NULL;

        FOREACH (const EventLine, line, lines) {
                first = time_of(line) < time_of(first) ? line : first;
                last = time_of(line) > time_of(last) ? line : last;
        }
        FOREACH (const EventLine, line, lines)
                if (!say_the_same(first, line, remark))
                        return NULL;
        if (remark != REMARK_TIME || g_str_equal(first->remarks[remark], last->remarks[remark]))
                return g_strdup(last->remarks[remark]);

        spread = full_span_text(
                        (time_of(last) / USEC_PER_SEC - time_of(first) / USEC_PER_SEC) * USEC_PER_SEC);
        return g_strdup_printf("%s (all within %s)", first->remarks[remark], spread);
}

/* Takes the shared remarks out of the lines. Returns them, each after a line end. */
static char *take_shared(const GPtrArray *lines) {
        GString *text = g_string_new(NULL);

        for (Remark remark = 0; lines->len > 1 && remark < REMARK_NOTE; remark++) {
                g_autofree char *shared = shared_remark(lines, remark);

                if (!shared)
                        continue;
                g_string_append_printf(text, "\n%s", shared);
                FOREACH (EventLine, line, lines)
                        g_clear_pointer(&line->remarks[remark], g_free);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}

/* ---- groups ---- */

/* Of arrays of EventLine: those with the same event and reason. No line passes one with another event,
 * which may be about the same check. */
static GPtrArray *group_by_reason(const GPtrArray *lines) {
        g_autoptr(GHashTable) by_reason = g_hash_table_new(g_str_hash, g_str_equal);
        GPtrArray *groups = g_ptr_array_new_with_free_func((GDestroyNotify) g_ptr_array_unref);
        NoticeEvent event = _NOTICE_EVENT_MAX;

        FOREACH (EventLine, line, lines) {
                const char *reason = line->reason ?: "";
                GPtrArray *group;

                if (line->item->event != event)
                        g_hash_table_remove_all(by_reason);
                event = line->item->event;
                group = g_hash_table_lookup(by_reason, reason);
                if (!group) {
                        group = g_ptr_array_new();
                        g_ptr_array_add(groups, group);
                        (void) g_hash_table_insert(by_reason, (char *) reason, group);
                }
                g_ptr_array_add(group, line);
        }
        return groups;
}

/* NULL: the lines share nothing. reason may be NULL. */
static char *take_heading(const char *word, const GPtrArray *lines, const char *reason, Markdown markdown) {
        g_autofree char *shared = take_shared(lines), *heading = NULL;

        if (lines->len == 1 || (!reason && !*shared))
                return NULL;
        heading = g_strdup_printf(
                        "%s %u checks:%s%s%s", word, lines->len, reason ? " " : "", reason ?: "", shared);
        return markdown_quote(heading, markdown);
}

static void end_paragraph(GString *text) {
        if (text->len > 0 && !g_str_has_suffix(text->str, "\n\n"))
                g_string_append_c(text, '\n');
}

static void add_group(GString *text, const GPtrArray *group, Markdown markdown) {
        const char *reason = ((const EventLine *) group->pdata[0])->reason;
        g_autofree char *heading = take_heading("these", group, reason, markdown);

        if (heading) {
                end_paragraph(text);
                g_string_append_printf(text, "%s\n", heading);
        }
        FOREACH (const EventLine, line, group) {
                g_autofree char *own =
                                with_remarks(heading && reason ? line->bare : line->summary, line, markdown);

                g_string_append_printf(text, "%s%s\n", own, line->description ?: "");
        }
        if (heading)
                end_paragraph(text);
}

char *event_list_text(const GPtrArray *lines, Markdown markdown) {
        g_autoptr(GPtrArray) groups = group_by_reason(lines);
        g_autofree char *of_all = NULL;
        GString *text = g_string_new(NULL);

        assert(lines->len > 0);

        if (groups->len > 1)
                of_all = take_heading("all", lines, /* reason= */ NULL, markdown);
        FOREACH (const GPtrArray, group, groups)
                add_group(text, group, markdown);
        if (of_all) {
                end_paragraph(text);
                g_string_append(text, of_all);
        }
        while (g_str_has_suffix(text->str, "\n"))
                g_string_truncate(text, text->len - 1);
        return g_string_free(text, /* free_segment= */ FALSE);
}
