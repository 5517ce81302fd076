#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks of real PostgreSQL, PgBouncer and MariaDB, one short test of each. test_sql_failures.py has all their
failures, and MySQL."""

import harness
from databases import PASSWORD, Forwarder, Monitor
from sql_servers import MariaDb, PgBouncer, Postgres, expect_harmless_probes, expect_trials

USER = ("--user", "monitor")


def expect_watched(monitor, certificate):
    harness.wait_for("the certificate's end is known",
                     lambda: certificate.expires in monitor.node.quctl("--json=short", "check", "list").stdout, 60)


def test_postgres():
    with Monitor() as monitor, Postgres() as server:
        logged = server.log.read_text()
        expect_harmless_probes(monitor, "postgres", server, server.target)
        assert server.log.read_text() == logged, server.log.read_text()

        expect_trials(monitor, "postgres", server.target, [*USER, "--ca", server.ca], [
            ([], "wrong", "abstained: the server refuses the user or the password"),
            (["--database", "none"], PASSWORD, "abstained: the server has no such database"),
        ])
        monitor.add("postgres", "db", server.target, *USER, "--ca", server.ca, "--database", "shop", password=PASSWORD)
        expect_watched(monitor, server.certificate)
        monitor.expect_outage("db", server.shutting_down(), "the server is shutting down")


def test_pgbouncer():
    with Monitor() as monitor, Postgres(tls=False) as server, PgBouncer(server) as pooler:
        logged = server.log.read_text()
        expect_harmless_probes(monitor, "postgres", server, server.target)
        assert server.log.read_text() == logged, server.log.read_text()

        login = [*USER, "--ca", pooler.ca]
        expect_trials(monitor, "postgres", pooler.target, login, [
            ([], PASSWORD, "abstained: the server has no such database"),
            (["--database", "shop"], "wrong", "abstained: the server refuses the user or the password"),
        ])
        monitor.add("postgres", "db", pooler.target, *login, "--database", "shop", password=PASSWORD)
        monitor.expect_outage("db", server.stopped(), *PgBouncer.CAUSES)


def test_mariadb():
    with Monitor() as monitor, MariaDb() as server, Forwarder(server, source="127.0.0.2") as forwarder:
        expect_harmless_probes(monitor, "mysql", server, forwarder.target)
        assert server.connection_errors() == 0

        monitor.add("mysql", "db", server.target, *USER, "--ca", server.ca, "--database", "shop", password=PASSWORD)
        expect_watched(monitor, server.certificate)
        monitor.expect_outage("db", server.full(), "the server has too many connections")


if __name__ == "__main__":
    harness.main(globals())
