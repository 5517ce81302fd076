/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The kinds of checks and alerts, one line each: names, help, rules and examples come from here. What a kind
 * does is in probes/ and senders/. Fields that only some kinds have name them, or a trait of them, in their
 * own table (Field.kinds). */

#include "model/alert.h"
#include "model/check.h"

/* Rules: config/validate-address.c. */
typedef enum TargetForm {
        TARGET_URL,
        TARGET_ADDRESS,
        TARGET_HOST,
        TARGET_NONE,
        TARGET_UNIT,
        TARGET_COMMAND,
        TARGET_DOMAIN,
        _TARGET_FORM_MAX
} TargetForm;
const char *target_form_value(TargetForm form); /* placeholder in help: "HOST:PORT" */

/* A kind gets its options from its traits: see Field.kinds in model/check.c. */
typedef enum KindTraits {
        /* A database or a broker. Its target may be a connection string, and probes/database.h has its
         * rules. */
        KIND_DATABASE = 1 << 0,
        KIND_LOGIN = 1 << 1, /* a database that takes a user and a password */
        /* Its protocol cannot offer TLS, so Check.tls says whether the port begins with it. */
        KIND_TLS_FIRST = 1 << 2,
        KIND_SQL_CLIENT = 1 << 3,   /* each probe starts quptime-probe */
        KIND_DIALS = 1 << 4,        /* it looks up a host, and connects to a port there */
        KIND_CERTIFICATE = 1 << 5,  /* it may see the certificate of a server */
        KIND_SERVER_NAME = 1 << 6,  /* Check.server_name replaces the host in TLS */
        KIND_HEADERS = 1 << 7,      /* it sends an HTTP request, by probes/probe-request.h */
        KIND_EACH_ADDRESS = 1 << 8, /* it can probe each address of its host */
        KIND_INVERTIBLE = 1 << 9,   /* it can expect that the target fails */
} KindTraits;

/* In Field.kinds, each of these words stands for all kinds that have the trait. */
#define LOGIN_KINDS "@login"
#define TLS_FIRST_KINDS "@tls-first"
#define DIALING_KINDS "@dials"
#define CERTIFICATE_KINDS "@certificate"
#define SERVER_NAME_KINDS "@server-name"
#define HEADER_KINDS "@headers"
#define EACH_ADDRESS_KINDS "@each-address"
#define INVERTIBLE_KINDS "@invertible"

typedef struct CheckKindInfo {
        const char *name; /* in the configuration and on the bus */
        const char *help; /* what a new one does; NULL: users cannot add one */
        TargetForm form;  /* of the target */
        struct {
                const char *name, *target;
                const char *down, *up; /* sample probe details */
        } example;
        KindTraits traits;
        uint16_t port;     /* if the target names none; 0: there is no default */
        uint16_t tls_port; /* replaces it if the check begins with TLS; 0: the same port */
        /* Of its connection strings, separated by spaces. Both may be NULL. For a database, and for a kind
         * with tls_schemes, the name is a scheme too. */
        const char *schemes, *tls_schemes;
        const char *unseen_without_login; /* with KIND_LOGIN: continues "check db has no password, so" */
} CheckKindInfo;
extern const CheckKindInfo check_kinds[_CHECK_KIND_MAX];

bool check_kind_has(CheckKind kind, KindTraits traits); /* all of them */
bool check_kind_has_host(CheckKind kind);               /* a probe's target is a host, an address or a URL */
/* With KIND_TLS_FIRST, trusted CAs can only mean that, too. */
bool check_begins_with_tls(const Check *check);
bool check_needs_program(const Check *check); /* KIND_SQL_CLIENT */

KindTraits kind_traits(const char *kind); /* by its name; 0 for a kind of alert */
/* Whether Field.kinds applies to the kind of check or alert that has this name and these traits. */
bool kinds_include(const char *kinds, const char *kind, KindTraits traits);
/* Field.kinds with the names of the kinds in place of each trait, and databases last. The caller frees. */
char *kinds_spelled_out(const char *kinds);

#define ANY_PRESET "TYPE" /* in place of a name, as in "quctl alert add TYPE" */

typedef struct AlertKindInfo {
        const char *name;
        const char *help;
        const char *title; /* like that of a preset */
} AlertKindInfo;
extern const AlertKindInfo alert_kinds[_ALERT_KIND_MAX];
