/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* The list of services in index.html: a bar for each day, the figures, and the plot of response times. */

#include "base/text.h"
#include "base/zone.h"
#include "page/formats.h"
#include "page/page.h"

#define HOUR_WIDTH 10 /* in the units of the plot */
#define PLOT_WIDTH (PAGE_HOURS * HOUR_WIDTH)
#define PLOT_HEIGHT 100
#define OUTAGE_MIN_WIDTH 2U

/* ---- bars ---- */

/* The classes of style.css. Only a day with time up is green. */
char *html_bar_class(const PageDays *days) {
        const char *base = "n";

        if (days->down >= (uint64_t) SECONDS_PER_HOUR || (days->down > 0 && !days->up))
                base = "d";
        else if (days->up)
                base = days->blind > 0 ? "p" : "u";
        else if (days->blind > 0)
                base = "b";
        else if (days->maintenance > 0)
                base = "w";
        return g_strdup_printf("%s%s%s", base, days->down > 0 && *base != 'd' ? " s" : "",
                        days->maintenance > 0 ? " m" : "");
}

static const char *class_of(View *view, const PageDays *days) {
        g_autofree char *class = html_bar_class(days);

        return view_text(view, "%s", class);
}

static void append_part(GString *text, View *view, const char *name, uint64_t seconds) {
        if (seconds > 0)
                g_string_append_printf(text, "%s%s %s", text->len > 0 ? ", " : "", name,
                                view_duration(view, seconds));
}

static void put_bars(Writer *out, View *view, const PageService *service) {
        unsigned bar = 0;

        emit(out, "<span class=\"bars\" aria-hidden=\"true\">");
        FOREACH (const PageDays, days, service->days) {
                g_autoptr(GString) title = g_string_new(NULL);
                const char *class = class_of(view, days);

                append_part(title, view, "down", days->down);
                append_part(title, view, "maintenance", days->maintenance);
                append_part(title, view, "not observed", days->blind);
                for (uint64_t i = 0; i < days->count && bar < PAGE_DAYS; i++, bar++)
                        if (title->len > 0)
                                emit(out, "<i class=\"%s\" title=\"%s: %s\"></i>", class,
                                                view_bar_date(view, bar), title->str);
                        else if (days->up)
                                emit(out, "<i></i>");
                        else
                                emit(out, "<i class=\"n\"></i>");
        }
        for (; bar < PAGE_DAYS; bar++)
                emit(out, "<i class=\"n\"></i>");
        emit(out, "</span>");
}

/* ---- response times ---- */

typedef struct Plot {
        usec_t from;
        usec_t until;
        usec_t averages[PAGE_HOURS]; /* 0: none */
        usec_t least;
        usec_t most;
        usec_t mean; /* of the averages */
        usec_t top;  /* of the scale */
} Plot;

static Plot plot_of(const View *view, const PageService *service) {
        Plot plot = {
                .from = usec_sub(view->data->at / USEC_PER_HOUR, PAGE_HOURS - 1) * USEC_PER_HOUR,
                .until = view->data->at,
                .least = USEC_INFINITY,
        };
        usec_t sum = 0, step = 1;
        unsigned n = 0;

        FOREACH (const PageHour, hour, service->hours) {
                const usec_t i = (hour->at - plot.from) / USEC_PER_HOUR;

                if (hour->at < plot.from || i >= PAGE_HOURS)
                        continue;
                plot.averages[i] = CLAMP(hour->average, 1, USEC_PER_DAY);
                plot.least = MIN(plot.least, plot.averages[i]);
                plot.most = MAX(plot.most, plot.averages[i]);
                sum += plot.averages[i];
                n++;
        }
        plot.mean = n > 0 ? sum / n : 0;
        /* a little above the maximum, with two significant digits */
        plot.top = plot.most + plot.most / 10;
        while (plot.top / step >= 100)
                step *= 10;
        plot.top = (plot.top / step + 1) * step;
        return plot;
}

static const char *milliseconds(View *view, usec_t usec) {
        const unsigned hundredths = (unsigned) MIN(usec / 10, G_MAXUINT);

        if (hundredths >= 1000)
                return view_text(view, "%u ms", hundredths / 100);
        if (hundredths >= 100)
                return view_text(view, "%u.%u ms", hundredths / 100, hundredths / 10 % 10);
        return view_text(view, "0.%02u ms", hundredths);
}

static unsigned y_of(const Plot *plot, unsigned hour) {
        return PLOT_HEIGHT - (unsigned) (plot->averages[hour] * PLOT_HEIGHT / plot->top);
}

/* The hours from `first` to before `end`. The line spans their whole width, so one hour is visible too. */
static void put_line(Writer *out, const Plot *plot, unsigned first, unsigned end) {
        emit(out, "M%u %u", first * HOUR_WIDTH, y_of(plot, first));
        for (unsigned i = first; i < end; i++)
                emit(out, " %u %u", i * HOUR_WIDTH + HOUR_WIDTH / 2, y_of(plot, i));
        emit(out, "H%u", end * HOUR_WIDTH);
}

/* An hour without a measurement interrupts the line. */
static void put_curve(Writer *out, const Plot *plot) {
        for (unsigned first = 0, end = 0; first < PAGE_HOURS; first = ++end) {
                while (end < PAGE_HOURS && plot->averages[end] > 0)
                        end++;
                if (end == first)
                        continue;
                emit(out, "<path class=\"a\" d=\"");
                put_line(out, plot, first, end);
                emit(out, "V%uH%u\"/><path d=\"", PLOT_HEIGHT, first * HOUR_WIDTH);
                put_line(out, plot, first, end);
                emit(out, "\" vector-effect=\"non-scaling-stroke\"/>");
        }
}

/* The running hour is as wide as the others, so the right edge is the present. */
static unsigned x_of(const Plot *plot, usec_t instant) {
        const usec_t last = plot->from + (PAGE_HOURS - 1) * USEC_PER_HOUR;

        if (instant >= plot->until)
                return PLOT_WIDTH;
        if (instant > last)
                return PLOT_WIDTH - HOUR_WIDTH +
                       (unsigned) ((instant - last) * HOUR_WIDTH / (plot->until - last));
        return (unsigned) (usec_sub(instant, plot->from) / (USEC_PER_HOUR / HOUR_WIDTH));
}

static void put_outages(Writer *out, const View *view, const Plot *plot, const PageService *service) {
        FOREACH (const PageIncident, incident, view->data->incidents)
                FOREACH (const PageOutage, outage, incident->outages) {
                        const usec_t until = outage->until ?: view->data->unknown_since ?: view->data->at;
                        const unsigned x = MIN(x_of(plot, outage->since), PLOT_WIDTH - OUTAGE_MIN_WIDTH);

                        if (until >= MAX(plot->from, outage->since) &&
                                        g_strcmp0(outage->service, service->id) == 0)
                                emit(out, "<rect x=\"%u\" width=\"%u\" height=\"%u\"/>", x,
                                                MAX(x_of(plot, until) - x, OUTAGE_MIN_WIDTH), PLOT_HEIGHT);
                }
}

static void put_plot(Writer *out, View *view, const PageService *service) {
        const Plot plot = plot_of(view, service);

        if (plot.most == 0)
                return;
        emit(out, "<figure><figcaption><b>Response time</b><span>average %s</span></figcaption>",
                        milliseconds(view, plot.mean));
        emit(out,
                        "<div class=\"plot\"><span>%s</span><svg viewBox=\"0 0 %u %u\" "
                        "preserveAspectRatio=\"none\" role=\"img\" "
                        "aria-label=\"Hourly averages between %s and %s\">",
                        milliseconds(view, plot.top), PLOT_WIDTH, PLOT_HEIGHT,
                        milliseconds(view, plot.least), milliseconds(view, plot.most));
        put_curve(out, &plot);
        put_outages(out, view, &plot, service);
        emit(out, "</svg></div><p class=\"x\">");
        for (unsigned hour = 0; hour <= PAGE_HOURS; hour += PAGE_HOURS / 2)
                emit(out, "<span>%s</span>",
                                view_time(view, MIN(usec_add(plot.from, hour * USEC_PER_HOUR), plot.until),
                                                FORM_DAY | FORM_CLOCK));
        emit(out, "</p></figure>");
}

/* ---- rows ---- */

static void put_figure(Writer *out, View *view, const char *name, uint64_t seconds) {
        emit(out, "<div><dt>%s</dt><dd>%s</dd></div>", name,
                        seconds > 0 ? view_duration(view, seconds) : "none");
}

/* Without an observed second, there is no count of incidents either. */
static void put_figures(Writer *out, View *view, const PageService *service) {
        emit(out, "<dl><div><dt>%s in %u days</dt><dd>%s</dd></div>",
                        view->data->after_usec > 0 ? "Outages" : "Incidents", PAGE_DAYS,
                        service->up + service->down > 0
                                        ? view_text(view, "%u", (unsigned) service->incidents)
                                        : "no data");
        if (service->up + service->down > 0) {
                put_figure(out, view, service->at_least ? "Longest, at least" : "Longest", service->longest);
                put_figure(out, view, service->at_least ? "Down, at least" : "Down", service->down);
        }
        if (service->days) {
                put_figure(out, view, "Maintenance", service->maintenance);
                put_figure(out, view, "Not observed", service->blind);
        }
        if (service->badges && *service->badges)
                emit(out,
                                "<div><dt>Badges</dt><dd><a href=\"" PAGE_BADGES "/%s.svg\">State</a>, "
                                "<a href=\"" PAGE_BADGES "/%s" PAGE_AVAILABILITY_SUFFIX
                                "\">Availability</a></dd></div>",
                                *service->badges, *service->badges);
        emit(out, "</dl>");
}

static void put_service(Writer *out, View *view, const PageService *service) {
        const ServiceState state = view_state(view, service);
        const char *availability = view_availability(view, service),
                   *coverage = view_coverage(view, service);

        emit(out, "<details%s><summary><span class=\"name\"><bdi>%s</bdi></span><span class=\"state %s\">",
                        state == SERVICE_DOWN && view->counts[SERVICE_DOWN] <= 3 ? " open" : "",
                        service->label, html_class(state));
        html_icon(out, state);
        emit(out, "%s</span><b class=\"fig\">%s</b><small class=\"cov\">%s%s</small>", state_words(state),
                        availability ?: "No data", coverage, coverage ? " observed" : "");
        put_bars(out, view, service);
        emit(out, "</summary>\n<div class=\"more\">");
        put_plot(out, view, service);
        put_figures(out, view, service);
        emit(out, "</div></details>\n");
}

static void begin_group(Writer *out, View *view, const char *name) {
        emit(out, "<section class=\"card group\"><div class=\"axis\"><h3><bdi>%s</bdi></h3>",
                        text_is_set(name) ? name : "Services");
        emit(out,
                        "<p aria-hidden=\"true\"><span>%s</span><span>%s</span><span>%s</span></p>"
                        "<small>Availability</small></div>\n",
                        view_bar_date(view, 0), view_bar_date(view, PAGE_DAYS / 2),
                        view_bar_date(view, PAGE_DAYS - 1));
}

void html_key(Writer *out) {
        static const char *const key[][2] = { { "u", "Up" }, { "s", "Down under 1 h" },
                { "d", "Down longer" }, { "m", "Maintenance" }, { "b", "Not observed" } };

        emit(out, "<ul class=\"key\" aria-hidden=\"true\">");
        for (size_t i = 0; i < G_N_ELEMENTS(key); i++)
                emit(out, "<li><span class=\"bars\"><i class=\"%s\"></i></span>%s</li>", key[i][0],
                                key[i][1]);
        emit(out, "</ul>");
}

void html_services(Writer *out, View *view) {
        const char *group = NULL;

        emit(out, "<div class=\"head\"><h2>The last %u days</h2>", PAGE_DAYS);
        html_key(out);
        emit(out, "</div>\n");
        FOREACH (const PageService, service, view->data->services) {
                if (g_strcmp0(group, service->group ?: "") != 0) {
                        if (group)
                                emit(out, "</section>\n");
                        group = service->group ?: "";
                        begin_group(out, view, group);
                }
                put_service(out, view, service);
        }
        emit(out, "</section>\n");
}
