# SPDX-License-Identifier: LGPL-2.1-or-later
"""shop+prod means both tags, wherever tags select. test_api.py has the tokens."""

import concurrent.futures
import contextlib
import json
import re

import harness
from harness import Cluster, wait_for
from test_http import HTTP, get, served

CHECKS = {"cart": "shop,prod", "sandbox": "shop,staging", "catalog": "shop", "compiler": "c++,prod,prod"}


@contextlib.contextmanager
def shop():
    """One node with CHECKS, which are up."""
    with Cluster(1, timing="confirm-delay=100ms,gather=200ms") as cluster:
        node, web = cluster.up().nodes[0], harness.HttpTarget().start()
        cluster.cleanup.callback(web.stop)
        for name, tags in CHECKS.items():
            node.quctl("check", "add", "http", name, f"{web.url}{name}", "--interval=1s", f"--tags={tags}")
        for name in CHECKS:
            cluster.all_see(name, "up")
        yield cluster, node, web


def fail_all(cluster, web):
    web.status = 500
    for name in CHECKS:
        cluster.all_see(name, "down")


def names_in(text):
    return {name for name in CHECKS if name in text}


def listed(node, *options):
    return {row["name"] for row in json.loads(node.quctl("--json=short", "check", "list", *options).stdout)}


def held_by(node, kind):
    rows = json.loads(node.quctl("--json=short", "check", "list").stdout)
    return {row["name"] for row in rows if kind in json.dumps(row["holds"])}


def test_an_alert_and_a_window_need_both_tags():
    with shop() as (cluster, node, web):
        hooks = {tags: harness.Webhook().start() for tags in ("shop+prod", "staging+shop,c++")}
        for i, (tags, hook) in enumerate(hooks.items()):
            cluster.cleanup.callback(hook.stop)
            added = node.quctl("alert", "add", "webhook", f"hook{i}", "--url", hook.url, "--tags", tags)
            assert "no enabled check" not in added.stderr, added
        node.quctl("maintenance", "start", "--tags=shop+staging")
        fail_all(cluster, web)

        def told(tags):
            return sorted(request[2]["check"]["name"] for request in list(hooks[tags].requests))

        wait_for("both DOWNs", lambda: told("shop+prod") and told("staging+shop,c++"))
        assert held_by(node, "maintenance") == {"sandbox"}
        assert held_by(node, "no-alert") == {"catalog"}
        assert (told("shop+prod"), told("staging+shop,c++")) == (["cart"], ["compiler"])

        warned = node.quctl("ack", "--tags=prod+shop,prod+staging,shpo").stderr
        assert re.findall('No check has the tag "(.*)"', warned) == ["prod+staging", "shpo"], warned
        assert held_by(node, "acknowledged") == {"cart"}
        node.quctl("maintenance", "end", "shop+staging")
        assert not node.quctl("maintenance", "list", "--no-legend").stdout.count("active")


def test_a_page_and_a_note_need_both_tags():
    with shop() as (cluster, node, _):
        node.quctl("page", "add", "public", "--tags=shop+prod")
        node.quctl("page", "write", "public", cluster.base / "page")
        assert names_in((cluster.base / "page/index.html").read_text()) == {"cart"}

        node.quctl("note", "add", "Slow today.", "--tags=shop+prod")
        assert names_in(node.quctl("note", "list").stdout) == {"cart"}


def test_the_commands_select_alike():
    with shop() as (cluster, node, web):
        assert listed(node, "--tags=shop+prod") == {"cart"}
        assert listed(node, "--tags=c++,shop+staging") == {"compiler", "sandbox"}
        assert names_in(node.quctl("check", "wait", "--tags=shop+prod").stdout) <= {"cart"}
        for words in ["status"], ["--json=short", "status"], ["check", "list"], ["check", "wait"], ["check", "disable"]:
            unused = node.quctl(*words, "--tags=prod+staging", check=False)
            assert unused.returncode == 1 and 'the tag "prod+staging"' in unused.stderr, unused
        assert node.quctl("-q", "status", "--tags=shop+prod").returncode == 0

        fail_all(cluster, web)
        wait_for("the history", lambda: names_in(node.quctl("--json=short", "history").stdout) == set(CHECKS))
        for words in ["--json=short", "history"], ["report"]:
            done = node.quctl(*words, "--tags=shop+prod")
            assert names_in(done.stdout) == {"cart"} and "No check" not in done.stderr, done

        node.quctl("check", "remove", "--tags=shop+staging", "--yes")
        assert listed(node) == set(CHECKS) - {"sandbox"}


def test_warnings_judge_the_whole_entry():
    def warnings(*words):
        return node.quctl(*words).stderr

    with shop() as (_, node, _):
        hook = ["--url", "http://127.0.0.1:1/"]
        assert "selects the tag prod+staging, which no" in warnings("alert", "add", "webhook", "a", *hook,
                                                                    "--tags=prod+staging")
        assert "which no" not in warnings("alert", "edit", "a", "--tags=shop+prod")
        assert "selects the tag shop+prod, which no" in warnings("check", "edit", "cart", "--tags=shop")
        assert "has the tag Prod, so it is not selected" in warnings("check", "edit", "cart", "--tags=shop,Prod")
        assert "has the single tag shop+prod" in warnings("check", "edit", "cart", "--tags=shop+prod")
        assert "single tag" not in warnings("check", "edit", "catalog", "--tags=c++")


def test_a_tag_has_the_rows_of_the_whole_list():
    """The tag "most" needs two pages, and "few" has checks on both sides of the first page's end."""
    def tags_of(number):
        return ["few"] if number % 100 == 0 else ["most"]

    def names(*options):
        return [row["name"] for row in json.loads(node.quctl("--json=short", "check", "list", *options).stdout)]

    with Cluster(1) as cluster:
        node, count = cluster.up().nodes[0], 1150
        checks = [{"name": f"c{i}", "type": "tcp", "target": "127.0.0.1:1", "disabled": True, "tags": tags_of(i)}
                  for i in range(count)]
        (cluster.base / "checks.yaml").write_text(json.dumps({"checks": checks}))
        node.quctl("config", "apply", cluster.base / "checks.yaml", "--add", "--yes")
        everything = names()
        assert len(everything) == count
        for tag in "few", "most":
            assert names(f"--tags={tag}") == [name for name in everything if tag in tags_of(int(name[1:]))]
        assert names("--tags=most,few") == everything
        assert set(names("--tags=few", "c1")) == {"c1", *names("--tags=few")}
        if HTTP.exists():
            for tag, n_matches in ("few", 12), ("most", 1138), ("none", 0), ("%ff", 0):
                with served(node, private=True) as url:
                    get(f"{url}/check/c1")
                    assert f": {n_matches} of {count}." in get(f"{url}/?tag={tag}")[1], tag


def test_the_private_view_of_a_tag_speaks_of_all_checks():
    def without_times(html):
        return re.sub(r"\d+", "0", re.search(r"<h1.*?<form", html, re.DOTALL)[0])

    if not HTTP.exists():
        return "needs the package libsoup-3.0-dev"
    with shop() as (cluster, node, web), served(node, private=True) as url:
        assert names_in(get(f"{url}/?tag=shop%2Bprod")[1]) == {"cart"}
        fail_all(cluster, web)
        wait_for("the headline", lambda: "4 " in re.search(r"<h1.*?</h1>", get(f"{url}/?tag=staging")[1], re.DOTALL)[0])
        of_tag = get(f"{url}/?tag=staging")[1]
        assert ": 1 of 4." in of_tag and 'href="check/' in of_tag
        assert without_times(of_tag) == without_times(get(f"{url}/?name=sandbox")[1])

        visits = {"tag=staging": 1, "tag=shop": 3, "tag=prod": 2, "name=ca": 2}
        for query, n_matches in visits.items():  # in turn, and then at once
            assert f": {n_matches} of 4." in get(f"{url}/?{query}")[1]
        with served(node, private=True) as other, concurrent.futures.ThreadPoolExecutor(len(visits)) as pool:
            get(f"{other}/check/cart")
            pages = pool.map(lambda query: get(f"{other}/?{query}")[1], visits)
            assert all(f": {n_matches} of 4." in page for page, n_matches in zip(pages, visits.values()))
    return None


def test_the_metrics_have_each_tag_once():
    if not HTTP.exists():
        return "needs the package libsoup-3.0-dev"
    with shop() as (_, node, _), served(node) as url:
        lines = [line for line in get(url)[1].splitlines() if line.startswith("quptime_check_tag{")]
        pairs = [(line.split('name="')[1].split('"')[0], line.split('tag="')[1].split('"')[0]) for line in lines]
        assert sorted(pairs) == sorted({(name, tag) for name, tags in CHECKS.items() for tag in tags.split(",")})
    return None


if __name__ == "__main__":
    harness.main(globals())
