# SPDX-License-Identifier: LGPL-2.1-or-later
"""A node loses each of its files, and the test follows the advice that it prints."""
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import time

import harness
from harness import Cluster, Node, wait_until
from one_host import TIMING, becomes, commands, findings, outage, outages, shell, watch


def refusal(node: Node) -> str:
    """Empty if the node starts."""
    assert not node.complaints(), node.text()
    node.log.write_text("")
    process = node.start(wait=False).process
    wait_until("a start or an exit", lambda: process.poll() is not None or "is listening" in node.text())
    return "" if process.poll() is None else str(node.text())


def follow(node: Node, advice: str, path: pathlib.Path) -> None:
    if not commands(advice):
        assert "delete the file" in advice.lower(), advice
        path.unlink()
    for command in commands(advice):
        if command == "systemctl stop quptime":
            node.stop()
        else:
            done = shell(node, command)
            assert done.returncode == 0, (advice, done)


def configuration(node: Node) -> str:
    wait_until("a master", lambda: node.status()["master"])
    return str(node.quctl("config", "show", "--portable").stdout)


def save(node: Node, name: str) -> pathlib.Path:
    node.stop()
    return pathlib.Path(shutil.copytree(node.dir, node.dir.with_name(name),
                                        ignore=shutil.ignore_patterns("log", "*.sock*")))


def damage(path: pathlib.Path, how: str, older: pathlib.Path) -> None:
    if how == "deleted":
        path.unlink()
    elif how == "rolled back":
        shutil.copy(older, path)
    else:
        os.truncate(path, path.stat().st_size // 2 if how == "halved" else 0)


def test_each_file_of_a_single_host() -> None:
    with Cluster(1, timing=TIMING) as cluster:
        node, target = cluster.up().nodes[0], harness.HttpTarget().start()
        watch(node, target)
        older = save(node, "older")
        configuration(node.start())
        node.quctl("node", "rotate-key")
        node.quctl("alert", "add", "discord", "on call", "--url", harness.Webhook().start().url, "--default")
        node.quctl("check", "add", "beat", "job", "--every", "1d", "--depends-on", "web")
        node.quctl("page", "add", "shop", "--checks", "web")
        node.quctl("maintenance", "add", "yearly", "job", "--schedule", "*-02-29 02:00 UTC")
        outage(node, target)
        wanted, history = configuration(node), outages(node)
        good = save(node, "good")
        names = [path.relative_to(good) for path in sorted(good.rglob("*")) if path.is_file()]
        assert len(names) >= 10 and len(history) == 1, (names, history)

        for name in names:
            for how in "deleted", "emptied", "halved", "rolled back":
                if how == "rolled back" and not (older / name).exists():
                    continue
                shutil.rmtree(node.dir)
                shutil.copytree(good, node.dir)
                damage(node.dir / name, how, older / name)
                advice = refusal(node)
                print(f"# {name} {how}: {commands(advice) if advice else 'starts'}")
                assert advice or name.name != "register.db"
                if advice:
                    follow(node, advice, node.dir / name)
                    assert not refusal(node), node.text()
                assert configuration(node) == wanted
                assert name.name == "history.db" or outages(node) == history
                wait_until("the secret", lambda: "token-of-the-webhook" in (node.dir / "cluster.yaml").read_text())
                node.kill()
                assert not node.complaints(), node.text()


def test_doctor_names_what_the_next_start_needs() -> None:
    with Cluster(1, timing=TIMING) as cluster:
        node, target = cluster.up().nodes[0], harness.HttpTarget().start()
        watch(node, target)
        outage(node, target)
        wanted = configuration(node)
        for name in "state/register.db", "node.yaml", "keys/private.pem":
            assert not findings(node, "next start")
            (node.dir / name).unlink()
            finding, = findings(node, "next start")
            assert name in finding["detail"], finding
            follow(node, finding["remedy"], node.dir / name)
            node.stop()
            assert configuration(node.start()) == wanted

        outage(node, target)
        second = Node(cluster.base, "second", timing=TIMING)
        cluster.nodes.append(second.start())
        second.quctl("join", node.quctl("-q", "node", "invite").stdout.strip(), "--port", second.port,
                     "--bind", second.address)
        wait_until("a new node gets the whole history", lambda: len(outages(second)) == 2)


def test_doctor_accepts_a_database_of_any_number_of_pages() -> None:
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        path = node.dir / "state/register.db"
        for _ in range(2):
            assert not findings(node, "next start")
            content = path.read_bytes()
            os.truncate(path, len(content) + int.from_bytes(content[16:18], "big"))


def test_a_recovery_says_what_it_cannot_know() -> None:
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        node.stop()
        shutil.rmtree(node.dir / "state")
        said = shell(node, "quptimed --recover").stdout
        assert "no history" in said and "two clusters" in said, said


def test_a_recovery_keeps_the_files_that_it_does_not_use() -> None:
    with Cluster(1) as cluster:
        node = cluster.up().nodes[0]
        older = save(node, "older")
        configuration(node.start())
        node.quctl("check", "add", "beat", "later", "--every", "1d")
        wait_until("the file", lambda: "later" in (node.dir / "cluster.yaml").read_text())
        newer = save(node, "newer")
        text = (newer / "cluster.yaml").read_text()

        def recover(state: pathlib.Path, document: str) -> str:
            shutil.rmtree(node.dir)
            shutil.copytree(newer, node.dir, ignore=shutil.ignore_patterns("state"))
            shutil.copytree(state / "state", node.dir / "state")
            (node.dir / "cluster.yaml").write_text(document)
            damage(node.dir / "node.yaml", "halved", older)
            said = shell(node, "quptimed --recover").stdout
            assert "Recovered" in said and "node.yaml.old" in said and (node.dir / "node.yaml.old").exists(), said
            return said

        assert "cluster.yaml" not in recover(newer, text)
        for state, document in (older, text.replace("checks:", "checks")), (newer, text.replace("later", "by-hand")):
            assert "cluster.yaml.old" in recover(state, document)
            assert (node.dir / "cluster.yaml.old").read_text() == document
        said = recover(older, text + "# checked\n")
        assert "register.db.old" in said and "cluster.yaml" not in said, said
        assert "later" in configuration(node.start())


def test_a_recovery_as_root_creates_the_state_directory() -> str | None:
    if os.geteuid() != 0:
        return "needs root"
    with Cluster(1) as cluster, tempfile.TemporaryDirectory() as parent:
        node, config, state = cluster.up().nodes[0], pathlib.Path(parent, "etc"), pathlib.Path(parent, "state")
        os.chmod(parent, 0o755)
        shutil.copytree(save(node, "saved"), config, ignore=shutil.ignore_patterns("state"))
        for path in config, *config.rglob("*"):
            os.chown(path, 65534, 65534)
        done = subprocess.run([harness.QUPTIMED, "--recover"], capture_output=True, text=True,
                              env={"CONFIGURATION_DIRECTORY": str(config), "STATE_DIRECTORY": str(state)})
        assert done.returncode == 0 and (state / "register.db").stat().st_uid == 65534, done
    return None


def test_each_down_gets_its_end_after_a_recovery_and_a_move() -> None:
    with Cluster(1, timing=TIMING + ",gather=0,calm=0") as cluster:
        node, target, hook = cluster.up().nodes[0], harness.HttpTarget().start(), harness.Webhook().start()

        def incidents(event: str) -> list[str]:
            return [body["incident"] for _, _, body, _ in hook.requests if body["event"] == event]

        def fail(n_downs: int) -> None:
            target.status = 500
            wait_until("DOWN", lambda: len(incidents("down")) == n_downs)

        def assert_all_ended() -> None:
            wait_until("each end", lambda: sorted(incidents("recovered")) == sorted(incidents("down")))
            assert len(set(incidents("down"))) == len(incidents("down")), hook.requests

        watch(node, target)
        node.quctl("alert", "add", "webhook", "ops", "--url", hook.url, "--default")
        fail(1)
        node.quctl("backup", "-")  # waits for the history file
        node.stop()
        (node.dir / "state/register.db").unlink()
        assert "RECOVERED" in shell(node, "quptimed --recover").stdout
        node.start()
        fail(2)
        assert not incidents("recovered")
        target.status = 200
        assert_all_ended()

        fail(3)
        backup = node.quctl("backup", "-").stdout
        ended = int(time.time())
        node.stop()
        target.status = 200
        wait_until("a later second", lambda: time.time() > ended + 1)
        with Cluster(1, timing=TIMING + ",gather=0,calm=0") as other:
            new = other.up().nodes[0]
            for _ in range(2):
                new.quctl("restore", "--yes", "-", input=backup)
                assert_all_ended()
            becomes(new, "web", "up")
            fail(4)
            target.status = 200
            assert_all_ended()


def test_a_file_backup_of_the_state() -> None:
    with Cluster(1, timing=TIMING) as cluster:
        node, target = cluster.up().nodes[0], harness.HttpTarget().start()
        watch(node, target)
        older = save(node, "older")
        outage(node.start(), target)
        backup = node.quctl("backup", "-").stdout
        node.stop()
        shutil.rmtree(node.dir / "state")
        shutil.copytree(older / "state", node.dir / "state")
        follow(node, refusal(node), node.dir)
        assert "web" in configuration(node.start())
        assert "is left out" in node.quctl("restore", "--dry-run", "-", input=backup).stderr


def test_a_node_with_peers_is_not_recovered_from_old_files() -> None:
    with Cluster(3) as cluster:
        first, _, node = cluster.up().nodes
        node.kill(signal.SIGTERM)
        for name in "state/register.db", "cluster.yaml":
            (node.dir / name).unlink()
            advice = refusal(node)
            assert "could vote twice" in advice and "--recover" not in advice, advice
            assert shell(node, "quptimed --recover").returncode != 0 and refusal(node)
            if name != "cluster.yaml":
                here, there = commands(advice)
        assert shell(node, here).returncode == 0
        node.start()
        join, = [line for line in shell(first, there).stdout.splitlines() if "quctl join" in line]
        assert shell(node, f"{join} --port {node.port} --bind {node.address}").returncode == 0
        wait_until("the history is copied", lambda: not findings(first, "history"))
        for number in range(5):
            for tag in "ab":
                first.quctl("check", "edit", node.name, "--tags", f"{tag}{number}")
            assert not findings(first, "history")


harness.main(globals())
