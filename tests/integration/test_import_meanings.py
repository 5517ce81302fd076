# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-import keeps each meaning, says that it does not, or skips the entry. No daemon runs."""

import contextlib
import json
import pathlib
import re
import sqlite3
import subprocess
import tempfile

import yaml

from harness import QUCTL, main

DATA = pathlib.Path(__file__).resolve().parents[1] / "data" / "import"


@contextlib.contextmanager
def folder(files):
    with tempfile.TemporaryDirectory() as name:
        for path, content in files.items():
            file = pathlib.Path(name, path)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(content if isinstance(content, bytes) else content.encode())
        yield pathlib.Path(name)


def run(kind, path):
    done = subprocess.run([QUCTL.with_name("quptime-import"), kind, path], capture_output=True, encoding="utf-8")
    assert "Traceback" not in done.stderr and "hunter" not in done.stderr, done.stderr
    return done


def expect(done, cases, kind="checks"):
    """cases: name -> (some fields, or None if it is skipped; a part of its notice, or None if it has none)"""
    assert done.returncode == 0, done.stderr
    entries = {entry["name"]: entry for entry in yaml.safe_load(done.stdout)[kind]}
    for name, (fields, notice) in cases.items():
        notices = [line for line in done.stderr.splitlines() if re.search(f'(^|, )"{re.escape(name)}"[,:]', line)]
        assert any(notice in line for line in notices) if notice else not notices, (name, notices)
        found = {key: entries[name].get(key) for key in fields or ()} if name in entries else None
        assert found == fields, (name, entries.get(name), notices)


HTTP, TCP = {"url": "https://a.test/"}, {"url": "tcp://a.test:1"}
NOT_REDIRECTS = "300,304-306,309-399"
GATUS = [
    (HTTP, ["[STATUS] == pat(2*)"], {"expect_status": "200-299"}, None),
    (HTTP, ["400 > [status]", "[STATUS] >= 200"], {"expect_status": f"200-{NOT_REDIRECTS}"}, None),
    (HTTP, ["[STATUS] == 999"], None, "no HTTP status"),
    (HTTP, ["[STATUS] == 301"], {"expect_status": "301"}, "no longer follows"),
    ({**HTTP, "client": {"ignore-redirect": "yes"}}, ["[STATUS] == 301"], {"follow": "off"}, None),
    (HTTP, ["[STATUS] == 200 || [STATUS] == 401"], {"expect_status": "200,401"}, "misreads"),
    (HTTP, ["[STATUS]==200"], None, "no operator"),
    (HTTP, ["len([STATUS]) == 3"], {"expect_status": f"200-{NOT_REDIRECTS}"}, "not carried over"),
    (HTTP, ["[BODY] == pat(*[Oo]n?ine.*)"], {"body_regex": r"[Oo]n[\s\S]ine\."}, None),
    (HTTP, ["[BODY] == pat(*a*)", "[BODY] == pat(* b *)", "[BODY] != pat(*c*)"],
     {"body_match": "a", "conditions": ['body contains " b "', "body !contains c"]}, None),
    (HTTP, ["[BODY] == any(ok, up)"], {"body_regex": r"\A\s*(?:ok|up)\s*\z"}, None),
    (HTTP, ["has([BODY].id) == true", "len([BODY].a) >= 2", "[BODY][0].b == any(x, y)", "[BODY].c == d e"],
     {"json": ["id != null", "len(a) >= 2", r"[0].b matches \A(?:x|y)\z", "c == d e"]}, None),
    (HTTP, ["[BODY] != pat(*a or b=1*)"], {"conditions": ['body !contains "a or b=1"']}, None),
    (HTTP, ["[BODY].state != down"], {"json": ["state != down"]}, "missing"),
    (HTTP, ["[BODY].a == [BODY].b"], {"json": None}, "not carried over"),
    (HTTP, ["[CERTIFICATE_EXPIRATION] > 48h"], {"conditions": ["expiry > 48h"]}, None),
    (HTTP, ["[CERTIFICATE_EXPIRATION] > 7d"], {"conditions": ["expiry > 168h"]}, "as 0"),
    ({"url": "https://www.a.test"}, ["[DOMAIN_EXPIRATION] > 720h"], {"type": "domain", "target": "a.test"}, None),
    (HTTP, ["[RESPONSE_TIME] < 900", "[RESPONSE_TIME] < 2s"], {"slower_than": "900ms"}, None),
    (HTTP, ["[RESPONSE_TIME] < 20000"], {"slower_than": None}, None),
    ({**HTTP, "interval": "5s"}, ["[STATUS] == 200"], {"timeout": "5s"}, "timeout"),
    ({**HTTP, "client": {"proxy-url": "http://p.test:3128"}}, [], {"proxy": "http://p.test:3128"}, None),
    ({**HTTP, "client": {"oauth2": {"client-secret": "hunter"}}}, [], None, "oauth2"),
    ({**HTTP, "headers": {"X-Key": "${QUPTIME_UNSET}"}}, [], None, "QUPTIME_UNSET is not set"),
    ({**HTTP, "headers": {"X-Key": "a$hunter"}}, [], None, "a $ begins"),
    ({"url": "tcp://a.test:${QUPTIME_UNSET:-7}${a b}"}, [], {"target": "a.test:7"}, None),
    ({**HTTP, "interval": "5s"}, ["[RESPONSE_TIME] < 100"], {"slower_than": "100ms"}, None),
    ({**HTTP, "timeout": "3s"}, [], {"timeout": None}, "no effect in Gatus"),
    ({**HTTP, "method": "POST", "graphql": True, "body": "{a}"}, [],
     {"secret_data": '{"query": "{a}"}', "headers": ["Content-Type: application/json"]}, None),
    (TCP, ["[CONNECTED] != true"], {"invert": True}, None),
    ({**TCP, "client": {"dns-resolver": "tcp://192.0.2.1:53"}}, ["[STATUS] == 0"], {"resolvers": None}, None),
    ({"url": "udp://a.test:1", "body": "hi\n"}, ["[BODY] == pat(*ho*)"], {"send": r"hi\x0a", "match": "ho"}, None),
    ({"url": "icmp://a.test"}, ["[RESPONSE_TIME] < 50"], {"conditions": ["rtt < 50ms"]}, None),
    ({"url": "wss://a.test"}, ["[CONNECTED] == true"], {"target": "https://a.test", "expect_status": "101"}, "only"),
    ({"url": "ns1.a.test", "dns": {"query-name": "a.test.", "query-type": "MX"}}, ["[BODY] == mail.a.test."],
     {"resolvers": ["ns1.a.test"], "dns_answers": ["* mail.a.test."]}, None),
    ({"url": "https://a.test:0"}, [], None, "SKIPPED: target"),
    ({**HTTP, "group": "g" * 200}, [], {"tags": None}, "tags was removed"),
]


def test_gatus_endpoints():
    endpoints = [{"name": f"e{i}", **settings, "conditions": conditions}
                 for i, (settings, conditions, _, _) in enumerate(GATUS)]
    with folder({"config.yaml": yaml.safe_dump({"endpoints": endpoints})}) as place:
        expect(run("gatus", place / "config.yaml"), {f"e{i}": case[2:] for i, case in enumerate(GATUS)})


def test_gatus_directory():
    endpoint = "endpoints:\r\n- {{name: {}, group: {}, url: 'tcp://a.test:1', alerts: [{{type: slack}}]}}\r\n".format
    with folder({
        "a.yaml": "alerting: {slack: {webhook-url: 'https://a.test/1'}}",
        "b/c.yml": endpoint("no", "web").encode("utf-16"),
        "d.yaml": "\ufeff---\n" + endpoint("010", "db") + "alerting: {slack: {overrides: "
                  "[{group: db, webhook-url: 'https://a.test/2'}]}}\n---\n",
        "..data/d.yaml": "endpoints: 1",
        "empty.yaml": "",
        "notes.txt": "[",
    }) as place:
        done = run("gatus", place)
        expect(done, {"no": ({"alert_ids": ["slack"]}, None), "010": ({"alert_ids": ["slack (db)"]}, None)})
        expect(done, {"slack (db)": ({"url": "https://a.test/2"}, None)}, "alerts")
        (place / "e.yaml").write_text("alerting: {slack: {webhook-url: hunter}}")
        assert "e.yaml sets alerting.slack.webhook-url again" in run("gatus", place).stderr


def test_gatus_alerts():
    default = {"description": "call {{ops", "minimum-reminder-interval": "90m"}
    own = {"plain": {}, "own": {"description": "disk"}, "same": {"description": "disk"},
           "unset": {"description": "${QUPTIME_UNSET}"}, "sms": {"type": "twilio", "description": "a\nb"},
           **{f"e{i}": {"description": f"text {i}"} for i in range(498)}}
    with folder({"config.yaml": yaml.safe_dump({
        "alerting": {"slack": {"webhook-url": "https://a.test/", "default-alert": default},
                     "twilio": {"sid": "AC" + "0" * 32, "token": "hunter", "from": "+1", "to": "+2"},
                     "signal": {"api-url": "http://a.test/v2/send", "number": "+1", "recipients": ["+2", "+3"]}},
        "endpoints": [{**TCP, "name": name, "alerts": [{"type": "slack", **alert}]} for name, alert in own.items()],
    })}) as place:
        done = run("gatus", place)
    expect(done, {
        "plain": ({"alert_ids": ["slack"]}, None),
        "own": ({"alert_ids": ["slack (own)"]}, None),
        "same": ({"alert_ids": ["slack (own)"]}, None),
        "unset": ({"type": "tcp"}, "description of an alert"),
        "e496": ({"alert_ids": ["slack (e496)"]}, None),
        "e497": ({"alert_ids": ["slack"]}, "500 alerts"),
    })
    chat = "{{if gt .Count 1}}{{.Summary}}{{else}}{{.Sign}}{{.Message}}{{end}}\n"
    expect(done, {
        "slack": ({"body_template": chat + 'call {{"{{"}}ops', "remind": ["90m"]}, None),
        "slack (own)": ({"body_template": chat + "disk", "remind": ["90m"], "url": "https://a.test/"}, None),
        "twilio (sms)": ({"subject_template": "{{.Summary}} - a b"}, None),
        "signal": ({"server": "http://a.test", "to": ["+2", "+3"]}, None),
    }, "alerts")


def test_errors_name_the_cause():
    for kind, content, cause in (
        ("gatus", "endpoints: []\nweb: hunter\nendpoints: []", ":3: not valid YAML: duplicate key"),
        ("gatus", "endpoints:\n\t- name: hunter", ":2: not valid YAML: indented with a tab"),
        ("gatus", b"endpoints:\n- name: \xe9", ":2: the text is not UTF-8"),
        ("gatus", "[" * 100000, "more than 100 levels"),
        ("gatus", "endpoints:\n- name:\xa0hunter\n  url: a", ":3: not valid YAML: a no-break space"),
        ("gatus", "kind: ConfigMap", 'has no "endpoints"'),
        ("uptime-kuma", "-- MariaDB dump\nCREATE TABLE `monitor` (`id` int);", "MariaDB"),
        ("uptime-kuma", '{"monitorList":\n[', ":2: not valid JSON"),
    ):
        with folder({"file": content}) as place:
            done = run(kind, place / "file")
            assert done.returncode == 1 and cause in done.stderr, done


MODULES = """
modules:
  web:
    prober: http
    http:
      valid_status_codes: [200, 302]
      headers: {Host: shop.test}
      fail_if_body_matches_regexp: [error]
      fail_if_header_not_matches: [{header: Content-Type, regexp: json}]
      enable_http2: false
  secure: {prober: http, timeout: 1m, http: {fail_if_not_ssl: true, proxy_url: 'http://p.test:3128'}}
  zone: {prober: dns, dns: {query_name: a.test, query_type: SOA}}
"""
JOBS = r"""
scrape_configs:
  - job_name: files
    metrics_path: /blackbox/probe
    params: {module: [web]}
    file_sd_configs: [{files: [/etc/prometheus-in-a-container/targets/*.json, missing.yml]}]
    relabel_configs:
      - {source_labels: [state], regex: old, action: drop}
      - {source_labels: [__address__, path], regex: '(.*);(.*)', replacement: '${1}/$2', target_label: __param_target}
      - {source_labels: [module], regex: (.+), target_label: __param_module}
  - job_name: zones
    metrics_path: /probe
    static_configs: [{targets: [x], labels: {__param_module: zone, server: ns1.test}}]
    relabel_configs: [{source_labels: [server], target_label: __param_target}]
"""
TARGETS = [{"targets": ["https://a.test"], "labels": {"path": "up"}},
           {"targets": ["b.test"], "labels": {"module": "secure"}},
           {"targets": ["c.test"], "labels": {"state": "old"}}]


def test_blackbox():
    with folder({"blackbox.yml": MODULES, "prometheus.yaml": JOBS, "targets/a.json": json.dumps(TARGETS)}) as place:
        expect(run("blackbox", place / "blackbox.yml"), {
            "a.test/up": ({"target": "https://a.test/up", "expect_status": "200", "http_server_name": "shop.test",
                           "conditions": ["body !matches error", "header.Content-Type matches json"]}, "enable_http2"),
            "b.test": ({"conditions": ["expiry > 1s"], "proxy": "http://p.test:3128", "timeout": "9500ms"}, None),
            "c.test": (None, None),
            "files": (None, "no file matches missing.yml"),
            "ns1.test": ({"resolvers": ["ns1.test"]}, None),
        })


# the columns that version 2 has added, and some of version 1
KUMA_2 = """
ALTER TABLE monitor ADD json_path_operator; ALTER TABLE monitor ADD invert_keyword; ALTER TABLE monitor ADD body;
ALTER TABLE monitor ADD smtp_security; ALTER TABLE monitor ADD proxy_id; ALTER TABLE monitor ADD retry_interval;
ALTER TABLE monitor ADD resend_interval DEFAULT 0; ALTER TABLE monitor ADD domain_expiry_notification DEFAULT 0;
CREATE TABLE proxy (id, protocol, host, port, auth, username, password, active);
INSERT INTO proxy VALUES (1, 'http', 'p.test', 3128, 1, 'u', 'hunter@', 1);
INSERT INTO monitor (name, type, url, json_path, json_path_operator, expected_value) VALUES
  ('count', 'json-query', 'http://a.test', '$count(items)', '>=', '2'),
  ('quoted', 'json-query', 'http://a.test/a b', 'a.`b-c.d`', '<', '2'),
  ('filter', 'json-query', 'http://a.test', 'items[id=1].state', '==', 'up');
INSERT INTO monitor (name, type, url, keyword, invert_keyword, timeout, proxy_id, body) VALUES
  ('absent', 'keyword', 'http://a.test', 'Error', 1, 0, 1, NULL),
  ('compact', 'keyword', 'http://a.test', '"a":1', 0, 5, NULL, '{}');
INSERT INTO monitor (name, type, hostname, dns_resolve_type, dns_resolve_server, conditions) VALUES
  ('mx', 'dns', 'a.test', 'MX', 'ns1.test, ::1', '[{"variable":"record","operator":"ends_with","value":"b.test"}]');
INSERT INTO monitor (name, type, hostname, port, smtp_security) VALUES ('mail', 'smtp', 'a.test', 25, 'starttls');
INSERT INTO monitor (name, type, hostname) VALUES ('clock', 'ntp', 'a.test');
INSERT INTO monitor (name, type, url, method, body) VALUES ('head', 'http', 'http://a.test', 'HEAD', '{}');
INSERT INTO monitor (name, type, maxretries, retry_interval) VALUES ('job', 'push', 3, 20);
INSERT INTO monitor (name, type, url, json_path, expected_value, upside_down) VALUES
  ('inverted filter', 'json-query', 'http://a.test', 'items[id=1].state', 'down', 1);
INSERT INTO monitor (id, name, type, hostname, resend_interval, domain_expiry_notification) VALUES
  (50, 'nas', 'ping', 'nas.lan', 10, 1), (51, 'router', 'ping', '192.0.2.1', 0, 1),
  (52, 'mx 2', 'smtp', 'a.test', 0, 1);
INSERT INTO monitor_notification VALUES (2, 50, 2);
INSERT INTO notification (name, active, config) VALUES
  ('pager', 1, '{"type":"Opsgenie","opsgenieApiKey":"hunter","opsgenieRegion":"eu"}'),
  ('home', 1, '{"type":"HomeAssistant","homeAssistantUrl":"http://a.test/","longLivedAccessToken":"hunter"}'),
  ('topic', 1, '{"type":"ntfy","ntfytopic":"a","ntfyAuthenticationMethod":"usernamePassword"}');
INSERT INTO maintenance VALUES
  (3, 'steps', 1, 'cron', NULL, NULL, '*/30 2 * * *', 'UTC', 600),
  (4, 'month', 1, 'recurring-day-of-month', NULL, NULL, '5 2 1,L * *', 'UTC', 600),
  (5, 'past', 1, 'cron', NULL, '2020-01-01 00:00:00', '0 2 * * *', 'UTC', 600);
INSERT INTO monitor_maintenance VALUES (3, 2, 3), (4, 2, 4), (5, 2, 5);
"""


def test_kuma_2():
    with folder({}) as place:
        with contextlib.closing(sqlite3.connect(place / "kuma.db")) as db:
            db.executescript("PRAGMA journal_mode = WAL;" + (DATA / "kuma.sql").read_text() + KUMA_2)
        done = run("uptime-kuma", place)
        assert [file.name for file in place.iterdir()] == ["kuma.db"]
    expect(done, {
        "count": ({"json": ["len(items) >= 2"]}, None),
        "quoted": ({"target": "http://a.test/a%20b", "json": [r"a.b-c\.d < 2"]}, None),
        "clock": ({"type": "udp", "target": "a.test:123"}, "stratum"),
        "head": ({"method": "HEAD", "secret_data": None}, "request body"),
        "filter": ({"json": None}, "JSON query"),
        "absent": ({"conditions": ["body !contains Error"], "timeout": "48s",
                    "proxy": "http://u:hunter%40@p.test:3128"}, None),
        "compact": ({"body_regex": r'"a"\s*:\s*1', "secret_data": "{}", "method": "GET"}, None),
        "mx": ({"dns_answers": ["* *b.test"], "resolvers": ["ns1.test:53", "[::1]:53"]}, None),
        "mail": ({"type": "tls", "starttls": "smtp"}, None),
        "job": ({"grace": "1m"}, "quctl beat"),
        "inverted filter": (None, "upside down"),
        "nas": ({"alert_ids": ["phone (every 10m)"]}, None),
        "router": ({"type": "icmp"}, None),
        "mx 2": ({"target": "a.test:25"}, "type domain"),
    })
    expect(done, {"phone (every 10m)": ({"remind": ["10m"]}, None), "topic": (None, "access token"),
                  "pager": ({"priority": "P3", "server": "https://api.eu.opsgenie.com"}, None),
                  "home": ({"server": "http://a.test", "service": "notify"}, None)}, "alerts")
    expect(done, {"steps": ({"schedule": "*/30 2 * * * UTC"}, None),
                  "month": ({"schedule": "5 2 1 * * UTC"}, 'renamed to "month (2)"'),
                  "month (2)": ({"schedule": "*-*~01 2:05 UTC"}, None),
                  "past": (None, "has ended")}, "maintenance")


def test_lines():
    lines = 'checks: [{name: a, type: icmp, target: h}]\n{"checks": [{"name": "a", "type": "icmp"}]}\n[\n'
    done = subprocess.run([QUCTL, "config", "check", "--lines", "-"], input=lines, capture_output=True, text=True)
    problems = [json.loads(line) for line in done.stdout.splitlines()]
    assert done.returncode == 1 and [problem.get("field") for problem in problems] == [None, "checks[0].target", ""]


if __name__ == "__main__":
    main(globals())
