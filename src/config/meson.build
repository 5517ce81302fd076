# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'diagnostic.c',
        'diff.c',
        'extra-fields.c',
        'hand-edit.c',
        'host.c',
        'import-qu.c',
        'merge.c',
        'secrets.c',
        'validate-address.c',
        'validate-dependencies.c',
        'validate-document.c',
        'validate.c',
        'yaml-json.c',
        'yaml-scalar.c',
        'yaml-tree.c',
        'yaml.c',
)
