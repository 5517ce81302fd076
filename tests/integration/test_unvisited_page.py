# SPDX-License-Identifier: LGPL-2.1-or-later
"""What quptime-http serves without a daemon, if the last visit is long ago."""

import datetime
import json
import os
import time

import harness
from harness import Cluster, wait_for
from test_http import HTTP, get, served

UNVISITED_SECONDS = 60


def test_a_stopped_daemon_revives_no_old_outage():
    if not os.path.exists(HTTP):
        return "needs the package libsoup-3.0-dev"
    with Cluster(1) as cluster, served(cluster.up().nodes[0], public=True) as root:
        node, = cluster.nodes
        target = harness.TcpTarget(port=harness.free_port())
        node.quctl("check", "add", "tcp", "cart", f"127.0.0.1:{target.port}", "--interval=1s")
        node.quctl("page", "add", "public", "--checks=cart")
        wait_for("the outage", lambda: "Open incident" in get(root + "/public/")[1], 60)
        target.start()
        cluster.all_see("cart", "up")
        recovered = time.time()
        time.sleep(UNVISITED_SECONDS + 15 * harness.PATIENCE)  # a look at the page would be a visit
        node.stop()
        html = get(root + "/public/")[1]
        assert "Status unknown since" in html and "Open incident" not in html, html
        updated = json.loads(get(root + "/public/api/v2/summary.json")[1])["page"]["updated_at"]
        assert datetime.datetime.fromisoformat(updated).timestamp() >= int(recovered), updated
    return None


if __name__ == "__main__":
    harness.main(globals())
