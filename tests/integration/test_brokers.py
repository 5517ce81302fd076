# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks of real Redis and Mosquitto. test_broker_failures.py has each failure, and MongoDB."""

import harness
from broker_servers import Mosquitto, Redis
from databases import PASSWORD, Forwarder, Monitor

NO_LOGIN = "ok: answers; no login was tried"


def expect_hints(monitor, kind, plain_target, tls_target):
    assert monitor.trial(kind, tls_target).endswith("; if the port needs TLS, use --tls")
    vote = monitor.trial(kind, plain_target, "--tls", "--timeout", "2s")
    assert vote.startswith("failed: TLS: ") and vote.endswith("; if the port has no TLS, do not use --tls"), vote


def test_redis():
    with Redis(PASSWORD) as redis, Monitor() as monitor:
        def vote(target, *words, password=PASSWORD):
            return monitor.trial("redis", target, *words, password=password)

        assert vote(redis.target, password=None) == NO_LOGIN
        assert vote(redis.target).startswith("abstained: the connection has no TLS, so the password was not sent")
        assert vote(redis.target, "--insecure") == "ok: "
        assert vote(redis.target, "--insecure", password="outdated") == "abstained: the server refuses the login"
        assert vote(redis.tls_target, "--tls", "--ca", redis.ca, "--user", "monitor") == "ok: "
        assert "certificate" in vote(redis.tls_target, "--tls")
        expect_hints(monitor, "redis", redis.target, redis.tls_target)

        with redis.client() as run:
            run("CONFIG SET tls-auth-clients yes")  # its default
        redis.files.issue("client")
        identity = "--client-cert", redis.dir / "client.crt", "--client-key", redis.dir / "client.key"
        assert "client certificate" in vote(redis.tls_target, "--ca", redis.ca)
        assert vote(redis.tls_target, "--ca", redis.ca, *identity) == "ok: "

        monitor.add("redis", "cache", redis.target, "--insecure", password=PASSWORD)
        monitor.expect_outage("cache", redis.full(), "the server has too many connections")


def test_mosquitto():
    with Mosquitto() as broker, Monitor() as monitor:
        assert monitor.trial("mqtt", broker.target) == "ok: "
        assert monitor.trial("mqtt", broker.tls_target, "--ca", broker.ca) == "ok: "
        # It logs "closed its connection" for a client that leaves without DISCONNECT.
        harness.wait_for("two goodbyes", lambda: sum(
            "Client quptime" in line and line.endswith(" disconnected.")
            for line in broker.log.read_text().splitlines()) == 2)
        assert monitor.trial("mqtt", broker.closed_target) == NO_LOGIN
        expect_hints(monitor, "mqtt", broker.target, broker.tls_target)

        with Forwarder(broker) as forwarder:
            monitor.add("mqtt", "broker", forwarder.target)
            monitor.expect_outage("broker", broker.stopped(), "closed")


if __name__ == "__main__":
    harness.main(globals())
