# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-http before a real daemon: metrics, beats, status pages and the private view."""

import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import socket
import subprocess
import time
import urllib.error
import urllib.parse
import urllib.request

import harness
from harness import Cluster, wait_for

HTTP = harness.BUILD / "src" / "http" / "quptime-http"


@contextlib.contextmanager
def served(node, public=False, private=False, program=HTTP):
    """The address of the metrics, or the root of the other routes, on a socket that is handed over as systemd does it."""
    name = "public" if public else "private" if private else "metrics"
    with socket.create_server(("127.0.0.1", 0), backlog=1024) as listener:
        fd = listener.fileno()
        process = subprocess.Popen(
            ["bash", "-c", f'exec 3<&{fd}; LISTEN_PID=$$ LISTEN_FDS=1 exec "$0"', str(program)],
            env={**node.env(), "LISTEN_FDNAMES": name}, pass_fds=[fd],
            preexec_fn=harness.die_with_parent)
        try:
            yield f"http://127.0.0.1:{listener.getsockname()[1]}" + ("/metrics" if name == "metrics" else "")
        finally:
            process.terminate()
            assert process.wait(20 * harness.PATIENCE) == 0


def get(address, data=None, method=None, headers=None):
    """Status and body."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(urllib.request.Request(address, data, headers or {}, method=method),
                         timeout=20 * harness.PATIENCE) as answer:
            return answer.status, answer.read().decode()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()


def assert_metric(node, name, check, value):
    """For the tests of the kinds of checks. value: how the sample begins."""
    if os.path.exists(HTTP):
        with served(node) as address:
            lines = get(address)[1].splitlines()
        assert any(line.startswith(name) and f'name="{check}"' in line and f"}} {value}" in line for line in lines), lines


def test_metrics():
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "tcp", "db", "127.0.0.1:9", "--interval", "1s", "--timeout", "1s")
        cluster.all_see("db", "down")
        with served(node) as address:
            status, text = get(address)
            assert status == 200, text
            check = node.check_state("db")
            assert f'quptime_check_up{{id="{check["id"]}",name="db",type="tcp"}} 0\n' in text, text
            assert "\nquptime_quorum 1\n" in text and 'quptime_checks{state="down"} 1\n' in text, text
            assert '\nprobe_success{check="db",node="node1"} 0\n' in text, text
            assert re.search(r'^quptime_probes_total{result="failed"} [1-9]', text, re.M), text
            status, text = get(address.replace("/metrics", "/probe?module=tcp_connect&target=127.0.0.1:9"))
            assert status == 200 and "\nprobe_success 0\n" in text and "\nprobe_duration_seconds " in text, text
            node.stop()
            status, text = get(address)
            assert status == 503 and "Cannot connect to the daemon" in text, (status, text)
            node.start()
            wait_for("the metrics are back", lambda: get(address)[0] == 200)
    return None


def on_terminal(node, *args):
    screen, terminal = os.openpty()
    printed = b""
    with subprocess.Popen([harness.QUCTL, "--no-pager", *args], env=node.env(), stdout=terminal):
        os.close(terminal)
        with contextlib.suppress(OSError):  # EIO at the end
            while piece := os.read(screen, 4096):
                printed += piece
    os.close(screen)
    return printed.decode().replace("\r", "")


def test_the_lines_to_paste_for_a_job():
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(1) as cluster, served(cluster.up().nodes[0], public=True) as root:
        node = cluster.nodes[0]
        env = {"PATH": f"{harness.BUILD}/src/beat:{os.environ['PATH']}", "XDG_STATE_HOME": cluster.base}

        def run(lines):
            lines = lines.replace("http://127.0.0.1:9902", root).replace("/etc/", f"{cluster.base}/")
            return subprocess.run(["sh", "-c", lines], env=env, capture_output=True, text=True)

        for name in "backup", "Anna's 100% $HOME/dump":
            printed = on_terminal(node, "check", "add", "beat", name, "--every", "1d", "--new-token")
            pasted = run(re.search(r"^\(umask.*?\n\n", printed, re.M | re.S)[0])
            assert (pasted.returncode, pasted.stderr) == (0, ""), pasted
            path, = pathlib.Path(cluster.base).glob("backup.url" if name == "backup" else "anna-s-100-home-dump-*.url")
            assert os.stat(path).st_mode & 0o777 == 0o600
            job = os.path.basename(path).removesuffix(".url")
            assert f"OnSuccess=quptime-beat-success@{job}.service" in printed
            assert f"OnFailure=quptime-beat-failure@{job}.service" in printed and "start the service" in printed
            wrapper = re.search("quptime-beat run .* -- PROGRAM", printed)[0]
            refused = run(wrapper.replace("-- PROGRAM", "--test"))
            assert refused.returncode == 2 and "run the real job once" in refused.stderr, refused
            assert node.check_state(name)["state"] == "unknown"
            assert run(wrapper.replace("PROGRAM", "true")).stderr == ""
            wait_for("the beat", lambda name=name: node.check_state(name)["state"] == "up")
        assert "Containers are not watched" in on_terminal(node, "check", "add", "beat", "web1", "--for-server")
    return None


def test_command_on_a_terminal():
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(1) as cluster, served(cluster.up().nodes[0], public=True) as root:
        node = cluster.nodes[0]
        node.quctl("check", "add", "beat", "job", "--every", "1d")
        printed = on_terminal(node, "check", "edit", "job", "--new-token")
        command = re.search(r"^  (\(.* curl .*)$", printed, re.M)
        assert "already has a URL file" in printed
        assert printed.index("/etc/job.url -- PROGRAM") < printed.index("--shell 'LINE'") < command.start()
        assert command[1] in node.quctl("--json=short", "check", "urls", "job").stdout.replace('\\"', '"')
        node.stop()
        line = command[1].replace("//127.0.0.1:9902", root.removeprefix("http:")).replace("sleep 10", "sleep 1")
        job = subprocess.Popen(f"export no_proxy='*'; (exit 3); {line}", shell=True, stderr=subprocess.PIPE)
        assert job.stderr.readline().startswith(b"curl: ")
        node.start()
        assert job.wait() == 0
        wait_for("the failure", lambda: "exit status 3" in node.quctl("--json=short", "check", "list", "job").stdout)
    return None


def test_jobs_and_servers_try_each_node():
    """Only the last node takes beats."""
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(2) as cluster, served(cluster.up().nodes[1], public=True) as root:
        node, other = cluster.nodes
        node.quctl("node", "edit", other.name, "--advertise", f"localhost:{other.port}")

        def run(commands):
            commands = commands.replace("//localhost:9902", root.removeprefix("http:")).replace(":9902/", ":9/")
            env = {"PATH": os.environ["PATH"], "XDG_STATE_HOME": cluster.base}
            return subprocess.run(["sh", "-c", commands], env=env, capture_output=True, text=True)

        def shown(name):
            return json.loads(node.quctl("--json=short", "check", "list", name).stdout)[0]

        job = json.loads(node.quctl("--json=short", "check", "add", "beat", "job", "--every", "1d", "--new-token").stdout)
        assert job["urls"] == [job["url"], job["url"].replace("127.0.0.1", "localhost")]
        assert run("(exit 3); " + job["terminal_command"]).returncode == 0
        wait_for("the failure", lambda: shown("job")["detail"] == "the job failed: exit status 3")

        script, place = harness.beat_script(), node.dir.with_name("server")
        done = run(f"echo '{job['terminal_command']}' >{place}.url; {script} run --url-file {place}.url -- ls /missing")
        assert done.returncode == 2
        wait_for("the output", lambda: "exit status 2: ls: " in shown("job")["detail"])

        added = node.quctl("check", "add", "beat", "web1", "--for-server")
        assert "quptime-http" in added.stderr and "--advertise HOST" in added.stderr, added.stderr
        pasted = added.stdout
        assert (shown("web1")["every"], shown("web1")["grace"]) == ("10m0s", "10m0s")
        done = run("systemctl() { echo systemctl $*; }\n" + pasted.replace("/etc/quptime-beat", str(place)).replace(
            "quptime-beat host", f"{script} host --url-file {place}/host.url --state-dir {place}"))
        assert done.stdout.endswith(": OK\nsystemctl enable --now quptime-beat.timer\n"), done
        assert (place / "host.url").stat().st_mode & 0o777 == 0o600 and shown("web1")["last_beat"]

        released = os.path.join(os.path.dirname(__file__), "../versions/format6/quptime-beat")
        assert run(f"sh {released} host --url-file {place}/host.url --state-dir {place}/released").returncode == 0
        run(f"echo '{job['url_file']}' >{place}.url")
        assert run(f"sh {released} run --url-file {place}.url -- sh -c 'echo locked; exit 4'").returncode == 4
        wait_for("the released script's report", lambda: "exit status 4: locked" in shown("job")["detail"])
    return None


def shows_long_list(node, url, check_id):
    findings = [f"{n:0150}.service: <b>failed" for n in range(40)]
    assert get(url + "/fail?findings=1", "; ".join(findings).encode())[0] == 200
    why = json.loads(node.quctl("--json=short", "why", check_id).stdout)
    assert [row["text"] for row in why["findings"]] == findings[:23] + ["and more"] and why["beat_source"] == "server"
    with served(node, private=True) as root:
        html = get(f"{root}/check/{check_id}")[1]
    assert findings[22].replace("<b>", "&lt;b&gt;") in html and "reset-failed" in html and "Votes" not in html


def test_a_job_needs_a_node_that_takes_its_beats():
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        node, receiver = cluster.up().nodes[0], harness.Webhook().start()
        cluster.cleanup.callback(receiver.stop)
        node.quctl("alert", "add", "webhook", "ops", "--default", "--url", receiver.url)
        token = node.quctl("--quiet", "check", "add", "beat", "job", "--every", "1d", "--new-token").stdout.strip()

        def shown():
            return json.loads(node.quctl("--json=short", "check", "list", "job").stdout)[0]

        def doctor():
            return node.quctl("doctor", check=False).stdout

        assert "this node takes no beats over HTTP, although check job has a token" in doctor()
        with served(node, public=True) as root:
            url = f"{root}/beat/job/{token}"
            wait_for("the doctor", lambda: "takes no beats" not in doctor())
            for n, findings in enumerate(("a.service: timeout", "/var is full; a.service: timeout")):
                assert get(url + "/fail?findings=1", findings.encode())[0] == 200
                assert findings in wait_for("a message", lambda n=n: receiver.requests[n:])[0][2]["detail"]
            wait_for("the later cause", lambda: "then the server reports: /var" in node.quctl("history", "job").stdout)
            shows_long_list(node, url, shown()["id"])
            # Restored, the findings would be a failed job, and the server's next report a further failure.
            assert not json.loads(node.quctl("backup", "-").stdout.splitlines()[0]).get("jobs")
            assert get(url + "?findings=1")[0] == 200
            wait_for("the recovery", lambda: shown()["state"] == "up")
        wait_for("the doctor", lambda: "no live node takes them" in doctor())
        assert "although server job has a token" in doctor()
        node.quctl("check", "edit", "job", "--every", "1s", "--grace", "1s")
        wait_for("the reason", lambda: "no live node takes beats over HTTP" in shown()["detail"])
        assert shown()["state"] == "up"
    return None


def test_beats():
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(1) as cluster, served(cluster.up().nodes[0], public=True) as root:
        node, name = cluster.nodes[0], "db/dump 1"
        printed = node.quctl("check", "add", "beat", name, "--every", "1d", "--new-token").stdout
        check_id = re.search(r"id=(\S+)", printed)[1]
        token = re.search(rf"\n  http://127.0.0.1:9902/beat/{check_id}/(\w{{32}})\n$", printed)[1]
        command = re.search(r"^  (\(.* curl .*)$", printed, re.M)[1]
        url = f"{root}/beat/db%2Fdump%201/{token}"

        def shown():
            return json.loads(node.quctl("--json=short", "check", "list", name).stdout)[0]

        assert get(url + "x") == get(f"{root}/beat/nothing/{token}") == get(f"{root}/beat/node1/{token}")
        assert get(url + "x")[0] == 404 and not shown()["last_beat"]
        node.stop()
        node.start(QUPTIME_LOG_LEVEL="debug")
        wait_for("a logged message", lambda: get(url + "/log", b"half done") == (200, "OK"))
        assert "logged: half done" in node.text() and not shown()["last_beat"]
        assert get(url + "x/log", b"no")[0] == 404 and get(f"{root}/beat/{token}/db")[0] == 404
        cluster.settled()
        with concurrent.futures.ThreadPoolExecutor(100) as pool:
            guesses = [pool.submit(get, f"{url}{i}") for i in range(100)]
            next(concurrent.futures.as_completed(guesses))
            subprocess.run(command.replace("//127.0.0.1:9902", root.removeprefix("http:")).replace("seq 30", "seq 1"),
                           shell=True, check=True, env={"PATH": os.environ["PATH"]})
            statuses = [guess.result()[0] for guess in guesses]
        assert set(statuses) == {404, 429} and statuses.count(404) <= 20, statuses
        assert shown()["last_beat"]

        assert get(url + "/start?rid=1", b"ignored") == (200, "OK") and shown()["running_since"]
        assert get(url + "/3", method="HEAD") == (200, "")
        wait_for("the failure", lambda: shown()["detail"] == "the job failed: exit status 3")
        assert get(url + "/137", b"dumping table orders") == (200, "OK")
        wait_for("both facts", lambda: shown()["detail"] == "the job failed: exit status 137: dumping table orders")
        reason, = shown()["reasons"]
        assert (reason["kind"], reason["fault"], reason["status"]) == ("job-failed", "target", 137)
        for body, text in (b"", "exit status -1"), (b"crash", "exit status 4294967295: crash"):
            assert get(url + "/-1", body) == (200, "OK")
            wait_for("a status of Windows", lambda: shown()["detail"] == "the job failed: " + text)
        assert get(url + "/0", ("a" + "ä" * 100000).encode()) == (200, "OK")
        assert shown()["beat_message"] == "a" + "ä" * 199
        for encoding, text in ("utf-8-sig", "Größe"), ("latin-1", "Gr\ufffd\ufffde"):
            assert get(url, f"\x1b[32mGröße\x1b[0m {encoding}".encode(encoding)) == (200, "OK")
            assert shown()["beat_message"] == f"{text} {encoding}"

        edited = json.loads(node.quctl("--json=short", "check", "edit", name, "--new-token").stdout)
        new = edited["token"]
        assert list(edited) == ["version", "token", "url", "command", "advice", "terminal_command", "urls",
                                "server_commands", "pin", "url_file", "job"]
        assert edited["url"] == f"http://127.0.0.1:9902/beat/{check_id}/{new}"
        assert edited["command"] == command.replace(token, new) and "quptime-http" in edited["advice"]
        assert get(url)[0] in (404, 429) and get(url.replace(token, new) + "/") == (200, "OK")
        renamed = node.quctl("check", "edit", name, "--name", "nightly")
        assert "stops working if it has the name db/dump 1" in renamed.stderr
        assert get(f"{root}/beat/{check_id}/{new}") == (200, "OK")
        assert token not in node.text() and new not in node.text()
    return None


def test_borgmatic():
    """Two configurations share a URL. The first one fails, and the second one succeeds at once."""
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(1) as cluster, served(cluster.up().nodes[0], public=True) as root:
        node, receiver = cluster.nodes[0], harness.Webhook().start()
        cluster.cleanup.callback(receiver.stop)
        node.quctl("alert", "add", "webhook", "ops", "--default", "--url", receiver.url)
        token = json.loads(node.quctl("--json=short", "check", "add", "beat", "backup", "--every", "1d",
                                      "--new-token").stdout)["token"]
        home = node.dir.with_name("borgmatic")
        (home / "data").mkdir(parents=True)
        env = {"PATH": os.environ["PATH"], "HOME": str(home), "XDG_RUNTIME_DIR": str(home), "LC_ALL": "C.UTF-8"}
        subprocess.run(["borg", "init", "--encryption=none", home / "good"], env=env, check=True, capture_output=True)
        version = subprocess.check_output(["borgmatic", "--version"], env=env, text=True)
        has_sections = version.startswith("1.7.")
        for number, name in enumerate(("missing", "good")):
            path = str(home / name)
            location = {"source_directories": [str(home / "data")],
                        "repositories": [path if has_sections else {"path": path}]}
            hooks = {"healthchecks": {"ping_url": f"{root}/beat/backup/{token}"}}
            (home / f"{number}.yaml").write_text(json.dumps(
                {"location": location, "hooks": hooks} if has_sections else {**location, **hooks}))
        done = subprocess.run(["borgmatic", "create", "--config", home], env=env, capture_output=True, text=True)
        assert done.returncode == 1, done

        wait_for("both messages", lambda: len(receiver.requests) >= 2)
        down, recovered = (body for _, _, body, _ in receiver.requests[:2])
        assert (down["event"], recovered["event"]) == ("down", "recovered"), receiver.requests
        assert "returned non-zero exit status" in down["detail"], down  # the last words of its log
    return None


def test_private_view():
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(1) as cluster, served(cluster.nodes[0], private=True) as root:
        node, name = cluster.nodes[0], "<b>shop/1"
        path = "/check/" + urllib.parse.quote(name, safe="")
        node.start()
        for address in path, "/":
            wait_for(f"the reason in {address}", lambda: "is not initialized" in get(root + address)[1], 60)
        node.init(cluster.secret)
        cluster.settled()
        node.quctl("check", "add", "http", name, "http://127.0.0.1:9/health?key=planted", "--bearer", "planted",
                   "--header", "X-Shop: planted", "--data", "planted", "--description", "<b>no /wiki?key=planted",
                   "--interval", "1s", "--timeout", "1s")
        node.quctl("check", "add", "beat", "job", "--every", "1d", "--token", "planted-planted-planted")
        cluster.all_see(name, "down")
        node.quctl("beat", "job", "--fail", "--message", "<b>no https://ann:planted@example.org/?key=planted")
        cluster.all_see("job", "down")

        def seen(address, *words):
            def has_all():
                status, text = get(root + address)
                assert "planted" not in text and "<b>shop" not in text and "<b>no " not in text, text
                return status == 200 and all(word in text for word in words)
            wait_for(f"{words} in {address}", has_all, 60)

        reason = "&lt;b&gt;no https://***@example.org/?key=***"
        seen("/", "<h1>2 of 2 checks are down", "availability", "connection refused", "/health?key=***", reason)
        seen(path, "<h1>&lt;b&gt;shop/1 is down", 'data-heading="VOTE"', "X-Shop", "ongoing", "/wiki?key=***</p>")
        seen("/check/" + node.check_state("job")["id"], "<h1>job is down", reason)
        assert {get(root + other)[0] for other in ("/check/", "/check/jo", "/check/%ff", "/metrics", "/beat/")} == {404}
        assert get(root + "/", method="POST")[0] in (405, 413)
        assert get(root + "/", headers={"Host": "example.org"})[0] == 421
        with served(node, public=True) as public, served(node) as metrics:
            for other in public, metrics.removesuffix("/metrics"):
                wait_for("no view", lambda: get(other + "/")[0] == get(other + path)[0] == 404)

        node.stop()
        for address in "/", path:
            wait_for("an error", lambda: get(root + address)[0] == 503)
            assert "<h1>Status unknown" in get(root + address)[1]
        node.start()
        seen("/", "connection refused")
    return None


def check_page_at_root(node, root):
    """In French, with a folded group."""
    def visit(path, host="Status.example.org:443"):
        return get(root + path, headers={"Host": host})

    node.quctl("check", "add", "beat", "job", "--every=1h")
    node.quctl("page", "add", "api")
    node.quctl("page", "add", "shop", "--url=https://status.example.org", "--language=fr", "--group=A, B=job",
               "--folded=A, B")
    wait_for("the page at the root", lambda: 'lang="fr"' in visit("/")[1])
    assert "card group fold" in visit("/index.html")[1]
    assert '"name":"shop"' in visit("/api/v2/status.json")[1] and '"name":"api"' in visit("/api/api/v2/status.json")[1]
    assert {visit(path)[0] for path in ("/feed.atom", "/badge/job.svg", "/shop/", "/public/")} == {200}
    assert visit("/x")[0] == visit("/", "example.org")[0] == visit("/feed.atom", "example.org")[0] == 404
    forwarded = {"X-Forwarded-Host": "status.example.org", "Forwarded": "host=status.example.org"}
    assert get(root + "/", headers=forwarded)[0] == 404

    warning = "the URL of page shop shows page api"
    assert warning in node.quctl("page", "edit", "api", "--url=http://STATUS.example.org/").stderr
    wait_for("the first page of the host", lambda: 'lang="en"' in visit("/")[1])
    assert warning not in node.quctl("page", "edit", "shop", "--url=https://status.example.org:8443").stderr
    wait_for("the page with the port", lambda: 'lang="fr"' in visit("/", "status.example.org.:8443")[1])
    node.quctl("page", "remove", "api")
    wait_for("no removed page", lambda: visit("/api/")[0] == 404)
    node.quctl("page", "add", "api")
    assert wait_for("the page is back", lambda: {visit("/api/")[0]} - {404}) == {200}
    node.quctl("page", "edit", "shop", "--url=https://status.example.org/shop/", "--group=A, B=")
    wait_for("no page at the root", lambda: visit("/")[0] == 404)


def check_secret_page_at_root(node, root):
    def visit(path):
        return get(root + path, headers={"Host": "intern.example.org"})[0]

    def says_so():
        """What "page show" and the doctor say."""
        return ("reachable without its name" in node.quctl("page", "show", name).stdout,
                "looks like a secret" in node.quctl("doctor", check=False).stdout)

    name = "x7Kq2mVb9TzR4wLp"
    node.quctl("page", "add", name, "--url=https://intern.example.org/")
    wait_for("the root", lambda: visit("/") == 200)
    assert says_so() == (True, True)
    added = node.quctl("page", "add", "staff", "--url=https://intern.example.org/", "--tags=t")
    assert f"the URL of page staff shows page {name}" in added.stderr, added
    assert "reachable without" not in node.quctl("page", "show", "staff").stdout
    node.quctl("page", "remove", "staff")

    node.quctl("page", "edit", name, "--only-by-name")
    wait_for("no root", lambda: visit("/") == 404)
    assert (visit("/feed.atom"), visit("/api/v2/summary.json"), visit(f"/{name}/")) == (404, 404, 200)
    assert says_so() == (False, False)
    node.quctl("page", "edit", name, "--only-by-name=false", "--name=staff")
    name = "staff"
    assert says_so() == (True, False)


def test_page_while_the_master_dies():
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(3) as cluster, served(cluster.up().nodes[2], public=True) as root:
        master, second, node = cluster.nodes
        master.quctl("page", "add", "public", "--title", "Before", "--tags", "shop")
        wait_for("the page", lambda: "Before" in get(root + "/public/")[1])
        assert get(root + "/public")[0] == get(root + "/public/api/v2/summary.json")[0] == 200
        assert {get(root + path)[0] for path in ("/", "/other/", "/public/x", "/public/%ff", "/metrics")} == {404}
        check_page_at_root(master, root)
        check_secret_page_at_root(master, root)

        def visit_until(word):
            """Ten times a second."""
            for _ in range(int(600 * harness.PATIENCE)):
                status, text = get(root + "/public/")
                assert status == 200 and text.rstrip().endswith("</html>"), (status, text)
                if word in text:
                    return
                time.sleep(0.1)
            raise harness.Failure(f"no {word} in {text}")

        with concurrent.futures.ThreadPoolExecutor() as pool:
            visits = pool.submit(visit_until, "After")
            master.kill()
            wait_for("a new master", lambda: second.status()["master"] not in ("", None, master.node_id))
            wait_for("the edit", lambda: second.quctl("page", "edit", "public", "--title", "After"))
            visits.result()
        node.stop()
        visit_until("Status unknown since")
    return None


if __name__ == "__main__":
    harness.main(globals())
