# SPDX-License-Identifier: LGPL-2.1-or-later
"""The mails about jobs, from a real node. TESTBED_BASE_n2 names another system for the host of the jobs."""

import contextlib
import json
import re
import time

import bed
from bed import WORLD, harness, wait_for

BORGMATIC = """location:
    source_directories: [/etc/apt]
    repositories: [/srv/repository]
retention:
    keep_daily: 7
"""
LONGER_THAN_A_DOWN_TAKES = 30  # seconds
LATE = "[this run ended at "


@contextlib.contextmanager
def monitored(timing=""):
    with bed.Bed(2) as hosts:
        node, host = hosts.nodes
        smtp = harness.SmtpReceiver(WORLD, 25, hosts.world).start()
        node.drop_in("quptime.service", f"[Service]\nEnvironment=QUPTIME_TIMING={timing}\n")
        node.systemctl("enable", "--now", "quptime.service", "quptime-http-public.socket")
        node.init()
        node.quctl("alert", "add", "smtp", "ops", "--host", WORLD, "--port", 25, "--from", "quptime@example.com",
                   "--to", "ops@example.com", "--starttls=false", "--default")
        try:
            yield node, host, smtp
        finally:
            for mail in smtp.mails:
                print(re.sub("(?m)^", "# ", f"{mail.subject}\n{mail.text}"), flush=True)


def add_job(node, host, name, *options):
    node.quctl("check", "add", "beat", name, "--new-token", *options)
    host.sh(f"umask 077; cat >/etc/{name}.url", input=node.quctl("check", "urls", name).stdout)


def read_check(node, name):
    return json.loads(node.sh(f"quctl --json=short check list {name}"))[0]


def await_mail(smtp, subject):
    wait_for(subject, lambda: smtp.subjects(subject), 180, every=1)
    return " ".join(next(mail.text for mail in smtp.mails if subject in mail.subject).split())


# ---- a timer ----

def fire_timer(host):
    """Debian's service first sleeps for a minute."""
    def last_start():
        return host.show("ConditionTimestampMonotonic", "borgmatic.service")

    before = last_start()
    host.systemctl("restart", "borgmatic.timer")
    wait_for("the timer", lambda: last_start() != before, every=1)
    wait_for("the run and its report", lambda: not host.sh("systemctl list-jobs --no-legend"), 240, every=3)


def test_the_timer_of_borgmatic():
    harness.need("borgmatic")
    with monitored() as (node, host, smtp):
        add_job(node, host, "db-backup", "--every", "1d")
        host.sh("install -Dm 600 /dev/stdin /etc/borgmatic/config.yaml && borg init -e none /srv/repository",
                input=BORGMATIC)
        host.drop_in("borgmatic.service",
                     re.search(r"(?m)^\[Unit\]\n[^`]+", (bed.ROOT / "docs/jobs.md").read_text())[0])
        host.drop_in("borgmatic.service", "[Service]\nNice=0\n", name="busy")  # other tests would starve it
        host.drop_in("borgmatic.timer", "[Timer]\nOnCalendar=\nOnActiveSec=1\nAccuracySec=1\nRandomizedDelaySec=0\n"
                                        "Persistent=no\n")
        fire_timer(host)
        await_mail(smtp, "UP db-backup")
        assert re.search(r"(?s)last beat .* ago.*state +up since", node.sh("quctl why db-backup"))
        assert not read_check(node, "db-backup")["beat_message"]

        host.sh("mv /srv/repository /srv/away")
        fire_timer(host)
        assert "exit status 1" in await_mail(smtp, "DOWN db-backup")
        host.sh("mv /srv/away /srv/repository")

        failure = read_check(node, "db-backup")["last_beat"]
        for skip in "[Unit]\nConditionPathExists=/none", "[Service]\nExecCondition=false":
            host.drop_in("borgmatic.service", skip, name="skip")
            fire_timer(host)
            assert read_check(node, "db-backup")["last_beat"] == failure
        host.drop_in("borgmatic.service", None, name="skip")

        node.bed.testbed("stop", node.name)
        fire_timer(host)
        node.boot()
        await_mail(smtp, "RECOVERED db-backup")
        assert len(smtp.subjects("db-backup")) == 3 and host.sh("borg list /srv/repository")
        assert not host.sh("systemctl --failed --no-legend") and host.sh("cat /var/lib/quptime-beat/nodes-*")


# ---- a failure is not delivered, and the next run succeeds ----

def run_jobs(host, names, program):
    host.sh("".join(f"quptime-beat run --url-file /etc/{name}.url --always-output -- {program} & "
                    for name in names) + "wait")


def fail_unheard(host, names):
    """Afterwards, it is as if the five minutes of the retries were over."""
    run_jobs(host, names, "false")
    host.sh("systemctl stop 'quptime-beat-retry-*'; touch -d -6min /var/lib/quptime-beat/results/*")
    assert len(host.sh("ls /var/lib/quptime-beat/results").split()) == len(names)


def succeed(node, host, names):
    run_jobs(host, names, "echo again >&2")
    for name in names:
        wait_for(f"the success of {name}", lambda: read_check(node, name)["beat_message"] == "again", every=1)
    time.sleep(LONGER_THAN_A_DOWN_TAKES)


def texts(smtp, event):
    """One mail may be about several jobs."""
    return [" ".join(f"{mail.subject} {mail.text}".split()) for mail in smtp.mails if event in mail.subject]


def await_recovery(smtp, name):
    wait_for(f"the recovery of {name}", lambda: any(name in text for text in texts(smtp, "RECOVERED")), 180, every=1)


def await_late_failure(smtp, name):
    wait_for(f"the failure of {name}", lambda: any(name in text and LATE in text for text in texts(smtp, "DOWN")),
             180, every=1)
    await_recovery(smtp, name)


def test_a_failure_while_the_host_is_offline():
    graces = {"plain": "5s", "planned": "5s", "lenient": "1h"}
    with monitored() as (node, host, smtp):
        for name, grace in graces.items():
            add_job(node, host, name, "--every", "90s", "--grace", grace)
        run_jobs(host, graces, "true")
        node.quctl("maintenance", "start", "planned", "--for", "1h")
        node.bed.testbed("partition", node.name, host.name)
        fail_unheard(host, graces)
        assert "its last beat was at" in await_mail(smtp, "DOWN plain")
        node.bed.testbed("heal")
        node.quctl("maintenance", "end", "planned")
        succeed(node, host, graces)
        assert [LATE in text for text in texts(smtp, "DOWN")].count(False) == 1, smtp.subjects()
        await_late_failure(smtp, "lenient")
        await_recovery(smtp, "plain")
        assert any("a run failed in between" in text for text in texts(smtp, "RECOVERED")), smtp.subjects()


def test_a_failure_while_the_node_is_off():
    schedules = {"daily": "%H:%M:%S UTC", "hourly": "*:%M:%S"}
    with monitored("cannot-probe=15s") as (node, host, smtp):
        due = time.time() + 100
        for name, schedule in schedules.items():
            add_job(node, host, name, "--schedule", time.strftime(schedule, time.gmtime(due)), "--grace", "5s")
        run_jobs(host, schedules, "true")
        await_mail(smtp, "UP ")
        node.bed.testbed("stop", node.name)
        wait_for("the jobs are due", lambda: time.time() > due, 100, every=1)
        fail_unheard(host, schedules)
        node.boot()
        await_mail(smtp, "CANNOT PROBE daily")
        succeed(node, host, schedules)
        for name in schedules:
            await_late_failure(smtp, name)
        assert all(LATE in text for text in texts(smtp, "DOWN")), smtp.subjects()
        assert not smtp.subjects("CANNOT PROBE hourly")


if __name__ == "__main__":
    harness.main(globals(), skip=bed.available())
