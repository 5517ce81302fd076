/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "bus/long-reply.h"

#include <errno.h>
#include <glib.h>

#include "base/limits.h"
#include "bus/internal.h"

#define PORTION_USEC (5 * USEC_PER_MSEC)

typedef struct LongReply {
        Connection *connection;
        sd_bus_message *call;
        sd_bus_slot *watch; /* on a shared bus: the caller's name */
        const ReplyKind *kind;
        void *state;
        sd_bus_message *message; /* NULL until it begins */
        size_t size;             /* of the message, at most */
} LongReply;

static void long_reply_free(LongReply *reply) {
        Connection *connection = reply->connection;

        if (reply->message && reply->kind->hold) {
                connection->holds_signals &= ~(unsigned) reply->kind->hold;
                bus_schedule(connection->bus);
        }
        (void) g_queue_remove(&connection->bus->long_replies, reply);
        reply->kind->free(reply->state);
        (void) sd_bus_message_unref(reply->message);
        (void) sd_bus_slot_unref(reply->watch);
        (void) sd_bus_message_unref(reply->call);
        g_free(reply);
}

void long_replies_cancel(Connection *connection) {
        for (GList *link = connection->bus->long_replies.head, *next; link; link = next) {
                next = link->next;
                if (((LongReply *) link->data)->connection == connection)
                        long_reply_free(link->data);
        }
}

/* ---- building ---- */

/* Returns 1 if more follows. */
static int append_portion(LongReply *reply) {
        const gint64 end = g_get_monotonic_time() + (gint64) PORTION_USEC;
        int r;

        if (!reply->message) {
                r = sd_bus_message_new_method_return(reply->call, &reply->message);
                if (r < 0)
                        return r;
                reply->connection->holds_signals |= reply->kind->hold;
        }
        do {
                r = reply->kind->append(reply->state, reply->message, &reply->size);
                if (reply->size > connection_body_max(reply->connection))
                        return -EMSGSIZE;
        } while (r > 0 && g_get_monotonic_time() < end);
        return r;
}

/* Returns false if the call is answered, and the reply is freed. */
static bool advance(LongReply *reply) {
        const int r = append_portion(reply);

        if (r > 0)
                return true;
        if (r == 0)
                (void) sd_bus_send(NULL, reply->message, NULL);
        else if (r == -EMSGSIZE)
                (void) sd_bus_reply_method_errorf(reply->call, SD_BUS_ERROR_LIMITS_EXCEEDED,
                                "The answer is too large for one message. %s", reply->kind->advice);
        else
                (void) sd_bus_reply_method_errno(reply->call, r, NULL);
        long_reply_free(reply);
        return false;
}

/* Signals and earlier replies go first, so that repeated calls neither hold the signals for ever nor pile up
 * in memory. */
static bool must_wait(const LongReply *reply) {
        return !reply->message && reply->kind->hold &&
               (reply->connection->holds_signals & reply->kind->hold ||
                               !connection_is_drained(reply->connection));
}

FlushResult long_replies_continue(Bus *bus) {
        GQueue *replies = &bus->long_replies;

        for (GList *link = replies->head; link; link = link->next) {
                if (must_wait(link->data))
                        continue;
                g_queue_unlink(replies, link);
                g_queue_push_tail_link(replies, link);
                (void) advance(link->data);
                return FLUSH_AGAIN;
        }
        return g_queue_is_empty(replies) ? FLUSH_DONE : FLUSH_WAIT;
}

/* ---- calls ---- */

static int on_caller_gone(sd_bus_message *m, void *userdata, sd_bus_error *reterr) {
        long_reply_free(userdata);
        return 0;
}

/* Each method has its own limit, so reports cannot crowd out pages. So has each kind of reply to ReadJson().
 * A reply that holds signals needs no memory while it waits. All others begin at once, so their callers
 * share the limit. A client of the private socket may write any sender into its messages. */
static bool has_too_many(const LongReply *reply) {
        const char *member = sd_bus_message_get_member(reply->call);
        const char *sender = sd_bus_message_get_sender(reply->call);
        const bool is_shared = reply->connection->private || !reply->kind->hold;
        unsigned of_connection = 0, of_caller = 0;

        for (GList *link = reply->connection->bus->long_replies.head; link; link = link->next) {
                const LongReply *other = link->data;

                if (other->connection != reply->connection || other->kind != reply->kind ||
                                !g_str_equal(sd_bus_message_get_member(other->call), member))
                        continue;
                of_connection++;
                of_caller += is_shared || g_strcmp0(sd_bus_message_get_sender(other->call), sender) == 0;
        }
        return of_connection >= BUS_CALLS_MAX || of_caller >= reply->kind->pending_max;
}

/* An ordinary list does not wait for the signals, unless they are already held. */
static bool may_begin_at_once(const LongReply *reply) {
        if (reply->kind->hold != HOLD_FOR_LIST || reply->connection->holds_signals)
                return !must_wait(reply);
        for (GList *link = reply->connection->bus->long_replies.head; link; link = link->next) {
                const LongReply *other = link->data;

                if (other->connection == reply->connection && other->kind->hold)
                        return false;
        }
        return true;
}

void long_reply_start(
                Connection *connection, sd_bus_message *call, const ReplyKind *kind, void *state_consumed) {
        LongReply *reply = g_new(LongReply, 1);

        *reply = (LongReply){
                .connection = connection,
                .call = sd_bus_message_ref(call),
                .kind = kind,
                .state = state_consumed,
        };
        if (has_too_many(reply)) {
                (void) sd_bus_reply_method_errorf(call, SD_BUS_ERROR_LIMITS_EXCEEDED,
                                "Too many calls of %s() are waiting. Try again in a moment.",
                                sd_bus_message_get_member(call));
                long_reply_free(reply);
                return;
        }
        if (may_begin_at_once(reply) && !advance(reply))
                return;
        g_queue_push_tail(&connection->bus->long_replies, reply);
        (void) connection_watch_name(
                        connection, sd_bus_message_get_sender(call), on_caller_gone, reply, &reply->watch);
        bus_schedule(connection->bus);
}
