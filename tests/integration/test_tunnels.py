# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks of ports through real proxies: the SOCKS server of "ssh -R", MicroSocks and Tinyproxy."""

import signal
import socket
import ssl
import subprocess

import harness
from harness import HttpTarget, SmtpReceiver, TcpTarget, wait_for
from test_endpoints import UP, World
from tls_servers import AS_USER, USER

CLOSED = "failed: proxy *: cannot reach the server, and closed the connection"
UNROUTABLE = "[fe80::1]:9100"  # it names no interface, so no packet leaves


def start_sshd(world: World) -> None:
    harness.need("sshd")
    key = world.dir / "key"
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key], check=True, **AS_USER)
    unlocked = "env", "SYSTEMD_NSS_BYPASS_SYNTHETIC=1"  # or nss-systemd says that the account nobody is locked
    world.run("sshd", *unlocked, "/usr/sbin/sshd", "-De", "-h", key, "-f", world.write(
        "sshd.conf", f"ListenAddress {world['sshd']}\nAuthorizedKeysFile {key}.pub\nStrictModes no\nPidFile none\n"))


def open_tunnel(world: World, *options: str) -> subprocess.Popen[bytes]:
    world.run("socks", "ssh", "-F", "none", "-N", "-R", world["socks"], "-i", world.dir / "key",
              "-p", world.port("sshd"), "-oBatchMode=yes", "-oIdentityAgent=none", "-oStrictHostKeyChecking=no",
              "-oUserKnownHostsFile=/dev/null", "-oExitOnForwardFailure=yes", *options, f"{USER.pw_name}@127.0.0.1")
    return world.processes[-1]


def silent_port(world: World) -> str:
    """Its queue is full, so the kernel drops each further SYN."""
    listener = world.enter_context(socket.create_server(("127.0.0.1", 0), backlog=0))
    world.enter_context(socket.create_connection(listener.getsockname()))
    return f"127.0.0.1:{listener.getsockname()[1]}"


def working_targets(world: World, proxy: str) -> dict[str, str]:
    world.issue("server")
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(world.dir / "server.crt", world.dir / "server.key")
    web, mail = HttpTarget(context=context).start(), SmtpReceiver(context=context).start()
    world.callback(web.stop)
    world.callback(mail.stop)
    rows = {
        f"tcp 127.0.0.1:{mail.port}": UP,
        f"tcp 127.0.0.1:{mail.port} --match '220 '": UP,
        rf"tcp 127.0.0.1:{mail.port} --send 'NOOP\r\n' --match '250 OK'": UP,
        rf"tcp 127.0.0.1:{mail.port} --send 'QUIT\r\n' --match '250 OK'": "failed: reply does not contain *220 *",
        f"tls localhost:{web.port} --ca {world.ca}": UP,
        f"tls localhost:{mail.port} --ca {world.ca} --starttls smtp": UP,
        f"tls 127.0.0.1:{web.port} --ca {world.ca}": "failed: TLS: certificate is not valid for 127.0.0.1*",
        f"tls 127.0.0.1:{web.port} --ca {world.ca} --server-name localhost": UP,
    }
    return {f"{line} --proxy {proxy}": vote for line, vote in rows.items()}


def test_what_openssh_answers() -> None:
    with World() as world:
        start_sshd(world)
        ssh = open_tunnel(world)
        proxy = f"socks5://{world['socks']}"
        dead = {world["closed"]: CLOSED, UNROUTABLE: CLOSED,
                silent_port(world): "failed: proxy *: the server does not answer"}
        rows = {f"{kind} {target} --proxy {proxy}": vote for kind in ("tcp", "tls") for target, vote in dead.items()}
        world.expect(working_targets(world, proxy) | rows)

        names = [world.add(f"{kind} {world['closed']} --proxy {proxy}") for kind in ("tcp", "tls")]
        for number, vote in (signal.SIGSTOP, "no answer"), (signal.SIGKILL, "connection refused"):
            world.signal(number, [ssh])
            for name in names:
                world.votes(name, f"abstained: proxy *: {vote}")


def test_other_proxies() -> None:
    with World() as world:
        world.run("socks", "microsocks", "-i", "127.0.0.1", "-p", world.port("socks"), "-u", "joe", "-P", "tulip")
        world.run("http", "/usr/bin/tinyproxy", "-d", "-c", world.write(
            "tinyproxy.conf", f"Listen 127.0.0.1\nPort {world.port('http')}\nBasicAuth joe tulip\n"))
        for scheme, address in ("socks5", world["socks"]), ("http", world["http"]):
            proxy = f"{scheme}://joe:tulip@{address}"
            world.expect(working_targets(world, proxy) | {
                f"tcp {world['closed']} --proxy {proxy}": "failed: proxy *",
                f"tcp {world['closed']} --proxy {scheme}://joe:wrong@{address}": "abstained: proxy *",
            })


def test_a_dead_tunnel_is_no_outage_but_a_dead_printer_is() -> None:
    with World() as world:
        start_sshd(world)
        ssh, printer, smtp = open_tunnel(world), TcpTarget().start(), SmtpReceiver().start()
        world.callback(smtp.stop)
        world.quctl(f"alert add smtp ops --default --host {smtp.address} --port {smtp.port} --starttls=false "
                    "--from q@example.com --to ops@example.com")
        name = world.add(f"tcp 127.0.0.1:{printer.port} --proxy socks5://{{socks}}")
        witness = world.add("tcp {socks}")
        for check in name, witness:
            world.cluster.all_see(check, "up")

        world.signal(signal.SIGKILL, [ssh])
        wait_for("DOWN for the tunnel's port", lambda: smtp.subjects(f"DOWN {witness}"), 40)
        world.votes(name, "abstained: proxy *: connection refused")
        assert world.node.check_state(name)["state"] != "down" and not smtp.subjects(f"DOWN {name}"), smtp.subjects()

        printer.stop()
        open_tunnel(world)
        wait_for("DOWN for the printer", lambda: smtp.subjects(f"DOWN {name}"), 40)


if __name__ == "__main__":
    harness.main(globals())
