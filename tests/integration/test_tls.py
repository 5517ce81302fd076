# SPDX-License-Identifier: LGPL-2.1-or-later
"""Checks of type tls, and the certificates of https checks, against nginx, Apache, Dovecot, OpenLDAP and PostgreSQL."""

import json
import signal
import ssl
import types

import harness
from harness import Cluster, Failure, SmtpReceiver, wait_for
from test_http import assert_metric
from sql_mocks import PostgresMock
from test_login import Prober
from tls_servers import Certificate, Servers

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import rsa

TIMING = "confirm-delay=100ms"


def expect(node, details):
    """Waits until each check is down with its detail, or up if that is empty. Returns the checks by name."""
    def look():
        checks = {check["name"]: check for check in json.loads(node.quctl("--json=short", "check", "list").stdout)}
        wrong = {name: (checks[name]["state"], checks[name]["detail"]) for name, detail in details.items()
                 if checks[name]["state"] != ("down" if detail else "up") or detail not in checks[name]["detail"]}
        if wrong:
            raise Failure(str(wrong))
        return checks
    return wait_for("the states", look, 40, every=0.3)


def expect_end(node, name, certificate):
    wait_for(f"the certificate of {name} on {node.name}", lambda: json.loads(node.quctl(
        "--json=short", "check", "list", name).stdout)[0]["certificate_expires"] == certificate.expires, 60, every=0.3)


def test_protocols():
    protocols = ("none", "smtp", "imap", "pop3", "ldap", "postgres")
    with Servers() as servers, Cluster(1, timing=TIMING) as cluster:
        certificate = servers.issue("good")
        servers.nginx(("none", "good", ""))
        servers.dovecot("good")
        servers.slapd("good")
        servers.postgres("good")
        node = cluster.up().nodes[0]

        def add(name, port, *options):
            node.quctl("check", "add", "tls", name, f"localhost:{servers.port(port)}", "--ca", servers.ca, "--ip", 4,
                       *options)

        for name in protocols:
            add(name, name, "--starttls", name, "--interval", "2s")
            add(f"{name}-impostor", name, "--starttls", name, "--server-name", "bank.test")
        add("forgotten", "smtp")
        add("mistaken", "pop3", "--starttls", "imap")
        expect(node, {name: "" for name in protocols} |
               {f"{name}-impostor": "certificate is not valid for bank.test" for name in protocols} |
               {"forgotten": "may need --starttls", "mistaken": 'unexpected reply "+OK Dovecot'})
        for name in protocols:
            expect_end(node, name, certificate)

        servers.signal(signal.SIGSTOP)
        expect(node, {name: "TLS: timeout after 2s" for name in protocols})
        servers.stop()
        checks = expect(node, {name: "connection refused" for name in protocols})
        assert checks["ldap"]["certificate_expires"] == certificate.expires


def test_certificates():
    details = {"good": "", "expired": "certificate has expired", "early": "certificate is not valid yet",
               "other": "certificate is not valid for localhost", "incomplete": "issuer is not trusted",
               "own": "issuer is not trusted"}
    with Servers() as servers, Cluster(1, timing=TIMING) as cluster:
        good, expired, own = servers.issue("good"), servers.issue("expired", end=-2.5), Certificate("localhost", end=50)
        other = servers.issue("other", "other.test", end=40)
        servers.issue("early", begin=1)
        servers.issue("incomplete", chain=False)
        servers.write("own.crt", own.pem)
        servers.write("own.key", own.key)
        servers.nginx(*[(name, name, "") for name in details], ("good", "other", "server_name other.test;"))
        node = cluster.up().nodes[0]

        def add(name, port, *options):
            node.quctl("check", "add", "tls", f"tls-{name}", f"localhost:{servers.port(port)}", *options)
            node.quctl("check", "add", "http", f"https-{name}", f"https://localhost:{servers.port(port)}/", *options)

        for name in details:
            add(name, name, "--ca", servers.ca)
        add("system", "good")
        add("insecure", "other", "--insecure")
        add("pinned", "own", "--ca", servers.dir / "own.crt")
        details |= {"system": "issuer is not trusted", "insecure": "", "pinned": ""}
        for kind in "tls", "https":
            ends = {"good": good, "expired": expired, "insecure": other, "pinned": own}
            for name, certificate in ends.items():
                expect_end(node, f"{kind}-{name}", certificate)
            checks = expect(node, {f"{kind}-{name}": detail for name, detail in details.items()})
            assert not any(checks[f"{kind}-{name}"]["certificate_expires"] for name in details.keys() - ends.keys())

        assert "certificate: 90 days left" in node.quctl("status", "https-good").stdout
        assert f"90 days left, valid until {good.end.astimezone():%F %T %Z}" in node.quctl("why", "tls-good").stdout
        assert f"expired, valid until {expired.end.astimezone():%F %T %Z}" in node.quctl("why", "tls-expired").stdout
        assert_metric(node, "quptime_check_certificate_expiry_timestamp_seconds", "tls-good", int(good.end.timestamp()))
        assert_metric(node, "quptime_check_certificate_warning_timestamp_seconds", "tls-good",
                      int(good.end.timestamp()) - 14 * 86400)

        node.quctl("check", "edit", "https-good", "--ignore-expiry")
        add("ignored", "expired", "--ca", servers.ca, "--ignore-expiry")
        ignored = {"https-good": "", "tls-ignored": details["expired"], "https-ignored": details["expired"]}
        checks = expect(node, ignored)
        assert not any(checks[name]["certificate_expires"] for name in ignored)

        # another server is no renewal, which would take twenty probes
        node.quctl("check", "edit", "tls-expired", "--target", f"127.0.0.1:{servers.port('good')}",
                   "--server-name", "other.test")
        expect_end(node, "tls-expired", other)


def test_certificates_of_devices():
    """curl with OpenSSL accepts an address as the common name, and a key that is not certified for signatures."""
    no_signatures = x509.KeyUsage(False, False, True, False, False, False, False, False, False)
    key = types.SimpleNamespace(private=rsa.generate_private_key(65537, 2048))
    with Servers() as servers, Cluster(1, timing=TIMING) as cluster:
        servers.issue("device", "127.0.0.1", like=key, extension=no_signatures)
        servers.issue("other", "127.0.0.10", extension=no_signatures)
        servers.issue("named", "127.0.0.1", extension=x509.SubjectAlternativeName([x509.DNSName("a.test")]))
        servers.nginx(("new", "device", ""), ("old", "device", "ssl_protocols TLSv1.2;"), ("other", "other", ""),
                      ("named", "named", ""))
        node = cluster.up().nodes[0]
        details = {"new": "", "old": "", "other": "not valid for 127.0.0.1", "named": "not valid for 127.0.0.1"}
        for name in details:
            node.quctl("check", "add", "tls", name, f"127.0.0.1:{servers.port(name)}", "--ca", servers.ca)
        node.quctl("check", "add", "http", "https", f"https://127.0.0.1:{servers.port('new')}/", "--ca", servers.ca)
        expect(node, details | {"https": ""})


def test_chains():
    with Servers() as servers, Cluster(1, timing=TIMING) as cluster:
        smtp = SmtpReceiver().start()
        cluster.cleanup.callback(smtp.stop)
        root, middle = servers.root, servers.intermediate
        old_root = Certificate("old root", is_ca=True, end=-1)
        brief_root = Certificate("brief root", is_ca=True, end=40)
        site = Certificate("localhost", middle)

        def like_middle(issuer, **validity):
            return Certificate("intermediate", issuer, is_ca=True, like=middle, **validity)
        soon, expired = like_middle(root, end=2.5), like_middle(root, end=-1)
        stranger = Certificate("stranger", is_ca=True)
        # name: (what follows the site's certificate, the detail, the certificate that ends first)
        chains = {
            "soon": ([soon], "", soon),
            "expired": ([expired], 'intermediate certificate "intermediate" has expired', expired),
            "early": ([like_middle(root, begin=1)], 'intermediate certificate "intermediate" is not valid yet', None),
            "several": ([stranger, expired, soon, like_middle(stranger), site, middle, middle], "", site),
            "crossed": ([Certificate("root", old_root, is_ca=True, like=root, end=-1), old_root, middle], "", site),
            "brief": ([like_middle(brief_root)], "", brief_root),
            "old": ([like_middle(old_root)], 'CA certificate "old root" has expired', old_root),
            "foreign": ([like_middle(stranger), stranger], 'issuer is not trusted: "stranger"', None),
            "forged": ([Certificate("intermediate", root, is_ca=True)], "a signature is wrong", None),
            "leaf": ([Certificate("intermediate", root, like=middle)], "may not issue certificates", None),
        }
        for name, (chain, _, _) in chains.items():
            servers.write(f"{name}.crt", "".join(certificate.pem for certificate in (site, *chain)))
            servers.write(f"{name}.key", site.key)
        servers.nginx(*[(name, name, "") for name in chains])
        renewed = Certificate("root", is_ca=True, like=root, end=-1)
        ca = servers.write("roots.crt", renewed.pem + old_root.pem + brief_root.pem + root.pem)
        node = cluster.up().nodes[0]
        node.quctl("alert", "add", "smtp", "ops", "--host", smtp.address, "--port", smtp.port, "--starttls=false",
                   "--from", "quptime@example.com", "--to", "ops@example.com")
        for name in chains:
            node.quctl("check", "add", "tls", name, f"localhost:{servers.port(name)}", "--ca", ca,
                       *["--alerts", "ops"] * (name == "soon"))

        expect(node, {name: detail for name, (_, detail, _) in chains.items()})
        for name, (_, _, first) in chains.items():
            if first:
                expect_end(node, name, first)
        assert 'when CA certificate "intermediate" ends' in node.quctl("why", "soon").stdout
        wait_for("EXPIRING", lambda: any('CA certificate "intermediate" ends in 2' in mail.text for mail in smtp.mails))


def test_expiry_names_the_target_of_a_redirect():
    with Servers() as servers, Cluster(1, timing=TIMING) as cluster:
        servers.issue("good", end=80)
        soon = servers.issue("soon", begin=-85, end=5)
        ca = Certificate("short CA", servers.root, is_ca=True, begin=-85, end=3)
        below = Certificate("localhost", ca)
        servers.write("below.crt", below.pem + ca.pem)
        servers.write("below.key", below.key)
        host = {name: f"localhost:{servers.port(name)}" for name in ("good", "soon", "below", "far", "chain", "near")}
        servers.nginx(("good", "good", ""), ("soon", "soon", ""), ("below", "below", ""),
                      ("far", "good", f"return 302 https://{host['soon']}/;"),
                      ("chain", "good", f"return 302 https://{host['below']}/;"),
                      ("near", "soon", f"return 302 https://{host['good']}/;"))
        smtp = SmtpReceiver().start()
        node = cluster.up().nodes[0]
        node.quctl("alert", "add", "smtp", "ops", "--default", "--host", smtp.address, "--port", smtp.port,
                   "--starttls=false", "--from", "quptime@example.com", "--to", "ops@example.com")
        node.quctl("alert", "add", "smtp", "own", "--default", "--host", smtp.address, "--port", smtp.port,
                   "--starttls=false", "--from", "quptime@example.com", "--to", "own@example.com",
                   "--subject", "{{.Check.Name}}: {{.Event}}", "--body", "{{.Event}}{{if .Note}} ({{.Note}}){{end}}")

        def templated(name):
            return wait_for(f"the template for {name}", lambda: [
                mail.text for mail in smtp.mails if mail.subject == f"{name}: expiring"])[0].strip()

        def warning_of(name):
            node.quctl("check", "add", "http", name, f"https://{host[name]}/", "--ca", servers.ca)
            return wait_for(f"EXPIRING {name}", lambda: [
                mail.text for mail in smtp.mails if f"EXPIRING {name}" in mail.subject])[0]

        text = warning_of("far")
        assert f"certificate of the redirect target {host['soon']} ends in" in text and "renew it before" in text, text
        assert f"when the certificate of the redirect target {host['soon']} ends" in node.quctl("why", "far").stdout
        assert f"far redirects to {host['soon']}, whose certificate expires" in node.on_terminal("status")
        assert f"days left on {host['soon']}" in node.quctl("check", "list").stdout
        check, = json.loads(node.quctl("--json=short", "check", "list").stdout)
        assert (check["certificate_host"], check["certificate_expires"]) == (host["soon"], soon.expires), check

        text = warning_of("chain")
        assert f'CA certificate "short CA" of the redirect target {host["below"]} ends in' in text, text
        assert "newer certificate chain" in text and text.count("short CA") == 1, text
        assert "redirect" not in warning_of("near") + node.quctl("check", "list", "near").stdout
        assert templated("far") == f"expiring (certificate of the redirect target {host['soon']})"
        assert templated("near") == "expiring"


def test_client_certificate():
    with Servers() as servers, Cluster(1, timing=TIMING) as cluster:
        servers.issue("good")
        servers.issue("client", "client.test")
        servers.run("strict", "openssl", "s_server", "-www", "-tls1_2", "-accept", f"127.0.0.1:{servers.port('strict')}",
                    "-cert", "good.crt", "-key", "good.key", "-CAfile", servers.ca, "-Verify", 2, "-verify_return_error")
        node = cluster.up().nodes[0]
        node.quctl("check", "add", "tls", "strict", f"localhost:{servers.port('strict')}", "--insecure")
        expect(node, {"strict": "TLS: the server requires a client certificate"})
        node.quctl("check", "edit", "strict", "--client-cert", servers.dir / "client.crt",
                   "--client-key", servers.dir / "client.key")
        expect(node, {"strict": ""})


def test_client_certificate_after_the_request():
    sites = {f"{name}{suffix}": f"SSLProtocol {version}\nProtocols {protocols}"
             for name, version in (("old", "TLSv1.2"), ("new", "TLSv1.3"))
             for suffix, protocols in (("", "http/1.1"), ("-h2", "h2 http/1.1"))}
    with Servers() as servers, Cluster(1, timing=TIMING) as cluster:
        servers.issue("good")
        servers.issue("client", "client.test")
        servers.apache("good", *sites.items())
        node = cluster.up().nodes[0]
        for site in sites:
            for path in "open", "denied", "require", "optional":
                node.quctl("check", "add", "http", f"{site}-{path}", f"https://localhost:{servers.port(site)}/{path}",
                           "--ca", servers.ca, "--client-cert", servers.dir / "client.crt",
                           "--client-key", servers.dir / "client.key")
        expect(node, {f"{site}-open": "" for site in sites} | {f"{site}-denied": "status 403" for site in sites})
        for name in (f"{site}-{path}" for site in sites for path in ("require", "optional")):
            vote, = wait_for(f"the vote on {name}", lambda: [
                vote for vote in json.loads(node.quctl("--json=short", "why", name).stdout)["votes"] if vote["detail"]])
            assert vote["result"] == "abstained" and "renegotiation" in vote["detail"], (name, vote)


def test_expiring_and_renewed_once_each():
    with Servers() as servers, Cluster(3, timing=f"{TIMING},gather=500ms") as cluster:
        smtp = SmtpReceiver().start()
        cluster.cleanup.callback(smtp.stop)
        old = servers.issue("site", end=5.5)
        # with a variable in the name, nginx reads the files for each handshake
        servers.nginx(("site", "current/site$is_args", ""))
        (servers.dir / "current").symlink_to(".")
        node = cluster.up().nodes[0]
        node.quctl("alert", "add", "smtp", "ops", "--host", smtp.address, "--port", smtp.port, "--starttls=false",
                   "--from", "quptime@example.com", "--to", "ops@example.com")
        node.quctl("check", "add", "http", "site", f"https://localhost:{servers.port('site')}/", "--ca", servers.ca,
                   "--interval", "1s", "--alerts", "ops")

        def fail_over_after(word):
            wait_for(word, lambda: smtp.subjects(word), 90)
            master = cluster.settled()
            wait_for("it is recorded", lambda: master.status()["alerts"][0]["pending"] == 0, every=0.3)
            master.kill()
            cluster.settled()
            master.start()

        fail_over_after("EXPIRING")
        expect_end(node, "site", old)
        (servers.dir / "new").mkdir()
        new = servers.issue("new/site")
        (servers.dir / "next").symlink_to("new")
        (servers.dir / "next").replace(servers.dir / "current")
        fail_over_after("EXPIRING")  # while the nodes confirm the renewal
        fail_over_after("RENEWED")
        for node in cluster.nodes:
            expect_end(node, "site", new)

        n_mails = len(smtp.mails)
        servers.stop()  # a repeat would be sent before this DOWN
        wait_for("DOWN", lambda: any("DOWN" in subject for subject in smtp.subjects()[n_mails:]), 60)
        assert len(smtp.subjects("EXPIRING")) == len(smtp.subjects("RENEWED")) == 1, smtp.subjects()


def test_a_databases_expired_certificate_fails_also_if_it_is_unknown():
    with Prober() as prober, Servers() as files:
        files.issue("old", end=-1)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(files.dir / "old.crt", files.dir / "old.key")
        prober.expect("failed: TLS: ", "postgres", PostgresMock(PostgresMock.collect_password, context))


if __name__ == "__main__":
    harness.main(globals())
