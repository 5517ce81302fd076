/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/outage-size.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "config/preset.h"
#include "config/warnings.h"
#include "model/history.h"
#include "wire/codec.h"

/* Bytes in the message. A test compares them with a real one. */
#define RECORD_BYTES 100  /* around the JSON of a check or alert */
#define OUTAGE_BYTES 1100 /* the status and the incident of a check, without its name and target */
#define QUOTED_BYTES (2 * EXCERPT_MAX_BYTES) /* both have the excerpt */
#define PAIR_BYTES 250                       /* what an incident keeps about one alert */

#define SHARED_BYTES 60 /* more, if that is a shared key */
#define LABEL_BYTES 12  /* around the label with the tags */

#define MIB (1024 * 1024)

static size_t record_size(const ObjectType *type, const void *object) {
        g_autofree char *text = codec_encode_text(type, object);

        return RECORD_BYTES + strlen(text);
}

static size_t label_size(const Check *check) {
        size_t size = 0;

        for (char **p = check->tags; p && *p; p++)
                size += strlen(*p) + strlen(",");
        return size > 0 ? LABEL_BYTES + MIN(size, TAGS_LABEL_MAX_BYTES) : 0;
}

/* What the incidents keep for this alert beyond PAIR_BYTES. The tags in notifications count against their
 * own limit. */
static size_t identities_size(const Document *document, const Alert *alert) {
        const bool shares = alert_shares_incidents(alert);
        size_t size = 0;

        if (!alert_is_per_incident(alert) && !alert_labels_opening(alert))
                return 0;
        FOREACH (const Check, check, document->checks) {
                size_t label;

                if (check->disabled || !alert_applies(alert, check))
                        continue;
                label = label_size(check);
                if (shares && label > 0)
                        label = MAX(label, OUTAGE_JOINED_TAGS_BYTES);
                size += label + (shares ? SHARED_BYTES : 0);
        }
        return size;
}

size_t outage_size(const Document *document) {
        size_t size = OUTAGE_NOTICES_BYTES + warnings_count_pairs(document) * PAIR_BYTES;

        FOREACH (const Alert, alert, document->alerts)
                size += record_size(&alert_type, alert) + identities_size(document, alert);
        FOREACH (const Check, check, document->checks) {
                size += record_size(&check_type, check);
                if (!check->disabled)
                        size += OUTAGE_BYTES + strlen(check->name ?: "") + strlen(check->target ?: "") +
                                (check->quote_body ? QUOTED_BYTES : 0);
        }
        return size;
}

int outage_size_validate(const Document *document, const Document *before, char **reterr_text) {
        size_t n_pairs, size;

        if ((size_t) list_length(document->checks) * list_length(document->alerts) <= PAIRS_ADVISED_MAX)
                return 0;
        n_pairs = warnings_count_pairs(document);
        if (n_pairs <= PAIRS_ADVISED_MAX || n_pairs <= warnings_count_pairs(before))
                return 0;
        size = outage_size(document);
        if (size <= FRAME_MAX_TRUSTED)
                return 0;

        *reterr_text = g_strdup_printf(
                        "There would be %zu pairs of a check and an alert. If all checks failed, the "
                        "cluster state would grow to about %zu MiB, and nodes can transfer only %d MiB. "
                        "Use fewer default alerts, or attach alerts to single checks with --alerts.",
                        n_pairs, (size + MIB - 1) / MIB, FRAME_MAX_TRUSTED / MIB);
        return -E2BIG;
}
