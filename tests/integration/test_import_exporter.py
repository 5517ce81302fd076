# SPDX-License-Identifier: LGPL-2.1-or-later
"""Generated modules go through the real blackbox exporter, and through quptime-import and a daemon.

Both probe the same servers. Their verdicts must agree, or a notice must name the difference. QUPTIME_LONG=1 generates
500 modules instead of 60, and QUPTIME_SEED chooses others.
"""

import collections
import contextlib
import gzip
import http.server
import json
import os
import random
import re
import socketserver
import ssl
import struct
import subprocess
import threading
import urllib.parse
import urllib.request

from harness import QUCTL, Cluster, die_with_parent, free_port, main, wait_for, with_tls

import yaml

PAGES = {"lines": "FAIL database\nOK cache\n", "ok": "OK", "crlf": "OK 1\r\nv1.2\r\n", "umlaut": "STÖRUNG im Netz",
         "html": "<html>\n\n<p>Welcome</p>\n</html>\n", "json": '{"state": "up"}', "empty": ""}
# for each page, some that match it and some that nearly do
REGEXES = {
    "lines": ["^OK", "(?m)^OK", "cache$", "(?m)cache$", "(?m)^$", "FAIL.*OK", "(?s)FAIL.*OK", "(?m:^OK) cache$"],
    "ok": ["^OK$", "(?i)ok", r"\QOK\E", "^[^K]K", ".*", "^$", "O{,2}K", r"\pL+"],
    "crlf": ["(?m)^OK 1$", r"OK.*\nv", r"v\d\.\d", r"1.\n", r"1\v", "2\r\n"],
    "umlaut": ["(?i)störung", "ST.RUNG", "ST..RUNG", "ST[ÄÖÜ]RUNG", "ST[^a-z]RUNG", "STÖ?R", "STÄ?ÖR", r"ST\xd6R",
               "^.{7} im", r"ST\WRUNG", "(?i)st[ä-ü]rung", r"^\pL+ im", "ST[^ä]RUNG"],
    "html": ["Welcome", "^$", "</html>$", "[[:upper:]]elcome", "<p>.+</p>", "a|(?i:WELCOME)"],
    "json": [r'"state":\s*"up"', r"^\{.*\}$", "down", " && "],
    "empty": ["^$", ".*", ".+"],
}
HEADER_RULES = [("Content-Type", "^text/"), ("content-type", "json"), ("X-Twice", "^b$"), ("X-Twice", "a"),
                ("X-Missing", ".*"), ("X-Twice", ".*")]
PATHS = ["page"] * 8 + ("status/204 status/404 status/503 status/304 status/302 to/page to/status/404 plain/page "
                        "secure/page loop login secure/login to/login key post no-type host gzip cookie").split()
BANNERS = [b"SSH-2.0-test\r\n", b"hello\nready SSH-2.0-\n", b"220 mail\r\n", b""]
ADDRESSES = {"one.test": [10], "two.test": [10, 11], "long.test": [100], "none.test": []}

# A part of a notice, and the cases in which it explains a difference. Each regex is for the case as JSON.
EXPLANATIONS = {
    "without a Location, or in a loop": "/loop|status/302",
    "no longer follows redirects": "/to/|/plain/|/secure/|/loop|/cookie",
    "the body of a redirect": "/to/|/plain/|/secure/|/loop|/cookie",
    "sends no login": "/secure/login",
    "rather than send a request body": '"body".*/(secure|plain)/',
    "from HTTPS to HTTP": "/plain/",
    "this URL never passes": "fail_if_not_ssl",
    "fail_if_ssl": "https:|/secure/",
    "valid_http_versions": r'versions": \["HTTP/2.0"',
    "expected compression": '"compression"',
    "repeated header": "X-Twice",
    "allow_missing": '"allow_missing": true',
    "single bytes": r"\\pL|\[\^\\u",
    "anywhere in the reply": r'"\^',
    "a part of tcp.query_response": "query_response",
    "without a record": "none.test|AAAA",
    "valid_rcodes": "NXDOMAIN",
    "validate_answer_rrs.fail_if": "validate_answer_rrs",
}


class Web(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    ports = {}

    def answer(self, path, query, sent):
        """Returns the status and further headers."""
        first, _, rest = path.partition("/")
        places = {"to": "", "plain": f"http://127.0.0.1:{self.ports['http']}",
                  "secure": f"https://127.0.0.1:{self.ports['https']}"}
        if first in places:
            return 302, {"Location": f"{places[first]}/{rest}?{query}"}
        if first == "loop" or (first == "cookie" and "Cookie" not in self.headers):
            return 302, {"Location": self.path, "Set-Cookie": "a=b"}
        if first == "status":
            return int(rest), {}
        passes = {"login": self.headers["Authorization"] in ("Basic dTpw", "Bearer t"), "key": self.headers["X-Key"],
                  "post": self.command == "POST" and sent, "no-type": "Content-Type" not in self.headers,
                  "host": self.headers["Host"] == "shop.test"}.get(first, True)
        return 200 if passes else 403, {"Content-Encoding": "gzip"} if first == "gzip" and \
            "gzip" in self.headers.get("Accept-Encoding", "") else {}

    def do_GET(self):
        path, _, query = self.path[1:].partition("?")
        status, more = self.answer(path, query, self.rfile.read(int(self.headers.get("Content-Length", 0))))
        body = b"" if status in (204, 304) else PAGES[query].encode()
        body = gzip.compress(body) if "Content-Encoding" in more else body
        self.send_response(status)
        for name, value in (*more.items(), ("X-Twice", "a"), ("X-Twice", "b"), ("Content-Length", len(body)),
                            ("Content-Type", "text/html; charset=utf-8"), ("Connection", "close")):
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(b"" if self.command == "HEAD" else body)

    do_HEAD = do_POST = do_PUT = do_GET

    def log_message(self, *_):
        pass


class Banner(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(self.server.banner or b"got " + self.rfile.readline())


class Names(socketserver.BaseRequestHandler):
    def handle(self):
        query, sender = self.request
        end = query.index(b"\0", 12)
        name = re.sub(r"[\0-\x1f]", ".", query[13:end].decode()).lower()
        hosts = ADDRESSES.get(name, []) if query[end + 1:end + 3] == b"\0\1" else []
        header = query[:2] + struct.pack(">5H", 0x8580 if name in ADDRESSES else 0x8583, 1, len(hosts), 0, 0)
        records = b"".join(struct.pack(">3HIH4B", 0xc00c, 1, 1, 60, 4, 192, 0, 2, host) for host in hosts)
        sender.sendto(header + query[12:end + 5] + records, self.client_address)


class Server(socketserver.ThreadingTCPServer):
    daemon_threads, request_queue_size = True, 512

    def handle_error(self, *_):
        """Clients reject the certificate, and close before the end."""


def serve(stack, server):
    threading.Thread(target=server.serve_forever, args=(0.1,), daemon=True).start()
    stack.callback(server.server_close)
    stack.callback(server.shutdown)
    return server.server_address[1]


def start_servers(stack, base):
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                    "-days", "90", "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1,DNS:shop.test",
                    "-keyout", base / "key.pem", "-out", base / "ca.pem"], check=True, capture_output=True)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(base / "ca.pem", base / "key.pem")
    secure = Server(("127.0.0.1", 0), Web)
    secure.socket = with_tls(context, secure.socket)
    Web.ports.update(http=serve(stack, Server(("127.0.0.1", 0), Web)), https=serve(stack, secure))
    ports = {**Web.ports, "dns": serve(stack, socketserver.UDPServer(("127.0.0.1", 0), Names)), "closed": free_port()}
    for banner in BANNERS:
        server = Server(("127.0.0.1", 0), Banner)
        server.banner = banner
        ports[banner] = serve(stack, server)
    return ports


def some(chance, options):
    """options: (probability, key, its values)"""
    return {key: chance.choice(values) for probability, key, values in options if chance.random() < probability}


def tls_config(chance, base):
    trusted = {"ca_file": str(base / "ca.pem")}
    return chance.choice([trusted] * 4 + [{"insecure_skip_verify": True}] * 4 + [
        {}, {**trusted, "server_name": "shop.test"}, {**trusted, "server_name": "other.test"}])


def http_case(chance, ports, base):
    page, scheme, path = chance.choice(list(PAGES)), chance.choice(["http", "https"]), chance.choice(PATHS)
    regexes = [[regex] for regex in REGEXES[page]]
    rules = [[{"header": header, "regexp": regex, "allow_missing": allows}] for header, regex in HEADER_RULES
             for allows in (False, False, True)]
    logins = [("basic_auth", {"username": "u", "password": "p"}), ("bearer_token", "t"),
              ("authorization", {"credentials": "t"})]
    key, login = chance.choice(logins)
    settings = some(chance, [
        (0.7 if path == "page" else 0.1, "fail_if_body_not_matches_regexp", regexes),
        (0.25 if path == "page" else 0.05, "fail_if_body_matches_regexp", regexes),
        (0.06, "fail_if_header_matches", rules), (0.1, "fail_if_header_not_matches", rules),
        (0.05 if path == "page" else 0.4, "valid_status_codes", [[200, 302], [302], [404, 503], [200, 204, 304], []]),
        (0.8 if path in ("post", "no-type") else 0.1, "method", ["POST", "POST", "PUT", "HEAD"]),
        (0.7 if path in ("post", "no-type") else 0.05, "body", ["{}", "a=b"]),
        (0.8 if "login" in path else 0.05, key, [login]),
        (0.7 if path in ("key", "host") else 0.1, "headers", [{"X-Key": "k"}, {"Host": "shop.test"}]),
        (0.15, chance.choice(["follow_redirects", "no_follow_redirects"]), [False, True]),
        (0.1, "fail_if_not_ssl", [True]), (0.04, "fail_if_ssl", [True, False]),
        (0.5 if path == "gzip" else 0.02, "compression", ["gzip"]),
        (0.1, "valid_http_versions", [["HTTP/1.1", "HTTP/2.0"], ["HTTP/1.1"], ["HTTP/2.0"]]),
        (0.2, "preferred_ip_protocol", ["ip4"]), (0.05, "ip_protocol_fallback", [False])])
    if "compression" in settings:
        settings["headers"] = {"Accept-Encoding": "gzip"}
    return {**settings, "tls_config": tls_config(chance, base)}, f"{scheme}://127.0.0.1:{ports[scheme]}/{path}?{page}"


def tcp_case(chance, ports, base):
    if chance.random() < 0.3:
        settings, port = {"tls": True, "tls_config": tls_config(chance, base)}, chance.choice(["https"] * 4 + ["http"])
    else:
        port = chance.choice([*BANNERS, "closed"])
        greetings = [[{"expect": regex}] for regex in ("^SSH-2.0-", "SSH", "^220 ", "ready", "^2[0-9]+")]
        commands = [[{"send": "ping"}, {"expect": regex}] for regex in ("got ping", "pong")]
        settings = some(chance, [(0.8, "query_response", greetings if port else commands)])
    return settings, f"127.0.0.1:{ports[port]}"


def dns_case(chance, ports, _):
    regexes = [[regex] for regex in (r"\s+A\s+192\.0\.2\.10", ".*\tIN\tA\t192.0.2.10$", r"192\.0\.2\.11", "A\t192.*")]
    rules = [{key: regex} for regex in regexes for key in ("fail_if_not_matches_regexp", "fail_if_none_matches_regexp",
                                                           "fail_if_matches_regexp")]
    return {"query_name": chance.choice([*ADDRESSES, "missing.test"]),
            "query_type": chance.choice(["A"] * 6 + ["AAAA"]), "preferred_ip_protocol": "ip4",
            **some(chance, [(0.2, "valid_rcodes", [["NXDOMAIN"], ["NOERROR", "NXDOMAIN"]]),
                            (0.7, "validate_answer_rrs", rules)])}, f"127.0.0.1:{ports['dns']}"


def generate(count, ports, base):
    """name -> (module, target)"""
    chance = random.Random(int(os.environ.get("QUPTIME_SEED", "1")))
    cases = {}
    for number in range(count):
        prober, make = chance.choice([("http", http_case)] * 6 + [("tcp", tcp_case), ("dns", dns_case)])
        settings, target = make(chance, ports, base)
        cases[f"m{number}"] = {"prober": prober, prober: settings}, target
    return cases


def exporter_verdicts(cases, base):
    address = f"127.0.0.1:{free_port()}"
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def get(path):
        with contextlib.suppress(OSError), opener.open(f"http://{address}/{path}", timeout=150) as response:
            return response.read().decode()

    with subprocess.Popen(["prometheus-blackbox-exporter", f"--config.file={base}/blackbox.yml", "--log.level=error",
                           f"--web.listen-address={address}"], preexec_fn=die_with_parent,
                          stderr=subprocess.DEVNULL) as exporter:
        try:
            wait_for("the exporter", lambda: get("-/healthy"))
            return {name: "up" if "\nprobe_success 1" in get("probe?" + urllib.parse.urlencode(
                {"module": name, "target": target})) else "down" for name, (_, target) in cases.items()}
        finally:
            exporter.kill()


def own_verdicts(node, text):
    node.quctl("config", "apply", "--replace", "-", input=text, check=False)
    count = len(yaml.safe_load(text)["checks"])

    def states():
        known = {check["name"]: check["state"] for check in node.status()["checks"]
                 if (check["state"] in ("up", "down") or "enter the final URL" in (check.get("detail") or ""))
                 and re.fullmatch(r"m\d+", check["name"])}
        return len(known) == count and known

    return wait_for("a verdict of each check", states, 120, every=1)


def test_verdicts_agree():
    with Cluster(1) as cluster, contextlib.ExitStack() as stack:
        base = cluster.base
        cases = generate(500 if os.environ.get("QUPTIME_LONG") else 60, start_servers(stack, base), base)
        (base / "blackbox.yml").write_text(yaml.safe_dump({"modules": {name: case[0] for name, case in cases.items()}}))
        (base / "prometheus.yml").write_text(yaml.safe_dump({"scrape_configs": [{
            "job_name": "all", "metrics_path": "/probe", "scrape_interval": "20s", "scrape_timeout": "20s",
            "static_configs": [{"targets": ["x"], "labels": {"__param_module": name, "__param_target": target,
                                                             "instance": name}}
                               for name, (_, target) in cases.items()]}]}))
        done = subprocess.run([QUCTL.with_name("quptime-import"), "blackbox", base / "blackbox.yml"],
                              capture_output=True, encoding="utf-8", check=True)
        theirs, ours = exporter_verdicts(cases, base), own_verdicts(cluster.up().nodes[0], done.stdout)

    outcomes, silent = collections.Counter(), []
    for name, case in cases.items():
        notices = "\n".join(line for line in done.stderr.splitlines()
                            if f'"{name}"' in line or line.startswith("the file"))
        if name not in ours:  # quptime rejects settings that can never pass
            outcome = "skipped" if "SKIPPED" in notices and theirs[name] == "down" else "silent"
        elif ours[name] == theirs[name]:
            outcome = ours[name]
        else:
            outcome = "explained" if any(notice in notices and re.search(regex, json.dumps(case))
                                         for notice, regex in EXPLANATIONS.items()) else "silent"
        outcomes[outcome] += 1
        if outcome == "silent":
            silent.append(f"{name}: exporter {theirs[name]}, quptime {ours.get(name)}: {case}")
    print(f"# {dict(outcomes)}")
    assert not silent, "\n".join(silent)
    assert min(outcomes["up"], outcomes["down"]) >= len(cases) / 5 and outcomes["skipped"] <= len(cases) / 10, outcomes


if __name__ == "__main__":
    main(globals())
