# SPDX-License-Identifier: LGPL-2.1-or-later
"""Promise 4: what is owed arrives, in order, each DOWN with its RECOVERED; what comes twice is the same message and
came twice because nobody could know."""

import hashlib
import re

from records import DELIVERED, GAVE_UP, MASTER, MASTER_NO_MORE, REFUSED
from rules_verdicts import spans, transitions

NOTICE = re.compile(r"-# notice ([0-9a-f]{25})$")
EVENT = re.compile(r"(DOWN|RECOVERED|UP) (\w+)")
GATHER, CALM = 0.5, 2.0  # seconds, instead of 10 s and 10 min
WATCHED = ("web", "port", "ping")
# what can keep an answer, or the news of it, from being known
TROUBLE = ("kill", "kill-all", "stop", "disk-full", "disk-refuses", "disk-sync-fails", "disk-slow", "cut-pair",
           "cut-one-way", "cut-from-peers", "cut-from-all", "cut-from-world", "split", "delay")
SLACK = 1.0


def short_id(notice):
    return hashlib.sha256(notice.encode()).hexdigest()[:25]


def notices(records):
    """Every notice id that a daemon ever named, by the Message-ID that belongs to it."""
    ids = {line["QUPTIME_NOTIFICATION"] for line in records.journal if line.get("QUPTIME_NOTIFICATION")}
    return {short_id(i): i for i in ids}


def attempts(records):
    """(notice, recipient) -> what reached a receiver whole, in the order in which it did."""
    by_hash, found = notices(records), {}
    for line in records.mail:
        if line["taken"]:
            left = line["message_id"].strip("<>").split(".quptime@")[0]
            found.setdefault((by_hash.get(left[:25], f"unknown {left}"), line["recipient"]), []).append(line)
    for line in records.hook:
        match = NOTICE.search(line["content"])
        name = by_hash.get(match[1], "unknown") if match else "unknown"
        if line["taken"]:
            found.setdefault((name, "webhook"), []).append(line)
    for lines in found.values():
        lines.sort(key=lambda line: line["dot"])
    return found


def events(line):
    """[(event, check)] as a reader finds them: in the title, or in one line each. Ends come first."""
    title, *body = (line.get("content") or f"{line['subject']}\n{line['bytes']}").splitlines()
    found = [match.groups() for match in map(EVENT.match, body) if match] or EVENT.findall(title)
    return sorted(found, key=lambda pair: pair[0] == "DOWN")


def channels(records):
    return (*records.run["recipients"], "webhook")


def received(records):
    """(recipient, check) -> [(time, event)] of first arrivals."""
    firsts = {(channel, check): [] for channel in channels(records) for check in WATCHED}
    for (_, recipient), lines in sorted(attempts(records).items(), key=lambda item: item[1][0]["dot"]):
        for event, check in events(lines[0]):
            firsts.setdefault((recipient, check), []).append((lines[0]["dot"], event))
    return firsts


def n_refused(records, channel, check, event):
    return len({line["QUPTIME_NOTIFICATION"] for line in records.journal if line.get("MESSAGE_ID") == REFUSED and
                (line["QUPTIME_RECIPIENT"], line["QUPTIME_CHECK"], line["QUPTIME_EVENT"]) == (channel, check, event)})


def history(records, check):
    """[(time, event)] of the check's transitions."""
    return [(line["t"], "DOWN" if line["QUPTIME_TO"] == "down" else "RECOVERED" if number > 1 else "UP")
            for (name, number), line in sorted(transitions(records).items()) if name == check]


def had_time(records, begin, end):
    """Whether one master could work for a while during a state. A commit shows that it still had its lease."""
    def worked(since, until):
        master = [line for line in records.journal if line.get("MESSAGE_ID") == MASTER and line["t"] < until][-1]
        slow = spans(records.fault, lambda x: x["kind"] in ("stop", "disk-slow") and x["node"] == master["node"])
        return max(begin, master["t"]) < since and not any(a < until and b > since for a, b, _ in slow)

    needed = 2 * GATHER + SLACK * records.run.get("patience", 1)
    commits = [(x["begin"], x["end"]) for x in records.client if x["result"] == "done" and begin < x["end"] < end]
    return any(worked(asked - needed, done) for asked, done in [(end, end), *commits])


def required(records, check):
    """The events that must be reported. From its third outage on, a flapping check is silent."""
    clocks_jump = any("clock" in line["kind"] for line in records.fault)
    states, outages, up_at = history(records, check), 0, -1e12
    for (begin, event), (end, _) in zip(states, [*states[1:], (1e12, None)]):
        if event == "RECOVERED":
            up_at = begin
            continue
        if event == "DOWN":
            is_new = not clocks_jump and had_time(records, up_at + CALM, begin)
            outages = 1 if is_new else outages + 1
            if outages > 2 or (outages == 2 and not had_time(records, up_at, begin)):
                continue
        if had_time(records, begin, end):
            yield begin, event


# ---- rules ----

def every_message_is_of_a_transition(records, verdict):
    for (notice, recipient), lines in attempts(records).items():
        if notice.startswith("unknown") or not events(lines[0]):
            yield f"{recipient} got {lines[0].get('subject') or lines[0]['content'][:60]!r} ({notice}), which no node made"
        verdict.count("messages delivered")
        verdict.count("messages about several checks", len(events(lines[0])) > 1)
    for (channel, check), arrivals in received(records).items():
        unused = iter(history(records, check))
        for at, event in arrivals:
            if not any(what == event and when < at + SLACK for when, what in unused):
                yield f"{channel} got {event} of {check} at {at:.2f}, which belongs to no transition"


def every_owed_message_is_delivered(records, verdict):
    for (channel, check), arrivals in received(records).items():
        due = list(required(records, check))
        for i, (begin, event) in enumerate(due):
            n = sum(what == event and at > begin - SLACK for at, what in arrivals)
            if n + n_refused(records, channel, check, event) < sum(what == event for _, what in due[i:]):
                yield f"{channel} lacks {event} of {check}, at {begin:.2f} or later"
            verdict.count(f"{event} required")


def refusals_are_the_relays(records, verdict):
    """What a daemon calls refused for good was refused so, by that relay, at that time."""
    for line in records.journal:
        if line.get("MESSAGE_ID") == GAVE_UP:
            yield f"{line['node']} gave up {line['QUPTIME_NOTIFICATION']}"
        if line.get("MESSAGE_ID") != REFUSED:
            continue
        if line["QUPTIME_RECIPIENT"] == "webhook":
            said = any(h["status"] == 400 and short_id(line["QUPTIME_NOTIFICATION"]) in h["content"] and h["begin"] < line["t"]
                       for h in records.hook)
        else:
            said = any(m["how"] == "550" and m["recipient"] == line["QUPTIME_RECIPIENT"] and not m["taken"] and
                       m["begin"] < line["t"] for m in records.mail)
        if not said:
            yield f"{line['node']} says that {line['QUPTIME_NOTIFICATION']} to {line['QUPTIME_RECIPIENT']} was refused; the relay " \
                  f"did not"


def n_unpaired(arrivals):
    """How often DOWN has no RECOVERED after it, and RECOVERED no DOWN before it."""
    order = [event for _, event in arrivals]
    pairs = list(zip(order, order[1:])).count(("DOWN", "RECOVERED"))
    return order.count("DOWN") - pairs, order.count("RECOVERED") - pairs


def messages_come_in_order(records, verdict):
    for (channel, check), arrivals in received(records).items():
        order = [event for _, event in arrivals]
        if "UP" in order[1:] or n_unpaired(arrivals)[1] > n_refused(records, channel, check, "DOWN"):
            yield f"{channel} got the messages about {check} in the order {order}"


def each_down_has_its_recovered(records, verdict):
    for (channel, check), arrivals in received(records).items():
        alone = n_unpaired(arrivals)[0]
        if alone > n_refused(records, channel, check, "RECOVERED"):
            yield f"{channel} got DOWN of {check} and no RECOVERED"
        verdict.count("DOWN with its RECOVERED", sum(event == "DOWN" for _, event in arrivals) - alone)


def messages_keep_their_distance(records, verdict):
    """Bytes that have left a daemon can still be held up by a fault."""
    trouble = spans(records.fault, lambda x: x["kind"] in ("stop", "delay", "cut-from-world", "cut-from-all"))
    for channel in channels(records):
        times = sorted(lines[0]["dot"] for (_, to), lines in attempts(records).items() if to == channel)
        for a, b in zip(times, times[1:]):
            if b - a < GATHER and not any(begin < b and end + SLACK > a for begin, end, _ in trouble):
                yield f"{channel} got two messages within {b - a:.2f} s, at {b:.2f}"


def repeats_are_the_same_message(records, verdict):
    for (notice, recipient), lines in attempts(records).items():
        for line in lines[1:]:
            for field in ("message_id", "bytes"):
                if line.get(field) != lines[0].get(field):
                    yield f"{recipient} got {notice} again with another {field}"


def why(records, trouble, a, b):
    """Why a second attempt may have been made after a first one that the receiver took."""
    if not a["answered"]:
        return f"the receiver took it and did not answer ({a['how']})"
    for begin, end, line in trouble:
        if line.get("node") not in (None, a["node"]) and a["node"] not in (line.get("other"), *line.get("group", [])) \
                and line["kind"] != "split":
            continue
        if begin < b["dot"] and end > a["begin"]:
            return f"{a['node']} had trouble: {line['kind']}"
    for line in records.journal:
        if line.get("MESSAGE_ID") == MASTER_NO_MORE and line["node"] == a["node"] and a["begin"] <= line["t"] <= b["dot"]:
            return f"{a['node']} lost its lease"
    return master_was_lost(records, a, b)


def master_was_lost(records, a, b):
    """A node that sends for the master reports to that master alone. It never repeats the message itself."""
    events = [line for line in records.journal if line.get("MESSAGE_ID") in (MASTER, MASTER_NO_MORE)]
    before = [line["node"] for line in events if line["MESSAGE_ID"] == MASTER and line["t"] <= a["begin"]]
    if a["node"] != b["node"] and before and before[-1] != a["node"] and \
            any(a["begin"] <= line["t"] <= b["dot"] for line in events):
        return f"{a['node']} sent it for {before[-1]}, which lost its lease"
    return None


def repeats_are_explained(records, verdict):
    trouble = spans(records.fault, lambda x: x["kind"] in TROUBLE)
    slack = SLACK * records.run.get("patience", 1)
    known = {}
    for line in records.journal:
        if line.get("MESSAGE_ID") == DELIVERED:
            key = line["QUPTIME_NOTIFICATION"], line["QUPTIME_RECIPIENT"]
            known[key] = min(known.get(key, 1e12), line["t"])
    for key, lines in attempts(records).items():
        for a, b in zip(lines, lines[1:]):
            reason = why(records, trouble, a, b)
            what = f"{key[0]} to {key[1]}: {a['node']} at {a['dot']:.2f}, {b['node']} at {b['dot']:.2f}"
            if not reason:
                yield f"{what}: nothing explains the second one"
                continue
            late = any(t[2].get("node") in (None, b["node"]) and t[0] < b["dot"] and t[1] > b["dot"] - 8 for t in trouble)
            if known.get(key, 1e12) + slack < b["begin"] and not late:
                yield f"{what}: the first was known to all since {known[key]:.2f}"
            verdict.count("repeats, all explained")
            verdict.repeats.append(f"{what}: {reason}")


def the_outbox_is_empty(records, verdict):
    for final in records.final:
        for alert in final["alerts"]:
            if alert["pending"]:
                yield f"{final['node']} still owes {alert['pending']} to {alert['name']}"


RULES = (
    every_message_is_of_a_transition, every_owed_message_is_delivered, refusals_are_the_relays, messages_come_in_order,
    each_down_has_its_recovered, messages_keep_their_distance, repeats_are_the_same_message, repeats_are_explained,
    the_outbox_is_empty)
