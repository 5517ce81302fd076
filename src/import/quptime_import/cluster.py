# SPDX-License-Identifier: LGPL-2.1-or-later
"""--add: reads the cluster and adds a plan to it, through quctl."""

import json
import pathlib
import subprocess

from . import databases, pages
from .addition import Existing
from .notices import listed
from .plan import Plan, counted, quoted
from .source import Unreadable
from .validation import find_quctl

STATUS_DIFFERENT = 5


def quctl(*arguments: str, text: str = "") -> subprocess.CompletedProcess[str]:
    program = find_quctl()
    if not program:
        raise Unreadable("--add needs quctl. Run the command on a node.")
    done = subprocess.run([program, *arguments], input=text, capture_output=True, encoding="utf-8", check=False)
    if done.returncode not in (0, STATUS_DIFFERENT):
        raise Unreadable(done.stderr.strip())
    return done


def read() -> Existing:
    return Existing(quctl("config", "show").stdout, pathlib.Path("cluster.yaml"))


def knows_databases() -> bool:
    try:
        quctl("config", "diff", "--adopt", "-", text=databases.SAMPLE)
    except Unreadable:
        quctl("config", "diff", "--adopt", "-", text="checks: []\n")  # raises if the cause is another one
        return False
    return True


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


def add(plan: Plan, is_dry_run: bool) -> None:
    for line in plan.skipped + plan.warnings + plan.notes:
        print(line, flush=True)
    offer = [pages.offer_text(plan.offered_pages)] if plan.offered_pages else []
    if not plan.checks and not plan.pages:
        raise Unreadable("\n".join([plan.summary, *offer]))
    print("", plan.summary, *plan.notified, *plan.published, *offer, sep="\n", flush=True)

    warnings = quctl("config", "diff", "--adopt", "-", text=plan.enabled_configuration).stderr
    print(warnings.replace("(standard input): ", ""), end="")
    if is_dry_run:
        print("Nothing was changed. To import, repeat the command without --dry-run.")
        return

    quctl("config", "apply", "--adopt", "-", text=plan.configuration)
    added = {"check": len(plan.checks), "status page": len(plan.pages)}
    print(f"\nImported {listed([counted(n, noun) for noun, n in added.items() if n > 0])}.")
    if n_probes := sum(check["role"] == "probe" for check in plan.checks):
        print(f'To start {counted(n_probes, "probe")}, run "quctl check enable --tags {plan.tag}".')
    if jobs := [check for check in plan.checks if check["role"] == "job"]:
        print_jobs(jobs)
