// SPDX-License-Identifier: LGPL-2.1-or-later
// The bars of the list. They are read only for the checks on the screen, and after the list is drawn.

import { quctl } from "../host.js";
import { redraw } from "../live.js";

const FRESH_MS = 60000;

/** @type {Map<string, {readAt: number, state: string, history?: Check}>} */
const cache = new Map();
let isReading = false;

/** @param {Check} check */
export const historyOf = check => cache.get(check.id)?.history;

/** @param {Check} check */
function isFresh(check) {
    const entry = cache.get(check.id);
    return entry && entry.state === check.state && Date.now() - entry.readAt < FRESH_MS;
}

/**
 * If the history cannot be read, the checks have no bars until the next attempt.
 * @param {Check[]} checks
 */
export function requestHistory(checks) {
    const wanted = checks.filter(check => !isFresh(check));
    if (isReading || wanted.length === 0)
        return;

    /** @param {Check[]} found */
    const keep = found => {
        for (const { id, state } of wanted)
            cache.set(id, { readAt: Date.now(), state, history: found.find(check => check.id === id) });
        isReading = false;
        redraw();
    };
    isReading = true;
    quctl("status", "--summary", "--bars", "--", ...wanted.map(check => check.id))
        .then(summary => keep(summary.checks), () => keep([]));
}
