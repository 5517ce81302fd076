// SPDX-License-Identifier: LGPL-2.1-or-later
// Bars of availability and of probes.

import { el } from "./dom.js";
import { dayText, resultText, timeText } from "./words.js";

/** @type {Record<string, string>} */
const PROBE_CLASSES = { ok: "u", failed: "d" };
const LEGEND = [
    ["u", "up"], ["u a", "unstable"], ["u s", "short outage"], ["d", "down"], ["u m", "maintenance"],
    ["b", "not observed"],
];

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
