# SPDX-License-Identifier: LGPL-2.1-or-later
"""A history for the demo and the pictures, in which all checks were up apart from some outages."""

import json
import time

HISTORY_DAYS = 90


def import_history(node, outages):
    """outages: (check, hours ago, minutes, cause), at most one for each check."""
    now = int(time.time())
    ids = {check["name"]: check["id"] for check in node.status()["checks"]}
    events = {now - HISTORY_DAYS * 86400: [
        {"kind": "snapshot", "entries": 1, "monthly": True},
        *({"kind": "check", "check": check, "name": name} for name, check in ids.items()),
        *({"kind": "state", "check": check, "state": "up"} for check in ids.values())]}
    for name, hours, minutes, cause in outages:
        at, state = now - hours * 3600, {"kind": "state", "check": ids[name]}
        down = {**state, "state": "down", "detail": cause, "incident": {"id": name, "since": at}}
        events.setdefault(at, []).append(down)
        events.setdefault(at + minutes * 60, []).append({**state, "state": "up"})
    entries = [{"id": str(number), "number": number, "at": at, "events": events[at]}
               for number, at in enumerate(sorted(events), 1)]
    lines = [{"quptime_history": 1, "next": len(entries) + 1, "until": now}, *reversed(entries), {"end": True}]
    node.quctl("history", "import", "-", input="".join(json.dumps(line, separators=",:") + "\n" for line in lines))
