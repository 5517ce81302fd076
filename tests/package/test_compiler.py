# SPDX-License-Identifier: LGPL-2.1-or-later
"""The GCC 16 that tools/lib/unpack-gcc takes from Debian, in the systems that build the packages."""

import functools
import http.server
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import threading

from packages import DEBIAN_ROOT, MIRROR_SETTINGS, ROOT, WORK, harness, output

# With a time_t of 64 bits on armhf, glibc renames each of these functions, as in __time64.
PROGRAM = """
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

int main(int argc, char **argv) {
        constexpr int size = sizeof(time_t);
        struct timespec now;
        struct stat file;
        char *copy = malloc(strlen(argv[0]) + argc);

        /* Only the third level of fortification checks a size that is no constant. */
        memcpy(copy, argv[0], strlen(argv[0]) * argc + 1);
        printf("time_t has %d bytes\\n", size);
        return time(nullptr) < 0 || clock_gettime(CLOCK_REALTIME, &now) || stat(copy, &file);
}
"""
# Prints what the program says, and its symbols. The flags are those that debian/rules gives to debhelper.
BUILD_AND_RUN = r"""
arch="$0"
dpkg -s "libc6-dev:$arch" qemu-user >/dev/null 2>&1 ||
    { apt-get -qq update; apt-get -qq install "libc6-dev:$arch" qemu-user; } >&2
export APT_CONFIG=/build/apt.conf $(dpkg-architecture --host-arch "$arch" 2>/dev/null)
flags="$(make -sf rules --eval 'flags: ; @for x in CPP C LD; do dpkg-buildflags --get $${x}FLAGS; done' flags)"
CC="$(lib/find-gcc "Büro O'Neil" "$arch")"
eval "$CC" -Werror $flags -o program program.c
"qemu-$(echo "$DEB_HOST_GNU_CPU" | sed s/i686/i386/)" ./program
readelf --wide --dynamic --dyn-syms program
"""


def build_and_run(suite, arch):
    with tempfile.TemporaryDirectory(dir=WORK) as place:
        folder = pathlib.Path(place)
        shutil.copytree(ROOT / "tools/lib", folder / "lib")
        shutil.copy(ROOT / "packaging/debian/rules", folder)
        (folder / "program.c").write_text(PROGRAM)
        (folder / "apt.conf").write_text(MIRROR_SETTINGS + "\n")
        said = output(DEBIAN_ROOT, f"build-{suite}-{arch}", folder, "sh", "-ec", BUILD_AND_RUN, arch)
    assert all(word in said for word in ("__memcpy_chk", "__stack_chk_fail", "NOW PIE")), said
    assert not re.search("RPATH|RUNPATH", said), said
    return said


def test_armhf_has_the_time_of_debian_12():
    said = build_and_run("bookworm", "armhf")
    assert "time_t has 4 bytes" in said and " time@" in said and not re.search(r"time64", said), said


def test_armhf_has_the_time_of_debian_13():
    said = build_and_run("trixie", "armhf")
    assert "time_t has 8 bytes" in said and "__time64" in said, said


def test_the_other_architectures_run_on_debian_12():
    for arch, size in ("amd64", 8), ("arm64", 8), ("i386", 4):
        assert f"time_t has {size} bytes" in build_and_run("bookworm", arch)


def test_a_mirror_without_the_signature_of_debian_is_refused():
    with tempfile.TemporaryDirectory(dir=WORK) as place:
        suite = pathlib.Path(place, "mirror/dists/forky")
        suite.mkdir(parents=True)
        (suite / "Release").write_text("Codename: forky\nComponents: main\n")
        handler = functools.partial(http.server.SimpleHTTPRequestHandler, directory=f"{place}/mirror")
        with http.server.HTTPServer(("127.0.0.1", 0), handler) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            done = subprocess.run([ROOT / "tools/lib/unpack-gcc", f"{place}/gcc"], capture_output=True, text=True,
                                  env=os.environ | {"QUPTIME_MIRROR": f"http://127.0.0.1:{server.server_port}",
                                                    "LC_ALL": "C"})
            server.shutdown()
        assert done.returncode == 1 and "is not signed" in done.stderr and "export CC=" in done.stderr, done
        assert os.listdir(place) == ["mirror"]


if __name__ == "__main__":
    harness.main(globals())
