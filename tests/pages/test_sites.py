# SPDX-License-Identifier: LGPL-2.1-or-later
"""The recipes of "Monitor another site", on three booted nodes and offices behind NAT, with the real sshd."""

import contextlib
import csv
import re
import shlex
import sys
import time
from collections.abc import Iterator

from hosts import WORLD, Hosts, bed, booted, harness, main, wait_for
from offices import Office, ip, machine, run_in
from page import Block, Page

SSH, BEATS, WIREGUARD = "A customer over SSH", "Servers and jobs", "Your own site over WireGuard"
FORWARDING = "sysctl -w net.ipv4.ip_forward=1"
CONTAINERS = "10.97.1.1"
CANNOT_PROBE_SECONDS = 600


@contextlib.contextmanager
def cluster_and_offices(*names: str) -> Iterator[tuple[Hosts, list[Office]]]:
    harness.need("sshd", "ssh-keygen")
    with booted(3 + len(names)) as hosts, contextlib.ExitStack() as stack:
        offices = [stack.enter_context(Office(name, host)) for name, host in zip(names, hosts.bed.nodes[3:])]
        for node in hosts.bed.nodes[:3]:
            # As on the internet, a probe of a foreign private address gets no answer.
            ip(node.network, f"route replace default via {WORLD}")
            node.sh("rm -f /etc/ssh/ssh_host_*; ssh-keygen -A; systemctl enable --now ssh")
        hosts.create_cluster()
        hosts.run(Page("README.md").take("Publish a status page"))
        yield hosts, offices


def words_for(hosts: Hosts, office: Office) -> dict[str, str]:
    """What a reader replaces in the commands. The office becomes the host that the page calls so."""
    hosts.nodes["office"] = office.host
    documents = hosts.alpha.sh("ls -d /usr/local/share/doc/quptime || echo /usr/share/doc/quptime")
    return {"/usr/share/doc/quptime": documents, "acme": office.name}


def connect(hosts: Hosts, office: Office, blocks: list[Block], port: int, options: str = "") -> None:
    make_key, write_scripts, run_scripts = blocks
    words = words_for(hosts, office)
    office.host.sh("rm -f /etc/ssh/quptime-tunnel /etc/ssh/quptime-tunnel.pub")
    key = hosts.run([make_key]).strip()
    hosts.run([write_scripts], replace=words | {" 1081 ": f" {port} {options} ", "OFFICE_KEY": key})
    folder = hosts.alpha.sh(f"tar -c {office.name} | base64")
    for host in hosts.bravo, hosts.charlie, office.host:
        host.sh("base64 -d | tar -x", input=folder)
    hosts.run([run_scripts], replace=words)


def watch_server(hosts: Hosts, office: Office, blocks: list[Block]) -> None:
    block, = blocks
    (_, command), = block.scripts()
    office.host.run("sh", input=hosts.bravo.sh(command.replace("acme", office.name)), timeout=120)
    hosts.bed.all_see(f"{office.name}-server", "up", [hosts.bravo])


def hurry(hosts: Hosts, *checks: str) -> None:
    for check in checks:
        hosts.bravo.quctl("check", "edit", check, "--interval", "5s", "--timeout", "2s")


def wait_for_voters(hosts: Hosts, n: int, *checks: str) -> None:
    def have_them() -> bool:
        rows = {row["name"]: (row["state"], row["ok"], row["total"]) for row in hosts.bravo.status()["checks"]}
        if any(rows[check] != ("up", n, n) for check in checks):
            raise harness.Failure(rows)
        return True

    wait_for(f"{checks} are up by {n} votes", have_them, 120, every=2)


def news(hosts: Hosts) -> set[str]:
    """The subjects since the last only_mail(). The first UP of a check does not count."""
    return set(hosts.smtp.subjects()) - set(hosts.smtp.subjects(" UP "))


def only_mail(hosts: Hosts, beginning: str, seconds: int = 180) -> str:
    """Waits for it, and returns its text in one line."""
    began = time.monotonic()
    wait_for(beginning, lambda: news(hosts), seconds, every=0.5)
    mails = [mail for mail in hosts.smtp.mails if mail.subject in news(hosts)]
    print(f"---- after {time.monotonic() - began:.0f} s", *(f"{mail.subject}\n{mail.text}" for mail in mails),
          sep="\n", file=sys.stderr)
    assert len(mails) == 1 and beginning in mails[0].subject, [mail.subject for mail in mails]
    hosts.smtp.mails.clear()
    return " ".join(mails[0].text.split())


def fetches(node: bed.Node, *arguments: str) -> bool:
    return bool(node.run("curl", "--silent", "--max-time", "5", *arguments, check=False).returncode == 0)


def listens(node: bed.Node, port: int) -> bool:
    return bool(node.sh(f"ss -Hltn sport = {port}"))


# ---- what happens to two offices, with the default times ----

def wait_for_page(hosts: Hosts, *phrases: str) -> None:
    def has_them() -> bool:
        html = hosts.bravo.sh("curl --silent http://bravo.example.com:9902/offices/")
        text = " ".join(re.sub(r"(?s)<(style|script).*?</\1>|<[^>]*>", " ", html).split())
        if not all(phrase in text for phrase in phrases):
            raise harness.Failure(text)
        return True

    wait_for(f"{phrases} on the page", has_them, 90, every=3)


def report_of(hosts: Hosts, check: str) -> tuple[int, int]:
    """The seconds that it was down, and that it was not observed."""
    row, = csv.DictReader(hosts.bravo.quctl("report", check, "--csv").stdout.splitlines())
    print(f"---- the report\n{row}", file=sys.stderr)
    return int(row["down"]), int(row["blind"])


def lose_one_tunnel(hosts: Hosts, office: Office) -> None:
    def doctor_names_it() -> bool:
        lines = hosts.alpha.quctl("doctor", check=False).stdout.splitlines()
        if not any(f"{office.name}-line" in line and "charlie" in line for line in lines):
            raise harness.Failure("\n".join(lines))
        return True

    assert f"{office.name}-line" not in hosts.alpha.quctl("doctor", check=False).stdout
    office.host.systemctl("stop", "quptime-tunnel@charlie.example.com")
    wait_for("doctor names the dead tunnel", doctor_names_it, 120, every=5)
    office.unplug("printer")
    only_mail(hosts, f"DOWN {office.name}-printer")
    wait_for_page(hosts, f"{office.name}-printer Down", f"{office.name}-line Operational",
                  f"{office.name}-nas Operational")
    office.plug("printer")
    only_mail(hosts, f"RECOVERED {office.name}-printer")
    office.host.systemctl("start", "quptime-tunnel@charlie.example.com")
    wait_for_voters(hosts, 3, f"{office.name}-line", f"{office.name}-nas")


def lose_one_node(hosts: Hosts, office: Office) -> None:
    hosts.charlie.power_off()
    only_mail(hosts, "DOWN charlie")
    office.nas.stop()
    only_mail(hosts, f"DOWN {office.name}-nas")
    office.nas.start()
    only_mail(hosts, f"RECOVERED {office.name}-nas")


def test_two_offices_with_equal_addresses() -> None:
    """Acme is offline for longer than CANNOT PROBE waits. Meanwhile, each fault of bolt gets only its own mail."""
    page = Page("docs/sites.md")
    recipe, beats = page.take(SSH), page.take(BEATS)
    with cluster_and_offices("acme", "bolt") as (hosts, (acme, bolt)):
        for office, port in (acme, 1081), (bolt, 1082):
            connect(hosts, office, recipe, port)
            watch_server(hosts, office, beats)
        hosts.bravo.quctl("page", "add", "offices", "--tags", "acme,bolt")
        wait_for_voters(hosts, 3, *(f"{office}-{check}" for office in ("acme", "bolt")
                                    for check in ("line", "printer", "nas")))
        assert not news(hosts), news(hosts)

        acme.cut_line()
        cut_at = time.monotonic()
        down = only_mail(hosts, "DOWN acme-line")
        assert "not monitored without acme-line: acme-nas, acme-printer, acme-server" in down, down
        wait_for_page(hosts, "acme-line Down", "acme-printer Not observed", "acme-nas Not observed",
                      "4 of 8 services are operational, and 3 are not observed")
        acme.nas.stop()

        lose_one_tunnel(hosts, bolt)
        lose_one_node(hosts, bolt)
        while (offline := time.monotonic() - cut_at) < CANNOT_PROBE_SECONDS + 120:
            assert not news(hosts), news(hosts)
            time.sleep(1)

        acme.restore_line()
        only_mail(hosts, "RECOVERED acme-line")
        only_mail(hosts, "DOWN acme-nas", 300)
        wait_for_page(hosts, "acme-line Operational", "acme-printer Operational", "acme-nas Down",
                      "7 of 8 services are operational")

        assert report_of(hosts, "acme-line")[0] > offline - 60
        down_seconds, blind_seconds = report_of(hosts, "acme-printer")
        assert down_seconds == 0 and blind_seconds > offline - 120
        assert report_of(hosts, "acme-nas")[0] < time.monotonic() - cut_at - offline
        assert report_of(hosts, "bolt-printer")[0] > 0 and report_of(hosts, "bolt-nas")[0] > 0
        for check in "acme-server", "bolt-line", "bolt-server":
            assert report_of(hosts, check)[0] == 0
        assert not news(hosts), news(hosts)


# ---- what an office may do, containers, and WireGuard ----

def assert_limits_of_the_key(hosts: Hosts, office: Office) -> None:
    """The office's own port is free meanwhile, so only the rules of sshd can refuse."""
    def ssh(*arguments: str) -> str:
        done = office.host.run("timeout", "5", "ssh", "-F", "none", "-i", "/etc/ssh/quptime-tunnel", "-oBatchMode=yes",
                               "-oUserKnownHostsFile=/etc/ssh/quptime-tunnel.nodes", "-oExitOnForwardFailure=yes",
                               "office-acme@bravo.example.com", *arguments, check=False)
        return "accepted" if done.returncode in (0, 124) else done.stderr

    office.host.systemctl("stop", "quptime-tunnel@bravo.example.com")
    wait_for("a free port", lambda: not listens(hosts.bravo, 1081))
    assert ssh("-N", "-R", f"{CONTAINERS}:1081") == "accepted"
    for listener in f"{CONTAINERS}:1082", "0.0.0.0:1081", "*:1081", "1081", "/tmp/socket:127.0.0.1:22":
        assert "remote port forwarding failed" in (said := ssh("-N", "-R", listener)), (listener, said)
    for server in "127.0.0.1:9902", "alpha.example.com:9901":
        assert "administratively prohibited" in (said := ssh("-W", server)), (server, said)
    assert "open failed" in (said := ssh("true")), said
    assert "maxsessions 10" in hosts.bravo.sh("sshd -T -C user=root")
    office.host.systemctl("start", "quptime-tunnel@bravo.example.com")
    wait_for("the tunnel", lambda: listens(hosts.bravo, 1081))


def assert_who_reaches_the_office(hosts: Hosts, office: Office) -> None:
    """A namespace at a bridge's name stands for a container, and one at another interface for a neighbour."""
    proxy = "--proxy", f"socks5://{CONTAINERS}:1081"
    unlisted = harness.HttpTarget("192.168.1.50", 8080, office.nas.namespace).start()
    hosts.bravo.reboot()
    hosts.bravo.run("nft", "flush ruleset")  # as a firewall does when it starts
    wait_for("the tunnel", lambda: fetches(hosts.bravo, *proxy, office.nas.url), 60, every=2)
    assert fetches(office.host, unlisted.url) and not fetches(hosts.bravo, *proxy, unlisted.url)
    for number, (interface, is_container) in enumerate({"br-4f9c": True, "podman1": True, "eth1": False}.items()):
        with machine(hosts.bravo.network, interface, f"172.18.{number}.2") as other:
            ip(hosts.bravo.network, f"address add 172.18.{number}.1/24 dev {interface}")
            ip(other, f"route add default via 172.18.{number}.1")
            curl = "curl", "--silent", "--max-time", "3"
            run_in(other, *curl, f"http://172.18.{number}.1:9902/")
            assert (run_in(other, *curl, *proxy, office.nas.url, check=False) == 0) == is_container, interface


def assert_the_port_is_not_given_twice(hosts: Hosts, office: Office) -> None:
    add_office = words_for(hosts, office)["/usr/share/doc/quptime"] + "/examples/add-office"
    key = office.host.sh("cat /etc/ssh/quptime-tunnel.pub")

    def refusal(script: str) -> str:
        done = hosts.alpha.run("sh", "-c", script, check=False)
        assert done.returncode == 1, done
        return done.stderr

    def add(name: str, port: int) -> str:
        return shlex.join([add_office, name, str(port), "192.168.1.20:9100", "--nodes", "nodes", "--key", key,
                           "--address", CONTAINERS]) + f" && sh {name}/node.sh"

    assert "These checks use port 1081" in refusal(add("bolt", 1081))
    assert "already listens on port 9902" in refusal(add("bolt", 9902))
    hosts.alpha.sh(add("bolt", 1082))
    assert "office-bolt.conf already has port 1082" in refusal(add("cork", 1082))

    hosts.alpha.sh("printf 'Match User office-*\\nMaxSessions 5\\n' >/etc/ssh/sshd_config.d/early.conf")
    assert 'does not apply "maxsessions 0"' in refusal(add("cork", 1083))
    hosts.alpha.sh("rm /etc/ssh/sshd_config.d/early.conf; sh bolt/remove.sh; ! ls /etc/ssh/office-cork.pub")


def lose_the_line_of_a_busy_tunnel(hosts: Hosts, office: Office) -> None:
    """These connections stand for many checks. They keep sshd from testing the dead tunnels."""
    for node in hosts.bed.nodes[:3]:
        node.run("systemd-run", "--unit=busy", "bash", "-c",
                 f"for i in {{1..600}}; do sleep 0.5; true 3<>/dev/tcp/{CONTAINERS}/1081; done")
    office.cut_line()
    only_mail(hosts, "DOWN acme-line")
    office.restore_line()
    only_mail(hosts, "RECOVERED acme-line", 60)
    for node in hosts.bed.nodes[:3]:
        node.systemctl("stop", "busy")


def replace_the_key(hosts: Hosts, office: Office, recipe: list[Block]) -> None:
    """The old tunnel stands for a thief, who would keep the new one off its port."""
    checks = "acme-line", "acme-printer", "acme-nas"
    for check in reversed(checks):  # after a second outage, RECOVERED would wait for ten minutes
        hosts.bravo.quctl("check", "disable", check)
    office.host.systemctl("stop", "quptime-tunnel@*")
    wait_for("a free port", lambda: not listens(hosts.bravo, 1081))
    office.host.run("systemd-run", "--unit=old", "ssh", "-NF", "/etc/ssh/quptime-tunnel.conf", "bravo.example.com")
    wait_for("the old tunnel", lambda: listens(hosts.bravo, 1081))
    connect(hosts, office, recipe, 1081, f"--address {CONTAINERS}")
    assert not office.host.is_active("old.service")
    office.host.systemctl("reset-failed", "old")
    for check in checks:
        hosts.bravo.quctl("check", "enable", check)
    wait_for_voters(hosts, 3, *checks)


def remove_the_office(hosts: Hosts) -> None:
    for check in "acme-printer", "acme-nas", "acme-server", "acme-line":
        hosts.bravo.quctl("check", "remove", check)
    for node in hosts.bed.nodes[:3]:
        node.sh("sh acme/remove.sh && ! id office-acme")
        assert not listens(node, 1081) and not node.sh("systemctl --failed --no-legend")
    office = hosts.nodes["office"]
    office.sh("sh acme/leave.sh && sh acme/leave.sh && ! id quptime-tunnel")
    assert not office.sh("systemctl list-units --no-legend --state=active 'quptime-tunnel@*'")
    assert not office.sh("find /etc -name 'quptime-tunnel*'")


def connect_the_branch(hosts: Hosts, page: Page, office: Office, network: str) -> None:
    branch = hosts.nodes["branch"] = office.host
    printer = harness.TcpTarget("192.168.20.7", 9100, network).start()
    unlisted = harness.HttpTarget("192.168.20.7", 80, network).start()
    keys = hosts.run(page.take(WIREGUARD, 1)).split()
    replace = dict(zip(("BRANCH_KEY", "BRAVO_KEY", "CHARLIE_KEY"), keys, strict=True))
    addresses = {"bravo": "10.97.0.2", "charlie": "10.97.0.3"}
    hosts.run(page.take(WIREGUARD, 1), replace=replace | {"VPN_ADDRESS": addresses})
    gateway, = page.take(WIREGUARD, 1)
    assert FORWARDING in gateway.text
    run_in(branch.network, *FORWARDING.split())  # a booted node cannot write to /proc/sys
    hosts.run([gateway], replace=replace | {FORWARDING: "true"})
    branch.systemctl("restart", "wg-quick@branch")
    hosts.run(page.take(WIREGUARD))
    hurry(hosts, "branch-line", "branch-printer")
    wait_for_voters(hosts, 2, "branch-line", "branch-printer")
    assert fetches(branch, unlisted.url) and not fetches(hosts.bravo, unlisted.url)

    office.cut_line()
    assert "not monitored without branch-line: branch-printer" in only_mail(hosts, "DOWN branch-line")
    office.restore_line()
    only_mail(hosts, "RECOVERED branch-line")
    wait_for_voters(hosts, 2, "branch-printer")

    hosts.charlie.power_off()
    only_mail(hosts, "DOWN charlie")
    printer.stop()
    only_mail(hosts, "DOWN branch-printer")


def test_limits_containers_and_wireguard() -> None:
    with Page("docs/sites.md") as page, cluster_and_offices("acme") as (hosts, (office,)):
        recipe = page.take(SSH)
        connect(hosts, office, recipe, 1081, f"--address {CONTAINERS}")
        watch_server(hosts, office, page.take(BEATS))
        wait_for_voters(hosts, 3, "acme-line", "acme-printer", "acme-nas")
        assert_who_reaches_the_office(hosts, office)
        assert_limits_of_the_key(hosts, office)
        assert_the_port_is_not_given_twice(hosts, office)
        hurry(hosts, "acme-line", "acme-printer", "acme-nas")
        replace_the_key(hosts, office, recipe)
        lose_the_line_of_a_busy_tunnel(hosts, office)
        remove_the_office(hosts)

        with machine(office.host.network, "lan", "192.168.20.7") as network:
            ip(office.host.network, "address add 192.168.20.2/24 dev lan")
            connect_the_branch(hosts, page, office, network)


if __name__ == "__main__":
    main(globals())
