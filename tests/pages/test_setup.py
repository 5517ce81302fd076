# SPDX-License-Identifier: LGPL-2.1-or-later
"""The pages that lead to a working cluster."""

import os
import re
import socket
import subprocess

from hosts import NAMES, WORLD, bed, booted, harness, main, on_terminal, three_nodes, wait_for
from page import PAGES, ROOT, Page
from sql_mocks import PostgresMock
from walk import follow_the_readme

QU_CONFIGURATION = """version: 41
checks:
- {id: c1, name: website, type: http, target: 'https://example.com', interval: 5s, timeout: 30s}
alerts:
- {id: a1, name: ops, type: smtp, default: true, smtp_host: smtp.example.com, smtp_port: 587, smtp_starttls: true,
   smtp_user: monitor, smtp_password: first password, smtp_from: qu@example.com, smtp_to: [ops@example.com]}
"""


def as_installed():
    """Starts the service, as the package does."""
    return Page("docs/installation.md").take("Verify the installation")


def postgres_of(hosts) -> PostgresMock:
    """It takes the place of the bare port at db.example.com."""
    hosts.db.stop()
    with harness.in_namespace(hosts.bed.world):
        return PostgresMock(PostgresMock.collect_password, hosts.tls, (WORLD, 5432))


def add_checks_and_alerts(hosts):
    with Page("docs/checks.md") as page:
        hosts.run(page.take("Checks"))
        hosts.run(page.take("Slow, but working"))
    hosts.alpha.quctl("check", "remove", "shop-slow")
    for check in "shop", "db", "gateway", "certificate":
        hosts.bed.all_see(check, "up", [hosts.alpha])
    with Page("docs/channels.md") as page:
        hosts.run(page.take("Add an alert"))
    assert any("TEST" in body["text"] for _, _, body, _ in hosts.webhook.requests)


def escalate(hosts):
    with Page("docs/notifications.md") as page:
        hosts.run(page.take("Notifications"))
        hosts.run(page.take("Choose the alerts of a check") + page.take("Delays and escalation"))
        ladder = r"(?s)ops after 5m.*sms after 10m.*manager after 30m"
        wait_for("the ladder", lambda: re.search(ladder, hosts.bravo.quctl("why", "db").stdout), 60)
        hosts.run(page.take("Keep quiet at night"))
        assert hosts.run(page.take("Take turns")).count("periods ") == 2
        hosts.alpha.quctl("alert", "edit", "sms", "--hours", "")
        hosts.alpha.quctl("alert", "edit", "ops", "--hours", "Mon..Fri 08:00 Europe/Berlin", "--hours-for", "10h",
                          "--turn", "")
        assert "manager after 30m" in hosts.run(page.take("Why was I woken?"))
        hosts.run(page.take("A target that fails some of its requests"))
        wait_for("the setting", lambda: re.search(r"unstable: \W?off", hosts.alpha.quctl("config", "show").stdout))
        hosts.run(page.take("Reminders") + page.take("Dependencies"))
        hosts.run(page.take("Combine tags"))
        wait_for("the tags", lambda: "shop+prod" in hosts.bravo.sh("quctl alert show manager"))


def watch_a_server(hosts, page):
    """The server is alpha here."""
    def reported():
        return hosts.bravo.sh("quctl why web2 || true")

    server = hosts.alpha
    pasted = re.search(r"(?ms)^mkdir .*\.timer$", hosts.run(page.take("Watch the disks and services of a server")))[0]
    assert server.run("sh", "-s", input=pasted).stdout.count(": OK\n") == 3 and server.is_active("quptime-beat.timer")
    assert "\n# pin sha256//" in pasted
    for command, why in (("busctl call org.quptime1 /org/quptime1 org.quptime1.Manager GetBeatKey", "Access denied"),
                         ("quctl check urls web2", "as root")):
        refused = server.run("runuser", "-u", "nobody", "--", *command.split(), check=False)
        assert not refused.stdout and why in refused.stderr, refused
    server.sh("""mount -t tmpfs -o size=64k none /mnt; head -c 64k /dev/zero >/mnt/file
                 systemd-run --unit=dump --wait sh -c 'exit 2'; systemctl start quptime-beat.service""")
    wait_for("both findings", lambda: all(
        text in reported() for text in ("/mnt is over 90 % full", "dump.service: exit status 2")), 60)
    server.sh("systemctl disable --now quptime-beat.timer; systemctl reset-failed dump; umount /mnt")
    server.quctl("check", "remove", "web2")


def monitor_jobs(hosts):
    with Page("docs/servers.md") as page:
        watch_a_server(hosts, page)
    with Page("docs/jobs.md") as page:
        for section in "Monitor a cron job or a backup", "A systemd timer", "On a node", "Watch a timer":
            hosts.run(page.take(section))
    hosts.bravo.run("runuser", "-u", "backup", "--", "quctl", "beat", "db-backup",
                    "--token-file", "/etc/db-backup.token")
    line = re.search(r"(?m)^0 2 \* \* \* root (if .+)", (ROOT / page.path).read_text())[1]
    for job, state in ("false", "down"), ("true", "up"):
        hosts.bravo.sh(line.replace("/usr/local/bin/backup", job))
        hosts.bed.all_see("db-backup", state, [hosts.alpha])
        if state == "down":
            assert "exit status 1 on " in hosts.alpha.sh("quctl why db-backup || true")


def enable_targets(hosts):
    with Page("docs/targets.md") as page:
        hosts.run(page.take("systemd targets"))
    wait_for("the target", lambda: hosts.alpha.systemctl("is-active", "quptime-up@website.target"), 120)


def read_an_outage(hosts, page):
    def why():
        return hosts.bravo.run(*on_terminal(["quctl", "why", "website"])).stdout

    def read():
        wait_for("all votes and the mail", lambda: re.search(r"(?s)0 ok, 3 failing.*delivered", why()), 60)
        hosts.run(page.take("Read the status"), status=6)
        hosts.run(page.take("Ask why"))

    hosts.alpha.quctl("check", "edit", "website", "--interval", "3s")  # this clears the recent probes
    wait_for("good probes", lambda: len(re.findall(r"(?m)^\w+ +0/([2-9]|\d\d)", why())) == 3, 60, every=0.5)
    hosts.outage_is_mailed(read)


def test_readme_and_its_recipes():
    with booted() as hosts, Page("docs/shell.md") as page, postgres_of(hosts) as postgres:
        # The page begins with a set-up of its own.
        hosts.run(as_installed())
        hosts.run(page.take("A first alert"), on="alpha")
        assert len(hosts.smtp.subjects("TEST")) == 1
        hosts.alpha.fresh()
        hosts.smtp.mails.clear()

        hosts.run(as_installed())
        follow_the_readme(hosts, vault=hosts.charlie)
        read_an_outage(hosts, page)
        add_checks_and_alerts(hosts)
        assert hosts.smtp.passwords["monitor"].encode() in postgres.heard

        wait_for("all is well", lambda: hosts.bravo.sh("quctl status && quctl history website"), 60)
        assert "https://example.com" in hosts.run(page.take("Everyday commands", 1))
        hosts.run(page.take("Everyday commands"), edit="s/interval: 15s/interval: 17s/")
        wait_for("the edit on alpha", lambda: "interval: 17s" in hosts.alpha.sh("quctl config show"))

        escalate(hosts)
        monitor_jobs(hosts)
        # test_maintenance.py checks what these print.
        for path, sections in (("docs/status-page.md", ("Add a page", "Change the page")),
                               ("docs/maintenance.md", ("Planned work",))):
            hosts.run([block for section in sections for block in Page(path).take(section)])
        enable_targets(hosts)

        manuals = set(re.findall(r"((?:org\.)?qu[\w.-]+)\((\d)\)", (ROOT / "docs/overview.md").read_text()))
        for name, section in manuals - {("quptime-http", "8"), ("quptime-applet", "1")}:  # these two are optional
            hosts.alpha.run("man", "-w", section, name)


def preview_and_apply(hosts, blocks):
    """A pasted block only shows the plan. The reader then repeats it without --dry-run."""
    before = hosts.alpha.status()["version"]
    hosts.run(blocks, status=5)
    assert hosts.alpha.status()["version"] == before
    return hosts.run(blocks, status=5, replace={" --dry-run": ""})


def refuse_a_unit_of_qu(node):
    """Neither the package nor the archive installs over it, and it fails through the link."""
    unit = "/etc/systemd/system/qu-serve.service"
    for name, script in ("preinst", "debian/quptime.preinst"), ("setup", "archive/setup"):
        node.sh(f"mkdir -p /run/new/tree; cat >/run/new/{name}", input=(ROOT / "packaging" / script).read_text())
    node.sh(f"cat >{unit}", input="[Service]\nExecStart=/usr/local/bin/qu serve\n")
    for name in "preinst", "setup":
        assert f"{unit} starts qu" in node.sh(f"! sh /run/new/{name} install 2>&1")
    node.sh('sh /run/new/preinst upgrade && ln -sf "$(command -v quctl)" /usr/local/bin/qu && systemctl start qu-serve')
    wait_for("the failure of the unit", lambda: node.show("ExecMainStatus", "qu-serve.service") == "1")
    node.sh(f"systemctl reset-failed qu-serve; rm {unit} && sh /run/new/preinst install")


def test_migrating_and_installation():
    with booted() as hosts, Page("docs/migrating.md") as page, Page("docs/installation.md") as installation:
        hosts.alpha.sh("cat >/etc/quptime/cluster.yaml", input=QU_CONFIGURATION)
        refuse_a_unit_of_qu(hosts.alpha)
        hosts.run(page.take("Move the files of qu"))
        for node in hosts.bed.nodes:
            node.run("sh", "-s", input=(ROOT / "units" / "post-install").read_text())
        hosts.run(installation.take("Verify the installation") + three_nodes())
        for_qu = {"uptime-kuma data/kuma.db": "qu /etc/quptime.qu/cluster.yaml"}
        blocks = page.take("Import checks and alerts")
        assert "timeout is out of range" in hosts.run(blocks, replace=for_qu)
        enable = "quctl check enable --tags import:1"
        assert enable in hosts.run(blocks, replace={**for_qu, " --dry-run": ""})
        hosts.alpha.sh(f"{enable} && quctl alert default ops on")
        hosts.run(Page(page.path).take("Move the files of qu"))
        hosts.alpha.sh("test -e /etc/quptime/node.yaml && quctl alert test ops")
        assert {mail.sender for mail in hosts.smtp.mails} == {"qu@example.com"}
        with Page("docs/git.md") as git:
            hosts.run(git.take("Apply a directory", 1))
            plan = preview_and_apply(hosts, git.take("Apply a directory"))
        assert 'check "homepage"' in plan and "removed" not in plan, plan
        hosts.alpha.sh("quctl check list website homepage && quctl alert test ops")


def port_is_public(hosts):
    with harness.in_namespace(hosts.bed.world), socket.socket() as client:
        client.settimeout(1)
        return client.connect_ex((hosts.alpha.address, 9901)) == 0


def deploy_in_public(hosts, page):
    hosts.run(as_installed())
    assert not port_is_public(hosts)
    hosts.run(three_nodes())
    wait_for("an open port", lambda: port_is_public(hosts))
    hosts.run(page.take("On the public internet"))
    assert not port_is_public(hosts)
    hosts.run(page.take("Load the rules at boot"))
    hosts.alpha.reboot()
    hosts.wait_until_healthy()
    assert not port_is_public(hosts)
    hosts.alpha.sh("systemctl restart nftables")  # which removes all rules
    wait_for("the rules", lambda: not port_is_public(hosts))
    for node in hosts.bed.nodes:
        node.fresh().sh("systemctl disable --now quptime-firewall; nft flush ruleset")


def deploy_in_a_container(hosts):
    """As PID 1, without root, with nothing in /run."""
    with Page("docs/container-reference.md") as page:
        daemon, client = (block.text for block in page.take("Make your own image"))
    user = ("setpriv", "--reuid=4711", "--regid=4711", "--clear-groups", "sh", "-ec")
    hosts.alpha.sh("install -d -m 700 -o 4711 /data")
    container = hosts.bed.start_exec(hosts.alpha, "unshare", "--pid", "--fork", "--mount-proc", "sh", "-ec",
                                     'mount -t tmpfs -o ro tmpfs /run; exec "$@"', "-", *user, daemon)
    wait_for("the socket", lambda: hosts.alpha.sh("ls /data/quptime.sock"))
    pid = hosts.alpha.sh("pgrep -u 4711 quptimed")
    hosts.alpha.run("nsenter", "--target", pid, "--pid", "--mount", *user, client)
    wait_for("an open port", lambda: port_is_public(hosts))
    hosts.alpha.sh(f"kill {pid}")
    assert container.wait(30 * bed.PATIENCE) == 0


def deploy_over_wireguard(hosts, page):
    keys = hosts.run(page.take("Over WireGuard", 1)).split()
    replace = {f"{name.upper()}_KEY": key for name, key in zip(NAMES, keys)}
    replace["VPN_ADDRESS"] = {name: f"10.99.0.{number}" for number, name in enumerate(NAMES, 1)}
    hosts.run(as_installed())
    hosts.run(page.take("Over WireGuard") + page.take("Listen only on the VPN"), replace=replace)
    hosts.alpha.reboot()
    hosts.wait_until_healthy()
    assert not port_is_public(hosts)


def test_deployment():
    with booted() as hosts, Page("docs/deployment.md") as page:
        deploy_in_public(hosts, page)
        deploy_in_a_container(hosts)
        deploy_over_wireguard(hosts, page)


def build_upgrade_and_uninstall():
    """All blocks that are marked "long test", on one node that has no quptime yet."""
    install, upgrade, uninstall = (block.text for path in PAGES for block in Page(path, "long test").left)
    with bed.Bed(1, TESTBED_LAYER="", TESTBED_DISK="1G") as b:
        node = b.nodes[0]
        root = f"/proc/{b.testbed('leader', node.name).stdout.strip()}/root"
        sources = [path for path in ROOT.iterdir() if not path.name.startswith(("build", ".git"))]
        subprocess.run(["cp", "-r", *sources, f"{root}/srv"], check=True)
        if (bed.BUILD / "gcc-16").exists():  # the node cannot download it
            node.sh("mkdir /srv/build-release")
            subprocess.run(["cp", "-a", bed.BUILD / "gcc-16", f"{root}/srv/build-release"], check=True)
        node.run("env", "-C", "/srv", "sh", "-ec", install, timeout=1800)
        node.systemctl("enable", "--now", "quptime")
        node.init()
        node.run("touch", "/srv/src/quptimed.c")
        node.run("env", "-C", "/srv", "sh", "-ec", upgrade, timeout=600)
        node.systemctl("restart", "quptime")
        assert node.status()["node_id"] == node.node_id
        node.fresh().run("env", "-C", "/srv", "sh", "-ec", uninstall)
        left = node.sh("find /usr/bin /usr/lib/systemd /usr/share/man -name '*quptime*' -o -name 'quctl*'")
        assert not left, left


if os.environ.get("QUPTIME_LONG") == "1":
    test_build_upgrade_and_uninstall = build_upgrade_and_uninstall

if __name__ == "__main__":
    main(globals())
