# SPDX-License-Identifier: LGPL-2.1-or-later
"""The finder for containers in its real unit, with real containers and the default times.

Podman runs beside the booted server, and has its socket there."""

import contextlib
import ctypes
import os
import subprocess
import time

import bed
from bed import WORLD, harness, wait_for

CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
SERVE = ("localhost/box", "/bin/busybox", "sleep", "9999")
CRASH = ("localhost/box", "/bin/busybox", "sh", "-c", "/bin/busybox sleep 25; exit 1")
SICK = ("--health-cmd", '["/bin/busybox","false"]', "--health-retries=1", "--health-interval=disable")
TROUBLES = {"sick": "is unhealthy", "loop": "keeps restarting", "typo": "did not start", "shop": "is not running"}


def podman(*arguments, check=True):
    done = subprocess.run(["podman", *arguments], capture_output=True, text=True)
    assert done.returncode == 0 or not check, done


def deploy(name, *arguments, check=True):
    podman("run", "--detach", "--replace", "--network=none", "--stop-timeout=0", "--name", name, *arguments,
           check=check)


@contextlib.contextmanager
def engine(b, node):
    """All its files are in a private /run."""
    for variable, text in {
            "CONTAINERS_STORAGE_CONF": '[storage]\ndriver="vfs"\ngraphroot="/run/images"\nrunroot="/run/storage"\n',
            "CONTAINERS_CONF": '[containers]\ndefault_ulimits=["nofile=4096:4096","nproc=4096:4096"]\n'
                               'log_driver="k8s-file"\n[network]\nnetwork_backend="netavark"\n'
                               'network_config_dir="/run/networks"\n'
                               '[engine]\ncgroup_manager="cgroupfs"\nevents_logger="none"\nruntime="runc"\n'}.items():
        (b.base / variable).write_text(text)
        os.environ[variable] = str(b.base / variable)
    subprocess.run("tar -ch /bin/busybox $(ldd /bin/busybox | grep -o '/[^ ]*') | podman import - localhost/box",
                   shell=True, check=True, capture_output=True)
    node.sh("systemctl stop podman.socket podman.service; rm -rf /run/podman; mkdir /run/podman")
    root = f"/proc/{b.testbed('leader', node.name).stdout.strip()}/root"
    service = subprocess.Popen(["podman", "system", "service", "--time=0", f"unix://{root}/run/podman/podman.sock"])
    try:
        wait_for("the socket", lambda: node.run("test", "-S", "/run/podman/podman.sock"))
        yield
    finally:
        service.terminate()
        service.wait()
        podman("rm", "--all", "--force")


def watch(node):
    node.systemctl("start", "quptime.service", "quptime-http-public.socket")
    node.init()
    node.quctl("alert", "add", "smtp", "ops", "--host", WORLD, "--port", 25, "--from", "quptime@example.com",
               "--to", "ops@example.com", "--starttls=false", "--default")
    node.sh("systemctl reset-failed; mkdir -p /etc/quptime-beat; cd /etc/quptime-beat;"
            "echo '/*' >ignore; echo shop >containers")
    pasted = node.run("sh", "-s", input=node.quctl("check", "add", "beat", "web1", "--for-server").stdout)
    node.sh(next(line for line in pasted.stderr.splitlines() if "ln -s" in line))


def await_look(node):
    def last():
        return node.show("InactiveEnterTimestampMonotonic", "quptime-beat.service")

    before = last()
    wait_for("the next look", lambda: last() != before, 120, every=5)


def redeploy_ten_times(node):
    """Two of the deployments last until the timer has seen them."""
    deploy("stopped", "--restart=always", *SERVE)
    podman("stop", "stopped")
    deploy("failed-once", "localhost/box", "/bin/busybox", "false")
    deploy("one-off", "--rm", *SICK, *SERVE)
    podman("healthcheck", "run", "one-off", check=False)
    for i in range(10):
        podman("rm", "--force", "shop")
        if i in (2, 7):
            await_look(node)
        deploy("shop", "--restart=always", *SERVE)
        if i in (2, 9):
            await_look(node)


def cause_troubles():
    """Between two looks, so that one mail has them all."""
    deploy("loop", "--restart=always", *CRASH)
    deploy("sick", *SICK, *SERVE)
    podman("healthcheck", "run", "sick", check=False)
    deploy("typo", "--restart=always", "localhost/box", "/no/such/program", check=False)
    podman("stop", "shop")


def test_broken_containers_are_named_and_deployments_are_not():
    harness.need("podman", "busybox")
    assert ctypes.CDLL(None).unshare(CLONE_NEWNS | CLONE_NEWNET) == 0
    subprocess.run("mount --make-rprivate / && mount -t tmpfs tmpfs /run", shell=True, check=True)
    with bed.Bed(1) as b, engine(b, b.nodes[0]):
        node, smtp = b.nodes[0], harness.SmtpReceiver(WORLD, 25, b.world).start()
        deploy("shop", "--restart=always", *SERVE)
        watch(node)
        redeploy_ten_times(node)
        assert smtp.subjects() == ["UP web1"], smtp.subjects()
        assert "container " not in node.log(200, "-u", "quptime-beat")
        b.all_see("web1", "up")
        print("# ten deployments: no finding", flush=True)

        began = time.monotonic()
        cause_troubles()
        for name, trouble in TROUBLES.items():
            text = f"container {name} {trouble}"
            wait_for(text, lambda: any(text in " ".join(mail.text.split()) for mail in smtp.mails), 600, every=1)
            print(f"# {text}: after {time.monotonic() - began:.0f} s", flush=True)

        began = time.monotonic()
        for name in TROUBLES:
            deploy(name, "--restart=always", *SERVE)
        wait_for("RECOVERED", lambda: smtp.subjects("RECOVERED"), 600, every=1)
        print(f"# recovered after {time.monotonic() - began:.0f} s: {smtp.subjects()}")


if __name__ == "__main__":
    harness.main(globals(), skip=bed.available())
