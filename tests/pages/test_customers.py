# SPDX-License-Identifier: LGPL-2.1-or-later
"""docs/customers.md, and the page with a password of docs/web.md behind a real nginx.

No host is booted, so the folders and the addresses of the servers differ from the pages.
"""

import json
import re
import subprocess

from hosts import harness, wait_for
from page import Block, Page

import tls_servers
from test_http import HTTP, get, served
from test_proxy_example import HOST, start_nginx

PASSWORD = "open sesame"
# The user types the password. The test starts nginx later, and not as the user www-data.
PRELUDE = f"""set -e -o pipefail
htpasswd() {{ command htpasswd -i "$@" <<<"{PASSWORD}"; }}
chown() {{ command chown {tls_servers.USER.pw_uid} "$2"; }}
systemctl() {{ test "$*" = "reload-or-restart nginx"; }}
"""
HAS_CHANGES = 5


def run(node: harness.Node, blocks: list[Block], places: dict[str, str], status: int = 0) -> str:
    """All blocks in one shell."""
    script = "".join(block.text for block in blocks)
    for written, here in places.items():
        script = script.replace(written, here)
    assert not re.search(r"(?<![\w-])/(etc|root)/", script), f"it would change this machine: {script}"
    done = subprocess.run(["bash", "-c", PRELUDE + script], capture_output=True, text=True, check=False, umask=0o022,
                          env={**node.env(), "PATH": f"{harness.QUCTL.parent}:/usr/bin:/bin"})
    assert done.returncode == status, (script, done.stdout, done.stderr)
    return done.stdout + done.stderr


def visit(servers: tls_servers.Servers, path: str, login: str = "") -> str:
    """The response of nginx, with its headers."""
    address = f"{HOST}:{servers.port('nginx')}"
    return subprocess.run(["curl", "-sS", "--include", "--path-as-is", "--noproxy", "*", "--cacert", servers.ca,
                           "--resolve", f"{address}:127.0.0.1", *(["--user", login] if login else []),
                           f"https://{address}{path}"], capture_output=True, text=True, check=True).stdout


def assert_only_the_password_opens(node: harness.Node, servers: tls_servers.Servers, root: str) -> None:
    (name,) = [page["name"] for page in json.loads(node.quctl("page", "list", "--json").stdout)
               if page["name"].startswith("acme")]
    assert re.fullmatch("acme-[0-9a-f]{32}", name), name
    start_nginx(servers, root)
    wait_for("the page", lambda: "acme-shop" in visit(servers, "/acme/", f"acme:{PASSWORD}"), every=0.5)
    for path in "", "feed.atom", "api/v2/summary.json", "badge.svg":
        answer = visit(servers, f"/acme/{path}", f"acme:{PASSWORD}")
        assert answer.startswith("HTTP/1.1 200 ") and "X-Robots-Tag: noindex" in answer, answer
        assert visit(servers, f"/acme/{path}").startswith("HTTP/1.1 401 "), path
    assert visit(servers, "/acme/", "acme:wrong").startswith("HTTP/1.1 401 ")

    for path in "/", "/acme/", "/acme-status/", "/feed.atom":
        for answer in visit(servers, path), get(root + path, headers={"Host": HOST})[1]:
            assert "acme-shop" not in answer and name not in answer, (path, answer)


def lacking() -> str | None:
    return harness.lacking("nginx", "htpasswd") if HTTP.exists() else "needs the package libsoup-3.0-dev"


def test_a_page_with_a_password() -> None:
    with harness.Cluster(1) as cluster, tls_servers.Servers() as servers:
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "beat", "acme-shop", "--every", "1d", "--tags", "acme")
        node.quctl("page", "add", "public", "--url", f"https://{HOST}/")
        with served(node, public=True) as root:
            run(node, Page("docs/web.md").take("A page with a password"),
                {"/etc/nginx": str(servers.dir), "http://127.0.0.1:9902": root})
            assert_only_the_password_opens(node, servers, root)


def test_from_the_first_file_to_the_removal() -> None:
    shop, provider = harness.HttpTarget().start(), harness.Webhook().start()
    smtp = harness.SmtpReceiver(passwords={"monitor": "mail password"}).start()
    shop.delay = 0.02
    with Page("docs/customers.md") as page, harness.Cluster(1) as cluster, tls_servers.Servers() as servers, \
            served(cluster.up().nodes[0], public=True) as root:
        node, folder = cluster.nodes[0], cluster.base / "monitoring"
        places = {
            "/root/monitoring": str(folder), "/etc/nginx": str(servers.dir), "http://127.0.0.1:9902": root,
            '"https://shop.example.com"': f'"{shop.url}", interval: 1s',
            "smtp.example.com": f"127.0.0.1\n    smtp_port: {smtp.port}\n    smtp_starttls: false",
        }

        def apply() -> None:
            assert node.quctl("config", "apply", "--replace", folder, check=False).returncode == HAS_CHANGES

        def rows() -> list[dict]:
            return json.loads(node.quctl("report", "--tags", "acme", "--json").stdout)

        node.quctl("alert", "add", "webhook", "ops", "--default", "--url", provider.url)
        node.quctl("check", "add", "http", "website", shop.url)
        run(node, page.take("Add a customer", 1), places)
        (folder / "smtp-password").write_text("mail password\n")
        plan = run(node, page.take("Add a customer"), places, HAS_CHANGES)
        assert "page acme-status now publishes" in plan and plan.count("warning:") == 1, plan
        apply()
        wait_for("the page", lambda: "acme-shop" in get(f"{root}/acme-status/")[1])

        _, nginx = Page("docs/web.md").take("A page with a password")
        run(node, [*page.take("Give the page a password"), nginx], places)
        apply()
        assert_only_the_password_opens(node, servers, root)

        wait_for("observed time", lambda: rows()[0]["up"] > 0 and rows()[0]["response_ms"])
        run(node, page.take("Send the first report"), places)
        (mail,) = [mail for mail in smtp.mails if mail.subject.startswith("REPORT")]
        assert re.search(r"• acme-shop: 100.000% available, no incident.*, \d+ ms on average", mail.text), mail.text
        assert mail.recipients == ["it@example.org"] and "website" not in mail.text, mail.text

        node.quctl("token", "add", "acme-ci", "--allow", "test", "--tags", "acme")
        plan = run(node, page.take("Remove a customer"), places, HAS_CHANGES)
        assert "acme-shop" in plan and "API token acme-ci remains" in plan, plan
        apply()
        assert "acme-shop (removed)" in node.quctl("report", "--tags", "acme").stdout


if __name__ == "__main__":
    harness.main(globals(), skip=lacking())
