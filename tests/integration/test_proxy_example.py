# SPDX-License-Identifier: LGPL-2.1-or-later
"""The manual's lines for nginx and Apache before a real quptime-http. tests/pages/test_web.py follows the rest."""

import json
import pathlib
import re
import subprocess

import harness
import tls_servers
from harness import Cluster, wait_for
from test_http import HTTP, get, served

DOCS = pathlib.Path(__file__).resolve().parents[2] / "docs"
HOST = "status.example.org"


def run_nginx(servers, name, sites):
    paths = "".join(f"{kind}_temp_path {servers.dir};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    servers.run(name, "/usr/sbin/nginx", "-e", "stderr", "-c", servers.write(f"{name}.conf", f"""
        daemon off; master_process off; pid {servers.dir}/{name}.pid; error_log stderr; events {{}}
        http {{ access_log {servers.dir}/access.log; {paths} {sites} }}"""))


def start_nginx(servers, upstream):
    """Only addresses and files differ from the example."""
    example = (DOCS / "examples" / "nginx.conf").read_text()
    servers.issue("site", HOST)
    for old, new in (("    listen [::]:80;\n", ""), ("listen 80", f"listen unix:{servers.dir}/plain"),
                     ("    listen [::]:443 ssl;\n", ""), ("listen 443", f"listen 127.0.0.1:{servers.port('nginx')}"),
                     (f"/etc/letsencrypt/live/{HOST}/fullchain.pem", "site.crt"),
                     (f"/etc/letsencrypt/live/{HOST}/privkey.pem", "site.key"), ("http://127.0.0.1:9902", upstream),
                     ("/etc/nginx/", f"{servers.dir}/")):
        assert old in example, old
        example = example.replace(old, new)
    run_nginx(servers, "nginx", example)


def test_nginx():
    if not HTTP.exists():
        return "needs the package libsoup-3.0-dev"
    with Cluster(1) as cluster, tls_servers.Servers() as servers:
        node = cluster.up().nodes[0]
        token = node.quctl("--quiet", "check", "add", "beat", "job", "--every", "1d", "--new-token").stdout.strip()
        node.quctl("page", "add", "public", "--title", "Our jobs", "--checks", "job", "--url", f"https://{HOST}/")
        node.quctl("page", "add", "second", "--title", "More jobs", "--checks", "job")

        def curl(path, *options, body=None):
            """The response with its headers."""
            address = f"{HOST}:{servers.port('nginx')}"
            return subprocess.run(
                ["curl", "-sS", "--include", "--compressed", "--noproxy", "*", "--cacert", servers.ca, "--resolve",
                 f"{address}:127.0.0.1", *options, f"https://{address}{path}"],
                input=body, capture_output=True, text=True, check=True).stdout

        def is_not_modified():
            etag = re.search(r"^ETag: (.*)", curl("/"), re.M)[1]
            answer = curl("/", "--header", f"If-None-Match: {etag}")
            assert "Content-Length: 0" not in answer, answer
            return answer.startswith("HTTP/1.1 304 ")

        with served(node, public=True) as root:
            start_nginx(servers, root)
            page = curl("/")
            assert page.startswith("HTTP/1.1 200 ") and "Our jobs" in page and "Content-Encoding: gzip" in page, page
            for path, kind in ("/feed.atom", "application/atom+xml"), ("/badge/job.svg", "image/svg+xml"):
                assert f"Content-Type: {kind}" in curl(path), path
            assert "More jobs" in curl("/second/")
            wait_for("an unchanged page", is_not_modified)
            assert curl(f"/beat/job/{token}/0", "--data-binary", "@-", body="x" * (2 << 20)).endswith("\nOK")
            assert curl("/beat/a%2Fb/../../public/", "--path-as-is").startswith("HTTP/1.1 400 ")

            # The last copy outlives the daemon, but not a withdrawal.
            note = json.loads(node.quctl("note", "add", "A mistake.", "job", "--json").stdout)["id"]
            wait_for("the note", lambda: "A mistake." in curl("/"))
            node.quctl("note", "withdraw", note)
            node.stop()
            assert "A mistake." not in curl("/")
        assert curl(f"/beat/job/{token}").startswith("HTTP/1.1 502 ")
        assert token not in (servers.dir / "access.log").read_text() + (servers.dir / "nginx.log").read_text()
    return None


def proxy_by_nginx(servers, name, lines):
    run_nginx(servers, name, f"server {{ listen 127.0.0.1:{servers.port(name)}; location / {{ {' '.join(lines)} }} }}")


def proxy_by_apache(servers, name, lines):
    modules = [f"LoadModule {module}_module /usr/lib/apache2/modules/mod_{module}.so"
               for module in ("mpm_event", "authz_core", "proxy", "proxy_http")]
    settings = ["ServerName localhost", f"PidFile {name}.pid", "DefaultRuntimeDir .", f"ErrorLog {name}-error.log",
                f"Listen 127.0.0.1:{servers.port(name)}"]
    servers.run(name, "/usr/sbin/apache2", "-X", "-d", servers.dir, "-f",
                servers.write(f"{name}.conf", "\n".join(modules + settings + lines) + "\n"))


def test_root_behind_each_proxy():
    """With the two lines of docs/web.md, the page is at the root. With only the first, visitors get a plain 404."""
    if not HTTP.exists():
        return "needs the package libsoup-3.0-dev"
    manual = (DOCS / "web.md").read_text()
    with Cluster(1) as cluster, tls_servers.Servers() as servers, served(cluster.up().nodes[0], public=True) as root:
        cluster.nodes[0].quctl("page", "add", "public", "--title", "Our shop", "--url", f"https://{HOST}/")

        def visit(name, path, headers):
            return get(f"http://127.0.0.1:{servers.port(name)}{path}", headers=headers)

        for name, start in ("nginx", proxy_by_nginx), ("Apache", proxy_by_apache):
            row = re.search(rf"^\| {name} \| `(.*)` \| `(.*)` \|$", manual, re.M)
            forward, keep_host = row[1].replace("http://127.0.0.1:9902", root), row[2]
            start(servers, name, [forward, keep_host])
            wait_for("the page", lambda: "Our shop" in visit(name, "/", {"Host": HOST})[1])
            assert {visit(name, path, {"Host": HOST})[0] for path in ("/feed.atom", "/api/v2/status.json")} == {200}
            assert visit(name, "/", {"Host": "example.org", "X-Forwarded-Host": HOST})[0] == 404

            start(servers, f"plain-{name}", [forward])
            status, text = visit(f"plain-{name}", "/", {"Host": HOST})
            assert status == 404 and "full address" in text and keep_host not in text, (status, text)
    return None


if __name__ == "__main__":
    harness.main(globals())
