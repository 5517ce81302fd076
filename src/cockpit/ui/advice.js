// SPDX-License-Identifier: LGPL-2.1-or-later
// The daemon names most advice as data: a field, or a remedy. This is for the rest, which arrives within a sentence for
// a shell, such as a reason in the history. tests/cockpit/test_advice.py tries it on each text of the daemon.

/** The advice that a reason can end with, and the same with the labels of the form. */
const HINTS = [
    ["if the port needs TLS, use --tls", 'if the port needs TLS, choose "Connect with TLS"'],
    ["the port needs TLS, so use --tls", 'the port needs TLS, so choose "Connect with TLS"'],
    ["if the port has no TLS, do not use --tls", 'if the port has no TLS, clear "Connect with TLS"'],
    ["if the port has no TLS, use neither --tls nor --ca",
        'if the port has no TLS, clear "Connect with TLS" and "Trusted CAs"'],
    ["use --tls, or on a trusted network --insecure",
        'choose "Connect with TLS", or on a trusted network "Connect unsafely"'],
    ["on a trusted network, use --insecure", 'on a trusted network, choose "Send password unsafely"'],
    ["the port may need --starttls", 'the port may need "STARTTLS"'],
    ["as from /etc/hosts; set --resolver", 'as from /etc/hosts; set "Name servers"'],
    ["enter it with --expires", 'enter it under "Registered until"'],
    ["date with --expires", 'date under "Registered until"'],
    ["if the registry has one, set --rdap-server", 'if the registry has one, set "RDAP server"'],
    ["got no answer; use --ip", 'got no answer; set "IP version"'],
    ["use --nodes or --ip", 'set "Probe from" or "IP version"'],
    ["to let this node probe, name it in --nodes", 'to let this node probe, choose it under "Probe from"'],
    ["name one node in --nodes", 'choose one node under "Probe from"'],
    ["check --login-data", 'check "Login body"'],
    ["check --oauth-client and --oauth-secret", 'check "Client ID" and "Client secret"'],
    ["check --oauth-url", 'check "Token URL"'],
    ["implicit TLS, use --smtp-implicit-tls", 'implicit TLS, choose "TLS from the start"'],
    ["check --smtp-port, or send unencrypted with --smtp-starttls=false",
        'check "Port", or clear "STARTTLS" to send unencrypted'],
    ["; set --to ", "; the new recipient is "],
    ['run "quctl doctor" there', "see the doctor under Settings there"],
    ['run "quctl node rotate-key" there', 'run "quctl node rotate-key" in a shell there'],
    [', see "journalctl -u quptime-runner@"', '; in a shell, see "journalctl -u quptime-runner@"'],
];

const OPTION_OR_COMMAND = /(?<![\w"-])--[a-z]|\b(quctl|systemctl|journalctl|timedatectl) |"man quptime/;
const END_OF_CLAUSE = /[.;] /g;

/** @param {string} reason why a probe or a delivery has failed */
export const withLabels = reason => OPTION_OR_COMMAND.test(reason)
    ? HINTS.reduce((text, [hint, words]) => text.replaceAll(hint, words), reason) : reason;

/**
 * From the first clause that names an option or a command, only a shell can follow the text:
 *
 *     Cannot remove alpha, the last node. | To delete the cluster, run "quctl node reset" on that node.
 *
 * The very first clause always stays, because it may quote what the user has typed.
 * @param {string} text of an error
 * @returns {{fact: string, forShell: string}}
 */
export function splitError(text) {
    const starts = [...text.matchAll(END_OF_CLAUSE)].map(({ index }) => index + 2);
    const start = starts.find((from, n) => OPTION_OR_COMMAND.test(text.slice(from, starts[n + 1])));
    if (start === undefined)
        return { fact: text, forShell: "" };
    return { fact: `${text.slice(0, start - 2)}.`, forShell: text[start].toUpperCase() + text.slice(start + 1) };
}
