# SPDX-License-Identifier: LGPL-2.1-or-later
"""Many jobs of docs/api.md behind its nginx. One of three nodes has a slow disk, so its copy often lags."""

import concurrent.futures
import contextlib
import http.client
import json
import subprocess
from collections import Counter
from collections.abc import Iterator
from typing import Any

import harness
import netns
from api_client import Site, Token, plain_site
from api_conditions import GUIDE, files_of, website
from harness import in_namespace, wait_for

N_JOBS, N_PIPELINES = 100, 20
PROXY_PORT = 8080


def slow_down_disk(site: Site) -> None:
    node = next(node for node in site.nodes if node is not site.master())
    control = site.folder / "disk"
    control.write_text("slow-sync 100")
    node.daemon.stop()
    node.start(LD_PRELOAD=str(harness.BUILD / "tests/integration/libdisk-shim.so"), DISK_SHIM_CONTROL=str(control),
               DISK_SHIM_BELOW=str(node.daemon.dir))
    site.wait_until_all_answer()


@contextlib.contextmanager
def nginx_of_the_guide(site: Site) -> Iterator[None]:
    """Its clients use plain HTTP here."""
    lines = files_of(GUIDE, "One address for all nodes")[0].splitlines()
    text = "\n".join(line for line in lines if not line.strip().startswith("ssl_"))
    text = text.replace("443 ssl", f"127.0.0.1:{PROXY_PORT}").replace("/etc/nginx/quptime.pem", str(site.pem))
    for name, node in zip(("alpha", "bravo", "charlie"), site.nodes):
        text = text.replace(f"{name}.example.com", node.host)
    paths = "".join(f"{kind}_temp_path {site.folder};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    config = site.folder / "nginx.conf"
    config.write_text(f"daemon off; master_process off; pid {site.folder}/nginx.pid; events {{}}\n"
                      f"http {{ access_log off; {paths}\n{text}\n}}\n")
    with in_namespace(site.world):
        process = subprocess.Popen(["/usr/sbin/nginx", "-e", "stderr", "-c", config])
    try:
        yield
    finally:
        process.kill()
        process.wait()


def call(token: Token, verb: str, path: str, body: Any = None) -> str:
    """The code of the error, or "ok"."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", PROXY_PORT, 70)) as connection:
        with in_namespace(token.site.world):
            connection.connect()
        connection.request(verb, f"/api/v1/{path}", body and json.dumps(body), token.headers)
        response = connection.getresponse()
        return "ok" if response.status < 300 else json.loads(response.read())["code"]


def run_jobs(token: Token, tag: str, status: int) -> list[str]:
    """The answers of the waits. The pipeline's healthy check would let a wait pass that lacks the new one."""
    healthy, preview, answers = token.site.target(), token.site.target(), []
    preview.status = status
    assert call(token, "PUT", f"checks/{tag}", website(healthy, tag)) == "ok"
    for n in range(N_JOBS // N_PIPELINES):
        name = f"{tag}-{n}"
        assert call(token, "PUT", f"maintenance/{name}", {"tags": [tag], "duration": "15m"}) == "ok"
        assert call(token, "PUT", f"checks/{name}", website(preview, tag)) == "ok"
        answers.append(call(token, "POST", "wait", {"tags": [tag]} if n % 2 else {"checks": [name]}))
        assert call(token, "DELETE", f"maintenance/{name}") == call(token, "DELETE", f"checks/{name}") == "ok"
    return answers


def test_healthy_jobs_pass_and_broken_ones_fail() -> None:
    harness.need("/usr/sbin/nginx")
    with plain_site() as site, nginx_of_the_guide(site), concurrent.futures.ThreadPoolExecutor(N_PIPELINES) as pool:
        slow_down_disk(site)
        tokens = {f"team{n}": site.pipeline(f"team{n}") for n in range(N_PIPELINES)}
        wait_for("nginx", lambda: call(tokens["team0"], "GET", "checks") == "ok")
        for status, expected in (200, "ok"), (500, "not-up"):
            pipelines = [pool.submit(run_jobs, token, tag, status) for tag, token in tokens.items()]
            answers = Counter(answer for pipeline in pipelines for answer in pipeline.result())
            assert answers == {expected: N_JOBS}, answers


if __name__ == "__main__":
    harness.main(globals(), skip=netns.available())
