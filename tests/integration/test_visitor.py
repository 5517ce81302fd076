# SPDX-License-Identifier: LGPL-2.1-or-later
"""Names with several addresses, and servers that browsers reach although libcurl alone would not."""

import html
import json
import socket
import threading
from datetime import datetime, timedelta

import harness
import netns
from harness import Cluster, Webhook, wait_for
from test_endpoints import UP, World


def nginx(world: World, *servers: str) -> None:
    paths = "".join(f"{kind}_temp_path {world.dir};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    blocks = "".join(f"server {{ {server} }}" for server in servers)
    world.run("web", "/usr/sbin/nginx", "-e", "stderr", "-c", world.write("nginx.conf", f"""
        daemon off; master_process off; pid {world.dir}/nginx.pid; events {{}}
        http {{ access_log off; {paths} ssl_certificate good.crt; ssl_certificate_key good.key; {blocks} }}"""))


def dnsmasq(world: World, names: dict[str, str]) -> None:
    records = [f"--host-record={name}.site.test,{address}" for name in names for address in names[name].split()]
    world.run("dns", "/usr/sbin/dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts",
              "--local=/#/", "--bind-interfaces", "--listen-address=127.0.0.1", f"--port={world.port('dns')}", *records)
    world.quctl("cluster edit --resolver {dns}")


def test_each_failing_address_gives_one_down():
    with World() as world:
        hook = Webhook().start()
        world.callback(hook.stop)
        world.quctl(f"alert add discord ops --default --url {hook.url}")
        world.issue("good", "*.site.test")
        world.issue("old", "*.site.test", end=-1)
        soon = world.issue("soon", "*.site.test", end=40)
        port = world.port("web")
        moved = "location = / { return 302 /page; }"  # the redirect must stay on the address
        nginx(world, f"listen {world['web']} ssl; return 200;",
              f"listen 127.0.0.2:{port} ssl; ssl_certificate old.crt; ssl_certificate_key old.key; return 200;",
              f"listen 127.0.0.4:{port} ssl; ssl_certificate soon.crt; ssl_certificate_key soon.key; return 200;",
              f"listen 127.0.0.5:{port} ssl; {moved} location /page {{ return 503; }}")
        dnsmasq(world, {"six": "127.0.0.1 ::1", "expired": "127.0.0.1 127.0.0.2", "closed": "127.0.0.1 127.0.0.3",
                        "busy": "127.0.0.1 127.0.0.4 127.0.0.5", "good": "127.0.0.1 127.0.0.4",
                        "many": " ".join(f"127.0.1.{i}" for i in range(1, 18))})
        reasons = {"six": "2 addresses fails: ::1: connection refused",
                   "expired": "2 addresses fails: 127.0.0.2: TLS: certificate has expired",
                   "closed": "2 addresses fails: 127.0.0.3: connection refused",
                   "busy": "3 addresses fails: 127.0.0.5: status 503"}
        for name in reasons:
            world.add(f"http https://{name}.site.test:{port}/ --ca {world.ca} --all-addresses")

        def counts() -> list[int]:
            texts = [request[2]["content"] for request in hook.requests]
            return [sum(reason in text for text in texts) for reason in reasons.values()]
        wait_for("four DOWN", lambda: all(counts()))
        good = world.add(f"tls good.site.test:{port} --ca {world.ca} --all-addresses")
        world.votes(good, UP)
        assert soon.expires in world.quctl(f"--json=short why {good}").stdout
        world.expect({
            f"tcp closed.site.test:{port}": UP,
            f"tcp many.site.test:{port} --all-addresses": "failed: 16 of 16 * has more than 16 addresses*",
        })
        assert counts() == [1] * 4
        for option in "--invert", "--proxy {web}":
            refusal = world.quctl(f"check add http x http://{{web}}/ --all-addresses {option}", check=False)
            assert "remove" in refusal.stderr


def test_silent_and_unreachable_addresses():
    with netns.Network(1) as network, harness.in_namespace(network.names[0]), World() as world, \
            socket.create_server(("127.0.0.1", world.port("tcp"))):
        netns.run("nft", "add table ip6 t; add chain ip6 t i { type filter hook input priority 0; policy drop; }")
        dnsmasq(world, {"silent": "::1 127.0.0.1", "far": "2001:db8:9::1 127.0.0.1"})
        port = world.port("tcp")
        query = r"'\x00\x01\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00\x01a\x00\x00\x01\x00\x01'"
        world.expect({
            f"tcp silent.site.test:{port} --slower-than 200ms": UP,
            f"udp silent.site.test:{world.port('dns')} --send {query} --slower-than 200ms": UP,
            "icmp silent.site.test": UP,
            "icmp silent.site.test --condition 'loss <= 0%'": UP,
            "icmp silent.site.test --all-addresses": "failed: 1 of 2 addresses fails: ::1: no reply",
            f"tcp far.site.test:{port} --all-addresses": "abstained: 1 of 2 * 2001:db8:9::1: *; use --nodes or --ip",
            "tcp far.site.test:1 --all-addresses": "failed: 1 of 2 addresses fails: 127.0.0.1: connection refused",
        })


def test_nginx_before_apache():
    with World() as world:
        world.issue("good")
        world.apache("good", ("origin", "Protocols h2 h2c http/1.1\nH2Upgrade on"))
        nginx(world, f"listen {world['web']} ssl http2; location / {{ proxy_pass https://{world['origin']}; }}")
        world.expect({"http https://{web}/ --insecure --body-match welcome": UP,
                      "http https://{web}/denied --insecure": "failed: status 403 Forbidden"})
        world.quctl(f"alert add webhook ops --url https://localhost:{world.port('web')}/ --ca {world.ca}")
        world.quctl("alert test ops")


def test_challenges_that_only_the_body_marks():
    incident = "Request unsuccessful. Incapsula incident ID: 1-2"
    azure = '<script src="/.azwaf/jsc/challenge.js"></script>'
    anubis = '<script id="anubis_challenge" type="application/json">{}</script>'
    moment = "<title>One moment, please...</title>"
    rows = [
        (200, "Set-Cookie bm_sz=1", '<div id="sec-if-cpt-container">', "abstained: Akamai *"),
        (403, "X-Azure-Ref 1", "$filler" * 20 + azure, "abstained: Azure WAF * allow the addresses *"),
        (200, "Set-Cookie _fs_ch_st_a=1", "<title>Client Challenge</title>", "abstained: Fastly *"),
        (403, "X-Iinfo 1", incident, "abstained: Imperva *"),
        (200, "X-Sucuri-ID 1", "<script>var sucuri_cloudproxy_js=1</script>", "abstained: Sucuri *"),
        (200, "X-Other 1", anubis, "abstained: Anubis *"),
        (200, "X-Other 1", '<form id="wsidchk-form" action="/z0"></form>', "abstained: Imunify360 *"),
        (200, "X-Other 1", moment + "$filler" * 20 + r"<script>f(\'wsidchk\')</script>", "abstained: Imunify360 *"),
        (200, "X-Other 1", moment + html.escape(anubis + '<form id="wsidchk-form">', quote=False) + "</form>", UP),
        (503, "X-Iinfo 1", incident, "failed: status 503 *"),
        (404, "X-Azure-Ref 1", "$filler" * 100, "failed: status 404 *"),
        (200, "X-Azure-Ref 1", "welcome", UP),
        (200, "X-Other 1", azure, UP),
    ]
    with World() as world:
        world.issue("good")
        places = "".join(f"location /{i} {{ add_header {header} always; return {status} '{body}'; }}"
                         for i, (status, header, body, _) in enumerate(rows))
        nginx(world, f"listen {world['web']}; default_type text/html; set $filler {'x' * 1000}; {places}")
        world.expect({f"http http://{{web}}/{i}": vote for i, (*_, vote) in enumerate(rows)})


def test_after_status_302_no_other_node_repeats_the_message():
    """/deliveries/redirect/lasting has the later attempts."""
    with Cluster(3) as cluster:
        node, hook = cluster.up().nodes[0], Webhook().start()
        cluster.cleanup.callback(hook.stop)
        hook.script = [(302, {"Location": "/result"})] * 99
        node.quctl("alert", "add", "discord", "ops", "--url", hook.url)
        node.quctl("check", "add", "tcp", "db", "127.0.0.1:1", "--interval", "1s", "--alerts", "ops")

        def attempted():
            return [row for row in json.loads(node.quctl("--json=short", "why", "db").stdout)["deliveries"]
                    if row["attempts"] > 0]
        down = wait_for("the attempt", attempted, every=0.3)[0]
        pause = datetime.fromisoformat(down["retry_at"]) - datetime.fromisoformat(down["at"])
        assert down["result"] == "pending" and pause > timedelta(minutes=10), down
        assert len(hook.requests) == 1, json.dumps(hook.requests)


def test_characters_that_a_browser_hides():
    with World() as world:
        world.issue("good")
        nginx(world, f"listen {world['web']}; default_type text/html; return 200 'to\u00adday: 10\u00a0\u00b0C';")
        world.expect({"http http://{web}/ --body-match 'today: 10 \u00b0C'": UP,
                      "http http://{web}/ --body-regex 'today: [0-9]+ '": UP,
                      "http http://{web}/ --body-match 'to day'": "failed: body does not contain *"})


def test_a_trial_knows_a_database_by_its_greeting():
    with World() as world, socket.create_server(("127.0.0.1", world.port("db"))) as server:
        def greet() -> None:
            with server.accept()[0] as connection:
                connection.sendall(b"\x5a\0\0\0\x0a8.4.0\0")

        def warns() -> bool:
            threading.Thread(target=greet, daemon=True).start()
            return "max_connect_errors" in world.quctl("check add tcp db {db} --dry-run").stdout
        wait_for("the warning", warns)
        assert "max_connect_errors" not in world.quctl("check add tcp silent {db} --dry-run").stdout


def test_harmful_targets_are_named():
    with World() as world:
        assert "max_connect_errors" in world.quctl("check add tcp mariadb {dead}").stderr
        assert "max_connect_errors" in world.quctl("doctor", check=False).stdout
        world.quctl("check edit mariadb --description 'max_connect_errors is raised'")
        world.quctl("check add tcp mariadb-closed {dead} --invert")
        assert "max_connect_errors" not in world.quctl("doctor", check=False).stdout
        for name, url in ("web", "localhost:2024#winter@{dead}/"), ("calendar", "localhost:5232/joe@example.com/"):
            warning = world.quctl(f"check add http {name} 'http://{url}'").stderr
            assert "--password" in warning and "winter" not in warning, warning
        shown = world.quctl("config show").stdout
        assert "http://localhost:5232/joe@example.com/" in shown and "winter" not in shown, shown


if __name__ == "__main__":
    harness.main(globals())
