// SPDX-License-Identifier: LGPL-2.1-or-later
// The pieces that all views are made of.

import { el } from "./dom.js";
import { showError } from "./messages.js";

const TIMES = new Intl.DateTimeFormat(undefined, { dateStyle: "medium", timeStyle: "short", hourCycle: "h23" });
/** @type {Record<string, Tone>} */
const TONES = {
    up: "good", ok: "good", down: "bad", fail: "bad", failed: "bad",
    warn: "notice", stale: "notice", unstable: "notice",
};

/** @param {string} word a state, a group, a vote or a verdict */
export const toneOf = word => TONES[word] ?? "dim";
/**
 * Each tone has its own shape.
 * @param {Tone} tone
 */
export const icon = tone => el("span", { class: `icon ${tone}`, "aria-hidden": true });
/** @param {string} text @param {Tone} tone */
export const badge = (text, tone = "") => el("span", { class: `badge ${tone}` }, text);
/** @param {Tone} tone @param {string} text */
export const callout = (tone, text) => el("div", { class: `callout ${tone}` }, el("p", {}, text));
/** @param {Content[]} content */
export const actions = (...content) => el("div", { class: "actions" }, content);
/** @param {string | number} time */
export const timeText = time => TIMES.format(new Date(time));
/** @param {string} from @param {string} until */
export const periodText = (from, until) => TIMES.formatRange(new Date(from), new Date(until));

/**
 * Ignores a second click, but keeps the focus.
 * @param {Element} element
 * @param {() => unknown} action
 */
export async function whileBusy(element, action) {
    if (element.hasAttribute("aria-busy"))
        return;
    element.setAttribute("aria-busy", "true");
    try {
        await action();
    } finally {
        element.removeAttribute("aria-busy");
    }
}

/** @param {string} label @param {() => unknown} action @param {"" | "primary" | "quiet" | "quiet danger"} style */
export function button(label, action, style = "") {
    /** @param {{currentTarget: Element}} event */
    const onclick = event => whileBusy(event.currentTarget, action).catch(showError);
    return el("button", { type: "button", class: style, "data-key": label, onclick }, label);
}

/** @param {string} title @param {Content} aside @param {Content[]} content */
export function card(title, aside, ...content) {
    return el("section", { class: "card", "data-key": title },
        el("div", { class: "spread" }, el("h2", {}, title), aside),
        content);
}

/**
 * A row of a card.
 * @param {string} key
 * @param {Content} lead
 * @param {Content} content
 * @param {Content[]} buttons
 */
export function item(key, lead, content, ...buttons) {
    return el("div", { class: "item", "data-key": key }, lead, el("div", { class: "text" }, content), actions(buttons));
}

/** @param {string} title @param {string} text @param {Content[]} content */
export function emptyState(title, text, ...content) {
    return el("div", { class: "empty" }, el("h2", {}, title), el("p", { class: "dim" }, text), content);
}
