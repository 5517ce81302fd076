# SPDX-License-Identifier: LGPL-2.1-or-later
"""A value for each field of each kind, as cluster.yaml has it. A kind with several variants has fields that exclude
each other. The booted hosts have no route to the services of the alerts."""

import json

import bed

SECRET = "never-shown-0123456789"
KEYS = bed.ROOT / "tests" / "versions" / "format3" / "keys"
CERTIFICATE, KEY = (KEYS / "cert.pem").read_text(), (KEYS / "private.pem").read_text()

# for each kind that has the field
CHECK_VALUES = {
    "interval": "59m30s", "timeout": "2s", "alert_ids": ["spare"], "suppress_alert_ids": ["ops"],
    "depends_on": ["shop"], "tags": ["a", "b"], "after": "9h1m1s", "description": "<b>one</b>\n  two, ü",
    "nodes": ["alpha"], "resolvers": ["127.0.0.1"], "ip": 4, "probes": 1, "unstable": "off",
    "no_default_alerts": True, "owner": "ci", "via": "shop",
}
SLOW = {"slower_than": "800ms"}
TLS = {"ca": CERTIFICATE, "client_cert": CERTIFICATE, "client_key": KEY, "ignore_expiry": True, **SLOW}
INVERTED = {"invert": True}
PROXIED = {"proxy": "http://localhost:2", "ip": None, "resolvers": None}
DIALOGUE = {"send": r"PING\r\n", "match": " 0s"}
DATABASE = {"user": "ann", "password": SECRET, "database": "shop", "tls": True, **TLS}
CHECKS = {
    "http": ("https://localhost:1/", [
        {"expect_status": "200,300-399", "body_match": "0s", "body_regex": r"^a,\d+$", "json": ["a=b,c", "load<=5"],
         "conditions": ["body contains a, b"], "follow": "off", "method": "PUT", "headers": ["Accept: a, b", "X-A: 1"],
         "data": "a\nb\n", "user": "ann", "password": SECRET, "secret_headers": f"X-Key: {SECRET}\nX-Other: 2",
         "all_addresses": True, **TLS},
        {"bearer": {"credential": "token"}, "secret_data": SECRET, "http_server_name": "example.com", **INVERTED},
        {"oauth_url": "https://localhost:1/", "oauth_client": "id", "oauth_scope": "a b", "oauth_secret": SECRET,
         "oauth_params": ["audience=a,b", "resource=c"]},
        {"login_url": "https://localhost:1/login", "login_data": SECRET, "login_token": "data.token",
         "token_header": "X-Token"},
        {"quote_body": True, "insecure": True, "proxy": "http://localhost:2", "ip": None, "resolvers": None},
    ]),
    "tcp": ("localhost:1", [{"all_addresses": True, **DIALOGUE, **SLOW}, INVERTED, PROXIED]),
    "icmp": ("localhost", [{"all_addresses": True, "conditions": ["rtt < 100ms"]}, INVERTED]),
    "tls": ("localhost:1", [
        {"starttls": "imap", "server_name": "example.com", "all_addresses": True, **TLS},
        {"conditions": ["expiry > 3d"]},
        {"insecure": True, **INVERTED, **PROXIED},
    ]),
    "dns": ("example.com", [
        {"dns_record": "TXT", "dns_answers": ["a, b", "c*"], "dns_exact": True, **SLOW},
        {"dns_rcode": "NXDOMAIN", **INVERTED},
    ]),
    "beat": (None, [
        {"every": "5h1m1s", "grace": "7m1s", "max_runtime": "3m1s", "token": SECRET},
        {"schedule": "0 2 * * 1,3 UTC", "token": SECRET + "2"},
    ]),
    "unit": ("dbus.service", [{}]),
    "exec": ("check_dummy 0 'a b'", [{"down_on": "2,4-6"}]),
    "udp": ("localhost:1", [{**DIALOGUE, **SLOW}, {**DIALOGUE, **INVERTED}]),
    "domain": ("example.com", [
        {"rdap_server": "https://localhost:1/", "ca": CERTIFICATE, "conditions": ["expiry > 3d"]},
        {"expires": "2035-01-01", "resolvers": None},
    ]),
    "grpc": ("localhost:1", [
        {"grpc_service": "shop.Orders", "tls": True, "server_name": "example.com", "headers": ["X-A: 1"],
         "bearer": SECRET, "secret_headers": f"X-Key: {SECRET}", "all_addresses": True, **TLS},
        {"insecure": True, "proxy": "http://localhost:2", "ip": None, "resolvers": None, **INVERTED},
    ]),
    **{kind: ("localhost:1", [DATABASE, {"insecure": True}])
       for kind in ("postgres", "mysql", "redis", "mqtt", "mongodb")},
}

ALERT_VALUES = {
    "default": False, "remind": ["1h", "4h"], "tags": ["unused"], "after": "1m1s", "hours": "Mon,Fri 08:00 UTC",
    "hours_for": "9h1m1s", "time_zone": "Europe/Berlin", "senders": ["alpha"], "subject_template": "{{.Verb}}",
    "body_template": "<b>{{.Verb}}</b>\n\n", "proxy": "http://localhost:2", "ca": CERTIFICATE, "separate": True,
    "turn": "2/3", "customer": True,
}
MAIL = {"smtp_host": "localhost", "smtp_port": 2, "smtp_user": "ann", "smtp_from": "a@example.com",
        "smtp_to": ["b@example.com", "c@example.com"], "smtp_from_name": "Ops, Inc."}
ALERTS = {
    "smtp": [
        {**MAIL, "smtp_password": SECRET, "smtp_starttls": True, "report": "weekly"},
        {**MAIL, "smtp_implicit_tls": True, "oauth_url": "https://localhost:1/", "oauth_client": "id",
         "oauth_scope": "mail", "oauth_secret": SECRET, "report": "monthly"},
    ],
    "command": [{"command": "notify 'a b'", "report": "weekly"}],
}


def of_preset(kind, fields):
    """The settings that the preset's own test cases use."""
    values = {field["name"]: field["default"] or "12345678" for field in fields if field["name"] not in ALERT_VALUES}
    lines = (bed.ROOT / "tests" / "data" / "channels" / "by_hand.jsonl").read_text().splitlines()
    values.update(next(case["settings"] for case in map(json.loads, lines) if case["preset"] == kind))
    return {**values, "to": [values["to"]]} if isinstance(values.get("to"), str) else values


def variants(noun, kind, fields):
    if noun == "check":
        target, own = CHECKS[kind]
        common = {**CHECK_VALUES, "target": target}
    else:
        common, own = ALERT_VALUES, ALERTS.get(kind) or [of_preset(kind, fields)]
    for number, variant in enumerate(own):
        values = {**common, **variant, "name": f"{kind}{number}"}
        yield {field["name"]: values[field["name"]] for field in fields if values.get(field["name"]) is not None}
