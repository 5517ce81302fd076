#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each failure of real PostgreSQL, PgBouncer, MariaDB and MySQL gives DOWN and then RECOVERED. Many probes leave
nothing behind, and block no host."""

import contextlib
import os
import signal
import socket
import subprocess
import tempfile

import harness
from databases import CONDA, PASSWORD, Forwarder, Monitor
from sql_servers import MariaDb, MySql, PgBouncer, Postgres, PostgresOnSmallDisk, expect_harmless_probes, expect_trials

USER = ("--user", "monitor")
FULL = "the server has too many connections"
ELSEWHERE = "127.0.0.2"
NO_MYSQL = None if (CONDA / "mysqld").exists() else "needs MySQL: tools/install-databases"


def verified(server):
    return (*USER, "--ca", server.ca)


@contextlib.contextmanager
def watching(monitor, kind, target, *words, password=None):
    """Yields a function that expects an outage of such a check."""
    name = "login" if password else "stranger"
    monitor.add(kind, name, target, *words, password=password)
    yield lambda failure, *causes: monitor.expect_outage(name, failure, *causes)
    monitor.node.quctl("check", "remove", name)


def test_postgres_failures():
    with Monitor() as monitor, Postgres() as server:
        monitor.expect_usual_outages("postgres", server, *verified(server), password=PASSWORD)
        with watching(monitor, "postgres", server.target, *verified(server), password=PASSWORD) as expect:
            expect(server.full_but_for_administrator(), FULL)
            expect(server.shutting_down(), "the server is shutting down")
        with watching(monitor, "postgres", server.target) as expect:
            expect(server.full(), FULL)
            expect(server.shutting_down(), "the server is shutting down")


def test_postgres_recovers():
    with Monitor() as monitor, Postgres() as server:
        monitor.add("postgres", "db", server.target)
        monitor.node.kill(signal.SIGSTOP)  # or it would first see that the server is stopped
        with server.recovering():
            monitor.node.kill(signal.SIGCONT)
            down, = harness.wait_for("DOWN", lambda: monitor.mails("DOWN", "db"), 40)
            assert "the server is starting or recovering" in down.text, down.text
        harness.wait_for("RECOVERED", lambda: monitor.mails("RECOVERED", "db"), 40)


def test_postgres_disk_is_full():
    with Monitor() as monitor, PostgresOnSmallDisk() as server:
        with watching(monitor, "postgres", server.target, *verified(server), password=PASSWORD) as expect:
            expect(server.disk_full(), "the server's disk is full")


def test_postgres_accounts():
    with Monitor() as monitor, Postgres() as server:
        server.sql(f"""CREATE USER limited PASSWORD '{PASSWORD}' CONNECTION LIMIT 0;
                       CREATE USER wide PASSWORD 'ﬁ paß ｗort'; REVOKE CONNECT ON DATABASE shop FROM PUBLIC;""")
        expect_trials(monitor, "postgres", server.target, ["--ca", server.ca], [
            (["--user", "limited"], PASSWORD, "abstained: the account has reached a limit"),
            (["--user", "wide"], "ﬁ paß ｗort", "ok: "),
            ([*USER, "--database", "shop"], PASSWORD, "abstained: the user has no access"),
        ])


def test_pgbouncer_failures():
    with Monitor() as monitor, Postgres() as server, PgBouncer(server, max_clients=5) as pooler:
        login = (*verified(pooler), "--database", "shop")

        @contextlib.contextmanager
        def full():
            with contextlib.ExitStack() as stack:
                for _ in range(10):
                    stack.enter_context(socket.create_connection(("127.0.0.1", pooler.port)))
                yield

        monitor.expect_usual_outages("postgres", pooler, *login, password=PASSWORD)
        with watching(monitor, "postgres", pooler.target, *login, password=PASSWORD) as expect:
            expect(server.stopped(), *PgBouncer.CAUSES)
            expect(full(), FULL)


def expect_mysql_failures(server_class):
    with Monitor() as monitor, server_class() as server:
        monitor.expect_usual_outages("mysql", server, *verified(server), password=PASSWORD)
        with watching(monitor, "mysql", server.target) as expect:
            expect(server.full(), FULL)
        with watching(monitor, "mysql", server.target, *verified(server), password=PASSWORD) as expect:
            expect(server.full_but_for_administrator(), FULL)
            if server_class is MySql:
                expect(server.offline(), "the server is in offline mode")


def test_mariadb_failures():
    expect_mysql_failures(MariaDb)


def test_mysql_failures():
    return NO_MYSQL or expect_mysql_failures(MySql)


def expect_no_block(server_class, tls):
    with Monitor() as monitor, server_class(tls) as server, Forwarder(server, source=ELSEWHERE) as forwarder:
        # This is the first login since the start, for which caching_sha2_password needs TLS or the server's key.
        expect_harmless_probes(monitor, "mysql", server, forwarder.target)
        server.sql(f"CREATE USER locked IDENTIFIED BY '{PASSWORD}' ACCOUNT LOCK;")
        expect_trials(monitor, "mysql", forwarder.target, ["--insecure"], [
            (USER, "wrong", "abstained: the server refuses the user or the password"),
            ([*USER, "--database", "none"], PASSWORD, "abstained: the user has no access"),
            (["--user", "locked"], PASSWORD, "abstained: the account is locked"),
        ])
        assert server.connection_errors() == 0

        # The counter works: connections like those of a port check block the host.
        server.sql("SET GLOBAL max_connect_errors = 2;")

        def is_blocked():
            with socket.create_connection(("127.0.0.1", forwarder.port)) as client:
                return b"is blocked" in client.recv(1000)
        harness.wait_for("the block", is_blocked)
        assert server.connection_errors() > 0
        blocked = monitor.trial("mysql", forwarder.target)
        assert blocked.startswith("abstained: the server has blocked this node") and "flush-hosts" in blocked, blocked
        server.flush_hosts()
        assert monitor.trial("mysql", forwarder.target).startswith("ok: ")


def test_mariadb_counts_no_errors():
    expect_no_block(MariaDb, tls=False)


def test_mysql_counts_no_errors():
    return NO_MYSQL or expect_no_block(MySql, tls=True) or expect_no_block(MySql, tls=False)


def test_postgres_leftovers():
    with Monitor() as monitor, Postgres(slots=100) as server:
        logged = server.log.read_text()
        monitor.expect_no_leftovers("postgres", server, *verified(server), password=PASSWORD)
        assert "FATAL" not in server.log.read_text().removeprefix(logged), server.log.read_text()


def expect_no_mysql_leftovers(server_class):
    """Without a password, because a login would reset the counter. Removing a check may cut one handshake short."""
    with Monitor() as monitor, server_class(slots=100) as server:
        monitor.expect_no_leftovers("mysql", server, source=ELSEWHERE,
                                    meanwhile=lambda: server.connection_errors() == 0)
        with Forwarder(server, source=ELSEWHERE) as forwarder:
            assert monitor.trial("mysql", forwarder.target, *verified(server), password=PASSWORD) == "ok: "


def test_mariadb_leftovers():
    expect_no_mysql_leftovers(MariaDb)


def test_mysql_leftovers():
    return NO_MYSQL or expect_no_mysql_leftovers(MySql)


def name_the_forwarder():
    """MySQL blocks no host while the lookup of its name fails, as it does without a network."""
    with tempfile.NamedTemporaryFile("w") as hosts:
        os.chmod(hosts.name, 0o644)
        print(f"127.0.0.1 localhost\n{ELSEWHERE} elsewhere", file=hosts, flush=True)
        subprocess.run(["mount", "--bind", hosts.name, "/etc/hosts"], check=True)


if __name__ == "__main__":
    if not (reason := harness.own_mounts()):
        name_the_forwarder()
    harness.main(globals(), skip=reason)
