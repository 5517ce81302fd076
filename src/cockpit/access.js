// SPDX-License-Identifier: LGPL-2.1-or-later
// What the user may do. This only selects the buttons: the daemon asks polkit about each call.

import { NO_QUORUM_TEXT, announceEdit, call, callAsRoot, events, list, readProperties } from "./host.js";
import { currentCluster, redraw } from "./live.js";
import { surroundings } from "./surroundings.js";
import { noteEdited, showError } from "./ui/messages.js";

const ACTIONS = ["configure", "pause", "test", "on-call", "announce", "manage-peers", "manage-trust"];
const NEEDS_QUORUM = /^(Add|Edit|Remove|Enable|Disable|Extend|End|Acknowledge|Unacknowledge|Withdraw|Reinstate|Invite)/;

/** @type {string[]} */
let granted = [];
let hasRoot = false;

/** @param {() => void} onChange */
export async function watchAccess(onChange) {
    await surroundings.watchRoot(isOn => {
        hasRoot = isOn;
        onChange();
    });
    granted = await surroundings.readGranted(ACTIONS);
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
 * Calls a method that needs the action, but changes nothing.
 * @template {Method} M
 * @param {Action} action
 * @param {M} method
 * @param {Arguments<M>} args
 */
export function ask(action, method, ...args) {
    return (needsRoot(action) ? callAsRoot : call)(method, ...args);
}

/**
 * The change is made, so an error here must not pass for its failure.
 * @param {number} version of the configuration
 * @returns {Promise<DocumentWarning[]>} the daemon's warnings about the change that led to it
 */
export const readWarnings = async version => await list("ListWarnings", version).catch(showError) ?? [];

/**
 * The daemon would wait for a quorum first. That helps during an election, but not if the page already shows the loss.
 * @param {Method} method
 */
async function demandQuorum(method) {
    if (NEEDS_QUORUM.test(method) && currentCluster()?.hasQuorum === false && !(await readProperties()).Quorum)
        throw new Error(NO_QUORUM_TEXT);
}

/** @param {Failure} error the change is made, so this is no failure. After a reset, there is nothing to explain. */
function showUnexplained(error) {
    if (error.name !== "org.quptime1.Error.NotInitialized")
        showError(error);
}

/**
 * Calls a method that needs the action. The user sees the daemon's warnings about the change, and what it has edited.
 * @template {Method} M
 * @param {Action} action
 * @param {M} method
 * @param {Arguments<M>} args
 */
export async function change(action, method, ...args) {
    await demandQuorum(method);
    const results = await ask(action, method, ...args).finally(announceEdit).finally(redraw);
    const last = results[results.length - 1];
    const version = typeof last === "number" ? last : 0;
    // Only its author gets the whole answer.
    const [warnings, edited] = await ask(action, "ExplainChange", method, version).catch(showUnexplained) ?? [[], []];
    events.dispatchEvent(new CustomEvent("warned", { detail: warnings }));
    noteEdited(edited);
    return results;
}
