# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'comparison.c',
        'decode.c',
        'decoder.c',
        'encode.c',
        'frame.c',
        'json-path.c',
        'json-writer.c',
        'scan.c',
)
