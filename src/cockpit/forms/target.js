// SPDX-License-Identifier: LGPL-2.1-or-later
// The name and the kind of a new check follow its target, until the user sets them.

import { call } from "../host.js";
import { followKind } from "./object.js";

/**
 * @param {import("./form.js").Form} form
 * @returns {() => Promise<void>} waits until the form has caught up with the typing
 */
export function followTarget(form) {
    const setByUser = new Set();
    let pending = Promise.resolve();

    /**
     * @param {string} name
     * @param {string} value
     * @returns {boolean} whether the field has changed
     */
    function suggest(name, value) {
        const input = form.control(name)?.input;
        if (!input || !value || input.value === value || setByUser.has(name))
            return false;
        input.value = value;
        return true;
    }

    /** @param {string} target */
    async function follow(target) {
        if (target !== form.control("target")?.input?.value) // the user has typed on
            return;
        const [kind, name] = await call("SuggestCheck", target.trim());
        suggest("name", name);
        if (suggest("type", kind))
            await followKind(form, "Check");
    }

    /** @param {() => Promise<void>} step */
    function enqueue(step) {
        pending = pending.then(() => form.attempt(step));
    }

    form.dialog.addEventListener("input", event => {
        const { name, value } = /** @type {HTMLInputElement} */ (event.target);
        setByUser.add(name);
        if (name === "target")
            enqueue(() => follow(value));
        if (name === "type")
            enqueue(() => followKind(form, "Check"));
    });
    return () => pending;
}
