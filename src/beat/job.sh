# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- run ----

beat_signals='HUP INT QUIT TERM USR1 USR2'

# A job must also run if /tmp is full or read-only.
make_work_dir() {
        for beat_dir in "${TMPDIR:-/tmp}" /dev/shm /var/tmp; do
                beat_dir=$(mktemp -d "$beat_dir/quptime-beat.XXXXXXXX") || continue
                (cd "$beat_dir" && mkfifo stdout stderr copy last status && echo >pid) && return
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

# A file or a device gets data, such as a dump. The job writes there itself, so that it notices a full disk.
is_stdout_for_messages() {
        # shellcheck disable=SC3013
        [ -p /proc/$$/fd/1 ] || [ -S /proc/$$/fd/1 ] || [ -t 1 ] || [ /proc/$$/fd/1 -ef /dev/null ]
}

# The copy is opened before the job starts. Otherwise it could end with the first tee, before the second one has begun.
copy_from() { # FIFO
        # shellcheck disable=SC2094
        { shielded exec tee "$beat_dir/copy" <"$beat_dir/$1" 2>/dev/null & } 3>"$beat_dir/copy"
}

# The output flows from the job through tee to its destination, and a copy through cat to tail.
start_job_and_copy_output() {
        shielded exec cat "$beat_dir/copy" >"$beat_dir/last" 2>/dev/null &
        beat_cat=$!
        shielded exec tail -c 400 "$beat_dir/last" >"$beat_dir/output" 2>/dev/null &
        beat_tail=$!
        copy_from stderr >&2

        # shellcheck disable=SC3013
        if [ /proc/$$/fd/1 -ef /proc/$$/fd/2 ]; then # one pipe keeps the order of the lines
                start_job "$@" >"$beat_dir/stderr" 7>&1 2>/dev/null
        elif is_stdout_for_messages; then
                copy_from stdout
                start_job "$@" >"$beat_dir/stdout" 7>"$beat_dir/stderr" 2>/dev/null
        else
                start_job "$@" 7>"$beat_dir/stderr" 2>/dev/null
        fi
}

# Children of the job may keep its output open for ever. After 2 seconds, another reader takes the place of cat. So tail
# gets its end, and the children can go on writing.
await_output() {
        (
                detach
                sleep 2
                { cat <&3 & kill -s KILL "$beat_cat"; } 3<"$beat_dir/copy"
        ) &
        timer=$!
        await "$beat_tail"
        kill -s KILL "$timer"
        wait "$timer" "$beat_cat" # otherwise bash prints "Killed" later
} 2>/dev/null

# Like wait, but resumes after a signal.
await() {
        while :; do
                is_interrupted=
                wait "$1"
                result=$?
                [ $result -gt 128 ] && [ -n "$is_interrupted" ] || return $result
        done
}

# Exits as the job has, which is no child of this shell.
follow_job() {
        read -r status <"$beat_dir/status"
        rm -f "$beat_dir/pid"
        exit "${status:-137}"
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
        for url in $(list_urls); do
                send_to "$url" "start?rid=$run_id" && break
                [ -e "$beat_dir/pid" ] || break # the job has ended
        done
)

send_end() {
        set -- "$status?rid=$run_id"
        [ ! -s "$beat_dir/output" ] || set -- "$@" --data-binary "@$beat_dir/output"
        send "$@"
}

# Outlasts the reboot of a node.
repeat_end() {
        deadline=$(($(seconds_since_boot) + 300))
        while [ "$(seconds_since_boot)" -lt $deadline ]; do
                sleep 10
                send_end >/dev/null && break
        done
        rm -rf "$beat_dir"
}

report_end() {
        if answers=$(send_end); then
                rm -rf "$beat_dir"
                return
        fi
        warn "No node has taken the result of the job. Retrying for 5 minutes. $answers"
        # A service or a container ends with its main process, and takes the background processes with it.
        if [ -z "$beat_signal" ] && { [ "${SYSTEMD_EXEC_PID:-}" = $$ ] || [ $$ = 1 ]; }; then
                # shellcheck disable=SC2086
                trap 'rm -rf "$beat_dir"; exit "$status"' $beat_signals
                repeat_end &
                wait $!
        else
                (detach && repeat_end) &
        fi
}

# systemd and shells tell death by a signal from an exit status.
exit_like_job() {
        if [ "$status" -gt 128 ] && [ "$(kill -l "$status" 2>/dev/null)" = "${beat_signal:-none}" ]; then
                die_of "$beat_signal"
        fi
        exit "$status"
}

run() {
        { can_send && make_work_dir; } || exec "$@"

        beat_signal=
        for beat_name in $beat_signals; do
                # shellcheck disable=SC2064
                trap "forward $beat_name" "$beat_name"
        done
        shielded follow_job &
        beat_follower=$!
        if [ -n "$beat_no_output" ]; then
                start_job "$@" 7>&2 2>/dev/null
        else
                start_job_and_copy_output "$@"
        fi

        trap '' PIPE # a warning must not replace the exit status
        run_id=${beat_dir##*.}
        shielded send_start >/dev/null 2>&1 &
        starter=$!
        await "$beat_follower"
        status=$?
        [ -n "$beat_no_output" ] || await_output
        await "$starter"
        report_end
        exit_like_job
}
