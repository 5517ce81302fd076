// SPDX-License-Identifier: LGPL-2.1-or-later
// The checks that are ticked in the list, and what can be done with all of them.

import { change, may } from "../access.js";
import { openForm } from "../forms/form.js";
import { startMaintenance } from "../forms/maintenance.js";
import { acknowledge, needsAcknowledgement } from "../forms/on-call.js";
import { redraw } from "../live.js";
import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { actions, button } from "../ui/parts.js";
import { countText } from "../ui/words.js";

/** @type {Set<string>} */
const selected = new Set();

export const maySelect = () => may("on-call") || may("pause") || may("configure");

/** @param {Check[]} checks @param {boolean} isSelected */
function select(checks, isSelected) {
    for (const { id } of checks) {
        if (isSelected)
            selected.add(id);
        else
            selected.delete(id);
    }
    redraw();
}

/** @param {Check[]} checks @param {string} label */
export function selectionBox(checks, label) {
    const checked = checks.length > 0 && checks.every(check => selected.has(check.id));
    return el("input", { type: "checkbox", "aria-label": label, checked, onchange: () => select(checks, !checked) });
}

/**
 * One after the other. After an error, the checks that were not changed are still selected.
 * @param {Check[]} checks
 * @param {string} verb
 * @param {(check: Check) => Promise<unknown>} action
 */
async function changeEach(checks, verb, action) {
    for (const check of checks) {
        await action(check).catch(error => { throw new Error(`${check.name}: ${error.message}`); });
        select([check], false);
    }
    showMessage(`${verb} ${countText(checks.length, "check")}.`);
}

/** @param {Check[]} checks */
function addTag(checks) {
    openForm({
        title: `Add a tag to ${countText(checks.length, "check")}`,
        intro: "Alerts, maintenance and status pages that select this tag then apply to them.",
        fields: [{ name: "tag", label: "Tag", input: "line", required: true }],
        verb: "Add",
        submit: ({ tag }) => tag && changeEach(checks, "Tagged", check =>
            change("configure", "EditCheck", check.id, { tags: [...new Set([...check.tags, tag])] })),
    });
}

/** @param {Check[]} checks @param {"Enable" | "Disable"} verb */
function switchButton(checks, verb) {
    const others = checks.filter(check => (check.group === "disabled") === (verb === "Enable"));
    return may("pause") && others.length > 0 &&
        button(verb, () => changeEach(others, `${verb}d`, check => change("pause", `${verb}Check`, check.id)));
}

/**
 * A check that the filter hides is left alone.
 * @param {Check[]} found
 */
export function selectionBar(found) {
    const checks = found.filter(check => selected.has(check.id));
    const down = checks.filter(needsAcknowledgement);
    return checks.length > 0 && el("div", { class: "selection", role: "group", "aria-label": "The selected checks" },
        actions(
            el("b", {}, `${checks.length} selected`),
            may("on-call") && down.length > 0 && button("Acknowledge", () => acknowledge(down)),
            may("on-call") && button("Start maintenance", () => startMaintenance(checks.map(check => check.name))),
            switchButton(checks, "Disable"),
            switchButton(checks, "Enable"),
            may("configure") && button("Add a tag", () => addTag(checks)),
            button("Clear", () => select(checks, false), "quiet")));
}
