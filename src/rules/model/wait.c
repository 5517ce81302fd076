/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "model/wait.h"

#include "base/limits.h"

#define WAIT_TAGS_MAX 64 /* each is compared with the tags of all checks */

static const Field wait_request_fields[] = {
        FIELD(WaitRequest, checks, FIELD_STRV, .max = CHECKS_MAX),
        FIELD(WaitRequest, tags, FIELD_STRV, .max = WAIT_TAGS_MAX),
        FIELD(WaitRequest, timeout, FIELD_DURATION),
};
const ObjectType wait_request_type = OBJECT_TYPE(WaitRequest, "request", wait_request_fields);

static const Field not_up_fields[] = {
        FIELD(NotUp, id, FIELD_STRING),
        FIELD(NotUp, name, FIELD_STRING),
        FIELD(NotUp, state, FIELD_ENUM, .names = &check_state_table),
        FIELD(NotUp, detail, FIELD_STRING),
};
const ObjectType not_up_type = OBJECT_TYPE(NotUp, "check", not_up_fields);
const char *const not_up_token_fields[] = { "name", "state", "detail", nullptr };
