# SPDX-License-Identifier: LGPL-2.1-or-later
"""quptime-import keeps each meaning, says that it does not, or skips the entry. No daemon runs."""

import json
import subprocess

from harness import QUCTL, main
from importing import about_the_file, convert, expect, folder, run


def test_errors_name_the_cause():
    for kind, content, cause in (
        ("gatus", "endpoints: []\nweb: hunter\nendpoints: []", ":3: not valid YAML: duplicate key"),
        ("gatus", "endpoints:\n\t- name: hunter", ":2: not valid YAML: indented with a tab"),
        ("gatus", b"endpoints:\n- name: \xe9", ":2: the text is not UTF-8"),
        ("gatus", "[" * 100000, "more than 100 levels"),
        ("gatus", "endpoints:\n- name:\xa0hunter\n  url: a", ":3: not valid YAML: a no-break space"),
        ("gatus", "kind: ConfigMap", "No ConfigMap"),
        ("upptime", "endpoints: []", 'has no "sites"'),
        ("csv", "Name,Town\na,b", "has no URLs"),
        ("gatus", "endpoints: []".encode("utf-16"), ":1: the text is not UTF-8. Save the file as UTF-8."),
        ("csv", "Name,URL\nCafé,https://a.test".encode("cp1252"), ":2: the text is not UTF-8. Save the file as UTF-8."),
        ("csv", "Name,URL\na,https://a.test".encode("utf-16"), ":1: the text is not UTF-8. Save the file as UTF-8."),
        ("csv", "Name,URL\na,https://a.test".encode("utf-16-le"), "Save it as CSV in UTF-8."),
        ("csv", b"PK\3\4", "is a workbook"),
        ("csv", 'Name,URL\n"a,https://a.test\nb,https://b.test', ":3: a cell has a URL in a further line"),
        ("uptime-kuma", "-- MariaDB dump\nCREATE TABLE `monitor` (`id` int);", "MariaDB"),
        ("uptime-kuma", '{"monitorList":\n[', ":2: not valid JSON"),
    ):
        done = convert(kind, content)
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
            "b.test": ({"conditions": ["expiry > 1s"], "proxy": "http://p.test:3128", "timeout": "9500ms"},
                       "HTTPS to HTTP"),
            "c.test": (None, None),
            "files": (None, "no file matches missing.yml"),
            "ns1.test": ({"resolvers": ["ns1.test"]}, None),
        })


def test_blackbox_oauth():
    login = {"token_url": "https://id.test/token", "client_id": "c", "client_secret_file": "key", "scopes": ["a", "b"]}
    logins = {"plain": login,
              "audience": {**login, "endpoint_params": {"audience": "api", "resource": "a=b,c"}},
              "own": {**login, "scopes": [], "token_url": "http://127.0.0.1:8080/token",
                      "endpoint_params": {"grant_type": "client_credentials", "scope": "s"}},
              "person": {**login, "endpoint_params": {"grant_type": "password", "password": "hunter"}},
              "jwt": {**login, "grant_type": "urn:ietf:params:oauth:grant-type:jwt-bearer"}}
    modules = {name: {"prober": "http", "http": {"oauth2": login}} for name, login in logins.items()}
    jobs = [{"job_name": name, "metrics_path": "/probe", "params": {"module": [name], "target": [f"{name}.test"]},
             "static_configs": [{"targets": ["exporter:9115"]}]} for name in logins]
    with folder({"blackbox.yml": json.dumps({"modules": modules}), "key": "hunter\n",
                 "prometheus.yaml": json.dumps({"scrape_configs": jobs})}) as place:
        done = run("blackbox", place / "blackbox.yml")
    expect(done, {
        "plain.test": ({"oauth_url": "https://id.test/token", "oauth_client": "c", "oauth_secret": "hunter",
                        "oauth_scope": "a b"}, "after a redirect"),
        "audience.test": ({"oauth_params": ["audience=api", "resource=a=b,c"]}, "after a redirect"),
        "own.test": ({"oauth_scope": "s", "oauth_params": None}, "after a redirect"),
        "person.test": (None, "only the grant client_credentials"),
        "jwt.test": (None, "only the grant client_credentials"),
    })
    assert "OAuth" not in about_the_file(done)


def test_blackbox_name_that_must_not_exist():
    cases = {"any": (".*", ["NOERROR", "NXDOMAIN"], None, "--invert"),
             "type": (r"\tIN\tA\t", [], None, "--invert"),
             "gone": (".*", ["NXDOMAIN"], {"dns_rcode": "NXDOMAIN"}, "not carried over"),
             "other": (r".*\tAAAA\t.*", [], {"type": "dns"}, "not carried over"),
             "one": (".*127.0.0.1", [], {"type": "dns"}, "not carried over")}
    modules = {name: {"prober": "dns", "dns": {"query_name": "a.test", "query_type": "A", "valid_rcodes": rcodes,
                                               "validate_answer_rrs": {"fail_if_matches_regexp": [regex]}}}
               for name, (regex, rcodes, _, _) in cases.items()}
    jobs = [{"job_name": name, "metrics_path": "/probe", "params": {"module": [name], "target": ["192.0.2.53"]},
             "static_configs": [{"targets": ["h.test:9115"], "labels": {"instance": name}}]} for name in cases]
    with folder({"blackbox.yml": json.dumps({"modules": modules}),
                 "prometheus.yml": json.dumps({"scrape_configs": jobs})}) as place:
        expect(run("blackbox", place / "blackbox.yml"), {name: case[2:] for name, case in cases.items()})


SHARED_TARGETS = """
kind: ConfigMap
data:
  prometheus.yml: |
    x: &job {metrics_path: /probe, static_configs: [{targets: ["https://a.test/"]}], params: {module: [secure]}}
    y: &target {source_labels: [__address__], target_label: __param_target}
    scrape_configs:
      - {<<: *job, job_name: east, relabel_configs: [*target]}
      - {<<: *job, job_name: west, relabel_configs: [*target], scrape_interval: 30s}
      - {<<: *job, job_name: secure, relabel_configs: [*target], params: {module: [web]}}
      - {<<: *job, job_name: named, relabel_configs: [*target],
         static_configs: [{targets: ["https://b.test"], labels: {instance: shop}}]}
      - {<<: *job, job_name: ssl, params: {},
         relabel_configs: [*target, {target_label: __address__, replacement: "h.test:9219"}]}
      - {<<: *job, job_name: unknown, params: {},
         relabel_configs: [*target, {target_label: __address__, replacement: "h.test:80"}]}
      - {<<: *job, job_name: broken, static_configs: [], file_sd_configs: [{files: [broken.json]}]}
"""


def test_blackbox_jobs():
    """/probe of quptime-http needs exactly one check with the target and the tag of the module."""
    with folder({"blackbox.yml": MODULES, "prometheus.yml": SHARED_TARGETS, "broken.json": "[,]"}) as place:
        done = run("blackbox", place / "blackbox.yml")
    expect(done, {
        "a.test (secure)": ({"tags": ["east", "west", "secure"], "interval": "30s"}, "HTTPS to HTTP"),
        "a.test (web)": ({"tags": ["web"]}, "enable_http2"),
        "shop": ({"target": "https://b.test"}, "HTTPS to HTTP"),
        "ssl": (None, "SKIPPED: the job belongs to another exporter"),
        "unknown": (None, "may belong to another exporter"),
        "broken": (None, "not valid JSON"),
    })
    assert "add an alert" in about_the_file(done)


def test_lines():
    lines = 'checks: [{name: a, type: icmp, target: h}]\n{"checks": [{"name": "a", "type": "icmp"}]}\n[\n'
    done = subprocess.run([QUCTL, "config", "check", "--lines", "-"], input=lines, capture_output=True, text=True)
    problems = [json.loads(line) for line in done.stdout.splitlines()]
    assert done.returncode == 1 and [problem.get("field") for problem in problems] == [None, "checks[0].target", ""]


def test_qu_accepts_only_the_status_200():
    checks = [{"name": name, "type": "http", "target": "https://a.test", **more}
              for name, more in (("missing", {}), ("zero", {"expect_status": 0}), ("own", {"expect_status": 204}))]
    expect(convert("qu", {"checks": checks}), {"missing": ({"expect_status": 200}, None),
                                               "zero": ({"expect_status": 200}, None),
                                               "own": ({"expect_status": 204}, None)})


if __name__ == "__main__":
    main(globals())
