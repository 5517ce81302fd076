// SPDX-License-Identifier: LGPL-2.1-or-later
// Bars of availability and of probes, and the chart of response times.

import { el, svg } from "./dom.js";
import { dayText, millisecondsText, resultText, timeText } from "./words.js";

/** @type {Record<string, string>} */
const PROBE_CLASSES = { ok: "u", failed: "d" };
const LEGEND = [
    ["u", "up"], ["u a", "unstable"], ["u s", "short outage"], ["d", "down"], ["u m", "maintenance"],
    ["b", "not observed"],
];
const CHART_WIDTH = 1000;
const CHART_HEIGHT = 100;
const OUTAGE_MIN_WIDTH = 3;

/** @param {{classes: string, text: string}[]} marks @param {string} description */
function drawBars(marks, description) {
    return el("div", { class: "bars", role: "img", "aria-label": description },
        marks.map(({ classes, text }) => el("i", { class: classes, title: text })));
}

/** @param {Report} report */
export function historyBars(report) {
    /** @param {string} start a date, or the time at which an hour begins */
    const startText = start => start.includes("T") ? timeText(start) : dayText(`${start}T12:00`);
    const marks = report.bars.map(bar => ({ classes: bar.classes, text: `${startText(bar.start)}: ${bar.text}` }));
    const troubled = marks.filter(mark => /[ads]/.test(mark.classes));
    return drawBars(marks, troubled.map(mark => mark.text).join("; ") || "No outage");
}

/**
 * The newest is on the right, also while there are fewer than `length`.
 * @param {string[]} results oldest first
 * @param {number} length
 * @param {string[]} texts one for each result
 */
export function probeBars(results, length, texts = results.map(resultText)) {
    const shown = results.slice(-length);
    const blanks = Array(length - shown.length).fill({ classes: "n", text: "" });
    const marks = results.map((result, index) => ({ classes: PROBE_CLASSES[result] ?? "b", text: texts[index] }));
    return drawBars([...blanks, ...marks.slice(-length)], failuresText(shown));
}

/** @param {string[]} results */
export function failuresText(results) {
    const n = results.filter(result => result === "failed").length;
    return results.length > 0 ? `${n} of ${results.length} failed` : "No probe yet";
}

/** @param {string} first the name of the first bar */
export function barsLegend(first) {
    const keys = LEGEND.map(([classes, word]) =>
        el("span", {}, el("span", { class: "bars" }, el("i", { class: classes })), word));
    return el("div", { class: "axis" },
        el("span", {}, first), el("span", { class: "legend" }, keys), el("span", {}, "Today"));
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
 * A column for each response time, in front of the outages.
 * @param {Chart} chart
 */
export function responseChart({ from, to, columns, outages, firstText }) {
    const top = roundUp(Math.max(...columns.map(column => column.ms), 0.1));
    /** @param {number} position */
    const xOf = position => (Math.min(Math.max(position, from), to) - from) / (to - from) * CHART_WIDTH;
    /** @param {Stretch} stretch @param {Attributes} attributes */
    const rectangle = (stretch, attributes) => svg("rect", attributes, svg("title", {}, stretch.text));

    const shades = outages.map(outage => {
        const width = Math.max(xOf(outage.to) - xOf(outage.from), OUTAGE_MIN_WIDTH);
        const x = Math.min(xOf(outage.from), CHART_WIDTH - width);
        return rectangle(outage, { class: "outage", x, width, y: 0, height: CHART_HEIGHT });
    });
    const bars = columns.map(column => {
        const width = xOf(column.to) - xOf(column.from);
        const height = Math.max(column.ms / top * CHART_HEIGHT, 1);
        const x = xOf(column.from) + width / 8;
        return rectangle(column, { x, width: width * 3 / 4, y: CHART_HEIGHT - height, height });
    });
    const frame = { viewBox: `0 0 ${CHART_WIDTH} ${CHART_HEIGHT}`, preserveAspectRatio: "none" };

    return el("div", { class: "chart" },
        el("div", { class: "axis scale" }, [top, top / 2, 0].map(ms => el("span", {}, millisecondsText(ms)))),
        svg("svg", { ...frame, role: "img", "aria-label": "Response times, with outages shaded" }, bars, shades),
        el("div", { class: "axis" }, el("span", {}, firstText), el("span", {}, "Now")));
}
