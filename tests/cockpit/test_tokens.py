#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The tokens of the HTTP API on the tab Settings, with a plain daemon."""

import contextlib
import json
import re
import subprocess
import urllib.error
import urllib.request
from collections.abc import Iterator

from service import Service, ServicePage

import harness
from harness import Cluster, Node, wait_for
from test_http import HTTP, get

CARD = "[data-key='API tokens']"


@contextlib.contextmanager
def api_of(node: Node) -> Iterator[str]:
    address = f"127.0.0.1:{harness.free_port()}"
    with subprocess.Popen([HTTP, "--api", address], env=node.env(), preexec_fn=harness.die_with_parent) as server:
        try:
            wait_for("the API", lambda: get(f"http://{address}/api/v1/openapi.json")[0] == 200)
            yield f"http://{address}/api/v1"
        finally:
            server.terminate()


def put_check(api: str, secret: str) -> int:
    request = urllib.request.Request(f"{api}/checks/job", b'{"type": "beat", "every": "1h", "tags": ["preview"]}',
                                     {"Authorization": f"Bearer {secret}"}, method="PUT")
    try:
        return urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request).status
    except urllib.error.HTTPError as error:
        return error.code


def test_a_token_is_added_listed_and_removed() -> None:
    with Cluster(1) as cluster, Service(node := cluster.up().nodes[0]) as service, api_of(node) as api, \
            ServicePage(service.url, service.password) as page:
        page.log_in()
        page.go("settings")
        page.click("Add a token")
        page.fill(name="ci", tags="preview", test=True, configure=True, duration="90d")
        page.fill(targets="*.preview.example.com")
        page.click("Add")
        page.sees("alert", "#field-default_alerts-problem")
        assert "--" not in page.text("dialog"), "the error names no option of quctl"
        page.fill(default_alerts="off")
        page.click("Add")

        page.sees("Its checks notify no alert.", "dialog")
        secret = re.search(r"quptime_api_\w+", page.text("dialog"))[0]
        saved = page.download(lambda: page.click("Download the certificates"))
        assert saved == node.quctl("token", "certificates").stdout
        page.click("Done")
        token, = json.loads(node.quctl("--json=short", "token", "list").stdout)
        assert (sorted(token["allow"]), token["targets"]) == (["configure", "test"], ["*.preview.example.com"]), token
        assert token["expires"] and put_check(api, secret) == 201

        page.sees("Has 1 check.", CARD)
        page.sees("Sees checks with the tag preview.", CARD)
        node.quctl("check", "add", "beat", "of-people", "--every=1d")
        page.click("1 check")
        page.sees("owner: ci", ".checks")
        assert "of-people" not in page.text(".checks")
        page.go("settings")
        assert secret not in page.text()
        page.click("Remove", row="ci")
        page.sees("This does not remove the 1 check of the owner ci.", "dialog")
        page.submit("Remove")
        page.sees("With a token, a pipeline can", CARD)
        assert put_check(api, secret) == 401 and node.check_state("job") and not page.exceptions


if __name__ == "__main__":
    harness.main(globals())
