# SPDX-License-Identifier: LGPL-2.1-or-later
"""A client of the HTTP API, and the cluster before it: plain daemons here, booted hosts or containers elsewhere.

The client verifies the node's certificate, and compares each response with the API's own description."""

import contextlib
import dataclasses
import http.client
import json
import pathlib
import re
import signal
import ssl
import subprocess
from collections.abc import Iterator
from typing import Any

import harness
import jsonschema
import netns
from harness import in_namespace, wait_for
from test_http import HTTP

PORT, PUBLIC_PORT = 9905, 9902
CHALLENGE = 'Bearer realm="quptime"'


@dataclasses.dataclass
class Response:
    status: int
    headers: Any
    text: str

    @property
    def json(self) -> Any:
        return json.loads(self.text)

    @property
    def error(self) -> tuple[int, str | None, str | None]:
        body = self.json if self.status >= 400 else {}
        return self.status, body.get("code"), body.get("field")


class Description:
    def __init__(self, text: str):
        self.document = json.loads(text)
        for name, schema in self.document["components"]["schemas"].items():
            schema["additionalProperties"] = name == "Description"  # so that it must name each member

    def assert_describes(self, verb: str, path: str, response: Response) -> None:
        template = "/api/v1/" + re.sub(r"/.+", "/{name}", path.partition("?")[0])
        operation = self.document["paths"].get(template, {}).get(verb.lower())
        if operation:
            content = operation["responses"][str(response.status)].get("content", {})
        else:
            content = {"application/problem+json": {"schema": {"$ref": "#/components/schemas/Problem"}}}
        if content or response.text:
            schema = content[response.headers["Content-Type"]]["schema"]
            jsonschema.Draft4Validator(self.document | schema).validate(response.json)
        assert response.status not in (429, 503) or int(response.headers["Retry-After"]) > 0, response
        assert response.status != 401 or response.headers["WWW-Authenticate"].startswith(CHALLENGE), response


class Site:
    """Three nodes that serve the API and the public port, and a further host for clients and targets.

    Each node has: host, quctl(), kill(), start(), signal(), journal() and stored()."""

    def __init__(self, nodes: list[Any], world: str | None, world_address: str, folder: pathlib.Path):
        self.nodes, self.world, self.world_address, self.folder = nodes, world, world_address, folder
        self.secrets: list[str] = []
        self.stack = contextlib.ExitStack()
        self.add_token("first", "--all")
        self.pem = folder / "quptime.pem"
        self.pem.write_text(wait_for("the last node has the key",
                                     lambda: nodes[-1].quctl("token", "certificates", check=False).stdout))
        self.tls = ssl.create_default_context(cafile=self.pem)
        self.description = Description(wait_for("the API", lambda: self.send("GET", "/api/v1/openapi.json")).text)
        self.wait_until_all_answer()

    def quctl(self, *args: object, **more: Any) -> Any:
        return self.nodes[0].quctl(*args, **more)

    def status(self, node: Any = None) -> Any:
        return json.loads((node or self.nodes[0]).quctl("--json=short", "status", check=False).stdout)

    def checks(self, prefix: str = "") -> dict[str, Any]:
        rows = json.loads(self.quctl("--json=short", "check", "list").stdout)
        return {row["name"]: row for row in rows if row["name"].startswith(prefix)}

    def apply(self, document: Any, *options: str) -> Any:
        """The exit status 5 says that there were changes."""
        done = self.quctl("config", "apply", "--yes", *options, "-", input=json.dumps(document), check=False)
        assert done.returncode in (0, 5), done
        return done

    def master(self) -> Any:
        return next(node for node in self.nodes if (status := self.status(node))["master"] == status["node_id"])

    def wait_until_all_answer(self, token: "Token | None" = None) -> None:
        token = token or Token(self, self.secrets[0])
        for node in self.nodes:
            wait_for(f"the API of {node.host}", lambda: token.call("GET", "checks", node=node).status == 200, 60)

    def add_token(self, name: str, *options: str) -> "Token":
        self.secrets.append(self.quctl("token", "add", name, *options).stdout.strip())
        return Token(self, self.secrets[-1])

    def pipeline(self, name: str, tags: str = "") -> "Token":
        """Its tag is its name, and it may probe the further host. Each node knows it."""
        token = self.add_token(name, "--allow=on-call,test,configure", f"--tags={tags or name}",
                               f"--targets={self.world_address}", "--default-alerts=off")
        self.wait_until_all_answer(token)
        return token

    def target(self) -> harness.HttpTarget:
        target = harness.HttpTarget(self.world_address, namespace=self.world).start()
        self.stack.callback(target.stop)
        return target

    def connect(self, node: Any = None, port: int = PORT, is_plain: bool = False) -> http.client.HTTPConnection:
        host, seconds = (node or self.nodes[0]).host, 60 * harness.PATIENCE
        connection = (http.client.HTTPConnection(host, port, seconds) if is_plain else
                      http.client.HTTPSConnection(host, port, timeout=seconds, context=self.tls))
        with in_namespace(self.world):
            connection.connect()
        return connection

    def send(self, verb: str, path: str, body: Any = None, headers: Any = None, **where: Any) -> Response:
        with contextlib.closing(self.connect(**where)) as connection:
            connection.request(verb, path, body, headers or {})
            response = connection.getresponse()
            return Response(response.status, response.headers, response.read().decode())


@dataclasses.dataclass
class Token:
    site: Site
    secret: str

    @property
    def headers(self) -> dict[str, str]:
        return {"Authorization": f"Bearer {self.secret}"} if self.secret else {}

    def call(self, verb: str, path: str, body: Any = None, **where: Any) -> Response:
        """A body that is no dictionary is sent as it is."""
        data = json.dumps(body) if isinstance(body, dict) else body
        response = self.site.send(verb, f"/api/v1/{path}", data, self.headers, **where)
        self.site.description.assert_describes(verb, path, response)
        assert not self.secret or self.secret not in response.text, response
        return response

    def expect(self, status: int, verb: str, path: str, body: Any = None, **where: Any) -> Any:
        response = self.call(verb, path, body, **where)
        assert response.status == status, (verb, path, body, response.status, response.text)
        return response.text and response.json


class PlainNode:
    """A daemon with its two web servers, which use its unprivileged socket."""

    def __init__(self, daemon: harness.Node, stack: contextlib.ExitStack):
        self.daemon, self.host, self.quctl, self.start = daemon, daemon.address, daemon.quctl, daemon.start
        self.kill, self.signal = daemon.kill, daemon.kill
        self.log = daemon.dir.with_suffix(".web-log")
        for option in f"--api=[::]:{PORT}", f"--public=0.0.0.0:{PUBLIC_PORT}":
            stack.enter_context(self.serving(option))

    @contextlib.contextmanager
    def serving(self, option: str) -> Iterator[None]:
        env = self.daemon.env() | {"QUPTIME_SOCKET": self.daemon.more_env["QUPTIME_UNPRIVILEGED_SOCKET"],
                                   "G_DEBUG": "fatal-criticals"}
        with open(self.log, "ab") as log:
            server = subprocess.Popen(["ip", "netns", "exec", self.daemon.namespace, HTTP, option], env=env,
                                      stderr=log, preexec_fn=harness.die_with_parent)
        try:
            yield
        finally:
            server.send_signal(signal.SIGTERM)
            assert server.wait(20 * harness.PATIENCE) == 0, self.log.read_text()

    def journal(self) -> str:
        return self.daemon.text() + self.log.read_text()

    def stored(self) -> str:
        return "".join(path.read_text("latin-1") for path in self.daemon.dir.rglob("*") if path.is_file())


@contextlib.contextmanager
def plain_site() -> Iterator[Site]:
    with netns.Network(3) as network, contextlib.ExitStack() as stack:
        cluster = stack.enter_context(harness.Cluster(3, addresses=network.addresses, namespaces=network.names,
                                                      timing="confirm-delay=100ms"))
        for daemon in cluster.nodes:
            daemon.more_env["QUPTIME_UNPRIVILEGED_SOCKET"] = str(daemon.dir.with_suffix(".web-socket"))
        # A call with a token gets 503 as soon as the master's lease ends, and a short one ends on a busy machine.
        nodes = [PlainNode(daemon, stack) for daemon in cluster.with_real_elections().up().nodes]
        site = Site(nodes, network.world, network.world_address, cluster.base)
        with site.stack:
            yield site
