/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The answer to a login: the path of the token, the status, the Location and a cookie, a line each, and then
 * the body. */
#include "base/limits.h"
#include "model/to-phrase.h"
#include "promise.h"
#include "senders/session-protocol.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        Input input = input_of(data, size);
        g_autofree char *path = input_line(&input), *status = input_line(&input);
        g_autofree char *location = input_line(&input), *cookie = input_line(&input), *problem = NULL;
        g_autofree char *header = g_strconcat("Location: ", location, "\r\n", NULL);
        _cleanup_(http_head_clear) HttpHead head = {};
        _cleanup_(token_answer_clear) TokenAnswer answer = {};

        (void) http_head_line(&head, "HTTP/1.1 200 OK\r\n", strlen("HTTP/1.1 200 OK\r\n"));
        (void) http_head_line(&head, header, strlen(header));
        head.status = (unsigned) g_ascii_strtoull(status, NULL, 10) % 1000;
        answer = session_judge(&(SessionReply){ .url = "https://a.test/login",
                                               .token_path = *path ? path : NULL,
                                               .head = &head,
                                               .body = input.p,
                                               .size = MIN(input.n, RELAY_ANSWER_MAX_BYTES),
                                               .cookies = cookie },
                        /* now_realtime_usec= */ 0);
        if (!answer.token || !*answer.token) {
                problem = reason_to_phrase(answer.problem);
                PROMISE(g_str_has_prefix(problem, SESSION_PROBLEM) && !answer.problem->quote);
        } else if (*path) {
                PROMISE(head.status / 100 == 2 && *answer.token && !strchr(answer.token, ' '));
                PROMISE(answer.lifetime >= USEC_PER_SEC && answer.lifetime <= TOKEN_LIFETIME_DEFAULT_USEC);
                promise_clean(answer.token, OAUTH_TOKEN_MAX_BYTES);
        } else
                PROMISE(head.status < 400 && answer.has_cookies && answer.is_refused == !!answer.problem);
        return 0;
}
