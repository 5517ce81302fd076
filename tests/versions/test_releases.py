# SPDX-License-Identifier: LGPL-2.1-or-later
"""The two promises to users: the files of every release open whole, and what the last release offered still works.

record.py made the folders format0/ to format12/ with the programs of the releases."""

import contextlib
import hashlib
import json
import pathlib
import re
import shutil
import sqlite3
import subprocess
import sys
import tempfile

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
sys.path.insert(0, str(HERE.parent / "integration"))
from harness import BUILD, Cluster, SmtpReceiver, TcpTarget, Webhook, free_port, main, wait_for  # noqa: E402
from messages import records_in  # noqa: E402
from offers import MANAGER, busctl, offers  # noqa: E402
from pipes import differences, transcript  # noqa: E402
from test_beat_tls import serving  # noqa: E402
from test_http import get, served  # noqa: E402
from tour import output, stored_level, younger_offers  # noqa: E402

FORMATS = [HERE / f"format{n}" for n in range(13)]
FORMAT0, FORMAT1, FORMAT2, FORMAT3, FORMAT4, FORMAT5, FORMAT6, FORMAT7, FORMAT8, FORMAT9 = FORMATS[:10]
FORMAT10, FORMAT11, FORMAT12 = FORMATS[10:]
LAST_RELEASE = FORMATS[-1]
DECODER = BUILD / "tests" / "versions" / "formats"

# What users entered for FORMER_VALUES of tour.py. In format11/, each of these values is stored under another name.
FORMER_VALUES = {
    "star": {"json_comparisons": ["a[*].b >= 1"]},
    "records": {"target": "*.example.test", "dns_record": "HTTPS", "resolvers": ["localhost"]},
    "answers": {"dns_answers": ["bücher.test"]},
    "books": {"target": "bücher.test:443"},
    "monthly": {"schedule": "0 3 1 * 1 UTC"},
    "rotation": {"schedule": "0 4 1 * 1 UTC"},
    "phone": {"after": "1s", "time_zone": "Europe/Berlin"},
}
# A node that did not know those names has edited these checks. It kept the earlier values, HTTPS and a cron line.
EDITED_VALUES = {"stale": {"dns_record": "MX"}, "stale-cron": {"schedule": "*-01-01 05:00 UTC"}}
# Only releases before the last needed these members. A path begins with the method, or with the kind of record.
NEEDLESS_MEMBERS = r"\.(wording|corrected)$|^meta.beat_key$"


def lines(path):
    return {line for line in path.read_text().splitlines() if line and not line.startswith("#")}


def is_accepted(node, line):
    """Help leaves out the other names of an option."""
    if not line.startswith("option quctl "):
        return False
    *command, option = line.split()[2:]
    if command == ["alert", "edit"]:  # the options depend on the type
        command.append("chat" if "webhook" in option else "mail")
    return "Unknown option" not in node.quctl(*command, option, check=False).stderr


def test_what_the_last_release_offered():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        today = offers(node, BUILD / "src", ROOT, SmtpReceiver().start().port) | younger_offers(BUILD / "src")
        assert not is_accepted(node, "option quctl alert edit --nothing")
        broken = sorted(line for line in lines(LAST_RELEASE / "offers.txt") - today if not is_accepted(node, line))
    assert not broken, "see docs/development/compatibility.md:\n" + "\n".join(broken)


def load(dump, path):
    with contextlib.closing(sqlite3.connect(path)) as db:
        db.executescript(dump.read_text())


def install(release, node):
    shutil.copytree(release, node.dir, dirs_exist_ok=True,
                    ignore=shutil.ignore_patterns("*.txt", "*.sql", "quptime-beat"))
    for path in node.dir.rglob("*"):
        path.chmod(0o700 if path.is_dir() else 0o600)
    (node.dir / "state").mkdir(exist_ok=True)
    for dump in *release.glob("register.sql"), *release.glob("history.sql"):
        load(dump, node.dir / "state" / f"{dump.stem}.db")


def sent(smtp, name):
    return [mail.subject for mail in list(smtp.mails) if name in mail.subject]


def port_of(release, name):
    stored = (release / "cluster.yaml").read_text().partition(f"name: {name}\n")[2]
    return int(re.search(r"(?:127.0.0.1:|smtp_port: )(\d+)", stored)[1])


def opens_whole(release, paused, status=204, more_states=None, more_pending=None, more_secrets=()):
    smtp, hook = SmtpReceiver(port=port_of(release, "mail")).start(), Webhook(port=port_of(release, "chat")).start()
    for name in "steady", "flapped":
        TcpTarget(port=port_of(release, name)).start()
    # The alert "late" has failed since the recording. ALERT FAILING would mix with the stored notifications.
    with Cluster(1, timing="alert-failing=876000h") as cluster:
        node = cluster.nodes[0]
        install(release, node)
        path = node.dir / "cluster.yaml"
        path.write_text(path.read_text().replace("name: vault", "name: edited"))  # while the daemon was stopped
        node.start(QUPTIME_BIND_PORT=str(node.port))
        wait_for("the edit", lambda: "name: edited" in node.quctl("config", "show").stdout)
        assert node.status()["node_id"] in (release / "node.yaml").read_text()
        states = {"told": "down", "untold": "down", "steady": "up", "flapped": "up", "paused": "disabled"}
        probed = [check for check in output(node, "check", "list") if check["type"] != "beat"]  # a beat gets late
        assert {check["name"]: check["state"] for check in probed} == states | (more_states or {})
        assert output(node, "why", "paused")["state"] == paused
        wait_for("the secrets", lambda: "name: edited" in path.read_text() and all(
            secret in path.read_text() for secret in ("hunter2", "token-of-the-webhook", "credential: hook",
                                                      "user:secret@", f"expect_status: {status}", *more_secrets)))
        pending = {alert["name"]: alert["pending"] for alert in output(node, "alert", "list")}
        assert pending == {"mail": 0, "late": 5, "login": 0, "chat": 0, "edited": 0} | (more_pending or {}), pending

        node.stop()
        node.start(QUPTIME_BIND_PORT=str(node.port))
        wait_for("a master", lambda: node.status()["master"])
        node.quctl("alert", "edit", "late", "--port", smtp.port, "--subject", "new {{.Verb}} {{.Check.Name}}")
        wait_for("the pending notifications", lambda: len(sent(smtp, "late")) == 5)
        assert sent(smtp, "untold") == ["late DOWN untold"]
        assert sent(smtp, "removed") == ["late DOWN removed", "late UNWATCHED removed"]
        assert sent(smtp, "flapped") == ["late DOWN flapped", "late RECOVERED flapped"]
        assert b"secret" not in b"".join(mail.raw for mail in smtp.mails)

        # The outage whose DOWN was delivered ends with RECOVERED, and without another DOWN.
        TcpTarget(port=port_of(release, "told")).start()
        wait_for("RECOVERED", lambda: sent(smtp, " told") and hook.requests)
        assert len(sent(smtp, " told")) == 1 and "RECOVERED" in sent(smtp, " told")[0], sent(smtp, "")
        assert [request[2]["content"] for request in hook.requests] == ["chat RECOVERED told"]

        # A new alert gets the open outages, but not that of a disabled check.
        node.quctl("alert", "add", "smtp", "all", "--host", "127.0.0.1", "--port", smtp.port, "--starttls=false",
                   "--from", "q@example.org", "--to", "all@example.org", "--default")
        wait_for("its DOWN", lambda: smtp.mails[-1].recipients == ["all@example.org"])
        assert not [mail.subject for mail in smtp.mails if re.search(rb"paused|steady", mail.raw)]


def test_the_files_of_format_0():
    opens_whole(FORMAT0, paused="down")


def test_the_old_mark_reveals_a_restored_database():
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        install(FORMAT0, node)
        mark = node.dir / "register.mark"
        text = re.sub(r"generation: (\d+)", lambda found: f"generation: {int(found[1]) + 1}",
                      mark.read_text().partition("checksum:")[0])
        mark.write_text(f"{text}checksum: {hashlib.sha256(text.encode()).hexdigest()}\n")
        for _ in "before the conversion", "after it":
            node.start(wait=False, QUPTIME_DIR="", CONFIGURATION_DIRECTORY=str(node.dir),
                       STATE_DIRECTORY=str(node.dir / "state"), RUNTIME_DIRECTORY=str(node.dir))
            wait_for("the refusal", lambda: node.process.poll() is not None)
        assert node.text().count(f"but {mark} records") == 2


def test_the_old_layout_is_converted():
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        install(FORMAT4, node)
        node.start(QUPTIME_BIND_PORT=str(node.port))
        wait_for("a master", lambda: node.status()["master"])
        node.stop()
        with contextlib.closing(sqlite3.connect(node.dir / "state" / "register.db")) as db:
            schema, = db.execute("SELECT sql FROM sqlite_schema WHERE name = 'accepted'").fetchone()
        assert "WITHOUT ROWID" in (FORMAT4 / "register.sql").read_text() and "WITHOUT ROWID" not in schema


def test_the_files_of_format_1():
    opens_whole(FORMAT1, paused="unknown")


def test_the_files_of_format_2():
    opens_whole(FORMAT2, paused="unknown", status=202)


def test_the_files_of_format_3():
    opens_whole(FORMAT3, paused="unknown", status=202, more_states={"shop": "down", "typo": "disabled"},
                more_pending={"office": 0})


def test_the_files_of_format_4():
    opens_whole(FORMAT4, paused="unknown", status=202, more_states={"shop": "down", "typo": "disabled"},
                more_pending={"office": 0})


def test_the_files_of_format_5():
    opens_whole(FORMAT5, paused="unknown", status=202, more_states={"shop": "down", "typo": "disabled"},
                more_pending={"office": 0})


def test_the_files_of_format_6():
    opens_whole(FORMAT6, paused="unknown", status=202, more_states={"shop": "down", "typo": "disabled"},
                more_pending={"office": 0})


def test_the_files_of_format_7():
    opens_whole(FORMAT7, paused="unknown", status=202, more_states={"shop": "down", "typo": "disabled"},
                more_pending={"office": 0})


def test_the_files_of_format_8():
    opens_whole(FORMAT8, paused="unknown", status=202, more_states={"shop": "down", "typo": "disabled"},
                more_pending={"office": 0})


def test_the_files_of_format_9():
    opens_whole(FORMAT9, paused="unknown", status=202, more_states={"shop": "down", "typo": "disabled"},
                more_pending={"office": 0})


def test_the_files_of_format_10():
    databases = dict.fromkeys(("orders", "wiki", "queue", "broker", "events"), "disabled")
    opens_whole(FORMAT10, paused="unknown", status=202, more_states={"shop": "down", "typo": "disabled"} | databases,
                more_pending={"office": 0}, more_secrets=("of-postgres", "of-redis", "credential: wiki"))


def test_the_files_of_format_11():
    disabled = "orders", "wiki", "queue", "broker", "events", "typo", "star", "records", "answers", "books", "stale"
    opens_whole(FORMAT11, paused="unknown", status=202,
                more_states={"shop": "down", "paged": "down"} | dict.fromkeys(disabled, "disabled"),
                more_pending={"office": 0, "manager": 0, "phone": 1},
                more_secrets=("of-postgres", "of-redis", "credential: wiki"))


def test_the_files_of_format_12():
    disabled = "orders", "wiki", "queue", "broker", "events", "typo", "star", "records", "answers", "books"
    disabled += "rpc", "portal"
    opens_whole(FORMAT12, paused="unknown", status=202,
                more_states={"shop": "down", "paged": "down"} | dict.fromkeys(disabled, "disabled"),
                more_pending={"office": 0, "manager": 0, "phone": 1, "pager": 0},
                more_secrets=("of-postgres", "of-redis", "credential: wiki", "of-portal"))


def test_the_token_of_format_12():
    """It still sees its own check, and no other."""
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        install(FORMAT12, node)
        node.start(QUPTIME_BIND_PORT=str(node.port))
        wait_for("a master", lambda: node.status()["master"])
        token, never = (FORMAT12 / "token.txt").read_text().strip(), 2**62
        done = busctl(node, "call", *MANAGER, "CallWithToken", "sssstt", token, "ReadStatus", "", "{}", never, 0)
        reply, = json.loads(done.stdout)["data"]
        assert [check["name"] for check in json.loads(reply["body"]["data"])["checks"]] == ["rpc"], reply


def test_the_cluster_of_format_12_at_level_11():
    """Its third node has died with 1.8.0. The others rise to 12 at once, and further only without that node."""
    release = FORMAT12 / "behind"
    smtp = SmtpReceiver(port=port_of(release / "first", "mail")).start()
    with Cluster(2, timing="node-silent=1h") as cluster:
        for node, name in zip(cluster.nodes, ("first", "second")):
            assert "VALUES('level'" not in (release / name / "register.sql").read_text()
            install(release / name, node)
            node.node_id = node.start().status()["node_id"]
        master = cluster.settled()
        for node in cluster.nodes:
            wait_for("level 12", lambda: stored_level(node) == 12, every=0.5)
            answers_as_recorded(release, node)
        for name, text in ("server", "/var is over"), ("dump", "No space left"):
            assert text in master.quctl("--json=short", "why", name).stdout
        TcpTarget(port=port_of(release / "first", "told")).start()
        wait_for("RECOVERED", lambda: sent(smtp, "told"))
        assert sent(smtp, "told") == ["RECOVERED told"] and stored_level(master) == 12
        with served(master, public=True) as root:  # the delay of a timer must wait for the next level
            url = master.quctl("check", "urls", "dump").stdout.split()[-1]
            assert get(f"{root}{url[url.index('/beat/'):]}/0", headers={"Start-Delay": "60"})[0] == 200
        assert json.loads(master.quctl("--json=short", "check", "list", "dump").stdout)[0]["start_delay"] == "0s"

        dead, = {peer["node_id"] for peer in master.status()["peers"]} - {node.node_id for node in cluster.nodes}
        master.quctl("node", "remove", dead, "--yes")
        wait_for("a higher level", lambda: stored_level(master) > 12, every=0.5)


def test_the_script_of_format_11_gets_its_down_in_time():
    """It does not say that it knows several nodes. So neither its next beat nor its DOWN may wait for one node."""
    with Cluster(3) as cluster, contextlib.ExitStack() as servers:
        master, urls = cluster.up().nodes[0], cluster.base / "job.url"
        job = output(master, "check", "add", "beat", "job", "--every", "1d", "--new-token")
        ports = [free_port() for _ in cluster.nodes]
        first, second, _ = (servers.enter_context(serving(node, "127.0.0.1", port))
                            for node, port in zip(cluster.nodes, ports))
        path = job["url"].split("/", 3)[3]
        urls.write_text(f"# pin {job['pin']}\n" + "".join(f"http://127.0.0.1:{port}/{path}\n" for port in ports))
        urls.chmod(0o600)

        first.terminate()
        first.wait()
        subprocess.run(["sh", FORMAT11 / "quptime-beat", "run", "--url-file", urls, "--", "true"], check=True,
                       env={"PATH": "/usr/bin:/bin", "XDG_STATE_HOME": str(cluster.base)})
        cluster.all_see("job", "up")

        second.terminate()
        second.wait()
        master.quctl("check", "edit", "job", "--every", "10s", "--grace", "5s")
        cluster.all_see("job", "down")


def assert_values(node, expected):
    configuration = output(node, "config", "show")
    objects = {each["name"]: each for kind in ("checks", "alerts", "maintenance") for each in configuration[kind]}
    found = {name: {field: objects[name].get(field) for field in fields} for name, fields in expected.items()}
    assert found == expected, found
    assert not re.search("_wide|schedule_cron|newer_fields", node.quctl("config", "show").stdout)


def test_the_former_values_in_the_files():
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        install(FORMAT11, node)
        (node.dir / "cluster.yaml").unlink()  # so the values can only come from the database
        node.start(QUPTIME_BIND_PORT=str(node.port))
        wait_for("a master", lambda: node.status()["master"])
        assert_values(node, FORMER_VALUES | EDITED_VALUES)


def test_the_former_values_in_the_backups():
    for name in "backup.txt", "backup-with-unknown-fields.txt":
        with Cluster(1) as cluster:
            node = cluster.up().nodes[0]
            node.quctl("restore", "--yes", FORMAT11 / name)
            assert_values(node, FORMER_VALUES | EDITED_VALUES)


def test_the_stored_presets_are_corrected():
    """Alerts of format 11 store the first text of their preset, in which Alertmanager has no label "incident",
    and ntfy has no "click"."""
    manager, phone = (Webhook(port=port_of(FORMAT11, name)).start() for name in ("manager", "phone"))
    with Cluster(1, timing="alert-failing=876000h") as cluster:
        node = cluster.nodes[0]
        install(FORMAT11, node)
        node.start(QUPTIME_BIND_PORT=str(node.port))
        wait_for("a master", lambda: node.status()["master"])
        TcpTarget(port=port_of(FORMAT11, "paged")).start()
        wait_for("the end of the incident", lambda: manager.requests)
        ended, = manager.requests[0][2]["alerts"]
        assert (ended["status"], ended["labels"]) == ("resolved", json.loads((FORMAT11 / "labels.txt").read_text()))

        wait_for("the pending DOWN, and RECOVERED", lambda: len(phone.requests) == 2)
        down, recovered = (request[2] for request in phone.requests)
        assert "DOWN" in down["title"] and "RECOVERED" in recovered["title"], phone.requests
        assert recovered["click"].startswith("https://example.org/private/"), recovered
        assert "another version of the preset" not in node.quctl("doctor", check=False).stdout


def server_and_job_open(release):
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        install(release, node)
        node.start(QUPTIME_BIND_PORT=str(node.port))
        wait_for("a master", lambda: node.status()["master"])
        for name, text in ("server", "logrotate.service"), ("server", "/var is over"), ("dump", "No space left"):
            assert text in node.quctl("--json=short", "why", name).stdout
            assert text in node.quctl("--json=short", "history", name, "--since", "2026-12-31").stdout


def test_the_server_and_the_job_of_format_6():
    server_and_job_open(FORMAT6)


def test_the_server_and_the_job_of_format_7():
    server_and_job_open(FORMAT7)


def test_the_server_and_the_job_of_format_8():
    server_and_job_open(FORMAT8)


def test_the_server_and_the_job_of_format_9():
    server_and_job_open(FORMAT9)


def test_the_server_and_the_job_of_format_10():
    server_and_job_open(FORMAT10)


def test_the_server_and_the_job_of_format_11():
    server_and_job_open(FORMAT11)


def test_the_server_and_the_job_of_format_12():
    server_and_job_open(FORMAT12)


def decoded_records(release):
    with tempfile.TemporaryDirectory() as place:
        load(release / "register.sql", f"{place}/register.db")
        return list(map(json.loads, subprocess.check_output([DECODER, f"{place}/register.db"]).splitlines()))


def test_facts_that_only_a_sentence_has():
    failed = [recipient for record in decoded_records(FORMAT3) for recipient in record.get("recipients", [])
              if "refused" in recipient.get("answer", "")]
    assert {recipient.get("reason", {}).get("kind") for recipient in failed} == {"connection-refused"}, failed


def test_a_beat_without_marks():
    beats = [record for record in decoded_records(FORMAT3) if "check_id" in record and "number" in record]
    assert [(beat["number"], beat.get("details_number")) for beat in beats] == [(1, 1)], beats


def test_the_findings_in_a_sentence_of_the_history():
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        install(FORMAT6, node)
        node.start(QUPTIME_BIND_PORT=str(node.port))
        wait_for("a master", lambda: node.status()["master"])
        causes = [row["causes"] for row in output(node, "history", "server", "--since", "2026-12-31") if row["check"]]
        assert ["/var is over 90 % full", "logrotate.service: exit status 2"] in causes, causes


def answers_as_recorded(release, node):
    for query, answer in map(json.loads, (release / "answers.txt").read_text().splitlines()):
        rows = output(node, *query)
        assert len(rows) == len(answer) > 0 and all(new.items() >= old.items() for new, old in zip(rows, answer)), rows


def history_and_export_open(release):
    for has_file in True, False:
        with Cluster(1) as cluster:
            node = cluster.nodes[0]
            install(release, node)
            if not has_file:
                (node.dir / "state" / "history.db").unlink()
            node.start(QUPTIME_BIND_PORT=str(node.port))
            wait_for("a master", lambda: node.status()["master"])
            if not has_file:
                node.quctl("history", "import", release / "export.txt")
            answers_as_recorded(release, node)
            assert "damaged" not in node.text()
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("config", "apply", "--adopt", release / "cluster.yaml")
        node.quctl("history", "import", release / "export.txt")
        answers_as_recorded(release, node)


def test_the_history_and_the_export_of_format_2():
    history_and_export_open(FORMAT2)


def test_the_history_and_the_export_of_format_3():
    history_and_export_open(FORMAT3)


def test_the_history_and_the_export_of_format_4():
    history_and_export_open(FORMAT4)


def test_the_history_and_the_export_of_format_5():
    history_and_export_open(FORMAT5)


def test_the_history_and_the_export_of_format_6():
    history_and_export_open(FORMAT6)


def test_the_history_and_the_export_of_format_7():
    history_and_export_open(FORMAT7)


def test_the_history_and_the_export_of_format_8():
    history_and_export_open(FORMAT8)


def test_the_history_and_the_export_of_format_9():
    history_and_export_open(FORMAT9)


def test_the_history_and_the_export_of_format_10():
    history_and_export_open(FORMAT10)


def test_the_history_and_the_export_of_format_11():
    history_and_export_open(FORMAT11)


def test_the_history_and_the_export_of_format_12():
    history_and_export_open(FORMAT12)


def backup_restores(release):
    def configuration(folder):
        """With its secrets, but without the lines that belong to one cluster."""
        text = (folder / "cluster.yaml").read_text()
        text = text.replace("    smtp_starttls: false\n", "")  # the releases omit this value
        return re.sub(r"^((#|version:|updated_|    origin:).*\n|peers:\n( .*\n)*)", "", text, flags=re.M)

    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("restore", "--yes", release / "backup.txt")
        wait_for("the file", lambda: "name: shop" in configuration(node.dir))
        assert configuration(node.dir) == configuration(release), configuration(node.dir)
        answers_as_recorded(release, node)


def test_the_backup_of_format_3():
    backup_restores(FORMAT3)


def test_the_backup_of_format_4():
    backup_restores(FORMAT4)


def test_the_backup_of_format_5():
    backup_restores(FORMAT5)


def test_the_backup_of_format_6():
    backup_restores(FORMAT6)


def test_the_backup_of_format_7():
    backup_restores(FORMAT7)


def test_the_backup_of_format_8():
    backup_restores(FORMAT8)


def test_the_backup_of_format_9():
    backup_restores(FORMAT9)


def test_the_backup_of_format_10():
    backup_restores(FORMAT10)


def test_the_backup_of_format_11():
    backup_restores(FORMAT11)


def test_the_backup_of_format_12():
    backup_restores(FORMAT12)


def meaning(path, value):
    """The JSON without NEEDLESS_MEMBERS, and with each value in the place where its user entered it."""
    if isinstance(value, list):
        return [meaning(path, inner) for inner in value]
    if isinstance(value, str) and (title := re.search(r"^(title: .*)\n(.*\n)*fields:", value, flags=re.M)):
        return title[1]  # a preset, whose text may have been corrected
    if not isinstance(value, dict):
        return value

    members = {name: meaning(f"{path}.{name}", inner) for name, inner in value.items()
               if not re.search(NEEDLESS_MEMBERS, f"{path}.{name}")}
    for name in list(members):
        if field := re.fullmatch(r"(\w+)_wide|(schedule)_cron", name):
            entered = members.pop(name)
            if members.get("name") not in EDITED_VALUES:
                members[field[1] or field[2]] = entered
    return members


def decodes_without_loss(objects):
    """Each object is the name of a method or record, "params" or "result", and JSON."""
    again = subprocess.run([DECODER, "-"], check=True, text=True,
                           input="".join(" ".join(parts) + "\n" for parts in objects), stdout=subprocess.PIPE).stdout
    assert objects
    for (name, _, old), new in zip(objects, again.splitlines(), strict=True):
        assert meaning(name, json.loads(new)) == meaning(name, json.loads(old)), f"{name}: {old} became {new}"


def test_the_records_from_format_3_on():
    """A daemon would not show those that have expired, such as the acknowledgement."""
    for release in *FORMATS[3:], FORMAT12 / "behind" / "first":
        with contextlib.closing(sqlite3.connect(":memory:")) as db:
            db.executescript((release / "register.sql").read_text())
            decodes_without_loss(db.execute("SELECT kind, 'params', CAST(body AS TEXT) FROM accepted").fetchall())


def test_each_stored_preset_becomes_that_of_today():
    """If this fails after the change of a preset, add the hash of its former text to src/former/presets.c."""
    for dump in HERE.glob("**/every-preset.sql"):
        with tempfile.TemporaryDirectory() as place:
            load(dump, f"{place}/register.db")
            records = map(json.loads, subprocess.check_output([DECODER, f"{place}/register.db"]).splitlines())
        texts = {record["type"]: record["preset"] for record in records if "preset" in record}
        assert len(texts) >= 30, list(texts)
        for name, text in texts.items():
            assert text == (ROOT / "src" / "presets" / f"{name}.yaml").read_text(), name


def recorded_messages():
    for line in sorted(lines(LAST_RELEASE / "messages.txt")):
        method, text = line.split(" ", 1)
        yield method, text, json.loads(text)


def test_the_messages_of_the_last_release():
    objects = []
    for method, text, message in recorded_messages():
        objects.append(("envelope", "params", text))
        objects += [(method, part, json.dumps(message[part])) for part in ("params", "result") if part in message]
        objects += [(kind, "params", body) for kind, body in records_in(message)]
    decodes_without_loss(objects)


def test_the_pipes_of_the_last_release():
    today = transcript(BUILD / "src")
    broken = list(differences((LAST_RELEASE / "pipes.txt").read_text(), today))
    assert not broken, "see docs/development/compatibility.md:\n" + "\n".join(broken)
    assert "\x1b" not in today


def test_what_may_differ_in_a_pipe():
    def is_noticed(old, new):
        edited, count = re.subn(old, new, recorded, flags=re.M)
        assert count > 0, old
        return any(differences(recorded, edited))

    recorded = (LAST_RELEASE / "pipes.txt").read_text()
    assert not is_noticed("connection refused", "refused")
    assert not is_noticed("^exit ", "Run quctl doctor.\nexit ")
    assert not is_noticed("^hint .*\n", "")
    assert is_noticed("ALERTS  DETAIL", "DETAIL  ALERTS")
    assert is_noticed("DETAIL$", "DETAIL  MORE")
    assert is_noticed("^config ver", "version   ")
    assert is_noticed("^(term .*\n)(master .*\n)", r"\2\1")
    assert is_noticed("^(cache .*\n)(db .*\n)", r"\2\1")
    assert is_noticed("^([0-9a-f]{8})[0-9a-f-]{28}", r"\1" + 28 * " ")
    assert is_noticed(" id=", " ")
    assert is_noticed(",up,down,", ",down,up,")
    assert is_noticed("^exit 6", "exit 0")


if __name__ == "__main__":
    main(globals())
