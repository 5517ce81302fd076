# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: file systems ----

# Prints a line for each local file system that is meant to be writable: its type, device and state, and one mount point
# for "printf %b". See proc_pid_mountinfo(5).
#
# After an error, the kernel makes the file system read-only, but its mounts still say "rw". "mount -o remount,ro" changes
# the file system and the named mount, but no bind mount. So the first mount tells the two apart.
list_mounts() {
        awk '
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
                }' /proc/filesystems /proc/self/mountinfo
}

list_mount_points() {
        list_mounts | while read -r _ _ _ escaped; do
                printf '%b\n' "$escaped"
        done
}

# Fails if the file system hangs. Then not even SIGKILL may end the program, so nothing waits for it.
unless_hanging() { # COMMAND...
        { timeout -s KILL 11 "$@" 2>&1 & } | timeout 10 cat
} 2>/dev/null

# With errors=continue, and with the kernel of Debian 13, the options of a damaged ext4 do not change. fsck resets the count.
has_recorded_errors() { # TYPE DEVICE
        case $1 in
        ext[234]) link=$(readlink "/sys/dev/block/$2") && grep -qs '^[1-9]' "/sys/fs/ext4/${link##*/}/errors_count" ;;
        *) return 1 ;;
        esac
}

# A finding stays until the use is 2 % below the limit, so a disk at the limit does not alternate.
check_use() { # MOUNT_POINT TEXT USED AVAILABLE
        percent=$beat_limit
        ! was_found "$1" "$2" >/dev/null || percent=$((beat_limit - 2))
        if awk "BEGIN { exit !($3 > 0 && $3 * 100 > $percent * ($3 + $4)) }"; then
                print_finding "$1" "$2"
        fi
}

check_file_system() { # TYPE DEVICE STATE MOUNT_POINT
        mount=$4
        if [ "$3" = read-only ]; then
                print_finding "$mount" " has become read-only"
                return
        elif [ "$3" = shut-down ]; then
                print_finding "$mount" " gives errors"
        elif has_recorded_errors "$1" "$2"; then
                print_finding "$mount" " has recorded errors and needs fsck"
        fi

        # A dead XFS or ext4 still has figures, but ls cannot read the attributes of its root.
        if ! answer=$(unless_hanging stat -f -c '%b %f %a %c %d' "$mount") ||
                ! listing=$(unless_hanging ls -dn "$mount"); then
                print_finding "$mount" " does not answer"
                return
        fi
        case $answer$listing in
        *': Input/output error'* | *': I/O error'*) print_finding "$mount" " gives errors" && return ;;
        esac
        case $answer in
        *'Permission denied'* | *'Operation not permitted'*) ;;
        *'No such file'* | *'Not a directory'*) ;; # it has vanished
        '' | *[!0-9\ -]*) print_finding "$mount" " cannot be measured" ;;
        *)
                # shellcheck disable=SC2086
                set -- $answer # blocks: all, free, available to users; inodes: all, free
                check_use "$mount" " is over $beat_limit % full" "($1 - $2)" "$3"
                check_use "$mount" " has used over $beat_limit % of its inodes" "($4 - $5)" "$5"
                ;;
        esac
}

find_in_disks() {
        { command -v stat && command -v timeout; } >/dev/null && mounts=$(list_mounts) || return
        printf '%s\n' "$mounts" | while read -r type device state escaped; do
                mount=$(printf %b "$escaped")
                [ -z "$mount" ] || is_ignored "$mount" || check_file_system "$type" "$device" "$state" "$mount"
        done
}
