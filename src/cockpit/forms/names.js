// SPDX-License-Identifier: LGPL-2.1-or-later
// Chooses among the nodes, checks or tags. A long list gets a search.

import { call } from "../host.js";
import { currentCluster } from "../live.js";
import { cached } from "../past.js";
import { el, update } from "../ui/dom.js";
import { showError } from "../ui/messages.js";

const OFFERED_MAX = 12;
const MORE_MAX = 200;
const ALPHABET = new Intl.Collator(undefined, { numeric: true });
const NAMES_PER_CALL = 1000;

export const TAGS_HELP = "A check needs only one of the chosen tags. A combination such as shop+prod needs both";

/** @returns {Promise<CheckName[]>} of all checks that the list has */
export function readNames(version = currentCluster()?.node.ConfigVersion) {
    return cached(`names${version}`, async () => {
        const names = [];
        for (let offset = 0, total = 1; offset < total; offset += NAMES_PER_CALL) {
            let rows;
            [rows, total] = await call("ListCheckNames", offset, NAMES_PER_CALL);
            names.push(...rows);
        }
        return names;
    });
}

/** @param {Field["refers_to"]} what @returns {Promise<string[]>} */
async function existing(what) {
    const summary = currentCluster()?.summary;
    if (what === "tags")
        return summary?.counts.tags ?? [];
    return (what === "nodes" ? summary?.nodes ?? [] : await readNames()).map(row => row.name);
}

/** A search, and the first of the names that it finds. A button shows more. */
export class Finder {
    /** @param {string} label @param {() => void} redraw */
    constructor(label, redraw) {
        this.redraw = redraw;
        this.limit = OFFERED_MAX;
        this.search = el("input", { type: "search", placeholder: "Search", "aria-label": `${label}: search` });
        this.search.oninput = redraw;
        this.search.onkeydown = event => event.key !== "Enter"; // which would submit the form
    }

    /** @param {string[]} names */
    find(names) {
        const text = this.search.value.trim().toLowerCase();
        return names.filter(name => name.toLowerCase().includes(text)).sort(ALPHABET.compare);
    }

    /** @param {string[]} found @param {(name: string) => HTMLElement} draw */
    offer(found, draw) {
        const hidden = Math.min(found.length - this.limit, MORE_MAX);
        return [
            found.slice(0, this.limit).map(draw),
            hidden > 0 && el("button", { type: "button", class: "quiet", onclick: this.showMore.bind(this) },
                `Show ${hidden} more`),
            found.length === 0 && this.search.value && el("p", { class: "dim" }, "No further name matches."),
        ];
    }

    /** @param {{target: HTMLElement}} event the focus goes to the first new name */
    showMore({ target }) {
        const last = /** @type {Element} */ (target.previousElementSibling);
        this.limit += MORE_MAX;
        this.redraw();
        /** @type {HTMLElement?} */ (last.nextElementSibling)?.focus();
    }
}

/** @param {string} name @param {Set<string>} chosen it follows the box */
function nameBox(name, chosen) {
    const oninput = () => chosen.has(name) ? chosen.delete(name) : chosen.add(name);
    return el("label", { class: "chip", "data-key": name },
        el("input", { type: "checkbox", checked: chosen.has(name), oninput }),
        name);
}

/**
 * The form does not wait for the names, because there may be thousands.
 * @param {Field} field
 * @param {string[]} value
 * @returns {Widget}
 */
export function namesWidget(field, value) {
    let names = value;
    const chosen = new Set(value);
    const boxes = el("div", { class: "actions" }, value.map(name => nameBox(name, chosen)));
    const finder = new Finder(field.label, offer);
    const content = el("div", { class: "names", role: "group", "aria-label": field.label, "aria-busy": true }, boxes);
    const combiner = el("div", { class: "actions", hidden: true });

    /** Ticking shop and staging selects production too, so a button replaces them with shop+staging. */
    function offerCombination() {
        const parts = [...chosen].filter(tag => !tag.includes("+"));
        const onclick = () => combine(parts);
        combiner.hidden = parts.length < 2;
        update(combiner, el("button", { type: "button", onclick }, `Combine as ${parts.join("+")}`));
    }

    /** @param {string[]} parts */
    function combine(parts) {
        const entry = parts.join("+");
        parts.forEach(tag => chosen.delete(tag));
        chosen.add(entry);
        complete([...names, entry]);
        /** @type {HTMLElement} */ (boxes.querySelector(`[data-key="${CSS.escape(entry)}"]`)).focus();
        content.dispatchEvent(new Event("input", { bubbles: true }));
    }

    function offer() {
        const found = finder.find(names.filter(name => !chosen.has(name)));
        update(boxes, [
            [...chosen].map(name => nameBox(name, chosen)),
            finder.offer(found, name => nameBox(name, chosen)),
            names.length === 0 && el("p", { class: "dim" }, `There are no ${field.refers_to} yet.`),
        ]);
    }

    /** @param {string[]} others */
    function complete(others) {
        names = [...new Set([...value, ...others])];
        if (field.required && names.length === 1)
            chosen.add(names[0]);
        if (names.length > OFFERED_MAX)
            content.prepend(finder.search);
        offer();
    }

    if (field.refers_to === "tags") {
        content.append(combiner);
        content.addEventListener("input", offerCombination);
        offerCombination();
    }
    existing(field.refers_to).then(complete, showError).finally(() => content.removeAttribute("aria-busy"));
    return { content, read: () => [...chosen] };
}
