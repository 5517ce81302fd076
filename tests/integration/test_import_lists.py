# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-import upptime and csv. No daemon runs."""

import json
import random
import re
import runpy
import string

from harness import main
from importing import DATA, NOT_REDIRECTS, about_the_file, convert, expect, folder, numbered, pinned_names, run

import yaml

STAYS = {"maxRedirects": 0}
SITES = [
    ({}, {"type": "http", "target": "https://a.test", "expect_status": "200-208,226,300,304-306", "interval": "5m",
          "timeout": "1m", "slower_than": None, "follow": None}, None),
    ({"url": "a.test/b", "icon": "a", "slug": "a", "assignees": ["a"], "tags": ["b c"]},
     {"target": "http://a.test/b", "tags": ["b-c"]}, None),
    ({"expectedStatusCodes": [200, "404"], "requestTimeout": 20}, {"expect_status": "200,404", "timeout": "20s"}, None),
    ({**STAYS, "expectedStatusCodes": [301]}, {"expect_status": "301", "follow": "off"}, None),
    ({"method": "post"}, {"method": "POST", "headers": ["Content-Type:"]}, None),
    ({**STAYS, "method": "PUT", "body": "{}"},
     {"secret_data": "{}", "headers": ["Content-Type: application/x-www-form-urlencoded"]}, None),
    ({**STAYS, "headers": ["Accept: a/b", "X-Key: $KEY"]},
     {"headers": ["Accept: a/b"], "secret_headers": "X-Key: hunter"}, None),
    ({"url": "https://a.test/$KEY"}, {"target": "https://a.test/hunter"}, "all local users"),
    ({"url": "$QUPTIME_UNSET"}, None, "QUPTIME_UNSET is not set"),
    ({"url": "https://a.test/?$top=1&a=$DYNAMIC_RANDOM_NUMBER"}, {"target": "https://a.test/?$top=1&a=1"}, "fixed"),
    ({"maxResponseTime": 800, "tags": ["a"]}, {"slower_than": None}, "second check"),
    ({"__dangerous__insecure": True}, {"insecure": True}, None),
    ({"__dangerous__disable_verify_host": True}, {"insecure": True}, "neither"),
    ({"__dangerous__body_down": "a", "__dangerous__body_down_if_text_missing": "b"},
     {"body_match": "b", "conditions": ["body !contains a"]}, None),
    ({"__dangerous__body_degraded": "a"}, {"conditions": ["body !contains a"]}, "degraded"),
    ({"__dangerous__body_degraded_if_text_missing": "a"}, {"body_match": "a"}, "degraded"),
    ({"connectTimeout": 3, "maxRetries": 5}, {}, "connectTimeout and maxRetries"),
    ({"color": "red"}, {}, "no effect"),
    ({"check": "tcp-ping", "url": "a.test", "port": 22}, {"target": "a.test:22", "ip": 4, "timeout": "5s"}, None),
    ({"check": "tcp-ping", "url": "2001:db8::1", "ipv6": True}, {"target": "[2001:db8::1]:80", "ip": None}, None),
    ({"check": "ssl", "url": "a.test"},
     {"type": "tls", "target": "a.test:443", "insecure": True, "conditions": ["expiry >= 168h"]}, None),
    ({"check": "ws", "url": "wss://a.test"}, {"target": "https://a.test", "expect_status": "101"}, None),
    ({"type": "globalping", "url": "a.test", "location": "Oslo"}, {"target": "https://a.test", "ip": 4}, "location"),
    ({"type": "globalping", "check": "tcp-ping", "maxResponseTime": 90},
     {"type": "icmp", "target": "a.test", "conditions": None}, "second check"),
]


def test_upptime():
    sites = [{"name": f"e{i}", "url": "https://a.test", **case[0]} for i, case in enumerate(SITES)]
    content = json.dumps({"owner": "a", "sites": sites, "status-website": {"name": "a"}})
    with folder({".upptimerc.yml": content}) as place:
        done = run("upptime", place, KEY="hunter")
    expect(done, numbered(SITES))
    web, ping = (site["name"] for site in sites if "maxResponseTime" in site)
    expect(done, {f"{web}-slow": ({"slower_than": "800ms", "depends_on": [web], "after": "8m", "tags": None}, None),
                  f"{ping}-slow": ({"conditions": ["rtt <= 90ms"], "depends_on": [ping]}, None)})
    lines = about_the_file(done).splitlines()
    assert "add an alert" in lines[0] and "owner and status-website" in lines[-1], lines


def test_upptime_schedule():
    for cron, interval in ("*/15 * * * *", "15m"), ("7 */2 * * *", "2h"), ("0 3 * * *", "24h"), ("0 3 * * 1", "5m"):
        done = convert("upptime", {"workflowSchedule": {"uptime": cron}, "sites": [{"url": "https://a.test"}]})
        expect(done, {"a.test": ({"interval": interval}, None)})
        assert ("no simple interval" in done.stderr) == (interval == "5m")


ROBOT = """\
ID,Type,Status,Friendly Name,URL/IP,Keyword Type,Keyword Value,Port
1,HTTP(s),Up,shop,https://a.test/,,,
2,Keyword,Down,login,https://a.test/,not exists,None,
3,Keyword,Paused,errors,https://a.test/,exists,"Sorry, no",
4,Ping,Up,router,192.0.2.1,,,
5,Port,Up,db,a.test,N/A,N/A,"5,432"
6,Port,Up,no port,a.test,,,
7,Heartbeat,Up,job,,,,
8,Keyword,Up,unclear,https://a.test/,perhaps,a,
9,HTTP(s),Up,comma,https://a.test/?a=1,2,3,4,5
"""


def test_uptimerobot():
    done = convert("csv", ROBOT)
    expect(done, {
        "shop": ({"expect_status": f"200-{NOT_REDIRECTS}", "interval": "5m", "timeout": "30s", "disabled": None}, None),
        "login": ({"body_match": "None", "disabled": None}, None),
        "errors": ({"conditions": ["body !contains Sorry, no"], "disabled": True}, None),
        "router": ({"type": "icmp", "target": "192.0.2.1"}, None),
        "db": ({"type": "tcp", "target": "a.test:5432"}, None),
        "no port": (None, "port is missing"),
        "job": (None, "Interval"),
        "unclear": (None, "keyword type"),
        "comma": (None, "more cells"),
    })
    assert "UptimeRobot's defaults" in about_the_file(done)


def test_template_of_uptimerobot():
    """The file that UptimeRobot itself imports has other columns and values than its export."""
    done = convert("csv", "Type,Friendly Name,URL/IP,Interval,Keyword Type,Keyword Value,Port,Alert Contacts\n"
                          "Keyword,login,https://a.test/,5,0,Welcome,,{1;0;0}|{2;5;0}\n"
                          "Keyword,errors,https://a.test/,5,1,Sorry,,\n")
    expect(done, {"login": ({"body_match": "Welcome", "interval": "5m"}, "as minutes"),
                  "errors": ({"conditions": ["body !contains Sorry"]}, "as minutes")})
    assert '"Alert Contacts" is not carried over' in about_the_file(done) and "1 MiB" in about_the_file(done)


def test_forms_of_a_list():
    a, b = "https://a.test/x?y=1", "https://b.test"
    plain = f"Name,URL\nCafé,{a}\n#2 shop,{b}\n"
    for content in (
        plain.encode("utf-8-sig"), plain.replace(",", "\t"),
        plain.replace("\n", "\r"), "sep=;\r\n" + plain.replace(",", ";"),
        f'Websites;;\nby shop.example.com, 2026;;\n;;\n;Link;Friendly name\n\n;{a};"Café"\n;;\n; {b}\xa0;#2 shop\n',
        f"# a comment\nSite,Web address\nCafé,{a}\nSite,Web address\n#2 shop,{b}\nTotal: 2,\n",
        f"| Customer | URL |\n|---|---|\n| Café | {a} |\n| #2 shop | {b} |",
        f"Our sites\n{a};Café\n{b};#2 shop", f"1,Café,{a}\n2,#2 shop,{b}", f"Café {a}\n#2 shop: {b}",
    ):
        done = convert("csv", content)
        assert done.returncode == 0, (content, done.stderr)
        found = [(check["name"], check["target"]) for check in yaml.safe_load(done.stdout)["checks"]]
        assert found == [("Café", a), ("#2 shop", b)], (content, found)


def test_one_target_on_each_line():
    done = convert("csv", "https://a.test/?ids=1,2\n\nhttps://u:hunter@b.test/\n# https://old.test\nc.test\n"
                          "d.test:22\n192.0.2.1\nftp://e.test\n")
    expect(done, {
        "a.test": ({"target": "https://a.test/?ids=1,2", "interval": None}, None),
        "b.test": ({"target": "https://u:hunter@b.test/"}, "after a redirect"),
        "c.test": ({"target": "https://c.test"}, "no scheme"),
        "d.test:22": ({"type": "tcp"}, None),
        "192.0.2.1": ({"type": "icmp"}, "pings"),
        "e.test": (None, "ftp"),
    })
    assert "line 4 has a URL" in about_the_file(done)


TYPED = [  # a line, and the name and the target of its check
    ("https://a.test", "a.test", "https://a.test"),
    ("https://b.test/?ids=1,2&u=https://x.test/", "b.test", "https://b.test/?ids=1,2&u=https://x.test/"),
    ("Shop #2 https://c.test/cart", "Shop #2", "https://c.test/cart"),
    ("Smith, Inc.: https://d.test/a;b", "Smith, Inc.", "https://d.test/a;b"),
    ("https://e.test:8443 Café", "Café", "https://e.test:8443"),
    ("https://f.test/a/   - 日本, 東京 # since May", "日本, 東京", "https://f.test/a/"),
    ("url=https://g.test/?a=b", "url", "https://g.test/?a=b"),
    ('wiki = "https://h.test/link"', "wiki", "https://h.test/link"),
    ("https://i.test/health # the shop; new, see https://x.test", "i.test/health", "https://i.test/health"),
    ("https://j.test/#/app\t#old", "j.test", "https://j.test/#/app"),
    ("- https://k.test", "k.test", "https://k.test"),
    ("[Blog](https://l.test/)", "Blog", "https://l.test/"),
    ("db=m.test:5432 # primary", "db", "m.test:5432"),
    ("n.test/?next=https://x.test", "n.test", "https://n.test/?next=https://x.test"),
    ("o.test # see https://x.test/, or ask", "o.test", "https://o.test"),
    ("- p.test", "p.test", "https://p.test"),
    ("Mail: q.test", "Mail", "https://q.test"),
    ("12. [News](https://r.test/a)", "News", "https://r.test/a"),
    ('"My shop": "https://s.test/a",', "My shop", "https://s.test/a"),
    ("`https://t.test/a`", "t.test/a", "https://t.test/a"),
    ("https://u.test:8443 ann@x.test", "ann@x.test", "https://u.test:8443"),
]


def checks_of(content):
    done = convert("csv", content)
    assert done.returncode == 0 and "SKIPPED" not in done.stderr, (content, done.stderr)
    return [(check["name"], check["target"]) for check in yaml.safe_load(done.stdout)["checks"]]


def test_grpc_in_a_list():
    expect(convert("csv", "grpc://a.test:50051\ngrpcs://b.test/\nGRPCS://[2001:db8::1]:8443 six\n"
                          "grpc://c.test:1/shop.Orders\ngrpc://u:hunter@d.test:1\n"),
           {"a.test:50051": ({"type": "grpc", "target": "a.test:50051", "tls": None}, None),
            "b.test": ({"type": "grpc", "target": "b.test:443", "tls": True}, None),
            "six": ({"target": "[2001:db8::1]:8443", "tls": True}, None),
            "c.test:1/shop.Orders": ({"target": "c.test:1"}, "grpc_service"),
            "d.test:1": (None, "login")})
    expect(convert("csv", "Name,Type,Host,Port\na,gRPC,a.test,50051\nb,gRPC,https://b.test,\n"),
           {"a": ({"type": "grpc", "target": "a.test:50051", "tls": None}, None),
            "b": ({"type": "grpc", "target": "b.test:443", "tls": True}, None)})


def test_grpc_modules_of_blackbox():
    token = {"metadata": {"authorization": ["Bearer hunter"]}}
    cases = [
        ({}, "a.test", {"type": "grpc", "target": "a.test:80", "tls": None, "insecure": None}, None),
        ({"tls": True, "service": "shop.Orders", "tls_config": {"server_name": "c.test"}, **token}, "b.test",
         {"target": "b.test:443", "tls": True, "grpc_service": "shop.Orders", "server_name": "c.test", "insecure": None,
          "secret_headers": "authorization: Bearer hunter"}, None),
        ({"tls_config": {"insecure_skip_verify": True}, "preferred_ip_protocol": "ip4", "ip_protocol_fallback": False},
         "https://c.test:9", {"target": "c.test:9", "tls": None, "insecure": None, "ip": 4}, None),
        (token, "d.test:9", {"insecure": True, "secret_headers": "authorization: Bearer hunter"}, "unencrypted"),
        ({"tls": True, "check_revoked": True}, "e.test:9", {}, "check_revoked"),
        ({"metadata": {"key-bin": ["hunter"]}}, "f.test:9", None, "binary")]
    modules = {f"m{i}": {"prober": "grpc", "grpc": case[0]} for i, case in enumerate(cases)}
    targets = [{"targets": [case[1]], "labels": {"instance": f"e{i}", "__param_module": f"m{i}"}}
               for i, case in enumerate(cases)]
    job = {"job_name": "rpc", "metrics_path": "/probe", "static_configs": targets,
           "relabel_configs": [{"source_labels": ["__address__"], "target_label": "__param_target"},
                               {"target_label": "__address__", "replacement": "blackbox:9115"}]}
    with folder({"blackbox.yml": json.dumps({"modules": modules}),
                 "prometheus.yml": json.dumps({"scrape_configs": [job]})}) as place:
        expect(run("blackbox", place / "blackbox.yml"), numbered(cases))


def test_a_relay_of_qu_must_now_offer_starttls():
    mail = {"type": "smtp", "default": True, "smtp_port": 25, "smtp_from": "q@a.test", "smtp_to": ["a@a.test"]}
    expect(convert("qu", {"checks": [], "alerts": [{**mail, "id": "a", "name": "relay", "smtp_host": "a.test"},
                                                   {**mail, "id": "b", "name": "local", "smtp_host": "localhost"}]}),
           {"relay": ({}, "must now offer STARTTLS"), "local": ({}, None)}, "alerts")


def test_each_line_may_have_its_own_form():
    for rows, title in (TYPED, ""), (TYPED[::-1], "Sites of example.com\n"), (TYPED[6:], "URL\n"), (TYPED[6:8], ""):
        text = title + "".join(f"{line}\n" for line, _, _ in rows)
        for content in text, text.replace("\n", " \r\n").encode("utf-8-sig"):
            assert checks_of(content) == [row[1:] for row in rows], content


def test_only_some_rows_have_a_name():
    wanted = [("a.test", "https://a.test"), ("Shop #2", "https://b.test/x"), ("Blog", "https://c.test/")]
    for content in ("https://a.test\nShop #2,https://b.test/x\nBlog,https://c.test/ # new, too\n",
                    "https://a.test;\nhttps://b.test/x;Shop #2\nBlog;https://c.test/\n",
                    "https://a.test\nShop #2\thttps://b.test/x\nBlog\t\thttps://c.test/\n",
                    "https://a.test\nhttps://b.test/x,Shop #2\nBlog https://c.test/\n",
                    "Name,URL\nhttps://a.test\nShop #2,https://b.test/x\nBlog https://c.test/,\n",
                    "Name,URL\n,https://a.test\nShop #2,https://b.test/x # new\n,https://c.test/ Blog\n"):
        assert checks_of(content) == wanted, content
    for line, check in (("https://b.test/?ids=1,2\xa0# x, y", ("b.test", "https://b.test/?ids=1,2")),
                        ("https://b.test/,Blog", ("Blog", "https://b.test/"))):
        for first in "https://a.test", "a.test,https://a.test":
            assert checks_of(f"{first}\n{line}\n") == [wanted[0], check], (first, line)
    assert checks_of("https://a.test/,Shop\nhttps://b.test/?ids=1,2\n")[1] == ("b.test", "https://b.test/?ids=1,2")
    assert checks_of("1 https://a.test\n2 https://b.test\n") == [(f"{x}.test", f"https://{x}.test") for x in "ab"]


def test_no_line_is_lost_to_a_heading():
    first = {"https://a.test": "a.test", "Shop https://a.test": "Shop", "NAS 10.0.0.1": "NAS", "a.test:22 SSH": "SSH"}
    for line, name in first.items():
        assert names_of("csv", f"{line}\nhttps://b.test\n") == [name, "b.test"], line
        assert names_of("csv", f"{line}\n\nServer:\nhttps://b.test\n") == [name, "b.test"], line
        assert "line 1 has a URL, but is above" in about_the_file(convert("csv", f"{line}\nURL\nhttps://b.test\n"))


def test_no_part_of_a_password_becomes_a_name():
    for sign in " ", ",", ";", "|", ", ":
        url = f"https://ann:hunter{sign}hunter@a.test/"
        for line, name in (url, "a.test"), (f"Shop {url}", "Shop"), (f"{url} Shop # new", "Shop"):
            for first in "", "b,https://b.test\n":
                assert checks_of(f"{first}{line}\n")[-1] == (name, url.replace(" ", "%20")), (first, line)
    done = convert("csv", "https://a.test/ ann Password: hunter\nann:hunter@b.test/?next=https://x.test\n"
                          "https://ann:hunter #1@c.test/\n")
    assert "hunter" not in done.stdout, done.stdout
    expect(done, {"a.test": ({"target": "https://a.test/"}, "not carried over"), "line 2": (None, "no URL"),
                  "c.test": (None, "target")})


def test_doubtful_lines_get_a_warning():
    done = convert("csv", "See https://x.test/ for more\nhttps://a.test/my file.pdf\nb https://b.test/?q=a b # c\n"
                          "https://c.test https://x.test\nd https://d.test/ e\ne.test 22\n")
    expect(done, {"a.test/my file.pdf": ({"target": "https://a.test/my%20file.pdf"}, "has a blank"),
                  "b": ({"target": "https://b.test/?q=a%20b"}, "has a blank"),
                  "c.test": ({"target": "https://c.test"}, "second name or URL"),
                  "d": ({"target": "https://d.test/"}, "second name or URL"),
                  "line 6": (None, "no URL")})
    assert "line 1 is not imported" in about_the_file(done)


def test_further_columns():
    done = convert("csv", "Name;URL;Interval (min);Active;Tags;Owner\na;https://a.test;1,5;no;x, y;ann\n"
                          "b;https://a.test;1.440;;;\nc;https://a.test;30 s;;;\nd;https://a.test;soon;;;\n")
    expect(done, {"a": ({"interval": "90s", "disabled": True, "tags": ["x", "y"]}, None),
                  "b": ({"interval": "24h"}, None), "c": ({"interval": "30s"}, None),
                  "d": ({"interval": None}, "interval is not carried over")})
    assert '"Owner" is not carried over' in about_the_file(done)
    expect(convert("csv", "URL,Interval\nhttps://a.test,300\nhttps://b.test,5"),
           {"a.test": ({"interval": "5m"}, "as seconds"), "b.test": ({"interval": "5m"}, "as minutes")})


def names_of(kind, content):
    done = convert(kind, content)
    assert done.returncode == 0, done.stderr
    return [check["name"] for check in yaml.safe_load(done.stdout)["checks"]]


def test_names_keep_words_and_hide_tokens():
    targets, names = zip(*pinned_names())
    assert names_of("csv", "\n".join(targets)) == list(names)
    assert names_of("upptime", {"sites": [{"url": url} for url in targets]}) == list(names)


def test_names_of_gatus_are_those_of_the_first_stable_release():
    found = yaml.safe_load(run("gatus", DATA / "gatus-names.yaml").stdout)
    assert {kind: [entry["name"] for entry in entries] for kind, entries in found.items()} == {
        "checks": ["core/Customers", "edge/Customers", "example.com/Default.aspx", "example.com/Default.aspx (domain)",
                   "calendar", "db", "nightly-backup-2024"],
        "alerts": ["slack", "slack (core)", "slack (calendar) (own text)"],
        "maintenance": ["example.com/Default.aspx"]}


def test_a_new_row_renames_no_other():
    long = "https://a.test/" + "many-words/" * 12
    rows = ["http://a.test/s,", "https://a.test/s?id=1,", "https://a.test/s,", "https://a.test/s?id=2,", "db.test,22",
            "db.test,5432", f"{long}one,", f"{long}two,", "https://a.test/push/aB3dE9xQ7z,"]
    names = names_of("csv", "\n".join(["URL,Port", *rows]))
    assert names[0] == "a.test/s" and len(set(names)) == len(rows) and "(2)" not in "".join(names), names
    for n in 1, 5, 7:
        assert names_of("csv", "\n".join(["URL,Port", *rows[:n]])) == names[:n]
    assert names_of("csv", "\n".join(["URL,Port", rows[0], *rows[2:]])) == [names[0], *names[2:]]
    assert names_of("csv", "https://ann:hunter@a.test/push/aB3dE9xQ7z") == names[-1:]


def test_generated_tokens_are_hidden():
    """tests/unit/base/test-token-guess.c measures the same for "quctl check add"."""
    source = DATA.parents[2] / "src"
    guess = runpy.run_path(source / "import/quptime_import/token_guess.py")
    twin = (source / "rules/base/token-guess.c").read_text()
    assert "".join(re.findall('"([a-z ]+ )"', twin)) == guess["COMMON_WORDS"]
    table = re.findall('"([0-9 ]{26,})"', twin)
    assert table == [guess["FIRST_LETTER_BITS"], *guess["LETTER_BITS"].values()]

    lower, upper, digits, plain = string.ascii_lowercase, string.ascii_uppercase, string.digits, "{}" * 16
    for alphabet, form in ((lower + upper + digits, plain), (lower + upper + digits + "-_", plain),
                           (lower + upper + digits + "-_", "{}" * 22), (lower + upper, plain), (lower + digits, plain),
                           (lower + "234567", plain), (upper + "234567", plain), (digits + "abcdef", plain),
                           (lower, plain), (lower, "{}" * 20), (lower, "-".join(["{}" * 4] * 4)),
                           (lower, f"health-{plain}.json")):
        generator = random.Random(1)
        tokens = [form.format(*generator.choices(alphabet, k=form.count("{}"))) for _ in range(3000)]
        shown = [token for token in tokens if not guess["looks_like_token"](token)]
        assert len(shown) < len(tokens) / 1000, shown


def test_no_name_comes_from_a_login():
    for header in "url,username,password", "url,User", "url,Customer,Password", "url,API key", "url,E-Mail,Password":
        row = "https://a.test,joe" + ",hunter" * (header.count(",") - 1)
        assert names_of("csv", f"{header}\n{row}") == ["a.test"], header
    for header in "User name,URL", "user_id,URL", "Benutzername,URL", "Login,URL":
        assert names_of("csv", f"{header}\njoe,https://a.test") == ["a.test"], header
    for header in "Customer,URL", "Author,URL", "Key account,URL", "Account,URL":
        assert names_of("csv", f"{header}\njoe,https://a.test") == ["joe"], header


if __name__ == "__main__":
    main(globals())
