# SPDX-License-Identifier: LGPL-2.1-or-later
"""Finds the string literals of JavaScript, Python and shell, with Python alone. Comments are left out."""

import ast
import re
import typing


class Literal(typing.NamedTuple):
    line: int
    text: str  # HOLE replaces each part that is computed, such as ${name}
    before: str = ""  # in JavaScript, the end of the code before it


HOLE = "\0"


def line_at(source, position):
    return source.count("\n", 0, position) + 1


# ---- JavaScript ----

JS_TOKEN = re.compile(r"(?P<comment>//[^\n]*|/\*.*?\*/)"
                      r"""|(?P<string>"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*')|\w+|\S""", re.S)
JS_REGEX = re.compile(r"/(?:[^/\\\[\n]|\\.|\[(?:[^\]\\\n]|\\.)*\])+/")
# After a value, a slash divides. Everywhere else it begins a regular expression, which may contain quotes.
JS_VALUE_END = re.compile(r"""[\w)\]"]$(?<!\breturn)(?<!\bcase)""")
JS_TEMPLATE_TEXT = re.compile(r"(?:[^`\\$]|\\.|\$(?!\{))*", re.S)
CODE_KEPT = 40


def read_template(source, position, found):
    """position is behind the first backtick. Returns the text, and the position behind the last backtick."""
    parts = []
    while True:
        part = JS_TEMPLATE_TEXT.match(source, position)
        parts.append(part[0])
        if not source.startswith("${", part.end()):
            return HOLE.join(parts), part.end() + 1
        position = read_javascript(source, part.end() + 2, found)


def read_javascript(source, position, found):
    """Reads up to the brace that closes a ${, or to the end. Returns the position behind that."""
    code, depth = "", 0  # the latest tokens, with a space before each. A literal is a double quote there.
    while token := JS_TOKEN.search(source, position):
        position, word = token.end(), token[0]
        if token["comment"]:
            continue
        if token["string"] or word == "`":
            text, position = (word[1:-1], position) if token["string"] else read_template(source, position, found)
            if not code.endswith(' " +'):
                latest = len(found)
                found.append(Literal(line_at(source, token.start()), "", code))
            found[latest] = found[latest]._replace(text=found[latest].text + text)
            word = '"'
        elif word == "/" and not JS_VALUE_END.search(code) and (regex := JS_REGEX.match(source, token.start())):
            position, word = regex.end(), "regex"
        elif word in "{}":
            depth += 1 if word == "{" else -1
            if depth < 0:
                return position
        code = f"{code} {word}"[-CODE_KEPT:]
        if code.endswith(" import (") and not re.match(r"""\s*("[^"]*"|'[^']*')\s*\)""", source[position:]):
            found.append(Literal(line_at(source, position), HOLE, code))
            code += " computed"
    return len(source)


def of_javascript(source):
    """Literals with a plus between them are one. A computed argument of import() is a literal with the text HOLE."""
    found = []
    read_javascript(source, 0, found)
    return found


# ---- Python ----

def is_for_the_program(node, parent):
    """A docstring, a list of names such as "a b".split(), or the pattern in a call of re."""
    if isinstance(parent, ast.Attribute):
        return parent.attr == "split"
    if isinstance(parent, ast.Call):
        return ast.unparse(parent.func).startswith("re.") and parent.args[:1] == [node]
    return isinstance(parent, ast.Expr)


def of_python(source):
    """A module's docstring counts if the module uses __doc__, as for --help."""
    tree = ast.parse(source)
    found = []
    for parent in ast.walk(tree):
        for node in ast.iter_child_nodes(parent):
            if isinstance(parent, ast.JoinedStr) or is_for_the_program(node, parent):
                continue
            if isinstance(node, ast.JoinedStr):
                parts = [part.value if isinstance(part, ast.Constant) else HOLE for part in node.values]
                found.append(Literal(node.lineno, "".join(parts)))
            elif isinstance(node, ast.Constant) and isinstance(node.value, str):
                found.append(Literal(node.lineno, node.value))
            elif isinstance(node, ast.Name) and node.id == "__doc__":
                found.append(Literal(tree.body[0].lineno, ast.get_docstring(tree, clean=False) or ""))
    return found


# ---- shell ----

SHELL_TOKEN = re.compile(r"""(?<![^\s;])\#[^\n]*|\\.|'(?P<single>[^']*)'|["()]"""
                         r"""|\b(?:echo|warn|refuse)\ (?P<bare>[\w ,.]*[\w.])(?=\ *(?:$|[;>|&)]))""", re.S | re.M)
SHELL_QUOTED_PART = re.compile(r"""(?P<text>[^"\\$]+|\\.)|\$\{[^}]*\}|\$\(|\$\w*""", re.S)
AWK_COMMAND = re.compile(r"\bawk\b(?:[^\n|']|\\\n)*\Z")
AWK_TOKEN = re.compile(r'(?<!\S)#.*|"(?P<text>(?:[^"\\\n]|\\.)*)"')


def read_double_quoted(source, position, found):
    """position is behind the first quote. Returns the text, and the position behind the last quote."""
    text = ""
    while part := SHELL_QUOTED_PART.match(source, position):
        text += part["text"] or HOLE
        position = read_shell(source, part.end(), found, is_nested=True) if part[0] == "$(" else part.end()
    return text, position + 1


def read_shell(source, position, found, is_nested=False):
    """Reads to the end or, within a $(, to its closing parenthesis. Returns the position behind that."""
    depth = 0
    while token := SHELL_TOKEN.search(source, position):
        position, text = token.end(), token["single"] or token["bare"]
        if token[0] == '"':
            text, position = read_double_quoted(source, position, found)
        elif token[0] in "()":
            depth += 1 if token[0] == "(" else -1
            if is_nested and depth < 0:
                return position
        if token["single"] and AWK_COMMAND.search(source, 0, token.start()):
            found += [Literal(line_at(source, inner.start()), inner["text"])
                      for inner in AWK_TOKEN.finditer(source, token.start(), position) if inner["text"]]
        elif text:
            found.append(Literal(line_at(source, token.start()), text))
    return len(source)


def of_shell(source):
    """Also the arguments of a message that has no quotes. A program for awk is code, so only its own strings count."""
    found = []
    read_shell(source, 0, found)
    return found
