/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "login-world.h"

#include "verdict/failed-login.h"
#include "verdict/session-probe.h"

#define MSEC USEC_PER_MSEC
#define SEC USEC_PER_SEC
#define MINUTE USEC_PER_MINUTE
#define N_CHECKS 2
#define NODES_MAX 3

typedef struct Node {
        unsigned rank;
        Session session;
        unsigned text; /* the session's number in the application */
        SessionCheck checks[N_CHECKS];
        usec_t counted[N_CHECKS];
        TokenFailure failure; /* it has none without a problem */
        GSList *waiting;      /* of Probe; NULL: no login is under way */
        usec_t login_began;
        Page login_answer;
        usec_t wrong_logins[2]; /* the last ones */
} Node;

/* What the nodes know of a check. */
typedef struct Subject {
        unsigned index;
        CheckState state, candidate; /* the second is CHECK_UNKNOWN outside the rounds */
        unsigned n_rounds, n_answers, n_agreed;
        usec_t passed_at[NODES_MAX];
        unsigned n_failed[NODES_MAX]; /* since the fault began */
        bool was_down;
} Subject;

typedef struct Probe {
        Node *node;
        Subject *subject;
        bool is_of_round;
        SessionProbe rule;
        usec_t wait_began;
        Page page;
} Probe;

typedef struct Event {
        usec_t at;
        unsigned order;
        void (*happen)(void *object);
        void *object;
} Event;

static struct {
        const LoginPlay *play;
        usec_t now, begin, end;
        GSequence *events;
        unsigned n_events;
        GPtrArray *objects; /* freed at the end */
        App app;
        Node *nodes[NODES_MAX];
        Subject subjects[N_CHECKS];
        unsigned breaches;
} world;

static void follow(Probe *probe, SessionStep step);
static void begin_round(void *subject);

/* ---- time ---- */

static int compare_events(const void *p, const void *q, void *userdata) {
        const Event *a = p, *b = q;

        return a->at != b->at ? (a->at < b->at ? -1 : 1) : (int) (a->order - b->order);
}

static void later(usec_t delay, void (*happen)(void *object), void *object) {
        const Event event = { world.now + delay, world.n_events++, happen, object };

        (void) g_sequence_insert_sorted(
                        world.events, g_memdup2(&event, sizeof event), compare_events, nullptr);
}

static usec_t up_to(usec_t max) {
        return (usec_t) g_rand_double_range(world.app.random, 0, (double) max);
}

static void *keep(const void *object, size_t size) {
        void *copy = g_memdup2(object, size);

        g_ptr_array_add(world.objects, copy);
        return copy;
}

static void breach(Breach kind, bool is_broken) {
        world.breaches |= (unsigned) is_broken << kind;
}

/* ---- verdicts ---- */

static bool is_majority(unsigned n) {
        return n > world.play->n_nodes / 2;
}

static void change_state(Subject *subject) {
        const AppFault *fault = world.play->fault;
        const bool is_failing =
                        app_fault_is_outage(fault) || fault->now_and_then > 0 || fault->in_between > 0;

        subject->state = subject->candidate;
        if (subject->state != CHECK_DOWN)
                return;
        subject->was_down = true;
        breach(BREACH_FALSE_DOWN,
                        !is_failing || world.now <= world.begin || world.now >= world.end + 15 * SEC);
}

static void take_answer_of_round(Subject *subject, CheckState vote) {
        subject->n_agreed += vote == subject->candidate;
        if (++subject->n_answers < world.play->n_nodes)
                return;
        if (is_majority(subject->n_agreed) && ++subject->n_rounds < 2)
                return later(2 * SEC, begin_round, subject);
        if (is_majority(subject->n_agreed))
                change_state(subject);
        subject->candidate = CHECK_UNKNOWN;
}

/* vote: CHECK_UNKNOWN abstains. */
static void end_probe(Probe *probe, CheckState vote) {
        Subject *subject = probe->subject;
        const bool opens_rounds = vote != CHECK_UNKNOWN && vote != subject->state &&
                                  subject->candidate == CHECK_UNKNOWN;

        session_check_end_probe(probe->rule.check, vote == CHECK_UP);
        if (vote == CHECK_UP)
                subject->passed_at[probe->node->rank] = world.now;
        subject->n_failed[probe->node->rank] += vote == CHECK_DOWN && world.now > world.begin;
        if (probe->is_of_round)
                take_answer_of_round(subject, vote);
        else if (opens_rounds) {
                subject->candidate = vote;
                subject->n_rounds = 0;
                later(2 * SEC, begin_round, subject);
        }
}

/* ---- logins ---- */

static FailedLoginFacts failed_login_of(const Probe *probe) {
        return (FailedLoginFacts){
                .failure = probe->node->failure.problem ? &probe->node->failure : nullptr,
                .now_usec = world.now,
                .counted = probe->node->counted[probe->subject->index],
                .is_check_down = probe->subject->state == CHECK_DOWN,
                .had_verdict = probe->rule.had_verdict,
        };
}

static void end_without_login(Probe *probe, bool counts) {
        if (session_probe_keeps_failure(&probe->rule, world.now))
                return end_probe(probe, CHECK_DOWN);
        if (counts)
                probe->node->counted[probe->subject->index] = probe->node->failure.request;
        end_probe(probe, counts ? CHECK_DOWN : CHECK_UNKNOWN);
}

static void ask_after_login(Probe *probe) {
        session_probe_logged_in(&probe->rule);
        follow(probe, SESSION_STEP_ASK);
}

static void take_login(Node *node) {
        static Reason outage;
        const Page *answer = &node->login_answer;
        const SessionKind kind = world.app.kind->has_cookies ? SESSION_COOKIES : SESSION_TOKEN;

        if ((answer->status == 404 && !answer->is_json) || answer->status >= 500) {
                node->failure = (TokenFailure){ &outage, &outage, .is_missing = answer->status == 404,
                        .pause_end = world.now + 30 * SEC, .request = node->login_began, .ended = world.now,
                        .outage_since = node->failure.outage_since ?: world.now };
                return;
        }
        node->failure = (TokenFailure){};
        node->text = answer->session;
        session_take_login(&node->session,
                        &(SessionLogin){ node->login_began, world.now, world.now + 570 * SEC,
                                        answer->session > 0 ? kind : SESSION_EMPTY,
                                        answer->status >= 400 || answer->has_form || answer->is_json,
                                        answer->status, page_digest(answer) });
}

static void on_login(void *object) {
        Node *node = object;
        g_autoptr(GSList) waiting = g_steal_pointer(&node->waiting);

        take_login(node);
        for (const GSList *link = waiting; link; link = link->next) {
                const FailedLoginFacts facts = failed_login_of(link->data);

                if (facts.failure)
                        end_without_login(link->data, failed_login_counts(&facts));
                else
                        ask_after_login(link->data);
        }
}

static void count_wrong_login(Node *node) {
        const usec_t last_but_one = node->wrong_logins[0];

        breach(BREACH_LOCKS, last_but_one > 0 && world.now < last_but_one + 15 * MINUTE &&
                                             !session_seems_shared(&node->session, world.now));
        node->wrong_logins[0] = node->wrong_logins[1];
        node->wrong_logins[1] = world.now;
}

static void on_turn(void *object) {
        Probe *probe = object;
        Node *node = probe->node;
        const FailedLoginFacts facts = failed_login_of(probe);
        const FailedLoginStep step = failed_login_next_step(&facts);

        if (node->session.login.made > probe->wait_began)
                return ask_after_login(probe);
        if (step != FAILED_LOGIN_ASK)
                return end_without_login(probe, step == FAILED_LOGIN_FAIL);
        if (!node->waiting) {
                node->login_began = world.now;
                node->login_answer = app_log_in(&world.app);
                if (world.app.fault->changes_password && !node->login_answer.is_outage_page)
                        count_wrong_login(node);
                later(world.app.kind->is_slow ? 1500 * MSEC : 300 * MSEC, on_login, node);
        }
        node->waiting = g_slist_append(node->waiting, probe);
}

/* ---- probes ---- */

static void on_page(void *object) {
        Probe *probe = object;
        Node *node = probe->node;
        const uint64_t version = node->session.version;
        const SessionResponse response = {
                .result = probe->page.is_good ? OBSERVATION_OK : OBSERVATION_FAILED,
                .status = probe->page.status,
                .expects_content = true,
                .has_password_field = probe->page.has_form,
                .was_sent_to_login = probe->page.is_via_login,
                .ends_at_login = probe->page.is_via_login,
                .place = probe->page.is_via_login,
                .page = page_digest(&probe->page),
                .renews_cookies = probe->page.session > 0,
        };
        const SessionStep step =
                        session_probe_take(&probe->rule, &response, node->failure.problem, world.now);

        if (node->session.version != version)
                node->text = probe->page.session;
        follow(probe, step);
}

static void on_start(void *object) {
        Probe *probe = object;

        probe->rule = (SessionProbe){ &probe->node->session, &probe->node->checks[probe->subject->index],
                world.now + 10 * SEC, .had_verdict = probe->subject->state != CHECK_UNKNOWN,
                .is_lone_voter = world.play->n_nodes == 1 };
        follow(probe, session_probe_begin(&probe->rule, world.now));
}

/* The probes of one server keep a distance. */
static void start_probe(Subject *subject, unsigned rank, bool is_of_round, usec_t delay) {
        later(delay + up_to(40 * MSEC) + (usec_t) subject->index * 200 * MSEC, on_start,
                        keep(&(Probe){ world.nodes[rank], subject, is_of_round }, sizeof(Probe)));
}

static void follow(Probe *probe, SessionStep step) {
        Node *node = probe->node;

        switch (step) {
        case SESSION_STEP_ASK:
        case SESSION_STEP_ASK_AS_STRANGER:
                session_probe_send(&probe->rule, world.now);
                probe->page = app_get(&world.app, step == SESSION_STEP_ASK ? node->text : 0);
                return later(50 * MSEC, on_page, probe);
        case SESSION_STEP_LOG_IN:
                probe->wait_began = world.now;
                return later(node->failure.problem ? 0
                                                   : session_probe_turn(&probe->rule, node->rank, world.now),
                                on_turn, probe);
        case SESSION_STEP_VOTE:
                return end_probe(probe, probe->page.is_good ? CHECK_UP : CHECK_DOWN);
        case SESSION_STEP_FAIL:
        case SESSION_STEP_FAIL_IN_DOUBT:
        case SESSION_STEP_FAIL_EMPTY:
                return end_probe(probe, CHECK_DOWN);
        default:
                return end_probe(probe, CHECK_UNKNOWN);
        }
}

static void begin_round(void *object) {
        Subject *subject = object;

        subject->n_answers = subject->n_agreed = 0;
        for (unsigned rank = 0; rank < world.play->n_nodes; rank++)
                start_probe(subject, rank, /* is_of_round= */ true, /* delay= */ 0);
}

static void on_interval(void *object) {
        for (unsigned rank = 0; rank < world.play->n_nodes; rank++)
                start_probe(object, rank, /* is_of_round= */ false, 30 * SEC * rank / world.play->n_nodes);
        later(30 * SEC, on_interval, object);
}

/* ---- the fault ---- */

static void start_nodes(void) {
        for (unsigned rank = 0; rank < world.play->n_nodes; rank++)
                world.nodes[rank] = keep(&(Node){ .rank = rank }, sizeof(Node));
}

static void wait_for_first_check(void) {
        for (unsigned rank = 0; rank < world.play->n_nodes; rank++) {
                world.nodes[rank]->checks[0].is_asked = true;
                world.nodes[rank]->checks[0].outdated = world.now;
                start_probe(&world.subjects[0], rank, /* is_of_round= */ false, /* delay= */ 0);
        }
}

static void during_fault(void *unused) {
        if (world.now >= world.end)
                return;
        if (world.play->fault->restarts)
                app_restart(&world.app);
        if (world.play->fault->has_waits)
                wait_for_first_check();
        world.app.is_in_between = world.play->fault->in_between > 0 && world.now > world.begin &&
                                  !world.app.is_in_between;
        later(MINUTE + up_to(MINUTE), during_fault, nullptr);
}

static void begin_fault(void *unused) {
        world.app.fault = world.play->fault;
        if (world.play->fault->restarts_nodes)
                start_nodes();
        if (world.play->fault->changes_password)
                app_restart(&world.app);
        during_fault(nullptr);
}

static void end_fault(void *unused) {
        static const AppFault none;

        world.app.fault = &none;
        app_restart(&world.app);
}

/* ---- the laws ---- */

static void expect_down(void *subject) {
        breach(BREACH_NO_DOWN, ((const Subject *) subject)->state != CHECK_DOWN);
}

static void expect_up(void *object) {
        const Subject *subject = object;
        unsigned n_passing = 0;

        for (unsigned rank = 0; rank < world.play->n_nodes; rank++)
                n_passing += subject->passed_at[rank] > world.now - 100 * SEC;
        breach(BREACH_LATE_UP, subject->state != CHECK_UP || !is_majority(n_passing));
}

static void expect_unstable(void *object) {
        const Subject *subject = object;
        unsigned n_seeing = 0;

        for (unsigned rank = 0; rank < world.play->n_nodes; rank++)
                n_seeing += subject->n_failed[rank] >= 10;
        breach(BREACH_NO_UNSTABLE, !subject->was_down && !is_majority(n_seeing));
}

/* A valid session hides a broken login for up to ten minutes. */
static void watch(Subject *subject) {
        const AppFault *fault = world.play->fault;
        const bool is_long = world.play->lasts > 15 * MINUTE;

        for (unsigned rank = 0; rank < world.play->n_nodes; rank++)
                start_probe(subject, rank, /* is_of_round= */ false, /* delay= */ 0);
        later(up_to(30 * SEC), on_interval, subject);
        if (is_long && app_fault_is_outage(fault))
                later(world.begin - world.now + (fault->login_status > 0 ? 12 : 3) * MINUTE, expect_down,
                                subject);
        if (is_long && fault->now_and_then > 0)
                later(world.end - world.now, expect_unstable, subject);
        if (!fault->changes_password)
                later(world.end - world.now + 2 * MINUTE, expect_up, subject);
}

unsigned login_world_play(const LoginPlay *play) {
        g_autoptr(GRand) random = g_rand_new_with_seed(play->seed);
        g_autoptr(GSequence) events = g_sequence_new(g_free);
        g_autoptr(GPtrArray) objects = g_ptr_array_new_with_free_func(g_free);
        g_autoptr(GArray) live = g_array_new(FALSE, FALSE, sizeof(unsigned));

        world = (typeof(world)){ play, .now = USEC_PER_DAY, .events = events, .objects = objects,
                .app = { play->kind, .random = random, .live = live } };
        world.begin = world.now + 20 * MINUTE + up_to(10 * MINUTE);
        world.end = world.begin + play->lasts;
        end_fault(nullptr);
        start_nodes();
        for (unsigned i = 0; i < N_CHECKS; i++) {
                world.subjects[i].index = i;
                watch(&world.subjects[i]);
        }
        later(world.begin - world.now, begin_fault, nullptr);
        if (!play->fault->changes_password)
                later(world.end - world.now, end_fault, nullptr);

        while (world.now < world.end + 20 * MINUTE) {
                const Event event = *(const Event *) g_sequence_get(g_sequence_get_begin_iter(events));

                g_sequence_remove(g_sequence_get_begin_iter(events));
                world.now = event.at;
                event.happen(event.object);
        }
        for (unsigned rank = 0; rank < play->n_nodes; rank++)
                g_slist_free(world.nodes[rank]->waiting);
        return world.breaches;
}
