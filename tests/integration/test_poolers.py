#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The votes on real PgBouncer and Pgpool-II, whose errors differ between the versions of Debian 12 and 13."""

import contextlib
import re
import subprocess
from collections.abc import Iterator

import harness
from databases import PASSWORD, Monitor, Server
from sql_servers import PgBouncer, Pgpool, Postgres

LOGIN = ("--user", "monitor", "--insecure", "--database", "shop")
UP, ABSTAINS, DOWN = "ok: ", "abstained: ", "failed: "
FULL = "failed: the server has too many connections"
# Each refusal of PostgreSQL, and its undoing. Pgpool-II 4.6 reports only the first two as such, and 4.7.3 all.
REFUSALS = (
    ("ALTER USER monitor PASSWORD 'other'", f"ALTER USER monitor PASSWORD '{PASSWORD}'"),
    ("ALTER USER monitor VALID UNTIL '2001-01-01'", "ALTER USER monitor VALID UNTIL 'infinity'"),
    ("ALTER USER monitor NOLOGIN", "ALTER USER monitor LOGIN"),
    ("ALTER USER monitor CONNECTION LIMIT 0", "ALTER USER monitor CONNECTION LIMIT -1"),
    ("REVOKE CONNECT ON DATABASE shop FROM PUBLIC", "GRANT CONNECT ON DATABASE shop TO PUBLIC"),
    ("ALTER DATABASE shop RENAME TO other", "ALTER DATABASE other RENAME TO shop"),
)


def version_of(program: str) -> tuple[int, ...]:
    harness.need(program)
    said = subprocess.run([program, "--version"], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True).stdout
    return tuple(map(int, re.findall(r"\d+", said)[:2]))


def expect(monitor: Monitor, pooler: Server, with_password: str | tuple[str, ...], without: str | None = UP) -> None:
    vote = monitor.trial("postgres", pooler.target, *LOGIN, password=PASSWORD)
    assert vote.startswith(with_password), (vote, pooler.log.read_text()[-2000:])
    if without:
        vote = monitor.trial("postgres", pooler.target)
        assert vote.startswith(without), (vote, pooler.log.read_text()[-2000:])


def expect_healthy(monitor: Monitor, pooler: Server) -> None:
    expect(monitor, pooler, UP)
    for user in "monitor", "unknown":
        vote = monitor.trial("postgres", pooler.target, "--user", user, *LOGIN[2:], password="wrong")
        assert vote == "abstained: the server refuses the user or the password", vote


def end_sessions(server: Postgres) -> None:
    """As the pooler does by itself when they are idle or old."""
    server.sql("SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE usename = 'monitor';")


@contextlib.contextmanager
def refusing(server: Postgres, change: str, undoing: str) -> Iterator[None]:
    end_sessions(server)
    server.sql(f"{change};")
    yield
    server.sql(f"{undoing};")


def test_pgbouncer_with_a_new_pool() -> None:
    """It passes the server's first error on."""
    with Monitor() as monitor, Postgres(tls=False) as server:
        with PgBouncer(server) as pooler:
            expect_healthy(monitor, pooler)
        for refusal in REFUSALS:
            with refusing(server, *refusal), PgBouncer(server) as pooler:
                expect(monitor, pooler, ABSTAINS)
        with server.full(), PgBouncer(server) as pooler:
            expect(monitor, pooler, FULL)


def test_pgbouncer_with_a_used_pool() -> None:
    """Version 1.24 passes the server's error on. Version 1.18 answers as it does if its server is dead."""
    refused, full = (ABSTAINS, FULL) if version_of("pgbouncer") >= (1, 24) else (DOWN, DOWN)
    remembers = ["server_login_retry = 600"]
    with Monitor() as monitor, Postgres(tls=False) as server:
        for refusal in REFUSALS:
            with PgBouncer(server, settings=remembers) as pooler:
                expect(monitor, pooler, UP)
                with refusing(server, *refusal):
                    for _ in "the server's error", "its copy in the pooler":
                        expect(monitor, pooler, refused)

        with PgBouncer(server, settings=remembers) as pooler:
            expect(monitor, pooler, UP)
            end_sessions(server)
            with server.full():
                expect(monitor, pooler, full)
                expect(monitor, pooler, full)


def test_pgbouncer_limits_clients() -> None:
    limits = {"max_client_conn": FULL}
    if version_of("pgbouncer") >= (1, 24):
        limits |= {"max_db_client_connections": FULL, "max_user_client_connections": ABSTAINS}
    for limit, vote in limits.items():
        settings = [f"{limit} = 1"]
        with Monitor() as monitor, Postgres(tls=False) as server, PgBouncer(server, settings=settings) as pooler:
            client = [f"{server.programs}/psql", "-XqAt", f"postgres://monitor:{PASSWORD}@127.0.0.1:{pooler.port}/shop"]
            with subprocess.Popen(client, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as session:
                assert session.stdin and session.stdout
                session.stdin.write(b"SELECT 1;\n")
                assert session.stdout.readline()
                expect(monitor, pooler, vote, without=None)


def test_pgpool() -> None:
    n_told = len(REFUSALS) if version_of("pgpool") < (4, 6) else 2
    with Monitor() as monitor, Postgres(tls=False) as server:
        with Pgpool(server) as pooler:
            expect_healthy(monitor, pooler)
            for number, refusal in enumerate(REFUSALS):
                with refusing(server, *refusal):
                    expect(monitor, pooler, ABSTAINS if number < n_told else (ABSTAINS, DOWN))
            with server.full_but_for_administrator():
                expect(monitor, pooler, DOWN)
            server.stop()
            expect(monitor, pooler, DOWN, without=DOWN)


if __name__ == "__main__":
    harness.main(globals())
