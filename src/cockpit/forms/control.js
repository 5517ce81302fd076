// SPDX-License-Identifier: LGPL-2.1-or-later
// One field of a form: its label, widget, help and error.

import { el, update } from "../ui/dom.js";
import { errorContent } from "../ui/messages.js";
import { callout } from "../ui/parts.js";
import { makeWidget } from "./widgets.js";

/** @param {unknown} a @param {unknown} b */
export const isSame = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** @template {object} T @param {T} stored @param {Partial<T>} wanted @returns {Row} the wanted values that differ */
export const changesFrom = (stored, wanted) =>
    Object.fromEntries(Object.entries(wanted).filter(([key, value]) => !isSame(value, Reflect.get(stored, key))));

/** @param {Row} row @param {Field} field */
export const valueIn = (row, field) => field.parts?.map(name => row[name] ?? []) ?? row[field.name];

/** @param {string} duration such as "0" or "0m0s" */
const isZero = duration => duration.startsWith("0") && !/[1-9]/.test(duration);

export class Control {
    /** @param {Field} field @param {Row} row */
    constructor(field, row) {
        const initial = valueIn(row, field);
        const id = `field-${field.name}`;
        this.field = field;
        this.initial = initial;
        this.widget = makeWidget(field, initial, {
            id,
            name: field.name,
            autocomplete: "off",
            autocapitalize: "off",
            spellcheck: "false",
            "aria-required": field.required,
            "aria-describedby": `${id}-problem ${id}-help`,
        });
        this.untouched = this.widget.read();
        this.problem = el("div", { id: `${id}-problem`, class: "small bad", role: "alert" });

        const mark = field.required && el("span", { class: "bad", "aria-hidden": true }, " *");
        this.element = el("div", { class: "field", "data-input": field.input },
            el("label", { for: id }, field.label, mark),
            el("div", {},
                this.widget.content,
                this.problem,
                el("p", { id: `${id}-help`, class: "small dim" }, field.help)));
        this.element.addEventListener("input", () => this.showProblem(""));
    }

    get input() {
        return /** @type {HTMLInputElement?} */ (this.element.querySelector("input, select, textarea"));
    }

    get isChanged() {
        return !isSame(this.widget.read(), this.untouched);
    }

    get isEmpty() {
        return this.widget.read().length === 0;
    }

    /** An untouched value stays exact, although a text box changes its line ends. */
    get value() {
        return this.isChanged ? this.widget.read() : this.initial ?? this.untouched;
    }

    /** @returns {[string, any][]} the fields of the daemon that it sets */
    get entries() {
        return this.field.parts?.map((name, index) => [name, this.value[index]]) ?? [[this.field.name, this.value]];
    }

    /** The daemon stores no duration of 0, so it would take the default in silence. */
    refuseZero() {
        const { name, input, default: usual = "" } = this.field;
        if (input === "duration" && /[1-9]/.test(usual) && this.isChanged && isZero(this.value))
            throw Object.assign(new Error(`0 would mean the default, ${usual}; enter a longer time`), { field: name });
    }

    /** @param {string} text "" removes it */
    showProblem(text) {
        const [sentence, ...excerpt] = text.split("\n");
        this.annotate([errorContent(sentence), excerpt.length > 0 && el("pre", {}, excerpt.join("\n"))], text !== "");
    }

    /** @param {string[]} texts */
    showWarnings(texts) {
        this.annotate(texts.map(text => callout("notice", text)), false);
    }

    /** @param {Content} content @param {boolean} isInvalid */
    annotate(content, isInvalid) {
        update(this.problem, content);
        this.input?.setAttribute("aria-invalid", String(isInvalid));
        if (this.problem.hasChildNodes())
            this.unfold();
    }

    unfold() {
        this.element.closest("details")?.setAttribute("open", "");
    }
}
