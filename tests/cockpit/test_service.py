#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""packaging/container/quptime-cockpit with this host's Cockpit and a plain daemon. It needs no container engine."""

import contextlib
import os
import pathlib
import pwd
import runpy
import subprocess
from concurrent.futures import ThreadPoolExecutor

from service import PROGRAM, Service, ServicePage

import guards
import harness
import service_journey as journey
from harness import Cluster
from test_http import HTTP


def test_from_the_login_to_an_acknowledged_outage():
    shop, smtp, port = harness.HttpTarget().start(), harness.SmtpReceiver().start(), harness.free_port()
    with Cluster(1, timing="confirm-delay=200ms") as cluster:
        node = cluster.nodes[0]
        node.more_env["QUPTIME_CONTAINER"] = "1"
        cluster.up()
        service = cluster.cleanup.enter_context(Service(node, f"--public-port={port}"))
        page = cluster.cleanup.enter_context(ServicePage(service.url, service.password))
        page.log_in()
        assert page.evaluate("document.title") == "Nothing is monitored — quptime"
        journey.try_a_check(page, f"http://localhost:{port}/", "localhost is the container itself")
        journey.add_a_check(page, shop.url)
        journey.add_a_tested_alert(page, smtp)
        journey.publish_a_page(page)
        page.sees("This host does not serve the pages. Start the container")

        web = subprocess.Popen([HTTP, f"--public=127.0.0.1:{port}"], env=node.env(), preexec_fn=harness.die_with_parent)
        cluster.cleanup.callback(web.terminate)
        shop.status = 503
        node.quctl("check", "edit", "shop", "--interval=2s", "--timeout=2s")
        journey.acknowledge_from_the_mail(page, smtp, pwd.getpwuid(os.getuid()).pw_name)
        journey.find_no_advice_for_a_host(page)
        page.go("pages")
        journey.follow_the_link_of_the_page(page)
        guards.assert_confines_the_session(page)


def test_the_page_outlasts_the_daemon_and_the_service():
    with Cluster(1) as cluster, Service(node := cluster.up().nodes[0]) as service, \
            ServicePage(service.url, service.password) as page:
        def read_now():
            page.run("window.cockpit.dispatchEvent('visibilitychange')")

        page.log_in()
        node.stop()
        read_now()
        page.sees("quptime is not running")
        page.sees("Log out")
        node.start()
        read_now()
        page.sees("First steps")

        service.stop()
        page.sees("The browser has no connection")
        service.start()
        page.type_login()


def test_wrong_logins_get_nothing():
    with Cluster(1) as cluster, Service(cluster.nodes[0]) as service:
        guards.assert_refuses_wrong_logins(service.url, service.password)
        assert "Secure" not in guards.log_in(service.url, service.password)
        log = service.log.read_text()
        assert "Refused a login." in log and "Traceback" not in log, log
        for path in service.log, f"/proc/{service.process.pid}/cmdline", f"/proc/{service.process.pid}/environ":
            assert service.password[:-1].encode() not in pathlib.Path(path).read_bytes(), path


def test_a_secret_behind_a_proxy():
    password = "größer: als zwölf"
    with Cluster(1) as cluster:
        secret = cluster.base / "secret"
        secret.write_bytes(f"\ufeff{password}\r\n".encode())  # as an editor of Windows saves it
        Service(cluster.nodes[0]).start().stop()  # generates a password
        with Service(cluster.nodes[0], f"--password-file={secret}", "--for-tls-proxy") as service:
            cookie, *attributes = guards.log_in(service.url, password).split("; ")
            assert "Secure" in attributes, attributes
            assert guards.opens_a_session(service.url, cookie, service.url.replace("http:", "https:"))
            assert not guards.opens_a_session(service.url, cookie, service.url)
            assert not (service.state / "password").exists()


def test_a_bad_secret_stops_the_service():
    with Cluster(1) as cluster:
        secret = cluster.base / "secret"
        service = Service(cluster.nodes[0], f"--password-file={secret}")
        for content, cause in ((None, "No such file"), (b"", "too weak"), (b"hunter-1234\n", "too weak"),
                               (b"ab" * 20, "too weak"), (b"hunter-12345\nmore\n", "one line"),
                               ("hunter-12345".encode("utf-16"), "UTF-8"), (b"hunter" * 200, "larger than")):
            if content is not None:
                secret.write_bytes(content)
            done = subprocess.run(service.command, env=service.env, capture_output=True, text=True,
                                  timeout=harness.HANG_SECONDS)
            line, = done.stderr.splitlines()
            assert done.returncode == 1 and cause in line and str(secret) in line and "hunter" not in line, done
        assert not (service.state / "password").exists()


def test_a_start_keeps_the_password_and_removes_uploads():
    with Cluster(2) as cluster:
        with Service(cluster.nodes[0]) as service, Service(cluster.nodes[1]) as other:
            password = service.password
            assert password != other.password and (service.state / "password").stat().st_mode & 0o077 == 0
        upload = service.spool / "quptime-upload-1/kuma.db"
        foreign = [service.spool / name for name in ("cockpit/file", "quptime-20270103T165436Z.backup",
                                                     "quptime-upload-1.backup", "quptime-backups/monday")]
        for path in upload, *foreign:
            path.parent.mkdir(exist_ok=True)
            path.touch()
        with service:
            assert service.password == password
            assert all(path.exists() for path in foreign) and not upload.exists()
            assert len(list(service.spool.glob("quptime-cockpit-*"))) == 1


def test_a_flood_of_logins_leaves_a_few_lines():
    def attempt(_):
        with contextlib.suppress(OSError):  # Cockpit may drop the connection
            guards.request(service.url, guards.LOGIN, Authorization=guards.basic("admin:wrong"))

    with Cluster(1) as cluster, Service(cluster.nodes[0]) as service:
        with ThreadPoolExecutor(2 * guards.PENDING_MAX) as pool:
            list(pool.map(attempt, range(300)))
        assert not guards.opens_a_session(service.url, "other=1", "http://foreign.example")
        harness.wait_for("the next message", lambda: "foreign.example" in service.log.read_text())
        log = service.log.read_text()
        assert log.count("Refused a login.") == 1 and len(log.splitlines()) < 10, log


def test_the_log_has_a_limit_for_each_hour():
    program = runpy.run_path(PROGRAM)
    now = 0

    def lines():
        nonlocal now
        yield from (b"a" * n + b"\n" for n in range(1000, 1100))
        now = 3600
        yield from (b"dropped: %d\n" % n for n in range(100))

    *first_hour, note, last = program["thin_out"](lines(), lambda: now)
    assert first_hour == [b"a" * 400 + b"\n"] * 30 and b"Omitted 70 " in note and last == b"dropped: 0\n"


NGINX = """daemon off; pid nginx.pid; error_log stderr; events {{}}
http {{ access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .;
        scgi_temp_path .; proxy_buffering off; proxy_http_version 1.1; {servers} }}"""
PASS_HOST = "proxy_set_header Host $http_host;"
PASS_SOCKETS = "proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;"


def test_the_page_names_the_mistakes_of_a_proxy():
    harness.need("nginx")
    with Cluster(1) as cluster, Service(cluster.up().nodes[0]) as service:
        add_password = f'proxy_set_header Authorization "{guards.basic(f"admin:{service.password}")}";'
        variants = PASS_HOST, PASS_SOCKETS, PASS_HOST + PASS_SOCKETS, PASS_HOST + PASS_SOCKETS + add_password
        ports = {lines: harness.free_port() for lines in variants}
        (cluster.base / "nginx.conf").write_text(NGINX.format(servers="".join(
            f"server {{ listen 127.0.0.1:{port}; location / {{ proxy_pass {service.url}; {lines} }} }}"
            for lines, port in ports.items())))
        nginx = subprocess.Popen(["nginx", "-p", cluster.base, "-c", "nginx.conf", "-g", "master_process off;"],
                                 preexec_fn=harness.die_with_parent)
        cluster.cleanup.callback(nginx.terminate)
        *wrong, right, with_password = (f"http://127.0.0.1:{port}" for port in ports.values())
        harness.wait_for("nginx", lambda: guards.request(right, "/ping")[0] == 200)
        for url in wrong:
            with ServicePage(url, service.password) as page:
                page.log_in()
                page.sees("A proxy must pass WebSockets")
                page.run("window.hasStayed = true")
                page.send("Emulation.setVirtualTimePolicy", policy="advance", budget=60000)
                page.until("return performance.now() > 30000")
                assert page.evaluate("window.hasStayed") and "keeps trying" not in page.text()
        with ServicePage(right, service.password) as page:
            page.log_in()
            page.sees("First steps")

            page.open(with_password)
            page.sees("First steps")
            page.click("Log out")
            page.wait_for_login_form()


def test_a_daemon_before_the_last_release_is_refused():
    version = subprocess.check_output([harness.QUPTIMED, "--version"]).split()[-1]
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.stop()
        node.programs = cluster.base
        (node.programs / "quctl").symlink_to(harness.QUCTL.resolve())
        daemon = node.programs / "quptimed"
        daemon.write_bytes(harness.QUPTIMED.read_bytes().replace(version + b"\0", b"1.8.0\0"))
        daemon.chmod(0o755)
        node.start()
        with Service(node) as service, ServicePage(service.url, service.password) as page:
            page.log_in()
            page.sees("The daemon has version 1.8.0, but this page needs 2.0.0 or later")


if __name__ == "__main__":
    harness.main(globals())
