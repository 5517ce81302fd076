/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "tui/layout.h"

#include <assert.h>
#include <string.h>
#include <time.h>

#include "display/cells.h"
#include "display/text.h"
#include "display/words.h"
#include "problems/headline.h"
#include "tui/help.h"

/* Smaller terminals show only the header and the rows. */
#define FRAMED_LEAST_HEIGHT 8
#define FRAMED_LEAST_WIDTH 24
#define HEIGHT_PER_PROBLEM 8 /* 24 lines show three */

static const char *const tab_titles[_TAB_MAX] = { "Nodes", "Checks", "Alerts" };

/* ---- lifecycle ---- */

void layout_init(Layout *layout) {
        assert(layout);

        *layout = (Layout){ .tab = TAB_CHECKS, .overview = overview_new() };
        for (size_t i = 0; i < _TAB_MAX; i++)
                layout->lists[i] = list_new(tab_models[i]);
}

void layout_done(Layout *layout) {
        assert(layout);

        for (size_t i = 0; i < _TAB_MAX; i++)
                layout->lists[i] = list_free(layout->lists[i]);
        layout->overview = overview_free(layout->overview);
        g_clear_pointer(&layout->event, g_free);
        g_clear_pointer(&layout->status, g_free);
        if (layout->typing)
                g_string_free(layout->typing, /* free_segment= */ TRUE);
        layout->typing = NULL;
}

/* ---- updates ---- */

void layout_count(Layout *layout, const GPtrArray *peers, const GPtrArray *checks, const GPtrArray *alerts) {
        const NodeInfo unknown = {}, *node = layout->node ?: &unknown;

        (void) overview_free(layout->overview);
        layout->overview =
                        overview_of(&(ClusterReading){ layout->now_realtime, node, peers, alerts, checks });
        layout->totals[TAB_PEERS] = peers->len;
        layout->totals[TAB_CHECKS] = layout->overview->n_checks;
        layout->totals[TAB_ALERTS] = alerts->len;
        layout->n_pending = 0;
        FOREACH (const AlertInfo, alert, alerts)
                layout->n_pending += alert->pending;
}

void layout_set_event(Layout *layout, bool is_good, const char *text, usec_t when) {
        time_t seconds = (time_t) (when / USEC_PER_SEC);
        char clock[16] = "";
        struct tm tm;

        assert(layout);

        if (localtime_r(&seconds, &tm))
                (void) strftime(clock, sizeof(clock), "%H:%M:%S", &tm);
        g_free(layout->event);
        layout->event = g_strdup_printf("%s %s", clock, text);
        layout->event_is_good = is_good;
}

/* ---- the filter ---- */

void layout_begin_filter(Layout *layout) {
        assert(layout);

        if (!layout->typing)
                layout->typing = g_string_new(list_filter(layout->lists[layout->tab]));
}

static void end_filter(Layout *layout) {
        g_string_free(layout->typing, /* free_segment= */ TRUE);
        layout->typing = NULL;
}

static void type_character(GString *typing, gunichar c) {
        if (typing->len + 6 <= LIST_FILTER_MAX_BYTES)
                g_string_append_unichar(typing, c);
}

static void untype_character(GString *typing) {
        const char *last = g_utf8_find_prev_char(typing->str, typing->str + typing->len);

        if (last)
                g_string_truncate(typing, (gsize) (last - typing->str));
}

bool layout_filter_key(Layout *layout, const Key *key) {
        List *list;

        assert(layout);
        assert(key);

        if (!layout->typing)
                return false;

        list = layout->lists[layout->tab];
        switch (key->kind) {
        case TYPED_CHARACTER:
                type_character(layout->typing, key->character);
                break;
        case TYPED_BACKSPACE:
                untype_character(layout->typing);
                break;
        case TYPED_CONTROL:
                if (key->character == 'u')
                        g_string_truncate(layout->typing, 0);
                break;
        case TYPED_ENTER:
                end_filter(layout);
                return true;
        case TYPED_ESCAPE:
                end_filter(layout);
                list_set_filter(list, NULL);
                return true;
        case TYPED_TAB:
        case TYPED_BACKTAB:
                end_filter(layout);
                return false;
        default:
                (void) list_key(list, key);
                return true;
        }
        list_set_filter(list, layout->typing->str);
        return true;
}

/* ---- the header ---- */

typedef struct Segment {
        char *text;
        Style style;
        unsigned drop_order; /* if space is short, 1 is dropped first; 0: never */
} Segment;

#define SEGMENTS_MAX 8
#define SEGMENT_GAP 2
#define NAME_CHARS 20 /* of a node */

G_GNUC_PRINTF(5, 6)
static void add(Segment *segments, size_t *n, Style style, unsigned drop_order, const char *format, ...) {
        va_list ap;

        assert(*n < SEGMENTS_MAX);

        va_start(ap, format);
        segments[*n] = (Segment){ g_strdup_vprintf(format, ap), style, drop_order };
        va_end(ap);
        (*n)++;
}

static bool has_text(const char *text) {
        return text && *text;
}

static void add_master(const NodeInfo *node, Segment *segments, size_t *n) {
        if (!has_text(node->master)) {
                add(segments, n, STYLE_BAD, 0, "no master");
                return;
        }
        add(segments, n, STYLE_BAR, 0, "master %.*s", NAME_CHARS, node->master_name);
        if (g_strcmp0(node->master, node->node_id) == 0)
                add(segments, n, STYLE_BAR, 4, "(this node)");
        else if (has_text(node->master_via))
                add(segments, n, STYLE_BAR, 4, "(via %.*s)", NAME_CHARS, node->master_via_name);
        else
                add(segments, n, STYLE_BAR, 4, "(follower)");
}

static size_t make_segments(const Layout *layout, Segment *segments) {
        const NodeInfo *node = layout->node;
        size_t n = 0;

        add(segments, &n, STYLE_BAR, 1, "quptime");
        if (!node)
                return n;
        if (has_text(node->node_id))
                add(segments, &n, STYLE_BAR, 6, "node %.*s", NAME_CHARS, node->name);
        if (!node->initialized)
                return n;
        add_master(node, segments, &n);
        add(segments, &n, node->quorum ? STYLE_GOOD : STYLE_BAD, 0, "%s",
                        node->quorum ? "● quorum" : "○ NO QUORUM");
        add(segments, &n, STYLE_BAR, 5, "(%" G_GUINT64_FORMAT " live, need %" G_GUINT64_FORMAT ")",
                        node->quorum_live, node->quorum_need);
        add(segments, &n, STYLE_BAR, 3, "term %" G_GUINT64_FORMAT, node->term);
        add(segments, &n, STYLE_BAR, 2, "ver %" G_GUINT64_FORMAT, node->config_version);
        return n;
}

static unsigned segments_width(const Segment *segments, size_t n) {
        unsigned width = 0;

        for (size_t i = 0; i < n; i++)
                if (segments[i].text)
                        width += canvas_text_width(segments[i].text) + SEGMENT_GAP;
        return width > 0 ? width - SEGMENT_GAP : 0;
}

static void drop_segments(Segment *segments, size_t n, unsigned width) {
        for (unsigned turn = 1; turn <= SEGMENTS_MAX && segments_width(segments, n) > width; turn++)
                for (size_t i = 0; i < n; i++)
                        if (segments[i].drop_order == turn)
                                g_clear_pointer(&segments[i].text, g_free);
}

static void draw_segments(const Layout *layout, Canvas *canvas, int x, unsigned width) {
        Segment segments[SEGMENTS_MAX] = {};
        const size_t n = make_segments(layout, segments);
        const int end = x + (int) width;

        drop_segments(segments, n, width);
        for (size_t i = 0; i < n; i++) {
                if (segments[i].text && x < end) {
                        unsigned needed = MIN(canvas_text_width(segments[i].text), (unsigned) (end - x));

                        (void) canvas_text(canvas, 0, x, needed, segments[i].style, segments[i].text);
                        x += (int) needed;
                        canvas_fill(canvas, 0, x, MIN(SEGMENT_GAP, (unsigned) (end - x)), 1, STYLE_PLAIN);
                        x += SEGMENT_GAP;
                }
                g_free(segments[i].text);
        }
}

/* ---- tabs ---- */

static char *count_text(uint64_t n, const char *word) {
        return n > 0 ? g_strdup_printf("%" G_GUINT64_FORMAT " %s", n, word) : NULL;
}

static char *trouble_of(const Layout *layout, Tab tab) {
        const Overview *overview = layout->overview;

        if (tab == TAB_PEERS)
                return count_text(overview_count(overview, PROBLEM_NODE_OFFLINE, SEVERITY_INFO), "offline");
        if (tab == TAB_ALERTS)
                return count_text(overview_count(overview, PROBLEM_ALERT_FAILING, SEVERITY_INFO), "failing")
                                       ?: count_text(layout->n_pending, "pending");
        return count_text(overview->groups[GROUP_DOWN], "down")
                ?: count_text(overview->groups[GROUP_STALE] + overview->groups[GROUP_WAITING], "unknown")
                ?: count_text(overview->groups[GROUP_UNSTABLE], "unstable");
}

/* Variants of a tab title, longest first. Totals are dropped before problems. */
typedef struct TabLook {
        bool brackets, totals, troubles;
} TabLook;

static const TabLook tab_looks[] = {
        { true, true, true },
        { false, true, true },
        { false, false, true },
        { false, true, false },
        { false, false, false },
};

/* "[2] Checks (3", ", 1 down", ")" */
typedef struct TabText {
        char *beginning, *trouble;
        const char *end;
} TabText;

static void tab_text_init(TabText *text, const Layout *layout, Tab tab, const TabLook *look) {
        g_autofree char *total = look->totals ? g_strdup_printf("%zu", layout->totals[tab]) : NULL;
        g_autofree char *trouble = look->troubles ? trouble_of(layout, tab) : NULL;
        const bool opens = total || trouble;

        text->beginning = g_strdup_printf(look->brackets ? " [%d] %s%s%s" : " %d %s%s%s", (int) tab + 1,
                        tab_titles[tab], opens ? " (" : "", total ?: "");
        text->trouble = g_strconcat(total && trouble ? ", " : "", trouble, NULL);
        text->end = opens ? ") " : " ";
}

static void tab_text_done(TabText *text) {
        g_free(text->beginning);
        g_free(text->trouble);
}

static unsigned tabs_width(const Layout *layout, const TabLook *look) {
        unsigned width = 0;

        for (Tab tab = 0; tab < _TAB_MAX; tab++) {
                _cleanup_(tab_text_done) TabText text;

                tab_text_init(&text, layout, tab, look);
                width += canvas_text_width(text.beginning) + canvas_text_width(text.trouble) +
                         canvas_text_width(text.end);
        }
        return width;
}

static int draw_part(Canvas *canvas, int x, Style style, const char *text) {
        return x + (int) canvas_text(canvas, 0, x, canvas_text_width(text), style, text);
}

static int draw_tab(const Layout *layout, Canvas *canvas, int x, Tab tab, const TabLook *look) {
        const Style bit = tab == layout->tab ? STYLE_SELECTED : 0;
        const Style alarm = tab == TAB_CHECKS && layout->overview->groups[GROUP_DOWN] == 0 ? STYLE_BAR
                                                                                           : STYLE_BAD;
        g_autofree char *trouble = trouble_of(layout, tab);
        _cleanup_(tab_text_done) TabText text;

        tab_text_init(&text, layout, tab, look);
        /* If the problem does not fit, highlight the title. */
        x = draw_part(canvas, x, (trouble && !look->troubles ? alarm : STYLE_BAR) | bit, text.beginning);
        x = draw_part(canvas, x, alarm | bit, text.trouble);
        return draw_part(canvas, x, STYLE_BAR | bit, text.end);
}

static void draw_tabs(const Layout *layout, Canvas *canvas) {
        const TabLook *look = tab_looks;
        int x = 0;

        while (look < tab_looks + G_N_ELEMENTS(tab_looks) - 1 &&
                        tabs_width(layout, look) > canvas_width(canvas))
                look++;
        for (Tab tab = 0; tab < _TAB_MAX; tab++)
                x = draw_tab(layout, canvas, x, tab, look);
}

/* ---- problems ---- */

static Style style_of_color(Color color) {
        if (color == COLOR_BAD)
                return STYLE_BAD;
        return color == COLOR_GOOD ? STYLE_GOOD : STYLE_NOTICE;
}

static char *summary_text(const Layout *layout, Style *ret_style) {
        const Overview *overview = layout->overview;
        g_autofree char *age = NULL, *rest = NULL;

        *ret_style = STYLE_ALARM;
        if (layout->problem && layout->read_at == 0)
                return g_strdup(layout->problem);
        if (layout->problem) {
                age = text_age(usec_sub(layout->now_realtime, layout->read_at));
                return g_strdup_printf("Last updated %s ago. %s", age, layout->problem);
        }
        if (layout->read_at == 0 || !overview->headline || !layout->node || !layout->node->initialized)
                return NULL;
        *ret_style = style_of_color(overview_color(overview));
        rest = overview_after_headline(overview);
        return g_strconcat(overview->title, ".", rest, NULL);
}

/* Draws upwards from the line before `end`. Returns the first line that it has used. */
static unsigned draw_problems(const Layout *layout, Canvas *canvas, unsigned end) {
        const unsigned width = canvas_width(canvas) - 4;
        unsigned n_more;
        g_autoptr(GPtrArray) problems =
                        overview_beside_rows(layout->overview, /* max_per_kind= */ 2, &n_more);
        const unsigned room = canvas_height(canvas) / HEIGHT_PER_PROBLEM, n_shown = MIN(problems->len, room);

        if (layout->problem) /* they are out of date */
                return end;
        if (layout->tab == TAB_CHECKS && layout->history_problem)
                (void) canvas_text(canvas, (int) --end, 2, width, STYLE_NOTICE, layout->history_problem);
        n_more += problems->len - n_shown;
        if (n_more > 0 && room > 1) { /* a tiny terminal needs the line for a row */
                g_autofree char *text = g_strdup_printf("And %u more -> run \"quctl status\"", n_more);

                (void) canvas_text(canvas, (int) --end, 2, width, STYLE_NOTICE, text);
        }
        for (unsigned i = n_shown; i-- > 0;) {
                const Problem *problem = problems->pdata[i];
                g_autofree char *advice = problem_advice_text(problem);
                g_autofree char *text = g_strjoin(" -> ", problem->fact, advice, NULL);

                (void) canvas_text(canvas, (int) --end, 2, width,
                                style_of_color(severity_color(problem->severity)), text);
        }
        return end;
}

static void draw_line(Canvas *canvas, int y, const char *left, const char *right) {
        const int width = (int) canvas_width(canvas);

        for (int x = 1; x < width - 1; x++)
                (void) canvas_text(canvas, y, x, 1, STYLE_FRAME, "─");
        (void) canvas_text(canvas, y, 0, 1, STYLE_FRAME, left);
        (void) canvas_text(canvas, y, width - 1, 1, STYLE_FRAME, right);
}

/* a text on a line, with a blank on both sides */
static void draw_on_line(Canvas *canvas, int y, int x, unsigned width, Style style, const char *text) {
        const unsigned needed = MIN(canvas_text_width(text), width > 2 ? width - 2 : 0);

        canvas_fill(canvas, y, x, needed + 2, 1, style == STYLE_ALARM ? STYLE_ALARM : STYLE_PLAIN);
        (void) canvas_text(canvas, y, x + 1, needed, style, text);
}

/* ---- rows ---- */

/* The placeholder for an empty list, or NULL. */
static const char *no_rows_text(const Layout *layout, const List *list) {
        static const char *const texts[_TAB_MAX] = {
                [TAB_PEERS] = "No nodes yet.",
                [TAB_CHECKS] = "No checks yet. Press \"a\" to add one.",
                [TAB_ALERTS] = "No alerts yet. Press \"a\" to add one.",
        };

        if (list_n_shown(list) > 0)
                return NULL;
        if (list_n_rows(list) > 0)
                return "No row matches the filter. Esc clears it.";
        return layout->read_at > 0 && !layout->problem ? texts[layout->tab] : NULL;
}

static void draw_rows(Layout *layout, Canvas *canvas, int y, int x, unsigned width, unsigned height) {
        _cleanup_(canvas_freep) Canvas *part = canvas_new_view(canvas, y, x, width, height);
        List *list = layout->lists[layout->tab];
        const char *text = no_rows_text(layout, list);

        list_draw(list, part, layout->now_realtime);
        if (text)
                (void) canvas_text(part, 2, 0, width, STYLE_DIM, text);
}

/* The filter and scroll position, or NULL if all rows are visible. Caller frees. */
static char *where_text(const List *list) {
        const char *filter = list_filter(list);
        const size_t shown = list_n_shown(list);
        g_autofree char *range = NULL;
        size_t first, last;

        if (list_where(list, &first, &last) && (first > 1 || last < shown))
                range = g_strdup_printf("%zu-%zu of ", first, last);
        if (*filter)
                return g_strdup_printf("/%s: %s%zu of %zu", filter, range ?: "", shown, list_n_rows(list));
        return range ? g_strdup_printf("%s%zu", range, shown) : NULL;
}

static void draw_bottom(const Layout *layout, Canvas *canvas, int y) {
        const List *list = layout->lists[layout->tab];
        g_autofree char *where = where_text(list);
        int room = (int) canvas_width(canvas) - 4;

        draw_line(canvas, y, "└", "┘");
        if (where && room > 4) {
                int needed = MIN((int) canvas_text_width(where) + 2, room);

                draw_on_line(canvas, y, 2 + room - needed, (unsigned) needed,
                                *list_filter(list) ? STYLE_NOTICE : STYLE_FRAME, where);
                room -= needed + 1;
        }
        if (layout->event && room > 4)
                draw_on_line(canvas, y, 2, (unsigned) room, layout->event_is_good ? STYLE_GOOD : STYLE_BAD,
                                layout->event);
}

static void draw_footer(const Layout *layout, Canvas *canvas, int y, Dialogs *dialogs) {
        const unsigned width = canvas_width(canvas);
        const char *footer = dialogs_footer(dialogs);

        if (layout->typing) {
                int x = (int) canvas_printf(
                                canvas, y, 0, width, STYLE_PLAIN, "filter: %s", layout->typing->str);

                canvas_cursor(canvas, y, MIN(x, (int) width - 1));
        } else if (layout->status)
                (void) canvas_text(canvas, y, 0, width, layout->status_is_good ? STYLE_GOOD : STYLE_BAD,
                                layout->status);
        else if (footer)
                (void) canvas_text(canvas, y, 0, width, STYLE_PLAIN, footer);
        else
                help_draw_footer(canvas, y, layout->tab);
}

/* ---- the whole screen ---- */

static void draw_dialogs(Canvas *canvas, Dialogs *dialogs, int y, unsigned height) {
        _cleanup_(canvas_freep) Canvas *part = NULL;

        if (!dialogs_are_open(dialogs))
                return;
        part = canvas_new_view(canvas, y, 0, canvas_width(canvas), height);
        dialogs_draw(dialogs, part);
}

static void draw_framed(Layout *layout, Canvas *canvas, Dialogs *dialogs) {
        const unsigned width = canvas_width(canvas), height = canvas_height(canvas);
        _cleanup_(canvas_freep) Canvas *inner = NULL;
        unsigned end = height - 2; /* of the rows */
        g_autofree char *problem = NULL;
        Style style;

        draw_line(canvas, 0, "┌", "┐");
        canvas_fill(canvas, 0, 2, 1, 1, STYLE_PLAIN);
        draw_segments(layout, canvas, 3, width - 6);
        for (int y = 1; y < (int) height - 2; y++) {
                (void) canvas_text(canvas, y, 0, 1, STYLE_FRAME, "│");
                (void) canvas_text(canvas, y, (int) width - 1, 1, STYLE_FRAME, "│");
        }
        inner = canvas_new_view(canvas, 1, 1, width - 2, 1);
        draw_tabs(layout, inner);
        draw_line(canvas, 2, "├", "┤");
        problem = summary_text(layout, &style);
        if (problem)
                draw_on_line(canvas, 2, 2, width - 4, style, problem);
        end = draw_problems(layout, canvas, end);
        draw_rows(layout, canvas, 3, 2, width - 4, end - 3);
        draw_bottom(layout, canvas, (int) height - 2);
        draw_dialogs(canvas, dialogs, 1, height - 2);
        draw_footer(layout, canvas, (int) height - 1, dialogs);
}

static void draw_bare(Layout *layout, Canvas *canvas, Dialogs *dialogs) {
        const unsigned width = canvas_width(canvas), height = canvas_height(canvas);
        g_autofree char *problem = NULL;
        unsigned used = 1;
        Style style;

        draw_segments(layout, canvas, 0, width);
        problem = summary_text(layout, &style);
        if (problem && style == STYLE_ALARM && used < height)
                (void) canvas_text(canvas, (int) used++, 0, width, style, problem);
        if (used < height)
                draw_rows(layout, canvas, (int) used, 0, width, height - used);
        draw_dialogs(canvas, dialogs, 0, height);
        if ((layout->typing || layout->status) && height > 1)
                draw_footer(layout, canvas, (int) height - 1, dialogs);
}

void layout_draw(Layout *layout, Canvas *canvas, Dialogs *dialogs) {
        assert(layout);
        assert(canvas);
        assert(dialogs);

        canvas_clear(canvas);
        if (canvas_height(canvas) >= FRAMED_LEAST_HEIGHT && canvas_width(canvas) >= FRAMED_LEAST_WIDTH)
                draw_framed(layout, canvas, dialogs);
        else
                draw_bare(layout, canvas, dialogs);
}
