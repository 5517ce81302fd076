// SPDX-License-Identifier: LGPL-2.1-or-later
// The findings of the servers on a card, each in its own row.

import { el } from "./dom.js";
import { badge } from "./parts.js";
import { countText, namesText } from "./words.js";

const SERVERS_NAMED = 3;

/** @typedef {{text: string, since: number, acknowledged: boolean, servers: Named[]}} SharedFinding */

/** @param {boolean} isAcknowledged */
export const acknowledgedBadge = isAcknowledged =>
    isAcknowledged ? badge("acknowledged", "dim") : badge("not acknowledged", "bad");

/** @param {CardCheck} check its silence is worse than any finding, so it counts as the newest */
function findingsOf({ silent, acknowledged, findings = [] }) {
    const dated = findings.map(finding => ({ ...finding, since: Date.parse(finding.since) || 0 }));
    return silent ? [{ text: "not reporting", since: Number.MAX_SAFE_INTEGER, acknowledged }, ...dated] : dated;
}

/**
 * Servers share the row of a finding, so one dead database shows among a hundred servers with the same trifle.
 * @param {CardCheck[]} checks
 */
function share(checks) {
    /** @type {Map<string, SharedFinding>} */
    const rows = new Map();
    for (const check of checks) {
        for (const { text, since, acknowledged = false } of findingsOf(check)) {
            const key = `${acknowledged} ${text}`;
            const row = rows.get(key) ?? { text, since, acknowledged, servers: [] };
            row.since = Math.max(row.since, since);
            row.servers.push(check);
            rows.set(key, row);
        }
    }
    return [...rows.values()].sort((a, b) => Number(a.acknowledged) - Number(b.acknowledged) || b.since - a.since);
}

/**
 * The newest that is not acknowledged comes first.
 * @param {CardCheck[]} checks
 * @param {number} max further rows are folded
 */
export function findingList(checks, max = Infinity) {
    const rows = share(checks).map(({ text, acknowledged, servers }) => el("li", {},
        checks.length > 1 && el("b", {}, `${namesText(servers, SERVERS_NAMED)}: `), text, " ",
        acknowledgedBadge(acknowledged)));
    const folded = rows.slice(max);
    return rows.length > 0 && el("div", { class: "findings", "data-key": "findings" },
        el("ul", {}, rows.slice(0, max)),
        folded.length > 0 && el("details", {},
            el("summary", {}, countText(folded.length, "more finding")), el("ul", {}, folded)));
}
