/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "reports/reporter.h"

#include <assert.h>
#include <string.h>

#include "alerts/reports.h"
#include "config/report-fit.h"
#include "loop/timing.h"
#include "reports/reading.h"
#include "wire/codec.h"

typedef struct Job {
        Reporter *reporter;
        char *alert_id;
        ReportReading *reading;
        Call *caller;    /* NULL: the report is due */
        ReportPlan plan; /* of one that is due */
} Job;

struct Reporter {
        LocalNode *local;
        Archive *archive;
        TestMessages *tests;
        sd_event_source *timer;
        GPtrArray *jobs;     /* of Job */
        bool was_master;     /* at the last look */
        bool is_sending_due; /* one at a time, so that the history stays free for clients */
};

static void job_free(void *p) {
        Job *job = p;

        if (job->caller)
                call_fail(job->caller, CHANGE_REFUSED, "The node has stopped. The report was not sent.");
        (void) report_reading_free(job->reading);
        g_free(job->alert_id);
        g_free(job);
}

static Job *start(Reporter *reporter, const Alert *alert, const HistoryFilter *filter, report_read_t done) {
        Job *job = g_new0(Job, 1);

        job->reporter = reporter;
        job->alert_id = g_strdup(alert->id);
        job->reading = report_reading_new(reporter->archive, alert, filter, done, job);
        g_ptr_array_add(reporter->jobs, job);
        return job;
}

/* ---- reports that are due ---- */

static void send_next_due(Reporter *reporter);

/* After a failure, the next look tries again. */
static void on_committed(void *userdata, const ManagerAnswer *answer) {
        Reporter *reporter = userdata;

        reporter->is_sending_due = false;
        if (answer->outcome == CHANGE_DONE)
                send_next_due(reporter);
}

static void commit(
                Reporter *reporter, const char *alert_id, const ReportPlan *plan, const ReportText *text) {
        LocalNode *local = reporter->local;

        reporter->is_sending_due = true;
        local_change(local,
                        report_change(local->value, alert_id, plan, text, local_node_id(local),
                                        local_term(local), local_time(local)),
                        /* deadline_usec= */ 0, on_committed, reporter);
}

/* Another master may have sent it meanwhile, or the alert may have been edited. */
static bool is_still_due(const Job *job) {
        const LocalNode *local = job->reporter->local;
        const ReportPlan plan = report_plan(local->value, job->alert_id, local_time(local));

        return local_is_master(local) && plan.step == REPORT_SEND && plan.from == job->plan.from &&
               plan.to == job->plan.to;
}

/* The error names a file of the node and a command, so a customer does not get it. */
static char *excuse_of(const Job *job, const ReportResult *result) {
        const Alert *alert = value_object(job->reporter->local->value, RECORD_ALERT, job->alert_id);

        if (!alert || alert->customer)
                return g_strdup("The figures could not be read.");
        return g_strconcat("The figures could not be read. ", result->error, NULL);
}

/* A report is also the proof that its alert works. So it leaves even if the history cannot be read. */
static void on_due_read(void *userdata, const ReportResult *result) {
        Job *job = userdata;
        Reporter *reporter = job->reporter;
        g_autofree char *excuse = excuse_of(job, result);
        const ReportText without_figures = { (char *) "without figures", excuse };
        const bool has_waited_enough = local_time(reporter->local) > job->plan.to + USEC_PER_DAY;

        reporter->is_sending_due = false;
        if (is_still_due(job) && (result->text || has_waited_enough))
                commit(reporter, job->alert_id, &job->plan, result->text ?: &without_figures);
        (void) g_ptr_array_remove_fast(reporter->jobs, job);
}

/* Returns false if the alert needs nothing. */
static bool take_step(Reporter *reporter, const char *alert_id) {
        const LocalNode *local = reporter->local;
        const ReportPlan plan = report_plan(local->value, alert_id, local_time(local));

        if (plan.step == REPORT_SEND) {
                reporter->is_sending_due = true;
                start(reporter, value_object(local->value, RECORD_ALERT, alert_id),
                                &(HistoryFilter){ .from = plan.from, .to = plan.to }, on_due_read)
                                ->plan = plan;
        } else if (plan.step != REPORT_WAIT)
                commit(reporter, alert_id, &plan, /* text= */ NULL);
        return plan.step != REPORT_WAIT;
}

static bool take_first_step(Reporter *reporter, RecordKind kind) {
        size_t n;
        Record *const *records = value_slice(reporter->local->value, kind, &n);

        for (size_t i = 0; i < n; i++)
                if (take_step(reporter, records[i]->id))
                        return true;
        return false;
}

static void send_next_due(Reporter *reporter) {
        if (reporter->is_sending_due || !local_is_master(reporter->local))
                return;
        if (!take_first_step(reporter, RECORD_ALERT))
                (void) take_first_step(reporter, RECORD_REPORTED); /* of alerts that are gone */
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata);

static void look_later(Reporter *reporter) {
        (void) timer_arm(reporter->local->event, &reporter->timer, now_boottime() + timing()->reports,
                        TIMER_RELAXED, on_timer, reporter);
}

/* A new master leaves out one look. Until the votes have arrived, all checks would need attention. */
static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        Reporter *reporter = userdata;

        if (reporter->was_master)
                send_next_due(reporter);
        reporter->was_master = local_is_master(reporter->local);
        look_later(reporter);
        return 0;
}

/* ---- reports on request ---- */

static void on_requested_read(void *userdata, const ReportResult *result) {
        Job *job = userdata;
        Call *caller = TAKE_PTR(job->caller);

        if (!result->text)
                call_fail(caller, result->outcome, "%s", result->error);
        else if (result->is_empty)
                call_fail(caller, CHANGE_REFUSED,
                                "The report would be empty: the alert applies to no check of this time.");
        else
                test_messages_report(job->reporter->tests, job->alert_id, result->text, caller);
        (void) g_ptr_array_remove_fast(job->reporter->jobs, job);
}

void reporter_send(Reporter *reporter, const char *id_or_name, const char *filter, Call *call) {
        const Alert *alert = value_alert(reporter->local->value, id_or_name);
        _cleanup_(history_filter_freep) HistoryFilter *decoded = NULL;
        g_autofree char *error = NULL;

        if (!alert)
                call_fail_missing(call, "alert", id_or_name);
        else if (!alert_takes_reports(alert))
                call_fail(call, CHANGE_INVALID, "Alert %s cannot get a report: " REPORT_UNFIT_TEXT ".",
                                alert->name);
        else if (codec_decode_as(&history_filter_type, filter, strlen(filter), CODEC_PEOPLE,
                                 (void **) &decoded, &error) < 0)
                call_fail(call, CHANGE_INVALID, "%s", error);
        else
                start(reporter, alert, decoded, on_requested_read)->caller = call;
}

/* ---- lifecycle ---- */

Reporter *reporter_new(Archive *archive, TestMessages *tests) {
        Reporter *reporter = g_new0(Reporter, 1);

        assert(archive && tests);

        reporter->local = archive_local(archive);
        reporter->archive = archive;
        reporter->tests = tests;
        reporter->jobs = g_ptr_array_new_with_free_func(job_free);
        look_later(reporter);
        return reporter;
}

Reporter *reporter_free(Reporter *reporter) {
        if (!reporter)
                return NULL;

        calls_forget(reporter->local->calls, reporter);
        (void) sd_event_source_disable_unref(reporter->timer);
        g_ptr_array_unref(reporter->jobs);
        g_free(reporter);
        return NULL;
}
