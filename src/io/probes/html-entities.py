# SPDX-License-Identifier: LGPL-2.1-or-later
"""Prints the character references of HTML, which Python knows, as a sorted table for html-text.c."""

import html
import html.entities

# Browsers read these numbers as Windows-1252.
numbered = {f"#{number}": html.unescape(f"&#{number};") for number in range(0x80, 0xa0)}

print('#include "probes/html-text.h"\n\nconst HtmlEntity html_entities[] = {')
for name, text in sorted({**html.entities.html5, **numbered}.items()):
    escaped = "".join(f"\\x{byte:02x}" for byte in text.encode())
    print(f'        {{ "{name}", "{escaped}" }},')
print("};\nconst size_t html_n_entities = G_N_ELEMENTS(html_entities);")
