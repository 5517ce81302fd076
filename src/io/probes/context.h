/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Private to probes/. */

#include <glib.h>

#include "net/dns-servers.h"
#include "probes/http-response.h"
#include "probes/last-logins.h"
#include "probes/late-logins.h"
#include "probes/probe.h"
#include "probes/secret-fence.h"
#include "probes/sessions.h"
#include "probes/uplink-control.h"
#include "schedule/program-queue.h"
#include "senders/tokens.h"

typedef struct IcmpSockets IcmpSockets;
typedef struct Registries Registries;
typedef struct UnitWatches UnitWatches;

struct ProbeContext {
        loop_stalled_t loop_stalled;
        probe_hasten_t hasten;
        void *userdata;

        Network *network; /* borrowed */
        IcmpSockets *icmp;
        UnitWatches *units;
        Registries *registries;
        Tokens *tokens;
        Sessions *sessions;
        LateLogins *late_logins;
        LastLogins *last_logins;
        ProgramQueue *programs;
        bool has_login_program; /* the last quptime-probe has worked */
        GHashTable *readings;   /* check ID -> result of plugin_output_readings() */
        size_t body_bytes;      /* that all HTTP probes keep */
        char **resolvers;       /* of the cluster */
        char *proxy;            /* of the cluster */
        usec_t own_valid_from;  /* see probe_context_set_own_certificate() */

        /* Probes for the master's rounds start first. The master limits their number. */
        GQueue asked;
        GQueue waiting;         /* all other probes that have not started */
        GQueue without_place;   /* they need a program, and wait in `programs` */
        GQueue young;           /* began less than PROBE_YOUNG_USEC ago */
        GQueue running;         /* longer ago: they wait for their targets */
        GQueue finished;        /* waiting for their done function */
        unsigned young_cost;    /* of those in `young` */
        unsigned cost;          /* and with those in `running` */
        usec_t overloaded_usec; /* see probe_context_overloaded() */
        uint64_t n_late;
        sd_event_source *begin;
        sd_event_source *again; /* rechecks the cost of `young` */
        sd_event_source *deliver;
};

struct Probe {
        GList link;
        GQueue *queue; /* of the context, where it is now */
        unsigned cost;
        ProbeContext *context;
        const ProbeVTable *vtable;
        probe_done_t done;
        void *userdata;

        const Check *check; /* the caller's, or own_check; it has a target */
        Check *own_check;   /* a copy, if the probe has to change something */
        char *token_proxy;  /* for the way to oauth_url or login_url; NULL: none */
        usec_t interval;    /* effective, like the timeout */
        usec_t timeout;
        usec_t due_usec;   /* CLOCK_BOOTTIME, like all below */
        usec_t began_usec; /* while it waits: when it was asked for */
        usec_t deadline_usec;
        usec_t answered_usec; /* since then a success is certain; 0: it ends with the probe */
        bool late;
        bool finished;
        sd_event_source *timer;
        ProgramTicket ticket;

        DnsServers *search; /* for the name servers of the check; the kind starts after it */
        SecretFence *fence; /* the kind starts after it, too */
        char *dns_servers;  /* of the check or the cluster; NULL: of the node */
        Resolver *resolver; /* for these */
        usec_t patience;    /* of a lookup, see resolve_start() */
        usec_t own_delay;   /* of all its lookups, see dns_control_own_delay() */

        /* In a probe of one address for all_addresses. All three are borrowed. */
        Probe *parent;
        const char *pinned_host, *pinned_address;

        bool is_lone_voter, is_trial, has_verified_before, is_check_down, had_verdict;
        unsigned rank;         /* among the voters */
        bool has_met_stranger; /* probe_verify() has found an unknown issuer or name */
        bool has_reached;      /* see probe_note_reached() */
        bool is_answer;    /* the failure is the target's own answer, which no delay of this node explains */
        bool doubts_clock; /* it abstains for a fault of this node, although it has reached the target */
        bool has_tried_login;  /* so its vote belongs into `last_logins` */
        bool spares_target;    /* it has asked for a pause, or has refused a login */
        UplinkControl *uplink; /* while a lone voter waits for a public name to answer */

        Observation *observation;
        HttpReply *reply; /* borrowed; if it is set, an http probe leaves its last response there */
        void *work;       /* private to the kind */
};

/* probe.c. The parent must cancel the probe before it ends itself. */
Probe *probe_start_pinned(
                Probe *parent, const char *host, const char *address, probe_done_t done, void *userdata);
extern const ProbeVTable each_address_probe;

/* probe-progress.c */
Probe *probe_context_next(const ProbeContext *context); /* the probe to begin next; NULL: none waits */
void probe_move(Probe *probe, GQueue *to);              /* to: NULL only unlinks */
void probe_release(Probe *probe);                       /* stops all work of an unfinished probe */
void probe_abandon(Probe *probe);                       /* likewise, and ends it without an observation */
void probe_wait_for_place(Probe *probe);                /* it returns to `asked` when it has one */
/* The target of the check has changed its state. */
void probe_context_hasten(ProbeContext *context, const char *check_id);
/* Ends the probe; call it only once. reason is copied and cleaned. done is called asynchronously. */
void probe_finish_with(Probe *probe, ObservationResult result, const Reason *reason);
/* The same for a reason without values, */
void probe_finish_as(Probe *probe, ObservationResult result, ReasonKind kind, const char *text);
/* and for one that no reader tells from others. text is "" if the probe has passed. */
void probe_finish(Probe *probe, ObservationResult result, const char *text);

/* probe-connection.c */
void probe_watch_uplink(Probe *probe); /* probe->resolver has found a public name */
void probe_note_lookup(Probe *probe, const ResolveAnswer *answer); /* of the target */
/* The target has answered, if only by a refusal. So the uplink works, and if the kind abstains from now on,
 * the probe is not repeated early. */
void probe_note_reached(Probe *probe);
/* The target or a router has turned the probe away. That is an answer if it comes before the timeout. A
 * later one may only say that the server has waited too long for this node. */
void probe_note_rejection(Probe *probe);
/* False: it has ended the probe. A stored target may lack its port. */
bool probe_split_target(Probe *probe, char **ret_host, uint16_t *ret_port);
/* Connects as the check says, within the probe's timeout. */
Dial *probe_dial(Probe *probe, const char *host, uint16_t port, dial_done_t done, void *userdata);
DialOptions probe_dial_options(Probe *probe);
/* Records the dial's timings and address. */
void probe_note_dial(Probe *probe, const DialOutcome *outcome);
ObservationResult probe_result_of_dial(DialResult result);
/* The detail is "PHASE: CAUSE". cause may be a library's sentence. */
void probe_finish_in_phase(Probe *probe, ObservationResult result, const char *phase, const char *cause);
void probe_finish_undialled(Probe *probe, const DialOutcome *outcome);
void probe_finish_wrong_reply(Probe *probe, const char *start); /* of the reply, cleaned */
void probe_finish_unresolved(Probe *probe, const ResolveAnswer *answer);
void probe_expire_lookup(Probe *probe, Resolve *resolve_consumed); /* ends the probe */
/* Verifies the server's certificate as the check says. Records the earliest end of all its chains. */
ObservationResult probe_verify(Probe *probe, const TlsPeer *peer, const char *host, char **reterr_detail);
