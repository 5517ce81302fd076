/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The badges: the state and the availability of each service, and the state of the whole page. */

#include "page/formats.h"
#include "page/page.h"

#define LABEL_MAX_CHARS 40
#define PADDING 7

#define GREY "#596373"
#define GREEN "#086f61"
#define AMBER "#855a00"
#define RED "#b53607"

static const char *const colors[] = {
        [SERVICE_UNKNOWN] = GREY,
        [SERVICE_UP] = GREEN,
        [SERVICE_DOWN] = RED,
        [SERVICE_MAINTENANCE] = "#3450c4",
        [SERVICE_PAUSED] = GREY,
        [SERVICE_WAITING] = GREY,
        [SERVICE_DEGRADED] = AMBER,
        [SERVICE_DISRUPTED] = RED,
};

/* The reader's font is not known. textLength fits the text to this estimate. */
static unsigned width_of(const char *text) {
        unsigned tenths = 0;

        for (const char *p = text; *p; p = g_utf8_next_char(p)) {
                const gunichar c = g_utf8_get_char(p);

                if (g_unichar_iswide(c))
                        tenths += 115;
                else if (g_unichar_isupper(c))
                        tenths += 78;
                else if (!g_unichar_iszerowidth(c))
                        tenths += 64;
        }
        return tenths / 10 + 1;
}

static const char *shortened(View *view, const char *label) {
        g_autofree char *valid = g_utf8_make_valid(label ?: "", -1);

        if (g_utf8_strlen(valid, -1) <= LABEL_MAX_CHARS)
                return view_text(view, "%s", valid);
        *g_utf8_offset_to_pointer(valid, LABEL_MAX_CHARS - 1) = '\0';
        return view_text(view, "%s…", valid);
}

static void put_half(Writer *out, unsigned x, const char *text, const char *color) {
        const unsigned width = width_of(text);

        emit(out, "<rect x=\"%u\" width=\"%u\" height=\"20\" fill=\"%s\"/>", x, width + 2 * PADDING, color);
        emit(out, "<text x=\"%u\" y=\"14\" textLength=\"%u\" lengthAdjust=\"spacingAndGlyphs\">%s</text>",
                        x + PADDING, width, text);
}

/* label: the name, which may be shortened */
static void put_badge(Writer *out, View *view, const char *name, const char *label, const char *words,
                const char *color) {
        const unsigned left = width_of(label) + 2 * PADDING, width = left + width_of(words) + 2 * PADDING;

        emit(out,
                        PAGE_BADGE_START " width=\"%u\" height=\"20\" role=\"img\">"
                                         "<title>%s</title>",
                        width, view_join(view, "colon", name, words));
        emit(out,
                        "<clipPath id=\"c\"><rect width=\"%u\" height=\"20\" rx=\"4\"/></clipPath>"
                        "<g clip-path=\"url(#c)\" fill=\"#fff\" font-family=\"Verdana,sans-serif\" "
                        "font-size=\"11\">",
                        width);
        put_half(out, 0, label, "#29313d");
        put_half(out, left, words, color);
        emit(out, "</g></svg>\n");
}

void badge_write(Writer *out, View *view, const PageService *service) {
        const ServiceState state = view_state(view, service);

        put_badge(out, view, service->label, shortened(view, service->label), view_state_words(view, state),
                        colors[state]);
}

static bool reaches(uint64_t part, uint64_t rest, unsigned percent) {
        return part * (100 - percent) >= rest * percent;
}

/* A badge has no date and no footnote. So it gives no figure from an old copy, and names a poor coverage. */
void availability_badge_write(Writer *out, View *view, const PageService *service) {
        const char *words = view_availability(view, service), *color = GREY;

        if (view->data->unknown_since > 0)
                words = SAY(view, "badge-unknown");
        else if (!words)
                words = SAY(view, "no-data");
        else if (!reaches(service->up + service->down, service->blind, 99))
                words = view_text(view, "%s (%s)", words,
                                SAY(view, "share-observed", "percent", view_coverage(view, service)));
        else if (reaches(service->up, service->down, 99))
                color = GREEN;
        else
                color = reaches(service->up, service->down, 95) ? AMBER : RED;
        put_badge(out, view, SAY(view, "badge-availability", "name", service->label),
                        SAY(view, "badge-availability", "name", shortened(view, service->label)), words,
                        color);
}

/* "Down" and "Not observed" are only said of all services. */
void page_badge_write(Writer *out, View *view) {
        const ServiceState state = view_overall_state(view);
        const bool is_of_all = view->counts[state] + view->counts[SERVICE_PAUSED] == view_n_judged(view);
        const char *words = view_state_words(view, state);

        if (state == SERVICE_PAUSED && view->counts[SERVICE_PAUSED] == 0)
                words = view_state_words(view, SERVICE_WAITING);
        else if (state == SERVICE_DOWN && (!is_of_all || view->counts[SERVICE_DOWN] == 0))
                words = view_state_words(view, SERVICE_DISRUPTED);
        else if (state == SERVICE_UNKNOWN && !is_of_all && view->data->unknown_since == 0)
                words = SAY(view, "badge-partly");
        put_badge(out, view, view_title(view), shortened(view, view_title(view)), words, colors[state]);
}
