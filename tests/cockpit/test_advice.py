#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""No text of the daemon brings an option, a command or a stored name to the page, unless it is marked as advice for a
shell. This walks all string literals, and lets src/cockpit/ui/advice.js word those that the page can get."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2] / "src"
SKIP = 77

# Texts that no page gets, or only as the doctor's "How to fix it in a shell".
ONLY_FOR_A_SHELL = re.compile(r"""
    daemon/(diagnosis/(diagnosis|lines)|effects/(document-|node-journal)|loop/|manager/status|node/remains)
    |io/store/|api/container|rules/wording/(footer|texts)|rules/model/(remedy|findings)|rules/problems/advice
    |rules/consensus/(problem|rejection)|rules/config/(hand-edit|node-advice|ended-services)|rules/alerts/open-notes
    |rules/consensus/refusal  # the page has its own words for the error NoQuorum
    |rules/wire/decoder|daemon/archive/import  # about files that only quctl sends""", re.X)
NO_MESSAGES = ("rules/config/own-host.c", "rules/base/url-mask.c")  # they recognize the options of other programs
REASONS = re.compile(r"io/(probes|senders)/")
# The statement hands the text on beside the fact, where the page takes the field and the remedy instead.
IS_APART = re.compile(r"hint|advice|remedy|_advised\(|_worded\(|journal_|\.help =|WORDS\(|\btext =|set_error\("
                      r"|\brefuse\(ret", re.I)
FOR_A_SHELL = re.compile(r'(?<![\w"-])--[a-z]|\b(quctl|systemctl|journalctl|timedatectl) ')
LITERALS = re.compile(r"""/\*.*?\*/|'(?:\\.|[^'\\])'|\#include.*?\n
                          |(?P<text>(?:"(?:\\.|[^"\\\n])*"(?:\s*(?:[A-Z][A-Z0-9_]+\s*)*(?="))?)+)""", re.S | re.X)


def literals(path):
    """Yields each text, with the text before it and the code of its statement."""
    source = path.read_text(encoding="utf-8").replace("\\\n", "  ")
    before, code, end = "", "", 0
    for token in LITERALS.finditer(source):
        code = re.split(r";|\n\n|\n#", code + source[end:token.start()])[-1]
        end = token.end()
        if token["text"]:
            text = "".join(re.findall(r'"((?:\\.|[^"\\\n])*)"', token["text"])).replace('\\"', '"')
            yield text, before, code
            before = text


def texts_for_the_page():
    """Yields the file, the function of advice.js that gets the text, and the text."""
    for path in sorted(path for part in ("rules", "io", "daemon", "api") for path in (SOURCE / part).rglob("*.[ch]")):
        name = str(path.relative_to(SOURCE))
        if ONLY_FOR_A_SHELL.match(name) or name in NO_MESSAGES:
            continue
        for text, before, code in literals(path):
            if REASONS.match(name):  # a hint follows the text of its reason
                yield name, "reason", f"{before if ' ' in before else ''}; {text}" if FOR_A_SHELL.search(text) else text
            elif not IS_APART.search(code) and not text.startswith((" ", ", ", "; ", ". ", ": ")):
                yield name, "error", text


def as_the_page_shows(texts):
    script = (SOURCE / "cockpit/ui/advice.js").read_text(encoding="utf-8")
    script += f"""console.log(JSON.stringify({json.dumps(texts)}.map(([, kind, text]) =>
        kind === "reason" ? withLabels(text) : splitError(text).fact)));"""
    return json.loads(subprocess.run(["node", "--input-type=module"], input=script, text=True, check=True,
                                     stdout=subprocess.PIPE).stdout)


def stored_names():
    tables = "".join((SOURCE / f"rules/model/{noun}.c").read_text(encoding="utf-8") for noun in ("check", "alert"))
    return re.compile(r"(?<![\w{])(%s)\b" % "|".join(re.findall(r"FIELD\((?:Check|Alert), (\w+_\w+),", tables)))


def unknown_labels():
    hints = re.search(r"const HINTS = \[.*?\n\];", (SOURCE / "cockpit/ui/advice.js").read_text(encoding="utf-8"), re.S)
    labels = re.findall(r'(?<= )"([A-Z][\w ]+)"', hints[0])
    assert len(labels) > 20
    return [label for label in labels
            if f', "{label}"' not in (SOURCE / "rules/model/form-words.c").read_text(encoding="utf-8")]


def main():
    if not shutil.which("node"):
        print("needs Node.js 26")
        return SKIP

    texts = [row for row in texts_for_the_page() if " " in row[2]]
    has_stored_name = stored_names()
    faults = [f"the form has no label {label}" for label in unknown_labels()]
    for (name, kind, _), shown in zip(texts, as_the_page_shows(texts), strict=True):
        is_of_a_file = name.startswith(("rules/config/", "rules/wire/"))  # the test config-form-refusals has these
        if FOR_A_SHELL.search(shown) and "in a shell" not in shown:
            faults.append(f"{name}: the {kind} names an option or a command: {shown}")
        elif has_stored_name.search(shown) and not is_of_a_file:
            faults.append(f"{name}: the {kind} has a stored name: {shown}")
    assert sum(bool(FOR_A_SHELL.search(text)) for _, _, text in texts) > 50
    print("\n".join(faults) or f"{len(texts)} texts")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
