# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'alert-trial.c',
        'diagnosis-alerts.c',
        'diagnosis-checks.c',
        'diagnosis-files.c',
        'diagnosis-history.c',
        'diagnosis-host.c',
        'diagnosis-pages.c',
        'diagnosis.c',
        'explain.c',
        'finding.c',
        'guard-check.c',
        'hasten.c',
        'lines.c',
        'reach.c',
        'trial-probes.c',
        'trial.c',
)
