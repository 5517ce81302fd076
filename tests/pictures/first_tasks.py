# SPDX-License-Identifier: LGPL-2.1-or-later
"""The pictures of docs/web-interface.md: a new node as a container serves it, from its first check to an outage."""

import base64
import contextlib
import ctypes
import os
import pathlib
import ssl
import subprocess
import tempfile
import time
from collections.abc import Iterator

import harness
from service import Service, ServicePage
from tls_servers import Certificate

NAMES = [f"web-{name}.png" for name in ("first-steps", "check", "alert", "status-page", "job", "outage")]
CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
WINDOW = (900, 1300)  # no dialog scrolls
SERVER = "192.0.2.100"
HOSTS = f"127.0.0.1 localhost\n192.0.2.1 alpha.example.com\n{SERVER} example.com smtp.example.com\n"
MAIL_PASSWORD = "a mail password"


@contextlib.contextmanager
def example_hosts() -> Iterator[ssl.SSLContext]:
    """Moves this process into a network of its own. Yields the TLS context of the servers, whose CA it trusts."""
    ca = Certificate("Example CA", is_ca=True, begin=-999, end=999)
    with tempfile.TemporaryDirectory() as folder:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        mail_context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        for name, target in ("example.com", context), ("smtp.example.com", mail_context):
            own = Certificate(name, ca, begin=-20, end=70)
            pathlib.Path(folder, name).write_text(own.pem + own.key)
            target.load_cert_chain(pathlib.Path(folder, name))
        pathlib.Path(folder, "hosts").write_text(HOSTS)
        pathlib.Path(folder, "ca").write_text(ca.pem)
        assert ctypes.CDLL(None).unshare(CLONE_NEWNS | CLONE_NEWNET) == 0
        subprocess.run(["sh", "-ec", f"""mount --make-rprivate /
            mount --bind {folder}/hosts /etc/hosts; mount --bind {folder}/ca /etc/ssl/certs/ca-certificates.crt
            ip link set lo up; ip address add 192.0.2.1 dev lo; ip address add {SERVER} dev lo"""], check=True)
        harness.SmtpReceiver(SERVER, 587, None, mail_context, {"monitor": MAIL_PASSWORD}).start()
        yield context


def shoot(page: ServicePage, selector: str, path: pathlib.Path) -> None:
    """The element alone, or with "main" the page down to the end of its content."""
    clip = page.until("""
        document.activeElement.blur();
        document.querySelector("#messages").replaceChildren();
        const { x, y, width, height, bottom } = document.querySelector(selector).getBoundingClientRect();
        const end = document.querySelector("main").lastElementChild.getBoundingClientRect().bottom;
        return selector == "main" ? { x: 0, y: 0, width: innerWidth, height: Math.min(bottom, end) + 16 }
            : { x, y, width, height };""", selector=selector)
    path.write_bytes(base64.b64decode(page.send("Page.captureScreenshot", clip=clip | {"scale": 1})["data"]))


def walk(page: ServicePage, node: harness.Node, website: harness.HttpTarget, paths: Iterator[pathlib.Path]) -> None:
    page.sees("Start from scratch")
    shoot(page, "main", next(paths))

    page.click("Add a check")
    page.fill(target="https://example.com", name="website")
    page.click("Try")
    page.sees("The probe succeeded.", "dialog")
    shoot(page, "dialog[open]", next(paths))
    page.submit("Add")

    page.click("Add an alert")
    page.fill(name="ops", smtp_to="ops@example.com", smtp_from="monitor@example.com", smtp_host="smtp.example.com",
              smtp_user="monitor", smtp_password=MAIL_PASSWORD)
    shoot(page, "dialog[open]", next(paths))
    page.submit("Add")
    page.click("Hide")
    page.sees("1 check is up", "h1")

    page.click("Status pages")
    page.click("Add page")
    page.fill(title="Example status")
    page.activate("website")
    page.sees("operational", "dialog[open]")
    time.sleep(2)  # the frame of the preview
    shoot(page, "dialog[open]", next(paths))
    page.submit("Publish")

    page.click("Checks")
    page.click("Add check")
    page.choose_kind("beat")
    page.fill(name="db-backup", schedule="02:00", grace="1h")
    page.click("Add")
    page.sees("Replace PROGRAM", "dialog[open]")
    shoot(page, "dialog[open]", next(paths))
    page.click("Done")
    node.quctl("beat", "db-backup")

    node.quctl("alert", "add", "webhook", "manager", "--url", "https://example.com/hook", "--default", "--after", "30m")
    website.status = 503
    harness.wait_until("DOWN", lambda: "delivered" in node.quctl("why", "website").stdout, 1)
    page.until("return /Notified\\s+ops/.test(document.querySelector('.incident').innerText)")
    shoot(page, "main", next(paths))


def take(folder: pathlib.Path) -> None:
    os.environ["TZ"] = "Europe/Berlin"
    with example_hosts() as context, harness.Cluster(1, addresses=["192.0.2.1"]) as cluster:
        website = harness.HttpTarget(SERVER, 443, None, context).start()
        node = cluster.nodes[0]
        node.port = 9901
        cluster.up()
        node.quctl("node", "edit", node.name, "--name", "alpha", "--advertise", "alpha.example.com:9901")
        with subprocess.Popen([harness.BUILD / "src/http/quptime-http", "--public", "0.0.0.0:9902"], env=node.env(),
                              preexec_fn=harness.die_with_parent) as web_server, \
                Service(node) as service, ServicePage(service.url, service.password) as page:
            try:
                page.log_in(size=WINDOW)
                walk(page, node, website, (folder / name for name in NAMES))
            finally:
                web_server.terminate()
