# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the container's browser service gives to a visitor without a valid login. It takes the service's URL, so that
it runs with this host's Cockpit and with that of the image."""

import base64
import contextlib
import http.client
import json
import socket
import time
import urllib.parse
from concurrent.futures import ThreadPoolExecutor

from harness import HANG_SECONDS, wait_for

LOGIN = "/cockpit/login"
OUR_SCRIPT = "/cockpit/@localhost/quptime/host.js"
DAY = 86400
PENDING_MAX = 9  # Cockpit drops logins while ten are pending


def request(url, path, **headers):
    """Returns the status, the body and the header Set-Cookie."""
    address = urllib.parse.urlsplit(url).netloc
    with contextlib.closing(http.client.HTTPConnection(address, timeout=HANG_SECONDS)) as connection:
        connection.request("GET", path, headers=headers)
        response = connection.getresponse()
        return response.status, response.read(), response.getheader("Set-Cookie", "")


def basic(credentials):
    return "Basic " + base64.b64encode(credentials.encode()).decode()


def log_in(url, password):
    """Returns the header Set-Cookie."""
    status, _, cookie = request(url, LOGIN, Authorization=basic(f"admin:{password}"))
    assert status == 200, status
    return cookie


def opens_a_session(url, cookie, origin):
    """Whether a WebSocket gets Cockpit's greeting for a user who is logged in."""
    address = urllib.parse.urlsplit(url)
    with socket.create_connection((address.hostname, address.port), HANG_SECONDS) as client:
        client.sendall(f"GET /cockpit/socket HTTP/1.1\r\nHost: {address.netloc}\r\nOrigin: {origin}\r\n"
                       f"Cookie: {cookie}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
                       f"Sec-WebSocket-Key: {'A' * 22}==\r\nSec-WebSocket-Version: 13\r\n"
                       "Sec-WebSocket-Protocol: cockpit1\r\n\r\n".encode())
        with client.makefile("rb") as stream:
            if b" 101 " not in stream.readline():
                return False
            http.client.parse_headers(stream)
            size = stream.read(2)[1]
            if size == 126:  # RFC 6455, 5.2
                size = int.from_bytes(stream.read(2), "big")
            return "csrf-token" in json.loads(stream.read(size))


def reads_the_page(url, cookie):
    return b"org.quptime1" in request(url, OUR_SCRIPT, Cookie=cookie)[1]


def assert_refuses_wrong_logins(url, password):
    wrong = [basic(each) for each in ("admin:wrong", "admin:", f"root:{password}", f"admin:{password[:-1]}",
                                      f"admin:{password}x", f"admin:\0{password}")]
    malformed = ["Basic x", "Basic %%%%", basic(password), "Basic", "Bearer x", "Negotiate", "tls-cert x"]
    attempts = [{"Authorization": header} for header in wrong + malformed] + [{}]
    with ThreadPoolExecutor(PENDING_MAX) as pool:
        answers = pool.map(lambda headers: request(url, LOGIN, **headers), attempts)
        for headers, (status, _, cookie) in zip(attempts, answers):
            assert status == 401 and (not cookie or "=deleted" in cookie), (headers, status, cookie)

    # "Connect to" names the service's own port, so that even a failure of this guard reaches nothing else.
    remote = f"/cockpit+={urllib.parse.urlsplit(url).netloc}/login"
    assert request(url, remote, Authorization=basic(f"admin:{password}"))[0] != 200
    for cookie in "other=1", "cockpit=" + base64.b64encode(b"v=2;k=0").decode():
        assert not reads_the_page(url, cookie) and not opens_a_session(url, cookie, url)


def earn_pass(url, password):
    status, body, _ = request(url, LOGIN, Authorization=basic(f"admin:{password}\0stay"))
    assert status == 200, status
    return json.loads(body)["login-data"]["pass"]


def accepts_pass(url, given):
    status, body, cookie = request(url, LOGIN, Authorization=f"Bearer {given}")
    if status == 200:
        assert reads_the_page(url, cookie.partition(";")[0])
        assert "login-data" not in json.loads(body), "the pass was renewed"
    else:
        assert status == 401 and (not cookie or "=deleted" in cookie), (given, status, cookie)
    return status == 200


# It prints a pass with the service's own key: python3 -c SIGN_PASS PROGRAM STATE PASSWORD EXPIRY
SIGN_PASS = """import pathlib, runpy, sys
program, (state, password, expiry) = runpy.run_path(sys.argv[1]), sys.argv[2:]
print(program["sign_pass"](program["provide_key"](pathlib.Path(state, "pass-key"), password), password, int(expiry)))"""


def assert_refuses_wrong_passes(url, password, sign):
    """sign(expiry) runs SIGN_PASS where the service runs, so that the test need not wait for 30 days."""
    now = int(time.time())
    right = earn_pass(url, password)
    expiry, signature = right.split(".")
    assert 0 <= int(expiry) - now - 30 * DAY <= HANG_SECONDS and password not in right, right
    assert accepts_pass(url, right) and accepts_pass(url, sign(now + DAY))

    expired, too_long = sign(now - 1), sign(now + 40 * DAY)
    altered = [f"{int(expiry) + 1}.{signature}", f"0{right}", f"{right}0", right[:-1], f"{expiry}.",
               f"{expiry}.{int(signature, 16) ^ 1:064x}", f"{'9' * 2000}.{signature}"]
    wrong = [expired, too_long, *altered, password, basic(f"admin:{password}").split()[1]]
    with ThreadPoolExecutor(PENDING_MAX) as pool:
        as_password = pool.submit(request, url, LOGIN, Authorization=basic(f"admin:{right}"))
        assert not any(pool.map(lambda given: accepts_pass(url, given), wrong))
        assert as_password.result()[0] == 401


def assert_confines_the_session(page):
    """Takes a ServicePage that is logged in, and logs out."""
    url = page.url
    stored, = page.send("Network.getCookies")["cookies"]
    assert stored["httpOnly"] and stored["sameSite"] == "Strict", stored
    cookie = f"{stored['name']}={stored['value']}"
    assert reads_the_page(url, cookie) and opens_a_session(url, cookie, url)
    for origin in "http://foreign.example", url.rpartition(":")[0] + ":9902", "null":
        assert not opens_a_session(url, cookie, origin), origin
    for other in "system/terminal", "shell/index", "users/index":
        assert request(url, f"/cockpit/@localhost/{other}.html", Cookie=cookie)[0] == 404, other

    page.click("Log out")
    page.wait_for_login_form()
    wait_for("the end of the session", lambda: not reads_the_page(url, cookie))
    assert not opens_a_session(url, cookie, url)
