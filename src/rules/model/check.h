/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* A check defines a target, how to probe it, and which alerts to notify. Validation is in
 * config/validate.h. */

#include "model/field.h"

/* Each kind with its ProbeVTable in probes/. The rest of a kind is its line in model/kinds.c. */
#define CHECK_KINDS(X)                                                                                      \
        X(CHECK_HTTP, http_probe)                                                                           \
        X(CHECK_TCP, tcp_probe)                                                                             \
        X(CHECK_ICMP, icmp_probe)                                                                           \
        X(CHECK_TLS, tls_probe)                                                                             \
        X(CHECK_DNS, dns_probe)                                                                             \
        X(CHECK_BEAT, no_probe)                                                                             \
        X(CHECK_UNIT, unit_probe)                                                                           \
        X(CHECK_EXEC, exec_probe)                                                                           \
        X(CHECK_UDP, udp_probe)                                                                             \
        X(CHECK_DOMAIN, domain_probe)                                                                       \
        X(CHECK_POSTGRES, login_probe)                                                                      \
        X(CHECK_MYSQL, login_probe)                                                                         \
        X(CHECK_REDIS, dialogue_probe)                                                                      \
        X(CHECK_MQTT, dialogue_probe)                                                                       \
        X(CHECK_MONGODB, dialogue_probe)                                                                    \
        X(CHECK_GRPC, grpc_probe)                                                                           \
        /* end */

#define CHECK_KIND_VALUE(kind, probe) kind,
/* Users cannot add a CHECK_NODE: see model/node-check.h. */
typedef enum CheckKind { CHECK_KINDS(CHECK_KIND_VALUE) CHECK_NODE, _CHECK_KIND_MAX } CheckKind;
DECLARE_STRTAB(check_kind, CheckKind);

typedef enum CheckState { CHECK_UNKNOWN, CHECK_UP, CHECK_DOWN } CheckState;
DECLARE_STRTAB(check_state, CheckState);

typedef enum Starttls {
        STARTTLS_NONE,
        STARTTLS_SMTP,
        STARTTLS_IMAP,
        STARTTLS_POP3,
        STARTTLS_LDAP,
        STARTTLS_POSTGRES,
        _STARTTLS_MAX
} Starttls;
DECLARE_STRTAB(starttls, Starttls);
typedef enum Follow { FOLLOW_ON, FOLLOW_OFF } Follow;
DECLARE_STRTAB(follow, Follow);
typedef enum Marking { MARKING_ON, MARKING_OFF } Marking;
DECLARE_STRTAB(marking, Marking);

#define PROBES_ALL "all"
#define PROBES_VALUE "N|all" /* Field.value */

/* Each pending notification has a copy. So the small fields stand together, and leave no padding. */
typedef struct Check {
        char *id; /* UUID */
        char *name;
        CheckKind type;
        Marking unstable; /* whether it can get the mark "unstable" */
        char *target;
        usec_t interval;     /* 0: INTERVAL_DEFAULT_USEC */
        usec_t timeout;      /* 0: the smaller of TIMEOUT_DEFAULT_USEC and the interval */
        char *expect_status; /* "200,204,300-399" */
        char *body_match;
        char **nodes;              /* names or IDs of the nodes that probe and vote; none: all */
        char *probes;              /* how many of them: a number or PROBES_ALL; empty: as the cluster says */
        char **alert_ids;          /* ids or names */
        char **suppress_alert_ids; /* ids or names */
        char **depends_on;         /* ids or names of checks */
        char *via;                 /* id or name of the check of its line: cluster/paths.h */
        char **tags;
        usec_t after_usec; /* DOWN waits until the check has been down this long */
        char *description; /* for the recipients of DOWN; never on a public page */
        char *owner; /* the pipeline that manages it: model/api-token.h; empty: people and their files */
        bool disabled;
        bool no_default_alerts;
        /* Who has written a check with an owner: cluster/owned-fields.h. */
        bool sent_by_token;    /* its target and its headers */
        bool disabled_by_user; /* and not by a token */

        bool quote_body;
        bool invert;
        bool tls; /* the connection to a database or a gRPC server begins with TLS */
        Follow follow;
        char *method;
        char **headers;       /* "Name: value" */
        char *secret_headers; /* the same, one in each line */
        char *data, *secret_data;
        char *user, *password, *bearer;
        char *database;  /* that a login selects */
        char *oauth_url; /* the token endpoint; empty: no OAuth */
        char *oauth_client, *oauth_scope, *oauth_secret;
        char **oauth_params; /* "name=value" */
        char *login_url;     /* gets login_data first; empty: the check does not log in that way */
        char *login_data;
        char *login_token;  /* the JSON path of the token in the answer; empty: its cookies are sent */
        char *token_header; /* "NAME" or "NAME: WORD", for that token or that of OAuth; empty: as a bearer */
        char *grpc_service; /* whose health is asked for; empty: that of the whole server */
        char *body_regex;
        char **json;             /* wire/json-path.h */
        char **json_comparisons; /* config/json-entries.h */
        char **conditions;       /* config/condition.h */
        char *send, *match;      /* with the escapes of text_unescape() */
        usec_t slower_than;
        char *down_on;                /* exit statuses of a program, as in "2,4-6"; empty: 1 and 2 */
        char *rdap_server;            /* a base URL, or a bootstrap file; empty: the file of IANA */
        char *expires;                /* of a domain, as YYYY-MM-DD; empty: the registry is asked */
        char *dns_record, *dns_rcode; /* model/dns.h */
        char **dns_answers;
        char **resolvers; /* empty: those of the cluster, or else of the node */
        bool dns_exact;

        bool all_addresses;
        bool insecure;
        bool ignore_expiry;
        Starttls starttls;
        uint64_t ip;            /* 4 or 6; 0: both */
        char *ca;               /* PEM; replaces the CA certificates of the node */
        char *client_cert;      /* PEM */
        char *client_key;       /* PEM */
        char *server_name;      /* NULL: the host of the target */
        char *http_server_name; /* server_name, as an http check stores it */
        char *proxy;            /* model/proxy.h; empty: that of the cluster */

        usec_t every;       /* a beat check has this or a schedule */
        char *schedule;     /* base/calendar.h */
        usec_t grace;       /* 0: the default of beat_grace() */
        usec_t max_runtime; /* from a start to its beat; 0: no limit */
        char *token;

        uint64_t order;    /* place in lists and files, then id */
        uint64_t revision; /* configuration version that last changed this object */
        char *newer_type, *newer_follow, *newer_starttls; /* Field.newer */
} Check;
DECLARE_OBJECT(Check, check);

/* questions */
const char *check_type_name(const Check *check);  /* also of a newer version */
usec_t check_expires(const Check *check);         /* the start of that day in UTC; 0: none, or invalid */
usec_t check_interval(const Check *check);        /* effective */
usec_t check_timeout(const Check *check);         /* effective */
const char *check_statuses(const Check *check);   /* effective expect_status */
uint64_t check_expect_status(const Check *check); /* the first of these */
int check_expects(const Check *check, unsigned status); /* 1 or 0; -EINVAL: expect_status is invalid */
const char *check_data(const Check *check);             /* data or secret_data; NULL: none */
const char *check_method(const Check *check);           /* effective */
/* Whether this exit status of its program means down: 1 or 0; -EINVAL: down_on is invalid. */
int check_is_down_on(const Check *check, unsigned exit_status);
size_t probes_count(const char *probes); /* of a check or of the cluster; 0: no number */
/* A secret field is set, or the URL has a user. or_credential: the name of a credential counts, too. */
bool check_has_secret(const Check *check, bool or_credential);
bool check_logs_in_first(const Check *check); /* with OAuth, or at login_url */
bool check_is_database(const Check *check);   /* or a broker: see KIND_DATABASE */
/* A database check verifies the server if it has a password, `ca` or `tls`, and is not insecure. */
bool check_verifies_database(const Check *check);
bool check_can_quote_body(const Check *check);  /* validation would accept quote_body */
bool check_can_be_unstable(const Check *check); /* it is enabled, has probes, and the mark is not off */
/* False if the nodes decide the state without contacting a target. */
static inline bool check_has_probe(const Check *check) {
        return check->type != CHECK_BEAT && check->type != CHECK_NODE;
}
/* Whether an edit changes the probe, so that earlier votes no longer count: see FIELD_NO_PROBE. */
bool check_probes_differently(const Check *a, const Check *b);

/* Keys in the target: base/url-mask.h. The caller frees each result. */
char *check_target_masked(const Check *check);        /* for display: "***" replaces logins and keys */
char *check_target_without_login(const Check *check); /* "***" replaces only logins */
char **check_keys(const Check *check);

/* The mark "unstable" on a check whose target fails some of its requests: verdict/recent.h. */
typedef enum Instability {
        INSTABILITY_NONE,
        INSTABILITY_FAILING,
        INSTABILITY_SETTLING, /* the failures have stopped, and the mark waits for its end */
        INSTABILITY_UPLINK    /* like FAILING; only a stored status has it */
} Instability;
DECLARE_STRTAB(instability, Instability);

/* The agreed state of a check: one record in the cluster state. */
typedef struct CheckStatus {
        char *check_id;
        CheckState state;
        usec_t since;         /* CLOCK_REALTIME of the transition */
        uint64_t transitions; /* how many so far; numbers the transition and its notices */
        bool was_known;       /* UP is notified only once in the life of a check */
        uint64_t ok;          /* votes of the round that decided */
        uint64_t not_ok;
        char *detail;       /* of the failing voter with the smallest NodeID, or empty */
        GPtrArray *reasons; /* read them with stored_reasons_get() */
        char *reason_kind;  /* model/stored-reasons.h */
        char *decided_by;   /* NodeID of the master */
        uint64_t decided_term;
        usec_t down_end;  /* when it last stopped being down; 0: never */
        char *incident;   /* the ID of its latest outage, whose record may be gone */
        usec_t first_up;  /* when it came up, while up_alerts is not empty */
        char **up_alerts; /* IDs of the alerts to which UP is due */
        Instability instability;
        usec_t unstable_since;   /* while it has the mark: its first counted drop */
        char *unstable_incident; /* likewise: the ID of its INCIDENT_UNSTABLE */
        /* The last failed probe of the mark; until that is settling, it may lag by a minute or two. In a
         * stored status it may be 0, or lie before unstable_since. */
        usec_t unstable_until;
        /* of the check of a node: core/shutdown.c */
        uint64_t reboots;        /* announced in a row */
        usec_t reboot_at;        /* when the last one began or ended, by the master's clock */
        usec_t reboot_announced; /* by the node's clock; tells a new announcement from a repeat */
} CheckStatus;
DECLARE_OBJECT(CheckStatus, check_status);

/* The last failed probe of a mark that only waits for its end. 0: it does not, or that is not known. */
usec_t check_status_settled_at(const CheckStatus *status);
