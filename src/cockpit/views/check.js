// SPDX-License-Identifier: LGPL-2.1-or-later
// One check: its cause, what can be done, its past, and what "quctl why" tells.

import { change, may } from "../access.js";
import { replaceBeatUrl } from "../forms/beat-url.js";
import { copyCheck, editCheck } from "../forms/check.js";
import { writeNote } from "../forms/note.js";
import { removeObject, setEnabled } from "../forms/object.js";
import * as onCall from "../forms/on-call.js";
import { quctl } from "../host.js";
import { bars, barsLegend, responseChart } from "../ui/charts.js";
import { el } from "../ui/dom.js";
import { drawLines, sectionsOf } from "../ui/lines.js";
import { showMessage } from "../ui/messages.js";
import { actions, badge, button, callout, card, toneOf } from "../ui/parts.js";

/** @param {Check} check */
async function probe(check) {
    const [nodes] = await change("test", "ProbeCheck", check.id);
    showMessage(`Probing ${check.name} from ${nodes.join(", ")}.`);
}

/** @param {Check} check */
function onCallButtons(check) {
    const maintenance = onCall.holdOf(check, "maintenance");
    return [
        onCall.needsAcknowledgement(check) && button("Acknowledge", () => onCall.askAndAcknowledge(check), "primary"),
        onCall.holdOf(check, "acknowledged") && button("Unacknowledge", () => onCall.unacknowledge(check)),
        maintenance
            ? button("End maintenance", () => onCall.endMaintenance(maintenance.name))
            : button("Start maintenance", () => onCall.startMaintenance([check.name])),
    ];
}

/** @param {Check} check */
function settingsButtons(check) {
    const isDisabled = check.group === "disabled";
    const toggle = () => setEnabled("Check", check, isDisabled);
    const mayAddAndRemove = may("configure") && check.type !== "node";
    return actions(
        may("configure") && button("Edit", () => editCheck(check.id), "quiet"),
        mayAddAndRemove && button("Copy", () => copyCheck(check.id), "quiet"),
        may("pause") && button(isDisabled ? "Enable" : "Disable", toggle, "quiet"),
        mayAddAndRemove && button("Remove", () => removeObject("Check", check), "quiet danger"));
}

/** @param {Check} check */
function overview(check) {
    const tone = toneOf(check.group);
    const isProbed = check.group !== "disabled" && !["beat", "node"].includes(check.type);
    return el("section", { class: "card overview" },
        el("div", { class: "spread" },
            el("div", {},
                el("h2", {}, check.name, badge(check.text, tone)),
                el("p", { class: "dim" }, check.target || check.type, check.tags.map(tag => badge(tag)))),
            settingsButtons(check)),
        check.reason && callout(tone === "good" ? "dim" : tone, check.reason),
        check.held && callout("notice", check.held),
        actions(
            may("on-call") && onCallButtons(check),
            may("test") && isProbed && button("Probe now", () => probe(check)),
            may("configure") && check.type === "beat" && button("New URL", () => replaceBeatUrl(check)),
            may("announce") && button("Write a note", () => writeNote(check))));
}

/**
 * @param {Cluster} cluster
 * @param {string} id or the name
 */
export async function checkView(cluster, id) {
    /** @type {[Summary, Why]} */
    const [{ checks: [check] }, why] =
        await Promise.all([quctl("status", "--summary", "--bars", "--", id), quctl("why", "--summary", "--", id)]);
    const [details, votes, ...others] =
        sectionsOf(why.lines, "Details").map(({ title, lines }) => card(title, null, drawLines(lines)));

    return [
        overview(check),
        votes,
        details,
        check.bars && card(`Last ${check.bars.length} days`, el("p", { class: "dim" }, check.figures),
            bars(check.bars, "The state of each day"), barsLegend(check.bars)),
        why.response && card("Response times from this node", el("p", { class: "dim" }, why.response),
            why.response_times.length > 0 && responseChart(why.response_times, cluster.summary.time)),
        card("Incidents", null, drawLines(why.incidents)),
        others,
    ];
}
