/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/note.h"

#include "base/limits.h"
#include "base/text.h"
#include "model/to-phrase.h"

#define NO_RENEWAL(what)                                                                                    \
        ", so nothing watches the expiring " what " any more\nno renewal was seen; check the " what         \
        " yourself"
/* A list of checks follows these two, and leaves room for only 5 more bytes in its line. */
#define FAILING_HERE "may be down, seen by this node: "
#define UNKNOWN_HERE "state unknown to this node: "

static char *failing_here_text(const char *checks, uint64_t n_unseen) {
        if (n_unseen == 0)
                return g_strconcat(FAILING_HERE, checks, NULL);
        return g_strdup_printf(FAILING_HERE "%s\n" UNKNOWN_HERE "%" G_GUINT64_FORMAT " more check%s", checks,
                        n_unseen, n_unseen == 1 ? "" : "s");
}

/* Says why the check is no longer watched, between two texts. */
static char *closing_text(const char *before, const NoticeItem *item, const char *after) {
        const char *cause = NOTE_ANY_CLOSING;

        if (item_note_has(item, NOTED_CHECK_REMOVED))
                cause = "removed";
        else if (item_note_has(item, NOTED_CHECK_DISABLED))
                cause = "disabled";
        return g_strconcat(before, "the check was ", cause, after, NULL);
}

/* NULL: another part of the text says it. */
static char *flag_text(const NoticeItem *item, NoteFlag flag) {
        g_autofree char *subject = text_clean(item->noted->subject, DETAIL_MAX_BYTES);

        switch (flag) {
        case NOTED_AGAIN: /* "second outage since …" */
                return item->outages > 1 || item->is_uncounted ? NULL : note_flag_to_phrase(item, flag);
        case NOTED_DUE_AFTER: /* "down for …" */
                return NULL;
        case NOTED_OFF_HOURS:
                return g_strdup("not sent earlier because this alert sends only at set hours");
        case NOTED_ACK_ENDED: /* the reader of a DOWN may not have heard of it */
                if (item->event == NOTICE_DOWN)
                        return g_strdup("an earlier acknowledgement has ended");
                return g_strdup("the acknowledgement has ended, so it needs attention again");
        case NOTED_MAINTENANCE: /* also if the outage began in the pause after the window */
                return g_strdup("it was down during or shortly after maintenance");
        case NOTED_BEHIND:
                return g_strconcat(
                                "not sent earlier because of a problem with its dependency ", subject, NULL);
        case NOTED_THEN_CLOSED:
                return closing_text("then ", item, "");
        case NOTED_UNCONFIRMED:
                return g_strdup(NOTE_UNCONFIRMED);
        case NOTED_STILL_UNSTABLE:
                return g_strdup("it is up but unstable: some recent probes failed; STABLE will follow");
        case NOTED_CERTIFICATE_CLOSED:
                return closing_text("", item, NO_RENEWAL("certificate"));
        case NOTED_REGISTRATION_CLOSED:
                return closing_text("", item, NO_RENEWAL("registration"));
        case NOTED_UNPROBED_CLOSED:
                return closing_text("its state was unknown when ", item, "");
        case NOTED_UNSTABLE_CLOSED:
                return closing_text("was unstable when ", item, "");
        case NOTED_FAILING_HERE:
                return failing_here_text(subject, item->noted->count);
        case NOTED_UNSEEN:
                return g_strconcat(UNKNOWN_HERE, subject, NULL);
        default:
                return note_flag_to_phrase(item, flag);
        }
}

char *note_in_plain_words(const NoticeItem *item) {
        return item_note_of(item) ? item_note_join(item, flag_text)
                                  : text_clean(item->note, DETAIL_MAX_BYTES);
}
