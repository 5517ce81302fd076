# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-import gatus: each field and default of Gatus keeps its meaning, or has a notice. No daemon runs."""

from harness import main, need
from importing import NOT_REDIRECTS, about_the_file, convert, expect, folder, numbered, run

import yaml

OAUTH = {"token-url": "https://id.test/token", "client-id": "c", "client-secret": "hunter", "scopes": ["a", "b"]}
HTTP, TCP = {"url": "https://a.test/"}, {"url": "tcp://a.test:1"}
DNS = {"url": "192.0.2.53", "dns": {"query-name": "a.test", "query-type": "A"}}
GRPC = {"url": "grpc://a.test:1"}
POST = {**HTTP, "method": "POST", "client": {"ignore-redirect": True}}
GATUS = [
    (HTTP, ["[STATUS] == pat(2*)"], {"expect_status": "200-299"}, None),
    (HTTP, ["400 > [status]", "[STATUS] >= 200"], {"expect_status": f"200-{NOT_REDIRECTS}"}, None),
    (HTTP, ["[STATUS] == 999"], None, "no HTTP status"),
    (HTTP, ["[STATUS] == 301"], {"expect_status": "301"}, "no longer follows"),
    ({**HTTP, "client": {"ignore-redirect": "yes"}}, ["[STATUS] == 301"], {"follow": "off"}, None),
    (HTTP, ["[STATUS] == 200 || [STATUS] == 401"], {"expect_status": "200,401"}, "misreads"),
    (HTTP, ["[STATUS]==200"], None, "no operator"),
    (HTTP, ["len([STATUS]) == 3"], {"expect_status": f"200-{NOT_REDIRECTS}"}, "not carried over"),
    (HTTP, ["[BODY] == pat(*[Oo]n?ine.*)"], {"body_regex": r"[Oo]n[\s\S][\x80-\xbf]*+ine\."}, None),
    (HTTP, ["[BODY] == pat(*a*)", "[BODY] == pat(* b *)", "[BODY] != pat(*c*)"],
     {"body_match": "a", "conditions": ['body contains " b "', "body !contains c"]}, None),
    (HTTP, ["[BODY] == any(ok, up)"], {"body_regex": r"\A\s*(?:ok|up)\s*\z"}, None),
    (HTTP, ["has([BODY].id) == true", "[BODY].a != []", "[BODY][0].b == any(x, y)", "[BODY].c == d e"],
     {"json": ["id != null", "len(a) != 0", r"[0].b matches \A(?:x|y)\z", "c == d e"]}, "missing"),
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
    ({**HTTP, "client": {"oauth2": OAUTH}, "headers": {"authorization": "unused"}}, [],
     {"oauth_url": "https://id.test/token", "oauth_client": "c", "oauth_secret": "hunter", "oauth_scope": "a b",
      "secret_headers": None}, "after a redirect"),
    ({**HTTP, "client": {"oauth2": OAUTH, "insecure": True}}, [], {"insecure": True}, "valid certificate"),
    ({**HTTP, "client": {"oauth2": {**OAUTH, "token-url": "http://id.test/"}}}, [], None, "unencrypted"),
    ({**HTTP, "client": {"oauth2": {"client-secret": "hunter"}}}, [], None, "token-url is missing"),
    ({**HTTP, "headers": {"X-Key": "${QUPTIME_UNSET}"}}, [], None, "QUPTIME_UNSET is not set"),
    ({**HTTP, "headers": {"X-Key": "a$hunter"}}, [], None, "a $ begins"),
    ({"url": "tcp://a.test:${QUPTIME_UNSET:-7}${a b}"}, [], {"target": "a.test:7"}, None),
    ({**HTTP, "interval": "5s"}, ["[RESPONSE_TIME] < 100"], {"slower_than": "100ms"}, None),
    ({**HTTP, "timeout": "3s"}, [], {"timeout": None}, "no effect in Gatus"),
    ({**POST, "graphql": True, "body": "{a}"}, [],
     {"secret_data": '{"query": "{a}"}', "headers": ["Content-Type: application/json"]}, None),
    (TCP, ["[CONNECTED] != true"], {"invert": True}, None),
    ({**TCP, "client": {"dns-resolver": "tcp://192.0.2.1:53"}}, ["[STATUS] == 0"], {"resolvers": None}, None),
    ({"url": "udp://a.test:1", "body": "hi\n"}, ["[BODY] == pat(*ho*)"], {"send": r"hi\x0a", "match": "ho"}, "in send"),
    ({"url": "icmp://a.test"}, ["[RESPONSE_TIME] < 50"], {"conditions": ["rtt < 50ms"]}, None),
    ({"url": "wss://a.test"}, ["[CONNECTED] == true"], {"target": "https://a.test", "expect_status": "101"}, "only"),
    ({"url": "ns1.a.test", "dns": {"query-name": "a.test.", "query-type": "MX"}}, ["[BODY] == mail.a.test."],
     {"resolvers": ["ns1.a.test"], "dns_answers": ["* mail.a.test."]}, None),
    ({"url": "https://a.test:0"}, [], None, "SKIPPED: target"),
    ({**HTTP, "group": "g" * 200}, [], {"tags": None}, "tags was removed"),
    # the defaults
    (HTTP, ["[STATUS] == 200"], {"interval": "1m", "timeout": None, "method": None, "follow": None, "insecure": None,
                                 "disabled": None, "headers": None, "alert_ids": None}, None),
    # the request
    ({**HTTP, "enabled": False, "interval": "90s", "client": {"timeout": "20s", "insecure": True}}, [],
     {"disabled": True, "interval": "90s", "timeout": "20s", "insecure": True}, None),
    (POST, [], {"method": "POST", "headers": ["Content-Type:"]}, None),
    ({**POST, "body": "[ENDPOINT_GROUP] [ENDPOINT_URL]", "group": "g", "headers": {"content-type": "text/plain"}}, [],
     {"secret_data": "g https://a.test/", "headers": ["content-type: text/plain"]}, None),
    ({**POST, "body": "[RANDOM_STRING_8]"}, [], {}, "as they are written"),
    ({**HTTP, "headers": {"X-Key": "hunter"}}, [], {"secret_headers": "X-Key: hunter"}, "after a redirect"),
    ({**HTTP, "headers": {"Host": "b.test"}}, [], {"headers": ["Host: b.test"], "http_server_name": None}, None),
    ({**HTTP, "headers": {"Host": "", "Accept": "*/*"}}, [], {"headers": ["Accept: */*"]}, None),
    ({"url": "http://u:hunter@a.test"}, [], {}, "after a redirect"),
    ({**HTTP, "extra-labels": {"a": "b"}, "ui": {"hide-url": True}}, [], {}, "hide-url has no equivalent"),
    ({**HTTP, "store": {"a": "[BODY]"}, "always-run": True}, [], {}, "always-run has no effect"),
    ({**TCP, "headers": {"a": "b"}}, [], {"headers": None}, "no effect"),
    # the client
    ({**HTTP, "client": {"dns-resolver": "udp://192.0.2.1:53"}}, [], {"resolvers": ["192.0.2.1:53"]}, None),
    ({**HTTP, "client": {"network": "ip6"}}, [], {"ip": None}, None),
    ({"url": "icmp://a.test", "client": {"network": "ip6"}}, [], {"ip": 6}, None),
    ({**HTTP, "client": {"identity-aware-proxy": {"audience": "a"}}}, [], None, "identity-aware-proxy"),
    ({**HTTP, "client": {"tunnel": "a"}}, [], None, "tunnel"),
    ({**HTTP, "client": {"store-cookies": True}}, [], {}, "one probe"),
    ({**HTTP, "client": {"tls": {"renegotiation": "once"}}}, [], {}, "renegotiation is not carried over"),
    ({**HTTP, "client": {"tls": {"certificate-file": "a.crt", "private-key-file": "a.key"}}}, [], None, "a.crt"),
    # the protocols
    ({"url": "tls://a.test:1", "body": "a", "client": {"insecure": True}}, [], {"insecure": True}, "sends the body"),
    ({"url": "starttls://a.test:25"}, [], {"type": "tls", "starttls": "smtp"}, None),
    ({**TCP, "body": "a"}, [], {"send": "a"}, "no longer waits"),
    ({"url": "ssh://a.test"}, ["[STATUS] == 0"], {"target": "a.test:22", "match": "SSH-"}, None),
    ({"url": "ssh://a.test:2", "ssh": {"username": "u", "password": "hunter"}}, [], {}, "not the login"),
    ({"url": "ws://a.test"}, [], {"follow": "off", "secret_headers": "Sec-WebSocket-Key: " + "A" * 22 + "=="}, "only"),
    ({"url": "sctp://a.test:1"}, [], None, "sctp"),
    (GRPC, ["[BODY].status == SERVING"], {"type": "grpc", "target": "a.test:1", "tls": None}, None),
    ({"url": "grpcs://a.test:1", "client": {"insecure": True}}, ["[BODY].status == SERVING", "[RESPONSE_TIME] < 900"],
     {"type": "grpc", "tls": True, "insecure": True, "slower_than": "900ms"}, None),
    (GRPC, ["[CONNECTED] == true"], {"type": "grpc"}, "unless the server reports SERVING"),
    (GRPC, ["[BODY] == pat(*SERVING*)"], {"type": "grpc"}, "unless the server reports SERVING"),
    (GRPC, ["[BODY].status == NOT_SERVING"], None, "expects SERVING"),
    (DNS, ["[DNS_RCODE] == NXDOMAIN"], {"dns_rcode": "NXDOMAIN", "resolvers": ["192.0.2.53"]}, None),
    (DNS, ["[CONNECTED] == true"], {"dns_rcode": None}, "NOERROR"),
    # a name or a port that must not answer
    *((DNS, [condition], {"invert": True}, None) for condition in (
        "len([BODY]) == 0", "1 > len([BODY])", "has([BODY]) == false", "[BODY] == ", "[BODY] != pat(*.*)")),
    (DNS, ["len([BODY]) == 0", "[DNS_RCODE] == NXDOMAIN"], {"invert": None, "dns_rcode": "NXDOMAIN"}, None),
    (DNS, ["[DNS_RCODE] == NOERROR", "len([BODY]) == 0"], {"invert": True}, "also up after an error"),
    (DNS, ["len([BODY]) == 0", "[BODY] == 192.0.2.1"], None, "missing answer"),
    *((DNS, [condition], {"invert": None}, "not carried over") for condition in (
        "len([BODY]) < 16", "[BODY] != 192.0.2.1", "[BODY] != pat(10.*)", "[DNS_RCODE] != SERVFAIL")),
    (DNS, ["[DNS_RCODE] == pat(NX*)"], {"dns_rcode": "NXDOMAIN"}, None),
    (DNS, ["[DNS_RCODE] != NOERROR"], None, "one response code"),
    (DNS, ["[DNS_RCODE] == any(NXDOMAIN, REFUSED)"], None, "one response code"),
    ({"url": "udp://a.test:1", "body": "hi"}, ["len([BODY]) == 0"], {"invert": True}, "in send"),
    # more conditions
    (HTTP, ["[STATUS] >= 300 && [STATUS] <= 399"], {"expect_status": "300-399", "follow": "off"}, "no longer follows"),
    (HTTP, ["[IP] == 192.0.2.1"], {}, "[IP] is not carried over"),
    (HTTP, ["[BODY].a <= 5", "[BODY].b > 5", "[BODY].c >= 5", "[BODY].d < -1"],
     {"json": ["a < 6", "b >= 6", "c >= 5", "d <= -2"]}, "[BODY].a now fails if the value is missing"),
    (HTTP, ["[BODY].a > 0.5"], {"json": ["a > 0.5"]}, "fractions"),
    (HTTP, ["[BODY] > 5"], {"conditions": ["body >= 6"]}, None),
    (HTTP, ["[BODY] < 5"], {"conditions": ["body < 5"]}, "no number"),
    (HTTP, ["[BODY].a == [1 2]"], {}, "form of its own"),
    (HTTP, ["has([BODY].a) == false"], {"json": ["a !exists"]}, "null"),
    (HTTP, ["len([BODY].a) >= 2"], {"json": ["len(a) >= 2"]}, "fails for a number"),
    (HTTP, ["len([BODY]) > 100"], {"conditions": ["len(body) > 100"]}, "counts bytes"),
    (HTTP, ["len([BODY]) == 0"], {"body_regex": r"\A(\[\s*\])?\z"}, None),
    (HTTP, ["[RESPONSE_TIME] < 900", "[BODY] == pat(*a*)"], {"slower_than": "900ms"}, "includes the time for the body"),
    *(({"url": f"https://{host}"}, ["[DOMAIN_EXPIRATION] > 1h"], {"target": domain}, None) for host, domain in (
        ("example.me.uk", "example.me.uk"), ("shop.abc.de", "abc.de"), ("a.b.example.co.uk", "example.co.uk"))),
    # hosts
    *(({"url": url}, [], {}, "Docker or Kubernetes") for url in (
        "http://wiki", "tcp://host.docker.internal:1", "http://a.b.svc", "tcp://a.b.svc.cluster.local.:1",
        "http://grafana.monitoring", "http://plex.media:32400/web", "icmp://172.17.0.1")),
    *(({"url": url}, [], {}, None) for url in (
        "http://nas.lan:5000", "http://example.info", "https://example.media:8443", "icmp://2001:db8::1")),
    ({"url": "http://localhost:8080"}, [], {}, "each node"),
]


def test_gatus_endpoints():
    need("/usr/share/publicsuffix/public_suffix_list.dat")
    endpoints = [{"name": f"e{i}", **settings, "conditions": conditions}
                 for i, (settings, conditions, _, _) in enumerate(GATUS)]
    with folder({"config.yaml": yaml.safe_dump({"endpoints": endpoints})}) as place:
        expect(run("gatus", place / "config.yaml"), numbered(GATUS))


def test_secrets_in_public_settings():
    own = {"send": {**TCP, "body": "AUTH hunter", "alerts": [{"type": "slack"}, {"type": "mattermost"}]},
           "query": {"url": "https://a.test/?a=1&apiKey=hunter"},
           "path": {"url": "https://u:p@a.test/${KEY}"}, "whole": {"url": "$SOCKET"},
           "regex": {**HTTP, "conditions": ["[BODY] == any(${KEY:-a}, b)"]},
           "hidden": {**POST, "url": "https://u:${KEY}@a.test/?keyword=${N}", "body": "${KEY}"}}
    done = convert("gatus", {"alerting": {"slack": {"webhook-url": "https://a.test/${KEY}"},
                                          "mattermost": {"webhook-url": "https://a.test/", "channel": "${KEY}"}},
                             "endpoints": [{"name": name, **settings} for name, settings in own.items()]},
                   KEY="hunter.1", SOCKET="wss://b.test/hunter2", N="1")
    expect(done, {"send": ({}, "the text in send"), "query": ({}, None),
                  "path": ({}, "$KEY in target"), "whole": ({}, "$SOCKET in target"),
                  "regex": ({}, "$KEY in body_regex"), "hidden": ({}, None)})
    expect(done, {"slack": ({}, None), "mattermost": ({}, "$KEY in channel")}, "alerts")
    assert done.stderr.startswith('"send": all local users can read'), done.stderr
    assert done.stderr.count("the value of $") == 1, done.stderr


def test_gatus_directory():
    endpoint = "endpoints:\r\n- {{name: {}, group: {}, url: 'tcp://a.test:1', alerts: [{{type: slack}}]}}\r\n".format
    with folder({
        "a.yaml": "alerting: {slack: {webhook-url: 'https://a.test/1'}}",
        "b/c.yml": endpoint("no", "web").encode("utf-8-sig"),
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
    own = {"plain": {}, "own": {"description": "disk"},
           "unset": {"description": "${QUPTIME_UNSET}"}, "sms": {"type": "twilio", "description": "a\nb"},
           "chat": {"type": "signal"},
           **{f"e{i}": {"minimum-reminder-interval": f"{100 + i}m"} for i in range(501)}}
    with folder({"config.yaml": yaml.safe_dump({
        "alerting": {"slack": {"webhook-url": "https://a.test/", "default-alert": default},
                     "twilio": {"sid": "AC" + "0" * 32, "token": "hunter", "from": "+1", "to": "+2"},
                     "signal": {"api-url": "http://a.test/v2/send", "number": "+1", "recipients": ["+2", "+3"]}},
        "endpoints": [{**TCP, "name": name, "alerts": [{"type": "slack", **alert}]} for name, alert in own.items()],
    })}) as place:
        done = run("gatus", place)
    expect(done, {
        "plain": ({"alert_ids": ["slack"], "description": "call {{ops"}, None),
        "own": ({"alert_ids": ["slack"], "description": "disk"}, None),
        "sms": ({"alert_ids": ["twilio"], "description": "a\nb"}, None),
        "unset": ({"type": "tcp"}, "description of an alert"),
        "e499": ({"alert_ids": ["slack (e499)"]}, None),
        "e500": ({"alert_ids": ["slack"]}, "500 alerts"),
    })
    expect(done, {
        "slack": ({"body_template": None, "remind": ["90m"]}, None),
        "slack (e0)": ({"remind": ["100m"], "url": "https://a.test/"}, None),
        "signal": ({"server": "http://a.test", "to": ["+2", "+3"]}, None),
    }, "alerts")


def test_thresholds():
    slack, discord = {"type": "slack"}, {"type": "discord"}
    own = {"default": {"alerts": [slack]}, "none": {}, "inherited": {"alerts": [{**discord, "failure-threshold": 0}]},
           "at once": {"alerts": [{**slack, "failure-threshold": 1}]},
           "ladder": {"interval": "30s", "alerts": [slack, discord]},
           "wrong": {"alerts": [{**slack, "failure-threshold": "many"}]}}
    done = convert("gatus", {
        "alerting": {"slack": {"webhook-url": "https://a.test/"},
                     "discord": {"webhook-url": "https://a.test/", "default-alert": {"failure-threshold": 11}}},
        "endpoints": [{**TCP, "name": name, **settings} for name, settings in own.items()],
        "external-endpoints": [{"name": "job", "heartbeat": {"interval": "6h"}, "alerts": [slack, discord]}]})
    expect(done, {
        "job": ({"after": None, "alert_ids": ["slack", "discord"]}, "first failed or missed beat"),
        "default": ({"after": "2m", "alert_ids": ["slack"]}, None),
        "none": ({"after": None}, None),
        "inherited": ({"after": "10m", "alert_ids": ["discord"]}, None),
        "at once": ({"after": None}, None),
        "ladder": ({"after": "1m", "alert_ids": ["slack", "discord (after 5m)"]}, None),
        "wrong": ({"after": None}, "not a number"),
    })
    expect(done, {"discord": ({"after": None}, None), "discord (after 5m)": ({"after": "5m"}, None)}, "alerts")


URL = "https://a.test/hunter"
PUSHOVER = {"application-token": "a" * 30, "user-key": "b" * 30}
MAIL = {"from": "q@a.test", "host": "a.test", "port": 587, "to": "a@a.test,b@a.test"}
PROVIDERS = [
    *((name, {"webhook-url": URL}, {"type": name, "url": URL}, None) for name in ("discord", "googlechat", "slack")),
    *((name, {"webhook-url": URL, "channel": "c"}, {"type": name, "url": URL, "channel": "c"}, None)
      for name in ("mattermost", "rocketchat")),
    ("discord", {"webhook-url": URL, "title": "a", "message-content": "@here"}, {}, "message-content"),
    ("slack", {"webhook-url": URL, "client": {"proxy-url": "http://p.test:1"}}, {"proxy": "http://p.test:1"}, None),
    ("teams-workflows", {"webhook-url": URL}, {"type": "teams", "url": URL}, None),
    ("teams-workflows", {"webhook-url": "https://a.westus.logic.azure.com:443/hunter"}, {}, "30 November 2025"),
    ("teams", {"webhook-url": "https://a.webhook.office.com/hunter"}, {"type": "teams"}, "connector of Teams"),
    ("email", MAIL, {"smtp_to": ["a@a.test", "b@a.test"], "smtp_user": None, "smtp_starttls": True}, None),
    ("email", {**MAIL, "password": "hunter"}, {"smtp_user": "q@a.test", "smtp_password": "hunter"}, None),
    ("email", {**MAIL, "username": "u", "password": "hunter", "port": 465}, {"smtp_user": "u"}, None),
    ("email", {**MAIL, "host": "localhost", "port": 25}, {"smtp_starttls": False}, "loopback"),
    ("email", {**MAIL, "port": 25}, {"smtp_port": "25"}, "STARTTLS"),
    ("email", {**MAIL, "client": {"insecure": True}}, {}, "valid certificate"),
    ("email", {**MAIL, "host": "smtp.office365.com", "password": "hunter"}, {}, "December 2026"),
    ("email", {**MAIL, "host": "smtp-mail.outlook.com", "password": "hunter"}, {}, "September 2024"),
    ("email", {**MAIL, "host": "smtp.gmail.com", "password": "hunter"}, {}, "app password"),
    ("email", {**MAIL, "host": "smtp.gmail.com", "password": "abcd efgh ijkl mnop"}, {}, None),
    ("gotify", {"server-url": "https://a.test/", "token": "t"}, {"server": "https://a.test", "priority": "5"}, None),
    ("gotify", {"server-url": "http://gotify", "token": "t", "priority": 9}, {"priority": "9"}, "Docker"),
    ("incident-io", {"url": URL, "auth-token": "t", "metadata": {"a": "b"}}, {"url": URL, "token": "t"}, "metadata"),
    ("matrix", {"access-token": "t", "internal-room-id": "!r"},
     {"server": "https://matrix-client.matrix.org", "token": "t", "room": "!r"}, None),
    ("ntfy", {"topic": "a"}, {"topic": "a", "server": None, "priority": "3"}, None),
    ("ntfy", {"topic": "a", "url": "https://a.test", "token": "t", "priority": 5, "email": "a@a.test"},
     {"server": "https://a.test", "token": "t", "priority": "5"}, "email"),
    ("opsgenie", {"api-key": "k", "priority": "P2"}, {"key": "k", "priority": "P2"}, "5 April 2027"),
    ("pagerduty", {"integration-key": "k" * 32}, {"key": "k" * 32, "severity": None}, None),
    ("pushover", PUSHOVER, {"token": "a" * 30, "user": "b" * 30, "priority": "0"}, None),
    ("pushover", {**PUSHOVER, "priority": -1}, {"priority": "0"}, "lowest"),
    ("pushover", {**PUSHOVER, "priority": 2, "device": "d"}, {"priority": "2"}, "device"),
    ("telegram", {"token": "1:t", "id": "-1", "topic-id": "7", "api-url": "https://api.telegram.org"},
     {"token": "1:t", "to": ["-1"], "topic": "7"}, None),
    ("telegram", {"token": "1:t", "id": "-1", "api-url": "https://a.test"}, None, "another server"),
    ("vonage", {"api-key": "abcd1234", "api-secret": "s", "from": "q", "to": ["+15550101"]},
     {"key": "abcd1234", "secret": "s", "to": ["15550101"]}, None),
    ("custom", {"url": URL, "method": "PUT", "body": "[ENDPOINT_NAME]", "headers": {"authorization": "hunter"}},
     {"type": "webhook", "url": URL, "method": "PUT", "authorization": "hunter"}, "JSON of quptime"),
    ("custom", {"url": URL}, {"method": None}, "POST instead of GET"),
    ("custom", {"url": URL, "method": "POST", "headers": {"X-Key": "hunter"}}, {}, "header X-Key"),
    ("custom", {"url": URL + "?text=[ENDPOINT_NAME]"}, {"type": "webhook"}, "placeholders"),
    ("custom", {"url": URL + "/[ALERT_TRIGGERED_OR_RESOLVED]"}, None, "placeholder"),
    ("custom", {"url": "https://discord.com/api/webhooks/1/hunter"}, {"type": "discord"}, "type discord"),
    ("zulip", {"domain": "a.test", "bot-email": "q@a.test", "bot-api-key": "hunter", "channel-id": "7"},
     {"server": "https://a.test", "email": "q@a.test", "key": "hunter", "to": ["7"]}, None),
    ("webex", {"webhook-url": URL}, None, "add an alert of the type webex"),
    ("github", {"token": "hunter"}, None, "not supported"),
]


def test_providers():
    """An override makes an alert of its own, so one file has them all."""
    done = convert("gatus", {
        "alerting": {case[0]: {"default-alert": {"enabled": True}} for case in PROVIDERS},
        "endpoints": [{**TCP, "name": f"e{i}", "alerts": [{"type": provider, "provider-override": settings}]}
                      for i, (provider, settings, _, _) in enumerate(PROVIDERS)]})
    expect(done, {f"{case[0]} (e{i})": case[2:] for i, case in enumerate(PROVIDERS)}, "alerts")
    expect(done, {f"e{len(PROVIDERS) - 1}": ({"alert_ids": []}, "now has no alert")})


def test_notices_about_the_file():
    alerting = {"slack": {"webhook-url": URL}}
    plain = about_the_file(convert("gatus", {"endpoints": [{**HTTP, "name": "a", "conditions": ["[STATUS] == 200"]}]}))
    assert len(plain.splitlines()) == 2 and "User-Agent" in plain and '"unstable" to off' in plain, plain
    hourly = {**TCP, "name": "a", "interval": "1h", "conditions": ["[CONNECTED] == true"]}
    assert "further probes" in about_the_file(convert("gatus", {"endpoints": [hourly]}))
    for settings, condition, notices in (
        (HTTP, "[STATUS] < 400", ["without a Location", "failed connection"]),
        (TCP, "[RESPONSE_TIME] < 100", ["failed connection", "second check"]),
        (HTTP, "[CERTIFICATE_EXPIRATION] > 48h", ["earlier server"]),
        (HTTP, "[BODY].a == pat(*a/b*)", ["slashes", "array or object"]),
        (DNS, "[BODY] == 192.0.2.1", ["any record"]),
        (DNS, "[DNS_RCODE] == NOERROR", ["without a record"]),
        ({**TCP, "alerts": [{"type": "slack"}]}, "[CONNECTED] == true", ["failure-threshold", "send-on-resolved"]),
    ):
        found = about_the_file(convert("gatus", {"alerting": alerting,
                                                 "endpoints": [{**settings, "name": "a", "conditions": [condition]}]}))
        assert all(notice in found for notice in notices), (condition, found)


def test_order_of_notices():
    done = convert("gatus", {"storage": {"type": "sqlite"}, "metrics": True, "web": {"port": 1}, "endpoints": [
        {**TCP, "name": "a", "color": "red"}, {**TCP, "name": "a", "interval": "1s"},
        {"name": "b", "url": "tcp://db:1", "ui": {"dont-resolve-failed-conditions": True}},
        {"name": "c", "url": "wss://a.test:0"}]})
    wanted = ['"c": SKIPPED', '"b": the host may', '"a (2)": timeout', "the file: failures", "the file: probes",
              '"a": color', '"a": renamed', "the file: ui, storage, metrics and web are not carried over", "Converted"]
    lines = done.stderr.splitlines()
    assert len(lines) == len(wanted) and all(map(str.startswith, lines, wanted)), done.stderr


def test_groups_windows_and_external_endpoints():
    night = {"start": "23:00", "duration": "1h"}
    done = convert("gatus", {"maintenance": {**night, "enabled": False}, "suites": [{"name": "order"}], "endpoints": [
        {**TCP, "name": "db", "group": "test", "maintenance-windows": [night]},
        {**TCP, "name": "db", "group": "live",
         "maintenance-windows": [{**night, "every": ["Monday"], "timezone": "Asia/Tokyo"}]},
    ], "external-endpoints": [
        {"name": "often", "token": "hunter" * 4, "heartbeat": {"interval": "1m"}, "enabled": False},
        {"name": "daily", "heartbeat": {"interval": "24h"}}, {"name": "any time"}]})
    expect(done, {"test/db": ({"tags": ["test"]}, None), "order": (None, "suites"), "any time": (None, "heartbeat"),
                  "often": ({"every": "1m", "grace": "1m", "token": "hunter" * 4, "disabled": True}, "/beat/CHECK/"),
                  "daily": ({"every": "24h", "grace": None}, "quctl beat")})
    expect(done, {"test/db": ({"schedule": "23:00 UTC", "duration": "1h"}, None), "maintenance": (None, None),
                  "live/db": ({"schedule": "Mon 23:00 Asia/Tokyo", "checks": ["live/db"]}, None)}, "maintenance")


def test_est_and_mst_become_their_offsets():
    for name, fixed in ("EST", "Etc/GMT+5"), ("MST", "Etc/GMT+7"):
        done = convert("gatus", {"maintenance": {"start": "23:00", "duration": "1h", "timezone": name},
                                 "endpoints": [{**TCP, "name": "db"}]})
        expect(done, {"maintenance": ({"schedule": f"23:00 {fixed}"}, None)}, "maintenance")


KUBERNETES = """
kind: ConfigMap
data:
  notes.txt: "["
  config.yaml: |
    # ${not a name}
    endpoints:
      - {name: flux, url: "tcp://$${HOST}:1"}
---
kind: ServiceAccount
---
kind: List
items:
  - kind: ConfigMap
    data: {more.yaml: "endpoints: [{name: more, url: 'tcp://a.test:2'}]"}
"""


def test_kubernetes():
    done = convert("gatus", KUBERNETES, HOST="b.test")
    expect(done, {"flux": ({"target": "b.test:1"}, "$HOST"), "more": ({"target": "a.test:2"}, None)})
    assert "after Flux" in about_the_file(done) and "not the name" not in done.stderr, done.stderr
    release = {"kind": "HelmRelease", "spec": {"values": {"config": {"endpoints": [{**TCP, "name": "a"}]}}}}
    expect(convert("gatus", release), {"a": ({"type": "tcp"}, None)})


if __name__ == "__main__":
    main(globals())
