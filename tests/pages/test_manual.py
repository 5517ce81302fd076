# SPDX-License-Identifier: LGPL-2.1-or-later
"""What the converters of man/ make of the pages: the browser's manual, those for man(1), and the installed docs."""

import collections
import html
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from hosts import harness
from page import ROOT

BUILT = Path(harness.BUILD, "man")
GUIDES = sorted(path for path in (ROOT / "docs").glob("*.md") if path.name != "README.md")
REFERENCE = sorted([path.name.removesuffix(".in") for path in (ROOT / "man").glob("*.[0-9]*")] + ["org.quptime1.5"])
OUR_CITATION = re.compile(r"(?:org\.)?qu(?:ctl|ptime)[\w.-]*\(\d\)")
MARKDOWN = re.compile(
    r"`|<!--|-->|<https?:|^#+ "
    r"|(?<!\*)\*\*(?!\*)|(?<![\w*])\*\w[^*\n]*\*(?!\w)"  # emphasis; three asterisks are a hidden password
    r"|\]\(|\[[a-z][^]\n]*\]\[|!\["
    r"|\\\||\| ?:?---|^\| | \|$", re.M)
# The reference has these on purpose: a pattern of quptime-import(1), and a string of quptime-templates(7).
NO_MARKDOWN = re.compile(r"--answer '\*TEXT\*'|(?<=string without escapes)\s+`text`")
RELEASED_PLACES = [f"{line.split()[0]}/{anchor}".removesuffix("/")
                   for line in (ROOT / "man/released-places.txt").read_text().splitlines() if not line.startswith("#")
                   for anchor in ["", *line.split()[1:]]]
SAMPLE = r"""<!-- manual: sample - each kind of markup -->
# Sample

## The `--name` option

A *term*, **bold with `code` in it**, `*.*`, 2 * 3 * 4, and <https://example.org/>.

![A picture](cockpit.png)

- outer
  - inner

<!-- not run: a comment -->
| Command | Effect | Limit |
|---|---|---|
| `a \| b` | | *none* |
"""


def convert(script: str, *arguments: str | Path) -> str:
    return subprocess.run([sys.executable, "-B", ROOT / "man" / script, *arguments], capture_output=True, text=True,
                          check=True).stdout


def whole_manual() -> str:
    harness.need("mandoc")
    return (BUILT / "manual.html").read_text()


def manual_without_reference() -> str:
    with tempfile.NamedTemporaryFile("r") as output:
        convert("html_manual.py", output.name, "--mandoc=false")
        return output.read()


def text_of(markup: str, without: str = "pre|code") -> str:
    """One line for each paragraph, item or cell."""
    markup = " ".join(re.sub(rf"(?s)<({without})\b.*?</\1>", "…", markup).split())
    return html.unescape(re.sub(r"<[^>]*>", "", re.sub(r"</?(?:p|li|d[td]|t[dh]|h\d|br)\b[^>]*> ?", "\n", markup)))


def markdown_in(text: str) -> list[str]:
    text = NO_MARKDOWN.sub("", text)
    return [text[max(found.start() - 30, 0):found.end() + 30] for found in MARKDOWN.finditer(text)]


def articles_of(manual: str) -> dict[str, str]:
    return dict(re.findall(r'(?s)<article id="([^"]+)">(.*?)</article>', manual))


def test_the_index_lists_each_page_by_its_title() -> None:
    index = (ROOT / "docs/README.md").read_text()
    titles = {(re.findall(r"(?m)^# (.+)", path.read_text())[0], path.name) for path in GUIDES}
    assert not titles ^ (listed := set(re.findall(r"(?m)^\S+ \[(.+?)\]\((.+?)\): ", index))), titles ^ listed
    assert sorted(map(".".join, re.findall(r"\*\*, (\S+)\((\d)\): ", index))) == REFERENCE


def test_the_browser_has_each_page_in_the_groups_of_the_index() -> None:
    manual = whole_manual()
    assert sorted(articles_of(manual)) == sorted([path.stem for path in GUIDES] + REFERENCE)
    shown = text_of(manual.partition('<div class="groups">')[2].partition("</nav>")[0], without="pre")
    listed = re.sub(r"(?m)^(?:## |- |\d\. )|(?:\]\(\S+|\*\*, \S+):|[`[*]", "",
                    (ROOT / "docs/README.md").read_text().partition("\n## ")[2])
    assert shown.split() == listed.split()


def test_the_reference_loses_no_word() -> None:
    articles = articles_of(whole_manual())
    for name in REFERENCE:
        source = ROOT / "man" / name if (ROOT / "man" / name).exists() else BUILT / name
        printed = subprocess.run(["mandoc", "-Kutf-8", "-Tutf8", "-Owidth=1000", source], capture_output=True,
                                 text=True, check=True).stdout
        body = re.sub(".\b", "", printed).partition("\nNAME\n")[2].partition("\n\n")[2].rstrip().rpartition("\n")[0]
        shown = text_of(articles[name], without="header")
        lost = set(re.findall(r"\w+", OUR_CITATION.sub("", body))) - set(re.findall(r"\w+", shown))
        assert len(body) > 300 and not lost, (name, lost)


def test_an_example_of_the_reference_keeps_its_lines() -> None:
    examples = re.findall(r"(?s)<pre>(.*?)</pre>", articles_of(whole_manual())["quptime-cluster.yaml.5"])
    assert examples[0].startswith("checks:\n  - name: homepage\n    type: http\n"), examples[0]
    assert not [example for example in examples if "<br" in example]


def test_citations_are_links_that_show_the_title() -> None:
    manual = whole_manual()
    prose = text_of(re.sub(r'<p class="citation">.*?</p>', "", manual))
    assert not OUR_CITATION.findall(prose), OUR_CITATION.findall(prose)
    articles = articles_of(manual)
    assert '<a href="#quptime-templates.7">Message templates</a>' in articles["quctl.1"]
    assert '<a href="#operations">Upkeep</a>' in articles["overview"]
    assert "busctl(1)" in text_of(articles["org.quptime1.5"], without="a")
    assert '<a href="#quctl.1/secrets">SECRETS</a> in <a href="#quctl.1">quctl</a>' in manual
    assert 'ee <a href="#quctl.1/exit-status">EXIT STATUS</a>' in articles["quctl.1"]
    assert '<p class="citation">quptime-jobs(7)</p>' in articles["jobs"]


def test_each_link_has_one_target() -> None:
    from_the_interface = [place for path in (ROOT / "src/cockpit").rglob("*.js")
                          for place in re.findall(r'(?:manualLink\("[^"]+", |phoneGuide: )"([^"]+)"', path.read_text())]
    assert "growing" in from_the_interface
    for manual in manual_without_reference(), whole_manual():
        places = collections.Counter(re.findall(r'<\w+ id="([^"]+)"', manual))
        linked = re.findall(r'<a href="(?!https:)#?([^"]*)"', manual)
        wrong = {place for place in [*places, *linked, *from_the_interface, *RELEASED_PLACES] if places[place] != 1}
        assert len(linked) > 500 and not wrong, wrong


def test_a_released_place_follows_its_section() -> None:
    page = '<nav id="contents"><article id="a"><article id="b"><h3 id="b/moved"><h3 id="b/old">'
    program = "import html_places, sys; print(html_places.with_released_places(sys.argv[1], sys.argv[2:]))"
    printed = subprocess.run([sys.executable, "-B", "-c", program, page, "a", "a/moved", "a/old", "b/old", "gone"],
                             cwd=ROOT / "man", capture_output=True, text=True, check=True).stdout
    assert re.findall(r'id="(.+?)"', printed) == ["contents", "gone", "a", "a/old", "b", "b/moved", "a/moved", "b/old"]
    printed = subprocess.run([sys.executable, "-B", "-c", program, page, "merged", "merged/moved"],
                             cwd=ROOT / "man", capture_output=True, text=True, check=True).stdout
    assert re.findall(r'id="(.+?)"', printed) == ["contents", "a", "b", "b/moved", "merged/moved", "merged", "b/old"]


def test_a_manual_without_the_reference_says_so() -> None:
    manual = manual_without_reference()
    assert sorted(articles_of(manual)) == sorted(path.stem for path in GUIDES)
    assert "This copy lacks the reference" in manual and "This copy lacks the reference" not in whole_manual()
    assert "quctl(1)" in text_of(manual)


def test_the_browser_gets_only_what_the_policy_allows() -> None:
    """Cockpit's Content-Security-Policy forbids inline styles and scripts. The style sheet knows only these tags."""
    body = whole_manual().partition("<body>")[2]
    tags = set("a article b br code dd div dl dt h1 h2 h3 h4 header i img li main nav ol p pre span table td th tr "
               "ul".split())
    assert not (unknown := set(re.findall(r"<([\w!]+)", body)) - tags), unknown
    attributes = {name for tag in re.findall(r"<\w[^>]*>", body) for name in re.findall(r'([\w-]+)="[^"]*"', tag)}
    assert attributes <= {"alt", "aria-label", "class", "href", "id", "rel", "src", "start"}, attributes
    for tag in tags - {"br", "img"}:
        assert len(re.findall(rf"<{tag}\b", body)) == body.count(f"</{tag}>"), tag


def test_the_date_and_the_system_of_the_build_do_not_show() -> None:
    """With this .TH, mandoc would print today's date."""
    harness.need("mandoc")
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "quctl.1").write_text(".TH QUCTL 1 $Mdocdate$\n.SH NAME\nquctl \\- control\n.SH OPTIONS\nNone.\n")
        convert("html_manual.py", folder / "manual.html", folder / "quctl.1")
        shown = text_of(articles_of((folder / "manual.html").read_text())["quctl.1"], without="header")
    assert shown.split() == ["…", "quctl", "quctl(1)", "OPTIONS", "None."], shown


def test_the_browser_shows_no_markdown() -> None:
    assert not (found := markdown_in(text_of(whole_manual()))), "\n".join(found)


def test_man_shows_no_markdown() -> None:
    harness.need("mandoc")
    manuals = {path.name: path for folder in (BUILT, ROOT / "man") for path in folder.glob("*.[0-9]")}
    assert {"quptime.7", "quptime-jobs.7", *REFERENCE} <= manuals.keys()
    found = [f"{name}: {one}" for name, path in manuals.items() for one in markdown_in(text_of(subprocess.run(
        ["mandoc", "-Kutf-8", "-Thtml", "-Ofragment", path], capture_output=True, text=True, check=True).stdout))]
    assert not found, "\n".join(found)


def test_the_search_for_markdown_finds_each_kind() -> None:
    for text in ("a *node*", "**bold**", "`code`", "[text](page.md)", "[text][1]", "| a | b |", "|---|", r"a \| b",
                 "<!-- prints -->", "## Heading", "<https://example.org>"):
        assert markdown_in(text), text


def converted_sample(text: str) -> tuple[str, str]:
    """As roff, and as HTML."""
    with tempfile.NamedTemporaryFile("w", suffix=".md") as sample:
        print(text, file=sample, flush=True)
        program = "import html_guide, pathlib, sys; print(html_guide.read_guide(pathlib.Path(sys.argv[1])).body)"
        markup = subprocess.run([sys.executable, "-B", "-c", program, sample.name], cwd=ROOT / "man",
                                capture_output=True, text=True, check=True).stdout
        return convert("page.py", "1.0", sample.name), markup


def test_both_converters_know_the_same_markdown() -> None:
    roff, markup = converted_sample(SAMPLE)
    assert roff.splitlines()[-11:] == [
        r'.SH "THE \-\-NAME OPTION"',
        r"A \fIterm\fR, \fBbold with \fBcode\fB in it\fR, \fB*.*\fR, 2 * 3 * 4, and \fBhttps://example.org/\fR.",
        r".IP \(bu 3", "outer", ".RS", r".IP \(bu 3", "inner", ".RE",
        ".TP", r"\fBa | b\fR", r"Limit: \fInone\fR"], roff
    for part in ("The <code>--name</code> option</h3>", '<img alt="A picture"',
                 "<li>outer<ul><li>inner</li></ul></li>",
                 "A <i>term</i>, <b>bold with <code>code</code> in it</b>, <code>*.*</code>, 2 * 3 * 4, and <code>",
                 "<td><code>a | b</code></td><td></td><td><i>none</i></td>"):
        assert part in markup, part


def test_other_markdown_is_refused() -> None:
    for block in ("- a\n  - b\n    - c", "- a\n  1. b", "* a", "> a", "---", "Text:\n- a", "Text\n## Heading",
                  "## Heading\nText", "Text\n| a |", "Text\n<!-- prints -->", "Text\n```sh\na\n```"):
        try:
            converted_sample(f"{SAMPLE}\n{block}")
        except subprocess.CalledProcessError as error:
            assert "cannot show this Markdown" in error.stderr, error.stderr
        else:
            raise AssertionError(f"accepted: {block}")


def test_the_installed_docs_have_no_dead_link() -> None:
    assert (ROOT / "packaging/debian/quptime.docs").read_text().split() == ["README.md", "docs", "debian/compiler"]
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        shutil.copy(ROOT / "README.md", folder)
        shutil.copytree(ROOT / "docs", folder / "docs")
        convert("installed_docs.py", folder)
        links = [path.parent / target for path in folder.rglob("*.md")
                 for target in re.findall(r"\]\((?!https?:)([^)#]+)", path.read_text())]
        assert len(links) > 300 and not (dead := [link for link in links if not link.exists()]), dead
        assert "changelog (`packaging/debian/changelog` in the source)" in (folder / "README.md").read_text()
        assert (folder / "docs/README.md").read_text() == (ROOT / "docs/README.md").read_text()


if __name__ == "__main__":
    harness.main(globals())
