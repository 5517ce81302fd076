# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- run, on-success, on-failure: how late a timer may start the job ----
#
# Debian's man-db.timer is due at midnight, but starts its service at any time until noon. Only this host knows that.
# So each result says by how many seconds the start may be delayed, and the nodes add that to the grace time.

# The answer is optional, so it gets little of the time for the report.
show_unit() { # UNIT PROPERTIES
        (exec_with_limit 2 systemctl "$manager" --no-ask-password show -p "$2" -- "$1")
}

# The delays add up. If the files of a unit have several values for one of them, any may be in force.
add_up_delays() { # SETTINGS
        sum=0
        for name in RandomizedDelay RandomizedOffset Accuracy; do
                longest=0
                for setting in $1; do
                        [ "${setting#"$name"}" != "$setting" ] || continue
                        span=$(print_seconds "${setting#*=}")
                        [ "${span:-0}" -le "$longest" ] || longest=$span
                done
                sum=$((sum + longest))
        done
        echo "$sum"
}

# Fails if systemd does not answer. A service may have several timers.
ask_for_start_delay() { # SERVICE
        triggers=$(show_unit "$1" TriggeredBy) && contains "$triggers" TriggeredBy= || return
        greatest=0
        for timer in ${triggers#TriggeredBy=}; do
                contains "$timer" .timer || continue
                timer=$(printf '%s\n' "$timer" | unquote)
                settings=$(show_unit "$timer" RandomizedDelayUSec,RandomizedOffsetUSec,AccuracyUSec) || return
                delay=$(add_up_delays "$(printf '%s\n' "$settings" | join_settings)")
                [ "$delay" -le "$greatest" ] || greatest=$delay
        done
        echo "$greatest"
}

# With DynamicUser=, or without AF_UNIX, systemctl gets no answer. The default of AccuracySec= is a minute.
guess_start_delay() {
        unit=${TRIGGER_UNIT:-${1%.service}.timer}
        settings=$(grep_unit 'On[A-Za-z]+ *=|(RandomizedDelay|RandomizedOffset|Accuracy)Sec *=.*')
        [ -z "$settings" ] || add_up_delays "AccuracySec=1min $settings"
}

# Prints nothing if the delay is not known, as for a job that a user runs in a shell. The nodes then keep the last one.
# Call it in a subshell.
print_start_delay() {
        set -f
        find_uid
        if [ "$beat_verb" = run ]; then name_own_unit; else unit=${MONITOR_UNIT:-} manager=--system; fi
        [ "${unit##*.}" = service ] || return 0
        ask_for_start_delay "$unit" || guess_start_delay "$unit"
} </dev/null 2>/dev/null
