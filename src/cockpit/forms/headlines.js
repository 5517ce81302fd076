// SPDX-License-Identifier: LGPL-2.1-or-later
// Says before a change which headlines visitors will read. The daemon plans the change, and compares its pages.

import { ask } from "../access.js";
import { list } from "../host.js";
import { el, update } from "../ui/dom.js";
import { callout } from "../ui/parts.js";
import { sentenceOf } from "../ui/words.js";
import { addHeadlines, followDraft, headlineRows } from "./preview.js";

/** @typedef {{method: Method} & Partial<ChangeDraft>} Draft */

/**
 * An error must not prevent the change, but must not pass for "no effect" either.
 * @param {Action} action
 * @param {Draft} draft
 * @returns {Promise<HTMLElement[]>} empty if no headline changes
 */
export async function readHeadlines(action, { method, ...change }, when = "") {
    try {
        if ((await list("ListPages")).length === 0)
            return [];
        const [previews] = await ask(action, "PreviewChange", method, change);
        return headlineRows(previews, when);
    } catch (error) {
        const { fact, message } = /** @type {Failure} */ (error);
        return [callout("notice", `The effect on the status pages is not known. ${sentenceOf(fact || message)}`)];
    }
}

/**
 * Thousands may be selected, so this asks only about the public ones.
 * @param {Action} action
 * @param {Method} method
 * @param {Named[]} checks
 */
export async function readHeadlinesOfChecks(action, method, checks) {
    const shown = new Set((await list("ListPublicChecks")).map(({ id }) => id));
    const targets = checks.map(({ id }) => id).filter(id => checks.length === 1 || shown.has(id));
    return targets.length > 0 ? readHeadlines(action, { method, targets }) : [];
}

/**
 * For a form whose values decide the effect.
 * @param {import("./form.js").Form} form
 * @param {Action} action
 * @param {() => {draft: Draft, when?: string} | null} read null: the form changes no page yet
 */
export function followHeadlines(form, action, read) {
    const headlines = addHeadlines(form);
    followDraft(form, read,
        async wanted => update(headlines, wanted && await readHeadlines(action, wanted.draft, wanted.when)));
}

/** @param {HTMLElement[]} rows of readHeadlines(), for the intro of a question */
export const headlinesBlock = rows => rows.length > 0 && el("div", { class: "stack" }, rows);
