# SPDX-License-Identifier: LGPL-2.1-or-later
"""One run of the benchmark: its verdict, its file, and its text for the terminal and for performance.md."""

import dataclasses
import json
import pathlib
import re

from bounds import BOUNDS
from figures import Figure, table
from parts import DEFAULT_PARTS, PARTS

PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs/development/performance.md"


@dataclasses.dataclass
class Run:
    about: str  # a sentence with the commit and the machine
    is_quick: bool
    minutes: float = 0
    figures: dict[str, list[Figure]] = dataclasses.field(default_factory=dict)  # by part
    broken: list[str] = dataclasses.field(default_factory=list)  # parts that ended with an error

    def save(self, path: pathlib.Path) -> None:
        path.write_text(json.dumps(dataclasses.asdict(self), indent=1))

    @classmethod
    def load(cls, path: pathlib.Path) -> "Run":
        run = cls(**json.loads(path.read_text()))
        run.figures = {part: [Figure(**each) for each in found] for part, found in run.figures.items()}
        return run

    def find(self, part: str, name: str) -> Figure | None:
        return next((figure for figure in self.figures.get(part, []) if figure.name == name), None)

    def bound(self, part: str, figure: Figure) -> float | None:
        """At the sizes of --quick, only the counts that must be 0 mean anything."""
        bound = BOUNDS[part].get(figure.name)
        return None if figure.judged is None or (self.is_quick and bound) else bound

    def exceeds(self, part: str, figure: Figure) -> bool:
        bound = self.bound(part, figure)
        return bound is not None and figure.judged > bound

    def failures(self) -> list[str]:
        failures = [f"`{part}` ended with an error" for part in self.broken]
        for part, found in self.figures.items():
            failures += [f"`{part}`: {figure.name}" for figure in found if self.exceeds(part, figure)]
            if part not in self.broken:
                failures += [f"`{part}` lacks {name}" for name in BOUNDS[part] if not self.find(part, name)]
        return failures

    def table(self, parts: list[str]) -> str:
        """Leaves out the counts that are 0, as they must be."""
        rows = []
        for part in parts:
            shown = [figure for figure in self.figures[part] if figure.value or BOUNDS[part].get(figure.name) != 0]
            for figure in shown:
                bound = self.bound(part, figure)
                verdict = "" if bound is None else f"{bound}{' **exceeded**' * self.exceeds(part, figure)}"
                rows.append([f"`{part}`" if figure is shown[0] else "", *figure.cells(), verdict])
        return table(["part", "figure", "this build", "other", "ratio (spread)", "bound"], rows)

    def text(self) -> str:
        verdict = f"**It failed:** {'; '.join(self.failures())}." if self.failures() else "All bounds hold."
        parts = [part for part in PARTS if part in self.figures]
        return f"{self.about}\nThis run takes {self.minutes:.0f} minutes. {verdict}\n\n{self.table(parts)}"


def needs(run: Run) -> str:
    """The five lines for a user. A part that did not reach its end has no line."""
    def value(part: str, name: str) -> str:
        return f"{float(f'{run.find(part, name).value:.2g}'):,g}"

    def share(kind: str) -> str:
        return f"{100 * run.find('probes', f'{kind} against blackbox_exporter').judged:.0f} %"

    complete = run.figures.keys() - run.broken
    lines = ["In a cluster of three nodes that probe each check once a minute, the busiest node needs:", ""]
    for part in ("rest-50", "rest-1000", "rest-10000"):
        if part in complete:
            lines.append(f"- **{PARTS[part].about.removesuffix(' at rest')}:** {value(part, 'CPU')} % of a core and "
                         f"{value(part, 'peak memory')} MiB. It writes {value(part, 'disk')} MB a day, and the nodes "
                         f"exchange {value(part, 'traffic')} GB a month.")
    if "probes" in complete:
        lines.append(f"- **Against Prometheus' blackbox_exporter,** a probe takes {share('HTTP')} of the CPU time for "
                     f"HTTP, {share('HTTPS')} for HTTPS, {share('TCP')} for TCP and {share('ICMP')} for ICMP.")
    return "\n".join(lines)


def named_parts() -> str:
    return table(["part", "measures", "bounds"],
                 [[f"`{name}`", part.about, "; ".join(f"{figure}: {most}" for figure, most in BOUNDS[name].items())]
                  for name, part in PARTS.items() if name not in DEFAULT_PARTS])


def write_page(run: Run) -> None:
    """Replaces what is between the lines <!-- NAME --> and <!-- end -->."""
    assert not run.is_quick, "the page names the full sizes"
    text = PAGE.read_text()
    for name, new in (("needs", needs(run)), ("run", run.text()), ("named parts", named_parts())):
        text, n_found = re.subn(f"(<!-- {name} -->\n).*?(<!-- end -->)", lambda found: f"{found[1]}{new}\n\n{found[2]}",
                                text, flags=re.DOTALL)
        assert n_found == 1, name
    PAGE.write_text(text)
