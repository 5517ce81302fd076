/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a mail relay and a webhook's server send. The first byte says which: `w` a webhook's answer (status,
 * phrase and Retry-After a line each, then the body), else the size of the pieces in which a relay's replies
 * come. Secrets that they repeat are in no word of what people are told. */
#include "base/limits.h"
#include "model/to-phrase.h"
#include "promise.h"
#include "senders/redact.h"
#include "senders/relay-reply.h"
#include "senders/smtp-offer.h"
#include "senders/smtp-session.h"
#include "senders/webhook-answer.h"

#define PASSWORD "hunter2-secret"
#define TOKEN "t0ken-of-the-hook"
#define LOGIN "aHVudGVyMi1zZWNyZXQ=" /* base64 of the password */

static Alert *make_alert(void) {
        Alert *alert = alert_copy(
                        &(Alert){ .type_name = "discord", .smtp_user = "user", .smtp_password = PASSWORD });

        alert_set(alert, "url", "https://example.org/api/webhooks/1/" TOKEN);
        return alert;
}

static const HttpRequest *the_request(void) {
        _cleanup_(alert_freep) Alert *alert = make_alert();
        static HttpRequest *request;

        PROMISE(request || http_request_new(alert, "", NULL, &request, &(Diagnostic *){ NULL }) == 0);
        return request;
}

/* as a sender tells it: without secrets, then cleaned */
static void check_told(const char *words) {
        _cleanup_(alert_freep) Alert *alert = make_alert();
        g_autofree char *clean = redact_answer(alert, words);

        promise_clean(clean, DETAIL_MAX_BYTES);
        PROMISE(!strstr(clean, PASSWORD) && !strstr(clean, TOKEN) && !strstr(clean, LOGIN));
}

static void try_webhook(Input *input) {
        g_autofree char *status = input_line(input), *phrase = input_line(input),
                        *retry_after = input_line(input), *words = NULL;
        const HttpHead head = {
                .status = (unsigned) g_ascii_strtoull(status, NULL, 10) % 1000,
                .reason = phrase,
                .value = *retry_after ? retry_after : NULL,
        };
        _cleanup_(reason_freep) Reason *reason = NULL;
        usec_t wait = USEC_INFINITY;
        AttemptResult result = webhook_judge(the_request(), &head, input->p,
                        MIN(input->n, RELAY_ANSWER_MAX_BYTES), 1700000000 * USEC_PER_SEC, &wait, &reason);

        words = reason_to_phrase(reason);

        PROMISE(wait <= RETRY_AFTER_MAX_USEC);
        PROMISE((result == ATTEMPT_DELIVERED) == (head.status / 100 == 2));
        PROMISE(result != ATTEMPT_UNKNOWN);
        PROMISE(result != ATTEMPT_REFUSED || head.status / 100 == 3 || head.status / 100 == 4);
        PROMISE(words && *words);
        check_told(words);
}

static void try_replies(Input input) {
        _cleanup_(relay_reply_freep) RelayReply *reply = relay_reply_new();
        SmtpOffer offer = {};

        while (input.n > 0) {
                const char *end = memchr(input.p, '\n', input.n);
                size_t n = end ? (size_t) (end - input.p) + 1 : input.n;
                unsigned code;

                relay_reply_line(reply, input.p, n);
                smtp_offer_line(&offer, input.p, n);
                code = relay_reply_code(reply);
                PROMISE(code < 1000 && strlen(relay_reply_text(reply)) <= RELAY_ANSWER_MAX_BYTES);
                input.p += n;
                input.n -= n;
        }
        check_told(relay_reply_text(reply));
        check_told(offer.mechanisms);
        PROMISE(offer.has_auth || !smtp_offer_mechanism(&offer, /* has_tls= */ true));
        PROMISE(!smtp_offer_mechanism(&offer, /* has_tls= */ true) ==
                        !smtp_offer_mechanism(&offer, /* has_tls= */ false));
}

/* what is sent goes out at once; returns the code of the reply that decided, 0: none did */
static unsigned talk(Input input, size_t portion) {
        _cleanup_(smtp_session_freep) SmtpSession *session = smtp_session_new(
                        "q@example.org", "ops@example.org", "Subject: x\r\n\r\n.\r\nbody\r\n");
        unsigned n_left = 0;

        for (;;) {
                size_t n;

                for (;;) {
                        bool leaves = smtp_session_needs_permission(session);
                        const char *out = smtp_session_output(session, &n);

                        if (n == 0)
                                break;
                        n_left += leaves;
                        /* nothing that comes in makes a command */
                        PROMISE(memchr(out, '\n', n));
                        smtp_session_sent(session, n);
                }
                if (smtp_session_is_over(session) || input.n == 0)
                        break;
                n = MIN(portion, input.n);
                if (smtp_session_feed(session, input.p, n) < 0)
                        return 0;
                input.p += n;
                input.n -= n;
        }
        PROMISE(n_left <= 2); /* the message, and its dot */
        if (!smtp_session_is_over(session))
                return 0;
        PROMISE(smtp_session_code(session) >= 200 && smtp_session_code(session) < 600);
        /* taken only after the dot has left */
        PROMISE(smtp_session_code(session) >= 400 || n_left == 2);
        check_told(smtp_session_reply(session));
        return smtp_session_code(session);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        Input input = input_of(data, size);
        uint8_t first = input_byte(&input);

        if (first == 'w') {
                try_webhook(&input);
                return 0;
        }
        try_replies(input);
        (void) talk(input, SIZE_MAX);
        (void) talk(input, first + 1u);
        return 0;
}
