/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The manager owns the daemon's sockets, files, timers and threads. It passes events to the core and runs
 * its effects. This header is its interface for main() and the bus, on which it does not depend.
 *
 * Questions return local data, borrowed until the next turn of the loop. Verbs are asynchronous. Their
 * callback runs exactly once, from the loop, unless manager_forget() cancels it. */

#include <systemd/sd-event.h>

#include "api/measurements.h"
#include "model/document.h"
#include "node/interface.h"
#include "problems/reading.h"
#include "verdict/recent.h"
#include "verdict/view.h"

typedef struct Loop Loop; /* loop/loop.h */
typedef struct Manager Manager;

typedef struct ManagerOptions {
        int *peer_fds; /* listening sockets from systemd, consumed; may be NULL */
        size_t n_peer_fds;
        struct Paths *paths; /* consumed; NULL: those of this user */
        bool only_leaves;    /* see stopped-member.h */
} ManagerOptions;

/* ---- lifecycle ---- */

/* Locks the configuration directory and reads the identity. */
int manager_new(Loop *loop, const ManagerOptions *options, Manager **ret, char **reterr_text);
/* Opens the database and starts the node. An uninitialized node waits for manager_init(). */
int manager_start(Manager *manager, char **reterr_text);
/* Reads cluster.yaml, the CA certificates, resolv.conf and hosts again. Warns if node.yaml changed. */
void manager_reload(Manager *manager);
Manager *manager_free(Manager *manager);
DEFINE_CLEANUP(Manager, manager_free);

/* ---- the observer ---- */

void manager_set_observer(Manager *manager, const ManagerObserver *observer, void *userdata);

/* ---- questions ---- */

void manager_status(Manager *manager, ManagerStatus *ret);
/* As in that status, but without its pass over all alerts. */
bool manager_is_initialized(const Manager *manager);
/* Sentences that follow the quorum and the outages in the status of the unit. The text is copied. */
void manager_set_troubles(Manager *manager, const char *text);
ProblemDelays manager_problem_delays(void);

/* The committed cluster state. */
const Value *manager_value(Manager *manager);
usec_t manager_time(Manager *manager); /* the cluster's */
/* -ENOENT: no such id */
int manager_peer_view(Manager *manager, const char *node_id, PeerView *ret);
/* The votes that the master last reported for a check. Borrowed until the next call. -ENOENT: no such ID. */
int manager_check_view(Manager *manager, const char *check_id, const CheckView **ret);
/* Of HoldInfo, or NULL. For a field of an object, which then owns the list. */
GPtrArray *manager_check_holds(Manager *manager, const Check *check);
OutageInfo *manager_check_outage(Manager *manager, const Check *check); /* likewise */
/* The performance data from the last probe of this node, or NULL. The caller frees. */
char **manager_check_readings(Manager *manager, const char *check_id);
/* false: there is none. The texts are borrowed until the next step. */
bool manager_check_probe(Manager *manager, const char *check_id, ProbeInfo *ret);
GPtrArray *manager_check_recent_list(Manager *manager, const char *check_id); /* as recent_list() */
RecentCounts manager_check_recent(Manager *manager, const char *check_id);    /* of this node's probes */
Counters *manager_counters(Manager *manager); /* only after init; the caller frees */
/* Live nodes without the credential that this alert names; the caller frees. */
char **manager_alert_lacking(Manager *manager, const char *alert_id);
const FailedTest *manager_alert_failed_test(Manager *manager, const char *alert_id); /* NULL: none */
GPtrArray *manager_presets(const Manager *manager); /* see presets_load(); the caller frees */
const TrustFile *manager_trust(Manager *manager);

/* ---- verbs: all but init, join and diagnose need an initialized node ---- */

/* Cancels all callbacks with this userdata. The operations themselves continue. */
void manager_forget(Manager *manager, void *userdata);

void manager_init(Manager *manager, const InitOptions *options, manager_answer_t done, void *userdata);
/* Initializes the node if necessary, and answers when it votes in the cluster of the token. */
void manager_join(Manager *manager, const InitOptions *options, manager_answer_t done, void *userdata);
/* The other direction: the new node makes a token, and a member adds it. */
void manager_make_node_token(
                Manager *manager, const InitOptions *options, manager_answer_t done, void *userdata);
void manager_add_by_token(
                Manager *manager, const InitOptions *options, manager_answer_t done, void *userdata);

/* change is consumed. deadline_usec is CLOCK_BOOTTIME, or 0 for 10 s from now. */
void manager_change(Manager *manager, Change *change, usec_t deadline_usec, manager_answer_t done,
                void *userdata);

/* The host is about to shut down. Consumes the inhibitor (-1: none), and closes it when the cluster knows.
 * Also possible before init. */
void manager_prepare_shutdown(Manager *manager, int inhibitor_fd);
void manager_cancel_shutdown(Manager *manager);
/* Whether this node takes beats over HTTP. Also possible before init. */
void manager_set_takes_beats(Manager *manager, bool takes);

/* Answers with ManagerAnswer.results, unless it has committed a change. */
void manager_history(Manager *manager, const HistoryRequest *request, manager_answer_t done, void *userdata);

/* An edited cluster configuration. Like cluster.yaml, it is merged with the changes since its "version:". */
typedef struct DocumentRequest {
        const char *text;        /* at most DOCUMENT_MAX_BYTES */
        uint64_t base_version;   /* instead of the one in the text; 0: none */
        bool adopt;              /* restore a backup */
        bool add;                /* only new entries */
        bool replace;            /* config/replace.h */
        const char *owner;       /* replace: only for this one; NULL: none */
        bool change_peers;       /* allow changes to peers */
        const char *remove_node; /* the peer that the text may omit, or NULL */
        uint64_t expected;       /* as in EditRequest */
        const char *cause;       /* for the journal */
        const char *user;        /* for Change.user */
} DocumentRequest;
/* Answers with the differences and warnings, and changes nothing. */
void manager_document_check(
                Manager *manager, const DocumentRequest *request, manager_answer_t done, void *userdata);
void manager_document_apply(
                Manager *manager, const DocumentRequest *request, manager_answer_t done, void *userdata);

/* The verbs that need nothing but their plain arguments. Each comment names these, and then the answer. */
typedef enum QuestionKind {
        ASK_DIAGNOSE,         /* findings */
        ASK_LIST_WARNINGS,    /* version: the warnings about the recent manager_change() that made it */
        ASK_LAST_WARNINGS,    /* about the last acknowledgement or note of this user */
        ASK_LIST_EDITED,      /* version: those warnings, and the fields that the change replaced */
        ASK_GET_DOCUMENT,     /* the cluster configuration as YAML without secrets, and its version */
        ASK_EXPLAIN_CHECK,    /* id: an explanation within EXPLAIN_ASK_USEC, even without a master */
        ASK_TEST_ALERT,       /* id: one TestResult of a test DOWN notification from the master */
        ASK_TEST_CHECK,       /* id, state (such as "down"): the same for each alert of the check */
        ASK_SEND_REPORT,      /* id of an alert, fields (a HistoryFilter): one TestResult */
        ASK_TRY_CHECK,        /* id ("": a new check), fields: a Trial, and the warnings about that change */
        ASK_TRY_ALERT,        /* id ("": a new alert), fields: one TestResult of a message from this node */
        ASK_PROBE_CHECK,      /* id: the names of the nodes that probe it now */
        ASK_GET_PAGE,         /* id: the public data of a status page, even without a master */
        ASK_GET_HEADLINE,     /* id of a page: a PagePreview without its HTML */
        ASK_PREVIEW_PAGE,     /* id ("": a new page), fields: a PagePreview */
        ASK_PREVIEW_NOTE,     /* id of a page or "", fields (a StatusNote): the same, and the note's pages */
        ASK_PREVIEW_CHANGE,   /* change, targets: see manager/page-survey.h */
        ASK_PREVIEW_WARNINGS, /* likewise; see manager/rehearsal.h */
        ASK_FIND_THREADS,     /* fields (a StatusNote): likewise */
        ASK_WAIT_FOR_CHECKS,  /* wait, id (of the caller's token, or NULL): see core_wait() */
        ASK_REFRESH,          /* patience: done once manager_value() is current, see core_refresh() */
        ASK_PUBLIC_CHECKS,
        ASK_PRIVATE_CHECKS,
        ASK_LIST_CARDS, /* fields (a CardFilter) */
        ASK_LIST_NOTES,
        ASK_PROBE_NODE,  /* address: the ID, fingerprint and description of that node, without trusting it */
        ASK_ADD_NODE,    /* address, fingerprint: answers when the node votes */
        ASK_REMOVE_NODE, /* id */
        /* duration ("": one hour), and the id of a node to replace or NULL: an invitation and its token */
        ASK_INVITE_NODE,
        ASK_WITHDRAW_INVITATION, /* id */
        ASK_ROTATE_KEY,
        ASK_ROTATE_SECRET,
        ASK_CREATE_BEAT_KEY,
        ASK_ROTATE_BEAT_KEY,
        ASK_ADD_TOKEN, /* fields (a TokenRequest): its secret */
        ASK_RESET_NODE /* id, which must be this node's: the directory with its old identity and state */
} QuestionKind;

typedef struct Question {
        QuestionKind kind;
        const char *id; /* or a name */
        const char *address;
        const char *duration;
        const char *fingerprint;
        const char *state;
        const char *fields; /* JSON */
        uint64_t version;
        const char *cause; /* with METHOD_PER_USER: Change.cause of the changes that this user makes */
        const char *user;  /* for Change.user, if the question makes a change */
        const Change *change;
        char *const *targets;
        const struct WaitRequest *wait;
        usec_t patience;
} Question;

void manager_ask(Manager *manager, const Question *question, manager_answer_t done, void *userdata);
