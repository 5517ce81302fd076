// SPDX-License-Identifier: LGPL-2.1-or-later
// A form that edits or removes something names it as its subject. Form then acts only on what the user has seen.

import { change } from "../access.js";
import { readProperties } from "../host.js";
import { currentCluster } from "../live.js";
import { el } from "../ui/dom.js";
import { callout } from "../ui/parts.js";
import { sentenceOf, shortDuration } from "../ui/words.js";
import { isSame } from "./control.js";

/**
 * @typedef {object} Subject
 * @property {string} name such as "The check web"
 * @property {Row} shown the values with which the form begins
 * @property {() => Promise<Row>} read them again
 * @property {Pick<Field, "name" | "label" | "input">[]} fields those to compare
 */

/**
 * What a form says about its subject, such as the effects of a removal. These change with other objects too.
 * @typedef {object} Facts
 * @property {Content} shown
 * @property {(now: Row) => Content | Promise<Content>} read
 */

const CHANGES_SHOWN = 8;
const VALUE_MAX_CHARS = 60;

/** @param {Record<string, string>} labels by the names of the fields @returns {Subject["fields"]} */
export const labelled = labels => Object.entries(labels).map(([name, label]) => ({ name, label, input: "line" }));

/** @param {Subject["fields"]} fields @param {Row} shown @param {Row} now */
const changedFields = (fields, shown, now) => fields.filter(({ name }) => !isSame(shown[name], now[name]));

/** @param {Subject} subject @param {Row} shown @param {Row} now only a revision tells of a new secret */
export const hasChanged = ({ fields }, shown, now) =>
    shown.revision !== now.revision || changedFields(fields, shown, now).length > 0;

/** @param {unknown} value @param {Field["input"]} input @returns {string?} null: it is a secret, or a table */
function valueText(value, input) {
    if (Array.isArray(value) ? typeof value[0] === "object" : typeof value === "object")
        return null;
    const text = Array.isArray(value) ? value.join(", ") : String(value ?? "");
    if (typeof value === "boolean")
        return value ? "yes" : "no";
    if (text.length > VALUE_MAX_CHARS)
        return `${[...text].slice(0, VALUE_MAX_CHARS).join("")}…`;
    return (input === "duration" ? shortDuration(text) : text) || "(none)";
}

/** @param {Subject} subject @param {Row} shown @param {Row} now @param {string} verb of the main button */
export function conflictBlock({ name, fields }, shown, now, verb) {
    const lines = changedFields(fields, shown, now).map(field => {
        const [from, to] = [shown, now].map(row => valueText(row[field.name], field.input));
        const isTold = from && to && from !== to && field.name in shown;
        return isTold ? `${field.label}: ${from} → ${to}` : `${field.label}: changed`;
    });
    const rest = lines.length > CHANGES_SHOWN ? [`and ${lines.length - CHANGES_SHOWN} more`] : [];
    return callout("bad", [
        `${sentenceOf(name)} was changed in the meantime, so nothing is done yet. Review it, and choose ${verb} again.`,
        [...lines.slice(0, CHANGES_SHOWN), ...rest].map(line => el("span", { class: "edited" }, line)),
    ]);
}

/** @param {string} verb of the main button */
export const newFactsBlock = verb =>
    callout("bad", `The effects have changed, so nothing is done yet. Review them, and choose ${verb} again.`);

/** A daemon of LEVEL_MIN takes a revision only with the edit of a check, an alert or a page. */
const takesRevisions = () => currentCluster()?.node.SettingsRevision !== undefined;

/** @param {Row} shown @returns {{revision?: number}} for the fields of an edit */
export const revisionOf = ({ revision }) => takesRevisions() && revision > 0 ? { revision } : {};

/**
 * @param {Action} action
 * @param {"Check" | "Alert" | "Window" | "Page" | "Node"} noun
 * @param {string} id
 * @param {Row} shown
 */
export const removeAsShown = (action, noun, id, shown) => takesRevisions()
    ? change(action, `Remove${noun}IfUnchanged`, id, shown.revision) : change(action, `Remove${noun}`, id);

/**
 * The settings of the cluster share one revision.
 * @param {Record<string, string>} labels
 * @param {(node: Properties) => Row | Promise<Row>} valuesOf
 * @returns {Promise<Subject>}
 */
export async function settingsSubject(labels, valuesOf) {
    async function read() {
        const node = await readProperties();
        return { ...await valuesOf(node), revision: node.SettingsRevision };
    }
    return { name: "a setting of the cluster", shown: await read(), read, fields: labelled(labels) };
}
