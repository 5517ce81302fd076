# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: file systems ----

load_mount_table() {
        mount_table=$(cat /proc/self/mountinfo)
}

# Prints a line for each local file system that is meant to be writable: its type, device and state, and one mount point
# for "printf %b". See proc_pid_mountinfo(5).
#
# After an error, the kernel makes the file system read-only, but its mounts still say "rw". "mount -o remount,ro" changes
# the file system and the named mount, but no bind mount. So the first mount tells the two apart.
list_mounts() {
        printf '%s\n' "$mount_table" | awk '
                FILENAME ~ /filesystems/ { if ($1 != "nodev") has_device[$1] = 1; next }
                {
                        for (i = 7; i < NF && $i != "-"; i++) continue
                        d = $3; type[d] = $(i + 1)
                        if (!(d in first_options)) first_options[d] = $6
                        is_image = type[d] ~ /^(squashfs|erofs|iso9660|udf|cramfs|romfs)$/
                        is_disk = (type[d] in has_device || type[d] ~ /^(ubifs|jffs2)$/) && !is_image

                        if ($NF ~ /,emergency_ro(,|$)/) state[d] = "read-only"
                        else if ($NF ~ /,shutdown(,|$)/) state[d] = "shut-down"
                        else if ($NF ~ /^rw/) state[d] = "writable"
                        else if (is_disk && first_options[d] ~ /^rw/) state[d] = "read-only"

                        is_local = is_disk || type[d] ~ /^(tmpfs|zfs|udf)$/ || $5 == "/"
                        is_wanted[FNR] = is_local && $6 ~ /^rw/ && d in state
                        if (type[d] == "fuse.mergerfs") { is_wanted[FNR] = 1; state[d] = "pool" }
                        device[FNR] = d; root[FNR] = $4; path[FNR] = $5
                        top[$5] = FNR # a later mount hides an earlier one
                }
                END {
                        for (n = 1; n <= FNR; n++) {
                                if (!is_wanted[n] || top[path[n]] != n) continue
                                # The other mounts of a device are bind mounts or subvolumes.
                                d = device[n]
                                if (!(d in best) || (root[n] == "/" && root[best[d]] != "/")) best[d] = n
                        }
                        for (d in best) {
                                gsub(/\\/, "&0", path[best[d]])
                                print type[d], d, state[d], path[best[d]]
                        }
                }' /proc/filesystems -
}

list_mount_points() {
        { list_mounts && list_absent_mounts; } | while read -r line; do
                printf '%b\n' "${line##* }"
        done
}

# Fails if the file system hangs. Then not even SIGKILL may end the program, so nothing waits for it.
unless_hanging() { # COMMAND...
        { timeout -s KILL 11 "$@" 2>&1 & } | timeout 10 cat
} 2>/dev/null

# With errors=continue, and with the kernel of Debian 13, the options of a damaged ext4 do not change. fsck resets the count.
has_recorded_errors() { # DEVICE
        for ext4 in /sys/fs/ext4/*; do
                # shellcheck disable=SC3013
                if [ "/sys/class/block/${ext4##*/}" -ef "/sys/dev/block/$1" ]; then
                        read -r n_errors <"$ext4/errors_count" && [ "$n_errors" -gt 0 ]
                        return
                fi
        done
        return 1
} 2>/dev/null

# A finding begins below one amount and ends at a higher one, so a disk at the limit does not alternate.
report_shortage() { # TEXT AMOUNT BEGINS_BELOW ENDS_AT
        if [ "$2" -lt "$3" ] || { [ "$2" -lt "$4" ] && was_found "$mount" "$1" >/dev/null; }; then
                print_finding "$mount" "$1"
        fi
}

# There is a further finding when df says 100 %. A small disk is then full. But the last percent of 10 TB lasts for weeks,
# so a large disk is "over 99 %" first, and full below 65,536 blocks, which is usually 256 MiB. The same holds for inodes.
check_use() { # ALL FREE AVAILABLE TEXT_BEFORE_PERCENTAGE TEXT_AFTER_IT TEXT_FULL
        # Longer numbers mean "no limit", and would overflow.
        { [ ${#1} -le 16 ] && [ ${#2} -le 16 ] && [ ${#3} -le 16 ] && [ "$1" -gt "$2" ]; } || return 0
        size=$(($1 - $2 + $3))
        limits=$beat_limit reserve=$((size / 100 + 1))
        if [ "$reserve" -gt 65536 ]; then
                limits="$beat_limit 99" reserve=65536
        fi
        for limit in $limits; do
                report_shortage " $4 $limit % $5" $((100 * $3)) $(((100 - limit) * size)) $(((102 - limit) * size))
        done
        report_shortage " $6" "$3" "$reserve" $((3 * reserve))
}

# Sets $figures to a line for each mount point, or fails and sets $trouble. That is empty if it is no finding.
# A dead XFS or ext4 still has figures, but ls cannot read the attributes of its root.
measure() { # MOUNT_POINT...
        trouble=" does not answer"
        figures=$(unless_hanging stat -f -c '%b %f %a %c %d' "$@") && listing=$(unless_hanging ls -dn "$@") || return
        case $figures$listing in
        *': Input/output error'* | *': I/O error'*) trouble=" gives errors" && return 1 ;;
        esac
        case $figures in
        *'Permission denied'* | *'Operation not permitted'*) trouble= ;;
        *'No such file'* | *'Not a directory'*) trouble= ;; # it has vanished
        '' | *[!0-9\ "$beat_newline"-]*) trouble=" cannot be measured" ;;
        *) return 0 ;;
        esac
        return 1
}

# For a disk that this look cannot examine, and that is therefore not known to have recovered.
keep_damage() { # MOUNT_POINT
        for damage in " has become read-only" " gives errors" " has recorded errors and needs fsck"; do
                was_found "$1" "$damage" || continue
        done
}

report_trouble() { # MOUNT_POINT
        [ -n "$trouble" ] || return 0
        print_finding "$1" "$trouble"
        [ "$trouble" = " gives errors" ] || keep_damage "$1"
}

# Measures all at once. Only if that fails, it finds out which of them is to blame.
check_file_systems() { # MOUNT_POINT...
        if measure "$@"; then
                printf '%s\n' "$figures" | for mount; do
                        read -r blocks free available inodes free_inodes || exit
                        check_use "$blocks" "$free" "$available" "is over" "full" "is full"
                        check_use "$inodes" "$free_inodes" "$free_inodes" "has used over" "of its inodes" "has run out of inodes"
                done
        elif [ $# -gt 1 ]; then
                for mount; do
                        check_file_systems "$mount"
                done
        else
                report_trouble "$1"
        fi
}

# A pool of mergerfs only has to answer. If it is full, its disks are findings.
check_pool() { # MOUNT_POINT
        if is_ignored "$1" || measure "$1"; then return 0; fi
        ! contains "$figures" ' not connected' || trouble=" gives errors" # its process has died
        report_trouble "$1"
}

# All run at once, so the waits for hanging pools do not add up.
check_pools() {
        contains "$mounts" ' pool /' || return 0
        printf '%s\n' "$mounts" | while read -r _ _ state mount; do
                [ "$state" = pool ] || continue
                check_pool "$(printf %b "$mount")" | write_whole_lines &
        done | cat
}

check_mounts() {
        printf '%s\n' "$mounts" | {
                set --
                while read -r _ device state mount; do
                        case $mount in
                        '') continue ;;
                        *\\*) mount=$(printf %b "$mount") ;;
                        esac
                        ! is_ignored "$mount" || continue
                        case $state in
                        pool) continue ;;
                        read-only) print_finding "$mount" " has become read-only" && continue ;;
                        shut-down) print_finding "$mount" " gives errors" ;;
                        *) ! has_recorded_errors "$device" || print_finding "$mount" " has recorded errors and needs fsck" ;;
                        esac
                        set -- "$@" "$mount"
                done
                [ $# = 0 ] || check_file_systems "$@"
        }
}

find_in_disks() {
        { command -v stat && command -v timeout; } >/dev/null && load_mount_table && mounts=$(list_mounts) || return
        if has_zfs; then check_mounts_and_zpools; else check_mounts; fi && check_pools && find_missing_disks
}
