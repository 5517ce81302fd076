# SPDX-License-Identifier: LGPL-2.1-or-later
"""The API tokens and pages that remain after the file of a customer is deleted."""

import json
import re

from harness import Cluster, main

import yaml


def write_customer(folder, name, page):
    checks = [{"name": f"{name}-{role}", "type": "tcp", "target": "127.0.0.1:1", "tags": [name]}
              for role in ("web", "nas")]
    pages = {"pages": [{"name": name, **page}]} if page else {}
    (folder / f"{name}.yaml").write_text(yaml.safe_dump({"checks": checks, **pages}))


def config(node, folder, *words):
    done = node.quctl("config", *words, "--replace", folder, check=False)
    assert done.returncode in (0, 5), done
    return done


def onboard(cluster, **pages):
    node, folder = cluster.up().nodes[0], cluster.base / "files"
    folder.mkdir()
    for name, page in pages.items():
        write_customer(folder, name, page)
    config(node, folder, "apply")
    for name in pages:
        node.quctl("token", "add", name, "--allow", "test", "--tags", name)
    return node, folder


def leftovers(done):
    return re.findall(r"(API token \S+|page \S+) remains, but selects no check", done.stderr)


def test_the_plan_names_the_token_and_the_page():
    for page in {"tags": ["acme"]}, {"checks": ["acme-web"]}:
        with Cluster(1) as cluster:
            node, folder = onboard(cluster, acme=page, bolt=None)
            (folder / "acme.yaml").unlink()

            plan = json.loads(config(node, folder, "diff", "--json=short").stdout)
            for key in "unused_tokens", "unused_pages":
                assert [(row["kind"], row["name"][:5], row[key]) for row in plan if row[key]] == [
                    ("removed", "acme-", ["acme"])], plan
            for words in ["diff"], ["apply", "--dry-run"], ["apply"]:
                done = config(node, folder, *words)
                assert leftovers(done) == ["API token acme", "page acme"], done

            for command in re.findall(r'run "quctl (\w+ remove acme)"', done.stderr):
                node.quctl(*command.split())
            assert "acme" not in node.quctl("token", "list").stdout + node.quctl("page", "list").stdout


def test_a_page_that_the_files_remove_is_no_leftover():
    with Cluster(1) as cluster:
        node, folder = onboard(cluster, acme={"tags": ["acme"]}, bolt={"tags": ["bolt"]})
        (folder / "acme.yaml").unlink()
        done = config(node, folder, "apply")
        assert leftovers(done) == ["API token acme"] and 'removed  page "acme"' in done.stdout, done
        (folder / "more.yaml").write_text("checks: [{name: more, type: tcp, target: '127.0.0.1:1'}]")
        assert not leftovers(config(node, folder, "apply"))


def test_the_check_of_a_pipeline_hides_no_leftover():
    with Cluster(1) as cluster:
        node, folder = onboard(cluster, acme={"tags": ["acme"]}, bolt=None)
        for name in "acme-pr-1", "acme-pr-2":
            node.quctl("check", "add", "tcp", name, "127.0.0.1:1", "--tags", "acme", "--owner", "acme-ci")
        (folder / "acme.yaml").unlink()
        said = config(node, folder, "apply").stderr
        for leftover in "API token acme", "page acme":
            assert f"{leftover} remains, but selects only checks with an owner, such as acme-pr-" in said, said
        assert "remains" not in node.quctl("check", "remove", "acme-pr-1").stderr


def test_only_the_last_check_leaves_a_token():
    with Cluster(1) as cluster:
        node, folder = onboard(cluster, acme=None, bolt=None)
        node.quctl("token", "add", "all", "--allow", "test", "--all")
        assert not leftovers(node.quctl("check", "remove", "acme-web"))
        assert leftovers(node.quctl("check", "remove", "acme-nas")) == ["API token acme"]
        (folder / "acme.yaml").unlink()
        (folder / "bolt.yaml").write_text("checks: [{name: new, type: tcp, target: '127.0.0.1:1', tags: [bolt]}]")
        assert not leftovers(config(node, folder, "apply"))
        (folder / "bolt.yaml").write_text("checks: [{name: own, type: tcp, target: '127.0.0.1:1'}]")
        assert leftovers(config(node, folder, "diff")) == ["API token bolt"]


if __name__ == "__main__":
    main(globals())
