// SPDX-License-Identifier: LGPL-2.1-or-later
// Reads the incidents. The daemon says which checks belong together.

import { option } from "./address.js";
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
    /** @type {CardFilter} */
    const filter = { checks: checks.slice(0, NAMED_PER_CALL) };
    /** @type {{cards: Card[], total: number}} */
    const { cards, total } = JSON.parse((await call("ReadJson", "ListIncidentCards", { filter }))[0]);
    return { cards: cards.map(card => ({ ...empty, ...card })), total };
}

const AHEAD_MS = 2000;

/** @type {{address: string, readAt: number, answer: ReturnType<typeof readCards>} | null} */
let ahead = null;

const readLinkedFirst = () => readCards(option("incident") ? [option("incident")] : []);

/** For the first drawing of the list, which would otherwise ask only after the reading is complete. */
export function readCardsAhead() {
    ahead = { address: cockpit.location.href, readAt: Date.now(), answer: readLinkedFirst() };
    ahead.answer.catch(() => {}); // the list may never be drawn
}

/** An answer that was read ahead serves once, and only while it is fresh. */
export function readCardsOfList() {
    const early = ahead;
    ahead = null;
    const isUsable = early?.address === cockpit.location.href && Date.now() - early.readAt < AHEAD_MS;
    return isUsable ? early.answer : readLinkedFirst();
}
