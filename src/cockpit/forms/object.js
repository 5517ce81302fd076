// SPDX-License-Identifier: LGPL-2.1-or-later
// What checks and alerts share. Their fields come from ListFields().

import { change, readWarnings } from "../access.js";
import { list } from "../host.js";
import { fieldsOf, isSet, readCheck, rowWithId } from "../objects.js";
import { surroundings } from "../surroundings.js";
import { el } from "../ui/dom.js";
import { clearMessages, showError, showMessage, takeEdited, withEdited } from "../ui/messages.js";
import { button, callout } from "../ui/parts.js";
import { guardEdit, readRemovalEffects } from "./effects.js";
import { openForm } from "./form.js";
import { headlinesBlock, readHeadlines } from "./headlines.js";
import { withOneListOfAlerts } from "./notified.js";
import { labelled, removeAsShown } from "./revision.js";
import { withTimeZone } from "./schedule.js";

/** @typedef {import("./form.js").Form} Form */
/** @typedef {"Check" | "Alert"} Noun as in the names of the methods */

const REMOVAL_EFFECTS = {
    Check: "The check is no longer probed, and its settings are lost.",
    Alert: "Its settings and its pending notifications are lost.",
    Window: "The maintenance ends, with all its future occurrences.",
    Page: "Its address stops working. The checks and their history stay.",
};

/** ListFields() describes neither of these. */
const LABELS = {
    Window: {
        name: "Name", all: "All checks", checks: "Checks", tags: "Tags", start: "Start", schedule: "Repeats",
        duration: "Duration", reason: "Reason", announce: "Announcement",
    },
    Page: {
        name: "Name", title: "Title", description: "Description", checks: "Checks", tags: "Tags", groups: "Groups",
        labels: "Labels", links: "Links", url: "Address", language: "Language", time_zone: "Time zone", logo: "Logo",
        after: "Shortest incident", noindex: "Hide from search engines", only_by_name: "Only by its name",
        words: "Own texts", css: "Style", folded: "Folded groups", degraded_by: "Degraded by",
    },
};

/**
 * @param {Noun | "Window" | "Page"} noun
 * @param {string} id or the name
 * @param {() => Promise<Row>} read
 * @returns {Promise<import("./revision.js").Subject>}
 */
export async function subjectOf(noun, id, read = () => readObject(noun, id)) {
    const shown = await read();
    const fields = noun === "Window" || noun === "Page" ? labelled(LABELS[noun])
        : [...await fieldsOf(noun, shown.type), ...labelled({ disabled: "Disabled" })];
    return { name: `the ${noun === "Window" ? "maintenance" : noun.toLowerCase()} ${shown.name}`, shown, read, fields };
}

/** @param {Noun | "Window" | "Page"} noun @param {string} id @returns {Promise<Row>} */
const readObject = async (noun, id) =>
    noun === "Check" ? readCheck(id) : rowWithId(/** @type {Named[]} */ (await list(`List${noun}s`)), id);

/**
 * The fields as a form shows them. A section is unfolded if the object has a value in it.
 * @param {Noun} noun
 * @param {Row} row with at least the type
 */
export async function formFieldsOf(noun, row) {
    const fields = await withTimeZone(await fieldsOf(noun, row.type));
    /** @param {Field} field a short interval also shortens the timeout */
    const isOwn = field => isSet(field, row) && !(field.name === "timeout" && row.timeout === row.interval);
    return withOneListOfAlerts(fields.map(field => ({ ...field, isUnfolded: isOwn(field) })));
}

/**
 * Leaves out the kinds that cannot run here.
 * @param {Field} field the choice of the kind
 * @param {string} selected stays, because a copied check may run on other nodes
 * @returns {Field}
 */
function withUsableKinds(field, selected) {
    const isOffered = (field.choices ?? []).map(kind => kind === selected || !surroundings.missingKinds.includes(kind));
    /** @param {string[] | undefined} texts one for each kind */
    const offered = texts => texts?.filter((_, index) => isOffered[index]);
    const { choices, titles, cautions } = field;
    return { ...field, choices: offered(choices), titles: offered(titles), cautions: offered(cautions) };
}

/**
 * The target comes before the name, which is derived from it.
 * @param {Noun} noun
 * @param {string} kind
 */
export async function fieldsOfNew(noun, kind) {
    const [[choiceOfKind], fields] = await Promise.all([fieldsOf(noun, ""), formFieldsOf(noun, { type: kind })]);
    const target = fields.filter(field => field.name === "target");
    return [withUsableKinds(choiceOfKind, kind), ...target, ...fields.filter(field => !target.includes(field))];
}

/**
 * Shows the fields of the kind that is now selected.
 * @param {Form} form
 * @param {Noun} noun
 */
export async function followKind(form, noun) {
    const kind = form.values().type;
    const fields = await fieldsOfNew(noun, kind);
    const values = form.values(control => !control.isEmpty && !control.field.secret);
    const target = form.control("target")?.input?.value; // as typed, because only a URL gets a scheme
    // The secret of an alert belongs to its service, but that of a check to its target, which stays.
    const secrets = noun === "Check" ? form.controls.filter(({ field, isEmpty }) => field.secret && !isEmpty) : [];
    const credentials = secrets.filter(old => old.value.credential);
    if (values.type !== kind)
        return;
    form.setFields(fields, { ...values, ...Object.fromEntries(credentials.flatMap(old => old.entries)), target });
    for (const { field, value } of secrets.filter(old => typeof old.value === "string")) {
        const control = form.control(field.name);
        if (control?.input && control.field.secret) {
            control.input.value = value;
            control.unfold();
        }
    }
}

/**
 * If a warning concerns a field, the saved object opens again, with the warning beside that field.
 * @param {Form} form
 * @param {string} text
 * @param {number} version
 * @param {() => Promise<Form>} edit
 */
export async function reportSaved(form, text, version, edit) {
    const edited = takeEdited();
    showMessage(text, "good", null, edited);
    const warnings = await readWarnings(version);
    const hasMovedOn = [...document.querySelectorAll("dialog")].some(dialog => dialog !== form.dialog);
    if (hasMovedOn || !warnings.some(warning => form.control(warning.field)))
        return;
    await edit().then(reopened => {
        clearMessages();
        reopened.cancelButton.replaceChildren("Close");
        const count = warnings.length === 1 ? "is 1 warning" : `are ${warnings.length} warnings`;
        reopened.showOutcome(callout("notice", withEdited(`${text} There ${count}.`, edited)), warnings);
    }, showError);
}

/**
 * Sends only the changed fields, and fails after another user's edit.
 * @template {CheckInfo | AlertInfo | Page} T
 * @param {Noun | "Page"} noun
 * @param {() => Promise<T>} read
 * @param {() => Promise<Form>} editAgain
 * @param {(form: Form, row: T) => Promise<boolean>} maySave false keeps the form open
 * @param {object} options
 * @param {Field[]} [options.pageFields] ListFields() does not describe a page
 * @param {() => string} [options.remark] follows the sentence that confirms the save
 */
export async function editObject(noun, read, editAgain, maySave, { pageFields = [], remark = () => "" } = {}) {
    const subject = await subjectOf(noun, "", read);
    const row = /** @type {T} */ (subject.shown);
    const form = openForm({
        title: `Edit ${row.name}`,
        fields: noun === "Page" ? pageFields : await formFieldsOf(noun, row),
        values: row,
        verb: "Save",
        subject,
        submit: save,
    });
    const mayEdit = guardEdit(form, "configure", `Edit${noun}`, row.id, "owner" in row && Boolean(row.owner));

    async function save() {
        const { revision } = form.shown;
        if (Object.keys(form.changes()).length === 0)
            return true;
        if (!await mayEdit() || !await maySave(form, row))
            return false;
        const [version] = await change("configure", `Edit${noun}`, row.id, { ...form.changes(), revision });
        await reportSaved(form, `Saved ${form.values().name ?? row.name}.${remark()}`, version, editAgain);
        return true;
    }

    return form;
}

/** @param {Form} form @param {string} label @param {string} title @param {() => Promise<unknown>} action */
export function addTryButton(form, label, title, action) {
    const tryButton = button(label, () => form.attempt(action));
    tryButton.title = title;
    form.mainButton.after(tryButton);
    form.dialog.addEventListener("input", () => form.outcome.replaceChildren());
    return tryButton;
}

/** @param {Noun} noun @param {Named} object @param {boolean} isEnabled */
export async function setEnabled(noun, object, isEnabled) {
    const verb = isEnabled ? "Enable" : "Disable";
    await change("pause", `${verb}${noun}`, object.id);
    showMessage(`${verb}d ${object.name}.`);
}

/** @param {Noun | "Window" | "Page"} noun @param {Named} object */
export async function removeObject(noun, object) {
    const action = noun === "Window" ? "on-call" : "configure";
    const method = /** @type {const} */ (`Remove${noun}`);
    const isOnPages = noun === "Check" || noun === "Window";

    async function read() {
        const [headlines, effects] = await Promise.all([
            isOnPages ? readHeadlines(action, { method, targets: [object.id] }) : [],
            readRemovalEffects(action, method, [object.id]),
        ]);
        return [effects, headlinesBlock(headlines)];
    }

    const [subject, shown] = await Promise.all([subjectOf(noun, object.id), read()]);
    openForm({
        title: `Remove ${object.name}?`,
        intro: el("p", {}, REMOVAL_EFFECTS[noun]),
        facts: { shown, read },
        verb: "Remove",
        isDangerous: true,
        subject,
        async submit(_, form) {
            await removeAsShown(action, noun, object.id, form.shown);
            showMessage(`Removed ${object.name}.`);
            form.leadTo(cockpit.location.path.slice(0, 1));
        },
    });
}
