# SPDX-License-Identifier: LGPL-2.1-or-later
"""A server and a job follow a cluster that grows, and then loses each of its first nodes. All times are the defaults.

The server reports every 10 minutes, so the test takes about 25 minutes, and mostly waits.
"""

import base64
import json
import subprocess

import bed
from bed import WORLD, harness, wait_for

OUTPUT = "private-output-of-the-job"
REPORT_SECONDS = 12 * 60
# Appends each packet of the host to a file.
CAPTURE = """import socket
with socket.socket(socket.AF_PACKET, socket.SOCK_RAW, socket.htons(3)) as s, open("/var/capture", "ab", 0) as file:
    while True:
        file.write(s.recv(65536))
"""
STRANGER = """import contextlib, socket, ssl
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("/etc/stranger.pem")
with socket.create_server(("", 9902)) as listener, open("/var/stranger", "ab", 0) as file:
    while True:
        client = listener.accept()[0]
        file.write(b"connected ")
        with contextlib.suppress(OSError), context.wrap_socket(client, server_side=True) as tls:
            file.write(tls.recv(65536))
"""
UNITS = {
    "capture.service": "[Service]\nExecStart=python3 /etc/capture.py\n[Install]\nWantedBy=multi-user.target\n",
    "job.service": "[Service]\nType=oneshot\nUser=backup\n"
                   f"ExecStart=quptime-beat run --url-file /etc/job.url -- sh -c 'echo {OUTPUT}; test ! -e /broken'\n",
    "job.timer": "[Timer]\nOnActiveSec=1\nOnUnitActiveSec=1min\nAccuracySec=1\n[Install]\nWantedBy=timers.target\n",
}


def start(node):
    node.systemctl("enable", "--now", "quptime", "quptime-http-public.socket")


def join(node, token):
    start(node)
    node.quctl("join", token, "--advertise", f"{node.address}:9901", timeout=120)


def replace(old, new, member):
    token = member.sh(f"quctl --quiet node replace {old.name} --yes")
    old.systemctl("disable", "--now", "quptime-http-public.socket", "quptime.socket", "quptime")
    join(new, token)


def await_reports(node):
    def last_beat(name):
        return json.loads(node.sh(f"quctl --json=short check list {name}"))[0]["last_beat"]

    before = {name: last_beat(name) for name in ("web1", "job")}
    for name, last in before.items():
        wait_for(f"a beat of {name}", lambda: last_beat(name) != last, REPORT_SECONDS, every=15)


def set_up(server, node):
    """Returns the tokens."""
    server.sh("cat >/etc/capture.py", input=CAPTURE)
    for name, text in UNITS.items():
        server.sh(f"cat >/etc/systemd/system/{name}", input=text)
    server.sh("systemctl enable --now capture; mkdir -p /etc/quptime-beat; echo '/*' >/etc/quptime-beat/ignore")
    pasted = server.run("sh", "-s", input=node.quctl("check", "add", "beat", "web1", "--for-server").stdout)
    assert f"Beats are encrypted.\n{node.address}:9902: OK\n" in pasted.stdout and "Warning" not in pasted.stderr
    node.quctl("check", "add", "beat", "job", "--every", "1m", "--new-token")
    server.sh("install -m 600 -o backup /dev/stdin /etc/job.url", input=node.quctl("check", "urls", "job").stdout)
    server.systemctl("enable", "--now", "job.timer")
    return [json.loads(node.sh(f"quctl --json=short check urls {name}"))["token"] for name in ("web1", "job")]


def start_stranger(b, node):
    """It has the address of a former node, and another key."""
    subprocess.run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=stranger "
                   "-out cert.pem -keyout key.pem".split(), cwd=b.base, check=True, capture_output=True)
    node.sh("cat >/etc/stranger.pem", input=(b.base / "cert.pem").read_text() + (b.base / "key.pem").read_text())
    node.run("systemd-run", "python3", "-c", STRANGER)
    wait_for("the stranger", lambda: node.run("test", "-e", "/var/stranger"))


def test_servers_follow_the_cluster():
    with bed.Bed(7) as b:
        server, first, second, third, *successors = b.nodes
        smtp = harness.SmtpReceiver(WORLD, 25, b.world).start()
        start(first)
        first.init()
        first.quctl("alert", "add", "smtp", "ops", "--host", WORLD, "--port", 25, "--from", "quptime@example.com",
                    "--to", "ops@example.com", "--starttls=false", "--default")
        secrets = [OUTPUT, *set_up(server, first)]
        for node in second, third:
            join(node, first.sh("quctl --quiet node invite"))
        await_reports(first)

        replace(first, successors[0], third)
        start_stranger(b, first)
        replace(second, successors[1], third)
        await_reports(third)
        replace(third, successors[2], successors[0])
        server.reboot()
        await_reports(successors[0])
        assert not [mail.subject for mail in smtp.mails if "UP " not in mail.subject], smtp.subjects("")

        server.sh("touch /broken")
        for text in OUTPUT, "job.service: exit status 1":
            wait_for(text, lambda: any("DOWN" in mail.subject and text in mail.text for mail in smtp.mails), 300)

        captured, overheard = server.sh("base64 /var/capture"), first.sh("cat /var/stranger")
        captured = base64.b64decode(captured).decode("latin-1")
        assert captured.count("\x16\x03\x01") > 10, "the capture has the handshakes"
        assert set(overheard.split()) == {"connected"}, overheard
        assert not any(secret in captured for secret in [*secrets, "/beat/"])


if __name__ == "__main__":
    harness.main(globals(), skip=bed.available())
