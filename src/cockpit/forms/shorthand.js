// SPDX-License-Identifier: LGPL-2.1-or-later
// Completes what users leave out: "www.example.com" is https://www.example.com, and "60" is 60s.

const BARE_HOST = /^[\p{L}\d_-]+(\.[\p{L}\d_-]+)+\.?(:\d+)?([/?#]\S*)?$/u;
const HOST_AND_PORT = /^([\p{L}\d_-]+|\[[\da-f:.]+\]):\d+([/?#]\S*)?$/iu; // "nas:5001" needs no dot
const BARE_NUMBER = /^[1-9]\d*$/;

/** @param {string} text */
export const withScheme = text => BARE_HOST.test(text) ? `https://${text}` : text;

/**
 * The model is what the empty box shows. So "30" is no duration of a maintenance, where it may well mean minutes.
 * @param {Field} field
 * @param {string} text
 * @returns {string} "" if there is nothing to complete
 */
export function completed(field, text) {
    const model = field.default || field.example || "";
    if (field.input === "duration" && /^\d+s$/.test(model) && BARE_NUMBER.test(text))
        return `${text}s`;
    if (field.input === "line" && model.startsWith("https://") && (BARE_HOST.test(text) || HOST_AND_PORT.test(text)))
        return `https://${text}`;
    return "";
}
