/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "archive/requests.h"

#include "archive/export.h"
#include "archive/false-alarms.h"
#include "archive/queries.h"
#include "archive/response-query.h"
#include "archive/transfer.h"

void archive_request(Archive *archive, const HistoryRequest *request, Call *call) {
        static void (*const verbs[])(Archive *, const HistoryRequest *, Call *) = {
                [HISTORY_GET_REPORT] = archive_get_report,
                [HISTORY_LIST_INCIDENTS] = archive_list_incidents,
                [HISTORY_GET_RESPONSE_TIMES] = archive_get_response_times,
                [HISTORY_EXPORT] = archive_export,
                [HISTORY_IMPORT] = archive_import,
                [HISTORY_REWIND_CLOCK] = archive_rewind,
                [HISTORY_ACCEPT_LOSS] = archive_accept_loss,
                [HISTORY_WITHDRAW_OUTAGE] = archive_withdraw_outage,
                [HISTORY_REINSTATE_OUTAGE] = archive_reinstate_outage,
        };

        verbs[request->verb](archive, request, call);
}
