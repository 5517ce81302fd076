# SPDX-License-Identifier: LGPL-2.1-or-later
"""The Docker commands of the manual, and tools/package --container, with the engine of engines.py."""

import contextlib
import json
import os
import pathlib
import re
import shlex
import socket
import sqlite3
import subprocess
import sys
import tempfile
from datetime import datetime
from unittest import mock

from containers import (LOGIN_URL, SERVICES, build_image, checks, clean_up, commands, connects, example,
                        generated_password, quctl, replace_containers, running_containers, shell, started, upgrade,
                        wait_for_login, wait_for_quorum)
from engines import ENGINE, for_this_engine, running, succeeds, uplink
from packages import LAST_RELEASE, MAIL, ROOT, WORK, WORLD, apt, booted, checkout, harness, output, run, wait_for
from page import Page
from sql_servers import PASSWORD, MariaDb
from test_http import get

sys.path.append(str(ROOT / "tests/cockpit"))
import guards  # noqa: E402
import importer  # noqa: E402
import kuma_site  # noqa: E402
import service_journey as journey  # noqa: E402
from service import FirefoxServicePage, ServicePage  # noqa: E402

NAMES = ("alpha", "bravo", "charlie")
HAS_CHANGES = 5
ON_THE_LINK = "198.51.100.1"  # this host's address in host_on_the_link()
WITHOUT_BROWSER = "c06d7715"  # 1.5.0


def in_web(*command, user="9902"):
    return subprocess.run([ENGINE, "exec", "--user", user, "quptime-web", *command], capture_output=True, text=True)


def test_the_readme_prints_a_password_that_works():
    script = Page("README.md", "package test").take("Install")[1].text
    try:
        with uplink():
            password = shell("cd ../..\n" + script).splitlines()[-1]
        wait_for_login()
        assert guards.reads_the_page(LOGIN_URL, guards.log_in(LOGIN_URL, password).partition(";")[0])
    finally:
        clean_up()


def test_a_node_with_its_web_server():
    with started("Run a node"):
        said = shell(commands("Use the shell").replace("https://example.com", harness.HttpTarget(WORLD).start().url))
        assert "systemctl" not in said, said
        beat = re.search(r"http://127.0.0.1:9902/beat/[\w/-]+", said)[0]
        wait_for("the page", lambda: "website" in get(f"http://{WORLD}:9902/status/")[1], 60)
        assert (get(beat)[0], get(beat + "0")[0]) == (200, 404)
        lines = quctl("quptime", "check", "urls", "backup")
        run("curl", "-fsS", "--noproxy", "*", "--insecure", "--pinnedpubkey", lines.split()[2],
            beat.replace("http:", "https:"))
        wait_for("the beat in the metrics", lambda: re.search(
            r'quptime_check_up{.*name="backup".*} 1', get("http://127.0.0.1:9900/metrics")[1]))
        assert get("http://localhost:9903/check/backup")[0] == 200
        for port in (9900, 9903):
            with socket.socket() as client:
                assert client.connect_ex((WORLD, port)) != 0, port

        process = in_web("cat", "/proc/1/status").stdout
        assert "Uid:\t9902\t" in process and "CapBnd:\t0000000000000000" in process, process
        for user in ("9902", "9901", "0"):
            done = in_web("quctl", "check", "add", "tcp", "db", "127.0.0.1:9", user=user)
            assert done.returncode != 0 and "This socket is unprivileged" in done.stderr, done
        assert in_web("find", "/data", "/run/quptime-web", "-mindepth", "1", user="9901").stdout == \
            "/run/quptime-web/socket\n"

        run(ENGINE, "restart", "quptime")
        wait_for("a beat after the restart", lambda: get(beat)[0] == 200, 60)
        replace_containers()
        wait_for("a beat in new containers", lambda: get(beat)[0] == 200, 60)
        shell(commands("Back up with Docker").replace("~", str(WORK)))

    with started("Run a node"):
        shell(f"docker exec -i quptime quctl restore --yes - <{WORK}/quptime.backup")
        wait_for("a beat after the restore", lambda: get(beat)[0] == 200, 60)


def test_an_outage_outlasts_the_containers():
    smtp, web = harness.SmtpReceiver(WORLD, 587).start(), harness.HttpTarget(WORLD, 8081).start()
    with started("Run a node"):
        shell(commands("Use the shell").replace("https://example.com", f"{web.url} --interval 3s"))
        quctl("quptime", "alert", "add", "smtp", "ops", "--default", *MAIL[:2], *MAIL[4:])
        quctl("quptime", "alert", "test", "ops")
        assert len(smtp.subjects("TEST")) == 1, smtp.subjects()
        wait_for("the page", lambda: "is operational" in get(f"http://{WORLD}:9902/status/")[1], 90)
        web.status = 500
        wait_for("DOWN", lambda: smtp.subjects("DOWN website"), 60)
        before = quctl("quptime", "fingerprint"), quctl("quptime", "config", "show")

        replace_containers()
        web.status = 200
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED website"), 120)
        assert len(smtp.subjects("DOWN")) == len(smtp.subjects("RECOVERED")) == 1, smtp.subjects()
        assert (quctl("quptime", "fingerprint"), quctl("quptime", "config", "show")) == before
        assert "status 500" in quctl("quptime", "history", "website")


def test_upkeep_and_troubleshooting():
    with started("Run a node"), tempfile.TemporaryDirectory(dir=WORK) as folder:
        def here(script):
            """The host's files are in the folder, which is also the vault."""
            for old, new in ("/etc/cron.daily/", f"{folder}/"), ("/etc/", f"{folder}/"), ("/root/", f"{folder}/"), \
                    ("~", folder), ("scp ", "cp "), ("vault:", ""), ("ssh vault ", ""):
                script = script.replace(old, new)
            return shell(f"cd {folder}; export PATH={shlex.quote(str(ROOT))}/src/beat:$PATH\n{script}")

        wait_for_login()
        shell(commands("Use the shell").replace("https://example.com", harness.HttpTarget(WORLD).start().url))
        here(commands("Back up with Docker", 1))
        wait_for("the beat", lambda: succeeds("exec", "quptime", "quctl", "status", "quptime-backup"), 60, every=1)
        assert len(list(pathlib.Path(folder).glob("quptime-*.backup"))) == 1
        assert "website" in here(commands("Rehearse a restore")).partition("AVAILAB")[2]
        quctl("quptime", "page", "add", "customers", "--checks", "website")
        here(commands("Publish the page as static files"))
        assert "website" in pathlib.Path(folder, "customers/index.html").read_text()

        assert "checks" in shell(commands("Troubleshooting"))
        assert "/login/password" in shell(commands("You cannot log in"))
        pathlib.Path("compose.override.yaml").write_text(example("The journal shows too little", "troubleshooting"))
        replace_containers()
        assert output(ENGINE, "exec", "quptime", "printenv", "QUPTIME_LOG_LEVEL") == "debug"
        shell("""docker stop quptime
            docker run --rm --user 0 --volumes-from quptime localhost/quptime \
                sh -c 'chown -R 0 /data; chmod -R go+r /data'""")
        shell(commands("The service does not start"))
        wait_for_quorum()

        shell(commands("Give the node its address"))
        assert "http://alpha.example.com:9902/" in quctl("quptime", "check", "urls", "backup")


def test_recovery():
    def answered(script):
        return shell(script.replace("docker run --rm -it", "printf 'yes\\nalpha\\n' | docker run --rm -i"))

    with started("Run a node"):
        quctl("quptime", "check", "add", "beat", "backup", "--every=1d")
        shell(commands("Back up with Docker").replace("~", str(WORK)))
        shell("""docker run -d --name bravo --network container_default -e QUPTIME_NAME=bravo \
                -e QUPTIME_ADVERTISE=bravo:9901 localhost/quptime
            docker exec quptime quctl node edit alpha --advertise quptime:9901""")
        wait_for("bravo", lambda: succeeds("exec", "bravo", "quctl", "status", "--check=quorum"), 60, every=0.5)
        shell("docker exec bravo quctl join $(docker exec quptime quctl -q node invite); docker kill bravo")
        wait_for("no quorum", lambda: not succeeds("exec", "quptime", "quctl", "status", "--check=quorum"))
        assert re.fullmatch(r"version: \d+\n", shell("docker exec quptime grep ^version /data/cluster.yaml"))
        answered(commands("Recover from a lost majority"))
        wait_for_quorum()
        assert checks() == {"backup"}

        answered(commands("Reset a damaged node"))
        wait_for_quorum()
        assert not checks()
        shell(commands("Restore a backup").replace("/root", str(WORK)), HAS_CHANGES)
        shell(commands("Restore a backup", 1).replace("/root", str(WORK)))
        assert checks() == {"backup"}


def test_a_job_opens_its_own_window():
    def run_job():
        job = "docker exec quptime quctl maintenance list || :\nexit 7\n"
        return shell(commands("In a script with Docker") + job, status=7)

    with started("Run a node"):
        quctl("quptime", "check", "add", "tcp", "website", f"{WORLD}:1")
        assert re.search(r"(?m)^backup-\S+ +active .* website ", run_job())
        assert "backup-" not in quctl("quptime", "maintenance", "list")
        for verb in "pause", "unpause", "stop":
            run(ENGINE, verb, "quptime")
            assert ("backup-" in run_job()) == (verb == "unpause")


def start_neighbour():
    shell("""docker network inspect shop_default >/dev/null 2>&1 || docker network create shop_default
        docker run -d --init --name shop --network shop_default localhost/quptime \
            python3 -m http.server -d /srv 8080""")
    override = example("Reach other containers and the host")
    if ENGINE == "podman":
        override = re.sub(r" *extra_hosts.*\n", "", override)
    pathlib.Path("compose.override.yaml").write_text(override)


def assert_reaches_neighbour_and_host(port):
    host = {"docker": "host.docker.internal", "podman": "host.containers.internal"}[ENGINE]
    for url in "http://shop:8080", f"http://{host}:{port}":
        quctl("quptime", "check", "add", url, "--dry-run")


def test_the_first_hour_in_a_browser():
    smtp, on_host = harness.SmtpReceiver(WORLD).start(), harness.HttpTarget("0.0.0.0").start()
    with started("Run a node"), ServicePage(LOGIN_URL, generated_password()) as page:
        start_neighbour()
        replace_containers()
        wait_for_login()
        page.log_in()
        journey.try_a_check(page, "http://wiki:8080", "compose.override.yaml")
        journey.add_a_check(page, "http://shop:8080")
        journey.add_a_tested_alert(page, smtp)
        journey.publish_a_page(page)
        journey.follow_the_link_of_the_page(page)
        page.sees("1 check is up", "h1")
        assert_reaches_neighbour_and_host(on_host.port)
        findings = json.loads(quctl("quptime", "--json=short", "doctor"))
        assert all(row["verdict"] == "ok" for row in findings if row["name"] != "clock"), findings  # it is the host's

        run(ENGINE, "pause", "shop")
        journey.acknowledge_from_the_mail(page, smtp, "admin")
        journey.find_no_advice_for_a_host(page)
        run(ENGINE, "unpause", "shop")
        run(ENGINE, "stop", "quptime")
        page.sees("Start the container quptime.")
        run(ENGINE, "start", "quptime")
        page.sees("1 check is up", "h1")


def start_postgres(password):
    """The container "db", in the network of start_neighbour()."""
    if not succeeds("image", "inspect", "localhost/postgres"):
        with uplink():
            run(ENGINE, "build", "-t", "localhost/postgres", "../../tests/package/postgres")
    shell(f"docker run -d --name db --network shop_default -e POSTGRES_PASSWORD={password} localhost/postgres")
    wait_for("PostgreSQL", lambda: succeeds("exec", "db", "pg_isready", "--host=db"), 60, every=0.5)


def take_all_connections(password):
    """The container "clients" has a psql for each of PostgreSQL's 100 connections."""
    run(ENGINE, "run", "-d", "--name", "clients", "--network", "shop_default", "-e", f"PGPASSWORD={password}",
        "localhost/postgres", "sh", "-c",
        r"for n in $(seq 100); do until psql --host=db -c '\! sleep 1d'; do sleep 1; done & done; wait")


def test_a_stock_postgres_runs_out_of_connections():
    smtp, password = harness.SmtpReceiver(WORLD).start(), "planted-4f9c-password"
    with started("Run a node"), ServicePage(LOGIN_URL, generated_password()) as page:
        start_neighbour()
        start_postgres(password)
        replace_containers()
        wait_for_quorum()
        wait_for_login()
        page.log_in()
        page.click("Add a check")
        page.fill(type="postgres")
        page.sees("The default port is 5432", "dialog")
        page.fill(target="db", name="orders", user="postgres", password=password)
        page.click("Try")
        page.sees("the password was not sent", "dialog")
        assert "connection authenticated" not in shell("docker logs db 2>&1")
        page.fill(insecure=True)
        page.submit("Add")
        page.sees("1 check is up", "h1")
        assert 'identity="postgres" method=scram-sha-256' in shell("docker logs db 2>&1")
        journey.add_a_tested_alert(page, smtp)

        take_all_connections(password)
        mail = wait_for("DOWN", lambda: next((mail for mail in smtp.mails if "DOWN orders" in mail.subject), None), 120)
        assert "too many connections" in mail.text, mail.text
        run(ENGINE, "kill", "clients")
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED orders"), 120)
        said = shell("docker logs quptime 2>&1; docker logs quptime-cockpit 2>&1")
        assert password not in said + mail.text + page.run("return document.body.innerHTML")


def test_the_image_logs_in_with_its_own_libmariadb():
    with started("Run a node"), MariaDb(address=WORLD) as server:
        assert "/usr/lib/quptime/bundled/libmariadb.so.3" in shell("docker exec quptime ldd /usr/libexec/quptime-probe")
        shell("docker exec quptime ls /usr/share/doc/quptime/libmariadb/copyright "
              "/usr/lib/quptime/bundled/libmariadb3/plugin/parsec.so")
        trial = shell(f"echo {PASSWORD} | docker exec -i quptime quctl --json=short check add mysql db "
                      f"{WORLD}:{server.port} --user monitor --password-file - --insecure --dry-run")
        assert [vote["result"] for vote in json.loads(trial)["votes"]] == ["ok"], trial


def on_a_copy_of_this_host(script):
    """What the script writes to /usr, /etc or /var ends with it. It sees no running systemd."""
    with tempfile.TemporaryDirectory() as changes:
        return shell(f"""unshare --mount sh -e <<'SCRIPT'
            mount -t tmpfs tmpfs {changes}
            for folder in usr etc var; do
                mkdir {changes}/$folder {changes}/$folder.work
                mount -t overlay -o lowerdir=/$folder,upperdir={changes}/$folder,workdir={changes}/$folder.work copy /$folder
            done
            mount -t tmpfs tmpfs /run
            set +e\n{script}\nSCRIPT""")


def test_the_dialog_leads_to_a_watched_host():
    documented = commands("Watch the disks and services of a server")
    with started("Run a node"), ServicePage(LOGIN_URL, generated_password()) as page:
        page.log_in()
        quctl("quptime", "check", "add", "beat", "backup", "--every=1d")
        page.click("Watch a server")
        page.fill(name="home")
        page.click("Add")
        page.sees("quptime-beat host --test", "dialog")
        install, start, *_ = page.run("return [...scope.querySelectorAll('pre')].map(each => each.textContent)")
        assert install == documented
        fetch, unpack = install.splitlines()
        try:
            shell(fetch)
            files = shell("tar -tf quptime-beat.tar").split()
            assert not [name for name in files if name.endswith("/")], files
            assert {"quptime-beat", "containers", "quptime-beat.service", "quptime-beat-success@.service",
                    "quptime-beat-failure@.service"} <= {os.path.basename(name) for name in files}, files
            said = on_a_copy_of_this_host(f"{unpack}\n{start.replace(' --now', '')}"
                                          "test -e /etc/systemd/system/timers.target.wants/quptime-beat.timer")
        finally:
            shell("rm -f quptime-beat.tar")
        assert json.loads(quctl("quptime", "--json=short", "check", "show", "home"))["beat_source"] == "server", said

        page.go("settings")
        page.send("Page.navigate", url=page.until("return document.querySelector('main a[target]').href"))
        page.sees("Running in a container", "nav")


def build(folder, image):
    with uplink():
        run(ENGINE, "build", "--build-arg", "RESULT=runtime", "-t", image,
            "--build-arg", f"DEB_BUILD_OPTIONS={os.environ.get('DEB_BUILD_OPTIONS', 'noautodbgsym')}",
            "-f", "packaging/container/Containerfile", ".", cwd=folder)


@contextlib.contextmanager
def started_release(commit, settings=""):
    """Its compose.yaml has the volumes of this one. podman-compose 1.3 could start it only with these two names."""
    image = f"localhost/before:{commit}"
    build_image()
    with checkout() as old, contextlib.ExitStack() as stack:
        stack.callback(clean_up)
        run("git", "checkout", "--quiet", commit, cwd=old)
        if not succeeds("image", "inspect", image):
            build(old, image)
        shell(f"""export QUPTIME_IMAGE={image} QUPTIME_NAME=alpha QUPTIME_ADVERTISE=127.0.0.1:9901 {settings}
            docker compose -f {old}/packaging/container/compose.yaml up -d""")
        wait_for_quorum()
        yield


def test_an_upgrade_opens_the_login_only_on_request():
    on_host = harness.HttpTarget("0.0.0.0").start()
    with started_release(WITHOUT_BROWSER):
        quctl("quptime", "check", "add", "http://shop:8080", "--name", "shop", "--yes")
        fingerprint = quctl("quptime", "fingerprint")

        shell('cd ../..; for verb in down "up -d"; do docker compose -f "$OLDPWD/compose.yaml" $verb; done')
        assert running_containers() == {"quptime", "quptime-web"}
        assert not output("ss", "-Hltn", "sport = 9904")

        start_neighbour()
        shell(commands("Run a node").replace(" --build", ""))
        password = generated_password()
        before = output(ENGINE, "inspect", "--format", "{{.Id}}", *SERVICES).split()
        upgrade()
        assert not set(before) & set(output(ENGINE, "inspect", "--format", "{{.Id}}", *SERVICES).split())
        wait_for_quorum()
        assert (quctl("quptime", "fingerprint"), checks(), generated_password()) == (fingerprint, {"shop"}, password)
        assert_reaches_neighbour_and_host(on_host.port)


def command_of_the_login():
    return shell("docker exec quptime-cockpit sh -c 'cat /proc/[0-9]*/cmdline' | tr '\\0' ' '")


def test_an_upgrade_from_the_last_release_keeps_volumes_and_settings():
    options = "--public-port 443 --for-tls-proxy"
    with started_release(LAST_RELEASE, f"QUPTIME_BROWSER=1 QUPTIME_BROWSER_OPTIONS='{options}'"):
        pathlib.Path(".env").write_text(f"QUPTIME_BROWSER=1\nQUPTIME_BROWSER_OPTIONS={options}\n")
        quctl("quptime", "check", "add", "http://shop:8080", "--name", "shop", "--yes")
        shell("""docker exec quptime quctl backup - |
            docker run --rm -i -v container_spool:/var/tmp localhost/quptime sh -c 'cat >/var/tmp/quptime-1.backup'""")
        fingerprint, password = quctl("quptime", "fingerprint"), generated_password()

        upgrade()
        wait_for_quorum()
        assert (quctl("quptime", "fingerprint"), checks()) == (fingerprint, {"shop"})
        assert generated_password() == password
        assert "--spool /login --address 0.0.0.0 " + options in command_of_the_login()
        assert "http://shop:8080" in shell("docker exec quptime cat /var/tmp/quptime-1.backup")


def test_the_login_can_be_turned_off():
    with started("Run a node"):
        wait_for_login()
        shell(commands("Turn the login off"))
        assert running_containers() == {"quptime", "quptime-web"}
        replace_containers()
        assert running_containers() == {"quptime", "quptime-web"}
        assert not output("ss", "-Hltn", "sport = 9904")


def test_quoted_options_and_an_override_of_the_command():
    released = "quptime-cockpit --state /login --spool /var/tmp --address 0.0.0.0 --public-port 8443"
    with started("Run a node"):
        shell("docker exec quptime-cockpit sh -c 'echo a password of my own >\"/login/my password\"'")
        with open(".env", "a") as settings:
            print("QUPTIME_BROWSER_OPTIONS=--password-file '/login/my password' --public-port=80", file=settings)
        replace_containers()
        wait_for_login()
        guards.log_in(LOGIN_URL, "a password of my own")

        pathlib.Path("compose.override.yaml").write_text(f"services: {{cockpit: {{command: {released}}}}}\n")
        replace_containers()
        guards.log_in(LOGIN_URL, generated_password())
        assert released in command_of_the_login()


def test_backups_and_uploads_stay_on_disk():
    """Without podman-compose.yaml, Podman 5 hides the volume in about every other start."""
    with started("Run a node"):
        quctl("quptime", "backup", "--keep", "7", "/var/tmp")
        backups = shell("docker exec quptime sh -c 'ls /var/tmp/*.backup'")
        for _ in range(6):
            replace_containers()
            wait_for_login()
            assert shell("docker exec quptime sh -c 'ls /var/tmp/*.backup'") == backups
            for container, folder in ("quptime", "/var/tmp"), ("quptime-cockpit", "/login"):
                assert output(ENGINE, "exec", container, "stat", "-fc%T", folder) != "tmpfs"
        assert not succeeds("exec", "quptime", "touch", "/new")


def is_healthy(name="quptime"):
    if ENGINE == "podman":  # its timers need systemd
        succeeds("healthcheck", "run", name)
    return health(name)["Status"] == "healthy"


def inspected(name):
    return json.loads(output(ENGINE, "container", "inspect", name))[0]


def health(name):
    return inspected(name)["State"]["Health"]


def health_settings(name):
    """The interval and the start period are in seconds."""
    settings = inspected(name)["Config"]["Healthcheck"]
    return {"interval": settings["Interval"] / 1e9, "retries": settings["Retries"],
            "start_period": settings.get("StartPeriod", 0) / 1e9}


def test_only_a_daemon_that_hangs_is_unhealthy():
    with started("Run a node"):
        section = "Health and logs" if ENGINE == "docker" else "A health check with Podman"
        pathlib.Path("compose.override.yaml").write_text(example(section, "container-reference"))
        replace_containers()
        wait_for("health", is_healthy, 120, every=1)
        run(ENGINE, "kill", "--signal", "STOP", "quptime")
        settings = health_settings("quptime")
        command = inspected("quptime")["Config"]["Healthcheck"]["Test"][-1]
        timeout = int(re.search(r"timeout (\d+) quctl", command)[1])
        assert settings["retries"] * (settings["interval"] + timeout) < 180, settings
        wait_for("the verdict", lambda: not is_healthy(), 240, every=1)
        verdict = health("quptime")
        assert (verdict["Status"], verdict["FailingStreak"]) == ("unhealthy", settings["retries"]), verdict
        assert ENGINE != "docker" or is_healthy("quptime-web")
        run(ENGINE, "kill", "--signal", "CONT", "quptime")
        wait_for("health", is_healthy, 120, every=1)

        shell("""docker run -d --name bravo --network container_default localhost/quptime
            docker exec quptime quctl node edit alpha --advertise quptime:9901""")
        wait_for("bravo", lambda: succeeds("exec", "bravo", "test", "-S", "/data/quptime.sock"))
        test = re.search(r"HEALTHCHECK .*\n +CMD (.*)", pathlib.Path("Containerfile").read_text())[1]
        run(ENGINE, "exec", "bravo", "sh", "-c", test)  # it is in no cluster
        shell("docker exec quptime quctl -q node invite | docker exec -i bravo quctl join - --name bravo "
              "--advertise bravo:9901; docker kill bravo")
        wait_for("no quorum", lambda: not succeeds("exec", "quptime", "quctl", "status", "--check=quorum"))
        run(ENGINE, "exec", "quptime", "sh", "-c", test)


def test_an_override_keeps_its_own_health_check():
    """The node's is from the manual of 1.7.0. The web server's sets few options, and passes only on request."""
    with started("Run a node"):
        pathlib.Path("compose.override.yaml").write_text("""services:
          node:
            healthcheck:
              {test: 'timeout 8 quctl fingerprint || test $$? = 1', interval: 10s, retries: 3, start_period: 2m}
          web:
            healthcheck: {test: [CMD, test, -e, /dev/shm/ready], interval: 1s}""")
        replace_containers()
        assert health_settings("quptime") == {"interval": 10, "retries": 3, "start_period": 120}
        if ENGINE == "docker":  # Podman builds the image without a check
            assert health_settings("quptime-web") == {"interval": 1, "retries": 3, "start_period": 120}
        wait_for("a failure", lambda: not is_healthy("quptime-web") and health("quptime-web")["Log"], 60, every=1)
        assert in_web("touch", "/dev/shm/ready").returncode == 0
        wait_for("health", lambda: is_healthy() and is_healthy("quptime-web"), 60, every=1)
        assert in_web("rm", "/dev/shm/ready").returncode == 0
        wait_for("the verdict", lambda: not is_healthy("quptime-web"), 60, every=1)


def test_a_service_waits_for_a_healthy_node():
    with started("Run a node"), contextlib.ExitStack() as stack:
        check = "services:\n" if ENGINE == "docker" else example("A health check with Podman", "container-reference")
        pathlib.Path("compose.override.yaml").write_text(
            check + "  web: {depends_on: {node: {condition: service_healthy}}}\n")
        shell("docker compose down")
        stack.callback(shell, "docker compose down")  # Podman removes no container on which another depends
        compose = stack.enter_context(subprocess.Popen(for_this_engine("docker compose up -d").split(), stdout=2))
        stack.callback(compose.kill)
        wait_for("the node", lambda: "quptime" in running_containers(), 120, every=1)  # before, it has no health
        wait_for("health", is_healthy, 120, every=1)
        assert compose.wait(120 * harness.PATIENCE) == 0
        assert running_containers() == set(SERVICES)
        if ENGINE == "docker":  # podman-compose 1.0 ignores the condition
            passed = next(entry["End"] for entry in health("quptime")["Log"] if entry["ExitCode"] == 0)
            followed = inspected("quptime-web")["State"]["StartedAt"]
            assert datetime.fromisoformat(passed) < datetime.fromisoformat(followed)


def test_an_override_shortens_the_wait_of_a_proxy():
    if ENGINE != "docker":
        return "the override is for Docker"
    with started("Run a node"):
        override = example("A proxy omits a new container", "container-reference")
        pathlib.Path("compose.override.yaml").write_text(override)
        replace_containers()
        wait_for("health", lambda: is_healthy("quptime-web"), 60, every=1)
        web, node = (inspected(name)["Config"]["Healthcheck"] for name in ("quptime-web", "quptime"))
        assert web == node | {"Interval": 10 * 10**9} and node["Interval"] == 50 * 10**9, (web, node)


@contextlib.contextmanager
def host_on_the_link():
    """It has a route to the containers. Its first address is that of a node in the manual."""
    shell("""ip netns add lan; ip link add lan type veth peer eth0 netns lan
        ip addr add 198.51.100.1/24 dev lan; ip link set lan up; ip route add 192.0.2.2 dev lan
        for address in 192.0.2.2/32 198.51.100.2/24; do ip -n lan addr add $address dev eth0; done
        ip -n lan link set eth0 up; ip -n lan route add default via 198.51.100.1""")
    try:
        with harness.in_namespace("lan"):
            listener = socket.create_server(("192.0.2.2", 9901))
        with listener:
            yield
    finally:
        shell("""ip link del lan; ip netns del lan
            for table in quptime quptime-containers; do nft delete table inet $table || :; done""")


def reached_from_the_link(source, targets):
    def is_open(target):
        with harness.in_namespace("lan"), socket.socket() as client:
            client.bind((source, 0))
            client.settimeout(2)
            return client.connect_ex(target) == 0

    return set(filter(is_open, targets))


def load_rules(script):
    """This host's /etc stays as it is."""
    shell(script.replace("/etc/", "./"))


def load_rules_for_containers(vpn_line_of=None):
    """With the name of a page, adds that page's line for a VPN. The link then plays the VPN."""
    rules = commands("Close the private ports")
    if vpn_line_of:
        allowing = re.search(r'(?m)^iifname "wg0".*', (ROOT / f"docs/{vpn_line_of}.md").read_text())[0]
        allowing = allowing.replace("wg0", "lan").replace("10.98.0.1", ON_THE_LINK)
        rules = re.sub(r"(?m)^.* drop$", rf"{allowing}\n\g<0>", rules, count=1)
    load_rules(rules)


def own_addresses():
    """Those of the containers, in the order of SERVICES."""
    return [output(ENGINE, "exec", name, "hostname", "-i").split()[0] for name in SERVICES]


def status_in_network(network, url):
    """What a proxy in a container would get."""
    script = f"import urllib.request as r; print(r.build_opener(r.ProxyHandler({{}})).open({url!r}, timeout=20).status)"
    return int(output(ENGINE, "run", "--rm", "--network", network, "localhost/quptime", "python3", "-c", script))


def test_the_ports_without_a_password_answer_no_other_host():
    with started("Run a node"), host_on_the_link():
        wait_for_login()
        _, web, login = own_addresses()
        reachable = {(ON_THE_LINK, 9902), (web, 9902), (login, 9904)}
        private = {(web, 9900), (web, 9903), *((ON_THE_LINK, port) for port in (9900, 9903, 9904))}
        assert reached_from_the_link("198.51.100.2", reachable | private) == reachable

        for network, address, place in (("container_default", web, "9900/metrics"), ("container_default", web, "9903/"),
                                        ("container_browser", login, "9904/ping")):
            wait_for(place, lambda: get(f"http://localhost:{place}")[0] == 200)
            assert status_in_network(network, f"http://{address}:{place}") == 200


def test_one_line_opens_only_the_metrics():
    with started("Run a node"), host_on_the_link():
        line = wait_for("the advice", lambda: re.search(
            r"add the line (\w+=IP) to \.env", shell("docker logs quptime-web 2>&1")), every=0.5)[1]
        assert example("Scrape the metrics from another host").strip() == line.replace("=IP", "=10.98.0.1")
        shell(f"echo {line.replace('=IP', f'={ON_THE_LINK}')} >>.env")
        replace_containers()
        wait_for_login()
        with harness.in_namespace("lan"):
            wait_for("a scrape", lambda: "quptime_info" in get(f"http://{ON_THE_LINK}:9900/metrics")[1])
        web = own_addresses()[1]
        assert not reached_from_the_link("198.51.100.2", {(web, 9903), (ON_THE_LINK, 9903), (ON_THE_LINK, 9904)})
        assert "closed" not in shell("docker logs quptime-web 2>&1")

        metrics = {(ON_THE_LINK, 9900), (web, 9900)}
        load_rules_for_containers()
        assert not reached_from_the_link("198.51.100.2", metrics)
        load_rules_for_containers(vpn_line_of="container-reference")
        assert reached_from_the_link("198.51.100.2", metrics) == {(ON_THE_LINK, 9900)}


def test_the_rules_of_the_manual_close_the_ports():
    with started("Run a node"), host_on_the_link():
        wait_for_login()
        peers, pages = (ON_THE_LINK, 9901), (ON_THE_LINK, 9902)
        node, _, login = own_addresses()
        targets = {peers, pages, (node, 9901), (login, 9904)}
        assert reached_from_the_link("198.51.100.2", targets) == targets

        load_rules_for_containers()
        assert reached_from_the_link("198.51.100.2", targets) == {peers, pages}
        load_rules(Page("docs/deployment.md").take("On the public internet")[0].text)
        assert reached_from_the_link("198.51.100.2", targets) == {pages}
        assert reached_from_the_link("192.0.2.2", targets) == {peers, pages}
        assert connects("quptime", "192.0.2.2", 9901)
        for url in f"{LOGIN_URL}/ping", "http://localhost:9903/", "http://localhost:9900/metrics":
            assert get(url)[0] == 200, url


def test_a_published_port_opens_the_login_but_not_the_metrics():
    """An override that only publishes the ports, as the manual of 1.8.0 said."""
    with started("Run a node"), host_on_the_link():
        pathlib.Path("compose.override.yaml").write_text(f"""services:
          web: {{ports: ['{ON_THE_LINK}:9900:9900']}}
          cockpit: {{ports: ['{ON_THE_LINK}:9904:9904']}}""")
        replace_containers()
        wait_for_login()
        assert not reached_from_the_link("198.51.100.2", {(ON_THE_LINK, 9900)})
        assert "QUPTIME_METRICS_ADDRESS=" in shell("docker logs quptime-web 2>&1")
        with harness.in_namespace("lan"):
            assert get(f"http://{ON_THE_LINK}:9904/ping")[0] == 200


def test_a_phone_on_a_further_address():
    address = ON_THE_LINK
    url, nonlocal_bind = f"http://{address}:9904", pathlib.Path("/proc/sys/net/ipv4/ip_nonlocal_bind")
    with started("Run a node"), contextlib.ExitStack() as stack:
        override = example("Open it on your phone").replace("10.98.0.1", address)
        pathlib.Path("compose.override.yaml").write_text(override)

        # The address is still missing, as at boot.
        shell("docker compose down; docker compose up -d || :")
        assert "quptime-cockpit" not in running_containers()
        stack.callback(nonlocal_bind.write_text, nonlocal_bind.read_text())
        stack.callback(shell, "rm -f quptime-containers.conf")
        shell(commands("An address that is missing at boot").replace("/etc/sysctl.d/", "./"))
        replace_containers()
        wait_for_quorum()
        password = generated_password()

        stack.enter_context(host_on_the_link())
        login = output(ENGINE, "exec", "quptime-cockpit", "hostname", "-i").split()[0]
        targets = {(address, 9904), (address, 9903), (WORLD, 9904), (login, 9904)}
        assert reached_from_the_link("198.51.100.2", targets) == {(address, 9904), (login, 9904)}
        load_rules_for_containers()
        assert not reached_from_the_link("198.51.100.2", targets)
        load_rules_for_containers(vpn_line_of="containers")
        assert reached_from_the_link("198.51.100.2", targets) == {(address, 9904)}
        guards.log_in(LOGIN_URL, password)

        quctl("quptime", "cluster", "edit", "--cockpit-url", url)
        quctl("quptime", "check", "add", "beat", "backup", "--every", "24h")
        page = stack.enter_context(ServicePage(url, password, "lan"))
        page.log_in(size=(390, 800), stay=True)
        page.send("Page.navigate", url="about:blank")
        replace_containers()
        wait_for_quorum()
        wait_for_login()
        page.follow_from_another_site(f"{url}/#/check/backup")
        page.sees("backup", "main h2")


def test_a_link_at_night_needs_two_taps():
    smtp = harness.SmtpReceiver(WORLD, 25).start()
    with contextlib.ExitStack() as cleanup, started("Run a node"), ServicePage(LOGIN_URL, generated_password()) as page:
        cleanup.callback(smtp.stop)  # a later case needs its port
        page.log_in(size=(390, 800), stay=True)
        page.send("Page.navigate", url="about:blank")
        page.send("Network.clearBrowserCookies")  # as closing the browser does
        replace_containers()
        wait_for_quorum()
        wait_for_login()
        quctl("quptime", "cluster", "edit", "--cockpit-url", LOGIN_URL)
        quctl("quptime", "alert", "add", "smtp", "ops", "--default", *MAIL)
        quctl("quptime", "check", "add", "tcp", "shop", f"{WORLD}:1")
        mail = wait_for("DOWN", lambda: next((mail for mail in smtp.mails if "DOWN shop" in mail.subject), None), 120)

        page.follow_from_another_site(re.search(rf"{LOGIN_URL}/\S+", mail.text)[0])
        page.resize(390, 800)
        page.sees_card("shop is down")
        for button in ".incident button.primary", "dialog button.primary":
            page.until("""const button = document.querySelector(selector);
                return button.innerText == 'Acknowledge' && button.getBoundingClientRect().bottom <= innerHeight
                """, selector=button)
            page.press_mouse(*page.position_of(button))
        page.sees("cknowledged by admin")


def test_a_browser_in_india_gets_its_zone():
    smtp = harness.SmtpReceiver(WORLD).start()
    with started("Run a node"), mock.patch.dict(os.environ, TZ="Asia/Kolkata"), \
            ServicePage(LOGIN_URL, generated_password()) as page:
        page.log_in()
        journey.add_a_check(page, harness.HttpTarget(WORLD).start().url)
        journey.add_a_tested_alert(page, smtp)
        journey.publish_a_page(page)
        assert " IST" in smtp.mails[0].text, smtp.mails[0].text
        shell(commands("Back up with Docker").replace("~", str(WORK)))

    with started("Run a node"):
        shell(f"docker exec -i quptime quctl restore --yes - <{WORK}/quptime.backup")
        assert quctl("quptime", "config", "show").count("Asia/Calcutta") == 2


def test_a_checkout_as_on_windows_builds():
    """Git for Windows converts line ends by default, and a build there sees each file as executable."""
    with checkout() as windows:
        names = output("git", "ls-files", cwd=windows)
        assert not re.findall(r'(?im)(?:^|/)(?:nul|con|prn|aux|com\d|lpt\d)(?:[./].*)?$|.*[<>:"|?*\\].*|.*[. ]$', names)
        shell(f"cd {windows}; git ls-files -z | xargs -0 rm; git -c core.autocrlf=true checkout -q .; chmod -R +x *")
        assert b"\r" not in (windows / "packaging/debian/rules").read_bytes()
        build(windows, "localhost/windows")
    run(ENGINE, "run", "--rm", "localhost/windows", "quptime-cockpit", "--help")


def test_the_browser_service_is_confined():
    if ENGINE == "podman":
        for name in "container_default", "container_browser":
            shell(f"podman network rm --force {name}; podman network create -o isolate=true {name}")
    with started("Run a node"), ServicePage(LOGIN_URL, generated_password()) as page:
        guards.assert_refuses_wrong_logins(LOGIN_URL, page.password)
        guards.assert_refuses_wrong_passes(LOGIN_URL, page.password, lambda expiry: output(
            ENGINE, "exec", "quptime-cockpit", "python3", "-c", guards.SIGN_PASS, "/usr/bin/quptime-cockpit", "/login",
            page.password, str(expiry)))
        old_pass = guards.earn_pass(LOGIN_URL, page.password)
        page.log_in()
        guards.assert_confines_the_session(page)
        said = shell("docker logs quptime-cockpit 2>&1; docker inspect quptime-cockpit")
        assert "Refused a login." in said and "Traceback" not in said and page.password not in said, said

        process = output(ENGINE, "exec", "quptime-cockpit", "cat", "/proc/1/status")
        assert "Uid:\t9901\t" in process and "CapBnd:\t0000000000000000" in process, process
        for path in "/new", "/data/new":
            assert "Read-only" in shell(f"docker exec quptime-cockpit touch {path} 2>&1", 1)
        with socket.socket() as client:
            assert client.connect_ex((WORLD, 9904)) != 0
        address = output(ENGINE, "exec", "quptime-cockpit", "hostname", "-i")
        assert connects("quptime-cockpit", address, 9904)
        assert not connects("quptime-web", address, 9904)

        run(ENGINE, "exec", "quptime-cockpit", "mkdir", "/login/quptime-upload-1")
        shell(commands("Change the password"))
        assert generated_password() != page.password and not guards.accepts_pass(LOGIN_URL, old_pass)
        assert not succeeds("exec", "quptime-cockpit", "ls", "/login/quptime-upload-1")


def test_a_secret_and_tls_through_caddy():
    password = "a password of my own"
    with started("Run a node"), contextlib.ExitStack() as stack:
        pathlib.Path("compose.override.yaml").write_text(example("Choose your own password", "container-reference"))
        shell("""mkdir secrets; echo short >secrets/password
            echo QUPTIME_BROWSER_OPTIONS=--password-file=/run/secrets/password --for-tls-proxy >>.env""")
        replace_containers()
        wait_for("the error", lambda: "is too weak" in shell("docker logs quptime-cockpit 2>&1"), every=0.5)
        pathlib.Path("secrets/password").write_text(password + "\n")
        replace_containers()
        wait_for_login()

        # For this name, Caddy makes its own certificate.
        site = example("Add TLS", "web").replace("admin.example.org", "admin.localhost")
        pathlib.Path("Caddyfile").write_text("{\nadmin off\nskip_install_trust\n}\n" + site)
        caddy = stack.enter_context(subprocess.Popen(["caddy", "run"], env=os.environ | {"HOME": os.getcwd()}))
        stack.callback(caddy.kill)
        wait_for("Caddy", lambda: shell("curl -fsk --noproxy '*' https://admin.localhost/ping || :"), every=0.5)
        page = stack.enter_context(ServicePage("https://admin.localhost", password))
        page.send("Security.setIgnoreCertificateErrors", ignore=True)
        page.log_in()
        page.sees("First steps")
        assert [cookie["secure"] for cookie in page.send("Network.getCookies")["cookies"]] == [True]


def test_the_image_and_the_services_stay_small():
    target = harness.HttpTarget(WORLD).start()
    with started("Run a node"), ServicePage(LOGIN_URL, generated_password()) as page:
        shell(f"docker exec quptime sh -ec 'for n in $(seq 50); do quctl check add http c$n {target.url}?$n; done'")
        page.log_in()
        page.sees("50 checks are up", "h1")
        usage = output(ENGINE, "stats", "--no-stream", "--format", "{{.MemUsage}}", *SERVICES)
        units = {"kB": 1000, "KiB": 2**10, "MB": 10**6, "MiB": 2**20}
        memory = [float(n) * units[unit] / 2**20 for n, unit in re.findall(r"(?m)^([\d.]+)(\w+)", usage)]
        size = int(output(ENGINE, "image", "inspect", "--format", "{{.Size}}", "localhost/quptime")) / 10**6
        print(f"# image: {size:.0f} MB; memory of {SERVICES}: {memory} MiB")
        assert len(memory) == 3 and sum(memory) < 50 and size < 185


def test_removing_the_trial_keeps_the_real_node():
    with started("Run a node"):
        shell(commands("Try three nodes"))
        shell("docker compose -p quptime-trial -f three-nodes.yaml down -v")
        if ENGINE == "docker":
            shell("docker compose -f three-nodes.yaml down -v --remove-orphans")
        assert running_containers() == set(SERVICES)


def test_an_import_and_a_mounted_file():
    for folder in "app/data", "monitoring":
        os.makedirs(folder)
    with started("Run a node"), contextlib.closing(sqlite3.connect("app/data/kuma.db")) as database:
        os.chmod("app/data/kuma.db", 0o600)
        database.executescript("PRAGMA journal_mode=WAL;" + (ROOT / "tests/data/import/kuma.sql").read_text())
        shell("docker create --name uptime-kuma localhost/quptime; docker cp app uptime-kuma:/")
        script = commands("Import from Uptime Kuma")
        shell(script)
        assert not checks()
        shell(script.splitlines()[-1].replace("--dry-run", ""))
        assert checks() >= {"web", "api", "db", "backup"}

        pathlib.Path("monitoring/main.yaml").write_text(
            "checks: [{name: ssh, type: tcp, target: '127.0.0.1:22'}]\n"
            "alerts: [{name: ops, type: smtp, smtp_host: 127.0.0.1, smtp_from: a@example.org, smtp_to: [b@example.org]}]\n")
        shell(commands("Apply a mounted file").replace("--dry-run", "--yes"), HAS_CHANGES)
        assert checks() == {"ssh"}


def import_in_both_browsers(path, in_kuma):
    for browser in ServicePage, FirefoxServicePage:
        with started("Run a node"), browser(LOGIN_URL, generated_password()) as page:
            page.log_in()
            page.go("checks")
            importer.preview_kuma(page, path)
            importer.toggle_pages(page, "Import 498 checks and 2 status pages?")
            for text in "is public at once", "is set to insecure", *(f'loses "{name}"' for name in kuma_site.LOST):
                page.sees(text, "dialog")
            assert "hunter" not in page.run("return scope.textContent")
            page.click("Import")
            page.click("Enable 496 probes")
            page.sees("Enabled 496 probes", "dialog")

            listed = json.loads(quctl("quptime", "--json=short", "check", "list"))
            assert len(listed) == 498
            assert kuma_site.DATABASES.items() <= {(check["name"], check["type"]) for check in listed}
            kuma_site.assert_same_pages(lambda file: get(f"http://127.0.0.1:9902{file}")[1], in_kuma)
            assert len(json.loads(quctl("quptime", "--json=short", "page", "list"))) == len(in_kuma)


def test_a_kuma_installation_arrives_whole():
    with tempfile.TemporaryDirectory() as place:
        import_in_both_browsers(kuma_site.write_all(pathlib.Path(place)), kuma_site.seen_in_kuma())


def test_a_released_image_is_never_replaced_by_a_build():
    build_image()
    image = "localhost/released:1.2.3"
    shell(f"""mkdir released; ./released-compose {image} >released/compose.yaml
        printf 'FROM localhost/quptime\\nENV ORIGIN=release\\n' >released/Dockerfile; docker build -t {image} released""")
    for script in ("cd released; docker compose -f compose.yaml up -d",
                   f"export QUPTIME_IMAGE={image}\n" + commands("Run a node")):
        try:
            shell(script)
            for name in "quptime", "quptime-web":
                assert output(ENGINE, "exec", name, "printenv", "ORIGIN") == "release"
        finally:
            clean_up()


def test_the_archive_from_a_container_runs_on_a_host():
    folder = WORK / f"from-{ENGINE}"
    with contextlib.ExitStack() as stack:
        with uplink():
            if not (folder / "install").exists():
                shell("git -C ../.. archive --prefix='build-download/a copy/' HEAD | tar -x")  # as downloaded
                run("build-download/a copy/tools/package", "--container", "--no-applet", "--output", folder)
            node = stack.enter_context(booted("trixie", 1, folder)).nodes[0]
        assert not output(ENGINE, "ps", "--all", "--quiet")
        apt(node, "install ca-certificates tzdata")
        node.sh(f"/srv/{folder.name}/install /srv/{folder.name} --archive --unsigned", timeout=600)
        node.init()
        node.quctl("check", "add", "icmp", "itself", node.address, "--interval", "1s")
        wait_for("a probe", lambda: node.check_state("itself")["state"] == "up", 60)


def test_three_containers_alert():
    smtp, web = harness.SmtpReceiver(WORLD, 25).start(), harness.HttpTarget(WORLD, 8080).start()
    with started("Try three nodes"):
        for name in NAMES:
            process = output(ENGINE, "exec", name, "cat", "/proc/1/status")
            assert "Uid:\t9901\t" in process and "CapBnd:\t0000000000000000" in process, process
        quctl("bravo", "alert", "add", "smtp", "ops", "--default", *MAIL)
        quctl("bravo", "check", "add", "http", "homepage", web.url, "--interval", "3s")
        quctl("bravo", "check", "add", "icmp", "ping", WORLD, "--interval", "3s")
        wait_for("three votes for both checks", lambda: [(check["state"], check["ok"]) for check in json.loads(
            quctl("charlie", "--json=short", "status"))["checks"]] == [("up", 3)] * 2, 60, every=1)
        web.status = 500
        wait_for("DOWN", lambda: smtp.subjects("DOWN homepage"), 60)

        replace_containers("-p quptime-trial -f three-nodes.yaml")
        web.status = 200
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED homepage"), 120)
        print(f"# {smtp.subjects()}")
        assert len(smtp.subjects("DOWN")) == len(smtp.subjects("RECOVERED")) == 1


if __name__ == "__main__":
    with running(), checkout() as source:
        os.chdir(source / "packaging/container")
        harness.main(globals())
