# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: units ----

has_systemd() {
        [ -d /run/systemd/system ]
}

# systemd does not answer while it is being upgraded.
ask() { # COMMAND...
        timeout 20 "$@" || { has_systemd && sleep 5 && timeout 20 "$@"; }
} 2>/dev/null

list_unit_names() {
        {
                ask systemctl list-units --all --plain --no-legend --full
                ask systemctl list-unit-files --no-legend --full
        } | awk '{ print $1 }'
}

# For "property" and "has". Without an answer, the calling subshell fails.
load_properties() { # UNIT NAMES
        properties=$(ask systemctl show --property="$2" -- "$1")
        [ -n "$properties" ] || exit 1
}

property() { # NAME
        printf '%s\n' "$properties" | sed -n "s/^$1=//p"
}

has() { # NAME PATTERN...
        value=$beat_newline$properties && value=${value#*"$beat_newline$1="} && value=${value%%"$beat_newline"*}
        shift
        for wanted; do
                # shellcheck disable=SC2254
                case $value in
                $wanted) return 0 ;;
                esac
        done
        return 1
}

# Prints the unit, the microseconds since the boot, and the job's result for these messages of systemd.
read_journal() { # ARGUMENT...
        entries=$(ask journalctl --quiet --boot --output=export _PID=1 "$@") || return
        [ -n "$entries" ] || return 0
        printf '%s\n\n' "$entries" | awk -F= '
                { field[$1] = $2 }
                $0 == "" && field["UNIT"] != "" {
                        print field["UNIT"], field["__MONOTONIC_TIMESTAMP"], field["JOB_RESULT"]
                }
                $0 == "" { split("", field) }'
}

report_unreadable_journal() {
        if has_systemd && [ "$(id -u)" = 0 ] && ! is_ignored systemd-journald.service; then
                print_finding systemd-journald.service " has no readable journal"
        fi
}

# -- failed --

describe_failure() {
        result=$(property Result) status=$(property ExecMainStatus)
        case $result:$status in
        exit-code:[1-9]*) echo "exit status $status" ;;
        signal:[1-9]* | core-dump:[1-9]*) echo "killed by signal $status" ;;
        exit-code:* | success:* | :*) echo failed ;;
        *) echo "failed ($result)" ;;
        esac
}

# Podman runs each health check as a unit that is named after the container's ID. That unit is "failed" while the
# container starts, even within its start period. Only the finder for containers knows what that means.
is_podman_health_check() { # UNIT DESCRIPTION
        container_id=${1%%[!0-9a-f]*}
        case ${#container_id}:$2 in
        64:*' healthcheck run '*"$container_id"*) return 0 ;;
        esac
        return 1
}

find_failed_units() {
        printf '%s\n' "$units" | while read -r unit _ state about; do
                if [ "$unit" = quptime-beat.service ] || is_podman_health_check "$unit" "$about" || is_ignored "$unit"; then
                        continue
                elif [ "$state" = failed ]; then
                        load_properties "$unit" Result,ExecMainStatus
                        print_finding "$unit" ": $(describe_failure)"
                elif [ "$state" = activating ]; then # a job that runs again has not recovered yet
                        was_found "$unit" ": " || continue
                fi
        done
}

# -- restarting --

# Prints the services that may be failing. Each has three numbers: in how many of the last 10 minutes it has failed, at
# how many looks in a row its restart was pending, and until when its last wait counts.
list_restarts() { # FAILURES
        {
                printf '%s\n' "$1" | sed 's/^/failure /'
                printf '%s\n' "$units" | sed 's/^/unit /'
                recall restarts | sed 's/^/note /'
        } | awk '
                NF < 3 { next }
                $1 == "failure" { minutes[$2] += !is_seen[$2, int($3 / 60000000)]++ }
                $1 == "unit" && $5 ~ /^auto-restart/ { minutes[$2] += 0 }
                $1 == "note" { minutes[$2] += 0; looks[$2] = $3; until[$2] = $4 }
                END { for (unit in minutes) print unit, minutes[unit], looks[unit] + 0, until[unit] + 0 }'
}

# With Restart=always, a service also waits after a success.
waits_after_failure() {
        has SubState 'auto-restart*' && ! has Result success
}

is_being_restarted() {
        waits_after_failure || { has NRestarts '[1-9]*' && ! has ActiveState failed inactive; }
}

# A try that has only begun is no recovery.
may_fail_again() {
        [ "$minutes" -gt 0 ] || [ "$now" -lt "$counts_until" ] || has SubState 'start*'
}

# With Restart=, a service can fail for ever and never be "failed". A few tries in one minute, as at boot, are normal.
# With RestartSec=5s, the journal soon has failures in 3 minutes. With RestartSec=30min, 3 looks find the service waiting.
find_restarting_services() {
        failures=$(read_journal --since=-10min MESSAGE_ID=d9b373ed55a64feb8242e02dbe79a49c) || report_unreadable_journal
        [ -n "$failures" ] || contains "$units" " auto-restart" || has_notes restarts || return 0
        list_restarts "$failures" | (
                fast=" keeps failing and restarting" slow=" has failed and is being restarted" notes=
                while read -r unit minutes looks counts_until; do
                        ! is_ignored "$unit" || continue
                        load_properties "$unit" ActiveState,SubState,Result,NRestarts
                        if waits_after_failure; then
                                looks=$((looks + 1)) counts_until=$((now + 600))
                        elif is_being_restarted && has SubState start; then # a slow try that has not succeeded yet
                                looks=$((looks + 1))
                        elif is_being_restarted && may_fail_again; then
                                looks=0
                        else
                                continue
                        fi
                        notes=$(printf '%s\n' "$notes" "$unit $looks $counts_until")

                        if was_found "$unit" "$fast" || was_found "$unit" "$slow"; then
                                continue
                        elif [ "$minutes" -ge 3 ]; then
                                print_finding "$unit" "$fast"
                        elif [ "$looks" -ge 3 ]; then
                                print_finding "$unit" "$slow"
                        fi
                done
                remember restarts "$notes"
        )
}

# -- not started --

# Prints each service whose start has failed on a dependency, and the last time. The notes outlast the journal,
# and the findings a reboot.
list_missed_starts() { # ENTRIES
        {
                printf '%s\n' "$previous" | sed -n "s/$missed_start\$/ 0/p"
                recall starts
                printf '%s\n' "$1"
        } | awk '
                $1 ~ /\.service$/ { at[$1] = $2 }
                END { for (unit in at) print unit, at[unit] }'
}

# A start that was skipped for a condition counts too.
has_run_since() { # UNIT MICROSECONDS
        for moment in $(property '.*TimestampMonotonic'); do
                [ "$moment" -le "$2" ] || return 0
        done
        # systemd forgets the times of a unit that it unloads.
        read_journal --lines=1 JOB_TYPE=start "UNIT=$1" | grep -q ' done$'
}

# Podman's containers and init scripts are enabled by a generator. This replaces the loaded properties.
is_meant_to_run() {
        ! has UnitFileState 'enabled*' || return 0
        if has UnitFileState generated && { has WantedBy '*.target*' || has RequiredBy '*.target*'; }; then
                return 0
        fi
        for timer in $(property TriggeredBy | tr ' ' '\n' | unquote | grep '\.timer$'); do
                load_properties "$timer" ActiveState
                ! has ActiveState active || return 0
        done
        return 1
}

# In a list, systemctl quotes each name that has a backslash.
unquote() {
        sed 's/"//g; s/\\\\/\\/g'
}

# systemd leaves such a service inactive for good, even with Restart=always.
find_missed_starts() {
        missed_start=" did not start, because a dependency failed"
        missed=$(read_journal --lines=1000 JOB_TYPE=start JOB_RESULT=dependency) || report_unreadable_journal
        [ -n "$missed$previous" ] || has_notes starts || return 0
        list_missed_starts "$missed" | (
                notes=
                times=InactiveExitTimestampMonotonic,ActiveExitTimestampMonotonic,ConditionTimestampMonotonic
                while read -r unit missed_at; do
                        ! is_ignored "$unit" || continue
                        load_properties "$unit" "ActiveState,UnitFileState,WantedBy,RequiredBy,TriggeredBy,$times"
                        if has ActiveState activating; then # it has not recovered yet
                                was_found "$unit" "$missed_start"
                        elif has ActiveState inactive && ! has_run_since "$unit" "$missed_at" && is_meant_to_run; then
                                print_finding "$unit" "$missed_start"
                        else
                                continue
                        fi
                        notes=$(printf '%s\n' "$notes" "$unit $missed_at")
                done
                remember starts "$notes"
        )
}

find_in_units() {
        if units=$(ask systemctl list-units --state=failed,activating --plain --no-legend --full); then
                find_failed_units && find_restarting_services && find_missed_starts && return
        elif ! has_systemd; then
                return 0
        fi
        echo "systemd does not answer"
        printf '%s\n' "$previous" | sed -nE '/^[^/ ]+\.[a-z]+[: ]/p' # no unit is known to have recovered
}
