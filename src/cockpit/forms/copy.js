// SPDX-License-Identifier: LGPL-2.1-or-later
// The form for a copy of a check or an alert. The browser has no stored secret, so the user enters it again.

import { formFieldsOf } from "./object.js";

/** A URL whose key or login the daemon has hidden, as in "https://example.com/route?api_key=***". */
const MASKED_URL = /:\/\/\S*\*\*\*/;
const MASK_HELP = "Its key or password is not copied. Enter that in place of ***";

/** @param {unknown} value */
const isMasked = value => typeof value === "string" && MASKED_URL.test(value);

/**
 * The fields, and the values to begin with. A beat check needs no secret, because it gets a new token.
 * @param {import("./object.js").Noun} noun
 * @param {Row} row the original
 */
export async function copyOf(noun, row) {
    const again = { required: true, example: "Enter it again", lacksCopiedSecret: true };
    const fields = (await formFieldsOf(noun, row)).map(field => {
        if (isMasked(row[field.name]))
            return { ...field, help: MASK_HELP, isUnfolded: true };
        return row[field.name]?.kept && row.type !== "beat" ? { ...field, ...again } : field;
    });
    // The token of an owner could remove the copy.
    const copied = fields.filter(field => field.name !== "owner" && !row[field.name]?.kept &&
        row[field.name] !== field.default);
    const values = Object.fromEntries(copied.flatMap(field => field.parts ?? field.name)
        .map(name => [name, row[name]]));
    return { fields, values: { ...values, type: row.type, name: `${row.name}-copy` } };
}

/** @param {import("./form.js").Form} form */
export function requireSecrets(form) {
    const missing = form.controls.find(({ field, input, isEmpty }) =>
        field.secret && field.required && isEmpty && !input?.disabled);
    const error = new Error("A secret is not copied. Enter it again, or choose None");
    if (missing)
        throw Object.assign(error, { field: missing.field.name });
    const masked = form.controls.find(({ element, value }) => !element.hidden && isMasked(value));
    if (masked)
        throw Object.assign(new Error("Enter the key or password in place of ***"), { field: masked.field.name });
}
