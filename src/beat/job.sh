# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- run ----

# A job may look for its own name with "pgrep -f", and skip its work if it finds another process. So the script starts
# itself again, with its arguments in the environment. Each has a variable, because the kernel limits the size of one.
hide_arguments() {
        { [ -f "$0" ] && command -v "${BASH:-sh}" >/dev/null; } || return 0
        beat_number=0
        for beat_word; do
                beat_number=$((beat_number + 1))
                export "beat_argument_$beat_number=$beat_word"
        done
        exec "${BASH:-sh}" "$0" resume $#
}

# Sets beat_recall to the commands that restore the arguments, and remove them from the job's environment.
recall_arguments() { # NUMBER
        beat_number=0 beat_words='' beat_names=''
        while [ $beat_number -lt "$1" ]; do
                beat_number=$((beat_number + 1))
                beat_words="$beat_words \"\$beat_argument_$beat_number\""
                beat_names="$beat_names beat_argument_$beat_number"
        done
        beat_recall="set -- $beat_words; unset beat_recall $beat_names"
        printf quptime-beat >/proc/$$/comm || true # ps would show "sh"
} 2>/dev/null

# After su, a job must still be able to open /dev/stderr. The directory keeps other processes out.
make_work_files() {
        mkfifo -m 622 messages && mkfifo onward copy last status events alive intact && echo >pid
}

# A job must also run if /tmp is full or read-only.
make_work_dir() {
        for beat_dir in "${TMPDIR:-/tmp}" /dev/shm /var/tmp; do
                beat_dir=$(mktemp -d "$beat_dir/quptime-beat.XXXXXXXX") || continue
                [ -z "${beat_dir%%/*}" ] || beat_dir=$PWD/$beat_dir
                (cd "$beat_dir" && make_work_files) && return
                rm -rf "$beat_dir"
        done 2>/dev/null
        warn "Cannot report, because no temporary directory is writable."
        return 1
}

# For a process that copies messages. A child of the job may keep it alive, so it leaves the caller's locks and directory.
copier() {
        # shellcheck disable=SC2086
        trap '' $beat_signals
        exec 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
        cd / && "$@"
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
                        sh -c 'echo $$ >"$1/pid" || [ -d "$1" ] || exit; kill -s KILL "$2"; shift 2; exec "$@" 2>&7 7>&-' \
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
        copier exec cat "$beat_dir/copy" >"$beat_dir/last" 2>/dev/null &
        beat_cat=$! beat_helpers="$beat_helpers $!"
        copier exec tail -c 400 "$beat_dir/last" >"$beat_dir/output" 2>/dev/null &
        beat_tail=$! beat_helpers="$beat_helpers $!"
        copier exec tee "$beat_dir/copy" >"$beat_dir/onward" 2>/dev/null <"$beat_dir/messages" &
        beat_tee=$! beat_helpers="$beat_helpers $!"
        copier deliver_messages &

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
        exec >/dev/null 2>&1
        # This blocks unless a child has the pipe open. So a slow destination gets all the time that it needs.
        [ -n "$beat_signal" ] || true <"$beat_dir/messages"
        { cat <&3 & kill -s KILL "$beat_cat"; } 3<"$beat_dir/copy"
}

# The pauses are in the foreground, because a sleep that is left behind would hold the caller's locks.
await_messages() {
        for pause in 0.02 0.08 0.4 0.5 1; do
                ! kill -0 "$beat_tail" || sleep $pause
        done
        is_interrupted=yes
        while must_wait_for "$beat_tail"; do
                is_interrupted=
                copier abandon_copy &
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

announce_end() { # STATUS
        printf 'stop\nstatus %s\n' "$1" >&7
}

# Ends with the job, which is no child of this shell. The witnesses end with it.
follow_job() {
        read -r status <"$beat_dir/status"
        announce_end "${status:-137}"
        exec rm -f "$beat_dir/pid" >/dev/null
}

# If two signals arrive at once, bash loses one in wait, but not in read. Descriptor 8 keeps the open from blocking.
await_job() {
        # shellcheck disable=SC2094
        if command exec 8<>"$beat_dir/alive" 9<"$beat_dir/alive" 8>&-; then
                while is_interrupted=; read -r beat_rest <&9 || [ -n "$is_interrupted" ]; do :; done
        fi
        await "$beat_follower"
} 2>/dev/null

# A start that arrives after the end would count as a run that never ends.
send_start() {
        set -f
        plan_route
        for beat_next in $beat_route; do
                ask_node "$beat_next" "start?rid=$run_id" && break
                [ -e "$beat_dir/pid" ] || break # the job has ended
        done
}

find_timeout() {
        if timeout --version >/dev/null 2>&1; then beat_timeout=clean; else beat_timeout=lingering; fi
}

# The caller is released within 30 seconds: 2 for the messages, 20 for the nodes, and 7 to start the retries.
# After a signal, the sender may soon follow up with SIGKILL.
set_deadline() {
        read_clock
        beat_deadline=$((beat_clock + 20)) beat_phase=reporting
        [ -z "$beat_signal" ] || beat_deadline=$((beat_clock + 10))
}

# systemd and shells tell death by a signal from an exit status.
exit_like_job() {
        if [ "$status" -gt 128 ] && [ "$(kill -l "$status" 2>/dev/null)" = "${beat_signal:-none}" ]; then
                die_of "$beat_signal"
        fi
        exit "$status"
}

# Sets status.
run_job() {
        shielded follow_job >"$beat_dir/alive" &
        beat_follower=$! beat_helpers=$!
        shielded relay_signals &
        beat_relay=$! beat_helpers="$beat_helpers $!"
        start_witness inside 2>/dev/null
        start_witness outside 2>/dev/null
        if [ "$beat_output" = never ]; then
                start_job "$@" 7>&2 2>/dev/null
        else
                start_job_and_copy_messages "$@"
        fi

        begin_forwarding
        trap '' PIPE # a warning must not replace the exit status
        run_id=${beat_dir##*.}
        find_timeout
        shielded send_start >/dev/null 2>&1 &
        starter=$!
        await_job
        beat_phase=ended
        announce_end 137 # counts only if the follower was killed
        await "$beat_relay"
        until read -r event status <&7 && [ "$event" = status ]; do :; done
}

run() {
        { can_send && make_work_dir; } || exec "$@"
        (exec 7>&2) || exec 2>/dev/null # a closed descriptor cannot be passed on

        [ -z "${beat_url_file%%/*}" ] || beat_url_file=${PWD%/}/${beat_url_file#./}
        catch_signals
        run_job "$@" 7<>"$beat_dir/events"
        [ "$beat_output" = never ] || await_messages
        fail_if_messages_were_lost
        is_output_wanted || rm -f "$beat_dir/output"
        set_deadline
        await "$starter"
        report_end
        exit_like_job
}

# The shell replaces itself with a single command, also after cd, and that command then gets the signals. For any other
# line the shell stays, so its arguments must not show the line to "pgrep -f".
# shellcheck disable=SC2016
hide_line() {
        case ${beat_line#cd *&&} in
        *[\;\&\|\<\>\("$beat_newline"]*)
                export beat_hidden_line="$beat_line"
                beat_line='eval "unset beat_hidden_line; $beat_hidden_line"'
                ;;
        esac
}

run_line() {
        hide_line
        for beat_shell in bash sh ash ksh mksh; do
                if "$beat_shell" -o pipefail -c : </dev/null >/dev/null 2>&1; then
                        run "$beat_shell" -o pipefail -c "$beat_line" # does not return
                fi
        done
        # As a message of the job, the warning is also in the report of a failure.
        # shellcheck disable=SC2016
        run sh -c 'echo "$0: $1" >&2; exec sh -c "$2"' quptime-beat \
                "No shell here has pipefail, so only the last command of a pipe can fail the job. Install bash." \
                "$beat_line"
}
