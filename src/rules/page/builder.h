/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Collects the public data of one page: the present from the cluster state, then the past from the history.
 * Only this code decides what becomes public. A builder borrows nothing, so it may pass to another
 * thread. */

#include "cluster/value.h"
#include "history/check-past.h"
#include "model/page-data.h"
#include "model/status-note.h"
#include "verdict/knowledge.h"

typedef struct PageBuilder PageBuilder;

typedef struct PagePresent {
        const Value *value;
        usec_t now;           /* CLOCK_REALTIME */
        usec_t unknown_since; /* as in PageData */
        Knowledge (*know)(const char *check_id, const void *userdata);
        const void *userdata;
        const struct Selectors *by_tag; /* checks_by_tag() of the value, or NULL */
} PagePresent;

PageBuilder *page_builder_new(const Page *page, const PagePresent *present);
PageBuilder *page_builder_free(PageBuilder *builder);
DEFINE_CLEANUP(PageBuilder, page_builder_free);

/* What to read from the history. Set the notes first, because an open thread can make it longer. */
Interval page_builder_range(const PageBuilder *builder);
const char *page_builder_check(const PageBuilder *builder, unsigned index); /* its ID; NULL after the last */
const char *page_builder_degrader(
                const PageBuilder *builder, unsigned index); /* its second check, or NULL */
/* The impact that fits the present state of that service. */
NoteImpact page_builder_impact(const PageBuilder *builder, unsigned index);

/* Each of these replaces what an earlier call has set. until: that of present_history(). */
void page_builder_set_history(PageBuilder *builder, int64_t since, bool complete);
/* A restored window is new to its cluster, but the history has the ID and dates that readers have seen.
 * events: of DatedEvent, all of SCOPE_ANNOUNCEMENTS. */
void page_builder_set_announcements(PageBuilder *builder, const ClusterPast *past, const GArray *events);
/* Call this before page_builder_set_past(). */
void page_builder_set_degrader_past(
                PageBuilder *builder, unsigned index, const CheckPast *past, int64_t until);
void page_builder_set_past(PageBuilder *builder, unsigned index, const CheckPast *past, int64_t until);
void page_builder_set_hours(
                PageBuilder *builder, unsigned index, GPtrArray *hours); /* of PageHour, consumed */
void page_builder_set_notes(PageBuilder *builder, GPtrArray *notes);     /* of notes_current(), consumed */

/* Call this once. Without a history, the page says that it lacks the past. The caller frees the result. */
PageData *page_builder_finish(PageBuilder *builder);
