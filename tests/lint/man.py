#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Every manual is installed, renders without a warning of groff(1) and mandoc(1), and has the sections of man(7).
Its references lead to a manual or section that exists, and each link of a page of docs/ still names its destination.

    man.py ROOT [GENERATED_PAGE…]
"""

import os
import pathlib
import re
import subprocess
import sys

from rooms import report
from words import without_roff

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "..", "integration"))
from needs import skip_program_without  # noqa: E402

MANDOC = ["mandoc", "-T", "lint", "-W", "warning"]
GROFF = ["groff", "-man", "-t", "-Tutf8", "-P-cbou", "-ww", "-rLL=78n"]  # as man(1) on 80 columns, without fonts


def mandoc_complaints_of(root, path):
    run = subprocess.run([*MANDOC, os.path.join(root, path)], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                         text=True, check=False)
    # a page has no date, so that building it twice gives the same
    return [line.replace(root.rstrip("/") + "/", "") for line in run.stdout.splitlines() if "missing date" not in line]


def complaints_of(root, path):
    with open(os.path.join(root, path), encoding="utf-8") as f:
        text = f.read()
    run = subprocess.run([*GROFF, os.path.join(root, path)], capture_output=True, encoding="utf-8", check=False)
    found = [line.replace(root.rstrip("/") + "/", "") for line in run.stderr.splitlines()]
    # A hyphenated command cannot be copied.
    found += [f'{path}: "{word}" is hyphenated; write ".nr HY 0" and ".nh" after .TH'
              for word in re.findall(r"(?m)(\S+)\u2010$", run.stdout)[:1]]
    found += [f"{path}: groff says {run.returncode}"] if run.returncode else []
    found += mandoc_complaints_of(root, path)
    sections = re.findall(r'(?m)^\.SH "?([A-Z &]+)', text)
    name, section = os.path.basename(path).rsplit(".", 1)
    if not re.search(rf'(?m)^\.TH "?{re.escape(name.upper())}"? {section}\b', text.replace("\\-", "-")):
        found.append(f"{path}: .TH is not {name.upper()} {section}")
    if sections[:1] != ["NAME"] or "SEE ALSO" not in sections:
        found.append(f"{path}: no NAME at the beginning, or no SEE ALSO")
    return found


def plain_text(path):
    """What a reader sees, without quotation marks, on one line."""
    text = re.sub(r"(?m)^(\.BR \S+) \(", r"\1(", path.read_text(encoding="utf-8"))
    return " ".join(without_roff(text.replace(r"\(aq", "'")).replace('"', "").split())


def lost_references(path, manuals):
    """manuals: the path of each manual, by a name such as "quctl(1)"."""
    text = plain_text(path)
    found = [name for name in re.findall(r"\b(?:org\.)?qu(?:ctl|ptime)[\w.-]*\(\d\)", text) if name not in manuals]
    for section, name in re.findall(r"\b[Ss]ee ([A-Z]{4,}(?: [A-Z]{2,})*)(?: in (qu\S+?\(\d\)))?", text):
        if not re.search(rf'(?m)^\.SH "?{section}"?$', manuals.get(name, path).read_text(encoding="utf-8")):
            found.append(section)
    return [f"{path.name}: refers to {what}, which does not exist" for what in sorted(set(found))]


def manual_name(page):
    head = page.suffix == ".md" and re.match(r"<!-- manual: (\S+)", page.read_text(encoding="utf-8"))
    return f"{head[1]}(7)" if head else None


def lost_links(page, manual):
    """A link to another file must name that file, or its manual, in its text or soon after it."""
    prose = re.sub(r"(?ms)^```.*?^```$", "", page.read_text(encoding="utf-8"))
    text, found = plain_text(manual), []
    for label, target in re.findall(r"\[([^][]+)\]\(([^)#]+)[^)]*\)", prose):
        label = " ".join(re.sub(r'[`"*]', "", label).split())
        place = target if target.startswith("https:") else manual_name(page.parent / target) or os.path.basename(target)
        if label != place and not re.search(rf"{re.escape(label)} [^)]{{0,100}}{re.escape(place)}", text):
            found.append(f'{manual.name}: the link "{label}" does not name {place}')
    return found


def dead_ends(root, pages):
    paths = [pathlib.Path(root, page) for page in pages]
    manuals = {f"{path.stem}({path.suffix[1:]})": path for path in paths}
    found = [one for path in paths for one in lost_references(path, manuals)]
    for page in sorted(pathlib.Path(root, "docs").glob("*.md")):
        if name := manual_name(page):
            found += lost_links(page, manuals[name]) if name in manuals else [f"docs/{page.name}: {name} is not built"]
    return found


def not_installed(root, pages):
    with open(os.path.join(root, "man", "meson.build"), encoding="utf-8") as f:
        rules = f.read()
    return [f"{page}: man/meson.build does not install it" for page in pages if f"'{os.path.basename(page)}'" not in rules]


def own_version(root, pages):
    return [f'{page}: .TH lacks "quptime @VERSION@", which the build fills in' for page in pages
            if '"quptime @VERSION@"' not in pathlib.Path(root, page).read_text(encoding="utf-8")]


def main():
    skip_program_without("mandoc", "groff")
    root = sys.argv[1]
    pages = sorted(os.path.join("man", name) for name in os.listdir(os.path.join(root, "man")) if name[-1].isdigit())
    complaints = not_installed(root, pages) + own_version(root, pages)
    pages += map(os.path.abspath, sys.argv[2:])
    complaints += [one for page in pages for one in complaints_of(root, page)]
    complaints += dead_ends(root, pages)
    return report(complaints, f"{len(pages)} manuals", len(pages))


if __name__ == "__main__":
    sys.exit(main())
