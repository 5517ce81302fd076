/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Histories up to level 12 have only sentences, and so have some documented members of D-Bus replies. These
 * functions make them easier to read, and no decision depends on them. It is the only part of former/ that
 * clients use. */

/* "no beat within 20m0s" becomes "no beat within 20m". The output of a job or server stays as it is. Accepts
 * nullptr. The caller frees the result. */
[[nodiscard]] char *screen_text_from_phrase(const char *detail);
/* The causes of an incident in the order of their appearance, each once. A finding of a server is a cause of
 * its own. Both arguments may be nullptr. The caller frees the result. */
[[nodiscard]] char **causes_from_phrases(const char *first, char *const *later);
