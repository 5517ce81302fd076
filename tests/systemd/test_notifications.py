#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""What people receive from three booted nodes when a rack fails, a check flaps, and during planned work.

With QUPTIME_LONG all times are the real ones, and the test takes over an hour."""

import concurrent.futures
import http.server
import json
import os
import threading
import time

from bed import WORLD, Bed, available, harness, wait_for
import services

LONG = bool(os.environ.get("QUPTIME_LONG"))
GATHER, GRACE, CALM, HOUR = (10, 120, 600, 3600) if LONG else (1, 15, 30, 15)
TIMING = f"gather={GATHER}s,grace={GRACE}s,calm={CALM}s,confirm-delay=300ms"
INTERVAL = () if LONG else ("--interval", "3s")
chat = []  # (token, title) of what the Gotify service has accepted


class Recorder(services.Handler):
    def judge(self, raw):
        self.headers.replace_header("Host", "gotify.example.org")
        answer = super().judge(raw)
        chat.append((self.headers["X-Gotify-Key"], json.loads(raw)["title"].split(" ", 1)[1]))
        return answer


class Story:
    """Checks of one target, with a mail alert and a chat alert of their own. The others depend on the first check."""

    def __init__(self, bed, smtp, name, *dependents):
        self.name, self.smtp, self.node, self.token = name, smtp, bed.nodes[1], f"A{name:0<14}"
        self.checks = (name, *dependents)
        self.target = harness.TcpTarget(WORLD, 0, bed.world).start()
        self.node.quctl("alert", "add", "smtp", f"{name}-mail", "--host", WORLD, "--port", 25, "--starttls=false",
                        "--from", "quptime@example.com", "--to", f"{name}@example.com")
        self.node.quctl("alert", "add", "gotify", f"{name}-chat", "--server", f"http://{WORLD}", "--token", self.token)
        add = " ".join(("quctl check add tcp $name", f"{WORLD}:{self.target.port} --alerts {name}-mail,{name}-chat",
                        *INTERVAL))
        self.node.sh(f"set -e; name={name}; {add}; for name in {' '.join(dependents)}; do {add} --depends-on {name}; done")
        self.wait_until("up")

    def wait_until(self, state):
        wait_for(f"{self.name} is {state}", lambda: all(
            check["state"] == state for check in self.node.status()["checks"] if check["name"] in self.checks),
            90, every=5 if LONG else 1)

    def goes(self, state):
        (self.target.start if state == "up" else self.target.stop)()
        self.wait_until(state)

    def received(self):
        """For each alert, all messages but the first UPs."""
        mails = [mail.subject for mail in self.smtp.mails if mail.recipients == [f"{self.name}@example.com"]]
        return [[title.partition(", UP ")[0] for title in titles if not title.startswith("UP ")]
                for titles in (mails, [title for token, title in chat if token == self.token])]

    def expect(self, *verbs, within=60):
        def arrived():
            if self.received() != [[f"{verb} {self.name}" for verb in verbs]] * 2:
                raise harness.Failure(str(self.received()))
            return True
        wait_for(f"{verbs} of {self.name}", arrived, within, every=0.5)

    def outage(self):
        self.goes("down")
        self.expect("DOWN")
        self.goes("up")
        self.expect("DOWN", "RECOVERED")


def flap(story):
    end, n_outages = time.monotonic() + HOUR, 2
    story.outage()
    story.goes("down")
    story.expect("DOWN", "RECOVERED", "DOWN")
    while time.monotonic() < end or n_outages < 4:
        story.goes("up")
        story.goes("down")
        n_outages += 1
    story.goes("up")
    story.expect("DOWN", "RECOVERED", "DOWN", "RECOVERED", within=CALM + 60)
    return n_outages


def test_rack_flapping_and_planned_work():
    if why := available():
        return why
    with Bed(3) as bed, concurrent.futures.ThreadPoolExecutor() as pool:
        smtp = harness.SmtpReceiver(WORLD, 25, bed.world).start()
        with harness.in_namespace(bed.world):
            threading.Thread(target=http.server.ThreadingHTTPServer((WORLD, 80), Recorder).serve_forever,
                             daemon=True).start()
        for node in [] if LONG else bed.nodes:
            node.drop_in("quptime.service", f"[Service]\nEnvironment=QUPTIME_TIMING={TIMING}\n")
        bed.form_cluster()

        work = Story(bed, smtp, "host", "service")
        work.node.quctl("maintenance", "start", "host", "service", "--for", "1h", "--reason", "new kernel")
        for node in bed.nodes[0], bed.nodes[2]:  # the master, too
            work.goes("down")
            node.reboot()
            bed.settled()
            work.goes("up")
        work.node.quctl("maintenance", "end", "host")

        flapping = pool.submit(flap, Story(bed, smtp, "flapping"))
        rack = Story(bed, smtp, "switch", *(f"server-{i}" for i in range(40)))
        rack.outage()
        all_holds_over = time.monotonic() + GRACE + GATHER
        print(f"# {flapping.result()} outages of the flapping check")
        time.sleep(max(0, all_holds_over - time.monotonic()))
        rack.expect("DOWN", "RECOVERED")
        work.expect()


if __name__ == "__main__":
    harness.main(globals())
