#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Object files that use each other's symbols form small circles only, and manager/ stays small.

    circles.py ROOT LIBRARY…
"""

import collections
import os
import subprocess
import sys

from rooms import report

CIRCLE_MAX = 11
MANAGER_FILES_MAX = 35
# An interpreter is recursive by nature. Meson names the object of src/A/B/C.c A_B_C.c.o.
EXEMPT = "rules_template_"


def read_graph(libraries):
    """Object file -> the object files whose symbols it uses."""
    defined, used = {}, collections.defaultdict(set)
    for library in libraries:
        output = subprocess.check_output(["nm", "--extern-only", "--portability", library], text=True)
        member = None
        for line in output.splitlines():
            if line.endswith(":"):
                member = os.path.basename(line.rstrip("]:").split("[")[-1])
            elif line:
                symbol, kind = line.split()[:2]
                if kind == "U":
                    used[member].add(symbol)
                else:
                    defined[symbol] = member
    return {member: {defined[symbol] for symbol in symbols if symbol in defined} for member, symbols in used.items()}


def reachable(graph, start):
    found, waiting = set(), [start]
    while waiting:
        new = graph.get(waiting.pop(), set()) - found
        found |= new
        waiting += new
    return found


def find_circles(graph):
    reach = {member: reachable(graph, member) for member in graph}
    return {tuple(sorted(other for other in reach[member] if member in reach.get(other, ()))) for member in graph}


def main():
    graph = read_graph(sys.argv[2:])
    complaints = [
        f"{len(circle)} files are in one circle: {' '.join(circle)}. Move what they share into a file that calls "
        "none of them."
        for circle in sorted(find_circles(graph))
        if len(circle) > CIRCLE_MAX and not all(member.startswith(EXEMPT) for member in circle)
    ]
    n_files = len(os.listdir(os.path.join(sys.argv[1], "src", "daemon", "manager")))
    if n_files > MANAGER_FILES_MAX:
        complaints.append(f"src/daemon/manager/ has {n_files} files, more than {MANAGER_FILES_MAX}.")
    return report(complaints, f"circles of {len(graph)} object files", len(graph))


if __name__ == "__main__":
    sys.exit(main())
