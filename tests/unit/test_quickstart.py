# SPDX-License-Identifier: LGPL-2.1-or-later
"""What tools/quickstart makes of the mails that came. tests/integration/test_tour.py runs the whole demo."""

import pathlib
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tools" / "lib"), str(ROOT / "tests" / "integration")]
import harness  # noqa: E402
import quickstart  # noqa: E402


def mails(*words):
    return [{"subject": f"{verb} homepage", "text": "", "id": f"<{number}@example>"} for number, verb in words]


def refused(*words):
    try:
        quickstart.judge_mails("homepage", mails(*words))
    except harness.Failure:
        return True
    return False


def test_a_repeated_message_id_counts_once():
    down, up = (1, "DOWN"), (2, "RECOVERED")
    assert "twice" not in quickstart.judge_mails("homepage", mails((0, "UP"), down, up))
    for repeated in ((down, up, up), (down, down, up), (down, up, down)):
        assert "came twice, with the same Message-ID" in quickstart.judge_mails("homepage", mails(*repeated))
    assert refused(down, up, (3, "RECOVERED")) and refused(down, (3, "DOWN"), up) and refused(down) and refused()
    assert "down 2 times" in quickstart.judge_mails("homepage", mails(down, up, (3, "DOWN"), (4, "RECOVERED")))


if __name__ == "__main__":
    harness.main(globals())
