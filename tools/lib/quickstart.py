# SPDX-License-Identifier: LGPL-2.1-or-later
"""The demo that tools/quickstart starts.

This process runs the steps. A second process, the world, serves the targets and receives the notifications, so that
both keep working after the demo. The two exchange one line of JSON each way over a socket.
"""

import json
import os
import pathlib
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.parse

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tests" / "integration"))
import harness  # noqa: E402
import quickstart_browser as browser  # noqa: E402
import quickstart_company as company  # noqa: E402
from made_up_past import import_history  # noqa: E402

harness.PATIENCE = max(harness.PATIENCE, 5)  # a busy machine is slow, which is no failure

# The control sockets' paths must be short (unix(7): 108 bytes), so not below the clone. A run with --once has a folder
# of its own, so that it neither ends a cluster that was left running nor another run.
BASE = pathlib.Path(tempfile.gettempdir()) / f"quptime-quickstart-{os.getuid()}"
NOT_RUNNING = 'The demo is not running. Start it with "tools/quickstart".'
NOTE_TITLE = "The website was unreachable"
BOLD, PLAIN = ("\033[1m", "\033[0m") if sys.stdout.isatty() and not os.environ.get("NO_COLOR") else ("", "")


def say(text):
    print(f"\n{BOLD}=== {text}{PLAIN}", flush=True)


def waiting(what, condition, seconds):
    print(f"    {what} ... ", end="", flush=True)
    begin = time.monotonic()
    try:
        result = harness.wait_for(what, condition, seconds)
    except harness.Failure:
        print("no")
        raise
    print(f"after {time.monotonic() - begin:.1f} s", flush=True)
    return result


def quote(text):
    print("".join(f"    | {line}\n" for line in text.strip().splitlines()), end="", flush=True)


# ---- the world ----

class World:
    """Targets and receivers, served over BASE/world.sock."""

    def __init__(self):
        self.targets = {"http": harness.HttpTarget().start(), "tcp": harness.TcpTarget().start()}
        self.smtp = harness.SmtpReceiver().start()
        self.webhook = harness.Webhook().start()
        self.flaky_url = company.start_flaky_site()

    def answer(self, word, *rest):
        if word == "where":
            return {"http": self.targets["http"].url, "tcp": f"127.0.0.1:{self.targets['tcp'].port}",
                    "smtp": self.smtp.port, "webhook": self.webhook.url, "flaky": self.flaky_url}
        if word == "report-to":
            self.targets["server"] = company.Server(rest[0])
        if word in ("stop", "start") and rest[0] not in self.targets:
            return {}
        if word == "stop":
            self.targets[rest[0]].stop()
        if word == "start":
            if not (getattr(self.targets[rest[0]], "server", None) or getattr(self.targets[rest[0]], "socket", None)):
                self.targets[rest[0]].start()
        if word == "got":
            return {"mails": [{"subject": m.subject, "to": m.recipients, "raw": m.raw.decode(errors="replace"),
                               "text": m.text, "id": m.message_id} for m in self.smtp.mails],
                    "webhooks": [r[2].get("content", "") for r in self.webhook.requests]}
        return {}


def serve_world(path):
    world = World()
    listener = socket.socket(socket.AF_UNIX)
    listener.bind(path)
    listener.listen(8)
    print("ready", flush=True)
    while True:
        connection, _ = listener.accept()
        with connection, connection.makefile("rw") as lines:
            words = json.loads(lines.readline())
            lines.write(json.dumps(world.answer(*words)) + "\n")


def ask_world(*words):
    with socket.socket(socket.AF_UNIX) as s:
        s.settimeout(10)
        s.connect(str(BASE / "world.sock"))
        with s.makefile("rw") as lines:
            lines.write(json.dumps(words) + "\n")
            lines.flush()
            return json.loads(lines.readline())


# ---- what is running ----

def started(pid):
    """When a process was started, in ticks: tells a reused pid apart."""
    try:
        fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    except OSError:
        return None
    return None if fields[0] == "Z" else fields[19]  # a zombie has ended: only its parent has not looked yet


def remember(processes):
    (BASE / "pids.json").write_text(json.dumps({str(p): started(p) for p in processes}))


def still_running():
    pids = json.loads((BASE / "pids.json").read_text())
    return [int(pid) for pid, ticks in pids.items() if ticks and started(pid) == ticks]


def stop_all():
    """Ends what an earlier run left, by pid, and removes its folder. How many there were."""
    n = 0
    try:
        pids = json.loads((BASE / "pids.json").read_text())
    except (OSError, ValueError):
        pids = {}
    for pid, ticks in pids.items():
        if ticks and started(pid) == ticks:
            os.kill(int(pid), signal.SIGTERM)
            n += 1
    end = time.monotonic() + 10
    for pid, ticks in pids.items():
        while ticks and started(pid) == ticks:
            if time.monotonic() > end:
                os.kill(int(pid), signal.SIGKILL)
                break
            time.sleep(0.05)
    shutil.rmtree(BASE, ignore_errors=True)
    return n


def describe_demo(**facts):
    (BASE / "demo.json").write_text(json.dumps(facts))


def make_base(once):
    global BASE
    if once:
        BASE = pathlib.Path(tempfile.mkdtemp(prefix="quptime-quickstart-"))
        return
    stop_all()
    try:
        BASE.mkdir(mode=0o700)
    except FileExistsError:
        raise SystemExit(f"quickstart: {BASE} belongs to another user. Remove it or set TMPDIR.") from None


# ---- the demo ----

def icmp_is_closed():
    """Whether this user may neither send unprivileged pings nor raw ones."""
    for kind in (socket.SOCK_DGRAM, socket.SOCK_RAW):
        try:
            socket.socket(socket.AF_INET, kind, socket.IPPROTO_ICMP).close()
            return False
        except PermissionError:
            pass
    return True


def change(node, *args):
    """Makes a change. Retries it, because a busy machine can lose the quorum for a moment."""
    end = time.monotonic() + 20 * harness.PATIENCE
    while True:
        done = node.quctl(*args, check=False)
        if done.returncode == 0 or time.monotonic() > end:
            break
        if "already" in done.stderr:  # the first attempt was made after all
            return
        time.sleep(1)
    if done.returncode != 0:
        raise harness.Failure(f"quctl {' '.join(map(str, args))}: {done.stderr}")


def command(node, *args):
    print(f"    $ quctl {shlex.join(map(str, args))}", flush=True)
    change(node, *args)


def demo(cluster, processes, once):
    say("Start three nodes on this machine, and join them to a cluster")
    world = subprocess.Popen([sys.executable, "-B", __file__, "--world", str(BASE / "world.sock")],
                             stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=open(BASE / "world.log", "w"),
                             start_new_session=True, text=True, preexec_fn=harness.die_with_parent if once else None)
    processes.append(world.pid)
    remember(processes)
    for node in cluster.nodes:
        node.outlives = not once
        node.start(wait=False)
        processes.append(node.process.pid)
        remember(processes)

    if world.stdout.readline() != "ready\n":
        raise harness.Failure(f"the targets did not start: {(BASE / 'world.log').read_text()}")
    where = ask_world("where")
    for node in cluster.nodes:
        harness.wait_for(f"{node.name} answers", lambda node=node: node.alive() and node.socket.exists())

    first = cluster.nodes[0]
    out = first.init()
    secret = next(line.split()[-1] for line in out.stdout.splitlines() if line.startswith("secret"))
    for node in cluster.nodes[1:]:
        node.init(secret)
        command(first, "node", "add", node.advertise, "--yes")
    cluster.nodes.sort(key=lambda node: node.node_id)
    master = waiting("all three agree on a master", cluster._one_master, 40)
    print(f"    the master is {master.name}")

    say("Add two alerts and four checks. This works on any node")
    other = cluster.nodes[-1]
    for args in (
            ("alert", "add", "smtp", "ops", "--host", "127.0.0.1", "--port", where["smtp"], "--from",
             "quptime@example.com", "--to", "ops@example.com", "--starttls=false", "--default"),
            ("alert", "add", "discord", "oncall", "--webhook", where["webhook"], "--default"),
            ("check", "add", "http", "homepage", where["http"], "--interval", "2s", "--timeout", "2s"),
            ("check", "add", "http", "search", where["flaky"], "--interval", "1s", "--timeout", "1s"),
            ("check", "add", "tcp", "db", where["tcp"], "--interval", "2s", "--timeout", "2s"),
            ("check", "add", "icmp", "gateway", "127.0.0.1", "--interval", "2s", "--timeout", "2s")):
        command(other, *args)

    closed = icmp_is_closed()
    for check in ("homepage", "db") + (() if closed else ("gateway",)):
        waiting(f"all three agree that {check} is up", lambda: all(
            n.check_state(check)["state"] == "up" for n in cluster.nodes), 40)
    if closed:
        waiting("the nodes abstain on gateway", lambda: "abstain" in other.check_state("gateway")["detail"], 40)
        print("    This user may not send pings, so the nodes abstain and gateway stays unknown.\n"
              f"    To allow pings, run: sudo sysctl net.ipv4.ping_group_range='0 {max(65535, os.getegid())}'")

    say("An outage: the web server stops")
    ask_world("stop", "http")
    waiting("all three agree that homepage is DOWN", lambda: all(
        n.check_state("homepage")["state"] == "down" for n in cluster.nodes), 40)
    print("    $ quctl check list")
    quote(other.quctl("check", "list").stdout)
    waiting("the mail and the webhook message arrive", lambda: received("DOWN", "homepage"), 30)
    show_received("DOWN")

    say("The web server is back")
    ask_world("start", "http")
    waiting("all three agree that homepage is up", lambda: all(
        n.check_state("homepage")["state"] == "up" for n in cluster.nodes), 40)
    waiting("RECOVERED is delivered", lambda: received("RECOVERED", "homepage"), 30)
    show_received("RECOVERED")

    master = cluster.settled()
    say(f"A failover: the master, {master.name}, is killed")
    master.kill(signal.SIGKILL)
    new = waiting("the other two elect a new master", lambda: (lambda m: m is not master and m)(
        cluster._one_master()), 40)
    print(f"    {new.name} is the new master. Now db fails and recovers:")
    ask_world("stop", "tcp")
    waiting("both agree that db is DOWN", lambda: all(
        n.check_state("db")["state"] == "down" for n in cluster.running()), 40)
    waiting("its mail and webhook message arrive", lambda: received("DOWN", "db"), 30)
    ask_world("start", "tcp")
    waiting("both agree that db is up", lambda: all(
        n.check_state("db")["state"] == "up" for n in cluster.running()), 40)
    waiting("its RECOVERED is delivered", lambda: received("RECOVERED", "db"), 30)

    for check in ("homepage", "db"):
        result = harness.wait_for(f"a RECOVERED for each DOWN of {check}", lambda check=check: judge_mails(
            check, ask_world("got")["mails"]), 40)
        print(f"    {check}: {result}")
    return master


def page_text(address):
    """Empty while the page is not served."""
    try:
        return company.request(address)
    except OSError:
        return ""


def serve_pages(node, processes, once):
    """Returns the addresses of the public and the private port."""
    public, private = (f"127.0.0.1:{harness.free_port()}" for _ in range(2))
    with open(BASE / "http.log", "w") as log:
        server = subprocess.Popen(
            [harness.BUILD / "src/http/quptime-http", "--public", public, "--private", private],
            env={**os.environ, "QUPTIME_SOCKET": str(node.socket)}, stdin=subprocess.DEVNULL, stdout=log, stderr=log,
            start_new_session=True, preexec_fn=harness.die_with_parent if once else None)
    processes.append(server.pid)
    remember(processes)
    return f"http://{public}/", f"http://{private}/"


def add_company(node, public):
    say("A small company: add a server, a job and a status page. Their reports and the last 90 days are made up")
    command(node, "check", "add", "beat", "web1", "--for-server")
    command(node, "check", "add", "beat", "backup", "--every", "1d")
    url = harness.wait_for("the URL of web1", lambda: node.quctl("check", "urls", "web1").stdout.split()[-1], 40)
    ask_world("report-to", f"{public}beat/{url.partition('/beat/')[2]}")
    command(node, "beat", "backup", "--fail", "--message", company.JOB_OUTPUT)
    command(node, "page", "add", "demo", "--title", "Example Shop", "--checks", "homepage,search,db")
    change(node, "page", "edit", "demo", "--description", company.PAGE_DESCRIPTION,
           "--label", "homepage=Website", "--label", "search=Search", "--label", "db=Orders")
    change(node, "note", "add", "The demo stopped the server.", "homepage", "--title", NOTE_TITLE,
           "--status", "resolved")
    harness.wait_for("the import of the past", lambda: import_history(node, company.PAST_OUTAGES) or True, 20, every=1)


def wait_for_pages(node, page, private):
    def shows(address, *texts):
        served = page_text(address)
        return all(served.count(text) >= texts.count(text) for text in texts)

    waiting("search fails some of its requests, and is marked unstable",
            lambda: node.check_state("search").get("unstable_detail"), 40)
    outages = ["Website is down.", "Orders is down."] * 2  # a real one and a made-up one
    waiting(f"{page} shows the outages", lambda: shows(
        page, NOTE_TITLE, *outages, "The last 90 days", company.PAGE_DESCRIPTION), 40)
    # The page has the reasons from the first vote on, before the rounds have confirmed the state.
    waiting(f"{private} shows why web1 and backup are down", lambda: shows(private, "/var is over", "pg_dump") and all(
        node.check_state(check)["state"] == "down" for check in ("web1", "backup")), 40)


def reports(mail, verb, check):
    """A mail about several checks has a line for each."""
    return f"{verb} {check}" in mail["subject"] + "\n" + mail["text"]


def judge_mails(check, mails):
    """A DOWN and its RECOVERED in turn. A repeated Message-ID is one message: the master was killed after it had sent
    the mail and before the others knew, and the next one cannot know either."""
    about = [(m["id"], verb) for m in mails for verb in ("DOWN", "RECOVERED")
             if reports(m, verb, check)]
    verbs = [verb for _, verb in dict.fromkeys(about)]
    if not verbs or verbs != ["DOWN", "RECOVERED"] * (len(verbs) // 2):
        raise harness.Failure(f"mails about {check}: {about}")
    text = "one mail for each DOWN and each RECOVERED"
    if len(verbs) > 2:
        text += f"; this machine was so busy that it was down {len(verbs) // 2} times"
    if len(about) > len(verbs):
        text += "; one came twice, with the same Message-ID, because its sender was killed during the delivery"
    return text


def received(verb, check):
    got = ask_world("got")
    return (any(reports(m, verb, check) for m in got["mails"])
            and any(f"{verb} {check}" in w for w in got["webhooks"]))


def show_received(verb):
    mail = next(mail for mail in ask_world("got")["mails"] if reports(mail, verb, "homepage"))
    quote(f"Subject: {mail['subject']}\nTo: {', '.join(mail['to'])}\n\n{mail['text']}")


def run(once):
    make_base(once)
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # tears down, as Ctrl-C does
    # with --once no user works with the cluster, so it may confirm outages sooner
    cluster = harness.Cluster(3, base=BASE, timing="confirm-delay=500ms" if once else None).with_real_elections()
    processes = []
    try:
        killed = demo(cluster, processes, once)
        node = cluster.running()[-1]
        public, private = serve_pages(node, processes, once)
        page = f"{public}demo/"
        add_company(node, public)
        killed.start()
        processes.append(killed.process.pid)
        remember(processes)
        wait_for_pages(node, page, private)
        describe_demo(socket=str(node.socket), public_port=urllib.parse.urlsplit(public).port)
    except (Exception, KeyboardInterrupt) as error:  # whatever it is: nothing may be left running
        print(f"\nquickstart: failed: {error or type(error).__name__}", file=sys.stderr)
        for node in cluster.nodes:
            print(f"--- the last lines of {node.name}'s log\n{node.text()[-1500:]}", file=sys.stderr)
        stop_all()
        return 1
    if once:
        stop_all()
        print("\nquickstart: Every step succeeded. The demo cluster was removed.")
        return 0
    print(f"""
All three nodes are running again. To manage them in a browser, run:
    tools/quickstart browser

These pages need no login:
    {page:<34}# the status page, for customers
    {private:<34}# the private view, with all checks and their causes

Then try:
    export QUPTIME_SOCKET={node.socket} PATH={shlex.quote(str(pathlib.Path(harness.QUCTL).parent))}:"$PATH"
    quctl tui                         # the dashboard
    quctl why search                  # what each node sees; also try web1 and backup
    tools/quickstart break http       # stop the website, and watch the pages; "fix http" starts it
    tools/quickstart fix server       # free the disk of web1
    tools/quickstart mail             # the notifications so far
    tools/quickstart stop""")
    return 0


def serve_browser():
    """A second call prints the same login again."""
    description, folder = BASE / "demo.json", BASE / "browser"
    is_ours = os.path.exists(description) and BASE.lstat().st_uid == os.getuid()
    if not is_ours or not still_running():
        sys.exit(NOT_RUNNING)
    facts = json.loads(description.read_text())
    if facts.get("browser_pid") not in still_running():
        browser.install_cockpit()
        port = harness.free_port()
        server = browser.start(folder, pathlib.Path(facts["socket"]), harness.QUCTL, port, facts["public_port"])
        remember([*still_running(), server.pid])
        harness.wait_for("Cockpit", lambda: server.poll() is not None or page_text(f"http://127.0.0.1:{port}/ping"))
        if server.poll() is not None:
            sys.exit(f"quickstart: Cockpit did not start:\n{(folder / 'log').read_text()}")
        facts.update(browser_pid=server.pid, address=browser.new_address(port))
        describe_demo(**facts)
    browser.print_login(folder, facts["address"])
    return 0


def main(args):
    if args[:1] == ["browser"]:
        return serve_browser()
    if args[:1] == ["--world"]:
        serve_world(args[1])
    if args[:1] == ["stop"]:
        print(f"quickstart: Stopped {stop_all()} processes.")
        return 0
    if args[:1] in (["break"], ["fix"], ["mail"]):
        try:
            if args[0] == "mail":
                got = ask_world("got")
                for mail in got["mails"]:
                    print(f"mail     {mail['subject']}")
                for content in got["webhooks"]:
                    print(f"webhook  {content.splitlines()[0] if content else ''}")
            elif args[1:] in (["http"], ["tcp"], ["server"]):
                ask_world({"break": "stop", "fix": "start"}[args[0]], args[1])
            else:
                print('Name a target: "http", "tcp" or "server".', file=sys.stderr)
                return 2
        except OSError:
            print(NOT_RUNNING, file=sys.stderr)
            return 1
        return 0
    return run(once=args == ["--once"])


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
