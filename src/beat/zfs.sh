# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: ZFS pools ----
#
# df compares only the files of one dataset with the free space, and so misses volumes, snapshots and other datasets.
# The top dataset of a pool counts them all. "zpool list" would not do: it counts reserved space as free, so writes can
# fail at a capacity of 97 %, or far below. See "free" in zpoolprops(7).

beat_tab='	'

# Otherwise, zfs would load its kernel module.
has_zfs() {
        contains "$mount_table" ' - zfs ' || [ -d /sys/module/zfs ]
}

# Prints the pool and the mount point of each mounted dataset, with a tab between them.
list_datasets() {
        printf '%s\n' "$mount_table" | awk '/ - zfs / {
                pool = $(NF - 1); sub(/\/.*/, "", pool)
                line = pool "\t" $5; gsub(/\\040/, " ", line)
                print line
        }'
}

# Prints the name and the used and available bytes of each pool, or an error. The PATH of cron lacks sbin.
# Without the variable, zfs would wait 10 seconds for /dev/zfs in a container.
list_zpools() (
        export PATH="$PATH:/usr/sbin:/sbin" ZFS_MODULE_TIMEOUT=0
        command -v zfs >/dev/null || exit 0
        unless_hanging zfs list -Hp -d 0 -o name,used,available
)

list_zpool_subjects() {
        has_zfs || return 0
        printf 'zfs\nzpool\n'
        list_zpools | sed -n "s/^\([^$beat_tab]*\)$beat_tab.*/zpool \1/p"
}

# To ignore all mount points of a pool is to ignore that disk.
is_zpool_ignored() { # POOL
        [ -n "$ignored" ] || return 1
        ! is_ignored "zpool $1" || return 0
        list_datasets | {
                has_mount=''
                while IFS=$beat_tab read -r pool path; do
                        [ "$pool" = "$1" ] || continue
                        is_ignored "$path" || exit 1
                        has_mount=yes
                done
                [ -n "$has_mount" ]
        }
}

# Its blocks have the size that df usually gets for a dataset, so both are "full" at the same time.
check_zpool() { # POOL USED AVAILABLE
        ! is_zpool_ignored "$1" || return 0
        mount="zpool $1" free=$(($3 / 131072))
        check_use $(($2 / 131072 + free)) "$free" "$free" "is over" "full" "is full"
}

# No pool is known to have recovered.
report_unmeasured_zpools() { # TEXT
        is_ignored zfs || print_finding zfs "$1"
        printf '%s\n' "$previous" | sed -nE '/^zpool .* is (over [0-9]+ % )?full$/p'
}

find_in_zpools() {
        ! is_ignored zpool || return 0
        if ! zpools=$(list_zpools); then
                report_unmeasured_zpools " does not answer"
                return
        fi
        printf '%s\n' "$zpools" | {
                has_failed=''
                while IFS=$beat_tab read -r name used available; do
                        case ${used:--}${available:--} in
                        *[!0-9]*) has_failed=$has_failed$name ;;
                        *) check_zpool "$name" "$used" "$available" ;;
                        esac
                done
                # The pools of a container are those of its host, and it may not see them.
                if [ -n "$has_failed" ] && { [ -w /dev/zfs ] || was_found zpool " " >/dev/null; }; then
                        report_unmeasured_zpools " cannot list the pools"
                fi
        }
}

# The input has the lines of list_datasets, then the findings of the pools, and then those of the file systems.
# A dataset is full if its pool is, so it has only the findings that its pool lacks, as for its quota.
# ZFS derives the number of free inodes from the free space, so they say nothing more.
drop_repeats_of_zpools() {
        awk -F "$beat_tab" '
                NF == 2 { pool_of[substr($2, 1, 100)] = $1; next }
                match($0, / (is (over [0-9]+ % )?full|has (used over [0-9]+ % of its|run out of) inodes)$/) {
                        subject = substr($0, 1, RSTART - 1); rest = substr($0, RSTART)
                        if (subject in pool_of && (rest ~ /inodes$/ || ("zpool " pool_of[subject] rest) in is_found)) next
                }
                NF > 0 { is_found[$0] = 1; print }'
}

# The pools are measured last. If one is filling up, it then reaches the limit no later than its datasets.
check_mounts_and_zpools() {
        of_mounts=$(check_mounts) || return
        { list_datasets; find_in_zpools; printf '%s\n' "$of_mounts"; } | drop_repeats_of_zpools
}
