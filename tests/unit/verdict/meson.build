# SPDX-License-Identifier: LGPL-2.1-or-later
unit_tests += [
        ['verdict-knowledge', files('test-knowledge.c'), cluster_dep],
        ['verdict-certificates', files('test-certificates.c'), pure_dep],
        ['verdict-coordinator', files('test-coordinator.c'), pure_dep],
        ['verdict-evidence', files('test-evidence.c'), pure_dep],
        ['verdict-failed-login', files('test-failed-login.c'), pure_dep],
        ['verdict-logins', files('login-app.c', 'login-world.c', 'test-logins.c'), pure_dep],
        ['verdict-lookup', files('test-lookup.c'), pure_dep],
        ['verdict-recent', files('test-recent.c'), pure_dep],
        ['verdict-session', files('test-session.c'), pure_dep],
        ['verdict-verdict', files('sim.c', 'test-verdict.c'), pure_dep],
        ['verdict-property', files('test-property.c'), pure_dep],
        ['verdict-view', files('sim.c', 'test-view.c'), pure_dep],
]
