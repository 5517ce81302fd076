/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/observation.h"

#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "model/phrases.h"

DEFINE_STRTAB(observation_result, ObservationResult, "ok", "failed", "abstained");

static const Field track_record_fields[] = {
        FIELD_AS("unstable", TrackRecord, is_unstable, FIELD_BOOL),
        FIELD_AS("calm", TrackRecord, is_calm, FIELD_BOOL),
        FIELD_AS("steady", TrackRecord, is_steady, FIELD_BOOL),
        FIELD(TrackRecord, probes, FIELD_UINT),
        FIELD(TrackRecord, failed, FIELD_UINT),
        FIELD(TrackRecord, reason, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(TrackRecord, doubts_uplink, FIELD_BOOL),
        FIELD_AS("erratic", TrackRecord, is_erratic, FIELD_BOOL),
        FIELD(TrackRecord, has_failed, FIELD_BOOL),
        FIELD(TrackRecord, calm_for, FIELD_USEC),
        FIELD(TrackRecord, drops_for, FIELD_USEC),
};
const ObjectType track_record_type = OBJECT_TYPE(TrackRecord, "track", track_record_fields);

static const Field recent_probe_fields[] = {
        FIELD(RecentProbe, result, FIELD_ENUM, .names = &observation_result_table,
                        .flags = FIELD_KEEP_EMPTY),
        FIELD(RecentProbe, total, FIELD_DURATION),
        FIELD(RecentProbe, detail, FIELD_STRING, .max = DETAIL_MAX_BYTES),
};
const ObjectType recent_probe_type = OBJECT_TYPE(RecentProbe, "probe", recent_probe_fields);

static const Field observation_fields[] = {
        FIELD(Observation, check_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Observation, revision, FIELD_UINT),
        FIELD(Observation, round, FIELD_UINT),
        FIELD(Observation, result, FIELD_ENUM, .names = &observation_result_table,
                        .flags = FIELD_REQUIRED | FIELD_KEEP_EMPTY),
        FIELD(Observation, detail, FIELD_STRING, .max = DETAIL_MAX_BYTES),
        FIELD(Observation, address, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Observation, age, FIELD_USEC),
        FIELD(Observation, total, FIELD_USEC),
        FIELD(Observation, resolve, FIELD_USEC),
        FIELD(Observation, connect, FIELD_USEC),
        FIELD(Observation, tls, FIELD_USEC),
        FIELD(Observation, first_byte, FIELD_USEC),
        FIELD(Observation, certificate_end, FIELD_USEC),
        FIELD(Observation, certificate_lifetime, FIELD_USEC),
        FIELD(Observation, certificate_name, FIELD_STRING, .max = NAME_MAX_BYTES),
        FIELD(Observation, http_status, FIELD_UINT),
        FIELD(Observation, http_version, FIELD_UINT),
        FIELD(Observation, http_over_tls, FIELD_BOOL),
        FIELD(Observation, excerpt, FIELD_STRING, .max = EXCERPT_MAX_BYTES),
        FIELD(Observation, track, FIELD_OBJECT, .object = &track_record_type),
};
const ObjectType observation_type = OBJECT_TYPE(Observation, "observation", observation_fields);

char *detail_with_excerpt(const char *detail, const char *excerpt) {
        g_autofree char *both = NULL;

        if (!text_is_set(excerpt) || strlen(detail) + strlen(PHRASE_EXCERPT) >= DETAIL_MAX_BYTES)
                return g_strdup(detail);
        both = g_strconcat(detail, PHRASE_EXCERPT, excerpt, NULL);
        return text_clean(both, DETAIL_MAX_BYTES); /* the excerpt may come from a lying peer */
}

const char *detail_excerpt(const char *reason) {
        const char *mark = strstr(reason, PHRASE_EXCERPT);

        return mark ? mark + strlen(PHRASE_EXCERPT) : NULL;
}

char *detail_without_excerpt(const char *reason) {
        const char *mark = strstr(reason, PHRASE_EXCERPT);

        return mark ? g_strndup(reason, (size_t) (mark - reason)) : g_strdup(reason);
}

static const Field vote_fields[] = {
        FIELD(Vote, node_id, FIELD_STRING, .max = NAME_MAX_BYTES, .flags = FIELD_REQUIRED),
        FIELD(Vote, observation, FIELD_OBJECT, .object = &observation_type),
        FIELD(Vote, at, FIELD_USEC),
};
const ObjectType vote_type = OBJECT_TYPE(Vote, "vote", vote_fields);
