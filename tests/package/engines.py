# SPDX-License-Identifier: LGPL-2.1-or-later
"""The engine that $QUPTIME_ENGINE names, with its own storage and network.

"podman" is this host's. "docker" and "podman-13" are those of Debian 13.

The base images are made here and imported under their usual names, so nothing is pulled from a registry."""

import contextlib
import ctypes
import os
import pathlib
import subprocess
from collections.abc import Iterator

from packages import DEBIAN_ROOT, MIRROR_SETTINGS, WORK, WORLD, output, run, wait_for

VARIANT = os.environ["QUPTIME_ENGINE"]
ENGINE = VARIANT.partition("-")[0]
os.environ["QUPTIME_ENGINE"] = ENGINE  # tools/package takes it for the name of a program
CGROUP = WORK.name
CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
BASES = {"trixie": "docker.io/library/debian:13-slim", "bookworm": "docker.io/library/debian:bookworm"}
# As in Debian's images, there is no sources.list.
MOVE_SOURCES = r"""cd "$1/etc/apt"
sed -E 's/^deb (\[.*\] )?(\S+) (\S+) (.*)/Types: deb\nURIs: \2\nSuites: \3\nComponents: \4\n/' sources.list \
    >sources.list.d/debian.sources
rm sources.list"""
# What Debian's slim images leave out, also of packages that are installed later.
SLIM = [*(f"--dpkgopt=path-exclude=/usr/share/{name}/*" for name in ("doc", "info", "locale", "man")),
        "--dpkgopt=path-include=/usr/share/doc/*/copyright"]


def for_this_engine(script):
    return script if ENGINE == "docker" else script.replace("docker compose", "podman-compose").replace(
        "docker ", "podman ")


def succeeds(*arguments):
    return subprocess.run([ENGINE, *arguments], capture_output=True).returncode == 0


def make_base(suite):
    if not (WORK / f"{suite}.tar").exists():
        run("mmdebstrap", "--variant=minbase", "--dpkgopt=force-unsafe-io", f"--customize-hook={MOVE_SOURCES}",
            *([f"--aptopt={MIRROR_SETTINGS}"] if MIRROR_SETTINGS else []),
            *(SLIM if BASES[suite].endswith("-slim") else []), suite, WORK / "new.tar",
            *os.environ.get("QUPTIME_MIRROR", "").split())
        (WORK / "new.tar").rename(WORK / f"{suite}.tar")


def isolate():
    assert ctypes.CDLL(None).unshare(CLONE_NEWNS | CLONE_NEWNET) == 0
    (WORK / "resolv.conf").write_text("nameserver 10.0.2.3\n")  # of slirp4netns
    run("sh", "-ec", f"""mount --make-rprivate /; mount -t tmpfs tmpfs /run
        [ -e /etc/resolv.conf ] || install -D /dev/null "$(readlink -m /etc/resolv.conf)" # a link into /run
        mount --bind "$0" /etc/resolv.conf
        # Chromium drops its requests when a new link gets its IPv6 address, which would be seconds later.
        sysctl -qe net.ipv6.conf.default.addr_gen_mode=1
        ip link set lo up; ip addr add {WORLD} dev lo""", WORK / "resolv.conf")


@contextlib.contextmanager
def uplink():
    """Meanwhile, containers reach the Debian mirror."""
    with subprocess.Popen(["nsenter", "--target", str(os.getppid()), "--net", "--mount", "slirp4netns", "--configure",
                           "--disable-host-loopback", "--netns-type=path", f"/proc/{os.getpid()}/ns/net", "uplink"],
                          stdout=subprocess.DEVNULL) as slirp:
        try:
            wait_for("the uplink", lambda: output("ip", "route", "show", "default"))
            yield
        finally:
            slirp.terminate()


def configure_podman():
    place = WORK / VARIANT
    place.mkdir(exist_ok=True)
    for variable, text in {
            "CONTAINERS_STORAGE_CONF": f'[storage]\ndriver="overlay"\ngraphroot="{place}/images"\n'
                                       f'runroot="/run/storage"\n',
            "CONTAINERS_CONF": f'[containers]\ndefault_ulimits=["nofile=4096:4096","nproc=4096:4096"]\n'
                               f'log_driver="k8s-file"\n'
                               f'[engine]\ncgroup_manager="cgroupfs"\nevents_logger="none"\ntmp_dir="/run/libpod"\n'
                               f'runtime="runc"\n'
                               f'[network]\nnetwork_backend="netavark"\n'
                               f'network_config_dir="{place}/networks"\n'}.items():
        (place / variable).write_text(text)
        os.environ[variable] = str(place / variable)


def install_in_debian_13(*packages):
    """Returns a system with these packages, in which the paths below WORK are the same as here."""
    name = f"test-trixie-{output('dpkg', '--print-architecture')}"
    root = pathlib.Path(output(DEBIAN_ROOT, name, env=os.environ | {"QUPTIME_ROOTS": str(WORK / "roots")}))
    run(DEBIAN_ROOT, root, WORK, "bash", "-ec", """
        dpkg -s "$@" >/dev/null 2>&1 || { apt-get -qq update; apt-get -qq install "$@"; }
        mkdir -p "${0%/*}"; ln -sfT /build "$0" """, WORK, *packages)
    return root


@contextlib.contextmanager
def in_debian_13(packages, service, greeting, clients):
    """Starts the service there, and waits for its greeting. The clients then run beside it."""
    root, folder = install_in_debian_13(*packages), WORK / VARIANT
    folder.mkdir(exist_ok=True)
    isolate()
    with open(folder / "log", "w") as log, \
            subprocess.Popen([DEBIAN_ROOT, root, WORK, "sh", "-c", service], stdout=log, stderr=log) as system:
        namespaces = f"--mount=/proc/{system.pid}/ns/mnt --pid=/proc/{system.pid}/ns/pid_for_children"
        for name in clients:
            (folder / name).write_text(f'#!/bin/sh\nexec nsenter {namespaces} /usr/bin/env -C "$PWD" '
                                       f'PATH=/usr/local/bin:/usr/sbin:/usr/bin {name} "$@"\n')
            (folder / name).chmod(0o755)
        os.environ["PATH"] = f"{folder}:{os.environ['PATH']}"
        try:
            wait_for(VARIANT, lambda: greeting in (folder / "log").read_text(), 120)
            yield
        finally:
            system.kill()


@contextlib.contextmanager
def podman():
    configure_podman()
    if VARIANT == "podman":
        isolate()
        yield
        return
    packages = "podman podman-compose runc netavark aardvark-dns catatonit nftables iptables".split()
    with in_debian_13(packages, "echo ready; sleep infinity", "ready", ["podman", "podman-compose"]):
        yield


def docker():
    """All its containers, also those of a build, are below CGROUP."""
    os.environ["DOCKER_HOST"] = "unix:///run/docker.sock"
    packages = "docker.io docker-cli docker-compose docker-buildx".split()
    service = f"""cd docker; echo {{}} >daemon.json; rm -f restart; mkfifo restart
        while :; do dockerd --config-file daemon.json --cgroup-parent=/{CGROUP} & cat restart; kill $!; wait; done"""
    return in_debian_13(packages, service, "API listen", ["docker"])


@contextlib.contextmanager
def docker_settings(text: str) -> Iterator[None]:
    """Meanwhile, Docker runs with this daemon.json."""
    def restart(settings: str) -> None:
        def n_starts() -> int:
            return (WORK / "docker/log").read_text().count("API listen on /var/run/docker.sock")

        before = n_starts()
        (WORK / "docker/daemon.json").write_text(settings)
        (WORK / "docker/restart").write_text("")
        wait_for("Docker", lambda: n_starts() > before, 120)

    restart(text)
    try:
        yield
    finally:
        restart("{}")


@contextlib.contextmanager
def running():
    """Moves this process into the engine's network, for good."""
    os.chdir(WORK)
    for suite in BASES:
        make_base(suite)
    with {"docker": docker, "podman": podman}[ENGINE]():
        if ENGINE == "podman":  # the pod of an earlier run in WORK has lost its cgroup
            run(ENGINE, "pod", "rm", "--all", "--force")
        for suite, name in BASES.items():
            if not succeeds("image", "inspect", name):
                run(ENGINE, "import", "--change", "ENV PATH=/usr/sbin:/usr/bin:/sbin:/bin", f"{suite}.tar", name)
        yield


def remove_containers():
    for container in output(ENGINE, "ps", "--all", "--quiet").split():
        subprocess.run(f"{ENGINE} logs --tail=20 {container} >&2", shell=True)
        run(ENGINE, "rm", "--force", container)
    for volume in output(ENGINE, "volume", "ls", "--quiet").split():
        run(ENGINE, "volume", "rm", volume)
