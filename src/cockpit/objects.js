// SPDX-License-Identifier: LGPL-2.1-or-later
// Reads the settings of checks and alerts, and their fields. Both views and forms show them.

import { list } from "./host.js";

/** @param {"Check" | "Alert"} noun @param {string} kind */
export const fieldsOf = (noun, kind) => /** @type {Promise<Field[]>} */ (list("ListFields", noun.toLowerCase(), kind));

/**
 * Whether the object has a value of its own.
 * @param {Field} field
 * @param {Row} row
 */
export const isSet = (field, row) => !["", "0", "0s", "false", field.default].includes(String(row[field.name] ?? ""));

/** @template {Named} T @param {T[]} rows @param {string} id or the name */
export function rowWithId(rows, id) {
    const found = rows.find(row => row.id === id) ?? rows.find(row => row.name === id);
    if (!found)
        throw new Error("Another user has removed this entry.");
    return found;
}

/** @param {string} id */
export const readCheck = async id => rowWithId(await list("FindChecks", id), id);
