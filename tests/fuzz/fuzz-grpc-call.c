/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The frames of HTTP/2 that a server sends for gRPC's health call, until it closes the connection. */
#include "base/limits.h"
#include "probes/grpc-call.h"
#include "promise.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
        g_autoptr(GPtrArray) headers = g_ptr_array_new();
        g_autoptr(GString) out = g_string_new(nullptr);
        _cleanup_(grpc_call_freep) GrpcCall *call = nullptr;
        _cleanup_(reason_freep) Reason *reason = nullptr;
        g_autofree char *problem = nullptr;
        const GrpcAnswer *answer;

        PROMISE(grpc_call_new(&(GrpcRequest){ .authority = "a:1", .headers = headers }, &call) == 0);
        grpc_call_write(call, out);
        if (size > 0)
                grpc_call_read(call, data, size);
        grpc_call_write(call, out);
        grpc_call_note_closed(call);
        PROMISE(grpc_call_state(call) != GRPC_CALL_OPEN);

        answer = grpc_call_answer(call);
        if (grpc_call_state(call) != GRPC_CALL_ANSWERED) {
                problem = grpc_call_problem(call);
                promise_clean(problem, DETAIL_MAX_BYTES);
        } else if (grpc_answer_judge(answer, /* may_quote= */ true, &reason) == OBSERVATION_OK)
                PROMISE(answer->head.status == 200 && answer->status &&
                                !grpc_answer_may_need_secrets(answer));
        return 0;
}
