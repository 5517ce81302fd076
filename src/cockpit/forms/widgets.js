// SPDX-License-Identifier: LGPL-2.1-or-later
// One widget for each input of ListFields(). The daemon parses and validates what they read.

import { el } from "../ui/dom.js";
import { namesWidget } from "./names.js";

const FILE_MAX_BYTES = 1024 * 1024; // more than any field takes, so the daemon rejects a file that is cut

/** @typedef {(field: Field, value: any, attributes: Row) => Widget} Maker */

/**
 * "1h0m0s" becomes "1h".
 * @param {string} duration
 */
export const shortDuration = duration => duration.replace(/m0s$/, "m").replace(/h0m$/, "h");

/** @param {Field} field @param {string} text @param {Row} attributes */
function textBox(field, text, attributes) {
    const hasLines = ["text", "lines", "file"].includes(field.input);
    const box = hasLines ? el("textarea", { ...attributes, rows: 3 }) : el("input", attributes);
    box.placeholder = field.default || field.example || "";
    box.value = text;
    return box;
}

/** @param {{value: string}} box @param {Field} field */
function filePicker(box, field) {
    const picker = el("input", { type: "file", "aria-label": `${field.label}: read a file` });
    picker.onchange = () => picker.files?.[0]?.slice(0, FILE_MAX_BYTES).text().then(text => { box.value = text; });
    return picker;
}

/** @type {Maker} */
function textWidget(field, value, attributes) {
    const box = textBox(field, String(value || ""), attributes);
    // Pasting and phones add spaces. They have a meaning only in optional texts, such as a pattern.
    const isTrimmed = field.required || field.input === "duration";
    const read = () => isTrimmed ? box.value.trim() : box.value;
    return { content: [box, field.input === "file" && filePicker(box, field)], read };
}

/** @type {Maker} */
function durationWidget(field, value, attributes) {
    return textWidget(field, value === "0s" ? "" : shortDuration(value ?? ""), attributes);
}

/** @type {Maker} */
function listWidget(field, value, attributes) {
    const isLines = field.input === "lines";
    const box = textBox(field, [value ?? []].flat().join(isLines ? "\n" : ", "), attributes);
    return { content: box, read: () => box.value.split(isLines ? "\n" : ",").map(word => word.trim()).filter(Boolean) };
}

/** @type {Maker} */
function boolWidget(field, value, attributes) {
    const box = el("input", { ...attributes, type: "checkbox", checked: value ?? field.default === "true" });
    return { content: box, read: () => box.checked };
}

/** @type {Maker} */
function choiceWidget(field, value, attributes) {
    const { choices = [], titles = [] } = field;
    const chosen = value || field.default || choices[0];
    const select = el("select", attributes, [...new Set([...choices, chosen])].map((choice, index) =>
        el("option", { value: choice, selected: choice === chosen }, titles[index] ?? choice)));
    return { content: select, read: () => select.value };
}

/** @type {Maker} */
function timeWidget(field, value, attributes) {
    const box = el("input", { ...attributes, type: "datetime-local" });
    return { content: box, read: () => box.value && new Date(box.value).toISOString() };
}

/**
 * The value is {kept: true}, {credential: NAME} or empty.
 * @type {Maker}
 */
function secretWidget(field, value, attributes) {
    const box = textBox(field, value?.credential ?? "", { ...attributes, autocomplete: "new-password" });
    const source = el("select", { "aria-label": `${field.label}: source` },
        el("option", { value: "secret" }, "Secret"),
        field.credential && el("option", { value: "credential", selected: Boolean(value?.credential) }, "Credential"),
        (value?.kept || field.example) && el("option", { value: "none" }, "None"));
    /** @type {Row} */
    const placeholders = {
        secret: value?.kept ? "Unchanged" : box.placeholder,
        credential: "Name of a systemd credential",
        none: "",
    };

    function showSource() {
        box.setAttribute("type", source.value === "secret" ? "password" : "text");
        box.placeholder = placeholders[source.value];
        box.disabled = source.value === "none";
    }

    function read() {
        if (!box.value)
            return value?.kept && !box.disabled ? value : "";
        return source.value === "credential" ? { credential: box.value } : box.value;
    }

    source.onchange = () => {
        box.value = "";
        showSource();
    };
    showSource();
    const line = el("div", { class: "secret" }, box, source.length > 1 && source);
    return { content: [line, field.input === "file" && filePicker(box, field)], read };
}

/** @type {Record<string, Maker>} */
const MAKERS = {
    bool: boolWidget,
    choice: choiceWidget,
    commas: listWidget,
    duration: durationWidget,
    lines: listWidget,
    time: timeWidget,
};

/** @type {Maker} */
export function makeWidget(field, value, attributes) {
    if (field.refers_to)
        return namesWidget(field, value ?? []);
    const make = field.secret ? secretWidget : MAKERS[field.input] ?? textWidget;
    return make(field, value, attributes);
}
