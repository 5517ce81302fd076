#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Joins the pages of docs/ into one HTML file, which Cockpit serves beside our page.

    html_manual.py OUTPUT [DEPFILE]

It is one file, so that the browser's search covers the whole manual. The page jobs.md is at "#jobs", and its section
"Encryption" at "#jobs/encryption". It reads the same Markdown as page.py. The pictures are embedded.
"""

import base64
import html
import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path

from page import BLOCK, ITEM

DOCS = Path(__file__).resolve().parents[1] / "docs"
FIRST_PAGES = ["overview", "containers", "web-interface"]  # the others follow by their titles
HEADING = re.compile(r"(#+) (.+)")
SPAN = re.compile(r"`(?P<code>[^`]+)`|\*\*(?P<bold>.+?)\*\*|\[(?P<text>[^]]+)\]\((?P<target>[^)\s]+)\)"
                  r"|<(?P<address>https?://[^>\s]+)>")
PICTURE = re.compile(r"!\[(?P<description>[^]]+)\]\((?P<file>[\w-]+\.png)\)")
CELL_BORDER = re.compile(r"(?<!\\)\|")
DOCUMENT = """<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>quptime manual</title>
<link rel="stylesheet" href="manual.css">
</head>
<body>
<header><a href="#contents">Contents</a></header>
<nav id="contents"><h1>quptime manual</h1><ul>{contents}</ul></nav>
<main>
{pages}
</main>
</body>
</html>
"""


def link(page: Path, text: str, target: str) -> str:
    if target.startswith("https:"):
        return f'<a href="{html.escape(target)}" rel="noreferrer">{text}</a>'
    name, _, anchor = target.partition("#")
    path = Path(os.path.normpath(DOCS / (name or page.name)))
    if path.parent != DOCS or path.suffix != ".md":
        return f"{text} (<code>{html.escape(os.path.relpath(path, DOCS.parent))}</code> in the source)"
    place = f"{path.stem}/{anchor}" if anchor else path.stem
    return f'<a href="#{html.escape(place)}">{text}</a>'


def span(page: Path, found: re.Match[str]) -> str:
    if found["bold"]:
        return f"<b>{inline(page, found['bold'])}</b>"
    if found["text"]:
        return link(page, inline(page, found["text"]), found["target"])
    return f"<code>{html.escape(found['code'] or found['address'])}</code>"


def inline(page: Path, text: str) -> str:
    text = " ".join(text.split())
    parts, end = [], 0
    for found in SPAN.finditer(text):
        parts += [html.escape(text[end:found.start()]), span(page, found)]
        end = found.end()
    return "".join(parts) + html.escape(text[end:])


def table_row(page: Path, tag: str, line: str) -> str:
    cells = [cell.replace(r"\|", "|") for cell in CELL_BORDER.split(line)[1:-1]]
    return "<tr>" + "".join(f"<{tag}>{inline(page, cell)}</{tag}>" for cell in cells) + "</tr>"


def block(page: Path, text: str) -> str:
    if heading := HEADING.match(text):
        level = len(heading[1]) + 1
        anchor = re.sub(r"[^\w -]", "", heading[2].lower()).replace(" ", "-")
        return f'<h{level} id="{page.stem}/{anchor}">{inline(page, heading[2])}</h{level}>'
    if picture := PICTURE.match(text):
        data = base64.b64encode((DOCS / picture["file"]).read_bytes()).decode()
        return f'<img alt="{html.escape(picture["description"])}" src="data:image/png;base64,{data}">'
    if text.startswith("|"):
        head, _, *lines = text.splitlines()
        rows = table_row(page, "th", head) + "".join(table_row(page, "td", line) for line in lines)
        return f'<div class="table"><table>{rows}</table></div>'
    if ITEM.match(text):
        _, first_mark, *parts = ITEM.split(text)
        items = "".join(f"<li>{inline(page, item)}</li>" for item in parts[::2])
        return f"<ul>{items}</ul>" if first_mark == "-" else f'<ol start="{first_mark.rstrip(".")}">{items}</ol>'
    return f"<p>{inline(page, text)}</p>"


def blocks(page: Path) -> Iterator[str]:
    yield f'<section id="{page.stem}">'
    for found in BLOCK.finditer(page.read_text(encoding="utf-8")):
        if found["code"]:
            yield f"<pre>{html.escape(found['code'])}</pre>"
        elif found["text"]:
            yield block(page, found["text"])
    yield "</section>"


def title_of(page: Path) -> str:
    return inline(page, re.findall(r"(?m)^# (.+)", page.read_text(encoding="utf-8"))[0])


def main(output: str, depfile: str = "") -> None:
    first = [DOCS / f"{name}.md" for name in FIRST_PAGES]
    pages = first + sorted(set(DOCS.glob("*.md")) - set(first), key=title_of)
    contents = "".join(f'<li><a href="#{page.stem}">{title_of(page)}</a></li>' for page in pages)
    text = "\n".join(part for page in pages for part in blocks(page))
    Path(output).write_text(DOCUMENT.format(contents=contents, pages=text), encoding="utf-8")
    if depfile:
        sources = " ".join(str(path).replace(" ", r"\ ") for path in [DOCS, *pages, *DOCS.glob("*.png")])
        Path(depfile).write_text(f"{output}: {sources}\n", encoding="utf-8")


if __name__ == "__main__":
    main(*sys.argv[1:])
