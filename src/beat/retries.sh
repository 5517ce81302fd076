# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- run: the report, and its retries ----

# A long job may have got new lines. Or the file is gone, as the credentials of a service are after its end.
refresh_urls() {
        beat_old_text=$beat_url_text
        can_send 2>/dev/null || parse_urls "$beat_old_text"
}

# Outlasts the reboot of a node. The tries are counted too, because the clock may be set back.
retry() {
        read_clock
        beat_deadline='' retries_end=$((beat_clock + beat_retry_seconds)) n_tries=0
        while [ $n_tries -lt 30 ] && is_before $retries_end; do
                n_tries=$((n_tries + 1))
                sleep 10
                is_own_result_waiting || return 0
                refresh_urls
                ! send_queue $retries_end || return 0
        done
}

# ---- retries apart from the caller: "quptime-beat retry HANDOVER" ----

# Every user can read the properties of a unit. So the URLs and a proxy's password travel in a private file.
print_handover() {
        printf '%s\n' "$(readlink /proc/self/ns/net)" "$run_id $queue $queue_dirs" "$beat_rejecting" "$beat_url_file"
        env | grep -iE '^(PATH|HOME|XDG_STATE_HOME|(https?|all|no)_proxy|CURL_CA_BUNDLE|SSL_CERT_(FILE|DIR))='
        printf '\n%s\n' "$beat_url_text"
}

# Fails in another network namespace, because that of the job may be a VPN.
read_handover() {
        { read -r network && [ "$network" = "$(readlink /proc/self/ns/net)" ]; } || return
        read -r run_id queue queue_dirs
        read -r beat_rejecting
        IFS= read -r beat_url_file
        while IFS= read -r setting && [ -n "$setting" ]; do
                export "${setting?}"
        done
        parse_urls "$(cat)"
}

# The exit status tells the caller whether the retries have begun.
take_over() { # HANDOVER
        { is_own_dir "${1%/*}" && read_handover <"$1" && cd /; } || exit 1
        retry &
        exit 0
}

ask_systemd() { # PROGRAM ARGUMENT...
        program=$1
        shift
        share_time 2
        (exec_with_limit "$seconds" "$program" "$manager" --no-ask-password "$@")
}

# Without default dependencies, the unit also starts while the boot waits for the caller. If it fails, it is unloaded.
retry_in_unit() {
        ask_systemd systemd-run --quiet --collect --unit "quptime-beat-retry-$run_id" \
                --description 'Report the Result of a Job to quptime' -p Type=forking -p DefaultDependencies=no \
                -p Conflicts=shutdown.target /bin/sh "$script" retry "$handover"
}

# Only root may start a unit of the system, and the retries must run as the user of the job.
may_start_unit() {
        [ "$beat_uid" = 0 ] || [ "$manager" = --user ]
}

retry_in_background() {
        set -- "$(command -v bash || echo sh)"
        ! command -v setsid || set -- setsid "$1"
        "$@" -c "$beat_leave_caller" sh sh "$script" retry "$handover"
}

retry_apart() { # retry_in_unit | retry_in_background
        script=$(readlink -f "$0") handover=${own_result%/*}/handover-$run_id
        (umask 077 && print_handover >"$handover" && "$1")
        set -- $?
        rm -f "$handover"
        return "$1"
} </dev/null >/dev/null 2>&1

# ---- who retries ----

# Sets unit, manager and unit_properties. Variables such as SYSTEMD_EXEC_PID are also set for ExecStartPre=.
find_own_unit() {
        cgroup=$(sed -nE 's/^[0-9]+:(name=systemd)?:(.*\.(service|scope))(\/.*)?$/\2/p' /proc/self/cgroup)
        unit=${cgroup##*/} manager=--system unit_properties=
        ! contains "$cgroup" "/user@$beat_uid.service/" || manager=--user
        [ -n "$unit" ] || return 0
        unit_properties=$(ask_systemd systemctl show -p MainPID,KillMode,ActiveState "$unit" | tr '\n' ' ')
} </dev/null 2>/dev/null

# Prints the name of each setting of the unit that starts a process, once.
list_kinds_of_commands() (
        set +f && set --
        for dir in /etc/systemd/system /run/systemd/* /usr/local/lib/systemd/system /usr/lib/systemd/system; do
                for name in "$unit" "${unit%%@*}@.service"; do
                        set -- "$@" "$dir/$name" "$dir/$name.d"/*.conf
                done
        done
        grep -shoE '^[[:space:]]*(Exec(Condition|Start|Reload|Stop)[A-Za-z]*|Type *= *forking)' "$@" | sort -u
)

# With DynamicUser=, or without AF_UNIX, systemctl gets no answer. But if the unit has only ExecStart=, a process that
# systemd itself has started is the main one.
is_main_process() {
        if [ $$ = 1 ]; then
                return 0
        elif [ -n "$unit_properties" ]; then
                has_word "$unit_properties" "MainPID=$$"
        else
                [ "${SYSTEMD_EXEC_PID:-}" = $$ ] && [ "$(list_kinds_of_commands)" = ExecStart ]
        fi
}

# cron and a desktop's terminal are services too, but they outlast the job.
is_command_of_service() {
        [ -n "${INVOCATION_ID:-}" ] && [ "${unit##*.}" != scope ] && [ ! -t 0 ]
}

# The end of a service or container kills its background processes, and a unit that is being stopped waits for them.
may_stay_in_background() {
        ! is_main_process || return 1
        ! has_word "$unit_properties" KillMode=process || return 0
        ! is_command_of_service && ! has_word "$unit_properties" ActiveState=deactivating
}

start_retries() {
        { may_start_unit && retry_apart retry_in_unit; } || { may_stay_in_background && retry_apart retry_in_background; }
}

# On a busy host, systemd needs the time that the nodes have left over.
arrange_retries() {
        beat_phase=ended
        is_before "$beat_deadline" || beat_deadline=$beat_clock
        beat_deadline=$((beat_deadline + 7))
        find_own_unit
        if start_retries; then
                warn "$trouble Retrying for 5 minutes. $answers"
        elif is_main_process && [ -z "$beat_signal$beat_rejecting" ]; then
                # shellcheck disable=SC2086
                trap 'exit "$status"' $beat_signals
                warn "$trouble Retrying for 5 minutes, and exiting only then. $answers"
                retry &
                wait $!
        else
                warn "$trouble Cannot retry without holding up the caller. $answers"
        fi
}

report_end() {
        trouble="No node has taken the result of the job." output=$beat_dir/output
        [ -s "$output" ] || output=/dev/null
        refresh_urls
        find_queue
        if ! enqueue_result "$output"; then
                send_result "$status" "$run_id" "$output" ||
                        warn "$trouble Cannot retry, because none of $queue_dirs is writable. $answers"
                rm -rf "$beat_dir"
                return
        fi
        rm -rf "$beat_dir"
        if ! send_queue "$beat_deadline"; then
                arrange_retries
        elif [ -n "$rejection" ]; then
                warn "$trouble $rejection"
        fi
}
