# SPDX-License-Identifier: LGPL-2.1-or-later
"""Each scene can be played by its name, whatever the fixed seeds draw."""

import pathlib
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "integration"))
from harness import BUILD, main  # noqa: E402


def simulate(*arguments):
    return subprocess.run([BUILD / "tests/sim/quptime-sim", *arguments], capture_output=True, text=True)


def play(scene):
    """The search for a seed plays it twice, and the first seed suits most scenes."""
    done = simulate("--seed", "1", "--scene", scene)
    return simulate("--scene", scene) if done.stdout.endswith("scene: none\n") else done


def test_each_scene_is_played():
    names = [line.split()[0] for line in simulate("--scenes").stdout.splitlines()]
    assert len(names) == len(set(names)) > 0
    for name in names:
        done = play(name)
        assert done.returncode == 0 and done.stdout.endswith(f"scene: {name}\n"), (name, done.stdout[-2000:])


def test_an_unknown_scene_is_an_error():
    done = simulate("--scene", "nothing")
    assert done.returncode == 2 and "--scenes" in done.stderr


def test_a_scene_leaves_the_play_before_it_alone():
    plays = [simulate("--seed", "1", "--scene", name).stdout for name in ("job", "recurring-window")]
    before = [play[:play.index("---- scene")] for play in plays]
    assert before[0] == before[1] and plays[0] != plays[1]


if __name__ == "__main__":
    main(globals())
