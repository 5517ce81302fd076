# SPDX-License-Identifier: LGPL-2.1-or-later
"""quctl config apply --replace."""

import concurrent.futures
import contextlib
import itertools
import json
import os
import pty
import re
import subprocess
import threading
import time

from harness import QUCTL, Cluster, main, wait_for, weekday_in

import yaml

CHECKS = """checks:
  - {name: db, type: tcp, target: '127.0.0.1:1', alert_ids: [chat]}
  - {name: web, type: http, target: 'http://127.0.0.1:1/', bearer: {file: ../token}, depends_on: [db]}
"""
ALERTS = """alerts:
  - {name: chat, type: discord, url: {file: hook}}
  - {name: phone, type: slack, url: {credential: phone}}
maintenance:
  - {name: weekly, all: true, schedule: WEEKDAY 03:00 UTC}
  - {name: past, all: true, start: '2020-01-01T00:00:00Z'}
  - {name: past too, all: true, schedule: 2020-01-01 UTC}
""".replace("WEEKDAY", weekday_in(3)[:3])


class Repository:
    def __init__(self, node):
        self.node, self.path = node, node.dir.parent / "repository"
        for name, text in (("a.yaml", ALERTS), ("sub/checks.yml", CHECKS), ("token", "hunter1\n"),
                           ("hook", "http://127.0.0.1:1/hunter2\n"), (".github/ci.yaml", "on: push")):
            self.write(name, text)

    def write(self, name, text):
        (self.path / name).parent.mkdir(parents=True, exist_ok=True)
        (self.path / name).write_text(text)

    def apply(self, status, *options, paths=("",)):
        before = self.node.status()["version"]
        done = self.node.quctl("config", "apply", "--replace", *options, *(self.path / p for p in paths), check=False)
        assert done.returncode == status and "hunter" not in done.stdout + done.stderr, done
        assert self.node.status()["version"] == before + (status == 5 and "--dry-run" not in options)
        return done.stdout + done.stderr

    def change(self, *options):
        output = self.apply(5, *options)
        assert "no changes" in self.apply(0)
        return output

    def shown(self, key):
        document = yaml.safe_load(self.node.quctl("config", "show").stdout)
        return {entry["name"]: entry for entry in document.get(key, [])}


@contextlib.contextmanager
def repository(n=1):
    with Cluster(n) as cluster:
        yield Repository(cluster.up().nodes[-1])


MAIL = "alerts: [{name: ops, type: smtp, disabled: true, smtp_from: a@b.test, smtp_to: [c@b.test], smtp_host: %s}]"
LOGIN = "smtp_user: u, smtp_password: hunter3"


def test_mail_to_another_host_requires_starttls():
    with repository() as r:
        for rest, expected in (("localhost", None), ("b.test", True), (f"b.test, {LOGIN}", True),
                               (f"127.0.0.1, {LOGIN}", False),
                               (f"b.test, {LOGIN}, smtp_starttls: null", True),
                               (f"b.test, {LOGIN}, smtp_starttls: false", False)):
            r.write("mail.yaml", MAIL % rest)
            r.change()
            assert r.shown("alerts")["ops"].get("smtp_starttls") is expected, rest


def test_a_file_must_state_starttls_if_the_stored_alert_has_none():
    with repository() as r:
        text = MAIL % f"b.test, {LOGIN}"
        r.node.quctl("config", "apply", "--adopt", "-", input=text)
        for options in (), ("--replace",):
            exported = r.node.quctl("config", "show", *(["--portable"] if options else [])).stdout
            assert "no changes" in r.node.quctl("config", "apply", *options, "-", input=exported).stdout
            omitted = exported.replace("    smtp_starttls: false\n", "")
            done = r.node.quctl("config", "apply", *options, "-", input=omitted, check=False)
            assert done.returncode == 1 and "alerts[0].smtp_starttls: missing" in done.stderr, done
            assert '"smtp_starttls: true"' in done.stderr and '"smtp_starttls: false"' in done.stderr, done
            r.node.quctl("config", "check", "-", input=omitted)
        assert r.shown("alerts")["ops"]["smtp_starttls"] is False


def test_a_file_of_the_last_release_does_not_cut_off_its_relay():
    """That release stored false for an alert without a login, and omitted it in its export."""
    with repository() as r:
        r.node.quctl("config", "apply", "--adopt", "-", input=MAIL % "b.test")
        exported = r.node.quctl("config", "show").stdout.replace("    smtp_starttls: false\n", "")
        for text, options in (MAIL % "b.test", ["--replace"]), (exported.replace("name: ops", "name: mail"), []):
            done = r.node.quctl("config", "apply", *options, "-", input=text, check=False)
            assert done.returncode == 1 and "alerts[0].smtp_starttls: missing" in done.stderr, done
        assert r.shown("alerts")["ops"]["smtp_starttls"] is False


def test_a_stored_schedule_without_a_zone_stays_valid():
    with repository() as r:
        def quctl(*words, **options):
            return r.node.quctl(*words, **options).stdout

        def stored():
            return json.loads(quctl("check", "list", "job", "--json"))[0]["schedule"]

        text = "checks: [{name: job, type: beat, schedule: '0 2 * * *'}]\n"
        assert "the time zone is missing" in r.node.quctl("config", "check", "-", input=text).stderr
        quctl("config", "apply", "--adopt", "-", input=text)
        exported, portable = quctl("config", "show"), quctl("config", "show", "--portable")
        assert "0 2 * * * UTC" in exported and "0 2 * * * UTC" in portable
        assert "no changes" in quctl("config", "apply", "-", input=exported)
        for same in text, portable:
            assert "no changes" in quctl("config", "apply", "--replace", "-", input=same)
        quctl("check", "edit", "job", "--schedule", "0 2 * * * UTC", "--grace", "1h")
        assert stored() == "0 2 * * *"
        quctl("config", "apply", "-", input=exported.replace("0 2 *", "0 3 *"))
        assert stored() == "0 3 * * * UTC"


def test_a_job_is_rebuilt_from_the_export():
    with repository() as r:
        r.node.quctl("check", "add", "beat", "job", "--every", "1d", "--new-token")
        portable = r.node.quctl("config", "show", "--portable").stdout
        r.node.quctl("check", "remove", "job")
        refused = r.node.quctl("config", "apply", "--replace", "-", input=portable, check=False)
        assert "omit the token" in refused.stderr, refused

        r.write("export", portable.replace("token: {kept: true}", ""))
        r.apply(5, paths=["export"])
        r.node.quctl("check", "edit", "job", "--new-token")
        assert "quptime-beat" in r.node.quctl("check", "urls", "job", "--for-server").stdout


def test_the_files_decide():
    with repository() as r:
        r.node.quctl("check", "add", "tcp", "db", "127.0.0.1:2", "--interval", "7s")
        r.node.quctl("check", "add", "tcp", "web", "127.0.0.1:2")
        r.node.quctl("check", "add", "tcp", "stray", "127.0.0.1:2")
        before = r.shown("checks")
        assert 'removed  check "stray"' in r.apply(5, "--dry-run")
        r.change()
        after = r.shown("checks")
        assert set(after) == {"db", "web"} and "interval" not in after["db"]
        assert after["db"]["id"] == before["db"]["id"] and after["web"]["type"] == "http"
        r.apply(0, "--dry-run", paths=("sub/checks.yml", "a.yaml"))

        r.write("sub/checks.yml", CHECKS.replace("type: tcp", "type: tls"))
        r.write("a.yaml", ALERTS.replace("discord", "slack").replace("weekly, all: true", "weekly, checks: [db]"))
        r.change()  # the references survive the new IDs

        r.write("token", "hunter3\n")
        r.write("hook", "http://127.0.0.1:1/hunter4")
        r.apply(5, "--dry-run", "--json=short")
        assert r.change().count("value hidden") == 2
        wait_for("the secret", lambda: "bearer: hunter3\n" in (r.node.dir / "cluster.yaml").read_text())

        r.write("settings.yaml", "resolvers: [127.0.0.1]")
        r.change()
        r.write("settings.yaml", "checks: []")
        r.apply(0)
        r.write("export", r.node.quctl("config", "show").stdout)
        r.apply(0, paths=["export"])
        portable = r.node.quctl("config", "show", "--portable").stdout
        assert not {"version", "peers"} & set(yaml.safe_load(portable)) and " id:" not in portable
        r.write("export", portable)
        r.apply(0, paths=["export"])

        (r.path / "token").write_bytes("hunter3\r\n\r\n".encode("utf-16"))
        refused = r.node.quctl("check", "edit", "web", "--bearer-file", r.path / "token", check=False)
        assert refused.returncode == 1 and "Save it as UTF-8." in refused.stderr, refused
        (r.path / "token").write_bytes(b"hunter3\r\n\r\n")
        r.apply(0)
        (r.path / "token").write_bytes("\nhunter3\r\n\r\n".encode("utf-8-sig"))
        r.node.quctl("check", "edit", "web", "--bearer-file", r.path / "token", "--follow", "true")
        r.apply(0)


def test_nodes_and_windows_of_users_stay():
    with repository(2) as r:
        r.write("more.yaml", "checks: [{name: node1, type: node, tags: [infra]}, {name: node2, type: node},\n"
                             "  {name: old, type: icmp, target: 127.0.0.1, depends_on: [node2]}]")
        r.change()
        assert "is valid: 5 checks, 2 alerts" in r.node.quctl("config", "check", r.path).stdout
        assert r.shown("checks")["node1"]["tags"] == ["infra"]
        r.node.quctl("maintenance", "start", "db", "old", "node2", "--for", "1h")
        r.node.quctl("maintenance", "start", "old", "--for", "1h")
        r.apply(0)
        (r.path / "more.yaml").unlink()
        r.write("a.yaml", ALERTS.partition("maintenance")[0])
        r.change()
        assert [len(window["checks"]) for window in r.shown("maintenance").values()] == [2]
        assert len(r.shown("peers")) == 2 and "node1" not in r.shown("checks")
        assert "node1" in r.node.quctl("check", "list", "--all").stdout


def test_doubtful_values_apply_with_a_warning():
    with repository() as r:
        r.write("spaced", "hunter \n")
        r.write("z.yaml", "checks:\n- name: web #2\n  type: http\n  target: http://127.0.0.1:1/\n"
                          "  user: a\n  password: {file: spaced}\n")
        output = r.apply(5, "--yes", paths=["z.yaml"])
        assert "z.yaml:2:9: the value ends before the #" in output and "ends with a space" in output, output
        assert list(r.shown("checks")) == ["web"]


def test_mistakes_change_nothing():
    with repository() as r:
        r.change()
        r.write("a.yaml", ALERTS.replace("phone", "pager") + "election_timeout: 2s")
        for text, error in (
                ("", "z.yaml is empty"),
                ("a: [", "z.yaml:"),
                ("check: []", 'z.yaml:1:1: no such field "check"; did you mean "checks"?'),
                ("checks:\n- {name: x, type: htp}", 'z.yaml:2:19: checks[0].type: the value is not one of'),
                ("checks:\n- {name: db, type: icmp, target: h}", 'z.yaml:2:10: checks[0].name: "db" is already'),
                ("checks:\n- {name: x, type: tcp, target: h}", "z.yaml:2:32: checks[0].target: "),
                ("checks:\n- {name: x, type: node}", "z.yaml:2:10: checks[0].name: there is no such node"),
                ("alerts:\n- {name: x, type: slack, url: {file: lost}}", "z.yaml:2)"),
                ("alerts:\n- {name: x, type: slack, url: {file: token}}", "z.yaml:2:31: alerts[0].url: "),
                ("alerts:\n- {name: x, type: slack, url: {file: hook}, body_template: '{{'}", "z.yaml:2:60: "),
                ("alerts:\n- {hunter2: x, name: x, type: slack, url: {file: hook}}", "z.yaml:2:4: alerts[0]: no such field"),
                ("alerts:\n- {colour: x, name: x, type: slack, url: {file: hook}}", 'no such field "colour"'),
                ("alerts:\n- {name: x, type: slack, url: http://h/a,hunter: x}", "z.yaml:2:42: alerts[0]: no such field"),
                ("alerts:\n- {name: x, type: slack, url: http://h/a,hunter}", "z.yaml:2:42: a key without a value"),
                ("resolvers: [x]", "z.yaml:1:12: resolvers: "),
                ("election_timeout: 3s", "z.yaml set election_timeout")):
            r.write("z.yaml", text)
            output = r.apply(1)
            assert error in output, output
        r.write("empty/README", "")
        assert "no .yaml" in r.apply(1, "--yes", paths=["a.yaml", "empty"])
        assert "--replace" in r.node.quctl("config", "apply", r.path, check=False).stderr
        r.apply(2, "--adopt")
        assert "use --yes" in r.apply(1, paths=["a.yaml"])
        r.apply(5, "--yes", paths=["a.yaml"])
        assert not r.shown("checks")


def test_half_written_parts_change_nothing():
    with repository() as r:
        r.change()
        for text in ("# generated\n", "---\n", "---\n...\n", "{}", "null", "\ufeff", " \t\n", "\0\0", "version: 2\n",
                     "checks:\n", "checks: ~\n", "checks:\nalerts: [{name: x, type: slack, url: {file: hook}}]\n"):
            r.write("z.yaml", text)
            assert "z.yaml" in r.apply(1, "--yes"), text
            for command in (("check",), ("apply", "--yes"), ("apply", "--adopt")):
                assert r.node.quctl("config", *command, r.path / "z.yaml", check=False).returncode == 1, (text, command)
        (r.path / "z.yaml").unlink()
        for name, make, remove in (("link", lambda path: path.symlink_to("lost"), os.unlink),
                                   ("module", os.mkdir, os.rmdir), ("pipe.yaml", os.mkfifo, os.unlink)):
            make(r.path / name)
            assert name in r.apply(1, "--yes")
            remove(r.path / name)

        r.write("more.yaml", "checks: [{name: more, type: tcp, target: '127.0.0.1:1'}]")
        r.change()
        r.write("more.yaml", "checks: []")
        assert "There is no check in" in r.apply(1, "-q")
        r.change("--yes")


def test_the_last_alert_and_pending_notifications():
    checks = "checks: [{name: db, type: tcp, target: '127.0.0.1:1', interval: 1s}]\n"
    alerts = ("alerts: [{name: %s, type: smtp, default: true, smtp_host: 127.0.0.1, smtp_port: 1, smtp_from: a@b.test,"
              " smtp_to: [%s@b.test], disabled: %s}]\n")
    with repository() as r:
        def apply(status, text, *options):
            r.write("all", text)
            return r.apply(status, *options, paths=["all"])

        r.node.quctl("status", "--check=alerts")
        assert "no alert applies to 1 check: db" in apply(5, checks, "-q")
        assert r.node.quctl("-q", "status", "--check=alerts", check=False).returncode == 6
        assert "no alert applies to 1 check: db" in r.node.quctl("doctor", check=False).stdout
        apply(5, checks + alerts % ("ops", "c", "false"))
        wait_for("DOWN is pending", lambda: r.node.status()["alerts"][0]["pending"] == 1)

        assert "There is no alert in" in apply(1, checks, "-q")
        r.write("shown", r.node.quctl("config", "show").stdout.partition("\nalerts:")[0])
        assert "There is no alert in" in r.node.quctl("config", "apply", r.path / "shown", check=False).stderr
        for edit in (("new", "c", "false"), ("ops", "d", "false"), ("ops", "c", "true")):
            assert apply(5, checks + alerts % edit, "--dry-run").count("drops 1 pending notification") == 2
            plan = json.loads(apply(5, checks + alerts % edit, "--dry-run", "--json=short").splitlines()[0])
            assert sum(row["dropped_notifications"] for row in plan) == 1, plan
        assert "pending" not in apply(5, checks + alerts % ("ops", "c@b.test, d", "false"), "--dry-run")
        warnings = r.node.quctl("-q", "alert", "remove", "ops").stderr
        assert "removing alert ops drops 1 pending notification" in warnings and "no alert applies" in warnings
        wait_for("the log entry", lambda: "DOWN of db to c@b.test expired: the alert was removed" in r.node.text())

        apply(5, checks + alerts % ("new", "c", "false"))
        for old, edit, reason in (("c", ("new", "d", "false"), "the recipient was removed"),
                                  ("d", ("new", "d", "true"), "the alert was disabled")):
            wait_for("DOWN is pending", lambda: r.node.status()["alerts"][0]["pending"] == 1)
            apply(5, checks + alerts % edit)
            wait_for("the log entry", lambda: f"Alert new: DOWN of db to {old}@b.test expired: {reason}" in r.node.text())


PREVIEWS = """checks:
  - {name: pr-1, type: tcp, target: '127.0.0.1:1', no_default_alerts: true}
  - {name: pr-2, type: http, target: 'http://127.0.0.1:1/', bearer: hunter3, depends_on: [web], alert_ids: [phone]}
maintenance:
  - {name: rebuild, checks: [pr-2, web], schedule: WEEKDAY 04:00 UTC}
""".replace("WEEKDAY", weekday_in(3)[:3])


def apply_for(node, owner, text, status, *options):
    done = node.quctl("config", "apply", "--replace", f"--owner={owner}", *options, "-", input=text, check=False)
    assert done.returncode == status and "hunter" not in done.stdout + done.stderr, done
    return done.stdout + done.stderr


def test_git_and_pipelines_remove_only_their_own():
    with repository() as r:
        node = r.node

        def owners(key):
            return {name: entry.get("owner") for name, entry in r.shown(key).items()}

        def of_others():
            return [{name: entry for name, entry in r.shown(key).items() if entry.get("owner") != "ci"}
                    for key in ("checks", "alerts", "maintenance", "pages")]

        r.write("more.yaml", "alerts: [{name: all, type: slack, url: {credential: all}, default: true}]\n"
                             f"checks: [{{name: {node.name}, type: node, tags: [infra]}}]\n"
                             "pages: [{name: public, checks: [db]}]\n")
        r.change()
        node.quctl("maintenance", "start", "db")
        apply_for(node, "docs", one_check("manual"), 5)
        before = of_others()
        apply_for(node, "ci", PREVIEWS, 5)
        assert "no changes" in apply_for(node, "ci", PREVIEWS, 0) and "no changes" in r.apply(0)
        assert of_others() == before
        assert owners("checks") == {node.name: None, "db": None, "web": None, "manual": "docs", "pr-1": "ci", "pr-2": "ci"}
        assert owners("maintenance")["rebuild"] == "ci"

        portable = node.quctl("config", "show", "--portable").stdout
        assert not re.search("pr-|manual|rebuild|owner", portable), portable
        assert node.quctl("config", "apply", "--replace", "-", input=portable).stdout == "no changes\n"

        version = node.status()["version"]
        for text, refusal in (
                (one_check("db"), '(standard input):1:17: checks[0].name: "db" already exists, and has no owner'),
                (one_check("manual"), 'belongs to the owner "docs"'), (one_check("x", ", owner: docs"), "checks[0].owner"),
                (f"checks: [{{name: {node.name}, type: node}}]", "cannot have an owner"),
                ("maintenance: [{name: weekly, all: true, schedule: 'Sun 03:00 UTC'}]", "has no owner"),
                ("alerts: [{name: x, type: slack, url: {credential: x}}]", "only checks and windows"),
                ("pages: [{name: x, checks: [db]}]", "only checks and windows"),
                ("resolvers: [127.0.0.1]", "only checks and windows"), ("checks: []", "use --yes")):
            assert refusal in apply_for(node, "ci", text, 1), text
        assert "needs a name" in apply_for(node, "", one_check("x"), 2)
        assert node.quctl("config", "apply", "--add", "--owner=ci", "-", input=one_check("x"), check=False).returncode == 2
        assert node.status()["version"] == version

        # Git removes what a preview refers to, and takes another one over.
        r.write("a.yaml", re.sub(".*phone.*\n", "", ALERTS))
        r.write("sub/checks.yml", re.sub(".*name: web.*\n", "", CHECKS))
        r.write("kept.yaml", one_check("pr-1"))
        assert 'changed  check "pr-1": owner: "ci" -> (none)' in r.change()
        preview = r.shown("checks")["pr-2"]
        assert preview["bearer"] == {"kept": True} and not {"depends_on", "alert_ids"} & set(preview), preview
        assert len(r.shown("maintenance")["rebuild"]["checks"]) == 1
        taken = next(row for row in node.status()["checks"] if row["name"] == "pr-1")
        assert [alert["name"] for alert in taken["alerts"]] == ["all"], taken

        # A check is handed over, and the pipeline cleans up although others refer to its checks.
        r.path.joinpath("kept.yaml").unlink()
        node.quctl("check", "edit", "pr-1", "--owner=ci")
        assert "no changes" in r.apply(0)
        node.quctl("check", "edit", "db", "--depends-on=pr-1")
        node.quctl("page", "edit", "public", "--checks=db,pr-2")
        node.quctl("maintenance", "start", "pr-2")
        apply_for(node, "ci", "checks: []\npages: []", 5, "--yes")
        assert owners("checks") == {node.name: None, "db": None, "manual": "docs"}
        assert len(owners("maintenance")) == 2 and set(owners("pages")) == {"public"}
        assert set(owners("alerts")) == {"chat", "all"}


def test_a_busy_pipeline_disturbs_no_one():
    with Cluster(3) as cluster, concurrent.futures.ThreadPoolExecutor() as pool:
        master = cluster.up().settled()
        r = Repository(next(node for node in cluster.nodes if node is not master))
        r.change()
        n_changes, is_done = itertools.count(), threading.Event()

        def pipeline(name):
            master.quctl("check", "add", "tcp", name, "127.0.0.1:1", "--owner=ci", fast=True)
            while next(n_changes) < 200 or not is_done.is_set():
                master.quctl("check", "edit", name, f"--description={time.monotonic()}", fast=True)

        def run_beside(work):
            pipelines = [pool.submit(pipeline, f"pr-{time.monotonic_ns()}") for _ in range(2)]
            try:
                work()
            finally:
                is_done.set()
            for each in pipelines:
                each.result()

        def deploy():
            for i in range(10):
                r.write("new.yaml", one_check(f"shop{i}"))
                done = r.node.quctl("config", "apply", "--replace", r.path, check=False)
                assert done.returncode == 5 and f'added    check "shop{i}"' in done.stdout and "pr-" not in done.stdout, done

        run_beside(deploy)
        assert sum(entry.get("owner") == "ci" for entry in r.shown("checks").values()) == 2

        shown = r.node.quctl("config", "show").stdout
        n_changes = itertools.count()
        run_beside(lambda: None)
        done = r.node.quctl("config", "apply", "-", input=shown.replace("interval: 1h0m0s", "interval: 2h"))
        assert done.stdout.startswith('changed  check "shop9": interval: 1h0m0s -> 2h0m0s\ncluster'), done


VAULT = "$ANSIBLE_VAULT;1.1;AES256\n" + ("3661" * 20 + "\n") * 4
WITH_SECRETS = """x-key: &key {file: secrets/key}
heartbeat_url: {file: secrets/heartbeat}
checks:
  - {name: web, type: http, target: 'http://127.0.0.1:1/', tags: [shop], secret_data: *key,
     proxy: {file: secrets/proxy}, description: {file: description}}
  - {name: job, type: beat, every: 1d, token: *key}
alerts:
  - {name: team, type: slack, tags: [shop], url: {file: secrets/slack}, body_template: {file: template}}
  - {name: pager, type: pagerduty, default: true, disabled: true, key: *key, severity: {file: severity}}
  - {name: mail, type: smtp, disabled: true, smtp_host: 127.0.0.1, smtp_from: a@b.test, smtp_to: [c@b.test],
     smtp_user: a, smtp_password: *key}
"""
SECRETS = {"key": "hunter" + "0" * 26, "heartbeat": "http://127.0.0.1:1/hunter", "slack": "http://127.0.0.1:1/hunter",
           "proxy": "http://a:hunter@127.0.0.1:1"}
PUBLIC = {"description": "The shop", "template": "{{.Check.Name}}", "severity": "error"}


def test_a_pull_request_is_validated_without_the_secrets():
    with repository() as r:
        r.path = r.path.parent / "pull-request"
        secrets = r.path / "secrets"
        for name, text in {"main.yaml": WITH_SECRETS, **PUBLIC}.items():
            r.write(name, text)

        def check(*options):
            return subprocess.run([QUCTL, "config", "check", *options, r.path], capture_output=True, text=True,
                                  env={**os.environ, "QUPTIME_SOCKET": "/nonexistent"})

        def only_apply_refuses(warning):
            for done in check(), check("--alerts"):
                assert done.returncode == 0 and done.stderr.count(f"{warning}, so this secret") == 7, done
            assert json.loads(done.stdout) == [{"name": "web", "alerts": ["team"]}, {"name": "job", "alerts": []}]
            return r.apply(1)

        assert "No such file" in only_apply_refuses("is missing")
        secrets.symlink_to("../private")
        only_apply_refuses("is missing")
        secrets.unlink()
        secrets.mkdir()
        only_apply_refuses("is missing")
        for name in SECRETS:
            r.write(f"secrets/{name}", VAULT)
        assert "is encrypted" in only_apply_refuses("is encrypted")

        (r.path / "team").mkdir()
        assert "team is empty" in check().stderr and check().returncode == 1
        (r.path / "team").rmdir()

        for name, text in SECRETS.items():
            r.write(f"secrets/{name}", text)
        assert "not validated" not in check().stderr
        r.change()

        # A body may have several lines, so nothing else would refuse this one.
        r.write("more.yaml", "checks: [{name: api, type: http, target: 'http://a.test/', secret_data: {file: body}}]")
        r.write("body", VAULT)
        assert check().returncode == 0 and "is encrypted" in r.apply(1)
        r.write("more.yaml", "checks: [{name: api, type: http, target: 'https://a.test/', ca: {file: ca.pem}}]")
        assert check().returncode == 1 and "ca.pem" in check().stderr and "ca.pem" in r.apply(1)
        (r.path / "more.yaml").unlink()

        for name, text in PUBLIC.items():
            (r.path / name).unlink()
            assert check().returncode == check("--alerts").returncode == 1 and "No such file" in r.apply(1), name
            r.write(name, VAULT)
            assert check().returncode == 1 and "is encrypted" in r.apply(1), name
            r.write(name, text)


def one_check(name, more=""):
    return f"checks: [{{name: {name}, type: tcp, target: '127.0.0.1:1', interval: 1h{more}}}]\n"


def test_additions_take_turns_and_say_what_they_did():
    with Cluster(3) as cluster, concurrent.futures.ThreadPoolExecutor(18) as pool:
        nodes = cluster.up().nodes

        def add(i, name):
            return nodes[i % 3].quctl("config", "apply", "--add", "-", input=one_check(name), check=False)

        for i, done in enumerate(pool.map(lambda i: add(i, f"host{i}"), range(36))):
            assert done.returncode == 0 and done.stdout.startswith(f'added    check "host{i}"\n'), done
        wait_for("all checks", lambda: sum(row["type"] == "tcp" for row in nodes[0].status()["checks"]) == 36)

        race = sorted(pool.map(lambda i: add(i, "same"), range(6)), key=lambda done: done.returncode)
        assert race[0].returncode == 0 and 'added    check "same"' in race[0].stdout, race
        assert all((done.returncode, done.stdout) == (1, "") and "in use" in done.stderr for done in race[1:]), race

        race = list(pool.map(lambda i: nodes[i % 3].quctl("config", "apply", "--replace", "-", input=one_check("only"),
                                                          check=False), range(6)))
        assert sorted(done.returncode for done in race) == [0, 0, 0, 0, 0, 5], race
        assert all((done.stdout == "no changes\n") == (done.returncode == 0) for done in race), race

        backup = cluster.base / "backup"
        nodes[0].quctl("backup", backup, check=False)
        nodes[0].quctl("check", "edit", "only", "--interval=2h")
        for node in nodes[1:]:
            node.stop()
        wait_for("the loss of the quorum", lambda: not nodes[0].status()["master"])
        editor = {**nodes[0].env(), "SYSTEMD_EDITOR": "sed -i s/2h0m0s/3h/", "TMPDIR": str(cluster.base)}
        for done in (add(0, "late"),
                     nodes[0].quctl("config", "apply", "--replace", "-", input=one_check("late"), check=False),
                     nodes[0].quctl("restore", "--yes", backup, check=False),
                     subprocess.run([QUCTL, "edit"], env=editor, input="", capture_output=True, text=True)):
            assert done.returncode == 4 and "check" not in done.stdout and "Removed" not in done.stderr, done


def test_a_check_that_is_added_during_the_question_is_asked_about():
    with repository() as r, contextlib.ExitStack() as stack:
        r.change()
        r.node.quctl("check", "add", "tcp", "first", "127.0.0.1:1")
        terminal, own = pty.openpty()
        stack.callback(os.close, terminal)
        client = stack.enter_context(subprocess.Popen(
            [QUCTL, "config", "apply", "--replace", r.path], env={**r.node.env(), "NO_COLOR": "1"},
            stdin=own, stdout=own, stderr=own, start_new_session=True))
        stack.callback(client.kill)
        os.close(own)

        def read_until(text):
            shown = ""
            while text not in shown:
                shown += os.read(terminal, 4096).decode()
            return shown

        shown = read_until("Remove 1 check?")
        assert 'remove   check "first"' in shown and "removed" not in shown, shown
        r.node.quctl("check", "add", "tcp", "second", "127.0.0.1:1")
        os.write(terminal, b"y\n")
        assert 'remove   check "second"' in read_until("Remove 2 checks?")
        os.write(terminal, b"n\n")
        assert client.wait(30) == 1 and {"first", "second"} <= set(r.shown("checks"))


if __name__ == "__main__":
    main(globals())
