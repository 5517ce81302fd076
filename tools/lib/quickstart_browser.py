# SPDX-License-Identifier: LGPL-2.1-or-later
"""The web interface for the running demo. A login can run programs as this user, so it always needs the password."""

import os
import secrets
import shutil
import subprocess
import sys
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]


def install_cockpit() -> None:
    """tools/setup can ask only on a terminal. It leaves Cockpit's own service, with port 9090, disabled."""
    if shutil.which("cockpit-bridge") and shutil.which("cockpit-ws", path="/usr/lib/cockpit:/usr/libexec"):
        return
    if not shutil.which("apt-get"):
        sys.exit("The web interface needs Cockpit. Install cockpit-ws and cockpit-bridge, and try again.")
    if not sys.stdin.isatty():
        sys.exit('The web interface needs Cockpit. Install it with "tools/setup --browser", and try again.')
    print("The web interface needs Cockpit.", flush=True)
    if subprocess.run([TOP / "tools/setup", "--browser"]).returncode != 0:
        sys.exit(1)


def with_manual(page: Path) -> Path:
    """The page's files are links, so that an edit of the source shows after a reload."""
    shutil.rmtree(page, ignore_errors=True)
    shutil.copytree(TOP / "src/cockpit", page, copy_function=os.symlink)
    subprocess.run([sys.executable, "-B", TOP / "man/html_manual.py", page / "manual.html"], check=True)
    return page


def start(folder: Path, socket: Path, quctl: Path, port: int, public_port: int) -> subprocess.Popen[bytes]:
    environment = {**os.environ, "QUPTIME_SOCKET": str(socket), "QUPTIME_DIR": str(socket.parent),
                   "PATH": f"{quctl.resolve().parent}:{TOP}/src/import:{os.environ['PATH']}"}
    folder.mkdir(exist_ok=True)
    page = with_manual(folder / "page")
    with open(folder / "log", "w") as log:
        return subprocess.Popen(
            [TOP / "packaging/container/quptime-cockpit", f"--state={folder}", f"--spool={folder}", f"--port={port}",
             f"--public-port={public_port}", f"--page={page}"],
            env=environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)


def new_address(port: int) -> str:
    """A browser sends a cookie to each port of a name, also to the servers of other users. So the name is random."""
    return f"http://{secrets.token_hex(8)}.localhost:{port}/"


def print_login(folder: Path, address: str) -> None:
    print(f"""Open {address} and log in:
    Password: {(folder / "password").read_text().strip()}

The login can run programs as you, and works only on this machine. "tools/quickstart stop" ends it.""")
