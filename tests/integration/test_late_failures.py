# SPDX-License-Identifier: LGPL-2.1-or-later
"""Servers that fail after a good beginning: a page that hangs, and a client certificate that TLS 1.3 rejects."""

import concurrent.futures
import contextlib
import random
import socketserver
import ssl
import threading
import time

import harness
from databases import Monitor
from tls_servers import Certificate, Servers


@contextlib.contextmanager
def listening(talk):
    """Yields the port. talk() gets each connection on a thread of its own."""
    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            with contextlib.suppress(OSError):
                talk(self.request)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()


def expect_votes(monitor, votes):
    """votes: the beginning of each vote, by the arguments of its trial. These mostly wait, so they run side by side."""
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        for words, vote in zip(votes, pool.map(lambda words: monitor.trial(*words), votes)):
            assert vote.startswith(votes[words]), (words, vote)


def test_hanging_page_behind_nginx():
    """The probe speaks HTTP/2, in which a page without a length looks like a stream."""
    pages = {
        "announced": (b"Content-Type: text/html\r\nContent-Length: 5000", "failed: timeout after 3s: only a part"),
        "stalled": (b"Content-Type: text/html", "failed: timeout after 3s: only a part"),
        "growing": (b"Content-Type: text/html", "ok"),
        "events": (b"Content-Type: text/event-stream", "ok"),
    }

    def talk(client):
        name = client.recv(4096).split()[1][1:].decode()
        client.sendall(b"HTTP/1.1 200 OK\r\n" + pages[name][0] + b"\r\n\r\n<html>")
        for _ in range(100 if name == "growing" else 0):
            time.sleep(0.1)
            client.sendall(b"<p>")
        client.recv(1)

    with Servers() as servers, Monitor() as monitor, listening(talk) as port:
        servers.issue("good")
        route = f"location / {{ proxy_buffering off; proxy_pass http://127.0.0.1:{port}; }}"
        servers.nginx_http2("good", {"site": route})
        site = f"https://localhost:{servers.port('site-tls')}"
        expect_votes(monitor, {("http", f"{site}/{name}", "--ca", servers.ca, "--timeout=3s"): vote
                               for name, (_, vote) in pages.items()})


def test_whole_pages_of_many_sizes_pass():
    """With a download buffer below the size of a frame, libcurl waits for the end of a page that it already has."""
    sizes = range(5000, 125000, 3000)
    with Servers() as servers, Monitor() as monitor:
        servers.issue("good")
        for size in sizes:
            servers.write(f"{size}.html", f"<html>{random.Random(size).randbytes(size // 2).hex()}END</html>")
        sites = {"plain": f"root {servers.dir};", "packed": f"root {servers.dir}; gzip on;"}
        servers.nginx_http2("good", sites)
        urls = [f"https://localhost:{servers.port(f'{site}-tls')}/{size}.html" for site in sites for size in sizes]
        expect_votes(monitor, {("http", url, "--ca", servers.ca, "--body-match=END"): "ok" for url in urls})


def test_rejected_client_certificate():
    with Servers() as servers, Monitor() as monitor, contextlib.ExitStack() as stack:
        servers.issue("good")
        stranger = Certificate("stranger", Certificate("other", is_ca=True))
        servers.write("stranger.crt", stranger.pem)
        servers.write("stranger.key", stranger.key)

        def server(version, then=lambda connection: connection.recv(1)):
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(servers.dir / "good.crt", servers.dir / "good.key")
            context.load_verify_locations(servers.ca)
            context.set_alpn_protocols(["h2"])
            context.verify_mode, context.maximum_version = ssl.CERT_REQUIRED, version

            def talk(client):
                with context.wrap_socket(client, server_side=True) as connection:
                    then(connection)
            return f"localhost:{stack.enter_context(listening(talk))}"

        def identity(name):
            path = servers.dir / name
            return "--ca", servers.ca, "--client-cert", f"{path}.crt", "--client-key", f"{path}.key"

        old, new = ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3
        votes = {}
        for target in server(old), server(new):
            # The other types send at once, so they may meet the closed socket before they read the alert.
            votes |= {(kind, target, *identity("stranger")): "failed: " for kind in ("tls", "grpc", "redis")}
            votes["http", f"https://{target}/", *identity("stranger")] = "failed: "
        votes["tls", target, *identity("stranger")] = "failed: TLS: the server rejects the client certificate"

        # The wait for a rejection is no response time, and a timeout during it is no failure.
        votes["tls", target, *identity("good"), "--slower-than=900ms"] = "ok"
        votes["tls", target, *identity("good"), "--timeout=900ms"] = "ok"
        dropped = "failed: TLS: connection closed after the server asked for a client certificate"
        votes["tls", server(new, ssl.SSLSocket.close), *identity("good")] = dropped
        for ending in ssl.SSLSocket.unwrap, lambda connection: connection.sendall(b"hello"):
            votes["tls", server(new, ending), *identity("good")] = "ok"
        votes["tls", target, "--ca", servers.ca] = "ok"  # it only watches the server's certificate
        expect_votes(monitor, votes)


if __name__ == "__main__":
    harness.main(globals())
