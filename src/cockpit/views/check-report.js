// SPDX-License-Identifier: LGPL-2.1-or-later
// The findings of a server, or the output of a job.

import { el } from "../ui/dom.js";
import { card } from "../ui/parts.js";

/** @param {Why["report"][number]} line */
const paragraph = ({ spans }) => el("p", {}, spans.map(({ text, tone }) => el("span", { class: tone }, text)));

/** @param {Why} why */
export function reportCard({ report_title: title, report: lines, explanation }) {
    if (!title)
        return null;
    return card(title, null, explanation.beat_output
        ? el("pre", { class: "output" }, explanation.beat_output)
        : el("div", { class: "findings" }, lines.map(paragraph)));
}
