// SPDX-License-Identifier: LGPL-2.1-or-later
// The results of the user's actions. Only a success disappears by itself.

import { splitError } from "./advice.js";
import { byId, el } from "./dom.js";
import { shortDuration } from "./words.js";

const SUCCESS_MS = 5000;
const UNDO_MS = 15000;
const MESSAGES_MAX = 5;
const EDITED_MAX = 8;

/** @type {Set<string>} what has been replaced since the last message; an edit of many checks repeats a line */
const edited = new Set();

/** @param {string} value "1m0s" becomes "1m". A text of the user is in quotes, and stays. */
const shortValue = value => value.replace(/^(\d+h)?\d+m0s\b/, shortDuration);

/**
 * The next message lists these fields.
 * @param {EditedField[]} rows
 */
export function noteEdited(rows) {
    for (const { label, from, to } of rows)
        edited.add(from === to ? `${label}: changed` : `${label}: ${shortValue(from)} → ${shortValue(to)}`);
}

/** @returns {string[]} the noted lines, which are then forgotten */
export function takeEdited() {
    const lines = [...edited];
    edited.clear();
    return lines.length > EDITED_MAX ? [...lines.slice(0, EDITED_MAX), `and ${lines.length - EDITED_MAX} more`] : lines;
}

/** @param {Content} text @param {string[]} lines of takeEdited() */
export const withEdited = (text, lines) => [text, ...lines.map(line => el("span", { class: "edited" }, line))];

/** @param {string} text what only a shell can do is folded away, and marked so */
export function errorContent(text) {
    const { fact, forShell } = splitError(text);
    const summary = el("summary", {}, "How to fix it in a shell");
    return [fact, forShell && el("details", { class: "small" }, summary, forShell)];
}

/** @param {Tone} tone @param {Content[]} content */
function addMessage(tone, ...content) {
    const messages = byId("messages");
    /** @type {HTMLElement} */
    const message = el("div", { class: `callout ${tone}` }, content,
        el("button", { class: "quiet dismiss", "aria-label": "Dismiss", onclick: () => message.remove() }, "×"));

    if (messages.children.length >= MESSAGES_MAX)
        messages.children[0].remove();
    messages.append(message);
    return message;
}

/** @param {string} text @param {Tone} tone @param {Content} action a button */
export function showMessage(text, tone = "good", action = null, lines = takeEdited()) {
    if (tone === "good")
        byId("messages").querySelector(".good")?.remove();
    const dismiss = () => message.remove();
    /** @type {HTMLElement} */
    const message = addMessage(tone, el("p", {}, withEdited(tone === "bad" ? errorContent(text) : text, lines)),
        el("div", { onclick: dismiss }, action));
    if (tone === "good")
        setTimeout(dismiss, action || lines.length > 0 ? UNDO_MS : SUCCESS_MS);
}

let lastWarnedAt = 0;

/** For a user who goes to another view. A form leads there by itself, just after its warnings. */
export function dismissReadWarnings() {
    if (Date.now() - lastWarnedAt > SUCCESS_MS)
        byId("warnings")?.closest(".callout")?.remove();
}

/**
 * All warnings share one message, so that a change of many checks loses none of them.
 * @param {string} text
 * @param {Content} action a button
 */
export function showWarning(text, action) {
    const list = byId("warnings") ?? el("div", { id: "warnings", class: "stack", tabindex: 0 });
    if (!list.isConnected)
        addMessage("notice", list);
    lastWarnedAt = Date.now();
    const isShown = [...list.querySelectorAll("p")].some(shown => shown.textContent === text);
    if (!isShown)
        list.append(el("div", { class: "spread" }, el("p", {}, text), action));
}

/** @param {Failure} error */
export const showError = error => showMessage(error.fact || error.message, "bad", error.offer);
/** The warnings about one change are out of date after the next. */
export const clearMessages = () => byId("messages").replaceChildren();
