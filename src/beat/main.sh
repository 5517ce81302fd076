# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- the command line ----

set_option() { # NAME VALUE
        case $beat_verb$1:$2 in
        *: | *:--) refuse "$1 needs a value." ;;
        run--shell:-*) refuse "--shell needs the line of the job as its value." ;;
        run--shell:*) beat_line=$2 ;;
        *://*) refuse "$1 takes no URL. Save the URL in a file that only this user can read." ;;
        *--url-file:*) beat_url_file=$2 ;;
        host--ignore-file:*) beat_ignore_file=$2 ;;
        host--finder-dir:*) beat_finder_dir=$2 ;;
        host--state-dir:*) beat_state_dir=$2 ;;
        host--limit:[1-9] | host--limit:[1-9][0-9]) beat_limit=$2 ;;
        host--limit:*) refuse "--limit takes a number from 1 to 99." ;;
        *) refuse "\"$beat_verb\" has no option $1." ;;
        esac
}

case ${1:-} in
run) hide_arguments "$@" ;;
resume) recall_arguments "${2:-0}" && eval "$beat_recall" ;; # only for the script itself
esac

beat_verb=${1:-} beat_url_file='' beat_line='' beat_output=failure beat_test='' beat_limit=''
beat_ignore_file='' beat_state_dir=/run/quptime-beat beat_finder_dir=''
case $beat_verb in
run | on-success | on-failure) shift ;;
host) shift && beat_url_file=/etc/quptime-beat/host.url ;;
retry) take_over "${2:-}" ;; # only for the script itself
-h | --help) usage && exit ;;
--version) echo "quptime-beat @VERSION@" && exit ;;
*) refuse 'The first argument must be "run", "host", "on-success" or "on-failure".' ;;
esac

while [ $# -gt 0 ]; do
        case $beat_verb:$1 in
        *:--) shift && break ;;
        *:-h | *:--help) usage && exit ;;
        run:--no-output | on-*:--no-output) beat_output=never ;;
        run:--always-output | on-*:--always-output) beat_output=always ;;
        host:--test) beat_test=yes ;;
        run:--test) refuse '"run" has no option --test. To test the setup, run the real job once, and then "quctl why NAME" on a node.' ;;
        "$beat_verb":--*=*) set_option "${1%%=*}" "${1#*=}" ;;
        *:--url-file | *:--shell | *:--ignore-file | *:--state-dir | *:--finder-dir | *:--limit)
                set_option "$1" "${2:-}" && shift
                ;;
        "$beat_verb":-*) refuse "\"$beat_verb\" has no option $1." ;;
        *) break ;;
        esac
        shift
done

if [ "$beat_verb" = host ]; then
        [ $# = 0 ] || refuse '"host" takes only options.'
        host
elif [ -z "$beat_url_file" ]; then
        refuse "\"$beat_verb\" needs --url-file."
elif [ "$beat_verb" != run ]; then
        [ $# = 0 ] || refuse "\"$beat_verb\" takes only options."
        report_service
elif [ -n "$beat_line" ]; then
        [ $# = 0 ] || refuse '--shell takes one argument. Put the whole line in single quotes.'
        run_line
else
        [ $# -gt 0 ] || refuse '"run" needs a command.'
        run "$@"
fi
