# SPDX-License-Identifier: LGPL-2.1-or-later
"""Nodes with different programs agree on why a check is down."""

import contextlib
import json
import pathlib
import tempfile

import released
from harness import BUILD, Cluster, HttpTarget, main, wait_for
from tour import FINDINGS, output, report_failure, run, stored_record

TIMING = "settle=1s,confirm-delay=200ms,node-silent=10min"
EXIT_STATUS, LOG = 3, "No space left"
SENTENCE = f"the job failed: exit status {EXIT_STATUS}: {LOG}"
OTHER_WORDS = f"the run ended with code {EXIT_STATUS}: {LOG}"


@contextlib.contextmanager
def mixed_cluster(programs, leads):
    """All nodes begin with these programs, and one keeps them. Yields the cluster and that node."""
    with Cluster(3, timing=TIMING) as cluster:
        folder = programs(cluster)
        for node in cluster.nodes:
            node.programs = folder
        other = cluster.up().nodes[0 if leads else 1]
        for node in reversed(cluster.nodes):
            if node is not other:
                node.stop()
                node.programs = None
                node.start()
        wait_for("the preferred master", lambda: cluster.settled() is cluster.nodes[0], 60)
        yield cluster, other


def stored_status(node, name):
    return stored_record(node, "status", node.check_state(name)["id"])


def stored_down(node, name):
    """The event in the history, as the node has it on its disk."""
    def find():
        entries = map(json.loads, node.quctl("history", "export").stdout.splitlines()[1:-1])
        return next((event for entry in entries for event in entry["events"]
                     if event.get("check") == check_id and event.get("state") == "down"), None)

    check_id = node.check_state(name)["id"]
    return wait_for(f"the outage of {name} in the history", find)


def cause_in_history(node, name):
    rows = wait_for(f"the row of {name}", lambda: [row for row in output(node, "history", name) if row["check"]])
    return rows[0]["cause"]


def shown_reasons(node, name):
    """Without the number of votes, which changes while they arrive."""
    state = node.check_state(name)
    return state["state"] == "down" and [reason | {"votes": 0} for reason in state["reasons"] if not reason["abstains"]]


def common_reasons(cluster, name):
    def agreed():
        first, *others = (shown_reasons(node, name) for node in cluster.nodes)
        return all(reasons == first for reasons in others) and first

    return wait_for(f"the same reasons of {name} on all nodes", agreed)


def fail_job(node, name):
    run(node, f"check add beat {name} --every 1d --new-token")
    report_failure(node, name, f"exit_status t {EXIT_STATUS}", LOG)


def assert_job_has_failed(cluster, name):
    assert [(reason["kind"], reason["status"]) for reason in common_reasons(cluster, name)] == [
        ("job-failed", EXIT_STATUS)]


def with_other_words(cluster):
    folder = pathlib.Path(tempfile.mkdtemp(dir=cluster.base))
    folder.chmod(0o755)
    (folder / "quptimed").symlink_to(BUILD.resolve() / "tests/versions/quptimed-other-words")
    (folder / "quctl").symlink_to(BUILD.resolve() / "src/quctl")
    return folder


def assert_words_do_not_matter(leads):
    with mixed_cluster(with_other_words, leads) as (cluster, other):
        fail_job(other, "job")
        for node in cluster.nodes:
            shown = wait_for(f"the reasons on {node.name}", lambda node=node: shown_reasons(node, "job"))
            assert [(reason["kind"], reason["status"]) for reason in shown] == [("job-failed", EXIT_STATUS)], shown
            for stored in stored_status(node, "job"), stored_down(node, "job"):
                assert "detail" not in stored, stored
                assert stored["reasons"] == [{"kind": "job-failed", "quote": LOG, "status": EXIT_STATUS}], stored
            assert cause_in_history(node, "job") == (OTHER_WORDS if node is other else SENTENCE)

        for node in cluster.nodes:
            node.stop()
        for node in cluster.nodes:  # alone, a node has only its records
            state = node.start().check_state("job")
            assert state["detail"] == (OTHER_WORDS if node is other else SENTENCE), state
            assert [(r["kind"], r["status"]) for r in state["reasons"]] == [("job-failed", EXIT_STATUS)], state
            node.stop()


def test_a_master_with_other_words():
    assert_words_do_not_matter(leads=True)


def test_a_follower_with_other_words():
    assert_words_do_not_matter(leads=False)


def assert_releases_agree(leads):
    with mixed_cluster(lambda _: released.programs(released.LAST), leads) as (cluster, old):
        for node in cluster.nodes[:2]:  # each release takes beats
            job, server = f"job-{node.name}", f"server-{node.name}"
            fail_job(node, job)
            run(node, f"check add beat {server} --for-server")
            report_failure(node, server, "findings b true", FINDINGS)
            assert_job_has_failed(cluster, job)
            assert [reason["kind"] for reason in common_reasons(cluster, server)] == ["server-findings"]
            for reader in cluster.nodes:
                assert reader.check_state(job)["detail"] == SENTENCE
                findings = output(reader, "why", server)["findings"]
                assert [finding["text"] for finding in findings] == FINDINGS.split("; "), findings
            stored = stored_status(old, job)
            assert stored["detail"] == SENTENCE and stored["reasons"] and "reason_kind" not in stored, stored
            assert cause_in_history(old, job) == SENTENCE and "reasons" not in stored_down(old, job)

        target = HttpTarget().start()
        cluster.cleanup.callback(target.stop)
        target.status = 503
        run(old, f"check add http web {target.url} --interval 1s")
        assert [(r["kind"], r["status"]) for r in common_reasons(cluster, "web")] == [("http-status", 503)]
        assert (cluster.settled() is old) == leads


def test_a_master_of_the_last_release():
    assert_releases_agree(leads=True)


def test_a_follower_of_the_last_release():
    assert_releases_agree(leads=False)


def test_the_last_release_refuses_an_export_with_data():
    """It would import the outages without their causes."""
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        fail_job(node, "job")
        stored_down(node, "job")
        export = node.quctl("history", "export").stdout
    with Cluster(1) as cluster:
        cluster.nodes[0].programs = released.programs(released.LAST)
        done = cluster.up().nodes[0].quctl("history", "import", "-", input=export, check=False)
        assert done.returncode == 1 and "A newer quptime wrote this export" in done.stderr, done


def test_a_record_blames_the_same_party_as_the_votes():
    """The usual fault of "no-token" is the service's, but a failed probe blames the target."""
    with Cluster(1, timing=TIMING) as cluster:
        node = cluster.up().nodes[0]
        run(node, "check add http api http://127.0.0.1:1/ --interval 1s --oauth-url http://127.0.0.1:1/token "
                  "--oauth-client monitor --oauth-secret planted")
        assert [(r["kind"], r["fault"]) for r in common_reasons(cluster, "api")] == [("no-token", "target")]
        assert [reason["fault"] for reason in stored_status(node, "api")["reasons"]] == ["target"]


if __name__ == "__main__":
    main(globals())
