# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every verb of quctl's table against a running cluster of three: what it prints, as text and as JSON, its exit status,
and each refusal. A row is a call; the rows are played in their order. At the end the table of verbs itself is asked:
each verb has a row that succeeds and one that is refused, each that lists has one with JSON, and each exit status
occurs."""

import collections
import concurrent.futures
import contextlib
import dataclasses
import functools
import json
import os
import pathlib
import pty
import re
import select
import shlex
import signal
import subprocess
import sys
import time

import harness
from harness import Cluster, HttpTarget, Node, Webhook, wait_for

DONE, REFUSED, USAGE, NO_DAEMON, NO_QUORUM = range(5)
UNHEALTHY = 6
UUID = r"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
TIME = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ"
DAY, LATER_DAY = harness.weekday_in(3)[:3], harness.weekday_in(4)[:3]
VERSION = r"cluster version \d+\n"
NOW = r"\(cluster version now \d+\)\n"
# what prints an object or a list: each has a row with JSON
LISTS = {"status", "why", "node list", "check list", "alert list", "trust list", "config show", "alert render", "monitor",
         "doctor"}
CHECK_KEYS = ["id", "name", "type", "target", "state", "ok", "total", "alerts", "detail", "holds", "instability",
              "unstable_detail", "dissent", "reasons", "late_since"]
STATUS_KEYS = ["node_id", "term", "master", "quorum", "quorum_live", "quorum_need", "version", "peers", "alerts",
               "checks"]
ROOT = pathlib.Path(__file__).resolve().parents[2]
# the settings from their table, and the properties on the bus
CHECK_SETTINGS = {name for name, rest in re.findall(r"(?s)FIELD(?:\(Check, |_AS\(\")(\w+)\"?,(.*?)\),\n",
                                                    (ROOT / "src/rules/model/check.c").read_text())
                  if "FIELD_INTERNAL" not in rest}
ALL_CHECK_KEYS = CHECK_SETTINGS | {re.sub(r"\B([A-Z])", r"_\1", name).lower() for name in re.findall(
    r'<property name="(\w+)"', (ROOT / "dbus/org.quptime1.Check.xml").read_text())}
ALERT_KEYS = ["id", "name", "type", "default", "disabled", "smtp_host", "smtp_port", "smtp_user", "smtp_password",
              "smtp_from", "smtp_to", "smtp_starttls", "senders", "subject_template", "body_template",
              "smtp_from_name", "pending", "lacking", "failing_since", "answer", "endpoint", "revision", "remind", "command",
              "proxy", "tags", "after", "hours", "hours_for", "time_zone", "ca", "smtp_implicit_tls",
              "oauth_url", "oauth_client", "oauth_scope", "oauth_secret", "failed_test", "reason", "retry_at",
              "report", "separate", "customer", "turn", "periods"]


@dataclasses.dataclass
class Row:
    """`words`: as a person types them, {names} filled in. `out`, `err`: patterns for all of standard output and of
    standard error; of a refusal a part of its one line. `keys`: of the JSON object, or of each in the JSON list."""
    words: str
    status: int = DONE
    out: str = ""
    err: str = ""
    keys: list = None
    input: str = ""
    at: str = "alpha"
    env: dict = None


def ok(words, out="", **more):
    return Row(words, DONE, out, **more)


def no(status, words, err, **more):
    return Row(words, status, err=err, **more)


# ---- before there is a cluster: the daemon of `delta` has no identity ----

BEFORE = [
    no(REFUSED, "status", 'Run "quctl init" or "quctl join" first', at="delta"),
    no(REFUSED, "--json=short status", 'Run "quctl init" or "quctl join" first', at="delta"),
    no(REFUSED, "node list", 'Run "quctl init" or "quctl join" first', at="delta"),
    no(REFUSED, "fingerprint", 'Run "quctl init" or "quctl join" first', at="delta"),
    no(REFUSED, "node reset", 'Run "quctl init" or "quctl join" first', at="delta"),
    no(REFUSED, "check add tcp x 127.0.0.1:1", "quctl init", at="delta"),
    no(REFUSED, "init --advertise delta:1 --secret short", "not generated", at="delta"),
    no(REFUSED, "init --secret-file -", "only the value", at="delta", input="cluster_secret: more-than-twenty-characters\n"),
    ok("init --port {delta_port}", r"(?s).*quctl node invite.*", err="Other hosts cannot reach this node", at="delta"),
    ok("-q node reset --yes", at="delta"),
    ok("-q init --advertise delta:1 --port {delta_port}", r".+\n", err="not listen on its advertised port", at="delta"),
    ok("-q node reset --yes", at="delta"),
    no(REFUSED, "init --advertise non:sense", "host:port", at="delta"),
    no(REFUSED, "init --advertise delta:1 --port 99999", "port", at="delta"),
    no(USAGE, "init --advertise delta:1 --key-type dsa", "ed25519", at="delta"),
    no(USAGE, "init --port http", "--port must be a number", at="delta"),
    no(USAGE, "init --secret-file", "--secret-file needs a value", at="delta"),
    no(REFUSED, "init --secret-file /nonexistent", "Cannot read /nonexistent", at="delta"),
    ok("-q init --advertise {delta} --bind 127.0.0.1 --port {delta_port} --secret-file -", "", at="delta",
       input=Cluster.secret + "\n"),
    no(REFUSED, "init", "already exists", at="delta"),
    Row("node reset", REFUSED, err="Aborted", at="delta", input="n\n", out=r"Reset node \S+, .*\? \[y/N\] \n?"),
    ok("node reset --yes", r"(?s).+", at="delta"),
]

# ---- a calm cluster ----

OPTIONS = [
    ok("--version", r"quctl version [\d.]+\n"),
    ok("status --version", r"quctl version [\d.]+\n"),
    ok("--help", r"(?s)quctl \[OPTION…\] COMMAND.*"),
    ok("help", r"(?s)quctl \[OPTION…\] COMMAND.*"),
    ok("help check add", r"(?s).*check add http.*check add icmp.*"),
    ok("help check add http", r"(?s)quctl check add http NAME URL.*--expect.*"),
    no(USAGE, "help nonsense", 'Unknown command "nonsense"'),
    ok("serve", r"(?s).*quptimed.*systemctl start quptime.*"),
    ok("-h check add http", r"(?s)quctl check add http NAME URL.*"),
    ok("--help check add", r"(?s).*check add http.*check add icmp.*"),
    ok("check add -h", r"(?s).*check add http.*check add icmp.*"),
    ok("check list -h", r"(?s)quctl check list \[.*"),
    no(USAGE, "-h nonsense", 'Unknown command "nonsense"'),
    no(USAGE, "''", 'Unknown command ""'),
    no(USAGE, "check ''", 'Unknown command "check "'),
    no(USAGE, "node rm x", 'Did you mean "node remove"'),
    no(USAGE, "checks ls", 'Did you mean "check list"'),
    no(USAGE, "serve now", "Unexpected argument"),
    no(USAGE, "list checks", 'Did you mean "check list"'),
    no(USAGE, "add check http x y", 'Did you mean "check add http"'),
    no(USAGE, "checks", 'Did you mean "check list"'),
    no(USAGE, "version", 'Did you mean "--version"'),
    no(USAGE, "chekc list", 'Did you mean "check list"'),
    no(USAGE, "check lsit", 'Did you mean "check list"'),
    no(USAGE, "nonsense", '"quctl help" to list the commands'),
    no(USAGE, "status --jsn=short", "Did you mean --json"),
    no(USAGE, "status -x", "Unknown option -x"),
    no(USAGE, "--json=xml status", "short, pretty or off"),
    ok("status --json", keys=STATUS_KEYS),
    no(USAGE, "--quiet=maybe status", "true or false"),
    no(REFUSED, "status more", "No check named"),
    # before the verb the connection's options, after it the verb's own; -H and -M anywhere
    no(USAGE, "status --user", "must come before the command"),
    no(USAGE, "status --system", "must come before the command"),
    no(USAGE, "status --address=/x", "must come before the command"),
    no(USAGE, "status --host=x", "must come before the command"),
    no(USAGE, "--user --system status", "Use only one of"),
    no(USAGE, "--address= status", "--address must not be empty"),
    no(USAGE, "--host=x --machine=y status", "Use only one of"),
    no(USAGE, "-H x --user status", "cannot be combined"),
    no(NO_DAEMON, "--address=/nonexistent/socket status", "Cannot connect to the daemon at /nonexistent/socket"),
    no(NO_DAEMON, "--system status", "", env={"DBUS_SYSTEM_BUS_ADDRESS": "unix:path=/nonexistent"}),
    no(NO_DAEMON, "--user status", "", env={"DBUS_SESSION_BUS_ADDRESS": "unix:path=/nonexistent"}),
    no(NO_DAEMON, "-H nobody@127.0.0.1 status", "Cannot reach the message bus of nobody@127.0.0.1", env={"PATH": "/nonexistent"}),
    no(NO_DAEMON, "status -H nobody@127.0.0.1", "Cannot reach the message bus of", env={"PATH": "/nonexistent"}),
    no(NO_DAEMON, "check remove x -Hnobody@127.0.0.1", "Cannot reach the message bus of", env={"PATH": "/nonexistent"}),
    no(NO_DAEMON, "alert add smtp x --host a --from a@b --to a@b -H nobody@127.0.0.1", "nobody@127.0.0.1",
       env={"PATH": "/nonexistent"}),
    no(NO_DAEMON, "-M nobody status", "Cannot reach the message bus of nobody"),
    no(NO_DAEMON, "node list -M nobody", "Cannot reach the message bus of nobody"),
    ok("--address={socket} -q status"),
    ok("-q --address {socket} status"),
]

NODES = [
    ok("status", r"(?s)node +{alpha_name}\nterm +\d+\nmaster +node\d\nquorum +true \(need 2\)\nconfig ver +\d+\n\n"
       r"NODES\n +NODE_ID +NAME +ADVERTISE +LIVE +LAST_SEEN\n.*\* +{alpha_id} +{alpha_name} +{alpha} +true +" + TIME +
       r"\n.*\(\* = this node\)\n\nCHECKS\n.*\(alerts marked \* are attached as defaults\)\n"),
    ok("--no-legend status", r"(?s)node(?!.*NODE_ID)(?!.*\(\* =).*"),
    ok("--json=short status", keys=STATUS_KEYS),
    ok("status --json=pretty", keys=STATUS_KEYS, at="bravo"),
    ok("--json=off -q status"),
    ok("fingerprint", r"sha256:[0-9a-f]{64}\n"),
    no(USAGE, "fingerprint of", "Unexpected argument"),
    ok("node list", r"(?s)node +{bravo_name}\n.*NODES\n +NODE_ID +NAME +ADVERTISE +LIVE +LAST_SEEN\n.*\* +{bravo_id}.*\(\* = this node\)\n",
       at="bravo"),
    ok("--json=short node list", keys=["node_id", "name", "advertise", "live", "last_seen", "fingerprint", "self", "joining",
                                       "problem", "remedy", "revision"]),
    no(USAGE, "node add", "Too few arguments. Usage: quctl node add HOST:PORT"),
    no(REFUSED, "node add non:sense", "host:port"),
    no(REFUSED, "node add 127.0.0.1:1", "127.0.0.1:1"),
    no(USAGE, "node add {delta} --fingerprint sha256:12", '"sha256:" and 64 hex digits'),
    ok("init --advertise {delta} --bind 127.0.0.1 --port {delta_port} --secret-file -", at="delta",
       out=r"(?s)node id +" + UUID + r"\ndata dir +/.*\nadvertise +{delta}\nfingerprint +sha256:.*", input="{secret}\n"),
    ok("node rotate-key", r"rotated the key of this node \(fingerprint now sha256:\w+\)\n", at="delta"),
    no(USAGE, "node rotate-key delta", "Unexpected argument"),
    no(REFUSED, "node add {delta} --fingerprint sha256:" + 64 * "0", "Nothing was changed"),
    Row("node add {delta}", REFUSED, input="\n", err="Aborted",
        out=r"(?s)remote node +" + UUID + r"\nfingerprint +sha256:.*Trust this fingerprint and add {delta} to the cluster\? .*"),
    ok("node add {delta} --yes", r"(?s)remote node.*added node \S+ " + NOW, at="bravo"),
    no(REFUSED, "node add {delta} --yes", "already"),
    no(REFUSED, "node edit {delta_id} --advertise nonsense", "host:port"),
    no(USAGE, "node edit {delta_id}", "nothing to change"),
    no(REFUSED, "node edit {delta_id} --name a,b", "is not a node name"),
    no(REFUSED, "node edit {delta_id} --name {alpha_name}", "There is already"),
    ok("node edit {delta_id} --name echo", r"updated node {delta_id} — " + VERSION),
    ok("cluster edit --heartbeat-url=", r"updated cluster settings — " + VERSION),
    no(REFUSED, "cluster edit --election-timeout 1h", "300ms to 10s"),
    no(REFUSED, "cluster edit --heartbeat-url-file -", "--heartbeat-url: the URL", input="example.com/token"),
    no(USAGE, "cluster edit", "nothing to change"),
    ok("check list --all", r"(?s).* {alpha_name} +up .*"),
    no(REFUSED, "node edit nobody --advertise a:1", 'no node "nobody"'),
    ok("node edit echo --advertise {delta_local}", r"updated node echo — " + VERSION),
    no(REFUSED, "node remove nobody", 'no node "nobody"'),
    no(USAGE, "node remove", "Too few arguments"),
    ok("node remove {delta_begin}", r"removed {delta_id} " + NOW + r".*quctl cluster rotate-secret.*\n"),
    ok("node invite --for 5m", r"Created invitation \w+ .* within 5m:\n  quctl join quptime_join_\S+\n"),
    no(REFUSED, "node invite --for 31d", "up to 30d"),
    no(REFUSED, "node invite --for 5", "such as 10m"),
    ok("node invitations", r"ID +EXPIRES +INVITED_BY +REPLACES\n\w+ +" + TIME + r" +{alpha_name}\b.*\n"),
    ok("--json=short node invitations", keys=["id", "replaces", "invited_by", "expires"]),
    no(USAGE, "node invitations all", "Unexpected argument"),
    no(REFUSED, "join TOKEN", "incomplete or mistyped", at="delta"),
    no(REFUSED, "node token", "on the new host"),
    ok("-q node reset --yes", at="delta"),
    ok("node token --port {delta_port}", r"(?s)Within an hour.*\n\nquptime_node_\S+\n", at="delta"),
    ok("join {token} --name echo --port {delta_port}", r"joined the cluster as node echo at {delta}\n", at="delta"),
    no(REFUSED, "node replace {alpha_name}", "on another node"),
    no(REFUSED, "node replace nobody", 'no node "nobody"'),
    ok("node replace echo", r"(?s)Removed echo\..*quctl join \S+\n.*rotate-secret.*"),
    ok("node uninvite {token}", r"withdrew invitation \w+\n"),
    no(REFUSED, "node uninvite {token}", "no invitation"),
    ok("cluster rotate-secret", r"rotated the cluster secret.*\n"),
    ok("cluster rotate-beat-key", r"(?s)rotated the key for beats\n.*"),
    no(USAGE, "cluster rotate-beat-key now", "Unexpected argument"),
    ok("-q token add ci --allow on-call --tags preview", r"quptime_api_[0-9a-f]{64}\n"),
    no(REFUSED, "token add ci --all", 'already a token named "ci"'),
    ok("token list", r"NAME +OWNER +RIGHTS +TAGS +TARGETS +CHECKS +ENDS\nci +ci +on-call +preview +- +0 +never\n"),
    no(USAGE, "token list all", "Unexpected argument"),
    ok("token certificates", r"(?s)# \S+\n-----BEGIN CERTIFICATE-----\n.*"),
    no(USAGE, "token certificates all", "Unexpected argument"),
    ok("token remove ci", r"removed token ci\n"),
    no(REFUSED, "token remove ci", 'no token "ci"'),
    no(USAGE, "cluster rotate-secret now", "Unexpected argument"),
    ok("trust list", r"(?s)NODE_ID +ADDRESS +FINGERPRINT +ADDED\n.*{bravo_id} +{bravo} +sha256:[0-9a-f]{64} +" + TIME + ".*"),
    ok("--json=short trust list", keys=["node_id", "address", "fingerprint", "added_at"]),
    no(USAGE, "trust list all", "Unexpected argument"),
    no(REFUSED, "trust remove {bravo_id}", "quctl node remove "),
    ok("trust remove nobody", r"no entry for nobody\n"),
    no(REFUSED, "node list", "not initialized", at="fresh"),
    no(USAGE, "tui now", "Unexpected argument"),
    no(REFUSED, "tui", "needs a terminal"),
]

CHECKS = [
    ok("check add http page {page} --expect 200 --body-match hello --interval 1s --timeout 1s",
       r"added check page \(http\) id=" + UUID + " — " + VERSION, err="no alert applies to 1 check: page"),
    ok("check add tcp db 127.0.0.1:{closed} --interval 1s --timeout 1s", r"added check db \(tcp\) id=" + UUID + " — " + VERSION,
       err="no alert applies"),
    ok("check add icmp gateway 127.0.0.1 --interval=1m30s", r"added check gateway \(icmp\) id=.*\n", at="charlie",
       err="no alert applies"),
    ok("-q check add tcp 'two words' localhost:1 --interval 1h", err="no alert applies"),
    no(REFUSED, "check add tcp db 127.0.0.1:1", 'already a check named "db"'),
    no(REFUSED, "check add http db http://127.0.0.1/", 'already a check named "db"', at="charlie"),
    no(REFUSED, "check add icmp db 127.0.0.1", 'already a check named "db"', at="bravo"),
    ok("check add", r"(?s).*check add http.*check add tcp.*check add icmp.*"),
    no(USAGE, "check add gopher x y", "check add"),
    no(USAGE, "check add http x", "Too few arguments. Usage: quctl check add http NAME URL"),
    no(USAGE, "check add tcp x y z", "Unexpected argument: expected 2, but got 3"),
    no(USAGE, "check add tcp x y:1 --expect 200", "Unknown option --expect"),
    no(REFUSED, "check add http x gopher://x/", "http"),
    no(REFUSED, "check add tcp x nonsense", "host:port"),
    no(REFUSED, "check add icmp x 'two words'", ""),
    no(REFUSED, "check add tcp x 192.0.2.300:1", '"192.0.2.300" is not an IPv4 address'),
    no(REFUSED, "check add tcp '' y:1", "name"),
    no(REFUSED, "check add tcp x y:1 --interval soon", "is not a duration"),
    no(REFUSED, "check add tcp x y:1 --interval 10ms", "1s"),
    no(REFUSED, "check add tcp x y:1 --interval 5s --timeout 6s", "interval"),
    no(REFUSED, "check add tcp x y:1 --alerts nobody", "nobody"),
    no(REFUSED, "check add http x http://y/ --expect ok", "--expect: the value is not an HTTP status"),
    no(USAGE, "check add http x http://y/ --ip v4", "--ip must be a number"),
    no(REFUSED, "check add http x http://y/ --expect 99", "100"),
    no(USAGE, "check add http x http://y/ --body-match a --body-match b", "--body-match cannot be repeated"),
    no(USAGE, "check add http x http://y/ -H 'Accept: x'", "use --header"),
    ok("check list", r"(?s)ID +NAME +STATE +OK/TOTAL +ALERTS +DETAIL\n.*" + UUID + r" +db .*\(alerts marked \* are attached as defaults\)\n"),
    ok("--no-legend check list", r"(?s)" + UUID + r" +.*"),
    ok("--json=short check list", keys=ALL_CHECK_KEYS),
    ok("--json=pretty check list", keys=ALL_CHECK_KEYS, at="bravo"),
    no(REFUSED, "check list all", "No check named"),
    ok("check edit db --name database --interval 2s", r"updated check db — " + VERSION, at="bravo"),
    ok("check edit {database_begin} --alerts=", r"updated check .* — " + VERSION),
    no(USAGE, "check edit database", "nothing to change"),
    no(USAGE, "check edit", "Too few arguments"),
    no(REFUSED, "check edit database --expect 204", "--expect: not a field of tcp checks; remove it"),
    no(REFUSED, "check edit nobody --interval 5s", 'no check "nobody"'),
    no(REFUSED, "check edit database --name page", 'already a check named "page"'),
    no(REFUSED, "check edit database --interval 1", "is not a duration"),
    ok("check disable database", "disabled check database — " + VERSION),
    ok("check disable database", "disabled check database — " + VERSION),
    no(REFUSED, "check disable nobody", 'no check "nobody"'),
    ok("check enable database", "enabled check database — " + VERSION, at="charlie", err="no alert applies"),
    no(REFUSED, "check enable nobody", 'no check "nobody"'),
    no(USAGE, "check enable", "Too few arguments"),
    ok("why database", r"(?s)check +database \(tcp\)\n.*RULE\n.*VOTES\n.*ROUNDS\n.*NOTIFICATIONS\n.*"),
    ok("--json=short why database", keys=["id", "name", "state", "votes", "rounds", "deliveries", "rounds_needed"]),
    ok("--json=short why database --summary", r'."lines":.*"VOTES".*"incidents":.*"response_times":.*\n'),
    no(USAGE, "why database --summary", "needs --json"),
    no(REFUSED, "why nobody", '"nobody"'),
    no(USAGE, "why", "Too few arguments"),
    ok("check remove 'two words'", "removed check two words — " + VERSION),
    no(REFUSED, "check remove 'two words'", 'no check "two words"'),
]

DATABASES = {"postgres": "--user u --password p", "mysql": "--user u --password p", "redis": "--password p",
             "mqtt": "", "mongodb": ""}
KINDS = [
    ok("check add tls mx 127.0.0.1:{closed} --starttls smtp", r"added check mx \(tls\) id=.*\n", err="no alert applies"),
    no(REFUSED, "check add tls x example.test:https", "host:port"),
    ok("check add unit cron cron.service --nodes {alpha_name}", r"added check cron \(unit\) id=.*\n", err="no alert applies"),
    no(REFUSED, "check add unit x cron.service", "--nodes"),
    ok("check add exec disk 'check_disk -w 10%'", r"added check disk \(exec\) id=.*\n", err="no alert applies"),
    no(REFUSED, "check add exec x ../bin/sh", "relative path"),
    ok("check add beat backup --every 1d", r"added check backup \(beat\) id=.*\n", err="no alert applies"),
    no(REFUSED, "check add beat x", "--every"),
    no(REFUSED, "check add beat x --schedule '*-02-30 02:00 UTC'", "--schedule: matches no time in the future"),
    no(REFUSED, "check edit backup --every 0 --schedule '2020-01-01 UTC'", "--schedule: matches no time in the future"),
    ok("beat backup --message '12 GB'"),
    no(REFUSED, "check urls mx", "no beat check"),
    no(REFUSED, "check urls backup", "has no token"),
    ok("check edit backup --token-file -", r"updated check backup .*\n", input="a token/of my own choice"),
    ok("check urls backup --quiet", r"# pin sha256//\S+\n(http://\S+/a%20token%2Fof%20my%20own%20choice\n)+"),
    ok("check edit backup --token=", r"updated check backup .*\n", err="stops working"),
    no(REFUSED, "beat mx", "takes no beats"),
    no(USAGE, "beat backup --start --fail", "cannot be combined"),
    ok("check add udp ntp 127.0.0.1:{closed} --send x --match y", r"added check ntp \(udp\) id=.*\n", err="no alert applies"),
    no(REFUSED, "check add udp x 127.0.0.1", "host:port"),
    ok("check add grpc rpc 127.0.0.1:{closed} --service a.B", r"added check rpc \(grpc\) id=.*\n", err="no alert applies"),
    no(REFUSED, "check add grpc x 127.0.0.1", "host:port"),
    ok("check add domain name example.org --rdap-server http://127.0.0.1:{closed}/", r"added check name \(domain\) id=.*\n",
       err="no alert applies"),
    no(REFUSED, "check add domain x 'a b'", "not a domain"),
    *(no(REFUSED, f"check add exec x x --down-on {bad}", "1 to 255") for bad in ("0", "1,256", "4-3", "1,", "two")),
    *(ok(f"check add {kind} {kind} 127.0.0.1:1 --insecure {login}", rf"added check {kind} \({kind}\) id=.*\n",
         err="no alert applies") for kind, login in DATABASES.items()),
    *(no(REFUSED, f"check add {kind} x 'a b'", "not a host") for kind in DATABASES),
    *(ok(f"-q check remove {name}") for name in ("mx", "cron", "disk", "backup", "ntp", "rpc", "name", *DATABASES)),
]

PAGES = [
    ok("page add public --checks database", "added page public — " + VERSION + "it shows: database\n"
       r"to serve it at /public/, install and enable quptime-http: see quptime-web\(7\)\n"),
    no(REFUSED, "page add public --checks database", "already a page"),
    ok("page edit public --title Status", "updated page public — " + VERSION + "it shows: database\n"),
    no(REFUSED, "page edit nope --title Status", 'no page "nope"'),
    ok("page list", r"NAME +TITLE +URL +CHECKS\npublic +Status +- +database\n"),
    no(USAGE, "page list all", "Unexpected argument"),
    ok("page show public", r"title +Status\n(?s:.*)\nfeed +/public/feed.atom\n(?s:.*)/public/badge/database.svg\n(?s:.*)"),
    no(REFUSED, "page show nope", 'no page "nope"'),
    ok("page write public {site}", r"wrote page public to {site} \(11 files\)\n"),
    no(REFUSED, "page write nope {site}", 'no page "nope"'),
    ok("note add Hello database", r"added note \w+ \(investigating\) on page public\n"),
    no(REFUSED, "note add Hello nope", 'no check "nope"'),
]

NOTES = [
    ok("note list", r"ID +THREAD .*\n{note} .* investigating +- +database +Hello\n"),
    no(USAGE, "note list all", "Unexpected argument"),
    ok("note edit {note} --text Hi", r"edited note \w+ \(investigating\) on page public\n"),
    no(REFUSED, "note edit nope --text Hi", 'no note "nope"'),
    ok("note withdraw {note}", r"withdrew note \w+ \(investigating\) on page public\n"),
    no(REFUSED, "note withdraw nope", 'no note "nope"'),
    ok("page remove public", "removed page public — " + VERSION),
    no(REFUSED, "page remove public", 'no page "public"'),
]

HISTORY = [
    ok("history database", r"(?s).*database .*"),
    no(REFUSED, "history nope", 'no check "nope"'),
    ok("report database", r"(?s)CHECK +AVAILABILITY +OBSERVED .*\ndatabase .*"),
    ok("check show database", r"(?s)check +database\nstate +down.*SETTINGS\n.*AVAILABILITY\n.*RESPONSE TIMES.*"),
    no(REFUSED, "check show nope", 'No check named "nope"'),
    no(USAGE, "report --month 13", "--month needs a year and a month"),
    ok("history export {export}", "exported the history\n"),
    no(REFUSED, "history export /nonexistent/history", "Cannot write"),
    ok("history import {export}", "imported the history\n"),
    no(REFUSED, "history import {broken}", "not the output of"),
    ok("history import {earlier}", r"imported .*\n"),
    ok("backup {backup}", "wrote the backup\n"),
    no(REFUSED, "backup /nonexistent/backup", "Cannot write"),
    no(USAGE, "backup {backup} --keep 7", "an existing directory"),
    ok("restore {backup} --dry-run", "backup of .*\nthe configuration does not change\nthe history gets .*\n"),
    ok("restore {backup} --yes", "(?s)backup of .*\nrestored the history\n(A restore enables no .*)?"),
    no(REFUSED, "restore {export}", 'use "quctl history import"'),
    no(REFUSED, "history withdraw database --outage now --reason typo", "has not ended"),
    no(REFUSED, "history withdraw nope --outage now --reason typo", 'no check "nope"'),
    no(USAGE, "history withdraw database --outage now", "--reason"),
    no(REFUSED, "history reinstate database --outage now", "is not withdrawn"),
    no(USAGE, "history reinstate database --outage never", "--outage needs a time"),
    no(REFUSED, "history rewind", "needs no rewind"),
    no(REFUSED, "history accept-loss", "lacks no part"),
]
# They succeed only after the clocks were far ahead (/history/rewind), or after a loss or a recovery (test_history.py).
NEVER_SUCCEEDS = {"history rewind", "history accept-loss", "history withdraw", "history reinstate"}

# "database" is down
HOLDS = [
    ok("ack database --for 1h", "acknowledged database\n"),
    ok("--json=short check list", keys=ALL_CHECK_KEYS),
    Row("--json=short status", UNHEALTHY, keys=STATUS_KEYS),
    no(REFUSED, "ack nobody", '"nobody"'),
    ok("unack database", "ended the acknowledgement of database\n"),
    no(REFUSED, "unack nobody", '"nobody"'),
    ok("maintenance start database --name work", "started maintenance work until .* — " + VERSION),
    no(REFUSED, "maintenance start nobody", '"nobody"'),
    ok(f"maintenance add weekly database --schedule '{DAY} 03:00 UTC'",
       rf"Next windows:\n(  {DAY} .*\n)+added maintenance weekly — " + VERSION),
    no(USAGE, "maintenance add x database --schedule never", "schedule"),
    ok("maintenance list", r"(?s)NAME +STATE +FROM +UNTIL +CHECKS .*work +active .*"),
    ok("--json=short maintenance list", keys=["id", "name", "checks", "tags", "all", "start", "schedule", "duration",
                                              "reason", "announce", "owner", "revision", "active", "from", "until"]),
    no(USAGE, "maintenance list all", "Unexpected argument"),
    ok("maintenance edit work --all --announce Upgrade.", "updated maintenance work until .* — " + VERSION,
       err="no status page shows a check of window work"),
    ok("maintenance list", r"(?s).* ANNOUNCEMENT\n.*work +active [^\n]* all [^\n]* Upgrade\.\n.*"),
    ok("maintenance edit work --checks database --announce ''", "updated maintenance work until .* — " + VERSION),
    ok(f"maintenance edit weekly --schedule '{LATER_DAY} 03:00 UTC'", "updated maintenance weekly .*— " + VERSION),
    no(REFUSED, "maintenance edit weekly --at 'Sat 03:00 UTC'", "one-off"),
    no(REFUSED, "maintenance edit nobody --reason x", '"nobody"'),
    no(USAGE, "maintenance edit work", "nothing to change"),
    ok("maintenance extend work --for 1h", "extended maintenance work until .* — " + VERSION),
    no(REFUSED, "maintenance extend nobody --for 1h", '"nobody"'),
    ok("maintenance end work", "ended maintenance work — " + VERSION),
    no(REFUSED, "maintenance end nobody", '"nobody"'),
    ok("maintenance remove weekly", "removed maintenance weekly — " + VERSION),
    no(REFUSED, "maintenance remove weekly", '"weekly"'),
]

ALERTS = [
    ok("alert add discord oncall --webhook {hook} --default", r"added alert oncall \(discord\) id=" + UUID + " — " + VERSION),
    ok("alert add smtp ops --host 127.0.0.1 --port {closed} --from a@example.com --to b@example.com,c@example.com"
       " --user u --password-file - --subject '{{.Check.Name}}'", r"added alert ops \(smtp\) id=" + UUID + " — " + VERSION,
       err="alert ops applies to no check",
       input="a password\n"),
    no(REFUSED, "alert add discord ops --webhook {hook}", 'already an alert named "ops"'),
    no(REFUSED, "alert add smtp oncall --host h --from a@b --to a@b", 'already an alert named "oncall"'),
    no(USAGE, "alert add smtp x", "--smtp-host"),
    no(USAGE, "alert add smtp x --host h --from a@b", "--smtp-to"),
    no(USAGE, "alert add smtp x --host h --from a@b --to a@b --port smtp", "--smtp-port must be a number"),
    no(USAGE, "alert add smtp x --host h --from a@b --to a@b --starttls=perhaps", "--smtp-starttls must be true or false"),
    no(USAGE, "alert add smtp x --host h --from a@b --to a@b --webhook y", "Unknown option --webhook"),
    no(REFUSED, "alert add smtp x --host h --from nonsense --to a@b", "--smtp-from: "),
    no(REFUSED, "alert add smtp x --host h --from a@b --to a@b --body '{{nonsense}}'", "nonsense"),
    no(USAGE, "alert add discord x", "--url"),
    no(REFUSED, "alert add discord x --webhook http://192.0.2.1/x", "unencrypted"),
    no(REFUSED, "alert add discord x --webhook {hook} --body-file /nonexistent", "Cannot read /nonexistent"),
    no(USAGE, "alert add discord x --webhook-file - --body-file -", "Only one option can read standard input", input="x"),
    ok("alert list", r"(?s)ID +TYPE +DEFAULT +NAME\n.*" + UUID + r" +discord +true +oncall\n.*"),
    ok("--json=short alert list", keys=ALERT_KEYS),
    ok("alert show oncall", r"(?s)alert +oncall \(discord\)\n.*SETTINGS\n.*"),
    no(REFUSED, "alert show nobody", '"nobody"'),
    no(USAGE, "alert list all", "Unexpected argument"),
    ok("alert edit oncall --body '{{.Verb}}'", "updated alert oncall — " + VERSION, at="charlie"),
    ok("alert edit oncall --body ''", "updated alert oncall — " + VERSION),
    no(USAGE, "alert edit oncall", "nothing to change"),
    no(REFUSED, "alert edit oncall --smtp-host h", "--smtp-host: not a field of discord alerts; remove it"),
    no(REFUSED, "alert edit nobody --name x", 'no alert "nobody"'),
    no(REFUSED, "alert edit oncall --name ops", 'already an alert named "ops"'),
    ok("alert default ops on", "alert ops default=on — " + VERSION),
    ok("alert default ops 0", "alert ops default=off — " + VERSION, err="alert ops applies to no check"),
    no(USAGE, "alert default ops maybe", '"on" or "off"'),
    no(USAGE, "alert default ops", "Too few arguments"),
    no(REFUSED, "alert default nobody on", 'no alert "nobody"'),
    ok("alert disable ops", "disabled alert ops — " + VERSION),
    ok("alert list", r"(?s).*false \(disabled\) +ops\n.*"),
    ok("alert enable ops", "enabled alert ops — " + VERSION, err="alert ops applies to no check"),
    no(REFUSED, "alert disable nobody", 'no alert "nobody"'),
    no(REFUSED, "alert enable nobody", 'no alert "nobody"'),
    ok("alert types", r"(?s)TYPE .*\nslack +Slack +--url +built-in\n.*"),
    ok("--json=short alert types", keys=["name", "title", "docs", "source", "problem", "per_incident", "merges_repeats",
                                         "has_subject", "sms", "shares_incidents", "fields"]),
    no(USAGE, "alert types all", "Unexpected argument"),
    ok("alert add command pager --command 'page ops' --default", r"added alert pager \(command\) id=.*\n"),
    no(USAGE, "alert add command x", "--command"),
    ok("-q alert remove pager"),
    no(USAGE, "alert add slak x", 'Did you mean "slack"'),
    no(USAGE, "alert edit ops --reload-preset", "has no preset"),
    ok("alert test oncall", r"test message for oncall sent: .*204.*\n", at="bravo"),
    no(REFUSED, "alert test ops", "refused"),
    no(REFUSED, "alert test nobody", 'No alert named "nobody"'),
    ok("alert render oncall", r"(?s).*homepage.*"),
    ok("alert render --default http", r"(?s)As mail:.*In a chat:.*"),
    ok("alert render oncall --event recovered --body '{{.VerbLower}}'", "recovered\n"),
    ok("--json=short alert render ops", keys=["subject", "body"]),
    no(REFUSED, "alert render nobody", 'No alert named "nobody"'),
    no(USAGE, "alert render", "Name an alert"),
    no(USAGE, "alert render oncall --event never", "must be down, reminder"),
    no(USAGE, "alert render --type fax --body x", "built-in type"),
    no(USAGE, "alert render --default fax", "must be http, tcp"),
    no(REFUSED, "alert render oncall --body '{{.Nothing}}'", "the default text is sent instead", out=r"(?s).*"),
    ok("--json=short check list", keys=ALL_CHECK_KEYS),
    ok("check edit page --alerts oncall,ops", r"updated check page — " + VERSION),
    ok("status --check=quorum,nodes", r"(?s).*page +.*oncall,ops.*database +.*oncall\*.*|.*database +.*oncall\*.*page +.*oncall,ops.*"),
    ok("check edit database --suppress-alerts oncall", r"updated check database — " + VERSION, at="charlie",
       err="no alert applies"),
    ok("status --check=quorum,nodes", r"(?s).*database [^\n]* +\d/3 +- .*"),
    no(REFUSED, "check edit database --suppress-alerts nobody", 'no alert "nobody"'),
    ok("check edit database --suppress-alerts=", r"updated check database — " + VERSION),
    ok("status --check=quorum,nodes", r"(?s).*database [^\n]*oncall\*.*"),
    ok("alert remove ops", r"removed alert ops — cluster version \d+\ndetached from: page\n"),
    no(REFUSED, "alert remove ops", 'no alert "ops"'),
    ok("check test page", r"test of page: 1 alert delivered\n    oncall: webhook: delivered: .*\n"),
    ok("check test page --state recovered", r"test of page: 1 alert delivered\n    oncall: webhook: delivered: .*\n", at="bravo"),
    ok("-q check probe page"),
    no(REFUSED, "check probe nobody", '"nobody"'),
    ok("check wait page", r"1 check is up.\n"),
    ok("--json=short check wait page", keys=["up", "total", "not_up"]),
    no(REFUSED, "check wait nobody", '"nobody"'),
    ok("check private --yes", r"(?s).*"),
    ok("--json=short check private", keys=["text", "private_checks", "pending"]),
    no(USAGE, "check private page", "Unexpected argument"),
    ok("-q check test page --state=up"),
    no(REFUSED, "check test nobody", '"nobody"'),
    no(USAGE, "check test page --state=sideways", "--state must be down, recovered, up, unstable or stable"),
    no(USAGE, "check test", "Too few arguments"),
    no(REFUSED, "monitor nobody", '"nobody"'),
    no(USAGE, "monitor --jsn=short", "Did you mean --json"),
]

DOCUMENT = [
    ok("config show", r"(?s)# .*\nversion: \d+\n.*peers:\n.*checks:\n.*alerts:\n.*"),
    ok("--json=short config show", keys=["version", "updated_at", "updated_by", "beat_key", "peers", "checks", "alerts"]),
    no(USAGE, "config show all", "Unexpected argument"),
    ok("config check {document}", r"(?s).*"),
    no(REFUSED, "config check {broken}", "broken"),
    no(REFUSED, "config check /nonexistent", "Cannot read /nonexistent"),
    ok("config diff {document}", ""),
    Row("config diff {smaller}", 5, out=r"(?s).*page.*"),
    no(REFUSED, "config diff {broken}", "broken"),
    ok("config apply {document}", r"(?s).*"),
    no(REFUSED, "config apply {broken}", "broken"),
    ok("config apply {smaller} --yes", r"(?s).*", err="Removed 1 check that {smaller} does not list"),
    no(USAGE, "config apply", "Too few arguments"),
    ok("check add dns zone example.test --resolver 127.0.0.1:1", r"added check zone \(dns\) id=.*\n"),
    ok("check remove zone", r"removed check zone — " + VERSION),
    no(REFUSED, "check add dns zone example.test --record mail", "--record: unknown; use A, AAAA"),
    ok("edit", "no changes\n", env={"SYSTEMD_EDITOR": "true"}),
    ok("edit --yes", r"changed  check \"databank\": name: .*\ncluster version now \d+\n",
       env={"SYSTEMD_EDITOR": "sed -i 's/name: database$/name: databank/'"}),
    ok("edit", r"changed  check \"database\": name: .*\ncluster version now \d+\n",
       env={"SYSTEMD_EDITOR": "sed -i 's/name: databank$/name: database/'"}),
    no(REFUSED, "edit", 'The editor "false" failed', env={"SYSTEMD_EDITOR": "false"}),
    no(REFUSED, "edit", 'Cannot run the editor "/nonexistent"', env={"SYSTEMD_EDITOR": "/nonexistent"}),
    no(USAGE, "edit database", "Unexpected argument"),
    ok("doctor", r"(?s)ok    daemon .*\nok    cluster .*peer .*"),
    ok("--json=short doctor", keys=["name", "verdict", "detail", "remedy", "action"]),
    ok("-q doctor", ""),
    no(USAGE, "doctor now", "Unexpected argument"),
]

# ---- two of three are gone, then all ----

ALONE = [
    no(NO_QUORUM, "-q status", ""),
    Row("status", NO_QUORUM, out=r"(?s).*quorum +false \(need 2\)\n.*false.*"),
    Row("--json=short status", NO_QUORUM, keys=STATUS_KEYS),
    ok("check list", r"(?s)ID.*"),
    Row("status --check=nodes", UNHEALTHY, out=r"(?s).*\nNot healthy: 2 nodes are not live\.\n"),
    no(NO_QUORUM, "check add tcp x 127.0.0.1:1", "Nothing was changed"),
    no(NO_QUORUM, "check edit database --interval 5s", "Nothing was changed"),
    no(NO_QUORUM, "check disable database", "Nothing was changed"),
    no(NO_QUORUM, "check remove database", "Nothing was changed"),
    no(NO_QUORUM, "alert add discord x --webhook {hook}", "Nothing was changed"),
    no(NO_QUORUM, "alert default oncall on", "Nothing was changed"),
    no(NO_QUORUM, "node edit {bravo_id} --advertise a:1", "Nothing was changed"),
    no(NO_QUORUM, "node remove {bravo_id}", "Nothing was changed"),
]
GONE = [
    no(NO_DAEMON, "status", "systemctl start quptime"),
    no(NO_DAEMON, "--json=short status", "systemctl start quptime"),
    no(NO_DAEMON, "-q status", "systemctl start quptime"),
    no(NO_DAEMON, "check list", "systemctl start quptime"),
    no(NO_DAEMON, "check remove x", "systemctl start quptime"),
    no(NO_DAEMON, "init", "systemctl start quptime"),
    no(NO_DAEMON, "fingerprint", "systemctl start quptime"),
    ok("serve", r"(?s).*"),
    ok("help", r"(?s).*"),
    ok("alert render --body x --data {data}", "(?s).*x\n"),
]


class Play:
    def __init__(self, cluster, base):
        self.cluster = cluster
        alpha, bravo, charlie = cluster.nodes
        self.nodes = {"alpha": alpha, "bravo": bravo, "charlie": charlie,
                      "delta": Node(base, "delta"), "fresh": Node(base, "fresh")}
        self.page, self.hook = HttpTarget().start(), Webhook().start()
        self.names = {
            "page": self.page.url, "closed": str(harness.free_port()), "secret": cluster.secret,
            "hook": f"http://127.0.0.1:{self.hook.port}/api/webhooks/1/x", "socket": str(alpha.socket),
            "delta": self.nodes["delta"].advertise, "delta_port": str(self.nodes["delta"].port),
            "delta_local": f"localhost:{self.nodes['delta'].port}",
            **{name: str(base / name) for name in ("document", "broken", "smaller", "data", "site", "export",
                                                    "earlier", "backup")},
        }
        yesterday = int(time.time()) - 86400
        snapshot = {"id": "0000000001000000001", "number": 1000000001, "at": yesterday,
                    "events": [{"kind": "snapshot", "entries": 1, "monthly": True}]}
        lines = [{"quptime_history": 1, "next": 1000000002, "until": yesterday + 60}, snapshot, {"end": True}]
        (base / "earlier").write_text("".join(json.dumps(line, separators=(",", ":")) + "\n" for line in lines))
        (base / "broken").write_text("checks:\n  - name: [\n")
        (base / "data").write_text(json.dumps({"Check": {"Name": "n", "Type": "tcp", "Target": "t", "ID": "i"}}))
        self.rows = []
        self.keys = collections.defaultdict(set)  # of the JSON of each verb

    def learn(self):
        for name, node in self.nodes.items():
            if node.process and node.node_id:
                self.names |= {f"{name}_id": node.node_id, f"{name}_name": node.name, name: node.advertise}

    def fill(self, text, quote=lambda word: word):
        return re.sub(r"(?<!\{)\{([a-z_]+)\}(?!\})", lambda name: quote(self.names[name[1]]), text)

    def words(self, text):
        return shlex.split(self.fill(text))

    def call(self, row):
        node = self.nodes[row.at]
        return subprocess.run([str(harness.QUCTL), *self.words(row.words)], env={**node.env(), **(row.env or {})},
                              input=self.fill(row.input), capture_output=True, text=True, timeout=100 * harness.PATIENCE,
                              check=False)

    def play(self, rows):
        for row in rows:
            begin = time.monotonic()
            done = self.call(row)
            if os.environ.get("QUPTIME_ALL") and time.monotonic() - begin > 1:
                print(f"# {time.monotonic() - begin:.1f} s: {row.words}")
            try:
                self.compare(row, done)
            except AssertionError as error:
                complaint = f"{row.at}: quctl {row.words}: {error}\n{done.returncode}\n{done.stdout}{done.stderr}"
                if not os.environ.get("QUPTIME_ALL"):
                    raise AssertionError(complaint) from error
                print(complaint)
            self.rows.append(row)

    def compare(self, row, done):
        assert done.returncode == row.status, f"exit status {done.returncode}, not {row.status}"
        if row.keys is None:
            assert re.fullmatch(self.fill(row.out, re.escape), done.stdout), "other output"
        else:
            self.compare_json(row, json.loads(done.stdout))
            self.keys[verb_of(self.words(row.words))] |= keys_of(json.loads(done.stdout))
        if row.status in (DONE, 5, UNHEALTHY) or row.status == NO_QUORUM and not row.err:
            # whether a notification is pending at that moment is a matter of timing
            errors = re.sub(r"(?m)^warning: .* pending notifications?\n", "", done.stderr)
            assert re.fullmatch(f"warning: .*{re.escape(self.fill(row.err))}.*\n" if row.err else "", errors), "standard error"
            return
        lines = [line for line in done.stderr.splitlines() if line.startswith("error: ")]
        assert len(lines) == 1 and done.stderr.endswith(lines[0] + "\n") or "\n    " in done.stderr, "not one line that says why"
        assert done.stderr.startswith("error: "), "something before the error"
        assert self.fill(row.err) in done.stderr if row.err else True, f"does not say {row.err!r}"

    @staticmethod
    def compare_json(row, value):
        objects = value if isinstance(value, list) else [value]
        assert objects, "an empty list"
        for one in objects:
            of_preset = {"url"} if one.get("type") == "discord" else set()
            assert set(row.keys) <= set(one) if row.words.endswith(("why database", "ops")) else set(one) - of_preset == set(row.keys), list(one)
        for name, keys in (("peers", ["node_id", "name", "advertise", "live", "last_seen", "problem"]), ("checks", CHECK_KEYS)):
            for one in value.get(name, []) if isinstance(value, dict) and "quorum" in value and "peers" in value else []:
                assert set(one) == set(keys), list(one)


@functools.cache
def table():
    """{verb: flags} of the table of verbs itself."""
    done = subprocess.run([str(harness.QUCTL), "--complete", "table"], capture_output=True, text=True, check=True)
    return [line.split("\t")[1] for line in done.stdout.splitlines() if line.startswith("verb\t")]


def verb_of(words):
    while words and words[0].startswith("-"):
        words = words[2 if words[0] in ("-H", "-M", "--address") else 1:]
    found = [verb for verb in table() if words[: len(verb.split())] == verb.replace("TYPE", "discord").split()]
    return max(found, key=len, default=None)


def in_terminal(node):
    """tui is the one verb that needs a terminal: 0 after q."""
    pid, fd = pty.fork()
    if pid == 0:
        os.execve(str(harness.QUCTL), ["quctl", "tui"], {**node.env(), "TERM": "xterm"})
    shown = b""
    try:
        while b"help" not in shown:  # ncurses splits "quit" if it ends in the last cell
            assert select.select([fd], [], [], 20 * harness.PATIENCE)[0], shown
            shown += os.read(fd, 65536)
        os.write(fd, b"q")
        while os.read(fd, 65536):
            pass
    except OSError:  # how Linux says that the other end is closed
        pass
    os.close(fd)
    return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])


def monitored(node, *options):
    """The first line of monitor, which ends when it is told to."""
    with subprocess.Popen([str(harness.QUCTL), *options, "monitor"], env=node.env(), stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, text=True) as process:
        line = process.stdout.readline()
        process.send_signal(signal.SIGINT)
        assert process.wait(20 * harness.PATIENCE) in (DONE, -signal.SIGINT), process.returncode
    return line


def keys_of(value):
    """All keys of a document, at whatever depth."""
    if isinstance(value, list):
        return set().union(*map(keys_of, value))
    return set(value) | keys_of(list(value.values())) if isinstance(value, dict) else set()


def keys_are_documented(play):
    """quctl-json(7) names each key that was seen, and of most verbs no other."""
    text = (ROOT / "man" / "quctl-json.7").read_text().partition(".SH COMMANDS")[2].partition("\n.SH ")[0]
    told = {}
    for part in text.split(".TP\n.B ")[1:]:
        verb, _, about = part.partition("\n.PP\n")[0].partition("\n")
        told[verb] = set(re.findall(r"\b[a-z_0-9]+\b", " ".join(re.findall(r"(?m)^\.BR? (.*)", about))))
    told["check list"] |= set(CHECK_KEYS) | {"name", "default", "kind", "until", "reason"}
    told["check list"] |= CHECK_SETTINGS  # the manual refers to quptime-cluster.yaml(5), which is made of the table
    told["check list"] -= {"quptime", "cluster", "yaml", "5"}
    reasons = (ROOT / "man" / "quctl-json.7").read_text().partition(".SH REASONS\n")[2].partition("\n.TP")[0]
    of_reasons = set(re.findall(r"[a-z]+", " ".join(re.findall(r"(?m)^\.BR (.*)", reasons)))) - {"kind"}
    for verb in LISTS - {"config show", "doctor", "monitor"}:
        seen = play.keys[verb]
        seen -= {"kept"} if verb == "alert list" else set()  # a secret, see SECRETS
        seen -= of_reasons if verb in ("status", "check list") else set()  # only a check that fails has them
        assert seen <= told[verb], (verb, seen - told[verb])
        if verb != "why":  # of which some lists may be empty
            assert told[verb] - {"and", "status", "s"} == seen, (verb, told[verb] ^ seen)


def test_every_verb():
    with Cluster(3) as cluster:
        cluster.up()
        play = Play(cluster, cluster.base)
        for name in ("delta", "fresh"):
            cluster.cleanup.callback(play.nodes[name].start().kill)
        play.learn()
        play.names["master_id"] = play.nodes["alpha"].status()["master"]
        play.play(BEFORE)
        play.nodes["delta"].kill()
        play.nodes["delta"].start()
        play.play(OPTIONS)
        for row in NODES:
            if "{token}" in row.words and row.status == DONE:
                play.names["token"] = play.nodes["alpha"].quctl("-q", "node", "invite").stdout.strip()
            play.play([row])
            if row.words.startswith("init") and row.at == "delta":
                delta = play.nodes["delta"]
                delta.node_id = delta.status()["node_id"]
                play.names |= {"delta_id": delta.node_id, "delta_begin": delta.node_id[:8]}
        for row in CHECKS:
            play.play([row])
            if "--name database" in row.words:
                found = json.loads(play.nodes["bravo"].quctl("--json=short", "check", "list").stdout)
                play.names["database_begin"] = next(one["id"] for one in found if one["name"] == "database")[:12]
                wait_for("all know it", lambda: all(node.check_state("database") for node in cluster.nodes))
        play.play(KINDS)
        cluster.all_see("database", "down")
        play.play(PAGES)
        notes = wait_for("the note", lambda: json.loads(play.nodes["alpha"].quctl("--json=short", "note", "list").stdout))
        play.names["note"] = notes[0]["id"]
        play.play(NOTES)
        wait_for("the outage in the history", lambda: "database " in play.nodes["alpha"].quctl("history", "database").stdout)
        play.play(HISTORY)
        play.play(HOLDS)
        play.play(ALERTS)
        show = play.nodes["alpha"].quctl("config", "show").stdout
        (cluster.base / "document").write_text(show)
        (cluster.base / "smaller").write_text(re.sub(r"(?m)^  - id: \S+\n    name: page\n(?:    .*\n)*", "", show))
        play.play(DOCUMENT)
        assert in_terminal(play.nodes["alpha"]) == DONE
        play.rows.append(ok("tui"))
        line = monitored(play.nodes["alpha"])
        assert re.fullmatch(play.fill(TIME + r" +connected +to node {alpha_name}: master .*\n", re.escape), line), line
        first = json.loads(monitored(play.nodes["alpha"], "--json=short"))
        assert list(first) == ["time", "event", "node_id", "master", "term", "quorum", "version"], first
        play.rows.append(ok("monitor", keys=list(first)))
        for name in ("bravo", "charlie"):
            play.nodes[name].stop()
        wait_for("alpha knows", lambda: play.nodes["alpha"].status().items() >=
                 {"quorum": False, "quorum_live": 1, "quorum_need": 2}.items())
        with concurrent.futures.ThreadPoolExecutor() as pool:  # each waits ten seconds for a master
            list(pool.map(lambda row: play.play([row]), ALONE))
        play.nodes["alpha"].stop()
        play.play(GONE)
        everything_has_rows(play)
        keys_are_documented(play)


def everything_has_rows(play):
    rows = [(verb_of(play.words(row.words)), row) for row in play.rows]
    for verb in table():
        succeeds = any(v == verb and row.status == DONE for v, row in rows)
        assert succeeds or verb in NEVER_SUCCEEDS, f"no row in which {verb} succeeds"
        assert any(v == verb and row.status not in (DONE, 5) for v, row in rows), f"no row in which {verb} is refused"
    for verb in LISTS:
        assert any(v == verb and row.keys for v, row in rows), f"no row with {verb} as JSON"
    assert {row.status for _, row in rows} >= {DONE, REFUSED, USAGE, NO_DAEMON, NO_QUORUM}
    print(f"# {len(rows)} rows, {len(table())} verbs", file=sys.stderr)


# ---- one voice on a terminal ----

# These change nothing. Every other verb needs a command in CONFIRMED, so a new verb fails the test until it is sorted.
ONLY_READS = {
    "status", "why", "history", "report", "monitor", "tui", "doctor", "check list", "check show", "alert list", "alert show",
    "alert types", "alert render", "maintenance list", "page list", "page show", "note list", "node list", "node invitations",
    "fingerprint", "trust list", "serve", "config show", "config diff", "help", "check probe", "check urls",
    "token list", "token certificates", "check wait"}
# Only the fake daemon lets these succeed here: see Confirmations in tests/unit/ctl/test-quctl.py.
CONFIRMED_ELSEWHERE = {"history rewind", "history accept-loss"}
# The node, the command, and a pattern for one whole line of its output.
CONFIRMED = [
    ("alpha", "init --name alpha --advertise {alpha} --port {alpha_port} --secret-file {secret}", "This host is now node alpha, at .*"),
    ("bravo", "init --name bravo --advertise {bravo} --port {bravo_port} --secret-file {secret}", "This host is now node bravo, at .*"),
    ("bravo", "node token", "Within an hour, paste this token .*"),
    ("alpha", "check private", "No check works only from some nodes."),
    ("alpha", "alert add discord chat --webhook {hook}", "Added alert chat."),
    ("alpha", "alert add smtp mail --host 127.0.0.1 --port 1 --from a@example.org --to b@example.org", "Added alert mail."),
    ("alpha", "alert add command pager --command true", "Added alert pager."),
    ("alpha", "alert default chat off", "Alert chat no longer applies to all checks by default."),
    ("alpha", "alert default {alert_chat} on", "Alert chat now applies to all checks by default."),
    ("alpha", "alert edit mail --after 1h", "Updated alert mail."),
    ("alpha", "alert disable mail", "Disabled alert mail."),
    ("alpha", "alert enable {alert_mail}", "Enabled alert mail."),
    ("alpha", "alert test chat", "Sent a test message through alert chat."),
    ("alpha", "check add tcp db 127.0.0.1:1 --interval 1s", "Added check db."),
    ("alpha", "check add http web {web} --alerts mail", "Added check web."),
    *(("alpha", f"check add {kind} {kind} {target} --interval 1h", f"Added check {kind}.") for kind, target in (
        ("icmp", "127.0.0.1"), ("tls", "127.0.0.1:1"), ("dns", "example.test --resolver 127.0.0.1:1"),
        ("udp", "127.0.0.1:1 --send x"), ("unit", "x.service --nodes alpha"), ("exec", "check_x"),
        ("domain", "example.org --rdap-server http://127.0.0.1:1/"),
        *((kind, "127.0.0.1:1") for kind in ("grpc", *DATABASES)))),
    ("alpha", "check add beat job --every 1d", "Added check job."),
    ("alpha", "check add beat other --every 1d", 'After the job, run "quctl beat other".'),
    ("alpha", "beat job --start", "Reported the start of job."),
    ("alpha", "beat job", "Reported a run of job."),
    ("alpha", "alert remove mail", "It no longer applies to web."),
    ("alpha", "check edit {check_web} --interval 1h", "Updated check web."),
    ("alpha", "check test web", "Sent a test message for check web."),
    ("alpha", "check remove {check_dns}", "Removed check dns."),
    ("alpha", "ack {down}", "Acknowledged db."),
    ("alpha", "unack db", "Ended the acknowledgement of db."),
    ("alpha", "maintenance start web --name work", "Started maintenance work until .*"),
    ("alpha", f"maintenance add weekly web --schedule '{DAY} 03:00 UTC'", "Added maintenance weekly."),
    ("alpha", "maintenance edit work --reason kernel", "Updated maintenance work until .*"),
    ("alpha", "maintenance extend work", "Extended maintenance work until .*"),
    ("alpha", "maintenance end {maintenance_work}", "Ended maintenance work."),
    ("alpha", "maintenance remove weekly", "Removed maintenance weekly."),
    ("alpha", "page add public --checks web", "Added page public."),
    ("alpha", "page edit {page_public} --title Status", "Updated page public."),
    ("alpha", "page write public site", "Wrote page public to site .*"),
    ("alpha", "note add Hello web", "Added note .* on page public."),
    ("alpha", "note edit {note} --text Hi", "Edited note .* on page public."),
    ("alpha", "note edit {note} --title Delays", 'The headline of page public is now ".+".'),
    ("alpha", "note withdraw {note}", "Withdrew note .* on page public."),
    ("alpha", "check disable db", "Disabled check db."),
    ("alpha", "history withdraw db --outage {outage} --reason typo", "Withdrew the outage of db at .*"),
    ("alpha", "history reinstate db --outage {outage}", "Reinstated the outage of db at .*"),
    ("alpha", "check enable db", "Enabled check db."),
    ("alpha", "history export history", "Exported the history."),
    ("alpha", "history import history", "Imported the history."),
    ("alpha", "cluster edit --beat-url https://example.org/beat/", "Updated cluster settings."),
    ("alpha", "backup backup", "Wrote backup: .*"),
    ("alpha", "config check {document}", "document is valid: .*"),
    ("alpha", "config apply {document}", "No changes."),
    ("alpha", "edit", "Applied the changes."),
    ("alpha", "page remove public", "Removed page public."),
    ("alpha", "cluster edit --beat-url https://example.com/beat/", "Updated cluster settings."),
    ("alpha", "restore backup --yes", "changed  cluster settings: beat_url: .*"),
    ("alpha", "node rotate-key", "Rotated the key of this node."),
    ("alpha", "node edit {alpha} --name alpha", "Updated node alpha."),
    ("alpha", "node add {bravo} --yes", "Added node bravo."),
    ("alpha", "node remove {reported} --yes", "Removed node bravo."),
    ("bravo", "node reset --yes", "Node bravo was reset. .*"),
    ("alpha", "node invite", "Created invitation .*"),
    ("alpha", "node uninvite {token}", "Withdrew invitation .*"),
    ("bravo", "join {token} --name bravo --port {bravo_port}", "Joined the cluster as node bravo at .*"),
    ("alpha", "node replace {bravo} --yes", "Removed bravo. The new node takes its name."),
    ("alpha", "trust remove nobody", "No entry for nobody."),
    ("alpha", "cluster rotate-beat-key", "Rotated the key for beats."),
    ("alpha", "token add ci --all", "Added token ci. .*"),
    ("alpha", "token remove ci", "Removed token ci."),
    ("alpha", "cluster rotate-secret", "Rotated the cluster secret, and withdrew all invitations."),
]
# Lines that are no sentences: what people copy, indented details, fingerprints, and the list of differences.
NO_SENTENCE = r" |$|Next|quptime_node_|(remote node|fingerprint|state|added|changed|removed)  |document is valid"
VOTES = r"(?m)^NODE +RESULT .*\n(.+\n)+"  # the table of a first probe


class Blanks(dict):
    """Looks up the {names} of a command in CONFIRMED when its turn has come."""

    def __init__(self, node, **known):
        super().__init__(known)
        self.node = node

    def rows(self, *words):
        return json.loads(self.node.quctl("--json=short", *words).stdout)

    def __missing__(self, name):
        if name == "down":
            wait_for("the outage in the history", lambda: [row for row in self.rows("history", "db") if row["check"]])
            time.sleep(2)  # the history counts whole seconds
            return "db"
        if name == "reported":
            wait_for("bravo in the report", lambda: [row for row in self.rows("report") if row["name"] == "bravo"])
            time.sleep(2)
            return self["bravo"]
        if name == "outage":
            return wait_for("its end", lambda: [row["start"] for row in self.rows("history", "db") if row["check"] and row["end"]])[0]
        if name == "note":
            return wait_for("the note", lambda: self.rows("note", "list"))[0]["id"]
        if name == "token":
            return self.node.quctl("-q", "node", "invite").stdout.strip()
        if name == "document":
            pathlib.Path(name).write_text(self.node.quctl("config", "show").stdout)
            return name
        noun, _, wanted = name.partition("_")
        return next(row["id"] for row in self.rows(noun, "list") if row["name"] == wanted)


def on_a_terminal(node, words):
    """The standard output. The terminal is so wide that no sentence is wrapped."""
    ours, theirs = pty.openpty()
    env = {**node.env(), "COLUMNS": "500", "NO_COLOR": "1", "SYSTEMD_EDITOR": "sed -i 's/title: Status/title: State/'"}
    with subprocess.Popen([harness.QUCTL, "--no-pager", *words], env=env, stdin=subprocess.DEVNULL, stdout=theirs,
                          stderr=subprocess.PIPE, text=True) as process:
        os.close(theirs)
        output = b""
        with contextlib.suppress(OSError):  # the end of the output is EIO
            while data := os.read(ours, 4096):
                output += data
        os.close(ours)
        errors = process.stderr.read()
        assert process.wait() == DONE, (words, output, errors)
    return output.decode().replace("\r\n", "\n")


def test_one_voice_on_a_terminal():
    confirmed = {verb_of(command.split()) for _, command, _ in CONFIRMED}
    assert not set(table()) ^ (confirmed | ONLY_READS | CONFIRMED_ELSEWHERE), set(table()) ^ (confirmed | ONLY_READS)

    with Cluster(2, timing="confirm-delay=100ms") as cluster, contextlib.chdir(cluster.base):
        nodes = dict(zip(("alpha", "bravo"), (node.start() for node in cluster.nodes)))
        web, hook = HttpTarget().start(), Webhook().start()
        pathlib.Path("secret").write_text(cluster.secret)
        blanks = Blanks(nodes["alpha"], secret="secret", web=web.url, hook=f"http://127.0.0.1:{hook.port}/api/webhooks/1/x")
        for name, node in nodes.items():
            blanks.update({name: node.advertise, f"{name}_port": node.port})

        for at, command, wanted in CONFIRMED:
            output = on_a_terminal(nodes[at], shlex.split(command.format_map(blanks)))
            assert re.search(f"(?m)^{wanted}$", output), (command, output)
            assert not re.search(rf"\bversion\b|\bterm\b|\w=|{UUID}", re.sub(r"(?m)^ .*|/\S+", "", output)), (command, output)
            for line in re.sub(VOTES, "", output).splitlines():
                assert re.match(NO_SENTENCE, line) or re.fullmatch(r"[A-Z].*[.:]", line), (command, line)
            if command.startswith("restore"):
                assert 'run "systemctl enable --now quptime-backup.timer".' in output, output
                assert re.search('install the package quptime-http, and run "systemctl enable --now quptime-http', output), output
            if command.startswith("join"):
                lists_put_first_what_people_look_for(nodes["alpha"])


def lists_put_first_what_people_look_for(node):
    """The cluster has had two nodes named bravo."""
    listed = on_a_terminal(node, ["node", "list"])
    assert re.fullmatch(r"NAME +STATE +ADDRESS\n(?:(alpha \(this one\)|bravo) +(master|live) +\S+\n){2}\nQuorum: yes .*\nHint: .*\n",
                        listed), listed

    def labels():
        lines = on_a_terminal(node, ["report", "--since=-1h"]).splitlines()
        found = [line.split("  ")[0] for line in lines[1:-1]]
        return found if "bravo (node)" in found else None

    found = wait_for("the new node in the report", labels)
    assert "web" in found[:found.index("TOTAL")], found
    assert sorted(found[found.index("TOTAL") + 1:]) == ["alpha (node)", "bravo (former node)", "bravo (node)"], found


if __name__ == "__main__":
    harness.main(globals())
