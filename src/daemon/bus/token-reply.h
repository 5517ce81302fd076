/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Turns the result of the method within a CallWithToken() into a TokenReply, and sends it. Each function
 * returns a negative errno if it cannot. */

#include "api/methods.h"
#include "bus/connection.h"

#define TOKEN_WRONG_TEXT "The token is wrong, or was removed."
#define TOKEN_ENDED_TEXT "The token has ended."

int token_reply_body(sd_bus_message *call, TokenOutcome outcome, const GString *json);
int token_refuse(sd_bus_message *call, TokenOutcome outcome, const char *detail);
/* For an error of the method's handler. */
int token_reply_error(Bus *bus, sd_bus_message *call, const Method *method, const sd_bus_error *error);
ChangeOutcome token_error_outcome(const sd_bus_error *error);
/* For the manager's answer, whatever its outcome. */
int token_reply_answer(Bus *bus, sd_bus_message *call, const Method *method, const char *token_id,
                const ManagerAnswer *answer);
