// SPDX-License-Identifier: LGPL-2.1-or-later
// Says before a removal, a rename or an alert's new key what else it affects. The daemon plans the change, and
// words its warnings.

import { ask } from "../access.js";
import { el } from "../ui/dom.js";
import { callout } from "../ui/parts.js";
import { sentenceOf } from "../ui/words.js";

const GRAVE_FIELDS = ["incidents", "overwritten"]; // as in model/warning-fields.h

/** @param {DocumentWarning} warning */
const isGrave = ({ field }) => GRAVE_FIELDS.includes(field);

/** @param {DocumentWarning[]} warnings */
const effectsBlock = warnings => warnings.length > 0 &&
    el("div", { class: "stack effects" }, warnings.map(({ fact }) => callout("notice", `${sentenceOf(fact)}.`)));

/**
 * An error must not prevent the removal, but must not pass for "no effect" either.
 * @param {Action} action
 * @param {Method} method
 * @param {string[]} targets
 * @returns {Promise<Content>} for the intro of the question
 */
export function readRemovalEffects(action, method, targets) {
    return ask(action, "PreviewWarnings", method, { targets }).then(
        ([warnings]) => warnings.length > 0 && [el("p", {}, "After the removal:"), effectsBlock(warnings)],
        error => callout("notice", `The other effects are not known. ${sentenceOf(error.message)}`));
}

/**
 * A new name that has other effects takes a second press of the main button. So does an edit after which an alert
 * can no longer end its incidents, and one that a pipeline will undo.
 * @param {import("./form.js").Form} form
 * @param {Action} action
 * @param {Method} method
 * @param {string} id
 * @param {boolean} hasOwner
 * @returns {() => Promise<boolean>} for submit(); false keeps the form open
 */
export function guardEdit(form, action, method, id, hasOwner = false) {
    const { verb } = form.spec;
    let isExplained = false;

    function forget() {
        isExplained = false;
        form.outcome.replaceChildren();
        form.mainButton.replaceChildren(verb);
    }

    /** @param {string} intro @param {DocumentWarning[]} warnings */
    function explain(intro, warnings) {
        isExplained = true;
        form.showOutcome([el("p", {}, intro), effectsBlock(warnings)], []);
        form.mainButton.replaceChildren(`${verb} anyway`);
        form.dialog.addEventListener("input", forget, { once: true });
    }

    /** @param {Row} fields @returns {Promise<DocumentWarning[]>} */
    const preview = fields => ask(action, "PreviewWarnings", method, { targets: [id], fields })
        .then(([warnings]) => warnings, () => []); // the change itself reports what is wrong

    return async () => {
        if (isExplained)
            return true;
        const changes = form.changes();
        const movesAlert = method === "EditAlert" &&
            form.controls.some(control => control.isChanged && control.field.changes_destination);
        const ofName = changes.name ? (await preview({ name: changes.name })).filter(each => !isGrave(each)) : [];
        const grave = movesAlert || hasOwner ? (await preview(changes)).filter(isGrave) : [];
        if (grave.length > 0)
            explain("Nothing is saved yet.", [...ofName, ...grave]);
        else if (ofName.length > 0)
            explain("Nothing is saved yet. With the new name:", ofName);
        return !isExplained;
    };
}
