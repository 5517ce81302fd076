/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/phrases.h"

#include <assert.h>
#include <string.h>

static const char *const incident_phrases[] = {
        [INCIDENT_OUTAGE] = "",
        [INCIDENT_CERTIFICATE] = "-certificate",
        [INCIDENT_ALERT] = "-failing",
        [INCIDENT_UNPROBED] = "-unprobed",
        [INCIDENT_UNSTABLE] = "-unstable",
};

static const char *after(const char *text, const char *prefix) {
        return strncmp(text, prefix, strlen(prefix)) == 0 ? text + strlen(prefix) : NULL;
}

const char *phrase_after_abstentions(const char *detail) {
        return after(detail, "1" PHRASE_ABSTAIN "s: ")
                               ?: after(detail + strspn(detail, G_CSET_DIGITS), PHRASE_ABSTAIN ": ");
}

const char *phrase_after_again(const char *note) {
        if (!note || g_str_equal(note, PHRASE_AGAIN))
                return "";
        return after(note, PHRASE_AGAIN ", ") ?: note;
}

bool phrase_names_command(const char *clause) {
        return strstr(clause, "quctl ") || strstr(clause, "\"systemctl ") || strstr(clause, "\"man ");
}

const char *phrase_of_incident(IncidentKind kind) {
        assert((size_t) kind < G_N_ELEMENTS(incident_phrases));
        return incident_phrases[kind];
}

IncidentKind phrase_incident_kind(const char *incident_id) {
        const char *number = strrchr(incident_id, '-') ?: incident_id;
        g_autofree char *stem = g_strndup(incident_id, (size_t) (number - incident_id));

        for (size_t kind = INCIDENT_OUTAGE + 1; kind < G_N_ELEMENTS(incident_phrases); kind++)
                if (g_str_has_suffix(stem, incident_phrases[kind]))
                        return (IncidentKind) kind;
        return INCIDENT_OUTAGE;
}
