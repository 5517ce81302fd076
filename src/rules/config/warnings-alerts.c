/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Warnings about the settings of an alert. */

#include "base/list.h"
#include "base/text.h"
#include "config/ended-services.h"
#include "config/own-host.h"
#include "config/unstable-fit.h"
#include "config/warnings-survey.h"

static Recurrence periods_of(const Alert *alert, const Calendar *calendar) {
        const Recurrence hours = recurrence_of_hours(calendar, alert->hours_for_usec);

        return recurrence_in_turn(hours, turn_of(alert->turn));
}

Occurrence alert_hours_at(const Alert *alert, const Calendar *calendar, usec_t instant) {
        const Recurrence hours = periods_of(alert, calendar);

        return recurrence_at(&hours, instant);
}

static void survey_end_of_hours(Survey *survey, const Alert *alert, const Calendar *calendar) {
        const Recurrence hours = periods_of(alert, calendar);
        const Occurrence last = recurrence_last(&hours, survey->now);
        g_autofree char *end = occurrence_exists(last) ? calendar_format(calendar, last.end) : NULL;

        if (end)
                survey_report(survey, WARNING_ENDING_HOURS, "alert", alert->name,
                                "the hours of alert %s never start again after %s, so it then reports no "
                                "outage",
                                alert->name, end);
}

/* Calendars are slow, so a change examines only the hours that it changes. */
static void survey_hours(Survey *survey, const Alert *alert) {
        g_autofree char *times = NULL;
        const Calendar *calendar;

        if (!text_is_set(alert->hours))
                return;
        times = g_strjoin("\n", alert->hours, alert->turn, NULL);
        if (!survey_is_new(survey, WARNING_PAST_HOURS, alert->id, times))
                return;
        calendar = survey_calendar(survey, alert->hours);
        if (!calendar)
                survey_report(survey, WARNING_UNREADABLE_HOURS, "alert", alert->name,
                                "this node cannot read the hours of alert %s, so as master it sends at any "
                                "time",
                                alert->name);
        else if (!occurrence_exists(alert_hours_at(alert, calendar, survey->now)))
                survey_report(survey, WARNING_PAST_HOURS, "alert", alert->name,
                                "the hours of alert %s never start again, so it reports no outage",
                                alert->name);
        else if (near_miss_of_schedule(alert->hours))
                survey_report(survey, WARNING_HOURS_AS_DATE, "alert", alert->name,
                                "the hours \"%s\" of alert %s mean a month and a day, so it is silent for "
                                "the rest of the year",
                                alert->hours, alert->name);
        else
                survey_end_of_hours(survey, alert, calendar);
}

static void survey_unstable(Survey *survey, const Alert *alert) {
        const UnstableFit fit = alert_unstable_fit(alert);
        const bool is_subject = fit == UNSTABLE_MISREAD_BY_SUBJECT;
        ConfigWarning *warning;

        if (fit == UNSTABLE_LACKS_BLOCK &&
                        survey_is_new(survey, WARNING_PRESET_LACKS_UNSTABLE, alert->id, NULL))
                survey_report(survey, WARNING_PRESET_LACKS_UNSTABLE, "alert", alert->name,
                                "alert %s gets UNSTABLE only if no other alert does, because its preset has "
                                "the event \"expiring\" but not \"unstable\"",
                                alert->name);
        if ((!is_subject && fit != UNSTABLE_MISREAD_BY_BODY) ||
                        !survey_is_new(survey, WARNING_TEMPLATE_LACKS_UNSTABLE, alert->id,
                                        is_subject ? "subject" : "body"))
                return;
        warning = survey_report(survey, WARNING_TEMPLATE_LACKS_UNSTABLE, "alert", alert->name,
                        "alert %s gets UNSTABLE only if no other alert does, because its %s template uses "
                        ".Event but does not name UNSTABLE",
                        alert->name, is_subject ? "subject" : "body");
        if (is_subject)
                warning_set_field(warning, "subject_template");
}

static void survey_alert(Survey *survey, const Alert *alert) {
        const EndedService *ended = ended_service_of(alert);
        ConfigWarning *warning;

        survey_nodes(survey, WARNING_NO_SENDER, alert->id, alert->name, alert->senders);
        survey_hours(survey, alert);
        survey_zone(survey, "alert", alert->id, alert->name, alert->time_zone, "its messages and reports");
        survey_unstable(survey, alert);
        survey_paste(survey, "alert", alert->id, alert->name, near_miss_of_settings(alert));
        if (!alert->is_default)
                survey_tags(survey, "alert", alert->id, alert->name, alert->tags);
        else if (alert->tags && *alert->tags &&
                        survey_is_new(survey, WARNING_NEEDLESS_TAGS, alert->id, NULL))
                survey_report(survey, WARNING_NEEDLESS_TAGS, "alert", alert->name,
                                "alert %s is a default alert, so it also applies to checks without its tags",
                                alert->name);
        if (text_is_set(alert->ca) && g_str_has_prefix(alert->preset_origin ?: "", "http://") &&
                        survey_is_new(survey, WARNING_NEEDLESS_CA, alert->id, NULL))
                survey_report(survey, WARNING_NEEDLESS_CA, "alert", alert->name,
                                "alert %s has a CA, but sends without TLS", alert->name);
        if (alert->report != REPORT_OFF && text_is_set(alert->body_template) &&
                        survey_is_new(survey, WARNING_REPORT_BESIDE_TEMPLATE, alert->id, NULL))
                survey_report(survey, WARNING_REPORT_BESIDE_TEMPLATE, "alert", alert->name,
                                "the report of alert %s ignores its template, and shows the names and "
                                "outages of its checks",
                                alert->name);
        if (near_miss_of_ntfy_server(alert) &&
                        survey_is_new(survey, WARNING_TOPIC_IN_SERVER, alert->id, NULL))
                survey_report(survey, WARNING_TOPIC_IN_SERVER, "alert", alert->name,
                                "the server of alert %s ends with a topic, so ntfy shows raw JSON instead "
                                "of the message",
                                alert->name);
        if (!ended || !survey_is_new(survey, WARNING_ENDED_SERVICE, alert->id, ended->fate))
                return;
        warning = survey_report(survey, WARNING_ENDED_SERVICE, "alert", alert->name, "alert %s %s",
                        alert->name, ended->fate);
        warning_set_advice(warning, ended->remedy);
}

static void survey_link(Survey *survey) {
        const Document *document = survey->document;
        const bool links_to_cockpit = text_is_set(document->cockpit_url);
        const char *url = links_to_cockpit ? document->cockpit_url : document->private_url;
        ConfigWarning *warning;

        if (!text_is_set(url) || !names_own_host(url) ||
                        !survey_is_new(survey, WARNING_LOOPBACK_LINK, /* id= */ NULL, url))
                return;
        warning = survey_report(survey, WARNING_LOOPBACK_LINK, "cluster", /* name= */ NULL,
                        "notifications link to a loopback address, which a phone or another computer cannot "
                        "open");
        warning_set_field(warning, links_to_cockpit ? "cockpit_url" : "private_url");
}

void survey_alerts(Survey *survey) {
        survey_link(survey);
        FOREACH (const Alert, alert, survey->document->alerts)
                if (!alert->disabled)
                        survey_alert(survey, alert);
}
