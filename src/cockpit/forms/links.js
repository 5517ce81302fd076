// SPDX-License-Identifier: LGPL-2.1-or-later
// The links of a status page, each with its text and its address. There is always an empty row for one more.

import { el } from "../ui/dom.js";
import { withScheme } from "./shorthand.js";

const MAIL_ADDRESS = /^[^\s:/@]+@[^\s:/@]+$/;

/** @param {string} typed */
const urlOf = typed => MAIL_ADDRESS.test(typed) ? `mailto:${typed}` : withScheme(typed);
/** @param {string} url "https://example.org/help?a=b" has the text "example.org/help" */
const textOf = url => url.replace(/^(https?:\/\/|mailto:)/i, "").replace(/\/?([?#].*)?$/, "");

/** @type {Maker} */
export function linksWidget(field, value) {
    const content = el("div", { class: "links", role: "group", "aria-label": field.label });
    /** @type {{text: HTMLInputElement, url: HTMLInputElement}[]} */
    const rows = [];

    /** @param {Partial<PageLink>} link */
    function addRow(link) {
        const name = `link ${rows.length + 1}`;
        const text = el("input", { "aria-label": `Text of ${name}`, placeholder: "Text", value: link.text });
        const url = el("input", { "aria-label": `Address of ${name}`, placeholder: "Address", value: link.url });
        rows.push({ text, url });
        content.append(text, url);
    }

    function read() {
        const typed = rows.map(row => ({ text: row.text.value.trim(), url: urlOf(row.url.value.trim()) }));
        const used = typed.filter(({ text, url }) => text || url);
        return used.map(({ text, url }) => ({ text: text || textOf(url), url }));
    }

    content.oninput = () => {
        if (read().length === rows.length)
            addRow({});
    };
    [...value ?? [], {}].forEach(addRow);
    return { content, read };
}
