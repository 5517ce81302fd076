/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "page/view.h"

#include <string.h>

#include "base/text.h"
#include "base/zone.h"
#include "model/availability.h"

#define NAMES_MAX 4 /* in one sentence; further services are counted */

static unsigned count(char *const *ids) {
        return ids ? g_strv_length((char **) ids) : 0;
}

static const PageUpdate *last_update(const PageIncident *incident) {
        return list_length(incident->updates) > 0 ? incident->updates->pdata[0] : NULL;
}

static void impair(View *view, char *const *ids, ServiceState state) {
        for (; ids && *ids; ids++) {
                PageService *service = g_hash_table_lookup(view->services, *ids);

                if (state == SERVICE_DISRUPTED || !g_hash_table_contains(view->impaired, service))
                        g_hash_table_insert(view->impaired, service, GUINT_TO_POINTER(state));
        }
}

/* The services that have the worst impact of its notes. NULL: no impact holds. */
static char *const *most_impaired(const PageIncident *incident) {
        if (count(incident->disrupted) > 0)
                return incident->disrupted;
        return count(incident->degraded) > 0 ? incident->degraded : NULL;
}

static void add_open(View *view, const PageIncident *incident) {
        const NoteImpact impact = incident_impact(incident);

        if (impact == IMPACT_NONE)
                return;
        if (!view->open || impact > incident_impact(view->open))
                view->open = incident;
        impair(view, incident->degraded, SERVICE_DEGRADED);
        impair(view, incident->disrupted, SERVICE_DISRUPTED);
}

void view_init(View *view, const PageData *data) {
        *view = (View){
                .data = data,
                .zone = zone_from_name(data->time_zone ?: "") ?: g_time_zone_new_utc(),
                .services = g_hash_table_new(g_str_hash, g_str_equal),
                .impaired = g_hash_table_new(NULL, NULL),
                .texts = g_string_chunk_new(4096),
        };
        FOREACH (PageService, service, data->services)
                g_hash_table_insert(view->services, service->id ?: (char *) "", service);
        FOREACH (const PageIncident, incident, data->incidents)
                if (incident->until == 0 && !incident_is_monitoring(incident))
                        add_open(view, incident);
        FOREACH (const PageService, service, data->services)
                view->counts[view_state(view, service)]++;
}

void view_done(View *view) {
        g_time_zone_unref(view->zone);
        g_hash_table_unref(view->services);
        g_hash_table_unref(view->impaired);
        g_clear_pointer(&view->words, g_hash_table_unref);
        g_string_chunk_free(view->texts);
}

const char *view_text(View *view, const char *format, ...) {
        g_autofree char *text = NULL;
        va_list args;

        va_start(args, format);
        text = g_strdup_vprintf(format, args);
        va_end(args);
        return g_string_chunk_insert(view->texts, text);
}

/* ---- services ---- */

ServiceState view_state(const View *view, const PageService *service) {
        if (view->data->unknown_since > 0)
                return SERVICE_UNKNOWN;
        if (service->state == SERVICE_UP && g_hash_table_contains(view->impaired, service))
                return (ServiceState) GPOINTER_TO_UINT(g_hash_table_lookup(view->impaired, service));
        if (service->state == SERVICE_UP && service->degraded)
                return SERVICE_DEGRADED;
        return service->waiting && service->state == SERVICE_UNKNOWN ? SERVICE_WAITING : service->state;
}

/* It ends the names of the phrases "state-…" and "is-…". */
static const char *const state_names[] = {
        [SERVICE_UNKNOWN] = "unknown",
        [SERVICE_UP] = "up",
        [SERVICE_DOWN] = "down",
        [SERVICE_MAINTENANCE] = "maintenance",
        [SERVICE_PAUSED] = "paused",
        [SERVICE_WAITING] = "waiting",
        [SERVICE_DEGRADED] = "degraded",
        [SERVICE_DISRUPTED] = "disrupted",
};

const char *view_state_words(View *view, ServiceState state) {
        return SAY(view, view_text(view, "state-%s", state_names[state]));
}

/* Cuts three decimals to two, which still rounds down. */
static const char *percent(View *view, const PageService *service, char *(*figure)(const Seconds *) ) {
        const Seconds seconds = {
                .of = { [TIME_UP] = service->up, [TIME_DOWN] = service->down, [TIME_BLIND] = service->blind }
        };
        g_autofree char *text = figure(&seconds);

        if (!text)
                return NULL;
        return view_percent(view, g_str_equal(text, "100.000")
                                                  ? "100"
                                                  : view_text(view, "%.*s", (int) strlen(text) - 1, text));
}

const char *view_availability(View *view, const PageService *service) {
        return percent(view, service, seconds_availability);
}

const char *view_coverage(View *view, const PageService *service) {
        return percent(view, service, seconds_coverage);
}

static const char *label_of(const View *view, const PageService *service) {
        FOREACH (const PageFormerLabel, former, view->former_labels)
                if (g_strcmp0(former->service, service->id) == 0)
                        return former->label ?: "";
        return service->label ?: "";
}

/* "API (Europe)", if another group has an API too. */
static const char *name_of(View *view, const PageService *service) {
        const char *label = label_of(view, service);

        FOREACH (const PageService, other, view->data->services)
                if (text_is_set(service->group) && g_strcmp0(other->group, service->group) != 0 &&
                                g_str_equal(label_of(view, other), label))
                        return view_text(view, "%s (%s)", label, service->group);
        return label;
}

const char *view_names(View *view, char *const *ids) {
        const unsigned n = count(ids), n_named = n > NAMES_MAX ? NAMES_MAX - 1 : n;
        const char *text = SAY(view, "all-services");

        for (unsigned i = 0; i < n_named; i++) {
                const PageService *service = g_hash_table_lookup(view->services, ids[i]);
                const char *name = service ? name_of(view, service) : "";

                text = i == 0 ? name : view_join(view, i + 1 == n ? "list-end" : "list", text, name);
        }
        if (n == n_named)
                return text;
        return view_join(view, "list-end", text, SAY_COUNTED(view, "more-services", n - n_named));
}

const char *view_maintained(View *view, const PageMaintenance *work) {
        const unsigned n = count(work->services);
        const bool covers_all = n == list_length(view->data->services);

        return covers_all && n > NAMES_MAX ? SAY(view, "all-services") : view_names(view, work->services);
}

const char *view_called_off(View *view, const PageMaintenance *work) {
        return SAY(view, page_maintenance_is_cancelled(work) ? "maintenance-cancelled"
                                                             : "maintenance-completed");
}

/* ---- incidents ---- */

bool incident_is_down(const PageIncident *incident) {
        FOREACH (const PageOutage, outage, incident->outages)
                if (outage->until == 0)
                        return true;
        return false;
}

bool incident_was_down(const PageIncident *incident, usec_t at) {
        FOREACH (const PageOutage, outage, incident->outages) {
                const bool is_pause =
                                outage->first_until > 0 && outage->first_until <= at && at < outage->again;

                if (outage->since <= at && (outage->until == 0 || at < outage->until) && !is_pause)
                        return true;
        }
        return false;
}

/* False if its notes only add their texts, or have done so since one has resolved it. */
static bool reports_trouble(const PageIncident *incident) {
        FOREACH (const PageUpdate, update, incident->updates)
                if (!update->keeps_state && !update->settled)
                        return note_status_from_string(update->status) != NOTE_RESOLVED;
        return false;
}

bool incident_is_monitoring(const PageIncident *incident) {
        const PageUpdate *last = last_update(incident), *report = page_incident_report(incident);
        usec_t recovered = incident->recovered;

        if (incident->until > 0 || !last || note_impact_of(last->impact) == IMPACT_NONE)
                return false;
        FOREACH (const PageOutage, outage, incident->outages) {
                const usec_t up = outage->unobserved ? outage->seen_up : outage->until;

                if (up == 0)
                        return false;
                /* An impact may be about trouble that no check sees. A later outage says nothing about
                 * that. */
                if (!incident_has_impact(incident) || outage->since <= report->at)
                        recovered = MAX(recovered, up);
        }
        if (recovered > 0 && (note_status_from_string(last->status) == NOTE_MONITORING ||
                                             note_status_from_string(report->status) == NOTE_MONITORING))
                return true;
        return !most_impaired(incident) && (recovered >= report->at || !reports_trouble(incident));
}

NoteImpact incident_impact(const PageIncident *incident) {
        const PageUpdate *last = last_update(incident);
        NoteImpact worst = list_length(incident->outages) > 0 ? IMPACT_MAJOR : IMPACT_NONE;

        if (!last || incident_is_down(incident))
                return IMPACT_MAJOR;
        if (most_impaired(incident))
                return count(incident->disrupted) > 0 ? IMPACT_MAJOR : IMPACT_MINOR;
        if (incident->until == 0)
                return note_impact_of(last->impact);
        FOREACH (const PageUpdate, update, incident->updates)
                worst = MAX(worst, note_impact_of(update->impact));
        return worst;
}

bool incident_has_impact(const PageIncident *incident) {
        return last_update(incident) && text_is_set(last_update(incident)->impact);
}

/* Its last note reports trouble that no recovery has ended. */
static bool is_impaired(const PageIncident *incident) {
        return incident->until == 0 && incident_has_impact(incident) &&
               incident_impact(incident) != IMPACT_NONE && !incident_is_monitoring(incident);
}

const char *view_incident_kind(View *view, const PageIncident *incident) {
        static const char *const words[] = {
                [IMPACT_NONE] = "notice",
                [IMPACT_MINOR] = "state-degraded",
                [IMPACT_MAJOR] = "open-incident",
        };

        return SAY(view, incident_is_monitoring(incident) ? "step-monitoring"
                                                          : words[incident_impact(incident)]);
}

usec_t incident_updated(const PageIncident *incident) {
        usec_t updated = MAX(incident->since, incident->until);

        FOREACH (const PageUpdate, update, incident->updates)
                updated = MAX(updated, MAX(update->at, update->edited));
        FOREACH (const PageOutage, outage, incident->outages)
                updated = MAX(updated,
                                MAX(MAX(outage->since, outage->again), outage->seen_up ?: outage->until));
        return updated;
}

typedef enum Outages {
        OUTAGES_ALL,
        OUTAGES_FIRST, /* of each service */
        OUTAGES_OPEN,
        OUTAGES_AGAIN,
        OUTAGES_RECOVERED,
        OUTAGES_UNOBSERVED, /* the monitoring stopped while the service was down */
        OUTAGES_LEFT_DOWN   /* the same, and it has not been found up since */
} Outages;

static bool is_first(const PageIncident *incident, const PageOutage *outage) {
        FOREACH (const PageOutage, other, incident->outages)
                if (other->since < outage->since && g_strcmp0(other->service, outage->service) == 0)
                        return false;
        return true;
}

static bool has_ended_as(const PageOutage *outage, Outages which) {
        const bool is_left_down = outage->unobserved && outage->seen_up == 0;

        if (which == OUTAGES_UNOBSERVED)
                return outage->unobserved;
        return which == (is_left_down ? OUTAGES_LEFT_DOWN : OUTAGES_RECOVERED);
}

/* The last outage of a service says how the incident stands for it. */
static bool is_selected(const PageIncident *incident, const PageOutage *outage, Outages which) {
        if (which == OUTAGES_ALL)
                return true;
        if (which == OUTAGES_FIRST)
                return is_first(incident, outage);
        if (outage->until == 0)
                return which == OUTAGES_OPEN ||
                       (which == OUTAGES_AGAIN && (outage->again > 0 || !is_first(incident, outage)));
        if (!has_ended_as(outage, which))
                return false;
        FOREACH (const PageOutage, other, incident->outages)
                if ((other->until == 0 || other->until > outage->until) &&
                                g_strcmp0(other->service, outage->service) == 0)
                        return false;
        return true;
}

static bool ends_unobserved(const PageIncident *incident) {
        FOREACH (const PageOutage, outage, incident->outages)
                if (is_selected(incident, outage, OUTAGES_LEFT_DOWN))
                        return true;
        return false;
}

bool incident_is_resolved(const PageIncident *incident) {
        return incident->until > 0 && (last_update(incident) || !ends_unobserved(incident));
}

/* What happened to a service, and when. */
typedef struct Sighting {
        const PageOutage *outage;
        usec_t at;
} Sighting;

/* Of Sighting, in the order of the outages. The caller frees the array. */
static GArray *sightings_of(const PageIncident *incident, Outages which) {
        GArray *sightings = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Sighting));

        FOREACH (const PageOutage, outage, incident->outages) {
                Sighting sighting = { outage, outage->since };

                if (which == OUTAGES_RECOVERED && outage->seen_up > 0)
                        sighting.at = outage->seen_up;
                else if (which != OUTAGES_FIRST)
                        sighting.at = outage->until ?: outage->again ?: outage->since;
                if (is_selected(incident, outage, which))
                        g_array_append_val(sightings, sighting);
        }
        return sightings;
}

/* "Website and API are down" */
static const char *describe(View *view, const Sighting *sightings, unsigned n, const char *phrase) {
        g_autoptr(GPtrArray) ids = g_ptr_array_new();

        for (unsigned i = 0; i < n; i++) {
                char *id = sightings[i].outage->service;

                if (id && !g_ptr_array_find_with_equal_func(ids, id, g_str_equal, NULL))
                        g_ptr_array_add(ids, id);
        }
        g_ptr_array_add(ids, NULL);
        return SAY_COUNTED(view, phrase, ids->len - 1, "names", view_names(view, (char **) ids->pdata));
}

/* A note may also name services that never were down. */
static const char *describe_past(View *view, const PageIncident *incident) {
        g_autoptr(GArray) sightings = sightings_of(incident, OUTAGES_ALL);

        return describe(view, (const Sighting *) sightings->data, sightings->len, "was-down");
}

/* "A is down, and B was last seen down". phrase: of the first part. */
static const char *describe_both(
                View *view, const GArray *observed, const char *phrase, const GArray *last_seen) {
        const char *first = describe(view, (const Sighting *) observed->data, observed->len, phrase);
        const char *second = describe(
                        view, (const Sighting *) last_seen->data, last_seen->len, "was-last-seen-down");

        if (observed->len == 0 || last_seen->len == 0)
                return observed->len > 0 ? first : second;
        return view_join(view, "last-clause", first, second);
}

/* An outage stays open while no location can probe, as behind a challenge for bots. */
static const char *describe_open(View *view, const PageIncident *incident) {
        g_autoptr(GArray) observed = sightings_of(incident, OUTAGES_OPEN);
        g_autoptr(GArray) last_seen =
                        g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Sighting));

        for (unsigned i = observed->len; i-- > 0;) {
                const Sighting sighting = g_array_index(observed, Sighting, i);
                const PageService *service =
                                g_hash_table_lookup(view->services, sighting.outage->service ?: "");

                if (service && view_state(view, service) == SERVICE_UNKNOWN) {
                        g_array_prepend_val(last_seen, sighting);
                        g_array_remove_index(observed, i);
                }
        }
        return describe_both(view, observed, "is-down", last_seen);
}

/* The duration beside the title is the longest of all services, so the title names them all. */
static const char *describe_left_down(View *view, const PageIncident *incident) {
        g_autoptr(GArray) recovered = sightings_of(incident, OUTAGES_RECOVERED),
                          last_seen = sightings_of(incident, OUTAGES_LEFT_DOWN);

        return describe_both(view, recovered, "was-down", last_seen);
}

const char *view_incident_title(View *view, const PageIncident *incident) {
        static const char *const words[][2] = {
                [IMPACT_NONE] = { "notice", "notice-about" },
                [IMPACT_MINOR] = { "slow", "slow-services" },
                [IMPACT_MAJOR] = { "disruption", "problems-with" },
        };
        const NoteImpact impact = incident_impact(incident);
        const bool is_down = incident_is_down(incident);
        char *const *services = most_impaired(incident) ?: incident->services;

        if (text_is_set(incident->title))
                return incident->title;
        if (!is_down && !most_impaired(incident) && ends_unobserved(incident) &&
                        !incident_is_monitoring(incident))
                return describe_left_down(view, incident);
        if (list_length(incident->outages) > 0 && (is_down || !is_impaired(incident)) &&
                        (impact == IMPACT_MAJOR || incident_is_monitoring(incident)))
                return is_down ? describe_open(view, incident) : describe_past(view, incident);
        if (incident->all || count(services) == 0)
                return SAY(view, words[impact][0]);
        return SAY(view, words[impact][1], "names", view_names(view, services));
}

/* ---- the steps of an incident that began before LEVEL_2_1 ---- */

/* They follow from the outages as they are now, so a relapse changes them. A feed must keep these words. */

static int compare_steps(const void *a, const void *b) {
        const usec_t x = ((const Step *) a)->at, y = ((const Step *) b)->at;

        return (x < y) - (x > y);
}

static int compare_sightings(const void *a, const void *b) {
        const usec_t x = ((const Sighting *) a)->at, y = ((const Sighting *) b)->at;

        return (x > y) - (x < y);
}

/* How many of the sorted sightings form the next step. Outages begin together only if they overlap. */
static unsigned count_together(const Sighting *sightings, unsigned n, Outages which) {
        usec_t end = 0;

        for (unsigned i = 0; i < n; i++) {
                const PageOutage *outage = sightings[i].outage;

                if (sightings[i].at - sightings[0].at > PAGE_TOGETHER_SEC * USEC_PER_SEC ||
                                (i > 0 && which == OUTAGES_FIRST && sightings[i].at > end))
                        return i;
                end = MAX(end, outage->first_until ?: outage->until ?: USEC_INFINITY);
        }
        return n;
}

/* Until all services have recovered, the incident keeps the status of its last note. But it is not resolved,
 * whatever that note says. */
static const char *status_at(const PageIncident *incident, usec_t at) {
        FOREACH (const PageUpdate, update, incident->updates) {
                if (update->at > at || !text_is_set(update->status))
                        continue;
                if (note_status_from_string(update->status) == NOTE_RESOLVED)
                        break;
                return update->status;
        }
        return note_status_to_string(NOTE_INVESTIGATING);
}

typedef struct StepKind {
        Outages which;
        const char *suffix;
        const char *heading, *phrase; /* their names */
} StepKind;

/* A start has the time of its first service, and all else that of its last one. */
static void add_observations(View *view, const PageIncident *incident, const StepKind *kind, GArray *steps) {
        g_autoptr(GArray) sightings = sightings_of(incident, kind->which);
        const bool is_start = kind->which == OUTAGES_FIRST;
        const bool is_over =
                        !incident_is_down(incident) && !is_impaired(incident) && !ends_unobserved(incident);

        g_array_sort(sightings, compare_sightings); /* stable */
        for (unsigned i = 0, n; i < sightings->len; i += n) {
                const Sighting *first = &g_array_index(sightings, Sighting, i);
                Step step = { .id = view_text(view, "%s-%s", incident->id ?: "", kind->suffix),
                        .heading = SAY(view, kind->heading),
                        .n_together = 1 };

                n = count_together(first, sightings->len - i, kind->which);
                step.at = first[is_start ? 0 : n - 1].at;
                step.text = SAY(view, "sentence", "text", describe(view, first, n, kind->phrase));
                if (i > 0)
                        step.id = view_text(
                                        view, "%s-%" G_GUINT64_FORMAT, step.id, first->at / USEC_PER_SEC);
                if (is_start)
                        step.status = note_status_to_string(NOTE_INVESTIGATING);
                else if (is_over && kind->which == OUTAGES_RECOVERED && i + n == sightings->len)
                        step.status = note_status_to_string(
                                        incident->until > 0 ? NOTE_RESOLVED : NOTE_MONITORING);
                else
                        step.status = status_at(incident, step.at);
                g_array_append_val(steps, step);
        }
}

/* A notice investigates nothing. */
const char *view_note_heading(View *view, const PageUpdate *update, const char *status) {
        if (note_impact_of(update->impact) == IMPACT_NONE &&
                        note_status_from_string(status) == NOTE_INVESTIGATING)
                return SAY(view, "step-posted");
        if (note_status_from_string(status) >= 0 || !text_is_set(update->status))
                return SAY(view, view_text(view, "step-%s", status));
        /* a status of a newer version */
        return view_text(view, "%c%s", g_ascii_toupper(*status), status + 1);
}

/* The note says "resolved", but an outage has continued ever since. */
static bool resolves_too_early(const PageIncident *incident, const PageUpdate *update) {
        if (note_status_from_string(update->status) != NOTE_RESOLVED)
                return false;
        FOREACH (const PageOutage, outage, incident->outages)
                if (outage->until == 0 && MAX(outage->since, outage->again) < update->at)
                        return true;
        return false;
}

/* A note that keeps the state also keeps the status that a recovery or a resolution has brought. A typed
 * "monitoring" ends no trouble, so "identified" can follow it if the repair fails. steps: newest first */
static void continue_monitoring(View *view, const PageIncident *incident, GArray *steps) {
        bool has_ended = false;

        for (unsigned i = steps->len; i > 0; i--) {
                Step *step = &g_array_index(steps, Step, i - 1);
                const bool says_ended = note_status_from_string(step->status) >= NOTE_MONITORING;

                if (!step->keeps_state || i == steps->len)
                        has_ended = says_ended;
                else if (has_ended && !says_ended && !incident_was_down(incident, step->at)) {
                        step->status = note_status_to_string(NOTE_MONITORING);
                        step->heading = SAY(view, "step-monitoring");
                }
        }
}

GArray *view_former_steps(View *view, const PageIncident *incident) {
        static const StepKind relapse = { OUTAGES_AGAIN, "again", "step-detected", "is-down-again" };
        static const StepKind kinds[] = {
                { OUTAGES_RECOVERED, "up", "step-ended", "is-no-longer-down" },
                { OUTAGES_UNOBSERVED, "unobserved", "state-unknown", "was-still-down" },
                { OUTAGES_FIRST, "down", "step-detected", "is-down" },
        };
        GArray *steps = g_array_new(/* zero_terminated= */ FALSE, /* clear_= */ FALSE, sizeof(Step));

        /* Times are whole seconds. A relapse is dated by its first failed probe and confirmed later, so it
         * is newer than a note of the same second, which may say "Resolved". */
        add_observations(view, incident, &relapse, steps);
        FOREACH (const PageUpdate, update, incident->updates) {
                const char *status = text_is_set(update->status) ? update->status : "update";
                Step step = {
                        .id = update->id,
                        .at = update->at,
                        .status = status,
                        .heading = view_note_heading(view, update, status),
                        .text = update->text,
                        .edited = update->edited,
                        .n_together = 1,
                        .is_note = true,
                        .keeps_state = update->keeps_state && note_impact_of(update->impact) != IMPACT_NONE,
                };

                if (resolves_too_early(incident, update)) {
                        step.status = note_status_to_string(NOTE_INVESTIGATING);
                        step.heading = SAY(view, "step-update");
                }
                g_array_append_val(steps, step);
        }
        for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++)
                add_observations(view, incident, &kinds[i], steps);
        g_array_sort(steps, compare_steps); /* stable */
        continue_monitoring(view, incident, steps);
        return steps;
}

/* ---- the page ---- */

const char *view_title(View *view) {
        return text_is_set(view->data->title) ? view->data->title : SAY(view, "title");
}

const char *view_zone_name(const View *view) {
        g_autoptr(GTimeZone) zone = zone_from_name(view->data->time_zone ?: "");

        return zone ? view->data->time_zone : "UTC";
}

const char *view_url(View *view, const char *path) {
        const char *url = view->data->url ?: "";

        if (g_ascii_strncasecmp(url, "https://", 8) != 0 && g_ascii_strncasecmp(url, "http://", 7) != 0)
                return NULL;
        return view_text(view, "%s%s%s", url, g_str_has_suffix(url, "/") ? "" : "/", path);
}

ServiceState view_overall_state(const View *view) {
        if (view->data->unknown_since > 0)
                return SERVICE_UNKNOWN;
        if (view->counts[SERVICE_DOWN] > 0)
                return SERVICE_DOWN;
        if (view->open)
                return incident_impact(view->open) == IMPACT_MAJOR ? SERVICE_DOWN : SERVICE_DEGRADED;
        if (view->counts[SERVICE_DEGRADED] > 0)
                return SERVICE_DEGRADED;
        if (view->counts[SERVICE_UNKNOWN] > 0 || view->data->omitted > 0)
                return SERVICE_UNKNOWN;
        if (view->counts[SERVICE_MAINTENANCE] > 0)
                return SERVICE_MAINTENANCE;
        return view->counts[SERVICE_UP] > 0 ? SERVICE_UP : SERVICE_PAUSED;
}

uint64_t view_n_judged(const View *view) {
        return list_length(view->data->services) - view->counts[SERVICE_WAITING] + view->data->omitted;
}

/* "Website and API are down" */
static const char *say_state(View *view, ServiceState state, unsigned n, const char *names) {
        return SAY_COUNTED(view, view_text(view, "is-%s", state_names[state]), n, "names", names);
}

/* Names up to two services, and counts more. */
static const char *describe_state(View *view, ServiceState state) {
        const unsigned n = view->counts[state];
        char *ids[3] = {};
        unsigned i = 0;

        if (n > 1 && n == view_n_judged(view))
                return say_state(view, state, n, SAY(view, "all-services"));
        if (n > 2)
                return say_state(view, state, n, SAY_COUNTED(view, "some-services", n));
        FOREACH (const PageService, service, view->data->services)
                if (view_state(view, service) == state)
                        ids[i++] = service->id ?: (char *) "";
        return say_state(view, state, n, view_names(view, ids));
}

const char *view_after(View *view) {
        const uint64_t seconds =
                        view->data->after_usec / USEC_PER_SEC + (view->data->after_usec % USEC_PER_SEC > 0);
        const char *rest = seconds > (uint64_t) SECONDS_PER_HOUR && seconds % 60 > 0
                                           ? view_text(view, " %s", view_duration(view, seconds % 60))
                                           : "";

        if (seconds == 0)
                return NULL;
        return SAY(view, "past-short", "duration",
                        view_text(view, "%s%s", view_duration(view, seconds), rest));
}

const char *view_omitted_services(View *view) {
        return SAY(view, "sentence", "text", SAY_COUNTED(view, "not-shown", view->data->omitted));
}

const char *view_headline(View *view) {
        const ServiceState state = view_overall_state(view);

        if (view->data->unknown_since > 0)
                return SAY(view, "unknown-since", "time",
                                view_time(view, view->data->unknown_since, FORM_FULL));
        if (view->open && view->counts[SERVICE_DOWN] == 0)
                return view_incident_title(view, view->open);
        if (list_length(view->data->services) == 0)
                return SAY(view, "no-services");
        if (view_n_judged(view) == 0)
                return SAY(view, "first-results");
        if (state == SERVICE_UNKNOWN && view->counts[SERVICE_UNKNOWN] == 0)
                return SAY_COUNTED(view, "not-shown", view->data->omitted);
        if (state == SERVICE_UP && view->counts[SERVICE_PAUSED] > 0)
                return SAY(view, "all-monitored");
        return describe_state(view, state);
}

const char *view_counts(View *view) {
        static const ServiceState others[] = { SERVICE_DISRUPTED, SERVICE_DEGRADED, SERVICE_MAINTENANCE,
                SERVICE_UNKNOWN, SERVICE_PAUSED, SERVICE_WAITING };
        const unsigned total = list_length(view->data->services), up = view->counts[SERVICE_UP];
        unsigned left = total - up - view->counts[SERVICE_DOWN];
        const char *text;

        if (view->data->unknown_since > 0)
                return SAY(view, "interrupted");
        /* Services in maintenance may well work, so "0 of 10 are operational" could be false. */
        if (total <= 1 || (up == 0 && view->counts[SERVICE_MAINTENANCE] > 0))
                return "";
        text = SAY_COUNTED(view, "count-up", up, "total", view_number(view, total));
        for (size_t i = 0; i < G_N_ELEMENTS(others); i++) {
                const unsigned n = view->counts[others[i]];

                left -= n;
                if (n > 0)
                        text = view_join(view, left == 0 ? "last-clause" : "list", text,
                                        say_state(view, others[i], n, view_number(view, n)));
        }
        return SAY(view, "sentence", "text", text);
}
