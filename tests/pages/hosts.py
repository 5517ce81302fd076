# SPDX-License-Identifier: LGPL-2.1-or-later
"""The hosts that the pages name, as booted nodes and servers, so that the commands run as they are written."""

import contextlib
import re
import shlex
import ssl
import subprocess
import sys

from page import ROOT, Block, Page

sys.path.insert(0, str(ROOT / "tests" / "systemd"))
import bed  # noqa: E402
from bed import WORLD, harness, wait_for  # noqa: E402

NAMES = ["alpha", "bravo", "charlie", "delta"]
SERVERS = ["example.com", *(f"{name}.example.com" for name in ("smtp", "db", "gw"))]

# What a user types at the prompts.
PRELUDE = """set -e -o pipefail
quctl() {
        case "$*" in
        *"password-file -"*) command quctl "$@" <<<"$PASSWORD" ;;
        *"--url-file -"*) command quctl "$@" <<<"$WEBHOOK" ;;
        *) command quctl "$@" ;;
        esac
}
htpasswd() { command htpasswd -i "$@" <<<"$PASSWORD"; }
quptimed() { { echo yes; hostname; } >/run/typed; command quptimed "$@" </run/typed; }
"""
CHECKS_AND_ALERTS = """quctl alert add smtp ops --default --smtp-host smtp.example.com --smtp-from monitor@example.com \\
    --smtp-to ops@example.com --smtp-user monitor --smtp-password-file -
quctl alert add discord oncall --url-file -
quctl check add http website https://example.com --alerts oncall
quctl check add tcp db db.example.com:5432 --interval 15s
quctl check add icmp gateway gw.example.com --suppress-alerts ops
"""
EDITOR = '#!/bin/sh\nexec sed -i "$EDIT" "$1"\n'


def three_nodes():
    """The blocks of the README that form a cluster of three."""
    readme = Page("README.md")
    return readme.take("Create a cluster") + readme.take("Grow to three hosts")


def on_terminal(command):
    """A page shows what its reader sees, and quctl prints more into a pipe."""
    return ["env", "TERM=xterm", "NO_COLOR=1", "PAGER=cat", "SYSTEMD_PAGER=cat", "LANG=C.UTF-8",
            "script", "--quiet", "--return", "--command", f"stty cols 120; {shlex.join(command)}", "/dev/null"]


class Hosts:
    def __init__(self, b):
        self.bed = b
        self.nodes = dict(zip(NAMES, b.nodes))
        self.alpha, self.bravo, self.charlie = b.nodes[:3]
        for name, node in self.nodes.items():
            node.sh(f"echo {name} >/etc/hostname; hostname {name}")
        self.secret = self.token = ""  # the last one that a command printed

        cert, key = b.base / "cert.pem", b.base / "key.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                        "-subj", "/CN=example.com", "-addext", "subjectAltName=DNS:example.com,DNS:*.example.com",
                        "-out", cert, "-keyout", key], check=True, capture_output=True)
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(cert, key)
        self.web = harness.HttpTarget(WORLD, 443, b.world, self.tls).start()
        self.db = harness.TcpTarget(WORLD, 5432, b.world).start()
        self.smtp = harness.SmtpReceiver(WORLD, 587, b.world, self.tls, {"monitor": "first password"}).start()
        self.webhook = harness.Webhook(WORLD, 8443, b.world, self.tls).start()

        names = "".join(f"{node.address} {name}.example.com\n" for name, node in self.nodes.items())
        for node in b.nodes:
            node.sh("cat >>/etc/hosts", input=f"{names}{WORLD} {' '.join(SERVERS)}\n")
            node.sh("cat >>/etc/ssl/certs/ca-certificates.crt", input=cert.read_text())
            node.sh("install /dev/stdin /usr/local/bin/editor", input=EDITOR)

    def run(self, blocks, status=0, edit="", replace=None, on=None):
        """Runs blocks and returns their output. edit: what the user does in an editor, as a sed script.
        replace: for each placeholder a text, or a text for each host. on: this host runs all."""
        return "".join(self.run_block(block, status, edit, replace, on) for block in blocks)

    def run_block(self, block, status, edit, replace, on):
        output = ""
        for host, script in block.scripts():
            host = on or host
            for name, value in (replace or {}).items():
                script = script.replace(name, value[host] if isinstance(value, dict) else value)
            script = script.replace("quctl join TOKEN", f"quctl join {self.token}")
            shell = ["bash", "-c", PRELUDE + script]
            done = self.nodes[host].run(
                "env", f"PASSWORD={self.smtp.passwords['monitor']}", f"EDIT={edit}",
                "WEBHOOK=https://example.com:8443/token", *(on_terminal(shell) if block.prints else shell),
                check=False, timeout=120)
            print(f"---- on {host}\n{script}----\n{done.stdout}{done.stderr}", file=sys.stderr)
            assert done.returncode == status, f"exit status {done.returncode} on {host}:\n{script}"
            if found := re.search(r"(?m)^(?:cluster_secret:|secret) +(\S+)$", done.stdout):
                self.secret = found[1].strip("'")
            if found := re.search(r"quctl join (\S+)", done.stdout):
                self.token = found[1]
            output += done.stdout + done.stderr
        block.assert_prints(output)
        return output

    def start_cluster(self):
        """Starts the service, as the package does, and joins the nodes."""
        self.run(Page("docs/installation.md").take("Verify the installation") + three_nodes())

    def add_checks_and_alerts(self):
        self.run([Block("", None, CHECKS_AND_ALERTS)])

    def create_cluster(self):
        self.start_cluster()
        self.add_checks_and_alerts()
        self.wait_until_healthy()

    def wait_until_healthy(self, names=tuple(NAMES[:3])):
        """Exactly these hosts are the nodes of the cluster, and all have the same configuration."""
        def healthy():
            for node in nodes:
                node.quctl("status", "--check=quorum,nodes,alerts")
            views = {(len(s["peers"]), s["master"], s["version"]) for s in (node.status() for node in nodes)}
            return len(views) == 1 and views.pop()[0] == len(nodes)
        nodes = [self.nodes[name] for name in names]
        wait_for(f"a healthy cluster of {names}", healthy, 60, every=0.3)

    def outage_is_mailed(self, meanwhile=None):
        """website fails and recovers, and both mails arrive. The alert ops loses its delay.
        meanwhile: runs after DOWN, for which the alert still has a short delay."""
        self.alpha.quctl("alert", "edit", "ops", "--after", "2s" if meanwhile else "")
        self.alpha.quctl("check", "edit", "website", "--interval", "3s")
        self.bed.all_see("website", "up", [self.alpha])
        for status, word in ((500, "DOWN"), (200, "RECOVERED")):
            self.smtp.mails.clear()
            self.web.status = status
            wait_for(f"the mail {word}", lambda: any("website" in s for s in self.smtp.subjects(word)), 60)
            if meanwhile and word == "DOWN":
                meanwhile()
        self.alpha.quctl("alert", "edit", "ops", "--after", "")
        self.alpha.quctl("check", "edit", "website", "--interval", "30s")


@contextlib.contextmanager
def booted(n=3):
    with bed.Bed(n) as b:
        yield Hosts(b)


def main(names):
    harness.main(names, skip=bed.available() or harness.lacking("man", "nginx", "wg", "wireguard-go"))
