# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['api-paths', files('test-paths.c'), ctl_dep],
        ['api-form-fields', files('test-form-fields.c'), ctl_dep],
        ['api-json', files('test-json.c'), ctl_dep],
]
