/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Why something has failed, or why a node cannot tell. Code decides by the kind and the fault, and never by
 * a sentence. Each reader words a reason once:
 *
 *   {"kind":"job-late","limit":90000000000}
 *   no beat within 25h0m0s                   for programs: model/to-phrase.h
 *   the job has not reported within 25 h     in a message: wording/reason.h
 *
 * Other headers should declare `struct Reason` instead of including this one. */

#include "model/field.h"

/* Where the cause lies. The advice follows from it. */
typedef enum Fault {
        FAULT_UNKNOWN,  /* in a Reason: as the row of its kind says */
        FAULT_TARGET,   /* what is monitored: a server, a unit, a job or another node */
        FAULT_NODE,     /* the node that has tried, or its network */
        FAULT_SETTINGS, /* of the check or the alert */
        FAULT_SERVICE,  /* a third party is away, such as a mail server or a token server */
        _FAULT_MAX
} Fault;
DECLARE_STRTAB(fault, Fault);

/* Each kind with its name and its usual fault. The names are released: they are in records, on the bus and
 * in the JSON. A cause needs a kind only if a reader tells it from the others. */
#define REASON_KINDS(X)                                                                                     \
        X(REASON_OTHER, "other", FAULT_UNKNOWN) /* also a kind of a newer version */                        \
        /* on the way to a server */                                                                        \
        X(REASON_NO_SUCH_HOST, "no-such-host", FAULT_TARGET)                                                \
        X(REASON_LOOKUP_FAILED, "lookup-failed", FAULT_TARGET)                                              \
        X(REASON_CONNECTION_REFUSED, "connection-refused", FAULT_TARGET)                                    \
        X(REASON_TIMEOUT, "timeout", FAULT_TARGET)                                                          \
        X(REASON_BAD_CERTIFICATE, "bad-certificate", FAULT_TARGET)                                          \
        /* its answer */                                                                                    \
        X(REASON_HTTP_STATUS, "http-status", FAULT_TARGET)                                                  \
        X(REASON_WRONG_ANSWER, "wrong-answer", FAULT_TARGET)                                                \
        X(REASON_TOO_SLOW, "too-slow", FAULT_TARGET)                                                        \
        X(REASON_REDIRECTED, "redirected", FAULT_SETTINGS)                                                  \
        /* logins and mails */                                                                              \
        X(REASON_NO_TOKEN, "no-token", FAULT_SERVICE)                                                       \
        X(REASON_TOKEN_REFUSED, "token-refused", FAULT_SETTINGS)                                            \
        X(REASON_NO_CREDENTIAL, "no-credential", FAULT_SETTINGS)                                            \
        X(REASON_LOGIN_REFUSED, "login-refused", FAULT_SETTINGS)                                            \
        X(REASON_PASSWORD_WITHHELD, "password-withheld", FAULT_SETTINGS)                                    \
        X(REASON_HOST_BLOCKED, "host-blocked", FAULT_NODE)                                                  \
        X(REASON_MAIL_STATUS, "mail-status", FAULT_UNKNOWN)                                                 \
        X(REASON_NO_STARTTLS, "no-starttls", FAULT_SETTINGS)                                                \
        /* plug-ins, units and jobs */                                                                      \
        X(REASON_PLUGIN_FAILED, "plugin-failed", FAULT_TARGET)                                              \
        X(REASON_UNIT_FAILED, "unit-failed", FAULT_TARGET)                                                  \
        X(REASON_UNIT_CRASHED, "unit-crashed", FAULT_TARGET)                                                \
        X(REASON_JOB_FAILED, "job-failed", FAULT_TARGET)                                                    \
        X(REASON_JOB_LATE, "job-late", FAULT_TARGET)                                                        \
        X(REASON_JOB_UNFINISHED, "job-unfinished", FAULT_TARGET)                                            \
        X(REASON_JOB_TOO_LONG, "job-too-long", FAULT_TARGET)                                                \
        X(REASON_SERVER_FINDINGS, "server-findings", FAULT_TARGET)                                          \
        X(REASON_SERVER_LATE, "server-late", FAULT_TARGET)                                                  \
        X(REASON_RUN_UNKNOWN, "run-unknown", FAULT_NODE)                                                    \
        /* the trouble of the node that has tried */                                                        \
        X(REASON_NO_INTERNET, "no-internet", FAULT_NODE)                                                    \
        X(REASON_NO_ROUTE, "no-route", FAULT_NODE)                                                          \
        X(REASON_RESOLVER_FAILS, "resolver-fails", FAULT_NODE)                                              \
        X(REASON_RESOLVER_SILENT, "resolver-silent", FAULT_NODE)                                            \
        X(REASON_RESOLVER_SLOW, "resolver-slow", FAULT_NODE)                                                \
        X(REASON_RESOLVER_DENIES, "resolver-denies", FAULT_NODE)                                            \
        X(REASON_NO_NSS_MODULE, "no-nss-module", FAULT_NODE)                                                \
        X(REASON_OVERLOADED, "overloaded", FAULT_NODE)                                                      \
        X(REASON_STALLED, "stalled", FAULT_NODE)                                                            \
        /* the line to an office; subject: its path */                                                      \
        X(REASON_PATH_FAILS, "path-fails", FAULT_SERVICE)                                                   \
        X(REASON_PATH_POOR, "path-poor", FAULT_SERVICE)                                                     \
        /* the nodes of the cluster */                                                                      \
        X(REASON_NODE_SILENT, "node-silent", FAULT_TARGET)                                                  \
        X(REASON_NODE_REBOOTS, "node-reboots", FAULT_TARGET)                                                \
        X(REASON_NODE_UNCOUNTED, "node-uncounted", FAULT_TARGET)                                            \
        X(REASON_DISK_FAILING, "disk-failing", FAULT_TARGET)                                                \
        X(REASON_NODES_UNREACHED, "nodes-unreached", FAULT_NODE)                                            \
        X(REASON_NODES_DISAGREE, "nodes-disagree", FAULT_UNKNOWN)                                           \
        X(REASON_ONLY_FROM, "only-from", FAULT_SETTINGS) /* in records of 1.8.0; subject: the nodes */      \
        /* end */

#define REASON_KIND_VALUE(kind, name, fault) kind,
typedef enum ReasonKind { REASON_KINDS(REASON_KIND_VALUE) _REASON_KIND_MAX } ReasonKind;
DECLARE_STRTAB(reason_kind, ReasonKind);

#define REASON_SUBJECT_RTT "rtt" /* of a wrong answer: that condition has failed */
#define REASON_LIST_MAX 80       /* in a list: one for each voter, and a few for all of them */

/* Its sentence is: the text, the addition, the quote, the hint. */
typedef struct Reason {
        ReasonKind kind;
        Fault fault; /* read it with reason_fault() */
        /* The sentence, if the kind and the values do not give it. It may name things that come from
         * outside, such as a certificate. */
        char *text;
        char *addition; /* circumstances, with their punctuation: " (after a redirect to https://b)" */
        char *quote; /* a job's output, a server's reply: never searched or filtered, and always escaped */
        /* advice that only a reader with a shell gets: "use --ip"; it may begin with ". " etc. */
        char *hint;

        /* Values. Each kind has few of them. */
        uint64_t status;       /* of HTTP or SMTP, or an exit status */
        usec_t limit;          /* that was exceeded */
        char *subject;         /* what the sentence names: a scheduled run, an origin, nodes */
        char *field;           /* the setting that is at fault, as in JSON: "smtp_port" */
        uint64_t up, down;     /* nodes */
        char *body_age;        /* "5 min", if the error page is not new */
        bool quotes_body;      /* the quote is the start of an error page */
        usec_t last_beat;      /* of a late job or of a server, by the cluster's clock; 0: not known */
        bool lacks_first_beat; /* so the check may watch a job or a server */

        /* In a summary of votes: how many nodes give this reason, and whether they abstain. */
        bool abstains;
        uint64_t votes;

        char *newer_kind, *newer_fault; /* Field.newer */
} Reason;
DECLARE_OBJECT(Reason, reason);

Fault reason_fault(const Reason *reason);
/* The node cannot reach the internet, or no resolver answers it. */
bool reason_lacks_network(const Reason *reason);
/* A job or a server has not reported in time. Accepts NULL. */
bool reason_is_missing_beat(const Reason *reason);
/* A server has answered, but has not taken the login. Accepts NULL. */
bool reason_is_refused_login(const Reason *reason);
/* Whether its sentence has a response time, which differs from one probe to the next. Accepts NULL. */
bool reason_measures_time(const Reason *reason);
/* Whether the first failure has got further than the second: an answer says more than a refusal, and that
 * more than silence. Accepts NULL. */
bool reason_says_more(const Reason *reason, const Reason *other);
/* Whether two votes on one check have the same cause. Each argument may be NULL. */
bool votes_share_cause(
                const char *detail, const Reason *reason, const char *other_detail, const Reason *other);
size_t reason_size(const Reason *reason); /* an upper bound of its JSON; G_MAXINT: a text is too long */

/* The row for a member `reasons`. */
#define FIELD_REASONS(struct_type)                                                                          \
        FIELD(struct_type, reasons, FIELD_LIST, .object = &reason_type, .max = REASON_LIST_MAX)

/* ---- lists, for what several nodes say; NULL is an empty one ---- */

GPtrArray *reasons_new(void);            /* frees its elements */
void reasons_clear(GPtrArray **reasons); /* also for the field of an object, whose list frees no element */
GPtrArray *reasons_copy(const GPtrArray *reasons);
/* Appends a copy, and returns it. Creates the list if necessary. */
Reason *reasons_add(GPtrArray **reasons, const Reason *reason);
const Reason *reasons_find(const GPtrArray *reasons, ReasonKind kind); /* NULL: none */
unsigned reasons_count_failures(const GPtrArray *reasons); /* the different ones, in a summary of votes */
size_t reasons_size(const GPtrArray *reasons);             /* as reason_size() */

/* One line of at most DETAIL_MAX_BYTES from the sentences that `word` makes. Failing votes are counted only
 * if they differ: "timeout (2), status 502 (1); 1 abstains: no ICMP permission". The caller frees. */
typedef char *(*reason_word_t)(const Reason *reason, const void *userdata);
char *reasons_join(const GPtrArray *reasons, reason_word_t word, const void *userdata);
