/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The kinds of checks and alerts, one line each: names, help, rules and examples come from here. What a kind
 * does is in probes/ and senders/. Fields that only some kinds have name them in their own table
 * (Field.kinds). */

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

typedef struct CheckKindInfo {
        const char *name; /* in the configuration and on the bus */
        const char *help; /* what a new one does; NULL: users cannot add one */
        TargetForm form;  /* of the target */
        struct {
                const char *name, *target;
                const char *down, *up; /* sample probe details */
        } example;
        uint16_t port; /* of a database or a broker, if the target names none */
} CheckKindInfo;
extern const CheckKindInfo check_kinds[_CHECK_KIND_MAX];
/* Redis, MQTT and MongoDB have a port of their own for TLS, and cannot offer it. Trusted CAs can only mean
 * that port. */
bool check_begins_with_tls(const Check *check);
bool check_needs_program(const Check *check); /* each of its probes starts quptime-probe */

#define ANY_PRESET "TYPE" /* in place of a name, as in "quctl alert add TYPE" */

typedef struct AlertKindInfo {
        const char *name;
        const char *help;
        const char *title; /* like that of a preset */
} AlertKindInfo;
extern const AlertKindInfo alert_kinds[_ALERT_KIND_MAX];

const char *kind_help(const ObjectType *type, int kind); /* type: &check_type or &alert_type */
