# SPDX-License-Identifier: LGPL-2.1-or-later
pure_sources += files('comparisons.c', 'members.c', 'presets.c', 'reasons.c', 'screen-text.c', 'sentences.c')
shell_sources += files('format0.c', 'layout.c', 'mark.c')
