# SPDX-License-Identifier: LGPL-2.1-or-later
"""Disks that are missing or full, and what a look at many disks costs."""

import functools
import os
import shutil

from test_script import can_mount, harness, with_server

FSTAB = r"""# /mnt/comment ext4
LABEL=a /mnt/gone/ ext4 defaults,nofail 0 2
  UUID=b /mnt//my\040disk xfs _netdev
/mnt/a:/mnt/b /mnt/pool fuse.mergerfs defaults
/srv /mnt/unbound none bind
/dev/c /mnt/loop ext4
#/dev/d /mnt/old ext4 defaults
/dev/e /mnt/swap swap sw
/dev/f /mnt/usb auto user,noauto
/dev/g /mnt/lazy ext4 x-systemd.automount,nofail
/dev/h /mnt/ignored ext4 defaults
nas:/i /mnt/nfs nfs4 defaults
//nas/j /mnt/smb cifs defaults
nas:/i /mnt/guessed-nfs auto defaults
//nas/j /mnt/guessed-smb auto defaults
fs-1:/ /mnt/efs efs tls
me@nas: /mnt/ssh fuse.sshfs defaults
/dev/k /mnt/read\040only ext4 ro
/srv /mnt/bound none bind
/dev/l /mnt/link/bound ext4 defaults
"""


def look(server, *options, fstab="", uptime=9999, mounts="true"):
    (server.dir / "fstab").write_text(fstab, "utf-8-sig", newline="\r\n")
    (server.dir / "uptime").write_text(f"{uptime}.00 0.00\n")
    server.urls.write_text(server.node.url)
    server.fail_units()
    mounts += "; mount --bind ~/uptime /proc/uptime; mount --bind ~/fstab /etc/fstab"
    return server.look(*options, mounts=mounts)


def missing_disks(server):
    body, = look(server, "--test", fstab=FSTAB, mounts="""
        mkdir 'read only' bound gone; mount -t tmpfs -o ro none 'read only'; mount --bind gone bound
        ln -s /mnt/relative link; ln -s ../mnt relative; ln -s loop loop""")
    assert body == "; ".join(f"/mnt/{name} is not mounted" for name in ("gone", "loop", "my disk", "pool", "unbound"))
    assert "ignore: /mnt/my disk\n" in server.said and '"/mnt/ignored/" ignores nothing' not in server.said


def a_boot_delays_only_new_findings(server):
    old, new = "/dev/a /mnt/old ext4\n", "/dev/b /mnt/new ext4\n"
    assert look(server, fstab=old) == look(server, fstab=old + new, uptime=20) == ["/mnt/old is not mounted"]
    assert look(server, fstab=old + new, uptime=240) == ["/mnt/new is not mounted; /mnt/old is not mounted"]


def no_automount_is_entered(server):
    """Not every kernel has autofs, so the mount table is imitated."""
    server.replace("cat", """#!/bin/sh
        [ "$1" != /proc/self/mountinfo ] || echo '98 1 0:98 / /mnt/lazy rw shared:1 - autofs systemd-1 rw,direct'
        exec /bin/cat "$@" """)
    server.replace("timeout", '#!/bin/sh\necho "$@" >>~/commands; exec /usr/bin/timeout "$@"')
    assert look(server, fstab="/dev/a /mnt/link/a ext4", mounts="ln -s lazy link") == ["/mnt/link/a is not mounted"]
    commands = (server.dir / "commands").read_text().splitlines()
    assert [line for line in commands if "lazy" in line or "/link" in line] == ["-s KILL 11 readlink /mnt/link"]


def imitate_mounts(server, *lines):
    (server.dir / "mounts").write_text("".join(f"9{n} 1 0:99{n} / {line}\n" for n, line in enumerate(lines)))
    server.replace("cat", '#!/bin/sh\n[ "$1" != /proc/self/mountinfo ] || set -- ~/mounts\nexec /bin/cat "$@"')


def a_broken_automount_does_not_recover_by_vanishing(server):
    def see(state, *options, answer="9 9 9 0 0", fstab="LABEL=a /mnt/my\\040usb ubifs noauto,x-systemd.automount"):
        disk = [rf"/mnt/my\040usb rw - ubifs ubi0 {state}"] if state else []
        imitate_mounts(server, r"/mnt/my\040usb rw - autofs systemd-1 rw,direct", *disk)
        server.replace("stat", f"#!/bin/sh\necho {answer}\n")
        return look(server, *options, fstab=fstab, mounts="ln -s . link")

    idle, read_only, errors = None, "/mnt/my usb has become read-only", "/mnt/my usb gives errors"
    assert see("ro") == see(idle, "--test") == [read_only] and "run: ls '/mnt/my usb/'\n" in server.said
    assert see(idle, fstab=r"LABEL=a /mnt/link/my\040usb ubifs x-systemd.automount") == []
    assert see("rw", answer="100 5 5 0 0") == ["/mnt/my usb is over 90 % full"] and see(idle) == [""]
    assert see("rw,shutdown") == [errors] and see("rw", answer="what") == [f"/mnt/my usb cannot be measured; {errors}"]
    assert see(idle) == [errors] and see(idle, fstab="") == [""]
    (server.dir / "mine").write_text("/mnt/my usb")
    assert see("ro") == [read_only] and see(idle, "--ignore-file", server.dir / "mine") == [""]


def a_pool_only_has_to_answer(server):
    """The two hanging pools wait for each other, so they must be measured at the same time."""
    imitate_mounts(server, *(f"/mnt/{name} rw - fuse.mergerfs a:b rw"
                             for name in ("dead", "full", "hung1", "hung2", "ignored")))
    os.mkfifo(server.dir / "meeting")
    server.replace("timeout", """#!/bin/sh
        case $* in
        *stat*/full) echo 100 0 0 100 0 ;;
        *stat*/hung1) echo hangs >~/meeting; echo hangs ;;
        *stat*/hung2) cat ~/meeting ;;
        *stat*/mnt/*) echo 'stat: Transport endpoint is not connected' ;;
        '10 cat') grep -v hangs ;;
        *) exec /usr/bin/timeout "$@" ;;
        esac""")
    assert look(server) == ["/mnt/dead gives errors; /mnt/hung1 does not answer; /mnt/hung2 does not answer"]


def imitate_zfs(server, percent, datasets="9000 8000 8000 99 99", quota=None):
    """A pool of 1,000 GiB with three datasets. The answer has the form of zfs-list(8)."""
    imitate_mounts(server, "/mnt/a rw - zfs tank rw", r"/mnt/my\040b rw - zfs tank/b rw",
                   "/mnt/quota rw - zfs tank/q rw")
    used = percent * 10 << 30
    server.replace("zfs", f"""#!/bin/sh
        [ "$*" = 'list -Hp -d 0 -o name,used,available' ] || exit 2
        printf 'tank\\t{used}\\t{(1000 << 30) - used}\\nempty pool\\t98304\\t{1 << 40}\\n'""")
    server.replace("stat", f"""#!/bin/sh
        for path; do
                case $path in /mnt/quota) echo {quota or datasets} ;; /mnt/*) echo {datasets} ;; esac
        done""")


def a_full_zfs_pool_is_one_finding(server):
    def see(percent, *options, **figures):
        imitate_zfs(server, percent, **figures)
        return look(server, *options)

    over, full = "zpool tank is over 90 % full", "9000 0 0 99 0"
    assert see(89) == [""] and see(97, "--test") == [over] and "ignore: zpool tank\n" in server.said
    assert see(97, datasets="9000 450 450 99 5") == see(89) == []
    assert see(100, datasets=full) == [f"zpool tank is full; zpool tank is over 99 % full; {over}"]
    assert see(93, quota=full) == [f"/mnt/quota is full; {over}"]
    assert see(50, quota=full) == ["/mnt/quota is over 90 % full; /mnt/quota is full"]
    assert see(87) == [""] and see(87, "--limit=80") == ["zpool tank is over 80 % full"] and see(87) == [""]
    for line, sent in ("zpool tank", ""), ("zpool", ""), ("/mnt/*", ""), ("/mnt/a", over), ("zpool empty pool", over):
        (server.dir / "mine").write_text(line)
        assert see(97, "--test", "--ignore-file", server.dir / "mine") == [sent], line
        assert "ignores nothing" not in server.said, line


def zfs_may_hang_fail_or_be_missing(server):
    over = "zpool tank is over 90 % full"
    imitate_zfs(server, 97, quota="9000 0 0 0 0")
    assert look(server) == [f"/mnt/quota is full; {over}"]
    imitate_zfs(server, 97)
    server.replace("zfs", "#!/bin/sh\necho 'internal error: Invalid argument' >&2; exit 1\n")
    assert look(server) == [f"zfs cannot list the pools; {over}"]
    server.replace("zfs", "#!/bin/sh\necho hangs\n")
    server.replace("timeout", '#!/bin/sh\n[ "$*" != "10 cat" ] || exec sed /hangs/Q124\nexec /usr/bin/timeout "$@"'
                   .replace("sed", shutil.which("sed")))
    assert look(server) == [f"zfs does not answer; {over}"]

    imitate_zfs(server, 97, quota="9000 450 450 0 0")
    server.replace("zfs", "#!/bin/sh\n")
    assert look(server, "--test") == ["/mnt/quota is over 90 % full"] and "also watch its host" in server.said
    if not os.path.exists("/dev/zfs"):  # as in a container
        server.replace("zfs", "#!/bin/sh\necho '/dev/zfs and /proc/self/mounts are required.' >&2; exit 1\n")
        assert look(server) == []
        (server.bin / "zfs").unlink()
        assert look(server) == []


def a_full_disk_is_a_further_finding(server):
    def leave(free, size=1000, inodes="0 0"):
        server.replace("stat", f"#!/bin/sh\necho {size} {free} {free} {inodes}\n")
        return look(server)

    over = "/mnt is over 90 % full"
    assert leave(20) == [over] and leave(5) == [f"/mnt is full; {over}"] and leave(25) == []
    large, nearly = 10**9, f"/mnt is over 99 % full; {over}"
    assert leave(large // 50, large, inodes=f"{2**64 - 1} {2**64 - 9}") == [over]
    assert leave(large // 200, large) == [nearly] and leave(9, large) == [f"/mnt is full; {nearly}"]
    assert leave(large // 50, large) == [nearly] and leave(large // 25, large) == [over]
    assert leave(500, inodes="20 0") == ["/mnt has run out of inodes; /mnt has used over 90 % of its inodes"]


def one_bad_disk_hides_no_other(server):
    server.replace("ls", '#!/bin/sh\ncase $* in */mnt/bad*) echo "ls: /mnt/bad: Input/output error" ;; esac\n')
    mounts = "for d in bad full; do mkdir $d; mount -t tmpfs -o size=4k none $d; done; echo >full/f"
    assert look(server, mounts=mounts) == ["/mnt/bad gives errors; /mnt/full is full; /mnt/full is over 90 % full"]


def a_healthy_look_starts_few_processes(server):
    """In a new PID namespace, the last process ID is their number."""
    look(server)
    server.script[:0] = [shutil.which("unshare"), "-pf", "/bin/sh", "-c", '"$@"; /bin/sh -c "echo \\$\\$"', "sh"]
    mounts = "for d in $(seq 20); do mkdir $d; mount -t tmpfs none $d; done; ln -s /mnt/1 link"
    assert look(server, fstab="none /mnt/link tmpfs", mounts=mounts) == []
    print("# processes:", int(server.said))
    assert int(server.said) <= 90


CASES = (missing_disks, a_boot_delays_only_new_findings, no_automount_is_entered, a_full_disk_is_a_further_finding,
         one_bad_disk_hides_no_other, a_healthy_look_starts_few_processes,
         a_broken_automount_does_not_recover_by_vanishing, a_pool_only_has_to_answer,
         a_full_zfs_pool_is_one_finding, zfs_may_hang_fail_or_be_missing)

if __name__ == "__main__":
    harness.main({f"test_{case.__name__}_{shell}": functools.partial(with_server, case, shell)
                  for case in CASES for shell in ("dash", "bash", "busybox")},
                 skip=None if can_mount() and os.path.exists("/etc/fstab") else "needs a mount namespace and fstab")
