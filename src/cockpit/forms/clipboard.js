// SPDX-License-Identifier: LGPL-2.1-or-later
// Text with a button that copies it.

import { el } from "../ui/dom.js";

/**
 * On plain HTTP, a browser has navigator.clipboard only for loopback. The older command copies the selection anywhere.
 * @param {Element} code
 * @returns {Promise<boolean>}
 */
async function copy(code) {
    getSelection()?.selectAllChildren(code);
    const copySelection = () => document.execCommand("copy");
    return navigator.clipboard?.writeText(code.textContent ?? "").then(() => true, copySelection) ?? copySelection();
}

/** @param {{currentTarget: Element}} event */
async function onclick({ currentTarget: button }) {
    const code = /** @type {Element} */ (button.closest(".copyable")?.querySelector("pre"));
    button.replaceChildren(await copy(code) ? "Copied" : "Copy it by hand");
}

/** @param {string} title @param {string} text */
export const copyable = (title, text) => el("div", { class: "copyable" },
    el("div", { class: "spread" },
        el("b", {}, title),
        el("button", { type: "button", class: "quiet", onclick }, "Copy")),
    el("pre", {}, text));
