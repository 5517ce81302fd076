# SPDX-License-Identifier: LGPL-2.1-or-later
room_sources = files(
        'acknowledge.c',
        'answer.c',
        'container.c',
        'form-fields.c',
        'hang-watch.c',
        'history.c',
        'json.c',
        'measurements.c',
        'methods.c',
        'own-certificate.c',
        'paths.c',
        'rows.c',
        'suggestion.c',
        'tag-filter.c',
        'trial.c',
)
