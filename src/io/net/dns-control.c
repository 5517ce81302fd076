/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "net/dns-control.h"

#include <arpa/nameser.h>
#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <string.h>
#include <sys/epoll.h>

#include "net/clock.h"
#include "net/dns-name.h"

/* A resolver cannot derive a denial in this zone from its cache, because the zone uses the opt-out of NSEC3
 * (RFC 5155 section 9.2). */
#define FRESH_DOMAIN "com"
#define KNOWN_NAME "a.root-servers.net"

#define SHARED_NAMES_MAX 32768
#define SENDS_MAX 3
#define WAIT_USEC (2500 * USEC_PER_MSEC) /* for replies; less than DIAGNOSIS_USEC */
#define SURVEY_PAUSE_USEC (5 * USEC_PER_MINUTE)
#define TIMER_ACCURACY_USEC USEC_PER_MSEC

struct DnsControls {
        const DnsClient *client;
        DnsMemory *memory; /* may be NULL */

        Address servers[RESOLVERS_MAX];
        LookupReach reach[RESOLVERS_MAX];
        size_t n_servers;
        char *found[2];     /* the last two names that had an IPv4 address, the latest first */
        GHashTable *shared; /* names; see LookupEvidence.is_shared */

        DnsControl *survey;   /* learns `reach` while the servers work */
        usec_t surveyed_usec; /* 0: never */
        bool is_online;       /* a public target has answered since just before that survey */

        DnsControl *uplink;        /* the test that runs */
        usec_t uplink_tested_usec; /* when the last one ended */
        LookupBlame uplink_blame;
};

typedef struct Server {
        DnsControl *control;
        Address address;
        int fd;
        sd_event_source *io;
} Server;

struct DnsControl {
        DnsControls *controls;
        char *names[_LOOKUP_QUESTION_MAX]; /* NULL: not asked */
        unsigned type;                     /* of LOOKUP_NAME */
        uint16_t first_id;

        Server servers[RESOLVERS_MAX];
        LookupEvidence evidence;
        LookupSymptom symptom;

        sd_event_source *timer;
        usec_t began_usec, patience_usec;
        usec_t asked_usec; /* 0: not yet */
        unsigned n_sends;

        dns_control_done_t done; /* NULL: the lookup continues */
        void *userdata;
};

/* ---- questions ---- */

static unsigned type_of(const DnsControl *control, size_t question) {
        if (question == LOOKUP_NAME)
                return control->type;
        return question == LOOKUP_ROOT ? DNS_TYPE_NS : DNS_TYPE_A;
}

static void add_question(DnsControl *control, size_t question, char *name_consumed) {
        g_free(control->names[question]);
        control->names[question] = name_consumed;
        for (size_t i = 0; i < control->evidence.n_servers; i++)
                control->evidence.servers[i].replies[question] = LOOKUP_SILENT;
}

/* Only when needed, because these questions reach the name servers of the target. */
static void add_siblings(DnsControl *control) {
        const char *dot = strchr(control->names[LOOKUP_NAME], '.');
        bool is_needed = false;

        if (control->symptom != LOOKUP_FAILED || !control->names[LOOKUP_FRESH] ||
                        control->names[LOOKUP_SIBLING])
                return;
        for (size_t i = 0; i < control->evidence.n_servers; i++) {
                const LookupServer *server = &control->evidence.servers[i];

                if (lookup_server_works(server))
                        return;
                if (server->reach != LOOKUP_REACH_INTERNET &&
                                (control->n_sends > 1 || server->replies[LOOKUP_FRESH] != LOOKUP_SILENT))
                        is_needed = true;
        }
        for (size_t question = LOOKUP_SIBLING; is_needed && dot && question <= LOOKUP_SIBLING_LAST;
                        question++, dot = strchr(dot + 1, '.'))
                add_question(control, question, dns_name_random(dot + 1));
}

static void add_questions_for_denial(DnsControl *control) {
        char *const *found = control->controls->found;
        const char *other = g_strcmp0(found[0], control->names[LOOKUP_NAME]) != 0 ? found[0] : found[1];

        add_question(control, LOOKUP_KNOWN, g_strdup(KNOWN_NAME));
        add_question(control, LOOKUP_ROOT, g_strdup(""));
        if (other)
                add_question(control, LOOKUP_OTHER, g_strdup(other));
}

/* ---- servers ---- */

static LookupServer *evidence_of(const Server *server) {
        return &server->control->evidence.servers[server - server->control->servers];
}

static void server_fail(Server *server) {
        LookupReply *replies = evidence_of(server)->replies;

        for (size_t question = 0; question < _LOOKUP_QUESTION_MAX; question++)
                if (replies[question] == LOOKUP_SILENT)
                        replies[question] = LOOKUP_REFUSED;
}

static int build_question(
                const DnsControl *control, size_t question, uint8_t packet[static DNS_QUERY_MAX_BYTES]) {
        return dns_query_build(control->names[question], type_of(control, question),
                        (uint16_t) (control->first_id + question), packet);
}

static void server_send(Server *server, size_t question) {
        uint8_t packet[DNS_QUERY_MAX_BYTES];
        int n = build_question(server->control, question, packet);

        if (n < 0)
                evidence_of(server)->replies[question] = LOOKUP_REFUSED;
        else if (server->fd < 0 || (send(server->fd, packet, (size_t) n, 0) < 0 && errno != EAGAIN))
                server_fail(server);
}

/* Sends the unanswered questions from `first` on. */
static void send_questions(DnsControl *control, size_t first) {
        for (size_t i = 0; i < control->evidence.n_servers; i++)
                for (size_t question = first; question < _LOOKUP_QUESTION_MAX; question++)
                        if (control->evidence.servers[i].replies[question] == LOOKUP_SILENT)
                                server_send(&control->servers[i], question);
}

static LookupReply read_reply(const DnsControl *control, size_t question, const uint8_t *packet, size_t n) {
        uint8_t query[DNS_QUERY_MAX_BYTES];
        const int size = build_question(control, question, query);
        DnsMessage message;

        if (size < 0 || !dns_reply_is_for(packet, n, query, (size_t) size) ||
                        dns_message_parse(packet, n, &message) < 0)
                return LOOKUP_GARBAGE;
        if (message.rcode == ns_r_refused && question == LOOKUP_NAME &&
                        dns_name_is_local(control->names[question]))
                return LOOKUP_DECLINED;
        if (message.rcode != DNS_NOERROR && message.rcode != DNS_NXDOMAIN)
                return message.rcode == DNS_SERVFAIL ? LOOKUP_SERVFAIL : LOOKUP_REFUSED;
        if (message.is_malformed)
                return LOOKUP_GARBAGE;
        /* A validated denial may come from cached NSEC records (RFC 8198). */
        if (message.is_validated && question >= LOOKUP_SIBLING && question <= LOOKUP_SIBLING_LAST)
                return LOOKUP_REFUSED;
        if (message.rcode == DNS_NXDOMAIN)
                return LOOKUP_NO_NAME;
        return message.has_answer ? LOOKUP_FOUND : LOOKUP_NO_DATA;
}

static bool is_same_server(const Address *a, const Address *b) {
        return address_is_same_host(a, b) && address_port(a) == address_port(b);
}

static void learn_reach(DnsControls *controls, size_t i, LookupReach reach) {
        controls->reach[i] = reach;
        dns_memory_set(controls->memory, &controls->servers[i], reach == LOOKUP_REACH_INTERNET);
}

static void server_take(Server *server, const uint8_t *packet, size_t n) {
        DnsControl *control = server->control;
        DnsControls *controls = control->controls;
        LookupServer *evidence = evidence_of(server);
        size_t question = (uint16_t) ((packet[0] << 8 | packet[1]) - control->first_id);
        size_t i = (size_t) (server - control->servers);

        if (question >= _LOOKUP_QUESTION_MAX || evidence->replies[question] != LOOKUP_SILENT)
                return;
        evidence->replies[question] = read_reply(control, question, packet, n);
        if (lookup_server_reach(evidence) != evidence->reach &&
                        is_same_server(&controls->servers[i], &server->address))
                learn_reach(controls, i, lookup_server_reach(evidence));
}

/* ---- steps ---- */

static void arm(DnsControl *control, usec_t at) {
        (void) sd_event_source_set_time(control->timer, at);
        (void) sd_event_source_set_enabled(control->timer, SD_EVENT_ONESHOT);
}

static void conclude_uplink(DnsControls *controls) {
        const bool is_dead = lookup_uplink_is_dead(&controls->uplink->evidence);

        if (is_dead && now_boottime() < controls->uplink->asked_usec + WAIT_USEC)
                return;
        controls->uplink_blame = is_dead ? LOOKUP_BLAME_RESOLVER : LOOKUP_BLAME_NAME;
        controls->uplink_tested_usec = now_boottime();
        controls->uplink = dns_control_free(controls->uplink);
}

/* May free the control. */
static void conclude(DnsControl *control) {
        bool had_siblings = control->names[LOOKUP_SIBLING];
        dns_control_done_t done = control->done;
        LookupBlame blame;

        if (control == control->controls->uplink)
                return conclude_uplink(control->controls);
        add_siblings(control);
        if (!had_siblings && control->names[LOOKUP_SIBLING])
                send_questions(control, LOOKUP_SIBLING);
        blame = lookup_blame(&control->evidence, control->symptom,
                        now_boottime() >= control->asked_usec + WAIT_USEC);
        if (!done || blame == LOOKUP_BLAME_OPEN)
                return;
        control->done = NULL;
        done(control->userdata, blame);
}

static int on_readable(sd_event_source *source, int fd, uint32_t events, void *userdata) {
        Server *server = userdata;
        uint8_t packet[4096]; /* some servers exceed the 512 bytes of a query without EDNS */
        ssize_t n = recv(fd, packet, sizeof(packet), 0);

        if (n >= 2)
                server_take(server, packet, (size_t) n);
        else if (n < 0 && errno != EAGAIN)
                server_fail(server);
        conclude(server->control);
        return 0;
}

static void server_open(Server *server) {
        const DnsControls *controls = server->control->controls;

        server->fd = dns_client_connect(controls->client, &server->address, SOCK_DGRAM);
        if (server->fd >= 0 && sd_event_add_io(controls->client->event, &server->io, server->fd, EPOLLIN,
                                               on_readable, server) < 0)
                server->fd = close_fd(server->fd);
}

/* resolv.conf may have changed. */
static void follow_servers(DnsControls *controls) {
        Address servers[RESOLVERS_MAX] = {};
        bool changed = false;

        controls->n_servers = controls->client->config->n_servers;
        memcpy(servers, controls->client->config->servers, controls->n_servers * sizeof(*servers));
        for (size_t i = 0; i < RESOLVERS_MAX; i++)
                changed = changed || !is_same_server(&controls->servers[i], &servers[i]);
        if (!changed)
                return;
        for (size_t i = 0; i < RESOLVERS_MAX; i++) {
                const bool is_remembered =
                                i < controls->n_servers && dns_memory_has(controls->memory, &servers[i]);

                controls->servers[i] = servers[i];
                controls->reach[i] = is_remembered ? LOOKUP_REACH_REMEMBERED : LOOKUP_REACH_UNKNOWN;
        }
        controls->surveyed_usec = 0;
        controls->is_online = false;
        g_hash_table_remove_all(controls->shared);
}

static void open_servers(DnsControl *control) {
        DnsControls *controls = control->controls;

        follow_servers(controls);
        control->first_id = (uint16_t) g_random_int();
        control->evidence.n_servers = controls->n_servers;
        control->evidence.is_shared = g_hash_table_contains(controls->shared, control->names[LOOKUP_NAME]);
        for (size_t i = 0; i < controls->n_servers; i++) {
                control->servers[i] = (Server){ .control = control, .address = controls->servers[i] };
                control->evidence.servers[i].reach = controls->reach[i];
                control->evidence.servers[i].replies[LOOKUP_NAME] = LOOKUP_SILENT;
                server_open(&control->servers[i]);
        }
        control->asked_usec = now_boottime();
}

static int on_timer(sd_event_source *source, uint64_t usec, void *userdata) {
        DnsControl *control = userdata;
        usec_t end;

        if (control->asked_usec == 0) {
                open_servers(control);
                add_question(control, LOOKUP_FRESH, dns_name_random(FRESH_DOMAIN));
        }
        if (control->n_sends++ < SENDS_MAX)
                send_questions(control, LOOKUP_NAME);

        end = control->asked_usec + WAIT_USEC;
        if (control->n_sends < SENDS_MAX)
                arm(control, MIN(now_boottime() + control->n_sends * control->patience_usec, end));
        else if (now_boottime() < end)
                arm(control, end);
        conclude(control);
        return 0;
}

/* ---- one lookup ---- */

DnsControl *dns_control_new(DnsControls *controls, const char *name, unsigned type, usec_t patience_usec) {
        DnsControl *control = g_new0(DnsControl, 1);

        assert(controls);
        assert(name);

        control->controls = controls;
        control->names[LOOKUP_NAME] =
                        g_ascii_strdown(name, (gssize) strlen(name) - g_str_has_suffix(name, "."));
        control->type = type;
        control->began_usec = now_boottime();
        control->patience_usec = patience_usec;
        /* Without a timer there is no evidence when the caller's deadline comes. */
        (void) sd_event_add_time(controls->client->event, &control->timer, CLOCK_BOOTTIME,
                        control->began_usec + patience_usec, TIMER_ACCURACY_USEC, on_timer, control);
        return control;
}

DnsControl *dns_control_free(DnsControl *control) {
        if (!control)
                return NULL;

        for (size_t i = 0; i < control->evidence.n_servers; i++) {
                (void) sd_event_source_disable_unref(control->servers[i].io);
                (void) close_fd(control->servers[i].fd);
        }
        for (size_t question = 0; question < _LOOKUP_QUESTION_MAX; question++)
                g_free(control->names[question]);
        (void) sd_event_source_disable_unref(control->timer);
        g_free(control);
        return NULL;
}

void dns_control_note_found(DnsControl *control, const DnsQuery *query) {
        DnsControls *controls = control->controls;

        if (is_same_server(&dns_query_progress(query)->last_server, controls->client->config->servers))
                return;
        follow_servers(controls);
        if (g_hash_table_size(controls->shared) >= SHARED_NAMES_MAX)
                g_hash_table_remove_all(controls->shared);
        (void) g_hash_table_add(controls->shared, g_strdup(control->names[LOOKUP_NAME]));
}

bool dns_control_misses_first_server(const DnsControl *control) {
        return lookup_server_is_unheard(&control->evidence.servers[0]);
}

void dns_control_note_denial(DnsControl *control) {
        assert(control);

        if (control->symptom == LOOKUP_DENIED)
                return;
        control->symptom = LOOKUP_DENIED;
        if (control->asked_usec == 0)
                open_servers(control);
        add_questions_for_denial(control);
        control->asked_usec = now_boottime();
        control->n_sends = 0;
        arm(control, 0);
}

void dns_control_judge(DnsControl *control, LookupSymptom symptom, dns_control_done_t done, void *userdata) {
        assert(control);
        assert(done);

        if (symptom == LOOKUP_DENIED)
                dns_control_note_denial(control);
        control->symptom = symptom;
        control->done = done;
        control->userdata = userdata;
        arm(control, 0);
}

LookupBlame dns_control_expire(const DnsControl *control) {
        assert(control);
        return lookup_blame(&control->evidence, control->symptom, /* is_final= */ true);
}

usec_t dns_control_own_delay(const DnsControl *control) {
        assert(control);
        return lookup_server_works(&control->evidence.servers[0]) ? 0 : now_boottime() - control->began_usec;
}

/* ---- the servers of a client ---- */

DnsControls *dns_controls_new(const DnsClient *client, DnsMemory *memory) {
        DnsControls *controls = g_new0(DnsControls, 1);

        controls->client = client;
        controls->memory = memory;
        controls->shared = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
        return controls;
}

DnsControls *dns_controls_free(DnsControls *controls) {
        if (!controls)
                return NULL;

        (void) dns_control_free(controls->survey);
        (void) dns_control_free(controls->uplink);
        g_hash_table_unref(controls->shared);
        g_free(controls->found[0]);
        g_free(controls->found[1]);
        g_free(controls);
        return NULL;
}

/* If a resolver does not reach the internet although the uplink works, the host is in another network now.
 * The test of the uplink cannot work there, and would turn each outage into an abstention. */
static void on_surveyed(void *userdata, LookupBlame blame) {
        DnsControls *controls = userdata;

        for (size_t i = 0; controls->is_online && i < controls->n_servers; i++)
                if (controls->reach[i] == LOOKUP_REACH_REMEMBERED)
                        learn_reach(controls, i, LOOKUP_REACH_UNKNOWN);
        controls->is_online = false;
        controls->survey = dns_control_free(controls->survey);
}

static void survey(DnsControls *controls, const char *found, unsigned type) {
        DnsControl *control = dns_control_new(controls, found, type, RESOLVER_TRY_USEC);

        open_servers(control);
        add_question(control, LOOKUP_KNOWN, g_strdup(KNOWN_NAME));
        control->symptom = LOOKUP_DENIED; /* waits for all replies, since the name is found */
        control->done = on_surveyed;
        control->userdata = controls;
        arm(control, 0);
        controls->survey = control;
        controls->surveyed_usec = now_boottime();
}

/* A survey learns nothing while the uplink is dead. */
static bool needs_survey(const DnsControls *controls) {
        if (controls->surveyed_usec == 0)
                return true;
        for (size_t i = 0; i < controls->n_servers; i++)
                if (!lookup_reach_is_known(controls->reach[i]))
                        return now_boottime() >= controls->surveyed_usec + SURVEY_PAUSE_USEC;
        return false;
}

void dns_controls_note(DnsControls *controls, const DnsMessage *message) {
        assert(controls);
        assert(message);

        if (message->rcode != DNS_NOERROR || !message->has_answer)
                return;
        follow_servers(controls);
        if (!controls->survey && needs_survey(controls))
                survey(controls, message->name, message->type);
        if (message->type != DNS_TYPE_A || g_strcmp0(controls->found[0], message->name) == 0)
                return;
        g_free(controls->found[1]);
        controls->found[1] = controls->found[0];
        controls->found[0] = g_strdup(message->name);
}

static bool has_remembered(const DnsControls *controls) {
        for (size_t i = 0; i < controls->n_servers; i++)
                if (controls->reach[i] == LOOKUP_REACH_REMEMBERED)
                        return true;
        return false;
}

void dns_controls_note_online(DnsControls *controls) {
        assert(controls);

        if (controls->is_online || !has_remembered(controls))
                return;
        /* A survey that runs may have begun before the uplink returned. */
        (void) dns_control_free(controls->survey);
        survey(controls, controls->found[0] ?: KNOWN_NAME, DNS_TYPE_A);
        controls->is_online = true;
}

void dns_controls_survey(DnsControls *controls) {
        assert(controls);

        follow_servers(controls);
        if (!controls->survey && needs_survey(controls))
                survey(controls, KNOWN_NAME, DNS_TYPE_A);
}

static void start_uplink_test(DnsControls *controls) {
        DnsControl *control = dns_control_new(controls, /* name= */ "", DNS_TYPE_A, RESOLVER_TRY_USEC);

        open_servers(control);
        for (size_t i = 0; i < control->evidence.n_servers; i++)
                control->evidence.servers[i].replies[LOOKUP_NAME] = LOOKUP_NOT_ASKED;
        add_question(control, LOOKUP_FRESH, dns_name_random(FRESH_DOMAIN));
        arm(control, 0);
        controls->uplink = control;
}

LookupBlame dns_controls_test_uplink(DnsControls *controls, usec_t since_usec, bool is_final) {
        assert(controls);

        if (controls->uplink_tested_usec >= since_usec)
                return controls->uplink_blame;
        if (!controls->uplink)
                start_uplink_test(controls);
        /* If even silence would prove nothing, this ends the test before it sends a question. */
        conclude_uplink(controls);
        if (!controls->uplink)
                return controls->uplink_blame;
        return is_final ? LOOKUP_BLAME_RESOLVER : LOOKUP_BLAME_OPEN;
}
