# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the HTTP API promises, as fifteen conditions. Each function has the number of its condition.

They share one cluster, and each has its own tokens, tags and names. These files run them:

    integration/test_api.py    on plain daemons
    systemd/test_api.py        condition 15: under systemd with polkit, also with Terraform
    package/test_api.py        condition 15: in containers

Condition 11 is that "quctl token add" is refused until the cluster's level has risen. It needs an older node, and
no HTTP, so unit/cluster/test-tokens.c has it. For the conditions 6 to 8, that file also walks all fields, types
and changes."""

import concurrent.futures
import contextlib
import functools
import hashlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from typing import Any

import harness
from api_client import PUBLIC_PORT, Site, Token
from harness import in_namespace, wait_for

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "pages"))
from page import Page, files_of  # noqa: E402

GUIDE = "docs/api.md"


def job(*tags: str, **more: Any) -> dict[str, Any]:
    """A check that causes no probes."""
    return {"type": "beat", "every": "24h", "tags": list(tags), **more}


def website(target: harness.HttpTarget, tag: str, **more: Any) -> dict[str, Any]:
    return {"type": "http", "target": target.url, "tags": [tag], **more}


def closed_port(site: Site, tag: str) -> dict[str, Any]:
    return {"type": "tcp", "target": f"{site.world_address}:9", "tags": [tag]}


# ---- the guide ----

def from_guide(site: Site, text: str, target: harness.HttpTarget) -> str:
    """With the hosts of this site."""
    return text.replace("alpha.example.com", site.nodes[0].host).replace("https://42.preview.example.com", target.url)


def run_job(site: Site, *command: object, status: int = 0, **variables: str) -> str:
    """On the further host, in the folder that has quptime.pem."""
    env = {"PATH": os.environ["PATH"], "HOME": str(site.folder), "LC_ALL": "C.UTF-8", **variables}
    with in_namespace(site.world):
        done = subprocess.run([str(word) for word in command], cwd=site.folder, env=env, stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=200 * harness.PATIENCE)
    assert done.returncode == status, (command, done.stdout, done.stderr)
    return done.stdout + done.stderr


def condition_1_the_script_and_its_ansible_twin_pass_twice(site: Site) -> None:
    harness.need("curl", "ansible-playbook")
    token, target = site.pipeline("script", tags="preview"), site.target()
    deploy, clean_up = (from_guide(site, block.text, target) for block in Page(GUIDE).take("A CI job with curl"))
    for name, section in ("quptime.sh", "A CI job with curl"), ("deploy.yaml", "Ansible"):
        (site.folder / name).write_text(from_guide(site, files_of(GUIDE, section)[0], target))

    for command in ("sh", "-c", deploy), ("ansible-playbook", "deploy.yaml"):
        for _ in range(2):
            n_probes = target.requests
            run_job(site, *command, QUPTIME_TOKEN=token.secret)
            assert target.requests >= n_probes + 2 and site.checks()["pr-42"]["state"] == "up"
            assert token.expect(200, "GET", "maintenance")["windows"] == []
        run_job(site, "sh", "-c", clean_up, QUPTIME_TOKEN=token.secret)
        assert "pr-42" not in site.checks()
    assert "bad-token" in run_job(site, "sh", "-c", deploy, status=1, QUPTIME_TOKEN="wrong")


def terraform_has_an_empty_second_plan(site: Site, installation: pathlib.Path) -> None:
    """The rest of condition 1."""
    token, target = site.pipeline("terraform", tags="preview"), site.target()
    example = from_guide(site, files_of(GUIDE, "Terraform")[0], target)
    assert "ignore_" not in example
    shutil.copytree(installation / "plugins/registry.terraform.io/hashicorp",  # as conda-forge names its maker
                    site.folder / "providers/registry.terraform.io/mastercard")

    def terraform(*arguments: str, status: int = 0) -> None:
        run_job(site, installation / "bin/terraform", *arguments, status=status,
                TF_VAR_quptime_token=token.secret, CHECKPOINT_DISABLE="1")

    def apply(text: str) -> str:
        (site.folder / "main.tf").write_text(text)
        terraform("init", "-plugin-dir=providers")
        terraform("plan", "-detailed-exitcode", status=2)
        terraform("apply", "-auto-approve")
        terraform("plan", "-detailed-exitcode")
        return site.checks()["pr-42"]["interval"]

    assert apply(example) == "1m0s"
    changed = example.replace('"1m"', '"2m"').replace(target.url, f"{target.url}?key=0123456789abcdef")
    assert apply(changed) == "2m0s"
    site.quctl("check", "edit", "pr-42", "--interval=5m")
    assert apply(changed) == "2m0s"
    site.quctl("check", "remove", "pr-42")
    terraform("state", "rm", "restapi_object.preview")
    assert apply(changed) == "2m0s"
    terraform("destroy", "-auto-approve")
    assert "pr-42" not in site.checks()

    # These exceed the limit of changes.
    many = example.replace('"pr-42"', '"pr-${count.index}"').replace('"preview" {', '"preview" {\n  count = 100')
    assert apply(many) == "1m0s" and len(site.checks("pr-")) == 100
    assert apply(many.replace('"1m"', '"2m"')) == "2m0s"
    terraform("destroy", "-auto-approve")
    assert not site.checks("pr-")


# ---- repeats and failures ----

def condition_2_each_call_is_safe_to_repeat(site: Site) -> None:
    token = site.pipeline("again")
    check = website(site.target(), "again", interval="1m", json=["status=ok", "load <= 5"], disabled=True)
    version = site.status()["version"]
    for status, node in zip((201, 200, 200), reversed(site.nodes)):
        assert token.expect(status, "PUT", "checks/again", check, node=node)["target"] == check["target"]
    assert site.status()["version"] == version + 1
    stored = token.expect(200, "GET", "checks/again")
    assert stored == check | {"name": "again"}, stored

    first = token.expect(201, "PUT", "maintenance/again", {"tags": ["again"], "duration": "10m"})
    time.sleep(1.1)  # times have whole seconds
    second = token.expect(200, "PUT", "maintenance/again", {"tags": ["again"], "duration": "10m"}, node=site.nodes[1])
    assert second["from"] == first["from"] and second["until"] > first["until"] and second["active"], (first, second)

    for path in "maintenance/again", "checks/again":
        for _ in range(2):
            token.expect(204, "DELETE", path)
        token.expect(404, "GET", path)


def call_any_node(token: Token, verb: str, path: str, body: Any = None) -> None:
    def is_done() -> bool:
        for node in token.site.nodes:
            with contextlib.suppress(OSError):
                response = token.call(verb, path, body, node=node)
                assert response.status in (200, 201, 204, 503), response
                if response.status != 503:
                    return True
        return False

    wait_for(f"{verb} {path}", is_done, 60, every=0.2)


def condition_3_calls_survive_the_death_of_the_master(site: Site) -> None:
    token = site.pipeline("failover")
    for verb, body, n_left in ("PUT", job("failover"), 30), ("DELETE", None, 0):
        master = site.master()
        with concurrent.futures.ThreadPoolExecutor(3) as pool:
            calls = [pool.submit(call_any_node, token, verb, f"checks/failover-{n}", body) for n in range(10)]
            calls[4].result()
            master.kill()
            calls += [pool.submit(call_any_node, token, verb, f"checks/failover-{n}", body) for n in range(10, 30)]
            for call in calls:
                call.result()
        master.start()
        site.wait_until_all_answer()
        wait_for(f"{n_left} checks", lambda: len(site.checks("failover-")) == n_left)


def condition_4_a_stalled_or_lone_node_does_nothing(site: Site) -> None:
    token = site.pipeline("stalled")
    stalled = next(node for node in site.nodes if node is not site.master())
    with contextlib.closing(site.connect(stalled)) as connection:
        stalled.signal(signal.SIGSTOP)
        try:
            connection.request("PUT", "/api/v1/checks/stalled", json.dumps(job("stalled")), token.headers)
            time.sleep(10 + 2 * harness.PATIENCE)  # the deadline has no shorter form
        finally:
            stalled.signal(signal.SIGCONT)
        response = connection.getresponse()
        assert response.status == 503, response.read()
    site.wait_until_all_answer()
    assert "stalled" not in site.checks()

    lone, *others = site.nodes
    for node in others:
        node.kill()
    try:
        wait_for("no quorum", lambda: token.call("GET", "status", node=lone).status == 503, 60, every=0.2)
        for verb, path, body in ("GET", "checks", None), ("PUT", "checks/stalled", job("stalled")):
            assert token.call(verb, path, body, node=lone).error == (503, "no-quorum", None)
    finally:
        for node in others:
            node.start()
    site.wait_until_all_answer()
    assert "stalled" not in site.checks()


# ---- refusals ----

def condition_5_only_a_living_token_is_admitted(site: Site) -> None:
    living, removed = site.pipeline("living"), site.pipeline("removed")
    ended = site.add_token("ended", "--all", "--for=1s")
    site.quctl("token", "remove", "removed")
    wrong = living.secret[:-1] + ("0" if living.secret[-1] != "0" else "1")
    digest = hashlib.sha256(living.secret.encode()).hexdigest()

    for node in site.nodes:
        for token in ended, removed:
            wait_for("the end of the token", lambda: token.call("GET", "status", node=node).status == 401)
        for secret in "", wrong, ended.secret, removed.secret, digest, f"quptime_api_{digest}":
            for verb, path, body in ("GET", "status", None), ("PUT", "checks/living", job("living")):
                assert Token(site, secret).call(verb, path, body, node=node).error == (401, "bad-token", None)
    assert "living" not in site.checks()


def assert_forbidden(token: Token, verb: str, path: str, body: Any, field: str | None) -> None:
    response = token.call(verb, path, body)
    assert response.error == (403, "forbidden", field), (body, response.text)


def condition_6_a_check_stays_in_the_scope(site: Site) -> None:
    token, other = site.pipeline("scope", tags="scope,shown"), site.add_token("on-call", "--allow=on-call", "--all")
    good = website(site.target(), "scope", disabled=True)
    for name in "retagged", "named":
        token.expect(201, "PUT", f"checks/scope-{name}", good)
    site.quctl("check", "edit", "scope-retagged", "--tags=scope,prod")
    site.quctl("page", "add", "scope", "--tags=shown", "--checks=scope-named")
    version = site.status()["version"]

    assert_forbidden(other, "PUT", "checks/scope-new", good, None)
    for field, more in (("tags", {"tags": ["scope", "prod"]}), ("tags", {"tags": []}), (None, {"tags": ["shown"]}),
                        ("target", {"target": "http://outside.invalid/"}),
                        ("target", {"target": f"http://{site.world_address}@outside.invalid/"}),
                        ("bearer", {"bearer": {"credential": "key"}}), ("interval", {"interval": "1s"}),
                        ("method", {"method": "DELETE"}), ("type", {"type": "dns", "target": site.world_address})):
        assert_forbidden(token, "PUT", "checks/scope-new", good | more, field)
    for name in "retagged", "named":
        for verb, body in ("PUT", good | {"interval": "1h"}), ("DELETE", None):
            token.expect(403, verb, f"checks/scope-{name}", body)
    assert site.status()["version"] == version
    site.quctl("page", "remove", "scope")

    site.apply({"checks": [job("scope", name=f"scope-{n}") for n in range(99)]}, "--replace", "--owner=scope")
    token.expect(201, "PUT", "checks/scope-100", job("scope"))
    token.expect(403, "PUT", "checks/scope-101", job("scope"))
    assert len(token.expect(200, "GET", "checks")["checks"]) == 100
    site.apply({"checks": []}, "--replace", "--owner=scope")


def condition_7_windows_and_acknowledgements_stay_in_the_scope(site: Site) -> None:
    token = site.pipeline("window")
    node = site.status()["peers"][0]["name"]
    site.quctl("check", "edit", node, "--tags=window")
    site.quctl("check", "add", "beat", "window-foreign", "--every=1d", "--tags=foreign")
    for body in ({"all": True}, {"tags": ["foreign"]}, {"checks": [node]}, {"tags": ["window"]}):
        token.expect(403, "PUT", "maintenance/window", body)
    site.quctl("check", "edit", node, "--tags=")
    for field, value in ("schedule", "Sat 02:00 UTC"), ("duration", "25h"):
        assert_forbidden(token, "PUT", "maintenance/window", {"tags": ["window"], field: value}, field)
    assert_forbidden(token, "PUT", "maintenance/window", {"tags": ["window"], "announce": "We move."}, None)
    for n in range(17):
        token.expect(201 if n < 16 else 403, "PUT", f"maintenance/window-{n}", {"tags": ["window"]})
    for window in token.expect(200, "GET", "maintenance")["windows"]:
        token.expect(204, "DELETE", f"maintenance/{window['name']}")

    def assert_no_foreign_acknowledgement() -> None:
        for path in "acknowledge", "unacknowledge":
            for body in {"all": True}, {"tags": ["foreign"]}, {"tags": ["unknown"]}:
                token.expect(403, "POST", path, body)

    assert_no_foreign_acknowledgement()
    site.quctl("beat", "window-foreign", "--fail")
    token.expect(201, "PUT", "checks/window-down", closed_port(site, "window"))
    wait_for("two outages", lambda: {check["state"] for check in site.checks("window-").values()} == {"down"}, 60)
    assert_no_foreign_acknowledgement()
    for path, more in ("acknowledge", {"duration": "1h", "reason": "deploying"}), ("unacknowledge", {}):
        assert token.expect(200, "POST", path, {"tags": ["window"], **more}) == {"checks": ["window-down"]}
    token.expect(204, "DELETE", "checks/window-down")
    site.quctl("check", "remove", "window-foreign")

    assert token.call("PUT", "checks/window-plain", job("window"), is_plain=True).error == (403, "unencrypted", None)
    assert not site.checks("window-")


def condition_8_the_names_of_others_are_theirs(site: Site) -> None:
    token = site.pipeline("names")
    site.quctl("check", "add", "beat", "names-git", "--every=1d", "--tags=names")
    site.quctl("check", "add", "beat", "names-foreign", "--every=1d", "--tags=foreign")
    site.quctl("maintenance", "start", "names-git", "--name=dba")
    checks = site.checks()
    node = site.status()["peers"][0]["name"]
    version = site.status()["version"]

    for name in "names-git", checks["names-git"]["id"], node:
        token.expect(409, "PUT", f"checks/{name}", job("names"))
        token.expect(409, "DELETE", f"checks/{name}")
    token.expect(409, "PUT", "maintenance/dba", {"tags": ["names"]})
    token.expect(409, "DELETE", "maintenance/dba")
    token.expect(204, "DELETE", "maintenance/names-git")  # "quctl maintenance end" would guess the window dba
    assert site.status()["version"] == version

    assert token.expect(200, "GET", "status/names-git")["tags"] == ["names"]
    for path in "status/names-foreign", "checks/names-git", "maintenance/dba":
        assert token.call("GET", path).error[:2] == (404, "not-found")
    assert [row["name"] for row in token.expect(200, "GET", "status")["checks"]] == ["names-git"]
    site.quctl("maintenance", "remove", "dba")


# ---- what a token causes, and learns ----

def condition_9_a_preview_reaches_only_its_host_and_its_alert(site: Site) -> None:
    smtp = harness.SmtpReceiver(site.world_address, 2525, site.world).start()
    site.stack.callback(smtp.stop)
    alerts = {"everything": "--default", "team": "--tags=quiet", "strangers": "--tags=foreign"}
    for name, option in alerts.items():
        site.quctl("alert", "add", "smtp", name, f"--host={smtp.address}", f"--port={smtp.port}", "--starttls=false",
                   "--from=quptime@example.com", f"--to={name}@example.com", option)
    token = site.add_token("quiet", "--allow=configure", "--tags=quiet", f"--targets={site.world_address}")
    allowed, inner = site.target(), site.target()
    allowed.status, allowed.location = 302, inner.url

    def notified(event: str) -> list[str]:
        return [to for mail in smtp.mails if f"{event} quiet-web" in mail.subject for to in mail.recipients]

    assert_forbidden(token, "PUT", "checks/quiet-web", website(allowed, "quiet", follow="on"), "follow")
    token.expect(201, "PUT", "checks/quiet-web", website(allowed, "quiet", expect_status=200))
    wait_for("DOWN", lambda: notified("DOWN"), 90)
    token.expect(204, "DELETE", "checks/quiet-web")
    wait_for("the end of the outage", lambda: notified("UNWATCHED"), 90)
    assert notified("") == ["team@example.com"] * 2 and allowed.requests > 0 and inner.requests == 0, smtp.subjects()
    for name in alerts:
        site.quctl("alert", "remove", name)


def condition_10_no_secret_leaves(site: Site) -> None:
    token, colleague = site.pipeline("discreet"), site.pipeline("colleague", tags="discreet")
    planted = {"type": "http", "target": f"http://{site.world_address}:9/?key=planted-in-the-url", "tags": ["discreet"],
               "headers": ["X-Team: planted-in-a-header"], "bearer": "planted-as-a-secret"}
    own = colleague.expect(201, "PUT", "checks/discreet-web", planted)
    assert own == {"name": "discreet-web", **{key: planted[key] for key in planted.keys() - {"bearer"}}}, own
    wait_for("a reason", lambda: token.expect(200, "GET", "status/discreet-web")["state"] == "down", 60, every=0.2)
    wait = {"tags": ["discreet"], "timeout": "1s"}
    for call in (*(("GET", path) for path in ("status", "status/discreet-web", "checks", "checks/discreet-web")),
                 ("PUT", "checks/discreet-web", job("discreet")), ("POST", "wait", wait)):
        assert "planted" not in token.call(*call).text, call
    colleague.expect(204, "DELETE", "checks/discreet-web")

    # call() asserts that no response has the token, also if it is in the wrong place.
    for call in (("GET", f"status/{token.secret}"), ("GET", f"status?token={token.secret}"),
                 ("GET", f"status?{token.secret}=1"), ("GET", token.secret),
                 ("PUT", f"checks/{token.secret}", job("discreet")), ("PUT", "checks/discreet", job(token.secret)),
                 ("PUT", "checks/discreet", job("discreet", **{token.secret: 1})),
                 ("POST", "wait", {"checks": [token.secret]})):
        assert token.call(*call).status >= 400, call

    backup = site.quctl("backup", "-").stdout
    assert hashlib.sha256(token.secret.encode()).hexdigest() not in backup
    for node in site.nodes:
        wait_for("the token's name in the journal", lambda: "token colleague" in node.journal())
        kept = node.journal() + node.stored() + backup
        assert "discreet" in node.stored() and not [secret for secret in site.secrets if secret in kept]


# ---- waiting, and Git ----

def condition_12_a_wait_counts_only_new_probes(site: Site) -> None:
    token, target = site.pipeline("wait"), site.target()

    def failing(body: dict[str, Any]) -> list[str]:
        problem = token.expect(503, "POST", "wait", body)
        assert problem["code"] == "not-up" and all(check["detail"] for check in problem["checks"]), problem
        return [check["name"] for check in problem["checks"]]

    token.expect(201, "PUT", "checks/wait-web", website(target, "wait", interval="1h"))
    assert token.expect(200, "POST", "wait", {"tags": ["wait"]}) == {"total": 1}

    # Each node gets a slow good response, and the target breaks meanwhile.
    target.delay, n_probes = 2, target.requests
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        earlier = pool.submit(token.call, "POST", "wait", {"tags": ["wait"], "timeout": "1s"})
        wait_for("the slow probes", lambda: target.requests >= n_probes + 3, every=0.01)
        target.stop()
        assert failing({"tags": ["wait"], "timeout": "4s"}) == ["wait-web"]
        earlier.result()

    def is_down_after_a_probe() -> bool:
        failing({"tags": ["wait"], "timeout": "3s"})
        return token.expect(200, "GET", "status/wait-web")["state"] == "down"

    wait_for("DOWN", is_down_after_a_probe, 60)
    target.delay = 0
    target.start()
    token.expect(200, "POST", "wait", {"checks": ["wait-web"]})
    assert token.expect(200, "GET", "status/wait-web")["state"] == "up"

    token.expect(201, "PUT", "checks/wait-closed", closed_port(site, "wait"))
    assert failing({"checks": ["wait-closed"], "timeout": "1s"}) == ["wait-closed"]
    for field, value in ("tags", ["wait", "wiat"]), ("checks", ["wait-wbe"]), ("timeout", "11m"):
        assert token.call("POST", "wait", {"checks": ["wait-web"], field: value}).error == (422, "invalid", field)
    assert_a_wait_ends_with_its_client(token)
    for name in "wait-web", "wait-closed":
        token.expect(204, "DELETE", f"checks/{name}")


def assert_a_wait_ends_with_its_client(token: Token) -> None:
    def status_of_a_further_wait() -> int:
        return token.call("POST", "wait", {"checks": ["wait-web"]}).status

    with contextlib.ExitStack() as clients:
        for _ in range(4):
            client = clients.enter_context(contextlib.closing(token.site.connect()))
            client.request("POST", "/api/v1/wait", '{"checks": ["wait-closed"], "timeout": "10m"}', token.headers)
        token.expect(200, "GET", "checks")  # it passes the four on their way
        assert status_of_a_further_wait() == 429
    wait_for("room for a wait", lambda: status_of_a_further_wait() == 200, every=0.2)


def condition_13_pipelines_and_people_leave_each_other_alone(site: Site) -> None:
    token = site.pipeline("busy")
    token.expect(201, "PUT", "checks/busy-preview", job("busy"))
    site.apply({"checks": [job(name="busy-git")]}, "--replace")
    site.apply({"checks": [job(name="busy-other")]}, "--replace", "--owner=other")
    assert set(site.checks("busy-")) == {"busy-preview", "busy-git", "busy-other"}

    shown = site.quctl("config", "show").stdout
    version = site.status()["version"]
    for n in range(200):
        token.expect(200, "PUT", "checks/busy-preview", job("busy", description=f"run {n}"), node=site.nodes[n % 3])
    wait_for("200 versions", lambda: site.status()["version"] == version + 200)
    site.quctl("config", "apply", "--yes", "-", input=shown.replace("name: busy-git", "name: busy-edited"))
    assert site.checks("busy-")["busy-preview"]["description"] == "run 199" and "busy-edited" in site.checks()


def condition_14_a_flood_harms_no_other_client(site: Site) -> None:
    flooding, second = site.pipeline("flood"), site.pipeline("second")
    second.expect(201, "PUT", "checks/second-job", job("second", token="0123456789abcdefghijklmn"))
    site.quctl("page", "add", "calm", "--checks=second-job")
    has_ended, only_reads, seen = threading.Event(), threading.Event(), set()
    read = "read", "GET", "status", flooding.headers

    def flood(*request: Any) -> None:
        while not has_ended.is_set():
            kind, verb, path, headers = read if only_reads.is_set() else request
            body = json.dumps(job("flood", description=str(time.monotonic()))) if verb == "PUT" else None
            seen.add((kind, site.send(verb, f"/api/v1/{path}", body, headers).status))

    def serve_the_others() -> None:
        for path in "/beat/second-job/0123456789abcdefghijklmn", "/calm/":
            assert site.send("GET", path, port=PUBLIC_PORT, is_plain=True).status == 200, path
        second.expect(201, "PUT", "checks/second-preview", job("second"))
        second.expect(200, "GET", "status")
        second.expect(204, "DELETE", "checks/second-preview")

    floods = [("change", "PUT", "checks/flood", flooding.headers), read,
              ("wrong", "GET", "status", Token(site, "quptime_api_" + "0" * 64).headers)]
    wait_for("the page", lambda: site.send("GET", "/calm/", port=PUBLIC_PORT, is_plain=True).status == 200)
    with concurrent.futures.ThreadPoolExecutor(24) as pool:
        clients = [pool.submit(flood, *arguments) for arguments in floods * 8]
        try:
            for _ in range(5):
                serve_the_others()
            wait_for("refusals", lambda: {("change", 429), ("wrong", 401)} <= seen, 120)
            serve_the_others()
            only_reads.set()  # on a busy machine, a third of the clients stays below 10 reads a second
            wait_for("a refused read", lambda: ("read", 429) in seen, 120)
            serve_the_others()
        finally:
            has_ended.set()
        for client in clients:
            client.result()
    assert {status for _, status in seen} <= {200, 201, 401, 429}, seen


def assert_powerless(site: Site, quctl: Callable[..., Any]) -> None:
    """The rest of condition 15. quctl() has the user and the connection of the API's process."""
    site.quctl("check", "add", "beat", "powerless", "--every=1d")
    version, tokens = site.status()["version"], site.quctl("token", "list").stdout
    assert "powerless" in quctl("check", "list").stdout
    for command in ("check add beat further --every=1d", "check remove powerless", "check disable powerless",
                    "maintenance start powerless", "token add further --all", "token remove first", "node invite"):
        done = quctl(*command.split())
        assert done.returncode != 0 and "(org.quptime1." in done.stderr, (command, done.stderr)
    assert (site.status()["version"], site.quctl("token", "list").stdout) == (version, tokens)


def as_tests(site: Callable[[], Site]) -> dict[str, Callable[[], None]]:
    """For harness.main()."""
    def run(condition: Callable[[Site], None]) -> None:
        condition(site())

    return {f"test_{name}": functools.partial(run, function)
            for name, function in globals().items() if name.startswith("condition_")}
