// SPDX-License-Identifier: LGPL-2.1-or-later
// Restores a backup on an empty node. Without a terminal, "quctl restore" does not ask, so the form previews and asks.

import { needsRoot } from "../access.js";
import { isEmpty } from "../checks.js";
import { QUCTL, announceEdit, call, readProperties, spawn } from "../host.js";
import { surroundings } from "../surroundings.js";
import { outputOf } from "../surroundings/process.js";
import { el } from "../ui/dom.js";
import { errorContent } from "../ui/messages.js";
import { button, callout } from "../ui/parts.js";
import { countText, sentenceOf, timeText } from "../ui/words.js";
import { closingForm, openForm } from "./form.js";
import { demand, offerToServe } from "./node.js";
import { editAddress } from "./own-address.js";
import { fileField, upload } from "./upload.js";

const FILE_NAME = "the file"; // as the messages of quctl call it
const STATUSES = [1, 2, 3, 4, 5]; // with these, the summary says whether something has failed
const NOUNS = ["check", "alert", "page"];

/** @param {string} directory of the upload @param {string[]} options @returns {Promise<RestoreSummary>} */
async function runRestore(directory, options) {
    const argv = [...QUCTL, "--json=short", "restore", "--summary", ...options, FILE_NAME];
    /** @type {RestoreSummary} */
    const outcome = JSON.parse(await outputOf(spawn(argv, { directory, asRoot: needsRoot("configure") }), STATUSES));
    if (outcome.failed)
        throw new Error(outcome.errors.map(sentenceOf).join("\n"));
    return { ...outcome, warnings: outcome.warnings.map(sentenceOf) };
}

/** @param {File} file which quctl has verified @param {RestoreSummary} preview */
function describe(file, { created, differences, warnings }) {
    const added = differences.filter(row => row.kind === "added");
    const counts = NOUNS.map(noun => countText(added.filter(row => row.object === noun).length, noun));
    return [
        el("p", {}, el("b", {}, created ? `Backup of ${timeText(created)}` : "Backup"), `: ${counts.join(", ")}.`),
        file.name.endsWith(".incomplete") && callout("notice", "This backup is incomplete. It may lack changes."),
        warnings.map(text => callout("notice", errorContent(text))),
    ];
}

/** The backup has the address of the old host. The restore has succeeded by now, so this never fails. */
async function offerNewAddress() {
    const { CockpitUrl: old } = await readProperties().catch(() => ({ CockpitUrl: "" }));
    const { address } = surroundings;
    if (!old || old.replace(/\/$/, "") === address)
        return null;
    return closingForm(callout("notice", `Messages still link to ${old}, but this page is at ${address}.`,
        button("Change the address", () => editAddress(address))));
}

/** @param {string[]} warnings @param {import("./form.js").Form} follows */
async function showRestored(warnings, follows) {
    openForm({
        follows,
        title: "The backup is restored",
        intro: el("div", { class: "stack" },
            el("p", {}, "If no node has an address of the old nodes, give each server and job its new URL."),
            await offerNewAddress(),
            await offerToServe(),
            warnings.map(text => callout("notice", errorContent(text)))),
        verb: "Done",
    });
}

/** Another user may have begun to work while the form was open. */
async function demandEmpty() {
    const [[overview], [alerts]] = await Promise.all([call("GetSummary"), call("ListAlerts")]);
    if (!isEmpty(overview, alerts))
        throw new Error("This node is no longer empty. Nothing was restored.");
}

export function restoreBackup() {
    /** @type {{restore: () => Promise<void>, discard: () => unknown}?} */
    let previewed = null;
    let nInputs = 0;
    /** @type {File?} a restore that fails halfway can be repeated, but only with the same file */
    let begunWith = null;

    /** @param {File} file @param {string[]} options */
    async function preview(file, options) {
        const nInputsBefore = nInputs;
        const uploaded = await upload(form, { [FILE_NAME]: file });
        if (!uploaded)
            return;
        try {
            const plan = await runRestore(uploaded.directory, ["--dry-run", ...options]);
            if (nInputs !== nInputsBefore)
                throw new Error("The form has changed meanwhile. Preview it again.");
            previewed = { restore: () => restore(file, uploaded.directory, options), discard: uploaded.discard };
            form.showOutcome(describe(file, plan), []);
            form.mainButton.replaceChildren("Restore");
            form.cancelButton.focus(); // or a second Enter would restore
        } catch (error) {
            uploaded.discard();
            throw error;
        }
    }

    /** @param {File} file @param {string} directory @param {string[]} options */
    async function restore(file, directory, options) {
        if (file !== begunWith)
            await demandEmpty().then(() => { begunWith = file; });
        form.showOutcome(el("p", {}, "Restoring. This cannot be cancelled. Keep this page open."), []);
        const { warnings } = await runRestore(directory, ["--yes", ...options]).finally(announceEdit);
        form.close();
        await showRestored(warnings, form);
    }

    const form = openForm({
        title: "Restore a backup",
        intro: callout("notice", [el("b", {}, "Stop the old nodes first."), " The restored alerts notify their real " +
            "recipients at once, also about jobs that report elsewhere. This node calls the same heartbeat URL."]),
        fields: [
            fileField("backup", "Backup", "It contains your secrets. The preview changes nothing."),
            { name: "no_history", label: "No history", input: "bool", help: "Restore only the configuration" },
        ],
        verb: "Preview",
        async submit(values) {
            if (previewed)
                await previewed.restore();
            else
                await preview(demand(values, "backup"), values.no_history ? ["--no-history"] : []);
            return false;
        },
    });
    form.dialog.addEventListener("input", () => {
        nInputs++;
        previewed?.discard();
        previewed = null;
        form.showOutcome(null, []);
        form.mainButton.replaceChildren("Preview");
    });
}
