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

# The IDs of systemd's messages about a unit.
beat_run_succeeded=7ad2d189f7e94e70a38c781354912448
beat_run_failed=d9b373ed55a64feb8242e02dbe79a49c
beat_run_skipped=0e4284a0caca4bfc81c0bb6786972673
beat_start_failed=be02cf6855d2428ba40df7e9d022f03d
beat_restarting=5eb03494b6584870a536b337290809b3
beat_stopped=9d1aaa27d60140bd96365438aad20286

# Without --boot, because the sandbox hides the boot ID of a container.
ask_journal() { # FORMAT ARGUMENT...
        timeout 10 journalctl --quiet --all --output "$@"
} 2>/dev/null

# The journal also calls it a success if a stop has killed the job, or has come before it began.
# But systemd 252 logs a stop at each automatic restart too. With LogLevelMax=notice, the journal has only the failures.
has_last_run_succeeded() {
        events=$(ask_journal export --lines=3 _PID=1 "UNIT=$MONITOR_UNIT" "MESSAGE_ID=$beat_run_succeeded" \
                "MESSAGE_ID=$beat_run_failed" "MESSAGE_ID=$beat_run_skipped" "MESSAGE_ID=$beat_restarting" \
                "MESSAGE_ID=$beat_stopped" | sed -n 's/^MESSAGE_ID=//p' | tr '\n' ' ')
        case ${events% } in
        '') [ "$service_result" = success ] ;;
        *"$beat_run_succeeded" | *"$beat_run_succeeded $beat_restarting") return 0 ;;
        "$beat_run_succeeded $beat_restarting $beat_stopped") return 0 ;;
        *) return 1 ;;
        esac
}

# OnSuccess= also fires if ExecCondition= has skipped the run, or if SIGTERM has ended a service with Type=simple.
# systemd 252 even fires it at the restart after a failure. If the next run has begun by now, the result is "success"
# without an exit code. Only the journal then knows how the last run ended.
judge_success() {
        case $service_result:${MONITOR_EXIT_CODE:-} in
        :*) exit 1 ;;
        exec-condition:*) exit 0 ;;
        success:exited) status=0 ;;
        success:killed | success:dumped) cause="was killed by signal $MONITOR_EXIT_STATUS" ;;
        *)
                has_last_run_succeeded || exit 0
                status=0 invocation=''
                ;;
        esac
}

has_failed_on_dependency() {
        ask_journal export --lines=1 _PID=1 "UNIT=${MONITOR_UNIT:-}" "MESSAGE_ID=$beat_start_failed" \
                "MESSAGE_ID=$beat_run_failed" | grep -qx JOB_RESULT=dependency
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
        if [ -n "$invocation" ] && is_output_wanted; then print_log_of_run; fi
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
