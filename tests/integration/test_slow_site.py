# SPDX-License-Identifier: LGPL-2.1-or-later
"""A shop behind nginx is slow, then dead, then well. Three nodes watch it with the default times."""

import json
import subprocess
import time

import harness
from harness import Cluster, wait_for


def start_nginx(cluster, port):
    """While the file "slow" exists, the page takes 3 seconds."""
    base = cluster.base
    paths = "".join(f"{kind}_temp_path {base};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    (base / "index.html").write_text("x" * 3000 + "Welcome")
    (base / "nginx.conf").write_text(f"""
        daemon off; master_process off; pid {base}/nginx.pid; events {{}}
        http {{ access_log off; {paths} root {base};
                server {{ listen 127.0.0.1:{port}; if (-f {base}/slow) {{ set $limit_rate 1k; }} }} }}""")
    process = subprocess.Popen(["nginx", "-e", "stderr", "-c", base / "nginx.conf"], stdin=subprocess.DEVNULL)
    cluster.cleanup.callback(lambda: (process.kill(), process.wait()))
    return process


def set_up(node, smtp, url):
    """The check "control" has the same target, no second check, and an alert of its own."""
    for name, *more in ("ops", "--default", "--after=1m"), ("sms", "--default", "--after=10m"), ("lab", "--after=1m"):
        node.quctl("alert", "add", "smtp", name, "--host=127.0.0.1", f"--port={smtp.port}", "--starttls=false",
                   "--from=quptime@example.com", f"--to={name}@example.com", *more)
    for name, options in {"shop": "", "control": "--alerts lab --suppress-alerts ops,sms",
                          "shop-slow": "--slower-than 1s --depends-on shop --after 8m --suppress-alerts sms"}.items():
        node.quctl("check", "add", "http", name, url, "--body-match=Welcome", *options.split())
    node.quctl("page", "add", "public", "--checks=shop", "--degraded-by", "shop=shop-slow")


def test_slow_then_dead_then_well():
    def service():
        text = node.quctl("--json=short", "page", "show", "public").stdout
        assert "slow" not in text, text
        return json.loads(text)["services"][0]

    def seconds_until(title):
        def mails():
            return [mail for mail in smtp.mails if mail.subject.endswith(title)]

        wait_for(title, mails, 700, every=1)
        seconds = mails()[0].at - began
        print(f"# {title} after {seconds:.0f} s: {mails()[0].text!r}", flush=True)
        return seconds

    with Cluster(3, timing=harness.REAL_DELAYS) as cluster:
        cluster.with_real_elections()
        node, smtp, port = cluster.up().nodes[0], harness.SmtpReceiver().start(), harness.free_port()
        nginx = start_nginx(cluster, port)
        set_up(node, smtp, f"http://127.0.0.1:{port}/")
        for name in "shop", "control", "shop-slow":
            cluster.all_see(name, "up")
        assert not service()["degraded"]

        (cluster.base / "slow").touch()
        began = time.monotonic()
        seconds_until("DOWN shop-slow")
        assert smtp.mails[-1].text.count("too slow") == 1
        slow = service()
        assert slow["degraded"] and slow["down"] == 0 and slow["unstable"] >= 470, slow

        nginx.kill()
        began = time.monotonic()
        interval = 30  # the two checks probe at different moments
        assert seconds_until("DOWN shop") <= seconds_until("DOWN control") + interval
        assert service()["state"] == "down"

        (cluster.base / "slow").unlink()
        start_nginx(cluster, port)
        began = time.monotonic()
        for name in "shop", "shop-slow":
            wait_for(f"the end of {name}", lambda: any(
                "RECOVERED" in mail.subject and name in (mail.subject + " " + mail.text).replace(",", " ").split()
                for mail in smtp.mails), 700, every=1)
        well = service()
        print(f"# {smtp.subjects()}; degraded for {well['unstable']} s, down for {well['down']} s")
        assert (well["state"], well["degraded"], well["incidents"]) == ("up", False, 1), well
        assert not any("sms@example.com" in mail.recipients for mail in smtp.mails)


if __name__ == "__main__":
    harness.main(globals())
