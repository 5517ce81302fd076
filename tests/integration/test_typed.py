# SPDX-License-Identifier: LGPL-2.1-or-later
"""A near miss is understood or named."""
import datetime
import shlex
import subprocess
import zoneinfo

import harness
from harness import Cluster
from one_host import commands, findings, rows, shell

URL = "http://127.0.0.1:1/"


def test_values() -> None:
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "http", "web", URL)
        node.quctl("alert", "add", "webhook", "on call", "--url", URL)
        assert shell(node, commands(findings(node, "unused alert")[0]["remedy"])[0]).returncode == 0
        node.quctl("alert", "add", "webhook", "pager", "--url", URL, "--tags", "prod-eu,v1.10")
        for command, stored in (
                ("check edit web --expect '2xx 301' --method post", "200-299,301"),
                ("check edit web --expect 200–204", "200-204"),
                ("check add beat job --schedule '0 2 * * * america/new_york'", "* America/New_York"),
                ("alert edit pager --hours 'Sun..Thu 08:00 europe/berlin' --hours-for 1h",
                 "Sun,Mon..Thu 08:00 Europe/Berlin"),
                ("maintenance add w web --schedule 'fri-mon\xa002:00 us/eastern'", "Fri..Sun,Mon 02:00 US/Eastern"),
                ("page add shop --tags shop --time-zone EUROPE/ISLE_OF_MAN", "Europe/Isle_of_Man")):
            node.quctl(*shlex.split(command))
            assert stored in node.quctl("config", "show").stdout, command
        for typed, n, warning in (("1h 4h 24h", 3, "a list"), ("30m 2h", 2, "a list"), ("1h 30m", 1, ""),
                                  ("2 hours", 1, ""), ("4h 1h", 1, "added up"), ("30s 1m", 1, "added up")):
            said = node.quctl("alert", "edit", "pager", "--remind", typed).stderr
            assert warning in said and bool(said) == bool(warning), (typed, said)
            assert len(rows(node, "config", "show")["alerts"][1]["remind"]) == n, typed

        for option, typed, warning in (
                ("--tags", "v11.0", ""), ("--tags", "Prod_EU", "by the tag prod-eu"), ("--tags", "a;b", "single tag"),
                ("--tags", "db/prod-eu", "by the tag prod-eu"), ("--tags", "Shop", "by the tag shop"),
                ("--json", "ok != False", "JSON's false"), ("--json", "error != None", "JSON's null"),
                ("--json", 'ok != "False"', ""), ("--json", "state != “bad”", "U+201C"),
                ("--body-match", "a\xa0b", "U+00A0")):
            node.quctl("check", "edit", "web", option, "")  # a replaced condition would cause a warning of its own
            said = node.quctl("check", "edit", "web", option, typed).stderr
            assert warning in said and bool(said) == bool(warning), (typed, said)
        node.quctl("check", "edit", "web", "--tags", "store")
        said = node.quctl("page", "add", "typo", "--checks", "web", "--tags", "Store").stderr
        assert "Store" in said and "store" in said, said
        assert not node.quctl("page", "add", "right", "--tags", "store").stderr
        assert "invisible character in url" in node.quctl("alert", "edit", "pager", "--url", URL + "\u200b").stderr
        assert "--replace" in node.quctl("config", "apply", "-", input="checks: []\n", check=False).stderr


def test_zones_with_two_meanings() -> None:
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "http", "web", URL)
        commands_with_zone = ["maintenance start --all --at '2100-06-10 22:00 {}'",
                              "history --since '2020-06-10 22:00 {}'",
                              "maintenance add w web --schedule 'Sun 04:00 {}'", "report --time-zone {}"]
        if "EST" in zoneinfo.available_timezones():  # otherwise the daemon calls the zone unknown
            commands_with_zone += ["check add beat job --schedule '0 2 * * * {}'", "page add p --tags a --time-zone {}",
                                   "maintenance edit w --schedule 'Sat 04:00 {}'",
                                   f"alert add webhook a --url {URL} --time-zone {{}}"]
        for command in commands_with_zone:
            for name, meanings in ("EST", ("America/New_York", "Etc/GMT+5")), ("mst", ("America/Denver", "Etc/GMT+7")):
                done = shell(node, f"TZ=UTC quctl {command.format(name)}")
                assert done.returncode != 0 and all(meaning in done.stderr for meaning in meanings), done
            node.quctl(*shlex.split(command.format("Etc/GMT+5")))
        # quctl prints this abbreviation there, and users paste it.
        assert shell(node, "TZ=America/New_York quctl history --since '2020-01-10 22:00 EST'").returncode == 0


def test_times() -> None:
    with Cluster(1) as cluster:
        node, tokyo = cluster.up().nodes[0], zoneinfo.ZoneInfo("Asia/Tokyo")
        for typed, hour, most_hours in (("22:00", 22, 24), ("tomorrow 08:00", 8, 32), ("Sat 08:00 utc", 17, 168),
                                        ("tomorrow 08:00 asia/dubai", 13, 32), ("+2h", None, 2)):
            done = shell(node, f"TZ=Asia/Tokyo quctl maintenance start --all --name w --at '{typed}'")
            assert " JST" in done.stdout, done
            start = datetime.datetime.fromisoformat(rows(node, "maintenance", "list")[0]["start"]).astimezone(tokyo)
            assert hour in (start.hour, None), (typed, start)
            assert -1 < (start - datetime.datetime.now(tokyo)) / datetime.timedelta(hours=1) <= most_hours
            node.quctl("maintenance", "remove", "w")


def test_importer_names_secrets() -> None:
    with Cluster(0) as cluster:
        def convert(kind: str, text: str) -> subprocess.CompletedProcess[str]:
            (cluster.base / kind).write_text(text)
            return subprocess.run([harness.BUILD / "src/quptime-import", kind, cluster.base / kind],
                                  capture_output=True, text=True, check=True)

        for heading in "Password", "API_Key", "Token", "Login name":
            done = convert("csv", f"URL,{heading}\nhttps://example.com/,plum-4417\n")
            assert "plum" not in done.stdout + done.stderr and heading in done.stderr, done
        said = convert("gatus", "endpoints:\n- {name: a, url: 'https://example.com/', ui: {hide-url: true}, client: "
                       "{dns-resolver: 'tcp://192.0.2.1:53'}, conditions: ['[STATUS] == 200']}\n").stderr
        assert "hide-url" in said and "UDP" in said, said


harness.main(globals())
