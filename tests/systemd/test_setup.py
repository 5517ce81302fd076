# SPDX-License-Identifier: LGPL-2.1-or-later
"""What tools/setup does to a booted machine, with the real apt and packages that behave like Debian's servers."""

import contextlib

import bed
from bed import harness

INSTALL = "/opt/install-packages"

# name, version, dependencies. The configuration of a package fails while /fail-NAME exists.
MAKE_PACKAGE = r"""
set -e
mkdir -p /repository "/tmp/$1" && cd "/tmp/$1" && mkdir -p DEBIAN lib/systemd/system etc/init.d
printf 'Package: %s\nVersion: %s\nDepends: %s\nArchitecture: all\nMaintainer: none\nDescription: server\n' "$@" \
    >DEBIAN/control
printf '[Service]\nExecStart=sleep infinity\n[Install]\nWantedBy=multi-user.target\n' >"lib/systemd/system/$1.service"
cat >"etc/init.d/$1-sysv" <<END
#!/bin/sh
### BEGIN INIT INFO
# Provides: $1-sysv
# Default-Start: 2 3 4 5
# Default-Stop: 0 1 6
### END INIT INFO
END
cat >DEBIAN/postinst <<END
#!/bin/sh -e
[ ! -e /fail-$1 ]
if deb-systemd-helper --quiet was-enabled $1.service; then deb-systemd-helper enable $1.service; fi
update-rc.d $1-sysv defaults
systemctl daemon-reload
deb-systemd-invoke restart $1.service
invoke-rc.d $1-sysv start
END
chmod +x DEBIAN/postinst etc/init.d/*
dpkg-deb --build . /repository && cd /repository && apt-ftparchive packages . >Packages
"""

# lock, command. Without time to wait, the command fails. Otherwise the lock is released when it says that it waits.
WHILE_LOCKED = """
import fcntl, subprocess, sys
pipes = dict(stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)
with open(sys.argv[1], "w") as lock:
    fcntl.lockf(lock, fcntl.LOCK_EX)
    done = subprocess.run(["env", "QUPTIME_APT_WAIT=0", *sys.argv[2:]], **pipes)
    assert done.returncode != 0 and done.stderr.count("still busy") == 1 and sys.argv[1] in done.stderr, done
    waiting = subprocess.Popen(sys.argv[2:], **pipes)
    assert any("Waiting for up to 600 s" in line for line in waiting.stderr)
rest = waiting.stderr.read()
assert waiting.wait() == 0, rest
"""


def offer(node, name, version=1, depends="dash"):
    node.run("sh", "-c", MAKE_PACKAGE, "sh", name, version, depends)


@contextlib.contextmanager
def machine():
    """It runs the server q-old, which q-new needs in a newer version."""
    harness.need("apt-ftparchive")
    with bed.Bed(1) as one:
        node = one.nodes[0]
        node.sh("mkdir -p /opt/lib")
        for tool in "install-packages", "lib/patient-apt", "lib/progress":
            node.sh(f"cat >/opt/{tool}; chmod +x /opt/{tool}", input=(bed.ROOT / "tools" / tool).read_text())
        node.sh("rm -rf /etc/apt/sources.list.d/* /usr/sbin/policy-rc.d;"
                "echo 'deb [trusted=yes] file:/repository ./' >/etc/apt/sources.list")
        offer(node, "q-old")
        node.sh("apt-get update && apt-get install -y q-old")
        offer(node, "q-old", 2)
        offer(node, "q-new", depends="q-old (>= 2)")
        yield node


def running(node):
    return node.sh("systemctl list-units --state=active --plain --no-legend 'q-*' | cut -d. -f1 | sort").split()


def assert_only_the_old_server_runs(node):
    assert running(node) == ["q-old", "q-old-sysv"], running(node)
    node.reboot()
    node.systemctl("start", "multi-user.target")
    assert running(node) == ["q-old", "q-old-sysv"], running(node)


def assert_it_waits_for_apt(node):
    for lock in "/var/lib/apt/lists/lock", "/var/lib/dpkg/lock-frontend", "/var/cache/apt/archives/lock":
        node.run("python3", "-c", WHILE_LOCKED, lock, INSTALL, "--reinstall", "q-new", timeout=120)


def test_it_asks_on_a_terminal():
    with machine() as node:
        def answer(text):
            return node.run("script", "-qec", f"{INSTALL} q-new >/dev/null 2>&1", "/dev/null", input=text, check=False)

        refused = answer("n\n")
        to_install, _, to_upgrade = refused.stdout.partition("To upgrade")
        assert refused.returncode == 1 and "q-new" in to_install and "q-old" in to_upgrade, refused
        assert node.sh("dpkg-query -W 'q-*'").split() == ["q-old", "1"]

        pid = node.show("MainPID", "q-old")
        assert answer("y\n").returncode == 0
        assert node.sh("dpkg-query -W 'q-*'").split() == ["q-new", "1", "q-old", "2"]
        assert node.show("MainPID", "q-old") != pid, "an upgraded server is restarted"
        assert_only_the_old_server_runs(node)
        assert_it_waits_for_apt(node)


def test_a_failed_run_leaves_no_server_enabled():
    for repair in f"{INSTALL} q-last", "dpkg --configure --pending":
        with machine() as node:
            offer(node, "q-broken", depends="q-new")
            offer(node, "q-last", depends="q-broken")
            node.sh("touch /fail-q-broken")
            done = node.run(INSTALL, "q-last", check=False)
            assert done.returncode != 0 and "error processing package q-broken" in done.stderr, done
            assert_only_the_old_server_runs(node)
            node.sh(f"rm /fail-q-broken; {repair}")
            assert node.sh("dpkg-query -Wf '${db:Status-Status}' q-last") == "installed"
            assert_only_the_old_server_runs(node)


if __name__ == "__main__":
    harness.main(globals(), skip=bed.available())
