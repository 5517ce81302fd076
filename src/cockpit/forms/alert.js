// SPDX-License-Identifier: LGPL-2.1-or-later
// Adding, copying, editing and testing an alert.

import { change } from "../access.js";
import { events, list, timeZoneName } from "../host.js";
import { fieldsOf, rowWithId } from "../objects.js";
import { el, update } from "../ui/dom.js";
import { clearMessages, showMessage } from "../ui/messages.js";
import { link } from "../ui/parts.js";
import { AlertTrial, outcomeText } from "./alert-trial.js";
import { copyOf, requireSecrets } from "./copy.js";
import { openForm } from "./form.js";
import { editObject, fieldsOfNew, followKind, reportSaved } from "./object.js";

/** @typedef {import("./form.js").Form} Form */

const announceDelivery = () => events.dispatchEvent(new Event("tested"));

/** @param {Pick<import("./form.js").FormSpec, "title" | "intro" | "fields" | "values">} spec */
function openNewAlert(spec, isCopy = false) {
    const form = openForm({
        ...spec,
        verb: "Add",
        /** @param {Partial<AlertSettings>} values */
        async submit(values) {
            if (isCopy)
                requireSecrets(form);
            if (!await trial.maySave(values.type ?? ""))
                return false;
            const [id, version] = await change("configure", "AddAlert", values);
            if (trial.isDelivered)
                announceDelivery();
            return reportSaved(form, `Added ${values.name}.${trial.remark}`, version, () => editAlert(id));
        },
    });
    const trial = new AlertTrial(form, "");
    return form;
}

export async function addAlert() {
    const [fields, services, zone] =
        await Promise.all([fieldsOfNew("Alert", "smtp"), list("ListAlertTypes"), timeZoneName()]);
    const manual = el("div", { class: "small dim" });
    const values = { type: "smtp", default: true, after: "1m", time_zone: zone === "UTC" ? "" : zone };
    const form = openNewAlert({ title: "Add an alert", fields, values });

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

/** @param {string} id */
export async function copyAlert(id) {
    const row = rowWithId(await list("ListAlerts"), id);
    const [[kinds], { fields, values }] = await Promise.all([fieldsOf("Alert", ""), copyOf("Alert", row)]);
    const title = kinds.titles?.[kinds.choices?.indexOf(row.type) ?? -1] ?? row.type;
    const onlyKind = { ...kinds, choices: [row.type], titles: [title] };
    const intro = `If a check selects or excludes ${row.name} by name, that does not apply to the copy.`;
    const form = openNewAlert({ title: `Copy ${row.name}`, intro, fields: [onlyKind, ...fields], values }, true);
    form.control("name")?.input?.focus();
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

/** @param {Named} alert */
export async function testAlert(alert) {
    clearMessages();
    const [[result]] = await change("test", "TestAlert", alert.id);
    showMessage(`The test of ${alert.name} ${outcomeText(result)}`, result.delivered ? "good" : "bad");
    if (result.delivered)
        announceDelivery();
}
