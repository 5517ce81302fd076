// SPDX-License-Identifier: LGPL-2.1-or-later
// Reads the incidents. The daemon says which checks belong together.

import { call } from "./host.js";

/** The most checks that one call may name. */
export const NAMED_PER_CALL = 256;

/**
 * As JSON, because Cockpit is slow with a thousand rows. That leaves out a card's empty members, so its empty
 * texts and false values are undefined.
 * @param {string[]} checks their cards come first, even if these are not open
 * @returns {Promise<{cards: Card[], total: number}>}
 */
export async function readCards(checks = []) {
    const empty = { down: 0, changed: [], runbooks: [], notified: [], undelivered: [] };
    try {
        /** @type {CardFilter} */
        const filter = { checks: checks.slice(0, NAMED_PER_CALL) };
        /** @type {{cards: Card[], total: number}} */
        const { cards, total } = JSON.parse((await call("ReadJson", "ListIncidentCards", { filter }))[0]);
        return { cards: cards.map(card => ({ ...empty, ...card })), total };
    } catch (error) {
        if (/** @type {Error} */ (error).name === "org.freedesktop.DBus.Error.UnknownMethod")
            return { cards: [], total: 0 }; // the daemon has not been restarted since the upgrade
        throw error;
    }
}
