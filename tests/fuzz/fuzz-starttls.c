/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A server's reply, read as the reply to each step of each STARTTLS protocol. */
#include "base/limits.h"
#include "base/text.h"
#include "probes/starttls.h"
#include "promise.h"

static void read_reply(const StarttlsStep *step, const char *reply, size_t size) {
        g_autofree char *detail = NULL;

        switch (starttls_read(step, reply, size, &detail)) {
        case STARTTLS_ACCEPTED: /* no byte follows the reply */
                PROMISE(starttls_read(step, reply, size - 1, &detail) == STARTTLS_INCOMPLETE);
                break;
        case STARTTLS_REJECTED:
                PROMISE(g_utf8_validate(detail, -1, NULL) && !text_has_control(detail, ""));
                PROMISE(strlen(detail) <= DETAIL_MAX_BYTES);
                break;
        case STARTTLS_INCOMPLETE:
                PROMISE(size <= STARTTLS_REPLY_MAX_BYTES);
        }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        for (Starttls protocol = 0; protocol < _STARTTLS_MAX; protocol++)
                for (const StarttlsStep *step = starttls_first_step(protocol); step->read; step++)
                        read_reply(step, (const char *) data, size);
        return 0;
}
