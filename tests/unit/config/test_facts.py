# SPDX-License-Identifier: LGPL-2.1-or-later
"""A form shows the fact of a warning or an error, so no fact may name a command or an option.

This reads the sources, and so covers the texts that no other test provokes.
"""

import pathlib
import re
import sys

SOURCES = pathlib.Path(__file__).resolve().parents[3] / "src"
FILES = ["config/warnings-*.c", "config/near-miss.c", "config/validate*.c", "config/secrets.c", "config/settings.c",
         "config/condition.c", "config/newer.c", "cluster/side-effects.c", "cluster/plan-object.c",
         "cluster/plan-note.c", "alerts/change-warnings.c"]
STRING = r'"(?:\\.|[^"\\\n])*"'
STRINGS = rf"(?:{STRING}\s*)+"
ADVICE = rf"(?:SHELL_ONLY\(|\.advice =|warning_set_advice\(\w+,|#define \w+_ADVICE)[\s\\]*{STRINGS}"
TOKEN = re.compile(rf"/\*.*?\*/|'(?:\\.|[^'\\])'|{ADVICE}|({STRINGS})", re.S)
SHELL_WORDS = re.compile(r"\b(quctl|systemctl|journalctl)\b|(?<![\w-])--[a-z]")


def shell_facts(code):
    texts = ("".join(part[1:-1] for part in re.findall(STRING, literals)) for literals in TOKEN.findall(code))
    return [text for text in texts if SHELL_WORDS.search(text)]


def main():
    example = 'f("a" SHELL_ONLY(" (--b)")); /* "quctl" */ g("use -" "-c");'
    assert shell_facts(example) == ["use --c"]

    print(f"1..{len(FILES)}")
    for number, pattern in enumerate(FILES, 1):
        paths = list(SOURCES.glob(pattern))
        found = [f"{path.name}: {text}" for path in paths for text in shell_facts(path.read_text())]
        print("ok" if paths and not found else "not ok", number, pattern)
        for line in found:
            print(line, file=sys.stderr)


if __name__ == "__main__":
    main()
