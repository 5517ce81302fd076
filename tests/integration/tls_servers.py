# SPDX-License-Identifier: LGPL-2.1-or-later
"""Debian's servers with certificates of a private CA, as an ordinary user on loopback ports."""

import contextlib
import datetime
import glob
import grp
import os
import pathlib
import pwd
import signal
import socket
import subprocess
import tempfile

from harness import die_with_parent, free_port, need, wait_for

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

USER = pwd.getpwnam("nobody") if os.geteuid() == 0 else pwd.getpwuid(os.geteuid())
AS_USER = {"user": USER.pw_uid, "group": USER.pw_gid, "extra_groups": []} if os.geteuid() == 0 else {}


class Certificate:
    """Valid from `begin` to `end`, in days from now. Without an issuer it is self-signed.
    `like` is a certificate whose key it has. `extension` replaces the alternative name."""

    def __init__(self, name, issuer=None, begin=-30, end=90.5, is_ca=False, like=None, extension=None):
        now = datetime.datetime.now(datetime.timezone.utc).replace(microsecond=0)
        self.end = now + datetime.timedelta(days=end)
        self.expires = self.end.strftime("%Y-%m-%dT%H:%M:%SZ")
        self.private = like.private if like else ec.generate_private_key(ec.SECP256R1())
        self.subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, name)])
        builder = x509.CertificateBuilder(
            (issuer or self).subject, self.subject, self.private.public_key(), x509.random_serial_number())
        builder = builder.not_valid_before(now + datetime.timedelta(days=begin)).not_valid_after(self.end)
        usual = x509.BasicConstraints(True, None) if is_ca else x509.SubjectAlternativeName([x509.DNSName(name)])
        builder = builder.add_extension(extension or usual, is_ca)
        pem = serialization.Encoding.PEM
        self.pem = builder.sign((issuer or self).private, hashes.SHA256()).public_bytes(pem).decode()
        self.key = self.private.private_bytes(
            pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()).decode()


class Servers(contextlib.ExitStack):
    """.ports has a port for each name. Certificates come from an intermediate CA; .ca is the file of the root."""

    def __init__(self):
        super().__init__()
        self.dir = pathlib.Path(self.enter_context(tempfile.TemporaryDirectory(prefix="quptime-tls-")))
        os.chown(self.dir, USER.pw_uid, -1)
        self.root = Certificate("root", is_ca=True, end=999)
        self.intermediate = Certificate("intermediate", self.root, is_ca=True, end=999)
        self.ca = self.write("ca.crt", self.root.pem)
        self.ports, self.processes = {}, []
        self.callback(self.stop)

    def write(self, name, text):
        path = self.dir / name
        path.write_text(text)
        path.chmod(0o600)
        os.chown(path, USER.pw_uid, -1)
        return path

    def issue(self, file, name="localhost", chain=True, **validity):
        certificate = Certificate(name, self.intermediate, **validity)
        self.write(f"{file}.crt", certificate.pem + (self.intermediate.pem if chain else ""))
        self.write(f"{file}.key", certificate.key)
        return certificate

    def port(self, name):
        while name not in self.ports:
            if (port := free_port()) not in self.ports.values():
                self.ports[name] = port
        return self.ports[name]

    def run(self, name, *command):
        with open(self.dir / f"{name}.log", "w") as log:
            process = subprocess.Popen([str(word) for word in command], cwd=self.dir, stdout=log, stderr=log,
                                       start_new_session=True, preexec_fn=die_with_parent, **AS_USER)
        self.processes.append(process)

        def listens():
            assert process.poll() is None, (self.dir / f"{name}.log").read_text()
            with socket.create_connection(("127.0.0.1", self.port(name))):
                return True
        wait_for(f"{name} listens", listens, 60)

    def signal(self, number, processes=None):
        for process in processes or self.processes:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, number)

    def stop(self):
        self.signal(signal.SIGCONT)

        def have_ended():
            self.processes = [process for process in self.processes if process.poll() is None]
            self.signal(signal.SIGINT)  # again and again: nginx misses a signal that comes just before it sleeps
            return not self.processes
        wait_for("the servers end", have_ended, 60)

    def nginx(self, *sites):
        """Each site is (name of the port, file of the certificate, more directives)."""
        paths = "".join(f"{kind}_temp_path {self.dir};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        blocks = "".join(f"""server {{ listen 127.0.0.1:{self.port(port)} ssl; {more}
            ssl_certificate {file}.crt; ssl_certificate_key {file}.key; return 200; }}""" for port, file, more in sites)
        self.run(sites[0][0], "/usr/sbin/nginx", "-e", "stderr", "-c", self.write("nginx.conf", f"""
            daemon off; master_process off; pid {self.dir}/nginx.pid; events {{}}
            http {{ access_log off; ssl_protocols TLSv1.2 TLSv1.3; {paths} {blocks} }}"""))

    def nginx_http2(self, file, sites):
        """sites: directives by name. Each has the port NAME without TLS, and the port NAME-tls."""
        paths = "".join(f"{kind}_temp_path {self.dir};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        blocks = "".join(f"""server {{ listen 127.0.0.1:{self.port(name)} http2;
            listen 127.0.0.1:{self.port(name + "-tls")} ssl http2; {more} }}""" for name, more in sites.items())
        self.run(f"{list(sites)[-1]}-tls", "/usr/sbin/nginx", "-e", "stderr", "-c", self.write("nginx.conf", f"""
            daemon off; master_process off; pid {self.dir}/nginx.pid; events {{}}
            http {{ access_log off; ssl_certificate {file}.crt; ssl_certificate_key {file}.key; {paths} {blocks} }}"""))

    def apache(self, file, *sites):
        """Each site is (name of the port, more directives). Below /require and /optional, it asks for a client
        certificate, and so only after the request. /denied is forbidden to all."""
        modules = "".join(f"LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so\n"
                          for name in ("mpm_event", "authz_core", "ssl", "http2", "alias"))
        hosts = "".join(f"""
            Listen 127.0.0.1:{self.port(port)}
            <VirtualHost *:{self.port(port)}>
            SSLEngine on
            {more}
            </VirtualHost>""" for port, more in sites)
        self.write("page", "welcome")
        self.run(sites[0][0], "/usr/sbin/apache2", "-X", "-d", self.dir, "-f", self.write("apache.conf", f"""{modules}
            ServerName localhost
            PidFile apache.pid
            DefaultRuntimeDir .
            ErrorLog apache.log
            SSLCertificateFile {file}.crt
            SSLCertificateKeyFile {file}.key
            SSLCACertificateFile {self.ca}
            SSLVerifyDepth 2
            AliasMatch . {self.dir}/page
            <Location /require>
            SSLVerifyClient require
            </Location>
            <Location /optional>
            SSLVerifyClient optional
            </Location>
            <Location /denied>
            Require all denied
            </Location>
            {hosts}
            """))

    def dovecot(self, file):
        need(*(f"/usr/lib/dovecot/{service}-login" for service in ("imap", "pop3", "submission")))
        version = subprocess.check_output(["/usr/sbin/dovecot", "--version"], text=True).split()[0].split("-")[0]
        if version.startswith("2.3."):
            lines = [f"ssl_cert = <{self.dir}/{file}.crt", f"ssl_key = <{self.dir}/{file}.key",
                     "passdb {", "driver = static", "}"]
        else:
            lines = [f"dovecot_config_version = {version}", f"dovecot_storage_version = {version}",
                     f"ssl_server_cert_file = {self.dir}/{file}.crt", f"ssl_server_key_file = {self.dir}/{file}.key",
                     "passdb static {", "}"]
        lines += [f"base_dir = {self.dir}/dovecot", f"state_dir = {self.dir}/dovecot", "log_path = /dev/stderr",
                  "listen = 127.0.0.1", "protocols = imap pop3 submission", "submission_relay_host = 127.0.0.1",
                  f"default_login_user = {USER.pw_name}", f"default_internal_user = {USER.pw_name}",
                  f"default_internal_group = {grp.getgrgid(USER.pw_gid).gr_name}", "service anvil {", "chroot =", "}"]
        for service, name in ("imap", "imap"), ("pop3", "pop3"), ("submission", "smtp"):
            lines += [f"service {service}-login {{", "chroot =",
                      f"inet_listener {service} {{", f"port = {self.port(name)}", "}",
                      f"inet_listener {service}s {{", "port = 0", "}", "}"]
        self.run("smtp", "/usr/sbin/dovecot", "-F", "-c", self.write("dovecot.conf", "\n".join(lines) + "\n"))

    def slapd(self, file):
        self.run("ldap", "/usr/sbin/slapd", "-d", "0", "-h", f"ldap://127.0.0.1:{self.port('ldap')}", "-f", self.write(
            "slapd.conf", f"TLSCertificateFile {self.dir}/{file}.crt\nTLSCertificateKeyFile {self.dir}/{file}.key\n"))

    def postgres(self, file):
        need("/usr/lib/postgresql/*/bin/initdb")
        programs = max(glob.glob("/usr/lib/postgresql/*/bin"))
        subprocess.run([f"{programs}/initdb", "--no-sync", "--no-locale", "--auth=reject", "--wal-segsize=1", "data"],
                       cwd=self.dir, check=True, stdout=subprocess.DEVNULL, **AS_USER)
        self.run("postgres", f"{programs}/postgres", "-D", "data", "-F", "-k", "", "-h", "127.0.0.1",
                 "-p", self.port("postgres"), "--ssl=on", f"--ssl_cert_file=../{file}.crt", f"--ssl_key_file=../{file}.key")
