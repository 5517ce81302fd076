#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What quctl, YAML and the metrics do for checks of databases, and the commands of docs/databases.md."""

import json
import pathlib
import re
import shlex

import harness
from databases import PASSWORD
from harness import Cluster, TcpTarget, wait_for
from sql_mocks import make_certificate
from sql_servers import MariaDb, Postgres
from test_http import get, served

GUIDE = (pathlib.Path(__file__).resolve().parents[2] / "docs/databases.md").read_text()
CLOSED = "127.0.0.1:1"
RAW = "pl@nted:/#?-pw"


def blocks(language):
    return re.findall(rf"(?ms)^```{language}\n(.*?)^```", GUIDE)


def with_target(command, target):
    command = command.removeprefix("docker exec -it quptime ")
    return shlex.split(re.sub(r"\w+\.example\.com|immich_postgres", target, command))[1:]


def settings(node, name, *fields):
    row, = json.loads(node.quctl("--json=short", "check", "list", name).stdout)
    return tuple(row[field] for field in fields)


def refusal(node, *words):
    done = node.quctl(*words, check=False)
    assert done.returncode != 0 and RAW not in done.stdout + done.stderr, done
    return done.stderr


def test_the_commands_of_the_guide():
    first, container, pasted = blocks("sh")
    with Cluster(1) as cluster, Postgres(tls=False) as postgres, MariaDb() as mariadb:
        node = cluster.up().nodes[0]
        for server, account in zip((postgres, mariadb), blocks("sql"), strict=True):
            server.sql("DROP USER monitor;" + account.replace("SECRET", PASSWORD))
        for command in first.splitlines():
            is_mysql = " mysql " in command
            more = ["--ca", mariadb.ca] if is_mysql else []
            node.quctl(*with_target(command, mariadb.target if is_mysql else CLOSED), *more, input=PASSWORD)
        cluster.all_see("blog", "up")

        said = node.quctl(*with_target(pasted, postgres.target), input=PASSWORD, check=False)
        assert "password was not sent" in said.stdout and "--insecure" in said.stdout and said.returncode == 1, said
        node.quctl(*with_target(container, postgres.target), input=PASSWORD)
        cluster.all_see("photos", "up")

        said = node.quctl("check", "add", f"mysql://monitor:{PASSWORD}@{mariadb.target}", check=False)
        assert "use --ca and a host that the certificate names, or on a trusted network --insecure" in said.stderr, said
        node.quctl("check", "edit", "photos", "--password", "outdated")
        remedy = "quctl check edit photos --password-file -"
        wait_for("the remedy", lambda: remedy in node.quctl("doctor", check=False).stdout)

        with served(node) as address:
            for metric in "probe_ssl_earliest_cert_expiry", "probe_dns_lookup_time_seconds":
                wait_for(metric, lambda: re.search(rf'(?m)^{metric}{{.*"blog"', get(address)[1]))
            root = address.removesuffix("/metrics")
            assert "probe_success 1" in get(f"{root}/probe?module=tcp_connect&target={mariadb.target}")[1]


def test_a_connection_string_is_split():
    fields = "type", "target", "user", "database", "tls", "insecure"
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        url = f"postgresql://ann:{RAW}@{CLOSED}/shop?sslmode=disable"
        node.quctl("check", "add", url, "--yes")
        assert settings(node, CLOSED, *fields) == ("postgres", CLOSED, "ann", "shop", False, False)
        assert "--user bob --password-file -" in refusal(node, "check", "add", url.replace("ann", "bob"), "--yes")
        assert "Both" in refusal(node, "check", "add", "postgres", "db", url, "--password-file", "-")
        assert "no name" in refusal(node, "check", "add", "postgres", url, "localhost")
        assert "type postgres" in refusal(node, "check", "add", "mysql", "db", url)
        assert "several hosts" in refusal(node, "check", "add", url.replace(CLOSED, "a,b"))
        for words in ([CLOSED, "--database", url], [CLOSED, "--user", url],
                      [f"postgres://{CLOSED}/shop;Password=pw"], [f"postgres://{CLOSED}?user=ann;password=pw"]):
            assert "enter only the name" in refusal(node, "check", "add", "postgres", "db", *words)

        node.quctl("check", "add", "redis", "cache", CLOSED, "--password", "old", "--insecure")
        assert "enter the secret again" in refusal(node, "check", "edit", "cache", "--target", f"rediss://{CLOSED}")
        node.quctl("check", "edit", "cache", "--target", f"rediss://:{RAW}@127.0.0.1:2/0")
        assert settings(node, "cache", "target", "tls") == ("127.0.0.1:2", True)
        assert "is dropped" in node.quctl("check", "add", "mqtt", "broker", f"mqtt://ann:{RAW}@{CLOSED}").stderr

        file = cluster.base / "checks.yaml"
        file.write_text(f"""checks:
- {{name: blog, type: mysql, target: 'jdbc:mariadb://{CLOSED}/wp?user=ann&password={RAW}'}}
- {{name: catalog, type: mongodb, target: 'mongodb://ann:{RAW}@{CLOSED}'}}
alerts: []
""")
        applied = node.quctl("config", "apply", "--replace", "--yes", file, check=False)
        assert "check catalog: the login of the connection string is dropped" in applied.stderr, applied
        assert settings(node, "blog", *fields) == ("mysql", CLOSED, "ann", "wp", False, False)
        stored = (node.dir / "cluster.yaml").read_text()
        assert stored.count(RAW) == 1 and re.search(rf"password: .?{re.escape(RAW)}", stored), stored
        for text in applied.stdout, applied.stderr, node.text(), node.quctl("config", "show").stdout:
            assert RAW not in text, text


def test_the_short_form_gives_the_checks_of_1_6_0():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        cluster.cleanup.callback(TcpTarget("127.0.54.32", 5432).start().stop)
        assert 'use "quctl check add postgres"' in node.on_terminal("check add 127.0.54.32:5432 --name port")
        assert settings(node, "port", "type") == ("tcp",)
        node.quctl("check", "add", "--user", "postgres", "--yes", f"http://{CLOSED}/", "--password", "pw")
        assert settings(node, CLOSED, "type", "user") == ("http", "postgres")


def test_the_short_form_chooses_mysql_for_its_port():
    def add(name, *words):
        done = node.quctl("check", "add", "--yes", "--name", name, *words)
        return settings(node, name, "type")[0], done.stderr

    with Cluster(1) as cluster:
        node, address = cluster.up().nodes[0], "127.0.33.6:3306"
        cluster.cleanup.callback(TcpTarget("127.0.33.6", 3306).start().stop)  # which is no MySQL
        assert "check add tcp" in refusal(node, "check", "add", address, "--timeout=1s")

        kind, said = add("plain", address, "--timeout=1s")
        assert kind == "mysql" and "has no password" in said and "--password" in said, said
        assert add("login", "--user", "ann", "--password", "pw", address, "--timeout=1s")[0] == "mysql"
        assert add("value", address, "--description", "--invert", "--timeout=1s")[0] == "mysql"
        for index, words in enumerate((["--invert", address], [address, "--invert"], [address, "--all-addresses"],
                                       [address, "--send=a"], [address, "-q", "--match", "a"])):
            assert add(f"port{index}", *words, "--timeout=1s")[0] == "tcp", words
        assert "--invert" in refusal(node, "check", "add", f"mysql://{address}", "--invert")


def test_refusals_name_a_way_out():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        for words in ["mqtt", "broker", CLOSED, "--user", "ann"], [f"mongodb://{CLOSED}", "--user=ann"]:
            assert "has no login" in refusal(node, "check", "add", *words)
        assert "before the command" in refusal(node, "check", "add", "mqtt", "broker", CLOSED, "--user")
        for target, advice in (
            (f"mongodb+srv://ann:{RAW}@db", "_mongodb._tcp"),
            (f"Server=db;User ID=ann;Password={RAW}", ".NET"),
            (f"Host=db;Username=ann;Password={RAW}", ".NET"),
            (f"ann:{RAW}@db:5432/shop", "needs its scheme"),
            (f"cache.example.com:6380,password={RAW},ssl=True", "form of connection string"),
        ):
            assert advice in refusal(node, "check", "add", target)


def test_ca_files():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        ca = make_certificate(cluster.base, "provider")[1]
        one, add = ca.read_text(), ("check", "add", "postgres", "db", CLOSED, "--ca", ca)
        ca.write_text(one * 200)
        file = cluster.base / "checks.yaml"
        file.write_text(json.dumps({"checks": [{"name": "db", "type": "postgres", "target": CLOSED, "ca": one * 200}]}))
        for words in add, ("config", "apply", "--yes", file):
            assert "the provider's file for its region" in refusal(node, *words)
        ca.write_text(one + "\0")  # as MySQL writes it
        node.quctl(*add)


def test_warnings():
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        assert "the type mysql" in node.quctl("check", "add", "tcp", "mariadb", CLOSED).stderr
        assert "100 timeouts" in node.quctl("check", "add", "mysql", "blog", CLOSED).stderr
        assert "PgBouncer" in node.quctl("check", "add", "postgres", "db", CLOSED, "--dry-run", check=False).stderr
        assert "is not sent" in node.quctl("check", "add", "redis", "cache", CLOSED, "--password", "pw").stderr
        for kind, user in ("postgres", "postgres"), ("mysql", "root"), ("postgres", "monitor"):
            added = node.quctl("check", "add", kind, user, CLOSED, "--user", user, "--password", "pw")
            assert ("connections for administrators" in added.stderr) == (user != "monitor"), added
        for host, interval, keeps_awake in ("a.neon.tech", "30s", True), ("a.neon.tech", "1h", False), (
                "a.neon.tech.test", "30s", False):
            file = cluster.base / "checks.yaml"  # no node probes a file that is only checked
            file.write_text(json.dumps({"checks": [{"name": "db", "type": "postgres", "target": host,
                                                    "interval": interval, "user": "ann", "password": "pw"}]}))
            checked = node.quctl("config", "check", file)
            assert ("Neon awake" in checked.stdout + checked.stderr) == keeps_awake, checked
        doctor = node.quctl("doctor", check=False).stdout
        assert "is not sent" in doctor and "100 timeouts" not in doctor, doctor
        node.quctl("check", "edit", "cache", "--tls", "--password", "pw")
        assert "is not sent" not in node.quctl("doctor", check=False).stdout


if __name__ == "__main__":
    harness.main(globals())
