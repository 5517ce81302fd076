# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each failure of real Redis, Mosquitto and MongoDB gives DOWN and then RECOVERED. Probes leave nothing behind."""

import harness
from broker_servers import Mongo, Mosquitto, Redis
from databases import PASSWORD, Monitor
from harness import wait_for
from test_brokers import expect_hints


def expect_redis_failures(monitor, redis):
    monitor.expect_outage("cache", redis.full(), "the server has too many connections")
    monitor.expect_outage("cache", redis.unable_to_save(), "the server cannot save its data")
    monitor.expect_outage("cache", redis.busy(), "the server is blocked by a script")
    monitor.expect_outage("cache", redis.without_primary(), "the replica has lost its primary")
    monitor.expect_outage("cache", redis.loading(), "the server is loading its data")


def test_open_redis():
    with Redis() as redis, Monitor() as monitor:
        assert monitor.trial("redis", redis.target, "--insecure", password=PASSWORD) == "ok: "
        with redis.without_primary(serves_stale_data="yes"):  # a read-only replica
            assert monitor.trial("redis", redis.target) == "ok: "
        monitor.expect_usual_outages("redis", redis)
        monitor.add("redis", "cache", redis.target)
        expect_redis_failures(monitor, redis)


def test_protected_redis():
    with Redis(PASSWORD) as redis, Monitor() as monitor:
        with redis.frozen():  # the password is withheld
            vote = monitor.trial("redis", redis.target, "--timeout", "1s", password=PASSWORD)
            assert vote == "failed: connected, but no reply", vote
        monitor.expect_usual_outages("redis", redis, "--insecure", password=PASSWORD)
        monitor.add("redis", "cache", redis.target, "--insecure", "--user", "monitor", password=PASSWORD)
        expect_redis_failures(monitor, redis)


def test_redis_with_tls():
    with Redis(PASSWORD) as redis, Monitor() as monitor:
        monitor.add("redis", "cache", redis.tls_target, "--tls", "--ca", redis.ca, password=PASSWORD)
        wait_for("the certificate's end is known", lambda: redis.certificate.expires in monitor.node.quctl(
            "--json=short", "check", "show", "cache").stdout)
        monitor.expect_outage("cache", redis.frozen(), "timeout", "no reply")
        monitor.expect_outage("cache", redis.full(), "closed")
        monitor.expect_outage("cache", redis.unable_to_save(), "the server cannot save its data")


def test_mosquitto():
    with Mosquitto() as broker, Monitor() as monitor:
        monitor.expect_usual_outages("mqtt", broker)
        monitor.add("mqtt", "broker", broker.target)
        monitor.expect_outage("broker", broker.full(), "connection closed without a reply")
        monitor.add("mqtt", "secure", broker.tls_target, "--tls", "--ca", broker.ca)
        monitor.expect_outage("secure", broker.frozen(), "timeout", "no reply")


def test_mongodb():
    if Mongo.MISSING:
        return Mongo.MISSING
    with Mongo("--auth", "--maxConns", "20") as mongo, Mongo(tls=True) as secure, Monitor() as monitor:
        assert monitor.trial("mongodb", secure.target, "--tls", "--ca", secure.ca) == "ok: "
        expect_hints(monitor, "mongodb", mongo.target, secure.target)
        monitor.expect_usual_outages("mongodb", mongo)
        monitor.add("mongodb", "db", mongo.target)
        monitor.expect_outage("db", mongo.full(20), "connection closed without a reply")


def test_roles_of_mongodb():
    if Mongo.MISSING:
        return Mongo.MISSING
    with Mongo("--replSet", "set") as member, Mongo("--replSet", "set") as arbiter, Monitor() as monitor:
        assert "not yet or no longer a member of its replica set" in monitor.trial("mongodb", member.target)
        member.run(replSetInitiate={"_id": "set", "members": [
            {"_id": 0, "host": member.address}, {"_id": 1, "host": arbiter.address, "arbiterOnly": True}]}).close()
        monitor.add("mongodb", "arbiter", arbiter.target)
        wait_for("the primary steps down", lambda: member.run(replSetStepDown=3600, force=True), 60).close()
        with member.recovering():
            assert "neither primary nor secondary" in monitor.trial("mongodb", member.target)
        wait_for("DOWN", lambda: monitor.mails("DOWN", "arbiter"), 90)
        wait_for("no primary", lambda: "sees no primary" in monitor.trial("mongodb", member.target), 30)
        member.run(replSetFreeze=0).close()
        wait_for("RECOVERED", lambda: monitor.mails("RECOVERED", "arbiter"), 60)


def test_election_of_mongodb():
    """An election is no outage, but the loss of the majority is one."""
    if Mongo.MISSING:
        return Mongo.MISSING
    options = "--replSet", "set"
    with Mongo(*options) as first, Mongo(*options) as second, Mongo(*options) as watched, Monitor() as monitor:
        first.run(replSetInitiate={"_id": "set", "members": [
            {"_id": number, "host": member.address, "priority": 2 - number}
            for number, member in enumerate((first, second, watched))]}).close()
        wait_for("a primary", first.is_primary, 90)
        monitor.add("mongodb", "secondary", watched.target)
        monitor.expect_outage("secondary", watched.recovering(), "neither primary nor secondary")

        first.kill()

        def is_elected():
            assert monitor.trial("mongodb", watched.target) == "ok: "
            return second.is_primary()
        wait_for("the next primary", is_elected, 60)
        assert len(monitor.mails("DOWN", "secondary")) == 1

        with second.frozen():
            down = wait_for("DOWN", lambda: monitor.mails("DOWN", "secondary")[1:], 90)[0]
            assert "sees no primary" in down.text, down.text
        wait_for("RECOVERED", lambda: monitor.mails("RECOVERED", "secondary")[1:], 60)


def test_mongos():
    if Mongo.MISSING:
        return Mongo.MISSING
    with Mongo("--configsvr", "--replSet", "config") as primary, Monitor() as monitor:
        primary.run(replSetInitiate={"_id": "config", "members": [{"_id": 0, "host": primary.address}]}).close()
        with Mongo("--configdb", f"config/{primary.address}", program="mongos") as router:
            assert monitor.trial("mongodb", primary.target) == "ok: "
            monitor.add("mongodb", "router", router.target)
            # It answers for 15 more seconds, to send its clients away.
            monitor.expect_outage("router", router.stopped(), "the server is shutting down")


def test_redis_keeps_nothing():
    with Redis(PASSWORD) as redis, Monitor() as monitor:
        monitor.expect_no_leftovers("redis", redis, "--insecure", password=PASSWORD)


def test_mosquitto_keeps_nothing():
    with Mosquitto() as broker, Monitor() as monitor, broker.session() as bystander:
        monitor.expect_no_leftovers("mqtt", broker)
        assert "already connected" not in broker.log.read_text()
        bystander.sendall(b"\xc0\0")  # PINGREQ
        assert bystander.recv(2) == b"\xd0\0"


def test_mongodb_keeps_nothing():
    if Mongo.MISSING:
        return Mongo.MISSING
    with Mongo() as mongo, Monitor() as monitor:
        monitor.expect_no_leftovers("mongodb", mongo)


if __name__ == "__main__":
    harness.main(globals())
