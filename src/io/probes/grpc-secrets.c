/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "probes/grpc-secrets.h"

#include "base/host-scope.h"
#include "model/kinds.h"
#include "model/proxy.h"

const Reason grpc_secrets_withheld = {
        .kind = REASON_PASSWORD_WITHHELD,
        .text = (char *) "the connection has no TLS and may cross the internet, so the secret was not sent",
        .hint = (char *) "use --tls, or on a trusted network --insecure",
        .field = (char *) "insecure",
};

bool grpc_withholds_secrets(const Check *check, const char *host, const char *address) {
        const bool stays_private = text_is_private_address(address) &&
                                   (!proxy_is_set(check->proxy) || host_looks_private(host));

        return check_has_secret(check, /* or_credential= */ true) && !check_begins_with_tls(check) &&
               !check->insecure && !stays_private;
}
