// SPDX-License-Identifier: LGPL-2.1-or-later
// Adding, copying and editing a check. A new or changed probe is tried before it is saved.

import { change } from "../access.js";
import { list } from "../host.js";
import { currentCluster } from "../live.js";
import { readCheck } from "../objects.js";
import { surroundings } from "../surroundings.js";
import { withLabels } from "../ui/advice.js";
import { el } from "../ui/dom.js";
import { showError } from "../ui/messages.js";
import { actions, button, callout, icon, item, toneOf } from "../ui/parts.js";
import { resultText } from "../ui/words.js";
import { showNewBeatUrl } from "./beat-url.js";
import { followConnectionString } from "./connection-string.js";
import { isSame } from "./control.js";
import { copyOf, requireSecrets } from "./copy.js";
import { openForm } from "./form.js";
import { followHeadlines } from "./headlines.js";
import { addTryButton, editObject, fieldsOfNew, reportSaved } from "./object.js";
import { secondCheckOf } from "./second-check.js";
import { followTarget } from "./target.js";

/** They decide whether and how a page shows a check. */
const PUBLIC_FIELDS = ["name", "tags", "disabled", "depends_on", "via"];
/** "Warn when slow" shows them first, so that a phone needs no scrolling. */
const SLOW_FIELDS = ["slower_than", "after"];

/** @typedef {import("./form.js").Form} Form */

/** @param {ExplainedVote} vote */
function voteRow(vote) {
    const time = vote.total !== "0s" && vote.total.replace(/(\.\d)\d+/, "$1");
    const detail = vote.reason?.field === "insecure" ? vote.reason.text : vote.detail; // a button replaces its advice
    const facts = [resultText(vote.result), time, vote.address, detail, vote.is_outsider && "has no vote"]
        .filter(Boolean).join(" · ");
    const tone = toneOf(vote.is_outsider ? "silent" : vote.result);
    return item(vote.name, icon(tone), [el("b", {}, vote.name), ` ${facts}`]);
}

/** @param {Trial} trial */
function verdictOf({ state, text, votes }) {
    const isUnprobed = votes.length > 0 && votes.every(vote => vote.result === "abstained");
    return callout(toneOf(state), isUnprobed ? "The probe has no result, so this check would miss outages."
        : withLabels(text));
}

/** @param {Form} form */
const tryAgain = form => form.dialog.querySelector("button.try")?.dispatchEvent(new MouseEvent("click"));

/** @param {Form} form */
function allowButton(form) {
    return button("Allow it and try again", () => {
        form.control("insecure")?.input?.click();
        tryAgain(form);
    });
}

/**
 * The two settings that can accept a certificate are folded away. The safe one comes first.
 * @param {Form} form
 * @param {ExplainedVote[]} votes
 */
function certificateHint(form, votes) {
    const [trusted, insecure] = [form.control("ca"), form.control("insecure")];
    const reason = votes.map(vote => vote.reason).find(each => each?.kind === "bad-certificate");
    if (!trusted || !insecure || insecure.value || !reason)
        return null;
    const [safe, unsafe] = [trusted.field.label, insecure.field.label];
    const show = button(`Show "${safe}"`, () => form.reveal("ca"));
    if (reason.field === "ca")
        return callout("notice", `With "${safe}", the server must offer TLS.`, show);

    const advice = trusted.value
        ? `Verify "${safe}", and use a host that the certificate names.`
        : `If the server has a private CA or a self-signed certificate, add that to "${safe}".`;
    if (reason.field !== "insecure")
        return callout("notice", `${advice} Otherwise choose "${unsafe}".`, show);
    // The usual containers of databases have no certificate that can be verified.
    return callout("notice",
        `${advice} Otherwise the server could be a false one, so choose "${unsafe}" only if you trust the network.`,
        actions(show, allowButton(form)));
}

/** @param {Form} form @param {ExplainedVote[]} votes */
function withheldHint(form, votes) {
    const insecure = form.control("insecure");
    if (!insecure || insecure.value || !votes.some(vote => vote.reason?.kind === "password-withheld"))
        return null;
    return callout("notice", "Without TLS, the password would travel unencrypted. " +
        `If you trust the network, choose "${insecure.field.label}".`, allowButton(form));
}

/**
 * The daemon names the setting that is at fault, which may be folded away.
 * @param {Form} form
 * @param {ExplainedVote[]} votes
 */
function fieldButton(form, votes) {
    const control = votes.map(vote => form.control(vote.reason?.field || undefined)).find(Boolean);
    return control && el("div", {}, button(`Show "${control.field.label}"`, () => form.reveal(control.field.name)));
}

/**
 * @param {Form} form
 * @param {string} id empty for a new check
 * @param {Partial<CheckSettings>} values
 */
async function tryCheck(form, id, values) {
    const [trial, warnings] = await change("configure", "TryCheck", id, values);
    const hint = surroundings.explainFailure?.(form.values().target ?? "", trial.votes);
    const verdict = verdictOf(trial);
    const offer = certificateHint(form, trial.votes) ?? withheldHint(form, trial.votes) ??
        fieldButton(form, trial.votes);
    const voters = trial.voters_note && el("p", {}, trial.voters_note);
    form.showOutcome([verdict, voters, hint && callout("notice", hint), offer, trial.votes.map(voteRow)], warnings);
    return trial;
}

/** @param {Form} form @param {() => Promise<unknown>} action */
function offerTrial(form, action) {
    addTryButton(form, "Try", "Each node really sends the request. Nothing is saved.", action).classList.add("try");
}

/** @param {string} id @returns {Promise<Form>} */
async function openSaved(id) {
    /** @type {object?} */
    let tried = null;
    /** @type {Form} */
    const form = await editObject("Check", () => readCheck(id), () => openSaved(id), (_, row) => maySave(row));

    async function tryChanges() {
        const sent = form.changes();
        const trial = await tryCheck(form, id, sent);
        tried = sent;
        form.mainButton.replaceChildren(trial.state === "up" ? "Save" : "Save anyway");
        return trial;
    }

    /** @param {CheckInfo} row */
    async function maySave(row) {
        const changesProbe = form.controls.some(control => control.isChanged && control.field.changes_probe);
        if (!changesProbe || ["beat", "node"].includes(row.type) || isSame(form.changes(), tried))
            return true;
        const trial = await tryChanges();
        return trial.state === "up" && form.dialog.open && isSame(form.changes(), tried);
    }

    offerTrial(form, tryChanges);
    followConnectionString(form, step => form.attempt(step));
    followHeadlines(form, "configure", () => {
        const fields = form.values(({ isChanged, field }) => isChanged && PUBLIC_FIELDS.includes(field.name));
        return isSame(fields, {}) ? null : { draft: { method: "EditCheck", targets: [id], fields } };
    });
    form.dialog.addEventListener("input", () => {
        tried = null;
        form.mainButton.replaceChildren("Save");
    });
    return form;
}

/** @param {Form} form @param {Partial<CheckSettings>} values @param {string} trialText */
async function saveNew(form, values, trialText, isServer = false) {
    const [id, version] = await change("configure", "AddCheck", values);
    form.leadTo(["checks"]);
    if (values.type === "beat" && !values.token)
        await showNewBeatUrl(id, isServer, form).catch(showError);
    await reportSaved(form, `Added ${values.name}. ${trialText}`, version, () => openSaved(id));
}

/** @param {string} title @param {Field[]} fields @param {Partial<CheckSettings>} initial */
function openNewCheck(title, fields, initial, { isServer = false, intro = "" } = {}) {
    const form = openForm({ title, intro, fields, values: initial, verb: "Add", submit });
    const values = () => ({ type: initial.type, ...form.values() });
    const awaitSuggestions = form.control("type") && followTarget(form); // a copy has no choice of the kind
    /** @type {object?} */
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
        if (currentCluster()?.hasQuorum === false)
            throw new Error("Without a quorum, you cannot add a check. See the tab Nodes.");
        const wanted = values();
        if (wanted.type === "beat" || isSame(wanted, tried))
            return saveNew(form, wanted, "", isServer);
        const trial = await tryNew();
        const isStillWanted = form.dialog.open && isSame(wanted, values());
        return trial.state === "up" && isStillWanted && saveNew(form, wanted, trial.text);
    }

    offerTrial(form, tryNew);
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

export async function addServer() {
    const fields = await fieldsOfNew("Check", "beat");
    const times = fields.filter(field => field.server_default).map(field => [field.name, field.server_default]);
    openForm({
        title: "Watch a server",
        intro: "A small script on the server reports failed services and full disks. The server need not be a node.",
        fields: fields.filter(field => field.name === "name").map(field => ({ ...field, example: "web1" })),
        verb: "Add",
        submit: (values, form) => saveNew(form, { ...values, ...Object.fromEntries(times), type: "beat" }, "", true),
    });
}

/** @param {string} id */
export async function copyCheck(id) {
    const row = await readCheck(id);
    const { fields, values } = await copyOf("Check", row);
    openNewCheck(`Copy ${row.name}`, fields, values, { isServer: row.beat_source === "server" });
}

/** @param {CheckPage} page */
export async function warnWhenSlow(page) {
    const [row, alerts] = await Promise.all([readCheck(page.check.id), list("ListAlerts")]);
    const { fields, values } = await copyOf("Check", row);
    const second = secondCheckOf(page, row, alerts);
    const first = SLOW_FIELDS.flatMap(name => fields.filter(field => field.name === name))
        .map(field => ({ ...field, section: "", required: field.name === "slower_than" }));
    const shown = [...first, ...fields.filter(field => !SLOW_FIELDS.includes(field.name))];
    openNewCheck(`Warn when ${row.name} is slow`, shown, { ...values, ...second.values }, { intro: second.intro });
}

/** @param {string} idOrName */
export async function editCheck(idOrName) {
    const { id, name } = await readCheck(idOrName);
    if (cockpit.location.path.slice(1).join("/") === name) // that address would not survive a new name
        cockpit.location.replace(["checks", id]);
    return openSaved(id);
}
