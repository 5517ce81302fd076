/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A status page of the cluster configuration: which checks are public, and under which names. */

#include "model/field.h"

typedef struct PageGroup {
        char *name;
        char **checks; /* IDs or names */
        char **tags;
} PageGroup;
DECLARE_OBJECT(PageGroup, page_group);

/* The public name of a check. A label does not put the check on the page. */
typedef struct PageLabel {
        char *check; /* ID or name */
        char *label;
} PageLabel;
DECLARE_OBJECT(PageLabel, page_label);

#define PAGE_DEGRADERS_MAX 100

/* The service of `check` is degraded while it is up and `by` is down. This puts neither on the page. */
typedef struct PageDegrader {
        char *check; /* ID or name, like `by` */
        char *by;
} PageDegrader;
DECLARE_OBJECT(PageDegrader, page_degrader);

/* A link in the header of the page. */
typedef struct PageLink {
        char *text;
        char *url;
} PageLink;
DECLARE_OBJECT(PageLink, page_link);

/* The length of "http://", "https://" or "mailto:" at the start of the text, or 0. A page links to nothing
 * else. */
size_t page_link_scheme(const char *text);

/* The address badge/NAME.svg. */
typedef struct PageBadge {
        char *name;
        char *check; /* ID */
} PageBadge;
DECLARE_OBJECT(PageBadge, page_badge);

/* "Shop API (EU)" becomes "shop-api-eu", which is safe as a file name. The caller frees it. */
char *page_badge_name(const char *label);

/* A stored reference may name no check. Readers skip it. */
typedef struct Page {
        char *id;
        char *name; /* a part of the address: letters, digits, "-" and "_" */
        char *title;
        char *description;
        GPtrArray *links;  /* of PageLink */
        char *url;         /* where visitors reach the page */
        bool only_by_name; /* it is not served at the root of the URL's host */
        bool noindex;      /* search engines are asked not to list it */
        char *time_zone;   /* of tzdata; empty: UTC */
        char *language;    /* a tag such as "de" or "pt-BR"; empty: English */
        char *words;       /* phrases that replace those of the language: model/page-words.h */
        usec_t after_usec; /* shorter outages get no incident */
        char **checks;     /* with `tags`: the checks above the first group */
        char **tags;
        GPtrArray *groups; /* of PageGroup */
        char **folded;     /* names of the groups that are shown as one row; others are ignored */
        GPtrArray *labels; /* of PageLabel */
        /* of PageDegrader */
        GPtrArray *degraded_by;
        /* of PageBadge: addresses that the labels no longer give; cluster/plan-badges.c */
        GPtrArray *badges;
        char *logo; /* a data URL */
        char *css;
        char *origin; /* the ID of the cluster from which the feed's IDs derive; empty: this one */
        uint64_t order;
        uint64_t revision;
} Page;
DECLARE_OBJECT(Page, page);

/* Whether the page's URL is the root of a host, as "https://status.example.org" is. */
bool page_has_root_url(const Page *page);
/* Whether the page asks to be served at that root, where visitors need not know its name. */
bool page_is_at_root(const Page *page);
/* The page that is served at the root for which `page` asks: the first one with that host. NULL: it asks for
 * none. pages: in their order; `page` stands for the entry with its ID, or else comes last. */
const Page *page_root_owner(const GPtrArray *pages, const Page *page);

bool page_has_group(const Page *page, const char *name);

/* Whether a list of checks, a label or `degraded_by` has exactly this text. */
bool page_names_check(const Page *page, const char *id_or_name);
