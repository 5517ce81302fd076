# SPDX-License-Identifier: LGPL-2.1-or-later
"""The host's side of upload.js: stores standard input as files in a private directory, until that input is closed.

The argument is a JSON list of names and sizes. The first line of the output is the directory, and each further line
confirms one piece of a file. The last line confirms all files."""

import contextlib
import fcntl
import json
import os
import pathlib
import shutil
import signal
import sys
import tempfile
import types

PARENT = pathlib.Path(os.environ.get("TMPDIR") or "/var/tmp")
PREFIX = "quptime-upload-"
PIECE_BYTES = 1 << 20  # as in upload.js
CACHED_MAX_BYTES = 16 * PIECE_BYTES
RESERVE_BYTES = 512 << 20
IDLE_SECONDS = 3600


def lock(directory: pathlib.Path) -> None:
    """Until this process ends."""
    descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)


def sweep() -> None:
    """Removes the files of uploads that were killed. An upload locks its directory before it writes a file."""
    for directory in PARENT.glob(f"{PREFIX}*"):
        with contextlib.suppress(OSError):
            if directory.lstat().st_uid == os.getuid() and any(directory.iterdir()):
                lock(directory)
                shutil.rmtree(directory)


def require_space(size: int) -> None:
    """The node usually writes to the same disk. If little is free, an upload may still take half of that."""
    free = shutil.disk_usage(PARENT).free
    spare = free - min(RESERVE_BYTES, free // 2)
    if size > spare:
        sys.exit(f"The upload needs {size / 1e6:.0f} MB, but the disk of {PARENT} can spare only "
                 f"{spare / 1e6:.0f} MB. Free some space, and try again.")


def receive(path: pathlib.Path, size: int) -> None:
    with open(path, "xb") as file:
        while missing := size - file.tell():
            signal.alarm(IDLE_SECONDS)
            require_space(missing)  # other programs write too
            wanted = min(missing, PIECE_BYTES)
            if file.write(sys.stdin.buffer.read(wanted)) < wanted:
                sys.exit("The upload was interrupted.")
            file.flush()
            if file.tell() % CACHED_MAX_BYTES == 0:  # the cache counts towards the memory limit of a container
                os.fdatasync(file)
                os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)
            print(file.tell(), flush=True)


def stop(_number: int, _frame: types.FrameType | None) -> None:
    sys.exit("The upload was interrupted.")


def main() -> None:
    files = json.loads(sys.argv[1])
    signals = {signal.SIGTERM, signal.SIGHUP, signal.SIGALRM}
    for number in signals:
        signal.signal(number, stop)
    sweep()
    require_space(sum(size for _, size in files))

    with tempfile.TemporaryDirectory(prefix=PREFIX, dir=PARENT) as directory:
        try:
            lock(pathlib.Path(directory))
            print(directory, flush=True)
            for name, size in files:
                receive(pathlib.Path(directory, os.path.basename(name)), size)
            print("done", flush=True)
            signal.alarm(IDLE_SECONDS)
            sys.stdin.buffer.read(1)
        finally:
            signal.pthread_sigmask(signal.SIG_BLOCK, signals)  # Cockpit closes the input, and also sends a signal


if __name__ == "__main__":
    try:
        main()
    except OSError as error:
        sys.exit(f"Cannot store the upload in {PARENT}: {error.strerror}.")
