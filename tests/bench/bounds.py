# SPDX-License-Identifier: LGPL-2.1-or-later
"""The most that each figure may be: part -> figure -> bound. A figure without a line here is only reported.

The bound of a ratio applies to the median of its rounds. Set it just above the medians of several runs. A ratio is to
the last release, unless its name says "against". Those bounds say "no slower than it": 1 plus the spread between
identical builds. So they keep each gain of a release.
"""

BOUNDS: dict[str, dict[str, float]] = {
    # ---- the default run ----
    # Two clusters of one build differ by up to 13 % in wake-ups, 8 % in CPU time and 4 % in traffic, in all their
    # rounds alike. To measure that spread, give QUPTIME_RELEASE_BUILD the build under test.
    "rest-50": {
        "CPU": 1.18,
        "peak memory": 1.05,
        "disk": 1.05,
        "traffic": 1.08,
        "fsyncs": 1.05,
        "wake-ups": 1.25,
        "promised disk": 130,
        "promised traffic": 15,
        "disk of the static page": 130,
        "new terms": 0,
    },
    "rest-1000": {
        "CPU": 1.1,
        "peak memory": 1.15,  # varies by a tenth with the first HTTPS probes, which overlap
        "disk": 1.05,
        "traffic": 1.05,
        "new terms": 0,
    },
    "rest-10000": {  # amounts. The peak memory follows the machine's speed, so "outage" and "lists" judge it.
        "disk": 145,
        "new terms": 0,
    },
    # These three parts allow for the spread of the CPU time at rest. Their own is not measured with identical builds.
    "outage": {
        "DOWN, master": 1.05,  # four runs were within 3 % of their mean
        "DOWN, follower": 1.08,
        "RECOVERED, master": 1.08,
        "RECOVERED, follower": 1.08,
        "peak memory": 1.05,
        "missing messages": 0,
        "repeated messages": 0,
        "early messages": 0,
        "new terms": 0,
    },
    "lists": {
        "`check list`": 1.08,
        "`check list --json`": 1.08,
        "`status`": 1.08,
        "`status` on a terminal": 1.08,
        "peak memory of the daemon": 1.05,
        "first byte of `status` against `fingerprint`": 1.35,
        "peak memory of quctl": 40,
    },
    "report": {
        "CSV": 1.08,
        "JSON": 1.08,
    },
    "probes": {
        "HTTP against blackbox_exporter": 0.21,
        "HTTPS against blackbox_exporter": 0.7,
        "TCP against blackbox_exporter": 0.115,
        "ICMP against blackbox_exporter": 0.07,
        "failed probes": 0,
    },
    "page": {
        "request against nginx": 2.4,  # libsoup alone has 1.7
        "daemon against one with few visitors": 1.25,
    },
    "notes": {
        "page against no notes": 3,
        "preview against no notes": 3,
        "thread against no notes": 3.3,  # the same notes are read, but the rest is cheaper
    },
    "bomb": {
        "probe against a plain page": 4.3,
        "peak memory against a plain page": 1.05,
    },
    "import": {
        "endpoint against a quarter as many": 1.0,
    },
    "removal": {
        "removing against disabling": 2,
        "further changes": 0,
    },
    "chain": {
        "`status` against one dependency": 2,
        "rest against one dependency": 2,
        "needless messages": 0,
    },
    "teams": {
        "`status` against a tenth": 12,
        "`/metrics` against a tenth": 12,
    },

    # ---- by name ----
    "api": {
        "PUT against 50 checks": 1.5,
        "page of `status` against 50 checks": 1.5,
        "page of one tag against 50 checks": 1.5,
        "new terms": 0,
    },
    "apply": {
        "stall against `GetManagedObjects`": 1.1,
        "new terms": 0,
    },
    "beats": {
        "handshake against nginx": 2,
        "peak memory": 64,
    },
    "commands": {
        "slowest command against one check": 1.5,
        "failover against one check": 1.2,
    },
    "commit": {
        "median failover against `election_timeout`": 1.25,
        "slowest failover against `election_timeout`": 3,
    },
    "customers": {
        "a page against four": 2,
        "a DOWN against four": 2,
        "`status` against four": 2,
        "`status` on a terminal against four": 2,
    },
    "databases": {
        "`postgres` in the program against `psql`": 1,
        "`mysql` in the program against `mariadb`": 1,
        "memory of a program for `postgres`": 3,
        "memory of a program for `mysql`": 3,
        "failed probes": 0,
    },
    "detection": {
        "slowest refusal against the promise": 1,
        "slowest black hole against the promise": 1,
    },
    "failover": {  # as in "commit" and "commands"
        "median failover against `election_timeout`": 1.25,
        "slowest failover against `election_timeout`": 3,
        "slowest loser against the winner": 1.2,
        "unconfirmed changes": 0,
    },
    "features": {  # with 200 times as many checks
        "same result against 50 checks": 3.5,
        "list of a tag against 50 checks": 2,
        "private view of a tag against 50 checks": 12,  # its headline is about all checks
        "import against 50 checks": 3.5,
        "all checks against 50 checks": 70,
    },
    "hanging": {
        "peak memory": 1.05,
    },
    "history": {
        "megabytes of `history.db`": 600,
        "report against two months": 1.3,
        "report of one check": 1.2,
        "longest stall": 1.5,
        "writes a minute when idle": 1,
    },
    "hosts": {
        "disk": 500,
        "new terms": 0,
    },
    "large": {},
    "look": {
        "look against node_exporter": 4,
        "processes of a look with a beat": 90,
        "processes around a job": 90,
    },
    "memory": {
        "master": 1.02,
        "follower": 1.02,
        "peak": 1.05,
        "peak of a further apply": 1.05,
        "promised peak": 64,
    },
    "memory-probing": {
        "peak": 1.05,
    },
    "nodes": {
        "probes of 9 nodes against 3": 0.36,
        "wrong state changes": 0,
    },
    "openssl": {
        "OpenSSL against GnuTLS": 1.6,
        "failed probes": 0,
    },
    "render": {
        "message against a parsed template": 10,
    },
    "soak": {
        "false DOWN": 0,
        "missed messages": 0,
        "peak memory against the limit": 1,
        "memory against the middle third": 1.07,
        "added descriptors": 20,
    },
    "stalls": {
        "slowest query": 1.3,
        "slowest change": 1.3,
    },
    "switch": {
        "enable on the page against adding": 3,
        "disable on the page against adding": 3,
        "`enable --tags` against adding": 3,
        "`disable --tags` against adding": 3,
        "`enable` with names against adding": 3,
        "new terms": 0,
    },
    "visit": {
        "list on loopback": 1.1,
        "list over 100 ms": 1.1,
        "files": 1.1,
        "link to a check over 100 ms": 1.1,
    },
}
