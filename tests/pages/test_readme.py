# SPDX-License-Identifier: LGPL-2.1-or-later
"""The README's set-up can be left alone, with its default times. The fourth host is both web1 and vault."""

import yaml

from hosts import NAMES, Hosts, bed, booted, main, wait_for
from page import Page
from walk import BACKUP, HOST_CHECKS, assert_the_final_status, follow_the_readme

DAILY_JOB = "run-parts --regex '^quptime$' /etc/cron.daily"
FULL_DISK = "mount -t tmpfs -o size=64k none /mnt; head -c 64k /dev/zero >/mnt/file"


def wait_for_mail(hosts: Hosts, event: str, check: str, text: str = "") -> None:
    wait_for(f"{event} {check}", lambda: any(
        event in mail.subject and check in mail.subject + mail.text and text in mail.text
        for mail in hosts.smtp.mails), 300, every=1)


def assert_disks_are_watched(hosts: Hosts) -> None:
    """bravo fills the disk that has its own database."""
    others = hosts.alpha, hosts.charlie
    hosts.bravo.sh("fallocate -l $(($(df -B1 --output=avail / | tail -1) * 92 / 100)) /var/filler")
    for node in others:
        node.sh(FULL_DISK)
    for check, disk in zip(HOST_CHECKS, ("/mnt", "/", "/mnt")):
        wait_for_mail(hosts, "DOWN", check, f"{disk} is over 90 % full")
    hosts.bravo.sh("rm /var/filler")
    for node in others:
        node.sh("umount /mnt")
    for check in HOST_CHECKS:
        wait_for_mail(hosts, "RECOVERED", check)


def assert_a_failed_copy_is_mailed(hosts: Hosts, vault: bed.Node) -> None:
    assert "/etc/cron.daily/quptime" in hosts.alpha.sh("run-parts --test /etc/cron.daily")
    vault.systemctl("stop", "ssh")
    hosts.alpha.sh(f"! {DAILY_JOB}")
    wait_for_mail(hosts, "DOWN", "backup", "Connection refused")
    vault.systemctl("start", "ssh")
    assert_a_full_vault_keeps_its_copy(hosts, vault)
    assert not hosts.alpha.sh(f"{DAILY_JOB} 2>&1")  # cron would mail any output
    wait_for_mail(hosts, "RECOVERED", "backup")
    assert vault.sh("stat -c %a /root/quptime-???.backup | uniq") == "600"


def assert_a_full_vault_keeps_its_copy(hosts: Hosts, vault: bed.Node) -> None:
    sums = "sha256sum /root/quptime-*"
    before = vault.sh(sums)
    vault.sh("""cp -a /root/quptime-* /srv; mount -t tmpfs -o size=1m,mode=700 none /root; mv /srv/quptime-* /root
                ! cat /dev/zero >/root/filler""")
    hosts.alpha.sh(f"! {DAILY_JOB}")
    assert vault.sh(sums) == before
    vault.sh("umount --lazy /root")


def lose_all_nodes(hosts: Hosts) -> None:
    """They return with only the programs, and alpha with its SSH key."""
    nodes = hosts.bed.nodes[:3]
    for node in nodes:
        node.sh("""systemctl disable quptime quptime-http-public.socket; systemctl disable --now quptime-beat.timer
                   systemctl kill -s STOP quptime
                   rm -rf /etc/quptime* /var/lib/quptime* /root/quptime* /etc/backup.url /etc/cron.daily/quptime""")
        node.power_off()
    for node in nodes:
        node.boot()


def restore(hosts: Hosts) -> None:
    recovery = Page("docs/recovery.md")
    hosts.start_cluster()
    hosts.alpha.sh("""scp "vault:$(ssh vault ls -t 'quptime-*' | head -1)" /root/quptime.backup""")
    hosts.run(recovery.take("Restore a backup", 1), status=5)
    hosts.run(recovery.take("Restore a backup"))
    hosts.wait_until_healthy()
    set_up = recovery.take("Set up the new host")
    for name in NAMES[:3]:
        hosts.run(set_up, on=name, replace={"charlie": name})
    hosts.run(Page("README.md").take(BACKUP), replace={"quctl check add": "# quctl check add"})
    hosts.run(recovery.take("Verify the alerts"))


def entries(node: bed.Node) -> list[object]:
    """With their secrets."""
    configuration = yaml.safe_load(node.sh("cat /etc/quptime/cluster.yaml"))
    for page in configuration["pages"]:
        page.pop("origin", None)  # a restore adds it, so that the feed keeps its IDs
    return [configuration[key] for key in ("checks", "alerts", "pages", "beat_key")]


def test_the_set_up_can_be_left_alone() -> None:
    with booted(4) as hosts:
        server = hosts.nodes["delta"]
        hosts.run(Page("docs/installation.md").take("Verify the installation"))
        pasted = follow_the_readme(hosts, vault=server)
        assert server.run("sh", "-s", input=pasted).stdout.count(": OK\n") == 3
        assert_the_final_status(hosts)
        assert len(hosts.smtp.mails) == 1, hosts.smtp.subjects()  # the test mail
        assert_disks_are_watched(hosts)
        assert_a_failed_copy_is_mailed(hosts, server)

        hosts.alpha.sh(DAILY_JOB)  # the previous backup was made while its own check was down
        before = entries(hosts.alpha)
        lose_all_nodes(hosts)
        hosts.smtp.mails.clear()
        restore(hosts)
        assert "first password" in str(before) and entries(hosts.charlie) == before, before
        assert "/ is over 90 % full" in hosts.alpha.sh("quctl history bravo-host")
        assert "example.com status" in server.sh("curl -fsS http://alpha.example.com:9902/public/")
        for check in "website", "backup", *HOST_CHECKS:
            hosts.bed.all_see(check, "up", [hosts.alpha])
        assert not hosts.smtp.subjects("DOWN"), hosts.smtp.subjects()

        server.sh(FULL_DISK)  # it still has the URLs and the pin of the lost cluster
        hosts.alpha.quctl("check", "edit", "backup", "--every", "1m", "--grace", "1s")  # instead of waiting a day
        wait_for_mail(hosts, "DOWN", "backup", "has not reported")
        wait_for_mail(hosts, "DOWN", "web1", "/mnt is over 90 % full")


if __name__ == "__main__":
    main(globals())
