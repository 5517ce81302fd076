#!/usr/bin/python3
# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints a script without its comments as C, with the policy that allows only this script: embed-script.py FILE"""

import base64
import hashlib
import json
import pathlib
import re
import sys

COMMENT = re.compile(r"(^| )// .*|/\*\*.*?\*/ ?")

lines = (COMMENT.sub("", line).strip() for line in pathlib.Path(sys.argv[1]).read_text("ascii").splitlines())
script = "\n".join(filter(None, lines))
digest = base64.b64encode(hashlib.sha256(script.encode()).digest()).decode()

print('#include "page/formats.h"')
print('#include "page/page.h"')
print(f"const char html_script[] = {json.dumps(script)};")
print(f"""const char page_index_policy[] = PAGE_SECURITY_POLICY "; script-src 'sha256-{digest}'";""")
