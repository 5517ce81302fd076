/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "ctl/backup-host.h"

#include <string.h>

#include "api/container.h"
#include "base/list.h"
#include "base/text.h"
#include "client/units.h"
#include "config/missing.h"
#include "ctl/call.h"
#include "ctl/output.h"
#include "model/beat.h"
#include "model/document-list.h"

/* ---- jobs ---- */

static BackupJob job_of(const CheckInfo *info) {
        const bool is_unfinished = info->last_beat == 0 || info->running_since > 0;

        /* No beat shows that a job has never run, or hangs. Its outage must continue all the same. */
        if (info->state == CHECK_DOWN && is_unfinished && !info->beat_failed)
                return (BackupJob){ .check = info->check.id,
                        .at = info->since,
                        .failed = true,
                        .message = info->detail,
                        .start_delay = info->start_delay };
        return (BackupJob){ info->check.id, info->last_beat, info->beat_duration, info->beat_failed,
                info->beat_message, check_info_is_server(info), info->start_delay };
}

/* A restored failure stands until the next beat, because a job may not run again for days. But a server
 * repeats its findings within minutes, and those of a backup may have been repaired long ago. */
static bool has_findings(const BackupJob *job) {
        return job->failed && job->is_server;
}

ExitStatus backup_read_jobs(Context *context, BackupHead *head) {
        g_autoptr(GPtrArray) checks = NULL;
        const ExitStatus status = daemon_list(context, "ListChecks", &checks);

        head->jobs = object_list_new(&backup_job_type);
        FOREACH (const CheckInfo, info, checks) {
                const BackupJob job = job_of(info);

                if (info->check.type == CHECK_BEAT && (job.at > 0 || job.start_delay > 0) &&
                                !has_findings(&job))
                        g_ptr_array_add(head->jobs, backup_job_copy(&job));
        }
        return status;
}

/* The job may have reported that run to the old cluster, so calling it overdue could be a false alarm. */
static bool was_due_since(const BackupJob *job, const Check *check, usec_t created, usec_t now) {
        _cleanup_(calendar_freep) Calendar *calendar = beat_calendar_new(check);
        const Beat last = { .number = 1, .start_delay = job->start_delay };
        const usec_t expected = beat_expected_after(check, calendar, &last, job->at);

        return job->at > 0 && !job->failed && expected < now &&
               usec_add(expected, beat_allowance(check, &last)) > created;
}

ExitStatus backup_choose_jobs(
                Context *context, BackupHead *head, const Document *saved, GHashTable *new_ids) {
        g_autoptr(GHashTable) by_id = document_list_index(&document_lists[DOCUMENT_CHECKS], saved);
        g_autoptr(GHashTable) settled = g_hash_table_new(g_str_hash, g_str_equal);
        g_autoptr(GPtrArray) checks = NULL;
        const ExitStatus status = head->jobs ? daemon_list(context, "ListChecks", &checks) : STATUS_DONE;
        const usec_t now = daemon_time(context);
        const char *example = NULL;
        unsigned n_due = 0;

        FOREACH (const CheckInfo, info, checks)
                if (info->check.type != CHECK_BEAT || info->last_beat > 0 || info->running_since > 0)
                        (void) g_hash_table_add(settled, info->check.id);
        for (unsigned i = list_length(head->jobs); i-- > 0;) {
                BackupJob *job = head->jobs->pdata[i];
                const Check *check = g_hash_table_lookup(by_id, job->check ?: "");

                (void) references_rename(&backup_job_type, job, new_ids);
                if (check && !g_hash_table_contains(settled, job->check)) {
                        if (!was_due_since(job, check, head->created, now))
                                continue;
                        example = check->name;
                        n_due++;
                        job->at = 0;
                        if (job->start_delay > 0)
                                continue;
                }
                (void) backup_job_free(g_ptr_array_steal_index(head->jobs, i));
        }
        if (n_due > 0)
                warn("A server or job that was due after the backup waits for its next beat. This applies "
                     "to %u %s "
                     "%s.",
                                n_due, n_due == 1 ? "check:" : "checks, such as", example);
        return status;
}

static void append_last_run(GString *json, const BackupJob *job) {
        g_autofree char *at = usec_to_rfc3339(job->at, /* without_fraction= */ false),
                        *duration = usec_to_duration(job->duration);

        append_field(json, "at", at);
        if (job->duration > 0)
                append_field(json, "duration", duration);
        append_field(json, "fail", job->failed ? "true" : "false");
        if (job->is_server)
                append_field(json, "findings", "true");
        append_field(json, "message", job->message ?: "");
}

ExitStatus backup_restore_jobs(Context *context, const BackupHead *head) {
        FOREACH (const BackupJob, job, head->jobs) {
                g_autofree char *start_delay = usec_to_duration(job->start_delay);
                g_autoptr(GString) json = g_string_new("{");
                _cleanup_(answer_freep) Answer *answer = NULL;
                ExitStatus status;

                append_field(json, "id_or_name", job->check);
                g_string_append(json, ",\"options\":{");
                if (job->at > 0)
                        append_last_run(json, job);
                else
                        append_field(json, "log", "true");
                if (job->start_delay > 0)
                        append_field(json, "start_delay", start_delay);
                status = daemon_call(context, "Beat", g_string_append(json, "}}")->str, &answer);
                if (status != STATUS_DONE)
                        return status;
        }
        return STATUS_DONE;
}

/* ---- units ---- */

/* The name becomes a part of a command. */
static bool is_optional_unit(const char *name) {
        return g_str_has_prefix(name, "quptime-") && !g_str_equal(name, "quptime-control.socket") &&
               !name[strspn(name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "@._-")];
}

char **backup_enabled_units(void) {
        static const char *const paths[] = { "/etc/systemd/system/sockets.target.wants",
                "/etc/systemd/system/timers.target.wants" };
        g_autoptr(GStrvBuilder) units = g_strv_builder_new();

        for (size_t i = 0; i < G_N_ELEMENTS(paths); i++) {
                g_autoptr(GDir) directory = g_dir_open(paths[i], 0, NULL);
                const char *name;

                while (directory && (name = g_dir_read_name(directory)))
                        if (is_optional_unit(name))
                                g_strv_builder_add(units, name);
        }
        return g_strv_builder_end(units);
}

/* Another node may have served the pages, and a stored backup may list no units. */
static char **likely_units(const BackupHead *head, const Document *saved) {
        g_autoptr(GStrvBuilder) units = g_strv_builder_new();

        for (char **unit = head->units; unit && *unit; unit++)
                g_strv_builder_add(units, *unit);
        if (list_length(saved->pages) > 0 || text_is_set(saved->beat_url))
                g_strv_builder_add(units, PUBLIC_SOCKET_UNIT);
        if (text_is_set(saved->private_url))
                g_strv_builder_add(units, "quptime-http-private.socket");
        g_strv_builder_add(units, "quptime-backup.timer");
        return g_strv_builder_end(units);
}

static bool is_of_main_package(const char *unit) {
        return g_str_equal(unit, "quptime-backup.timer") || g_str_has_prefix(unit, "quptime-page@") ||
               g_str_has_prefix(unit, "quptime-runner@");
}

static bool is_of_http_package(const char *unit) {
        return g_str_equal(unit, "quptime-http.socket") || g_str_equal(unit, PUBLIC_SOCKET_UNIT) ||
               g_str_equal(unit, "quptime-http-private.socket") ||
               g_str_equal(unit, "quptime-http-api.socket");
}

/* systemctl enables nothing if one unit is missing, so each package has its own command. Other units get
 * none: quptime-beat.timer fails without its URL file, and a user's own unit is not on this host. */
void backup_name_units(const Context *context, const BackupHead *head, const Document *saved) {
        sd_bus *bus = context->client ? client_message_bus(context->client) : NULL;
        g_auto(GStrv) wanted = likely_units(head, saved),
                      enabled = context->host || context->machine ? NULL : backup_enabled_units();
        g_autoptr(GString) own = g_string_new(NULL), of_http = g_string_new(NULL);
        g_autoptr(GString) others = g_string_new(NULL);

        if (is_in_container())
                return;
        for (char **unit = wanted; *unit; unit++) {
                if (!is_optional_unit(*unit) || strv_has(enabled, *unit) || strv_has(unit + 1, *unit))
                        continue;
                if (is_of_main_package(*unit))
                        g_string_append_printf(own, " %s", *unit);
                else if (is_of_http_package(*unit))
                        g_string_append_printf(of_http, " %s", *unit);
                else
                        g_string_append_printf(others, "%s%s", others->len > 0 ? ", " : "", *unit);
        }
        if (own->len > 0)
                inform(context,
                                "A restore enables no sockets or timers. If this host needs them, run "
                                "\"systemctl enable --now%s\".",
                                own->str);
        if (of_http->len > 0)
                inform(context, "To serve HTTP on this host, %srun \"systemctl enable --now%s\".",
                                unit_is_installed(bus, PUBLIC_SOCKET_UNIT)
                                                ? ""
                                                : "install the package quptime-http, and ",
                                of_http->str);
        if (others->len > 0)
                inform(context,
                                "The old host also ran %s. See \"Set up the new host\" in \"man "
                                "quptime-recovery\".",
                                others->str);
}
