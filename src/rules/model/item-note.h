/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The circumstances of an event in a notification, as a set of flags. Code decides by the flags, and each
 * reader words them once:
 *
 *   NOTED_DUE_AFTER with span 1 min, NOTED_MAINTENANCE
 *   due after 1 min, held back by maintenance        NoticeItem.note, for programs: model/to-phrase.h
 *   it was down during or shortly after maintenance  in a default text: wording/note.h
 */

#include "model/notice.h"

/* In the order of the sentence, with the value of each. Records store the numbers, so only append. */
typedef enum NoteFlag {
        /* DOWN and STILL DOWN */
        NOTED_AGAIN,         /* the alert has had a RECOVERED of this incident */
        NOTED_DOWN_IN_TOTAL, /* span */
        NOTED_DUE_AFTER,     /* span: the delay */
        NOTED_OFF_HOURS,
        NOTED_ACK_ENDED,
        NOTED_MAINTENANCE,
        NOTED_BEHIND,       /* subject: the name of a dependency */
        NOTED_ACKNOWLEDGED, /* NoticeItem.by */
        NOTED_THEN_UP,      /* the outage has ended before its DOWN was made */
        NOTED_THEN_CLOSED,  /* likewise */
        NOTED_LONG_QUEUE,   /* the cause of these two */
        NOTED_UNCONFIRMED,  /* the check has no verdict now */
        NOTED_CLOCKS_DISAGREE,
        /* the end of an outage */
        NOTED_STILL_UNSTABLE,
        NOTED_PLANNED,   /* span: the time in maintenance */
        NOTED_OPEN_NOTE, /* subject: open_notes_reminder() */
        NOTED_UP_SINCE_CLOSED,
        /* the UNWATCHED of another incident */
        NOTED_CERTIFICATE_CLOSED,
        NOTED_REGISTRATION_CLOSED,
        NOTED_UNPROBED_CLOSED,
        NOTED_UNSTABLE_CLOSED,
        NOTED_ALERT_CHANGED,
        NOTED_ALERT_DISABLED,
        NOTED_ALERT_REMOVED,
        /* CANNOT PROBE and PROBED AGAIN */
        NOTED_NO_RESULT,
        NOTED_NOW_DOWN,
        NOTED_STILL_DOWN,
        /* warnings */
        NOTED_CA_CERTIFICATE, /* subject: its name */
        NOTED_CONFIRMED_BY,   /* subject: a list of nodes */
        /* NO QUORUM */
        NOTED_NONE_FAILING,
        NOTED_FAILING_HERE, /* subject: a list of checks; count: the checks that this node does not probe */
        NOTED_UNSEEN,       /* subject: a list of those */
        /* STILL DOWN */
        NOTED_FURTHER_FAILURE, /* alerts/further.h */
        /* UNWATCHED: what has become of the check. These have no phrase. */
        NOTED_CHECK_REMOVED,
        NOTED_CHECK_DISABLED,
        /* STILL DOWN */
        NOTED_REPORTS_AGAIN, /* alerts/further.h */
        /* EXPIRING */
        NOTED_REDIRECT_TARGET, /* subject: redirect_certificate_text(), which also names a CA certificate */
        /* about another alert; it has no phrase */
        NOTED_ANONYMOUS, /* alerts/anonymous.h */
        /* RECOVERED */
        NOTED_JOB_FAILED, /* subject: Beat.untold_failure */
        /* any event; it has no phrase */
        NOTED_FOR_CUSTOMER, /* wording/customer-view.h */
        _NOTE_FLAG_MAX
} NoteFlag;

#define NOTED(flag) (UINT64_C(1) << (flag))
/* The flags were recovered from a sentence that may say more: former/reasons.h. It is the last bit that a
 * number in JSON keeps. */
#define NOTED_INCOMPLETE NOTED(52)

/* No note has two flags that use the same value. */
typedef struct ItemNote {
        uint64_t flags; /* of NOTED() */
        usec_t span;
        char *subject;
        uint64_t count;
} ItemNote;
DECLARE_OBJECT(ItemNote, item_note);

/* These keep NoticeItem.note up to date. values: its members that are not empty are copied. */
void item_note_add(NoticeItem *item, NoteFlag flag);
void item_note_add_with(NoticeItem *item, NoteFlag flag, const ItemNote *values);
void item_note_clear(NoticeItem *item);

/* NULL: the item has only the sentence, or flags of a newer version. Show that sentence as it is. */
const ItemNote *item_note_of(const NoticeItem *item);
bool item_note_has(const NoticeItem *item, NoteFlag flag);

/* What ends on the host to which a check is redirected: "certificate of the redirect target example.org".
 * ca_name may be NULL. The caller frees the result. */
char *redirect_certificate_text(const char *host, const char *ca_name);

/* One sentence from what `word` gives for each flag of item->noted. It returns NULL to leave a flag out. The
 * caller frees the result. */
char *item_note_join(const NoticeItem *item, char *(*word)(const NoticeItem *item, NoteFlag flag));
