// SPDX-License-Identifier: LGPL-2.1-or-later
// The findings of a server, or the output of a job.

import { el } from "../ui/dom.js";
import { acknowledgedBadge } from "../ui/findings.js";
import { card, fold } from "../ui/parts.js";
import { nearTimeText, sentenceOf } from "../ui/words.js";

/** @param {Why["report"][number]} line */
const paragraph = ({ spans }) => el("p", {}, spans.map(({ text, tone }) => el("span", { class: tone }, text)));

/** @param {Why["findings"][number]} finding its line comes from another host, so it is never part of a command */
function howToIgnore({ ignore_line: line, ignore_remark: remark }) {
    if (!line)
        return el("p", {}, sentenceOf(remark));
    return [
        el("p", {}, "Add this line to ", el("code", {}, "/etc/quptime-beat/ignore"), " on the server:"),
        el("pre", {}, line),
        el("p", {}, `From the next report on, the line ${remark}.`),
    ];
}

/** @param {Why["findings"][number]} finding @param {string} now */
function findingRow(finding, now) {
    const { text, since, acknowledged, ignore_remark: remark } = finding;
    return el("li", { "data-key": text },
        text,
        since && el("span", { class: "dim" }, ` (since ${nearTimeText(since, now)}) `),
        remark && [ // which "and more" lacks
            acknowledgedBadge(acknowledged),
            el("details", {}, el("summary", { class: "small" }, "How to ignore it"), howToIgnore(finding)),
        ]);
}

/** @param {Why} why @param {string} now @param {boolean} areListedAbove the findings, on the incident's card */
export function reportCard(why, now, areListedAbove) {
    const { report_title: title, report, findings, findings_advice: advice, explanation } = why;
    if (!title)
        return null;
    if (explanation.beat_output)
        return card(title, null, el("pre", { class: "output" }, explanation.beat_output));
    if (findings.length === 0)
        return card(title, null, report.map(paragraph));
    const details = el("div", { class: "findings report" },
        el("ul", {}, findings.map(finding => findingRow(finding, now))),
        advice.map(text => el("p", { class: "small dim" }, sentenceOf(text))));
    return areListedAbove ? fold("Examine or ignore the findings", details) : card(title, null, details);
}
