# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['api-paths', files('test-paths.c'), ctl_dep],
        ['api-form-fields', files('test-form-fields.c'), ctl_dep],
        ['api-hang-watch', files('test-hang-watch.c'), ctl_dep],
        ['api-json', files('test-json.c'), ctl_dep],
        ['api-rows', files('test-rows.c'), ctl_dep],
]

test(
        'api-suggestion',
        executable('test-api-suggestion', 'test-suggestion.c', dependencies: ctl_dep),
        args: ['--tap', files('../../data/import/names.txt')],
        suite: 'unit',
        protocol: 'tap',
)
