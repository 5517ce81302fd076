# SPDX-License-Identifier: LGPL-2.1-or-later
"""The HTTP API on three plain daemons: the conditions of api_conditions.py, and the web server's own rules."""

import contextlib
import functools
import json
import pathlib
import shlex
import socket
import ssl
import subprocess

import harness
import api_conditions
import jsonschema
import netns
from api_client import CHALLENGE, PORT, PUBLIC_PORT, Site, Token, plain_site
from api_conditions import job
from harness import in_namespace, wait_for
from test_beat_tls import read_to_end
from test_http import HTTP

OPENAPI_SCHEMA = "/usr/share/openapi-specification/schemas/v3.0/schema.json"
STACK = contextlib.ExitStack()


@functools.cache
def site() -> Site:
    return STACK.enter_context(plain_site())


globals().update(api_conditions.as_tests(site))


def test_the_description_is_openapi_3() -> None:
    harness.need(OPENAPI_SCHEMA)
    document = Token(site(), "").expect(200, "GET", "openapi.json")
    jsonschema.Draft4Validator(json.loads(pathlib.Path(OPENAPI_SCHEMA).read_text())).validate(document)

    check = document["components"]["schemas"]["Check"]["properties"]
    assert check["type"]["enum"] == ["http", "tcp", "icmp", "tls", "beat"], check["type"]
    assert check["bearer"]["writeOnly"] and not {"alert_ids", "proxy", "owner"} & check.keys()
    assert "configure" in document["paths"]["/api/v1/checks/{name}"]["put"]["description"]
    guide = (pathlib.Path(__file__).resolve().parents[2] / api_conditions.GUIDE).read_text()
    for path, operations in document["paths"].items():
        route = path.removeprefix("/api/v1/").replace("{name}", "NAME")
        assert route == "openapi.json" or all(f"`{verb.upper()} {route}`" in guide for verb in operations), path


def test_bad_input_names_its_field_and_changes_nothing() -> None:
    token = site().pipeline("input")
    version = site().status()["version"]
    for error, *call in (
            ((404, "no-route", None), "GET", "alerts"),
            ((404, "no-route", None), "DELETE", "checks/"),
            ((405, "no-route", None), "PATCH", "checks/input", job("input")),
            ((422, "invalid", "name"), "PUT", "checks/a%00b", job("input")),
            ((422, "invalid", "name"), "PUT", "checks/input", job("input", name="another")),
            ((422, "invalid", "every"), "PUT", "checks/input", job("input", every="soon")),
            ((422, "invalid", "intervall"), "PUT", "checks/input", job("input", intervall="1m")),
            ((422, "invalid", "depends_on"), "PUT", "checks/input", job("input", depends_on=["absent"])),
            ((422, "invalid", "checks"), "PUT", "maintenance/input", {"checks": ["absent"]}),
            ((422, "invalid", "dry_run"), "PUT", "checks/input?dry_run=1", job("input")),
            ((422, "invalid", "tag"), "GET", "status?tag=input"),
            ((422, "invalid", "tags"), "GET", "status?tags="),
            ((422, "invalid", "tags"), "GET", "status?tags=a&tags=b"),
            ((422, "invalid", "limit"), "GET", "status?limit=many"),
            ((422, "invalid", "limit"), "GET", "status?limit=101"),
            *(((422, "invalid", None), "PUT", "checks/input", body)
              for body in (b"type=beat", b"[]", b"[" * 60000, b'{"type": "\xff"}', b"{}\0", "\uffff".encode()))):
        response = token.call(*call)
        assert response.error == error and "quctl" not in response.text, (call[:2], response.text)
    assert token.call("POST", "checks/input").headers["Allow"] == "GET, HEAD, PUT, DELETE"
    assert site().status()["version"] == version


def test_a_token_for_two_tags_never_reaches_production() -> None:
    def seen(query: str = "") -> set[str]:
        return {row["name"] for row in token.expect(200, "GET", f"status{query}")["checks"]}

    others = {"both-live": ["both", "live"], "both-plain": ["both"], "both-eu": ["trial", "eu", "both"],
              "both-odd": ["both+trial+us"]}
    site().apply({"checks": [job(*tags, name=name) for name, tags in others.items()]}, "--add")
    token = site().pipeline("both", "both+trial")
    token.expect(201, "PUT", "checks/both-own", job("both", "trial"))
    assert seen() == seen("?tags=both") == {"both-own", "both-eu"}
    assert seen("?tags=eu%2Bboth") == seen("?tags=both+trial+eu") == {"both-eu"}
    assert not seen("?tags=live")
    token.expect(404, "GET", "status/both-live")

    for tags in ["both"], ["both", "live"], ["both", "trial", "live"], ["both+trial"]:
        assert token.call("PUT", "checks/both-new", job(*tags)).error == (403, "forbidden", "tags"), tags
    for entry in "both", "trial", "both+live", "both+trial+us":
        for call in ("PUT", "maintenance/both"), ("POST", "acknowledge"):
            assert token.call(*call, {"tags": [entry]}).error == (403, "forbidden", "tags"), (call, entry)
    assert token.call("PUT", "maintenance/both", {"checks": ["both-live"]}).status == 422
    token.expect(201, "PUT", "checks/both-web", api_conditions.closed_port(site(), "") | {"tags": ["both", "trial"]})
    assert token.call("POST", "wait", {"tags": ["both"]}).error == (403, "forbidden", "tags")
    token.expect(204, "DELETE", "checks/both-web")

    token.expect(201, "PUT", "maintenance/both", {"tags": ["eu+trial+both"]})
    token.expect(200, "PUT", "maintenance/both", {"tags": ["both+trial"]})
    held = {name for name, row in site().checks("both-").items() if "maintenance" in json.dumps(row["holds"])}
    assert held == {"both-own", "both-eu"}, held


def test_a_job_keeps_its_url() -> None:
    def beat() -> int:
        return site().send("GET", f"/beat/cron/{secret}", port=PUBLIC_PORT, is_plain=True).status

    token, secret = site().pipeline("cron"), "0123456789abcdefghijklmn"
    token.expect(201, "PUT", "checks/cron", job("cron", token=secret))
    assert secret not in json.dumps(token.expect(200, "PUT", "checks/cron", job("cron", description="again")))
    assert beat() == 200
    token.expect(200, "PUT", "checks/cron", job("cron", token=secret.upper()))
    assert beat() == 404


def test_an_operator_is_told_before_an_edit_that_a_put_undoes() -> None:
    token = site().pipeline("shared")
    token.expect(201, "PUT", "checks/shared", job("shared"))
    line = shlex.join([str(harness.QUCTL), "check", "edit", "shared", "--every=2d"])
    asked = subprocess.run(["script", "-qec", line, "/dev/null"], input="n\n", env=site().nodes[0].daemon.env(),
                           capture_output=True, text=True, timeout=60)
    assert asked.returncode == 1 and "will undo this edit" in asked.stdout, asked
    assert token.expect(200, "GET", "checks/shared")["every"] == "24h"
    assert "will undo this edit" in site().quctl("check", "edit", "shared", "--every=2d").stderr
    assert token.expect(200, "GET", "checks/shared")["every"] != "24h"
    assert "undo" not in site().quctl("check", "disable", "shared").stderr
    assert token.expect(200, "PUT", "checks/shared", job("shared"))["disabled"]

    token.expect(201, "PUT", "checks/shared-web", api_conditions.closed_port(site(), "shared"))
    site().quctl("check", "disable", "shared-web")
    assert "An operator has disabled" in token.call("POST", "wait", {"tags": ["shared"]}).text
    token.expect(201, "PUT", "maintenance/shared", {"tags": ["shared"]})
    assert "will undo this edit" in site().quctl("maintenance", "edit", "shared", "--for=5h").stderr
    token.expect(204, "DELETE", "maintenance/shared")


def test_a_token_reads_only_the_secrets_that_it_has_sent() -> None:
    token, url = site().pipeline("heir"), f"http://admin:planted@{site().world_address}:9/?key=planted-in-the-url"
    check = {"name": "heir", "type": "http", "target": url, "tags": ["heir"], "disabled": True}
    site().apply({"checks": [check | {"headers": ["X-Team: planted"], "owner": "heir"}]}, "--add")
    assert "planted" not in json.dumps(token.expect(200, "GET", "checks"))
    assert token.expect(200, "PUT", "checks/heir", check)["target"] == url
    site().quctl("check", "edit", "heir", "--yes", "--target", url.replace("planted", "changed"))
    assert "changed" not in json.dumps(token.expect(200, "GET", "checks/heir"))
    token.expect(204, "DELETE", "checks/heir")


def test_a_restore_revives_no_preview() -> None:
    token, backup = site().pipeline("gone"), site().folder / "backup"
    token.expect(201, "PUT", "checks/gone-preview", job("gone"))
    site().quctl("check", "add", "beat", "gone-job", "--every=1d", "--owner=git")
    site().quctl("backup", backup)
    token.expect(204, "DELETE", "checks/gone-preview")
    site().quctl("check", "remove", "gone-job")
    assert "gone-preview" in site().quctl("restore", "--missing", "--yes", backup).stderr
    assert set(site().checks("gone-")) == {"gone-job"}


def test_tokens_leave_waits_to_people() -> None:
    tokens = [site().pipeline(f"crowd{n}", tags="crowd") for n in range(7)]
    tokens[0].expect(201, "PUT", "checks/crowd", api_conditions.closed_port(site(), "crowd"))
    with contextlib.ExitStack() as clients:
        for token in tokens[:6] * 4:
            client = clients.enter_context(contextlib.closing(site().connect()))
            client.request("POST", "/api/v1/wait", '{"checks": ["crowd"], "timeout": "10m"}', token.headers)
        tokens[6].expect(200, "GET", "checks")  # it passes the others on their way
        assert tokens[6].call("POST", "wait", {"checks": ["crowd"]}).error == (429, "too-many", None)
        assert site().quctl("check", "wait", "crowd", "--timeout=1s", check=False).returncode == 6
    tokens[0].expect(204, "DELETE", "checks/crowd")


def test_a_token_for_no_time_is_refused() -> None:
    assert site().quctl("token", "add", "zero", "--all", "--for=0s", check=False).returncode != 0
    assert "zero" not in site().quctl("token", "list").stdout


def test_habits_of_other_clients() -> None:
    token = site().pipeline("habits")
    token.expect(201, "PUT", "checks/habits", json.dumps(job("habits")).encode("utf-8-sig"))
    response = site().send("PUT", "/api/v1/checks/habits", json.dumps(job("habits")),
                           token.headers | {"Expect": "100-continue"})
    assert (response.headers["Connection"], response.headers["Cache-Control"]) == ("close", "no-store"), response
    for secret, challenge in ("", CHALLENGE), ("guessed", CHALLENGE + ', error="invalid_token"'):
        assert Token(site(), secret).call("GET", "status").headers["WWW-Authenticate"] == challenge


def test_a_body_has_64_kib() -> None:
    token = site().pipeline("large")
    largest = json.dumps(job("large")).encode().rjust(64 * 1024)
    for body in largest + b" ", iter([largest, b" "]), largest * 20:  # the second is sent in chunks
        assert token.call("PUT", "checks/large", body).error == (413, "too-large", None)
    token.expect(201, "PUT", "checks/large", largest)
    token.expect(200, "PUT", "checks/large", iter([largest[:9], largest[9:]]))


def test_a_list_has_pages_that_skip_no_row() -> None:
    token = site().pipeline("list", tags="list,odd")
    for n in range(5):
        token.expect(201, "PUT", f"checks/list%2F{n}", job("odd" if n % 2 else "list"))
    first = token.expect(200, "GET", "status?limit=2")
    token.expect(204, "DELETE", f"checks/{first['checks'][0]['name'].replace('/', '%2F')}")
    rest = token.expect(200, "GET", f"status?after={first['next'].replace('/', '%2F')}")
    assert sorted(row["name"] for row in first["checks"] + rest["checks"]) == [f"list/{n}" for n in range(5)]
    assert rest["next"] == ""
    assert {row["tags"][0] for row in token.expect(200, "GET", "checks?tags=odd")["checks"]} == {"odd"}


def test_a_broken_request_gets_a_problem_too() -> None:
    for status, head in (400, b"nonsense\r\n\r\n"), (400, b"GET /api/v1/checks/.. HTTP/1.1\r\n\r\n"):
        with contextlib.closing(site().connect()) as connection:
            connection.sock.sendall(head)
            headers, _, body = connection.sock.recv(4096).partition(b"\r\n\r\n")
        assert b"Content-Type: application/problem+json" in headers, headers
        assert (json.loads(body)["status"], json.loads(body)["code"]) == (status, "bad-request")


def test_idle_clients_displace_no_wait() -> None:
    token, target = site().pipeline("patient"), site().target()
    target.status = 500
    token.expect(201, "PUT", "checks/patient", api_conditions.website(target, "patient"))
    with contextlib.ExitStack() as stack:
        waiting = stack.enter_context(contextlib.closing(site().connect()))
        waiting.request("POST", "/api/v1/wait", '{"tags": ["patient"]}', token.headers)
        token.expect(200, "GET", "checks")
        idle = [stack.enter_context(contextlib.closing(site().connect(is_plain=True))) for _ in range(100)]
        assert read_to_end(idle[0].sock) == b""
        target.status = 200
        assert waiting.getresponse().status == 200
    token.expect(204, "DELETE", "checks/patient")


def test_plain_http_is_for_loopback() -> None:
    """The server listens on [::], so it sees the first address as a mapped one."""
    for host, status in ("127.0.0.1", 200), ("::1", 200), (site().nodes[0].host, 403):
        with in_namespace(site().nodes[0].daemon.namespace), socket.create_connection((host, PORT)) as client:
            client.sendall(f"GET /api/v1/status HTTP/1.0\r\nAuthorization: bearer {site().secrets[0]}\r\n\r\n".encode())
            assert int(read_to_end(client).split()[1]) == status, host


def test_each_node_prints_the_certificates_that_all_present() -> None:
    def presented(node: object, name: str) -> str:
        with contextlib.closing(site().connect(node, is_plain=True)) as connection, \
                site().tls.wrap_socket(connection.sock, server_hostname=name) as client:
            return ssl.DER_cert_to_PEM_cert(client.getpeercert(binary_form=True))

    first, second, _ = site().nodes
    site().tls.verify_flags |= ssl.VERIFY_X509_STRICT
    for node in site().nodes:
        assert node.quctl("token", "certificates").stdout == site().pem.read_text()
        assert f"# {node.host}\n{presented(node, node.host)}" in site().pem.read_text()
    with contextlib.suppress(ssl.SSLCertVerificationError):
        assert not presented(first, second.host), "a certificate is for one host"

    site().quctl("cluster", "rotate-beat-key")
    site().tls = ssl.create_default_context(cadata=site().quctl("token", "certificates").stdout)
    site().wait_until_all_answer()

    second.quctl("node", "edit", second.daemon.name, "--advertise", "")
    site().tls = ssl.create_default_context(cadata=second.quctl("token", "certificates").stdout)
    wait_for("a certificate without an address", lambda: presented(second, "localhost"))


def test_the_api_shares_no_process() -> None:
    done = subprocess.run([HTTP, "--api=127.0.0.1:9905", "--public=127.0.0.1:9902"], capture_output=True, text=True,
                          timeout=20 * harness.PATIENCE)
    assert done.returncode == 2 and "serves nothing else" in done.stderr, done


def test_all_processes_end_cleanly() -> None:
    STACK.close()


if __name__ == "__main__":
    with STACK:
        harness.main(globals(), skip=netns.available())
