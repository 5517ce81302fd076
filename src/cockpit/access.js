// SPDX-License-Identifier: LGPL-2.1-or-later
// What the user may do. This only selects the buttons: the daemon asks polkit about each call.

import { announceEdit, call, callAsRoot, run } from "./host.js";
import { redraw } from "./live.js";

const ACTIONS = ["configure", "pause", "test", "on-call", "announce", "manage-trust"];
const PRINT_GRANTED = 'for a; do if pkcheck -a "org.quptime1.$a" -p $$ >&2; then echo "$a"; fi & done; wait';

const session = cockpit.dbus(null, { bus: "internal" });
/** @type {string[]} */
let granted = [];
let hasRoot = false;

async function readAdministrativeAccess() {
    const [{ v: method }] =
        await session.call("/superuser", "org.freedesktop.DBus.Properties", "Get", ["cockpit.Superuser", "Current"]);
    hasRoot = method !== "none" && method !== "init";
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
export const needsRoot = action => hasRoot && !granted.includes(action);
/** @param {Action} action */
export const may = action => hasRoot || granted.includes(action);
export const isAdministrator = () => hasRoot;
export const mayOnlyRead = () => !hasRoot && granted.length === 0;

/**
 * The text of the daemon's error is for a terminal. This adds its field, its fact and its remedy.
 * @param {Error} error
 * @returns {Promise<never>}
 */
async function throwWithParts(error) {
    const isOfDaemon = error.name?.startsWith("org.quptime1.Error.");
    const [parts] = isOfDaemon ? await call("ExplainError", error.message).catch(() => []) : [];
    throw Object.assign(error, parts);
}

/**
 * Calls a method that needs the action.
 * @param {Action} action
 * @param {string} method
 * @param {unknown[]} args
 */
export function change(action, method, ...args) {
    const send = needsRoot(action) ? callAsRoot : call;
    return send(method, ...args).catch(throwWithParts).finally(announceEdit).finally(redraw);
}
