// SPDX-License-Identifier: LGPL-2.1-or-later
// Adding, editing and testing an alert.

import { change } from "../access.js";
import { events, list, timeZoneName } from "../host.js";
import { surroundings } from "../surroundings.js";
import { el, update } from "../ui/dom.js";
import { clearMessages, showMessage } from "../ui/messages.js";
import { link } from "../ui/parts.js";
import { AlertTrial, outcomeText } from "./alert-trial.js";
import { openForm } from "./form.js";
import { editObject, fieldsOfNew, followKind, reportSaved, rowWithId } from "./object.js";

/** @typedef {import("./form.js").Form} Form */

const announceDelivery = () => events.dispatchEvent(new Event("tested"));

export async function addAlert() {
    const [fields, services, zone] =
        await Promise.all([fieldsOfNew("Alert", "smtp"), list("ListAlertTypes"), timeZoneName()]);
    const manual = el("div", { class: "small dim" });
    const form = openForm({
        title: "Add an alert",
        fields,
        values: { type: "smtp", default: true, after: "1m", time_zone: zone === "UTC" ? "" : zone },
        verb: "Add",
        async submit(values) {
            if (!await trial.maySave(values.type))
                return false;
            const [id, version] = await change("configure", "AddAlert", values);
            if (trial.isDelivered)
                announceDelivery();
            return reportSaved(form, `Added ${values.name}.${trial.remark}`, version, () => editAlert(id));
        },
    });
    const trial = new AlertTrial(form, "");

    async function followService() {
        await followKind(form, "Alert");
        const service = services.find(({ name }) => name === form.values().type);
        update(manual, service?.docs && [`How to set up ${service.title}: `, link(service.docs)]);
        form.control("type")?.problem.after(manual);
    }
    form.dialog.addEventListener("input", event => {
        if (event.target === form.control("type")?.input)
            form.attempt(followService);
    });
}

/** @param {string} idOrName @returns {Promise<Form>} */
export async function editAlert(idOrName) {
    const { id } = rowWithId(await list("ListAlerts"), idOrName);
    const read = async () => rowWithId(await list("ListAlerts"), id);
    /** @type {Form} */
    const form = await editObject("Alert", read, () => editAlert(id), (_, row) => trial.maySave(row.type),
        { remark: () => trial.remark });
    const trial = new AlertTrial(form, id);
    return form;
}

/** @param {Row} alert */
export async function testAlert(alert) {
    clearMessages();
    const [[result]] = await change("test", "TestAlert", alert.id);
    showMessage(`The test of ${alert.name} ${outcomeText(result)}`, result.delivered ? "good" : "bad");
    if (result.delivered)
        announceDelivery();
}

/** @param {string} address the present one, or "" */
export function linkMessages(address) {
    openForm({
        title: "Link messages to this page",
        fields: [{
            name: "cockpit_url", label: "Address of Cockpit", input: "line", example: "https://alpha.example.com:9090",
            help: "As the readers of the messages reach it. Empty it to end the links",
        }],
        values: { cockpit_url: address || surroundings.address },
        verb: "Save",
        async submit({ cockpit_url: url = "" }) {
            await change("configure", "EditCluster", { cockpit_url: url });
            showMessage(url ? "Messages now link to this page." : "Messages no longer link to this page.");
        },
    });
}
