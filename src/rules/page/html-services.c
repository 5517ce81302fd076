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
        return g_strdup_printf("%s%s%s%s", base, days->unstable > 0 && *base != 'd' ? " a" : "",
                        days->down > 0 && *base != 'd' ? " s" : "", days->maintenance > 0 ? " m" : "");
}

static const char *class_of(View *view, const PageDays *days) {
        g_autofree char *class = html_bar_class(days);

        return view_text(view, "%s", class);
}

static const char *with_part(View *view, const char *text, const char *phrase, uint64_t seconds) {
        const char *part;

        if (seconds == 0)
                return text;
        part = SAY(view, phrase, "duration", view_duration(view, seconds));
        return text ? view_join(view, "list", text, part) : part;
}

static void put_bars(Writer *out, View *view, const PageService *service) {
        unsigned bar = 0;

        emit(out, "<span class=\"bars\" aria-hidden=\"true\">");
        FOREACH (const PageDays, days, service->days) {
                const char *class = class_of(view, days), *title = NULL;

                title = with_part(view, title, "bar-down", days->down);
                title = with_part(view, title, "bar-degraded", days->unstable);
                title = with_part(view, title, "bar-maintenance", days->maintenance);
                title = with_part(view, title, "bar-unknown", days->blind);
                for (uint64_t i = 0; i < days->count && bar < PAGE_DAYS; i++, bar++)
                        if (title)
                                emit(out, "<i class=\"%s\" title=\"%s\"></i>", class,
                                                view_join(view, "colon", view_bar_date(view, bar), title));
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
        const char *number;

        if (hundredths >= 1000)
                number = view_text(view, "%u", hundredths / 100);
        else if (hundredths >= 100)
                number = view_text(view, "%u.%u", hundredths / 100, hundredths / 10 % 10);
        else
                number = view_text(view, "0.%02u", hundredths);
        return SAY(view, "milliseconds", "number", view_decimal(view, number));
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
        emit(out, "<figure><figcaption><b>%s</b><span>%s</span></figcaption>", SAY(view, "response-time"),
                        SAY(view, "average", "duration", milliseconds(view, plot.mean)));
        emit(out,
                        "<div class=\"plot\"><span>%s</span><svg viewBox=\"0 0 %u %u\" "
                        "preserveAspectRatio=\"none\" role=\"img\" "
                        "aria-label=\"%s\">",
                        milliseconds(view, plot.top), PLOT_WIDTH, PLOT_HEIGHT,
                        SAY(view, "hourly-averages", "least", milliseconds(view, plot.least), "most",
                                        milliseconds(view, plot.most)));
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

static void put_figure(Writer *out, View *view, const char *phrase, uint64_t seconds) {
        emit(out, "<div><dt>%s</dt><dd>%s</dd></div>", SAY(view, phrase),
                        seconds > 0 ? view_duration(view, seconds) : SAY(view, "figure-zero"));
}

/* Without an observed second, there is no count of incidents either. */
static void put_figures(Writer *out, View *view, const PageService *service) {
        emit(out, "<dl><div><dt>%s</dt><dd>%s</dd></div>",
                        SAY_COUNTED(view, view->data->after_usec > 0 ? "figure-outages" : "figure-incidents",
                                        PAGE_DAYS),
                        service->up + service->down > 0 ? view_number(view, service->incidents)
                                                        : SAY(view, "figure-no-data"));
        if (service->up + service->down > 0) {
                put_figure(out, view, service->at_least ? "figure-longest-at-least" : "figure-longest",
                                service->longest);
                put_figure(out, view, service->at_least ? "figure-down-at-least" : "figure-down",
                                service->down);
        }
        if (service->unstable > 0)
                put_figure(out, view, "state-degraded", service->unstable);
        if (service->days) {
                put_figure(out, view, "state-maintenance", service->maintenance);
                put_figure(out, view, "state-unknown", service->blind);
        }
        if (service->badges && *service->badges)
                emit(out,
                                "<div><dt>%s</dt><dd><a href=\"" PAGE_BADGES "/%s.svg\">%s</a>, "
                                "<a href=\"" PAGE_BADGES "/%s" PAGE_AVAILABILITY_SUFFIX
                                "\">%s</a></dd></div>",
                                SAY(view, "badges"), *service->badges, SAY(view, "badge-state"),
                                *service->badges, SAY(view, "availability"));
        emit(out, "</dl>");
}

static void put_service(Writer *out, View *view, const PageService *service) {
        const ServiceState state = view_state(view, service);
        const char *availability = view_availability(view, service),
                   *coverage = view_coverage(view, service);

        emit(out,
                        "<details id=\"s-%s\"%s><summary><span class=\"name\"><bdi>%s</bdi></span>"
                        "<span class=\"state %s\">",
                        service->id, state == SERVICE_DOWN && view->counts[SERVICE_DOWN] <= 3 ? " open" : "",
                        service->label, html_class(state));
        html_icon(out, state);
        emit(out, "%s</span><b class=\"fig\">%s</b><small class=\"cov\">%s</small>",
                        view_state_words(view, state), availability ?: SAY(view, "no-data"),
                        coverage ? SAY(view, "share-observed", "percent", coverage) : "");
        put_bars(out, view, service);
        emit(out, "</summary>\n<div class=\"more\">");
        put_plot(out, view, service);
        put_figures(out, view, service);
        emit(out, "</div></details>\n");
}

/* ---- groups ---- */

/* Only a page with a folded group has these rules. */
void html_fold_style(Writer *out, const View *view) {
        bool has_folded = false;

        FOREACH (const PageService, service, view->data->services)
                has_folded |= service->folded;
        if (has_folded)
                emit_style(out, " .fold.group>summary { grid-template: \"n s v\"/1fr auto auto; }"
                                " .fold>summary h3 { font-weight: 600; } .fold>.axis { padding-top: 0; }"
                                " @media (max-width: 44rem) { .fold.group>summary {"
                                " grid-template: \"n v\" \"s v\"/1fr .75rem; } }");
}

static bool is_trouble(ServiceState state) {
        return state == SERVICE_DOWN || state == SERVICE_DISRUPTED || state == SERVICE_DEGRADED;
}

/* Its row has the worst state, and how many services have it. As in the headline, a paused service counts
 * least. */
static void begin_folded_group(Writer *out, View *view, const char *group) {
        static const ServiceState worst_first[] = { SERVICE_DOWN, SERVICE_DISRUPTED, SERVICE_DEGRADED,
                SERVICE_UNKNOWN, SERVICE_MAINTENANCE, SERVICE_WAITING, SERVICE_UP, SERVICE_PAUSED };
        unsigned counts[_SERVICE_STATE_MAX] = {}, total = 0;
        /* A name may have spaces, which an ID must not have. */
        g_autofree char *id = g_compute_checksum_for_string(G_CHECKSUM_SHA256, group ?: "", -1);
        ServiceState worst = SERVICE_UNKNOWN;
        const char *words;

        FOREACH (const PageService, service, view->data->services)
                if (g_strcmp0(service->group, group) == 0) {
                        counts[view_state(view, service)]++;
                        total++;
                }
        for (size_t i = G_N_ELEMENTS(worst_first); i-- > 0;)
                if (counts[worst_first[i]] > 0)
                        worst = worst_first[i];
        words = view_state_words(view, worst);
        if (counts[worst] < total)
                words = SAY_COUNTED(view, "state-of-some", counts[worst], "state", words, "total",
                                view_number(view, total));

        emit(out, "<details class=\"card group fold\" id=\"g-%s\"%s>", view_text(view, "%.12s", id),
                        is_trouble(worst) ? " open" : "");
        emit(out, "<summary><h3 class=\"name\"><bdi>%s</bdi></h3><span class=\"state %s\">", group,
                        html_class(worst));
        html_icon(out, worst);
        emit(out, "%s</span></summary>\n", words);
}

static void begin_group(Writer *out, View *view, const PageService *first) {
        if (first->folded) {
                begin_folded_group(out, view, first->group);
                emit(out, "<div class=\"axis\"><span></span>");
        } else
                emit(out, "<section class=\"card group\"><div class=\"axis\"><h3><bdi>%s</bdi></h3>",
                                text_is_set(first->group) ? first->group : SAY(view, "services"));
        emit(out,
                        "<p aria-hidden=\"true\"><span>%s</span><span>%s</span><span>%s</span></p>"
                        "<small>%s</small></div>\n",
                        view_bar_date(view, 0), view_bar_date(view, PAGE_DAYS / 2),
                        view_bar_date(view, PAGE_DAYS - 1), SAY(view, "availability"));
}

static void end_group(Writer *out, const PageService *first) {
        if (first)
                emit(out, "</%s>\n", first->folded ? "details" : "section");
}

static void put_key(Writer *out, View *view, const char *amber) {
        const char *const key[][2] = { { "u", SAY(view, "key-up") }, { "a", amber },
                { "s", SAY(view, "key-short") }, { "d", SAY(view, "key-long") },
                { "m", SAY(view, "state-maintenance") }, { "b", SAY(view, "state-unknown") } };

        emit(out, "<ul class=\"key\" aria-hidden=\"true\">");
        for (size_t i = 0; i < G_N_ELEMENTS(key); i++)
                emit(out, "<li><span class=\"bars\"><i class=\"%s\"></i></span>%s</li>", key[i][0],
                                key[i][1]);
        emit(out, "</ul>");
}

void html_key(Writer *out) {
        const PageData empty = {};
        View english;

        view_init(&english, &empty);
        put_key(out, &english, "Unstable");
        view_done(&english);
}

/* PAGE_DAYS: the service has none. */
static unsigned first_bar_with_data(const PageService *service) {
        unsigned bar = 0;

        FOREACH (const PageDays, days, service->days) {
                if (days->up || days->down > 0 || days->maintenance > 0 || days->blind > 0)
                        return bar;
                bar += (unsigned) MIN(days->count, PAGE_DAYS - bar);
        }
        return PAGE_DAYS;
}

/* On a page of one day, "76%" under "The last 90 days" would read as three weeks of outage. */
static const char *period_of_figures(View *view) {
        unsigned first = PAGE_DAYS;

        FOREACH (const PageService, service, view->data->services)
                first = MIN(first, first_bar_with_data(service));
        if (first == 0 || first == PAGE_DAYS)
                return SAY_COUNTED(view, "last-days", PAGE_DAYS);
        return SAY(view, "since", "time", view_bar_date(view, first));
}

void html_services(Writer *out, View *view) {
        const PageService *first = NULL; /* of the current group */

        emit(out, "<div class=\"head\"><h2>%s</h2>", period_of_figures(view));
        put_key(out, view, SAY(view, "state-degraded"));
        emit(out, "</div>\n");
        FOREACH (const PageService, service, view->data->services) {
                if (!first || !g_str_equal(first->group ?: "", service->group ?: "")) {
                        end_group(out, first);
                        first = service;
                        begin_group(out, view, first);
                }
                put_service(out, view, service);
        }
        end_group(out, first);
}
