// SPDX-License-Identifier: LGPL-2.1-or-later
// Adding, copying and editing a check. A new check is tried before it is saved.

import { change } from "../access.js";
import { list } from "../host.js";
import { el } from "../ui/dom.js";
import { showError } from "../ui/messages.js";
import { button, callout, icon, item, toneOf } from "../ui/parts.js";
import { showNewBeatUrl } from "./beat-url.js";
import { isSame } from "./control.js";
import { openForm } from "./form.js";
import { editObject, fieldsOf, fieldsOfNew, reportSaved, rowWithId, unfoldSet } from "./object.js";
import { followTarget } from "./target.js";

/** @typedef {import("./form.js").Form} Form */

/** @param {string} id */
const readCheck = async id => rowWithId(await list("FindChecks", id), id);

/** @param {Row} vote */
function voteRow(vote) {
    const time = vote.total !== "0s" && vote.total.replace(/(\.\d)\d+/, "$1");
    const facts = [vote.result, time, vote.address, vote.detail].filter(Boolean).join(" · ");
    return item(vote.name, icon(toneOf(vote.result)), [el("b", {}, vote.name), ` ${facts}`]);
}

/**
 * @param {Form} form
 * @param {string} id empty for a new check
 * @param {Row} values
 * @returns {Promise<Row>}
 */
async function tryCheck(form, id, values) {
    const [trial, warnings] = await change("configure", "TryCheck", id, values);
    form.showOutcome([callout(toneOf(trial.state), trial.text), trial.votes.map(voteRow)], warnings);
    return trial;
}

/** @param {Form} form @param {() => Promise<unknown>} action */
function addTryButton(form, action) {
    const tryButton = button("Try", () => form.attempt(action));
    tryButton.classList.add("try");
    tryButton.title = "Each node really sends the request. Nothing is saved.";
    form.mainButton.after(tryButton);
    form.dialog.addEventListener("input", () => form.outcome.replaceChildren());
}

/** @param {string} id @returns {Promise<Form>} */
async function openSaved(id) {
    const form = await editObject("Check", () => readCheck(id), () => openSaved(id));
    addTryButton(form, () => tryCheck(form, id, form.changes()));
    return form;
}

/** @param {Form} form @param {Row} values @param {string} trialText */
async function saveNew(form, values, trialText) {
    const [id, version] = await change("configure", "AddCheck", values);
    if (values.type === "beat" && !values.token)
        await showNewBeatUrl(id, values.name).catch(showError);
    cockpit.location.go(["checks"]);
    await reportSaved(form, `Added ${values.name}. ${trialText}`, version, () => openSaved(id));
}

/** @param {Form} form */
function requireSecrets(form) {
    const missing = form.controls.find(({ field, input, isEmpty }) =>
        field.secret && field.required && isEmpty && !input?.disabled);
    if (missing)
        throw new Error("a secret is not copied; enter it again, or choose None", { cause: missing.field.name });
}

/** @param {string} title @param {Field[]} fields @param {Row} initial */
function openNewCheck(title, fields, initial) {
    const form = openForm({ title, fields, values: initial, verb: "Add", submit });
    const values = () => ({ type: initial.type, ...form.values() });
    const awaitSuggestions = form.control("type") && followTarget(form); // a copy has no choice of the kind
    /** @type {Row?} */
    let tried = null;

    async function tryNew() {
        await awaitSuggestions?.();
        requireSecrets(form);
        const sent = values();
        const trial = await tryCheck(form, "", sent);
        tried = sent;
        form.mainButton.replaceChildren(trial.state === "up" ? "Add" : "Add anyway");
        return trial;
    }

    async function submit() {
        await awaitSuggestions?.();
        const wanted = values();
        if (wanted.type === "beat" || isSame(wanted, tried))
            return saveNew(form, wanted, "");
        const trial = await tryNew();
        const isStillWanted = form.dialog.open && isSame(wanted, values());
        return trial.state === "up" && isStillWanted && saveNew(form, wanted, trial.text);
    }

    addTryButton(form, tryNew);
    form.dialog.addEventListener("input", () => {
        tried = null;
        form.mainButton.replaceChildren("Add");
    });
    return form;
}

export async function addCheck() {
    const form = openNewCheck("Add a check", await fieldsOfNew("Check", "http"), { type: "http" });
    form.control("target")?.input?.focus();
}

/**
 * The browser has no stored secret, so the user enters it again. A beat check gets a new token.
 * @param {string} id
 */
export async function copyCheck(id) {
    const row = await readCheck(id);
    const fields = unfoldSet(await fieldsOf("Check", row.type), row).map(field =>
        row[field.name]?.kept && row.type !== "beat" ? { ...field, required: true, example: "Enter it again" } : field);
    const copied = fields.filter(field => !row[field.name]?.kept && row[field.name] !== field.default);
    const values = Object.fromEntries(copied.map(field => [field.name, row[field.name]]));
    openNewCheck(`Copy ${row.name}`, fields, { ...values, type: row.type, name: `${row.name}-copy` });
}

/** @param {string} id */
export async function editCheck(id) {
    if (cockpit.location.path[1] !== id) // an address with the name would not survive a new name
        cockpit.location.replace(["checks", id]);
    await openSaved(id);
}
