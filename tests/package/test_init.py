# SPDX-License-Identifier: LGPL-2.1-or-later
"""A job is the command of a container, and ends while its node is away. The engine is that of engines.py."""

import concurrent.futures
import os
import subprocess
import sys
import time

import engines
from engines import ENGINE
from packages import ROOT, WORK, harness, run

sys.path.insert(1, str(ROOT / "tests" / "unit" / "beat"))
from test_script import SCRIPT, Node  # noqa: E402

IMAGE = "localhost/job"
JOB = "quptime-beat run --url-file /urls -- false"


def make_image():
    """It has this host's BusyBox and curl."""
    run("sh", "-ec", f"""rm -rf job; mkdir -p job/bin job/tmp
        cp -L --parents $(ldd /bin/busybox /bin/curl | grep -o '/[^ :]*' | sort -u) job
        for applet in $(busybox --list); do [ -e job/bin/$applet ] || ln -s busybox job/bin/$applet; done
        cp "$0" job/bin; tar -C job -c . | {ENGINE} import --change 'ENV PATH=/bin' - {IMAGE}""", SCRIPT)


def outlast(gap, options, line):
    with Node() as node:
        node.status = 503
        with subprocess.Popen([ENGINE, "run", "--rm", "--network=host", *options, IMAGE, "sh", "-c",
                               f"echo {node.url} >/urls; {line}"], stderr=subprocess.PIPE, text=True) as container:
            assert any("Waiting" in said for said in container.stderr), (options, line)
            time.sleep(gap)
            node.beats.clear()
            node.status = 200
            rest = container.stderr.read()
        node.shutdown()
    assert (container.returncode, rest, node.suffixes()[-1:]) == (1, "", ["1"]), (options, line, rest, node.beats)


def test_the_result_outlasts_a_gap():
    make_image()
    short = 20 / harness.PATIENCE
    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        played = [pool.submit(outlast, gap, options, line) for options in ([], ["--init"])
                  for gap, line in ((100, f"exec {JOB}"), (short, f"{JOB}; exit"))]
    for one in played:
        one.result()


if __name__ == "__main__":
    os.chdir(WORK)
    with getattr(engines, ENGINE)():
        harness.main(globals())
