// SPDX-License-Identifier: LGPL-2.1-or-later
// The services of a status page that a second check degrades. There is always an empty row for one more.

import { el } from "../ui/dom.js";

const LIST_ID = "degrader-names";

/** @param {CheckName[]} checks @returns {Maker} */
export const degradersWidget = checks => (field, value) => {
    const suggestions = el("datalist", { id: LIST_ID });
    const content = el("div", { class: "links", role: "group", "aria-label": field.label }, suggestions);
    /** @type {{check: HTMLInputElement, by: HTMLInputElement}[]} */
    const rows = [];

    /** @param {string} placeholder @param {string | undefined} reference an ID or a name */
    const input = (placeholder, reference) => el("input", {
        "aria-label": `${placeholder} ${rows.length + 1}`, placeholder, list: LIST_ID,
        value: checks.find(check => check.id === reference)?.name ?? reference,
    });

    /** @param {Partial<PageDegrader>} entry */
    function addRow(entry) {
        const row = { check: input("Shown check", entry.check), by: input("Second check", entry.by) };
        rows.push(row);
        content.append(row.check, row.by);
    }

    const read = () => rows.map(row => ({ check: row.check.value.trim(), by: row.by.value.trim() }))
        .filter(({ check, by }) => check || by);

    // A cluster can have thousands of checks, and most edits never come here.
    const suggest = () => suggestions.append(...checks.map(({ name }) => el("option", { value: name })));
    content.addEventListener("focusin", suggest, { once: true });
    content.oninput = () => {
        if (read().length === rows.length)
            addRow({});
    };
    [...value ?? [], {}].forEach(addRow);
    return { content, read };
};
