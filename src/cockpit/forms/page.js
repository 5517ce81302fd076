// SPDX-License-Identifier: LGPL-2.1-or-later
// Adding and editing a status page. The form lists what becomes public.

import { change } from "../access.js";
import { list, timeZoneName } from "../host.js";
import { el, update } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { countText } from "../ui/words.js";
import { isSame } from "./control.js";
import { openForm } from "./form.js";
import { nameBox, readNames } from "./names.js";
import { rowWithId } from "./object.js";

const LOOKS = "Looks and links";
const SERVING = "Address and times";
const EMPTY_PAGE = { checks: [], tags: [], groups: [], labels: [], links: [], folded: [] };

/** @type {CheckName[]} as they were when the form was opened */
let allChecks = [];
/** @param {string} reference an ID or a name */
const nameOf = reference => allChecks.find(check => check.id === reference)?.name ?? reference;

/** @param {{checks: string[], tags: string[]}} selection @param {CheckName} check */
const selects = ({ checks, tags }, check) =>
    checks.includes(check.id) || checks.includes(check.name) || tags.some(tag => check.tags.includes(tag));

/** @param {Row} page @param {CheckName[]} checks */
export const servicesOf = (page, checks) =>
    checks.filter(check => [page, ...page.groups].some(selection => selects(selection, check)));

/**
 * The public name and the group of each service. Its value maps the name of a check to both.
 * @param {Row[]} groups as they are stored; the form keeps their tags
 * @returns {Maker}
 */
const servicesWidget = groups => (field, value) => {
    const entries = structuredClone(value);
    const content = el("div", { class: "services", role: "group", "aria-label": field.label });
    const byTag = groups.map(group => ({ name: group.name, checks: [], tags: group.tags }));

    /** @param {CheckName} check @param {"label" | "group"} key @param {string} title @param {string} [placeholder] */
    function box(check, key, title, placeholder) {
        /** @param {{target: HTMLInputElement}} event */
        const oninput = event => {
            entries[check.name] = { ...entries[check.name], [key]: event.target.value.trim() };
        };
        const text = entries[check.name]?.[key];
        return el("input", { "aria-label": `${title} of ${check.name}`, value: text, placeholder, oninput });
    }

    /** @param {Row} values */
    function follow({ checks = [], tags = [] }) {
        const services = servicesOf({ checks, tags, groups: byTag }, allChecks);
        update(content, [
            el("p", { class: "small" }, services.length === 0 ? "Choose checks or tags above."
                : `Visitors see the state and the past of ${countText(services.length, "service")}, by these names:`),
            services.map(check => el("div", { "data-key": check.id },
                box(check, "label", "Public name", check.name),
                box(check, "group", "Group", byTag.find(group => selects(group, check))?.name ?? "No group"))),
            tags.length > 0 && el("p", { class: "small notice" }, "A check that gets such a tag later is public too."),
        ]);
    }

    return { content, follow, read: () => structuredClone(entries) };
};

/**
 * A box for each group that the form has at this moment.
 * @param {Row} page as it is stored
 * @returns {Maker}
 */
const foldedWidget = page => (field, value) => {
    const chosen = new Set(value);
    const content = el("div", { class: "actions", role: "group", "aria-label": field.label });

    /** @param {Row} values */
    function follow(values) {
        const { groups } = selectionOf(values, page);
        const boxes = groups.map((/** @type {Row} */ group) => nameBox(group.name, chosen));
        update(content, boxes.length > 0 ? boxes : el("p", { class: "dim" }, "There are no groups."));
    }

    return { content, follow, read: () => [...chosen] };
};

/** @param {Row} page @returns {Field[]} */
const fieldsOf = page => [
    { name: "title", label: "Title", input: "line", example: "Example status" },
    { name: "name", label: "Name", input: "line", required: true, help: "The last part of the page's address" },
    { name: "checks", label: "Checks", input: "commas", refers_to: "checks" },
    { name: "tags", label: "Or tags", input: "commas", refers_to: "tags" },
    {
        name: "labels", label: "Public", input: "line", make: servicesWidget(page.groups),
        help: "Targets, reasons and the names of users and nodes stay private",
    },
    {
        name: "folded", label: "Fold", input: "commas", make: foldedWidget(page),
        help: "A folded group is one row with its worst state, until a visitor opens it",
    },
    {
        name: "language", label: "Language", input: "choice", help: "The translations were made by a machine",
        choices: ["", "de", "fr", "es"], titles: ["English", "Deutsch", "Français", "Español"],
    },
    { name: "description", label: "Description", input: "text", section: LOOKS },
    { name: "links", label: "Links", input: "lines", section: LOOKS, example: "Support=mailto:help@example.org" },
    { name: "logo", label: "Logo", input: "image", section: LOOKS, help: "A small PNG, JPEG or SVG file" },
    { name: "css", label: "Style sheet", input: "file", section: LOOKS },
    { name: "url", label: "Public address", input: "line", section: SERVING, help: "If your own web server serves it" },
    { name: "time_zone", label: "Time zone", input: "line", section: SERVING, default: "UTC" },
    { name: "after", label: "Shortest incident", input: "duration", section: SERVING, help: "Leave out shorter ones" },
];

/** @param {Row} page @returns {Row} the values of its form */
function valuesOf(page) {
    /** @type {Row} */
    const labels = {};
    for (const { check, label } of page.labels)
        labels[nameOf(check)] = { label };
    for (const { name: group, checks } of page.groups)
        checks.map(nameOf).forEach((/** @type {string} */ name) => { labels[name] = { ...labels[name], group }; });
    return {
        ...page,
        labels,
        checks: [...new Set([page, ...page.groups].flatMap(selection => selection.checks).map(nameOf))],
        links: page.links.map((/** @type {Row} */ { text, url }) => `${text}=${url}`),
    };
}

/** @param {Row} values of the whole form @param {Row} page as it is stored @returns {Row} */
function selectionOf({ checks = [], tags = [], labels = {} }, page) {
    const byTag = page.groups.map((/** @type {Row} */ group) => ({ ...group, checks: [] }));
    const tagged = servicesOf({ checks: [], tags, groups: byTag }, allChecks);
    const shown = new Set([...checks, ...tagged.map(({ name }) => name)]);
    /** @type {Map<string, Row>} */
    const groups = new Map(byTag.map((/** @type {Row} */ group) => [group.name, group]));
    for (const check of shown) {
        const name = labels[check]?.group;
        if (name && !groups.has(name))
            groups.set(name, { name, checks: [], tags: [] });
        groups.get(name)?.checks.push(check);
    }
    return {
        checks: checks.filter((/** @type {string} */ check) => !labels[check]?.group),
        groups: [...groups.values()].filter(group => group.checks.length + group.tags.length > 0),
        labels: Object.entries(labels).filter(([, { label }]) => label).map(([check, { label }]) => ({ check, label })),
    };
}

/** @param {Row} changes @param {Row} values @param {Row} page @returns {Row} the fields for the daemon */
function storedFields(changes, values, page) {
    const links = changes.links?.map((/** @type {string} */ line) => {
        const [text, ...url] = line.split("=");
        return { text: text.trim(), url: url.join("=").trim() };
    });
    const selection = ("checks" in changes || "labels" in changes) && selectionOf(values, page);
    /** @type {Row} */
    const fields = { ...changes, ...links && { links }, ...selection };
    if (selection && values.folded?.length > 0) { // the daemon refuses the name of a group that is gone
        const names = selection.groups.map((/** @type {Row} */ group) => group.name);
        fields.folded = values.folded.filter((/** @type {string} */ name) => names.includes(name));
    }
    return fields;
}

export async function addPage() {
    const isFirst = isSame(await list("ListPages"), []);
    allChecks = await readNames();
    openForm({
        title: "Add a status page",
        fields: fieldsOf(EMPTY_PAGE),
        values: { ...valuesOf(EMPTY_PAGE), name: isFirst ? "status" : "", time_zone: await timeZoneName() },
        verb: "Publish",
        async submit(values) {
            await change("configure", "AddPage", storedFields(values, values, EMPTY_PAGE));
            showMessage(`Added the page ${values.name}.`);
        },
    });
}

/** @param {string} id or the name */
export async function editPage(id) {
    const page = rowWithId(await list("ListPages"), id);
    allChecks = await readNames();
    return openForm({
        title: `Edit the page ${page.name}`,
        fields: fieldsOf(page),
        values: valuesOf(page),
        verb: "Save",
        async submit(values, form) {
            if (isSame(form.changes(), {}))
                return;
            const fields = { ...storedFields(form.changes(), values, page), revision: page.revision };
            await change("configure", "EditPage", page.id, fields);
            showMessage(`Saved the page ${values.name}.`);
        },
    });
}
