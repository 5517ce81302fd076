# SPDX-License-Identifier: LGPL-2.1-or-later
"""Packages of this checkout, and bare Debian nodes to install them on. tools/check-packages runs these tests."""

import contextlib
import functools
import http.server
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import threading

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[1:1] = [str(ROOT / "tests" / name) for name in ("systemd", "pages")]
import bed  # noqa: E402
from bed import WORLD, harness, wait_for  # noqa: E402,F401

WORK = pathlib.Path(os.environ["QUPTIME_WORK"])
DEBIAN_ROOT = ROOT / "tools" / "lib" / "debian-root"
OLD, NEW = "9.0.1", "9.0.2"  # of this checkout
LAST_RELEASE = "789bfee7"
RELEASE_BEFORE_LAST = "8534159c"
MAIL = ("--smtp-host", WORLD, "--smtp-port", "25", "--starttls=false", "--smtp-from", "quptime@example.com",
        "--smtp-to", "ops@example.com")


def run(*command, **more):
    subprocess.run(command, check=True, stdin=subprocess.DEVNULL, stdout=sys.stderr, **more)


def output(*command, **more):
    return subprocess.check_output(command, text=True, stdin=subprocess.DEVNULL, **more).strip()


# Whether this machine accepts an expired mirror. The systems of the tests download the compiler from the same one.
MIRROR_SETTINGS = output("apt-config", "dump", "Acquire::Check-Valid-Until")


@contextlib.contextmanager
def checkout():
    """A copy of the last commit."""
    with tempfile.TemporaryDirectory(dir=WORK) as place:
        run("git", "clone", "--quiet", "--shared", ROOT, place)
        yield pathlib.Path(place)


def build(suite, version):
    """The folder with the packages. In place of OLD or NEW, a commit gives that release with its own version."""
    folder = WORK / suite / version
    if not folder.exists():
        with checkout() as source:
            options = ("--version", version)
            if version not in (OLD, NEW):
                run("git", "checkout", "--quiet", version, cwd=source)
                options = ()
            run(source / "tools" / "package", "--suite", suite, *options, "--ccache", "--output", source / "build")
            shutil.copytree(source / "build", folder)
    return folder


@contextlib.contextmanager
def bare_system(suite):
    with tempfile.TemporaryDirectory(dir=WORK) as place:
        root = pathlib.Path(place) / "root"
        run("cp", "-a", output(DEBIAN_ROOT, f"node-{suite}"), root)
        (root / "etc/apt/apt.conf.d/99host").write_text(MIRROR_SETTINGS + "\n")
        yield root


@contextlib.contextmanager
def booted(suite, n, *folders, **environment):
    """Bare nodes with these folders in /srv. They reach no mirror, so the dependencies are in the cache of apt.

    As on a user's host, apt also installs the recommended packages."""
    with bare_system(suite) as root:
        (root / "etc/apt/apt.conf.d/zz-defaults").write_text('APT::Install-Recommends "true";\n')
        (root / "etc/apt/preferences.d/no-desktop").write_text(  # each recommendation of the applet needs one
            "Package: gnome-shell-extension-appindicator plasma-workspace xfce4-panel cinnamon mate-panel lxqt-panel "
            "lxpanel budgie-core waybar\nPin: version *\nPin-Priority: -1\n")
        run("cp", "-rH", *folders, root / "srv")
        for folder in folders:
            run(DEBIAN_ROOT, root, folder, "sh", "-ec",  # quptime-beat needs curl
                "apt-get -qq update; apt-get -qq install --download-only curl ./*_$(dpkg --print-architecture).deb")
        (root / "etc/apt/apt.conf.d/offline").write_text('Acquire::Retries "0";\n')
        with bed.Bed(n, TESTBED_LAYER="", TESTBED_BASE=str(root), TESTBED_DISK="2G", **environment) as nodes:
            yield nodes


@contextlib.contextmanager
def signing_keys():
    """gpg has the keys right@example.org and wrong@example.org."""
    keyring = WORK / "gnupg"
    os.environ["GNUPGHOME"] = str(keyring)
    try:
        if not keyring.exists():
            keyring.mkdir(mode=0o700)
            for user in ("right", "wrong"):
                run("gpg", "--batch", "--passphrase", "", "--quick-generate-key", f"{user}@example.org", "ed25519")
        yield
    finally:
        run("gpgconf", "--kill", "all")


def serve(bed, folder):
    handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=folder)
    with harness.in_namespace(bed.world):
        server = http.server.ThreadingHTTPServer(("", 80), handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://{WORLD}/"


def apt(node, arguments):
    return node.sh(f"DEBIAN_FRONTEND=noninteractive apt-get -qy {arguments}", timeout=600)


def install(node, version, packages=("quptime",)):
    apt(node, "install --reinstall " + " ".join(f"/srv/{version}/{name}_*.deb" for name in packages))


def form_cluster(bed):
    """One command on each node."""
    first, *others = bed.nodes
    first.quctl("init", "--advertise", f"{first.address}:9901")
    for node in others:
        node.sh(re.search(r"quctl join \S+", first.quctl("node", "invite").stdout)[0], timeout=120)
    for node in bed.nodes:
        node.node_id = node.status()["node_id"]


def ports(node):
    """The TCP and UDP ports on which the node listens."""
    rows = (line.split() for line in node.sh("cd /proc/net; cat tcp tcp6 udp udp6").splitlines())
    return {int(row[1][-4:], 16) for row in rows if row[3] in ("0A", "07")}


def for_each_suite(*functions):
    return {f"test_{function.__name__}_{suite}": lambda function=function, suite=suite: function(suite)
            for suite in ("bookworm", "trixie") for function in functions}
