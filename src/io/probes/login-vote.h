/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The vote and the sentence for each result of quptime-probe. Private to probes/. */

#include "probes/login-packet.h"
#include "probes/probe.h"

bool login_result_is_refusal(LoginResult result);
bool login_result_is_failure(LoginResult result); /* of the server */
void login_finish(Probe *probe, const LoginReport *report);
