# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: the advice of --test ----

# For a command that the user will paste.
print_shell_word() { # TEXT
        case $1 in
        *[!A-Za-z0-9/._-]*) printf "'%s'" "$(printf '%s\n' "$1" | sed "s/'/'\\\\''/g")" ;;
        *) printf %s "$1" ;;
        esac
}

matches_any() ( # LINE PATTERN, with the names as the input
        while IFS= read -r name; do
                ! matches "$name" "$1" "$2" || exit 0
        done
        exit 1
)

test_ignore_file() {
        if [ -n "$ignored" ]; then
                names=$(list_unit_names && list_mount_points && list_zpool_subjects && list_program_subjects)
                printf '%s\n' "$ignored" | while read -r line && read -r pattern; do
                        case $pattern in
                        'container '*' '*) ;; # a whole finding
                        'container '*) continue ;; # only broken ones are known
                        esac
                        printf '%s\n' "$names" 2>/dev/null | matches_any "$line" "$pattern" ||
                                warn "$beat_ignore_file: \"$pattern\" ignores nothing." \
                                        'A line is a unit, a watched mount point, "zpool NAME", "container NAME", or the first word of a finding.'
                done
        elif [ -e "$beat_ignore_file" ] || [ "$beat_ignore_file" != /etc/quptime-beat/ignore ]; then
                cat "$beat_ignore_file" >/dev/null 2>&1 || warn "Cannot read $beat_ignore_file, so nothing is ignored."
        fi
}

# findings_remedies() in src/rules/model/findings.c tells the same kinds apart for a notification.
advise_on_skipping() { # FINDING
        case $1 in
        'systemd does not answer' | 'units cannot be checked' | 'file systems cannot be checked' | 'finders cannot be checked')
                echo "\"$1\" cannot be skipped, because it hides other findings. See quptime-beat(1)."
                return
                ;;
        'finder '*)
                printf 'To skip "%s", remove that finder from %s.\n' "$1" "$beat_finder_dir"
                return
                ;;
        'container '*) subject=${1#* } && subject="container ${subject%% *}" ;;
        'zpool '*' is '*full) subject=${1% is *} ;;
        *) subject=${1%% *} && subject=${subject%:} ;;
        esac
        # A mount point may have spaces.
        mount=$(list_mount_points | finding=$1 awk 'index(ENVIRON["finding"], $0 " ") == 1' | sort | tail -n 1)
        printf 'To skip a finding, add this line to %s: %s\n' "$beat_ignore_file" "${mount:-$subject}"
}

advise_on_automounts() {
        list_absent_mounts | while read -r kind escaped; do
                mount=$(printf %b "$escaped")
                if [ "$kind" = automount ] && contains "$beat_newline$findings" "$beat_newline$mount "; then
                        printf 'An automount stays a finding until it is mounted and sound. To mount it, run: ls %s\n' \
                                "$(print_shell_word "$mount/")"
                fi
        done
}

print_advice() {
        load_mount_table
        test_ignore_file
        if [ -n "$findings" ]; then
                printf '%s\n' "$findings" | while IFS= read -r finding; do
                        advise_on_skipping "$finding"
                done | sort -u
                advise_on_automounts
                ! has_systemd || echo 'To clear an old failure of a unit, run "systemctl reset-failed".'
        fi
        advise_on_programs
        if contains "$mount_table" ' - zfs ' && ! contains "$(list_zpools)" "$beat_tab"; then
                warn "Only the ZFS datasets are measured, because \"zfs list\" shows no pool. In a container, also watch its host."
        fi
        if ! timeout 20 systemctl cat quptime-beat.timer >/dev/null 2>&1; then
                echo 'This host has no quptime-beat.timer. It needs this line in "crontab -e" instead, with your options:'
                printf '* * * * * %s host >/dev/null 2>&1\n' "$(print_shell_word "$(readlink -f "$0")")"
        fi
} >&2
