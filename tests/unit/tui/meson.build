# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['tui-canvas', files('test-canvas.c'), ctl_dep],
        ['tui-actions', files('test-actions.c', '../client/server.c'), ctl_dep],
        ['tui-history', files('test-history.c', '../client/server.c'), ctl_dep],
        ['tui-text-editor', files('test-text-editor.c'), ctl_dep],
        ['tui-layout', files('test-layout.c'), ctl_dep],
        ['tui-form', files('test-form.c'), ctl_dep],
        ['tui-object-form', files('test-object-form.c'), ctl_dep],
        ['tui-list', files('test-list.c'), ctl_dep],
        ['tui-popup', files('test-popup.c'), ctl_dep],
        ['tui-view', files('test-view.c'), ctl_dep],
]
