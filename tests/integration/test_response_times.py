# SPDX-License-Identifier: LGPL-2.1-or-later
"""One node gives the response times of each node, and says why some are missing."""

import concurrent.futures
import datetime
import json
import signal
import subprocess
import time

import harness
import past_times
from harness import Cluster, TcpTarget, wait_for
from past_times import DAY, HOUR

MANAGER = ["org.quptime1", "/org/quptime1", "org.quptime1.Manager"]


def times(node, of, check="web", **more):
    """The rows as in past_times.replace(), or the text of the error."""
    words = [word for key, value in {"node": of, **more}.items()
             for word in ((key, "b", "true") if value is True else (key, "s", value))]
    done = subprocess.run(["busctl", f"--address=unix:path={node.socket}", "--json=short", "call", *MANAGER,
                           "GetResponseTimes", "sa{sv}", check, str(len(words) // 3), *words],
                          capture_output=True, text=True, timeout=harness.HANG_SECONDS)
    if done.returncode != 0:
        return done.stderr
    return {seconds(row["start"]["data"]): tuple(row[key]["data"] for key in ("count", "sum", "minimum", "maximum"))
            for row in json.loads(done.stdout)["data"][0]}


def seconds(text):
    return int(datetime.datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp())


def rfc3339(second):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(second))


def has_times(node, of):
    rows = times(node, of)
    return isinstance(rows, dict) and rows


def check_all_that_a_node_keeps(cluster, check_id):
    first, second, _ = cluster.nodes
    end = int(time.time()) // DAY * DAY - DAY
    hours = {start: (120, 120 * 900000 + start % 1000, 800000, 2000000) for start in range(end - 730 * DAY, end, HOUR)}
    second.stop()
    past_times.replace(second, check_id, hours)
    second.start()
    wait_for("its times", lambda: has_times(first, second.name))
    assert times(first, second.name, days=True, to=rfc3339(end)) == past_times.days_of(hours)
    assert times(first, second.node_id, to=rfc3339(end), **{"from": rfc3339(end - 7 * DAY)}) == {
        start: row for start, row in hours.items() if start >= end - 7 * DAY}
    assert times(first, first.name, to=rfc3339(end)) == {}, "the times of another node are not stored"


def check_probes_have_times(node, since):
    def read():
        votes = json.loads(node.quctl("why", "web", "--json").stdout)["votes"]
        return all(vote["recent"] for vote in votes) and votes

    for vote in wait_for("probes of all nodes", read):
        instants = [seconds(probe["at"]) for probe in vote["recent"]]
        assert instants == sorted(instants) and since - 2 <= instants[0] and instants[-1] <= time.time() + 1, vote


def check_a_node_that_hangs(cluster):
    first, second, third = cluster.nodes
    third.kill(signal.SIGSTOP)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        waiting = pool.submit(times, first, third.name)
        assert has_times(first, second.name)
        assert f"Node {third.name} does not answer." in waiting.result()
    third.kill()
    assert f"Node {third.name} does not answer." in times(first, third.name)


def test_times_of_other_nodes():
    with Cluster(3) as cluster:
        first, second, _ = cluster.up().nodes
        target, since = TcpTarget().start(), time.time()
        cluster.cleanup.callback(target.stop)
        first.quctl("check", "add", "tcp", "web", f"{target.address}:{target.port}", "--interval=1s")
        for node in cluster.nodes:
            wait_for(f"the times of {node.name}", lambda node=node: has_times(first, node.name))
        assert 'No node named "nobody"' in times(first, "nobody")
        assert 'No check named "nothing"' in times(first, second.name, check="nothing")
        check_probes_have_times(first, since)
        check_all_that_a_node_keeps(cluster, first.check_state("web")["id"])
        check_a_node_that_hangs(cluster)


if __name__ == "__main__":
    harness.main(globals())
