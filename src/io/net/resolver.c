/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Asks the sources of addresses, and notes what happens in LookupFacts. What the facts mean is decided in
 * net/lookup-outcome.c: nothing in this file chooses between DOWN and abstaining. */

#include "net/resolver.h"

#include <arpa/inet.h>
#include <arpa/nameser.h>
#include <assert.h>
#include <errno.h>
#include <glib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>

#include "base/limits.h"
#include "base/names.h"
#include "net/address-order.h"
#include "net/clock.h"
#include "net/dns-name.h"
#include "net/hosts.h"
#include "net/lookup-outcome.h"
#include "net/nss.h"

/* After the reply for one family, how long to wait for the other (RFC 8305 section 3). The wait for IPv4
 * covers two retries, because many names have an IPv6 address that does not work. */
#define WAIT_FOR_IPV6_USEC (200 * USEC_PER_MSEC)
#define WAIT_FOR_IPV4_USEC (4 * RESOLVER_TRY_USEC)
/* While the servers are silent: when the C library is asked, or the name without a search domain. */
#define WAIT_FOR_DNS_USEC (200 * USEC_PER_MSEC)
#define WAIT_FOR_SEARCH_USEC (3 * RESOLVER_TRY_USEC)
#define WAIT_FOR_NSS_USEC (15 * USEC_PER_SEC) /* not all callers have a deadline */

struct Resolver {
        DnsClient client;
        DnsControls *controls;
        char *hosts;
        Nss *nss;

        GQueue pending;  /* waiting for a reply, or for the control questions */
        GQueue finished; /* answered, not yet delivered */
        sd_event_source *deliver;
        unsigned n_users;
        bool has_controlled; /* some lookup has had control questions */
};

/* The question for the addresses of one family. */
typedef struct Question {
        Resolve *resolve;
        DnsQuery *query;  /* NULL: not asked, or it has ended */
        bool has_failed;  /* neither addresses nor a denial */
        bool is_denied;   /* NXDOMAIN, or no address */
        bool no_name;     /* NXDOMAIN */
        bool is_declined; /* see LOOKUP_DECLINED; it counts as NXDOMAIN */
} Question;

/* What a lookup waits for. It may skip phases, and only PHASE_WILDCARD can lead back.
 *
 * Two fallbacks run beside these phases if the resolvers are slow: the C library for a local name, or else a
 * second lookup without the search domains. If a fallback finds addresses, it ends any phase. */
typedef enum Phase {
        PHASE_ASKING,   /* the replies for the present name of the Search */
        PHASE_WILDCARD, /* whether the search domain that gave the addresses has every name */
        PHASE_CONTROL,  /* whether the name or the resolvers are to blame that there is no address */
        PHASE_NSS,      /* the C library, which is the last source left */
        PHASE_FINISHED, /* its delivery, in Resolver.finished */
} Phase;

/* The walk through the names that a host may stand for. With "search a.example b.example", the host "db"
 * stands for "db.a.example", "db.b.example" and "db". */
typedef struct Search {
        char **names;
        size_t n_asked;
        bool has_records;      /* one of the names exists, even if it has no address */
        bool has_doubt;        /* one of the names was skipped without a denial, so it may have an address */
        bool has_hasty_denial; /* a denial came while an earlier server was silent */
        LookupEnd first_walk;  /* how it ended, if this is the second: see resolve_rewind() */
} Search;

struct Resolve {
        GList link;
        Resolver *resolver;
        char *host;
        uint16_t port;
        resolve_done_t done;
        void *userdata;
        usec_t patience_usec;
        bool wants_all; /* see resolve_want_all() */

        Phase phase;
        LookupFacts facts;
        Address *addresses;
        size_t n_addresses;
        ResolveAnswer answer; /* its remarks; on_deliver() adds the outcome and the addresses */

        Search search;
        Question four, six;
        sd_event_source *wait; /* for the second family */
        DnsQuery *wildcard;    /* for a random name in the search domain that gave the addresses */
        DnsControl *control;   /* NULL: none is wanted, or PHASE_CONTROL is over */

        /* the fallbacks */
        sd_event_source *fallback_timer;
        Resolve *as_written;
        NssLookup *nss;
        bool wants_nss; /* until it has answered */
        usec_t began_usec;
};

/* ---- stopping ---- */

static void resolve_note_rcode(Resolve *resolve, unsigned rcode) {
        if (rcode == DNS_SERVFAIL)
                resolve->facts.has_servfail = true;
        else if (rcode != DNS_NOERROR && rcode != DNS_NXDOMAIN)
                resolve->facts.has_refusal = true;
}

static const char *present_name(const Resolve *resolve) {
        return resolve->search.names[resolve->search.n_asked - 1];
}

static void question_stop(Question *question) {
        const DnsProgress *progress;

        if (!question->query)
                return;
        progress = dns_query_progress(question->query);
        if (!question->is_declined)
                resolve_note_rcode(question->resolve, progress->rcode);
        question->resolve->search.has_hasty_denial |= question->is_denied && progress->has_overtaken;
        if (progress->send_error == EMFILE || progress->send_error == ENFILE)
                question->resolve->facts.lacks_descriptors = true;
        question->query = dns_query_free(question->query);
}

static void resolve_stop_asking(Resolve *resolve) {
        question_stop(&resolve->four);
        question_stop(&resolve->six);
        resolve->wait = sd_event_source_disable_unref(resolve->wait);
        resolve->wildcard = dns_query_free(resolve->wildcard);
}

static void resolve_stop_fallbacks(Resolve *resolve) {
        resolve->fallback_timer = sd_event_source_disable_unref(resolve->fallback_timer);
        resolve->as_written = resolve_cancel(resolve->as_written);
        resolve->nss = nss_lookup_free(resolve->nss);
        resolve->wants_nss = false;
}

static Resolve *resolve_free(Resolve *resolve) {
        resolve_stop_fallbacks(resolve);
        resolve_stop_asking(resolve);
        (void) dns_control_free(resolve->control);
        g_strfreev(resolve->search.names);
        g_free(resolve->host);
        g_free(resolve->addresses);
        g_free(resolve);
        return NULL;
}

/* ---- the ends of the phases ---- */

static void resolve_ask_nss(Resolve *resolve);

static void resolve_finish(Resolve *resolve) {
        Resolver *resolver = resolve->resolver;

        assert(resolve->phase != PHASE_FINISHED);

        resolve_stop_fallbacks(resolve);
        resolve_stop_asking(resolve);
        resolve->control = dns_control_free(resolve->control);
        resolve->phase = PHASE_FINISHED;
        g_queue_unlink(&resolver->pending, &resolve->link);
        g_queue_push_tail_link(&resolver->finished, &resolve->link);
        (void) sd_event_source_set_enabled(resolver->deliver, SD_EVENT_ONESHOT);
}

/* The resolvers have no address, and the facts say why. */
static void resolve_leave_dns(Resolve *resolve) {
        if (!resolve->wants_nss)
                return resolve_finish(resolve);
        resolve->control = dns_control_free(resolve->control);
        resolve->phase = PHASE_NSS;
        resolve_ask_nss(resolve);
}

static void resolve_note_blame(Resolve *resolve, LookupBlame blame) {
        assert(blame != LOOKUP_BLAME_OPEN);

        resolve->facts.blame = blame;
        resolve->facts.misses_first_server = dns_control_misses_first_server(resolve->control);
}

static void on_judged(void *userdata, LookupBlame blame) {
        Resolve *resolve = userdata;

        assert(resolve->phase == PHASE_CONTROL);

        resolve_note_blame(resolve, blame);
        resolve_leave_dns(resolve);
}

static bool is_searching(const Resolve *resolve) {
        return resolve->phase == PHASE_ASKING || resolve->phase == PHASE_WILDCARD;
}

/* A question that is stopped adds the errors that it has met so far. So the facts are complete only now. */
static void resolve_note_end(Resolve *resolve, LookupEnd end) {
        const Search *search = &resolve->search;

        assert(is_searching(resolve));

        resolve_stop_asking(resolve);
        resolve->facts.end = end;
        resolve->facts.search_followed = search->n_asked > 1 && g_str_equal(search->names[0], resolve->host);
}

static void resolve_end_search(Resolve *resolve, LookupEnd end) {
        resolve_note_end(resolve, end);
        if (!lookup_awaits_blame(&resolve->facts))
                return resolve_leave_dns(resolve);
        resolve->phase = PHASE_CONTROL;
        dns_control_judge(resolve->control, lookup_symptom(&resolve->facts), on_judged, resolve);
}

/* ---- addresses ---- */

static bool is_wanted(const Resolve *resolve, int family) {
        const int wanted = resolve->facts.family;

        return wanted == AF_UNSPEC ? family == AF_INET || family == AF_INET6 : family == wanted;
}

static void resolve_add_addresses(Resolve *resolve, const Address *addresses, size_t n) {
        resolve->addresses = g_renew(Address, resolve->addresses, resolve->n_addresses + n);
        for (size_t i = 0; i < n; i++)
                if (is_wanted(resolve, addresses[i].sa.sa_family)) {
                        resolve->addresses[resolve->n_addresses] = addresses[i];
                        address_set_port(&resolve->addresses[resolve->n_addresses++], resolve->port);
                }
}

/* Filters answer with such an address. A probe of it would reach this node instead of the target. */
static void resolve_drop_unspecified(Resolve *resolve) {
        size_t n = 0;

        for (size_t i = 0; i < resolve->n_addresses; i++)
                if (!address_is_unspecified(&resolve->addresses[i]))
                        resolve->addresses[n++] = resolve->addresses[i];
        resolve->answer.is_blocked = n < resolve->n_addresses;
        resolve->n_addresses = n;
}

static void resolve_finish_with_addresses(Resolve *resolve) {
        ResolveAnswer *answer = &resolve->answer;

        if (!answer->is_literal)
                resolve_drop_unspecified(resolve);
        if (resolve->n_addresses == 0) {
                resolve->facts.addresses =
                                answer->is_blocked ? LOOKUP_ADDRESSES_BLOCKED : LOOKUP_ADDRESSES_UNWANTED;
                return resolve_finish(resolve);
        }
        resolve->facts.addresses = LOOKUP_ADDRESSES_USABLE;
        /* Sorting needs a descriptor, which the questions may hold. */
        resolve_stop_fallbacks(resolve);
        resolve_stop_asking(resolve);
        addresses_sort(resolve->addresses, resolve->n_addresses);
        addresses_interleave(resolve->addresses, resolve->n_addresses);
        answer->has_more |= resolve->n_addresses > ADDRESSES_MAX;
        resolve->n_addresses = MIN(resolve->n_addresses, ADDRESSES_MAX);
        if (resolve->control && answer->own_delay == 0)
                answer->own_delay = dns_control_own_delay(resolve->control);
        resolve_finish(resolve);
}

/* ---- other sources ---- */

static void resolve_finish_by_fallback(Resolve *resolve, const Address *addresses, size_t n) {
        resolve->answer.own_delay = now_boottime() - resolve->began_usec;
        resolve->n_addresses = 0;
        resolve_add_addresses(resolve, addresses, n);
        resolve_finish_with_addresses(resolve);
}

static void on_nss_answer(void *userdata, const NssAnswer *answer) {
        Resolve *resolve = userdata;

        resolve_stop_fallbacks(resolve);
        if (answer->lacks_module)
                resolve->facts.nss_fault = LOOKUP_NSS_NO_MODULE;
        else if (answer->lacks_mdns)
                resolve->facts.nss_fault = LOOKUP_NSS_NO_MDNS;
        if (answer->n_addresses > 0)
                resolve_finish_by_fallback(resolve, answer->addresses, answer->n_addresses);
        else if (resolve->phase == PHASE_NSS)
                resolve_finish(resolve);
}

/* Silence is how mDNS denies a name. But it proves nothing if the question was hardly asked. */
static void resolve_give_up_nss(Resolve *resolve) {
        const bool is_starved = nss_lookup_is_starved(resolve->nss);

        resolve_stop_fallbacks(resolve);
        if (is_starved) {
                resolve->facts.nss_fault = LOOKUP_NSS_STARVED;
                resolve->n_addresses = 0;
                resolve_finish(resolve);
        } else if (resolve->phase == PHASE_NSS)
                resolve_finish(resolve);
}

static void on_as_written(void *userdata, const ResolveAnswer *answer) {
        Resolve *resolve = userdata;

        resolve->as_written = NULL;
        if (answer->result == RESOLVE_FOUND)
                resolve_finish_by_fallback(resolve, answer->addresses, answer->n_addresses);
}

static int on_fallback_due(sd_event_source *source, uint64_t usec, void *userdata) {
        Resolve *resolve = userdata;
        g_autofree char *absolute = g_strconcat(resolve->host, ".", NULL);

        if (resolve->nss)
                resolve_give_up_nss(resolve);
        else if (resolve->wants_nss)
                resolve_ask_nss(resolve);
        else if (resolve->n_addresses == 0)
                resolve->as_written = resolve_start_in(resolve->resolver, resolve->facts.family, absolute,
                                resolve->port, /* patience_usec= */ 0, on_as_written, resolve);
        return 0;
}

static void resolve_arm_fallback(Resolve *resolve, usec_t usec) {
        resolve->fallback_timer = sd_event_source_disable_unref(resolve->fallback_timer);
        (void) sd_event_add_time_relative(resolve->resolver->client.event, &resolve->fallback_timer,
                        CLOCK_BOOTTIME, usec, USEC_PER_MSEC, on_fallback_due, resolve);
}

static void resolve_ask_nss(Resolve *resolve) {
        if (resolve->nss)
                return;
        resolve->nss = nss_lookup_new(resolve->resolver->nss, resolve->host, resolve->facts.family,
                        on_nss_answer, resolve);
        resolve_arm_fallback(resolve, WAIT_FOR_NSS_USEC);
}

static void resolve_plan_fallback(Resolve *resolve) {
        const DnsConfig *config = resolve->resolver->client.config;
        const bool is_number = inet_aton(
                        resolve->host, &(struct in_addr){}); /* to the C library, "80" is an address */

        resolve->began_usec = now_boottime();
        resolve->wants_nss = !config->has_own_servers && dns_name_is_local(resolve->host) && !is_number;
        if (resolve->wants_nss)
                resolve_arm_fallback(resolve, WAIT_FOR_DNS_USEC);
        else if (strchr(resolve->host, '.') && !g_str_equal(resolve->search.names[0], resolve->host))
                resolve_arm_fallback(resolve, WAIT_FOR_SEARCH_USEC);
}

/* ---- wildcards ---- */

static void resolve_ask_next_name(Resolve *resolve);

static void on_wildcard_reply(void *userdata, const uint8_t *packet, size_t size) {
        Resolve *resolve = userdata;
        DnsMessage message;

        assert(resolve->phase == PHASE_WILDCARD);

        if (packet && dns_message_parse(packet, size, &message) >= 0 && message.n_addresses == 0)
                return resolve_finish_with_addresses(resolve);
        resolve->n_addresses = 0;
        resolve_stop_fallbacks(resolve); /* the C library would take the wildcard */
        if (resolve->search.names[resolve->search.n_asked])
                resolve_ask_next_name(resolve);
        else
                resolve_end_search(resolve, LOOKUP_END_FAILED);
}

/* If an earlier name has failed, a search domain that has every name says nothing about the host. */
static void resolve_accept(Resolve *resolve) {
        const char *suffix = present_name(resolve) + strlen(resolve->host);
        const unsigned type = resolve->addresses[0].sa.sa_family == AF_INET ? DNS_TYPE_A : DNS_TYPE_AAAA;
        g_autofree char *random = NULL;

        resolve->answer.lacks_family = resolve->four.query || resolve->four.has_failed ||
                                       resolve->six.query || resolve->six.has_failed;
        if (!resolve->search.has_doubt || !*suffix)
                return resolve_finish_with_addresses(resolve);
        resolve_stop_asking(resolve);
        resolve->phase = PHASE_WILDCARD;
        random = dns_name_random(suffix + 1);
        if (dns_query_start(&resolve->resolver->client, random, type, DNS_QUERY_OF_HOST, on_wildcard_reply,
                            resolve, &resolve->wildcard) < 0)
                resolve_finish_with_addresses(resolve);
}

/* ---- the questions ---- */

static void on_reply(void *userdata, const uint8_t *packet, size_t size);

static int question_ask(Resolve *resolve, Question *question, int family, const char *name) {
        const bool is_patient = resolve->search.first_walk != LOOKUP_END_NONE;

        *question = (Question){ .resolve = resolve };
        if (!is_wanted(resolve, family))
                return 0;
        return dns_query_start(&resolve->resolver->client, name,
                        family == AF_INET ? DNS_TYPE_A : DNS_TYPE_AAAA,
                        DNS_QUERY_OF_HOST | (is_patient ? DNS_QUERY_PATIENT : 0), on_reply, question,
                        &question->query);
}

/* How the walk ends after its last name. */
static LookupEnd search_end(const Search *search) {
        if (search->has_doubt)
                return LOOKUP_END_FAILED;
        return search->has_records ? LOOKUP_END_NO_ADDRESS : LOOKUP_END_NO_NAME;
}

/* A slow server may know names that the next one denies. Waiting for it only after all names were denied
 * keeps successful lookups fast while it is dead. Returns whether the names are asked again.
 *
 * For example, a server behind a VPN needs 0.7 s for "db.corp". After 0.5 s a public server is asked, and
 * denies the name at once. The second walk gives each server 4 s, and gets the address. */
static bool resolve_rewind(Resolve *resolve) {
        Search *search = &resolve->search;

        if (!search->has_hasty_denial || search->has_doubt || search->first_walk != LOOKUP_END_NONE)
                return false;
        search->first_walk = search_end(search);
        search->n_asked = 0;
        if (resolve->control)
                dns_control_note_denial(resolve->control);
        return true;
}

static void resolve_ask_next_name(Resolve *resolve) {
        assert(is_searching(resolve));

        resolve_stop_asking(resolve);
        resolve->phase = PHASE_ASKING;
        while (resolve->search.names[resolve->search.n_asked] || resolve_rewind(resolve)) {
                const char *name = resolve->search.names[resolve->search.n_asked++];
                int r;

                r = question_ask(resolve, &resolve->four, AF_INET, name);
                if (r >= 0)
                        r = question_ask(resolve, &resolve->six, AF_INET6, name);
                if (r >= 0)
                        return;
                if (r != -EINVAL)
                        return resolve_end_search(resolve, LOOKUP_END_FAILED);
                /* Otherwise only the search domain is at fault. */
                if (g_str_equal(name, resolve->host))
                        return resolve_end_search(resolve, LOOKUP_END_BAD_NAME);
        }
        resolve_end_search(resolve, search_end(&resolve->search));
}

/* As in glibc, a name that fails must not hide the names after it, unless it is the host's own and
 * exists. */
static bool may_skip_name(const Resolve *resolve) {
        return resolve->search.names[resolve->search.n_asked] &&
               (resolve->four.no_name || !resolve->search.has_records ||
                               !g_str_equal(present_name(resolve), resolve->host));
}

static void resolve_skip_name(Resolve *resolve) {
        resolve->search.has_doubt |= !resolve->four.no_name;
        resolve_ask_next_name(resolve);
}

/* Without a usable address or another name to try, the missing family decides. */
static int on_waited(sd_event_source *source, uint64_t usec, void *userdata) {
        Resolve *resolve = userdata;

        if (resolve->n_addresses > 0 && address_has_route(&resolve->addresses[0]))
                resolve_accept(resolve);
        else if (resolve->four.is_denied && may_skip_name(resolve))
                resolve_skip_name(resolve);
        return 0;
}

/* Without a timer, the lookup waits for both families. */
static void resolve_wait(Resolve *resolve) {
        const bool needs_both = resolve->four.query || (resolve->n_addresses == 0 && !resolve->four.no_name);
        const usec_t briefly = resolve->wants_all ? 3 * resolve->patience_usec
                                                  : MIN(WAIT_FOR_IPV6_USEC,
                                                                    resolve->patience_usec ?: USEC_INFINITY);

        (void) sd_event_add_time_relative(resolve->resolver->client.event, &resolve->wait, CLOCK_BOOTTIME,
                        needs_both ? WAIT_FOR_IPV4_USEC : briefly, USEC_PER_MSEC, on_waited, resolve);
}

static void resolve_continue(Resolve *resolve) {
        const bool has_error = resolve->facts.has_servfail || resolve->facts.has_refusal;

        assert(resolve->phase == PHASE_ASKING);

        if (resolve->four.query || resolve->six.query)
                resolve_wait(resolve);
        else if (resolve->n_addresses > 0)
                resolve_accept(resolve);
        else if (resolve->four.no_name || (!resolve->four.has_failed && !resolve->six.has_failed))
                resolve_ask_next_name(resolve);
        else if (may_skip_name(resolve) && (has_error || resolve->four.is_denied))
                resolve_skip_name(resolve);
        else
                resolve_end_search(resolve, LOOKUP_END_FAILED);
}

static void question_take(Question *question, const DnsMessage *message) {
        Resolve *resolve = question->resolve;

        if (resolve->resolver->has_controlled)
                dns_controls_note(resolve->resolver->controls, message);
        resolve_note_rcode(resolve, message->rcode);
        if (message->rcode == DNS_NXDOMAIN) {
                question->is_denied = question->no_name = true;
                resolve->facts.host_is_unknown |= g_str_equal(present_name(resolve), resolve->host);
        } else if (message->rcode == DNS_NOERROR && !message->is_malformed) {
                question->is_denied = message->n_addresses == 0;
                resolve->search.has_records = true;
                resolve->answer.has_more |= message->has_more_addresses;
                if (resolve->control && !question->is_denied)
                        dns_control_note_found(resolve->control, question->query);
                resolve_add_addresses(resolve, message->addresses, message->n_addresses);
        } else
                question->has_failed = true;
}

static void on_reply(void *userdata, const uint8_t *packet, size_t size) {
        Question *question = userdata;
        DnsMessage message;

        if (packet && dns_message_parse(packet, size, &message) >= 0)
                question_take(question, &message);
        else if (dns_query_progress(question->query)->rcode == ns_r_refused &&
                        dns_name_is_local(present_name(question->resolve)))
                question->is_declined = question->is_denied = question->no_name = true;
        else
                question->has_failed = true;
        question_stop(question);
        resolve_continue(question->resolve);
}

/* ---- delivery ---- */

ResolveAnswer resolver_denial_doubt(const DnsControl *control) {
        ResolveAnswer answer = {};

        lookup_reason_answer(lookup_doubted_denial(dns_control_misses_first_server(control)), &answer);
        return answer;
}

bool resolve_answer_is_public(const ResolveAnswer *answer) {
        if (answer->result != RESOLVE_FOUND || answer->is_literal)
                return false;
        for (size_t i = 0; i < answer->n_addresses; i++)
                if (!address_is_public(&answer->addresses[i]))
                        return false;
        return true;
}

static int on_deliver(sd_event_source *source, void *userdata) {
        Resolver *resolver = userdata;
        unsigned n = resolver->finished.length; /* what is added meanwhile waits for the next turn */
        GList *link;

        for (; n > 0 && (link = g_queue_pop_head_link(&resolver->finished)); n--) {
                Resolve *resolve = link->data;
                const LookupReason reason = lookup_outcome(&resolve->facts);
                ResolveAnswer answer = resolve->answer;

                lookup_reason_answer(reason, &answer);
                answer.addresses = resolve->addresses;
                answer.n_addresses = resolve->n_addresses;
                resolve->done(resolve->userdata, &answer);
                (void) resolve_free(resolve);
        }
        if (!g_queue_is_empty(&resolver->finished))
                (void) sd_event_source_set_enabled(resolver->deliver, SD_EVENT_ONESHOT);
        return 0;
}

/* ---- lifecycle ---- */

int resolver_new(sd_event *event, const ResolverOptions *options, Resolver **ret) {
        static const ResolverOptions defaults = {};
        _cleanup_(resolver_freep) Resolver *resolver = NULL;
        int r;

        assert(event);
        assert(ret);

        resolver = g_new0(Resolver, 1);
        r = sd_event_add_defer(event, &resolver->deliver, on_deliver, resolver);
        if (r < 0)
                return r;
        r = sd_event_source_set_enabled(resolver->deliver, SD_EVENT_OFF);
        if (r < 0)
                return r;
        options = options ?: &defaults;
        resolver->client = (DnsClient){ .event = event, .make_socket = options->make_socket ?: socket };
        r = dns_config_new(options->resolv_conf ?: FILE_RESOLV_CONF, options->servers,
                        &resolver->client.config);
        if (r < 0)
                return r;
        resolver->controls = dns_controls_new(&resolver->client, options->memory);
        resolver->nss = nss_new(event);
        resolver->hosts = g_strdup(options->hosts ?: FILE_HOSTS);

        *ret = TAKE_PTR(resolver);
        return 0;
}

Resolver *resolver_free(Resolver *resolver) {
        GList *link;

        if (!resolver)
                return NULL;

        /* In this order, a lookup is freed before its as_written. */
        while ((link = g_queue_pop_head_link(&resolver->pending)))
                (void) resolve_free(link->data);
        while ((link = g_queue_pop_head_link(&resolver->finished)))
                (void) resolve_free(link->data);
        (void) nss_free(resolver->nss);
        (void) dns_controls_free(resolver->controls);
        (void) dns_config_free(resolver->client.config);
        g_free(resolver->hosts);
        (void) sd_event_source_disable_unref(resolver->deliver);
        g_free(resolver);
        return NULL;
}

/* ---- verbs ---- */

void resolver_reload(Resolver *resolver) {
        assert(resolver);
        dns_config_reload(resolver->client.config);
}

Resolve *resolve_start(Resolver *resolver, const char *host, uint16_t port, usec_t patience_usec,
                resolve_done_t done, void *userdata) {
        return resolve_start_in(resolver, AF_UNSPEC, host, port, patience_usec, done, userdata);
}

Resolve *resolve_start_in(Resolver *resolver, int family, const char *host, uint16_t port,
                usec_t patience_usec, resolve_done_t done, void *userdata) {
        Address known[ADDRESSES_MAX];
        Resolve *resolve;
        int n;

        assert(resolver);
        assert(host);
        assert(done);

        resolve = g_new0(Resolve, 1);
        resolve->link.data = resolve;
        resolve->resolver = resolver;
        resolve->host = dns_name_to_ascii(host);
        resolve->patience_usec = patience_usec;
        resolve->port = port;
        resolve->facts.family = family;
        resolve->done = done;
        resolve->userdata = userdata;
        g_queue_push_tail_link(&resolver->pending, &resolve->link);

        resolve->answer.is_literal = address_from_string(host, known) >= 0;
        n = resolve->answer.is_literal ? 1 : hosts_find(resolver->hosts, resolve->host, family, known);
        if (n < 0) {
                resolve->facts.lacks_descriptors = true;
                resolve_end_search(resolve, LOOKUP_END_FAILED);
                return resolve;
        }
        if (n > 0) {
                resolve_add_addresses(resolve, known, (size_t) n);
                resolve_finish_with_addresses(resolve);
                return resolve;
        }

        if (patience_usec > 0) {
                resolve->control = dns_control_new(resolver->controls, resolve->host,
                                family == AF_INET6 ? DNS_TYPE_AAAA : DNS_TYPE_A, patience_usec);
                resolve->facts.has_control = true;
                resolver->has_controlled = true;
        }
        resolve->search.names = dns_config_candidates(resolver_client(resolver)->config, resolve->host);
        resolve_plan_fallback(resolve);
        resolve_ask_next_name(resolve);
        return resolve;
}

void resolve_want_all(Resolve *resolve) {
        assert(resolve);
        resolve->wants_all = true;
}

Resolve *resolve_cancel(Resolve *resolve) {
        if (!resolve)
                return NULL;

        g_queue_unlink(resolve->phase == PHASE_FINISHED ? &resolve->resolver->finished
                                                        : &resolve->resolver->pending,
                        &resolve->link);
        return resolve_free(resolve);
}

/* Ends each phase with what is known so far. */
static void resolve_note_expiry(Resolve *resolve) {
        if (resolve->nss)
                resolve_give_up_nss(resolve);
        assert(resolve->phase != PHASE_NSS);

        resolve->facts.expiry = resolve->phase == PHASE_FINISHED ? LOOKUP_EXPIRY_UNDELIVERED
                                                                 : LOOKUP_EXPIRY_UNFINISHED;
        /* An unfinished search has failed. But a second walk only doubts a denial, which still holds. */
        if (is_searching(resolve))
                resolve_note_end(resolve, resolve->search.first_walk ?: LOOKUP_END_FAILED);
        if (lookup_awaits_blame(&resolve->facts))
                resolve_note_blame(resolve, dns_control_expire(resolve->control));
}

ResolveAnswer resolve_expire(Resolve *resolve) {
        ResolveAnswer answer = {};

        assert(resolve);

        resolve_note_expiry(resolve);
        lookup_reason_answer(lookup_outcome(&resolve->facts), &answer);
        (void) resolve_cancel(resolve);
        return answer;
}

const DnsClient *resolver_client(Resolver *resolver) {
        dns_config_refresh(resolver->client.config);
        return &resolver->client;
}

DnsControls *resolver_controls(const Resolver *resolver) {
        assert(resolver);
        return resolver->controls;
}

void resolver_hold(Resolver *resolver) {
        resolver->n_users++;
}

Resolver *resolver_release(Resolver *resolver) {
        if (resolver)
                resolver->n_users--;
        return NULL;
}

bool resolver_is_idle(const Resolver *resolver) {
        return resolver->n_users == 0;
}
