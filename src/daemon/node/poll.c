/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "node/poll.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "loop/timing.h"
#include "transport/transport.h"

/* One call, owned by the transport until on_answer(). */
typedef struct Asked {
        Poll *poll; /* NULL if the poll was freed */
        PollAnswer *answer;
        usec_t sent;
} Asked;

struct Poll {
        LocalNode *local;
        GPtrArray *answers; /* of PollAnswer */
        GPtrArray *asked;   /* of Asked, still pending */
        void (*done)(void *userdata);
        void *userdata;
        sd_event_source *end;
};

static void answer_free(void *p) {
        PollAnswer *answer = p;

        g_free(answer->node_id);
        g_free(answer->result);
        g_free(answer->error);
        g_free(answer);
}

static int on_end(sd_event_source *source, void *userdata) {
        const Poll *poll = userdata;

        poll->done(poll->userdata);
        return 0;
}

static void end_if_complete(Poll *poll) {
        if (poll_is_complete(poll))
                (void) end_of_turn(poll->local->event, &poll->end, on_end, poll);
}

static void on_answer(void *userdata, int error, const char *result, const char *text) {
        g_autofree Asked *asked = userdata;
        PollAnswer *answer = asked->answer;
        Poll *poll = asked->poll;

        if (!poll)
                return;
        answer->answered = error >= 0 || error == -EREMOTE;
        answer->result = error >= 0 ? g_strdup(result) : NULL;
        answer->error = error == -EREMOTE ? g_strdup(text) : NULL;
        answer->round_trip = usec_sub(now_boottime(), asked->sent);
        answer->received = now_realtime();
        g_ptr_array_remove_fast(poll->asked, asked);
        end_if_complete(poll);
}

static bool is_live(const LocalNode *local, const char *node_id) {
        return transport_is_up(local->transport, node_id) &&
               transport_silence(local->transport, node_id) < timing()->cluster.dead_after;
}

static bool is_chosen(const LocalNode *local, const PollQuestion *question, const char *node_id) {
        if (strcmp(node_id, local_node_id(local)) == 0)
                return false;
        return !question->voters ||
               voters_include(*question->voters, value_voter_rank(local->value, node_id));
}

static void ask(Poll *poll, const PollQuestion *question, const char *node_id) {
        LocalNode *local = poll->local;
        PollAnswer *answer = g_new0(PollAnswer, 1);
        Asked *asked;

        answer->node_id = g_strdup(node_id);
        g_ptr_array_add(poll->answers, answer);
        if (question->only_live && !is_live(local, node_id))
                return;

        asked = g_new0(Asked, 1);
        *asked = (Asked){ .poll = poll, .answer = answer, .sent = now_boottime() };
        if (transport_call(local->transport, node_id, question->method, question->params, question->urgent,
                            asked->sent + question->within, on_answer, asked) < 0) {
                g_free(asked);
                return;
        }
        g_ptr_array_add(poll->asked, asked);
}

Poll *poll_new(LocalNode *local, const PollQuestion *question, void (*done)(void *userdata),
                void *userdata) {
        Poll *poll = g_new0(Poll, 1);
        g_autoptr(GPtrArray) peers = value_in_order(local->value, RECORD_PEER);

        assert(question);
        assert(done);

        poll->local = local;
        poll->answers = g_ptr_array_new_with_free_func(answer_free);
        poll->asked = g_ptr_array_new();
        poll->done = done;
        poll->userdata = userdata;
        for (unsigned i = 0; i < peers->len; i++) {
                const Peer *peer = g_ptr_array_index(peers, i);

                if (is_chosen(local, question, peer->node_id))
                        ask(poll, question, peer->node_id);
        }
        end_if_complete(poll);
        return poll;
}

Poll *poll_free(Poll *poll) {
        if (!poll)
                return NULL;

        for (unsigned i = 0; i < poll->asked->len; i++)
                ((Asked *) g_ptr_array_index(poll->asked, i))->poll = NULL;
        sd_event_source_disable_unref(poll->end);
        g_ptr_array_unref(poll->asked);
        g_ptr_array_unref(poll->answers);
        g_free(poll);
        return NULL;
}

bool poll_is_complete(const Poll *poll) {
        return !poll || poll->asked->len == 0;
}

GPtrArray *poll_answers(const Poll *poll) {
        assert(poll);
        return poll->answers;
}
