# SPDX-License-Identifier: LGPL-2.1-or-later
"""Scripting by busctl(1) and gdbus(1): what docs/dbus.md shows is what works, and what is announced is announced once."""

import itertools
import json
import re
import shlex

import bed
from bed import Failure, harness, wait_for

WHY = bed.available()
PAGE = (bed.ROOT / "docs" / "dbus.md").read_text()
MANAGER = "org.quptime1.Manager"
QUPTIME = f"org.quptime1 /org/quptime1 {MANAGER}"


def section(title):
    return PAGE.partition(f"\n## {title}\n")[2].partition("\n## ")[0]


def call(node, member, *args):
    """The answer's values, by busctl."""
    out = node.run("busctl", "--json=short", "call", *QUPTIME.split(), member, *args).stdout
    return json.loads(out)["data"] if out.strip() else None


def plain(value):
    """What busctl prints as JSON, without the types of variants."""
    if isinstance(value, dict) and set(value) == {"type", "data"}:
        return plain(value["data"])
    if isinstance(value, dict):
        return {key: plain(one) for key, one in value.items()}
    return [plain(one) for one in value] if isinstance(value, list) else value


# ---- every verb ----

def rows():
    """(what follows quctl, the calls) in the page's order."""
    table = (bed.ROOT / "docs/development/calls.md").read_text().partition("|---|")[2]
    for words, text in re.findall(r"(?m)^\| `([^`]+)` \| (.+) \|$", table):
        yield words, re.findall(r"`(busctl [^`]+)`", text)


def names(node, kind):
    return [row["name"] for row in json.loads(node.quctl("--json=short", kind, "list").stdout)]


def row_of(node, kind, name):
    return next(row for row in json.loads(node.quctl("--json=short", kind, "list").stdout) if row["name"] == name)


def same_as_quctl(node, words, rows_, fields):
    """What busctl got is what quctl shows."""
    shown = json.loads(node.quctl("--json=short", *words).stdout)
    mine = [{field: row.get(field) for field in fields} for row in rows_]
    assert mine == [{field: row.get(field) for field in fields} for row in shown], (mine, shown)


def has_status(node, properties):
    status = node.status()
    assert properties["NodeId"] == status["node_id"] and properties["Quorum"] is status["quorum"] is True, properties
    return set(properties) >= {"Master", "Term", "ConfigVersion", "QuorumLive", "QuorumNeed", "Version", "Hint"}


def acknowledged(node):
    return sorted(row["name"] for row in node.status()["checks"] for hold in row["holds"] if hold["kind"] == "acknowledged")


def was_told(node, word):
    return lambda: any(word in mail.subject for mail in bed.shared().smtp.mails)


def expectations(node, other):
    """Verb -> what must be true when its calls have answered, given the last one's answer."""
    return {
        "init": lambda a: node.status()["node_id"] == a[0] and a[-1] == "",  # the secret was given
        "status": lambda a: has_status(node, a[0]),
        "fingerprint": lambda a: a == node.quctl("fingerprint").stdout.strip(),
        "node add 192.0.2.2:9901": lambda a: a[0] == other.node_id and len(node.status()["peers"]) == 2,
        "node list": lambda a: same_as_quctl(node, ("node", "list"), a[0], ("node_id", "advertise", "self")) or True,
        "check add http": lambda a: row_of(node, "check", "homepage")["id"] == a[0],
        "check add tcp": lambda a: row_of(node, "check", "mail")["id"] == a[0],
        "check add icmp": lambda a: row_of(node, "check", "router")["id"] == a[0],
        "check list router": lambda a: [row["name"] for row in a[0]] == ["router"],
        "check list": lambda a: a[1] == 3 + len(node.status()["peers"]) and (
            same_as_quctl(node, ("check", "list", "--all"), a[0], ("id", "name", "type", "target", "revision")) or True),
        "alert add smtp": lambda a: row_of(node, "alert", "ops")["id"] == a[0],
        "alert add discord": lambda a: row_of(node, "alert", "chat")["id"] == a[0],
        "alert list": lambda a: [row["name"] for row in a[0]] == ["ops", "chat"]
        and a[0][1]["url"] == {"kept": True},
        "check disable": lambda a: row_of(node, "check", "router")["disabled"] is True,
        "check enable": lambda a: row_of(node, "check", "router")["disabled"] is False,
        "alert disable": lambda a: row_of(node, "alert", "chat")["disabled"] is True,
        "alert enable": lambda a: row_of(node, "alert", "chat")["disabled"] is False,
        "alert edit": lambda a: "boss@example.org" in json.dumps(row_of(node, "alert", "ops")),
        "alert types": lambda a: "slack" in [row["name"] for row in a[0]],
        "alert test": lambda a: a[0][0]["delivered"] and "250" in a[0][0]["answer"] and wait_for("the mail", was_told(node, "TEST")),
        "why": lambda a: (a[0]["name"], a[0]["voters"], a[0]["source"]) == ("router", 2, "master")
        and {vote["node_id"] for vote in a[0]["votes"]} <= {node.node_id, other.node_id},
        "check edit router --dry-run": lambda a: (a[0]["state"], len(a[0]["votes"])) == ("up", 2),
        "check probe": lambda a: len(a[0]) == 2,
        "check wait": lambda a: a == [True, 1, []],
        "check private": lambda a: a[2] == "" and all(row["kind"] != "private" for row in a[0]),
        "check test": lambda a: [(row["alert"], row["delivered"]) for row in a[0]] == [("ops", True)],
        "alert default": lambda a: row_of(node, "alert", "ops")["default"] is True,
        "alert remove": lambda a: names(node, "alert") == ["ops"] and a[1] == [],
        "check edit": lambda a: row_of(node, "check", "router")["interval"] == "1m0s",
        "check remove": lambda a: names(node, "check") == ["homepage", "mail"],
        "ack": lambda a: sorted(a[0]) == acknowledged(node),
        "unack": lambda a: not acknowledged(node),
        "maintenance start": lambda a: row_of(node, "maintenance", "mail")["id"] == a[0],
        "maintenance add": lambda a: row_of(node, "maintenance", "patches")["id"] == a[0],
        "maintenance list": lambda a: [row["name"] for row in a[0]] == ["mail", "patches"] and a[0][0]["active"],
        "maintenance extend": lambda a: row_of(node, "maintenance", "mail")["duration"] == "1h30m0s",
        "maintenance edit": lambda a: row_of(node, "maintenance", "mail")["reason"] == "kernel",
        "maintenance end": lambda a: names(node, "maintenance") == ["patches"],
        "maintenance remove": lambda a: not names(node, "maintenance"),
        "check add beat": lambda a: row_of(node, "check", "backup")["id"] == a[0],
        "beat": lambda a: row_of(node, "check", "backup")["beat_message"] == "done",
        "report --send": lambda a: a[0][0]["delivered"] and wait_for("the report", was_told(node, "REPORT")),
        "report": lambda a: [row["name"] for row in a[0]] == ["mail"] and a[1] == "",
        "check show": lambda a: all(row["minimum"] * row["count"] <= row["sum"] for row in a[0]),
        "history export": lambda a: a[0].endswith('{"end":true}\n') and a[1] == "",
        "history": lambda a: a[1] == "" and a[2]["until"],
        "page add": lambda a: row_of(node, "page", "public")["id"] == a[0],
        "page edit": lambda a: row_of(node, "page", "public")["title"] == "Status",
        "page list": lambda a: [row["name"] for row in a[0]] == ["public"],
        "page show": lambda a: a[0]["title"] == "Status",
        "page write": lambda a: a[0]["title"] == "Status",
        "note add": lambda a: wait_for("the note", lambda: a[0] in node.sh("quctl --json=short note list")),
        "note list": lambda a: [row["text"] for row in a[0]] == ["Mail is slow."],
        "page remove": lambda a: not names(node, "page"),
        "doctor": lambda a: {"cluster", "icmp", "disk", "watchdog"} <= {row["name"] for row in a[0]},
        "config show": lambda a: a[1] == node.status()["version"] and "{kept: true}" in node.quctl("config", "show").stdout,
        "config diff": lambda a: [(row["kind"], row["field"], row["to"]) for row in a[0]]
        == [("changed", "interval", "45s")] and a[1] == [],
        "config apply": lambda a: row_of(node, "check", "mail")["interval"] == "45s" and a[0] == node.status()["version"],
        "token add": lambda a: a[0].startswith("quptime_api_") and names(node, "token") == ["ci"],
        "token certificates": lambda a: a[0] == node.quctl("token", "certificates").stdout and "CERTIFICATE" in a[0],
        "token list": lambda a: [(row["name"], row["tags"]) for row in a[0]] == [("ci", ["preview"])],
        "token remove": lambda a: not names(node, "token"),
        "trust list": lambda a: [row["node_id"] for row in a[0]].count(other.node_id) == 1,
        "cluster edit": lambda a: "election_timeout: 2s" in node.quctl("config", "show").stdout,
        "node edit": lambda a: "192.0.2.2:9901" in node.quctl("node", "list").stdout,
        "node remove": lambda a: wait_for("it is gone", lambda: len(node.status()["peers"]) == 1),
        "node invite": lambda a: a[0] in node.sh("quctl node invitations") and a[1].startswith("quptime_join_"),
        "node invitations": lambda a: [set(row) for row in a[0]] == [{"id", "replaces", "invited_by", "expires"}],
        "node uninvite": lambda a: node.sh("quctl --json=short node invitations") == "[]",
        "node rotate-key": lambda a: a[0] == node.sh("quctl fingerprint"),
        "cluster rotate-secret": lambda a: bed.SECRET not in node.sh("cat /etc/quptime/node.yaml"),
        "join": lambda a: a[2] == "192.0.2.1:9901" and len(node.status()["peers"]) == 2,
        "node replace": lambda a: a[0] in node.sh("quctl node invitations") and len(node.status()["peers"]) == 1,
        "node token": lambda a: a[0].startswith("quptime_node_"),
        "node add 192.0.2.2 --token-file": lambda a: a[1] == "bravo" and len(node.status()["peers"]) == 2,
        "node reset": lambda a: "quctl init" in node.quctl("status", check=False).stderr,
    }


def test_every_verb_as_a_plain_call():
    if WHY:
        return WHY
    node, other, _ = sorted(bed.shared().fresh(), key=lambda node: node.name)  # the page's addresses
    for each in (node, other):
        each.sh(f"grep -q mail.example.org /etc/hosts || echo '{bed.WORLD} mail.example.org example.org' >>/etc/hosts")
    # one has its sockets alone, the other nothing but the bus, and that is enough for the first call and the first peer
    other.systemctl("start", "quptime.socket", "quptime-control.socket")
    other.quctl("init", "--advertise", f"{other.address}:9901", "--secret", bed.SECRET, socket=True)
    other.node_id = other.status()["node_id"]
    assert not node.is_active() and not node.is_active("quptime.socket")
    expected, done = expectations(node, other), set()
    for words, calls in rows():
        verb = next((verb for verb in expected if f"{words} ".startswith(f"{verb} ")), None)
        if not calls:
            continue
        assert verb, f"nothing is expected of '{words}'"
        token = ""
        if verb == "join":
            other.sh(f"quctl node reset --yes && quctl init --advertise {other.address}:9901")
            other.node_id, token = other.status()["node_id"], other.sh("quctl -q node invite")
        if verb.endswith("--token-file"):
            other.sh("quctl node reset --yes")
            token = other.sh("quctl -q node token")
        about = node.node_id if verb == "node reset" else other.node_id
        answer = None
        for command in calls:
            script = "\n".join((f"quptime='{QUPTIME}'", f"SECRET='{bed.SECRET}'", f"NODE_ID={about}",
                                f"FINGERPRINT={other.quctl('fingerprint').stdout.strip()}",
                                "FILE=/tmp/document.yaml", f"TOKEN={token}",
                                "INVITATION=$(quctl node invitations 2>/dev/null | awk 'END { print $1 }')",
                                "quctl config show 2>/dev/null | sed 's/interval: 10s/interval: 45s/' >$FILE",
                                command.replace("busctl ", "busctl --json=short ", 1)))
            print(f"# {words}: {command}", flush=True)
            ran = node.run("sh", "-c", script, check=False, timeout=150)
            if ran.returncode != 0:
                raise Failure(f"{words}: {ran.stdout}{ran.stderr}")
            answer = plain(json.loads(ran.stdout)["data"]) if ran.stdout.strip() else None
        if not expected[verb](answer):
            raise Failure(f"{words}: {answer}")
        if verb == "init":
            node.node_id = node.status()["node_id"]
        done.add(verb)
    assert done == set(expected), set(expected) - done


def test_what_the_page_shows():
    if WHY:
        return WHY
    node = bed.shared().cluster()
    node.quctl("check", "remove", "homepage")  # the page adds its own
    ran = []
    for block in re.findall(r"(?s)```console\n(.*?)```", PAGE):
        for command in re.findall(r"(?m)^[$#] ((?:.*\\\n)*.*)", block):
            if "monitor" in command:
                continue
            if "ListIncidentCards" in command:
                node.bed.all_see("web1", "down", [node])
            node.sh(command)
            ran.append(command)
    node.quctl("check", "remove", "web1")
    assert len(ran) >= 8, ran
    assert any("gdbus call" in command for command in ran) and any("--address" in command for command in ran), ran
    wait_for("all as before", lambda: "homepage" not in names(node, "check"))


# ---- what tools show ----

def members_in(xml):
    return set(re.findall(r'<(?:method|signal|property) name="(\w+)"', xml))


def test_introspection_reads_well():
    if WHY:
        return WHY
    node = bed.shared().cluster()
    tree = node.sh("busctl tree --list org.quptime1").splitlines()
    objects = plain(json.loads(node.sh(
        "busctl --json=short call org.quptime1 /org/quptime1 org.freedesktop.DBus.ObjectManager GetManagedObjects"))["data"])[0]
    assert set(objects) <= set(tree) and "/org/quptime1" in tree and "/org/freedesktop/LogControl1" in tree, tree
    assert sum(path.startswith("/org/quptime1/peer/") for path in objects) == 3, objects
    for kind, path in [(next(i for i in interfaces if i.startswith("org.quptime1.")), path)
                       for path, interfaces in objects.items()] + [(MANAGER, "/org/quptime1")]:
        documented = members_in((bed.ROOT / "dbus" / f"{kind}.xml").read_text())
        text = node.sh(f"busctl introspect org.quptime1 {path} {kind}")
        assert set(re.findall(r"(?m)^\.(\w+)", text)) == documented, text
        assert not re.search(r"(?i)\berror", text), text
        text = node.sh(f"gdbus introspect --system --dest org.quptime1 --object-path {path}")
        for name in documented:
            assert re.search(rf"\b{name}\b", text), (name, text)
    # arguments have names, values are there
    text = node.sh("gdbus introspect --system --dest org.quptime1 --object-path /org/quptime1")
    assert re.search(r"AddNode\(in +s address,\s+in +s fingerprint,\s+out s node_id,\s+out s name,\s+out t version\)", text), text
    assert "readonly b Quorum = true;" in text, text


# ---- what is announced ----

def announced(node):
    """(path, interface, changed properties) of each PropertiesChanged since the monitor was started; signals, too."""
    found, signals = [], []
    for line in node.sh("cat /tmp/monitor.json").splitlines():
        if not line.startswith("{"):
            continue
        message = json.loads(line)
        if message.get("member") == "PropertiesChanged":
            interface, changed, _ = message["payload"]["data"]
            found.append((message["path"], interface, plain(changed)))
        elif message.get("type") == "signal":
            signals.append((message["member"], message["payload"]["data"]))
    return found, signals


def monitor(node):
    node.sh("systemctl stop test-monitor 2>/dev/null; rm -f /tmp/monitor.json;"
            "systemd-run -q --collect --unit test-monitor -p StandardOutput=file:/tmp/monitor.json "
            "busctl --json=short monitor org.quptime1")
    wait_for(f"{node.name} is monitored", lambda: node.run(
        "busctl", "--json=short", "call", *QUPTIME.split(), "ListPeers") and '"ListPeers"' in node.sh("cat /tmp/monitor.json"))


def test_one_announcement_for_each_flip_on_each_node():
    if WHY:
        return WHY
    shared = bed.shared()
    # The first UP changes the state's record, which is announced. Earlier tests have left other UP mails.
    master, target = shared.cluster(), shared.http.url + "flips"
    master.quctl("check", "remove", "homepage")
    master.quctl("check", "add", "http", "homepage", target, *bed.FAST)
    wait_for("its UP was mailed", lambda: any(target in mail.text for mail in shared.smtp.mails), 60)
    path = "/org/quptime1/check/" + node_path(shared.nodes[0])
    for node in shared.nodes:
        monitor(node)
    try:
        for state in ("down", "up"):
            shared.goes(state)
        for node in shared.nodes:
            wait_for("both transitions were told", lambda node=node: len(
                [s for s in announced(node)[1] if s[0] == "CheckStateChanged"]) == 2)
            found, signals = announced(node)
            health = {"State", "Since", "Detail", "Reasons", "Total", "StaleSince", "StaleReason", "LateSince"}
            # nothing besides, of this or any other object
            for where, interface, changed in found:
                assert (where, interface, set(changed)) == (path, "org.quptime1.Check", health), found
            # A late vote or a first error is announced too, with the state that stays.
            states = ["up"] + [changed["State"] for _, _, changed in found]
            assert [state for state, _ in itertools.groupby(states)] == ["up", "down", "up"], found
            assert all(one != other for one, other in zip(found, found[1:])), found
            assert any("status 500" in changed["Detail"] for _, _, changed in found if changed["State"] == "down"), found
            told = [data[1:4] for member, data in signals if member == "CheckStateChanged"]
            assert told == [["homepage", "up", "down"], ["homepage", "down", "up"]], told
    finally:
        for node in shared.nodes:
            node.systemctl("stop", "test-monitor", check=False)


def node_path(node):
    """The last word of homepage's path, from the tree itself."""
    objects = node.sh("busctl tree --list org.quptime1").splitlines()
    for path in objects:
        if path.startswith("/org/quptime1/check/"):
            name = node.sh(f"busctl get-property org.quptime1 {shlex.quote(path)} org.quptime1.Check Name")
            if name == 's "homepage"':
                return path.rpartition("/")[2]
    raise Failure(f"no homepage among {objects}")


if __name__ == "__main__":
    bed.main_of(globals())
