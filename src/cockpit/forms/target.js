// SPDX-License-Identifier: LGPL-2.1-or-later
// What a pasted target suggests, as in "quctl check add TARGET".

/**
 * @param {string} target
 * @returns {string} "" if it is not clear
 */
export function kindOf(target) {
    if (/^\w+:\/\//.test(target))
        return "http";
    return /^(\w[^:/@]*|\[.*\]):\d+$/.test(target) ? "tcp" : "";
}

/**
 * Without the parts that may be secrets: a login, a query, the arguments of a command.
 * @param {string} target
 */
export function nameOf(target) {
    const login = /^([^/?#]*|[^/?#:]*:(?!\d+\/).*)@/; // a password may contain a slash
    const [, afterScheme] = target.match(/^\s*\w+:\/\/(.*)/) ?? [];
    const rest = afterScheme?.replace(login, "") ?? target.trim();
    return rest.replace(/[?#\s].*/, "").replace(/\/$/, "");
}
