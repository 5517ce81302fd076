# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- run: the report, and its retries ----

# A long job may have got new lines. Or the file is gone, as the credentials of a service are after its end.
refresh_urls() {
        beat_old_text=$beat_url_text
        can_send 2>/dev/null || parse_urls "$beat_old_text"
}

# A try begins every 8 seconds, so that three fit into the 30 for which any caller may wait, also on a slow host.
set_pause() {
        read_clock
        pause=$((retries_start + 8 * (n_tries + 1) - beat_clock))
        if [ $pause -gt 8 ]; then pause=8; elif [ $pause -lt 1 ]; then pause=1; fi
}

# Outlasts the reboot of a node. The tries are counted too, because the clock may be set back.
retry() {
        read_clock
        beat_deadline='' retries_start=$beat_clock retries_end=$((beat_clock + beat_retry_seconds)) n_tries=0 pause=8
        while [ $n_tries -lt 38 ] && is_before $retries_end; do
                n_tries=$((n_tries + 1))
                sleep $pause
                is_own_result_waiting || return 0
                refresh_urls
                ! send_queue $retries_end || return 0
                set_pause
        done
}

# ---- retries apart from the caller: "quptime-beat retry HANDOVER" ----

# Every user can read the properties of a unit. So the URLs and a proxy's password travel in a private file.
print_handover() {
        printf '%s\n' "$(readlink /proc/self/ns/net)" "$run_id $queue $queue_dirs" "$beat_rejecting" "$beat_url_file" \
                "$beat_delay"
        env | grep -iE '^(PATH|HOME|XDG_STATE_HOME|(https?|all|no)_proxy|CURL_CA_BUNDLE|SSL_CERT_(FILE|DIR))='
        printf '\n%s\n' "$beat_url_text"
}

# Fails in another network namespace, because that of the job may be a VPN.
read_handover() {
        { read -r network && [ "$network" = "$(readlink /proc/self/ns/net)" ]; } || return
        read -r run_id queue queue_dirs
        read -r beat_rejecting
        IFS= read -r beat_url_file
        read -r beat_delay
        while IFS= read -r setting && [ -n "$setting" ]; do
                export "${setting?}"
        done
        parse_urls "$(cat)"
}

# After "retry &", the retries would ignore SIGINT, and a unit with KillSignal=SIGINT could not end. See start_job.
start_retries() (
        beat_outer=$(exec sh -c 'echo $PPID')
        (kill -s KILL "$beat_outer" && retry)
        exit
)

# The exit status tells the caller whether the retries have begun.
take_over() { # HANDOVER
        { is_own_dir "${1%/*}" && read_handover <"$1" && cd /; } || exit 1
        start_retries 2>/dev/null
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

# ---- who waits for the retries ----

# Sets stay_seconds. A caller that may have a next step is released by its deadline.
# After a stay in vain it is released at once, so that the stays of a script with many jobs do not add up.
plan_stay() {
        if [ -n "$beat_signal$beat_rejecting" ]; then
                stay_seconds=0
        elif is_main_command; then
                stay_seconds=$((beat_retry_seconds + 10))
        elif [ -e "$vain_mark" ] && ! has_outlived_retries "$vain_mark"; then
                stay_seconds=0
        else
                stay_seconds=$((beat_deadline - beat_clock))
        fi
        stay_seconds=$(fit_into_time_limit "$stay_seconds")
}

# The pauses are counted too, because the clock may be set back.
await_retries() { # SECONDS
        stay_end=$((beat_clock + $1)) n_pauses=0
        while is_own_result_waiting; do
                { [ -z "$beat_signal" ] && [ $n_pauses -lt "$1" ] && is_before $stay_end; } || return 1
                n_pauses=$((n_pauses + 1))
                sleep 1
        done
} 2>/dev/null

# Keeps the service or container alive for the retries.
stay() {
        vain_mark=${own_result%/*}/stayed-$unit
        read_clock
        plan_stay
        if [ "${stay_seconds:-0}" -gt 0 ]; then
                warn "$trouble Waiting up to $stay_seconds seconds for a node. $answers"
                await_retries "$stay_seconds" && return
                [ -n "$beat_signal" ] || touch "$vain_mark" 2>/dev/null
        fi
        warn "$trouble It is lost if this service or container ends now. $answers"
}

# On a busy host, systemd needs the time that the nodes have left over.
arrange_retries() {
        beat_phase=ended
        is_before "$beat_deadline" || beat_deadline=$beat_clock
        beat_deadline=$((beat_deadline + 7))
        find_own_unit
        if may_start_unit && retry_apart retry_in_unit; then
                warn "$trouble Retrying for 5 minutes. $answers"
        elif would_disturb_unit || ! retry_apart retry_in_background; then
                warn "$trouble Cannot retry without holding up the caller. $answers"
        elif is_main_command || may_end_with_caller; then
                stay
        else
                warn "$trouble Retrying for 5 minutes. $answers"
        fi
}

# Every local user of a node can read the output, and it may contain secrets.
is_output_wanted() {
        [ "$beat_output" = always ] || { [ "$beat_output" = failure ] && [ "$status" != 0 ]; }
}

report_end() {
        trouble="No node has taken the result of the job." output=$beat_dir/output
        [ -s "$output" ] || output=/dev/null
        refresh_urls
        find_queue
        beat_delay=$(print_start_delay)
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
