# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: the report ----

# New findings come first, and the others keep their order.
order_findings() {
        sort -u | previous=$previous awk '
                BEGIN { n = split(ENVIRON["previous"], old, "\n"); for (i = 1; i <= n; i++) is_old[old[i]] = 1 }
                { if ($0 in is_old) remains[$0] = 1; else print }
                END { for (i = 1; i <= n; i++) if (old[i] in remains) print old[i] }'
}

# A notification shows only the last 170 bytes, so the oldest findings are left out here.
join_findings() {
        awk '
                { all = all (NR > 1 ? "; " : "") $0; if (length(all "; and more") <= 170) first = all }
                END { printf "%s", (length(all) <= 170 ? all : first "; and more") }'
}

send_findings() { # send | send_to URL
        if [ -n "$findings" ]; then
                "$@" 'fail?findings=1' --data-binary "$(printf '%s\n' "$findings" | join_findings)"
        else
                "$@" '0?findings=1'
        fi
}

test_nodes() (
        set -f
        status=0
        for url in $(list_urls); do
                send_findings send_to "$url" || status=1
        done
        [ $status = 0 ] || warn 'Each node must run quptime-http-public.socket, and be reachable. See quptime-jobs(7).'
        exit $status
)

# The first line of the state says when a node has taken the findings in the other lines.
save_state() { # SECONDS_SINCE_BOOT | never
        (umask 077 && mkdir -p "$beat_state_dir" && printf '%s\n' "$1" "$findings" >"$state_file") 2>/dev/null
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
        state_file=$beat_state_dir/$(list_urls | md5sum | cut -c 1-16)
        sent_at=$(sed -n 1p "$state_file" 2>/dev/null)
        previous=$(sed 1d "$state_file" 2>/dev/null)
        ignored=$(sed 's/^[[:space:]]*//; s/[[:space:]]*$//' "$beat_ignore_file" 2>/dev/null)
        now=$(seconds_since_boot)
        findings=$({ find_failed_units; find_crash_loops; find_full_file_systems; } </dev/null | order_findings)

        # Units often fail while they are being stopped.
        [ "$(timeout 20 systemctl is-system-running 2>/dev/null)" != stopping ] || exit 0
        if [ -n "$beat_test" ] || [ "$findings" != "$previous" ]; then
                printf '%s\n' "${findings:-No unit has failed, and no file system is full.}"
        fi
        [ -n "$beat_test" ] || is_due || exit 0

        save_state never || warn "Cannot write to $beat_state_dir, so each run sends a beat."
        if [ -n "$beat_test" ]; then
                test_nodes || exit 1
        elif ! answers=$(send_findings send); then
                warn "No node has taken the report. The next run repeats it. $answers"
                exit 1
        fi
        save_state "$now"
        exit 0
}
