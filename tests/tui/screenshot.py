#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Makes the picture of the README: the screen of `quctl tui` on a real cluster of three, as SVG.
The cluster imports a made-up day as its history.

    tests/tui/screenshot.py >docs/dashboard.svg
"""

import html
import json
import re
import time

from tmux import Terminal
import harness  # tmux.py has added its folder to the path

COLUMNS, LINES = 100, 12
WIDTH, HEIGHT, MARGIN = 9, 20, 12  # of a cell and around the screen, in pixels
BACKGROUND, FOREGROUND = "#1c1f26", "#d8dee9"
COLOURS = [BACKGROUND, "#f2777a", "#8fd18a", "#f0c674", "#81a2be", "#c397d8", "#70c0c8", FOREGROUND]
# Frames are drawn as lines from the middle of the cell, because fonts leave gaps between these characters.
FRAMES = {"─": "lr", "│": "ud", "┌": "rd", "┐": "ld", "└": "ru", "┘": "lu", "├": "udr", "┤": "udl"}
STROKES = {"l": f"h-{WIDTH / 2}", "r": f"h{WIDTH / 2}", "u": f"v-{HEIGHT / 2}", "d": f"v{HEIGHT / 2}"}
# Blocks are drawn as rectangles for the same reason: (width, height) as parts of a cell.
BLOCKS = {"▄": (1, .45), "█": (1, .9), "▖": (.5, .45)}
BOLD, DIM, REVERSE = 1, 2, 7


def import_history(node, outages, days=1):
    """outages: (check, hours ago, minutes, cause)"""
    now = int(time.time())
    ids = {check["name"]: check["id"] for check in node.status()["checks"]}
    events = {now - days * 86400: [
        {"kind": "snapshot", "entries": 1, "monthly": True},
        *({"kind": "check", "check": check, "name": name} for name, check in ids.items()),
        *({"kind": "state", "check": check, "state": "up"} for check in ids.values())]}
    for name, hours, minutes, cause in outages:
        at, state = now - hours * 3600, {"kind": "state", "check": ids[name]}
        events.setdefault(at, []).append({**state, "state": "down", "detail": cause, "incident": {"id": name, "since": at}})
        events.setdefault(at + minutes * 60, []).append({**state, "state": "up"})
    entries = [{"id": str(number), "number": number, "at": at, "events": events[at]}
               for number, at in enumerate(sorted(events), 1)]
    lines = [{"quptime_history": 1, "next": len(entries) + 1, "until": now}, *reversed(entries), {"end": True}]
    node.quctl("history", "import", "-", input="".join(json.dumps(line, separators=",:") + "\n" for line in lines))


def capture():
    web, db = harness.HttpTarget().start(), harness.TcpTarget().start()
    shop, smtp, webhook = harness.HttpTarget().start(), harness.SmtpReceiver().start(), harness.Webhook().start()
    checks = [("http", "homepage", web.url), ("http", "shop", shop.url, "--alerts", "oncall"),
              ("http", "api", web.url, "--alerts", "oncall"), ("tcp", "database", f"127.0.0.1:{db.port}"),
              ("icmp", "gateway", "127.0.0.1"), ("http", "staging", web.url)]
    with harness.Cluster(3) as cluster:
        node = cluster.up().nodes[0]
        node.quctl("alert", "add", "smtp", "ops", "--default", "--smtp-host", "127.0.0.1", "--smtp-port", smtp.port,
                   "--smtp-starttls=false", "--smtp-from", "monitor@example.com", "--smtp-to", "ops@example.com")
        node.quctl("alert", "add", "discord", "oncall", "--webhook", webhook.url)
        for check in checks:
            node.quctl("check", "add", *check, "--interval", "2s")
        for check in checks:
            cluster.all_see(check[1], "up")
        import_history(node, [("shop", 9, 12, "status 503"), ("database", 17, 70, "connection refused")])
        node.quctl("check", "disable", "staging")
        with Terminal(node, COLUMNS, LINES) as terminal:
            terminal.wait("Checks")
            terminal.keys("2").wait("homepage")
            shop.status = 503
            terminal.wait("1 down", "503", "delivered")
            terminal.gone("pending")
            terminal.wait("▄█")
            return terminal.screen("-e", "-N")


def runs(screen):
    """Yields (column, line, text, colour, attributes) for each piece of text that has one style."""
    colour, attributes = FOREGROUND, set()
    for line, content in enumerate(screen.splitlines()):
        column = 0
        for codes, text in re.findall(r"\x1b\[([\d;]+)m|([^\x1b]+)", content):
            for code in map(int, re.findall(r"\d+", codes)):
                colour = COLOURS[code - 30] if 30 <= code <= 37 else FOREGROUND if code in (0, 39) else colour
                attributes = attributes | {code} if code else set()
            if text:
                yield column, line, text, colour, attributes
                column += len(text)


def shapes(column, line, text, colour, attributes):
    x, y = MARGIN + column * WIDTH, MARGIN + line * HEIGHT
    if REVERSE in attributes:
        yield f'<rect x="{x}" y="{y}" width="{len(text) * WIDTH}" height="{HEIGHT}" fill="{colour}"/>'
        colour = BACKGROUND
    style = ' font-weight="bold"' * (BOLD in attributes) + ' opacity=".6"' * (DIM in attributes)
    if path := "".join(f"M{x + (i + .5) * WIDTH} {y + HEIGHT // 2}{STROKES[stroke]}"
                       for i, character in enumerate(text) for stroke in FRAMES.get(character, "")):
        yield f'<path d="{path}" stroke="{colour}"{style}/>'
    for i, character in enumerate(text):
        if character in BLOCKS:
            wide, high = BLOCKS[character]
            yield (f'<rect x="{x + i * WIDTH}" y="{y + HEIGHT * (.95 - high):g}" width="{(WIDTH - 1) * wide:g}" '
                   f'height="{HEIGHT * high:g}" fill="{colour}"/>')
    for word in re.finditer(f"[^ {''.join([*FRAMES, *BLOCKS])}]+", text):
        yield f'<text x="{x + word.start() * WIDTH}" y="{y + 15}" fill="{colour}"{style}>{html.escape(word[0])}</text>'


def main():
    screen = capture()
    width, height = COLUMNS * WIDTH + 2 * MARGIN, LINES * HEIGHT + 2 * MARGIN
    print(f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}" '
          'font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="15">')
    print(f'<rect width="{width}" height="{height}" rx="6" fill="{BACKGROUND}"/>')
    print("".join(shape for run in runs(screen) for shape in shapes(*run)))
    print("</svg>")


if __name__ == "__main__":
    main()
