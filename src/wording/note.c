/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "wording/note.h"

#include <string.h>

#include "model/phrases.h"

#define PART_END ", "
#define NO_RENEWAL(what)                                                                                    \
        "the check was disabled, removed or changed, so nothing watches the expiring " what " any more\n"   \
        "no renewal was seen; check the " what " yourself"
#define UNKNOWN_HERE "state unknown to this node: "

/* Only the beginning of a part is replaced, because users' text may follow it. */
static const struct {
        const char *stored, *plain;
} phrases[] = {
        { PHRASE_OFF_HOURS, "not sent earlier because this alert sends only at set hours" },
        { PHRASE_MAINTENANCE, "not sent during maintenance, which has ended" },
        { PHRASE_BEHIND, "not sent earlier because of a problem with its dependency " },
        { PHRASE_ACK_ENDED, "the acknowledgement has ended, so it needs attention again" },
        { PHRASE_UNCONFIRMED, NOTE_UNCONFIRMED },
        { PHRASE_STILL_UNSTABLE, "it is up but unstable: some recent probes failed; STABLE will follow" },
        { PHRASE_CERTIFICATE_CLOSED, NO_RENEWAL("certificate") },
        { PHRASE_REGISTRATION_CLOSED, NO_RENEWAL("registration") },
        { PHRASE_THEN_CLOSED, "then the check was disabled, removed or changed" },
        /* A list of checks follows these two, and leaves room for only 5 more bytes in its line. */
        { PHRASE_FAILING_HERE, "may be down, seen by this node: " },
        { PHRASE_UNSEEN, UNKNOWN_HERE },
};

static char *plain_part(const char *part) {
        for (size_t i = 0; i < G_N_ELEMENTS(phrases); i++)
                if (g_str_has_prefix(part, phrases[i].stored))
                        return g_strconcat(phrases[i].plain, part + strlen(phrases[i].stored), NULL);
        return g_strdup(part);
}

/* The note may end with "; 2 checks are not probed here". */
static char *plain_list_of_checks(const char *note) {
        g_autofree char *text = plain_part(note);
        const char *end = g_str_has_suffix(text, PHRASE_UNSEEN_END) ? g_strrstr(text, "; ") : NULL;
        const uint64_t n = end ? g_ascii_strtoull(end + 1, /* endptr= */ NULL, 10) : 0;

        if (n == 0)
                return TAKE_PTR(text);
        return g_strdup_printf("%.*s\n" UNKNOWN_HERE "%" G_GUINT64_FORMAT " more check%s",
                        (int) (end - text), text, n, n == 1 ? "" : "s");
}

char *note_in_plain_words(const NoticeItem *item, const char *note) {
        g_auto(GStrv) parts = NULL;
        GString *text;

        if (item->event == NOTICE_NO_QUORUM)
                return plain_list_of_checks(note);
        if (item->event != NOTICE_DOWN && item->event != NOTICE_REMINDER)
                return plain_part(note);

        parts = g_strsplit(note, PART_END, -1);
        text = g_string_new(NULL);
        for (char **p = parts; *p; p++) {
                g_autofree char *part = plain_part(*p);

                if (!g_str_has_prefix(part, PHRASE_DUE_AFTER)) /* "down for" says enough */
                        g_string_append_printf(text, "%s%s", text->len > 0 ? PART_END : "", part);
        }
        return g_string_free(text, /* free_segment= */ FALSE);
}
