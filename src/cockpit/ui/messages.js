// SPDX-License-Identifier: LGPL-2.1-or-later
// The results of the user's actions. Only a success disappears by itself.

import { byId, el } from "./dom.js";

const SUCCESS_MS = 5000;
const UNDO_MS = 15000;
const MESSAGES_MAX = 5;

/** @param {string} text @param {Tone} tone @param {Content} action a button */
export function showMessage(text, tone = "good", action = null) {
    const messages = byId("messages");
    const dismiss = () => message.remove();
    /** @type {HTMLElement} */
    const message = el("div", { class: `callout ${tone}` },
        el("p", {}, text),
        el("div", { onclick: dismiss }, action),
        el("button", { class: "quiet dismiss", "aria-label": "Dismiss", onclick: dismiss }, "×"));

    if (tone === "good")
        messages.querySelector(".good")?.remove();
    if (messages.children.length >= MESSAGES_MAX)
        messages.children[0].remove();
    messages.append(message);
    if (tone === "good")
        setTimeout(dismiss, action ? UNDO_MS : SUCCESS_MS);
}

/** @param {any} error */
export const showError = error => showMessage(error.fact || error.message, "bad");
/** The warnings about one change are out of date after the next. */
export const clearMessages = () => byId("messages").replaceChildren();
