#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""No module of the page or of the importer imports itself, directly or through others.

    imports.py ROOT [PATH…]     with paths, only the page or the importer, whichever has one of them

An import that happens later counts like any other: import() in JavaScript, and an import within a function in Python.
It changes when a module is loaded, but not what the module needs. So the path of import() must be one plain string.
An import in a JSDoc comment names only a type, and does not count.
"""

import ast
import os
import re
import sys
from pathlib import Path

import literals
from rooms import report, walk

IMPORTER = "src/import/quptime_import"


def imports_of_javascript(path, source):
    """Yields (line, path). The path is None if it is computed."""
    for literal in literals.of_javascript(source):
        if not re.search(r"(?<! \.) (from|import|import \()$", literal.before):
            continue
        target = os.path.normpath(os.path.join(os.path.dirname(path), literal.text))
        yield literal.line, None if literal.text == literals.HOLE else target


def imports_of_python(path, source):
    """Yields (line, path) for the modules of the package, which has no folders."""
    package = os.path.basename(IMPORTER)
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            names = [alias.name for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            module = ".".join(filter(None, [node.level and package, node.module]))
            names = [f"{module}.{alias.name}" for alias in node.names]
        else:
            continue
        for module in {name.split(".")[1] for name in names if name.startswith(f"{package}.")}:
            yield node.lineno, f"{os.path.dirname(path)}/{module}.py"


PARTS = [("src/cockpit", ".js", imports_of_javascript), (IMPORTER, ".py", imports_of_python)]


def shortest_circle(graph, start):
    """The modules from start back to start, or None."""
    trails, seen = [[start]], set()
    for trail in trails:
        for target in sorted(graph[trail[-1]] - seen):
            if target == start:
                return [*trail, start]
            seen.add(target)
            trails.append([*trail, target])
    return None


def check_circles(graph):
    """One import can close many circles. The shortest ones show it best, so no module is named twice."""
    named = set()
    for circle in sorted(filter(None, (shortest_circle(graph, path) for path in graph)), key=len):
        if named.isdisjoint(circle):
            named.update(circle)
            yield (f"{' -> '.join(circle)}: modules in a circle. Move what they share into a module that imports none "
                   "of them, or pass it as an argument.")


def check_part(root, paths, imports_of):
    graph = {path: set() for path in paths}
    for path in paths:
        for line, target in imports_of(path, Path(root, path).read_text(encoding="utf-8")):
            if target in graph:
                graph[path].add(target)
            elif target:
                yield f"{path}:{line}: imports {target}, which does not exist"
            else:
                yield f"{path}:{line}: the path of import() is computed; write it as one plain string"
    yield from check_circles(graph)


def main():
    root, chosen = sys.argv[1], sys.argv[2:]
    complaints, n_modules = [], 0
    for folder, suffix, imports_of in PARTS:
        if chosen and not any(folder.startswith(path) or path.startswith(folder) for path in chosen):
            continue
        paths = [f"{folder}/{path}" for path in walk(os.path.join(root, folder), [suffix])]
        complaints += check_part(root, paths, imports_of) if paths else [f"{folder}: found no file to read"]
        n_modules += len(paths)
    return report(complaints, f"imports of {n_modules} modules", n_modules)


if __name__ == "__main__":
    sys.exit(main())
