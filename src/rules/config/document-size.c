/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/document-size.h"

#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "base/secret.h"
#include "config/yaml.h"
#include "wire/codec.h"

#define KIB ((size_t) 1024)
/* The rest is for nodes, which must always be able to join. */
#define GROWTH_MAX_BYTES ((size_t) DOCUMENT_MAX_BYTES - 256 * KIB)
#define LINE_BYTES 8   /* that a line of YAML takes beyond its JSON, mostly for the indentation */
#define ESCAPE_BYTES 3 /* likewise, a character that YAML writes as a number */

size_t document_size_estimate(const char *json, size_t size) {
        size_t more = 0;
        bool in_string = false;

        for (size_t i = 0; i < size; i++)
                switch ((unsigned char) json[i]) {
                case '"':
                        in_string = !in_string;
                        break;
                case '\\':
                        i++;
                        more += i < size && json[i] == 'n' ? LINE_BYTES : 0;
                        break;
                case ',':
                case '[':
                case '{':
                        more += in_string ? 0 : LINE_BYTES;
                        break;
                case '\'':
                        more++;
                        break;
                case 0x7f:
                case 0xc2:
                case 0xe2:
                case 0xef:
                        more += ESCAPE_BYTES;
                        break;
                default:
                        break;
                }
        return size + more;
}

int document_size_judge(size_t size, size_t size_before, char **reterr_text) {
        if (size <= GROWTH_MAX_BYTES || size <= size_before)
                return 0;

        *reterr_text = g_strdup_printf(
                        "The cluster configuration would grow to about %zu KiB, and the limit is %zu KiB. "
                        "Remove checks or alerts, or shorten long fields such as data, ca and templates.",
                        (size + KIB - 1) / KIB, GROWTH_MAX_BYTES / KIB);
        return -E2BIG;
}

static size_t length_of(char *text_consumed) {
        const size_t length = strlen(text_consumed);

        (void) secret_free(text_consumed);
        return length;
}

/* Exact if it is near the limit, so that each backup that fits can be restored. */
static size_t measure(const Document *document) {
        char *json = codec_encode_text_as(&document_type, document, CODEC_PEOPLE);
        const size_t estimate = document_size_estimate(json, strlen(json)), sent = length_of(json);
        size_t written, shown;

        if (estimate <= GROWTH_MAX_BYTES)
                return estimate;
        written = length_of(yaml_emit(&document_type, document, /* comment= */ NULL, YAML_WITH_ZONES));
        shown = length_of(yaml_emit(
                        &document_type, document, /* comment= */ NULL, YAML_WITH_ZONES | YAML_MASK_SECRETS));
        return MAX(sent, MAX(written, shown));
}

int document_size_validate(const Document *document, const Document *before, char **reterr_text) {
        const size_t size = measure(document);

        return size <= GROWTH_MAX_BYTES ? 0 : document_size_judge(size, measure(before), reterr_text);
}
