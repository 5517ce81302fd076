/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/outage-size.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "config/warnings.h"
#include "wire/codec.h"

/* Bytes in the message. A test compares them with a real one. */
#define RECORD_BYTES 100  /* around the JSON of a check or alert */
#define OUTAGE_BYTES 1100 /* the status and the incident of a check, without its name and target */
#define QUOTED_BYTES (2 * EXCERPT_MAX_BYTES) /* both have the excerpt */
#define PAIR_BYTES 250                       /* what an incident keeps about one alert */

#define MIB (1024 * 1024)

static size_t record_size(const ObjectType *type, const void *object) {
        g_autofree char *text = codec_encode_text(type, object);

        return RECORD_BYTES + strlen(text);
}

size_t outage_size(const Document *document) {
        size_t size = OUTAGE_NOTICES_BYTES + warnings_count_pairs(document) * PAIR_BYTES;

        FOREACH (const Alert, alert, document->alerts)
                size += record_size(&alert_type, alert);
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
