# SPDX-License-Identifier: LGPL-2.1-or-later
"""Under the shipped unit, with systemd-resolved and Avahi, names mean what they mean to getent."""

import json
import os

import bed
from bed import harness, wait_for

RESOLVERS = "/var/cache/quptime-resolvers"
WHY = bed.available() or (None if os.path.isdir(RESOLVERS) else "needs systemd-resolved and Avahi: tools/setup --all")
SET_UP = f"""set -e
tar -C {RESOLVERS} -c . | tar -C / -x --keep-directory-symlink
systemd-sysusers
id avahi || useradd --system --user-group avahi
ip route replace default via {bed.WORLD}
sed -i 's/^hosts:.*/hosts: files mdns4_minimal [NOTFOUND=return] myhostname dns/' /etc/nsswitch.conf
echo 127.0.1.1 shop.example.com >>/etc/hosts
echo 192.0.2.254 printer.local >/etc/avahi/hosts
echo 192.0.2.254 nas.lan.example shop.example.com a.root-servers.net >/run/zone
printf '[Resolve]\\nDNS=127.0.0.2\\nDomains=lan.example\\nLLMNR=no\\nMulticastDNS=no\\n' >/etc/systemd/resolved.conf
ln -sf /run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
systemctl daemon-reload
systemctl reload dbus || true
systemd-run --unit=zone dnsmasq --no-daemon --conf-file=/dev/null --no-resolv --no-hosts --addn-hosts=/run/zone \\
    --local=/#/ --bind-interfaces --listen-address=127.0.0.2
systemctl start systemd-resolved avahi-daemon quptime
"""


def expect(node: bed.Node, check: str, result: str, text: str) -> None:
    def has_voted() -> bool:
        vote = json.loads(node.quctl("--json=short", "why", check).stdout)["votes"][0]
        if vote["result"] != result or text not in json.dumps(vote):
            raise harness.Failure(vote)
        return True
    wait_for(f"{check} is {result} with {text}", has_voted, every=1)


def assert_abstains_without_converter(node: bed.Node, target: harness.HttpTarget) -> None:
    node.sh("rm /usr/lib/*/gconv/CP1250.so; systemctl restart quptime")
    assert "no converter for WINDOWS-1250" in node.quctl("doctor", check=False).stdout
    node.quctl("check", "add", "http", "page", target.url, "--body-match", "ž", *bed.FAST)
    for body, result in ((b"<meta charset=latin2>\xbe", "ok"), (b"<meta charset=windows-1250>z", "failed"),
                         (b"<meta charset=windows-1250>\x9e", "abstained"), (b"<meta charset=none>\xbe", "failed")):
        target.body = body
        expect(node, "page", result, "")


def test_getent_and_quptime_agree():
    with bed.Bed(1) as one:
        node = one.nodes[0]
        node.sh(SET_UP)
        node.init()
        names = {"mdns": "printer.local", "short": "nas", "gateway": "_gateway"}
        for check, name in {**names, "absent": "absent.local"}.items():
            node.quctl("check", "add", "icmp", check, name, "--interval", "2s")
        node.quctl("check", "add", "dns", "record", "shop.example.com", "--answer", bed.WORLD, "--interval", "2s")
        for check, name in names.items():
            expect(node, check, "ok", bed.WORLD)
            assert node.sh(f"getent ahosts {name}").split()[0] == bed.WORLD
        expect(node, "record", "ok", "127.0.0.2")
        expect(node, "absent", "failed", "resolve: ")

        node.sh("sed -i s/nas.lan.example// /run/zone; systemctl kill -s HUP zone; "
                "systemctl stop avahi-daemon.socket avahi-daemon; rm -f /run/avahi-daemon/socket")
        for check, text in ("short", "no such host"), ("mdns", "this node has no mDNS"):
            expect(node, check, "failed", text)
            assert node.run("getent", "ahosts", names[check], check=False).returncode == 2

        # A module that is not installed changes nothing. One that does not load might have known the name.
        node.sh("sed -i 's/^hosts:.*/& [UNAVAIL=continue]other/' /etc/nsswitch.conf")
        assert "NSS module" not in node.quctl("doctor", check=False).stdout
        node.sh("touch /usr/lib/libnss_other.so.2")
        expect(node, "short", "abstained", "NSS module")
        expect(node, "gateway", "ok", bed.WORLD)
        assert "NSS module other" in node.quctl("doctor", check=False).stdout

        target = harness.HttpTarget(bed.WORLD, 8080, one.world).start()
        assert_abstains_without_converter(node, target)


if __name__ == "__main__":
    harness.main(globals(), WHY)
