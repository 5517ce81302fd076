/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Has quptime-runner run a monitoring plug-in. The exit status is the result. */

#include <string.h>

#include "base/names.h"
#include "base/text.h"
#include "model/command-login.h"
#include "model/plugin-output.h"
#include "model/to-phrase.h"
#include "net/clock.h"
#include "net/runner-call.h"
#include "probes/context.h"

enum { PLUGIN_OK, PLUGIN_WARNING, PLUGIN_CRITICAL, PLUGIN_UNKNOWN };

static void finish_exited(Probe *probe, const RunResult *result) {
        const bool has_output = result->output[strspn(result->output, " \n")] != '\0';
        g_autofree char *summary = plugin_output_summary(has_output ? result->output : result->errors);
        /* The output of a plug-in for Nagios names its result. That of another program does not. */
        const bool is_plugin = result->status <= PLUGIN_UNKNOWN && !text_is_set(probe->check->down_on);
        g_autofree char *text =
                        is_plugin && *summary ? NULL : exit_status_to_phrase((int64_t) result->status);
        const bool is_down = check_is_down_on(probe->check, result->status) > 0;

        probe->is_answer = true;
        if (result->status == PLUGIN_OK)
                probe_finish(probe, OBSERVATION_OK, "");
        else
                probe_finish_with(probe, is_down ? OBSERVATION_FAILED : OBSERVATION_ABSTAINED,
                                &(Reason){ .kind = is_down ? REASON_PLUGIN_FAILED : REASON_OTHER,
                                                .status = result->status,
                                                .text = text,
                                                .quote = summary });
}

static void on_done(void *userdata, const RunResult *received) {
        _cleanup_(run_result_freep) RunResult *result = run_result_copy(received);
        Probe *probe = userdata;

        /* The runner does this too, but is another process, which this one does not rely on. */
        command_mask_output(probe->check->target, &result->output);
        command_mask_output(probe->check->target, &result->errors);
        (void) g_hash_table_replace(probe->context->readings, g_strdup(probe->check->id),
                        plugin_output_readings(result->output));
        /* A plug-in may be costly, or its service may limit the rate. */
        if (result->end == RUN_EXITED || result->end == RUN_ABORTED)
                probe_note_reached(probe);
        if (result->end == RUN_EXITED) {
                finish_exited(probe, result);
                return;
        }
        /* A plug-in that waited for the runner did not get its time. */
        probe->late |= probe->observation->connect > probe->timeout / 4;
        if (result->end == RUN_TIMED_OUT)
                probe_finish_as(probe, OBSERVATION_FAILED, REASON_TIMEOUT, result->errors);
        else
                probe_finish_with(probe, OBSERVATION_ABSTAINED,
                                &(Reason){ .text = result->errors, .hint = result->hint });
}

static const char *on_starting(void *userdata) {
        Probe *probe = userdata;

        probe->observation->connect = now_boottime() - probe->began_usec;
        return NULL;
}

static int exec_start(Probe *probe) {
        const RunnerCallSpec spec = {
                .runner = RUNNER_CHECKS,
                .request = { .command = probe->check->target, .timeout = probe->timeout },
                .starting = on_starting,
                .done = on_done,
                .userdata = probe,
        };

        return runner_call_new(probe->context->network->event, &spec, (RunnerCall **) &probe->work);
}

static void exec_expired(Probe *probe) {
        runner_call_expire(probe->work);
}

static void exec_cancel(Probe *probe) {
        probe->work = runner_call_free(probe->work);
}

const ProbeVTable exec_probe = {
        .start = exec_start,
        .expired = exec_expired,
        .cancel = exec_cancel,
};
