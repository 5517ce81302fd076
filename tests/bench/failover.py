# SPDX-License-Identifier: LGPL-2.1-or-later
"""How long a change waits on the node that loses the election, in a cluster with many checks.

Three nodes have the times of a new cluster. The master is killed, and at that moment both other nodes get a change.
The loser must send its change to the winner, while the two exchange the results of all checks.
"""

import argparse
import dataclasses
import time

import bench
import figures
from bench import harness
from commit import whole
from fleet import Fleet

ELECTION_SECONDS = 3  # of a new cluster


@dataclasses.dataclass
class Answer:
    seconds: float  # since the kill
    is_confirmed: bool


def fail_over(cluster: harness.Cluster, number: int) -> tuple[Answer, Answer]:
    """The answers on the loser and on the winner."""
    master = whole(cluster)
    survivors = [node for node in cluster.nodes if node is not master]
    time.sleep(ELECTION_SECONDS)  # a node that has just started grants no vote
    begin = time.monotonic()
    master.kill()

    def edit(node: harness.Node) -> Answer:
        done = node.quctl("check", "edit", f"fleet-{survivors.index(node)}", f"--tags=failover-{number}", check=False)
        return Answer(time.monotonic() - begin, done.returncode == 0)

    answers = bench.at_once(edit, survivors)
    on_winner = answers.pop(survivors.index(cluster.settled()))
    on_loser = answers.pop()
    print(f"{on_loser.seconds:.2f} s on the loser, {on_winner.seconds:.2f} s on the winner", flush=True)
    master.start()
    return on_loser, on_winner


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=2500)
    parser.add_argument("--runs", type=int, default=15, help="how often the master is killed")
    options = parser.parse_args()

    with Fleet(kinds=["tcp"]) as fleet, fleet.cluster(3) as cluster:
        fleet.add_checks(cluster.with_real_elections().up().nodes[0], options.checks)
        bench.wait_until_all("up", cluster.nodes, options.checks)
        runs = [fail_over(cluster, number) for number in range(options.runs)]

    waits = [on_loser.seconds for on_loser, _ in runs]
    figures.ratio("median failover against `election_timeout`", "s", waits, [ELECTION_SECONDS] * len(waits))
    figures.ratio("slowest failover against `election_timeout`", "s", [max(waits)], [ELECTION_SECONDS])
    on_loser, on_winner = max(runs, key=lambda run: run[0].seconds / run[1].seconds)
    figures.ratio("slowest loser against the winner", "s", [on_loser.seconds], [on_winner.seconds])
    figures.amount("unconfirmed changes", sum(not answer.is_confirmed for run in runs for answer in run))


if __name__ == "__main__":
    main()
