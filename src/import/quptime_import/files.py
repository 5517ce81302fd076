# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads the files of the input. No error quotes a line, because it may have a secret."""

import glob
import json
import pathlib
import re
from typing import TYPE_CHECKING, Any

import yaml  # type: ignore[import]

from .source import Skip, Unreadable

FILE_MAX_BYTES = 64 * 1024 * 1024
DEPTH_MAX = 100
PAIRS_MAX = 1000000  # of one mapping, which merge keys can multiply
# What people leave in a line, and the parsers describe in their own terms.
YAML_SLIPS = {r"^ *\t": "indented with a tab instead of spaces", "\xa0": "a no-break space instead of a space",
              "^```": "a fence of Markdown; remove the line"}
JSON_SLIPS = {"^```": "a fence of Markdown; remove the line", "^(//|/\\*|#)": "JSON has no comments",
              r"^[\]}]": "a comma or colon without a value after it"}

if TYPE_CHECKING:
    from yaml import SafeLoader as BaseLoader
else:
    BaseLoader = getattr(yaml, "CSafeLoader", yaml.SafeLoader)


class Loader(BaseLoader):
    """Leaves each value a text, as Go does for a field of that type. YAML 1.1 would convert 23:00, 0123 and "no"."""

    yaml_implicit_resolvers = {
        first: [(tag, regex) for tag, regex in resolvers if tag.endswith((":null", ":merge"))]
        for first, resolvers in yaml.SafeLoader.yaml_implicit_resolvers.items()}

    def __init__(self, text: str) -> None:
        super().__init__(text)
        self.flattened: set[int] = set()

    def flatten_mapping(self, node: Any) -> None:
        if id(node) in self.flattened:
            return
        self.flattened.add(id(node))
        lines: dict[str, int] = {}
        for key, _ in node.value:
            if isinstance(key.value, str) and key.value != "<<":
                if key.value in lines:
                    raise yaml.MarkedYAMLError(problem=f"duplicate key, first used in line {lines[key.value]}",
                                               problem_mark=key.start_mark)
                lines[key.value] = key.start_mark.line + 1
        super().flatten_mapping(node)
        if len(node.value) > PAIRS_MAX:
            raise yaml.MarkedYAMLError(problem="too many merged keys", problem_mark=node.start_mark)


def read_bytes(path: pathlib.Path) -> bytes:
    with open(path, "rb") as file:
        data = file.read(FILE_MAX_BYTES + 1)
    if len(data) > FILE_MAX_BYTES:
        raise Unreadable(f"{path} is larger than {FILE_MAX_BYTES >> 20} MiB. Split it.")
    return data


def decode(data: bytes, path: pathlib.Path) -> str:
    try:
        return data.decode("utf-8-sig")
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        raise Unreadable(f"{path}:{line}: the text is not UTF-8. Save the file as UTF-8.") from error


def read_text(path: pathlib.Path) -> str:
    return decode(read_bytes(path), path)


def slip_in(text: str, slips: dict[str, str]) -> str | None:
    return next((problem for regex, problem in slips.items() if re.search(regex, text)), None)


def check_depth(text: str) -> None:
    """libyaml builds the tree by recursion, without a limit."""
    depth = 0
    for event in yaml.parse(text, Loader):
        depth += isinstance(event, yaml.CollectionStartEvent) - isinstance(event, yaml.CollectionEndEvent)
        if depth > DEPTH_MAX:
            raise yaml.MarkedYAMLError(problem=f"more than {DEPTH_MAX} levels", problem_mark=event.start_mark)


def parse_documents(text: str, path: pathlib.Path) -> list[Any]:
    try:
        check_depth(text)
        return [document for document in yaml.load_all(text, Loader) if document is not None]
    except yaml.MarkedYAMLError as error:
        line = error.problem_mark.line if error.problem_mark else 0
        lines = text.split("\n")
        # The parser notices a key without a space after its colon only in the next line.
        problem = (slip_in("".join(lines[line:line + 1]), YAML_SLIPS) or
                   slip_in("".join(lines[line - 1:line]), {":\xa0": "a no-break space after a colon in the line above"})
                   or re.sub(r" '[^']{2,}'$", "", error.problem or ""))
        raise Unreadable(f"{path}:{line + 1}: not valid YAML: {problem}.") from error
    except yaml.YAMLError as error:
        raise Unreadable(f"{path} is not valid YAML: it contains a control character.") from error


def parse_yaml(text: str, path: pathlib.Path) -> Any:
    documents = parse_documents(text, path)
    if len(documents) > 1:
        raise Unreadable(f'{path} has several YAML documents. Remove the "---" between them, or split the file.')
    return documents[0] if documents else None


def parse_json(text: str, path: pathlib.Path) -> Any:
    try:
        return json.loads(text, parse_float=lambda number: int(number[:-2]) if number.endswith(".0") else float(number))
    except json.JSONDecodeError as error:
        problem = slip_in(text[error.pos:error.pos + 3], JSON_SLIPS) if text.strip() else "the file is empty"
        raise Unreadable(f"{path}:{error.lineno}: not valid JSON: {problem or error.msg}.") from error


def read_yaml(path: pathlib.Path) -> Any:
    return parse_yaml(read_text(path), path)


def unpack(path: pathlib.Path, keys: str) -> list[tuple[pathlib.Path, str]]:
    """The file itself, or the files in its ConfigMaps and Secrets of Kubernetes that have one of the keys."""
    text = read_text(path)
    if not re.search(r"""^[ -]{0,12}["']?kind["']?: *["']?(ConfigMap|Secret)\b""", text, re.M):
        return [(path, text)]
    documents = [document for document in parse_documents(text, path) if isinstance(document, dict)]
    if not any("kind" in document for document in documents):
        return [(path, text)]
    key = re.compile(rf"""^ *["']?({keys.replace(' ', '|')})["']?:""", re.M)
    return [(path.with_name(f"{path.name}[{pathlib.PurePath(str(name)).name}]"), content)
            for document in documents for item in document.get("items") or [document]
            for name, content in sorted((item.get("stringData") or item.get("data") or {}).items())
            if isinstance(content, str) and key.search(content)]


def no_config_map(path: pathlib.Path, keys: str) -> Unreadable:
    return Unreadable(f'No ConfigMap in {path} has a file with "{keys.split()[0]}". See quptime-import(1).')


def read_mapping(path: pathlib.Path, keys: str, program: str) -> dict[str, Any]:
    found = unpack(path, keys)
    if not found:
        raise no_config_map(path, keys)
    if found[1:]:
        raise Unreadable(f"{path} has several configurations of {program}. Split the file.")
    return top_mapping(parse_yaml(found[0][1], found[0][0]), path, keys, program)


def top_mapping(document: Any, path: pathlib.Path, keys: str, program: str) -> dict[str, Any]:
    """The document must have one of the keys."""
    if document is None:
        raise Unreadable(f"{path} is empty.")
    if not isinstance(document, dict) or not any(key in document for key in keys.split()):
        raise Unreadable(f'{path} has no "{keys.split()[0]}" at its top level, so it is not a file of {program}. '
                         "See quptime-import(1).")
    return document


def find(directory: pathlib.Path, pattern: str) -> list[pathlib.Path]:
    """The path may be one in a container. So if it matches nothing, its end is tried below the directory."""
    parts = pathlib.PurePath(pattern).parts
    for first in range(len(parts)):
        if found := glob.glob(str(pathlib.Path(glob.escape(str(directory)), *parts[first:]))):
            return sorted(map(pathlib.Path, found))
    return []


def read_named(directory: pathlib.Path, name: str) -> str:
    """The content of a file that a setting names, such as a certificate."""
    if not name:
        return ""
    try:
        return read_text((find(directory, glob.escape(name)) or [directory / name])[0]).rstrip("\r\n")
    except OSError as error:
        raise Skip(f"cannot read {name}: {error.strerror}") from error
    except Unreadable as error:
        raise Skip(str(error)) from error
