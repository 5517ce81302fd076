# SPDX-License-Identifier: LGPL-2.1-or-later
"""docs/web.md: the address of a page outlives a node. The fourth host is the CA, the resolver and the visitor."""

import re

from hosts import Hosts, bed, booted, harness, main, wait_for
from page import ROOT, Page

SITE = "status.example.org"
NEW_CERTIFICATE = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
RESOLVER = """echo nameserver 127.0.0.1 >/etc/resolv.conf; touch /run/zone
systemd-run --unit=zone --service-type=forking dnsmasq --conf-file=/dev/null --no-resolv --no-hosts \\
    --addn-hosts=/run/zone --local=/#/ --bind-interfaces --listen-address=127.0.0.1"""


def issue_certificates(nodes: list[bed.Node], visitor: bed.Node) -> None:
    """In place of certbot, each node gets a certificate of its own."""
    visitor.sh(f"cd /run; {NEW_CERTIFICATE} -subj /CN=CA -keyout ca.key -out ca.pem &&"
               "cat ca.pem >>/etc/ssl/certs/ca-certificates.crt")
    for node in nodes:
        visitor.sh(f"cd /run; {NEW_CERTIFICATE} -CA ca.pem -CAkey ca.key -subj /CN={SITE} "
                   f"-addext subjectAltName=DNS:{SITE} -keyout privkey.pem -out fullchain.pem")
        for name in "privkey.pem", "fullchain.pem":
            node.sh(f"install -D /dev/stdin /etc/letsencrypt/live/{SITE}/{name}", input=visitor.sh(f"cat /run/{name}"))


def set_records(visitor: bed.Node, addresses: list[str]) -> None:
    visitor.sh("cat >/run/zone; systemctl kill -s HUP zone", input="".join(f"{one} {SITE}\n" for one in addresses))
    wait_for("the records", lambda: set(visitor.sh(f"getent hosts {SITE}").split()) == {SITE, *addresses})


def visit(hosts: Hosts, visitor: bed.Node) -> str:
    """Reads the page and the private view. Returns the address that curl has tried first for the page."""
    curl = "curl", "-fsSv", "--connect-timeout", 8 * bed.PATIENCE
    view = visitor.run(*curl, "--user", "ann:" + hosts.smtp.passwords["monitor"], f"https://{SITE}/private/")
    page = visitor.run(*curl, f"https://{SITE}/")
    assert ">website<" in view.stdout and "website is operational" in page.stdout, (view, page)
    return str(re.findall(r"Trying ([\d.]+):443", page.stderr)[0])


def wait_for_pages(nodes: list[bed.Node]) -> None:
    for node in nodes:
        wait_for("a current page", lambda: "website is operational" in node.sh(
            "quctl status --check=quorum && curl -fsS http://127.0.0.1:9902/public/"), 90, every=1)


def follow_the_guide(hosts: Hosts, nodes: list[bed.Node], visitor: bed.Node) -> None:
    readme, guide = Page("README.md"), Page("docs/web.md")
    hosts.start_cluster()
    hosts.run(readme.take("Add a check and an alert") + readme.take("Publish a status page"))
    issue_certificates(nodes, visitor)
    for node in nodes:  # as the packages leave it
        node.sh("install -D /dev/stdin /usr/share/doc/quptime-http/examples/nginx.conf; systemctl enable --now nginx",
                input=(ROOT / "docs/examples/nginx.conf").read_text())
    nginx = guide.take("With nginx")
    hosts.run(guide.take("Prepare the node") + nginx + guide.take("Serve from several nodes", 1))
    for name in "bravo", "charlie":
        hosts.run(nginx, on=name)
    wait_for_pages(nodes)
    assert hosts.run(guide.take("Serve from several nodes"), on="delta") == "alpha 200\nbravo 200\ncharlie 200\n"
    visitor.sh(RESOLVER)
    set_records(visitor, re.findall(r"IN A (\S+)", (ROOT / guide.path).read_text()))


def test_the_address_outlives_a_node() -> None:
    harness.need("dnsmasq")
    with booted(4) as hosts:
        *nodes, visitor = hosts.bed.nodes
        dead, *survivors = nodes
        follow_the_guide(hosts, nodes, visitor)
        visit(hosts, visitor)

        dead.power_off()
        # As behind a router, the visitor gets no error for the dead host.
        visitor.sh(f"ip neighbour replace {dead.address} lladdr 02:00:00:00:00:01 dev eth0 nud permanent")
        living = {node.status()["node_id"] for node in survivors}
        wait_for("a live master", lambda: {node.status()["master"] for node in survivors} <= living, 60, every=1)
        wait_for_pages(survivors)
        wait_for("a visit that begins at the dead node", lambda: visit(hosts, visitor) == dead.address, 60)

        set_records(visitor, [node.address for node in survivors])
        visit(hosts, visitor)


if __name__ == "__main__":
    main(globals())
