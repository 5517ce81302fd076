// SPDX-License-Identifier: LGPL-2.1-or-later
// The name of a new check follows its target, until the user sets it. Only a connection string changes the kind:
// under "Monitor a URL", HOST:PORT is a URL, because a TCP check would stay up while that service answers with errors.

import { call } from "../host.js";
import { followConnectionString } from "./connection-string.js";
import { followKind } from "./object.js";

/**
 * @param {import("./form.js").Form} form
 * @returns {() => Promise<void>} waits until the form has caught up with the typing
 */
export function followTarget(form) {
    let isNamedByUser = false;
    let pending = Promise.resolve();

    /** @param {string} target */
    async function follow(target) {
        if (target !== form.control("target")?.input?.value) // the user has typed on
            return;
        const [, name] = await call("SuggestCheck", target.trim());
        const input = form.control("name")?.input;
        if (!input || !name || isNamedByUser)
            return;
        input.value = name;
        if (input === document.activeElement && input instanceof HTMLInputElement) // typing replaces it, as after Tab
            input.select();
    }

    /** @param {() => Promise<void>} step */
    function enqueue(step) {
        pending = pending.then(() => form.attempt(step));
    }

    form.dialog.addEventListener("input", event => {
        const { name, value } = /** @type {HTMLInputElement} */ (event.target);
        if (name === "name")
            isNamedByUser = true;
        if (name === "target")
            enqueue(() => follow(value));
        if (name === "type")
            enqueue(() => followKind(form, "Check"));
    });
    followConnectionString(form, enqueue);
    return () => pending;
}
