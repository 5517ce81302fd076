# SPDX-License-Identifier: LGPL-2.1-or-later
"""Measures quptime with real daemons, and compares the figures with tests/bench/bounds.py.

Run it as root, after "tools/setup --bench". Without a part, it makes the default run of 10 to 20 minutes.
Options after a part are the part's own: see "tools/bench PART --help". The exit status is 1 if a bound is exceeded.
docs/development/performance.md explains the method.

  QUPTIME_BUILD          a ready build to measure (default: it builds this checkout in build/)
  QUPTIME_RELEASE_BUILD  a ready build of the last release (default: it builds one in build/bench/, once)
"""

import argparse
import concurrent.futures
import json
import os
import pathlib
import platform
import re
import subprocess
import sys
import tempfile
import time

import builds
from figures import Figure
from parts import DEFAULT_PARTS, PARTS, STAGES
from results import Run, write_page

HERE = pathlib.Path(__file__).resolve().parent
# Each part has its own ports, packet counters and mounts. Pings use datagram sockets: a raw one gets the replies
# of all daemons.
ISOLATED = ["unshare", "--net", "--mount", "sh", "-ec",
            'ip link set lo up; sysctl -qw net.ipv4.ping_group_range="0 2147483647"; exec "$@"', "bench"]


def parse_options() -> argparse.Namespace:
    listing = "\n".join(f"{' *'[name in DEFAULT_PARTS]} {name:12}{part.about}" for name, part in PARTS.items())
    parser = argparse.ArgumentParser("tools/bench", description=__doc__, epilog=f"parts (*: default run):\n{listing}",
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--quick", action="store_true", help="use small sizes, to try the benchmark itself")
    parser.add_argument("--alone", action="store_true", help="leave out the last release, and the ratios to it")
    parser.add_argument("--write", action="store_true", help="write the figures into performance.md")
    parser.add_argument("--write-from", type=pathlib.Path, metavar="FILE", help="only write those of an earlier run")
    # For meson, which has built everything and isolates its tests. Implies --alone.
    parser.add_argument("--suite", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("part", nargs="?", choices=PARTS, metavar="PART")
    parser.add_argument("words", nargs=argparse.REMAINDER, metavar="OPTION")
    options = parser.parse_args()
    if options.write and (options.part or options.alone or options.quick):
        parser.error("the page shows a whole default run")
    return options


def prepare(options: argparse.Namespace) -> dict[str, str]:
    """Builds what is missing. Returns the environment that names the builds."""
    build = pathlib.Path(os.environ.get("QUPTIME_BUILD", builds.OWN)).resolve()
    env = {"QUPTIME_BUILD": str(build), "QUPTIME_BENCH_HELPERS": str(build), "QUPTIME_RELEASE_BUILD": ""}
    if options.suite:
        return env
    further = {"large": [PARTS["large"].command], "render": ["tests/bench/render"],
               "openssl": ["tests/bench/quptimed-openssl"]}
    targets = builds.HELPERS + further.get(options.part, [])
    if "QUPTIME_BUILD" not in os.environ:
        targets += [*builds.PROGRAMS, "src/clients/http/quptime-http"]
        if options.part == "look":  # installs the build on booted hosts
            targets.append("all")
    builds.make_own(targets)
    env["QUPTIME_BENCH_HELPERS"] = str(builds.OWN)
    if not options.alone:
        env["QUPTIME_RELEASE_BUILD"] = os.path.abspath(os.environ.get("QUPTIME_RELEASE_BUILD")
                                                       or builds.last_release(build))
    return env


def describe(env: dict[str, str], is_quick: bool) -> str:
    processor = re.search(r"model name\s*: (.*)", pathlib.Path("/proc/cpuinfo").read_text())
    release = env["QUPTIME_RELEASE_BUILD"]
    return (f"Commit {builds.commit_of(pathlib.Path(env['QUPTIME_BUILD']))}"
            f"{f' against release {builds.version_of(pathlib.Path(release))}' if release else ''}"
            f"{', with --quick' * is_quick}, on {platform.freedesktop_os_release()['PRETTY_NAME']} with "
            f"{len(os.sched_getaffinity(0))} cores of {processor[1] if processor else platform.machine()}.")


def command_of(name: str, lane: int, options: argparse.Namespace) -> list[str]:
    part = PARTS[name]
    program, *words = f"{part.command} {part.quick * options.quick}".split()
    if program.endswith(".py"):
        command = [sys.executable, "-B", str(HERE / program), *words, *options.words]
    else:
        size = "--unset=QUPTIME_LONG" if options.quick else "QUPTIME_LONG=1"
        command = ["env", size, str(builds.OWN / program), *options.words]
    if part.one_core:
        cores = sorted(os.sched_getaffinity(0))
        command = ["taskset", "--cpu-list", str(cores[lane % len(cores)]), *command]
    return command if options.suite else ISOLATED + command


def run_part(run: Run, name: str, command: list[str], env: dict[str, str]) -> None:
    began = time.monotonic()
    with tempfile.NamedTemporaryFile("r") as recorded:
        with subprocess.Popen(command, env={**os.environ, **env, "QUPTIME_BENCH_FIGURES": recorded.name}, text=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as process:
            for line in process.stdout:
                print(f"{name}: {line}", end="", flush=True)
        run.figures[name] = [Figure(**json.loads(line)) for line in recorded]
    if process.returncode != 0:
        run.broken.append(name)
    print(f"{name}: ended after {time.monotonic() - began:.0f} s", flush=True)


def measure(options: argparse.Namespace) -> Run:
    env = prepare(options)
    run, began = Run(describe(env, options.quick), options.quick), time.monotonic()

    def run_lane(number: int, names: list[str]) -> None:
        for name in names:
            run_part(run, name, command_of(name, number, options), env)

    for lanes in [[[options.part]]] if options.part else STAGES:
        with concurrent.futures.ThreadPoolExecutor(len(lanes)) as pool:
            list(pool.map(run_lane, range(len(lanes)), lanes))
    run.minutes = (time.monotonic() - began) / 60
    return run


def main() -> int:
    options = parse_options()
    if options.write_from:
        write_page(Run.load(options.write_from))
        return 0
    if "--help" in options.words:
        options.suite = True  # needs no build and no root
        return subprocess.call(command_of(options.part, 0, options))
    if not options.suite and os.geteuid() != 0:
        sys.exit("tools/bench needs root, for network namespaces and loop devices.")

    run = measure(options)
    print(f"\n{run.text()}")
    if not options.suite:
        path = builds.OWN / "bench" / time.strftime(f"%Y%m%d-%H%M%S-{options.part or 'default'}.json")
        path.parent.mkdir(exist_ok=True)
        run.save(path)
        print(f"\nThe figures are in {path}.")
    if options.write:
        write_page(run)
    return 1 if run.failures() else 0


if __name__ == "__main__":
    sys.exit(main())
