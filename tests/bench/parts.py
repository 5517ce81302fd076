# SPDX-License-Identifier: LGPL-2.1-or-later
"""The parts of the benchmark, and their order in the default run."""

import dataclasses


@dataclasses.dataclass
class Part:
    about: str  # for --help and for the page
    command: str  # a script of this folder with its options, or a program of the build
    quick: str = ""  # further options for --quick
    # Its processes share one core. The kernel then alternates between the two sides of a ratio within milliseconds,
    # so both get a processor of the same speed.
    one_core: bool = False


QUICK_REST = "--period 5 --periods 2 --edits 3"

PARTS = {
    "rest-50": Part("50 checks at rest", "rest.py --checks 50 --details", QUICK_REST),
    "rest-1000": Part("1,000 checks at rest", "rest.py --checks 1000", f"--checks 100 {QUICK_REST}"),
    "rest-10000": Part("10,000 checks at rest", "rest.py --checks 10000 --amounts", f"--checks 200 {QUICK_REST}"),
    "outage": Part("10,000 checks fail at once", "outage.py", "--checks 200 --interval 5"),
    "lists": Part("lists of 10,000 checks", "lists.py", "--checks 300 --rounds 2", one_core=True),
    "report": Part("a month's report of 10,000 checks", "report.py", "--checks 300 --rounds 2", one_core=True),
    "probes": Part("one probe", "probes.py", "--rate 20 --rounds 2 --seconds 1"),
    "page": Part("a status page", "page.py", "--rounds 1", one_core=True),
    "notes": Part("a status page with 2,000 notes", "notes.py", "--outages 100 --notes 200 --rounds 1", one_core=True),
    "bomb": Part("compression bombs", "bomb.py", "--rounds 2", one_core=True),
    "import": Part("importing Gatus endpoints", "importer.py", "--endpoints 100 --rounds 1", one_core=True),
    "removal": Part("removing 3,000 checks that are down", "removal.py", "--checks 100 --rounds 1", one_core=True),
    "chain": Part("3,000 failed checks in a chain of dependencies", "chain.py", "--checks 100 --rounds 2 --rest 2",
                  one_core=True),
    "teams": Part("5,000 checks with an alert for each ten", "teams.py", "--checks 200 --rounds 2", one_core=True),

    "api": Part("a PUT and a page of `status` over HTTP, among 10,000 checks", "api.py", "--checks 200 --rounds 1"),
    "apply": Part("10,000 new checks in one change, in four ways", "apply.py", "--checks 300 --rounds 1"),
    "beats": Part("a beat with and without TLS, and beside nginx", "beats.py", "--beats 10 --rounds 3", one_core=True),
    "commands": Part("commands on one check among 10,000", "commands.py", "--checks 200 --rounds 3 --failovers 1"),
    "commit": Part("changes, and 30 kills of the master with each of three timeouts", "commit.py",
                   "--changes 10 --runs 1"),
    "customers": Part("256 status pages and 200 customers' alerts", "customers.py", "--checks 300 --rounds 1",
                      one_core=True),
    "databases": Part("one probe of each database and broker", "database_probes.py", "--checks 8 --rounds 1"),
    "detection": Part("the time until three nodes agree on an outage", "detection.py", "--checks 3 --cycles 1"),
    "failover": Part("a change on the node that loses the election, with 2,500 checks", "failover.py",
                     "--checks 100 --runs 1"),
    "features": Part("tags, tokens, lines, customers and the history through each interface, among 10,000 checks",
                     "features.py", "--checks 200 --rounds 1"),
    "hanging": Part("the peak memory with 10,000 HTTPS targets that hang", "hanging.py", "--checks 100 --interval 5"),
    "history": Part("two years of 10,000 checks", "history.py", "--checks 100 --months 3 --rounds 2"),
    "hosts": Part("100 hosts that run `quptime-beat host`", "hosts.py", "--hosts 5 --period 10"),
    "large": Part("50 simulated nodes with 20,000 checks; needs several GiB", "tests/sim/quptime-large"),
    "look": Part("`quptime-beat` on a booted server, beside node_exporter", "look.py", "--rounds 1"),
    "memory": Part("peak and resident memory of three nodes with 10,000 checks", "memory.py", "--checks 100 --rest 1"),
    "memory-probing": Part("the same while each node probes them once a minute", "memory.py --interval 60",
                           "--checks 100 --rest 1"),
    "nodes": Part("3, 9 and 15 nodes with `--probes 3`, of which three die", "nodes.py", "--checks 150 --interval 3"),
    "openssl": Part("an HTTPS probe if libcurl uses OpenSSL", "openssl.py", "--rate 10 --rounds 1", one_core=True),
    "render": Part("rendering a template", "render.py"),
    "soak": Part("10,000 checks in 256 MiB for an hour, with a master killed every five minutes", "soak.py",
                 "--checks 100 --minutes 0.5 --interval 5 --kill-every 30"),
    "stalls": Part("how long a command keeps the loop from other clients, with 10,000 checks and 1,000 long notes",
                   "stalls.py", "--checks 300 --notes 10 --rounds 2", one_core=True),
    "switch": Part("enabling and disabling 5,000 checks, by quctl and on the page", "switch.py",
                   "--checks 100 --rounds 1"),
    "visit": Part("the wait for the list of checks in a browser, on loopback and over a line of 100 ms", "visit.py",
                  "--checks 5 --rounds 1"),
}

# The default run. One stage follows the other. The lanes of a stage run at the same time, each with its parts in turn.
# Parts that mostly wait share the first stage. "outage" needs both cores. "probes" runs alone, because the load
# changes what the exporter's runtime spends on idle threads.
STAGES = [
    [["rest-50"], ["rest-1000"], ["rest-10000"], ["bomb", "chain"]],
    [["outage"]],
    [["lists", "page", "removal"], ["report", "import", "notes", "teams"]],
    [["probes"]],
]
DEFAULT_PARTS = [name for name in PARTS if any(name in lane for stage in STAGES for lane in stage)]
