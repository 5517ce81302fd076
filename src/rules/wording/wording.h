/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The name and the default text of each event. The texts are the same for all checks and all alerts. */

#include "model/notice.h"

/* The template variable .Event, the most urgent first. */
typedef enum EventClass {
        CLASS_DOWN,
        CLASS_REMINDER,
        CLASS_EXPIRING,
        CLASS_ACKNOWLEDGED,
        CLASS_RECOVERED,
        CLASS_UP,
        CLASS_TEST,
        CLASS_REPORT,
        _CLASS_MAX
} EventClass;
DECLARE_STRTAB(event_class, EventClass);

typedef struct Wording {
        EventClass event_class;
        const char *verb;
        const char *sign;
        /* A template for the lines under the title. Empty lines are dropped. If a service shows only one
         * line, the first follows the title. */
        const char *text;
        bool is_of_qu; /* templates that were written for qu know this verb */
} Wording;
extern const Wording wordings[_NOTICE_EVENT_MAX];

int notice_event_from_verb(const char *verb);     /* ignores case; -EINVAL: unknown */
const char *wording_text(const NoticeItem *item); /* Wording.text, or its variant for this item */
bool wording_has_ended(const NoticeItem *item);   /* the certificate or registration of an EXPIRING */
bool wording_is_about_unknown_run(const NoticeItem *item);
/* An EXPIRING after the end, or a PROBED AGAIN of a check that is down. */
bool wording_is_worse_than_its_verb(const NoticeItem *item);
const char *wording_sign(const NoticeItem *item); /* Wording.sign, or its variant for this item */
