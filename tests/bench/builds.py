# SPDX-License-Identifier: LGPL-2.1-or-later
"""Builds this checkout and the last release for the benchmark."""

import json
import os
import pathlib
import re
import shlex
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
OWN = ROOT / "build"
PROGRAMS = ["src/quptimed", "src/quctl"]
HELPERS = ["tests/bench/bus-client", "tests/bench/bus-stall", "tests/chaos/chaos-shim.so",
           "tests/integration/libdisk-shim.so"]


def make_own(targets: list[str]) -> None:
    subprocess.run([ROOT / "tools/lib/build", *targets], check=True, stdout=sys.stderr)


def introspect(build: pathlib.Path, name: str):
    return json.loads((build / "meson-info" / f"{name}.json").read_text())


def compiler_of(build: pathlib.Path) -> list[str]:
    return next(part["compiler"] for target in introspect(build, "intro-targets") for part in target["target_sources"]
                if part.get("language") == "c")


def last_release(like: pathlib.Path) -> pathlib.Path:
    """The build of the last release, with the compiler and the optimization of the given one."""
    commit = re.search(r'^LAST_RELEASE = "(\w+)"', (ROOT / "tests/package/packages.py").read_text(), re.MULTILINE)[1]
    level = next(each["value"] for each in introspect(like, "intro-buildoptions") if each["name"] == "optimization")
    return release(commit, PROGRAMS, level, like)


def release(commit: str, programs: list[str], level: str, like: pathlib.Path | None = None) -> pathlib.Path:
    """Builds these programs of a commit, with that level of optimization. The build stays in build/bench/.

    The compiler is that of the build `like`, by default of the build under test."""
    compiler = compiler_of(like or pathlib.Path(os.environ.get("QUPTIME_BUILD", OWN)))
    version = subprocess.check_output([*compiler, "-dumpversion"], text=True).strip()
    source = OWN / "bench" / commit
    if not source.exists():
        archive = subprocess.check_output(["git", "-c", f"safe.directory={ROOT}", "archive", commit], cwd=ROOT)
        source.mkdir(parents=True)
        subprocess.run(["tar", "-x", "-C", source], input=archive, check=True)
    build = source / f"build-cc{version}-O{level}"
    if not (build / "build.ninja").exists():
        subprocess.run(["meson", "setup", f"-Doptimization={level}", build, source], check=True, stdout=sys.stderr,
                       env=os.environ | {"CC": shlex.join(compiler)})
    subprocess.run(["ninja", "-C", build, *programs], check=True, stdout=sys.stderr)
    return build


def version_of(build: pathlib.Path) -> str:
    return introspect(build, "intro-projectinfo")["version"]


def commit_of(build: pathlib.Path) -> str:
    """Ends with "-dirty" if the sources have uncommitted changes. A source archive has no commit."""
    source = introspect(build, "meson-info")["directories"]["source"]
    done = subprocess.run("git describe --always --dirty --exclude='*'", shell=True, cwd=source, capture_output=True,
                          text=True)
    return done.stdout.strip() or "unknown"
