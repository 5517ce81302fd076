# SPDX-License-Identifier: LGPL-2.1-or-later
# Spin models of the register, and each with a rule taken away; README.md. They need no build of quptime.
test(
        'model',
        python,
        args: ['-B', files('run.py'), '--tap'],
        suite: ['model', 'plain', 'release'],
        protocol: 'tap',
        timeout: 1800,
)
