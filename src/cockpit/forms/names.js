// SPDX-License-Identifier: LGPL-2.1-or-later
// Chooses among the nodes, checks or tags. A long list gets a search.

import { currentCluster } from "../live.js";
import { el, update } from "../ui/dom.js";

const OFFERED_MAX = 12;

/** @param {Field["refers_to"]} what @returns {Row[]} */
function existing(what) {
    const summary = currentCluster()?.summary;
    if (what === "tags")
        return summary?.checks.flatMap(check => check.tags).map(name => ({ name })) ?? [];
    return (what === "nodes" ? summary?.nodes : summary?.checks) ?? [];
}

/** @param {Field} field @param {string[]} value @returns {Widget} */
export function namesWidget(field, value) {
    const rows = existing(field.refers_to);
    const names = [...new Set([...value, ...rows.map(row => row.name).sort()])];
    const chosen = new Set(field.required && names.length === 1 ? names : value);
    const boxes = el("div", { class: "actions" });
    const search = el("input", { type: "search", placeholder: "Search", "aria-label": `${field.label}: search` });

    /** @param {string} name */
    function checkbox(name) {
        const oninput = () => chosen.has(name) ? chosen.delete(name) : chosen.add(name);
        return el("label", { class: "chip", "data-key": name },
            el("input", { type: "checkbox", checked: chosen.has(name), oninput }),
            name);
    }

    function offer() {
        const text = search.value.toLowerCase();
        const found = names.filter(name => !chosen.has(name) && name.toLowerCase().includes(text));
        update(boxes, [
            [...chosen, ...found.slice(0, OFFERED_MAX)].map(checkbox),
            found.length > OFFERED_MAX && el("p", { class: "small dim" }, `and ${found.length - OFFERED_MAX} more`),
            names.length === 0 && el("p", { class: "dim" }, `There are no ${field.refers_to} yet.`),
        ]);
    }

    search.oninput = offer;
    search.onkeydown = event => event.key !== "Enter"; // which would submit the form
    offer();
    const group = { class: "names", role: "group", "aria-label": field.label };
    return { content: el("div", group, names.length > OFFERED_MAX && search, boxes), read: () => [...chosen] };
}
