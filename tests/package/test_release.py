# SPDX-License-Identifier: LGPL-2.1-or-later
"""tools/release, and the two ways to install its result."""

import functools
import http.server
import os
import re
import threading

from packages import NEW, ROOT, WORK, WORLD, booted, checkout, for_each_suite, harness, output, ports, run
from page import Page

KEYRING = WORK / "gnupg"
os.environ["GNUPGHOME"] = str(KEYRING)


def release(name="release", umask=0o022, **environment):
    if not KEYRING.exists():
        KEYRING.mkdir(mode=0o700)
        for user in ("right", "wrong"):
            run("gpg", "--batch", "--passphrase", "", "--quick-generate-key", f"{user}@example.org", "ed25519")
    if not (WORK / name).exists():
        with checkout() as source:
            run(source / "tools" / "release", NEW, "--key", "right@example.org", "--output", WORK / name,
                umask=umask, env={**os.environ, **environment})
    return WORK / name


def test_two_builds_are_the_same():
    first, second = release(), release("again", umask=0o077, TZ="Asia/Tokyo", LC_ALL="C")
    run("diff", "-r", first, second)
    run("sh", "-ec", "gpg --verify SHA256SUMS.asc SHA256SUMS; sha256sum --check SHA256SUMS", cwd=first)


def test_the_programs_are_hardened():
    for arch, machine in (("amd64", "X86-64"), ("arm64", "AArch64")):
        run("tar", "-xf", release() / f"quptime-{NEW}-linux-{arch}.tar.gz", f"--one-top-level={arch}", cwd=WORK)
        for program in ("quptimed", "quctl", "quptime-http", "quptime-applet"):
            text = output("readelf", "-W", "-hld", "--dyn-syms", WORK / arch / "usr/bin" / program)
            for word in (machine, "NOW PIE", "GNU_RELRO", "__stack_chk_fail"):
                assert word in text, (arch, program, word)
            assert not re.search(r" v?(f|sn?)?printf@", text), f"{arch}: {program} is not fortified"


def serve(bed):
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=release())
    with harness.in_namespace(bed.world):
        server = http.server.ThreadingHTTPServer(("", 80), handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://{WORLD}/"


def install(suite):
    with booted(suite, 1, release()) as bed:
        node, url = bed.nodes[0], serve(bed)
        for user in ("right", "wrong"):
            node.sh(f"cat >/srv/{user}.asc", input=output("gpg", "--export", "--armor", f"{user}@example.org") + "\n")

        def script(*arguments, **more):
            return node.run("sh", "-s", *arguments, input=(ROOT / "tools/install").read_text(), timeout=600, **more)

        for damage, arguments, says in (
                ("true", [url], "plain HTTP"),
                (f"mkdir /http: && ln -s /srv/bad /http:/{WORLD}", [url], "plain HTTP"),
                ("true", [url, "--key", "/srv/wrong.asc"], "verify"),
                ("rm quptime.asc InRelease", ["/srv/bad"], "--unsigned"),
                ("rm InRelease", ["/srv/bad"], "verify"),
                ("sed -i s/uptime/downie/ Packages", ["/srv/bad"], "verify"),
                ("sed -i 2s/100644/100666/ quptime_*.deb", ["/srv/bad"], "Hash Sum mismatch")):
            assert not node.sh("find /etc/apt -name 'quptime*'")
            node.sh(f"rm -rf /srv/bad && cp -r /srv/release /srv/bad && cd /srv/bad && {damage}")
            done = script(*arguments, check=False)
            assert done.returncode != 0 and says in done.stderr, done
            node.sh("! command -v quctl")

        script(url, "--key", "/srv/right.asc")
        assert node.is_active() and not ports(node)
        node.init()
        script(url, "quptime-http")  # with the key of the first run
        node.sh("dpkg --purge quptime-http quptime && rm /etc/apt/*/quptime.* /srv/release/InRelease")
        script("/srv/release", "--unsigned")
        assert node.is_active() and not node.sh("find /etc/apt -name 'quptime*'")

        node.sh("dpkg --purge quptime && sed -i /^_quptime/d /etc/passwd /etc/group /etc/*shadow")
        with Page("docs/installation.md", "package test") as page:
            node.run("env", "-C", "/srv/release", "sh", "-ec", page.take("From the tarball")[0].text)
        node.init()
        assert ports(node) == {9901}


if __name__ == "__main__":
    try:
        harness.main({**for_each_suite(install), **globals()})
    finally:
        run("gpgconf", "--kill", "all")
