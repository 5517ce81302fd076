# SPDX-License-Identifier: LGPL-2.1-or-later
"""Real PostgreSQL, its poolers, MariaDB and MySQL. Each has the account "monitor" with databases.PASSWORD and no
privileges, and the database "shop". With tls=True, .ca verifies it as localhost. Methods that are context managers
make the server fail."""

import contextlib
import glob
import signal
import subprocess

from harness import need, wait_for
from databases import CONDA, PASSWORD, Server
from tls_servers import AS_USER, USER


class SqlServer(Server):
    """A subclass has install(), and client(), whose session is the administrator's."""

    accounts = ""

    def __init__(self, tls=True, address="127.0.0.1", slots=10):
        super().__init__()
        self.tls, self.address, self.slots = tls, address, slots

    def __enter__(self):
        try:
            self.install()
            self.start()
            self.sql(self.accounts)
        except BaseException:
            self.close()
            raise
        return self

    def run(self, *command, **more):
        return subprocess.run([str(word) for word in command], cwd=self.dir, capture_output=True, text=True,
                              **AS_USER, **more)

    def expect_success(self, *command, **more):
        done = self.run(*command, **more)
        assert done.returncode == 0, done
        return done.stdout.strip()

    def sql(self, text):
        return self.expect_success(*self.client(), input=text)

    def is_ready(self):
        return self.run(*self.client(), input="SELECT 1;").returncode == 0

    @contextlib.contextmanager
    def sessions(self, count):
        """Holds that many connections. A probe may have the last slot for a moment, so each is tried again."""
        with contextlib.ExitStack() as stack:
            def connects():
                session = stack.enter_context(subprocess.Popen(
                    [str(word) for word in self.client()], cwd=self.dir, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                    stderr=subprocess.DEVNULL, bufsize=0, **AS_USER))
                session.stdin.write(b"SELECT 1;\n")
                return session.stdout.readline()
            for _ in range(count):
                wait_for("a session", connects, 30)
            yield


class Postgres(SqlServer):
    stop_signal = signal.SIGINT
    accounts = f"CREATE USER monitor PASSWORD '{PASSWORD}'; CREATE DATABASE shop;"

    def install(self):
        need("/usr/lib/postgresql/*/bin/initdb")
        self.programs = max(glob.glob("/usr/lib/postgresql/*/bin"))
        self.expect_success(f"{self.programs}/initdb", "--no-sync", "--no-locale", "--wal-segsize=1",
                            "-U", "admin", "data")
        self.files.write("data/pg_hba.conf", "local all admin trust\nhost all all all scram-sha-256\n")

    def command(self):
        return [f"{self.programs}/postgres", "-D", "data", "-F", "-k", self.dir, "-h", self.address, "-p", self.port,
                "-N", self.slots, "--shared_buffers=2MB", "--autovacuum=off", f"--ssl={self.tls}",
                "--ssl_cert_file=../server.crt", "--ssl_key_file=../server.key"]

    def client(self):
        return [f"{self.programs}/psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-h", self.dir, "-p", self.port,
                "postgres", "admin"]

    def kill(self):
        """Its other processes have groups of their own, and it owns shared memory."""
        if self.process and self.process.poll() is None:
            self.signal(signal.SIGCONT)
            self.process.send_signal(signal.SIGQUIT)
            self.process.wait()

    def full(self):
        return self.sessions(self.slots)

    def full_but_for_administrator(self):
        return self.sessions(self.slots - int(self.sql("SHOW superuser_reserved_connections;")))

    def delay_logins(self, seconds):
        """The client waits after its password."""
        self.sql(f"ALTER SYSTEM SET post_auth_delay = {seconds}; SELECT pg_reload_conf();")

    @contextlib.contextmanager
    def shutting_down(self):
        with self.sessions(1):
            self.process.send_signal(signal.SIGTERM)  # it waits for its sessions
            yield
        self.process.wait()
        self.start()

    @contextlib.contextmanager
    def recovering(self):
        """It waits for an archive of its log."""
        self.stop()
        mark = self.files.write("data/standby.signal", "")
        self.start("--restore_command=sleep 600", wait=False)
        wait_for("the recovery", lambda: "starting up" in self.run(*self.client(), input="").stderr, 60)
        yield
        self.kill()
        mark.unlink()
        self.start()


class PostgresOnSmallDisk(Postgres):
    """Needs the right to mount."""

    def install(self):
        data = self.folder("data")
        subprocess.run(["mount", "-t", "tmpfs", "-o", f"size=64m,mode=700,uid={USER.pw_uid}", "none", data], check=True)
        self.callback(subprocess.run, ["umount", "--lazy", data], check=True)
        super().install()

    @contextlib.contextmanager
    def disk_full(self):
        """A login writes a cache of the catalog if that is missing, as after a restart."""
        data = self.dir / "data"
        with open(data / "filler", "wb", buffering=0) as filler:
            for cache in data.glob("base/*/pg_internal.init"):
                cache.rename(cache.with_suffix(".old"))
            with contextlib.suppress(OSError):
                while True:
                    filler.write(bytes(1 << 20))
            for cache in data.glob("base/*/pg_internal.init"):  # which a probe has written meanwhile
                cache.rename(cache.with_suffix(".older"))
        yield
        (data / "filler").unlink()


class PgBouncer(Server):
    """In front of a Postgres. It knows only the database "shop"."""

    # While its server is dead, it first keeps a query waiting, and later refuses it.
    CAUSES = "logged in, but no reply to a query", "the pooler gets no connection to its server", "shutting down"

    def __init__(self, postgres, max_clients=100, settings=()):
        super().__init__()
        need("pgbouncer")
        self.files.write("users", f'"monitor" "{PASSWORD}"\n')
        self.files.write("pgbouncer.ini", "\n".join([
            "[databases]", f"shop = host=127.0.0.1 port={postgres.port}",
            "[pgbouncer]", "listen_addr = 127.0.0.1", f"listen_port = {self.port}", "unix_socket_dir =",
            "auth_type = scram-sha-256", "auth_file = users", "server_login_retry = 1",
            f"max_client_conn = {max_clients}", "client_tls_sslmode = allow", "client_tls_cert_file = server.crt",
            "client_tls_key_file = server.key", f"client_tls_ca_file = {self.ca}", *settings, ""]))

    def command(self):
        return ["pgbouncer", "pgbouncer.ini"]


class Pgpool(Server):
    """In front of a Postgres, without TLS."""

    stop_signal = signal.SIGINT

    def __init__(self, postgres):
        super().__init__()
        need("pgpool")
        self.files.write("pool_passwd", f"monitor:TEXT{PASSWORD}\n")
        self.files.write("pcp.conf", "")
        settings = {"backend_clustering_mode": "raw", "listen_addresses": "127.0.0.1", "port": self.port,
                    "pcp_listen_addresses": "", "backend_hostname0": "127.0.0.1", "backend_port0": postgres.port,
                    "num_init_children": 2, "connection_cache": "off", "pid_file_name": self.dir / "pid",
                    **dict.fromkeys(("socket_dir", "unix_socket_directories", "pcp_socket_dir", "logdir"), self.dir)}
        self.files.write("pgpool.conf", "".join(f"{key} = '{value}'\n" for key, value in settings.items()))

    def command(self):
        return ["pgpool", "-n", "-D", "-f", self.dir / "pgpool.conf", "-F", self.dir / "pcp.conf"]


class MariaDb(SqlServer):
    accounts = f"""CREATE USER monitor IDENTIFIED BY '{PASSWORD}';
                   CREATE DATABASE shop; GRANT SHOW VIEW ON shop.* TO monitor;"""

    @property
    def small(self):
        """With a folder of its own, because a server that starts removes the temporary tables of others."""
        return ["--innodb-buffer-pool-size=8M", "--innodb-flush-method=nosync", f"--tmpdir={self.dir}"]

    def install(self):
        need("mariadb-install-db", "mariadbd", "mariadb")
        self.expect_success("mariadb-install-db", "--no-defaults", f"--datadir={self.dir}/data", "--skip-test-db",
                            "--skip-name-resolve", "--auth-root-authentication-method=normal",
                            "--innodb-log-file-size=4M", *self.small)

    def options(self):
        certificate = [f"--ssl-cert={self.dir}/server.crt", f"--ssl-key={self.dir}/server.key"]
        return ["--no-defaults", f"--datadir={self.dir}/data", f"--socket={self.dir}/socket", f"--port={self.port}",
                f"--bind-address={self.address}", f"--max-connections={self.slots}", "--performance-schema=on",
                *self.small, *(certificate if self.tls else [])]

    def command(self):
        return ["mariadbd", *self.options(), "--innodb-log-file-size=4M", *([] if self.tls else ["--skip-ssl"])]

    def client(self, program="mariadb"):
        return [program, "--no-defaults", "-NBn", "-u", "root", f"--socket={self.dir}/socket"]

    def connection_errors(self):
        """What counts towards max_connect_errors. The server counts nothing for 127.0.0.1, so use a Forwarder with
        another source."""
        errors = "SUM(SUM_CONNECT_ERRORS + COUNT_HANDSHAKE_ERRORS)"
        return int(self.sql(f"SELECT {errors} FROM performance_schema.host_cache;"))

    def flush_hosts(self):
        self.sql("FLUSH HOSTS;")

    def full(self):
        return self.sessions(self.slots + 1)

    def full_but_for_administrator(self):
        return self.sessions(self.slots)

    def delay_logins(self, seconds):
        """MariaDB ends this sleep after five seconds."""
        self.sql(f"SET GLOBAL init_connect = 'DO SLEEP({seconds})';")


class MySql(MariaDb):
    def install(self):
        self.expect_success(CONDA / "mysqld", "--no-defaults", "--initialize-insecure", f"--datadir={self.dir}/data",
                            *self.small)

    def command(self):
        return [CONDA / "mysqld", *self.options(), "--mysqlx=off", "--skip-log-bin",
                *([] if self.tls else ["--tls-version="])]

    def client(self):
        return super().client(CONDA / "mysql")

    def flush_hosts(self):
        self.expect_success(CONDA / "mysqladmin", "--no-defaults", "-u", "root", f"--socket={self.dir}/socket",
                            "flush-hosts")

    @contextlib.contextmanager
    def offline(self):
        self.sql("SET GLOBAL offline_mode = ON;")
        yield
        self.sql("SET GLOBAL offline_mode = OFF;")


def expect_trials(monitor, kind, target, common, rows):
    """A row has more options, the password, and the beginning of the vote."""
    for words, password, start in rows:
        vote = monitor.trial(kind, target, *common, *words, password=password)
        assert vote.startswith(start), (vote, start, words)


def expect_harmless_probes(monitor, kind, server, target):
    """Each way to probe a healthy server, but with a wrong password. The server must count none as an error."""
    user = ["--user", "monitor"]
    expect_trials(monitor, kind, target, [], [
        ([*user, "--insecure"], PASSWORD, "ok: "),
        ([], None, "ok: answers; no login was tried"),
        *([
            ([*user, "--ca", server.ca], PASSWORD, "ok: "),
            (user, PASSWORD, "abstained: TLS: certificate issuer is not trusted"),
        ] if server.tls else [
            (user, PASSWORD, "abstained: the connection has no TLS, so the password was not sent"),
            (["--ca", server.ca], None, "failed: the server offers no TLS"),
        ]),
    ])
