# SPDX-License-Identifier: LGPL-2.1-or-later
# style.css becomes one string, without its comment and its line breaks. It must contain no backslash.
style = configuration_data()
style.set_quoted('STYLE', ' '.join(import('fs').read('style.css').split('*/')[1].split()))

# The installed languages are examples for --words.
language_files = files('languages/de.txt', 'languages/en.txt', 'languages/es.txt', 'languages/fr.txt')
install_data(language_files, install_dir: get_option('datadir') / 'quptime' / 'languages')

script = custom_target(
        output: 'script.c',
        input: 'keep-place.js',
        command: [find_program('/usr/bin/python3'), files('embed-script.py'), '@INPUT@'],
        capture: true,
)

room_sources = files(
        'badge.c',
        'builder.c',
        'claims.c',
        'course.c',
        'degraded.c',
        'editions.c',
        'feed.c',
        'html-services.c',
        'html.c',
        'incidents.c',
        'languages.c',
        'links.c',
        'notes.c',
        'page.c',
        'parts.c',
        'planned-work.c',
        'preview.c',
        'resolution.c',
        'sequel.c',
        'spans.c',
        'spells.c',
        'summary.c',
        'view-steps.c',
        'view-time.c',
        'view-words.c',
        'view.c',
        'writer.c',
) + [configure_file(input: 'style.c.in', output: 'style.c', configuration: style), script]
