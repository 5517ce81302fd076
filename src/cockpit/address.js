// SPDX-License-Identifier: LGPL-2.1-or-later
// What a view keeps in the address, so that a link and the Back button restore it.

/** @param {string} name */
export const option = name => String(cockpit.location.options[name] ?? "");

/** @param {Record<string, string>} changes "" removes an option */
export function setOptions(changes) {
    const entries = Object.entries({ ...cockpit.location.options, ...changes }).filter(([, value]) => value);
    cockpit.location.replace(cockpit.location.path, Object.fromEntries(entries));
}

/** @param {string} id or the name */
export const addressOfCheck = id => `#/checks/${encodeURIComponent(id)}`;
