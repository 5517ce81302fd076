// SPDX-License-Identifier: LGPL-2.1-or-later
// Adding, editing and testing an alert.

import { change } from "../access.js";
import { list } from "../host.js";
import { clearMessages, showMessage } from "../ui/messages.js";
import { openForm } from "./form.js";
import { editObject, fieldsOfNew, followKind, reportSaved, rowWithId } from "./object.js";

export async function addAlert() {
    const form = openForm({
        title: "Add an alert",
        fields: await fieldsOfNew("Alert", "smtp"),
        values: { type: "smtp", default: true },
        verb: "Add",
        async submit(values) {
            const [id, version] = await change("configure", "AddAlert", values);
            await reportSaved(form, `Added ${values.name}.`, version, () => editAlert(id));
        },
    });
    form.dialog.addEventListener("input", event => {
        if (event.target === form.control("type")?.input)
            form.attempt(() => followKind(form, "Alert"));
    });
}

/** @param {string} id @returns {Promise<import("./form.js").Form>} */
export function editAlert(id) {
    return editObject("Alert", async () => rowWithId(await list("ListAlerts"), id), () => editAlert(id));
}

/**
 * @param {Row} alert
 * @returns {Promise<boolean>} whether the message was delivered
 */
export async function testAlert(alert) {
    clearMessages();
    const [[{ delivered, answer }]] = await change("test", "TestAlert", alert.id);
    if (delivered)
        showMessage(`The test of ${alert.name} was delivered.\n${answer}`);
    else
        showMessage(`The test of ${alert.name} failed.\n${answer}`, "bad");
    return delivered;
}
