#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The order of the rooms: no file of src/ includes a header of a later room, headers include each other in no
circle, the clients (ctl/, tui/, applet/) reach the daemon over the bus only, and the applet uses no code for
terminals (ctl/, tui/).

    includes.py ROOT [ORDER]    ORDER: the src/meson.build that lists the rooms, default ROOT's own
"""

import os
import re
import sys

from rooms import FORMER, find_included, group_of, read_rooms, report, room_of, walk

INCLUDE = re.compile(r'^\s*#\s*include\s+"([^"]+)"')

# Clients also use the pure rooms that read the configuration and render messages, but none of these.
DECIDING_ROOMS = ["rules/consensus", "rules/schedule", "rules/verdict", "rules/core"]
FORMER_FOR_CLIENTS = "former/screen-text.h"  # replies of the daemon have sentences of the history
ONLY = {
    "clients/applet": [
        "clients/applet", "rules/base", "rules/model", "rules/problems", "clients/client", "api", "clients/display"
    ]
}


def is_of_daemon(room):
    return room in (*DECIDING_ROOMS, FORMER) or group_of(room) in ("io", "daemon")


def read_includes(source, path):
    with open(os.path.join(source, path), encoding="utf-8") as f:
        for number, line in enumerate(f, 1):
            match = INCLUDE.match(line)
            if match:
                yield number, match.group(1)


def check_order(source, files, order):
    for path in files:
        room = room_of(path)
        if room is not None and room not in order:
            yield f"src/{path}:1: the room {room}/ is not in the list of rooms"
            continue
        for number, name in read_includes(source, path):
            at = f"src/{path}:{number}: includes {name}"
            target = find_included(source, name)
            if target is None:
                yield f"{at}, which is no path from a room"
            elif room is None:
                continue  # the mains, where everything meets
            elif room_of(target) is None:
                yield f"{at}, which belongs to no room"
            elif room_of(target) == FORMER and (group_of(room) != "clients" or target == FORMER_FOR_CLIENTS):
                continue
            elif order.index(room_of(target)) > order.index(room):
                yield f"{at}, but {room_of(target)}/ comes after {room}/"
            elif room_of(target) not in ONLY.get(room, order):
                yield f"{at}, but {room}/ may include only {' and '.join(ONLY[room])}"
            elif group_of(room) == "clients" and is_of_daemon(room_of(target)):
                yield f"{at}, but the client reaches the daemon over the bus only"


def check_cycles(source, files):
    headers = [path for path in files if path.endswith(".h")]
    graph = {path: [find_included(source, name) for _, name in read_includes(source, path)] for path in headers}
    done, trail = set(), []

    def visit(path):
        if path in trail:
            yield "src/" + " -> ".join(trail[trail.index(path) :] + [path]) + ": headers in a circle"
            return
        if path in done or path not in graph:
            return
        trail.append(path)
        for target in graph[path]:
            yield from visit(target)
        trail.pop()
        done.add(path)

    for path in sorted(graph):
        yield from visit(path)


def main():
    root = sys.argv[1]
    source = os.path.join(root, "src")
    order = read_rooms(sys.argv[2] if len(sys.argv) > 2 else os.path.join(source, "meson.build"))
    files = walk(source, [".c", ".h"])
    complaints = [*check_order(source, files, order), *check_cycles(source, files)]
    return report(complaints, f"includes of {len(files)} files", len(files))


if __name__ == "__main__":
    sys.exit(main())
