// SPDX-License-Identifier: LGPL-2.1-or-later
// Forms that change all checks that are ticked in the list.

import { list, readProperties } from "../host.js";
import { fieldsOf } from "../objects.js";
import { el, update } from "../ui/dom.js";
import { clearMessages } from "../ui/messages.js";
import { callout } from "../ui/parts.js";
import { countText, namesText } from "../ui/words.js";
import { readRemovalEffects } from "./effects.js";
import { openForm } from "./form.js";
import { headlinesBlock, readHeadlinesOfChecks } from "./headlines.js";
import { editChecks, removeTogether } from "./many-checks.js";
import { readNames } from "./names.js";
import { servicesOf } from "./page-layout.js";
import { labelled } from "./revision.js";

/**
 * @typedef {(onChanged: import("./many-checks.js").OnChanged) => Promise<void>} SelectionAction
 * @typedef {(verb: string, action: SelectionAction) => Promise<void>} ChangeSelected
 */

const TIMES = ["interval", "timeout"];

/** @param {string} field @param {string} text */
const refusal = (field, text) => Object.assign(new Error(text), { field });

/** The live copy may not have a colleague's last change yet. */
const readLatestNames = async () => readNames((await readProperties()).ConfigVersion);

/** @param {Check[]} checks */
function ownersBlock(checks) {
    const owned = checks.filter(check => check.owner);
    return owned.length > 0 && callout("notice", `A pipeline manages ${namesText(owned)}, and will undo this change.`);
}

/**
 * Each check is one field, with its revision as a value that is not shown. A removed check keeps its last one.
 * @param {Check[]} checks
 * @returns {Promise<import("./revision.js").Subject>}
 */
async function selectionSubject(checks) {
    /** @type {Row} */
    const revisions = {};

    async function read() {
        for (const { id, revision } of await readLatestNames())
            revisions[`check ${id}`] = { revision };
        return { ...revisions };
    }

    const fields = labelled(Object.fromEntries(checks.map(({ id, name }) => [`check ${id}`, name])));
    return { name: "a selected check", shown: await read(), read, fields };
}

/** @param {CheckName[]} checks @param {CheckName[]} others */
const without = (checks, others) => checks.filter(check => !others.some(other => other.id === check.id));

/** @param {Check[]} checks @param {ChangeSelected} changeSelected */
export async function addTag(checks, changeSelected) {
    const [pages, before] = await Promise.all([list("ListPages"), readNames()]);
    const ids = new Set(checks.map(check => check.id));
    const form = openForm({
        title: `Add a tag to ${countText(checks.length, "check")}`,
        intro: [
            el("p", {}, "Alerts, maintenance and status pages that select this tag then apply to " +
                `${namesText(checks)}.`),
            ownersBlock(checks),
        ],
        fields: [{ name: "tag", label: "Tag", input: "line", required: true }],
        verb: "Add",
        async submit({ tag }) {
            if (!tag)
                throw refusal("tag", "enter a tag");
            await changeSelected("Tagged", onChanged => editChecks(checks, { add_tag: tag }, onChanged));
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

/** @param {Check[]} checks @param {ChangeSelected} changeSelected */
export async function changeInterval(checks, changeSelected) {
    /** @type {Map<string, Field[]>} */
    const timesOfKind = new Map();
    for (const kind of new Set(checks.map(check => check.type))) {
        const fields = await fieldsOf("Check", kind);
        timesOfKind.set(kind, TIMES.flatMap(name => fields.filter(field => field.name === name)));
    }

    /** @param {Check} check */
    const isProbed = check => timesOfKind.get(check.type)?.length === TIMES.length;
    const probed = checks.filter(isProbed);
    const others = checks.filter(check => !isProbed(check));
    const times = timesOfKind.get(probed[0]?.type);
    if (!times)
        throw new Error("These checks are not probed, so they have no interval.");

    openForm({
        title: `Change the interval of ${countText(probed.length, "check")}`,
        intro: [
            el("p", {}, `This changes ${namesText(probed)}. The timeout must not be longer than the interval. ` +
                "If a field stays empty, each check keeps its value."),
            others.length > 0 && el("p", {}, `Not probed, and so left alone: ${namesText(others)}.`),
            ownersBlock(probed),
        ],
        fields: times.map(field => ({ ...field, section: "", placeholder: "Unchanged" })),
        verb: "Save",
        subject: await selectionSubject(probed),
        async submit({ interval, timeout }) {
            if (!interval && !timeout)
                throw refusal("interval", "enter an interval or a timeout");
            const fields = { ...interval && { interval }, ...timeout && { timeout } };
            await changeSelected(`Changed the ${Object.keys(fields).join(" and ")} of`,
                onChanged => editChecks(probed, { fields }, onChanged));
        },
    });
}

/** @param {Check[]} checks @param {ChangeSelected} changeSelected */
export async function removeChecks(checks, changeSelected) {
    async function read() {
        const present = new Set((await readLatestNames()).map(({ id }) => id));
        const left = checks.filter(({ id }) => present.has(id)); // a colleague may have removed some
        const [headlines, effects] = await Promise.all([
            readHeadlinesOfChecks("configure", "RemoveCheck", left),
            left.length > 0 && readRemovalEffects("configure", "RemoveCheck", left.map(({ id }) => id)),
        ]);
        return [effects, headlinesBlock(headlines)];
    }

    /** @type {SelectionAction} */
    async function remove(onChanged) {
        await removeTogether(checks, onChanged);
        clearMessages(); // the question has shown these warnings
    }

    openForm({
        title: `Remove ${countText(checks.length, "check")}?`,
        intro: el("p", {}, `This ends the monitoring of ${namesText(checks)}. The settings are lost.`),
        facts: { shown: await read(), read },
        verb: "Remove",
        isDangerous: true,
        subject: await selectionSubject(checks),
        submit: () => changeSelected("Removed", remove),
    });
}
