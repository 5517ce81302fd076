/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An asynchronous CheckAuthorization() call to polkitd(8). The subject is the caller's unique bus name,
 * which unlike a PID is never reused. An abandoned check is cancelled, which closes its dialog. */

#include <stdbool.h>
#include <systemd/sd-bus.h>

typedef enum PolkitAnswer {
        POLKIT_YES,
        POLKIT_NO,
        POLKIT_CHALLENGE,  /* needs interactive authentication */
        POLKIT_DISMISSED,  /* the user closed the dialog */
        POLKIT_UNREACHABLE /* treated as a denial */
} PolkitAnswer;

/* reason is the error from polkitd or the bus, or NULL. Not called after polkit_question_free(). */
typedef void (*polkit_answered_t)(PolkitAnswer answer, const char *reason, void *userdata);

typedef struct PolkitQuestion PolkitQuestion;

/* sender is the caller's unique bus name. Rules see member as a detail. interactive allows a dialog. */
int polkit_ask(sd_bus *sd, const char *sender, const char *action, const char *member, bool interactive,
                polkit_answered_t answered, void *userdata, PolkitQuestion **ret);
/* Cancels an unanswered check. */
PolkitQuestion *polkit_question_free(PolkitQuestion *question);
