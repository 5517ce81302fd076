#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The bus is documented: every member has its text, with the polkit action that gates it; every verb its call.
No token may call a method that needs manage-peers or manage-trust.

    bus.py ROOT
"""

import os
import re
import sys

from rooms import report, walk

XML = os.path.join("dbus", "org.quptime1.Manager.xml")
TABLE = os.path.join("src", "api", "methods.c")
NAMES = os.path.join("src", "rules", "base", "names.h")
PAGE = os.path.join("docs", "development", "calls.md")


def read(*parts):
    with open(os.path.join(*parts), encoding="utf-8") as f:
        return f.read()


def members_of(root):
    """Member -> its text, "" for none; of all interfaces, by the words that the manual is made of."""
    texts = {}
    for path in walk(os.path.join(root, "dbus"), [".xml"]):
        # a comment and what follows it
        found = re.finditer(r'(?s)(?:<!--((?:(?!-->).)*)-->\s*)?<(?:method|signal|property) name="(\w+)"',
                            read(root, "dbus", path))
        for one in found:
            text = (one.group(1) or "").strip()
            name = one.group(2)
            texts[path, name] = text[len(name) + 1:].strip() if text.startswith(f"{name}:") else ""
    return texts


def rows_of(root):
    """(method, the rest of its row in the table)"""
    return re.findall(r'(?ms)^ +\{ "(\w+)",(.*?) \},$', read(root, TABLE).partition("Signal signals")[0])


def gates_of(root):
    """Method -> its action, "" for none."""
    actions = dict(re.findall(r'#define (BUS_ACTION_\w+) "([^"]+)"', read(root, NAMES)))
    gates = {name: re.findall(r"BUS_ACTION_\w+", row) for name, row in rows_of(root)}
    return {name: actions[found[0]] if found else "" for name, found in gates.items()}


def verbs_of(root):
    found = set()
    for path in walk(os.path.join(root, "src", "clients", "ctl"), [".c"]):
        found.update(re.findall(r'const Verb verb_\w+ = \{\s*\.name = "([^"]+)"', read(root, "src", "clients", "ctl", path)))
    return found


def main():
    root = sys.argv[1]
    texts, gates, verbs, page = members_of(root), gates_of(root), verbs_of(root), read(root, PAGE)
    complaints = [f"{os.path.join('dbus', path)}: {name} has no text" for (path, name), text in texts.items() if not text]
    methods = {name: text for (path, name), text in texts.items() if path == os.path.basename(XML)}
    for name, action in gates.items():
        says = re.findall(r"Requires the polkit action (org\.quptime1\.[a-z-]+)", " ".join(methods.get(name, "").split()))
        if says != ([action] if action else []):
            complaints.append(f"{XML}: {name} says that it is gated by {says}, and {TABLE} by {action or 'nothing'}")
    complaints += [f"{TABLE}: a token may call {name}, which manages nodes or trust" for name, row in rows_of(root)
                   if "METHOD_TOKEN" in row and re.search("BUS_ACTION_(PEERS|TRUST)", row)]
    section = page.partition("|---|")[2]
    rows = re.findall(r"(?m)^\| `([^`]+)` \| (.+) \|$", section)
    shown = {verb for verb in verbs for words, _ in rows if f"{words} ".startswith(f"{verb} ")}
    complaints += [f"{PAGE}: the verb '{verb}' has no row" for verb in sorted(verbs - shown)]
    for words, call in rows:
        if not any(f"{words} ".startswith(f"{verb} ") for verb in verbs):
            complaints.append(f"{PAGE}: quctl has no verb '{words}'")
        for name in re.findall(r"\$quptime (\w+)", call):
            if name not in methods:
                complaints.append(f"{PAGE}: '{words}': the manager has no {name}")
    return report(complaints, f"{len(texts)} members of the bus and {len(verbs)} verbs", len(texts))


if __name__ == "__main__":
    sys.exit(main())
