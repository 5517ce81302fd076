# SPDX-License-Identifier: LGPL-2.1-or-later
"""How rest.py judges the writes of three nodes, with made-up counters."""

import itertools

from bench import harness
from bounds import BOUNDS
from rest import highest_median, rates

CALM, CHECKPOINT, HOUR = 74_000, 800_000, 600_000  # bytes in a minute
BOUND = BOUNDS["rest-10000"]["disk"]


def samples(*extras):
    """Each node has a list of the bytes that it writes in each minute, beyond those of a calm one."""
    counters = [itertools.accumulate((CALM + extra for extra in node), initial=0) for node in extras]
    return [{"time": [60 * minute], "disk": list(written)} for minute, written in enumerate(zip(*counters))]


def test_checkpoints_and_the_end_of_an_hour_pass():
    found = samples([CHECKPOINT, HOUR, 0, 0, 0], [0, HOUR, CHECKPOINT, 0, 0], [0, HOUR, 0, CHECKPOINT, 0])
    assert [round(rate) for rate in rates(found, "disk")] == [491, 971, 491, 491, 107]
    assert round(highest_median(found, "disk")) == 107 < BOUND


def test_one_node_that_writes_every_other_minute_fails():
    found = samples([0] * 5, [40_000, 0, 40_000, 0, 40_000], [0] * 5)
    assert round(highest_median(found, "disk")) == 164 > BOUND


if __name__ == "__main__":
    harness.main(globals())
