/* SPDX-License-Identifier: LGPL-2.1-or-later */

/* For all_addresses: resolves the name once, starts an ordinary probe for each address, and makes one vote.
 *
 * The vote is a failure if any address fails. Otherwise a node that cannot probe them all abstains, so that
 * nodes without IPv6 do not outvote one that sees a fault there. */

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "model/peer.h"
#include "net/address-order.h"
#include "net/clock.h"
#include "probes/context.h"

typedef struct Part {
        Probe *probe; /* NULL: it has ended */
        char *address;
        bool has_route;
        Observation *observation;
} Part;

typedef struct EachAddress {
        char *host;
        Resolve *resolve;
        Part parts[ADDRESSES_MAX]; /* sorted, because votes are grouped by their reason */
        size_t n_parts, n_ended;
        bool has_more, lacks_family; /* as in ResolveAnswer */
} EachAddress;

/* ---- the vote ---- */

/* The first failure, or else the first abstention, or else the slowest. */
static const Part *decisive_part(const EachAddress *each) {
        const Part *decisive = each->parts;

        for (const Part *part = each->parts; part < each->parts + each->n_parts; part++) {
                const Observation *seen = part->observation, *best = decisive->observation;

                if (seen->result == OBSERVATION_FAILED)
                        return part;
                if (best->result == OBSERVATION_OK &&
                                (seen->result != OBSERVATION_OK || seen->total > best->total))
                        decisive = part;
        }
        return decisive;
}

/* The earliest end. If a server has shown none, the others must not pass for its renewal. */
static void merge_certificates(const EachAddress *each, Observation *merged) {
        const Observation *first = NULL;

        for (size_t i = 0; i < each->n_parts; i++) {
                const Observation *seen = each->parts[i].observation;
                const bool has_no_tls = seen->result == OBSERVATION_OK && seen->certificate_end == 0;

                if (!has_no_tls && (!first || seen->certificate_end < first->certificate_end))
                        first = seen;
        }
        if (!first)
                return;
        merged->certificate_end = first->certificate_end;
        merged->certificate_lifetime = first->certificate_lifetime;
        g_free(merged->certificate_name);
        merged->certificate_name = g_strdup(first->certificate_name);
        g_free(merged->certificate_host);
        merged->certificate_host = g_strdup(first->certificate_host);
}

/* The decisive server differs from probe to probe, so only the list of addresses can be compared. */
static void merge_facts(Observation *merged, const Observation *lookup) {
        merged->facts = merged->facts ?: server_facts_new();
        g_clear_pointer(&merged->facts->certificate, g_free);
        merged->facts->was_connected = false;
        g_free(merged->facts->addresses);
        merged->facts->addresses = lookup->facts ? g_strdup(lookup->facts->addresses) : NULL;
}

/* Names all addresses that share the reason of the decisive one. */
static void describe_fault(const EachAddress *each, const Part *decisive, GString *text) {
        const Observation *fault = decisive->observation;
        g_autoptr(GString) addresses = g_string_new(decisive->address);
        const char *verb = "cannot be probed";
        size_t n = 1;

        for (const Part *part = decisive + 1; part < each->parts + each->n_parts; part++) {
                if (part->observation->result != fault->result)
                        continue;
                n++;
                if (g_str_equal(part->observation->detail, fault->detail) &&
                                addresses->len < DETAIL_MAX_BYTES / 4)
                        g_string_append_printf(addresses, ", %s", part->address);
        }
        if (fault->result == OBSERVATION_FAILED)
                verb = n == 1 ? "fails" : "fail";
        if (each->n_parts > 1)
                g_string_printf(text, "%zu of %zu addresses %s: ", n, each->n_parts, verb);
        g_string_append_printf(text, "%s: %s", addresses->str, fault->detail);
}

static void vote(Probe *probe) {
        const EachAddress *each = probe->work;
        const Part *decisive = decisive_part(each);
        Observation *merged = observation_copy(decisive->observation);
        g_autoptr(GString) text =
                        g_string_new(decisive->observation->result == OBSERVATION_OK ? merged->detail : "");
        const Reason *of_part = decisive->observation->reason ?: &(Reason){};
        const bool lacks_route = !decisive->has_route || of_part->kind == REASON_NO_ROUTE;

        merged->resolve = MAX(merged->resolve, probe->observation->resolve);
        merged->pause_usec = decisive->observation->pause_usec;
        merged->look_again_usec = decisive->observation->look_again_usec;
        merge_certificates(each, merged);
        merge_facts(merged, probe->observation);
        (void) observation_free(probe->observation);
        probe->observation = merged;

        if (merged->result == OBSERVATION_OK && each->lacks_family)
                return probe_finish_with(probe, OBSERVATION_ABSTAINED,
                                &(Reason){ .text = (char *) "the lookup for one IP version got no answer",
                                                .hint = (char *) "use --ip" });
        if (merged->result != OBSERVATION_OK)
                describe_fault(each, decisive, text);
        if (each->has_more)
                g_string_append_printf(text,
                                "%sthe name has more than %d addresses, and the others were not probed",
                                text->len > 0 ? "; " : "", ADDRESSES_MAX);
        probe_finish_with(probe, merged->result,
                        &(Reason){ .kind = of_part->kind,
                                        .fault = of_part->fault,
                                        .status = of_part->status,
                                        .subject = of_part->subject,
                                        .text = text->str,
                                        .hint = merged->result != OBSERVATION_OK && lacks_route
                                                                ? (char *) "use --nodes or --ip"
                                                                : NULL });
}

/* ---- the probe ---- */

static void on_probed(void *userdata, Observation *observation) {
        Part *part = userdata;
        const Probe *child = TAKE_PTR(part->probe);
        EachAddress *each = child->parent->work;

        part->observation = observation;
        child->parent->is_answer |= observation->result == OBSERVATION_FAILED && child->is_answer;
        child->parent->spares_target |= child->spares_target;
        child->parent->doubts_clock |= child->doubts_clock;
        if (child->has_reached)
                probe_note_reached(child->parent);
        if (++each->n_ended == each->n_parts)
                vote(child->parent);
}

static int compare_parts(const void *a, const void *b) {
        return strverscmp(((const Part *) a)->address, ((const Part *) b)->address);
}

static void on_resolved(void *userdata, const ResolveAnswer *answer) {
        Probe *probe = userdata;
        EachAddress *each = probe->work;

        each->resolve = NULL;
        probe->observation->resolve = now_boottime() - probe->began_usec;
        probe->own_delay += answer->own_delay;
        probe_note_lookup(probe, answer);
        if (answer->result != RESOLVE_FOUND)
                return probe_finish_unresolved(probe, answer);

        each->has_more = answer->has_more;
        each->lacks_family = answer->lacks_family;
        each->n_parts = answer->n_addresses;
        for (size_t i = 0; i < each->n_parts; i++) {
                each->parts[i].address = address_to_string(&answer->addresses[i]);
                each->parts[i].has_route = address_has_route(&answer->addresses[i]);
        }
        qsort(each->parts, each->n_parts, sizeof(Part), compare_parts);
        for (Part *part = each->parts; part < each->parts + each->n_parts; part++)
                part->probe = probe_start_pinned(probe, each->host, part->address, on_probed, part);
}

/* As the kind passes it to dial_start(). NULL: the target is invalid. */
static char *host_of(const Check *check) {
        _cleanup_(http_url_freep) HttpUrl *url = NULL;
        char *host = NULL;

        if (check->type == CHECK_ICMP)
                return g_strdup(check->target);
        if (check->type == CHECK_HTTP)
                return http_url_new(check->target, &url) < 0 ? NULL : g_strdup(url->host);
        (void) address_split(check->target, &host, NULL);
        return host;
}

static int each_start(Probe *probe) {
        EachAddress *each = probe->work = g_new0(EachAddress, 1);

        each->host = host_of(probe->check);
        if (!each->host)
                return -EINVAL;
        each->resolve = resolve_start_in(probe->resolver, probe_dial_options(probe).family, each->host, 0,
                        probe->patience, on_resolved, probe);
        resolve_want_all(each->resolve);
        return 0;
}

static void each_expired(Probe *probe) {
        EachAddress *each = probe->work;

        if (!each->resolve) /* the parts have timeouts of their own */
                return;
        probe_expire_lookup(probe, TAKE_PTR(each->resolve));
}

static void each_cancel(Probe *probe) {
        EachAddress *each = TAKE_PTR(probe->work);

        if (!each)
                return;
        (void) resolve_cancel(each->resolve);
        for (Part *part = each->parts; part < each->parts + each->n_parts; part++) {
                (void) probe_cancel(part->probe);
                (void) observation_free(part->observation);
                g_free(part->address);
        }
        g_free(each->host);
        g_free(each);
}

const ProbeVTable each_address_probe = {
        .start = each_start,
        .expired = each_expired,
        .cancel = each_cancel,
};
