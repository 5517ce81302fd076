# SPDX-License-Identifier: LGPL-2.1-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # variables are checked in the joined script
# ---- host: file systems that should be mounted ----

# Prints a line for each local file system of /etc/fstab that the mount table lacks: "required" or "automount", and its
# mount point for "printf %b". See fstab(5).
# An ext4 on iSCSI has the option _netdev, but is a disk like any other.
list_absent_mounts() {
        printf '%s\n' "$mount_table" | awk '
                function has_option(name) { return index("," $4 ",", "," name ",") }
                function is_automount() { return $4 ~ /systemd\.automount/ || $3 == "autofs" }
                function is_manual() { return has_option("noauto") > has_option("auto") && !is_automount() }
                function is_remote() {
                        if ($1 ~ /^(\/dev\/|[A-Z]+=)/) return 0
                        if ($1 ~ /^([^\/]+:|\/\/)/) return 1 # nas:/data, //nas/data, or a URL
                        if ($3 ~ /^(nfs4?|cifs|smb3|ceph|glusterfs|afs)$/ || has_option("_netdev")) return 1
                        return $3 ~ /^(fuse|sshfs|s3fs|gcsfuse|rclone)/ && $1 !~ /^([a-z]+#)?\//
                }
                !/ - autofs / { is_mounted[$5] = 1 }
                END {
                        while ((getline <"/etc/fstab") > 0) {
                                sub(/\r$/, "")
                                is_entry = NF >= 3 && $1 !~ /^[^!-~]*#/ && $2 ~ /^\// # a byte order mark may come first
                                if (!is_entry || $3 ~ /^(swap|ignore)$/ || is_manual() || is_remote()) continue
                                path = $2; gsub(/\/+/, "/", path); sub(/\/$/, "", path)
                                if (path == "" || path in is_mounted) continue
                                gsub(/\\/, "&0", path)
                                print (is_automount() ? "automount" : "required"), path
                        }
                }'
}

# Prints "mounted PATH" for each mount point, and also "waiting PATH" if entering it would trigger an automount.
describe_mount_points() {
        printf '%s\n' "$mount_table" | awk '
                { point = $5; gsub(/\\040/, " ", point); is_waiting[point] = index($0, " - autofs ") } # the last is uppermost
                END {
                        for (point in is_waiting) {
                                print "mounted", point
                                if (is_waiting[point]) print "waiting", point
                        }
                }'
}

is_mount_point() { # mounted | waiting, PATH
        contains "$beat_newline$mount_points$beat_newline" "$beat_newline$1 $2$beat_newline"
}

# With /home -> var/home, fstab has the first name and the mount table has the second. This follows the links one name
# at a time, because "readlink -f" would trigger an automount on its way. Sets reached.
follow_links() { # PATH
        reached='' ahead=$1/ n_links=0
        while [ -n "$ahead" ]; do
                step=${ahead%%/*} ahead=${ahead#*/}
                case $step in
                '' | .) continue ;;
                ..) reached=${reached%/*} && continue ;;
                esac
                { [ "$n_links" -lt 8 ] && ! is_mount_point waiting "$reached"; } || return 1
                target=
                if ! is_mount_point mounted "$reached/$step"; then # a mount point is no link
                        target=$(unless_hanging readlink "$reached/$step") || return 1
                fi
                case $target in
                '') reached=$reached/$step && continue ;;
                /*) reached= ;;
                esac
                ahead=$target/$ahead n_links=$((n_links + 1))
        done
}

is_mounted_through_links() { # PATH
        follow_links "$1" && is_mount_point mounted "$reached"
}

# An automount that is not mounted may be idle, or its broken disk may have vanished.
check_automount() { # PATH
        [ -n "$previous" ] || return 0
        follow_links "$1" || reached=$1
        if is_mount_point waiting "$reached" || ! is_mount_point mounted "$reached"; then
                is_ignored "$reached" || keep_damage "$reached"
        fi
}

# A boot does not wait for a disk with "nofail". For four minutes, such a disk only keeps the findings that it had.
# So the next look reports it within five.
find_missing_disks() {
        absent=$(list_absent_mounts) || return
        [ -n "$absent" ] || return 0
        mount_points=$(describe_mount_points) || return
        printf '%s\n' "$absent" | while read -r kind escaped; do
                mount=$(printf %b "$escaped")
                if is_ignored "$mount"; then
                        continue
                elif [ "$kind" = automount ]; then
                        check_automount "$mount"
                elif is_mounted_through_links "$mount"; then
                        continue
                elif [ "$now" -ge 240 ]; then
                        print_finding "$mount" " is not mounted"
                else
                        was_found "$mount" " " || continue
                fi
        done
}
