/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The layout of a message about several events. Each event has a line that begins with its title. What
 * several events share is said once:
 *
 *   these 2 checks: status 503
 *   DOWN shop
 *   DOWN cart
 *
 *   DOWN ping: no reply
 *
 *   all 3 checks:
 *   on shop.example.com
 *   down since 2026-05-12 18:23:05 UTC */

#include "model/notice.h"
#include "wording/markdown.h"

/* In the order of the text. */
typedef enum Remark {
        REMARK_SERVER, /* the host of the target; this and the next are said only if they are shared */
        REMARK_WITNESS,
        REMARK_NODE, /* that runs a unit or a plug-in */
        REMARK_TIME,
        REMARK_LATENESS,
        REMARK_CALM,
        REMARK_CHANGED,
        REMARK_BEAT,
        REMARK_SEQUEL,
        REMARK_UNWATCHED,
        REMARK_NOTE, /* never shared */
        _REMARK_MAX
} Remark;

/* It owns its texts, and any but the summary may be NULL. */
typedef struct EventLine {
        const NoticeItem *item;
        char *summary; /* "DOWN shop: status 503" */
        char *reason;  /* "status 503" */
        char *bare;    /* "DOWN shop": the summary without that reason */
        char *remarks[_REMARK_MAX];
        char *description; /* indented lines, each after a line end; they are not quoted */
} EventLine;

EventLine *event_line_free(EventLine *line);
DEFINE_CLEANUP(EventLine, event_line_free);

/* The caller frees both results. */
/* "DOWN disk: 2 % free (on alpha, down since 2026-05-12 18:23:05 UTC)", without the description. */
char *event_line_text(const EventLine *line, Markdown markdown);
/* lines: of EventLine, at least one. They lose the remarks that they share. */
char *event_list_text(const GPtrArray *lines, Markdown markdown);
