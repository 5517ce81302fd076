# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: the report ----

# A finder prints one finding on each line. If it fails, that is a finding too, and the others still run.
run_finder() { # SUBJECT COMMAND
        ("$2") </dev/null || print_finding "$1" " cannot be checked"
}

find_all() {
        run_finder units find_in_units
        run_finder "file systems" find_in_disks
        run_finder finders find_with_programs
}

# The nodes keep 30 findings. One more tells them that the list is longer. curl would take a leading @ for a file.
join_findings() {
        sed '1s/^@/ @/; 1!s/^/; /; 31q' | tr -d '\n'
}

send_findings() { # send | send_to_each
        if [ -n "$findings" ]; then
                "$@" 'fail?findings=1' --data-binary "$(printf '%s\n' "$findings" | join_findings)"
        else
                "$@" '0?findings=1'
        fi
}

# The first line of the state says when a node has taken the findings in the other lines.
save_state() { # SECONDS_SINCE_BOOT | never
        (umask 077 && printf '%s\n' "$1" "$findings" >"$state_file") 2>/dev/null
}

# A reboot empties /run. A service that still crashes must not look recovered until it has failed three times again.
name_lasting_copy() {
        [ "$beat_state_dir" = /run/quptime-beat ] && echo "/var/lib/quptime-beat/findings-${state_file##*/}"
}

# Call it after the report, because that disk may hang.
update_lasting_copy() (
        umask 077
        copy=$(name_lasting_copy) && [ "$findings" != "$(cat "$copy")" ] || exit 0
        mkdir -p "${copy%/*}" && printf '%s\n' "$findings" >"$copy"
) 2>/dev/null

load_state() {
        sent_at=
        { read -r sent_at && previous=$(cat); } <"$state_file" || previous=$(cat "$(name_lasting_copy)")
} 2>/dev/null

remember_path() { # TOPIC PATH
        case $2 in
        '' | /*) remember "$@" ;;
        *) remember "$1" "${PWD%/}/$2" ;;
        esac
}

# The report of --test counts, so it takes the options of the last regular look, unless it has its own.
# Otherwise it would end the finding of a disk at 85 %, if the timer has --limit=80.
share_options() {
        if [ -n "$beat_test" ]; then
                beat_limit=${beat_limit:-$(recall limit)}
                beat_ignore_file=${beat_ignore_file:-$(recall ignore-file)}
                beat_finder_dir=${beat_finder_dir:-$(recall finder-dir)}
        else
                remember limit "$beat_limit"
                remember_path ignore-file "$beat_ignore_file"
                remember_path finder-dir "$beat_finder_dir"
        fi
}

use_default_options() {
        beat_limit=${beat_limit:-90}
        beat_ignore_file=${beat_ignore_file:-/etc/quptime-beat/ignore}
        beat_finder_dir=${beat_finder_dir:-/etc/quptime-beat/finders}
}

# Each beat costs every node a write to its disk. The half minute makes it the tenth look, and not the eleventh.
is_due() {
        case $sent_at in
        '' | *[!0-9]*) return 0 ;;
        esac
        [ "$findings" != "$previous" ] || [ "$now" -ge $((sent_at + 570)) ] || [ "$now" -lt "$sent_at" ]
}

host() {
        export LC_ALL=C
        can_send || exit 1
        make_digest "$beat_urls"
        state_file=$beat_state_dir/$beat_digest
        if make_own_dir "$beat_state_dir" 2>/dev/null; then # otherwise save_state warns
                share_options
        fi
        use_default_options
        load_state
        ignored=$(read_ignore_file)
        read_clock && now=$beat_clock
        found=$(find_all)
        findings=${found:+$(printf %s "$found" | order_findings "$previous")}
        findings=${findings:-$found} # a failure of sort or awk is no recovery
        [ -n "$beat_test" ] || is_due || exit 0

        # Units often fail while they are being stopped.
        [ "$(timeout 20 systemctl is-system-running 2>/dev/null)" != stopping ] || exit 0
        if [ -n "$beat_test" ] || [ "$findings" != "${sent_at:+$previous}" ]; then # also once after a reboot
                printf '%s\n' "${findings:-No unit has failed, and no file system is full.}"
        fi
        [ -z "$beat_test" ] || print_advice

        save_state never || warn "Cannot write to $beat_state_dir, so each run sends a beat."
        if [ -n "$beat_test" ]; then
                send_findings send_to_each || exit 1
        elif ! answers=$(send_findings send); then
                warn "No node has taken the report. The next run repeats it. $answers"
                exit 1
        fi
        save_state "$now"
        update_lasting_copy
        exit 0
}
