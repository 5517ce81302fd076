// SPDX-License-Identifier: LGPL-2.1-or-later
// An edit names the revision that its form shows, so the daemon refuses it after another user's edit.

/** @typedef {import("./form.js").Form} Form */

/**
 * After a conflict, the form shows what the other user has changed, and keeps what this one has typed.
 * @template {Row} T
 * @param {T} row the values with which the form begins
 * @param {() => Promise<T>} read them again
 * @param {(shown: T, form: Form) => Promise<unknown>} save must send shown.revision
 * @returns {(values: Row, form: Form) => Promise<unknown>} the form's submit()
 */
export function savingOnto(row, read, save) {
    let shown = row;
    return (_, form) => save(shown, form).catch(async error => {
        if (error.name === "org.quptime1.Error.Conflict") {
            shown = await read();
            form.rebase(shown);
        }
        throw error;
    });
}
