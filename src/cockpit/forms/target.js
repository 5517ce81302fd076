// SPDX-License-Identifier: LGPL-2.1-or-later
// The name of a new check follows its target, until the user sets it. Only a scheme or the port of MySQL
// changes the kind. Any other HOST:PORT is a URL, because a TCP check stays up while a service answers with errors.

import { call } from "../host.js";
import { followConnectionString, onWholeTarget } from "./connection-string.js";
import { fieldsOfNew, followKind } from "./object.js";

const SCHEME_OF_A_KIND = /^\s*(tcp|udp|tls|dns|icmp):\/\/([^/\s]+)\/?\s*$/i;

/**
 * "tcp://db:5432" is the tcp check of db:5432. The daemon splits the schemes that may have a login.
 * @param {import("./form.js").Form} form
 * @param {string} target
 */
async function followScheme(form, target) {
    const [, kind, address] = SCHEME_OF_A_KIND.exec(target) ?? [];
    const [choice, input] = ["type", "target"].map(name => form.control(name)?.input);
    if (!kind || !choice || input?.value !== target)
        return;
    choice.value = kind.toLowerCase();
    input.value = address;
    await followKind(form, "Check");
}

/**
 * MySQL blocks a host whose probes do not log in. The kind stays if the user has set a field that mysql lacks.
 * @param {import("./form.js").Form} form
 * @param {string} target
 */
async function followPort(form, target) {
    const [type] = await call("SuggestCheck", target.trim());
    if (type !== "mysql" || target.includes("://"))
        return;
    const names = (await fieldsOfNew("Check", type)).map(field => field.name);
    const losesField = form.controls.some(control => control.isChanged && !names.includes(control.field.name));
    const choice = form.control("type")?.input;
    if (choice?.value !== "http" || losesField || target !== form.control("target")?.input?.value)
        return;
    choice.value = type;
    await followKind(form, "Check");
}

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
    onWholeTarget(form, target => enqueue(() => followScheme(form, target)));
    onWholeTarget(form, target => enqueue(() => followPort(form, target)));
    followConnectionString(form, enqueue); // last, because each step removes the error of the one before
    return () => pending;
}
