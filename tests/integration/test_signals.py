#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""A client that only follows signals is right.

Three daemons each have a bus with an unmodified GDBusObjectManagerClient. The test deals steps from shuffled decks of
100: changes, outages, restarts, resets and joins. After each step it does nothing until every client has the objects
and properties of its daemon. It deals one deck, or ten with QUPTIME_LONG=1. QUPTIME_SEED chooses other steps.
"""

import collections
import contextlib
import json
import os
import random
import re
import signal
import subprocess

import harness
from harness import Failure
from test_http import HTTP, get, served

from gi.repository import Gio, GLib

NAME, PATH = "org.quptime1", "/org/quptime1"
SILENT = {"Ok", "Performance", "ResponseTime", "LastSeen", "Pending", "Time", "UnstableDetail", "Dissent",
          "RecentProbes", "RecentFailed", "Outage"}


class CallError(Failure):
    def __init__(self, method, error):
        super().__init__(f"{method}: {error.message}")
        self.name = (Gio.DBusError.get_remote_error(error) or "").rpartition(".")[2]


def wait_until(what, condition):
    def with_signals():
        while GLib.MainContext.default().iteration(False):
            pass
        return condition()
    return harness.wait_until(what, with_signals, every=0.02)


def fields(**values):
    types = {str: "s", bool: "b", int: "t", list: "as"}
    return {key: GLib.Variant(types[type(value)], value) for key, value in values.items()}


def entries(dictionary):
    for i in range(dictionary.n_children()):
        entry = dictionary.get_child_value(i)
        yield entry.get_child_value(0).get_string(), entry.get_child_value(1)


class Node(harness.Node):
    """A daemon on a bus of its own, and the clients that outlive it."""

    def __init__(self, cluster, name):
        super().__init__(cluster.base, name)
        self.bus_address = f"unix:path={cluster.base}/{name}.bus"
        broker = subprocess.Popen(
            ["dbus-daemon", "--session", "--nofork", "--print-address", f"--address={self.bus_address}"],
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, preexec_fn=harness.die_with_parent)
        cluster.cleanup.callback(broker.communicate)
        cluster.cleanup.callback(broker.kill)
        broker.stdout.readline()
        self.bus = Gio.DBusConnection.new_for_address_sync(
            self.bus_address,
            Gio.DBusConnectionFlags.AUTHENTICATION_CLIENT | Gio.DBusConnectionFlags.MESSAGE_BUS_CONNECTION)
        self.client = Gio.DBusObjectManagerClient.new_sync(
            self.bus, Gio.DBusObjectManagerClientFlags.DO_NOT_AUTO_START, NAME, PATH, None, None, None)
        self.manager = Gio.DBusProxy.new_sync(
            self.bus, Gio.DBusProxyFlags.DO_NOT_AUTO_START, None, NAME, PATH, f"{NAME}.Manager")
        self.announced, self.notes = set(), []
        self.compared = {}  # to save time: the properties that a proxy agreed with, until its next signal
        self.client.connect("interface-proxy-properties-changed", self.on_properties)
        self.manager.connect("g-signal", self.on_signal)

    def on_properties(self, client, owner, proxy, changed, invalidated):
        self.compared.pop(proxy, None)
        self.announced.update(name for name, _ in entries(changed))

    def on_signal(self, proxy, sender, name, arguments):
        if name == "NoteChanged":
            self.notes.append(arguments.unpack())

    def _inside(self, command):
        return [str(command[0]), "--user"]

    def start(self):
        super().start(wait=False, DBUS_SESSION_BUS_ADDRESS=self.bus_address)
        wait_until(f"{self.name} is on its bus", lambda: self.alive() and self.call("ListPeers"))

    def call_variant(self, interface, method, signature="", *arguments):
        try:
            return self.bus.call_sync(NAME, PATH, interface, method, GLib.Variant(f"({signature})", arguments), None,
                                      Gio.DBusCallFlags.NO_AUTO_START, harness.HANG_SECONDS * 1000)
        except GLib.Error as error:
            raise CallError(method, error) from None

    def call(self, method, *arguments):
        return self.call_variant(f"{NAME}.Manager", method, *arguments).unpack()

    def own_id(self):
        return self.call_variant("org.freedesktop.DBus.Properties", "Get", "ss", f"{NAME}.Manager", "NodeId")[0]

    def shows(self, kind, name):
        """The values of one property, as the client has them."""
        proxies = (one.get_interface(f"{NAME}.{kind}") for one in self.client.get_objects())
        return [proxy.get_cached_property(name).unpack() for proxy in proxies if proxy]

    def compare_properties(self, proxy, properties):
        if proxy in self.compared and self.compared[proxy].equal(properties):
            return
        names = proxy.get_cached_property_names()
        if len(names) != properties.n_children():
            raise Failure(f"{self.name}: {proxy.get_object_path()} has {properties.keys()}, not {names}")
        for name in set(names) - SILENT:
            cached, value = proxy.get_cached_property(name), properties.lookup_value(name)
            if not cached.equal(value):
                raise Failure(f"{self.name}: {name} of {proxy.get_object_path()} is {value}, not {cached}")
        if proxy is not self.manager:
            self.compared[proxy] = properties

    def compare(self):
        objects = {}
        if self.process.poll() is None:
            objects = dict(entries(
                self.call_variant("org.freedesktop.DBus.ObjectManager", "GetManagedObjects").get_child_value(0)))
            self.compare_properties(self.manager, self.call_variant(
                "org.freedesktop.DBus.Properties", "GetAll", "s", f"{NAME}.Manager").get_child_value(0))
        cached = {one.get_object_path(): one for one in self.client.get_objects()}
        if cached.keys() != objects.keys():
            raise Failure(f"{self.name}: only one side has {cached.keys() ^ objects.keys()}")
        for path, interfaces in objects.items():
            for interface, properties in entries(interfaces):
                self.compare_properties(cached[path].get_interface(interface), properties)
        return True


class Game:
    def __init__(self, cluster, seed):
        self.cluster, self.random = cluster, random.Random(seed)
        self.nodes = cluster.nodes = [Node(cluster, f"node{i}") for i in (1, 2, 3)]
        self.targets = [harness.TcpTarget(port=harness.free_port()).start() for _ in range(3)]
        for target in self.targets:
            cluster.cleanup.callback(target.stop)
        self.closed_port = harness.free_port()
        self.changes_made = collections.Counter()
        for node in self.nodes:
            node.start()

    def rest(self):
        wait_until("the clients agree with the daemons", lambda: all(node.compare() for node in self.nodes))

    def all_show(self, what, condition):
        wait_until(what, lambda: all(condition(node) for node in self.cluster.running()))

    # ---- changes ----

    def change(self, node, method, *arguments):
        """A random change may be refused. A busy machine may cost the master, and then the change is repeated."""
        def attempt():
            try:
                node.call(method, *arguments)
                self.changes_made[method] += 1
            except CallError as error:
                if error.name not in ("Exists", "NotFound", "Refused", "Invalid"):
                    raise
            return True
        wait_until(method, attempt)

    def new_check(self, name, port, **more):
        return fields(id=name, name=name, type="tcp", target=f"127.0.0.1:{port}", interval="1s", **more)

    def new_alert(self, name):
        return fields(id=name, name=name, type="smtp", smtp_host="127.0.0.1", smtp_port=self.closed_port,
                      smtp_from="q@example.org", smtp_to=["ops@example.org"], smtp_starttls=False)

    def random_change(self):
        pick = self.random.choice
        check, other, alert, window, page = (f"{kind}{pick('123')}" for kind in ("c", "c", "a", "w", "p"))
        port, text = pick(self.targets).port, f"text{self.random.randrange(10**6)}"
        self.change(pick(self.cluster.running()), *pick([
            *3 * [("AddCheck", "a{sv}", self.new_check(check, port))],
            ("AddCheck", "a{sv}", fields(id=check, name=check, type="beat", every="1h")),
            ("EditCheck", "sa{sv}", check, fields(name=text)),
            ("EditCheck", "sa{sv}", check, fields(target=f"127.0.0.1:{port}")),
            ("EditCheck", "sa{sv}", check, fields(alert_ids=[alert], tags=[pick("xy")])),
            ("EditCheck", "sa{sv}", check, fields(depends_on=[other])),
            ("EditCheck", "sa{sv}", check, fields(nodes=pick([[], [pick(self.nodes).name]]))),
            (pick(["EnableCheck", "EnableCheck", "DisableCheck"]), "s", check),
            ("RemoveCheck", "s", check),
            ("Beat", "sa{sv}", check, fields(fail=pick([True, False]), message=text)),
            (pick(["Acknowledge", "Unacknowledge"]), "a{sv}", fields(all=True, duration=pick(["1s", "1h"]))),
            *2 * [("AddAlert", "a{sv}", self.new_alert(alert))],
            ("EditAlert", "sa{sv}", alert, fields(name=text, default=pick([True, False]))),
            (pick(["EnableAlert", "DisableAlert", "RemoveAlert"]), "s", alert),
            ("AddWindow", "a{sv}", fields(name=window, checks=[check], duration=pick(["2s", "1h"]))),
            ("AddWindow", "a{sv}", fields(name=window, tags=["x"], schedule="*:*:00 UTC", duration="30s")),
            ("ExtendWindow", "ss", window, "1s"),
            (pick(["EndWindow", "RemoveWindow"]), "s", window),
            ("AddPage", "a{sv}", fields(name=page, checks=[check])),
            ("EditPage", "sa{sv}", page, fields(title=text)),
            ("RemovePage", "s", page),
            ("AddNote", "a{sv}", fields(text=text, all=True)),
        ]))

    # ---- outages ----

    def toggle_target(self):
        target = self.random.choice(self.targets)
        (target.stop if target.socket else target.start)()

    def failing_alert(self):
        node = self.random.choice(self.nodes)
        for window in node.call("ListWindows")[0]:
            self.change(node, "RemoveWindow", "s", window["id"])
        self.change(node, "AddAlert", "a{sv}", self.new_alert("mail"))
        self.change(node, "AddCheck", "a{sv}", self.new_check("dead", self.closed_port, alert_ids=["mail"]))
        self.all_show("a reason", lambda one: any("refused" in text for text in one.shows("Check", "Detail")))
        self.all_show("a failing alert", lambda one: any(one.shows("Alert", "FailingSince")))
        self.rest()
        self.change(node, "RemoveCheck", "s", "dead")
        self.change(node, "RemoveAlert", "s", "mail")

    def restart(self):
        node = self.random.choice(self.nodes)
        node.kill(self.random.choice([signal.SIGKILL, signal.SIGTERM]))
        self.all_show("a dead node", lambda one: False in one.shows("Peer", "Live"))
        for _ in range(3):
            self.random_change()
            self.rest()
        node.start()
        self.all_show("live nodes", lambda one: one.shows("Peer", "Live") == [True] * 3)

    def lose_quorum(self):
        dead = self.random.sample(self.nodes, 2)
        for node in dead:
            node.kill()
        self.all_show("a stale state", lambda one: "no-master" in one.shows("Check", "StaleReason"))
        self.rest()
        for node in dead:
            node.start()
        self.all_show("a master", lambda one: "no-master" not in one.shows("Check", "StaleReason"))

    # ---- members ----

    def options(self, node, **more):
        return fields(name=node.name, advertise=node.advertise, bind=node.address, port=node.port, **more)

    def reset(self, node):
        if node.own_id():
            node.call("ResetNode", "s", node.own_id())
        self.rest()

    def join(self, node, member):
        if self.random.choice([True, False]):
            node.call("Init", "a{sv}", self.options(node))
            self.rest()
        node.call("Join", "a{sv}", self.options(node, token=member.call("InviteNode", "s", "")[1]))
        self.rest()

    def new_cluster(self):
        """If a busy machine lets a join fail, all nodes begin again."""
        def attempt():
            first, *others = self.random.sample(self.nodes, 3)
            for node in self.nodes:
                self.reset(node)
            first.call("Init", "a{sv}", self.options(first))
            self.rest()
            for node in others:
                self.join(node, first)
            return True
        wait_until("a new cluster", attempt)

    def replace_node(self):
        node, member = self.random.sample(self.nodes, 2)
        node_id = node.own_id()
        self.reset(node)
        self.change(member, "RemoveNode", "s", node_id)
        self.rest()
        try:
            self.join(node, member)
        except CallError as error:
            print(f"# {error}")
            self.new_cluster()

    def deal(self):
        deck = [*80 * [self.random_change], *15 * [self.toggle_target], self.failing_alert, self.restart,
                self.lose_quorum, self.replace_node]
        self.random.shuffle(deck)
        for step in [self.new_cluster, *deck]:
            step()
            self.rest()


def test_random_steps():
    seed = int(os.environ.get("QUPTIME_SEED", "1"))
    with harness.Cluster(0) as cluster:
        game = Game(cluster, seed)
        for _ in range(10 if os.environ.get("QUPTIME_LONG") else 1):
            game.deal()
        print(f"# seed {seed} made {dict(game.changes_made)}")
        assert game.changes_made.keys() >= {"AddCheck", "EditCheck", "AddAlert", "AddWindow"}
        for node in game.nodes:
            assert not node.announced & SILENT, node.announced & SILENT


@contextlib.contextmanager
def single_node():
    with harness.Cluster(0) as cluster:
        node = Node(cluster, "solo")
        cluster.nodes = [node]
        node.start()
        node.init()
        wait_until("a master", lambda: node.status()["master"])
        yield node


def error_of(node, method, *arguments):
    try:
        return node.call(method, *arguments)
    except CallError as error:
        return error.name


def test_a_late_server():
    """No commit marks that moment."""
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with single_node() as node, served(node, public=True) as root:
        def read(*words):
            return json.loads(node.quctl("--json=short", *words).stdout)

        token = node.quctl("--quiet", "check", "add", "beat", "web1", "--every", "3s", "--grace", "1h",
                           "--new-token").stdout.strip()
        assert get(f"{root}/beat/web1/{token}/0?findings=1")[0] == 200
        wait_until("a signal", lambda: any(node.shows("Check", "LateSince")) and "up" in node.shows("Check", "State"))
        row = read("check", "show", "web1")
        assert row["late_since"] > row["last_beat"] and not row["stale_since"], row
        assert read("why", "web1")["late_since"] == read("status")["checks"][0]["late_since"] == row["late_since"]
        assert "the next report is late; last beat" in node.quctl("status", "--check=checks").stdout
        assert re.search(r"(?m)^web1 +up +\w+ +the next report is late", node.quctl("status", "--summary").stdout)
        with served(node, private=True) as private:
            assert "up, late for " in get(f"{private}/")[1]
        node.quctl("check", "edit", "web1", "--every", "1h")
        wait_until("the next signal", lambda: not any(node.shows("Check", "LateSince")))
    return None


def test_paths_and_notes():
    with single_node() as node:
        node.call("AddCheck", "a{sv}", fields(name="job", type="beat", every="1h"))
        node.call("AddAlert", "a{sv}", fields(name="chat", type="discord", url="https://127.0.0.1:1/api/webhooks/1/t"))
        node.call("AddWindow", "a{sv}", fields(name="patches", all=True))
        node.call("AddPage", "a{sv}", fields(name="public", checks=["job"]))
        wait_until("the client agrees", node.compare)
        for method, kind, name in (("GetCheck", "Check", "job"), ("GetAlert", "Alert", "chat"),
                                   ("GetPeer", "Peer", "solo"), ("GetWindow", "Window", "patches"),
                                   ("GetPagePath", "Page", "public")):
            path, = node.call(method, "s", name)
            proxy = node.client.get_interface(path, f"{NAME}.{kind}")
            assert proxy.get_cached_property("Name").unpack() == name
            its_id = proxy.get_cached_property("NodeId" if kind == "Peer" else "Id").unpack()
            assert node.call(method, "s", its_id) == (path,)
            for unknown in ("", "other"):
                assert error_of(node, method, "s", unknown) == "NotFound"

        first, _ = node.call("AddNote", "a{sv}", fields(text="Slow.", all=True, title="Mail"))
        second, _ = node.call("AddNote", "a{sv}", fields(text="Fixed.", all=True, thread=first, status="resolved"))
        node.call("AddNote", "a{sv}", fields(id=second, thread=first))
        for reference in ({"id": "other"}, {"thread": "other"}, {"id": second}, {"id": first, "thread": second}):
            assert error_of(node, "AddNote", "a{sv}", fields(text="x", all=True, **reference)) == "NotFound", reference
        assert [note["id"] for note in node.call("ListNotes")[0]] == [first]
        wait_until("three signals", lambda: len(node.notes) >= 3)
        assert node.notes == [(first, first, "investigating", "Mail", "Slow."),
                              (second, first, "resolved", "", "Fixed."),
                              (second, first, "investigating", "", "")], node.notes


def test_one_call_is_logged_with_each_version():
    """Each real edit is sent together with calls that make no version."""
    with single_node() as node:
        for name in ("edited", "same"):
            node.call("AddCheck", "a{sv}", fields(name=name, type="beat", every="1h"))
        for hours in range(2, 6):
            text, version = node.call("GetDocument")
            calls = [("ApplyDocument", "(sa{sv})", text, {"base_version": GLib.Variant("t", version)}),
                     ("EditCheck", "(sa{sv})", "edited", fields(every=f"{hours}h")),
                     ("EditCheck", "(sa{sv})", "same", fields(every="1h")),
                     ("InviteNode", "(s)", "1h")]
            answered = []
            for method, signature, *arguments in calls:
                node.bus.call(NAME, PATH, f"{NAME}.Manager", method, GLib.Variant(signature, tuple(arguments)), None,
                              Gio.DBusCallFlags.NO_AUTO_START, harness.HANG_SECONDS * 1000, None,
                              lambda bus, result, answered: answered.append(result), answered)
            wait_until("all answers", lambda answered=answered: len(answered) == 4)
        node.call("ApplyDocument", "sa{sv}", node.call("GetDocument")[0].replace("same", "other"), {})

        def logged():
            return re.findall(r"called (.*): done, version", node.log.read_text())
        wait_until("the last entry", lambda: logged()[-1] == "ApplyDocument")
        assert logged()[3:] == 4 * ["EditCheck on edited"] + ["ApplyDocument"], logged()


def test_structured_report():
    with single_node() as node:
        node.call("AddCheck", "a{sv}", fields(name="job", type="beat", every="1h"))
        span = fields(days=True, hours=True, checks=["job"])

        def report(**more):
            rows, _, used = node.call("GetReport", "a{sv}st", {**span, **fields(**more)}, "", 0)
            return rows[0], used["to"]
        texts, end = wait_until("a report", report)
        figures, _ = report(structured=True, to=end)
        classes = [f"{name}_sec" for name in ("up", "down", "maintenance", "blind", "disabled", "absent")]
        for unit in ("day", "hour"):
            joined = [" ".join(str(slot[key]) for key in ("start", *classes)) for slot in figures[f"{unit}_figures"]]
            assert joined == texts[f"{unit}s"] != [] and not figures[f"{unit}s"], (figures, texts)


def test_the_parts_of_a_report_are_in_the_order_of_ids():
    """The daemon reads the checks in the order in which the history has met them."""
    with single_node() as node:
        def ids_in_parts(limit):
            parts, cursor = [], ""
            while cursor or not parts:
                arguments = fields(cursor=cursor, limit=str(limit))
                results = json.loads(node.call("ReadJson", "sa{sv}", "GetReport", arguments)[0])
                parts.append([row["id"] for row in results["report"]])
                cursor = results["next_cursor"]
            return parts

        for name in "zvywx":
            node.call("AddCheck", "a{sv}", fields(id=name, name=name, type="beat", every="1h"))
            wait_until(f"{name} in the report", lambda name=name: name in ids_in_parts(0)[0])
        (ids,), parts = ids_in_parts(0), ids_in_parts(4)
        assert ids == sorted(ids) and parts == [ids[:4], ids[4:]], (ids, parts)


if __name__ == "__main__":
    harness.main(globals())
