# SPDX-License-Identifier: LGPL-2.1-or-later
"""Notices that follow from the result, whichever monitor it came from."""

import re

from . import exposure, hosts
from .fields import Entry
from .notices import Rank, listed
from .result import SECRETS, Result
from .source import parse_duration

# What differs from the other monitors whatever the settings, and for which types of checks.
HABITS = {"try all addresses of a name": "http tls tcp udp icmp grpc", "send up to three pings": "icmp",
          "send the User-Agent of quptime": "http", "may not wait for the end of a body": "http"}


def has_password_of_google(alert: Entry) -> bool:
    """quctl names the other services that have ended. It cannot see this one, because it gets no stored password."""
    password = alert.get("smtp_password")
    is_google = hosts.host_of(alert.get("smtp_host", "")) in ("smtp.gmail.com", "smtp.googlemail.com")
    return bool(is_google and password and not re.fullmatch("([a-z]{4} ?){4}", password))


def warns_of_expiry(check: Entry) -> bool:
    has_certificate = check["type"] in ("http", "tls") or (check["type"] == "grpc" and bool(check.get("tls")))
    return has_certificate and not check.get("ignore_expiry")


def review_hosts(result: Result, entry: Entry) -> None:
    """The other monitors run on one machine, often in a container."""
    target = entry["type"] not in ("dns", "domain") and entry.get("target")
    servers = [entry["proxy"]] if "proxy" in entry else [target, *map(entry.get, ("url", "server", "smtp_host"))]
    for server in [server for server in servers if server] + entry.get("resolvers", []):
        if hosts.is_own(hosts.host_of(server)):
            result.note("the loopback address now means each node, not the machine of the old monitor", Rank.LOST)
        elif hosts.is_in_container(server):
            result.note("the host may exist only inside Docker or Kubernetes; enter one that the nodes can reach",
                        Rank.LOST)


def review_check(result: Result, check: Entry) -> None:
    if check["type"] == "beat" and not result.is_addition:  # an addition lists the URLs
        result.note('the job must now report with "quctl beat", or to http://NODE:9902/beat/CHECK/TOKEN, with /fail '
                    "appended for a failure", Rank.LOST)
    elif check["type"] == "http" and not check.get("follow") and (
            any(field in check for field in SECRETS["checks"]) or re.match("[^/]*//[^/]*@", check["target"])):
        result.note("after a redirect to another scheme, host or port, the check sends no login or uncommon header; "
                    "it abstains rather than send a request body, or if the redirect leads to the same page, as from "
                    "http to https; if the URL redirects, enter the final one", Rank.LOST)


def review_alert(result: Result, alert: Entry) -> None:
    sends_to_other_host = "smtp_host" in alert and not hosts.is_own(alert["smtp_host"])
    if alert.get("smtp_starttls", sends_to_other_host) and not alert.get("smtp_implicit_tls") and \
            alert.get("smtp_port", "587") not in ("465", "587"):
        result.note("the mail server must now offer STARTTLS; if it does not, set smtp_starttls to false", Rank.LOST)


def review_rules(result: Result) -> None:
    """The rules of quptime that none of the other monitors has."""
    probed = [check for check in result.lists["checks"] if check["type"] != "beat"]
    if probed:
        result.note_for_all("failures that are too short for DOWN, such as single slow answers, can add up to the "
                            'message UNSTABLE, and to "Degraded" on a status page; to prevent that, set '
                            '"unstable" to off for a check')
    if any(check["type"] != "domain" and (parse_duration(check.get("interval", "")) or 0) > 60 for check in probed):
        result.note_for_all("a check that is down can get further probes, with a pause that doubles "
                            "from a minute up to its interval")


def review(result: Result, is_from_cluster: bool) -> None:
    """is_from_cluster: qu also probed from several hosts, and in the same way."""
    exposure.review(result)
    for alert in result.lists["alerts"]:
        if has_password_of_google(alert):
            with result.about_entry(alert):
                result.note("Google no longer accepts the password of an account; enter an app password", Rank.LOST)
        if is_from_cluster and "smtp_starttls" not in alert:
            with result.about_entry(alert):
                review_alert(result, alert)
    review_rules(result)
    if is_from_cluster:
        return
    for kind, review_entry in ("checks", review_check), ("alerts", review_alert):
        for entry in result.lists[kind]:
            with result.about_entry(entry):
                review_hosts(result, entry)
                review_entry(result, entry)
    kinds = {check["type"] for check in result.lists["checks"]}
    habits = [text for text, of_kinds in HABITS.items() if kinds & set(of_kinds.split())]
    if any(map(warns_of_expiry, result.lists["checks"])):
        habits.append("warn 14, 7, 3 and 1 days before a certificate ends")
    if any(check["type"] == "http" and (check.keys() & {"body_match", "body_regex", "json"} or any(
            "body" in text for text in check.get("conditions", []))) for check in result.lists["checks"]):
        habits.append("abstain if they need more than 1 MiB of a body")
    if habits:
        result.note_for_all(f"probes {listed(habits)}")
