/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The methods whose arguments go to the manager as they are. It answers the call later. */

#include "bus/call.h"
#include "bus/request.h"

typedef void question_t(const Request *request, BusCall *call);

question_t ask_explain_check;
question_t ask_test_check;
question_t ask_test_alert;
question_t ask_get_page;
question_t ask_list_notes;
question_t ask_get_document;
question_t ask_probe_node;
question_t ask_add_node;
question_t ask_remove_node;
question_t ask_invite_node;
question_t ask_replace_node;
question_t ask_withdraw_invitation;
question_t ask_rotate_key;
question_t ask_rotate_secret;
question_t ask_reset_node;
question_t ask_diagnose;
question_t ask_list_warnings;
