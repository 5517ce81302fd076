/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "senders/reasons.h"

#include "base/text.h"
#include "net/authorities.h"

Reason *reason_of_failed_dial(const DialOutcome *outcome) {
        Reason reason = { .kind = outcome->kind, .text = (char *) outcome->detail };

        if (outcome->blames_proxy) {
                reason.fault = FAULT_SERVICE;
                reason.field = "proxy";
        } else if (outcome->result == DIAL_UNABLE)
                reason.fault = FAULT_NODE;
        else if (outcome->kind != REASON_NO_SUCH_HOST) /* a service that is away keeps its name */
                reason.fault = FAULT_SERVICE;
        return reason_copy(&reason);
}

/* A server that rejects the handshake, or does not speak TLS on this port, is not away. */
Reason reason_of_failed_transfer(const Transfer *transfer, const char *text) {
        const TlsCause cause = transfer_tls_fault(transfer)->cause;
        const bool is_lost = cause == TLS_NO_FAULT || cause == TLS_CLOSED || cause == TLS_BROKEN;

        return (Reason){ .kind = cause == TLS_NOT_TLS ? REASON_WRONG_ANSWER : REASON_OTHER,
                .fault = is_lost ? FAULT_SERVICE : FAULT_UNKNOWN,
                .text = (char *) text };
}

Reason *reason_to_distrust(Network *network, const char *ca, const TlsPeer *peer, const char *host) {
        _cleanup_(trust_clear) Trust trust = authorities_trust(network->authorities, ca, peer, host);
        Reason reason = { REASON_BAD_CERTIFICATE, .text = trust.problem };

        if (trust.result == TRUST_GOOD)
                return NULL;
        if (trust.result == TRUST_EXPIRED)
                reason.fault = FAULT_SERVICE;
        else if (trust.lacks_anchor || (trust.result == TRUST_UNABLE && text_is_set(ca))) {
                reason.fault = FAULT_SETTINGS;
                reason.field = "ca";
        } else if (trust.result == TRUST_UNABLE)
                reason.fault = FAULT_NODE;
        else if (trust.is_for_other_host)
                reason.subject = (char *) host;
        return reason_copy(&reason);
}
