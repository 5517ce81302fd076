/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Fills a PageBuilder: with the present on the loop, and with the past in a query of archive/archive.h. */

#include "archive/database.h"
#include "history/present.h"
#include "page/builder.h"

/* value: the cluster state that has the page; it may be only planned. by_tag: as in PagePresent. The caller
 * frees the result. */
PageBuilder *page_reading_begin(const KnowledgeNow *now, const Value *value, const struct Selectors *by_tag,
                const Page *page);

/* *ret: of DatedEvent, for notes_current(). */
int page_reading_notes(HistoryDb *db, const History *recorded, GArray **ret);
int page_reading_past(HistoryDb *db, const History *recorded, const Present *present, GPtrArray *notes,
                PageBuilder *builder);
/* Applies page/editions.h. data: of page_builder_finish(), after page_reading_past().
 * note_events: of page_reading_notes(). */
int page_reading_feed(HistoryDb *db, const History *recorded, const Present *present,
                const GArray *note_events, const PageBuilder *builder, PageData *data);
