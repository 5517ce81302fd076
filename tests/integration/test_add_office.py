# SPDX-License-Identifier: LGPL-2.1-or-later
"""The input and the output of docs/examples/add-office. pages/test_sites.py runs its scripts on booted hosts."""

import contextlib
import json
import pathlib
import shlex
import subprocess
import sys
import tempfile

import harness

SCRIPT = pathlib.Path(__file__).resolve().parents[2] / "docs/examples/add-office"
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIPUOaxQjvSHIcFcI0EXC7Xl2UYkA6qrtoS2pEjLq7HAE"
PRINTER = "printer=192.168.1.20:9100"


class Provider(contextlib.ExitStack):
    def __init__(self) -> None:
        super().__init__()
        self.node = self.enter_context(harness.Cluster(1)).up().nodes[0]
        self.dir = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.nodes = f"# a comment\nalpha.example.com {KEY}\n[192.0.2.2]:2222 {KEY} root@bravo\n"

    def run(self, *command: object) -> subprocess.CompletedProcess[str]:
        return subprocess.run(list(map(str, command)), cwd=self.dir, env=self.node.env(), capture_output=True,
                              text=True)

    def add_office(self, *words: object, key: str = f"{KEY} it's $(me)") -> subprocess.CompletedProcess[str]:
        (self.dir / "nodes").write_text(self.nodes)
        return self.run(sys.executable, SCRIPT, "--nodes", "nodes", "--key", key,
                        "--quctl", shlex.quote(str(harness.QUCTL)), *words)

    def refusal(self, *words: object, **more: str) -> str:
        done = self.add_office(*words, **more)
        assert done.returncode == 1 and done.stderr.startswith("Error: "), (words, done)
        return done.stderr

    def add_checks(self, *words: object) -> None:
        assert (done := self.add_office(*words)).returncode == 0, done
        assert (done := self.run("sh", f"{words[0]}/checks.sh")).returncode == 0, done


def test_targets_become_checks_and_permissions() -> None:
    with Provider() as provider:
        url, port = "https://nas.lan/a?b='$(c)'&d=`e`", 1081
        targets = PRINTER, f"nas={url}", "mail=tls://[fd00:0::9]:993", "http://nas.lan/", "192.168.1.20:9100"
        provider.add_checks("acme", port, "printer=192.168.1.21:9100")
        provider.add_checks("acme", port, *targets)
        proxy = f"socks5://127.0.0.1:{port}"
        rows = json.loads(provider.node.quctl("--json=short", "check", "list").stdout)
        assert {row["name"]: (row["type"], row["target"], row["proxy"] or "", row["via"] or "", row["tags"])
                for row in rows} == {
            "acme-line": ("tcp", f"127.0.0.1:{port}", "", "", ["acme"]),
            "acme-printer": ("tcp", "192.168.1.20:9100", proxy, "acme-line", ["acme"]),
            "acme-nas": ("http", url, proxy, "acme-line", ["acme"]),
            "acme-mail": ("tls", "[fd00::9]:993", proxy, "acme-line", ["acme"]),
        }, rows

        office = (provider.dir / "acme/office.sh").read_text()
        assert "\nPermitRemoteOpen 192.168.1.20:9100 nas.lan:443 [fd00::9]:993 nas.lan:80\n" in office, office
        assert "\nHost alpha.example.com\n    Port 22\nHost 192.0.2.2\n    Port 2222\n" in office, office
        for script in (provider.dir / "acme").iterdir():
            assert "$(me)" not in script.read_text() and provider.run("sh", "-n", script).returncode == 0, script


def test_a_port_belongs_to_one_office_while_a_check_uses_it() -> None:
    with Provider() as provider:
        provider.add_checks("acme", 1081, PRINTER)
        assert "acme-line, acme-printer." in provider.refusal("bolt", 1081, PRINTER)
        assert "already has the target 127.0.0.1:1081" in provider.refusal("acme", 1082, PRINTER)
        provider.node.quctl("check", "remove", "acme-line")
        provider.node.quctl("check", "disable", "acme-printer")
        assert ": acme-printer." in provider.refusal("bolt", 1081, PRINTER)
        assert not (provider.dir / "bolt").exists()
        provider.node.quctl("check", "remove", "acme-printer")
        provider.add_checks("bolt", 1081, PRINTER)

        provider.node.stop()
        done = provider.add_office("cork", 1083, PRINTER)
        assert done.returncode == 1 and "cannot list the checks" in done.stderr, done


def test_a_second_run_names_what_it_cannot_change() -> None:
    with Provider() as provider:
        provider.add_checks("acme", 1081, PRINTER, "mail=192.168.1.9:993", "nas=http://nas.lan/a?b")
        provider.node.quctl("check", "add", "beat", "acme-server", "--for-server", "--via", "acme-line")
        provider.node.quctl("check", "add", "tcp", "acme-web", "127.0.0.1:1")
        assert "type tcp, which cannot become tls" in provider.refusal("acme", 1081, "mail=tls://192.168.1.9:993")
        assert "type beat, which cannot become tcp" in provider.refusal("acme", 1081, "server=192.168.1.2:22")
        assert "is not behind acme-line" in provider.refusal("acme", 1081, "web=192.168.1.2:80")

        done = provider.add_office("acme", 1081, PRINTER, "nas.lan:80")
        assert done.returncode == 0 and done.stderr.count("Warning") == 1 and "acme-mail" in done.stderr, done


def test_bad_input_writes_nothing() -> None:
    with Provider() as provider:
        for name in "Acme", "a b", "../acme", "a" * 26, "acme\n":
            assert "The name needs" in provider.refusal(name, 1081, PRINTER)
        for port in 22, 32768:
            assert "The port must be" in provider.refusal("acme", port, PRINTER)
        for target in ("a=192.168.1.20", "a=*:80", "any", "a=nas:0", "a=nas:65536", "a=nas:80/b", "a=ftp://nas:21",
                       "a=http://ann:tulip@nas/", "a=[:::]:80", "a=nas:80\nEND", "a b=nas:80",
                       "a=192.168.1.300:80", "a=192.168.1:80", "a=192.168.001.020:80", "a" * 200 + "=nas:80"):
            assert "is no target" in provider.refusal("acme", 1081, target)
        for target in PRINTER, "line=nas:80":
            assert "a name of its own" in provider.refusal("acme", 1081, PRINTER, target)
        for address in "0.0.0.0", "8.8.8.8":
            assert "a private one" in provider.refusal("acme", 1081, PRINTER, "--address", address)
        for key in "", "OFFICE_KEY", f"{KEY}\n{KEY}", f'command="x" {KEY}', KEY[:20], KEY[:-4], KEY[:-1]:
            assert "The key is not" in provider.refusal("acme", 1081, PRINTER, key=key)
        for quctl in "'", "true":
            assert "cannot list the checks" in provider.refusal("acme", 1081, PRINTER, "--quctl", quctl)
        for nodes, text in {"# none": "has no nodes", "alpha": "nodes:1: ", f"* {KEY}": "nodes:1: ",
                            f"a {KEY}\n[a]:2 {KEY}": "two ports"}.items():
            provider.nodes = nodes
            assert text in provider.refusal("acme", 1081, PRINTER)
        assert [path.name for path in provider.dir.iterdir()] == ["nodes"]


if __name__ == "__main__":
    harness.main(globals())
