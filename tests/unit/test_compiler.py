# SPDX-License-Identifier: LGPL-2.1-or-later
"""Which compiler builds quptime. tests/package/test_compiler.py tests the one that is downloaded."""

import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path += [str(TOP / "tests" / folder) for folder in ("integration", "bench")]
import harness  # noqa: E402
from builds import compiler_of  # noqa: E402

COMPILER = shlex.join(compiler_of(harness.BUILD))
ENVIRONMENT = {name: value for name, value in os.environ.items() if name not in ("CC", "CC_LD", "CI")}


def run(*command, **variables):
    return subprocess.run(command, capture_output=True, text=True, env=ENVIRONMENT | variables)


def write_script(path, text):
    path.write_text(f"#!/bin/sh\n{text}\n")
    path.chmod(0o755)
    return str(path)


def pretend(folder, name, major):
    """The compiler of this build, which claims to be another one."""
    banner = {"gcc": "gcc, Free Software Foundation", "clang": f"clang version {major}.1.0"}[name]
    return write_script(pathlib.Path(folder, f"{name}-{major}"), f"""
        [ "$1" != --version ] || exec echo '{banner}'
        exec {COMPILER} -w -U__GNUC__ -D__GNUC__={major} "$@" """)


def test_meson_refuses_an_older_compiler():
    for name, major in ("gcc", 15), ("clang", 21):
        with tempfile.TemporaryDirectory() as folder:
            done = run("meson", "setup", f"{folder}/build", TOP, CC=pretend(folder, name, major))
        assert done.returncode == 1 and "quptime needs GCC 16 or Clang 22" in done.stdout, done
        assert f"this compiler is {name} {major}." in done.stdout and "by CC" in done.stdout, done


def test_only_an_older_compiler_costs_a_folder_its_configuration():
    def configure(text, compiler):
        (top / "meson.build").write_text(f"project('small', 'c')\n{text}\nexecutable('small', 'small.c')\n")
        return run(top / "tools/lib/configure", "build", CC=compiler)

    text = (TOP / "meson.build").read_text()
    requirement = text[text.index("cc = meson"):text.index("add_project_arguments")]
    with tempfile.TemporaryDirectory() as folder:
        top = pathlib.Path(folder)
        shutil.copytree(TOP / "tools/lib", top / "tools/lib")
        write_script(top / "tools/find-libmariadb", "")
        (top / "small.c").write_text("int main(void) {}\n")
        old = pretend(folder, "gcc", 15)
        assert configure("", old).returncode == 0
        (top / "build/demo").write_text("stays")

        done = configure("broken(", COMPILER)
        assert done.returncode == 1 and "broken(" in done.stderr and compiler_of(top / "build") == [old], done
        done = configure(requirement, COMPILER)
        assert done.returncode == 0 and shlex.join(compiler_of(top / "build")) == COMPILER, done
        assert (top / "build/demo").exists()


def choose(folder, versions, **variables):
    """The choice on a system without apt, whose compilers have these versions."""
    with tempfile.TemporaryDirectory() as programs:
        for name in "dirname", "realpath":
            pathlib.Path(programs, name).symlink_to(shutil.which(name))
        write_script(pathlib.Path(programs, "dpkg"), "echo amd64")
        for name, version in versions.items():
            write_script(pathlib.Path(programs, name), f"echo {version}")
        return run(TOP / "tools/lib/find-gcc", folder, PATH=programs, **variables)


def test_the_order_of_the_choice():
    for versions, variables, chosen in (({"gcc": "16"}, {"CC": "ccache mine"}, "ccache mine"),
                                        ({"gcc": "17.1.0", "gcc-16": "16"}, {}, "gcc"),
                                        ({"gcc": "15.2.0", "gcc-16": "16"}, {}, "gcc-16")):
        assert choose("--installed", versions, **variables).stdout == f"{chosen}\n"
    assert choose("--installed", {"gcc": "9"}).returncode == 1


def test_an_unpacked_compiler_is_quoted_for_meson():
    with tempfile.TemporaryDirectory(prefix="Büro O'Neil ") as folder:
        copy = pathlib.Path(folder, "gcc-16").resolve()
        copy.mkdir()
        assert shlex.split(choose(folder, {"gcc": "15"}, LC_ALL="C").stdout) == [f"{copy}/gcc"]


def test_without_a_download_the_error_names_cc():
    with tempfile.TemporaryDirectory() as folder:
        for done in (choose(folder, {"gcc": "15"}),
                     run(TOP / "tools/lib/unpack-gcc", f"{folder}/gcc-16", QUPTIME_MIRROR=f"file:{folder}/none")):
            assert (done.returncode, done.stdout) == (1, "") and "export CC=" in done.stderr.splitlines()[-1], done
            assert not os.listdir(folder)


def test_the_packages_get_no_folder_of_the_compiler():
    for rpath, status in ("/usr/lib/quptime/host:/usr/lib/quptime/bundled", 0), ("/usr/lib/quptime/a:/opt/cc", 1):
        with tempfile.TemporaryDirectory() as folder:
            # Without the specs of a compiler that adds its own folder.
            subprocess.run(["sh", "-ec", f'echo "int x;" | {COMPILER} -x c -c -o x.o -; ld -shared -rpath $0 x.o',
                            rpath], cwd=folder, check=True)
            done = run(TOP / "packaging/debian/check-rpath", folder)
        assert done.returncode == status and ("/opt/cc" in done.stderr) == bool(status), done


if __name__ == "__main__":
    harness.main(globals())
