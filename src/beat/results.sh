# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- run: the results that wait for a node ----
#
# Each result joins the queue of its check, and each sender begins with the oldest. So an old success never follows a
# new failure.
#
# A result is a file QUEUE-NUMBER-STATUS-RUN with the end of the messages. While a process sends it, the name ends in
# .PID.START_TIME. Only one process can win that rename, and the claim of a dead process is void.
#
# The file dropped-QUEUE says that a result was dropped. The nodes may have got the start of that run, and would report
# it after --max-runtime. So the next result names no run, which ends any run. The file has a line for each failure
# that was dropped, and the next failure reports their number.

beat_retry_seconds=300

# Only a pin shows that two URL files belong to one cluster. The first place outlasts a reboot, but a sandbox
# may leave only one of the others writable.
find_queue() {
        beat_url=${beat_urls%%"$beat_newline"*}
        make_digest "${beat_pins:-$beat_url_file} ${beat_url#*://*/}"
        find_uid
        queue=$beat_digest
        if [ "$beat_uid" = 0 ]; then
                queue_dirs='/var/lib/quptime-beat/results /run/quptime-beat/results /dev/shm/quptime-beat-0'
                queue_dirs="$queue_dirs /var/tmp/quptime-beat-0"
        else
                queue_dirs="/var/tmp/quptime-beat-$beat_uid /tmp/quptime-beat-$beat_uid /dev/shm/quptime-beat-$beat_uid"
        fi
}

parse_result() { # FILE
        fields=${1##*/"$queue"-}
        result_number=${fields%%-*} fields=${fields#*-}
        result_status=${fields%%-*} fields=${fields#*-}
        result_run=${fields%%.*}
        result_claim=${fields#"$result_run"}
}

# Sets n_waiting and last_number, and the files oldest_result, own_result, some_success, failures and drop_mark.
scan_queue() {
        set +f
        n_waiting=0 last_number=1000000000 oldest_result='' own_result='' some_success='' failures='' drop_mark=''
        for dir in $queue_dirs; do
                { is_own_dir "$dir" && [ -w "$dir" ]; } || continue
                [ ! -e "$dir/dropped-$queue" ] || drop_mark=$dir/dropped-$queue
                for file in "$dir/$queue"-*; do
                        [ "$file" != "$dir/$queue-*" ] || continue
                        parse_result "$file"
                        n_waiting=$((n_waiting + 1))
                        [ "$result_number" -le "$last_number" ] || last_number=$result_number
                        if [ -z "$oldest_result" ] || [ "$result_number" -lt "$oldest_number" ]; then
                                oldest_result=$file oldest_number=$result_number
                        fi
                        [ "$result_run" != "$run_id" ] || own_result=$file
                        if [ "$result_status" = 0 ]; then
                                some_success=${some_success:-$file}
                        else
                                failures="$failures $file"
                        fi
                done
        done
}

is_own_result_waiting() {
        scan_queue
        [ -n "$own_result" ]
}

drop_result() { # FILE
        parse_result "$1"
        touch "${1%/*}/dropped-$queue"
        [ "$result_status" = 0 ] || echo >>"${1%/*}/dropped-$queue"
        rm -f "$1"
}

# In a full queue, a failure makes room only if all the others are failures too.
enqueue_result() { # OUTPUT_FILE
        scan_queue
        [ "$n_waiting" -lt 30 ] || drop_result "${some_success:-$oldest_result}"
        for dir in $queue_dirs; do
                make_own_dir "$dir" || continue
                cat "$1" >"$dir/new-$run_id" &&
                        mv "$dir/new-$run_id" "$dir/$queue-$((last_number + 1))-$status-$run_id" && return
                rm -f "$dir/new-$run_id"
        done
        return 1
} 2>/dev/null

# A process that Ctrl-Z has stopped must not block all later runs.
is_claim_valid() { # .PID.START_TIME
        claimant=${1#.}
        [ -n "$1" ] && read_process "${claimant%.*}" && [ "$process_start" = "${1##*.}" ] && ! contains TZ "$process_state"
}

# A web application firewall takes many error messages for attacks. So each further try sends less text.
send_result() { # STATUS RUN OUTPUT_FILE [NOTE]
        if [ -s "$3" ]; then
                send "$1?rid=$2" --data-binary "@$3" && return
                [ -n "$is_filtered" ] || return 1
        fi
        if [ -n "${4:-}" ]; then
                send "$1?rid=$2" --data-binary "$4" && return
                [ -n "$is_filtered" ] || return 1
        fi
        send "$1?rid=$2"
} >/dev/null

has_outlived_retries() { # FILE
        ended=$(date -r "$1" +%s) && [ $(($(date +%s) - ended)) -gt $beat_retry_seconds ]
}

# A node dates a result by its arrival, so yesterday's failure would pass for today's. Sets note, which may be empty.
describe_late_failure() {
        note='' n_dropped=0
        [ "$result_status" != 0 ] || return 0
        [ -z "$drop_mark" ] || n_dropped=$(($(wc -l <"$drop_mark")))
        ! has_outlived_retries "$claimed" || note="this run ended at $(date -u -r "$claimed" '+%Y-%m-%d %H:%M') UTC"
        [ "$n_dropped" -eq 0 ] || note="$note${note:+; }$((n_dropped + 1)) runs failed"
        note=${note:+[$note]}
}

# The note comes last, because a node keeps the end of the messages. On a full disk, only the note is sent.
send_claimed_result() {
        describe_late_failure
        [ -z "$drop_mark" ] || result_run=''
        if [ -n "$note" ] && [ -s "$claimed" ]; then
                noted=${claimed%/*}/noted-$queue
                printf '%s\n%s' "$(tr -d '\000' <"$claimed")" "$note" >"$noted" || rm -f "$noted"
                send_result "$result_status" "$result_run" "$noted" "$note"
                set -- $?
                rm -f "$noted"
        else
                send_result "$result_status" "$result_run" "$claimed" "$note"
                set -- $?
        fi
        [ "$1" = 0 ] && { [ -z "$drop_mark" ] || rm -f "$drop_mark"; }
}

has_other_late_failure() {
        for file in $failures; do
                [ "$file" = "$oldest_result" ] || ! has_outlived_retries "$file" || return 0
        done
        return 1
}

# After a day without a node, the results of a frequent job must not arrive as a series of outages. So of the late
# results, only the newest failure is sent. The very last result is always kept, because the clock may have jumped, or
# the host may have slept.
#
#   waiting   success  failure  success  failure  success   success
#   age       50 min   40 min   30 min   20 min   10 min    0
#   sent                                 with its time      yes
is_outdated() { # FILE
        [ "$n_waiting" -gt 1 ] && has_outlived_retries "$1" && { [ "$result_status" = 0 ] || has_other_late_failure; }
}

# Fails if no node takes it. If another process is sending it, this only waits a moment. Call scan_queue first.
send_oldest_result() {
        parse_result "$oldest_result"
        read_process self
        unclaimed=${oldest_result%"$result_claim"}
        claimed=$unclaimed.$process_id.$process_start
        if is_claim_valid "$result_claim" || ! mv "$oldest_result" "$claimed"; then
                sleep 1
        elif is_outdated "$claimed"; then
                drop_result "$claimed"
        elif send_claimed_result || [ -n "$is_rejected" ]; then
                rejection=${rejection:-$answers}
                rm -f "$claimed"
        else
                mv "$claimed" "$unclaimed"
                return 1
        fi
} 2>/dev/null

# Succeeds if the result of this run has left the queue. If the nodes have rejected it, rejection has their answers.
send_queue() { # SECOND_TO_STOP
        rejection='' n_turns=0
        while scan_queue; [ -n "$oldest_result" ] && send_oldest_result; do
                n_turns=$((n_turns + 1)) answers='The results of earlier runs come first.'
                { [ $n_turns -lt 60 ] && is_before "${beat_deadline:-$1}"; } || break
        done
        ! is_own_result_waiting
}
