# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds the monitors of a file that the cluster has already.

A name alone proves nothing: the cluster's check "db" may watch another server, and the name that is derived from a URL
depends on the other URLs of the list. So a monitor is an existing check if one of these holds, in this order:

1. Both probe the same target, and expect the same of it.
2. An import has made the check of this monitor, which the check's ID shows. Users rename such checks, and correct them.
3. Both have the same name and target, and the check expects at least as much. A job has no target, so its name must do.
   The web interface reads the cluster without its keys. A target with "***" may be anyone's, so it counts only here.

A check stands for only one monitor. So two monitors of one URL stay two checks."""

import collections
import hashlib
import re
import secrets
from collections.abc import Callable, Hashable

from .databases import family_of, have_same_type
from .fields import Entry
from .names import without_login
from .source import parse_duration

# The web interface removes the other tags of an import when it enables a check. This one stays until the check's page
# is imported.
PAGE_TAG = "import:page"

SETTINGS = """invert method data headers http_server_name server_name database send resolvers follow ip tls starttls
              body_match body_regex conditions match dns_record dns_answers dns_exact dns_rcode grpc_service""".split()
# Each monitor has its own default for a site that works. The last one is that of a list of URLs.
USUAL_STATUSES = ("", "200", "200-299", "200-300,304-306,309-399")
IMPORTED = "8001-8001"  # the third and fourth group of the ID of an imported check
MARK_DIGITS = 12  # the last group
MASK = "***"  # as in base/url-mask.h


def target_of(check: Entry) -> str:
    """The cluster hides a login. "HTTPS://Example.com" is "https://example.com/"."""
    target = without_login(check.get("target", ""))
    url = re.fullmatch(r"(\w+://[^/?#]*)/?(.*)", target)
    return f"{url[1].lower()}/{url[2]}" if url else target


def hides_key_of(check: Entry, monitor: Entry) -> bool:
    """The target "https://example.com/a?key=***" may be "https://example.com/a?key=k9Zx7Qw2Lm4N", and no other path."""
    shown = target_of(check)
    if MASK not in shown or shown == target_of(monitor):
        return False
    path, separator, query = shown.partition("?")
    in_path = "[^/?]+".join(map(re.escape, path.split(MASK)))
    in_query = "[^&]+".join(map(re.escape, (separator + query).split(MASK)))
    return bool(re.fullmatch(in_path + in_query, target_of(monitor)))


def may_have_same_target(monitor: Entry, check: Entry) -> bool:
    return target_of(monitor) == target_of(check) or hides_key_of(check, monitor)


def expectations_of(check: Entry) -> frozenset[tuple[str, str]]:
    """Pairs of a field and its value. The cluster's values are all texts, so True must equal "true"."""
    pairs = {(field, "true" if check[field] is True else str(check[field])) for field in SETTINGS if check.get(field)}
    # The daemon keeps comparisons apart, and the repair of one changes its blanks.
    pairs |= {("json", text.replace(" ", "")) for text in check.get("json", []) + check.get("json_comparisons", [])}
    pairs |= {(field, str(float(seconds))) for field in ("slower_than", "every", "grace")
              if (seconds := parse_duration(check.get(field, "")))}
    if check.get("proxy"):
        pairs.add(("proxy", without_login(check["proxy"])))
    if (statuses := str(check.get("expect_status", ""))) not in USUAL_STATUSES:
        pairs.add(("expect_status", statuses))
    return frozenset(pairs)


def probe_of(check: Entry) -> Hashable:
    return family_of(check), target_of(check), expectations_of(check)


def stem_of(check: Entry) -> str:
    """The name without what tells it from another one: "Shop (2)" and "example.com/a~1f2e3d4c"."""
    return re.sub(r"(~[0-9a-f]{8})?( \(\d+\))*$", "", check["name"], count=1)


def mark_of(monitor: Entry) -> str:
    facts = stem_of(monitor), family_of(monitor), target_of(monitor), sorted(expectations_of(monitor))
    return hashlib.sha256(ascii([*facts, monitor.get("token")]).encode()).hexdigest()[:MARK_DIGITS]


def new_id(monitor: Entry) -> str:
    """A UUID of version 8, which has a free layout (RFC 9562). It ends with the mark of the monitor. Its beginning is
    random, so a check that is removed and imported again starts a new history."""
    return f"{secrets.token_hex(4)}-{secrets.token_hex(2)}-{IMPORTED}-{mark_of(monitor)}"


def mark_in_id(check: Entry) -> str | None:
    return check.get("id", "").partition(f"-{IMPORTED}-")[2] or None


def is_namesake(monitor: Entry, check: Entry) -> bool:
    """For two of the same name."""
    if not have_same_type(monitor, check):
        return False
    # A check that 1.8.0 has imported has no mark. If its user has corrected it, only this tag finds it.
    if monitor["type"] == "beat" or (PAGE_TAG in check.get("tags", []) and not mark_in_id(check)):
        return True
    return may_have_same_target(monitor, check) and bool(monitor.get("invert")) == bool(check.get("invert")) and \
        expectations_of(monitor) <= expectations_of(check)


class Pairing:
    def __init__(self, monitors: list[Entry], checks: list[Entry]) -> None:
        self.monitors, self.checks = monitors, checks
        self.pairs: dict[int, Entry] = {}  # id() of a monitor -> its check

    def pair(self, key_of_monitor: Callable[[Entry], Hashable], key_of_check: Callable[[Entry], Hashable],
             fits: Callable[[Entry, Entry], bool] = lambda monitor, check: True) -> None:
        """Pairs those with equal keys that are still single. None equals nothing."""
        taken = set(map(id, self.pairs.values()))
        candidates = collections.defaultdict(list)
        for check in self.checks:
            if id(check) not in taken and (key := key_of_check(check)) is not None:
                candidates[key].append(check)
        for monitor in self.monitors:
            equals = candidates.get(key_of_monitor(monitor), []) if candidates and id(monitor) not in self.pairs else []
            index = next((index for index, check in enumerate(equals) if fits(monitor, check)), None)
            if index is not None:
                self.pairs[id(monitor)] = equals.pop(index)


def recognize(monitors: list[Entry], checks: list[Entry]) -> dict[int, Entry]:
    """From the id() of a monitor to its existing check."""
    # probe_of() is slow, and most checks of a large cluster have nothing to do with the file.
    names = {monitor["name"] for monitor in monitors}
    targets = {target_of(monitor) for monitor in monitors}

    def name_and_probe(entry: Entry) -> Hashable:
        return (entry["name"], probe_of(entry)) if entry["name"] in names else None

    def probe_with_target(entry: Entry) -> Hashable:
        return probe_of(entry) if entry.get("target") and target_of(entry) in targets else None

    pairing = Pairing(monitors, [check for check in checks if "name" in check and "type" in check])
    pairing.pair(name_and_probe, name_and_probe)
    pairing.pair(probe_with_target, probe_with_target)
    pairing.pair(mark_of, mark_in_id)
    pairing.pair(lambda monitor: monitor["name"], lambda check: check["name"], is_namesake)
    return pairing.pairs
