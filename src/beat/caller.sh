# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- run: the service or container that has started the script ----

# These programs only wait for their child, and end with it.
beat_launchers='flock sudo runuser docker-init podman-init tini tini-static dumb-init catatonit'

# Turns each line into a word, such as "TimeoutStartUSec=1min30s".
join_settings() {
        tr -d ' \t\r' | sort -u | tr '\n' ' '
}

# Prints each match at the start of a line in the unit's files.
grep_unit() ( # PATTERN
        set +f && set -- "^[[:space:]]*($1)"
        for dir in /etc/systemd/system /run/systemd/* /usr/local/lib/systemd/system /usr/lib/systemd/system; do
                for name in "$unit" "${unit%%@*}@.${unit##*.}"; do
                        set -- "$@" "$dir/$name" "$dir/$name.d"/*.conf
                done
        done
        grep -shoE "$@" | join_settings
)

has_only_exec_start() {
        [ "$(grep_unit 'Exec(Condition|Start|Reload|Stop)[A-Za-z]*|Type *= *forking')" = 'ExecStart ' ]
}

# With DynamicUser=, or without AF_UNIX, systemctl gets no answer. SYSTEMD_EXEC_PID is also set for ExecStartPre=.
guess_unit_properties() {
        grep_unit '(Type|KillMode|TimeoutSec|TimeoutStartSec|RuntimeMaxSec) *=.*'
        [ -n "${INVOCATION_ID:-}" ] || return 0
        ! has_only_exec_start || printf 'MainPID=%s ' "${SYSTEMD_EXEC_PID:-}"
        if [ -n "$beat_signal${SERVICE_RESULT:-}" ]; then echo ActiveState=deactivating; else echo ActiveState=activating; fi
}

# Sets unit and manager.
name_own_unit() {
        cgroup=$(sed -nE 's/^[0-9]+:(name=systemd)?:(.*\.(service|scope))(\/.*)?$/\2/p' /proc/self/cgroup)
        unit=${cgroup##*/} manager=--system
        ! contains "$cgroup" "/user@$beat_uid.service/" || manager=--user
} 2>/dev/null

# Also sets unit_properties.
find_own_unit() {
        name_own_unit
        unit_properties=
        [ -n "$unit" ] || return 0
        names=MainPID,KillMode,ActiveState,Type,TimeoutStartUSec,RuntimeMaxUSec
        unit_properties=$(ask_systemd systemctl show -p $names "$unit" | join_settings)
        unit_properties=${unit_properties:-$(guess_unit_properties)}
} </dev/null 2>/dev/null

unit_has() { # NAME=VALUE
        has_word "$unit_properties" "$1"
}

# The script is the main process, or only launchers are between the two, and the unit has no further step.
is_main_command() {
        if [ $$ = 1 ] || unit_has "MainPID=$$"; then return 0; fi
        process_parent=$PPID
        while read_process "$process_parent" && has_word "$beat_launchers" "$process_name"; do
                if [ "$process_id" = 1 ] || { unit_has "MainPID=$process_id" && has_only_exec_start; }; then return 0; fi
        done
        return 1
}

# The end of a service or container kills its background processes. cron.service spares them.
# In a container, an entry script shares the session of the first process, whereas cron begins a new one.
may_end_with_caller() {
        if [ "${unit##*.}" = service ]; then
                ! unit_has KillMode=process
        else
                read_process 1 && first_session=$process_session && read_process $$ && [ "$process_session" = "$first_session" ]
        fi
}

# A unit that stops would wait for a background process. One that forks would no longer find its main process.
would_disturb_unit() {
        if unit_has ActiveState=deactivating; then
                ! unit_has KillMode=process
        else
                unit_has Type=forking && unit_has ActiveState=activating
        fi
}

# Prints nothing for less than a second, or for "infinity".
print_seconds() { # TIME_SPAN
        systemd-analyze timespan "$1" | sed -nE 's/.*s: ([0-9]+)[0-9]{6}$/\1/p'
}

# Prints them in seconds. Of the settings in the unit's files, any may be in force.
list_time_limits() {
        if unit_has ActiveState=active; then in_force=RuntimeMaxUSec; else in_force=TimeoutStartUSec; fi
        for setting in $unit_properties; do
                has_word "$in_force TimeoutSec TimeoutStartSec RuntimeMaxSec" "${setting%%=*}" || continue
                print_seconds "${setting#*=}"
        done
}

# Prints the seconds since systemd started the command, which may be a script with earlier steps.
print_age_of_command() (
        read_process self && this_tick=$process_start first_tick=$process_start
        while read_process "$process_parent" && [ "$process_name" != systemd ]; do
                first_tick=$process_start
        done
        echo $(((this_tick - first_tick) / 100))
)

# Prints SECONDS, or what is left until 5 seconds before a time limit of the unit. A limit that has passed is not in force.
fit_into_time_limit() { # SECONDS
        age=$(print_age_of_command)
        for limit in $(list_time_limits); do
                if [ "$limit" -gt "$age" ] && [ $((limit - age - 5)) -lt "$1" ]; then set -- $((limit - age - 5)); fi
        done
        echo "$1"
} 2>/dev/null
