# SPDX-License-Identifier: LGPL-2.1-or-later
"""What quptime-beat learns from an answer, and what a pin does. A fake curl plays the network, so nothing is sent."""

import functools
import hashlib
import shutil
import subprocess

from test_script import PATH, TIMEOUT, TOKEN, Server, harness
from needs import lacking_mounts

PIN = "sha256//" + "A" * 43 + "="
CURL = r"""#!/bin/sh
[ "$2" != --version ] || exec echo "curl 8.14.1 libcurl/8.14.1 ${TLS:-OpenSSL/3.5.1}"
read -r _ _ url
printf '%s\n' "$url $*" >>"$HOME/calls"
[ -z "$EMPTIED" ] || : >"$EMPTIED"
case $url in
*://$LIVE/*) printf 'HTTP/1.1 200 OK\r\n%s\r\n\r\n\nIP address %s\nHTTP status 200\n' "$HEADER" "$IP" ;;
*) printf 'curl: (7) refused\n\nIP address \nHTTP status 000\n' ;;
esac
"""
GETENT = """#!/bin/sh
case $2 in
vpn) echo '10.8.0.3 STREAM vpn' ;;
both) echo '10.8.0.4 STREAM both' && echo '2001:db8::4 STREAM' ;;
esac
"""
WITHOUT_LIST = "Server: older"


def prepare(server, origin, pin=""):
    server.replace("curl", CURL)
    server.replace("getent", GETENT)
    server.fail_units()
    server.env["XDG_STATE_HOME"] = str(server.dir / "memory")
    shutil.rmtree(server.dir / "memory", ignore_errors=True)
    server.urls.write_text(f"{pin and '# pin ' + pin}\r\n{origin}{PATH}\r\n", "utf-16")


def answer(server, live, listed, ip="192.0.2.1"):
    server.env |= {"LIVE": live, "IP": ip, "HEADER": f"Beat-Nodes: {listed}" if listed else WITHOUT_LIST}
    assert server.run("true", "--no-output") == (0, b"", b"")


def tried(server):
    """The origins, in their order, while all nodes are dead."""
    calls = server.dir / "calls"
    calls.write_text("")
    server.env["LIVE"] = "none"
    server.look(status=1)
    lines = calls.read_text().splitlines()
    assert all(("--insecure" in line) == (f"--pinnedpubkey {PIN}" in line) for line in lines), lines
    return [line.partition(PATH)[0].lstrip('"') for line in lines]


def each_answer_replaces_the_list(server):
    prepare(server, "http://a:1")
    answer(server, "a:1", "b:1 a:1 [2001:db8::3]:1")
    assert tried(server) == ["http://a:1", "http://b:1", "http://[2001:db8::3]:1"]
    answer(server, "b:1", "d:1 b:1")
    answer(server, "d:1", listed=None)
    assert tried(server) == ["http://a:1", "http://b:1", "http://d:1"]
    memory, = (server.dir / "memory" / "quptime-beat").iterdir()
    assert TOKEN not in memory.read_text() and memory.stat().st_mode & 0o777 == 0o600
    server.look("--test", status=1)
    assert "Beats are not encrypted" in server.said and "learned node d:1: curl: (7)" in server.said
    server.urls.write_text(f"http://other:1{PATH}")
    assert tried(server) == ["http://other:1"]


def a_pin_never_falls_back(server):
    prepare(server, "http://a", PIN)
    answer(server, "a:80", "127.0.0.1:80 b:80 c:80")
    answer(server, "c:80", "127.0.0.1:80 b:80 c:80")
    assert tried(server) == ["https://c:80", "https://b:80", "https://a:80"]
    assert (server.dir / "calls").read_text().count(PIN) == 3
    prepare(server, "http://a", PIN[:-5])
    assert tried(server) == [] and "is damaged" in server.said


def the_file_is_rewritten_during_a_beat(server):
    prepare(server, "http://a:1", PIN)
    answer(server, "a:1", "a:1 b:1")
    server.env["EMPTIED"] = str(server.urls)
    assert tried(server) == ["https://a:1", "https://b:1"]


def a_node_in_the_lan_keeps_the_public_ones(server):
    prepare(server, "http://192.0.2.1:1", PIN)
    answer(server, "192.0.2.1:1", "192.0.2.1:1 vpn:1 192.0.2.3:1")
    answer(server, "vpn:1", "vpn:1 192.0.2.3:1 192.0.2.4:1", "10.8.0.3")
    assert tried(server) == [f"https://{host}:1" for host in ("vpn", "192.0.2.3", "192.0.2.4", "192.0.2.1")]

    prepare(server, "http://vpn:1", PIN)
    answer(server, "vpn:1", "vpn:1 192.0.2.3:1 192.0.2.4:1", "10.8.0.3")
    assert tried(server) == ["https://vpn:1"]
    server.env["LIVE"] = "vpn:1"
    server.look("--test")
    assert "not learned: 192.0.2.3:1 192.0.2.4:1." in server.said


def the_test_warns_of_a_single_private_node(server):
    for ip, listed, warns in (("10.8.0.2", "a:1", True), ("10.8.0.2", "a:1 vpn:1", False),
                              ("192.0.2.1", "a:1", False), ("127.0.1.1", "a:1", False)):
        prepare(server, "http://a:1", PIN)
        answer(server, "a:1", listed, ip)
        server.look("--test")
        assert ("will not learn nodes with public addresses" in server.said) == warns, (ip, listed, server.said)


def no_weaker_way_is_learned(server):
    for origin, ip, listed, learned in (
            ("https://a:1", "192.0.2.1", "a:1 b:1", ""),
            ("http://proxy:1", "192.0.2.1", "a:1 b:1", ""),
            ("http://a:1", "127.0.0.1", "a:1 192.0.2.2:1", ""),
            ("http://a:1", "100.64.0.1", "a:1 192.0.2.2:1 172.32.0.1:1 10.8.0.2:1 vpn:1 both:1 10.x:1 [fd00::1]:1",
             "10.8.0.2:1 vpn:1 [fd00::1]:1"),
            ("http://a:1", "192.0.2.1", 'a:1 b:1/x u@b:1 -o:1 b":1 $(id):1 *:1 b http://b:1 ' + "b" * 300 + ":1", ""),
            ("http://a:1", "192.0.2.1", " ".join(f"a:{n}" for n in range(1, 500)),
             " ".join(f"a:{n}" for n in range(2, 11)))):
        prepare(server, origin)
        answer(server, origin.partition("//")[2], listed, ip)
        assert tried(server) == [origin, *("http://" + address for address in learned.split())], listed


def lists_are_shared_by_pin(server):
    def tried_with(origin, pin):
        server.urls.write_text(f"{pin and '# pin ' + pin}\n{origin}{PATH}2\n")
        return " ".join(url.partition("//")[2] for url in tried(server))

    prepare(server, "http://192.0.2.1:1", PIN)
    answer(server, "192.0.2.1:1", "192.0.2.1:1 vpn:1 192.0.2.3:1")
    assert tried_with("http://192.0.2.9:1", PIN) == "192.0.2.1:1 vpn:1 192.0.2.3:1 192.0.2.9:1"
    assert tried_with("http://10.8.0.9:1", PIN) == "vpn:1 10.8.0.9:1"
    assert tried_with("https://proxy", PIN) == "proxy"
    assert tried_with("http://192.0.2.9:1", "") == "192.0.2.9:1"
    memory, = (server.dir / "memory" / "quptime-beat").iterdir()
    memory.write_text(memory.read_text().replace("AAA=", "BBB="))
    assert tried_with("http://192.0.2.9:1", PIN) == "192.0.2.9:1"


def test_a_list_of_1_4_0_counts():
    with Server("dash") as server:
        prepare(server, "http://a:1", PIN)
        digest = hashlib.md5(f"{PIN}http://a:1{PATH}\n".encode()).hexdigest()[:16]
        memory = server.dir / "memory" / "quptime-beat" / f"nodes-{digest}"
        memory.parent.mkdir(parents=True)
        memory.write_text("b:1\na:1\n")
        assert tried(server) == ["https://b:1", "https://a:1"]
        answer(server, "b:1", "a:1 b:1")
        assert PIN in memory.read_text()


def test_a_removed_node_does_not_fail_the_test():
    with Server("dash") as server:
        prepare(server, "http://a:1", PIN)
        answer(server, "a:1", "a:1 b:1")
        for listed, status in ("a:1 b:1", 1), ("b:1", 0):
            answer(server, "b:1", listed)
            server.look("--test", status=status)
            assert "quctl check urls" in server.said


def test_the_test_moves_no_reports():
    for in_file, usual in ("abc", None), ("a", None), ("abc", "b"):
        with Server("dash") as server:
            prepare(server, f"{PATH}\n".join(f"http://{host}:1" for host in in_file), PIN)
            if usual:
                answer(server, f"{usual}:1", "a:1 b:1 c:1")
            server.env |= {"LIVE": "?:1", "IP": "192.0.2.1", "HEADER": "Beat-Nodes: a:1 b:1 c:1"}
            server.look("--test")
            last_call = (server.dir / "calls").read_text().splitlines()[-1]
            origin = f"https://{usual or 'a'}:1"
            shutil.rmtree(server.dir / "state")  # so that a report is due
            assert server.said.count(": OK\n") == 3 and origin in last_call and tried(server)[0] == origin


def test_a_url_file_without_line_feeds():
    with Server("dash") as server:
        prepare(server, "http://a:1")
        for separator in "\r", " ", "":
            server.urls.write_text(separator.join([f"# pin {PIN}", f"http://a:1{PATH}", f"http://b:1{PATH}"]))
            assert tried(server) == ["https://a:1", "https://b:1"], separator


def test_a_curl_that_ignores_pins():
    with Server("dash") as server:
        prepare(server, "http://a:1", PIN)
        server.env["TLS"] = "rustls-ffi/0.15.0/rustls/0.23.25"
        status, out, err = server.run("echo ran; exit 3")
        assert (status, out) == (3, b"ran\n") and b"ignores the pin" in err and not (server.dir / "calls").exists()


def test_a_proxy_that_refuses():
    with Server("dash") as server:
        server.fail_units()
        server.urls.write_text(f"# pin {PIN}\n{server.dead_url}")
        server.env["https_proxy"] = server.node.url.removesuffix(PATH)  # it does not know CONNECT
        server.look(status=1)
        assert "no_proxy" in server.said, server.said


def test_the_list_outlasts_the_cleaning_of_var_tmp():
    harness.need("systemd-tmpfiles")
    with Server("dash") as server:
        prepare(server, "http://a:1")
        answer(server, "a:1", "a:1 b:1")
        other = server.dir / "memory" / "other"
        other.touch()
        subprocess.run(["systemd-tmpfiles", "--clean", "-"], input=f"e {other.parent} - - - 0", text=True, check=True)
        assert not other.exists() and tried(server) == ["http://a:1", "http://b:1"]


def test_a_user_without_a_home():
    if reason := lacking_mounts():
        return reason
    with Server("dash") as server:
        prepare(server, "http://a:1")
        shutil.copy(server.script[1], server.dir)
        server.dir.chmod(0o755)
        subprocess.run(["unshare", "-m", "sh", "-exc", """
            mount -t tmpfs none /var/tmp
            install -m 666 /dev/null calls
            run() { setpriv --reuid 65534 sh quptime-beat run --url-file urls --no-output -- true; }
            mkdir -m 777 /var/tmp/quptime-beat-65534
            LIVE=a:1 run
            rmdir /var/tmp/quptime-beat-65534 # it was another user's, so it is still empty
            LIVE=a:1 run
            grep -x b:1 /var/tmp/quptime-beat-65534/* >&2"""], cwd=server.dir, check=True, timeout=TIMEOUT,
                       env=server.env | {"HEADER": "Beat-Nodes: a:1 b:1", "IP": "192.0.2.1"})
    return None


def with_server(case, shell):
    with Server(shell) as server:
        case(server)


CASES = (each_answer_replaces_the_list, a_pin_never_falls_back, the_file_is_rewritten_during_a_beat,
         a_node_in_the_lan_keeps_the_public_ones, the_test_warns_of_a_single_private_node, no_weaker_way_is_learned,
         lists_are_shared_by_pin)

if __name__ == "__main__":
    harness.main(globals() | {f"test_{case.__name__}_{shell}": functools.partial(with_server, case, shell)
                              for case in CASES for shell in ("dash", "bash", "busybox")})
