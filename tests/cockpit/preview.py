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
NOTICE = "Our support is closed on 1 January. <img src=x onerror=alert(1)><script>alert(2)</script>"
WRITER_RULE = """polkit.addRule(function (action, subject) {
    if (subject.user == "writer1" && action.id == "org.quptime1.announce")
        return polkit.Result.YES;
});"""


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


def write_a_notice(journey):
    """With the form's defaults, while the only service works."""
    page, node, visitor = journey.page, journey.world.node, journey.world.hosts.nodes[1]
    page.sees("Online shop is operational", ".page-headline")
    page.sees("This host serves the pages at http://", "main")
    journey.use("Write a note")
    page.until("return scope.open")
    journey.enter(text=NOTICE, all=True)
    assert page.value("impact") == "none"
    journey.enter(impact="major: disrupted")
    page.sees("will read: Service disruption", ".headlines")
    journey.enter(impact="none: only a notice")
    preview = previewed(page, "Online shop is operational", NOTICE)
    assert page.run(f"return {FRAME}.defaultView.getComputedStyle({FRAME}.querySelector('.hero')).display") == "flex"
    check_that_no_markup_runs(page)
    assert page.call("ListNotes") == [[]] and "Preview" not in node.log(50, "-u", "quptime")
    journey.submit("Publish")
    await_published(page, visitor, journey.page_url, preview)

    journey.use("Withdraw")
    page.until(f"return {FRAME}.querySelector('.hero') && !{FRAME}.querySelector('.open')")
    journey.submit("Withdraw")


def check_that_no_markup_runs(page):
    """The renderer escapes it. If it ever failed to, the frame would still run no script."""
    assert not page.run(f"return !!{FRAME}.querySelector('main img, main script')")
    assert page.run("return [...scope.querySelector('iframe').sandbox]") == ["allow-same-origin"]


def check_rights(node):
    """A user who may only write notes sees their effect, and no other preview. The node has the page "status"."""
    def call(user, *words):
        done = node.run("runuser", "-u", user, "--", "busctl", "--allow-interactive-authorization=no", "call",
                        "org.quptime1", "/org/quptime1", "org.quptime1.Manager", *words, check=False)
        return done.stdout + done.stderr

    of_note = ("PreviewNote", "sa{sv}", "", 2, "text", "s", "Unsaved", "all", "b", "true")
    of_page = ("PreviewPage", "sa{sv}", "status", 1, "title", "s", "<script>Unsaved")
    before = node.quctl("config", "show").stdout
    node.sh("useradd writer1 && cat >/etc/polkit-1/rules.d/50-writer.rules", input=WRITER_RULE)
    wait_for("the writer's preview", lambda: "Unsaved" in call("writer1", *of_note))
    for user, words in ("writer1", of_page), ("reader1", of_page), ("reader1", of_note):
        assert re.search("Call failed.*(denied|authoriz|authentic)", call(user, *words), re.I), (user, words)
    of_change = ("PreviewChange", "sa{sv}", "DisableCheck", 1, "targets", "as", 1, "shop")
    for user in "writer1", "reader1":
        assert re.search("Call failed.*(denied|authoriz|authentic)", call(user, *of_change), re.I), user
    assert call("ann", *of_change).startswith("aa{sv}")
    html = call("ann", *of_page)
    assert "<bdi>&lt;script&gt;Unsaved</bdi>" in html, html
    assert node.quctl("config", "show").stdout == before and "Unsaved" not in node.quctl("note", "list").stdout
