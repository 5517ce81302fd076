#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks of PostgreSQL and MySQL against false servers, with the real daemon and the real quptime-probe.
test_sql.py has the real servers."""

import base64
import contextlib
import json
import math
import os
import pathlib
import select
import shlex
import shutil
import signal
import socket
import time
from concurrent.futures import ThreadPoolExecutor

import harness
from harness import BUILD, QUCTL, QUPTIMED, Cluster, wait_for
from sql_mocks import Mock, MySqlMock, PostgresMock, make_certificate

PROGRAM = BUILD / "src" / "sql-client" / "quptime-probe"
EXEC_PROGRAM = shlex.join(["exec", str(PROGRAM)])
PASSWORD = "planted-77e1-password"
WITHHELD = "abstained: the connection has no TLS, so the password was not sent"
NO_METHOD = "abstained: this node lacks the account's login method"
DIED = "abstained: quptime-probe has ended without a result"


class Prober(Cluster):
    """One node. With `own_program`, it runs from a tree in which the test writes the program."""

    def __init__(self, own_program=False):
        super().__init__(1, timing="confirm-delay=200ms")
        self.node = self.nodes[0]
        self.program = self.base / "libexec" / "quptime-probe"
        if own_program:
            self.node.programs = self.base / "bin"
            self.node.programs.mkdir()
            self.program.parent.mkdir()
            shutil.copy(QUPTIMED, self.node.programs)
            (self.node.programs / "quctl").symlink_to(QUCTL)
        self.up()

    def write_program(self, text):
        self.program.write_text(text)
        self.program.chmod(0o755)

    def vote(self, kind, mock, *words, password=PASSWORD):
        login = ["--user", "monitor", "--password-file", "-"] if password else []
        done = self.node.quctl("--json=short", "check", "add", kind, "db", mock.target, *login, *words, "--dry-run",
                               input=password, check=False)
        assert done.stdout and PASSWORD not in done.stdout + done.stderr + self.node.text(), done
        return json.loads(done.stdout)["votes"][0]

    def expect(self, start, kind, mock, *words, **more):
        """Runs the mock for one trial, whose vote must begin like that. On a busy machine, a node may rightly
        abstain from one trial."""
        def fair_vote():
            vote = self.vote(kind, mock, *words, **more)
            said = f"{vote['result']}: {vote['detail']}"
            was_busy = (vote.get("reason") or {}).get("kind") in ("overloaded", "stalled")
            return said if said.startswith(start) or not was_busy else None

        with mock:
            said = wait_for("a vote", fair_vote)
        assert said.startswith(start), (said, start, words)
        return said

    def expect_vote(self, start):
        """Of the stored check "db"."""
        def has_vote():
            vote = json.loads(self.node.quctl("--json=short", "why", "db", check=False).stdout)["votes"][0]
            if not (said := f"{vote['result']}: {vote['detail']}").startswith(start):
                raise harness.Failure(said)
            return True
        wait_for(f"the vote {start}", has_vote)

    def children(self):
        tasks = pathlib.Path(f"/proc/{self.node.process.pid}/task")
        return [int(pid) for task in tasks.glob("*/children") for pid in task.read_text().split()]

    def held(self):
        """Its processes, with zombies, and its sockets. Only root can see the latter."""
        with contextlib.suppress(PermissionError):
            links = [os.readlink(fd) for fd in pathlib.Path(f"/proc/{self.node.process.pid}/fd").iterdir()]
            return len(self.children()), sum(link.startswith("socket:") for link in links)
        return len(self.children()), 0

    def waiting_program(self, mock):
        wait_for("the program has spoken", lambda: b"monitor" in mock.heard)
        return wait_for("one program", lambda: len(pids := self.children()) == 1 and pids[0])


def expect_password_needs_trust(kind, mock_class):
    with Prober() as prober:
        right, ca = make_certificate(prober.base, "localhost")
        other, other_ca = make_certificate(prober.base, "other.test")
        for context, words, start in (
            (None, [], WITHHELD),
            (None, ["--ca", ca], "failed: the server offers no TLS"),
            (right, [], "abstained: TLS: certificate issuer is not trusted"),
            (other, [], "abstained: TLS: certificate is not valid for localhost"),
            (right, ["--ca", other_ca], "failed: TLS: "),
            (other, ["--ca", other_ca], "failed: TLS: "),
            (right, ["--ca", ca], "ok: "),
            (other, ["--insecure"], "ok: "),
            (None, ["--insecure"], "ok: "),
        ):
            mock = mock_class(mock_class.collect_password, context)
            prober.expect(start, kind, mock, *words)
            assert (PASSWORD.encode() in mock.heard) == (start == "ok: "), (words, mock.heard)
            assert mock.accepted == 1 and (kind != "mysql" or mock.finished == 1), words

        for context, words, start in (
            (None, [], "ok: answers; no login was tried"),
            (other, [], "ok: answers; no login was tried"),
            (None, ["--ca", ca], "failed: the server offers no TLS"),
        ):
            prober.expect(start, kind, mock_class(mock_class.collect_password, context), *words, password=None)


def test_postgres_password_needs_trust():
    expect_password_needs_trust("postgres", PostgresMock)


def test_mysql_password_needs_trust():
    expect_password_needs_trust("mysql", MySqlMock)


def test_an_unknown_certificate_fails_only_a_check_that_has_verified_one():
    """The nodes have no CA for the server. So the check verifies it by --ca, and then loses that."""
    unknown = "TLS: certificate issuer is not trusted"

    def edit(*words):
        prober.node.quctl("check", "edit", "db", *words, "--password", PASSWORD)

    def expect_outage():
        prober.all_see("db", "down")
        n_before = server.ended
        wait_for("two more probes", lambda: server.ended >= n_before + 2)
        prober.expect_vote(f"failed: {unknown}")

    with Prober() as prober:
        context, ca = make_certificate(prober.base, "localhost")
        with PostgresMock(PostgresMock.collect_password, context) as server, \
                PostgresMock(PostgresMock.collect_password, context) as other:
            prober.node.quctl("check", "add", "postgres", "db", server.target, "--user", "monitor",
                              "--password", PASSWORD, "--interval", "1s", "--unstable", "off")
            prober.expect_vote(f"abstained: {unknown}")
            assert PASSWORD.encode() not in server.heard

            edit("--ca", ca)
            prober.all_see("db", "up")
            edit("--ca", "")
            expect_outage()
            prober.node.stop()
            prober.node.start()
            expect_outage()
            prober.node.quctl("check", "disable", "db")
            prober.node.quctl("check", "enable", "db")
            expect_outage()

            edit("--ca", ca)
            prober.all_see("db", "up")
            edit("--ca", "", "--target", other.target)
            prober.expect_vote(f"abstained: {unknown}")

            edit("--ca", ca, "--ignore-expiry")
            prober.expect_vote("ok: ")
            edit("--ca", "")
            prober.expect_vote(f"failed: {unknown}")
            prober.node.stop()


def test_mysql_is_verified_if_it_names_no_method():
    def refuse(mock):
        mock.begin()
        mock.fail(1045, "Access denied")

    def admit(mock):
        mock.begin()
        mock.accept()
        mock.send(mock.OK)

    with Prober() as prober:
        other, ca = make_certificate(prober.base, "other.test")
        for script in refuse, admit:
            prober.expect("failed: TLS: ", "mysql", MySqlMock(script, other), "--ca", ca, password=None)
        prober.expect(NO_METHOD, "mysql", MySqlMock(refuse, other), "--insecure")


def test_parsec_is_declined_at_once():
    """MariaDB 11.6 and later count an error if the first answer is empty and the second has no signature."""
    def demand_parsec(mock):
        mock.begin()
        mock.fail(1045 if mock.demand("parsec") else 1040, "")

    with Prober() as prober:
        prober.expect("ok: ", "mysql", MySqlMock(demand_parsec), password=None)
        prober.expect(WITHHELD, "mysql", MySqlMock(demand_parsec))


def test_postgres_causes():
    """The words of the server contain the password, so no reason may quote them."""
    def before_login(*error):
        return PostgresMock(lambda mock: (mock.begin(), mock.fail(*error)))

    def after_login(*error):
        return PostgresMock(lambda mock: (mock.begin(), mock.accept(), mock.fail(*error)))

    with Prober() as prober:
        for mock, start in (
            (before_login("53300", f"zu viele {PASSWORD}"), "failed: the server has too many connections"),
            (before_login("53300", "zu viele", "InitializeSessionUserId"), "abstained: the account has reached"),
            (before_login("57P03", "the database system is starting up"), "failed: the server is starting"),
            (before_login("57P03", "das Datenbanksystem startet"), "failed: the server takes no clients (error 57P03)"),
            (before_login("28P01", PASSWORD), "abstained: the server refuses the user or the password"),
            (before_login("3D000", PASSWORD), "abstained: the server has no such database"),
            (before_login("08P01", PASSWORD), "abstained: the server refuses the login (error 08P01)"),
            (after_login("08P01", "pgbouncer cannot connect to server"), "failed: the pooler gets no connection"),
            (after_login("08P01", PASSWORD), "failed: the server reports a failure (error 08P01)"),
            (PostgresMock(lambda mock: (mock.begin(), mock.demand(99))), NO_METHOD),
            (PostgresMock(lambda mock: (mock.begin(), mock.demand(7))), NO_METHOD),
            (PostgresMock(lambda mock: (mock.begin(), mock.demand(10, b"OTHER\0\0"))), NO_METHOD),
            (PostgresMock(lambda mock: mock.client.sendall(b"Ecould not fork\0")), "failed: the server is out of"),
        ):
            prober.expect(start, "postgres", mock, "--insecure")

        # Neither a withheld password nor a missing one hides what the server tells anyone.
        full = "failed: the server has too many connections"
        assert prober.expect(full, "postgres", before_login("53300", "sorry")) == full
        assert prober.expect(full, "postgres", before_login("53300", "sorry"), password=None) == f"{full}: sorry"


def test_pooler_causes():
    """The texts are those of PgBouncer 1.24, Pgpool-II and Supavisor. test_poolers.py has the first two for real."""
    def cached(words):
        return "08P01", f"server login has been failing, cached error: {words} (server_login_retry)"

    def says(error):
        return PostgresMock(lambda mock: (mock.begin(), mock.fail(*error)))

    refusals = (
        cached('password authentication failed for user "monitor"'),
        cached('role "monitor" is not permitted to log in'),
        cached('database "shop" does not exist'),
        ("08P01", "client connections exceeded (max_user_client_connections)"),
        ("XX000", "failed to authenticate with backend using SCRAM"),
        ("XX000", "(EADDRNOTALLOWED) address not in tenant allow_list: {192, 0, 2, 1}"),
    )
    failures = (
        cached("connect failed"),
        cached("sorry, too many clients already"),
        ("08P01", "client connections exceeded (max_db_client_connections)"),
        ("08P01", "no memory for pool"),
        ("XX000", "failed to create a backend connection"),
        ("XX000", "(EAUTHQUERY) authentication query failed"),
        ("XX000", "(ESUBSCRIBERETRIES) failed to subscribe to tenant after multiple retries. Terminating"),
    )
    with Prober() as prober:
        for errors, with_password, without in (refusals, "abstained: ", "ok: "), (failures, "failed: ", "failed: "):
            for error in errors:
                prober.expect(with_password, "postgres", says(error), "--insecure")
                prober.expect(without, "postgres", says(error), password=None)


UNKNOWN_USER = "(EAUTHQUERY) user not found in the database"
DEAD_DATABASE = "(EAUTHQUERY) authentication query failed: connection to database not available"
BLOCK = ("(ECIRCUITBREAKER) failed to retrieve database credentials after multiple attempts, "
         "new connections are temporarily blocked")
BLOCKS = "abstained: the pooler blocks logins"
CUT_OFF = "failed: the pooler gets no connection"
NO_USER = "abstained: the server has no such user"


class Supavisor(PostgresMock):
    """Refuses each login with .error, in the words of version 2.9. Without that, it serves."""

    def __init__(self, error=None):
        super().__init__(Supavisor.admit)
        self.error = error

    def admit(self):
        if not (error := self.error):
            return self.collect_password()
        self.begin()
        self.fail("XX000", error)


def test_supavisor_causes():
    with Prober() as prober:
        for error, start in (
            (UNKNOWN_USER, NO_USER),
            ("(EAUTHQUERY) unsupported or invalid secret format", "abstained: the account is locked, or its password"),
            ("(EAUTHQUERY) MD5 secrets are not supported for auth_query", "abstained: the pooler cannot use the"),
            ("(ENOIDENTIFIER) no tenant identifier provided", "abstained: the pooler needs the project"),
            ("(ENOTFOUND) tenant/user monitor.shop not found", "abstained: the pooler at this host knows no such"),
            ("Tenant or user not found", "abstained: the pooler at this host knows no such"),
            ('(EINVALIDUSERINFO) Authentication error, reason: "Invalid format for user or db_name"',
             "abstained: the pooler rejects the name"),
            ("(EMAXCONNSESSION) max clients reached in session mode", "failed: the server has too many connections"),
            ("(EMAXCONN) max client connections reached, limit: 200", "failed: the server has too many connections"),
            (DEAD_DATABASE, CUT_OFF),
            ('(EAUTHQUERY) auth_query connection failed: password authentication failed for user "pooler"', CUT_OFF),
            (BLOCK, BLOCKS),
            ("(ECIRCUITBREAKER) too many authentication failures, new connections are temporarily blocked", BLOCKS),
        ):
            prober.expect(start, "postgres", Supavisor(error), "--insecure")
        prober.expect(BLOCKS, "postgres", Supavisor(BLOCK), password=None)


def test_the_block_of_supavisor_repeats_the_last_login():
    def expect(error, start, state):
        pooler.error, n_before = error, pooler.ended
        wait_for("two more probes", lambda: pooler.ended >= n_before + 2)
        prober.expect_vote(start)
        prober.all_see("db", state)

    with Prober() as prober, Supavisor() as pooler:
        prober.node.quctl("check", "add", "postgres", "db", pooler.target, "--user", "monitor", "--password", "secret",
                          "--insecure", "--interval", "1s", "--unstable", "off")
        expect(None, "ok: ", "up")
        expect(UNKNOWN_USER, NO_USER, "up")
        expect(BLOCK, NO_USER, "up")
        expect(DEAD_DATABASE, CUT_OFF, "down")
        expect(BLOCK, CUT_OFF, "down")
        expect(None, "ok: ", "up")
        expect(BLOCK, BLOCKS, "up")
        prober.node.stop()


def test_mysql_causes():
    def at_once(code):
        return MySqlMock(lambda mock: mock.fail(code, PASSWORD))

    def at_login(code):
        return MySqlMock(lambda mock: (mock.begin(), mock.demand("mysql_native_password"), mock.fail(code, PASSWORD)))

    def at_query(code):
        return MySqlMock(lambda mock: (mock.begin(), mock.accept(), mock.fail(code, PASSWORD)))

    with Prober() as prober:
        for mock, start in (
            (at_once(1040), "failed: the server has too many connections"),
            (at_once(1130), "abstained: the server allows no login from this node"),
            (at_once(1105), "failed: the server reports a failure (error 1105)"),
            (at_login(1045), "abstained: the server refuses the user or the password"),
            (at_login(1049), "abstained: the server has no such database"),
            (at_login(1226), "abstained: the account has reached a limit"),
            (at_login(3032), "failed: the server is in offline mode"),
            (at_login(3159), "abstained: the server refuses the login (error 3159)"),
            (at_query(1047), "failed: the server takes no clients (error 1047)"),
            (at_query(9001), "failed: the server reports a failure (error 9001)"),
        ):
            prober.expect(start, "mysql", mock, "--insecure")
        prober.expect("failed: the server has too many connections", "mysql", at_once(1040))
        prober.expect("failed: the server reports a failure", "mysql", MySqlMock(lambda mock: mock.fail(1105, "")),
                      password=None)
        assert "flush-hosts" in prober.expect("abstained: the server has blocked this node", "mysql", at_once(1129))


def test_other_servers():
    def close(mock):
        raise EOFError

    def break_tls(mock):
        mock.start_tls = lambda: (mock.read(1), mock.client.sendall(b"no TLS, but long enough for a record"))
        mock.begin()

    with Prober() as prober:
        for kind, mock_class in ("postgres", PostgresMock), ("mysql", MySqlMock):
            prober.expect("failed: connection closed without a reply", kind, Mock(close))
            mock = mock_class(lambda mock: (mock.begin(), close(mock)))
            prober.expect("failed: connection closed without a reply", kind, mock, "--insecure")
            prober.expect("failed: the TLS handshake has failed", kind, mock_class(break_tls, context=True))
            for greeting in b"220 mail.example.com ESMTP\r\n", b"-ERR unknown command\r\n":
                mock = Mock(lambda mock: mock.client.sendall(greeting))
                prober.expect("failed: the server speaks another protocol", kind, mock)


def test_mysql_gets_no_file_and_no_other_method():
    def ask_for_file(mock):
        mock.begin()
        mock.accept()
        mock.send(b"\xfb" + __file__.encode())
        mock.receive()
        mock.send(mock.OK)

    with Prober() as prober:
        with MySqlMock(ask_for_file) as mock:
            prober.vote("mysql", mock, "--insecure")
        local_files = 0x80
        assert b"DO 1" in mock.heard and b"SPDX" not in mock.heard and not mock.heard[4] & local_files, mock.heard

        for method in "dialog", "mysql_old_password", "../plugin/mysql_clear_password":
            mock = MySqlMock(lambda mock: mock.collect_password(method))
            prober.expect(NO_METHOD, "mysql", mock, "--insecure")
            assert PASSWORD.encode() not in mock.heard


def test_timeouts_leave_nothing_behind():
    def demand_endless_work(mock):
        mock.begin()
        mock.demand(10, b"SCRAM-SHA-256\0\0")
        nonce = mock.receive().partition(b",r=")[2]
        mock.demand(11, b"r=%bx,s=%b,i=2000000000" % (nonce, base64.b64encode(b"salt")))

    timeout = f"{math.ceil(1.5 * harness.PATIENCE)}s"
    with Prober() as prober, ThreadPoolExecutor() as pool:
        before = wait_for("the daemon's sockets", prober.held)
        rows = (
            ("failed: connected, but no reply", "mysql", Mock(lambda mock: None)),
            ("failed: connected, but no reply", "postgres", Mock(lambda mock: None)),
            ("failed: connected, but no reply to the login", "postgres", PostgresMock(demand_endless_work)),
            ("failed: logged in, but no reply", "postgres", PostgresMock(lambda mock: (mock.begin(), mock.accept()))),
        )
        for trial in [pool.submit(prober.expect, *row, "--insecure", "--timeout", timeout) for row in rows]:
            trial.result()
        wait_for("nothing is left", lambda: (now := prober.held())[0] == 0 and now[1] <= before[1])


class DelayingMySql(MySqlMock):
    """Leaves the next .delays logins without an answer, in .held. It refuses the others if they have no password."""

    def __init__(self, delays):
        super().__init__(DelayingMySql.admit)
        self.delays, self.held = delays, []

    def admit(self):
        self.begin()
        has_password = self.demand("mysql_native_password")
        if self.delays > 0:
            self.delays -= 1
            self.held.append(self.client.dup())
            raise EOFError
        if not has_password:
            self.fail(1045, "Access denied")
        self.accept()
        self.send(self.OK)

    def open_logins(self):
        """Those that the client has not closed."""
        return len(self.held) - len(select.select(self.held, [], [], 0)[0])


def test_two_delayed_logins_are_awaited():
    """tests/unit/probes/test-late-logins.c has the rules, and test_connection_control.py a real server."""
    interval = math.ceil(harness.PATIENCE)
    seconds = f"{interval}s"

    def expect_wait(n_logins):
        wait_for("the logins", lambda: len(mock.held) >= n_logins)
        wait_for("no program is left", lambda: not prober.children())
        time.sleep(3 * interval)
        assert "connection control" in node.quctl("why", "db", check=False).stdout
        assert (len(mock.held), mock.open_logins()) == (n_logins, 2)

    with Prober() as prober, DelayingMySql(math.inf) as mock:
        node = prober.node
        prober.expect("abstained: the server delays the login", "mysql", DelayingMySql(math.inf), "--timeout", seconds,
                      password=None)
        node.quctl("check", "add", "mysql", "db", mock.target, "--user", "monitor", "--password", "old", "--insecure",
                   "--interval", seconds, "--timeout", seconds)
        expect_wait(2)
        node.quctl("check", "edit", "db", "--password", "new")
        expect_wait(4)
        node.quctl("check", "disable", "db")
        wait_for("the connections end", lambda: mock.open_logins() == 0)

        mock.delays = 0
        node.quctl("check", "enable", "db")
        prober.all_see("db", "up")
        mock.delays = math.inf
        prober.all_see("db", "down")
        node.stop()


def test_one_hanging_login_stops_no_probes():
    seconds = f"{math.ceil(harness.PATIENCE)}s"
    with Prober() as prober:
        with DelayingMySql(1) as mock:
            prober.node.quctl("check", "add", "mysql", "db", mock.target, "--interval", seconds, "--timeout", seconds)
            prober.all_see("db", "up")
            wait_for("the prompt answer ends the wait", lambda: mock.held and mock.open_logins() == 0)
            mock.delays = 1
            wait_for("another login hangs", lambda: len(mock.held) == 2)
        prober.all_see("db", "down")  # the port is closed
        assert mock.open_logins() == 1
        prober.node.stop()


def test_a_running_program():
    """It is confined, and ends with its check and with the daemon. Its death is an abstention."""
    def add(mock):
        prober.node.quctl("check", "add", "postgres", "db", mock.target, "--user", "monitor", "--interval", "5m",
                          "--timeout", "1m")
        return prober.waiting_program(mock)

    def has_ended(pid):
        with contextlib.suppress(FileNotFoundError, ProcessLookupError):
            return "State:\tZ" in pathlib.Path(f"/proc/{pid}/status").read_text()
        return True

    def filters(pid):
        return int(pathlib.Path(f"/proc/{pid}/status").read_text().partition("Seccomp_filters:")[2].split()[0])

    with Prober() as prober, ThreadPoolExecutor() as pool:
        mock = PostgresMock(PostgresMock.begin)
        trial = pool.submit(prober.expect, DIED, "postgres", mock, "--insecure")
        pid = prober.waiting_program(mock)
        assert filters(pid) == filters(prober.node.process.pid) + 1
        os.kill(pid, signal.SIGKILL)
        trial.result()

        for end in lambda: prober.node.quctl("check", "remove", "db"), prober.node.stop, prober.node.kill:
            with PostgresMock(PostgresMock.begin) as mock:
                pid = add(mock)
                end()
                wait_for("the program ends", lambda: has_ended(pid))
            if prober.node.process.poll() == 0:
                prober.node.start()
                prober.settled()
                prober.node.quctl("check", "remove", "db")


def test_what_the_program_gets():
    with Prober(own_program=True) as prober:
        seen = prober.base / "seen"
        prober.write_program(f"""#!/bin/sh
            cat /proc/$$/cmdline /proc/$$/environ >{seen}.words
            find /proc/$$/fd -lname 'socket:*' -fprintf {seen}.sockets '%f '
            find /proc/$$/fd -lname '{prober.node.dir}/*' -fprint {seen}.files
            {EXEC_PROGRAM}""")
        prober.expect("ok: ", "postgres", PostgresMock(PostgresMock.collect_password), "--insecure")
        assert seen.with_suffix(".words").read_text() == f"/bin/sh\0{prober.node.programs}/../libexec/quptime-probe\0"
        assert seen.with_suffix(".sockets").read_text() == "0 3 " and not seen.with_suffix(".files").read_text()


def test_a_broken_program():
    """MySQL would count each connection that it leaves."""
    with Prober(own_program=True) as prober:
        for text, start in (
            # As with a missing file, but no program of an installed quptime takes its place.
            ("#!/nonexistent", "abstained: quptime-probe is not installed on this node"),
            ("#!/bin/sh\nexit 127", DIED),
            ("#!/bin/sh\nprintf nonsense >&0; exec sleep 600", DIED),
            ("#!/bin/sh\nexec sleep 600", "abstained: quptime-probe did not start in time"),
        ):
            prober.write_program(text)
            mock = MySqlMock(MySqlMock.collect_password)
            prober.expect(start, "mysql", mock, "--insecure", "--timeout", "1s" if "in time" in start else "10s")
            assert mock.accepted == 0
        wait_for("no process is left", lambda: not prober.children())


def test_a_kernel_without_seccomp():
    unable = 22  # LOGIN_UNABLE
    with Prober(own_program=True) as prober:
        prober.write_program(f"#!/bin/sh\nprintf '\\4\\{unable:o}\\0no seccomp' >&0; exec sleep 600")
        for kind, way_out in ("postgres", "use a tcp check"), ("mysql", "risks of a tcp check"):
            assert way_out in prober.expect("abstained: quptime-probe cannot work: no seccomp", kind, Mock(None))


def test_a_slow_start_is_not_charged():
    """The program and the server together take longer than the timeout."""
    timeout = math.ceil(2 * harness.PATIENCE)
    delay = 0.55 * timeout

    def answer_slowly(mock):
        mock.client.recv(1, socket.MSG_PEEK)
        time.sleep(delay)
        mock.collect_password()

    with Prober(own_program=True) as prober:
        prober.write_program(f"#!/bin/sh\n{EXEC_PROGRAM}")
        prober.expect("ok: ", "postgres", PostgresMock(PostgresMock.collect_password), "--insecure")
        prober.write_program(f"#!/bin/sh\nsleep {delay}; {EXEC_PROGRAM}")
        prober.expect("ok: ", "postgres", PostgresMock(answer_slowly), "--insecure", "--timeout", f"{timeout}s")


def test_only_the_program_links_the_libraries():
    for library in b"libpq.so", b"libmariadb.so", b"libseccomp.so":
        assert library in PROGRAM.read_bytes() and library not in QUPTIMED.read_bytes(), library


if __name__ == "__main__":
    harness.main(globals())
