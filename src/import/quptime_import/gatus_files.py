# SPDX-License-Identifier: LGPL-2.1-or-later
"""Reads a configuration of Gatus as Gatus does: one file, or all YAML files below a directory."""

import os
import pathlib
import re
from typing import Any

from . import files
from .result import Result
from .source import UNSET, Unreadable

KEYS = "endpoints external-endpoints services suites alerting"


def variable(result: Result, found: re.Match[str], is_comment: bool) -> str:
    def note(text: str) -> None:
        if not is_comment:
            result.note(text)

    def value_of(key: str, fallback: str) -> str:
        if key in os.environ and not is_comment:
            result.variables[key] = os.environ[key]
        return os.environ.get(key, fallback)

    name = found["name"]
    if found[0] == "$$":
        return "$"
    if name is None:  # without braces, the name may be the rest of a password, so it is not shown
        if found["flux"] and found["bare"] not in os.environ:
            note("$$NAME is now the text $NAME, as in Gatus; if Flux fills in this file, set the variable")
            return found[0][1:]
        return value_of(found[0].lstrip("$"), UNSET.format(""))
    if found["flux"]:
        note("$${NAME} was read as a variable, as after Flux; Gatus alone reads it as the text ${NAME}")
    if default := re.fullmatch(r"(\w+):[-=](.*)", name):
        note(f"Gatus knows no default for the variable {default[1]}; it now applies as in a shell")
        return value_of(default[1], "") or default[2]
    if not re.fullmatch(r"\w+", name):
        note("a ${…} that is not the name of a variable is empty, as in Gatus")
        return ""
    return value_of(name, UNSET.format(name))


def expand(result: Result, text: str) -> str:
    """Go's os.ExpandEnv(), with $$ for a dollar sign."""
    regex = re.compile(r"\$(?:(?P<flux>\$)?(?:\{(?P<name>[^}]*)\}|(?P<bare>[A-Z][A-Z0-9_]+\b))|\$|[A-Za-z_]\w*|"
                       r"[0-9*#@!?-])", re.A)

    def expand_line(line: str) -> str:
        end = comment.start() if (comment := re.search(r"(^|\s)#", line)) else len(line)
        return regex.sub(lambda found: variable(result, found, is_comment=found.start() > end), line)

    return "\n".join(expand_line(line) if "$" in line else line for line in text.split("\n"))


def merge(into: dict[str, Any], other: dict[str, Any], path: pathlib.Path, prefix: str = "") -> None:
    """Mappings are merged and lists are appended. Anchors may share the values, so these are copied."""
    for key, value in other.items():
        if into.get(key) is None and isinstance(value, dict | list):
            into[key] = type(value)()
        if isinstance(value, dict) and isinstance(into[key], dict) and prefix.count(".") < 3:
            merge(into[key], value, path, f"{prefix}{key}.")
        elif isinstance(value, list) and isinstance(into[key], list):
            into[key] += value
        elif not into.get(key):
            into[key] = value
        elif value is not None:
            raise Unreadable(f"{path} sets {prefix}{key} again, which Gatus rejects. Keep it in one file.")


def without_helm(document: Any) -> Any:
    """The chart has the configuration under "config", and a HelmRelease has that under spec.values."""
    for key in "spec", "values", "config":
        if isinstance(document, dict) and document.keys().isdisjoint(KEYS.split()):
            document = document[key] if isinstance(document.get(key), dict) else document
    return document


def read(result: Result, path: pathlib.Path) -> dict[str, Any]:
    # Kubernetes keeps second copies below ..data
    paths = [file for file in sorted(path.rglob("*")) if file.suffix in (".yaml", ".yml") and file.is_file() and
             ".." not in str(file.relative_to(path))] if path.is_dir() else [path]
    texts = [found for file in paths for found in files.unpack(file, f"{KEYS} maintenance")]
    if paths and not texts:
        raise files.no_config_map(path, KEYS)
    merged: dict[str, Any] = {}
    for file, text in texts:
        document = without_helm(files.parse_yaml(expand(result, text), file))
        if file == path:
            return files.top_mapping(document, path, KEYS, "Gatus")
        if not isinstance(document, dict | None):
            raise Unreadable(f"{file} is not a mapping, so Gatus rejects it. Move it out of the directory.")
        merge(merged, document or {}, file)
    return files.top_mapping(merged, path, KEYS, "Gatus")
