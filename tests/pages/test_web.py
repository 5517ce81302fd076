# SPDX-License-Identifier: LGPL-2.1-or-later
"""docs/web.md: from the README to a page with TLS, the private view with a password, and a beat."""

import json
import re

from hosts import booted, harness, main, wait_for
from page import ROOT, Page

SITE = "status.example.org"
EXAMPLES = "/usr/share/doc/quptime-http/examples"
PUBLIC = "quptime-http-public.socket"


def get_certificate(hosts):
    """In place of Let's Encrypt."""
    folder = f"/etc/letsencrypt/live/{SITE}"
    hosts.alpha.sh(f"mkdir -p {folder}; cd {folder}; openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 "
                   f"-nodes -subj /CN={SITE} -addext subjectAltName=DNS:{SITE} -out fullchain.pem -keyout privkey.pem")
    certificate = hosts.alpha.sh(f"cat {folder}/fullchain.pem")
    hosts.bravo.sh("cat >>/etc/ssl/certs/ca-certificates.crt", input=certificate + "\n")
    hosts.bravo.sh(f"echo {hosts.alpha.address} {SITE} >>/etc/hosts")
    hosts.alpha.sh(f"sed -i '/^{SITE}/a tls internal' {EXAMPLES}/quptime.caddy")


def unit_findings(node):
    findings = json.loads(node.quctl("--json=short", "doctor", check=False).stdout)
    return [finding["detail"] for finding in findings if finding["name"] in ("socket", "timer")]


def follow_the_pages(hosts, page):
    """Returns the printed command that sends a beat."""
    readme = Page("README.md")
    hosts.run(readme.take("Create a cluster", 1))  # one host is enough, and has no elections
    hosts.wait_until_healthy(["alpha"])
    hosts.run(readme.take("Add a check and an alert"), on="alpha")
    get_certificate(hosts)

    hosts.run(readme.take("Publish a status page") + page.take("Prepare the node"), on="alpha")
    hosts.alpha.systemctl("start", "caddy")  # as its package does
    hosts.run(page.take("With Caddy"), replace={"hash-password": 'hash-password <<<"$PASSWORD"'})
    authority = hosts.alpha.sh("cat /var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt")
    hosts.bravo.sh("cat >>/etc/ssl/certs/ca-certificates.crt", input=authority + "\n")
    assert_browsers_are_served(hosts)
    hosts.bravo.run("curl", "-sS", f"http://{SITE}:9902/")

    hosts.alpha.systemctl("disable", "--now", "caddy")
    hosts.alpha.systemctl("enable", "--now", "nginx")
    hosts.run(page.take("With nginx") + page.take("Send beats through the proxy"))
    enable, add = Page("docs/jobs.md").take("Monitor a cron job or a backup")
    add.prints = ""  # the page shows the URLs of three nodes without a proxy
    hosts.run([enable, add], on="alpha")
    printed = hosts.alpha.quctl("check", "edit", "db-backup", "--new-token").stdout
    return re.search(rf"\(s=.* 'https://{SITE}/beat/.*", printed)[0]


def assert_browsers_are_served(hosts):
    def curl(*arguments):
        return hosts.bravo.run("curl", "-sS", "--http1.1", "--include", "--max-time", 30, *arguments).stdout

    login = ("--user", "ann:" + hosts.smtp.passwords["monitor"])
    hosts.wait_until_healthy(["alpha"])
    wait_for("the page", lambda: "example.com status" in curl("--location", f"http://{SITE}/"), 60, every=0.5)
    wait_for("the view", lambda: ">website<" in curl(*login, f"https://{SITE}/private/"), 60, every=0.5)
    assert curl(f"https://{SITE}/private/").startswith("HTTP/1.1 401 ")


def assert_all_three_work(hosts, send):
    assert_browsers_are_served(hosts)
    for port in 9902, 9903:
        assert hosts.bravo.run("curl", "-sS", f"http://{SITE}:{port}/", check=False).returncode == 7  # refused

    def last_beat():
        return json.loads(hosts.alpha.quctl("--json=short", "check", "list", "db-backup").stdout)[0]["last_beat"]

    before = last_beat()
    hosts.bravo.sh(send)
    wait_for("the beat", lambda: last_beat() != before)
    assert unit_findings(hosts.alpha) == []


def assert_down_links_to_the_check(hosts):
    hosts.alpha.quctl("check", "edit", "website", "--interval", "3s")
    hosts.alpha.quctl("alert", "edit", "ops", "--after", "5s")
    hosts.web.status = 503
    mail = wait_for("DOWN", lambda: next((m for m in hosts.smtp.mails if "DOWN website" in m.subject), None), 90)
    link = re.search(rf"https://{SITE}/private/check/\S+", mail.text)[0]
    login = "ann:" + hosts.smtp.passwords["monitor"]
    wait_for("the reason", lambda: re.search("(?s)<h1>website is down.*status 503",
                                             hosts.bravo.run("curl", "-fsS", "--user", login, link).stdout), every=0.5)
    hosts.web.status = 200


def run_script(node, name, action):
    node.run("sh", "-s", action, input=(ROOT / "packaging" / "debian" / f"quptime-http.{name}").read_text())


def assert_doctor_and_package_mend_sockets(node):
    node.sh("rm -f /usr/sbin/policy-rc.d")
    node.drop_in(PUBLIC, "[Socket]\nListenStream=\nListenStream=127.0.0.2:9902\n")
    assert unit_findings(node) == [f"{PUBLIC} was changed, and does not listen on 127.0.0.2:9902 yet"]
    run_script(node, "postinst", "configure")
    assert unit_findings(node) == []
    node.run("curl", "-fsS", "http://127.0.0.2:9902/public/")
    node.quctl("cluster", "edit", "--beat-url=")
    printed = node.quctl("check", "add", "beat", "other", "--every", "1d", "--new-token").stdout
    assert " http://127.0.0.2:9902/beat/" in printed and "--beat-url" in printed and "enable" not in printed, printed

    run_script(node, "prerm", "remove")
    node.systemctl("enable", "quptime-page@public.timer")
    assert sorted(unit_findings(node)) == [f"{unit} is enabled, but does not run" for unit in (
        "quptime-http-private.socket", PUBLIC, "quptime-page@public.timer")]
    run_script(node, "postinst", "configure")
    assert unit_findings(node) == ["quptime-page@public.timer is enabled, but does not run"]


def test_web():
    if not (harness.BUILD / "src" / "http" / "quptime-http").exists():
        return "needs the package libsoup-3.0-dev"
    harness.need("caddy")
    with booted() as hosts, Page("docs/web.md") as page:
        # As the packages leave it. The build may have another prefix.
        hosts.alpha.systemctl("enable", "--now", "quptime")
        for name in "nginx.conf", "quptime.caddy":
            hosts.alpha.sh(f"install -D -m 644 /dev/stdin {EXAMPLES}/{name}",
                           input=(ROOT / "docs" / "examples" / name).read_text())
        page.take("Serve from several nodes")  # test_address.py runs it
        page.take("A page with a password")  # test_customers.py runs it
        beat = follow_the_pages(hosts, page)
        assert_all_three_work(hosts, beat)
        assert_down_links_to_the_check(hosts)
        hosts.alpha.reboot()
        assert_all_three_work(hosts, beat)
        assert_doctor_and_package_mend_sockets(hosts.alpha)
    return None


if __name__ == "__main__":
    main(globals())
