/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An alert is one destination for notifications. Validation is in config/validate.h. */

#include "model/field.h"

/* ALERT_PRESET comes last: it is the kind of every other type. */
typedef enum AlertKind { ALERT_SMTP, ALERT_COMMAND, ALERT_PRESET, _ALERT_KIND_MAX } AlertKind;
DECLARE_STRTAB(alert_kind, AlertKind);

typedef enum ReportPeriod { REPORT_OFF, REPORT_WEEKLY, REPORT_MONTHLY } ReportPeriod;
DECLARE_STRTAB(report_period, ReportPeriod);

#define SMTP_PORT_TLS 465     /* implicit TLS, RFC 8314 */
#define SMTP_PORT_DEFAULT 587 /* submission, RFC 6409 */

/* the only recipient of an alert without addresses */
#define RECIPIENT_WEBHOOK "webhook"
#define RECIPIENT_COMMAND "command"

typedef struct Alert {
        char *id; /* UUID */
        char *name;
        char *type_name; /* a kind, or the name of a preset */
        bool is_default; /* "default" in YAML and JSON: applies to every check */
        bool disabled;
        char **tags;           /* applies to every check with one of these */
        usec_t after_usec;     /* DOWN waits until the check has been down this long */
        char *hours;           /* base/calendar.h: when each period on duty starts; empty: always on duty */
        usec_t hours_for_usec; /* the length of each period */
        char *turn;            /* "1/2": on duty in the first of each two weeks; empty: in each week */
        char *time_zone;       /* of the times in the default texts; empty: UTC */
        char **remind;         /* durations since DOWN, ascending; the last one repeats */
        ReportPeriod report;
        char *newer_report; /* Field.newer */
        bool per_incident;  /* the service keeps incidents itself */
        bool separate;      /* checks share no incident, although the preset allows it */
        bool customer;      /* it listens, and takes no part in the escalation */
        char *smtp_host;
        uint64_t smtp_port; /* 0: see alert_smtp_port() */
        char *smtp_user;
        char *smtp_password;
        char *smtp_from;
        char *smtp_from_name;
        char **smtp_to;
        bool smtp_starttls;
        bool smtp_implicit_tls; /* port 465 implies it */
        char *oauth_url;        /* the token endpoint; empty: no OAuth */
        char *oauth_client;
        char *oauth_scope; /* optional */
        char *oauth_secret;
        char *command;       /* see command_split() */
        GPtrArray *settings; /* of Setting, sorted by name */
        char *preset;        /* its text; config/settings.h sets it */
        char *preset_origin; /* scheme, host and port of the service, if they are known */
        char **senders;      /* names or IDs of the nodes that may send it; none: all may */
        char *proxy;         /* model/proxy.h */
        char *ca;            /* PEM; replaces the CA certificates of the node */
        char *subject_template;
        char *body_template;
        uint64_t order;
        uint64_t revision;
} Alert;
DECLARE_OBJECT(Alert, alert);

AlertKind alert_kind(const Alert *alert);
bool alert_type_is_preset(const char *type_name);
/* Users may write `Name <address>` into smtp_from, but only the address is stored there. Moves the name to
 * smtp_from_name. Leaves every other text for validation. */
void alert_split_sender(Alert *alert);
uint64_t alert_smtp_port(const Alert *alert);        /* effective */
bool alert_smtp_is_implicit_tls(const Alert *alert); /* TLS from the first byte */
bool alert_smtp_uses_tls(const Alert *alert);
bool alert_is_per_incident(const Alert *alert); /* it gets one message for each event */
char **alert_recipients(const Alert *alert);    /* the caller frees; NULL: none */
