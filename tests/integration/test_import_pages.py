# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-import --with-pages, with a real daemon: a page shows what Kuma's page showed, and nothing else."""

import json
import os
import pathlib
import re
import subprocess
import urllib.request

import harness
import kuma_site
from harness import Cluster, main, wait_for
from importing import folder, run
from kuma_site import MONITORS, URL, groups_in, insert
from test_http import get, served
from test_import_add import entries, importer

import yaml

GUIDE = pathlib.Path(__file__).resolve().parents[2] / "docs/migrating.md"
FEW = {key: MONITORS[key] for key in ("eu", "us", "job", "port", "postgres")}
MAIN = {"slug": "main", "title": "Main", "groups": [("All", list(FEW))]}


def add(node, path, *options, status=0):
    output = importer(node, "uptime-kuma", path, "--add", *options, status=status)
    assert "hunter" not in re.sub(r"/beat/\S+", "", output), output
    return output


def targets(node, page):
    """What each service of the page really watches."""
    checks = entries(node, "checks")
    return [checks[name].get("target") for group in entries(node, "pages")[page]["groups"] for name in group["checks"]]


def converted(monitors, pages, more=""):
    with folder({}) as place:
        done = run("uptime-kuma", kuma_site.write(place, monitors, pages, more), "--with-pages")
    assert done.returncode == 0, done.stderr
    return {page["name"]: page for page in yaml.safe_load(done.stdout).get("pages", [])}, done.stderr


def test_a_whole_installation_arrives() -> None:
    with Cluster(1) as cluster, folder({}) as place, served(node := cluster.up().nodes[0], public=True) as root:
        path = kuma_site.write_all(place)
        preview = add(node, path, "--with-pages", "--dry-run")
        for text in ('"customers" is public at once, at /customers/. It shows 126 services', "and 2 status pages",
                     'loses "Backend", and stays green', 'loses "ERP", and stays green', "without its footer",
                     "Markdown", "not served at status.test", 'loses "Sensors", and stays green',
                     'shows "Orders" as operational if only', "keeps it hidden from search engines"):
            assert text in preview, (text, preview)
        assert not entries(node, "pages")

        assert "Imported 498 checks and 2 status pages." in add(node, path, "--with-pages")
        kuma_site.assert_same_pages(lambda path: get(root + path)[1], kuma_site.seen_in_kuma())
        assert targets(node, "customers")[:2] == [f"{URL}/us", f"{URL}/eu"]
        assert get(f"{root}/", headers={"Host": "status.test"})[0] == 404
        checks = entries(node, "checks")
        assert {name: checks[name]["type"] for name in kuma_site.DATABASES} == kuma_site.DATABASES


def test_pages_follow_in_a_second_import() -> None:
    with Cluster(1) as cluster, folder({}) as place, served(node := cluster.up().nodes[0], public=True) as root:
        path = kuma_site.write(place, FEW, [MAIN, {**MAIN, "slug": "taken"}])
        node.quctl("check", "add", "http", "own", URL)
        node.quctl("page", "add", "taken", "--checks", "own", "--url", "https://status.test/")
        before = entries(node, "pages")
        assert 'To import the status page "main" too, add --with-pages' in add(node, path)
        assert "add --with-pages" in add(node, path, status=1) and entries(node, "pages") == before

        node.quctl("check", "enable", "--tags", "import:1")
        checks = entries(node, "checks")
        output = add(node, path, "--with-pages")
        assert "Imported 1 status page." in output and "bring their history" in output, output
        assert '"taken": SKIPPED: a status page of this name exists' in output and "loses" not in output, output
        assert entries(node, "checks") == checks and entries(node, "pages")["taken"] == before["taken"]
        assert groups_in(get(f"{root}/main/")[1]) == [("All", ["Website", "Website", "Backup", "Replica", "Orders"])]
        assert "--with-pages" not in add(node, path, status=1)


def test_each_kind_of_check_is_found_again() -> None:
    """The daemon rewrites some values, and hides others."""
    kinds = [{"url": "http://u:hunter@127.0.0.1:1/a b?c=%41", "method": "post"}, {"url": "HTTPS://Bücher.test"},
             {"type": "keyword", "url": URL, "keyword": "true"}, {"type": "keyword", "url": URL, "keyword": '"a":1'},
             {"type": "json-query", "url": URL, "json_path": "a.b", "expected_value": "x y"},
             {"type": "dns", "hostname": "a.test", "conditions": '[{"operator": "contains", "value": "1"}]'},
             {"type": "ping", "hostname": "::1", "upside_down": 1}, {"type": "smtp", "hostname": "a.test"},
             {"type": "push", "interval": 86400, "maxretries": 1}, {"type": "websocket-upgrade", "url": "ws://a.test"}]
    monitors = MONITORS | {n: {"name": f"e{n}", **kind} for n, kind in enumerate(kinds)}
    shown = [key for key in monitors if key not in ("group", "erp", "mqtt")]
    with Cluster(1) as cluster, folder({}) as place:
        node, path = cluster.up().nodes[0], kuma_site.write(place, monitors, [{**MAIN, "groups": [("A", shown)]}])
        add(node, path)
        output = add(node, path, "--with-pages")
        assert f"It shows {len(shown)} services." in output and "Imported 1 status page." in output, output


def test_a_page_shows_no_wrong_namesake() -> None:
    with Cluster(1) as cluster, folder({}) as place:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "beat", "Backup", "--every", "1d")
        node.quctl("check", "add", "tcp", "Replica", "127.0.0.1:1", "--invert")
        add(node, kuma_site.write(place, FEW, []))
        node.quctl("check", "edit", "Orders", "--name", "orders-db")

        # Without the first "Website", the second one gets the name that the first one's check has.
        later = {key: FEW[key] for key in FEW if key != "eu"}
        output = add(node, kuma_site.write(place, later, [{**MAIN, "groups": [("All", list(later))]}]), "--with-pages")
        assert 'loses "Backup", and stays green during its outage: the existing' in output, output
        page = entries(node, "pages")["main"]
        assert page["groups"] == [{"name": "All", "checks": ["Website (2)", "Replica (2)", "orders-db"]}], page
        assert [label["label"] for label in page["labels"]] == ["Website", "Replica", "Orders"]
        assert targets(node, "main")[0] == f"{URL}/us"


def test_a_second_import_takes_tcp_and_mysql_for_the_same_check() -> None:
    """The cluster has what an import of 1.8.0 has left, and what its user has made of that."""
    ports = {"same": 3306, "renamed": 3306, "corrected": 3306, "replaced": 3307, "closed": 3306, "other": 3306}
    monitors = {name: {"name": name, "type": "port", "hostname": f"127.0.33.{number}", "port": port}
                for number, (name, port) in enumerate(ports.items(), 1)}
    with Cluster(1) as cluster, folder({}) as place:
        node = cluster.up().nodes[0]
        for words in ("tcp same 127.0.33.1:3306", "tcp new-name 127.0.33.2:3306", "tcp corrected 127.0.0.1:3306",
                      "mysql replaced 127.0.33.4:3307", "tcp closed 127.0.33.5:3306 --invert",
                      "tcp other 127.0.33.6:22"):
            node.quctl("check", "add", *words.split(), "--interval=1h", "--tags=import:page")
        output = add(node, kuma_site.write(place, monitors, [{**MAIN, "groups": [("All", list(monitors))]}]),
                     "--with-pages")
        assert targets(node, "main") == ["127.0.33.1:3306", "127.0.33.2:3306", "127.0.0.1:3306", "127.0.33.4:3307",
                                         "127.0.33.5:3306", "127.0.33.6:3306"], output
        assert entries(node, "pages")["main"]["groups"][0]["checks"] == [
            "same", "new-name", "corrected", "replaced", "closed (2)", "other (2)"]


def test_a_page_keeps_a_check_that_was_corrected() -> None:
    monitors = {name: {"name": name, "url": f"http://{name}"} for name in ("app", "own", "port")}
    with Cluster(1) as cluster, folder({}) as place:
        node = cluster.up().nodes[0]
        path = kuma_site.write(place, monitors, [{**MAIN, "groups": [("All", list(monitors))]}])
        node.quctl("check", "add", "http", "own", URL)
        node.quctl("check", "add", "tcp", "port", "127.0.0.1:1", "--tags", "import:7")
        add(node, path)
        assert entries(node, "checks")["app"]["tags"] == ["import:1", "import:page"]
        node.quctl("check", "edit", "app", "--target", f"{URL}/app?key=hunter", "--tags", "import:page")
        for options in ["--dry-run"], []:
            output = add(node, path, "--with-pages", *options)
            assert f'For "app", it shows the existing check "app" ({URL}/app?key=…), which was' in output, output
        assert entries(node, "pages")["main"]["groups"] == [{"name": "All", "checks": ["app", "own (2)", "port (2)"]}]


def test_monitors_of_one_name_are_found_in_another_order() -> None:
    with Cluster(1) as cluster, folder({}) as place:
        node = cluster.up().nodes[0]
        add(node, kuma_site.write(place, FEW, []))
        swapped = {key: FEW[key] for key in ("us", "eu", "port")}
        output = add(node, kuma_site.write(place, swapped, [{**MAIN, "groups": [("All", ["us", "port"])]}]),
                     "--with-pages")
        assert targets(node, "main") == [f"{URL}/us", "127.0.0.1:1"], output


def test_the_settings_of_the_server_reach_the_page() -> None:
    monitors = {**FEW, "broker": {**MONITORS["mqtt"], "mqtt_topic": "$SYS/broker/uptime"}}
    page = {**MAIN, "groups": [("All", ["broker"])]}
    pages, said = converted(monitors, [page], insert("setting", key="searchEngineIndex", value="true"))
    assert pages["main"]["groups"][0]["checks"] == ["Sensors"] and "noindex" not in pages["main"], said
    pages, said = converted(monitors, [page], """UPDATE setting SET value = '"Mars/Olympus"';""")
    assert pages["main"]["noindex"] is True, pages
    assert "time_zone" not in pages["main"] and "time_zone of the status page was removed" in said, said
    pages, said = converted(monitors, [page], """UPDATE setting SET value = '"EST"';""")
    assert pages["main"]["time_zone"] == "Etc/GMT+5", said


def test_what_was_private_stays_private() -> None:
    unseen = "<!-- hunter --><SCRIPT src=a>hunter</script><style>\n.hunter {}</style>\n\n[//]: # (hunter)"
    pages, said = converted(MONITORS, [
        {**MAIN, "description": f"Welcome.{unseen}", "groups": [("A", ["eu", "group"]), ("Hidden", ["us"])]},
        {**MAIN, "slug": "draft", "published": 0}, {**MAIN, "slug": "locked", "password": "hunter"},
        {**MAIN, "slug": "empty", "groups": [("A", ["group", "erp"])]},
    ], "UPDATE `group` SET public = 0 WHERE name = 'Hidden';" + insert("monitor_group", monitor_id=99, group_id=1000))
    assert pages == {"main": {"name": "main", "title": "Main", "description": "Welcome.", "time_zone": "Europe/Berlin",
                              "noindex": True, "groups": [{"name": "A", "checks": ["Website"]}]}}, pages
    for name, why in ("draft", "is not published"), ("locked", "has a password"), ("empty", "would show no service"):
        assert f'"{name}": SKIPPED: the status page {why}' in said, said
    assert 'no service; it loses "Backend": a group has no check' in said and '; it loses "ERP": the import' in said


def test_what_a_page_cannot_hold_is_named() -> None:
    monitors = {**kuma_site.SITES, "long": {"name": "x" * 200, "url": URL}, "tab": {"name": " a\tb ", "url": URL}}
    many = list(kuma_site.SITES)[:202]
    pages, said = converted(monitors, [
        {"slug": "metrics", "title": "é" * 200, "description": "a" * 3000,
         "groups": [("A", ["long"]), ("A", ["tab", "long"]), ("", [20]), ("None", [])]},
        {"slug": "large", "title": "Large", "groups": [("A", many)]},
        *({"slug": f"p{n}", "title": "P", "groups": [("A", [20])]} for n in range(255))])
    page = pages["metrics-page"]
    assert {group["name"]: len(group["checks"]) for group in page["groups"]} == {"A": 1, "A (2)": 1, "Services": 1}
    assert page["title"] == "é" * 128 and "description" not in page and len(pages) == 256
    assert len(pages["large"]["groups"][0]["checks"]) == 200
    for text in ('loses "site-214" and "site-215"', "only in its first place", "description of the status page was",
                 '"p254": SKIPPED: a cluster has at most 256', "removes the pages that the cluster has"):
        assert text in said, (text, said)


def test_a_file_has_no_pages_unless_asked() -> None:
    with folder({"list": URL}) as place:
        done = run("uptime-kuma", kuma_site.write(place, FEW, [MAIN]))
        assert "pages" not in yaml.safe_load(done.stdout) and "add --with-pages" in done.stderr, done.stderr
        assert run("csv", place / "list", "--with-pages").returncode == 2


def test_without_databases() -> None:
    with Cluster(1) as cluster, folder({}) as place:
        node, path = cluster.up().nodes[0], kuma_site.write(place, FEW, [MAIN])
        (place / "existing").write_text(node.quctl("config", "show").stdout)
        plan = json.loads(importer(node, "uptime-kuma", path, "--json-plan", place / "existing", "--with-pages",
                                   "--without-databases"))
        assert '"Orders": SKIPPED: --without-databases leaves out' in plan["skipped"][0], plan
        assert any('loses "Orders"' in line for line in plan["warnings"]) and "postgres" not in plan["configuration"]


def robots_header(address):
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(address) as response:
        return response.headers["X-Robots-Tag"]


def test_a_hidden_page_stays_hidden() -> None:
    with Cluster(1) as cluster, folder({}) as place, served(node := cluster.up().nodes[0], public=True) as root:
        def written():
            """Whether each HTML file of a static copy is hidden."""
            node.quctl("page", "write", "main", place / "www")
            return ['<meta name="robots" content="noindex">' in file.read_text() for file in place.rglob("*.html")]

        add(node, kuma_site.write(place, FEW, [MAIN]), "--with-pages")
        assert written() == [True, True]
        assert "hidden from search engines" in node.quctl("page", "show", "main").stdout
        paths = [file.relative_to(place / "www") for file in place.glob("www/**/[!.]*.*")]
        assert {path.suffix for path in paths} == {".html", ".atom", ".json", ".svg"}
        assert {robots_header(f"{root}/main/{path}") for path in ["", *paths]} == {"noindex"}

        node.quctl("page", "edit", "main", "--noindex=false")
        assert written() == [False, False]
        wait_for("no header", lambda: robots_header(f"{root}/main/feed.atom") is None)


def test_caddy_redirects_the_old_addresses() -> None:
    harness.need("caddy")
    lines = re.search(r"# Redirect the old addresses\n.*?```text\n(.*?)```", GUIDE.read_text(), re.S)[1]
    with Cluster(1) as cluster, folder({}) as place, served(node := cluster.up().nodes[0], public=True) as root:
        add(node, kuma_site.write(place, FEW, [MAIN]), "--with-pages")
        node.quctl("page", "add", "status", "--checks", "Replica", "--title", "Another")
        site = f"http://127.0.0.1:{harness.free_port()}"
        (place / "Caddyfile").write_text(f"{{\nadmin off\n}}\n{site} {{\nbind 127.0.0.1\n{lines}"
                                         f"handle {{\nreverse_proxy {root}\n}}\n}}\n")
        with subprocess.Popen(["caddy", "run"], cwd=place, env=os.environ | {"HOME": str(place)},
                              stderr=subprocess.DEVNULL, preexec_fn=harness.die_with_parent) as caddy:
            try:
                wait_for("Caddy", lambda: get(f"{site}/main/")[0] == 200)
                for old, text in (("main", "Main</title>"), ("main/", "Main</title>"), ("main/rss", "<feed"),
                                  ("", "Another</title>"), ("feed.atom", "Another")):
                    assert text in get(f"{site}/status/{old}")[1], old
            finally:
                caddy.kill()


if __name__ == "__main__":
    main(globals())
