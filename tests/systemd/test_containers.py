# SPDX-License-Identifier: LGPL-2.1-or-later
"""The finder for containers in its real unit. Podman and Docker run inside the booted server, with default times."""

import contextlib
import time

import bed
from bed import WORLD, harness, wait_for

SERVE = ("localhost/box", "/bin/busybox", "sleep", "9999")
CRASH = ("localhost/box", "/bin/busybox", "sh", "-c", "/bin/busybox sleep 25; exit 1")
SICK = ("--health-cmd", '["/bin/busybox","false"]')
TROUBLES = {"loop": "keeps restarting", "typo": "did not start", "shop": "is not running"}
# What an engine needs to run inside a container.
SETTINGS = {
    "/etc/containers/storage.conf": '[storage]\ndriver="vfs"\ngraphroot="/var/lib/images"\nrunroot="/run/storage"\n',
    "/etc/containers/containers.conf": '[containers]\ndefault_ulimits=["nofile=1024:1024","nproc=4096:4096"]\n'
                                       'keyring=false\ncgroups="disabled"\ndefault_sysctls=[]\n'
                                       '[engine]\nruntime="crun"\n',
    "/etc/docker/daemon.json": '{"storage-driver":"vfs","bridge":"none","iptables":false,"ip-forward":false}',
}


@contextlib.contextmanager
def server():
    with bed.Bed(1) as b:
        for path, text in SETTINGS.items():
            b.nodes[0].run("install", "-D", "/dev/stdin", path, input=text)
        yield b.nodes[0], harness.SmtpReceiver(WORLD, 25, b.world).start()


def deploy(node, name, *arguments, check=True):
    node.run("podman", "run", "--detach", "--replace", "--network=host", "--stop-timeout=0", "--name", name, *arguments,
             check=check)


def watch(node):
    node.systemctl("start", "quptime.service", "quptime-http-public.socket")
    node.init()
    node.quctl("alert", "add", "smtp", "ops", "--host", WORLD, "--port", 25, "--from", "quptime@example.com",
               "--to", "ops@example.com", "--starttls=false", "--default")
    node.sh("systemctl reset-failed; mkdir -p /etc/quptime-beat; echo '/*' >/etc/quptime-beat/ignore")
    pasted = node.run("sh", "-s", input=node.quctl("check", "add", "beat", "web1", "--for-server").stdout)
    node.sh(next(line for line in pasted.stderr.splitlines() if "ln -s" in line))


def await_look(node):
    def last():
        return node.show("InactiveEnterTimestampMonotonic", "quptime-beat.service")

    before = last()
    wait_for("the next look", lambda: last() != before, 120, every=5)


def await_mail(smtp, text, began):
    wait_for(text, lambda: any(text in " ".join(mail.text.split()) for mail in smtp.mails), 600, every=1)
    print(f"# {text}: after {time.monotonic() - began:.0f} s", flush=True)


def deploy_slowly(node, n_looks):
    """The container becomes ready only after these looks, which meet the failed unit of its health check."""
    deploy(node, "shop", "--restart=always", "--health-cmd", '["/bin/busybox","test","-e","/ready"]',
           "--health-start-period=5m", *SERVE)
    unit = node.sh("podman inspect --format {{.Id}} shop") + "*.service"
    wait_for("a failure", lambda: node.systemctl("list-units", "--failed", "--no-legend", unit).stdout, 60, every=2)
    for _ in range(n_looks):
        await_look(node)
    node.sh("podman exec shop /bin/busybox touch /ready")
    wait_for("it is healthy", lambda: node.sh("podman ps -q --filter health=healthy"), 60, every=3)


def cause_troubles(node):
    """Between two looks, so that one mail has the TROUBLES."""
    deploy(node, "loop", "--restart=always", *CRASH)
    deploy(node, "healed", *SICK, *SERVE)
    node.sh("systemd-run --unit=healer -p KillMode=process sh -c 'while sleep 45; do podman restart healed; done'")
    deploy(node, "typo", "--restart=always", "localhost/box", "/no/such/program", check=False)
    node.sh("podman stop shop")


def test_broken_containers_are_named_and_deployments_are_not():
    harness.need("podman", "crun", "busybox")
    with server() as (node, smtp):
        node.sh("tar -ch /bin/busybox $(ldd /bin/busybox | grep -o '/[^ ]*') | podman import - localhost/box")
        node.systemctl("start", "podman.socket")
        deploy(node, "stopped", "--restart=always", *SERVE)
        node.sh("podman stop stopped")
        deploy(node, "failed-once", "localhost/box", "/bin/busybox", "false")
        deploy(node, "one-off", "--rm", *SICK, *SERVE)
        watch(node)
        node.sh("echo shop >/etc/quptime-beat/containers")
        await_look(node)  # which misses the shop, as in the middle of a deployment
        for n_looks in [3] + [1] * 9:
            deploy_slowly(node, n_looks)
        assert smtp.subjects() == ["UP web1"], smtp.subjects()
        assert "container " not in node.log(200, "-u", "quptime-beat")
        node.bed.all_see("web1", "up")
        print("# ten deployments: no finding", flush=True)

        deploy(node, "sick", *SICK, *SERVE)
        await_mail(smtp, "container sick is unhealthy", time.monotonic())
        await_look(node)
        began = time.monotonic()
        cause_troubles(node)
        for name, trouble in TROUBLES.items():
            await_mail(smtp, f"container {name} {trouble}", began)
        wait_for("the healed one",
                 lambda: "healed is restarted and never" in node.quctl("why", "web1", check=False).stdout, 600, every=5)
        assert not any(".service" in mail.text for mail in smtp.mails)

        began = time.monotonic()
        node.systemctl("stop", "healer")
        for name in "sick", "healed", *TROUBLES:
            deploy(node, name, "--restart=always", *SERVE)
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED"), 600, every=1)
        print(f"# recovered after {time.monotonic() - began:.0f} s: {smtp.subjects()}")


def test_a_stopped_docker_stays_stopped():
    harness.need("dockerd")
    with server() as (node, smtp):
        node.systemctl("enable", "--now", "docker")
        watch(node)
        await_look(node)
        node.systemctl("stop", "docker")
        await_mail(smtp, "because docker.service is not running", time.monotonic())
        assert node.is_active("docker.socket") and node.show("ActiveState", "docker") == "inactive"
        node.systemctl("start", "docker")
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED"), 600, every=1)


if __name__ == "__main__":
    harness.main(globals(), skip=bed.available())
