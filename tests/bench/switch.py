# SPDX-License-Identifier: LGPL-2.1-or-later
"""How long a user waits for enabling and disabling many checks, against the wait for adding them.

Each round has a new cluster of three nodes, and uses a follower. "quctl config apply" adds the checks as an import
does: disabled, with a tag, and with UUIDs. The page's buttons and quctl then enable and disable them. A time on the
page lasts from the click until the page confirms the change.
"""

import argparse
import sys
import time
import uuid
from collections.abc import Callable

import bench
import builds
import figures
from bench import harness
from fleet import Fleet, apply_checks

# In front, because this folder has a page.py too.
sys.path[:0] = [str(builds.ROOT / "tests" / name) for name in ("cockpit", "pages")]

from service import Service, ServicePage  # noqa: E402

# The browser takes the time itself, so that no polling competes with the page.
CLICK = """
    const target = [...document.querySelectorAll(`${place} button`)].find(button => button.innerText == label);
    const messages = document.querySelector("#messages");
    const confirmed = new Promise(resolve => new MutationObserver(() => {
        if (messages.textContent.includes(`${label}d `))
            resolve(performance.now());
    }).observe(messages, { childList: true, subtree: true }));
    messages.replaceChildren();
    const start = performance.now();
    target.click();
    window.waited = confirmed.then(end => end - start);"""


def milliseconds(act: Callable[[], object]) -> float:
    start = time.monotonic()
    act()
    return 1000 * (time.monotonic() - start)


def click(page: ServicePage, place: str, label: str) -> float:
    page.sees(label, place)
    page.run(CLICK, place=place, label=label)
    return page.until("return window.waited")


def entries(fleet: Fleet, count: int) -> list[str]:
    return [f"  - {{id: {uuid.uuid4()}, name: site-{i}, type: tcp, target: '{fleet.target('tcp', i)}', interval: 24h,\n"
            "     disabled: true, tags: [site, 'import:1']}\n" for i in range(count)]


def settle(cluster: harness.Cluster, n_disabled: int) -> None:
    """Each step begins when all nodes have written the previous one to cluster.yaml."""
    def has_written(node: harness.Node) -> bool:
        return (node.dir / "cluster.yaml").read_text().count("disabled: true") == n_disabled

    harness.wait_for("the files", lambda: all(map(has_written, cluster.nodes)), 120, every=0.5)


def use_the_page(cluster: harness.Cluster, node: harness.Node, count: int) -> dict[str, float]:
    with Service(node) as service, ServicePage(service.url, service.password) as page:
        page.log_in()
        page.sees("Imported, but not monitored")
        enabling = click(page, "main .item", "Enable")
        settle(cluster, n_disabled=0)
        assert "import:1" not in (node.dir / "cluster.yaml").read_text()

        page.go("checks?tag=site")
        page.until("""document.querySelector('[aria-label="Select all"]').click(); return true""")
        page.sees(f"{count} selected")
        disabling = click(page, ".selection", "Disable")
        settle(cluster, n_disabled=count)
    return {"enable on the page": enabling, "disable on the page": disabling}


def play_round(fleet: Fleet, count: int) -> tuple[dict[str, float], int]:
    """Returns the waits, and the number of new terms."""
    with fleet.cluster(3, timing="election=3s") as cluster:
        node = cluster.up().nodes[-1]
        term = bench.term_of(cluster)
        added = entries(fleet, count)
        waits = {"add": milliseconds(lambda: apply_checks(node, added))}
        settle(cluster, n_disabled=count)
        waits |= use_the_page(cluster, node, count)
        for verb, n_disabled in ("enable", 0), ("disable", count):
            waits[f"`{verb} --tags`"] = milliseconds(lambda: node.quctl("check", verb, "--tags=site"))
            settle(cluster, n_disabled)
        names = [f"site-{i}" for i in range(count)]
        waits["`enable` with names"] = milliseconds(lambda: node.quctl("check", "enable", *names))
        settle(cluster, n_disabled=0)
        return waits, bench.term_of(cluster) - term


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--checks", type=int, default=5000)
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()

    with Fleet(["tcp"]) as fleet:
        rounds = [play_round(fleet, options.checks) for _ in range(options.rounds)]
    adding = [waits.pop("add") for waits, _ in rounds]
    for name in rounds[0][0]:
        figures.ratio(f"{name} against adding", "ms", [waits[name] for waits, _ in rounds], adding)
    figures.amount("new terms", sum(n_terms for _, n_terms in rounds))


if __name__ == "__main__":
    main()
