# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- run: signals ----
#
# "kill PID" signals only this script, which must forward the signal. A terminal, timeout and systemd signal the job
# too, and a second SIGTERM would end bash in its clean-up. A shell cannot see how a signal was sent. So two witnesses
# run beside the job, and the relay forwards a signal unless the witness in the job's position has got it too.
#
#   witness "inside"    is in this process group, as most jobs are
#   witness "outside"   has left the group, as a job such as "timeout 1h backup" does; systemd still signals it
#
# All write their events to descriptor 7, an open pipe, because the job may fill or clean /tmp.

beat_signals='HUP INT QUIT ABRT ALRM TERM USR1 USR2'

# For a background process that must outlive a signal to the whole process group.
shielded() {
        # shellcheck disable=SC2086
        trap '' $beat_signals
        "$@"
}

# The witness ends with its input. It leaves the foreground as in start_job.
start_witness() ( # POSITION
        exec >&7 <"$beat_dir/alive"
        beat_outer=$(exec sh -c 'echo $PPID') beat_position=$1
        # shellcheck disable=SC2016
        set -- sh -c 'for s in $2; do trap "echo $3 $s; again=1" $s; done; kill -s KILL $1
                while again=; read -r s || [ "$again" ]; do :; done' witness "$beat_outer" "$beat_signals" "$beat_position"
        [ "$beat_position" = inside ] || set -- setsid "$@"
        "$@"
        exit
)

has_job_got() { # SIGNAL PID
        position=inside
        if read_process self && own_group=$process_group && read_process "$2"; then
                [ "$process_group" = "$own_group" ] || position=outside
        fi
        has_word "$seen" "$position:$1"
}

# The events of one signal come in any order. So the relay judges each a second later, and forgets them after the last.
relay_signals() {
        seen='' n_open=0
        while read -r event signal job <&7; do
                case $event in
                stop) break ;;
                judge)
                        [ -z "$job" ] || has_job_got "$signal" "$job" || kill -s "$signal" "$job"
                        n_open=$((n_open - 1))
                        [ "$n_open" -gt 0 ] || seen=
                        ;;
                wrapper | inside | outside)
                        seen="$seen $event:$signal" n_open=$((n_open + 1))
                        { sleep 1; echo "judge $signal $job" >&7; } &
                        ;;
                esac
        done
        wait
} 2>/dev/null

die_of() { # SIGNAL
        trap - "$1"
        kill -s "$1" $$
}

# The helpers would wait for the job for ever.
die_unless_job_has_started() { # SIGNAL
        { read -r beat_job <"$beat_dir/pid" && [ -z "$beat_job" ]; } || return 0
        # shellcheck disable=SC2086
        kill -s KILL $beat_helpers $!
        rm -rf "$beat_dir"
        die_of "$1"
        exit 1 # the first process of a container cannot signal itself
} 2>/dev/null

on_signal() { # SIGNAL
        beat_signal=$1 is_interrupted=yes
        case $beat_phase in
        starting) die_unless_job_has_started "$1" ;;
        running) echo "wrapper $1 $beat_job" >&7 ;;
        reporting) beat_deadline=0 ;; # do not delay the stop
        esac
}

catch_signals() {
        beat_signal='' beat_phase=starting beat_helpers='' beat_job=''
        for beat_name in $beat_signals; do
                # shellcheck disable=SC2064
                trap "on_signal $beat_name" "$beat_name"
        done
}

begin_forwarding() {
        read -r beat_job <"$beat_dir/pid"
        early_signal=$beat_signal beat_phase=running # one command, so that no trap runs in between
        [ -z "$early_signal" ] || on_signal "$early_signal"
} 2>/dev/null

# A signal interrupts wait. If a child ends at that moment, bash reaps it but forgets that. A second wait for it would
# last until all other children have ended, and then return 255. So wait only for a process that exists, and never take
# the job's status from wait.
must_wait_for() { # PID
        [ -n "$is_interrupted" ] && kill -0 "$1" 2>/dev/null
}

# Like wait, but resumes after a signal.
await() { # PID
        is_interrupted=yes
        while must_wait_for "$1"; do
                is_interrupted=
                wait "$1"
        done
}
