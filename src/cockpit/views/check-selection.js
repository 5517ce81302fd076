// SPDX-License-Identifier: LGPL-2.1-or-later
// The checks that are ticked in the list, and what can be done with all of them.

import { change, may } from "../access.js";
import { PAGE_SIZE, filterOptions, readSummary } from "../checks.js";
import { openForm } from "../forms/form.js";
import { headlinesBlock, readHeadlinesOfChecks } from "../forms/headlines.js";
import { startMaintenance } from "../forms/maintenance.js";
import { readNames } from "../forms/names.js";
import { writeNote } from "../forms/note.js";
import { fieldsOf } from "../forms/object.js";
import { acknowledge, needsAcknowledgement } from "../forms/on-call.js";
import { servicesOf } from "../forms/page-layout.js";
import { confirmSwitch } from "../forms/switch.js";
import { list } from "../host.js";
import { redraw } from "../live.js";
import { el, update } from "../ui/dom.js";
import { showError, showMessage } from "../ui/messages.js";
import { actions, button, callout } from "../ui/parts.js";
import { countText, namesText } from "../ui/words.js";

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

/**
 * All pages of the list.
 * @param {Cluster} cluster
 * @param {Summary} page
 */
async function readFound(cluster, page) {
    const isComplete = page.checks.length === page.counts.total;
    return (isComplete ? page : await readSummary(cluster.summaries, filterOptions())).checks;
}

/**
 * A check that the filter hides is left alone. If a selected check is gone, only those on this page stay selected.
 * @param {Cluster} cluster
 * @param {Summary} page
 */
export async function readSelected(cluster, page) {
    /** @param {Check} check */
    const isSelected = check => selected.has(check.id);
    const onPage = page.checks.filter(isSelected);
    if (onPage.length === selected.size)
        return onPage;
    if (selected.size > PAGE_SIZE)
        return (await readFound(cluster, page)).filter(isSelected);

    return readSummary(cluster.summaries, [...filterOptions(), "--", ...selected]).then(({ checks }) => checks, () => {
        selected.clear();
        onPage.forEach(check => selected.add(check.id));
        return onPage;
    });
}

/** @param {string} label @param {boolean} checked @param {() => unknown} onchange */
const box = (label, checked, onchange) => el("input", { type: "checkbox", "aria-label": label, checked, onchange });

/** @param {Check} check */
export const selectionBox = check =>
    box(`Select ${check.name}`, selected.has(check.id), () => select([check], !selected.has(check.id)));

/** @param {Cluster} cluster @param {Summary} page @param {Check[]} checks the selected ones */
export function selectAllBox(cluster, page, checks) {
    const isAll = checks.length > 0 && checks.length >= page.counts.total;
    return box("Select all", isAll, () => readFound(cluster, page).then(found => select(found, !isAll), showError));
}

function clear() {
    selected.clear();
    redraw();
}

/** @param {string} field @param {string} text */
const refusal = (field, text) => Object.assign(new Error(text), { field });

/**
 * One after the other. After an error, the checks that were not changed are still selected, and a second
 * attempt takes only those.
 * @param {Check[]} checks
 * @param {string} verb
 * @param {(check: Check) => Promise<unknown>} action
 */
async function changeEach(checks, verb, action) {
    for (const check of checks.filter(({ id }) => selected.has(id))) {
        await action(check).catch((/** @type {Failure} */ { fact, message, field = "" }) => {
            const place = field ? `the ${field} of ${check.name}` : check.name;
            throw refusal(field, `Stopped at ${place}: ${fact || message}`);
        });
        select([check], false);
    }
    showMessage(`${verb} ${countText(checks.length, "check")}.`);
}

/** @param {CheckName[]} checks @param {CheckName[]} others */
const without = (checks, others) => checks.filter(check => !others.some(other => other.id === check.id));

/** @param {Check[]} checks */
async function addTag(checks) {
    const [pages, before] = await Promise.all([list("ListPages"), readNames()]);
    const ids = new Set(checks.map(check => check.id));
    const form = openForm({
        title: `Add a tag to ${countText(checks.length, "check")}`,
        intro: el("p", {}, "Alerts, maintenance and status pages that select this tag then apply to them."),
        fields: [{ name: "tag", label: "Tag", input: "line", required: true }],
        verb: "Add",
        async submit({ tag }) {
            if (!tag)
                throw refusal("tag", "enter a tag");
            await changeEach(checks, "Tagged", check =>
                change("configure", "EditCheck", check.id, { tags: [...new Set([...check.tags, tag])] }));
        },
    });

    form.dialog.addEventListener("input", () => {
        const { tag } = form.values();
        const after = before.map(check => ids.has(check.id) ? { ...check, tags: [...check.tags, tag] } : check);
        update(form.outcome, pages.map(page => {
            const added = without(servicesOf(page, after), servicesOf(page, before));
            return added.length > 0 &&
                callout("notice", `Page ${page.name} will publish ${namesText(added)}.`);
        }));
    });
}

/** @param {Check[]} checks */
async function changeInterval(checks) {
    /** @type {Map<string, Field | undefined>} */
    const fieldOfKind = new Map();
    for (const kind of new Set(checks.map(check => check.type)))
        fieldOfKind.set(kind, (await fieldsOf("Check", kind)).find(field => field.name === "interval"));
    const probed = checks.filter(check => fieldOfKind.get(check.type));
    const others = without(checks, probed);
    const field = fieldOfKind.get(probed[0]?.type);
    if (!field)
        throw new Error("These checks are not probed, so they have no interval.");

    openForm({
        title: `Change the interval of ${countText(probed.length, "check")}`,
        intro: others.length > 0 && el("p", {}, `Not probed, and so left alone: ${namesText(others)}.`),
        fields: [{ ...field, section: "", required: true }],
        verb: "Save",
        async submit({ interval }) {
            if (!interval)
                throw refusal("interval", "enter an interval");
            await changeEach(probed, "Changed the interval of", check =>
                change("configure", "EditCheck", check.id, { interval }));
        },
    });
}

/** @param {Check[]} checks @returns {Promise<Content>} what their removal does to the status pages */
export async function lossesOfPages(checks) {
    const [pages, all] = await Promise.all([list("ListPages"), readNames()]);
    return pages.map(page => {
        const lost = servicesOf(page, all).filter(service => checks.some(check => check.id === service.id));
        return lost.length > 0 && el("p", {}, `Page ${page.name} will lose ${namesText(lost)}.`);
    });
}

/** @param {Check[]} checks */
async function remove(checks) {
    const headlines = await readHeadlinesOfChecks("configure", "RemoveCheck", checks);
    const effects = [await lossesOfPages(checks), headlinesBlock(headlines)];
    openForm({
        title: `Remove ${countText(checks.length, "check")}?`,
        intro: [el("p", {}, `This ends the monitoring of ${namesText(checks)}. The settings are lost.`), effects],
        verb: "Remove",
        isDangerous: true,
        submit: () => changeEach(checks, "Removed", check => change("configure", "RemoveCheck", check.id)),
    });
}

/** @param {Check[]} checks @param {"Enable" | "Disable"} verb */
function switchButton(checks, verb) {
    const others = checks.filter(check => (check.group === "disabled") === (verb === "Enable"));
    const submit = () => changeEach(others, `${verb}d`, check => change("pause", `${verb}Check`, check.id));
    return may("pause") && others.length > 0 && button(verb, () => confirmSwitch(others, verb, submit));
}

/** @param {Check[]} checks the selected ones */
export function selectionBar(checks) {
    const down = checks.filter(needsAcknowledgement);
    return checks.length > 0 && el("div", { class: "selection", role: "group", "aria-label": "The selected checks" },
        actions(
            el("b", {}, `${checks.length} selected`),
            may("on-call") && down.length > 0 && button("Acknowledge", () => acknowledge(down)),
            may("on-call") && button("Start maintenance", () => startMaintenance(checks.map(check => check.name))),
            may("announce") && button("Write a note", () => writeNote(checks)),
            switchButton(checks, "Disable"),
            switchButton(checks, "Enable"),
            may("configure") && [
                button("Add a tag", () => addTag(checks)),
                button("Change the interval", () => changeInterval(checks)),
                button("Remove", () => remove(checks), "quiet danger"),
            ],
            button("Clear", clear, "quiet")));
}
