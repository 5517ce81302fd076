# SPDX-License-Identifier: LGPL-2.1-or-later
"""The manual's overrides for a proxy, a folder and IPv6, with Docker.

Each runs on the compose.yaml of a release, in a folder that is not named as in a clone."""

import contextlib
import os
import pathlib
import re
import socket
import sys
import tempfile
from collections.abc import Iterator

import yaml
from containers import (LOGIN_URL, SERVICES, build_image, checks, commands, connects, example, generated_password,
                        quctl, replace_containers, running_containers, shell, wait_for_login, wait_for_quorum)
from engines import ENGINE, docker_settings, remove_containers, running, succeeds, uplink
from packages import ROOT, WORK, WORLD, checkout, harness, output, run, wait_for
from page import files_of
from test_http import get

sys.path.append(str(ROOT / "tests/cockpit"))
from service import ServicePage  # noqa: E402

IMAGE, CADDY = "localhost/quptime", "docker.io/library/caddy:2"
REFERENCE = "docs/container-reference.md"
PROXY, FOLDER = "A proxy in a container", "A folder in place of the volume"
OVERRIDE = pathlib.Path("compose.override.yaml")


@contextlib.contextmanager
def release() -> Iterator[pathlib.Path]:
    """Enters the folder "quptime", and yields its parent. Nothing runs yet."""
    build_image()
    compose = output("./released-compose", IMAGE)
    with tempfile.TemporaryDirectory(dir=WORK) as place:
        folder = pathlib.Path(place, "quptime")
        folder.mkdir()
        (folder / "compose.yaml").write_text(compose)
        (folder / ".env").write_text("QUPTIME_BROWSER=1\n")
        with contextlib.chdir(folder):
            try:
                yield folder.parent
            finally:
                remove_containers()
                run(ENGINE, "network", "prune", "--force")


def start_with_a_page() -> None:
    shell("docker compose up -d")
    wait_for_quorum()
    shell(commands("Use the shell").replace("https://example.com", harness.HttpTarget(WORLD).start().url))


def assert_the_login_shows_the_checks(url: str = LOGIN_URL) -> None:
    with ServicePage(url, generated_password()) as page:
        page.send("Security.setIgnoreCertificateErrors", ignore=True)
        page.log_in()
        page.sees("website", "main")


def names(kind: str) -> set[str]:
    return set(output(ENGINE, kind, "ls", "--filter=label=com.docker.compose.project", "--format={{.Name}}").split())


def test_the_names_follow_the_folder() -> None:
    section = (ROOT / REFERENCE).read_text().partition("\n## Volumes and networks\n")[2].partition("\n## ")[0]
    volumes = dict(re.findall(r"(?m)^\| `(\w+)` \| `(\S+)` \|", section))
    with release() as place:
        start_with_a_page()
        mounts = output(ENGINE, "inspect", "--format={{range .Mounts}}{{.Name}}:{{.Destination}} {{end}}", *SERVICES)
        assert {mount for mount in mounts.split() if mount.startswith("quptime_")} == \
            {f"quptime_{name}:{path}" for name, path in volumes.items()}, mounts
        assert names("volume") == {f"quptime_{name}" for name in volumes}
        assert names("network") >= {f"quptime_{name}" for name in re.findall(r"the network `(\w+)`", section)}

        for old, new, expected in ("quptime", "moved", set()), ("moved", "quptime", {"website", "backup"}):
            shell("docker compose down")
            (place / old).rename(place / new)
            shell(f"cd {place / new}; docker compose up -d")
            wait_for_quorum()
            assert checks() == expected


# ---- a proxy ----

def local(text: str) -> str:
    """For these names, Caddy makes its own certificates."""
    return text.replace("example.org", "localhost")


def start_caddy(project: str, sites: str) -> None:
    if not succeeds("image", "inspect", CADDY):
        with uplink():
            shell(f"docker build -t {CADDY} - <'{ROOT}/tests/package/caddy/Dockerfile'")
    pathlib.Path("../proxy/conf").mkdir(parents=True, exist_ok=True)
    pathlib.Path("../proxy/compose.yaml").write_text(project)
    pathlib.Path("../proxy/conf/Caddyfile").write_text(local(sites))
    shell("cd ../proxy; docker compose up -d")


def through_caddy(url: str) -> str:
    """The body and the status. The certificate must be from Caddy's authority."""
    return output("sh", "-ec", f"""docker exec proxy-caddy-1 cat /data/caddy/pki/authorities/local/root.crt >root.crt
        curl -sS --noproxy '*' --cacert root.crt -L -w '%{{http_code}}' {local(url)}""")


def assert_both_sites_work() -> None:
    wait_for("the status page", lambda: "website" in through_caddy("http://status.example.org/"), 60, every=0.5)
    assert_the_login_shows_the_checks(local("https://admin.example.org"))


def addresses_of(container: str) -> list[str]:
    return output(ENGINE, "exec", container, "hostname", "-I").split()


def assert_only_the_proxy_gets_in(neighbour: str) -> None:
    members = {name: set(output(ENGINE, "ps", f"--filter=network=quptime-{name}", "--format={{.Names}}").split())
               for name in ("browser", "pages")}
    assert members == {"browser": {"quptime-cockpit", "proxy-caddy-1"}, "pages": {"quptime-web", "proxy-caddy-1"}}
    assert "docker.sock" not in output(ENGINE, "inspect", "proxy-caddy-1", *SERVICES)
    for path in "metrics", "check/website", "private/":
        assert through_caddy(f"https://status.example.org/{path}").endswith("404"), path

    assert connects(neighbour, "caddy", 443)
    for container, port in ("quptime-cockpit", 9904), ("quptime-web", 9903), ("quptime-web", 9900):
        for address in addresses_of(container):
            assert connects(container, address, port)
            assert not connects(neighbour, address, port), (address, port)
        for address in container, "caddy", WORLD:
            assert not connects(neighbour, address, port), (address, port)
    assert not connects("quptime-web", addresses_of("quptime-cockpit")[0], 9904)


def start_behind_the_proxy() -> None:
    start_with_a_page()
    OVERRIDE.write_text(example(PROXY, "web"))
    shell(commands(PROXY))
    wait_for_quorum()
    shell(local(commands(PROXY, 1)))


def test_a_new_proxy() -> None:
    _, project, sites = files_of("docs/web.md", PROXY)
    with release():
        start_behind_the_proxy()
        start_caddy(project, sites)
        assert_both_sites_work()
        shell(f"docker run -d --init --name shop --network proxy_default {IMAGE} sleep 1d")
        assert_only_the_proxy_gets_in("shop")

        replace_containers()  # as each upgrade does
        assert_both_sites_work()


def test_a_proxy_that_already_serves_a_shop() -> None:
    _, documented, sites = files_of("docs/web.md", PROXY)
    project, shop_site = yaml.safe_load(documented), "shop.example.org {\nreverse_proxy proxy-web-1:8080\n}\n"
    project["services"]["web"] = {"image": IMAGE, "init": True, "command": "python3 -m http.server -d /srv 8080"}
    before = project | {"networks": {}, "services": project["services"] | {
        "caddy": project["services"]["caddy"] | {"networks": ["default"]}}}

    def wait_for_the_shop() -> None:
        wait_for("the shop", lambda: "Directory listing" in through_caddy("https://shop.example.org/"), 60, every=0.5)

    with release():
        start_caddy(yaml.safe_dump(before), shop_site)
        wait_for_the_shop()
        start_behind_the_proxy()
        start_caddy(yaml.safe_dump(project), shop_site + sites)
        assert_both_sites_work()
        wait_for_the_shop()
        assert_only_the_proxy_gets_in("proxy-web-1")

        # The shop must not depend on the monitor.
        shell("docker stop proxy-caddy-1; docker compose down; docker start proxy-caddy-1")
        wait_for_the_shop()
        shell("docker compose up -d")
        assert_both_sites_work()


# ---- a folder, and wrong users ----

def in_folder(text: str, place: pathlib.Path) -> str:
    return text.replace("/srv/quptime", f"{place}/srv")


def use_a_folder(place: pathlib.Path) -> None:
    OVERRIDE.write_text(in_folder(example(FOLDER, "container-reference"), place))
    shell("docker compose up -d")


def logged(container: str, text: str) -> str:
    """Waits for a line with this text."""
    def find() -> str | None:
        return next((line for line in shell(f"docker logs {container} 2>&1").splitlines() if text in line), None)

    return str(wait_for(f"{text} from {container}", find, 60, every=0.5))


def follow(advice: str) -> None:
    printed = re.findall(r'Run "(.*?)"', advice)
    assert printed, advice
    shell("\n".join(printed))


def test_the_data_moves_into_a_folder() -> None:
    with release() as place:
        start_with_a_page()
        before = quctl("quptime", "fingerprint"), quctl("quptime", "config", "show"), generated_password()
        move = in_folder(commands(FOLDER), place)
        shell(move)
        use_a_folder(place)
        wait_for_quorum()
        run(ENGINE, "volume", "rm", "quptime_data")
        shell(move, status=1)  # a second time, it would copy the files onto themselves
        assert running_containers() == set(SERVICES)

        replace_containers()
        wait_for_quorum()
        assert (quctl("quptime", "fingerprint"), quctl("quptime", "config", "show"), generated_password()) == before
        assert_the_login_shows_the_checks()


def test_folders_that_docker_has_created() -> None:
    with release() as place:
        override = yaml.safe_load(in_folder(example(FOLDER, "container-reference"), place))
        override["services"]["cockpit"]["volumes"].append(f"{place}/login:/login")
        OVERRIDE.write_text(yaml.safe_dump(override))
        shell("docker compose up -d")
        follow(logged("quptime", "/data belongs to root"))
        follow(logged("quptime-cockpit", "/login belongs to user 0"))
        wait_for_login()
        start_with_a_page()
        assert_the_login_shows_the_checks()


def test_another_user() -> None:
    """The folder is that user's, as is usual with other images."""
    with release() as place:
        (place / "srv").mkdir()
        os.chown(place / "srv", 1000, 1000)
        override = yaml.safe_load(in_folder(example(FOLDER, "container-reference"), place))
        for service in override["services"].values():
            service["user"] = "1000:1000"
        OVERRIDE.write_text(yaml.safe_dump(override))
        shell("docker compose up -d")
        for container in "quptime", "quptime-cockpit":
            assert "runs as user 1000" in logged(container, 'Remove "user:"')

        use_a_folder(place)
        follow(logged("quptime", "belongs to user 1000"))
        start_with_a_page()
        assert_the_login_shows_the_checks()


def give_the_files_to_root(mode: str) -> None:
    shell(f"""docker stop quptime
        docker run --rm --user 0 --volumes-from quptime {IMAGE} sh -c 'chown -R 0:0 /data; chmod -R {mode} /data'""")


def test_files_that_root_has_copied() -> None:
    with release():
        start_with_a_page()
        give_the_files_to_root("go+rX")
        run(ENGINE, "start", "quptime")
        follow(logged("quptime", "is accessible to other users"))
        wait_for_quorum()

        recover, reset = ("exec 2>&1\n" + commands(section).replace(" -it", "")
                          for section in ("Recover from a lost majority", "Reset a damaged node"))
        give_the_files_to_root("go=")
        follow(shell(recover, status=78))
        assert "is the only voter, so it needs no recovery" in shell(recover, status=78)

        give_the_files_to_root("go=")
        follow(shell(reset, status=78))
        shell(reset)
        wait_for_quorum()
        assert not checks()


# ---- IPv6 ----

HOST, TARGET = "2001:db8::1", "2001:db8::2"


@contextlib.contextmanager
def ipv6_uplink() -> Iterator[None]:
    """As on the internet, the other side has no route to the containers."""
    shell(f"""ip netns add world; ip link add world type veth peer eth0 netns world
        for address in {HOST} fe80::1; do ip addr add $address/64 dev world nodad; done; ip link set world up
        ip -n world addr add {TARGET}/64 dev eth0 nodad; ip -n world link set eth0 up""")
    try:
        yield
    finally:
        shell("ip link del world; ip netns del world")


def test_ipv6() -> None:
    settings, override, _ = files_of(REFERENCE, "IPv6")
    with release(), ipv6_uplink():
        url = f"http://[{TARGET}]:{harness.HttpTarget(TARGET, 0, 'world').start().port}/"
        trial = "exec", "quptime", "quctl", "check", "add", "http", "six", url, "--timeout=3s", "--dry-run"
        start_with_a_page()
        assert not succeeds(*trial)

        OVERRIDE.write_text(override)
        shell("docker compose up -d")
        replace_containers()  # an upgrade, also by a user who has skipped the settings
        wait_for_quorum()
        assert running_containers() == set(SERVICES)

        with docker_settings(settings):
            for _ in range(2):
                wait_for("a probe", lambda: succeeds(*trial), 60, every=0.5)
                with harness.in_namespace("world"):
                    socket.create_connection((HOST, 9901), 20).close()
                    wait_for("the page", lambda: "website" in get(f"http://[{HOST}]:9902/status/")[1], 60)
                replace_containers()


def test_a_build_with_only_ipv6() -> None:
    """A download from an IPv6 address takes the place of the real build."""
    _, override, build = files_of(REFERENCE, "IPv6")
    build_image()
    with ipv6_uplink(), checkout() as clone, contextlib.chdir(clone / "packaging/container"):
        url = f"http://[{TARGET}]:{harness.HttpTarget(TARGET, 0, 'world').start().port}/"
        pathlib.Path("Containerfile").write_text(
            f"FROM {IMAGE}\nRUN python3 -c \"import urllib.request as r; r.urlopen('{url}', timeout=20)\"\n")
        command = "QUPTIME_IMAGE=localhost/six docker compose build --no-cache 2>&1"
        OVERRIDE.write_text(override)
        assert "URLError" in shell(f"! {command}")
        OVERRIDE.write_text(override.replace("  node:\n", f"  node:\n{build}"))
        shell(command)


if __name__ == "__main__":
    with running(), checkout() as source:
        os.chdir(source / "packaging/container")
        harness.main(globals())
