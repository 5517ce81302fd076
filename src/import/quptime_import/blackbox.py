# SPDX-License-Identifier: LGPL-2.1-or-later
"""The blackbox exporter of Prometheus."""

import collections
import pathlib
import re
from typing import Any

from . import files, hosts, names, prometheus, regexes
from .fields import (Entry, comparison, dns_text, escaped, expect_body, grpc_address, headers, host_header, tag,
                     without_authorization)
from .notices import Rank
from .result import Result
from .source import Skip, Source, unsupported

STARTTLS_PORTS = {"25": "smtp", "587": "smtp", "143": "imap", "110": "pop3", "389": "ldap", "5432": "postgres"}
TIMEOUT_OFFSET = 0.5  # the exporter answers this much before the scrape times out
# These also serve /probe. The numbers are their ports.
OTHER_EXPORTERS = re.compile(r":(7979|9219|9222|9469)$|(json|ssl|domain|script)[-_]?exporter")
CLIENT_GRANT = "client_credentials"
HTTP_VERSIONS = {"HTTP/1.1", "HTTP/2.0"}


def value_or_file(result: Result, source: Source, key: str) -> str:
    return source.text(key) or files.read_named(result.directory, source.text(f"{key}_file"))


def tls_settings(result: Result, source: Source) -> Entry:
    tls = source.section("tls_config")
    return {"insecure": tls.flag("insecure_skip_verify"), "ca": value_or_file(result, tls, "ca"),
            "client_cert": value_or_file(result, tls, "cert"), "client_key": value_or_file(result, tls, "key"),
            "server_name": tls.text("server_name")}


def expect_headers(result: Result, check: Entry, source: Source) -> None:
    for key, operator in ("fail_if_header_not_matches", "matches"), ("fail_if_header_matches", "!matches"):
        for rule in map(Source, source.entries(key)):
            subject, regex = f"header.{rule.required('header')}", rule.required("regexp")
            if not rule.flag("allow_missing"):
                check["conditions"].append(comparison(subject, operator, regexes.from_go(result, regex)))
                result.note_for_all("the lines of a repeated header are now joined before they are searched")
            elif operator == "!matches" and regex in (".*", "^.*$"):
                check["conditions"].append(f"{subject} !exists")
            else:
                result.note(f"http.{key} with allow_missing is not carried over", Rank.LOST)


def expect_protocol(result: Result, check: Entry, source: Source) -> None:
    is_secure, follows = check["target"].lower().startswith("https:"), not check["follow"]
    if source.flag("fail_if_not_ssl"):
        if follows:
            result.note("fail_if_not_ssl no longer detects a redirect from HTTPS to HTTP", Rank.LOST)
        if follows and not is_secure:
            check["conditions"].append("expiry > 1s")  # only a certificate has an expiry
        elif not is_secure:
            result.note("fail_if_not_ssl is not carried over; without redirects, this URL never passes it")
    if source.flag("fail_if_ssl") and (is_secure or follows):
        result.note_keys(["http.fail_if_ssl"], Rank.LOST)
    versions = set(source.texts("valid_http_versions"))
    if versions and not versions >= HTTP_VERSIONS:
        result.note_keys(["http.valid_http_versions"])
    elif versions and "HTTP/1.0" not in versions:
        result.note_for_all("HTTP/1.0 now also passes valid_http_versions")
    if not source.flag("enable_http2", True):
        result.note_keys(["http.enable_http2"])
    if source.text("compression", "identity").lower() != "identity":
        result.note("a body without the expected compression now also passes")


def expect_response(result: Result, check: Entry, source: Source) -> None:
    result.expect_statuses(check, map(int, source.texts("valid_status_codes") or range(200, 300)))
    for key, operator in ("fail_if_body_not_matches_regexp", "matches"), ("fail_if_body_matches_regexp", "!matches"):
        for regex in source.texts(key):
            expect_body(check, operator, regexes.from_go(result, regex))
            if check["follow"] and re.search(r"\b3\d\d", check["expect_status"]):
                result.note("the body of a redirect is now searched; the exporter cannot read it, and fails")
    expect_headers(result, check, source)
    expect_protocol(result, check, source)


def log_in_with_oauth(result: Result, source: Source, check: Entry) -> None:
    params = source.text_mapping("endpoint_params")
    # In Go, these parameters may replace the grant, and may give the scope if "scopes" does not.
    grants = {source.text("grant_type", CLIENT_GRANT), params.pop("grant_type", CLIENT_GRANT)}
    if grants != {CLIENT_GRANT}:
        raise Skip(f"of http.oauth2, only the grant {CLIENT_GRANT} is supported")
    scope = params.pop("scope", "")
    check.update(oauth_url=source.required("token_url"), oauth_client=source.required("client_id"),
                 oauth_secret=value_or_file(result, source, "client_secret").strip(),
                 oauth_scope=" ".join(source.texts("scopes")) or scope,
                 oauth_params=[f"{name}={value}" for name, value in params.items()])
    if check["ca"]:
        result.note("the CA certificates of the check now also verify the token server; add its CA if it has another")


def http(result: Result, source: Source, target: prometheus.Target) -> Entry:
    login, authorization = source.section("basic_auth"), source.section("authorization")
    sent = {**source.text_mapping("headers"), **({"Host": target.hostname} if target.hostname else {})}
    if credentials := value_or_file(result, authorization, "credentials"):
        sent["Authorization"] = f"{authorization.text('type', 'Bearer')} {credentials.strip()}"
    if "oauth2" in source:
        sent = without_authorization(sent)
    url = target.target if re.match("https?://", target.target, re.I) else f"http://{target.target}"
    stays = source.flag("no_follow_redirects") | (not source.flag("follow_redirects", True))
    method, body = source.text("method", "GET"), value_or_file(result, source, "body")
    tls = tls_settings(result, source)
    # The exporter asks for the certificate of the name in the Host header. But server_name does not change that header.
    name = url.lower().startswith("https:") and (tls["server_name"] or host_header(sent))
    defaults = {"Host": names.host_and_path(url).partition("/")[0]} if name and name != hosts.host_of(url) else {}
    del tls["server_name"]
    check: Entry = {
        "type": "http", "target": url, "method": method, "follow": stays and "off", "secret_data": body,
        "user": value_or_file(result, login, "username"), "password": value_or_file(result, login, "password"),
        "proxy": source.text("proxy_url"), "bearer": value_or_file(result, source, "bearer_token"), "conditions": [],
        "http_server_name": name, **headers(sent, defaults, method, body), **tls}
    if "oauth2" in source:
        log_in_with_oauth(result, source.section("oauth2"), check)
    expect_response(result, check, source)
    source.ignore("skip_resolve_phase_with_proxy")
    return check


def converse(result: Result, check: Entry, steps: list[Source]) -> None:
    """A tcp check sends one text, and then expects one."""
    if steps and set(steps[0].rest()) == {"send"}:
        check["send"] = escaped(steps[0].text("send") + "\n")
        steps = steps[1:]
    if steps and "expect_bytes" in steps[0]:
        check["match"] = escaped(steps[0].text("expect_bytes"))
        result.note("the text of tcp.query_response may now be anywhere in the reply")
    # only a plain text; a dot usually means itself, as in ^SSH-2.0-
    elif steps and (text := re.fullmatch(r"\^?((?:[\w .:/-]|\\\W)+)", str(steps[0].values.get("expect", "")))):
        check["match"] = escaped(re.sub(r"\\(.)", r"\1", text[1]))
        if re.search(r"^\^|(?<!\\)\.", steps[0].text("expect")):
            result.note("expect of tcp.query_response is now a plain text, which may be anywhere in the reply")
    if any(set(step.rest()) - {"labels"} for step in steps):
        result.note("a part of tcp.query_response is not carried over", Rank.LOST)


def tcp(result: Result, source: Source, target: prometheus.Target) -> Entry:
    steps = [Source(step) for step in source.entries("query_response")]
    starts_tls = any([step.flag("starttls") for step in steps])
    protocol = STARTTLS_PORTS.get(target.target.rpartition(":")[2])
    if starts_tls and not protocol:
        raise Skip("the protocol for STARTTLS is not known for this port")
    if source.flag("tls") or starts_tls:
        if steps:
            result.note("only the TLS handshake of tcp.query_response is checked", Rank.LOST)
        tls = tls_settings(result, source)
        return {"type": "tls", "target": target.target, "starttls": starts_tls and protocol, **tls,
                "server_name": tls["server_name"] or target.hostname}
    check = {"type": "tcp", "target": target.target}
    converse(result, check, steps)
    source.ignore("tls_config")
    return check


def plain_answer(regex: str, record: str) -> str | None:
    """The exporter searches the lines that dig prints. Takes a regex that only names the data of a record."""
    blank = r"(?:\t|\\t|\\s[*+]?)"
    data = r"[\d.\\]+" if record == "A" else r"[\w.:\\-]+"
    found = re.fullmatch(rf"(?:\.\*)?(?:(?:{blank}IN)?{blank}{record}({blank})|({blank}))?({data})(\$|\.\*)?", regex)
    if not found or re.search(r"\\[^.]|\\$", found[3]) or record not in ("A", "AAAA", "CNAME", "NS", "PTR"):
        return None
    if not (found[1] or found[2]) and not re.fullmatch(r"(\d+\\?\.){3}\d+", found[3]):
        return None  # could also match the name or the TTL
    text = dns_text(found[3].replace("\\", ""))
    return ("" if found[1] or found[2] else "*") + text + ("" if found[4] == "$" or text.endswith(".") else "*")


def expect_answers(result: Result, record: str, rules: Source) -> Entry:
    """Leaves the rules that have no equivalent."""
    for key, is_exact in ("fail_if_not_matches_regexp", True), ("fail_if_none_matches_regexp", False):
        written = Source(rules.values).texts(key)
        if len(written) == 1 and (answer := plain_answer(written[0], record)):
            rules.ignore(key)
            result.note_for_all("validate_answer_rrs now sees only the records of the queried type")
            return {"dns_answers": [answer], "dns_exact": is_exact}
    return {}


def forbids_records(rules: Source, record: str) -> bool:
    """Whether a rule rejects every record of the type, whatever its data."""
    gap = r"(?:(?:\s|\\[ts]|\.)[*+]?)*"
    return any(re.fullmatch(rf"\^?{gap}(IN{gap})?({re.escape(record)}{gap})?\$?", regex) and regex != "^$"
               for regex in Source(rules.values).texts("fail_if_matches_regexp"))


def dns(result: Result, source: Source, target: prometheus.Target) -> Entry:
    if source.flag("dns_over_tls") or source.text("query_class", "IN") != "IN":
        raise Skip("DNS over TLS and classes other than IN are not supported")
    record, rcodes = source.text("query_type", "ANY"), source.texts("valid_rcodes") or ["NOERROR"]
    if "NOERROR" in rcodes and forbids_records(source.section("validate_answer_rrs"), record):
        raise Skip("the module expects no record; add a dns check with --rcode NXDOMAIN, or with --invert")
    if record == "ANY":
        result.note("queries A instead of ANY")
    if len(set(rcodes)) > 1:
        result.note("only one of dns.valid_rcodes is carried over")
    if source.text("transport_protocol", "udp") != "udp":
        result.note("dns.transport_protocol is not carried over")
    if not source.flag("recursion_desired", True):
        result.note("dns.recursion_desired is not carried over")
    result.note_for_all("a DNS reply without a record fails, unless the check expects an error code")
    return {"type": "dns", "target": source.required("query_name").rstrip(".") or ".", "resolvers": [target.target],
            "dns_record": record != "ANY" and record, "dns_rcode": "NOERROR" not in rcodes and rcodes[0],
            **expect_answers(result, record, source.section("validate_answer_rrs"))}


def icmp(result: Result, source: Source, target: prometheus.Target) -> Entry:
    return {"type": "icmp", "target": target.target}


def grpc(result: Result, source: Source, target: prometheus.Target) -> Entry:
    """The exporter ignores a scheme in the target, and tls_config without tls."""
    has_tls = source.flag("tls")
    check: Entry = {"type": "grpc", "target": grpc_address(target.target, "443" if has_tls else "80"), "tls": has_tls,
                    "grpc_service": source.text("service"), **(tls_settings(result, source) if has_tls else {})}
    source.ignore("tls_config")
    metadata = Source(source.mapping("metadata"))
    sent = {name: ", ".join(metadata.texts(name)) for name in list(metadata.values)}
    if any(name.lower().endswith("-bin") for name in sent):
        raise Skip("binary values in grpc.metadata are not supported")
    check.update(headers(sent, {}))
    if check["secret_headers"] and not has_tls:
        check["insecure"] = True
        result.note("the exporter sent grpc.metadata unencrypted, so the check is set to insecure and does too",
                    Rank.EXPOSED)
    return check


PROBERS = {"http": http, "tcp": tcp, "dns": dns, "icmp": icmp, "grpc": grpc}


def add_target(result: Result, name: str, module: Source, target: prometheus.Target, tags: list[str]) -> None:
    prober = module.required("prober")
    if prober not in PROBERS:
        raise unsupported("prober", prober)
    source = module.section(prober)
    family = {"ip4": 4, "ip6": 6}[source.text("preferred_ip_protocol", "ip6")]
    is_fixed = not source.flag("ip_protocol_fallback", True) and prober != "dns"
    check = {**PROBERS[prober](result, source, target), "ip": is_fixed and family, "tags": tags}
    longest = target.timeout - TIMEOUT_OFFSET if target.timeout > TIMEOUT_OFFSET else target.timeout
    result.add_check(name, check, target.interval, min(module.seconds("timeout") or longest, longest))
    module.ignore(" ".join(PROBERS))
    for key in module.rest():
        result.note_keys([key], Rank.LOST if "fail_if" in key else Rank.CHANGED)


def job_targets(result: Result, job: dict[str, Any], defaults: dict[str, Any],
                directory: pathlib.Path) -> list[prometheus.Target]:
    targets = list(prometheus.targets(result, job, defaults, directory))
    if any(OTHER_EXPORTERS.search(target.exporter) and "blackbox" not in target.exporter for target in targets):
        raise Skip("the job belongs to another exporter that serves /probe")
    if any(not target.names_module and target.exporter and not re.search("blackbox|:9115$", target.exporter)
           for target in targets):
        result.note("the job names no module, and may belong to another exporter; review its checks", Rank.LOST)
    return targets


def merged(targets: list[prometheus.Target]) -> list[prometheus.Target]:
    """Several jobs may scrape the same probe, and /probe of quptime-http needs one check for it."""
    probes: dict[tuple[str, str, str], prometheus.Target] = {}
    for target in targets:
        address = re.sub(r"^(?:http://)?((?:\w+://)?[^/]*)(?:/$)?", r"\1", target.target)
        first = probes.setdefault((address, target.module, target.hostname), target)
        if first is not target:
            first.jobs += target.jobs
            first.interval, first.timeout = min((first.interval, first.timeout), (target.interval, target.timeout))
    return list(probes.values())


def names_of(targets: list[prometheus.Target], modules: dict[str, Any]) -> list[str]:
    """Checks that would have the same name get the first of their properties that differs."""
    def properties(target: prometheus.Target) -> list[str]:
        query = modules.get(target.module)
        for key in "dns", "query_name":
            query = query.get(key) if isinstance(query, dict) else None
        return [query if isinstance(query, str) else "", target.module, target.hostname,
                names.of_target(target.target), target.target.partition("://")[0] if "://" in target.target else ""]

    found = [names.of_target(target.instance if target.instance not in ("", target.exporter) else target.target)
             for target in targets]
    for which in range(5):
        groups = collections.defaultdict(list)
        for index, name in enumerate(found):
            groups[name].append(index)
        for indexes in groups.values():
            values = [properties(targets[index])[which] for index in indexes]
            for index, value in zip(indexes, values if len(set(values)) > 1 else []):
                found[index] += f" ({value})" if value else ""
    return names.told_apart([(name, target.target) for name, target in zip(found, targets)])


def convert(result: Result, path: pathlib.Path, named: pathlib.Path | None) -> None:
    top = Source(files.read_mapping(path, "modules", "the blackbox exporter"))
    modules = top.mapping("modules")
    beside = [path.with_name(f"prometheus.{suffix}") for suffix in ("yml", "yaml")]
    prometheus_path = named or (beside[1] if beside[1].exists() and not beside[0].exists() else beside[0])
    jobs, defaults = prometheus.read_jobs(result, prometheus_path)
    targets = []
    for job in result.each(jobs):
        with result.converting(job.get("job_name")):
            if prometheus.is_for_exporter(job, modules):
                targets += job_targets(result, job, defaults, prometheus_path.parent)
    targets = merged(targets)
    for name, target in zip(names_of(targets, modules), targets):
        with result.converting(name):
            if target.module not in modules:
                raise Skip(f"there is no module {target.module}")
            # /probe finds a check by the tag of its module, so a job must not add that of another.
            tags = [tag(text) for text in (*(job for job in target.jobs if job not in modules), target.module)]
            add_target(result, name, Source(modules[target.module]), target, list(dict.fromkeys(tags)))
    if result.lists["checks"]:
        result.note_no_alerts("no check has an alert, because alerting rules are not carried over; add an alert")
    elif not result.notes:
        result.note(f"no job in {prometheus_path} has targets and the metrics_path /probe")
