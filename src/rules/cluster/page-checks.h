/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Which checks a status page shows. Each check appears once: a name takes precedence over a tag, and a group
 * over the page's own lists. */

#include "cluster/value.h"
#include "model/page-look.h"
#include "model/tags.h"

/* All members are borrowed from the value and the page. */
typedef struct PageCheck {
        const Check *check;
        const char *group; /* NULL: above the first group */
        const char *label;
        bool is_labelled; /* otherwise the label is the name of the check */
} PageCheck;

/* Of PageCheck, in the order of the page, at most PAGE_CHECKS_MAX: tagged checks give way to named ones.
 * The caller frees the array. ret_omitted may be NULL. */
GArray *page_checks(const Value *value, const Page *page, size_t *ret_omitted);
/* page_checks() visits all checks, so 256 pages among 20,000 checks would take five million steps. A caller
 * that goes through all pages makes this index of the checks once. The caller frees it. */
Selectors *checks_by_tag(const Value *value);
/* by_tag: of the same value, or NULL. */
GArray *page_checks_indexed(
                const Value *value, const Selectors *by_tag, const Page *page, size_t *ret_omitted);
bool page_shows_any(const Value *value, const Page *page, char *const *check_ids);
/* Whether the page names the check, or one of its tags. Only then can it show the check, or follow its
 * state. This visits no other check. check may be NULL. */
bool page_selects_check(const Page *page, const Check *check);
bool page_selects_tags(const Page *page, char *const *tags);
/* Whether this change of a check can change page_checks(). old or check is NULL if it was added or
 * removed. */
bool page_checks_may_differ(const Page *page, const Check *old, const Check *check);
/* shown: of page_checks(). No service is marked as down. The caller frees the result. */
PageLook *page_look_of(const Page *page, const GArray *shown);
/* The second check that degrades this one on the page, or NULL. */
const Check *page_degrader_of(const Value *value, const Page *page, const Check *check);
/* Of PageBadge: an address for the label of each shown check, then the other ones that the page keeps. Equal
 * labels get "api", "api-2" and so on. The array frees its elements. */
GPtrArray *page_badges(const Page *page, const GArray *shown);
/* The ID of the check that has this address, or NULL. */
const char *page_badge_owner(const GPtrArray *badges, const char *name);
