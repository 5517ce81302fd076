/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the security policy of a status page (page/page.h) blocks of the page's own style sheet. */

#define PAGE_CSS_REMEDY "use installed fonts, and images in data: URLs"

/* A warning that names the first such part, or NULL. The caller frees it. */
char *page_css_warning(const char *page_name, const char *css);
