// SPDX-License-Identifier: LGPL-2.1-or-later
// Downloads the output of "quctl backup". The browser gets the file only after the command has ended, because a
// download that is streamed looks complete even if the command fails.

import { QUCTL, spawn } from "../host.js";
import { outputOf } from "../surroundings/process.js";
import { el } from "../ui/dom.js";
import { errorContent, showMessage } from "../ui/messages.js";
import { button, callout } from "../ui/parts.js";
import { saveFile } from "../ui/save-file.js";
import { openForm } from "./form.js";

/** As "quctl backup --keep" names its files. */
const datedName = () => `quptime-${new Date().toISOString().replace(/[-:]|\.\d+/g, "")}.backup`;

/** @param {object} values @param {import("./form.js").Form} form */
async function download(values, form) {
    /** @type {Uint8Array<ArrayBuffer>[]} */
    const parts = [];
    const process = spawn([...QUCTL, "backup", "-"], { asRoot: true, binary: true });
    process.stream(part => { parts.push(part); });
    form.dialog.addEventListener("close", () => process.close("cancelled"));
    const error = await outputOf(process).then(() => null, failure => failure);
    if (!form.dialog.open)
        return false;

    const name = datedName();
    const file = new Blob(parts, { type: "application/octet-stream" });
    if (error) {
        // Without a quorum, this may be the only copy that the user can get.
        const offer = file.size > 0 && button("Save as incomplete", () => saveFile(file, `${name}.incomplete`));
        form.showOutcome(callout("bad", errorContent(`The backup failed. ${error.message}`), offer), []);
        return false;
    }
    saveFile(file, name);
    showMessage(`Your browser is saving ${name}.`);
    return true;
}

export function downloadBackup() {
    openForm({
        title: "Download a backup",
        intro: [
            el("p", {}, "The file has the configuration and the history of the whole cluster, " +
                "but not the tokens of the API. " +
                "To restore it, stop the old nodes, and open this page on an empty node."),
            callout("notice", "The file contains your passwords and other secrets in plain text. " +
                "Keep it in a safe place that is not a node."),
        ],
        verb: "Download",
        submit: download,
    });
}
