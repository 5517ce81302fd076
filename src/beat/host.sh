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

# New findings come first, and the others keep their order.
order_findings() {
        sort -u | previous=$previous awk '
                BEGIN { n = split(ENVIRON["previous"], old, "\n"); for (i = 1; i <= n; i++) is_old[old[i]] = 1 }
                { if ($0 in is_old) remains[$0] = 1; else print }
                END { for (i = 1; i <= n; i++) if (old[i] in remains) print old[i] }'
}

# The nodes keep 30 findings. One more tells them that the list goes on. curl would take a leading @ for a file.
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

matches_any() ( # LINE PATTERN, with the names as the input
        while IFS= read -r name; do
                ! matches "$name" "$1" "$2" || exit 0
        done
        exit 1
)

test_ignore_file() {
        if [ -n "$ignored" ]; then
                names=$(list_unit_names && list_mount_points && list_program_subjects)
                printf '%s\n' "$ignored" | while read -r line && read -r pattern; do
                        [ "$pattern" = "${pattern#container }" ] || continue # only broken ones are known
                        printf '%s\n' "$names" 2>/dev/null | matches_any "$line" "$pattern" ||
                                warn "$beat_ignore_file: \"$pattern\" ignores nothing. No unit or watched mount point matches it."
                done
        elif [ -e "$beat_ignore_file" ] || [ "$beat_ignore_file" != /etc/quptime-beat/ignore ]; then
                cat "$beat_ignore_file" >/dev/null 2>&1 || warn "Cannot read $beat_ignore_file, so nothing is ignored."
        fi
}

print_advice() {
        test_ignore_file
        if [ -n "$findings" ]; then
                echo "To skip a unit or a mount point, add its name as a line to $beat_ignore_file."
                ! has_systemd || echo 'To clear an old failure of a unit, run "systemctl reset-failed".'
        fi
        advise_on_programs
        if list_mounts | grep -q '^zfs '; then
                warn "ZFS pools are not measured, only their datasets. A pool can be almost full without a finding."
        fi
        if ! timeout 20 systemctl cat quptime-beat.timer >/dev/null 2>&1; then
                echo 'This host has no quptime-beat.timer. It needs this line in "crontab -e" instead, with your options:'
                echo "* * * * * $(readlink -f "$0") host >/dev/null 2>&1"
        fi
} >&2

# The first line of the state says when a node has taken the findings in the other lines.
save_state() { # SECONDS_SINCE_BOOT | never
        (umask 077 && mkdir -p "$beat_state_dir" && printf '%s\n' "$1" "$findings" >"$state_file") 2>/dev/null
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

read_previous_findings() {
        sed 1d "$state_file" || cat "$(name_lasting_copy)"
} 2>/dev/null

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
        state_file=$beat_state_dir/$(list_urls | md5sum | cut -c 1-16)
        sent_at=$(sed -n 1p "$state_file" 2>/dev/null)
        previous=$(read_previous_findings)
        ignored=$(read_ignore_file)
        now=$(seconds_since_boot)
        found=$(find_all)
        findings=$(printf %s "$found" | order_findings)
        findings=${findings:-$found} # a failure of sort or awk is no recovery

        # Units often fail while they are being stopped.
        [ "$(timeout 20 systemctl is-system-running 2>/dev/null)" != stopping ] || exit 0
        if [ -n "$beat_test" ] || [ "$findings" != "${sent_at:+$previous}" ]; then # also once after a reboot
                printf '%s\n' "${findings:-No unit has failed, and no file system is full.}"
        fi
        [ -z "$beat_test" ] || print_advice
        [ -n "$beat_test" ] || is_due || exit 0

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
