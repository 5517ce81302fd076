/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "membership/token-refusal.h"

#include <errno.h>
#include <string.h>

#include "model/peer.h"

#define TOKEN_STAYS "The token was not used."
#define RUN_TOKEN_HINT "Run \"quctl node token\" on the new host."

void token_refusal_done(TokenRefusal *refusal) {
        g_free(refusal->parts.fact);
        g_free(refusal->text);
}

/* command: a sentence, or NULL */
static void G_GNUC_PRINTF(4, 5)
                refuse(TokenRefusal *ret, const char *field, const char *command, const char *format, ...) {
        va_list arguments;

        va_start(arguments, format);
        ret->parts = (ErrorParts){ .field = (char *) field, .fact = g_strdup_vprintf(format, arguments) };
        va_end(arguments);
        ret->text = g_strjoin(" ", ret->parts.fact, command, NULL);
}

bool token_options_read(
                const InitOptions *options, const char *address, NodeToken *ret, TokenRefusal *reterr) {
        const char *pasted = options->token ?: "";

        if (token_find_secret(address))
                refuse(reterr, "advertise", NULL, "This is a token, not the address of the new host.");
        else if (address_split(address, NULL, NULL) < 0)
                refuse(reterr, "advertise", NULL,
                                "Invalid address. Use a host or host:port, such as bravo.example.com, "
                                "192.0.2.7:9901 or [2001:db8::7].");
        else if (options->name && !node_name_is_valid(options->name))
                refuse(reterr, "name", NULL, "Invalid name: " NODE_NAME_RULE ".");
        else if (node_token_decode(pasted, ret) >= 0)
                return true;
        else if (strstr(pasted, JOIN_TOKEN_PREFIX))
                refuse(reterr, "token", RUN_TOKEN_HINT " Or run \"quctl join\" there, with this token.",
                                "This is the token of an invitation, which only the new host can use. To "
                                "add that host from here, make a token there.");
        else
                refuse(reterr, "token", RUN_TOKEN_HINT,
                                "The token is incomplete or mistyped. Copy all of it.");
        return false;
}

static void refuse_unreachable(int error, const char *address, TokenRefusal *ret) {
        refuse(ret, "advertise", "For that, run \"quctl node invite\" here.",
                        "Cannot connect to %s: %s. Check the address, and open the port in the firewall of "
                        "the new host. " TOKEN_STAYS " If the new host is behind NAT, invite it instead.",
                        address, g_strerror(-error));
}

bool token_refusal_of_session(int error, const char *address, TokenRefusal *ret) {
        switch (-error) {
        case EREMOTE:
        case ECANCELED:
                return false;
        case EACCES:
                refuse(ret, "token", RUN_TOKEN_HINT,
                                "The token has ended: it has expired, a node has already tried it, or the "
                                "new "
                                "node has restarted or made a newer one. Make a new token.");
                break;
        case EKEYREJECTED:
                refuse(ret, "advertise", NULL,
                                "The node at %s did not make this token, or was reset since then. Check the "
                                "address and the token.",
                                address);
                break;
        case ELOOP:
                refuse(ret, "advertise", NULL,
                                "%s is this node itself. Use the address and the token of the new host.",
                                address);
                break;
        case EEXIST:
                refuse(ret, "token",
                                "See \"quctl node list\". To reset that node, run \"quctl node reset\" "
                                "there.",
                                "The token was used: the node at %s has already joined this cluster. If the "
                                "cluster does not list it, reset that node, and make a new token.",
                                address);
                break;
        case EBUSY: /* A stranger may have used the token. So never advise to join that node's cluster. */
                refuse(ret, "token", "Run \"quctl node reset\" and \"quctl node token\" there.",
                                "The node at %s has joined another cluster, or is no longer empty. "
                                "To discard them, reset that node, and make a new token.",
                                address);
                break;
        case ENXIO:
                refuse(ret, "advertise", NULL, "Cannot find the name in %s. Check the address. " TOKEN_STAYS,
                                address);
                break;
        case EPROTO:
        case EBADMSG:
        case EMSGSIZE:
                refuse(ret, "advertise", NULL,
                                "%s does not use the protocol of quptime's nodes. Check the address and the "
                                "port. " TOKEN_STAYS,
                                address);
                break;
        default:
                refuse_unreachable(error, address, ret);
        }
        return true;
}
