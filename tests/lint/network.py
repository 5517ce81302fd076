#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The daemon has one event loop and one network stack: sd-event, with libcurl and GnuTLS. A second one has
limits, time-outs, look-ups and threads of its own.

    network.py PROGRAM-OR-LIBRARY
"""

import fnmatch
import os
import subprocess
import sys

from rooms import report

REFUSED = [
    ("g_main_*|g_source_*|g_idle_add*|g_timeout_add*|g_child_watch_add*", "needs GLib's event loop"),
    ("g_socket_*|g_tls_*|g_resolver_*|g_network_*|g_dbus_*|soup_*", "is a network stack of its own"),
]


def main():
    path = sys.argv[1]
    lines = subprocess.run(
        ["nm", "--undefined-only", "--format=posix", path], stdout=subprocess.PIPE, text=True, check=True
    ).stdout.splitlines()
    called = {line.split()[0].split("@")[0] for line in lines if " " in line}
    name = os.path.basename(path)
    return report(
        [
            f"{name}: calls {symbol}(), which {reason}"
            for patterns, reason in REFUSED
            for symbol in sorted(called)
            if any(fnmatch.fnmatchcase(symbol, pattern) for pattern in patterns.split("|"))
        ],
        f"network of {name}",
        len(called),
    )


if __name__ == "__main__":
    sys.exit(main())
