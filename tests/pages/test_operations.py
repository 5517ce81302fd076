# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each procedure of quptime-recovery(7) and quptime-operations(7), after the failure that it is written for."""

import re
import time

from hosts import NAMES, booted, main, wait_for
from page import ROOT, Block, Page


def checks_and_alerts(node):
    """As the node has them on disk, with secrets."""
    version = node.status()["version"]
    wait_for("a current cluster.yaml", lambda: node.sh(f"grep -x 'version: {version}' /etc/quptime/cluster.yaml"))
    return node.sh("sed -n '/^checks:/,$p' /etc/quptime/cluster.yaml")


def destroy(node):
    """Cuts the power. The node is empty when it boots again."""
    node.sh("systemctl disable quptime; systemctl kill -s STOP quptime; rm -r /etc/quptime /var/lib/quptime")
    node.power_off()


def replace_a_dead_node(hosts, page):
    hosts.alpha.quctl("check", "add", "beat", "charlie-host", "--for-server")
    destroy(hosts.charlie)
    wait_for("a dead node", lambda: not all(peer["live"] for peer in hosts.alpha.status()["peers"]), every=0.5)
    hosts.run(page.take("Replace a dead node", 1))
    hosts.charlie.boot()
    hosts.run(page.take("Replace a dead node") + page.take("Set up the new host"))
    hosts.bed.all_see("charlie-host", "up", [hosts.alpha])
    hosts.charlie.systemctl("disable", "--now", "quptime-beat.timer", "quptime-http-public.socket")
    hosts.alpha.quctl("check", "remove", "charlie-host")


def recover_from_a_lost_majority(hosts, page):
    hosts.alpha.quctl("alert", "edit", "ops", "--senders", hosts.bravo.status()["node_id"])
    destroy(hosts.bravo)
    destroy(hosts.charlie)
    wait_for("no quorum", lambda: hosts.alpha.quctl("status", check=False).returncode == 4, every=0.5)
    wait_for("doctor's advice", lambda: "man quptime-recovery" in hosts.alpha.quctl("doctor", check=False).stdout)
    hosts.run(page.take("Recover from a lost majority", 1))
    wait_for("a quorum", lambda: hosts.alpha.quctl("status", "--check=quorum"))
    assert not hosts.alpha.sh("find /etc/quptime /var/lib/quptime* -type f ! -user _quptime")
    assert "alert ops: none of its senders is live" in hosts.alpha.quctl("status", check=False).stdout
    hosts.alpha.quctl("alert", "test", "oncall")
    hosts.bravo.boot()
    hosts.charlie.boot()
    add, = Page("docs/operations.md").take("Add a node")
    hosts.run([Block("", None, add.text.replace("delta", name)) for name in ("bravo", "charlie")])
    hosts.run(page.take("Verify the alerts"))
    assert "senders" not in hosts.bravo.quctl("status", check=False).stdout
    hosts.outage_is_mailed()


def reset_a_damaged_node(hosts, page):
    hosts.charlie.sh("systemctl stop quptime; rm /var/lib/quptime/*; ! systemctl start quptime")
    hosts.run(page.take("Reset a damaged node") + Page(page.path).take("Replace a dead node"))


def add_remove_and_uninstall(hosts, page):
    delta = hosts.nodes["delta"]
    printed = hosts.alpha.sh("quctl check add beat nightly --every 1d --new-token")
    assert re.search(r"http://\S+", printed)[0] in hosts.alpha.sh("quctl check urls nightly")
    assert 'cannot report to this node yet. Run "systemctl enable' in hosts.run(page.take("Add a node"))
    hosts.alpha.quctl("check", "remove", "nightly")
    hosts.wait_until_healthy(NAMES)
    hosts.run(page.take("Remove a node") + page.take("Uninstall"))
    # The page names these paths in a list, so that no paste deletes them.
    delta.sh("rm -rf /etc/quptime /var/lib/quptime* /run/quptime* /etc/systemd/system/quptime* "
             "/etc/systemd/system/timers.target.wants/quptime*")
    assert not delta.sh("find /etc /var/lib -name '*quptime*'; ss -Hltn")


def change_a_key(hosts, page):
    old = hosts.bravo.sh("quctl fingerprint")
    hosts.run(page.take("Change the key of a node"))
    wait_for("the old key is gone", lambda: old not in hosts.alpha.sh("quctl trust list"))


def published(node):
    """The ID of the feed, the ID and date of each entry, and the addresses of the badges."""
    text = node.sh("quctl -q page write public /run/page && cd /run/page && ls badge/* && cat feed.atom &&"
                   "! grep '<subtitle>' feed.atom")  # it says that the history is incomplete
    return set(re.findall(r"(urn:uuid:[^<]+)(?:.*<published>([^<]+))?", text) + re.findall(r"badge/.*", text))


def purge(node):
    """As the package does, followed by a new installation."""
    def run(script, action):
        node.run("sh", "-s", action, input=(ROOT / "packaging" / "debian" / script).read_text())

    index, copy = (f"/var/lib/quptime-pages/public/{name}" for name in ("index.html", ".page.json"))
    node.sh("rm -f /usr/sbin/policy-rc.d; systemctl enable --now quptime-page@public.timer")
    wait_for("the static page", lambda: "Status unknown" not in node.sh(f"cat {index} {copy}"), 90)
    run("quptime.prerm", "remove")
    assert "Status unknown" in node.sh(f"cat {index}")
    node.sh("install -D /dev/null /usr/local/lib/quptime/version")  # as if the archive had taken over
    run("quptime.postrm", "purge")
    node.sh("test -s /var/lib/quptime/register.db && rm /usr/local/lib/quptime/version")
    run("quptime.postrm", "purge")
    assert not node.sh("find /etc/systemd/system -name 'quptime*.timer'; find /etc /var/lib -maxdepth 1 -name 'quptime*'")
    node.sh("systemctl daemon-reload; systemd-tmpfiles --create quptime.conf")


def back_up_and_restore(hosts, page, recovery):
    alpha, now = hosts.alpha, int(time.time())
    report = f"quctl report --since @{now - 86400} --until @{now}"
    csv = f"{report} --csv | sed 's/,[^,]*$//'"  # a backup has no response times
    alpha.sh(f"""set -e
        quctl page add public --checks website
        quctl maintenance start website --at @{now + 86400} --announce "We move."
        quctl note add "We are working on it." website --title "The site is slow" """)
    wait_for("the recorded time", lambda: time.strftime("to %F %T", time.gmtime(now)) in alpha.sh(f"TZ=UTC {report}"),
             90, every=1)
    feed, figures = wait_for("a complete page", lambda: published(alpha)), alpha.sh(csv)
    assert len(feed) >= 4, feed

    hosts.run(page.take("Back up"))
    hosts.alpha.sh("systemctl start quptime-backup.service && quctl restore --dry-run /var/backups/quptime/*.backup")
    version = alpha.status()["version"]
    assert 'check "gateway"' in hosts.run(page.take("Rehearse a restore"))
    assert alpha.status()["version"] == version
    alpha.sh("test ! -e /run/rehearsal && test $(pgrep -cx quptimed) = 1")
    preview, restore = recovery.take("Restore a backup")
    hosts.alpha.sh("quctl check remove gateway && quctl alert remove oncall")
    hosts.run([preview], status=5)
    hosts.run([restore, preview])

    purge(alpha)
    hosts.bravo.fresh()
    hosts.charlie.fresh()
    hosts.start_cluster()
    hosts.run([restore])
    figures = re.sub(r"(?m)^((alpha|bravo|charlie),.*),false$", r"\1,true", figures)  # the old nodes are removed
    for node in alpha, hosts.charlie:
        wait_for("the old feed", lambda: feed <= published(node), 60, every=1)
        wait_for("the old report", lambda: node.sh(csv) == figures, 60, every=1)
    assert "alpha (removed node)" in alpha.sh(report)
    alpha.sh("quctl page remove public && quctl maintenance remove website")


def upgrade(hosts, page):
    hosts.run(page.take("Upgrade"))


def monitor(hosts, page):
    output = hosts.run(page.take("Monitor quptime itself"))
    assert all(f"\nquptime_{name}" in output for name in ("quorum 1", "peer_live", "alert_failing"))


def move_a_node(hosts, page):
    for node in hosts.bed.nodes:
        node.sh("echo 192.0.2.33 charlie.example.net >>/etc/hosts")
    hosts.charlie.sh("ip address del 192.0.2.3/24 dev eth0 && ip address add 192.0.2.33/24 dev eth0")
    hosts.run(page.take("Move a node"))


def test_operations():
    with booted(4) as hosts, Page("docs/operations.md") as upkeep, Page("docs/recovery.md") as recovery:
        hosts.create_cluster()
        hosts.alpha.quctl("check", "edit", "website", "--interval", "30s", "--target", "https://me:pw@example.com")
        before = checks_and_alerts(hosts.alpha)
        assert all(secret in before for secret in ("first password", "/token", "me:pw@"))
        for procedure, *pages in ((replace_a_dead_node, recovery), (recover_from_a_lost_majority, recovery),
                                  (reset_a_damaged_node, recovery), (change_a_key, upkeep),
                                  (add_remove_and_uninstall, upkeep), (back_up_and_restore, upkeep, recovery),
                                  (upgrade, upkeep), (monitor, upkeep), (move_a_node, upkeep)):
            print(f"# {procedure.__name__}", flush=True)
            procedure(hosts, *pages)
            hosts.wait_until_healthy()
            assert checks_and_alerts(hosts.charlie) == before


if __name__ == "__main__":
    main(globals())
