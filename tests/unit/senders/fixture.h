/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A loop of both kinds, a sender context with a fake DNS server, certificates, and sendings run to their
 * end. */

#include <glib/gstdio.h>

#include "../net/certs.h"
#include "../net/helper.h"
#include "../net/support.h"
#include "../no-shell.h"
#include "loop/loop.h"
#include "model/answer-reason.h"
#include "senders/sender.h"

static Helper server;
static char *folder;
static char *ca_file;

static inline char *in_folder(const char *name) {
        return g_build_filename(folder, name, NULL);
}

static inline void begin(const char *script) {
        static const char *const names[] = { "four.test", NULL };
        Authority ca = authority_new("test authority"), stranger = authority_new("stranger");
        g_autofree char *good = NULL, *foreign = NULL, *expired = NULL;

        folder = g_dir_make_tmp("senders-XXXXXX", NULL);
        ca_file = in_folder("ca.pem");
        good = in_folder("good.pem");
        foreign = in_folder("foreign.pem");
        expired = in_folder("expired.pem");
        authority_save(&ca, ca_file);
        authority_issue(&ca, good, names, TRUE, time(NULL) + 3600);
        authority_issue(&stranger, foreign, names, TRUE, time(NULL) + 3600);
        authority_issue(&ca, expired, names, TRUE, time(NULL) - 60);
        authority_done(&ca);
        authority_done(&stranger);
        helper_start(&server, (const char *const[]){ "/usr/bin/python3", script, folder, NULL });
}

static inline void end(void) {
        g_autoptr(GDir) dir = g_dir_open(folder, 0, NULL);
        const char *name;

        helper_stop(&server);
        while ((name = g_dir_read_name(dir))) {
                g_autofree char *path = in_folder(name);
                (void) g_unlink(path);
        }
        (void) g_rmdir(folder);
        g_free(folder);
        g_free(ca_file);
}

typedef struct Fixture {
        Loop *loop;
        FakeDns dns;
        Network *network;
        SenderContext *context;
        usec_t longest_turn; /* in turn_until() */
} Fixture;

static inline void fixture_open_with(Fixture *f, const char *trusted, const SenderOptions *options) {
        *f = (Fixture){};
        g_assert_cmpint(loop_new(&f->loop), ==, 0);
        fake_dns_start(&f->dns, loop_event(f->loop));
        g_assert_cmpint(network_new(loop_event(f->loop),
                                        &(NetworkOptions){
                                                        .ca_file = trusted, .dns_servers = f->dns.servers },
                                        &f->network),
                        ==, 0);
        g_assert_cmpint(sender_context_new(f->network, options, &f->context), ==, 0);
}

static inline void fixture_open(Fixture *f) {
        fixture_open_with(f, ca_file, NULL);
}

static inline void fixture_close(Fixture *f) {
        f->context = sender_context_free(f->context);
        f->network = network_free(f->network);
        fake_dns_stop(&f->dns);
        f->loop = loop_free(f->loop);
}

typedef struct Sent {
        bool done;
        AttemptResult result;
        usec_t retry_after_usec;
        char *answer;
        Reason *reason;
        unsigned n_asked;
        unsigned refused_at; /* the asking from which on the answer is no; 0: never */
        Sending *sending;
} Sent;

static inline bool sent_allowed(void *userdata) {
        Sent *sent = userdata;

        sent->n_asked++;
        return sent->refused_at == 0 || sent->n_asked < sent->refused_at;
}

/* Every error of every test also goes to a reader without a shell. */
static inline void sent_done(void *userdata, const AttemptOutcome *outcome) {
        g_autofree char *in_form = answer_for_form(outcome->answer, outcome->reason);
        Sent *sent = userdata;

        g_assert_false(sent->done);
        sent->done = true;
        sent->sending = NULL;
        sent->result = outcome->result;
        sent->retry_after_usec = outcome->retry_after_usec;
        sent->answer = g_strdup(outcome->answer);
        sent->reason = reason_copy(outcome->reason);
        g_assert_true(!outcome->reason == (outcome->result == ATTEMPT_DELIVERED));
        if (outcome->reason)
                g_test_message("%s, %s: %s", reason_kind_to_string(outcome->reason->kind),
                                fault_to_string(outcome->reason->fault), in_form);
        assert_needs_no_shell(in_form);
}

static inline void sent_clear(Sent *sent) {
        g_free(sent->answer);
        (void) reason_free(sent->reason);
        *sent = (Sent){};
}

static inline void sent_start(
                Fixture *f, const Alert *alert, const char *to, const Message *message, Sent *sent) {
        g_assert_cmpint(send_start(f->context, alert, to, message, sent_allowed, sent_done, sent,
                                        &sent->sending),
                        ==, 0);
        g_assert_false(sent->done);
}

static inline void turn_until(Fixture *f, const bool *flag) {
        usec_t limit = now_boottime() + BOUND_USEC;

        while (!*flag) {
                const usec_t began = now_boottime();

                g_assert_cmpuint(began, <, limit);
                loop_turn(f->loop, 200 * USEC_PER_MSEC);
                f->longest_turn = MAX(f->longest_turn, now_boottime() - began);
        }
}

static inline void turn_for(Fixture *f, usec_t usec) {
        usec_t limit = now_boottime() + usec;

        while (now_boottime() < limit)
                loop_turn(f->loop, 10 * USEC_PER_MSEC);
}
