/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/page-data.h"

#include "base/limits.h"
#include "base/list.h"
#include "model/page.h"
#include "model/status-note.h"

DEFINE_STRTAB(service_state, ServiceState, "unknown", "up", "down", "maintenance", "paused");

static const Field days_fields[] = {
        FIELD(PageDays, count, FIELD_UINT),
        FIELD(PageDays, up, FIELD_BOOL),
        FIELD(PageDays, down, FIELD_UINT),
        FIELD(PageDays, maintenance, FIELD_UINT),
        FIELD(PageDays, blind, FIELD_UINT),
        FIELD(PageDays, unstable, FIELD_UINT),
};
const ObjectType page_days_type = OBJECT_TYPE(PageDays, "days", days_fields);

PageDays page_days_of(const Seconds *seconds) {
        return (PageDays){
                .up = seconds->of[TIME_UP] > 0,
                .down = seconds->of[TIME_DOWN],
                .maintenance = seconds->of[TIME_MAINTENANCE],
                .blind = seconds->of[TIME_BLIND],
                .unstable = seconds->unstable,
        };
}

static const Field hour_fields[] = {
        FIELD(PageHour, at, FIELD_USEC),
        FIELD(PageHour, average, FIELD_USEC),
};
const ObjectType page_hour_type = OBJECT_TYPE(PageHour, "hour", hour_fields);

static const Field service_fields[] = {
        FIELD(PageService, id, FIELD_STRING),
        FIELD(PageService, label, FIELD_STRING),
        FIELD(PageService, group, FIELD_STRING),
        FIELD(PageService, folded, FIELD_BOOL),
        FIELD(PageService, badges, FIELD_STRV),
        FIELD(PageService, state, FIELD_ENUM, .names = &service_state_table),
        FIELD(PageService, waiting, FIELD_BOOL),
        FIELD(PageService, degraded, FIELD_BOOL),
        FIELD(PageService, since, FIELD_TIME),
        FIELD(PageService, up, FIELD_UINT),
        FIELD(PageService, down, FIELD_UINT),
        FIELD(PageService, maintenance, FIELD_UINT),
        FIELD(PageService, blind, FIELD_UINT),
        FIELD(PageService, unstable, FIELD_UINT),
        FIELD(PageService, incidents, FIELD_UINT),
        FIELD(PageService, longest, FIELD_UINT),
        FIELD(PageService, at_least, FIELD_BOOL),
        FIELD(PageService, days, FIELD_LIST, .object = &page_days_type),
        FIELD(PageService, hours, FIELD_LIST, .object = &page_hour_type),
};
const ObjectType page_service_type = OBJECT_TYPE(PageService, "service", service_fields);

static const Field outage_fields[] = {
        FIELD(PageOutage, service, FIELD_STRING),
        FIELD(PageOutage, since, FIELD_TIME),
        FIELD(PageOutage, until, FIELD_TIME),
        FIELD(PageOutage, again, FIELD_TIME),
        FIELD(PageOutage, unobserved, FIELD_BOOL),
        FIELD(PageOutage, first_until, FIELD_TIME),
        FIELD(PageOutage, seen_up, FIELD_TIME),
};
const ObjectType page_outage_type = OBJECT_TYPE(PageOutage, "outage", outage_fields);

static const Field update_fields[] = {
        FIELD(PageUpdate, id, FIELD_STRING),
        FIELD(PageUpdate, at, FIELD_TIME),
        FIELD(PageUpdate, edited, FIELD_TIME),
        FIELD(PageUpdate, status, FIELD_STRING),
        FIELD(PageUpdate, impact, FIELD_STRING),
        FIELD(PageUpdate, text, FIELD_STRING, .flags = FIELD_TEXT),
        FIELD(PageUpdate, title, FIELD_STRING),
        FIELD(PageUpdate, keeps_state, FIELD_BOOL),
        FIELD(PageUpdate, settled, FIELD_BOOL),
};
const ObjectType page_update_type = OBJECT_TYPE(PageUpdate, "update", update_fields);

DEFINE_STRTAB(page_step_kind, PageStepKind, "note", "early-note", "down", "down-again", "up", "unobserved");

static const Field step_fields[] = {
        FIELD(PageStep, id, FIELD_STRING),
        FIELD(PageStep, kind, FIELD_ENUM, .names = &page_step_kind_table),
        FIELD(PageStep, service, FIELD_STRING),
        FIELD(PageStep, at, FIELD_TIME),
        FIELD(PageStep, status, FIELD_STRING),
};
const ObjectType page_step_type = OBJECT_TYPE(PageStep, "step", step_fields);

static const Field former_label_fields[] = {
        FIELD(PageFormerLabel, service, FIELD_STRING),
        FIELD(PageFormerLabel, label, FIELD_STRING),
};
const ObjectType page_former_label_type = OBJECT_TYPE(PageFormerLabel, "label", former_label_fields);

static const Field incident_fields[] = {
        FIELD(PageIncident, id, FIELD_STRING),
        FIELD(PageIncident, title, FIELD_STRING),
        FIELD(PageIncident, services, FIELD_STRV),
        FIELD(PageIncident, all, FIELD_BOOL),
        FIELD(PageIncident, degraded, FIELD_STRV),
        FIELD(PageIncident, disrupted, FIELD_STRV),
        FIELD(PageIncident, since, FIELD_TIME),
        FIELD(PageIncident, until, FIELD_TIME),
        FIELD(PageIncident, recovered, FIELD_TIME),
        FIELD(PageIncident, down, FIELD_UINT),
        FIELD(PageIncident, at_least, FIELD_BOOL),
        FIELD(PageIncident, confirmed, FIELD_UINT),
        FIELD(PageIncident, locations, FIELD_UINT),
        FIELD(PageIncident, outages, FIELD_LIST, .object = &page_outage_type),
        FIELD(PageIncident, updates, FIELD_LIST, .object = &page_update_type),
        FIELD(PageIncident, steps, FIELD_LIST, .object = &page_step_type),
        FIELD(PageIncident, not_in_feed, FIELD_BOOL),
        FIELD(PageIncident, former_labels, FIELD_LIST, .object = &page_former_label_type),
};
const ObjectType page_incident_type = OBJECT_TYPE(PageIncident, "incident", incident_fields);

const PageUpdate *page_incident_report(const PageIncident *incident) {
        const PageUpdate *report = NULL;

        FOREACH (const PageUpdate, update, incident->updates) {
                if (!report || !update->settled)
                        report = update;
                if (!update->settled && (!update->keeps_state || note_status_from_string(update->status) ==
                                                                                 NOTE_MONITORING))
                        break;
        }
        return report;
}

static const Field maintenance_fields[] = {
        FIELD(PageMaintenance, id, FIELD_STRING),
        FIELD(PageMaintenance, services, FIELD_STRV),
        FIELD(PageMaintenance, text, FIELD_STRING, .flags = FIELD_TEXT),
        FIELD(PageMaintenance, announced, FIELD_TIME),
        FIELD(PageMaintenance, changed, FIELD_TIME),
        FIELD(PageMaintenance, from, FIELD_TIME),
        FIELD(PageMaintenance, until, FIELD_TIME),
        FIELD(PageMaintenance, worded, FIELD_TIME),
        FIELD(PageMaintenance, not_in_feed, FIELD_BOOL),
        FIELD(PageMaintenance, former_labels, FIELD_LIST, .object = &page_former_label_type),
};
const ObjectType page_maintenance_type = OBJECT_TYPE(PageMaintenance, "maintenance", maintenance_fields);

static const Field data_fields[] = {
        FIELD(PageData, id, FIELD_STRING),
        FIELD(PageData, name, FIELD_STRING),
        FIELD(PageData, title, FIELD_STRING),
        FIELD(PageData, description, FIELD_STRING, .flags = FIELD_TEXT),
        FIELD(PageData, links, FIELD_LIST, .object = &page_link_type),
        FIELD(PageData, url, FIELD_STRING),
        FIELD(PageData, time_zone, FIELD_STRING),
        FIELD(PageData, language, FIELD_STRING),
        FIELD(PageData, words, FIELD_STRING, .max = PAGE_WORDS_MAX_BYTES, .flags = FIELD_TEXT),
        FIELD_AS("after", PageData, after_usec, FIELD_DURATION),
        FIELD(PageData, logo, FIELD_STRING),
        FIELD(PageData, css, FIELD_STRING, .flags = FIELD_TEXT),
        FIELD(PageData, noindex, FIELD_BOOL),
        FIELD(PageData, at_root, FIELD_BOOL),
        FIELD(PageData, at, FIELD_TIME),
        FIELD(PageData, unknown_since, FIELD_TIME),
        FIELD(PageData, recorded_since, FIELD_TIME),
        FIELD(PageData, incomplete, FIELD_BOOL),
        FIELD(PageData, omitted, FIELD_UINT),
        FIELD(PageData, services, FIELD_LIST, .object = &page_service_type),
        FIELD(PageData, incidents, FIELD_LIST, .object = &page_incident_type),
        FIELD(PageData, maintenance, FIELD_LIST, .object = &page_maintenance_type),
        FIELD(PageData, called_off, FIELD_LIST, .object = &page_maintenance_type),
        FIELD(PageData, omitted_incidents, FIELD_UINT),
};
const ObjectType page_data_type = OBJECT_TYPE(PageData, "page", data_fields);
