# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads the commands of a page for users.

Commands are in blocks of the language "sh". A comment such as "# on alpha and bravo" names the hosts for the lines
below it. The line before a block may be "<!-- not run: REASON -->", "<!-- long test: REASON -->" or
"<!-- package test: REASON -->". A block after "<!-- prints -->" has lines that the previous commands print.
"""

import dataclasses
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGES = ["README.md", *sorted(f"docs/{path.name}" for path in (ROOT / "docs").glob("*.md"))]
PART = re.compile(r"^#+ (?P<heading>[^\n]+)"
                  r"|^(<!-- (?P<mark>not run|long test|package test|prints)(: [^\n]+)? -->\n)?"
                  r"```(?P<language>\w*)\n(?P<text>.*?)^```$",
                  re.M | re.S)
# What differs from run to run in the output of a command, and its placeholder. The order matters.
VARYING = [
    (r"sha256//\S+", "PIN"),
    (r"\b[0-9a-f]{8}[0-9a-f-]{24,28}\b", "ID"),
    (r"\b(\w+\.example\.com|192\.0\.2\.\d+)(?=:990\d)", "ADDRESS"),
    (r" \((master|this one|master, this one|this one, master)\)", ""),
    (r"\b(alpha|bravo|charlie)\b(?!-)", "NODE"),
    (r"(?<= )[.x]{3,}$", "PROBES"),
    (r"\d+(\.\d+)?(µs|ms|s|m)\b( \d+s\b)?", "DURATION"),
    (r"\d+", "N"),
]
HOSTS = {"every node": ["alpha", "bravo", "charlie"], "any node": ["bravo"]}


def in_general(line):
    line = " ".join(line.split())
    for pattern, placeholder in VARYING:
        line = re.sub(pattern, placeholder, line)
    return line


@dataclasses.dataclass
class Block:
    section: str
    mark: str | None
    text: str
    prints: str = ""

    def assert_prints(self, output):
        """The shown lines occur in their order. "…" is any text, and spacing and all of VARYING may differ."""
        lines = map(in_general, output.splitlines())
        for shown in self.prints.splitlines():
            pattern = re.escape(in_general(shown)).replace("…", ".*")
            if shown.strip("… "):
                assert any(re.fullmatch(pattern, line) for line in lines), f'"{shown}" is not in:\n{output}'

    def scripts(self):
        """Yields (host, script), in the order in which a user runs them."""
        before, *parts = re.split(r"(?m)^# [oi]n (.+)\n", self.text)
        for hosts, script in [("any node", before), *zip(parts[::2], parts[1::2])]:
            if script:
                yield from ((host, script) for host in HOSTS.get(hosts, hosts.split(" and ")))


def blocks_of(path):
    section, blocks = None, []
    for part in PART.finditer((ROOT / path).read_text()):
        section = part["heading"] or section
        if part["language"] == "sh":
            blocks.append(Block(section, part["mark"], part["text"]))
        elif part["mark"] == "prints":
            blocks[-1].prints = part["text"]
    return blocks


def files_of(path, section):
    """The blocks of a section that are no commands: what the user writes into files."""
    heading, files = None, []
    for part in PART.finditer((ROOT / path).read_text()):
        heading = part["heading"] or heading
        if heading == section and part["text"] and part["language"] != "sh":
            files.append(part["text"])
    return files


class Page:
    """Hands out each block with this mark once. As a context manager, it fails if a block was left out."""

    def __init__(self, path, mark=None):
        self.path = path
        self.left = [block for block in blocks_of(path) if block.mark == mark]

    def take(self, section, count=None):
        """The next blocks of a section, by default all."""
        blocks = [block for block in self.left if block.section == section][:count]
        assert blocks, f'{self.path} has no more commands in "{section}"'
        for block in blocks:
            self.left.remove(block)
        return blocks

    def __enter__(self):
        return self

    def __exit__(self, kind, value, traceback):
        assert kind or not self.left, f"{self.path}: no test runs {self.left}"
