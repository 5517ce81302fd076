# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: the programs in the directory of finders ----

# A file that cannot be run is listed too, so that it becomes a finding.
list_programs() {
        for path in "$beat_finder_dir"/*; do
                case $path in
                *~ | *'#' | *.bak | *.orig | *.disabled | *.dpkg-* | *.rpmnew | *.rpmsave) ;;
                *) if [ -f "$path" ] || [ -L "$path" ]; then printf '%s\n' "${path##*/}"; fi ;;
                esac
        done
}

# Prints the output, and then a line with the exit status.
# Behind a byte order mark, the kernel misses "#!/bin/bash". sh would run the file, and might silently find nothing.
run_program() { # NAME
        first_line='' interpreter=''
        [ ! -x "$beat_finder_dir/$1" ] || read -r first_line <"$beat_finder_dir/$1"
        case $first_line in
        [!\ -~]??'#!'*) interpreter=${first_line#*!} ;;
        esac
        # shellcheck disable=SC2086 # such as "/usr/bin/env bash"
        QUPTIME_NOTES=$state_file.notes-$1 QUPTIME_FINDINGS=$previous timeout -s KILL 20 $interpreter "$beat_finder_dir/$1"
        printf '\nquptime-beat-status %s\n' $?
}

# As in unless_hanging, nothing waits for the program itself.
capture_program() { # NAME
        if [ -n "$beat_test" ]; then
                { run_program "$1" 2>&1 >&3 3>&- | { remember "errors-$1" "$(tail -c 1000)"; }; } 3>&1 &
        else
                run_program "$1" &
        fi | timeout 22 cat | head -c 16384 | tr '\000\r\t' '?\n '
} </dev/null 2>/dev/null

# Prints nothing after a success.
describe_program_failure() { # OUTPUT
        status=$(printf '%s\n' "$1" | sed -n 's/^quptime-beat-status //p')
        case $status in
        0) ;;
        126 | 127) echo "cannot be run, or lacks a command" ;;
        '' | 124 | 137) [ ${#1} -gt 16000 ] && echo "prints too much" || echo "does not finish" ;;
        *) echo "has failed with exit status $status" ;;
        esac
}

# Removes colours, with the ways in which "tput sgr0" ends them. The nodes take "and more" for the end of all findings.
clean_lines() {
        colour=$(printf '\033[[][0-9:;?]*[A-Za-z]|\033[(]B|\017')
        sed -E "s/$colour//g"'; s/^ +//; s/ +$//; /^(quptime-beat-status .*|and more)?$/d' | cut -b 1-200 |
                tr ';\001-\011\013-\037' ',?'
}

# The subject of "md0 is degraded" has one word, and that of "container shop is unhealthy" has two.
drop_ignored_lines() {
        while read -r first second rest; do
                is_ignored "${first%:}" || is_ignored "$first ${second%:}" ||
                        printf '%s\n' "$first${second:+ $second}${rest:+ $rest}"
        done
}

list_program_subjects() {
        list_programs | while IFS= read -r name; do
                recall "lines-$name" | awk '{ print $1; print $1, $2 }' | sed 's/:$//'
        done
}

# Ten findings leave room for those of the other finders.
find_with_program() { # NAME
        output=$(capture_program "$1")
        if [ "$output" = "${beat_newline}quptime-beat-status 0" ]; then
                remember "lines-$1" ""
                return
        fi
        failure=$(describe_program_failure "$output")
        known=$(recall "lines-$1")
        lines=$(printf '%s\n' "$output" | clean_lines | order_findings "$known")
        if [ -z "$failure" ]; then
                remember "lines-$1" "$lines"
        else # nothing is known to have recovered
                print_finding "finder $1" " $failure"
                lines=$(printf '%s\n' "$lines" "$known" | clean_lines | order_findings "$known")
        fi
        lines=$(printf '%s\n' "$lines" | drop_ignored_lines 2>/dev/null | head -n 11)
        printf '%s\n' "$lines" | sed '/^$/d; 11d'
        [ "$(printf '%s\n' "$lines" | wc -l)" -le 10 ] || print_finding "finder $1" " has more than 10 findings"
}

# Lines of several writers do not mix in a pipe if each is one write.
write_whole_lines() {
        while IFS= read -r line; do
                printf '%s\n' "$line"
        done
}

# All run at once, so one that hangs takes no time from the others. The reader of the findings waits for them.
find_with_programs() {
        [ -e "$beat_finder_dir" ] || [ "$beat_finder_dir" != /etc/quptime-beat/finders ] || return 0
        ls "$beat_finder_dir/." >/dev/null 2>&1 || return
        list_programs | while IFS= read -r name; do
                find_with_program "$name" | write_whole_lines &
        done | cat
}

advise_on_programs() {
        shipped=$(readlink -f "$0")
        shipped=${shipped%/*/*}/share/quptime-beat/finders/containers
        list_programs | while IFS= read -r name; do
                printf 'Enabled finder: %s\n' "$name"
                recall "errors-$name" | tr '\001-\011\013-\037' '?' | sed 's/^/  /'
        done
        case $findings in
        *'cannot be run'*) echo 'A finder needs "chmod +x", a first line such as "#!/bin/sh", and no CR at the ends of lines.' ;;
        esac
        if [ ! -e "$beat_finder_dir/containers" ] && { command -v dockerd || command -v podman; } >/dev/null; then
                echo "Containers are not watched. To enable their finder, run:"
                finder=$(print_shell_word "$shipped") folder=$(print_shell_word "$beat_finder_dir")
                [ -e "$shipped" ] || printf '%s\n' "install -D src/beat/finders/containers $finder   # in the source of quptime"
                command -v dockerd >/dev/null || echo "systemctl enable --now podman.socket"
                printf '%s\n' "mkdir -p $folder && ln -sf $finder $folder"
        fi
        if [ -e "$beat_finder_dir/containers" ] || command -v dockerd >/dev/null; then
                echo "Services of Docker Swarm are not watched, because each try is a new container. Probe their ports instead."
        fi
        if [ ! -e "$beat_finder_dir/raid" ] && grep -qs '^md' /proc/mdstat; then
                echo 'This host has a RAID array. quptime-beat(1) shows the finder "raid" for it.'
        fi
}
