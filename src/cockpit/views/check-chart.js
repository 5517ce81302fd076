// SPDX-License-Identifier: LGPL-2.1-or-later
// The card with the response times of a check: a line for each node, in front of the outages.

import { chooseOption, chosenOption } from "../address.js";
import { list } from "../host.js";
import { redraw } from "../live.js";
import { HOURS_OF_YOUTH, cached } from "../past.js";
import { el } from "../ui/dom.js";
import { lineChart } from "../ui/line-chart.js";
import { card, chip } from "../ui/parts.js";
import { millisecondsOf, periodText, probeText, secondText, timeText } from "../ui/words.js";
import { describe } from "./incidents.js";

const HOUR_MS = 3600 * 1000;
const DAY_MS = 24 * HOUR_MS;
const PATIENCE_MS = 250; // then the chart is drawn without the nodes that have not answered
const PROBES_ON_AXIS_MIN = 10;
const EXACT_INTERVAL_MS = 60 * 1000; // after a longer pause, a node knows the time of a probe only roughly
const UTC_DAYS = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeZone: "UTC" });

const SPANS = [["probes", "Last probes"], ["24h", "24 hours"], ["7d", "7 days"], ["30d", "30 days"]];
/**
 * A node keeps its hours for two weeks, so a month consists of its days, which are in UTC.
 * @type {Record<string, {step: number, count: number}>}
 */
const GRIDS = {
    "24h": { step: HOUR_MS, count: 24 }, "7d": { step: HOUR_MS, count: 7 * 24 }, "30d": { step: DAY_MS, count: 30 },
};

/** @typedef {CheckPage["nodes"][number]} Member */
/** @typedef {{rows: ResponseTime[], absence?: string}} Answer */

/* ---- asking the nodes ---- */

/**
 * The last answer of each node, which stays until the next one arrives.
 * @type {{key: string, byNode: Map<string, Answer>}}
 */
let answers = { key: "", byNode: new Map() };

/**
 * "Node bravo does not answer." becomes "missing: does not answer", because it stands beside the name.
 * @param {Member} node
 * @param {string} sentence
 */
const absenceOf = ({ name }, sentence) => `missing: ${sentence.replace(`Node ${name} `, "").replace(/\.$/, "")}`;

/**
 * Each node is asked separately, so one that hangs delays no other. A late answer draws the page again.
 * @param {CheckPage} page
 * @param {string} span
 * @param {number} from
 */
async function readTimes({ check, nodes }, span, from) {
    const key = `times ${check.id} ${span}`;
    const range = { from: new Date(from).toISOString(), days: GRIDS[span].step === DAY_MS };
    if (answers.key !== key)
        answers = { key, byNode: new Map() };
    const { byNode } = answers;
    let isDrawn = false;

    /** @param {Member} node @returns {Promise<Answer>} */
    const ask = node => list("GetResponseTimes", check.id, node.self ? range : { ...range, node: node.node_id })
        .then(rows => ({ rows }), error => ({ rows: [], absence: absenceOf(node, error.message) }));
    const all = Promise.all(nodes.map(async node => {
        const answer = await cached(`${key} ${node.node_id} ${node.state}`, () => ask(node));
        const isNew = answer !== byNode.get(node.node_id);
        byNode.set(node.node_id, answer);
        if (isNew && isDrawn)
            redraw();
    }));
    await Promise.race([all, new Promise(resolve => setTimeout(resolve, PATIENCE_MS))]);
    isDrawn = true;
    return byNode;
}

/* ---- hours and days ---- */

/** @param {Pick<ResponseTime, "count" | "sum" | "minimum" | "maximum">[]} rows @returns {Times | undefined} */
function timesOf(rows) {
    if (rows.length === 0)
        return undefined;
    return {
        mean: rows.reduce((sum, row) => sum + row.sum, 0) / rows.reduce((count, row) => count + row.count, 0) / 1000,
        minimum: Math.min(...rows.map(row => row.minimum)) / 1000,
        maximum: Math.max(...rows.map(row => row.maximum)) / 1000,
    };
}

/** @param {Member} node @param {Answer} answer @param {ChartStop[]} stops @returns {ChartLine} */
function lineOfTimes({ node_id: key, name }, { rows, absence }, stops) {
    const byStart = new Map(rows.map(row => [Date.parse(row.start), row]));
    /** @param {ChartStop} stop */
    const rowsAt = ({ from }) => [byStart.get(from) ?? []].flat();
    const points = stops.map(stop => ({ from: stop.from, to: stop.to, at: stop.at, times: timesOf(rowsAt(stop)) }));
    return { key, name, points, total: timesOf(stops.flatMap(rowsAt)), absence };
}

/** @param {CheckPage} page @param {string} span */
async function chartOfTimes(page, span) {
    const { step, count } = GRIDS[span];
    const now = Date.parse(page.now);
    const start = (Math.floor(now / step) + 1 - count) * step;
    const stops = Array.from({ length: count }, (_, index) => {
        const [from, to] = [start + index * step, start + (index + 1) * step];
        const text = step === DAY_MS ? `${UTC_DAYS.format(from)} (UTC)` : periodText(from, to);
        return { from, to, at: (from + Math.min(to, now)) / 2, text };
    });
    const byNode = await readTimes(page, span, start);

    // A node that has probed the check earlier keeps its line.
    const lines = page.nodes
        .map(node => lineOfTimes(node, byNode.get(node.node_id) ?? { rows: [], absence: "loading…" }, stops))
        .filter(line => line.total || page.explanation.votes.some(vote => vote.node_id === line.key) ||
            (line.absence && page.mayUseAnyNode));
    return { from: start, to: now, stops, lines };
}

/* ---- the last probes ---- */

/** @param {RecentProbe} probe in the form of an hour */
function rowOfProbe({ total }) {
    const usec = millisecondsOf(total) * 1000;
    return { count: 1, sum: usec, minimum: usec, maximum: usec };
}

/** @param {ExplainedVote} vote @param {CheckPage} page */
function whyNoProbes({ node_id: id, recent }, { nodes }) {
    const isLost = recent.length === 0 && nodes.some(node => node.node_id === id && node.state !== "up");
    return isLost ? "missing: does not answer" : undefined;
}

/**
 * A probe stands for the time until the next one, unless that one is overdue.
 * @param {ExplainedVote} vote
 * @param {CheckPage} page
 * @returns {ChartLine}
 */
function lineOfProbes(vote, page) {
    const pause = 1.5 * millisecondsOf(page.explanation.interval) + millisecondsOf(page.explanation.timeout);
    const points = vote.recent.map((probe, index, probes) => {
        const at = Date.parse(probe.at);
        const next = probes[index + 1];
        return {
            from: at,
            to: Math.min(at + pause, next ? Date.parse(next.at) : Infinity),
            at,
            times: probe.result === "ok" ? timesOf([rowOfProbe(probe)]) : undefined,
            hasFailed: probe.result === "failed",
            // Without a limit, the time of a failure says little, and one timeout would flatten the line.
            failedAfter: probe.result === "failed" && page.hasLimit ? millisecondsOf(probe.total) : undefined,
            text: probeText(probe),
        };
    });
    const total = timesOf(vote.recent.filter(probe => probe.result === "ok").map(rowOfProbe));
    return { key: vote.node_id, name: vote.name, points, total, absence: whyNoProbes(vote, page) };
}

/** @param {CheckPage} page */
function chartOfProbes(page) {
    const { explanation, now } = page;
    const interval = millisecondsOf(explanation.interval);
    const lines = explanation.votes.map(vote => lineOfProbes(vote, page));
    const instants = [...new Set(lines.flatMap(line => line.points.map(({ at }) => at)))].sort((a, b) => a - b);
    /** @param {number} at */
    const textOf = at => interval <= EXACT_INTERVAL_MS ? secondText(at) : `About ${timeText(at)}`;
    const to = Math.max(Date.parse(now), ...instants.slice(-1));
    return {
        from: Math.min(to - PROBES_ON_AXIS_MIN * interval, ...instants.slice(0, 1)),
        to,
        stops: instants.map(at => ({ from: at, to: at, at, text: textOf(at) })),
        lines,
    };
}

/* ---- the card ---- */

/** @param {CheckPage} page @param {Stretch} shown @returns {ChartBand[]} */
function bandsOf({ past, now }, shown) {
    return past.incidents.filter(incident => incident.kind !== "unstable").map(incident => {
        const { tone, text } = describe(incident, now);
        const to = incident.end ? Date.parse(incident.end) : Infinity;
        // The history gives only the start and end of an incident, so its band also covers the times between outages.
        const parts = incident.outages > 1 ? `, in ${incident.outages} parts` : "";
        return { from: Date.parse(incident.start), to, isOutage: tone === "bad", text: text + parts };
    }).filter(({ from, to }) => to > shown.from && from <= shown.to);
}

/** @param {CheckPage} page @param {Content} action */
export async function responseCard(page, action) {
    const isYoung = page.hours.length < HOURS_OF_YOUTH;
    const mayBeTooSlow = page.hasLimit && page.check.state === "down"; // the hours have only the probes that passed
    const span = chosenOption("chart", SPANS) ?? (isYoung || mayBeTooSlow ? "probes" : "24h");
    const chart = span === "probes" ? chartOfProbes(page) : await chartOfTimes(page, span);
    const lines = page.nodes.length > 1 ? chart.lines.sort((a, b) => a.name.localeCompare(b.name))
        : chart.lines.map(line => ({ ...line, name: "" }));
    const spans = SPANS.map(([name, title]) => chip(name, title, name === span, () => chooseOption("chart", name)));

    return card("Response times",
        el("div", { class: "actions spans", role: "group", "aria-label": "The time that the chart shows" }, spans),
        lineChart({ ...chart, lines, key: `${page.check.id} ${span}`, bands: bandsOf(page, chart) }, action));
}
