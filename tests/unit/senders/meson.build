# SPDX-License-Identifier: LGPL-2.1-or-later
smtp_test_dep = declare_dependency(
        dependencies: shell_dep,
        compile_args: '-DSERVER="@0@"'.format(meson.current_source_dir() / 'smtp-server.py'),
)
webhook_test_dep = declare_dependency(
        dependencies: shell_dep,
        compile_args: '-DSERVER="@0@"'.format(meson.current_source_dir() / 'webhook-server.py'),
)

unit_tests += [
        ['senders-smtp-session', files('test-smtp-session.c'), shell_dep],
        ['senders-smtp-offer', files('test-smtp-offer.c'), shell_dep],
        ['senders-webhook', files('test-webhook.c'), webhook_test_dep],
        ['senders-webhook-answer', files('test-webhook-answer.c'), shell_dep],
        ['senders-mail', files('test-mail.c'), shell_dep],
        ['senders-smtp', files('test-smtp.c'), smtp_test_dep],
]
