/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Queries one record type of one name. Each probe has a channel of its own, so it starts with the first
 * server, uses a new port, and leaves no query behind.
 *
 * The resolvers of the check are its target: their silence is a failure. Other resolvers are a part of this
 * node, as in net/resolver.h. */

#include "model/dns.h"
#include "net/clock.h"
#include "net/dns-channel.h"
#include "net/dns-control.h"
#include "net/dns-message.h"
#include "net/dns-name.h"
#include "probes/context.h"
#include "probes/dns-reply.h"

typedef struct Dns {
        char *name;
        DnsChannel *channel;
        sd_event_source *end; /* a channel cannot be freed from within its call-back */
        unsigned rcode;       /* of a server that c-ares skipped */
        DnsControl *control;  /* NULL: the resolvers are the target */
        bool replied;
        bool exceeds_limit;
        DnsMessage reply;
        char *mismatch;
} Dns;

/* c-ares does not read "\DDD" in every version. */
static char *name_for_ares(const char *target) {
        g_autofree char *ascii = dns_name_to_ascii(target);
        GString *s = g_string_new(NULL);

        for (const char *p = ascii; *p;) {
                char c = *p++;

                if (c == '\\' && *p) {
                        c = dns_unescape(&p);
                        if (c == '.' || c == '\\')
                                g_string_append_c(s, '\\');
                }
                g_string_append_c(s, c);
        }
        return g_string_free(s, /* free_segment= */ FALSE);
}

/* An address becomes its name for PTR records: RFC 1035 section 3.5, RFC 3596 section 2.5. */
static char *name_to_query(const char *target) {
        const uint8_t *bytes;
        Address address;
        GString *s;

        if (address_from_string(target, &address) < 0)
                return name_for_ares(target);
        if (address.sa.sa_family == AF_INET) {
                bytes = (const uint8_t *) &address.in.sin_addr;
                return g_strdup_printf("%u.%u.%u.%u.in-addr.arpa", bytes[3], bytes[2], bytes[1], bytes[0]);
        }
        bytes = address.in6.sin6_addr.s6_addr;
        s = g_string_new(NULL);
        for (int i = 15; i >= 0; i--)
                g_string_append_printf(s, "%x.%x.", bytes[i] & 15, bytes[i] >> 4);
        return g_string_free(g_string_append(s, "ip6.arpa"), /* free_segment= */ FALSE);
}

/* Whether the query has failed in a way that a broken resolver can cause. */
static bool is_doubtful(const Dns *dns) {
        if (!dns->replied)
                return !dial_error_is_local(dns_channel_send_error(dns->channel));
        return dns->mismatch && !dns->reply.has_answer;
}

static bool is_denied(const Dns *dns) {
        return dns->replied && !dns->reply.is_malformed &&
               (dns->reply.rcode == DNS_NOERROR || dns->reply.rcode == DNS_NXDOMAIN);
}

static void dns_finish(Probe *probe, LookupBlame blame) {
        Dns *dns = probe->work;
        const int error = dns_channel_send_error(dns->channel);
        g_autofree char *detail = NULL;

        g_free(probe->observation->address);
        probe->observation->address = dns_channel_last_server(dns->channel);
        probe->observation->resolve = now_boottime() - probe->began_usec;
        if (dns->replied && !dns->mismatch) {
                probe->own_delay += dns->control ? dns_control_own_delay(dns->control) : 0;
                return probe_finish(probe, OBSERVATION_OK, "");
        }

        if (dns->exceeds_limit)
                return probe_finish(probe, OBSERVATION_ABSTAINED, dns->mismatch);
        if (blame == LOOKUP_BLAME_RESOLVER && is_denied(dns))
                detail = g_strdup(RESOLVER_DENIES_ALL);
        else if (blame == LOOKUP_BLAME_RESOLVER && dns->rcode == DNS_SERVFAIL)
                detail = g_strdup(RESOLVER_FAILS_ALL);
        else if (dns->replied)
                detail = g_strdup(dns->mismatch);
        else if (dial_error_is_local(error)) {
                detail = dial_error_text(error);
                blame = LOOKUP_BLAME_RESOLVER;
        } else if (dns->rcode != DNS_NOERROR)
                detail = dns_rcode_mismatch(probe->check, dns->rcode);
        probe_finish(probe, blame == LOOKUP_BLAME_NAME ? OBSERVATION_FAILED : OBSERVATION_ABSTAINED,
                        detail ?: "no answer from any resolver");
}

static void dns_expired(Probe *probe) {
        Dns *dns = probe->work;

        dns_finish(probe, dns->control && is_doubtful(dns) ? dns_control_expire(dns->control)
                                                           : LOOKUP_BLAME_NAME);
}

static void on_judged(void *userdata, LookupBlame blame) {
        dns_finish(userdata, blame);
}

static int on_end(sd_event_source *source, void *userdata) {
        Probe *probe = userdata;
        Dns *dns = probe->work;

        if (dns->control && is_doubtful(dns))
                dns_control_judge(dns->control, is_denied(dns) ? LOOKUP_DENIED : LOOKUP_FAILED, on_judged,
                                probe);
        else
                dns_finish(probe, LOOKUP_BLAME_NAME);
        return 0;
}

static void on_packet(void *userdata, const uint8_t *packet, size_t n) {
        Probe *probe = userdata;
        Dns *dns = probe->work;
        DnsMessage message;

        if (dns_message_parse(packet, n, &message) < 0)
                return;
        if (dns->control)
                dns_controls_note(resolver_controls(probe->resolver), &message);
        if (message.rcode != DNS_NOERROR && message.rcode != DNS_NXDOMAIN && dns->rcode != DNS_SERVFAIL)
                dns->rcode = message.rcode;
}

static void on_reply(void *userdata, int status, int timeouts, unsigned char *packet, int size) {
        Probe *probe = userdata;
        Dns *dns = probe->work;

        if (status == ARES_EDESTRUCTION)
                return;
        dns->replied = packet || status == ARES_EBADNAME;
        if (dns->replied)
                dns->mismatch = packet ? dns_reply_mismatch(probe->check, packet, (size_t) size)
                                       : g_strdup("not a DNS name");
        dns->exceeds_limit = packet && dns_reply_exceeds_limit(packet, (size_t) size);
        if (packet && dns_message_parse(packet, (size_t) size, &dns->reply) < 0)
                dns->reply.is_malformed = true;
        if (status == ARES_EBADNAME)
                dns->control = dns_control_free(dns->control);
        (void) sd_event_source_set_enabled(dns->end, SD_EVENT_ONESHOT);
}

static int dns_start(Probe *probe) {
        static const DnsChannelHandler handler = { .answered = on_packet };
        const Network *network = probe->context->network;
        const DnsRecordType *type = dns_record_type(probe->check->dns_record);
        const int rcode = dns_rcode(probe->check->dns_rcode);
        const ResolverOptions options = {
                .servers = probe->dns_servers ?: network->dns_servers,
                .make_socket = network->dial.make_socket,
                .single_use = true,
                .any_rcode = rcode != DNS_NOERROR && rcode != DNS_NXDOMAIN,
        };
        Dns *dns = probe->work = g_new0(Dns, 1);
        int r;

        dns->name = name_to_query(probe->check->target);
        if (!type || rcode < 0)
                return -EINVAL;
        r = sd_event_add_defer(network->event, &dns->end, on_end, probe);
        if (r >= 0)
                r = sd_event_source_set_enabled(dns->end, SD_EVENT_OFF);
        if (r >= 0)
                r = dns_channel_new(network->event, &options, &handler, probe, &dns->channel);
        if (r < 0)
                return r;
        if (!probe->check->resolvers || !*probe->check->resolvers)
                dns->control = dns_control_new(resolver_controls(probe->resolver), dns->name, type->number,
                                probe->patience);
        dns_channel_query(dns->channel, dns->name, type->number, on_reply, probe);
        return 0;
}

static void dns_cancel(Probe *probe) {
        Dns *dns = TAKE_PTR(probe->work);

        if (!dns)
                return;
        (void) dns_control_free(dns->control);
        (void) dns_channel_free(dns->channel);
        (void) sd_event_source_disable_unref(dns->end);
        g_free(dns->mismatch);
        g_free(dns->name);
        g_free(dns);
}

/* c-ares allocates large tables for each channel. */
static unsigned dns_cost(const Check *check) {
        return PROBE_COST_TLS;
}

const ProbeVTable dns_probe = {
        .start = dns_start,
        .expired = dns_expired,
        .cancel = dns_cancel,
        .cost = dns_cost,
};
