# SPDX-License-Identifier: LGPL-2.1-or-later
"""Real programs of the last release work with this one until the level rises. Those of the release before never do."""

import calendar
import contextlib
import copy
import json
import re
import shlex
import shutil
import subprocess
import time

import released
import test_url_keys as keys
from harness import Cluster, HttpTarget, Node, SmtpReceiver, TcpTarget, Webhook, main, wait_for
from private_targets import PRIVATE, Home, Lan, voters
from released import LAST, TOO_OLD
from subscriber import Subscriber, entries, watch
from test_alertmanager import PROGRAM as ALERTMANAGER, Alertmanager
from test_feed import fail_together, have_incident, recover, restart_at
from test_http import HTTP, get, served
from test_sessions import DATA, SIGN_OUT, Site
from test_shared_incidents import states
from tour import FINDINGS, add_failed_server_and_job, output, stored_level, stored_record

THIS = None  # in place of a version
LEVELS = {TOO_OLD: 11, LAST: 12, THIS: 13}
# The node with the smallest ID is the master again soon after its restart. A restart causes no message.
TIMING = "settle=1s,alert-failing=1h,node-silent=10min"
TOKEN = "t" * 24
FAULT = list("abcdefgh")  # checks that fail together
# 1.8.0 stores these values under other names. {} makes the names unique.
FORMER_VALUES = (
    "check add http star{} http://127.0.0.1:1/ --json 'a[*].b >= 1' --interval 1h",
    "check add dns records{} *.example.test --record HTTPS --resolver localhost --interval 1h",
    "check add dns books{} example.test --record CNAME --answer bücher.test --resolver 127.0.0.1:1 --interval 1h",
    "check disable star{0} records{0} books{0}",
    "check add beat monthly{} --schedule '0 3 1 * 1 UTC'",
    "maintenance add rotation{0} monthly{0} --schedule '0 4 1 * 1 UTC' --for 1m",
    "alert add ntfy phone{} --server http://127.0.0.1:1 --topic outages --after 5m",
)


def restart(node, version, **options):
    node.stop()
    node.programs = released.programs(version) if version else None
    return node.start(**options)


@contextlib.contextmanager
def cluster_of(version, n=3):
    with Cluster(n, timing=TIMING) as cluster:
        for node in cluster.nodes:
            node.programs = released.programs(version) if version else None
        yield cluster.up()


def add_host(cluster, version):
    host = Node(cluster.base, "host", timing=TIMING)
    cluster.nodes.append(host)
    return restart(host, version)


def await_all_nodes(cluster):
    for node in cluster.nodes:
        wait_for(f"all nodes on {node.name}", lambda: node.quctl("-q", "status", "--check=quorum,nodes"), 60)
    wait_for("the preferred master", lambda: cluster.settled() is min(cluster.nodes, key=lambda n: n.node_id), 60)


def with_quctl_of(version, node):
    client = copy.copy(node)
    client.programs = released.programs(version) if version else None
    return client


def doctor(node):
    return node.quctl("doctor", check=False).stdout


def has_risen(node):
    return stored_level(node) == LEVELS[THIS]


def await_rise(*nodes):
    for node in nodes:
        wait_for(f"the level on {node.name}", lambda: has_risen(node), 40, every=0.5)


def configuration(cluster):
    """As all nodes show it."""
    def common_text():
        texts = {node.quctl("config", "show").stdout for node in cluster.nodes}
        return len(texts) == 1 and texts.pop()

    text = wait_for("the same configuration on all nodes", common_text)
    assert not re.search("_wide|schedule_cron|newer_fields", text), text
    return text


def add_former_values(node, suffix):
    for command in FORMER_VALUES:
        node.quctl(*shlex.split(command.format(suffix)))


def add_mail(node):
    smtp = SmtpReceiver().start()
    node.quctl("alert", "add", "smtp", "mail", "--host", "127.0.0.1", "--port", smtp.port, "--starttls=false",
               "--from", "q@example.org", "--to", "ops@example.org", "--subject", "{{.Verb}} {{.Check.Name}}")
    return smtp


def begin_outage(node, smtp, name, alerts="mail"):
    """Returns the target, which does not run."""
    target = TcpTarget().start()
    target.stop()
    node.quctl("check", "add", "tcp", name, f"127.0.0.1:{target.port}", "--interval", "1s", "--alerts", alerts)
    wait_for(f"DOWN {name}", lambda: f"DOWN {name}" in smtp.subjects(), 40)
    return target


def end_outage(target, smtp, name):
    target.start()
    wait_for(f"RECOVERED {name}", lambda: f"RECOVERED {name}" in smtp.subjects(), 40)


# ---- node by node ----

def assert_one_incident(manager, name):
    """Alertmanager ends an incident only if the labels are those of its start."""
    def alerts():
        received = [request[2]["alerts"][0] for request in list(manager.requests)]
        return [alert for alert in received if alert["labels"]["alertname"] == name]

    wait_for(f"the end of {name} in Alertmanager", lambda: len(alerts()) >= 2)
    begun, ended = alerts()
    assert (begun["status"], ended["status"]) == ("firing", "resolved")
    assert begun["labels"] == ended["labels"] and "incident" in begun["labels"], alerts()


def change_on_each_node(cluster, step):
    """With single changes, and with a whole configuration."""
    for node in cluster.nodes:
        add_former_values(node, f"-{step}-{node.name}")
        text = configuration(cluster).replace("after: 5m0s", "after: 6m0s").replace("a[*].b >= 1", "a[*].b >= 2")
        node.quctl("config", "apply", "-", input=text)

    text, n_sets = configuration(cluster), 1 + step * len(cluster.nodes)
    for value in ("a[*].b >= 2", "*.example.test", "dns_record: HTTPS", "- localhost", "bücher.test", "0 3 1 * 1",
                  "0 4 1 * 1", "after: 6m0s"):
        assert text.count(value) == n_sets, (value, text)


def read_with_each_quctl(node):
    for client in with_quctl_of(LAST, node), with_quctl_of(THIS, node):
        for command in "status", "why told", "alert list", "history", "config show", "check list --all":
            done = client.quctl("--json=short", *command.split(), check=False)
            assert done.returncode in (0, 5, 6) and json.loads(done.stdout), done


def upgrade_in_turn(is_master_first):
    with cluster_of(LAST) as cluster:
        master = cluster.nodes[0]
        smtp, manager, late = add_mail(master), Webhook().start(), Webhook().start()
        late.script = [(503, {})] * 1000
        master.quctl("alert", "add", "alertmanager", "manager", "--url", manager.url)
        master.quctl("alert", "add", "discord", "late", "--url", late.url)
        add_former_values(master, "")
        told = begin_outage(master, smtp, "told", "mail,manager,late")
        wait_for("both attempts", lambda: manager.requests and late.requests)

        expected = ["DOWN told"]
        for step, node in enumerate(cluster.nodes if is_master_first else cluster.nodes[::-1], 1):
            before = configuration(cluster)
            assert not any(map(has_risen, cluster.nodes))
            restart(node, THIS)
            await_all_nodes(cluster)
            assert configuration(cluster) == before
            change_on_each_node(cluster, step)

            name = f"web{step}"
            end_outage(begin_outage(node, smtp, name, "mail,manager"), smtp, name)
            expected += f"DOWN {name}", f"RECOVERED {name}"
            assert_one_incident(manager, name)
            for each in cluster.nodes:
                read_with_each_quctl(each)
        await_rise(*cluster.nodes)

        late.script.clear()
        master.quctl("alert", "edit", "late", "--url", f"{late.url}/repaired")  # which retries at once
        wait_for("the pending DOWN", lambda: late.delivered("DOWN"))
        end_outage(told, smtp, "told")
        assert_one_incident(manager, "told")
        wait_for("its RECOVERED", lambda: late.delivered("RECOVERED"))
        assert len(late.delivered("DOWN")) == 1
        assert smtp.subjects() == [*expected, "RECOVERED told"], smtp.subjects()


def test_the_master_is_upgraded_first():
    upgrade_in_turn(is_master_first=True)


def test_the_master_is_upgraded_last():
    upgrade_in_turn(is_master_first=False)


def test_no_alert_is_left_in_alertmanager():
    """An outage that began without the label of its tags ends without it."""
    if not ALERTMANAGER:
        return "needs prometheus-alertmanager"
    with cluster_of(TOO_OLD, 1) as cluster:
        node, manager, target = cluster.nodes[0], Alertmanager(cluster), HttpTarget().start()
        cluster.cleanup.callback(target.stop)
        target.status = 503
        node.quctl("alert", "add", "alertmanager-api", "am", "--server", manager.url, "--default")
        node.quctl("check", "add", "http", "shop", target.url, "--interval", "1s", "--tags", "shop,prod")
        assert "tags" not in wait_for("DOWN fires", manager.alerts, 40)[0]["labels"]

        await_rise(restart(node, THIS))
        target.status = 200
        wait_for("no alert is left", lambda: manager.alerts() == [], 40)
        target.status = 503
        assert wait_for("the next DOWN fires", manager.alerts, 40)[0]["labels"]["tags"] == ",prod,shop,"
    return None


def requests_for_a_fault(node, target, pager):
    """What PagerDuty gets for an outage of all checks, by incident, without keys and figures."""
    def actions():
        return [body["event_action"] for _, _, body, _ in list(pager.requests)]

    def names_all():
        text = json.dumps([body for _, _, body, _ in list(pager.requests)])
        return all(re.search(rf"DOWN {name}\b", text) for name in FAULT)

    wait_for("all are up", lambda: set(states(node).values()) == {"up"}, 40)
    node.quctl("check", "wait", *FAULT)  # without a pass since the restart, the outage may have begun earlier
    pager.requests.clear()
    target.status = 503
    wait_for("each check is named", names_all, 40)
    target.status = 200
    wait_for("each incident is resolved", lambda: actions().count("resolve") == actions().count("trigger"), 40)
    by_key = {}
    for _, path, body, _ in pager.requests:
        by_key.setdefault(body.pop("dedup_key"), []).append(re.sub(r"\d+", "0", f"{path} {json.dumps(body)}"))
    return sorted(by_key.values())


def test_an_on_call_service_gets_the_requests_of_the_last_release():
    with cluster_of(LAST, 1) as cluster:
        node, pager, target = cluster.nodes[0], Webhook().start(), HttpTarget().start()
        cluster.cleanup.callback(pager.stop)
        cluster.cleanup.callback(target.stop)
        checks = [{"name": name, "type": "http", "target": target.url + name, "interval": "1s"} for name in FAULT]
        node.quctl("config", "apply", "--add", "--yes", "-", input=json.dumps({"checks": checks}))
        node.quctl("alert", "add", "pagerduty", "pager", "--default", "--key", "k" * 32, "--server", pager.url,
                   "--separate")
        former = requests_for_a_fault(node, target, pager)
        assert len(former) == len(FAULT), former

        await_rise(restart(node, THIS))
        today = requests_for_a_fault(node, target, pager)
        assert today == former, (former, today)


def test_a_late_job_stays_down_after_the_upgrade():
    """It is 10 minutes late, which today's default would allow."""
    with cluster_of(TOO_OLD, 1) as cluster:
        node = cluster.nodes[0]
        smtp = add_mail(node)
        node.quctl("check", "add", "beat", "late", "--every", "24h", "--alerts", "mail")
        last_run = time.strftime("%FT%TZ", time.gmtime(time.time() - 24 * 3600 - 600))
        subprocess.run(["busctl", f"--address=unix:path={node.socket}", "call", "org.quptime1", "/org/quptime1",
                        "org.quptime1.Manager", "Beat", "sa{sv}", "late", "1", "at", "s", last_run], check=True)
        wait_for("DOWN", lambda: "DOWN late" in smtp.subjects(), 40)
        wait_for("the delivery", lambda: not any(alert["pending"] for alert in node.status()["alerts"]))

        exported = configuration(cluster)
        await_rise(restart(node, THIS))
        node.quctl("config", "apply", "-", input=exported)
        wait_for("the vote", lambda: [vote["detail"] for vote in output(node, "why", "late")["votes"]]
                 == ["no beat within 24h5m0s"], 60, every=0.5)
        assert "grace 2h" in node.quctl("why", "late").stdout
        assert smtp.subjects() == ["DOWN late"], smtp.subjects()
        node.quctl("beat", "late")
        wait_for("the recovery", lambda: "RECOVERED late" in smtp.subjects(), 40)


def test_a_new_host_joins_the_last_release():
    """The level of its own first cluster must not keep it out."""
    with cluster_of(LAST, 2) as cluster:
        master, host = cluster.nodes[0], add_host(cluster, THIS)
        host.init(cluster.secret)
        await_rise(host)
        host.quctl("join", master.quctl("--quiet", "node", "invite").stdout.strip())
        await_all_nodes(cluster)
        add_former_values(host, "")
        assert "bücher.test" in configuration(cluster)
        assert not any(map(has_risen, cluster.nodes))


# ---- the level ----

def test_the_level_waits_for_the_last_node():
    def is_named(at):
        return re.findall(r"new features wait for (\w+)", doctor(at)) == [last.name]

    with cluster_of(LAST) as cluster:
        master, second, last = cluster.nodes
        for node in master, second:
            restart(node, THIS)
        await_all_nodes(cluster)
        for node in master, second:
            wait_for(f"the finding on {node.name}", lambda: is_named(node))

        last.stop()
        wait_for("the dead node", lambda: master.quctl("status", "--check=nodes", check=False).returncode != 0, 60)
        master.quctl("check", "add", "beat", "job", "--every", "1d")
        assert is_named(master) and not has_risen(master), doctor(master)

        last.start()
        restart(second, LAST)  # until the rise, a node can go back
        await_all_nodes(cluster)
        for node in second, last:
            restart(node, THIS)
        await_rise(*cluster.nodes)
        await_all_nodes(cluster)
        assert not any("new features wait" in doctor(node) for node in cluster.nodes)


def test_a_login_keeps_its_votes_and_its_new_settings_wait():
    with cluster_of(LAST) as cluster, contextlib.ExitStack() as stack:
        site, (master, *others) = Site(stack, gives_token=True), cluster.nodes
        portal = ["https://photos.example.test/", "--login-url", "https://auth.example.test/", *DATA, *SIGN_OUT,
                  "--resolver", "127.0.0.1:1"]
        new = {"header": [*site.options, "--token-header", "X-Sid"], "portal": portal}
        master.quctl("check", "add", "http", "api", *site.options, "--interval", "2s",
                     "--nodes", ",".join(node.name for node in cluster.nodes))
        for node in others:
            restart(node, THIS)
        await_all_nodes(cluster)
        site.break_everywhere(404, "")
        cluster.all_see("api", "down")
        site.repair()
        cluster.all_see("api", "up", seconds=90)
        for name, settings in new.items():
            refused = others[0].quctl("check", "add", "http", name, *settings, check=False)
            assert refused.returncode != 0 and "upgraded" in refused.stderr, refused.stderr

        restart(master, THIS)
        await_rise(*cluster.nodes)
        for name, settings in new.items():
            others[0].quctl("check", "add", "http", name, *settings)


def test_the_level_rises_when_the_last_node_is_removed():
    with cluster_of(LAST) as cluster:
        master, second, last = cluster.nodes
        for node in master, second:
            restart(node, THIS)
        await_all_nodes(cluster)
        last.stop()
        master.quctl("node", "remove", last.name, "--yes")
        await_rise(master, second)


def upgrade_behind_a_dead_member(is_master_first):
    """A node has died before its upgrade to the last release, so the others have stayed at the level before it."""
    def settle():
        wait_for("the preferred master", lambda: cluster.settled() is master, 60)

    def beat_at_each_node():
        """Each through the web server of its node's release. An answer means that the beat is committed."""
        for node in living:
            program = node.programs / "http/quptime-http" if node.programs else HTTP
            with served(node, public=True, program=program) as root:
                for headers in {}, {"Known-Nodes": "4"}:
                    wait_for("the web server", lambda: get(f"{root}/")[0] == 404)
                    assert get(f"{root}/beat/job/{TOKEN}", headers=headers) == (200, "OK"), node.name
                    beats.append(node.name)
        wait_for("each beat, once", lambda: int(stored_record(master, "beat", job_id)["number"]) == len(beats))

    with cluster_of(TOO_OLD, 5) as cluster:
        *living, dead = cluster.nodes
        master, beats = living[0], []
        dead.kill()
        for node in living:
            restart(node, LAST)
            settle()
        smtp = add_mail(master)
        master.quctl("check", "add", "beat", "job", "--every", "1h", "--token", TOKEN, "--alerts", "mail")
        job_id = master.check_state("job")["id"]
        beat_at_each_node()
        wait_for("UP", lambda: "UP job" in smtp.subjects(), 40)
        told = begin_outage(master, smtp, "told")
        wait_for("the delivery", lambda: not any(alert["pending"] for alert in master.status()["alerts"]))

        for node in living if is_master_first else living[::-1]:
            restart(node, THIS)
            settle()
            beat_at_each_node()
            node.quctl("check", "edit", "job", "--description", node.name)
            wait_for("the level", lambda: stored_level(node) == LEVELS[TOO_OLD if master.programs else LAST])
        assert re.findall(r"new features wait for (\w+)", doctor(master)) == [dead.name]
        assert master.quctl("token", "add", "ci", "--all").stdout.startswith("quptime_api_")

        dead.start()
        wait_for("its refusal", lambda: "too old" in dead.text())
        restart(dead, THIS)
        await_all_nodes(cluster)
        await_rise(*cluster.nodes)
        beat_at_each_node()
        end_outage(told, smtp, "told")
        assert smtp.subjects() == ["UP job", "DOWN told", "RECOVERED told"], smtp.subjects()


def test_the_master_is_upgraded_first_behind_a_dead_member():
    upgrade_behind_a_dead_member(is_master_first=True)


def test_the_master_is_upgraded_last_behind_a_dead_member():
    upgrade_behind_a_dead_member(is_master_first=False)


def test_a_node_of_the_last_release_returns():
    """Its host is restored from a snapshot."""
    with cluster_of(LAST) as cluster:
        master, _, last = cluster.nodes
        last.stop()
        snapshot = shutil.copytree(last.dir, cluster.base / "snapshot", ignore=shutil.ignore_patterns("*.sock", "log"))
        for node in cluster.nodes:
            restart(node, THIS)
        await_all_nodes(cluster)
        await_rise(*cluster.nodes)

        last.stop()
        term = master.status()["term"]
        shutil.rmtree(last.dir)
        snapshot.rename(last.dir)
        restart(last, LAST)
        wait_for("its own error", lambda: "too old for the cluster; upgrade this node" in last.text())
        wait_for("the remedy", lambda: f"upgrade quptime on {last.name}" in doctor(master))
        master.quctl("check", "add", "beat", "job", "--every", "1d")
        assert master.status()["term"] == term and not last.status()["master"]

        restart(last, THIS)  # now it connects, and shows that it has lost the changes since the snapshot
        wait_for("the next remedy", lambda: f"quctl node remove {last.name}" in master.text())


def test_a_node_of_the_last_release_joins():
    with cluster_of(THIS, 1) as cluster:
        master, host = cluster.nodes[0], add_host(cluster, LAST)
        await_rise(master)
        token = master.quctl("--quiet", "node", "invite").stdout.strip()
        version = master.status()["version"]
        host.init(cluster.secret)
        for node, *command in ((master, "node", "add", host.advertise, "--yes"), (host, "join", token),
                               (host, "join", token, "--outbound-only")):
            done = node.quctl(*command, check=False)
            assert done.returncode == 1 and "too old for this cluster" in done.stderr, done
        assert master.status()["version"] == version

        restart(host, THIS).quctl("join", token)
        await_all_nodes(cluster)


def test_the_last_release_refuses_a_risen_database():
    with cluster_of(LAST, 1) as cluster:
        node = cluster.nodes[0]
        add_former_values(node, "")
        before = configuration(cluster)
        await_rise(restart(node, THIS))

        restart(node, LAST, wait=False)
        wait_for("the refusal", lambda: node.process.poll() is not None)
        assert "was written by a newer quptime" in node.text() and "damaged" not in node.text()

        node.programs = None
        node.start()
        await_all_nodes(cluster)
        assert configuration(cluster) == before


# ---- the release before the last ----

def test_an_older_node_is_refused():
    with cluster_of(TOO_OLD) as cluster:
        master, _, node = cluster.nodes
        restart(node, THIS)
        wait_for("the refusal", lambda: "too old" in node.quctl("status", check=False).stdout)
        assert not node.status()["master"]
        advice = doctor(node)
        assert f"stop and upgrade all nodes, or go through {LAST}" in advice, advice
        assert "new features wait" not in advice, advice
        master.quctl("check", "add", "beat", "job", "--every", "1d")


def test_an_older_node_never_joins():
    """Neither does this release join such a cluster."""
    for ours, theirs, reason in (THIS, TOO_OLD, "too old for this cluster"), (TOO_OLD, THIS, f"release before {LAST}"):
        with cluster_of(ours, 1) as cluster:
            token = cluster.nodes[0].quctl("--quiet", "node", "invite").stdout.strip()
            host = add_host(cluster, theirs)
            host.init(cluster.secret)
            done = host.quctl("join", token, check=False)
            assert done.returncode == 1 and reason in done.stderr, done


def test_older_nodes_are_stopped_and_upgraded_together():
    with cluster_of(TOO_OLD) as cluster:
        smtp = add_mail(cluster.nodes[0])
        add_former_values(cluster.nodes[0], "")
        target = begin_outage(cluster.nodes[0], smtp, "web")
        wait_for("the delivery", lambda: not any(alert["pending"] for alert in cluster.nodes[0].status()["alerts"]))
        before = configuration(cluster)
        for node in cluster.nodes:
            node.stop()
        for node in cluster.nodes:
            restart(node, THIS)
        await_all_nodes(cluster)
        await_rise(*cluster.nodes)
        assert configuration(cluster) == before
        end_outage(target, smtp, "web")
        assert smtp.subjects(" web") == ["DOWN web", "RECOVERED web"], smtp.subjects()


# ---- the clients of the last release ----

TROUBLE = (
    "alert add webhook away --url http://127.0.0.1:1/ --default",
    "alert add webhook later --url http://127.0.0.1:1/later --default --after 1h",
    "check add tcp db 127.0.0.1:1 --interval 1s",
    "check add http shop http://127.0.0.1:1/ --interval 1s --depends-on db",
    "check add postgres orders 127.0.0.1:1 --user monitor --password planted --database shop --interval 1s",
    f"check add beat job --every 1d --token {TOKEN}",
    "page add store --checks shop,job",
    "maintenance start orders --for 1h --name move",
    "note add Slow shop --title Delays --impact minor",
)
FINDING = FINDINGS.partition(":")[0]
# Each command, and a text that its output has.
READING = {
    "status": "refused", "check list": "shop", "check show server": "server", "check show orders": "postgres",
    "check show books": "bücher.test", "alert list": "away", "alert types": "webhook", "node list": "127.0.0.1",
    "maintenance list": "move", "page show store": "shop", "note list": "Slow", "why db": "away",
    "why server": FINDING, "why dump": "No space left", "history": FINDING, "report": "shop", "doctor": "away",
    "config show": "0 3 1 * 1",
}
CHANGING = ("ack db", "unack db", "check edit shop --description Runbook", "alert edit phone --after 6m", "node invite")


@contextlib.contextmanager
def troubled_node():
    """A healthy cluster has empty lists, which any client can read. This one has outages and pending messages."""
    with cluster_of(THIS, 2) as cluster:
        node = cluster.nodes[0]
        await_rise(node)
        for command in TROUBLE:
            node.quctl(*shlex.split(command))
        add_former_values(node, "")
        add_failed_server_and_job(node)
        for check in "db", "shop", "orders":
            cluster.all_see(check, "down")
        wait_for("a pending message", lambda: any(alert["pending"] for alert in output(node, "alert", "list")))
        wait_for("the history", lambda: FINDING in node.quctl("history").stdout)
        yield node


def test_quctl_of_the_last_release():
    with troubled_node() as node:
        client = with_quctl_of(LAST, node)
        for command, text in READING.items():
            for options in (), ("--json=short",):
                words = *options, *command.split()
                done = client.quctl(*words, check=False)
                assert text in done.stdout and done.returncode == node.quctl(*words, check=False).returncode, done
        for command in CHANGING:
            client.quctl(*command.split())
        client.quctl("config", "apply", "-", input=client.quctl("config", "show").stdout.replace("Runbook", "Manual"))
        client.quctl("backup", node.dir / "backup")
        client.quctl("check", "remove", "books")
        client.quctl("restore", "--yes", node.dir / "backup")
        shown = node.quctl("config", "show").stdout
        assert all(text in shown for text in ("Manual", "after: 6m0s", "bücher.test")), shown


def test_quptime_http_of_the_last_release():
    def assert_serves(address, text, data=None):
        status, body = get(address, data)
        assert status == 200 and text in body, (address, status, body)

    program = released.programs(LAST) / "http/quptime-http"
    with troubled_node() as node:
        with served(node, program=program) as address:
            assert_serves(address, 'name="server"')
            assert_serves(address, 'name="orders"')
        with served(node, public=True, program=program) as root:
            assert_serves(f"{root}/store/", "Delays")
            assert_serves(f"{root}/beat/job/{TOKEN}/3", "OK", b"Disk full")
        wait_for("the failed job", lambda: "exit status 3: Disk full" in node.check_state("job")["detail"])
        with served(node, private=True, program=program) as root:
            assert_serves(f"{root}/", FINDING)


# ---- keys in URLs ----

def test_an_incident_ends_with_the_key_in_its_labels():
    with cluster_of(TOO_OLD, 1) as cluster:
        outage = keys.begin_outage(cluster.nodes[0])
        await_rise(restart(cluster.nodes[0], THIS))
        assert keys.end_outage(*outage).endswith(keys.PATH)


def test_a_restored_incident_ends_with_the_key_in_its_labels():
    for version_of_backup in TOO_OLD, THIS:
        with cluster_of(TOO_OLD, 1) as cluster:
            outage = keys.begin_outage(cluster.nodes[0])
            node = restart(cluster.nodes[0], version_of_backup)
            cluster.settled()
            assert keys.end_after_a_restore(node, *outage).endswith(keys.PATH)


def test_a_backup_with_stars_in_a_target_is_restored():
    with cluster_of(TOO_OLD, 1) as cluster:
        cluster.nodes[0].quctl("check", "add", "http", "api", "http://127.0.0.1:9/***?q=***", "--interval", "1h")
        backup = cluster.nodes[0].quctl("backup", "-").stdout
    with cluster_of(THIS, 1) as cluster:
        cluster.nodes[0].quctl("restore", "--yes", "-", input=backup)
        assert keys.stored_target(cluster.nodes[0], "api") == "http://127.0.0.1:9/%2A%2A%2A?q=%2A%2A%2A"


# ---- private targets ----

def upgrade(*nodes):
    for node in nodes:
        restart(node, THIS)
        wait_for(f"all nodes on {node.name}", lambda: node.quctl("-q", "status", "--check=quorum,nodes"), 60)


def test_a_false_down_of_a_private_target_ends_with_the_rise():
    with Home(TIMING, released.programs(TOO_OLD)) as home:
        home.up().grow("--yes")
        wait_for("the false DOWNs", lambda: {home.states()[name] for name in PRIVATE} == {"down"}, 60)
        for node in home.cluster.nodes:
            node.stop()
        for node in home.cluster.nodes:
            restart(node, THIS)
        wait_for("the recovery", lambda: set(home.states().values()) == {"up"}, 60)
        wait_for("RECOVERED", lambda: any("RECOVERED nas" in mail.subject + mail.text for mail in home.smtp.mails))


def test_one_lan_keeps_its_votes():
    with Lan(TIMING, released.programs(LAST)).up_with(3) as lan:
        wait_for("the first message", lan.smtp.subjects, 60)
        before = lan.smtp.subjects()
        upgrade(*lan.cluster.nodes)
        await_rise(*lan.cluster.nodes)
        wait_for("three voters", lambda: voters(lan.alpha, "wiki") == ["alpha", "bravo", "charlie"], 30)
        assert lan.smtp.subjects() == before


def test_an_outage_in_one_lan_beside_a_dead_node_of_the_last_release():
    with Lan(TIMING, released.programs(LAST)).up_with(3) as lan:
        upgrade(lan.alpha, lan.bravo)
        lan.charlie.kill()
        lan.targets["wiki"].stop()
        wait_for("DOWN", lambda: "wiki" in lan.told("DOWN"), 60)


# ---- the peer port ----

def test_a_node_with_a_check_is_never_added():
    for ours, theirs in (THIS, LAST), (LAST, THIS):
        with cluster_of(ours, 1) as cluster:
            host = add_host(cluster, theirs)
            host.init(cluster.secret)
            host.quctl("check", "add", "tcp", "own", "127.0.0.1:9", "--interval", "1h")
            done = cluster.nodes[0].quctl("node", "add", host.advertise, "--yes", check=False)
            assert done.returncode != 0 and "already has a cluster" in done.stderr, done
            assert "checks: 1" not in done.stderr and host.check_state("own"), done


def test_subscribers_get_nothing_from_the_upgrade():
    """1.8.0 has rewritten entries after each of these edits, and dropped the year of the window."""
    year = time.gmtime().tm_year + 1
    with cluster_of(TOO_OLD, n=1) as cluster:
        (node,) = cluster.nodes
        shop, blog, wiki = (watch(cluster, name) for name in ("shop", "blog", "wiki"))
        node.quctl("page", "add", "public", "--checks", "shop,blog,wiki")
        node.quctl("maintenance", "start", "shop", "--at", f"{year}-06-01 08:00 UTC", "--announce=We move.")
        restart_at(cluster, calendar.timegm((year, 1, 2, 12, 0, 0)))
        have_incident(cluster, shop=shop, blog=blog)
        node.quctl("note", "add", "A cable was loose.", "shop", "--status", "resolved")
        have_incident(cluster, wiki=wiki, blog=blog)
        (outage,) = (row for row in json.loads(node.quctl("history", "wiki", "--json").stdout) if row.get("down"))
        node.quctl("history", "withdraw", "wiki", "--outage", outage["start"], "--reason", "typo")
        node.quctl("check", "edit", "blog", "--name", "news")
        fail_together(cluster, wiki=wiki)
        subscriber = Subscriber(cluster)
        published = entries(node)
        assert len(subscriber.mails(node)) == len(published) == 4, published

        await_rise(restart(node, THIS))
        wait_for("the same entries", lambda: entries(node) == published)
        node.quctl("check", "edit", "news", "--name", "journal")
        assert entries(node) == published and subscriber.mails(node) == []
        recover(cluster, wiki=wiki)
        node.quctl("maintenance", "remove", "shop")
        assert subscriber.subjects(node) == ["Cancelled maintenance: shop", "wiki was down"]


def test_the_feed_is_that_of_the_last_release():
    with cluster_of(LAST, n=1) as cluster:
        (node,) = cluster.nodes
        shop, blog = (watch(cluster, name) for name in ("shop", "blog"))
        node.quctl("page", "add", "public", "--checks", "shop,blog")
        node.quctl("maintenance", "start", "shop", "--at", "2099-06-01 08:00 UTC", "--announce=We move.")
        have_incident(cluster, shop=shop, blog=blog)
        node.quctl("note", "add", "A cable was loose.", "shop", "--status", "resolved")
        node.quctl("check", "edit", "blog", "--name", "news")
        fail_together(cluster, shop=shop)
        subscriber = Subscriber(cluster)
        published = entries(node)
        assert len(subscriber.mails(node)) == len(published) >= 3, published

        await_rise(restart(node, THIS))
        wait_for("the same entries", lambda: entries(node) == published)
        assert subscriber.mails(node) == []


if __name__ == "__main__":
    main(globals())
