# SPDX-License-Identifier: LGPL-2.1-or-later
"""The packages, built on a bare Debian and installed on booted nodes of the same Debian."""

import concurrent.futures
import re

from packages import (DEBIAN_ROOT, MAIL, NEW, OLD, WORLD, apt, bare_system, booted, build,
                      for_each_suite, form_cluster, harness, install, output, ports, run, wait_for)
import postfix
from test_logins import databases_on, expect_verified_logins
from tls_servers import Servers


def lifecycle(suite):
    everything = ("quptime", "quptime-http", "quptime-applet")
    with booted(suite, 1, build(suite, OLD), build(suite, NEW)) as bed:
        node = bed.nodes[0]
        install(node, OLD, everything)
        assert node.is_active() and node.sh(f"stat -c %U /proc/{node.pid()}") == "_quptime"
        assert "quctl init" in node.quctl("--system", "status", check=False).stderr
        assert not ports(node) and not node.sh("find /etc/systemd/user -name 'quptime*'")
        node.reboot()
        assert node.is_active() and not ports(node)
        node.init()
        node.quctl("check", "add", "icmp", "itself", node.address, "--interval", "1s")
        bed.all_see("itself", "up")
        node.systemctl("enable", "--now", "quptime-http.socket")
        node.reboot()
        assert ports(node) == {9900, 9901}

        services = ("quptime.service", "quptime-http.service", "quptime-runner@checks.service")
        node.systemctl("start", *services)
        install(node, NEW, everything)
        # If the socket has needed a second start, only a request starts its service.
        node.sh("/usr/lib/apt/apt-helper download-file http://127.0.0.1:9900/metrics /tmp/metrics")
        for service in services:
            assert "deleted" not in node.sh(f"readlink /proc/{node.show('MainPID', service)}/exe"), service
        assert node.status(socket=True)["node_id"] == node.node_id and ports(node) == {9900, 9901}
        assert "quptime_initialized 1" in node.sh("cat /tmp/metrics") and NEW in node.sh("quptime-applet --version")

        timers, index = ("quptime-page@public.timer", "quptime-backup.timer"), "/var/lib/quptime-pages/public/index.html"
        node.quctl("page", "add", "public", "--checks", "itself")
        node.systemctl("enable", "--now", *timers)
        wait_for("the static page", lambda: "is operational" in node.sh(f"cat {index}"), 90)

        apt(node, "remove quptime")
        assert not ports(node) and not node.sh("systemctl list-units --no-legend 'quptime*'")
        assert "Status unknown" in node.sh(f"cat {index}")
        install(node, NEW, ("quptime", "quptime-http"))
        assert all(node.is_active(unit) for unit in (*timers, "quptime-http.socket"))
        assert node.is_active() and node.status()["node_id"] == node.node_id and node.check_state("itself")

        node.systemctl("disable", "--now", "quptime")
        install(node, NEW)
        assert not node.is_active()

        node.sh("systemctl enable quptime quptime.socket && systemctl start quptime")
        apt(node, "purge quptime quptime-http quptime-applet")
        left = node.sh("find /etc /usr /var/lib /run -name '*quptime*' ! -path '/run/systemd/*' -o -name '*quctl*'")
        assert not left and not ports(node), left
        node.reboot()
        assert node.sh("systemctl is-system-running") == "running"


def test_the_packages_survive_the_renaming_of_libcurl():
    """The backports of Debian 13 have libcurl4-gnutls."""
    with bare_system("trixie") as root:
        run(DEBIAN_ROOT, root, build("bookworm", NEW), "sh", "-ec", """
            sed -n 's/ trixie / trixie-backports /p' /etc/apt/sources.list >/etc/apt/sources.list.d/backports.list
            apt-get -qq update
            apt-get -qq install ./quptime_*.deb ./quptime-http_*.deb
            apt-get -qq install -t trixie-backports libcurl4-gnutls
            quptimed --version; quptime-http --version
            dpkg --purge quptime quptime-http
            apt-get -qq install --no-remove ./quptime_*.deb ./quptime-http_*.deb""")


def beside_a_new_polkit(suite):
    """apt may configure the recommended polkitd after quptime has started."""
    def wait_for_the_inhibitor():
        wait_for("the inhibitor", lambda: re.search("(?m)^ok +reboots +a shutdown waits", doctor()), 120, every=1)
        assert node.sh("systemctl is-system-running") == "running"

    def doctor():
        return node.quctl("doctor", check=False).stdout

    with booted(suite, 1, build(suite, NEW)) as bed:
        node = bed.nodes[0]
        assert not node.sh("find /usr -name polkitd")
        install(node, NEW)
        assert node.is_active() and not node.sh("systemctl --failed --no-legend")
        node.init()
        wait_for_the_inhibitor()
        assert "Cannot delay" not in node.log(100, "-u", "quptime")

        apt(node, "purge polkitd")
        node.sh("userdel -f polkitd; systemctl restart quptime")
        wait_for("the warning", lambda: "Cannot delay shutdowns" in node.log(100, "-u", "quptime"), 60)
        assert re.search("(?m)^warn +reboots ", doctor())
        apt(node, "install polkitd")
        wait_for_the_inhibitor()


def rolling_upgrade(suite):
    """One target is down throughout, and another fails at the moment at which each daemon restarts.

    Both versions have the same level. test_upgrade.py has the upgrade that raises it."""
    with booted(suite, 3, build(suite, OLD), build(suite, NEW)) as bed:
        for node in bed.nodes:
            install(node, OLD)
        form_cluster(bed)
        smtp = harness.SmtpReceiver(WORLD, 25, bed.world).start()
        targets = {f"web{i}": harness.HttpTarget(WORLD, 8080 + i, bed.world).start() for i in range(4)}
        expected = []

        def turn(name, word):
            targets[name].status = 500 if word == "DOWN" else 200
            expected.append([word, name])
            wait_for(f"{word} {name}", lambda: smtp.subjects(f"{word} {name}"), 180)

        def upgrade(node, failing):
            before = node.pid()
            with concurrent.futures.ThreadPoolExecutor() as pool:
                done = pool.submit(install, node, NEW)
                wait_for("the restart", lambda: done.done() or node.pid() != before, 300, every=0.2)
                turn(failing, "DOWN")
                done.result()
            assert NEW in node.sh(f"/proc/{node.pid()}/exe --version")
            wait_for("all nodes", lambda: node.quctl("status", "--check=quorum,nodes"), 60)

        master = bed.settled()
        first, last = (node for node in bed.nodes if node is not master)
        master.quctl("alert", "add", "smtp", "ops", *MAIL)
        for name, target in targets.items():
            master.quctl("check", "add", "http", name, target.url, "--interval", "3s", "--alerts", "ops")
        wait_for("UP for each new check", lambda: all(
            any(name in mail.subject + mail.text for mail in smtp.mails) for name in targets), 60)
        smtp.mails.clear()
        turn("web0", "DOWN")

        for node, failing in (first, "web1"), (master, "web2"), (last, "web3"):
            upgrade(node, failing)

        for name in targets:
            turn(name, "RECOVERED")
        print(f"# {smtp.subjects()}")
        assert [subject.split()[:2] for subject in smtp.subjects()] == expected


def test_built_on_12_runs_on_13():
    """A real outage of nginx, told through Postfix."""
    if why := postfix.unavailable():
        return why
    with booted("trixie", 3, build("bookworm", NEW)) as bed, harness.in_namespace(bed.world), \
            postfix.Postfix(WORLD, "header_checks = regexp:{ {/^Subject:/ INFO} }\n") as mail, Servers() as web:
        def start_nginx():
            web.nginx(("shop", "shop", f"listen {WORLD}:{web.port('shop')} ssl;"))

        def subjects():
            return [line.split("Subject: ")[1].split()[0] for line in mail.lines("header Subject: ")]

        web.issue("shop", "shop.test")
        start_nginx()
        for node in bed.nodes:
            install(node, NEW)
            node.sh(f"echo '{WORLD} shop.test' >>/etc/hosts; cat >/root/ca.crt", input=web.ca.read_text())
        form_cluster(bed)
        master = bed.settled()
        master.quctl("alert", "add", "smtp", "ops", "--host", WORLD, "--port", mail.port, "--starttls=false",
                     "--from", "quptime@example.test", "--to", "ops@example.test",
                     "--user", postfix.USER, "--password", postfix.PASSWORD)
        master.quctl("check", "add", "http", "shop", f"https://shop.test:{web.port('shop')}/", "--ca", "/root/ca.crt",
                     "--interval", "3s", "--alerts", "ops")
        wait_for("UP", subjects, 60)
        web.stop()
        wait_for("DOWN", lambda: "DOWN" in subjects(), 120)
        start_nginx()
        wait_for("RECOVERED", lambda: "RECOVERED" in subjects(), 120)
        wait_for("nothing is pending", lambda: master.status()["alerts"][0]["pending"] == 0, 60)
        print(f"# {subjects()}")
        assert subjects() == ["UP", "DOWN", "RECOVERED"]
        for node in bed.nodes:
            assert "libraries" not in node.quctl("doctor", check=False).stdout


def logins_to_databases(suite):
    """As in a release, the packages are built on Debian 12. They use the host's libpq."""
    with booted(suite, 1, build("bookworm", NEW)) as bed:
        node = bed.nodes[0]
        install(node, NEW)
        node.init()
        with databases_on(node) as servers:
            expect_verified_logins(node, servers)


def cockpit(suite):
    with bare_system(suite) as root:
        run(DEBIAN_ROOT, root, build(suite, NEW), "sh", "-ec", """
            apt-get -qq update; apt-get -qq install ./quptime_*.deb ./cockpit-quptime_*.deb
            cockpit-bridge --packages | grep /usr/share/cockpit/quptime
            apt-get -qq purge cockpit-quptime; test ! -e /usr/share/cockpit/quptime; quctl --version""")


def server_without_a_daemon(suite):
    with bare_system(suite) as root:
        run(DEBIAN_ROOT, root, build(suite, NEW), "sh", "-ec", f"""
            apt-get -qq update; apt-get -qq install ./quptime-beat_*.deb
            test "$(quptime-beat --version)" = "quptime-beat {NEW}"; command -v curl; test ! -e /usr/bin/quptimed
            test -x /usr/share/quptime-beat/finders/containers
            test -e /lib/systemd/system/quptime-beat.timer; test -z "$(find /etc -name 'quptime*')"
            apt-get -qq install ./quptime_*.deb; mkdir /etc/quptime-beat
            apt-get -qq purge quptime-beat; test -z "$(find /etc /usr /lib/ -name '*quptime-beat*')" """)


def lintian(suite):
    run(DEBIAN_ROOT, f"build-{suite}-{output('dpkg', '--print-architecture')}", build(suite, NEW), "sh", "-ec",
        "command -v lintian || { apt-get -qq update; apt-get -qq install lintian; };"
        "lintian --allow-root --fail-on error,warning *.changes")


def autopkgtest(suite):
    with bare_system(suite) as root:
        run(DEBIAN_ROOT, root, build(suite, NEW), "sh", "-ec",
            "apt-get -qq update; apt-get -qq install autopkgtest dpkg-dev;"
            f"QUPTIME_PATIENCE={harness.PATIENCE} autopkgtest --ignore-restrictions=isolation-machine *.changes -- null")


if __name__ == "__main__":
    harness.main(globals() | for_each_suite(
        rolling_upgrade, lifecycle, beside_a_new_polkit, logins_to_databases, cockpit,
        server_without_a_daemon, lintian, autopkgtest))
