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
    const start = /^\w+:\/\/(.*@)?/;
    return target.trim().replace(start, "").replace(/[?#\s].*/, "").replace(/\/$/, "");
}
