/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* Queries one record type of one name.
 *
 * The resolvers of the check are its target: their silence is a failure. Other resolvers are a part of this
 * node, as in net/resolver.h. */

#include <errno.h>

#include "model/dns.h"
#include "model/to-phrase.h"
#include "net/address-order.h"
#include "net/clock.h"
#include "net/dns-control.h"
#include "net/dns-message.h"
#include "net/dns-name.h"
#include "net/dns-stub.h"
#include "probes/context.h"
#include "probes/dns-reply.h"

typedef struct Dns {
        char *name;
        DnsClient client;
        DnsQuery *query;
        DnsControl *control; /* NULL: the resolvers are the target */
        bool replied;
        bool exceeds_limit;
        DnsMessage reply;
        char *mismatch;
} Dns;

static char *name_to_query(const char *target) {
        Address address;

        return address_from_string(target, &address) < 0 ? dns_name_to_ascii(target)
                                                         : dns_name_of_address(&address);
}

/* Whether the query has failed in a way that a broken resolver can cause. */
static bool is_doubtful(const Dns *dns) {
        if (!dns->replied)
                return !dial_error_is_local(dns_query_progress(dns->query)->send_error);
        return dns->mismatch && !dns->reply.has_answer;
}

static bool is_denied(const Dns *dns) {
        return dns->replied && !dns->reply.is_malformed &&
               (dns->reply.rcode == DNS_NOERROR || dns->reply.rcode == DNS_NXDOMAIN);
}

/* Whether the silence of the check's resolvers is due to an IP version that this node lacks. */
static bool lacks_family(const Dns *dns) {
        const DnsConfig *config = dns->client.config;
        bool is_excused = false;

        for (const Address *server = config->servers; server < config->servers + config->n_servers; server++)
                if (family_memory_excuses(dns->client.families, server))
                        is_excused = true;
                else if (address_has_route(server))
                        return false;
        return is_excused;
}

static void dns_finish(Probe *probe, LookupBlame blame) {
        Dns *dns = probe->work;
        const DnsProgress *progress = dns_query_progress(dns->query);
        const int error = lacks_family(dns) ? ENETUNREACH : progress->send_error;
        g_autofree char *detail = NULL;
        ReasonKind kind;

        g_free(probe->observation->address);
        probe->observation->address = progress->last_server.length > 0
                                                      ? address_to_string(&progress->last_server)
                                                      : g_strdup("");
        probe->observation->resolve = now_boottime() - probe->began_usec;
        if (dns->exceeds_limit || (!dns->control && (dns->replied || progress->rcode != DNS_NOERROR)))
                probe_note_reached(probe);
        if (dns->replied && !dns->mismatch) {
                probe->own_delay += dns->control ? dns_control_own_delay(dns->control) : 0;
                return probe_finish(probe, OBSERVATION_OK, "");
        }

        if (dns->exceeds_limit)
                return probe_finish(probe, OBSERVATION_ABSTAINED, dns->mismatch);
        if (blame == LOOKUP_BLAME_RESOLVER && is_denied(dns)) {
                const ResolveAnswer doubt = resolver_denial_doubt(dns->control);

                kind = doubt.kind;
                detail = g_strdup(doubt.detail);
        } else if (blame == LOOKUP_BLAME_RESOLVER &&
                        (progress->rcode == DNS_SERVFAIL || dns->reply.rcode == DNS_SERVFAIL))
                kind = REASON_RESOLVER_FAILS;
        else if (dns->replied) {
                kind = blame == LOOKUP_BLAME_NAME ? REASON_WRONG_ANSWER : REASON_OTHER;
                detail = g_strdup(dns->mismatch);
        } else if (dial_error_is_local(error)) {
                kind = dial_error_kind(error);
                detail = dial_error_text(error);
                blame = LOOKUP_BLAME_RESOLVER;
        } else if (progress->rcode != DNS_NOERROR) {
                kind = blame == LOOKUP_BLAME_NAME ? REASON_LOOKUP_FAILED : REASON_OTHER;
                detail = dns_rcode_mismatch(probe->check, progress->rcode);
        } else {
                kind = blame == LOOKUP_BLAME_NAME ? REASON_LOOKUP_FAILED : REASON_RESOLVER_SILENT;
                detail = g_strdup(reason_kind_to_phrase(REASON_RESOLVER_SILENT));
        }
        probe->is_answer = dns->replied;
        probe_finish_as(probe, blame == LOOKUP_BLAME_NAME ? OBSERVATION_FAILED : OBSERVATION_ABSTAINED, kind,
                        detail);
}

static void dns_expired(Probe *probe) {
        Dns *dns = probe->work;

        dns_finish(probe, dns->control && is_doubtful(dns) ? dns_control_expire(dns->control)
                                                           : LOOKUP_BLAME_NAME);
}

static void on_judged(void *userdata, LookupBlame blame) {
        dns_finish(userdata, blame);
}

static void on_reply(void *userdata, const uint8_t *packet, size_t size) {
        Probe *probe = userdata;
        Dns *dns = probe->work;

        if (packet) {
                dns->replied = true;
                dns->mismatch = dns_reply_mismatch(probe->check, packet, size);
                dns->exceeds_limit = dns_reply_exceeds_limit(packet, size);
                if (dns_message_parse(packet, size, &dns->reply) < 0)
                        dns->reply.is_malformed = true;
                if (dns->control && dns->reply.has_answer)
                        dns_control_note_found(dns->control, dns->query);
                if (dns->control)
                        dns_controls_note(resolver_controls(probe->resolver), &dns->reply);
        }
        if (dns->control && is_doubtful(dns))
                dns_control_judge(dns->control, is_denied(dns) ? LOOKUP_DENIED : LOOKUP_FAILED, on_judged,
                                probe);
        else
                dns_finish(probe, LOOKUP_BLAME_NAME);
}

static bool bypass_stub(Probe *probe) {
        g_autofree char *servers = dns_stub_servers();
        Resolver *stub = probe->resolver;

        if (!servers || network_resolver(probe->context->network, servers, &probe->resolver) < 0)
                return false;
        (void) resolver_release(stub);
        return true;
}

static int dns_start(Probe *probe) {
        const DnsRecordType *type = dns_record_type(probe->check->dns_record);
        const int rcode = dns_rcode(probe->check->dns_rcode);
        const bool expects_error = rcode != DNS_NOERROR && rcode != DNS_NXDOMAIN;
        const bool names_servers = probe->check->resolvers && *probe->check->resolvers;
        Dns *dns = probe->work = g_new0(Dns, 1);
        int r;

        dns->name = name_to_query(probe->check->target);
        if (!type || rcode < 0)
                return -EINVAL;
        if (!names_servers && dns_stub_hides(resolver_client(probe->resolver)->config, dns->name) &&
                        !bypass_stub(probe)) {
                probe_finish(probe, OBSERVATION_ABSTAINED,
                                "systemd-resolved answers this name by itself, as from /etc/hosts; set "
                                "--resolver");
                return 0;
        }
        dns->client = *resolver_client(probe->resolver);
        if (names_servers)
                dns->client.families = probe->context->network->dial.families;
        r = dns_query_start(&dns->client, dns->name, type->number,
                        DNS_QUERY_EDNS | (expects_error ? DNS_QUERY_ANY_RCODE : 0), on_reply, probe,
                        &dns->query);
        if (r == -EINVAL) { /* an international name may be too long in its ASCII form */
                probe_finish(probe, OBSERVATION_FAILED, "not a DNS name");
                return 0;
        }
        if (r < 0)
                return r;
        if (!names_servers)
                dns->control = dns_control_new(resolver_controls(probe->resolver), dns->name, type->number,
                                probe->patience);
        return 0;
}

static void dns_cancel(Probe *probe) {
        Dns *dns = TAKE_PTR(probe->work);

        if (!dns)
                return;
        (void) dns_control_free(dns->control);
        (void) dns_query_free(dns->query);
        g_free(dns->mismatch);
        g_free(dns->name);
        g_free(dns);
}

const ProbeVTable dns_probe = {
        .start = dns_start,
        .expired = dns_expired,
        .cancel = dns_cancel,
};
