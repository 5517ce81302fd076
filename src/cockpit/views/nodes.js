// SPDX-License-Identifier: LGPL-2.1-or-later
// The nodes, and the findings of "quctl doctor".

import { mendButton } from "../forms/remedy.js";
import { quctl } from "../host.js";
import { redraw } from "../live.js";
import { el } from "../ui/dom.js";
import { actions, badge, button, card, icon, item, toneOf } from "../ui/parts.js";
import { timeText } from "../ui/words.js";

const VERDICTS = ["fail", "warn", "ok"];

/**
 * The doctor connects to mail servers, so it runs once for each visit.
 * @type {{at: number, findings?: Row[]}?}
 */
let diagnosis = null;
cockpit.addEventListener("locationchanged", () => { diagnosis = null; });

async function diagnose() {
    const started = diagnosis = { at: Date.now(), findings: undefined };
    started.findings = await quctl("doctor")
        .catch(error => [{ name: "doctor", verdict: "fail", detail: error.message }]);
    redraw();
}

/** @param {Summary["nodes"][0]} node */
function nodeRow(node) {
    return item(node.node_id, icon(toneOf(node.state)), [
        el("b", {}, node.name),
        node.self && badge("this host"),
        el("p", { class: "small dim" }, node.text || node.state),
        el("p", { class: "small bad" }, node.problem),
    ]);
}

/** @param {Row} finding */
function findingRow({ name, verdict, detail, remedy, action }) {
    return item(name, icon(toneOf(verdict)), [
        el("b", {}, name),
        verdict !== "ok" && badge(verdict, toneOf(verdict)),
        el("p", { class: "small" }, detail),
        remedy && el("details", { class: "small" }, el("summary", {}, "How to fix it in a shell"), remedy),
    ], mendButton(action));
}

function doctorCard() {
    if (!diagnosis?.findings)
        return card("Doctor", null, el("p", { class: "dim" }, "Examining this node…"));
    const { at, findings } = diagnosis;
    return card("Doctor", actions(el("p", { class: "small dim" }, timeText(at)), button("Run again", diagnose)),
        VERDICTS.flatMap(verdict => findings.filter(finding => finding.verdict === verdict)).map(findingRow));
}

/** @param {Cluster} cluster */
export function nodesView({ summary }) {
    if (!diagnosis)
        diagnose();
    const advice = el("p", { class: "small dim" }, "To add one, run ", el("code", {}, "quctl node invite"));
    return [card("Nodes", advice, summary.nodes.map(nodeRow)), doctorCard()];
}
