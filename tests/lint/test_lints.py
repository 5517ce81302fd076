#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""The lints can see: each is shown bad examples, and must refuse each with the words expected of it. TAP.

    test_lints.py CC…   the C compiler (ccache may stand before it) for the examples that must be compiled
"""

import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

HERE = os.path.dirname(os.path.abspath(__file__))
BAD = os.path.join(HERE, "bad")
ORDER = os.path.join(HERE, "..", "..", "src", "meson.build")


def run_lint(name, *args):
    run = subprocess.run(
        [sys.executable, os.path.join(HERE, name), *args],
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    return run.returncode, run.stdout


def must_refuse(result, *words):
    code, output = result
    missing = [word for word in words if word not in output]
    if code == 77:
        return f"SKIP {output.strip().splitlines()[-1]}"
    return None if code == 1 and not missing else f"exit {code}, without {missing}: {output}"


def in_tree(lint, tree, *words, args=()):
    return lambda: must_refuse(run_lint(lint, os.path.join(BAD, tree), *args), *words)


def without(lint, tree, folder, *words):
    def run():
        with tempfile.TemporaryDirectory() as copy:
            shutil.copytree(os.path.join(BAD, tree), copy, dirs_exist_ok=True)
            shutil.rmtree(os.path.join(copy, folder))
            return must_refuse(run_lint(lint, copy), *words)

    return run


def compiled(source, *words, lint="purity.py"):
    def run():
        with tempfile.TemporaryDirectory() as folder:
            made = os.path.join(folder, "bad.o")
            subprocess.run([*CC, "-D_GNU_SOURCE", "-O1", "-fno-common", "-c", source, "-o", made], check=True)
            library = os.path.join(folder, "libbad.a")
            subprocess.run(["ar", "rcs", library, made], check=True)
            return must_refuse(run_lint(lint, library), *words)

    return run


def ring(n_files, *words):
    """Each file calls the next one, and the last file the first."""

    def run():
        with tempfile.TemporaryDirectory() as folder:
            names = [f"file{i}" for i in range(n_files)]
            for name, following in zip(names, names[1:] + names[:1]):
                with open(os.path.join(folder, f"{name}.c"), "w", encoding="utf-8") as f:
                    f.write(f"int {following}(void); int {name}(void) {{ return {following}(); }}\n")
            subprocess.run([*CC, "-c", *(f"{name}.c" for name in names)], cwd=folder, check=True)
            subprocess.run(["ar", "rcs", "ring.a", *(f"{name}.o" for name in names)], cwd=folder, check=True)
            root = os.path.join(HERE, "..", "..")
            return must_refuse(run_lint("circles.py", root, os.path.join(folder, "ring.a")), *words)

    return run


def in_new_files(linter, *words, spared, chosen=()):
    """The linter refuses the new files of the example, and says nothing of the files in `spared`."""

    def run():
        tree = os.path.join(BAD, "new-files")
        with tempfile.TemporaryDirectory() as build:
            with open(os.path.join(build, "compile_commands.json"), "w", encoding="utf-8") as f:
                command = "cc -std=gnu2x -fzero-init-padding-bits=all -c src/new.c"
                json.dump([{"directory": tree, "file": "src/new.c", "command": command}], f)
            result = run_lint("new_files.py", tree, linter, *([build] if linter == "clang-tidy" else chosen))
        named = [path for path in spared if path in result[1]]
        return f"names {named}: {result[1]}" if named else must_refuse(result, *words)

    return run


def tidy_after_changes():
    """A pass must not outlive a change of the file, of a header that it reaches, or of its options."""
    with tempfile.TemporaryDirectory() as folder:
        tree = pathlib.Path(folder)
        for name in "src", "tests/lint":
            (tree / name).mkdir(parents=True)
        (tree / "tests/lint/old-files.txt").write_text("outer.h\nsrc/inner.h\n")

        def database(options):
            return json.dumps([{"directory": folder, "file": "new.c", "command": f"cc -Isrc {options} -c new.c"}])

        good = {
            "new.c": '#include "outer.h"\nint share(int n) { return n / (PARTS - LESS); }\n',
            "outer.h": "#include <inner.h>\n",
            "src/inner.h": "#define PARTS 2\n",
            "compile_commands.json": database("-include libraries.h -DLESS=1"),
        }
        by_zero = "core.DivideZero"
        for change, expected in (
            ({}, "on 1 of 1 new files: 0"),
            ({}, "on 0 of 1 new files: 0"),
            ({"new.c": good["new.c"].replace("LESS", "2")}, by_zero),
            ({"compile_commands.json": database("-DLESS=2")}, by_zero),
            ({"src/inner.h": "#define PARTS 1\n"}, by_zero),
            ({"src/inner.h": "#define PARTS 1\n"}, by_zero),
            ({}, "on 0 of 1 new files: 0"),
        ):
            for name, text in (good | change).items():
                (tree / name).write_text(text)
            code, output = run_lint("new_files.py", folder, "clang-tidy", folder)
            if code == 77 or expected not in output:
                return must_refuse((code, output), expected)
    return None


CC = sys.argv[1:]
PURITY = os.path.join(BAD, "purity", "src")
TESTS = {
    "a header of a later room": in_tree(
        "includes.py", "room-order", "src/rules/base/low.h:3", "rules/verdict/ comes after rules/base/", args=[ORDER]
    ),
    "a path that is not from a room": in_tree(
        "includes.py", "room-order", "src/rules/base/low.h:4", "no path from a room", args=[ORDER]
    ),
    "a room that nobody knows": in_tree(
        "includes.py", "room-order", "utils/ is not in the list of rooms", args=[ORDER]
    ),
    "headers in a circle": in_tree(
        "includes.py", "cycle",
        "rules/model/a.h -> rules/model/b.h -> rules/model/a.h", args=[ORDER]
    ),
    "a client that reaches into the daemon": in_tree(
        "includes.py", "client", "src/clients/ctl/verb.c:2", "over the bus only", args=[ORDER]
    ),
    "a client that reads a former format": in_tree(
        "includes.py", "former", "src/clients/ctl/verb.c:2", "over the bus only", args=[ORDER]
    ),
    "an applet that uses code for terminals": in_tree(
        "includes.py", "applet", "src/clients/applet/window.c:3", "only clients/applet and rules/base and rules/model",
        args=[ORDER]
    ),
    "code that searches a sentence": in_tree(
        "phrases.py", "phrases", "src/rules/wording/reader.c:2: only", "PHRASE_ON_FIRE is new", "lacks the kind on-fire",
        "src/rules/wording/reader.c:4: only", ": 4 complaints"
    ),
    "an API that pastes JSON": in_tree(
        "api.py", "api", "token-reply.c:2: pastes JSON", 'token-reply.c:5: compares the name "RemoveCheck"', ": 4 complaints"
    ),
    "a file without licence": in_tree("spdx.py", "spdx", "src/nameless.c:1: no line"),
    "a script without licence": in_tree("spdx.py", "spdx", "src/script:1: no line"),
    "a test that does not exist": in_tree(
        "named_tests.py", "named-tests", "no unit test has the case /nobody/knows", "no test_nothing.py:test_nobody_wrote",
        "rows [1]"
    ),
    "an event that nothing explains": in_tree(
        "journal.py", "journal", "quptime.catalog: event 2f1c6f0c3b5d4c1ea3a4a7b0cf1e7a02 is missing",
        "quptime-journal.7: event 2f1c6f0c3b5d4c1ea3a4a7b0cf1e7a02 is missing", "field QUPTIME_NODE is missing",
        "has no 'Documentation: man:'", "QUPTIME_NOBODY=, which no entry has"
    ),
    "a call that nothing explains": in_tree(
        "bus.py", "bus", "Manager.xml: List has no text", "Remove says that it is gated by []", "'list' has no row",
        "no verb 'forget NAME'", "'remove NAME': the manager has no Delete", "a token may call Trust"
    ),
    "a manual that does not render": in_tree("man.py", "man", "nosuchmacro", "no NAME", "SEE ALSO"),
    "a manual that is not installed": in_tree("man.py", "man", "bad.1: man/meson.build does not install it"),
    "a manual with its own version": in_tree("man.py", "man", 'bad.1: .TH lacks "quptime @VERSION@"'),
    "a manual with references that lead nowhere": in_tree(
        "man.py", "man", "refers to quptime-gone(7)", "refers to LOST SECTION", 'the link "the web page" does not name web.md',
        "quptime-web(7) is not built"
    ),
    "a manual that hyphenates": in_tree("man.py", "man", "is hyphenated"),
    "words that are not for users": in_tree(
        "words.py", "words", 'verb.c:3: "for good"', 'bad.1:2: "given up"', 'bad.1:4: "leader": write "master"',
        'README.md:2: "relay"', "docs/page.md:1", "bad.xml:1", "bad.catalog:1", "bad.policy:1", "bad.desktop:1",
        ": 23 complaints"
    ),
    # Each count includes the malformed exception.
    "such words in the page": in_tree(
        "words.py", "words", 'bad.js:3: "Told"', 'bad.js:3: "nobody"', 'bad.js:4: "for good"', 'bad.js:6: "relay"',
        'bad.js:6: "anew"', 'index.html:2: "news"', 'index.html:2: "leader"', "2 files: 8 complaints",
        args=["src/cockpit"]
    ),
    "such words in the importer, the script and the login": in_tree(
        "words.py", "words", 'bad.py:4: "given up"', 'bad.sh:2: "leader"', 'bad.sh:3: "anew"', 'bad.sh:5: "given up"',
        'quptime-cockpit:2: "strangers"', "3 files: 6 complaints", args=["src/import", "src/beat", "packaging"]
    ),
    "a path without texts": in_tree("words.py", "words", "found no file to read", "in 0 files", args=["src/nothing"]),
    "a part whose texts have moved": without("words.py", "words", "src/import", "quptime-import): found no file"),
    "modules in a circle": in_tree(
        "imports.py", "imports", "forms/form.js -> src/cockpit/forms/remedy.js -> src/cockpit/forms/form.js: modules",
        "first.py -> src/import/quptime_import/second.py -> src/import/quptime_import/third.py -> ", ": 5 complaints"
    ),
    "a circle through import()": in_tree("imports.py", "imports", "later.js -> src/cockpit/views/view.js -> "),
    "an import that cannot be followed": in_tree(
        "imports.py", "imports", "main.js:2: imports src/cockpit/gone.js", "main.js:4: the path of import() is computed"
    ),
    "a part whose modules have moved": without("imports.py", "imports", "src/cockpit", "src/cockpit: found no file"),
    "a tree without C": in_tree("format.py", "imports", "found no file to read"),
    "an exception that is unused or has no reason": in_tree(
        "words.py", "words", "exceptions.txt:2: unused exception", "exceptions.txt:3: expected"
    ),
    "tabs, spaces at the end, long lines": in_tree(
        "format.py", "format", "ugly.c:3: a tab", "ugly.c:4: white space", "ugly.c:5: 1"
    ),
    "a layout of its own": in_tree(
        "format.py", "format", "ugly.c:", "laid out otherwise", "1 files: 1 complaints", args=["--exact"]
    ),
    "an old file that has moved, in a list that has grown": in_tree(
        "new_files.py", "new-files", "old-files.txt:6: src/moved.c does not exist", "5 entries are more than",
        ": 2 complaints", args=["list"]
    ),
    "faults in new C": in_new_files(
        "clang-tidy", "src/new.c:6", "core.NullDereference", "src/new.h:1", "bugprone-macro-parentheses",
        "tests/test-new.c:2", "src/variadic.c:7", "'ap' is leaked", spared=["old.c", "old.h", "unknown argument"]
    ),
    "a fault after a pass of clang-tidy": tidy_after_changes,
    "faults in new Python": in_new_files(
        "flake8", "tools/new-python:2:1: F401", "tests/test_new.py:6:121: E501", spared=["old.py", "test_new.py:5"]
    ),
    "faults in one chosen file": in_new_files(
        "flake8", "new-python:2:1: F401", "on 1 new files", spared=["test_new.py"], chosen=["tools/new-python"]
    ),
    "a choice without a file for the linter": in_new_files("flake8", "found no file", spared=[], chosen=["src"]),
    "missing and wrong types in new Python": in_new_files(
        "mypy", "new-python:7: error: Function is missing a type", "new-python:11: error: Incompatible types",
        spared=["old.py", "test_new.py"]
    ),
    "faults in new shell scripts": in_new_files(
        "shellcheck", "tools/new-shell:2", "tests/new.sh:2", ".hidden/builder/new:2", "SC2086", spared=["old.sh"]
    ),
    "faults in new JavaScript": in_new_files("eslint", ".hidden/new.js:1", "no-undef", spared=[]),
    "syntax after ES2022": in_new_files("eslint", "src/later.js:1", "Parsing error", spared=[]),
    "missing types in new JavaScript": in_new_files("tsc", ".hidden/new.js(1", "implicitly has an 'any'", spared=[]),
    "a large circle": ring(12, "12 files are in one circle", "file11.o"),
    "a clock": compiled(os.path.join(PURITY, "clock.c"), "clock_gettime(), which reads a clock"),
    "a clock in GLib's clothes": compiled(
        os.path.join(PURITY, "glib.c"), "g_date_time_new_now_utc(), which reads", "g_uuid_string_random(), which is chance"
    ),
    "output": compiled(os.path.join(PURITY, "output.c"), "which is I/O"),
    "the environment": compiled(os.path.join(PURITY, "environment.c"), "getenv(), which reads the environment"),
    "abort": compiled(os.path.join(PURITY, "abort.c"), "abort(), which ends"),
    "a function not in the list": compiled(os.path.join(PURITY, "unknown.c"), "pure-symbols.txt does not have"),
    "a second network stack": compiled(
        os.path.join(BAD, "network", "src", "lookup.c"), "g_resolver_get_default(), which is a network stack",
        "g_main_context_iteration(), which needs GLib's event loop", lint="network.py"
    ),
    "a counter that outlives its function": compiled(os.path.join(PURITY, "counter.c"), "is a variable that outlives"),
}


def main():
    print(f"1..{len(TESTS)}")
    failed = False
    for number, (name, test) in enumerate(TESTS.items(), 1):
        problem = test()
        if problem and problem.startswith("SKIP"):
            print(f"ok {number} {name} # {problem}")
        elif problem:
            print(f"not ok {number} {name}")
            print("# " + problem.replace("\n", "\n# "))
            failed = True
        else:
            print(f"ok {number} {name}")
    return 1 if failed else 0


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as cache:
        os.environ["XDG_CACHE_HOME"] = cache
        sys.exit(main())
