# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: units ----

list_units() {
        timeout 20 systemctl list-units --state=failed,activating --plain --no-legend --full 2>/dev/null
}

describe_failure() { # UNIT
        timeout 20 systemctl show --property=Result,ExecMainStatus -- "$1" | awk -F= '
                { value[$1] = $2 }
                END {
                        result = value["Result"]; status = value["ExecMainStatus"]
                        if (result == "exit-code" && status > 0) print "exit status " status
                        else if (result ~ /^(signal|core-dump)$/ && status > 0) print "killed by signal " status
                        else if (result ~ /^(exit-code|success)?$/) print "failed"
                        else print "failed (" result ")"
                }'
}

find_failed_units() {
        # systemd does not answer while it is being upgraded.
        if ! units=$(list_units) && [ -d /run/systemd/system ]; then
                sleep 5
                units=$(list_units) || echo "systemd does not answer"
        fi
        printf '%s\n' "$units" | while read -r unit _ state _; do
                if [ "$unit" = quptime-beat.service ] || is_ignored "$unit"; then
                        continue
                elif [ "$state" = failed ]; then
                        print_finding "$unit" ": $(describe_failure "$unit")"
                elif [ "$state" = activating ]; then # a job that runs again has not recovered yet
                        was_found "$unit" ": "
                fi
        done
}

# Prints each unit that has failed in the last 10 minutes, and in how many of these minutes.
list_recent_failures() {
        timeout 20 journalctl --quiet --boot --since=-10min --output=export --output-fields=UNIT \
                _PID=1 MESSAGE_ID=d9b373ed55a64feb8242e02dbe79a49c 2>/dev/null | awk -F= '
                $1 == "__MONOTONIC_TIMESTAMP" { minute = int($2 / 60000000) }
                $1 == "UNIT" && !is_seen[$2, minute]++ { minutes[$2]++ }
                END { for (unit in minutes) print unit, minutes[unit] }'
}

is_being_restarted() { # UNIT
        timeout 20 systemctl show --property=ActiveState,NRestarts -- "$1" | awk -F= '
                { value[$1] = $2 }
                END { exit !(value["NRestarts"] > 0 && value["ActiveState"] !~ /^(failed|inactive)$/) }'
}

# With Restart=, a service can crash for ever and never be "failed". A few tries in one minute, as at boot, are normal.
find_crash_loops() {
        text=" keeps failing and restarting"
        list_recent_failures | while read -r unit minutes; do
                [ "$minutes" -ge 3 ] || was_found "$unit" "$text" >/dev/null || continue
                if ! is_ignored "$unit" && is_being_restarted "$unit"; then
                        print_finding "$unit" "$text"
                fi
        done
}
