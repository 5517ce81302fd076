# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- on-success, on-failure: the end of a service that is not wrapped ----
#
# OnSuccess= or OnFailure= of the service starts a unit that runs this. The verb says which of them has fired.
# The variables MONITOR_* of systemd.exec(5) have the details, but they may be those of the previous or the next run.

warn_of_unknown_service() {
        warn 'systemd has not said how the service ended, so no success can be reported.' \
                'That needs systemd 251, and exactly one service that names this unit.' \
                'Otherwise, put "quptime-beat run" before the program in its ExecStart=. See quptime-jobs(7).'
}

# OnSuccess= also fires if ExecCondition= has skipped the run, or if SIGTERM has ended a service with Type=simple.
judge_success() {
        case $service_result:${MONITOR_EXIT_CODE:-} in
        :*) exit 1 ;;
        success:killed) cause="was killed by signal $MONITOR_EXIT_STATUS" ;;
        success:*) status=0 ;;
        *) exit 0 ;;
        esac
}

# Without --boot, because the sandbox hides the boot ID of a container.
ask_journal() { # FORMAT ARGUMENT...
        timeout 10 journalctl --quiet --all --output "$@"
} 2>/dev/null

# The two messages are those of a failed start and of a failed run.
has_failed_on_dependency() {
        ask_journal export --lines=1 _PID=1 "UNIT=${MONITOR_UNIT:-}" MESSAGE_ID=be02cf6855d2428ba40df7e9d022f03d \
                MESSAGE_ID=d9b373ed55a64feb8242e02dbe79a49c | grep -qx JOB_RESULT=dependency
}

judge_failure() {
        ! has_failed_on_dependency || service_result=dependency
        case $service_result:${MONITOR_EXIT_STATUS:-} in
        dependency:*) cause='did not start, because a dependency failed' invocation='' ;;
        success:* | exec-condition:* | :*) cause='has failed' invocation='' ;; # the details are not those of this run
        exit-code:[1-9]*) status=$MONITOR_EXIT_STATUS ;;
        signal:[A-Z]* | core-dump:[A-Z]*) cause="was killed by signal $MONITOR_EXIT_STATUS" ;;
        *) cause="has failed ($service_result)" ;;
        esac
}

# A line that the journal reads after the end of the service has its unit, but no invocation. That is often the error.
# So this counts the unit's last lines since the run began. --since with --lines would print the first ones.
print_log_of_run() {
        began=$(ask_journal short-unix "INVOCATION_ID=$invocation" + "_SYSTEMD_INVOCATION_ID=$invocation" | sed 's/ .*//; q')
        of_unit=_SYSTEMD_UNIT=$MONITOR_UNIT
        n_lines=$(ask_journal export --reverse --lines=20 "--since=@$began" "$of_unit" | grep -c ^__CURSOR=)
        ask_journal cat "--lines=$n_lines" "$of_unit"
}

# The cause comes last, because a node keeps the end of the messages.
print_service_messages() {
        if [ -n "$invocation" ] && [ -z "$beat_no_output" ]; then print_log_of_run; fi
        [ -z "$cause" ] || printf '%s %s\n' "${MONITOR_UNIT:-The service}" "$cause"
}

report_service() {
        status=fail cause='' service_result=${MONITOR_SERVICE_RESULT:-} invocation=${MONITOR_INVOCATION_ID:-}
        [ -n "$service_result" ] || warn_of_unknown_service
        timeout 5 journalctl --sync
        if [ "$beat_verb" = on-success ]; then judge_success; else judge_failure; fi

        { can_send && make_work_dir; } || exit 1
        print_service_messages | tail -c 400 >"$beat_dir/output"
        run_id=${beat_dir##*.} beat_signal=''
        find_timeout
        set_deadline
        report_end
        exit 0
}
