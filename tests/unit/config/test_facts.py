# SPDX-License-Identifier: LGPL-2.1-or-later
"""A form shows the fact of a warning, a refusal or a failed test. No fact may name a command, option or stored name.

This reads the sources, and so covers the texts that test-form-refusals.c and the tests of the senders do not provoke.
"""

import pathlib
import re
import sys

SOURCES = pathlib.Path(__file__).resolve().parents[3] / "src"
FILES = ["config/warnings-*.c", "config/near-miss.c", "config/validate*.c", "config/settings.c", "config/condition.c",
         "cluster/side-effects.c", "cluster/plan-object.c", "cluster/plan-note.c",
         "cluster/plan-check.c", "cluster/plan-window.c", "alerts/change-warnings.c",
         "senders/smtp*.c", "senders/webhook*.c", "senders/token*.c", "senders/http-post.c", "senders/command.c",
         "senders/re*.c"]
STRING = r'"(?:\\.|[^"\\\n])*"'
STRINGS = rf"(?:{STRING}\s*)+"
ARGUMENT = rf'(?:{STRING}|[^";])*?'
# What only a shell or a file gets: advice, a hint, and the first text of a sentence in two wordings.
FOR_SHELL = "|".join([
    rf"(?:\.|->)hint = {ARGUMENT}{STRINGS}(?:RUNNER_ALERTS {STRINGS})?",
    r"\*shell_hint\(.*?\n}",
    rf"(?:\.advice =|advice =\s*\w+\(|warning_set_advice\(\w+,|#define \w+_ADVICE)[\s\\]*{STRINGS}",
    rf"(?:refuse_with_hint\(reterr|diagnostic_add_shell_hint\(){ARGUMENT}{STRINGS}\);",
    rf"plan_refuse_with_hint\(\s*plan, \w+,\s*(?:[^\"]*\? {STRINGS}: )?{STRINGS}",
    rf"diagnostic_new_worded\(\s*{STRING},\s*{STRINGS}",
    rf"\btext = g_str\w+\(\s*{STRINGS}(?={ARGUMENT};{ARGUMENT};?\s*[^;]*_worded\()",
])
TOKEN = re.compile(rf"/\*.*?\*/|'(?:\\.|[^'\\])'|{FOR_SHELL}|({STRINGS})", re.S)
SHELL_WORDS = re.compile(r"\b(quctl|systemctl|journalctl|timedatectl)\b|(?<![\w-])--[a-z]")
# A warning about a file, a setting that no form has, and names of other programs.
NO_FIELDS = re.compile(r"smtp_starttls: true|election_timeout|max_connect_errors|access_token")


def names_key(text):
    """A key in braces becomes a label, and a text without a space is no sentence."""
    return " " in text and re.search(r"(?<![{\w])[a-z]+_[a-z_]+\b", NO_FIELDS.sub("", text))


def shell_facts(code):
    texts = ("".join(part[1:-1] for part in re.findall(STRING, literals)) for literals in TOKEN.findall(code))
    return [text for text in texts if SHELL_WORDS.search(text) or names_key(text)]


def main():
    example = 'f("set {a_b=}"); /* "quctl" */ g("use -" "-c"); h("set a_b"); .advice = "use --d";'
    assert shell_facts(example) == ["use --c", "set a_b"]

    print(f"1..{len(FILES)}")
    for number, pattern in enumerate(FILES, 1):
        paths = list(SOURCES.glob(f"*/{pattern}"))
        found = [f"{path.name}: {text}" for path in paths for text in shell_facts(path.read_text())]
        print("ok" if paths and not found else "not ok", number, pattern)
        for line in found:
            print(line, file=sys.stderr)


if __name__ == "__main__":
    main()
