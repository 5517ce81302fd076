// SPDX-License-Identifier: LGPL-2.1-or-later
// A pasted connection string moves from the target into its fields, so that its password is hidden.

import { call } from "../host.js";
import { sentenceOf } from "../ui/words.js";
import { followKind } from "./object.js";

/** @typedef {import("./form.js").Form} Form */
/** @typedef {(step: () => Promise<void>) => unknown} Runner shows the error of the step */

/**
 * As if the user had typed it.
 * @param {Form} form @param {string} name @param {string} text
 */
function enter(form, name, text) {
    const control = form.control(name);
    const source = control?.element.querySelector("select"); // of a secret
    if (!control?.input || !text)
        return;
    if (source) {
        source.value = "secret";
        source.dispatchEvent(new Event("change"));
    }
    control.input.value = text;
    control.input.dispatchEvent(new Event("input", { bubbles: true }));
}

/** @param {Form} form @param {string} text @param {Runner} run */
async function split(form, text, run) {
    const [type, target, user, password, database, hasTls, warning] = await call("SplitConnectionString", text);
    if (!type || text !== form.control("target")?.input?.value)
        return;
    const choice = form.control("type")?.input;
    if (choice && choice.value !== type) {
        choice.value = type;
        await followKind(form, "Check");
    }
    for (const [name, part] of Object.entries({ target, user, password, database }))
        enter(form, name, part);
    if (hasTls && !form.control("tls")?.value)
        form.control("tls")?.input?.click();
    if (warning) // after the steps that these inputs have caused, which would remove it
        run(async () => form.control("target")?.showWarnings([sentenceOf(warning)]));
}

/**
 * Half of a typed target can be valid too, so only a paste or the end of the typing counts.
 * @param {Form} form
 * @param {(target: string) => void} handle
 */
export function onWholeTarget(form, handle) {
    /** @param {Event} event */
    function follow(event) {
        const { name, value } = /** @type {HTMLInputElement} */ (event.target);
        const isPasted = event instanceof InputEvent && event.inputType.startsWith("insertFrom");
        if (name === "target" && (isPasted || event.type === "change"))
            handle(value);
    }

    form.dialog.addEventListener("input", follow);
    form.dialog.addEventListener("change", follow);
}

/** @param {Form} form @param {Runner} run */
export function followConnectionString(form, run) {
    onWholeTarget(form, target => run(() => split(form, target, run)));
}
