#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints languages as a C table: embed.py FILE…"""

import pathlib
import sys

print('#include "model/page-words.h"')
print("const PageLanguage page_languages[] = {")
for path in map(pathlib.Path, sys.argv[1:]):
    literal = "".join(f"\\{byte:03o}" for byte in path.read_bytes())
    print(f'{{ "{path.stem}", "{literal}" }},')
print("{} };")
