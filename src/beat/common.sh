# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# Reports a job, or the failed units and full file systems of this host, to quptime. See quptime-beat(1).
# This file can be copied to any Linux host with curl. It runs with dash, bash and BusyBox.
#
# A URL contains a token, so it is never an argument, an exported variable or part of a message.
# There is no here-document, because bash before 5.1 writes it to /tmp, which may be full.
# Variables that are set before the job starts begin with "beat_", so that they replace none of the job's.

# shellcheck disable=SC2317 # traps and "shielded" call functions

usage() {
        echo 'quptime-beat run --url-file FILE [OPTION...] -- PROGRAM [ARGUMENT...]
quptime-beat run --url-file FILE [OPTION...] --shell LINE
quptime-beat on-success|on-failure --url-file FILE [OPTION...]
quptime-beat host [OPTION...]

"run" runs a job, and reports its start, its exit status and, after a failure, the end of its messages.
"on-success" and "on-failure" report the end of a system service. To use /etc/NAME.url, add this to its [Unit]:
  OnSuccess=quptime-beat-success@NAME.service
  OnFailure=quptime-beat-failure@NAME.service
"host" reports failed units, and full or broken file systems. Run it every minute.
It reports containers only if you enable their finder. "host --test" prints the command.

  --url-file FILE     Read the URLs of the nodes from FILE (default for host: /etc/quptime-beat/host.url)
  --shell LINE        run: Run a quoted line with cd, && or |, as "bash -o pipefail -c" does
  --no-output         Do not report the output of a job, even after a failure
  --always-output     Report the output of a job after a success too
  --test              host: Report now, to every node, and print the results
  --limit PERCENT     host: Report file systems that are fuller than this (default: 90)
  --ignore-file FILE  host: Skip the units, disks and containers in FILE (default: /etc/quptime-beat/ignore)
  --finder-dir DIR    host: Report each line that the programs in DIR print (default: /etc/quptime-beat/finders)
  --state-dir DIR     host: Remember the last report in DIR (default: /run/quptime-beat)'
}

warn() {
        printf 'quptime-beat: %s\n' "$*" >&2
}

refuse() {
        warn "$* Run \"quptime-beat --help\"."
        exit 2
}

# The functions below set a variable instead of printing, because each $(...) costs a process.

beat_uid='' beat_newline='
'

contains() { # TEXT PART
        case $1 in
        *"$2"*) return 0 ;;
        esac
        return 1
}

has_word() { # WORDS WORD
        contains " $1 " " $2 "
}

# Sets beat_clock, in seconds. The sandbox of a service may hide /proc/uptime.
read_clock() {
        IFS=. read -r beat_clock beat_rest </proc/uptime || beat_clock=$(date +%s)
} 2>/dev/null

is_before() { # SECOND
        read_clock && [ "$beat_clock" -lt "$1" ]
}

find_uid() {
        beat_uid=${beat_uid:-$(id -u)}
}

# Sets beat_digest to 16 hexadecimal digits.
make_digest() { # TEXT
        beat_digest=$(printf %s "$1" | md5sum)
        beat_digest=${beat_digest%"${beat_digest#????????????????}"}
}

# Another user could otherwise choose who gets the token.
is_own_dir() {
        # shellcheck disable=SC3067
        [ ! -L "$1" ] && [ -d "$1" ] && [ -O "$1" ]
}

make_own_dir() {
        { [ -d "$1" ] || (umask 077 && mkdir -p "$1"); } && is_own_dir "$1"
}

# Sets process_id, process_name, process_state, process_parent, process_group, process_session and process_start.
read_process() { # PID | self
        read -r process_id beat_rest <"/proc/$1/stat" || return
        # shellcheck disable=SC2086
        set -- ${beat_rest##*) }
        process_name=${beat_rest%) *} && process_name=${process_name#?}
        process_state=$1 process_parent=$2 process_group=$3 process_session=$4 process_start=${20}
} 2>/dev/null

# For "sh -c": runs its arguments without the caller's directory and descriptors, each of which may be a lock.
# dash cannot close a descriptor above 9: it takes the number for a command, and fails.
# shellcheck disable=SC2016
beat_leave_caller='for path in /proc/self/fd/*; do
                [ "${path##*/}" -le 2 ] || [ ! -L "$path" ] || eval "exec ${path##*/}>&-"
        done
        cd / && exec "$@"'

beat_timeout='' # around a job: "clean", or "lingering" if timeout leaves a process behind, as that of BusyBox does

exec_with_limit() { # SECONDS COMMAND...
        [ "$beat_timeout" != lingering ] || exec sh -c "$beat_leave_caller" sh timeout "$@"
        exec timeout "$@"
}
