# SPDX-License-Identifier: LGPL-2.1-or-later
"""For a build whose libcurl uses OpenSSL: https checks accept the same groups as tls checks, which use GnuTLS."""

import json
import subprocess
import types

import harness
from harness import Cluster, wait_for
from tls_servers import Servers

from cryptography.hazmat.primitives.asymmetric import rsa


def test_diffie_hellman_groups():
    if subprocess.run(["openssl", "ciphers", "kDHE"], capture_output=True).returncode != 0:
        return "the OpenSSL of this host has no ciphers with Diffie-Hellman groups"
    groups = {"1024": ("group:dh_1024_160", "ok", ""), "4096": ("group:modp_4096", "ok", ""),
              "8192": ("group:modp_8192", "abstained", "larger than quptime accepts")}
    with Servers() as servers, Cluster(1) as cluster:
        servers.issue("rsa", like=types.SimpleNamespace(private=rsa.generate_private_key(65537, 2048)))
        node = cluster.up().nodes[0]
        for bits, (option, _, _) in groups.items():
            group = servers.write(bits, subprocess.check_output(
                ["openssl", "genpkey", "-quiet", "-genparam", "-algorithm", "DH", "-pkeyopt", option], text=True))
            servers.run(bits, "openssl", "s_server", "-www", "-tls1_2", "-accept", f"127.0.0.1:{servers.port(bits)}",
                        "-cert", "rsa.crt", "-key", "rsa.key", "-dhparam", group, "-cipher", "kDHE:@SECLEVEL=0")
            for kind, target in ("tls", "localhost:{}"), ("http", "https://localhost:{}/"):
                node.quctl("check", "add", kind, kind + bits, target.format(servers.port(bits)), "--insecure")
        names = [kind + bits for kind in ("tls", "http") for bits in groups] + ["tls13"]
        groups["13"] = groups["8192"]  # with TLS 1.3, the server asks for the group by name
        servers.run("13", "openssl", "s_server", "-www", "-tls1_3", "-accept", f"127.0.0.1:{servers.port('13')}",
                    "-cert", "rsa.crt", "-key", "rsa.key", "-groups", "ffdhe8192")
        node.quctl("check", "add", "tls", "tls13", f"localhost:{servers.port('13')}", "--insecure")
        for name in names:
            _, result, detail = groups[name.lstrip("tlshp")]
            vote, = wait_for(f"the vote on {name}", lambda: [
                vote for vote in json.loads(node.quctl("--json=short", "why", name).stdout)["votes"]
                if vote["result"] in ("ok", "failed", "abstained")], 60)
            assert vote["result"] == result and detail in vote["detail"], (name, vote)


if __name__ == "__main__":
    harness.main(globals())
