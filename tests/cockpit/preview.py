# SPDX-License-Identifier: LGPL-2.1-or-later
"""The previews in the forms for notes and pages. test_page.py runs this."""

import re

from harness import Failure, wait_for

# Its elements with their classes and texts. The figures and the bars follow the clock.
OUTLINE = """
    const outline = page => [...page.querySelectorAll("body *:not(svg *, .bars *, .more *, .fig *, .cov *)")]
        .filter(element => !element.matches(".fig, .cov, script"))
        .map(element => [element.localName, ...element.classList].join(".") + " " +
            [...element.childNodes].filter(node => node.nodeType == Node.TEXT_NODE).map(node => node.data).join(""));
"""
FRAME = "scope.querySelector('.preview iframe:not(.vacant)').contentDocument"
CLOCK = re.compile(r"(\d+ \w+\.?( \d{4})?,? )?\d\d:\d\d")


def without_times(outline):
    return [CLOCK.sub("TIME", line) for line in outline]


def previewed(page, *texts):
    """The outline of the open form's preview, once it has these texts in this order."""
    return without_times(page.until(f"""{OUTLINE}
        const text = {FRAME}.body.textContent;
        let position = 0;
        return texts.every(each => (position = text.indexOf(each, position)) >= 0) && outline({FRAME});
        """, texts=texts))


def await_published(page, visitor, url, preview):
    """Until the node `visitor` gets a page from the URL that is the same as the result of previewed()."""
    def is_same():
        html = visitor.run("curl", "-fsS", f"{url}still.html").stdout
        published = without_times(page.run(
            OUTLINE + "return outline(new DOMParser().parseFromString(html, 'text/html'))", html=html))
        if published != preview:
            raise Failure(next((pair for pair in zip(preview, published) if pair[0] != pair[1]), "another length"))
        return True
    wait_for("the page of the preview", is_same, 60, every=1)
