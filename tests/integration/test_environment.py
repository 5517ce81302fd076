# SPDX-License-Identifier: LGPL-2.1-or-later
"""node.yaml from QUPTIME_* variables, as in a container."""

import socket

import harness
from harness import Cluster


def settings(node, **more):
    values = {"ADVERTISE": node.advertise, "BIND_ADDR": node.address, "BIND_PORT": node.port, **more}
    return {f"QUPTIME_{name}": str(value) for name, value in values.items()}


def test_the_first_start_initializes_the_node():
    with Cluster(2) as cluster:
        first, second = cluster.nodes
        (cluster.base / "secret").write_text(Cluster.secret + "\n")
        first.start(**settings(first, CLUSTER_SECRET=Cluster.secret))
        second.start(**settings(second, CLUSTER_SECRET_FILE=cluster.base / "secret"))
        first.quctl("node", "add", second.advertise, "--yes")
        assert Cluster.secret not in first.text() + second.text()


def test_variables_that_podman_compose_has_not_filled_in():
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        node.start(**settings(node, NAME="${QUPTIME_NAME:-omega}", ADVERTISE=f"${{QUPTIME_ADVERTISE:-{node.advertise}}}"))
        peer, = node.status()["peers"]
        assert (peer["name"], peer["advertise"]) == ("omega", node.advertise), peer


def test_later_starts_change_settings_but_not_the_identity():
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        node_id = node.start(**settings(node)).status()["node_id"]
        node.stop()
        node.port = harness.free_port()
        node.start(**settings(node, NODE_ID="other", STATE_ID="other", CLUSTER_SECRET="other"))
        assert node.status()["node_id"] == node_id
        socket.create_connection((node.address, node.port)).close()


def test_a_mistake_is_named_and_nothing_is_written():
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        for name, value in (("ADVERTISE", "alpha"), ("BIND_PORT", 65536), ("BIND_PORT", "http"),
                            ("CLUSTER_SECRET_FILE", "/dev/null"), ("CLUSTER_SECRET_FILE", Cluster.secret)):
            node.start(wait=False, **settings(node, **{name: value}))
            assert node.process.wait(20 * harness.PATIENCE) == 78, (name, value)
            assert f"QUPTIME_{name}" in node.text().splitlines()[-1]
            assert not (node.dir / "node.yaml").exists() and Cluster.secret not in node.text()


def test_a_secret_file_in_another_encoding():
    with Cluster(1) as cluster:
        node, file = cluster.nodes[0], cluster.base / "secret"
        file.write_text(Cluster.secret, "utf-16")
        node.start(wait=False, **settings(node, CLUSTER_SECRET_FILE=file))
        assert node.process.wait(20 * harness.PATIENCE) == 78
        assert "Save it as UTF-8." in node.text().splitlines()[-1]


def test_invalid_tls_priorities_of_the_host_are_named():
    with Cluster(1) as cluster:
        node = cluster.nodes[0]
        policy = node.log.with_name("gnutls.config")
        policy.write_text("[overrides]\ndefault-priority-string = NORMAL:+NONSENSE\n")
        node.start(wait=False, GNUTLS_SYSTEM_PRIORITY_FILE=str(policy))
        assert node.process.wait(20 * harness.PATIENCE) == 78
        assert "configuration of GnuTLS" in node.text().splitlines()[-1]


if __name__ == "__main__":
    harness.main(globals())
