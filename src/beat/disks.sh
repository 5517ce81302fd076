# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: file systems ----

# Prints one mount point for each local file system that is writable, escaped as in proc_pid_mountinfo(5).
list_mounts() {
        awk '
                FILENAME ~ /filesystems/ { if ($1 != "nodev") has_device[$1] = 1; next }
                {
                        for (i = 7; $i != "-"; i++) continue
                        type = $(i + 1)
                        is_local = type in has_device || type ~ /^(tmpfs|zfs|ubifs|jffs2)$/ || $5 == "/"
                        is_wanted[FNR] = is_local && $6 ~ /^rw/ && $NF ~ /^rw/
                        device[FNR] = $3; root[FNR] = $4; path[FNR] = $5
                        top[$5] = FNR # a later mount hides an earlier one
                }
                END {
                        for (n = 1; n <= FNR; n++) {
                                if (!is_wanted[n] || top[path[n]] != n) continue
                                # The other mounts of a device are bind mounts or subvolumes.
                                d = device[n]
                                if (!(d in best) || (root[n] == "/" && root[best[d]] != "/")) best[d] = n
                        }
                        for (d in best) print path[best[d]]
                }' /proc/filesystems /proc/self/mountinfo
}

# Fails if the file system hangs. Then not even SIGKILL may end stat, so nothing waits for it.
measure() { # MOUNT_POINT
        { timeout -s KILL 11 stat -f -c '%b %f %a %c %d' "$1" & } | timeout 10 cat
} 2>/dev/null

# A finding stays until the use is 2 % below the limit, so a disk at the limit does not alternate.
check_use() { # MOUNT_POINT TEXT USED AVAILABLE
        percent=$beat_limit
        ! was_found "$1" "$2" >/dev/null || percent=$((beat_limit - 2))
        if awk "BEGIN { exit !($3 > 0 && $3 * 100 > $percent * ($3 + $4)) }"; then
                print_finding "$1" "$2"
        fi
}

find_full_file_systems() {
        list_mounts | sed 's/\\/\\0/g' | while read -r escaped; do
                mount=$(printf %b "$escaped")
                ! is_ignored "$mount" || continue
                if ! numbers=$(measure "$mount"); then
                        print_finding "$mount" " does not answer"
                elif [ -n "$numbers" ]; then
                        # shellcheck disable=SC2086
                        set -- $numbers # blocks: all, free, available to users; inodes: all, free
                        check_use "$mount" " is over $beat_limit % full" "($1 - $2)" "$3"
                        check_use "$mount" " has used over $beat_limit % of its inodes" "($4 - $5)" "$5"
                elif [ "$mount" = / ]; then # another one may have been unmounted just now
                        echo 'file systems cannot be measured, because "stat -f" or "timeout" fails'
                fi
        done
}
