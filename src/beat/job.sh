# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- run ----

beat_signals='HUP INT QUIT TERM USR1 USR2'

# After su, a job must still be able to open /dev/stderr. The directory keeps other processes out.
make_work_files() {
        mkfifo -m 622 messages && mkfifo onward copy last status result intact && echo >pid
}

# A job must also run if /tmp is full or read-only.
make_work_dir() {
        for beat_dir in "${TMPDIR:-/tmp}" /dev/shm /var/tmp; do
                beat_dir=$(mktemp -d "$beat_dir/quptime-beat.XXXXXXXX") || continue
                (cd "$beat_dir" && make_work_files) && return
                rm -rf "$beat_dir"
        done 2>/dev/null
        warn "Cannot report, because no temporary directory is writable."
        return 1
}

# For a background process that must outlive a signal to the whole process group.
shielded() {
        # shellcheck disable=SC2086
        trap '' $beat_signals
        "$@"
}

# For a background process that may outlive the script. It must not hold the caller's pipes and locks.
detach() {
        exec >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
}

# The shell ignores SIGINT and SIGQUIT in a background job, and dash and BusyBox cannot undo that. But while a job is in
# the foreground, the shell runs no trap, and so forwards no signal. Therefore the job runs in the foreground of an inner
# subshell, and first kills the outer one. That makes this function return. The job's standard error is descriptor 7.
start_job() (
        beat_outer=$(exec sh -c 'echo $PPID')
        (
                # shellcheck disable=SC2086
                trap : $beat_signals
                {
                        # shellcheck disable=SC2016
                        sh -c 'echo $$ >"$1/pid"; kill -s KILL "$2"; shift 2; exec "$@" 2>&7 7>&-' \
                                quptime-beat "$beat_dir" "$beat_outer" "$@"
                } 2>/dev/null
                echo $? >&2
        ) 2>"$beat_dir/status" # opened now, because the job may clean /tmp
        exit # otherwise the shell would merge the two subshells
)

# Writes the messages to their destination. The job cannot notice a failure here, so this marks it.
# The mark is a rename, which needs no free space.
deliver_messages() {
        # tail ends only when all have closed the copy. So to wait for tail is to wait for the last write.
        exec >&2 2>/dev/null 3>"$beat_dir/copy" <"$beat_dir/onward"
        failures=0
        until cat; do
                mv "$beat_dir/intact" "$beat_dir/lost"
                if [ -p /proc/self/fd/1 ] || [ -S /proc/self/fd/1 ]; then
                        # Break the job's pipe too. tee would read on in a service, which ignores SIGPIPE.
                        # shellcheck disable=SC3013
                        [ ! "/proc/$beat_tee/fd/0" -ef "$beat_dir/messages" ] || kill -s KILL "$beat_tee"
                        return
                fi
                # A full log must not stop the job, which may even be the one that makes room.
                failures=$((failures + 1))
                [ "$failures" -lt 100 ] || exec cat >/dev/null
        done
}

# Messages are what goes to the destination of the standard error. A standard output with a destination of its own may
# be data, such as a dump, and is left to the job.
#
#   job -messages-> tee -onward-> deliver_messages
#                       -copy---> cat -last-> tail
#
# Each process opens its input last. So all pipes are open when the job starts.
start_job_and_copy_messages() {
        shielded exec cat "$beat_dir/copy" >"$beat_dir/last" 2>/dev/null &
        beat_cat=$!
        shielded exec tail -c 400 "$beat_dir/last" >"$beat_dir/output" 2>/dev/null &
        beat_tail=$!
        shielded exec tee "$beat_dir/copy" >"$beat_dir/onward" 2>/dev/null <"$beat_dir/messages" &
        beat_tee=$!
        shielded deliver_messages &

        # shellcheck disable=SC3013
        if [ /proc/$$/fd/1 -ef /proc/$$/fd/2 ]; then # one pipe keeps the order of the lines
                start_job "$@" >"$beat_dir/messages" 7>&1 2>/dev/null
        else
                start_job "$@" 7>"$beat_dir/messages" 2>/dev/null
        fi
}

# Children of the job may keep its output open for ever. After 2 seconds, another reader takes the place of cat. So tail
# gets its end, and the children can go on writing.
abandon_copy() {
        detach
        sleep 2
        # This blocks unless a child has the pipe open. So a slow destination gets all the time that it needs.
        [ -n "$beat_signal" ] || true <"$beat_dir/messages"
        { cat <&3 & kill -s KILL "$beat_cat"; } 3<"$beat_dir/copy"
}

# A signal interrupts wait. If a child ends at that moment, bash reaps it but forgets that. A second wait for it would
# last until all other children have ended, and then return 255. So wait only for a process that exists, and never take
# the job's status from wait.
must_wait_for() { # PID
        [ -n "$is_interrupted" ] && kill -0 "$1" 2>/dev/null
}

await_messages() {
        is_interrupted=yes
        while must_wait_for "$beat_tail"; do
                is_interrupted=
                abandon_copy &
                timer=$!
                wait "$beat_tail"
                kill -s KILL "$timer"
                wait "$timer"
        done
        wait "$beat_cat" # otherwise bash prints "Killed" later
} 2>/dev/null

fail_if_messages_were_lost() {
        [ "$status" = 0 ] && [ -e "$beat_dir/lost" ] || return 0
        status=1
        echo "quptime-beat: The job exited with 0, but its output could not be written. Is the disk full?" \
                >"$beat_dir/output"
} 2>/dev/null

# Like wait, but resumes after a signal.
await() { # PID
        is_interrupted=yes
        while must_wait_for "$1"; do
                is_interrupted=
                wait "$1"
        done
}

# Ends with the job, which is no child of this shell, and prints its exit status.
follow_job() {
        read -r status <"$beat_dir/status"
        rm -f "$beat_dir/pid"
        echo "${status:-137}"
}

die_of() { # SIGNAL
        trap - "$1"
        kill -s "$1" $$
}

forward() { # SIGNAL
        beat_signal=$1 is_interrupted=yes
        job=$(cat "$beat_dir/pid" 2>/dev/null) || return 0 # it has ended
        if [ -z "$job" ]; then # it has not started
                rm -rf "$beat_dir"
                die_of "$1"
        fi
        case $1 in
        INT | QUIT) [ ! -t 0 ] || return 0 ;; # the terminal has sent it to the job too
        esac
        kill -s "$1" "$job" 2>/dev/null
}

# A start that arrives after the end would count as a run that never ends.
send_start() (
        set -f
        plan_route
        for beat_next in $beat_route; do
                ask_node "$beat_next" "start?rid=$run_id" && break
                [ -e "$beat_dir/pid" ] || break # the job has ended
        done
)

send_end() {
        set -- "$status?rid=$run_id"
        [ ! -s "$beat_dir/output" ] || set -- "$@" --data-binary "@$beat_dir/output"
        send "$@"
}

# Outlasts the reboot of a node. The sandbox of a service may hide /proc/uptime, and the clock may be set back.
repeat_end() {
        deadline=$(($(date +%s) + 300)) tries=0
        while [ "$(date +%s)" -lt $deadline ] && [ $tries -lt 30 ]; do
                tries=$((tries + 1))
                sleep 10
                send_end >/dev/null && break
        done
        rm -rf "$beat_dir"
}

# The end of a service or container kills its background processes. A desktop's terminal may be a service too.
is_in_service() {
        [ $$ = 1 ] || [ "${SYSTEMD_EXEC_PID:-}" = $$ ] || { [ -n "${INVOCATION_ID:-}" ] && [ ! -t 0 ]; }
}

report_end() {
        trouble="No node has taken the result of the job."
        if answers=$(send_end); then
                rm -rf "$beat_dir"
        elif ! is_in_service; then
                warn "$trouble Retrying for 5 minutes. $answers"
                (detach && repeat_end) &
        elif [ -n "$beat_signal" ]; then # do not delay the stop
                warn "$trouble Retrying until the service ends, for at most 5 minutes. $answers"
                (detach && repeat_end) &
        else
                # shellcheck disable=SC2086
                trap 'rm -rf "$beat_dir"; exit "$status"' $beat_signals
                warn "$trouble Retrying for 5 minutes. $answers"
                repeat_end &
                wait $!
        fi
}

# systemd and shells tell death by a signal from an exit status.
exit_like_job() {
        if [ "$status" -gt 128 ] && [ "$(kill -l "$status" 2>/dev/null)" = "${beat_signal:-none}" ]; then
                die_of "$beat_signal"
        fi
        exit "$status"
}

# Sets status. It arrives through descriptor 7, an open pipe, because the job may fill or clean /tmp.
run_job() {
        shielded follow_job >&7 &
        beat_follower=$!
        if [ -n "$beat_no_output" ]; then
                start_job "$@" 7>&2 2>/dev/null
        else
                start_job_and_copy_messages "$@"
        fi

        trap '' PIPE # a warning must not replace the exit status
        run_id=${beat_dir##*.}
        shielded send_start >/dev/null 2>&1 &
        starter=$!
        await "$beat_follower"
        echo 137 >&7 # the first line only if the follower was killed
        read -r status <&7 || status=137
}

run() {
        { can_send && make_work_dir; } || exec "$@"
        (exec 7>&2) || exec 2>/dev/null # a closed descriptor cannot be passed on

        beat_signal=
        for beat_name in $beat_signals; do
                # shellcheck disable=SC2064
                trap "forward $beat_name" "$beat_name"
        done
        run_job "$@" 7<>"$beat_dir/result"
        [ -n "$beat_no_output" ] || await_messages
        fail_if_messages_were_lost
        await "$starter"
        report_end
        exit_like_job
}

run_line() {
        for beat_shell in bash sh ash ksh mksh; do
                if "$beat_shell" -o pipefail -c : </dev/null >/dev/null 2>&1; then
                        run "$beat_shell" -o pipefail -c "$beat_line" # does not return
                fi
        done
        # As a message of the job, the warning also reaches the nodes.
        # shellcheck disable=SC2016
        run sh -c 'echo "$0: $1" >&2; exec sh -c "$2"' quptime-beat \
                "No shell here has pipefail, so only the last command of a pipe can fail the job. Install bash." \
                "$beat_line"
}
