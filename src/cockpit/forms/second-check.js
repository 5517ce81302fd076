// SPDX-License-Identifier: LGPL-2.1-or-later
// The settings of a second check, which goes down while the target of the first one is slow.

import { call } from "../host.js";
import { currentCluster } from "../live.js";
import { fieldsOf } from "../objects.js";
import { cached } from "../past.js";
import { millisecondsOf, millisecondsText } from "../ui/words.js";

const DELAY = "8m"; // tests/unit/core/test-slow-sites.c counts the messages that it gives
const LIMIT_FACTOR = 3;
const LIMIT_MIN_MS = 500;
const ENOUGH_HOURS = 5;
const SEARCH_MAX_CHARACTERS = 60;
const SEARCH_MAX_ROWS = 50;
const PROMPT_MS = 60 * 1000; // such a delay only bridges a restart, and is no escalation

/** @param {string} kind @returns {Promise<boolean>} whether its checks can have a limit for slow answers */
export async function isTimedKind(kind) {
    const fields = await cached(`fields ${kind}`, () => fieldsOf("Check", kind));
    return fields.some(field => field.name === "slower_than");
}

/** @param {CheckInfo} first @returns {Promise<CheckInfo | undefined>} its second check */
export function findSecondCheck({ id, name, target }) {
    return cached(`second ${id} ${currentCluster()?.node.ConfigVersion}`, async () => {
        const search = [...target].slice(0, SEARCH_MAX_CHARACTERS).join("");
        const [, , rows] = await call("QueryChecks", { search, sort: "name", limit: SEARCH_MAX_ROWS });
        return rows.find(row => row.target === target && row.slower_than !== "0s" &&
            (row.depends_on.includes(name) || row.depends_on.includes(id)));
    });
}

/** @param {number[]} values */
const median = values => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;

/** @param {number} ms @param {number} usualMs */
const isSlow = (ms, usualMs) => ms > Math.max(LIMIT_FACTOR * usualMs, LIMIT_MIN_MS);

/**
 * One slow time can spoil the average of two hours. If there are hardly more, the fastest answer shows that.
 * @param {ResponseTime[]} hours at least one
 */
function usualOfHours(hours) {
    const average = median(hours.map(hour => hour.sum / hour.count / 1000));
    const fastest = Math.min(...hours.map(hour => hour.minimum / 1000));
    return hours.length < ENOUGH_HOURS && isSlow(average, fastest) ? fastest : average;
}

/**
 * The hours are only those of this node, so a distant node counts with its last probes. But people often come here
 * while the site is slow for all nodes. These probes then only say how much longer the distant one takes.
 * @param {CheckPage} page
 * @returns {{usualMs: number, slowMs?: number}} usualMs is 0 if no probe has passed
 */
function responseTimes({ hours, explanation }) {
    /** @param {ExplainedVote} vote */
    const ofNode = ({ recent }) =>
        median(recent.filter(probe => probe.result === "ok").map(probe => millisecondsOf(probe.total)));
    const ofNodes = explanation.votes.map(ofNode).filter(Boolean);
    const farthest = Math.max(0, ...ofNodes);
    const nearest = Math.min(farthest, ...ofNodes);
    const here = hours.length > 0 ? usualOfHours(hours) : farthest;
    if (isSlow(nearest, here))
        return { usualMs: here + farthest - nearest, slowMs: nearest };
    return { usualMs: Math.max(here, farthest) };
}

/** @param {number} usualMs @param {CheckInfo} row */
function limitOf(usualMs, row) {
    const rounded = Math.ceil(Math.max(LIMIT_FACTOR * usualMs, LIMIT_MIN_MS) / 100) * 100;
    return `${Math.min(rounded, Math.floor(0.9 * millisecondsOf(row.timeout)))}ms`;
}

/** @param {AlertInfo[]} alerts of the first check */
function splitAlerts(alerts) {
    const delays = alerts.filter(alert => !alert.disabled).map(alert => millisecondsOf(alert.after));
    const later = alerts.filter(alert => millisecondsOf(alert.after) > Math.max(Math.min(...delays), PROMPT_MS));
    return { first: alerts.filter(alert => !later.includes(alert)), later };
}

/**
 * How the second check differs from a copy. A tag could publish it, so it names the alerts that tags gave the first.
 * @param {CheckPage} page
 * @param {CheckInfo} row
 * @param {AlertInfo[]} alerts all, and not from the last reading, which may be older than the page
 */
export function secondCheckOf(page, row, alerts) {
    const { usualMs, slowMs } = responseTimes(page);
    const { first, later } =
        splitAlerts(alerts.filter(alert => !alert.customer && page.explanation.alerts.includes(alert.name)));
    const values = {
        name: `${row.name}-slow`,
        slower_than: usualMs > 0 ? limitOf(usualMs, row) : "",
        after: DELAY,
        depends_on: [row.name],
        tags: [],
        alert_ids: first.filter(alert => !alert.default).map(alert => alert.name),
        suppress_alert_ids: [...row.suppress_alert_ids, ...later.map(alert => alert.name)],
        unstable: undefined, // without the mark, a target at the limit would alternate
        ignore_expiry: true, // the first check warns
        conditions: row.conditions.filter(condition => !/^\s*expiry\b/.test(condition)),
    };
    const sentences = [
        `This second check goes down while ${row.name} is slow.`,
        usualMs > 0 ? `An answer usually takes ${millisecondsText(usualMs)}.` : "No probe has passed. Enter a limit.",
        slowMs && `At present, it takes ${millisecondsText(slowMs)}.`,
        later.length > 0 && `It suppresses today's later alerts: ${later.map(alert => alert.name).join(", ")}.`,
        "A default alert that you add later will apply to it.",
    ];
    return { values, intro: sentences.filter(Boolean).join(" ") };
}
