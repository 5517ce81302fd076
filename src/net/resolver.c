/* SPDX-License-Identifier: LGPL-2.1-or-later */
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
#include "net/nss.h"

/* After the reply for one family, how long to wait for the other (RFC 8305 section 3). The wait for IPv4
 * covers two retries, because many names have an IPv6 address that does not work. */
#define WAIT_FOR_IPV6_USEC (200 * USEC_PER_MSEC)
#define WAIT_FOR_IPV4_USEC (4 * RESOLVER_TRY_USEC)
/* While the servers are silent: when the C library is asked, or the name without a search domain. */
#define WAIT_FOR_DNS_USEC (200 * USEC_PER_MSEC)
#define WAIT_FOR_SEARCH_USEC (3 * RESOLVER_TRY_USEC)
#define WAIT_FOR_NSS_USEC (15 * USEC_PER_SEC) /* not all callers have a deadline */

#define NSS_IS_BUSY "too many names wait for the C library of this node"
#define NO_NSS_MODULE                                                                                       \
        "this node cannot load an NSS module that may know the name; run \"quctl doctor\" there"
#define NO_MDNS "resolve: no such host, and this node has no mDNS; install avahi-daemon and libnss-mdns"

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

struct Resolve {
        GList link;
        Resolver *resolver;
        char *host;
        uint16_t port;
        int family;
        DnsControl *control; /* NULL: none is wanted, or the lookup is finished */
        resolve_done_t done;
        void *userdata;
        usec_t patience_usec;

        char **names;   /* the host, with and without the search domains */
        size_t n_asked; /* of them */
        Question four, six;
        sd_event_source *wait; /* for the second family */
        DnsQuery *wildcard;    /* for a random name in the search domain that gave the addresses */

        /* Two other sources of addresses, which run beside the questions. */
        sd_event_source *fallback_timer;
        Resolve *as_written;
        NssLookup *nss;
        bool wants_nss; /* until it has answered */
        bool lacks_mdns, lacks_module;
        bool dns_has_failed; /* the result is set, and stands unless the C library finds the name */
        usec_t began_usec;

        bool wants_all, has_more, lacks_family; /* see resolver.h */
        bool is_finished;
        bool judged;  /* the control will call back */
        bool denied;  /* the name or its address does not exist, says a resolver */
        bool exists;  /* one of the names has no address, but other records */
        bool failing; /* a resolver answered SERVFAIL */
        bool unknown; /* a resolver answered NXDOMAIN, and the search domains are left */
        bool refused; /* a resolver answered with another error */
        bool lacks_descriptors;
        bool is_literal; /* the host is an address */
        bool is_blocked; /* see ResolveAnswer */
        bool has_doubt;  /* one of the names may have an address */
        bool is_hasty;   /* a denial came while an earlier server was silent */
        bool is_patient; /* so all names are asked once more */

        ResolveResult result;
        const char *detail; /* literal */
        Address *addresses;
        size_t n_addresses;
        usec_t own_delay;
};

/* ---- the result ---- */

static void resolve_note_rcode(Resolve *resolve, unsigned rcode) {
        if (rcode == DNS_SERVFAIL)
                resolve->failing = true;
        else if (rcode != DNS_NOERROR && rcode != DNS_NXDOMAIN)
                resolve->refused = true;
}

static const char *present_name(const Resolve *resolve) {
        return resolve->names[resolve->n_asked - 1];
}

static void question_stop(Question *question) {
        const DnsProgress *progress;

        if (!question->query)
                return;
        progress = dns_query_progress(question->query);
        if (!question->is_declined)
                resolve_note_rcode(question->resolve, progress->rcode);
        question->resolve->is_hasty |= question->is_denied && progress->has_overtaken;
        if (progress->send_error == EMFILE || progress->send_error == ENFILE)
                question->resolve->lacks_descriptors = true;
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
        g_strfreev(resolve->names);
        g_free(resolve->host);
        g_free(resolve->addresses);
        g_free(resolve);
        return NULL;
}

static void resolve_ask_nss(Resolve *resolve);

static void resolve_abstain_without_module(Resolve *resolve) {
        if (resolve->result == RESOLVE_FOUND || !resolve->lacks_module)
                return;
        resolve->result = RESOLVE_UNABLE;
        resolve->detail = NO_NSS_MODULE;
}

static void resolve_finish(Resolve *resolve, ResolveResult result, const char *detail) {
        Resolver *resolver = resolve->resolver;

        if (resolve->control && result == RESOLVE_FOUND)
                resolve->own_delay = resolve->own_delay ?: dns_control_own_delay(resolve->control);
        resolve->control = dns_control_free(resolve->control);
        resolve->result = result;
        resolve->detail = detail;
        if (result != RESOLVE_FOUND && resolve->wants_nss) {
                resolve->dns_has_failed = true;
                return resolve_ask_nss(resolve);
        }
        if (result != RESOLVE_FOUND && resolve->lacks_mdns)
                resolve->detail = NO_MDNS;
        resolve_abstain_without_module(resolve);
        resolve_stop_fallbacks(resolve);
        resolve->is_finished = true;
        g_queue_unlink(&resolver->pending, &resolve->link);
        g_queue_push_tail_link(&resolver->finished, &resolve->link);
        (void) sd_event_source_set_enabled(resolver->deliver, SD_EVENT_ONESHOT);
}

const char *resolver_denial_doubt(const DnsControl *control) {
        return dns_control_misses_first_server(control)
                               ? "this node's first resolver fails, and the others do not know the name"
                               : RESOLVER_DENIES_ALL;
}

static void resolve_blame(Resolve *resolve, LookupBlame blame) {
        resolve->result = blame == LOOKUP_BLAME_NAME ? RESOLVE_FAILED : RESOLVE_UNABLE;
        if (blame == LOOKUP_BLAME_RESOLVER && resolve->denied)
                resolve->detail = resolver_denial_doubt(resolve->control);
        else if (blame == LOOKUP_BLAME_RESOLVER && (resolve->failing || resolve->refused))
                resolve->detail = RESOLVER_FAILS_ALL;
}

static void on_judged(void *userdata, LookupBlame blame) {
        Resolve *resolve = userdata;

        resolve->judged = false;
        resolve_blame(resolve, blame);
        resolve_finish(resolve, resolve->result, resolve->detail);
}

/* result: stands if there are no control questions */
static void resolve_doubt(
                Resolve *resolve, LookupSymptom symptom, ResolveResult result, const char *detail) {
        if (!resolve->control)
                return resolve_finish(resolve, result, detail);

        resolve->detail = detail;
        resolve->denied = symptom == LOOKUP_DENIED;
        resolve->judged = true;
        dns_control_judge(resolve->control, symptom, on_judged, resolve);
}

/* Why a lookup without a usable answer cannot count against the name, or NULL. */
static const char *local_cause(const Resolve *resolve) {
        if (resolve->failing)
                return NULL;
        /* A resolver without internet refuses the search domains that it does not serve. */
        if (resolve->refused && !(resolve->unknown && resolve->control))
                return "resolver refused to answer";
        return resolve->lacks_descriptors ? "no file descriptors left" : NULL;
}

static const char *failure_detail(const Resolve *resolve) {
        if (resolve->unknown && resolve->refused)
                return "resolve: no such host";
        /* The host may be deleted, or be meant to get the search domain. */
        if (resolve->unknown && resolve->n_asked > 1 && g_str_equal(resolve->names[0], resolve->host))
                return resolve->failing ? "resolve: no such host, and a server failure for a search domain"
                                        : "resolve: no such host, and no answer for a search domain";
        return resolve->failing ? "resolve: server failure" : "no answer from any resolver";
}

static bool is_wanted(const Resolve *resolve, int family) {
        return resolve->family == AF_UNSPEC ? family == AF_INET || family == AF_INET6
                                            : family == resolve->family;
}

static const char *no_address(const Resolve *resolve) {
        if (resolve->family == AF_UNSPEC)
                return "resolve: no address";
        return resolve->family == AF_INET ? "resolve: no IPv4 address" : "resolve: no IPv6 address";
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
        resolve->is_blocked = n < resolve->n_addresses;
        resolve->n_addresses = n;
}

static void resolve_finish_with_addresses(Resolve *resolve) {
        resolve_stop_fallbacks(resolve);
        resolve_stop_asking(resolve);
        if (!resolve->is_literal)
                resolve_drop_unspecified(resolve);
        if (resolve->n_addresses == 0 && resolve->is_blocked)
                return resolve_finish(resolve, RESOLVE_UNABLE, RESOLVER_BLOCKS);
        if (resolve->n_addresses == 0)
                return resolve_finish(resolve, RESOLVE_FAILED, no_address(resolve));
        addresses_sort(resolve->addresses, resolve->n_addresses);
        addresses_interleave(resolve->addresses, resolve->n_addresses);
        resolve->has_more |= resolve->n_addresses > ADDRESSES_MAX;
        resolve->n_addresses = MIN(resolve->n_addresses, ADDRESSES_MAX);
        resolve_finish(resolve, RESOLVE_FOUND, "");
}

static void resolve_fail(Resolve *resolve) {
        resolve_stop_asking(resolve);
        if (local_cause(resolve))
                return resolve_finish(resolve, RESOLVE_UNABLE, local_cause(resolve));
        resolve_doubt(resolve, LOOKUP_FAILED, resolve->failing ? RESOLVE_FAILED : RESOLVE_UNABLE,
                        failure_detail(resolve));
}

/* ---- other sources ---- */

static void resolve_finish_by_fallback(Resolve *resolve, const Address *addresses, size_t n) {
        resolve->own_delay = now_boottime() - resolve->began_usec;
        resolve->n_addresses = 0;
        resolve_add_addresses(resolve, addresses, n);
        resolve_finish_with_addresses(resolve);
}

static void on_nss_answer(void *userdata, const NssAnswer *answer) {
        Resolve *resolve = userdata;

        resolve_stop_fallbacks(resolve);
        resolve->lacks_mdns = answer->lacks_mdns;
        resolve->lacks_module = answer->lacks_module;
        if (answer->n_addresses > 0)
                resolve_finish_by_fallback(resolve, answer->addresses, answer->n_addresses);
        else if (resolve->dns_has_failed)
                resolve_finish(resolve, resolve->result, resolve->detail);
}

/* Silence is how mDNS denies a name. But it proves nothing if the question was hardly asked. */
static void resolve_give_up_nss(Resolve *resolve) {
        const bool is_starved = nss_lookup_is_starved(resolve->nss);

        resolve_stop_fallbacks(resolve);
        if (is_starved) {
                resolve_stop_asking(resolve);
                resolve->n_addresses = 0;
                resolve_finish(resolve, RESOLVE_UNABLE, NSS_IS_BUSY);
        } else if (resolve->dns_has_failed)
                resolve_finish(resolve, resolve->result, resolve->detail);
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
                resolve->as_written = resolve_start_in(resolve->resolver, resolve->family, absolute,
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
        resolve->nss = nss_lookup_new(
                        resolve->resolver->nss, resolve->host, resolve->family, on_nss_answer, resolve);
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
        else if (strchr(resolve->host, '.') && !g_str_equal(resolve->names[0], resolve->host))
                resolve_arm_fallback(resolve, WAIT_FOR_SEARCH_USEC);
}

/* ---- wildcards ---- */

static void resolve_ask_next_name(Resolve *resolve);

static void on_wildcard_reply(void *userdata, const uint8_t *packet, size_t size) {
        Resolve *resolve = userdata;
        DnsMessage message;

        if (packet && dns_message_parse(packet, size, &message) >= 0 && message.n_addresses == 0)
                return resolve_finish_with_addresses(resolve);
        resolve->n_addresses = 0;
        resolve_stop_fallbacks(resolve); /* the C library would take the wildcard */
        if (resolve->names[resolve->n_asked])
                resolve_ask_next_name(resolve);
        else
                resolve_fail(resolve);
}

/* If an earlier name has failed, a search domain that has every name says nothing about the host. */
static void resolve_accept(Resolve *resolve) {
        const char *suffix = present_name(resolve) + strlen(resolve->host);
        const unsigned type = resolve->addresses[0].sa.sa_family == AF_INET ? DNS_TYPE_A : DNS_TYPE_AAAA;
        g_autofree char *random = NULL;

        resolve->lacks_family = resolve->four.query || resolve->four.has_failed || resolve->six.query ||
                                resolve->six.has_failed;
        if (!resolve->has_doubt || !*suffix)
                return resolve_finish_with_addresses(resolve);
        resolve_stop_asking(resolve);
        random = dns_name_random(suffix + 1);
        if (dns_query_start(&resolve->resolver->client, random, type, DNS_QUERY_OF_HOST, on_wildcard_reply,
                            resolve, &resolve->wildcard) < 0)
                resolve_finish_with_addresses(resolve);
}

/* ---- the questions ---- */

static void on_reply(void *userdata, const uint8_t *packet, size_t size);

static int question_ask(Resolve *resolve, Question *question, int family, const char *name) {
        *question = (Question){ .resolve = resolve };
        if (!is_wanted(resolve, family))
                return 0;
        return dns_query_start(&resolve->resolver->client, name,
                        family == AF_INET ? DNS_TYPE_A : DNS_TYPE_AAAA,
                        DNS_QUERY_OF_HOST | (resolve->is_patient ? DNS_QUERY_PATIENT : 0), on_reply,
                        question, &question->query);
}

static const char *denial_detail(const Resolve *resolve) {
        return resolve->exists ? no_address(resolve) : "resolve: no such host";
}

/* A slow server may know names that the next one denies. Waiting for it only after all names were denied
 * keeps successful lookups fast while it is dead. Returns whether the names are asked again. */
static bool resolve_rewind(Resolve *resolve) {
        if (!resolve->is_hasty || resolve->is_patient || resolve->has_doubt)
                return false;
        resolve->is_patient = resolve->denied = true;
        resolve->n_asked = 0;
        resolve->result = RESOLVE_FAILED; /* stands if the caller's deadline comes first */
        resolve->detail = denial_detail(resolve);
        if (resolve->control)
                dns_control_note_denial(resolve->control);
        return true;
}

static void resolve_ask_next_name(Resolve *resolve) {
        resolve_stop_asking(resolve);
        while (resolve->names[resolve->n_asked] || resolve_rewind(resolve)) {
                const char *name = resolve->names[resolve->n_asked++];
                int r;

                r = question_ask(resolve, &resolve->four, AF_INET, name);
                if (r >= 0)
                        r = question_ask(resolve, &resolve->six, AF_INET6, name);
                if (r >= 0)
                        return;
                if (r != -EINVAL)
                        return resolve_fail(resolve);
                /* Otherwise only the search domain is at fault. */
                if (g_str_equal(name, resolve->host))
                        return resolve_finish(resolve, RESOLVE_FAILED, "resolve: not a host name");
        }
        if (resolve->has_doubt)
                return resolve_fail(resolve);
        resolve_doubt(resolve, LOOKUP_DENIED, RESOLVE_FAILED, denial_detail(resolve));
}

/* As in glibc, a name that fails must not hide the names after it, unless it is the host's own and
 * exists. */
static bool may_skip_name(const Resolve *resolve) {
        return resolve->names[resolve->n_asked] &&
               (resolve->four.no_name || !resolve->exists ||
                               !g_str_equal(present_name(resolve), resolve->host));
}

static void resolve_skip_name(Resolve *resolve) {
        resolve->has_doubt |= !resolve->four.no_name;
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
        if (resolve->four.query || resolve->six.query)
                resolve_wait(resolve);
        else if (resolve->n_addresses > 0)
                resolve_accept(resolve);
        else if (resolve->four.no_name || (!resolve->four.has_failed && !resolve->six.has_failed))
                resolve_ask_next_name(resolve);
        else if (may_skip_name(resolve) && (resolve->failing || resolve->refused || resolve->four.is_denied))
                resolve_skip_name(resolve);
        else
                resolve_fail(resolve);
}

static void question_take(Question *question, const DnsMessage *message) {
        Resolve *resolve = question->resolve;

        if (resolve->resolver->has_controlled)
                dns_controls_note(resolve->resolver->controls, message);
        resolve_note_rcode(resolve, message->rcode);
        if (message->rcode == DNS_NXDOMAIN) {
                question->is_denied = question->no_name = true;
                resolve->unknown |= g_str_equal(present_name(resolve), resolve->host);
        } else if (message->rcode == DNS_NOERROR && !message->is_malformed) {
                question->is_denied = message->n_addresses == 0;
                resolve->exists = true;
                resolve->has_more |= message->has_more_addresses;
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
                ResolveAnswer answer = {
                        .result = resolve->result,
                        .detail = resolve->detail,
                        .addresses = resolve->addresses,
                        .n_addresses = resolve->n_addresses,
                        .own_delay = resolve->own_delay,
                        .is_blocked = resolve->is_blocked,
                        .is_literal = resolve->is_literal,
                        .has_more = resolve->has_more,
                        .lacks_family = resolve->lacks_family,
                };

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
        resolver->controls = dns_controls_new(&resolver->client);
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
        resolve->family = family;
        resolve->done = done;
        resolve->userdata = userdata;
        g_queue_push_tail_link(&resolver->pending, &resolve->link);

        resolve->is_literal = address_from_string(host, known) >= 0;
        n = resolve->is_literal ? 1 : hosts_find(resolver->hosts, resolve->host, family, known);
        if (n < 0) {
                resolve_finish(resolve, RESOLVE_UNABLE, "no file descriptors left");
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
                resolver->has_controlled = true;
        }
        resolve->names = dns_config_candidates(resolver_client(resolver)->config, resolve->host);
        resolve_plan_fallback(resolve);
        resolve_ask_next_name(resolve);
        return resolve;
}

void resolve_want_all(Resolve *resolve) {
        resolve->wants_all = true;
}

Resolve *resolve_cancel(Resolve *resolve) {
        if (!resolve)
                return NULL;

        g_queue_unlink(resolve->is_finished ? &resolve->resolver->finished : &resolve->resolver->pending,
                        &resolve->link);
        return resolve_free(resolve);
}

ResolveResult resolve_expire(Resolve *resolve, const char **ret_detail) {
        ResolveResult result;

        assert(resolve);
        assert(ret_detail);

        if (resolve->nss)
                resolve_give_up_nss(resolve);
        if (!resolve->is_finished && !resolve->judged && !resolve->denied) {
                resolve_stop_asking(resolve);
                resolve->detail = local_cause(resolve) ?: failure_detail(resolve);
                resolve->result = resolve->failing ? RESOLVE_FAILED : RESOLVE_UNABLE;
        }
        if (resolve->control && (resolve->judged || resolve->denied || !local_cause(resolve)))
                resolve_blame(resolve, dns_control_expire(resolve->control));
        else if (resolve->result == RESOLVE_FOUND) {
                resolve->result = RESOLVE_UNABLE;
                resolve->detail = RESOLVER_IS_SLOW;
        }
        resolve_abstain_without_module(resolve);
        result = resolve->result;
        *ret_detail = resolve->detail;
        (void) resolve_cancel(resolve);
        return result;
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
