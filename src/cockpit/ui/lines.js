// SPDX-License-Identifier: LGPL-2.1-or-later
// Draws the lines of "quctl why --summary" as paragraphs, lists and tables.

import { el } from "./dom.js";

/** @param {Line["spans"]} spans */
const drawSpans = spans => spans.map(span => el("span", { class: span.tone }, span.text));
/**
 * A terminal's titles are in capitals.
 * @param {string} text
 */
const sentenceCase = text => text === "TLS" ? text : text.charAt(0).toUpperCase() + text.slice(1).toLowerCase();

/** @param {Line[]} lines @param {(line: Line, previous: Line) => boolean} beginsPart */
function split(lines, beginsPart) {
    /** @type {Line[][]} */
    const parts = [];
    lines.forEach((line, index) => {
        if (index === 0 || beginsPart(line, lines[index - 1]))
            parts.push([]);
        parts[parts.length - 1].push(line);
    });
    return parts;
}

/**
 * Columns without a value are left out.
 * @param {Line[]} lines
 */
function drawTable([headings, ...rows]) {
    const columns = headings.spans
        .map((span, index) => ({ title: sentenceCase(span.text), index }))
        .filter(({ index }) => rows.some(row => !["", "-"].includes(row.spans[index]?.text ?? "")));
    /** @param {Line} row */
    const drawRow = row => el("tr", {}, columns.map(({ title, index }) =>
        el("td", { "data-title": title }, drawSpans(row.spans.slice(index, index + 1)))));

    return el("div", { class: "table", tabindex: 0 }, el("table", {},
        el("thead", {}, el("tr", {}, columns.map(({ title }) => el("th", {}, title)))),
        el("tbody", {}, rows.map(drawRow))));
}

/** @param {Line[]} lines */
function drawBlock(lines) {
    switch (lines[0].role) {
    case "headings":
        return drawTable(lines);
    case "labelled":
        return el("dl", {}, lines.map(({ spans: [label, ...rest] }) =>
            [label.text.trim() && el("dt", {}, sentenceCase(label.text)), el("dd", {}, drawSpans(rest))]));
    default:
        return lines.map(line => line.spans.length > 0 && el("p", {}, drawSpans(line.spans)));
    }
}

/** @param {Line[]} lines */
export function drawLines(lines) {
    return split(lines, (line, previous) => line.role !== previous.role && line.role !== "cells").map(drawBlock);
}

/**
 * @param {Line[]} lines
 * @param {string} firstTitle for the lines before the first title
 */
export function sectionsOf(lines, firstTitle) {
    return split(lines, line => line.role === "title").map(part => part[0].role === "title"
        ? { title: sentenceCase(part[0].spans[0].text), lines: part.slice(1) }
        : { title: firstTitle, lines: part });
}
