# SPDX-License-Identifier: LGPL-2.1-or-later
"""What quptime-beat.service finds in real units and file systems."""

import contextlib
import fcntl
import os
import subprocess

import bed
from test_cron_lines import receiver
from test_units import write

WANTED = "\n[Install]\nWantedBy=multi-user.target"
FORGET_AS_IN_A_REBOOT = "rm -r /run/quptime-beat; journalctl --rotate; journalctl --vacuum-time=1us"


@contextlib.contextmanager
def server(prefix):
    """Yields a node, and a function that looks once and returns the findings with that prefix."""
    node = bed.shared().nodes[0]

    def look():
        node.systemctl("start", "quptime-beat.service")
        findings = results["host"][1].decode().split("; ")
        assert not any(finding.startswith(("systemd", "units", "file systems")) for finding in findings), findings
        return sorted(finding.removeprefix(prefix) for finding in findings if finding.startswith(prefix))

    with receiver() as (url, results):
        node.sh(f"mkdir -p /etc/quptime-beat; echo {url}/host >/etc/quptime-beat/host.url")
        node.drop_in("quptime-beat.service", "[Unit]\nStartLimitIntervalSec=0\n")
        try:
            yield node, look
        finally:
            node.sh("systemctl stop 'my-*'; systemctl reset-failed 'my-*'; umount -l /srv/disk-*;"
                    "find /run/systemd/system -name 'my-*' -delete;"
                    "rm -rf /etc/quptime-beat /run/quptime-beat /var/lib/quptime-beat")
            node.drop_in("quptime-beat.service", None)


def test_a_service_that_waits_for_its_restart():
    with server("my-") as (node, look):
        for name, program in ("dead", "false"), ("periodic", "true"):
            write(node, {f"my-{name}.service": f"[Service]\nRestart=always\nRestartSec=1h\nExecStart={program}"})
            node.systemctl("start", f"my-{name}")
            bed.wait_for("it waits", lambda: node.show("SubState", f"my-{name}") == "auto-restart")
        write(node, {"my-slow.service": "[Service]\nType=oneshot\nRestart=on-failure\n"
                                        'ExecStart=sh -c "! mkdir /run/systemd/system/my-try && sleep infinity"'})
        node.systemctl("start", "--no-block", "my-slow")
        bed.wait_for("its second try", lambda: node.show("NRestarts", "my-slow") == "1")
        node.sh("journalctl --sync")
        dead, slow = (f"{name}.service has failed and is being restarted" for name in ("dead", "slow"))
        assert look() == look() == []
        assert look() == [dead, slow]
        node.sh("systemctl stop my-slow; systemctl reset-failed my-slow; " + FORGET_AS_IN_A_REBOOT)
        assert look() == [dead]
        node.systemctl("stop", "my-dead")
        assert look() == []


def test_a_start_that_fails_on_a_dependency():
    def missed(*names):
        return [f"{name}.service did not start, because a dependency failed" for name in names]

    service = "[Unit]\nRequires=my-db.service\nAfter=my-db.service\n[Service]\nExecStart=sleep infinity"
    with server("my-") as (node, look):
        write(node, {"my-db.service": "[Service]\nType=oneshot\nExecStart=test -e /run/systemd/system/my-cure",
                     "my-job.timer": "[Timer]\nOnActiveSec=1d", "my-job.service": service,
                     **{f"my-{name}.service": service + WANTED for name in ("shop", "blog", "manual")}})
        node.sh("""systemctl enable --runtime my-shop my-blog; systemctl start my-job.timer
                   systemctl start my-shop my-blog my-manual my-job; systemctl reset-failed my-db; journalctl --sync""")
        assert look() == missed("blog", "job", "shop")
        node.sh("journalctl --rotate; journalctl --vacuum-time=1us; systemctl daemon-reexec")
        assert look() == missed("blog", "job", "shop")
        node.sh("touch /run/systemd/system/my-cure; systemctl start my-shop; systemctl stop my-shop")
        assert look() == missed("blog", "job")
        node.sh(FORGET_AS_IN_A_REBOOT)
        assert look() == missed("blog", "job")
        node.sh("systemctl disable --runtime my-blog; systemctl stop my-job.timer")
        assert look() == []


def test_only_the_health_checks_of_podman_are_skipped():
    container = "abc0" * 16
    with server(container) as (node, look):
        try:
            for suffix, about in ("", "healthcheck run"), ("-338f51ff9205a07", "healthcheck run"), ("-1", "export"):
                node.run("systemd-run", "--wait", f"--unit={container}{suffix}",
                         f"--description=/usr/bin/podman {about} {container}", "false", check=False)
            assert look() == ["-1.service: exit status 1"]
        finally:
            node.systemctl("reset-failed", f"{container}*")


def test_a_stopped_engine_is_not_started():
    """The units are arranged as those of Docker. test_containers.py has the real engine."""
    stopped = ["cannot be listed through /run/docker.sock, because docker.service is not running"]
    with server("containers ") as (node, look):
        write(node, {"docker.socket": "[Socket]\nListenStream=/run/docker.sock\nRemoveOnStop=yes",
                     "docker.service": "[Service]\nExecStart=sleep infinity" + WANTED})
        node.sh("install -D /dev/stdin /etc/quptime-beat/finders/containers; systemctl start docker.socket;"
                "systemctl enable --runtime docker", input=(bed.ROOT / "src/beat/finders/containers").read_text())
        try:
            assert [look(), look(), look()] == [[], [], stopped]
            node.sh(FORGET_AS_IN_A_REBOOT)
            assert look() == stopped
            node.systemctl("disable", "--runtime", "docker")
            assert look() == [] and not node.is_active("docker")
        finally:
            node.sh("systemctl stop docker.socket docker; find /run/systemd/system -name 'docker.*' -delete")


def mount_disk(node, name, kind, old_errors=0):
    """Returns the disk, which is a file in memory."""
    disk = open(os.memfd_create(name, os.MFD_ALLOW_SEALING), "wb")
    disk.truncate(320 << 20)
    path = f"/proc/{os.getpid()}/fd/{disk.fileno()}"
    device = subprocess.check_output(["losetup", "--find", "--show", path], text=True).strip()
    try:
        subprocess.run([f"mkfs.{kind}", "-q", device], check=True, stdout=subprocess.DEVNULL)
        if old_errors:
            subprocess.run(["debugfs", "-w", "-R", f"ssv error_count {old_errors}", device], check=True)
        number = os.stat(device).st_rdev
        node.sh(f"set -e; mknod {device} b {os.major(number)} {os.minor(number)}; mkdir /srv/disk-{name};"
                f"mount -t {kind} {device} /srv/disk-{name}")
    finally:
        subprocess.run(["losetup", "--detach", device], check=True)  # takes effect with the unmount
    return disk


def test_broken_file_systems():
    kinds = "btrfs", "ext4", "xfs"
    bed.harness.need(*(f"mkfs.{kind}" for kind in kinds))
    with server("/srv/disk-") as (node, look), contextlib.ExitStack() as stack:
        disks = [stack.enter_context(mount_disk(node, kind, kind)) for kind in kinds]
        mount_disk(node, "archive", "ext4").close()
        node.sh("cd /srv; mkdir disk-bound; mount --bind disk-archive disk-bound; mount -o remount,ro disk-archive")
        assert look() == []

        for kind, disk in zip(kinds, disks):
            fcntl.fcntl(disk, fcntl.F_ADD_SEALS, fcntl.F_SEAL_WRITE)
            write_and_flush = f"mktemp -p /srv/disk-{kind} || exit; sync -f /srv/disk-{kind}; true"
            bed.wait_for(f"{kind} refuses", lambda: node.run("sh", "-c", write_and_flush, check=False).returncode)
        findings = look()
        print("#", findings)
        assert {finding.split()[0] for finding in findings} == set(kinds) and look() == findings
        mount_disk(node, "old", "ext4", old_errors=1).close()
        node.sh("umount /srv/disk-[!o]*")
        assert look() == ["old has recorded errors and needs fsck"]


if __name__ == "__main__":
    bed.main_of(globals())
