// SPDX-License-Identifier: LGPL-2.1-or-later
// A form in a dialog. After an error, it stays open with all that was typed.

import { call } from "../host.js";
import { el, update } from "../ui/dom.js";
import { clearMessages, showMessage } from "../ui/messages.js";
import { actions, button, callout, whileBusy } from "../ui/parts.js";
import { Control, isSame } from "./control.js";

/**
 * @typedef {object} FormSpec
 * @property {string} title
 * @property {Content} [intro]
 * @property {Field[]} [fields]
 * @property {Row} [values]
 * @property {string} verb the label of the main button
 * @property {boolean} [isDangerous]
 * @property {(values: Row, form: Form) => Promise<unknown>} [submit] returns false to keep the form open
 */

/**
 * An error of the page has its field as its cause. The daemon knows the parts of its own errors.
 * @param {Error} error
 * @returns {Promise<Row>}
 */
async function partsOf({ name, message, cause }) {
    if (!name?.startsWith("org.quptime1.Error."))
        return { field: cause, fact: message };
    const [parts] = await call("ExplainError", message).catch(() => [{}]);
    return parts;
}

export class Form {
    /** @param {FormSpec} spec */
    constructor(spec) {
        /** @type {Control[]} */
        this.controls = [];
        this.spec = spec;
        this.everyday = el("div");
        this.folded = el("details");
        this.outcome = el("div", { class: "outcome", role: "status" });
        this.mainButton = el("button", { class: spec.isDangerous ? "primary danger" : "primary" }, spec.verb);
        this.cancelButton = button("Cancel", () => this.dialog.close(), "quiet");

        /** @type {HTMLDialogElement} */
        this.dialog = el("dialog", { "aria-label": spec.title }, el("form", {},
            el("h2", {}, spec.title),
            el("div", { class: "body" }, spec.intro, this.everyday, this.folded),
            this.outcome,
            actions(this.mainButton, spec.submit && this.cancelButton)));
        this.dialog.addEventListener("close", () => this.dialog.remove());
        this.dialog.addEventListener("submit", event => {
            event.preventDefault();
            whileBusy(this.mainButton, () => this.attempt(() => this.submit()));
        });
        this.setFields(spec.fields ?? [], spec.values ?? {});
    }

    /** @param {Field[]} fields @param {Row} values */
    setFields(fields, values) {
        const focused = this.controls.find(control => control.input === document.activeElement);
        this.arrange(fields.map(field => new Control(field, values[field.name])));
        this.outcome.replaceChildren();
        if (focused)
            this.control(focused.field.name)?.input?.focus();
    }

    /** @param {Control[]} controls */
    arrange(controls) {
        const folded = controls.filter(control => control.field.everyday === false);
        const everyday = controls.filter(control => !folded.includes(control));
        this.controls = controls;
        this.everyday.replaceChildren(...everyday.map(control => control.element));
        this.folded.replaceChildren(el("summary", {}, "More settings"), ...folded.map(control => control.element));
        this.folded.hidden = folded.length === 0;
    }

    /** @param {string} name */
    control(name) {
        return this.controls.find(control => control.field.name === name);
    }

    /** @param {(control: Control) => boolean} isWanted @returns {Row} */
    values(isWanted = control => !control.isEmpty) {
        return Object.fromEntries(this.controls.filter(isWanted).map(control => [control.field.name, control.value]));
    }

    changes() {
        return this.values(control => control.isChanged);
    }

    /**
     * Shows another user's edit, but keeps this user's changes.
     * @param {Row} row
     */
    rebase(row) {
        this.arrange(this.controls.map(old => old.isChanged ? old : new Control(old.field, row[old.field.name])));
        for (const control of this.controls) {
            const theirs = row[control.field.name];
            if (!isSame(theirs, control.initial)) {
                const value = control.field.secret ? "this field" : JSON.stringify(theirs ?? "");
                control.showWarnings([`Another user set ${value}. Saving overwrites that.`]);
            }
        }
    }

    async submit() {
        if (await this.spec.submit?.(this.values(), this) !== false)
            this.dialog.close();
    }

    /** @param {() => Promise<unknown>} action */
    async attempt(action) {
        this.controls.forEach(control => control.showProblem(""));
        this.outcome.replaceChildren();
        await action().catch(error => this.showError(error));
    }

    /**
     * A warning without a field in this form follows the content.
     * @param {Content} content
     * @param {Row[]} warnings
     */
    showOutcome(content, warnings) {
        const general = warnings.filter(warning => !this.control(warning.field));
        update(this.outcome, [content, general.map(warning => callout("notice", warning.text))]);
        for (const control of this.controls)
            control.showWarnings(warnings.filter(({ field }) => field === control.field.name).map(({ text }) => text));
        this.dialog.querySelector(".field:has(.callout)")?.scrollIntoView({ block: "nearest" });
    }

    /** @param {Error} error */
    async showError(error) {
        const { field, fact } = await partsOf(error);
        const message = error.message;
        const control = this.control(field);
        if (!this.dialog.open) {
            showMessage(message, "bad");
        } else if (control) {
            control.showProblem(fact);
            control.input?.focus();
            control.element.scrollIntoView({ block: "nearest" });
        } else {
            update(this.outcome, callout("bad", field || !fact ? message : fact));
        }
    }
}

/** @param {FormSpec} spec */
export function openForm(spec) {
    const form = new Form(spec);
    clearMessages();
    document.querySelector("dialog")?.remove();
    document.body.append(form.dialog);
    form.dialog.showModal();
    if (spec.isDangerous)
        form.cancelButton.focus();
    else
        (form.controls.find(control => control.input)?.input ?? form.mainButton).focus();
    return form;
}
