# SPDX-License-Identifier: LGPL-2.1-or-later
"""The line that quctl prints for a job, run by the real cron before real nodes."""

import json
import os
import pathlib
import re
import subprocess

import harness
import tls_servers
from harness import Cluster, Node, wait_for
from needs import need
from test_beat_tls import serving
from test_http import HTTP
from test_proxy_example import HOST, start_nginx

PORT = 9902
# cron sees only this crontab, and resolves the name of the proxy.
START_CRON = """
    for folder in /run /etc/cron.d /var/spool/cron; do mount -t tmpfs -o mode=755 none $folder; done
    mount --bind /dev/null /etc/crontab
    mount --bind "$1/hosts" /etc/hosts
    crontab "$1/crontab"
    exec cron -f"""


def printed_line(node: Node, name: str) -> str:
    printed = node.quctl("check", "add", "beat", name, "--every", "1d", "--new-token").stdout
    line, = re.findall(r"(?m)^  (.* curl .*)$", printed)
    return str(line)


def run_by_cron(cluster: Cluster, commands: list[str], ca: pathlib.Path) -> None:
    """With @reboot, the test need not wait for a full minute."""
    (cluster.base / "hosts").write_text(f"127.0.0.1 localhost {HOST}\n")
    (cluster.base / "crontab").write_text(
        f"MAILTO=''\nCURL_CA_BUNDLE={ca}\n" + "".join(f"@reboot {command}\n" for command in commands))
    cron = subprocess.Popen(["unshare", "--mount", "--pid", "--fork", "--kill-child", "sh", "-ec", START_CRON, "sh",
                             cluster.base], preexec_fn=harness.die_with_parent)
    cluster.cleanup.callback(cron.wait)
    cluster.cleanup.callback(cron.kill)


def shown(node: Node, name: str) -> tuple[str, str]:
    check, = json.loads(node.quctl("--json=short", "check", "list", name).stdout)
    return check["state"], check["detail"]


def test_with_a_dead_node_and_behind_a_proxy() -> str | None:
    if os.getuid() != 0 or subprocess.run(["unshare", "--mount", "--pid", "--fork", "true"]).returncode != 0:
        return "needs root"
    need("cron", "curl")
    with Cluster(3, addresses=["127.0.0.1", "127.0.0.2", "127.0.0.3"]) as cluster, tls_servers.Servers() as servers:
        first, second, third = cluster.up().nodes
        jobs = {"good": "true", "bad": "(exit 3)"}
        direct = {name: printed_line(first, name) for name in jobs}
        assert direct["good"].count("'https://127.0.0.") == 3 and "http:" not in direct["good"], direct

        start_nginx(servers, f"http://{third.address}:{PORT}")
        first.quctl("cluster", "edit", "--beat-url", f"https://{HOST}:{servers.port('nginx')}/beat/")
        proxied = {name: printed_line(first, f"proxied-{name}") for name in jobs}
        assert " -k " not in proxied["good"] and "pinnedpubkey" not in proxied["good"], proxied

        first.kill()
        with serving(second, second.address, PORT), serving(third, third.address, PORT):
            commands = [f"{job}; {lines[name]}" for name, job in jobs.items() for lines in (direct, proxied)]
            run_by_cron(cluster, commands, servers.ca)
            for prefix in "", "proxied-":
                wait_for("the success", lambda: shown(second, prefix + "good")[0] == "up", 60)
                wait_for("the failure",
                         lambda: shown(second, prefix + "bad") == ("down", "the job failed: exit status 3"), 60)
    return None


if __name__ == "__main__":
    harness.main(globals(), skip=None if HTTP.exists() else "needs the package libsoup-3.0-dev")
