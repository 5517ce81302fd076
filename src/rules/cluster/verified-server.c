/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "cluster/verified-server.h"

#include "model/reason.h"

/* A reason in the short form does not count: it blames no setting, as for an expired certificate. */
static bool is_down_for_certificate(const CheckStatus *status) {
        return status->state == CHECK_DOWN && reasons_find(status->reasons, REASON_BAD_CERTIFICATE);
}

bool check_may_have_verified_server(const Value *value, const Check *check) {
        const CheckStatus *status = value_object(value, RECORD_STATUS, check->id);

        if (value_find(value, RECORD_CERTIFICATE, check->id))
                return true;
        if (!status || !status->was_known)
                return false;
        if (check->ignore_expiry) /* such a check has no record */
                return true;
        /* A check loses its record while it is disabled. So it fails for a certificate that was replaced
         * meanwhile: first while it has no state, and then for as long as that outage lasts. */
        return status->state == CHECK_UNKNOWN || is_down_for_certificate(status);
}
