// SPDX-License-Identifier: LGPL-2.1-or-later
// Adding, editing and testing an alert.

import { change } from "../access.js";
import { events, list } from "../host.js";
import { el, update } from "../ui/dom.js";
import { clearMessages, showMessage } from "../ui/messages.js";
import { callout, link } from "../ui/parts.js";
import { isSame } from "./control.js";
import { openForm } from "./form.js";
import { addTryButton, editObject, fieldsOfNew, followKind, reportSaved, rowWithId } from "./object.js";

/** @typedef {import("./form.js").Form} Form */

/** @param {boolean} delivered @param {string} answer */
const outcomeText = (delivered, answer) => `${delivered ? "was delivered" : "failed"}.\n${answer}`;
const announceDelivery = () => events.dispatchEvent(new Event("tested"));

/**
 * @param {Form} form
 * @param {string} id empty for a new alert
 * @param {() => Row} read the fields to test
 * @returns {() => boolean} whether a test of what the form now has was delivered
 */
function offerTest(form, id, read) {
    /** @type {Row?} */
    let working = null;
    addTryButton(form, "Send a test", "This host really sends a message. Nothing is saved.", async () => {
        const fields = read();
        const [[{ delivered, answer, fact }]] = await change("configure", "TryAlert", id, fields);
        working = delivered ? fields : null;
        const text = `The test ${outcomeText(delivered, fact || answer)}`;
        form.showOutcome(callout(delivered ? "good" : "bad", text), []);
    });
    return () => isSame(working, read());
}

export async function addAlert() {
    const [fields, services] = await Promise.all([fieldsOfNew("Alert", "smtp"), list("ListAlertTypes")]);
    const manual = el("div", { class: "small dim" });
    const form = openForm({
        title: "Add an alert",
        fields,
        values: { type: "smtp", default: true, after: "1m" },
        verb: "Add",
        async submit(values) {
            const [id, version] = await change("configure", "AddAlert", values);
            if (isTested())
                announceDelivery();
            await reportSaved(form, `Added ${values.name}.`, version, () => editAlert(id));
        },
    });
    const isTested = offerTest(form, "", () => form.values());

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

/** @param {string} id or the name @returns {Promise<Form>} */
export async function editAlert(id) {
    const form = await editObject("Alert", async () => rowWithId(await list("ListAlerts"), id), () => editAlert(id));
    offerTest(form, id, () => form.changes());
    return form;
}

/** @param {Row} alert */
export async function testAlert(alert) {
    clearMessages();
    const [[{ delivered, answer, fact }]] = await change("test", "TestAlert", alert.id);
    showMessage(`The test of ${alert.name} ${outcomeText(delivered, fact || answer)}`, delivered ? "good" : "bad");
    if (delivered)
        announceDelivery();
}

/** @param {string} address the present one, or "" */
export function linkMessages(address) {
    const thisPage = location.href.replace(/\/cockpit\/.*/, "");
    openForm({
        title: "Link messages to this page",
        fields: [{
            name: "cockpit_url", label: "Address of Cockpit", input: "line", example: "https://alpha.example.com:9090",
            help: "As the readers of the messages reach it. Empty it to end the links",
        }],
        values: { cockpit_url: address || thisPage },
        verb: "Save",
        async submit({ cockpit_url: url = "" }) {
            await change("configure", "EditCluster", { cockpit_url: url });
            showMessage(url ? "Messages now link to this page." : "Messages no longer link to this page.");
        },
    });
}
