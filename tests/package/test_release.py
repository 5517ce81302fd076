# SPDX-License-Identifier: LGPL-2.1-or-later
"""tools/release, and the ways to install its result."""

import os
import pathlib
import re
import subprocess
import tempfile

from packages import (DEBIAN_ROOT, NEW, ROOT, WORK, WORLD, bare_system, booted, checkout, for_each_suite, harness,
                      output, ports, run, serve, signing_keys)
from page import Page

OPTIONS = ["--no-sources"] if os.environ.get("QUPTIME_NO_SOURCES") else []


def release(name="release", umask=0o022, **environment):
    if not (WORK / name).exists():
        with checkout() as source:
            run(source / "tools" / "release", NEW, "--key", "right@example.org", "--output", WORK / name, *OPTIONS,
                umask=umask, env={**os.environ, **environment})
    return WORK / name


def test_the_workflow_takes_only_a_key_that_signs():
    def import_key(text):
        with tempfile.TemporaryDirectory() as home:  # the agent ends with its folder
            return subprocess.run(ROOT / ".github/import-key", input=text + "\n", text=True, capture_output=True,
                                  env={**os.environ, "GNUPGHOME": home})

    for text, says in ("", "is missing"), (output("gpg", "--export", "--armor", "right@"), "only a public key"):
        done = import_key(text)
        assert done.returncode == 1 and says in done.stderr, done
    fingerprint = import_key(output("gpg", "--export-secret-keys", "--armor", "right@")).stdout.strip()
    assert "right@example.org" in output("gpg", "--list-keys", f"0x{fingerprint}")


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


def test_the_release_names_its_compiler():
    for arch in "amd64", "arm64":
        text = (release() / f"quptime_{NEW}_{arch}.buildinfo").read_text()
        assert re.search(r"(?m)^Compiler: .*gcc.* \d\d\.\d+\.\d+", text), text


def unpack_archive(arch, folder):
    run("tar", "-xf", release() / f"quptime-{NEW}-standalone-{arch}.tar.gz", "--strip-components=2", "-C", folder)


def libraries():
    """Yields the name, licence and source of each package in the archives."""
    for arch in ("amd64", "arm64"):
        with tempfile.TemporaryDirectory(dir=WORK) as place:
            unpack_archive(arch, place)
            notices = pathlib.Path(place, "usr/local/share/doc/quptime/libraries")
            rows = [line.split() for line in (notices / "versions").read_text().splitlines()]
            assert {"libc6", "libgnutls30", "libnss-mdns"} <= {row[0] for row in rows}
            for package, _, source in rows:
                yield package, (notices / f"{package}.copyright").read_text(), source


def test_each_library_has_its_licence():
    for package, licence, _ in libraries():
        assert "copyright" in licence.lower(), package


def test_each_library_has_its_source():
    if OPTIONS:
        return "QUPTIME_NO_SOURCES is set"
    files = output("tar", "-tf", release() / f"quptime-{NEW}-library-sources.tar").split()
    for package, _, source in libraries():
        assert "library-sources/" + re.sub(r"=(\d+:)?", "_", source) + ".dsc" in files, package
    for package in release().glob("quptime_*.deb"):  # its copy of libmariadb
        source = output("dpkg-deb", "--field", package, "Built-Using")
        assert re.sub(r"(\S+) \(= (\d+:)?(.*)\)", r"library-sources/\1_\3.dsc", source) in files, source


def test_the_arm64_archive_probes_under_emulation():
    """The system has no library for arm64, and the probe needs a converter."""
    target = harness.HttpTarget().start()
    target.body = "<meta charset=windows-1251>Привет".encode("cp1251")
    with bare_system("bookworm") as root:
        unpack_archive("arm64", root)
        run(DEBIAN_ROOT, root, WORK, "timeout", "600", "sh", "-ec", f"""
            apt-get -qq update; apt-get -qq install qemu-user
            export QUPTIME_DIR=/tmp/node QUPTIME_SOCKET=/tmp/socket
            quctl() {{ qemu-aarch64 /usr/local/bin/quctl "$@"; }}
            port={harness.free_port()}
            QUPTIME_ADVERTISE=127.0.0.1:$port QUPTIME_BIND_ADDR=127.0.0.1 QUPTIME_BIND_PORT=$port \\
                qemu-aarch64 /usr/local/bin/quptimed --private-only &
            until quctl -q status --check=quorum; do kill -0 $!; sleep 1; done
            quctl check add http page {target.url} --body-match Привет --interval 3s
            until quctl --json=short check list | grep -q '"state":"up"'; do kill -0 $!; sleep 1; done
            qemu-aarch64 /usr/local/bin/quptime-http --version""")
    assert target.requests


def install(suite):
    with booted(suite, 1, release()) as bed:
        node, url = bed.nodes[0], serve(bed, release())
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

        node.sh("dpkg --purge quptime")
        script(url, "--key", "/srv/right.asc", "--archive")
        assert node.sh(f"readlink /proc/{node.pid()}/exe") == "/usr/local/bin/quptimed"
        node.sh("/usr/local/lib/quptime/setup remove && sed -i /^_quptime/d /etc/passwd /etc/group /etc/*shadow")
        with Page("docs/development/releases.md", "package test") as page:
            node.run("env", "-C", "/srv/release", "sh", "-ec", page.take("From the tarball")[0].text)
        node.init()
        assert ports(node) == {9901}


if __name__ == "__main__":
    with signing_keys():
        harness.main({**for_each_suite(install), **globals()})
