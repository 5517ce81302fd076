# SPDX-License-Identifier: LGPL-2.1-or-later
"""--add and --attach: reads the cluster and changes it, through quctl."""

import collections
import json
import pathlib
import shlex
import subprocess

from . import attachment, pages
from .addition import Existing
from .notices import listed, quoted
from .plan import Plan, counted
from .result import Result
from .source import Unreadable
from .validation import find_quctl, reason_of

STATUS_DIFFERENT = 5


def quctl(*arguments: str, text: str = "") -> subprocess.CompletedProcess[str]:
    program = find_quctl()
    if not program:
        raise Unreadable("--add needs quctl. Run the command on a node.")
    done = subprocess.run([program, *arguments], input=text, capture_output=True, encoding="utf-8", check=False)
    if done.returncode not in (0, STATUS_DIFFERENT):
        raise Unreadable(reason_of(done))
    return done


def read() -> Existing:
    return Existing.of_json(quctl("--json=short", "config", "show").stdout)


def read_to_edit() -> Existing:
    return Existing.of_yaml(quctl("config", "show").stdout, pathlib.Path("cluster.yaml"))


def print_jobs(jobs: list[dict[str, str]]) -> None:
    print('Give each job its new URL, and then run "quctl check enable NAME". For a failure, append /fail.')
    advice = ""
    for job in jobs:
        try:
            printed = json.loads(quctl("--json=short", "check", "urls", job["id"]).stdout)
            url, advice = printed["url"], printed["advice"]
        except Unreadable:  # only root can read a token
            url = f'to get a URL, run "quctl check edit {job["id"]} --new-token"'
        print(f"  {quoted(job['name'])}: {url}")
    if advice:
        print(advice)


def attach_command(plan: Plan, source: list[str]) -> list[str]:
    """As lines, or none."""
    if not plan.unattached:
        return []
    command = shlex.join(["quptime-import", *(f"--attach={offer.alert}" for offer in plan.unattached), *source])
    return ["To attach the alerts to these existing checks, run:", f"  {command}"]


def print_checks(checks: list[dict[str, str]]) -> None:
    if checks:
        print("\nNew checks:")
    for check in checks:
        print(f"  {quoted(check['name'])} ({check['type']}) {check['target']}".rstrip())


def add(plan: Plan, is_dry_run: bool, source: list[str]) -> None:
    """source: the arguments that name the file"""
    for line in plan.skipped + plan.warnings + plan.notes:
        print(line, flush=True)
    offer = [pages.offer_text(plan.offered_pages)] if plan.offered_pages else []
    unattached = [each.text for each in plan.unattached]
    if not plan.checks and not plan.alerts and not plan.pages:
        raise Unreadable("\n".join([plan.summary, *offer, *unattached, *attach_command(plan, source)]))
    print_checks(plan.checks)
    print("", plan.summary, *plan.notified, *unattached, *plan.published, *offer, sep="\n", flush=True)

    warnings = quctl("config", "diff", "--add",  "-", text=plan.enabled_configuration).stderr
    print(warnings.replace("(standard input): ", ""), end="")
    if is_dry_run:
        print("Nothing was changed. To import, repeat the command without --dry-run.")
        return

    quctl("config", "apply", "--add",  "-", text=plan.configuration)
    added = {"check": len(plan.checks), "alert": 0 if plan.checks else len(plan.alerts), "status page": len(plan.pages)}
    print(f"\nImported {listed([counted(n, noun) for noun, n in added.items() if n > 0])}.")
    if n_probes := sum(check["role"] == "probe" for check in plan.checks):
        print(f'To start {counted(n_probes, "probe")}, run "quctl check enable --tags {plan.tag}".')
    if jobs := [check for check in plan.checks if check["role"] == "job"]:
        print_jobs(jobs)
    for line in attach_command(plan, source):
        print(line)


def attach(names: list[str], result: Result, existing: Existing, is_dry_run: bool) -> None:
    alerts = {alert["name"]: alert for alert in existing.entries("alerts")}
    additions = collections.defaultdict(list)
    for name in dict.fromkeys(names):
        if name not in alerts:
            raise Unreadable(f"The cluster has no alert {quoted(name)}. Import it with --add first.")
        if not any(name in check.get("alert_ids", []) for check in result.namesakes):
            raise Unreadable(f"In the file, no existing check has the alert {quoted(name)}. If the file has "
                             "variables, set them as for --add.")
        checks = attachment.checks_without(alerts[name], result, existing)
        print(f"The alert {quoted(name)} is missing on "
              f"{listed([quoted(check['name']) for check in checks] or ['no check'])}.", flush=True)
        for check in checks:
            additions[check["id"]].append(name)

    if is_dry_run or not additions:
        print("Nothing was changed.")
        return
    quctl("config", "apply", "-", text=attachment.with_alerts(existing.text, additions))
    print(f"Attached to {counted(len(additions), 'check')}.")
