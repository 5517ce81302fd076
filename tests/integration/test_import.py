# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-import: each result is applied to a daemon. Every secret of the inputs contains "hunter"."""

import contextlib
import os
import pathlib
import sqlite3
import subprocess

from harness import QUCTL, Cluster, HttpTarget, main, wait_for

import yaml

ROOT = pathlib.Path(__file__).resolve().parents[2]
DATA = ROOT / "tests" / "data" / "import"


def run(*args, **env):
    return subprocess.run([ROOT / "src" / "import" / "quptime-import", *args], capture_output=True, text=True,
                          env={**os.environ, "PATH": str(QUCTL.parent), **env})


def expect(cluster, kind, path, entries, notes, **env):
    """entries: YAML with all names, and some fields of each."""
    node, secrets = cluster.up().nodes[0], cluster.base / "secrets"
    done = run(kind, path, "--secrets", secrets, **env)
    assert done.returncode == 0 and "hunter" not in done.stdout + done.stderr, done
    assert {file.stat().st_mode & 0o777 for file in secrets.iterdir()} == {0o600}
    assert not [note for note in notes if note not in done.stderr], done.stderr
    for text, status in (done.stdout, 5), (run(kind, path, **env).stdout, 0):
        applied = node.quctl("config", "apply", "--replace", "-", input=text, check=False)
        assert applied.returncode == status, applied

    wait_for("cluster.yaml", lambda: "hunter" in (node.dir / "cluster.yaml").read_text())
    document = yaml.safe_load((node.dir / "cluster.yaml").read_text())
    for key, wanted in yaml.safe_load(entries).items():
        found = {entry["name"]: {field: entry.get(field) for field in wanted.get(entry["name"], ())}
                 for entry in document[key]}
        assert found == wanted, (found, done.stderr)


def test_qu():
    with Cluster(1) as cluster:
        expect(cluster, "qu", DATA / "qu.yaml", """
            checks:
              web: {timeout: 5s, expect_status: 200, body_match: Hello, alert_ids: [chat], suppress_alert_ids: [ops]}
              web (2): {interval: 1s, disabled: true}
              a b: {interval: 24h0m0s, timeout: ~}
              unnamed: {target: '127.0.0.1:443', server_name: example.com}
              zone: {dns_record: TXT, dns_answers: ['*spf*'], resolvers: ['127.0.0.1:5353']}
            alerts:
              chat: {url: 'https://127.0.0.1:1/hunter', body_template: ~}
              ops: {default: true, smtp_to: [c@d], smtp_port: ~, smtp_password: hunter, subject_template: '{{.Verb}}'}
            """, ['"ftp": SKIPPED', '"no scheme": SKIPPED: target', '"lost": SKIPPED', '"lower" not defined',
                  "tls_warn_days", "alerts is missing", "recipient", "resolver", "timeout is out of range"])


KUMA = """
checks:
  web: {body_match: Welcome, expect_status: 200-299, insecure: true, password: hunter, interval: 1m0s, timeout: 48s,
        tags: [My-shop, 'env:prod'], alert_ids: [mail]}
  api: {json: [a.b=ok], alert_ids: ~}
  db: {target: '[::1]:1', disabled: true}
  zone: {resolvers: ['127.0.0.1:53']}
  closed: {type: icmp, invert: true}
  backup: {type: beat, every: 48h0m0s, grace: 1s}
alerts:
  mail: {smtp_from: k@example.org, smtp_from_name: Kuma, smtp_to: [a@example.org, b@example.org], default: ~}
"""
KUMA_NOTES = ['"queue": SKIPPED', '"phone": SKIPPED', "maxretries is now a delay", "token was removed", "quctl beat"]


def test_kuma_backup():
    with Cluster(1) as cluster:
        expect(cluster, "uptime-kuma", DATA / "kuma.json", KUMA, KUMA_NOTES)


def test_kuma_database():
    with Cluster(1) as cluster, contextlib.closing(sqlite3.connect(cluster.base / "kuma.db")) as db:
        db.executescript("PRAGMA journal_mode = WAL;" + (DATA / "kuma.sql").read_text())  # as while Kuma runs
        expect(cluster, "uptime-kuma", cluster.base / "kuma.db", KUMA + """maintenance:
            weekly: {checks: [web], schedule: '5 2 * * 0,3 Europe/Berlin', duration: 30m0s}
            move: {checks: [api], duration: 2h0m0s}""", KUMA_NOTES)


def test_gatus():
    target = HttpTarget().start()
    target.body = b'{"items":\n[{"state": "UP"}]}'
    with Cluster(1) as cluster:
        expect(cluster, "gatus", DATA / "gatus.yaml", """
            checks:
              api: {expect_status: '200,429', json: ['items[0].state=UP'], secret_headers: 'X-Key: hunter',
                    tags: [core-services], json_comparisons: ['len(items) < 5'], conditions: ['body !contains error']}
              forbidden text: {expect_status: 100-299}
              db: {slower_than: 300ms, alert_ids: [slack (after 4m), custom], interval: 1m0s, after: 2m0s}
              mx: {starttls: smtp, insecure: true, disabled: true, timeout: 5s}
              zone: {dns_answers: [192.0.2.1]}
              closed: {invert: true}
              backup: {every: 24h0m0s}
            alerts: {email: {smtp_user: q@example.org, smtp_password: hunter$}, twilio: {to: ['+15550101']},
                     slack (after 4m): {after: 4m0s},
                     custom: {type: webhook}}
            maintenance: {db: {checks: [db]}, maintenance: {schedule: 'Mon,Thu 23:00 Europe/Berlin', all: true}}
            """, ['"game": SKIPPED', "JSON of quptime", "len([BODY].items)", "storage",
                  "failure-threshold"], HOOK="https://127.0.0.1:1/hunter", TARGET=target.url)
        cluster.all_see("api", "up")
        cluster.all_see("closed", "up")
        cluster.all_see("forbidden text", "down")


def test_blackbox():
    with Cluster(1) as cluster:
        expect(cluster, "blackbox", DATA / "blackbox.yml", r"""
            checks:
              127.0.0.1:1/health: {follow: 'off', body_regex: 'v\d+', ip: 4, interval: 15s, timeout: 5s,
                                   tags: [web, http_2xx]}
              127.0.0.1:22: {match: SSH-2.0-, interval: 2m0s}
              127.0.0.1:25: {type: tls, starttls: smtp}
              127.0.0.2: {type: icmp}
              127.0.0.3: {target: example.com, dns_record: SOA, resolvers: [127.0.0.3]}
              127.0.0.1:9: {type: grpc}
            """, ["fail_if_not_ssl", "consul_sd_configs", "add an alert"])


def test_wrong_input():
    for kind, name in (("qu", "gatus.yaml"), ("gatus", "kuma.sql"), ("uptime-kuma", "qu.yaml"),
                       ("blackbox", "prometheus.yml"), ("qu", "targets.yml"), ("qu", "missing")):
        done = run(kind, DATA / name)
        assert (done.returncode, done.stdout) == (1, "") and "Traceback" not in done.stderr, done
        assert "hunter" not in done.stderr


if __name__ == "__main__":
    main(globals())
