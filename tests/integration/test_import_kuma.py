# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-import uptime-kuma: each field and default keeps its meaning, or has a notice. No daemon runs."""

import contextlib
import json
import sqlite3

from harness import main
from importing import DATA, NOT_REDIRECTS, about_the_file, convert, expect, folder, numbered, run

# What Kuma stores for each new monitor, whatever its type.
NEW = {"type": "http", "url": "https://a.test", "method": "GET", "interval": 60, "retryInterval": 60, "timeout": 48,
       "resendInterval": 0, "maxretries": 0, "retryOnlyOnStatusCodeFailure": False, "ignoreTls": False, "active": True,
       "upsideDown": False, "expiryNotification": False, "maxredirects": 10, "accepted_statuscodes": ["200-299"],
       "saveErrorResponse": True, "responseMaxLength": 1024, "dns_resolve_type": "A", "mqttCheckType": "keyword",
       "authMethod": None, "oauth_auth_method": "client_secret_basic", "httpBodyEncoding": "json", "weight": 2000,
       "kafkaProducerSaslOptions": {"mechanism": "None"}, "gamedigGivenPortOnly": True, "conditions": [],
       "ntpStratumThreshold": 5, "location": "world", "packetSize": 56, "ping_count": 3, "ping_numeric": True,
       "ping_per_request_timeout": 2, "snmpVersion": "2c", "pathName": "a", "includeSensitiveData": True,
       "sshAuthMethod": "password"}
ACCEPT = "Accept: text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"
STAYS = {"maxredirects": 0}
OAUTH = {"authMethod": "oauth2-cc", "oauth_token_url": "https://id.test/token", "oauth_client_id": "c",
         "oauth_client_secret": "hunter", "oauth_scopes": "a b"}
QUERY = {"type": "json-query", "jsonPath": "a", "expectedValue": "1"}
PORT, SMTP = {"type": "port", "hostname": "a.test", "port": 143}, {"type": "smtp", "hostname": "a.test"}
PING, DNS = {"type": "ping", "hostname": "a.test"}, {"type": "dns", "hostname": "a.test"}
SOCKET = {"type": "websocket-upgrade", "url": "wss://a.test", "accepted_statuscodes": ["1000"]}
GRPC = {"type": "grpc-keyword", "grpcUrl": "a.test:50051", "grpcServiceName": "Health", "grpcMethod": "check",
        "grpcBody": "{}", "keyword": '"SERVING"'}
MONITORS = [
    ({}, {"target": "https://a.test", "interval": "1m", "timeout": "48s", "expect_status": "200-299", "method": None,
          "headers": [ACCEPT], "ignore_expiry": True, "follow": None, "insecure": None, "disabled": None}, None),
    ({"expiryNotification": True}, {"ignore_expiry": None}, None),
    ({"expiryNotification": None}, {"ignore_expiry": None}, None),
    ({"expiryNotification": True, "ignoreTls": True}, {"ignore_expiry": True, "insecure": True}, None),
    ({"active": False, "upsideDown": True}, {"disabled": True, "invert": True}, None),
    ({"interval": 20, "timeout": 0}, {"interval": "20s", "timeout": "16s"}, None),
    ({"maxretries": 2, "retryInterval": 45}, {"after": "90s"}, None),
    ({"maxretries": 2, "retryInterval": 0, "interval": 120}, {"after": "4m"}, None),
    ({"maxretries": 9999, "retryInterval": 60}, {"after": "24h"}, "out of range"),
    ({"description": "a\nb "}, {"description": "a\nb"}, None),
    ({"description": "a" * 1025}, {"description": None}, "description was removed"),
    ({"columnOfTheFuture": 1}, {}, "column_of_the_future"),
    ({"tags": [{"name": "a b", "value": "c"}]}, {"tags": ["a-b:c"]}, None),
    ({"accepted_statuscodes": ["200-399", "401"]}, {"expect_status": f"200-{NOT_REDIRECTS},401"}, None),
    ({**STAYS, "accepted_statuscodes": ["302"]}, {"follow": "off", "expect_status": "302"}, None),
    ({"maxredirects": 2}, {}, "10 redirects"),
    ({"ipFamily": "ipv6"}, {"ip": 6}, None),
    ({"cacheBust": True}, {}, "cache_bust"),
    ({"proxyId": 1}, {"proxy": "socks5://p.test:1080"}, None),
    ({"proxyId": 2}, {"proxy": None}, None),
    ({"headers": '{"accept": "a/b"}'}, {"headers": ["accept: a/b"]}, None),
    ({"url": "https://192.0.2.1", "headers": '{"host": "b.test:8443"}'},
     {"http_server_name": "b.test", "headers": [ACCEPT, "host: b.test:8443"]}, None),
    *(({"url": url, "headers": json.dumps({"Host": host})}, {"http_server_name": None}, None) for url, host in (
        ("http://192.0.2.1", "b.test"), ("https://a.test", "a.test"), ("https://a.test", "[2001:db8::1]:443"))),
    ({**SOCKET, "headers": '{"Host": "b.test"}'}, {"http_server_name": None}, "handshake"),
    ({"headers": '{"X-Key": "hunter"}'}, {"secret_headers": "X-Key: hunter"}, "after a redirect"),
    *(({**STAYS, "method": "POST", "body": "1", "httpBodyEncoding": encoding},
       {"method": "POST", "secret_data": "1", "headers": [ACCEPT, f"Content-Type: {kind}"]}, None)
      for encoding, kind in ((None, "application/json"), ("form", "application/x-www-form-urlencoded"),
                             ("xml", "text/xml; charset=utf-8"))),
    ({**STAYS, "authMethod": "basic", "basic_auth_user": "u", "basic_auth_pass": "hunter"},
     {"user": "u", "password": "hunter"}, None),
    ({"basic_auth_user": "u"}, {"user": None}, "no authentication method"),
    ({**STAYS, "authMethod": "bearer", "bearer_token": "hunter"}, {"bearer": "hunter"}, None),
    ({"authMethod": "mtls", "tlsCa": "a"}, None, "SKIPPED: ca"),
    ({"authMethod": "ntlm"}, None, "ntlm"),
    (OAUTH, {"oauth_url": "https://id.test/token", "oauth_client": "c", "oauth_secret": "hunter", "oauth_scope": "a b"},
     "after a redirect"),
    ({**OAUTH, "oauth_audience": "api"}, {"oauth_params": ["audience=api"]}, "after a redirect"),
    ({**OAUTH, "authMethod": None}, {"oauth_url": None}, None),
    ({"type": "keyword", "keyword": "a/b"}, {"body_match": "a/b"}, None),
    ({"type": "keyword", "keyword": "a", "invertKeyword": True}, {"conditions": ["body !contains a"]}, None),
    (QUERY, {"json": ["a=1"]}, None),
    ({**QUERY, "jsonPathOperator": "!="}, {"json": ["a != 1", "a != null"]}, None),
    ({**QUERY, "expectedValue": "null"}, {"json": ['a == "null"']}, None),
    ({**QUERY, "expectedValue": "1.10"}, {"json": ['a == "1.10"']}, None),
    ({**QUERY, "jsonPathOperator": "contains"}, {"json": ["a contains 1"]}, None),
    ({**QUERY, "jsonPathOperator": "contains", "expectedValue": "l"}, {"json": ["a contains l", "a != null"]}, None),
    ({**QUERY, "jsonPathOperator": "contains", "expectedValue": ""}, {"json": ["a != null"]}, None),
    ({**QUERY, "jsonPathOperator": "contains", "jsonPath": "$"}, {"conditions": ["body contains 1"]}, None),
    (PORT, {"type": "tcp", "target": "a.test:143", "timeout": "5s"}, None),
    ({**PORT, "smtpSecurity": "secure"}, {"type": "tcp"}, None),
    ({**PORT, "smtpSecurity": "starttls", "expiryNotification": True},
     {"type": "tls", "starttls": "imap", "ignore_expiry": None, "timeout": None}, None),
    ({**PORT, "expectedTlsAlert": "certificate_required"}, None, "TLS alert"),
    (SMTP, {"target": "a.test:25", "match": "220"}, "only the greeting"),
    ({**SMTP, "upsideDown": True}, None, "upside down"),
    ({**SMTP, "smtpSecurity": "nostarttls"}, {"type": "tcp"}, None),
    ({**SMTP, "smtpSecurity": "secure", "port": 465}, {"type": "tls", "ignore_expiry": True}, None),
    ({**PING, "timeout": 7}, {"type": "icmp", "timeout": "7s"}, None),
    ({**PING, "packetSize": 1400, "ping_count": 9, "ping_per_request_timeout": 5}, {},
     "packet_size, ping_count and ping_per_request_timeout"),
    ({**DNS, "dns_resolve_server": "192.0.2.1", "port": 5353},
     {"dns_record": "A", "resolvers": ["192.0.2.1:5353"], "timeout": None}, None),
    ({**DNS, "conditions": [{"operator": "equals", "value": "192.0.2.1"}]}, {"dns_answers": ["192.0.2.1"]}, None),
    ({**DNS, "conditions": [{"operator": "not_equals", "value": "192.0.2.1"}]}, {}, "conditions"),
    ({**SOCKET, "wsSubprotocol": "chat", "ignoreTls": True, "proxyId": 1},
     {"target": "https://a.test", "insecure": None, "proxy": None, "follow": "off",
      "secret_headers": f"Sec-WebSocket-Key: {'A' * 22}==\nSec-WebSocket-Protocol: chat"}, "handshake"),
    ({"type": "push", "pushToken": "hunter" * 4}, {"every": "1m", "grace": "1s", "token": "hunter" * 4}, "/fail"),
    ({"type": "push", "upsideDown": True}, None, "upside down"),
    ({"type": "group", "maxretries": 1}, None, "maxretries"),
    ({"type": "system-service"}, None, "type unit"),
    ({"type": "docker"}, None, "not supported"),
    ({"type": "sqlserver"}, None, 'recipe "Other programs"'),
    ({**GRPC, "grpcBody": '{"service": "shop.Orders"}', "grpcEnableTls": True},
     {"type": "grpc", "target": "a.test:50051", "grpc_service": "shop.Orders", "tls": True, "ignore_expiry": True},
     None),
    ({**GRPC, "grpcUrl": "a.test", "keyword": "SERVING"},
     {"target": "a.test:443", "grpc_service": None, "tls": None}, "unless the server reports SERVING"),
    ({**GRPC, "invertKeyword": True}, None, "expects SERVING"),
    ({**GRPC, "grpcMethod": "watch"}, None, "only the method check"),
    ({**GRPC, "grpcBody": "{"}, None, "not JSON"),
    ({"url": "http://app:3000"}, {}, "Docker"),
]


def test_monitors():
    proxy = {"protocol": "socks5", "host": "p.test", "port": 1080}
    done = convert("uptime-kuma", {
        "monitorList": [{**NEW, "id": i + 1, "name": f"e{i}", **case[0]} for i, case in enumerate(MONITORS)],
        "proxyList": [{**proxy, "id": 1, "active": True}, {**proxy, "id": 2, "active": False}]})
    expect(done, numbered(MONITORS))
    assert all(notice in about_the_file(done)
               for notice in ("index for each array", "the escapes", "the quotes", "pass for an array"))


def test_each_domain_is_named_once():
    urls = ["https://a.example.org", "https://b.example.org/b", "https://example.net", "http://nas.lan"]
    done = convert("uptime-kuma", {"monitorList": [
        {**NEW, "id": i, "name": f"e{i}", "url": url, "domainExpiryNotification": True} for i, url in enumerate(urls)]})
    named = [line.partition(": ")[0] for line in done.stderr.splitlines() if "type domain" in line]
    assert named == ['"example.org", "example.net"'], done.stderr


def test_docker_monitors_become_lists():
    monitors = {"shop": {}, "/db": {}, "blog": {"docker_host": 2}, "old": {"active": False}, "no": {"upsideDown": True}}
    done = convert("uptime-kuma", {"monitorList": [{**NEW, "id": 9, "name": "web"}] + [
        {**NEW, "id": i, "name": name, "type": "docker", "docker_container": name, "docker_host": 1, **more}
        for i, (name, more) in enumerate(monitors.items(), 1)]})
    for host, names in (1, "db shop"), (2, "blog"):
        assert f"host {host}, write this to /etc/quptime-beat/containers: {names}\n" in done.stderr, done.stderr


URL = "https://a.test/hunter"
MAIL = {"smtpHost": "a.test", "smtpFrom": "q@a.test", "smtpTo": "a@a.test"}
PAGERDUTY = {"pagerdutyIntegrationKey": "k" * 32}
PUSHOVER = {"pushoverapptoken": "a" * 30, "pushoveruserkey": "b" * 30}
NOTIFICATIONS = [
    ("smtp", MAIL, {"smtp_port": "587", "smtp_starttls": True, "smtp_to": ["a@a.test"]}, None),
    ("smtp", {**MAIL, "smtpSecure": True, "smtpUsername": "u", "smtpPassword": "hunter"},
     {"smtp_port": "465", "smtp_user": "u", "smtp_password": "hunter", "smtp_implicit_tls": None}, None),
    ("smtp", {**MAIL, "smtpSecure": True, "smtpPort": 2465}, {"smtp_port": "2465", "smtp_implicit_tls": True}, None),
    ("smtp", {**MAIL, "smtpPort": 25}, {"smtp_starttls": True}, "STARTTLS"),
    ("smtp", {**MAIL, "smtpPort": 25, "smtpIgnoreSTARTTLS": True}, {"smtp_starttls": False}, None),
    ("smtp", {**MAIL, "smtpIgnoreTLSError": True}, {}, "valid certificate"),
    ("smtp", {**MAIL, "smtpHost": "localhost", "smtpPort": 25, "smtpIgnoreTLSError": True}, {"smtp_starttls": False},
     "loopback"),
    ("smtp", {**MAIL, "customSubject": "a"}, {}, "customSubject"),
    ("discord", {"discordWebhookUrl": URL, "discordMessageFormat": "normal", "gotifyPriority": 8, "httpMethod": "post",
                 "serviceOfTheFutureRegion": "us"}, {"url": URL}, None),
    ("discord", {"discordWebhookUrl": URL, "discordMessageFormat": "custom"}, {}, "discordMessageFormat"),
    ("discord", {"discordWebhookUrl": URL, "discordOptionOfTheFuture": 1}, {}, "discordOptionOfTheFuture"),
    ("rocket.chat", {"rocketwebhookURL": URL, "rocketusername": "a"}, {}, "rocketusername"),
    ("smtp", {**MAIL, "smtpBCC": "b@a.test"}, {"smtp_to": ["a@a.test", "b@a.test"]}, None),
    ("smtp", {**MAIL, "smtpDkimPrivateKey": "hunter"}, {}, "smtpDkimPrivateKey"),
    ("discord", {"discordWebhookUrl": URL, "discordChannelType": "channel"}, {"url": URL}, None),
    ("discord", {"discordWebhookUrl": URL, "discordChannelType": "postToThread", "threadId": "7"},
     {"url": URL + "?thread_id=7"}, None),
    ("discord", {"discordWebhookUrl": URL, "discordChannelType": "createNewForumPost"}, None, "forum"),
    ("GoogleChat", {"googleChatWebhookURL": URL}, {"type": "googlechat", "url": URL}, None),
    ("gotify", {"gotifyserverurl": "https://a.test", "gotifyapplicationToken": "t", "gotifyPriority": 0},
     {"token": "t", "priority": "8"}, None),
    ("GrafanaOncall", {"GrafanaOncallURL": URL}, {"type": "grafana-oncall", "url": URL}, None),
    ("matrix", {"homeserverUrl": "https://a.test", "accessToken": "t", "internalRoomId": "!r"},
     {"server": "https://a.test", "token": "t", "room": "!r"}, None),
    ("mattermost", {"mattermostWebhookUrl": URL, "mattermostchannel": "c"}, {"url": URL, "channel": "c"}, None),
    ("ntfy", {"ntfytopic": "a", "ntfyaccesstoken": "t", "ntfyAuthenticationMethod": "none"},
     {"priority": "5", "token": None}, None),
    ("ntfy", {"ntfytopic": "a", "ntfyaccesstoken": "t", "ntfyAuthenticationMethod": "accessToken", "ntfyPriority": 2},
     {"priority": "3", "token": "t"}, None),
    ("ntfy", {"ntfytopic": "a", "ntfyPriorityDown": 2, "ntfyCall": "+1"}, {"priority": "2"}, "ntfyCall"),
    ("ntfy", {"ntfytopic": "a", "ntfyaccesstoken": "t", "ntfyAuthenticationMethod": "usernamePassword",
              "ntfyusername": "u", "ntfypassword": "hunter"},
     {"type": "ntfy-password", "user": "u", "password": "hunter", "token": None}, None),
    ("PagerDuty", PAGERDUTY, {"severity": "warning"}, "resolves the incident"),
    ("PagerDuty", {**PAGERDUTY, "pagerdutyPriority": "error", "pagerdutyAutoResolve": "resolve",
                   "pagerdutyIntegrationUrl": "https://a.test/v2/enqueue"},
     {"severity": "error", "server": "https://a.test"}, None),
    ("pushover", PUSHOVER, {"token": "a" * 30, "user": "b" * 30, "priority": "0"}, None),
    ("pushover", {**PUSHOVER, "pushoverpriority": "-2"}, {"priority": "0"}, "lowest"),
    ("rocket.chat", {"rocketwebhookURL": URL, "rocketchannel": "c"}, {"url": URL, "channel": "c"}, None),
    ("SevenIO", {"sevenioApiKey": "k", "sevenioSender": "q", "sevenioReceiver": "+15550101"},
     {"key": "k", "from": "q", "to": ["+15550101"]}, None),
    ("signal", {"signalURL": "http://a.test/v2/send", "signalNumber": "+1", "signalRecipients": "+2, +3"},
     {"server": "http://a.test", "to": ["+2", "+3"]}, None),
    ("slack", {"slackwebhookURL": URL, "slackchannel": "c"}, {"url": URL}, "slackchannel"),
    ("Splunk", {"splunkRestURL": URL, "splunkAutoResolve": "RECOVERY"}, {"type": "splunk", "url": URL}, None),
    ("Splunk", {"splunkRestURL": URL, "splunkAutoResolve": "0"}, {}, "resolves the incident"),
    ("teams", {"webhookUrl": "https://a.webhook.office.com/hunter"}, {"type": "teams"}, "connector of Teams"),
    ("telegram", {"telegramBotToken": "1:t", "telegramChatID": "1", "telegramMessageThreadID": "7"},
     {"to": ["1"], "topic": "7"}, None),
    ("telegram", {"telegramServerUrl": "https://a.test"}, None, "another server"),
    ("twilio", {"twilioAccountSID": "AC" + "0" * 32, "twilioAuthToken": "t", "twilioFromNumber": "+1",
                "twilioToNumber": "+2"}, {"token": "t", "from": "+1", "to": ["+2"]}, None),
    ("twilio", {"twilioApiKey": "hunter"}, None, "API key"),
    ("webhook", {"webhookURL": URL, "webhookAdditionalHeaders": '{"Authorization": "hunter"}'},
     {"url": URL, "authorization": "hunter"}, "JSON of quptime"),
    ("webhook", {"webhookURL": URL, "httpMethod": "get"}, {}, "instead of GET"),
    ("nextcloudtalk", {"botSecret": "hunter"}, None, "type nextcloud-talk"),
    ("apprise", {}, None, "not supported"),
]


def test_notifications():
    """Kuma's form begins with Telegram, whose default stays in each notification."""
    left = {"isDefault": True, "telegramServerUrl": "https://api.telegram.org"}
    expect(convert("uptime-kuma", {"monitorList": [], "notificationList": [
        {"id": i, "name": f"e{i}", "config": json.dumps({"type": kind, **left, **settings})}
        for i, (kind, settings, _, _) in enumerate(NOTIFICATIONS)]}), numbered(NOTIFICATIONS), "alerts")


def test_no_alert_applies_to_nothing():
    config = json.dumps({"type": "discord", "discordWebhookUrl": URL})
    monitors = [{"notificationIDList": {"1": True, "2": True}, "resendInterval": 10},
                {"notificationIDList": {"2": True}},
                {"notificationIDList": {"2": True}, "resendInterval": 20, "url": "https://a b/"}]
    done = convert("uptime-kuma", {
        "notificationList": [{"id": 1, "name": "copied", "config": config},
                             {"id": 2, "name": "both", "config": config},
                             {"id": 3, "name": "unused", "config": config}],
        "monitorList": [{**NEW, "id": i + 1, "name": f"e{i}", "interval": 60, **row}
                        for i, row in enumerate(monitors)]})
    expect(done, {"copied": (None, "replaced by its copies"), "copied (every 10m)": ({}, None), "both": ({}, None),
                  "both (every 10m)": ({}, None), "both (every 20m)": (None, None),
                  "unused": (None, "SKIPPED: no converted check uses")}, "alerts")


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
  ('mx', 'dns', 'a.test', 'MX', 'ns1.test, 100::1', '[{"operator":"ends_with","value":"b.test"}]');
INSERT INTO monitor (name, type, hostname, port, smtp_security) VALUES ('post', 'smtp', 'a.test', 25, 'starttls');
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
INSERT INTO monitor_notification SELECT NULL, 51, id FROM notification WHERE name IN ('pager', 'home');
INSERT INTO maintenance VALUES
  (3, 'steps', 1, 'cron', NULL, NULL, '*/30 2 * * *', 'UTC', 600),
  (4, 'month', 1, 'recurring-day-of-month', NULL, NULL, '5 2 1,L * *', 'UTC', 600),
  (5, 'past', 1, 'cron', NULL, '2020-01-01 00:00:00', '0 2 * * *', 'UTC', 600);
INSERT INTO monitor_maintenance VALUES (3, 2, 3), (4, 2, 4), (5, 2, 5);
"""


def test_the_default_of_an_unknown_column_is_no_loss():
    with folder({}) as place:
        with contextlib.closing(sqlite3.connect(place / "kuma.db")) as db:
            db.executescript((DATA / "kuma.sql").read_text() + """
                ALTER TABLE monitor ADD ldap_scope DEFAULT 'sub'; ALTER TABLE monitor ADD ldap_limit float DEFAULT '5';
                ALTER TABLE monitor ADD ldap_bind DEFAULT true; ALTER TABLE monitor ADD config DEFAULT '{}';
                INSERT INTO monitor (name, type, url) VALUES ('usual', 'http', 'https://a.test');
                INSERT INTO monitor (name, type, url, ldap_limit) VALUES ('chosen', 'http', 'https://b.test', 6);""")
        expect(run("uptime-kuma", place), {"usual": ({}, None), "chosen": ({}, "ldap_limit is not carried over")})


def test_kuma_2():
    with folder({}) as place:
        with contextlib.closing(sqlite3.connect(place / "kuma.db")) as db:
            db.executescript("PRAGMA journal_mode = WAL;" + (DATA / "kuma.sql").read_text() + KUMA_2)
        done = run("uptime-kuma", place)
        assert [file.name for file in place.iterdir()] == ["kuma.db"]
    expect(done, {
        "count": ({"json": ["len(items) >= 2"]}, "$count()"),
        "quoted": ({"target": "http://a.test/a%20b", "json": [r"a.b-c\.d < 2"]}, None),
        "clock": ({"type": "udp", "target": "a.test:123"}, "stratum"),
        "head": ({"method": "HEAD", "secret_data": None}, "request body"),
        "filter": ({"json": None}, "JSON query"),
        "absent": ({"conditions": ["body !contains Error"], "timeout": "48s",
                    "proxy": "http://u:hunter%40@p.test:3128"}, None),
        "compact": ({"body_regex": r'"a"\s*:\s*1', "secret_data": "{}", "method": "GET"}, "after a redirect"),
        "mx": ({"dns_answers": ["* *b.test"], "resolvers": ["ns1.test:53", "[100::1]:53"]}, None),
        "post": ({"type": "tls", "starttls": "smtp"}, None),
        "job": ({"grace": "1m"}, "quctl beat"),
        "inverted filter": (None, "upside down"),
        "nas": ({"alert_ids": ["phone (every 10m)"]}, None),
        "router": ({"type": "icmp"}, None),
        "mx 2": ({"target": "a.test:25"}, "only the greeting"),
        "a.test": (None, "type domain"),
    })
    expect(done, {"phone (every 10m)": ({"remind": ["10m"], "time_zone": "Europe/Berlin"}, None),
                  "topic": (None, "SKIPPED: user"),
                  "pager": ({"priority": "P3", "server": "https://api.eu.opsgenie.com"}, "April 2027"),
                  "home": ({"server": "http://a.test", "service": "notify"}, None)}, "alerts")
    expect(done, {"steps": ({"schedule": "*/30 2 * * * UTC"}, None),
                  "month": ({"schedule": "5 2 1 * * UTC"}, 'renamed to "month (2)"'),
                  "month (2)": ({"schedule": "*-*~01 2:05 UTC"}, None),
                  "past": (None, "has ended")}, "maintenance")


if __name__ == "__main__":
    main(globals())
