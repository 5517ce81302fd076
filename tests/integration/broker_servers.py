# SPDX-License-Identifier: LGPL-2.1-or-later
"""Real Redis, Mosquitto and MongoDB, and the ways in which they fail. Each failure is a context manager."""

import contextlib
import socket
import struct

from databases import CONDA, Server, connections_at
from harness import free_port, wait_for


class Redis(Server):
    """.tls_target is its port for TLS. With a password, it also has the user "monitor", who may only PING."""

    def __init__(self, password=None):
        super().__init__()
        self.password = password
        self.tls_port = free_port()
        self.tls_target = f"localhost:{self.tls_port}"
        self.data = self.folder("data")

    def command(self):
        login = f"requirepass {self.password}\nuser monitor on >{self.password} +ping" if self.password else ""
        return "redis-server", self.files.write("redis.conf", f"""
            bind 127.0.0.1
            port {self.port}
            tls-port {self.tls_port}
            tls-cert-file {self.dir}/server.crt
            tls-key-file {self.dir}/server.key
            tls-ca-cert-file {self.ca}
            tls-auth-clients no
            dir {self.data}
            enable-debug-command yes
            {login}""")

    @contextlib.contextmanager
    def client(self):
        """A function that runs a command, and returns the first line of the reply."""
        with socket.create_connection(("127.0.0.1", self.port), 60) as connection, connection.makefile("rb") as replies:
            def run(command, wait=True):
                connection.sendall(f"{command}\r\n".encode())
                reply = replies.readline().decode().strip() if wait else ""
                assert not reply.startswith("-"), (command, reply)
                return reply
            if self.password:
                run(f"AUTH {self.password}")
            yield run

    @contextlib.contextmanager
    def full(self):
        with self.client() as run:
            run("CONFIG SET maxclients 1")
            yield
            run("CONFIG SET maxclients 100")

    @contextlib.contextmanager
    def loading(self):
        with self.client() as run, self.client() as reloader:
            run("DEBUG POPULATE 100000")
            run("CONFIG SET key-load-delay 2000 loading-process-events-interval-bytes 1024")
            reloader("DEBUG RELOAD", wait=False)
            yield
            run("CONFIG SET key-load-delay 0")

    @contextlib.contextmanager
    def unable_to_save(self):
        with self.client() as run:
            self.data.chmod(0o500)
            run("BGSAVE")
            yield
            self.data.chmod(0o700)
            run("SAVE")

    @contextlib.contextmanager
    def busy(self):
        with self.client() as run, self.client() as script:
            run("CONFIG SET busy-reply-threshold 10")
            script('EVAL "while true do end" 0', wait=False)
            yield
            run("SCRIPT KILL")

    @contextlib.contextmanager
    def without_primary(self, serves_stale_data="no"):
        with self.client() as run:
            run(f"CONFIG SET replica-serve-stale-data {serves_stale_data}")
            run(f"REPLICAOF 127.0.0.1 {free_port()}")
            yield
            run("REPLICAOF NO ONE")


class Mosquitto(Server):
    """.tls_target is its port for TLS, and .closed_target one that demands a login."""

    PLACES = 30

    def __init__(self):
        super().__init__()
        self.tls_port, self.closed_port = free_port(), free_port()
        self.tls_target, self.closed_target = f"localhost:{self.tls_port}", f"localhost:{self.closed_port}"

    def command(self):
        return "mosquitto", "-c", self.files.write("mosquitto.conf", "\n".join([
            "per_listener_settings true",
            f"listener {self.closed_port} 127.0.0.1",
            f"listener {self.tls_port} 127.0.0.1",
            "allow_anonymous true",
            f"certfile {self.dir}/server.crt",
            f"keyfile {self.dir}/server.key",
            f"listener {self.port} 127.0.0.1",
            "allow_anonymous true",
            "allow_zero_length_clientid false",
            f"max_connections {self.PLACES}\n"]))

    def is_ready(self):
        return " running" in self.log.read_text() and super().is_ready()

    def session(self):
        """The socket of a client that the broker has accepted."""
        connection = socket.create_connection(("127.0.0.1", self.port), 60)
        name = b"%05d" % connection.getsockname()[1]
        connection.sendall(b"\x10\x11\0\4MQTT\4\2\0\0\0\5" + name)
        if connection.recv(4) != b"\x20\2\0\0":
            connection.close()
            raise ConnectionRefusedError()
        return connection

    @contextlib.contextmanager
    def full(self):
        """Some versions take one more than max_connections, so this takes places until the broker refuses."""
        sessions = []

        def is_refused():
            with contextlib.suppress(ConnectionError):
                for _ in range(2 * self.PLACES):
                    sessions.append(self.session())
                return False
            return True
        # The first refusal may come while a probe has a place.
        assert is_refused()
        wait_for("no probe has a place", lambda: connections_at(self.port) == len(sessions))
        assert is_refused()
        yield
        for session in sessions:
            session.close()


def bson(document):
    elements = b""
    for name, value in document.items():
        if isinstance(value, bool):
            kind, data = 8, bytes([value])
        elif isinstance(value, int):
            kind, data = 16, struct.pack("<i", value)
        elif isinstance(value, str):
            kind, data = 2, struct.pack("<i", len(value) + 1) + value.encode() + b"\0"
        elif isinstance(value, list):
            kind, data = 4, bson(dict(enumerate(value)))
        else:
            kind, data = 3, bson(value)
        elements += bytes([kind]) + f"{name}\0".encode() + data
    return struct.pack("<i", len(elements) + 5) + elements + b"\0"


class Mongo(Server):
    """`options` are those of the program, mongod or mongos."""

    MISSING = None if (CONDA / "mongod").exists() else "needs MongoDB: tools/install-databases"

    def __init__(self, *options, program="mongod", tls=False):
        super().__init__()
        self.program, self.options = CONDA / program, list(options)
        self.address = f"127.0.0.1:{self.port}"
        if program == "mongod":
            self.options += ["--dbpath", self.folder("data"), "--wiredTigerCacheSizeGB", "0.25"]
        if tls:
            pem = self.files.write("server.pem", (self.dir / "server.crt").read_text() + self.certificate.key)
            self.options += ["--tlsMode", "requireTLS", "--tlsCertificateKeyFile", pem, "--tlsCAFile", self.ca,
                             "--tlsAllowConnectionsWithoutCertificates"]

    def command(self):
        return self.program, "--bind_ip", "127.0.0.1", "--port", self.port, "--nounixsocket", *self.options

    def is_ready(self):
        """It listens long before it accepts."""
        log = self.log.read_text()
        return "Waiting for connections" in log[log.rfind("Build Info"):] and super().is_ready()

    def is_primary(self):
        with self.run(expected=b"\10ismaster\0\1", isMaster=1):
            return True

    def run(self, expected=b"", **command):
        """The connection that has run the command. Its reply must contain the expected bytes."""
        body = b"\0" * 5 + bson({**command, "$db": "admin"})
        connection = socket.create_connection(("127.0.0.1", self.port), 120)
        connection.sendall(struct.pack("<4i", 16 + len(body), 1, 0, 2013) + body)
        size = int.from_bytes(connection.recv(4, socket.MSG_WAITALL), "little")
        reply = connection.makefile("rb").read(max(size - 4, 0))
        if b"\1ok\0" + struct.pack("<d", 1) not in reply or expected not in reply:
            connection.close()
            raise ConnectionRefusedError(reply)
        return connection

    @contextlib.contextmanager
    def full(self, places):
        with contextlib.ExitStack() as connections:
            for _ in range(places):
                connections.enter_context(wait_for("a place", lambda: self.run(ping=1)))
            yield

    @contextlib.contextmanager
    def recovering(self):
        """Only for a secondary."""
        self.run(replSetMaintenance=True).close()
        yield
        self.run(replSetMaintenance=False).close()
