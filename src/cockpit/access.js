// SPDX-License-Identifier: LGPL-2.1-or-later
// What the user may do. This only selects the buttons: the daemon asks polkit about each call.

import { announceChange, call, callAsRoot, run } from "./host.js";
import { redraw } from "./live.js";

const ACTIONS = ["configure", "pause", "test", "on-call", "announce", "manage-trust"];
const PRINT_GRANTED = 'for a; do if pkcheck -a "org.quptime1.$a" -p $$ >&2; then echo "$a"; fi & done; wait';

const session = cockpit.dbus(null, { bus: "internal" });
/** @type {string[]} */
let granted = [];
let isAdministrator = false;

async function readAdministrativeAccess() {
    const [{ v: method }] =
        await session.call("/superuser", "org.freedesktop.DBus.Properties", "Get", ["cockpit.Superuser", "Current"]);
    isAdministrator = method !== "none" && method !== "init";
}

/** @param {() => void} onChange */
export async function watchAccess(onChange) {
    session.subscribe({ path: "/superuser" }, () => readAdministrativeAccess().then(onChange));
    await readAdministrativeAccess();
    const output = await run(["sh", "-c", PRINT_GRANTED, "sh", ...ACTIONS]);
    granted = output.split("\n").filter(Boolean);
}

/**
 * A granted action runs as the user, so that the journal has the name.
 * @param {Action} action
 */
export const needsRoot = action => isAdministrator && !granted.includes(action);
/** @param {Action} action */
export const may = action => isAdministrator || granted.includes(action);
export const mayOnlyRead = () => !isAdministrator && granted.length === 0;

/**
 * Calls a method that needs the action.
 * @param {Action} action
 * @param {string} method
 * @param {unknown[]} args
 */
export function change(action, method, ...args) {
    const send = needsRoot(action) ? callAsRoot : call;
    return send(method, ...args).finally(announceChange).finally(redraw);
}
