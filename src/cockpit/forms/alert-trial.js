// SPDX-License-Identifier: LGPL-2.1-or-later
// An alert's form sends a test to a new or changed destination before it saves. The daemon says which fields are the
// destination, and for which kinds the form must ask first. It also keeps the result with the saved alert.

import { change, may } from "../access.js";
import { fieldsOf } from "../objects.js";
import { update } from "../ui/dom.js";
import { callout } from "../ui/parts.js";
import { sentenceOf } from "../ui/words.js";
import { isSame } from "./control.js";
import { addTryButton } from "./object.js";

/** @param {TestResult} result */
export const outcomeText = ({ delivered, answer, fact }) =>
    `${delivered ? "was delivered" : "failed"}.\n${fact || answer}`;

/** @param {string} kind @returns {Promise<string | undefined>} why a test needs the user's consent */
async function cautionOf(kind) {
    const [{ choices = [], cautions = [] }] = await fieldsOf("Alert", "");
    return cautions[choices.indexOf(kind)];
}

export class AlertTrial {
    /** @param {import("./form.js").Form} form @param {string} id empty for a new alert */
    constructor(form, id) {
        this.form = form;
        this.id = id;
        /** @type {object?} the destination that a test has reached */
        this.reached = null;
        /** @type {object?} the values that the user may now save without a delivered test */
        this.offered = null;

        addTryButton(form, "Send a test", "This really sends a message. Nothing is saved.", () => this.send());
        form.dialog.addEventListener("input", () => this.offer(null));
    }

    get destination() {
        return this.form.values(({ field }) => field.name === "type" || Boolean(field.changes_destination));
    }

    get isDelivered() {
        return isSame(this.reached, this.destination);
    }

    /** Follows the sentence that confirms the save. */
    get remark() {
        return this.isDelivered ? " Its test was delivered." : "";
    }

    /** @param {object?} values @param {string} words follow the verb of the main button */
    offer(values, words = "") {
        this.offered = values;
        this.form.mainButton.replaceChildren(`${this.form.spec.verb} ${words}`.trim());
    }

    /** A form without changes has nothing to save, so it tests the saved alert, which then has the result. */
    call() {
        const { form, id } = this;
        if (id && Object.keys(form.changes()).length === 0 && may("test"))
            return change("test", "TestAlert", id);
        return change("configure", "TryAlert", id, id ? form.changes() : form.values());
    }

    async send() {
        const { form, destination } = this;
        const values = form.values();
        /** @param {Tone} tone @param {string} text */
        const conclude = (tone, text) => {
            const isCurrent = isSame(values, form.values()); // the user may type while a server is slow
            update(form.outcome, isCurrent && callout(tone, text));
            if (isCurrent && tone !== "good")
                this.offer(values, "anyway");
        };

        this.reached = null;
        this.offer(null);
        update(form.outcome, callout("dim", "Sending a test…"));
        try {
            const [[result]] = await this.call();
            this.reached = result.delivered ? destination : null;
            conclude(result.delivered ? "good" : "bad", `The test ${outcomeText(result)}`);
        } catch (error) {
            const { name, fact, message } = /** @type {Failure} */ (error);
            form.outcome.replaceChildren();
            // This host may be unable to send for an alert that works on the other nodes.
            if (name !== "org.quptime1.Error.Refused")
                throw error;
            conclude("notice", sentenceOf(fact || message));
        }
    }

    /** @param {string} kind @returns {Promise<boolean>} false keeps the form open */
    async maySave(kind) {
        const { form } = this;
        const values = form.values();
        const isNew = !this.id || form.controls.some(control => control.isChanged && control.field.changes_destination);
        if (!isNew || this.isDelivered || isSame(values, this.offered))
            return true;

        const caution = await cautionOf(kind);
        if (caution) {
            update(form.outcome, callout("notice", `${caution}. Do you want to send a test first?`));
            this.offer(values, "without a test");
            return false;
        }
        await this.send();
        return this.isDelivered && form.dialog.open && isSame(values, form.values());
    }
}
