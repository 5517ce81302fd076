# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['config-connection-string', files('test-connection-string.c'), shell_dep],
        ['config-error-text', files('test-error-text.c'), pure_dep],
        ['config-turns', files('test-turns.c'), pure_dep],
        ['config-warnings', files('test-warnings.c'), pure_dep],
        ['config-form-refusals', files('test-form-refusals.c'), pure_dep],
        ['config-hand-edit', files('test-hand-edit.c'), pure_dep],
        ['config-input', files('test-input.c'), pure_dep],
        ['config-merge', files('test-merge.c'), pure_dep],
        ['config-possible', files('test-possible.c'), pure_dep],
        ['config-relink', files('test-relink.c'), pure_dep],
        ['config-settings', files('test-settings.c'), pure_dep],
        ['config-starttls', files('test-starttls.c'), pure_dep],
        ['config-validate', files('test-validate.c'), pure_dep],
        ['config-yaml-json', files('test-yaml-json.c'), pure_dep],
        ['config-yaml', files('test-yaml.c'), pure_dep],
        ['config-zones', files('test-zones.c'), pure_dep],
]

test(
        'config-manuals',
        executable('test-config-manuals', 'test-manuals.c', dependencies: pure_dep),
        args: ['--tap'] + yaml_manuals,
        suite: 'unit',
        protocol: 'tap',
)

test('config-facts', python, args: ['-B', files('test_facts.py')], suite: ['unit', 'plain'], protocol: 'tap', timeout: 300)
