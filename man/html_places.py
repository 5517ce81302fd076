# SPDX-License-Identifier: LGPL-2.1-or-later
"""Keeps the links into the browser's manual of earlier releases working, such as bookmarks.

released-places.txt has the IDs of those releases. If a section has moved to another page under the same heading, its
old ID leads there. If the section is gone, its ID leads to the top of its page. A page that has become a section of
another one is found by its title, which is its first ID.
"""

import re
from pathlib import Path

RELEASED = Path(__file__).resolve().with_name("released-places.txt")


def released_places() -> list[str]:
    lines = [line.split() for line in RELEASED.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]
    return [place for page, *anchors in lines for place in (page, *(f"{page}/{anchor}" for anchor in anchors))]


def title_of(page: str, released: list[str]) -> str:
    """The first anchor of the page, or "" if it has none."""
    return next((place.partition("/")[2] for place in released if place.startswith(f"{page}/")), "")


def with_released_places(manual: str, released: list[str]) -> str:
    present = set(re.findall(r'<\w+ id="([^"]+)"', manual))
    new = present - set(released)
    for place in released:
        if place not in present:
            page, _, anchor = place.partition("/")
            anchor = anchor or title_of(page, released)
            moved = [one for one in new if anchor and one.endswith(f"/{anchor}") and "." not in one]  # "." is in man/
            target = moved[0] if len(moved) == 1 else page if page in present else "contents"
            manual = re.sub(rf'<\w+ id="{re.escape(target)}">', rf'\g<0><span id="{place}"></span>', manual, count=1)
    return manual
