// SPDX-License-Identifier: LGPL-2.1-or-later
// The bars of the days, and the chart of response times.

import { el, svg } from "./dom.js";
import { timeText } from "./parts.js";

const HOUR_MS = 3600 * 1000;
const HOURS_MIN = 24;

/** @param {number} days */
const daysAgo = days => ["Today", "Yesterday"][days] ?? `${days} days ago`;
/** @param {number} ms */
const millisecondsText = ms => `${Number(ms.toPrecision(3))}ms`;

/**
 * @param {string[]} days a word for each, oldest first
 * @param {string} description
 */
export function bars(days, description) {
    return el("div", { class: "bars", role: "img", "aria-label": description }, days.map((word, index) =>
        el("i", { "data-day": word, title: `${daysAgo(days.length - 1 - index)}: ${word}` })));
}

/** @param {string[]} days */
export function barsLegend(days) {
    const keys = [...new Set(days)].map(word => el("span", {}, el("i", { "data-day": word }), word));
    return el("div", { class: "axis" },
        el("span", {}, daysAgo(days.length - 1)),
        el("span", { class: "legend" }, keys),
        el("span", {}, daysAgo(0)));
}

/**
 * The next round number, for the top of a scale.
 * @param {number} value
 */
function roundUp(value) {
    const step = 10 ** Math.floor(Math.log10(value));
    return Math.ceil(value / step) * step;
}

/**
 * A column for each hour that had a successful probe.
 * @param {Hour[]} hours
 * @param {string} now
 */
export function responseChart(hours, now) {
    const means = hours.map(hour => ({ start: Date.parse(hour.start), ms: hour.sum / hour.count / 1000 }));
    const top = roundUp(Math.max(...means.map(mean => mean.ms), 0.1));
    const end = (Math.floor(Date.parse(now) / HOUR_MS) + 1) * HOUR_MS;
    const from = Math.min(means[0].start, end - HOURS_MIN * HOUR_MS);
    const columns = means.map(({ start, ms }) =>
        svg("rect", { x: (start - from) / HOUR_MS + 0.1, width: 0.8, y: top - ms, height: ms },
            svg("title", {}, `${timeText(start)}: mean ${millisecondsText(ms)}`)));
    const frame = { viewBox: `0 0 ${(end - from) / HOUR_MS} ${top}`, preserveAspectRatio: "none" };

    return el("div", { class: "chart" },
        el("div", { class: "axis scale" }, [top, top / 2, 0].map(ms => el("span", {}, millisecondsText(ms)))),
        svg("svg", { ...frame, role: "img", "aria-label": "The mean response time of each hour" }, columns),
        el("div", { class: "axis" }, el("span", {}, timeText(from)), el("span", {}, "Now")));
}
