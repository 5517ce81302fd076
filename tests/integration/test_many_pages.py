# SPDX-License-Identifier: LGPL-2.1-or-later
"""A cluster with a status page for each of 256 customers."""

import concurrent.futures
import json

import harness
from harness import Cluster, wait_for
from test_http import HTTP, get, served

PAGES = 256
VISITORS = 100  # more than the calls that the daemon takes from one client, and than its queue for pages


def test_each_of_256_customers_gets_a_page() -> None:
    with Cluster(2) as cluster:
        first, second = cluster.up().nodes
        token = first.quctl("--quiet", "check", "add", "beat", "job", "--every", "1d", "--new-token").stdout.strip()
        draft = cluster.base / "pages.yaml"
        draft.write_text(json.dumps({"pages": [
            {"name": f"p{n}", "title": f"Customer {n}.", "checks": ["job"], "url": f"https://c{n}.example.org/"}
            for n in range(PAGES)]}))
        first.quctl("config", "apply", "--add", "--yes", draft)
        assert "maximum of 256 pages" in first.quctl("page", "add", "more", check=False).stderr
        second.stop()
        second.start()
        cluster.settled()

        with served(second, public=True) as root, concurrent.futures.ThreadPoolExecutor(VISITORS) as pool:
            def visit(n: int) -> str:
                status, text = get(f"{root}/p{n}/") if n % 2 else get(root, headers={"Host": f"c{n}.example.org"})
                assert status == 200 and f"Customer {n}." in text, (n, status, text[:200])
                return text

            wait_for("the first page", lambda: get(f"{root}/p0/")[0] == 200)
            assert not any("Nightly" in text for text in pool.map(visit, range(PAGES)))

            # A change discards all copies. They are read again, and meanwhile a beat must get through.
            second.quctl("check", "edit", "job", "--name", "Nightly")
            assert get(f"{root}/beat/Nightly/{token}")[0] == 200
            wait_for("the new name", lambda: "Nightly" in visit(0))
            assert all("Nightly" in text for text in pool.map(visit, reversed(range(PAGES))))


if __name__ == "__main__":
    harness.main(globals(), skip=None if HTTP.exists() else "needs the package libsoup-3.0-dev")
