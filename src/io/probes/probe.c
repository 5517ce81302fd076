/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/probe.h"

#include <assert.h>
#include <string.h>

#include "base/limits.h"
#include "base/names.h"
#include "base/text.h"
#include "config/validate.h"
#include "model/credential.h"
#include "model/dns.h"
#include "model/kinds.h"
#include "net/clock.h"
#include "net/dns-name.h"
#include "net/route.h"
#include "probes/context.h"
#include "probes/icmp-socket.h"
#include "probes/registries.h"
#include "probes/unit.h"
#include "store/credential.h"

#define DECLARE_PROBE(kind, probe) extern const ProbeVTable probe;
CHECK_KINDS(DECLARE_PROBE)
const ProbeVTable no_probe = {}; /* core/ votes on such checks by itself */
#define LIST_PROBE(kind, probe) [kind] = &probe,
static const ProbeVTable *const probe_vtables[_CHECK_KIND_MAX] = { CHECK_KINDS(LIST_PROBE) };

/* A response that is already there is read before the time-out that came in the same turn. */
#define TIMER_PRIORITY (SD_EVENT_PRIORITY_NORMAL + 10)
#define TIMER_ACCURACY_USEC (10 * USEC_PER_MSEC)
/* Of the probes that begin in one turn. They share system calls, but wait for each other, and that counts
 * as the response time of their targets. */
#define BEGUN_COST_MAX 32

/* ---- one probe ---- */

static Probe *probe_free(Probe *probe) {
        if (!probe)
                return NULL;

        if (!probe->finished)
                probe_release(probe);
        (void) uplink_control_free(probe->uplink);
        probe_move(probe, NULL);
        (void) observation_free(probe->observation);
        (void) check_free(probe->own_check);
        g_free(probe->dns_servers);
        g_free(probe->token_proxy);
        g_free(probe);
        return NULL;
}
DEFINE_CLEANUP(Probe, probe_free);

static int on_expired(sd_event_source *source, uint64_t usec, void *userdata) {
        Probe *probe = userdata;

        /* a process that was stopped wakes up past its time-outs, whatever came in meanwhile */
        if (now_boottime() > usec_add(usec, LOOP_STALL_USEC))
                probe->late = true;
        if (probe->search)
                dns_servers_expire(probe->search);
        else if (probe->fence)
                secret_fence_expire(probe);
        else
                probe->vtable->expired(probe);
        return 0;
}

static bool is_unencrypted(const Check *check) {
        if (check_kind_has(check->type, KIND_HEADERS | KIND_TLS_FIRST))
                return !check_begins_with_tls(check);
        return g_ascii_strncasecmp(check->target, "http:", strlen("http:")) == 0;
}

/* Changing the resolvers of the cluster requires no secret of a check. So they must not decide where a
 * secret goes. */
static bool may_use_resolvers_of_cluster(const Check *check) {
        return !check_has_secret(check, /* or_credential= */ false) ||
               (!check->insecure && !is_unencrypted(check));
}

/* If the check gives its name servers by name, these are the ones that find them. */
static char *dns_servers_of(const ProbeContext *context, const Check *check) {
        if (check->resolvers && *check->resolvers && !resolvers_have_name(check->resolvers))
                return resolvers_join(check->resolvers);
        if (context->resolvers && *context->resolvers && may_use_resolvers_of_cluster(check))
                return resolvers_join(context->resolvers);
        return NULL;
}

/* Most probes use the caller's check as it is. */
static Check *check_to_change(Probe *probe) {
        if (!probe->own_check)
                probe->check = probe->own_check = check_copy(probe->check);
        return probe->own_check;
}

/* For a domain and for HOST:PORT. The resolver converts a bare host, and net/http-url.h a URL. */
static void make_target_ascii(Probe *probe) {
        const TargetForm form = check_kinds[probe->check->type].form;
        g_autofree char *written = NULL, *host = NULL, *ascii = NULL;
        const char *port;

        if ((form != TARGET_ADDRESS && form != TARGET_DOMAIN) || g_str_is_ascii(probe->check->target))
                return;
        written = check_to_change(probe)->target;
        port = strchrnul(written, ':');
        host = g_strndup(written, (size_t) (port - written));
        ascii = dns_name_to_ascii(host);
        probe->own_check->target = g_strconcat(ascii, port, NULL);
}

/* Likewise for the proxy, which also reads what it forwards. It cannot be told to use one IP version,
 * or the name servers of a check. */
static bool uses_proxy_of_cluster(const Check *check) {
        return check->type == CHECK_HTTP && !text_is_set(check->proxy) && check->ip == 0 &&
               !check->all_addresses && !(check->resolvers && *check->resolvers) &&
               !proxy_changes_meaning(check->target, FILE_HOSTS) &&
               (!check_has_secret(check, /* or_credential= */ true) ||
                               (!check->insecure && g_ascii_strncasecmp(check->target,
                                                                    "https:", strlen("https:")) == 0));
}

/* The proxy of the cluster may suit only one of the target and the token server. */
static const char *proxy_of_token(const ProbeContext *context, const Check *check) {
        const Check request = { .type = CHECK_HTTP,
                .target = text_is_set(check->login_url) ? check->login_url : check->oauth_url,
                .login_data = check->login_data,
                .insecure = check->insecure,
                .proxy = check->proxy,
                .resolvers = check->resolvers };

        return text_is_set(context->proxy) && uses_proxy_of_cluster(&request) ? context->proxy
                                                                              : check->proxy;
}

static Probe *probe_new(ProbeContext *context, const Check *check, uint64_t round, usec_t due_usec) {
        Probe *probe = g_new0(Probe, 1);

        probe->link.data = probe;
        probe->context = context;
        probe->vtable = probe_vtables[check->type];
        probe->cost = probe->vtable->cost ? probe->vtable->cost(check) : 1;
        probe->check = check;
        if (!check->target)
                check_to_change(probe)->target = g_strdup("");
        make_target_ascii(probe);
        probe->dns_servers = dns_servers_of(context, probe->check);
        if (text_is_set(context->proxy) && uses_proxy_of_cluster(probe->check)) {
                g_free(check_to_change(probe)->proxy);
                probe->own_check->proxy = g_strdup(context->proxy);
        }
        if (check_logs_in_first(check))
                probe->token_proxy = g_strdup(proxy_of_token(context, check));
        probe->interval = check_interval(check);
        probe->timeout = check_timeout(check);
        /* The replies to the control questions must arrive within the limits of the check. */
        probe->patience = CLAMP(MIN(probe->timeout, check->slower_than ?: USEC_INFINITY) / 4, USEC_PER_MSEC,
                        RESOLVER_TRY_USEC);
        probe->due_usec = due_usec;
        probe->began_usec = now_boottime();

        probe->observation = observation_new();
        probe->observation->check_id = g_strdup(check->id);
        probe->observation->revision = check->revision;
        probe->observation->round = round;
        probe->observation->address = g_strdup("");
        return probe;
}

static void finish_unstarted(Probe *probe, int error) {
        g_autofree char *detail = g_strdup_printf("cannot start a probe: %s", g_strerror(-error));

        probe_finish(probe, OBSERVATION_ABSTAINED, detail);
}

/* May end the probe. */
static void probe_start_kind(Probe *probe) {
        int r;

        if (probe->fence)
                return secret_fence_start(probe, probe_start_kind);
        r = probe->vtable->start(probe);
        if (r < 0)
                finish_unstarted(probe, r);
}

static void on_servers_found(void *userdata, const DnsServersAnswer *answer) {
        Probe *probe = userdata;
        Resolver *finder = probe->resolver;
        int r;

        probe->search = dns_servers_free(probe->search);
        if (answer->result != RESOLVE_FOUND) {
                /* Only the name servers of a dns check are a target. */
                bool fails = answer->result == RESOLVE_FAILED && probe->check->type == CHECK_DNS;

                return probe_finish_as(probe, fails ? OBSERVATION_FAILED : OBSERVATION_ABSTAINED,
                                answer->kind, answer->detail);
        }
        if (probe->check->type == CHECK_DNS && probe->is_lone_voter && answer->is_public)
                probe_watch_uplink(probe);
        probe->own_delay = now_boottime() - probe->began_usec;
        g_free(probe->dns_servers);
        probe->dns_servers = g_strdup(answer->servers);
        r = network_resolver(probe->context->network, probe->dns_servers, &probe->resolver);
        if (r < 0)
                return finish_unstarted(probe, r);
        (void) resolver_release(finder);
        probe_start_kind(probe);
}

static int probe_begin(Probe *probe) {
        usec_t most_late = MIN(PROBE_LATE_MAX_USEC, probe->interval / 4), asked_usec = probe->began_usec;
        int r;

        probe->began_usec = now_boottime();
        if (probe->began_usec > usec_add(asked_usec, most_late))
                probe->context->overloaded_usec = probe->began_usec;
        probe->late = probe->began_usec > usec_add(probe->due_usec, most_late);
        if (probe->parent)
                probe->began_usec -= probe->parent->observation->resolve;
        probe->deadline_usec = usec_add(probe->began_usec, probe->timeout);
        probe_move(probe, &probe->context->young);

        r = sd_event_add_time(probe->context->network->event, &probe->timer, CLOCK_BOOTTIME,
                        probe->deadline_usec, TIMER_ACCURACY_USEC, on_expired, probe);
        if (r < 0)
                return r;
        r = sd_event_source_set_priority(probe->timer, TIMER_PRIORITY);
        if (r < 0)
                return r;
        r = network_resolver(probe->context->network, probe->dns_servers, &probe->resolver);
        if (r < 0)
                return r;
        if (probe->parent || !resolvers_have_name(probe->check->resolvers)) {
                probe_start_kind(probe);
                return 0;
        }
        probe->search = dns_servers_find(probe->context->network->event, probe->resolver,
                        probe->check->resolvers, probe->patience, on_servers_found, probe);
        return 0;
}

/* Replaces the names of credentials by their values. Returns why that failed, or NULL. */
static Reason *read_credentials(Probe *probe) {
        for (const Field *field = check_type.fields; field < check_type.fields + check_type.n_fields;
                        field++) {
                _cleanup_(diagnostic_freep) Diagnostic *diagnostic = NULL;
                g_autofree char *mark = NULL, *error = NULL;
                Check *check;
                int r;

                if (!(field->flags & FIELD_CREDENTIAL) ||
                                !credential_of(*FIELD_AT(char *const, field, probe->check)))
                        continue;
                check = check_to_change(probe);
                mark = g_steal_pointer(FIELD_AT(char *, field, check));
                r = credential_read_lines(g_getenv(ENV_CREDENTIALS), credential_of(mark),
                                field_allowed_controls(field), FIELD_AT(char *, field, check), &error);
                if (r == -ENOENT)
                        return reason_copy(&(Reason){ REASON_NO_CREDENTIAL, .text = error,
                                        .subject = (char *) credential_of(mark) });
                if (r >= 0 && probe_settings_validate(check, &diagnostic) < 0)
                        error = g_strdup_printf(
                                        "the credential \"%s\": %s", credential_of(mark), diagnostic->text);
                if (error)
                        return reason_copy(&(Reason){ .fault = FAULT_SETTINGS, .text = error });
        }
        return NULL;
}

/* The probe needs no place for a program, and the queue still knows that the logins of its check hang. */
static void finish_by_late_login(Probe *probe, const LateVote *late) {
        probe->spares_target = true;
        probe->is_answer = true; /* a failure is that of the certificate */
        probe_finish_with(probe, late->result, late->reason);
}

/* A probe that has waited longer than its timeout abstains. */
static void begin_next(ProbeContext *context) {
        Probe *probe = probe_context_next(context);
        const LateVote *late = late_logins_awaited(context->late_logins, probe->check->id, now_boottime());
        _cleanup_(reason_freep) Reason *unread = NULL;
        int r;

        if (late)
                return finish_by_late_login(probe, late);
        if (check_needs_program(probe->check) && probe->ticket.state != TICKET_HAS_PLACE)
                return probe_wait_for_place(probe);
        if (now_boottime() > usec_add(probe->began_usec, probe->timeout)) {
                context->overloaded_usec = now_boottime();
                probe->late = true;
                probe_finish_with(probe, OBSERVATION_ABSTAINED, &(Reason){ .kind = REASON_OVERLOADED });
                return;
        }
        unread = probe->parent ? NULL : read_credentials(probe);
        if (unread)
                return probe_finish_with(probe, OBSERVATION_ABSTAINED, unread);
        r = probe_begin(probe);
        if (r < 0)
                finish_unstarted(probe, r);
}

/* Runs when no probe in flight has anything to do, so a busy node finishes probes before it begins
 * others. */
static int on_begin(sd_event_source *source, void *userdata) {
        ProbeContext *context = userdata;
        usec_t young_since = usec_sub(now_boottime(), PROBE_YOUNG_USEC);

        while (context->young.head && ((Probe *) context->young.head->data)->began_usec <= young_since)
                probe_move(context->young.head->data, &context->running);
        for (unsigned cost = 0; cost < BEGUN_COST_MAX && probe_context_next(context);) {
                if (context->young_cost >= PROBES_YOUNG_COST_MAX || context->cost >= PROBES_COST_MAX) {
                        /* the end of a probe wakes this, too */
                        (void) sd_event_source_set_enabled(source, SD_EVENT_OFF);
                        (void) sd_event_source_set_time_relative(context->again, PROBE_YOUNG_USEC / 10);
                        return sd_event_source_set_enabled(context->again, SD_EVENT_ONESHOT);
                }
                cost += probe_context_next(context)->cost;
                begin_next(context);
        }
        return 0;
}

static int on_again(sd_event_source *source, uint64_t usec, void *userdata) {
        ProbeContext *context = userdata;

        return sd_event_source_set_enabled(context->begin, SD_EVENT_ONESHOT);
}

Probe *probe_start(ProbeContext *context, const Check *check, uint64_t round, usec_t due_usec,
                probe_done_t done, void *userdata) {
        Probe *probe;

        assert(context);
        assert(check);
        assert(check->type < _CHECK_KIND_MAX);
        assert(done);

        probe = probe_new(context, check, round, due_usec);
        if (check->all_addresses) {
                probe->vtable = &each_address_probe;
                probe->cost = 1;
        }
        probe->done = done;
        probe->userdata = userdata;
        probe_move(probe, round != 0 ? &context->asked : &context->waiting);
        return probe;
}

Probe *probe_start_pinned(
                Probe *parent, const char *host, const char *address, probe_done_t done, void *userdata) {
        ProbeContext *context = parent->context;
        Probe *probe = probe_new(context, parent->check, parent->observation->round, now_boottime());

        probe->parent = parent;
        probe->is_trial = parent->is_trial;
        probe->is_check_down = parent->is_check_down;
        probe_set_login_facts(probe, parent->rank, parent->had_verdict);
        probe->pinned_host = host;
        probe->pinned_address = address;
        probe->own_delay = parent->own_delay;
        g_free(probe->dns_servers);
        probe->dns_servers = g_strdup(parent->dns_servers);
        probe->done = done;
        probe->userdata = userdata;
        probe_move(probe, &context->asked); /* the parent has waited for its turn */
        return probe;
}

void probe_set_trial(Probe *probe) {
        probe->is_trial = true;
}

void probe_set_lone_voter(Probe *probe) {
        probe->is_lone_voter = true;
}

void probe_set_verified_before(Probe *probe) {
        probe->has_verified_before = true;
}

void probe_set_check_down(Probe *probe) {
        probe->is_check_down = true;
}

void probe_set_login_facts(Probe *probe, unsigned rank, bool had_verdict) {
        probe->rank = rank;
        probe->had_verdict = had_verdict;
}

Probe *probe_cancel(Probe *probe) {
        return probe_free(probe);
}

/* ---- context ---- */

static int on_deliver(sd_event_source *source, void *userdata) {
        ProbeContext *context = userdata;
        unsigned n = context->finished.length; /* what is added meanwhile waits for the next turn */

        for (; n > 0 && context->finished.head; n--) {
                Probe *probe = context->finished.head->data;

                probe->done(probe->userdata, TAKE_PTR(probe->observation));
                (void) probe_free(probe);
        }
        if (context->finished.head)
                (void) sd_event_source_set_enabled(context->deliver, SD_EVENT_ONESHOT);
        return 0;
}

static void readings_free(void *p) {
        g_strfreev(p);
}

int probe_context_new(Network *network, loop_stalled_t loop_stalled, void *userdata, ProbeContext **ret) {
        _cleanup_(probe_context_freep) ProbeContext *context = NULL;
        sd_event *event;
        int r;

        assert(network);
        assert(loop_stalled);
        assert(ret);

        event = network->event;
        context = g_new0(ProbeContext, 1);
        context->network = network;
        context->loop_stalled = loop_stalled;
        context->userdata = userdata;
        context->units = unit_watches_new(context);
        context->registries = registries_new(context);
        context->tokens = tokens_new(network, WEBHOOK_DEADLINE_USEC);
        context->sessions = sessions_new(context->tokens);
        context->late_logins = late_logins_new();
        context->last_logins = last_logins_new();
        context->programs = program_queue_new();
        context->readings = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, readings_free);

        r = sd_event_add_defer(event, &context->deliver, on_deliver, context);
        if (r >= 0)
                r = sd_event_source_set_enabled(context->deliver, SD_EVENT_OFF);
        if (r >= 0)
                r = sd_event_add_defer(event, &context->begin, on_begin, context);
        if (r >= 0)
                r = sd_event_source_set_priority(context->begin, SD_EVENT_PRIORITY_IDLE);
        if (r >= 0)
                r = sd_event_source_set_enabled(context->begin, SD_EVENT_OFF);
        if (r >= 0)
                r = sd_event_add_time(event, &context->again, CLOCK_BOOTTIME, USEC_INFINITY,
                                TIMER_ACCURACY_USEC, on_again, context);
        if (r < 0)
                return r;

        context->icmp = icmp_sockets_new(network);

        *ret = TAKE_PTR(context);
        return 0;
}

void probe_context_set_resolvers(ProbeContext *context, char **of_cluster) {
        g_strfreev(context->resolvers);
        context->resolvers = g_strdupv(of_cluster);
}

void probe_context_set_own_certificate(ProbeContext *context, usec_t valid_from) {
        assert(context);
        context->own_valid_from = valid_from;
}

void probe_context_set_proxy(ProbeContext *context, const char *of_cluster) {
        g_free(context->proxy);
        context->proxy = g_strdup(of_cluster);
}

usec_t probe_context_overloaded(const ProbeContext *context) {
        assert(context);
        return context->overloaded_usec;
}

uint64_t probe_context_n_late(const ProbeContext *context) {
        return context->n_late;
}

void probe_context_set_hasten(ProbeContext *context, probe_hasten_t hasten) {
        context->hasten = hasten;
}

char **probe_context_readings(const ProbeContext *context, const char *check_id) {
        return g_strdupv(g_hash_table_lookup(context->readings, check_id));
}

void probe_context_outdate(ProbeContext *context, const Check *check) {
        if (check->type == CHECK_DOMAIN)
                registries_outdate(context->registries, check);
        sessions_outdate(context->sessions, check);
        late_logins_allow_extra(context->late_logins, check->id);
}

void probe_context_forget(ProbeContext *context, const char *check_id) {
        (void) g_hash_table_remove(context->readings, check_id);
        unit_watches_forget(context->units, check_id);
        late_logins_forget(context->late_logins, check_id);
        last_logins_forget(context->last_logins, check_id);
        program_queue_forget(context->programs, check_id);
}

void probe_context_end_session(ProbeContext *context, const char *check_id) {
        sessions_forget(context->sessions, check_id);
}

ProbeContext *probe_context_free(ProbeContext *context) {
        /* In the order in which probes move, because the end of one can give another its place. */
        GQueue *queues[] = { &context->without_place, &context->asked, &context->waiting, &context->young,
                &context->running, &context->finished };

        if (!context)
                return NULL;

        for (size_t i = 0; i < G_N_ELEMENTS(queues); i++)
                while (queues[i]->head) {
                        Probe *probe = queues[i]->head->data;

                        (void) probe_free(probe->parent ?: probe);
                }

        (void) icmp_sockets_free(context->icmp);
        (void) unit_watches_free(context->units);
        (void) registries_free(context->registries);
        (void) sessions_free(context->sessions);
        (void) tokens_free(context->tokens);
        (void) late_logins_free(context->late_logins);
        (void) last_logins_free(context->last_logins);
        (void) program_queue_free(context->programs);
        g_hash_table_unref(context->readings);
        (void) sd_event_source_disable_unref(context->deliver);
        (void) sd_event_source_disable_unref(context->begin);
        (void) sd_event_source_disable_unref(context->again);
        g_strfreev(context->resolvers);
        g_free(context->proxy);
        g_free(context);
        return NULL;
}
