# SPDX-License-Identifier: LGPL-2.1-or-later
# House rules that a program can check; docs/development/hacking.md tells them. Each lint must refuse its examples in bad/.
lint_root = meson.project_source_root()
quick_lint = ['lint', 'plain', 'basic']

foreach lint : [
        ['includes', 'includes.py', []],
        ['imports', 'imports.py', []],
        ['phrases', 'phrases.py', []],
        ['spdx', 'spdx.py', []],
        ['format-plain', 'format.py', []],
        ['journal', 'journal.py', []],
        ['bus', 'bus.py', []],
        ['api', 'api.py', []],
        ['man', 'man.py', [interfaces_manual] + yaml_manuals + page_manuals],
        ['named-tests', 'named_tests.py', []],
        ['words', 'words.py', []],
]
        test('lint-' + lint[0], python, args: [files(lint[1]), lint_root] + lint[2], suite: quick_lint, timeout: 600)
endforeach
test('lint-format-exact', python, args: [files('format.py'), lint_root, '--exact'], suite: ['lint', 'plain'], timeout: 600)

test(
        'lint-generated-client',
        files('generated_client.sh')[0],
        args: [lint_root] + cc.cmd_array(),
        suite: quick_lint,
        timeout: 300,
)
# Not "plain", so that it runs with both compilers.
test(
        'lint-field-types',
        python,
        args: [files('field_types.py'), lint_root] + cc.cmd_array(),
        suite: ['lint', 'basic'],
        timeout: 300,
)
test('lint-joined-script', files('joined_script.sh')[0], args: lint_root, suite: quick_lint, timeout: 300)
test('lint-old-files', python, args: [files('new_files.py'), lint_root, 'list'], suite: quick_lint, timeout: 300)
foreach linter : ['clang-tidy', 'flake8', 'mypy', 'shellcheck', 'eslint', 'tsc']
        args = linter == 'clang-tidy' ? [meson.project_build_root()] : []
        test(
                'lint-' + linter,
                python,
                args: [files('new_files.py'), lint_root, linter] + args,
                suite: ['lint', 'plain'] + (linter == 'clang-tidy' ? ['background'] : []),
                timeout: 1800,
        )
endforeach

test('install-page-linters', python, args: files('test_install_page_linters.py'), suite: ['lint', 'plain'], timeout: 300)
test(
        'lint-lints',
        python,
        args: [files('test_lints.py')] + cc.cmd_array(),
        suite: ['lint', 'plain'],
        protocol: 'tap',
        timeout: 900,
)

# a sanitizer or a coverage counter calls what it needs: the plain build is the one to look at
if not sanitized and not get_option('b_coverage')
        test('lint-purity', python, args: [files('purity.py'), libquptime_pure], suite: quick_lint, timeout: 300)
        libraries = [libquptime_pure, libquptime_api, libquptime_shell, libquptime_ctl, libquptime_applet]
        libraries += libsoup_server.found() ? [libquptime_http] : []
        test('lint-circles', python, args: [files('circles.py'), lint_root, libraries], suite: quick_lint, timeout: 300)
        test('lint-network', python, args: [files('network.py'), quptimed], suite: quick_lint, timeout: 300)
endif
