// SPDX-License-Identifier: LGPL-2.1-or-later
// The status pages, and the notes that they show.

import { may } from "../access.js";
import { readNames } from "../forms/names.js";
import { continueThread, correctNote, readThreads, withdrawNote, writeNote } from "../forms/note.js";
import { removeObject } from "../forms/object.js";
import { servicesOf } from "../forms/page-layout.js";
import { addPage, editPage } from "../forms/page.js";
import { option, setOptions } from "../address.js";
import { list } from "../host.js";
import { cached } from "../past.js";
import { offerServing, readServing } from "../serving.js";
import { el } from "../ui/dom.js";
import { badge, button, card, emptyState, item, link } from "../ui/parts.js";
import { countText, timeText } from "../ui/words.js";

const THREADS_STEP = 20;

/** @param {Row} page @param {import("../serving.js").Serving} serving */
function addressOf(page, serving) {
    const url = page.url || (serving.origin && `${serving.origin}/${encodeURIComponent(page.name)}/`);
    if (url)
        return link(url);
    return serving.state === "local" && "Only a web server on this host can reach it. Enter its public address.";
}

/** @param {Row} page @param {CheckName[]} checks @param {import("../serving.js").Serving} serving */
function pageRow(page, checks, serving) {
    const content = [
        el("b", {}, page.title || page.name),
        badge(countText(servicesOf(page, checks).length, "service")),
        el("p", { class: "small" }, addressOf(page, serving)),
    ];
    return item(page.id, null, content, may("configure") && [
        button("Edit", () => editPage(page.id), "quiet"),
        button("Remove", () => removeObject("Page", page), "quiet danger"),
    ]);
}

/** @param {Row} note */
function noteRow(note) {
    return el("div", { class: "note", "data-key": note.id },
        el("p", {}, note.text),
        el("div", { class: "small dim" }, timeText(note.at), badge(note.status), may("announce") && [
            button("Correct", () => correctNote(note), "quiet"),
            button("Withdraw", () => withdrawNote(note), "quiet danger"),
        ]));
}

/** @param {Row[]} thread newest first */
const isOpen = ([last]) => last.status !== "resolved";

/** @param {Row[]} thread @param {CheckName[]} checks */
function threadRow(thread, checks) {
    const [last] = thread;
    const names = checks.filter(check => last.checks.includes(check.id)).map(check => check.name);
    const content = [
        el("b", {}, thread.find(note => note.title)?.title ?? "Note"),
        isOpen(thread) ? badge("open", "notice") : badge("resolved"),
        el("p", { class: "small dim" }, last.all ? "All pages" : names.join(", ")),
        thread.map(noteRow),
    ];
    return item(last.thread, null, content, may("announce") && [
        button("Add an update", () => continueThread(last)),
        isOpen(thread) && button("Resolve", () => continueThread(last, "resolved")),
    ]);
}

/** @param {Row[][]} threads @param {CheckName[]} checks */
function notesCard(threads, checks) {
    const count = Number(option("notes")) || THREADS_STEP;
    const openFirst = [...threads.filter(isOpen), ...threads.filter(thread => !isOpen(thread))];
    return card("Notes for visitors", may("announce") && button("Write a note", () => writeNote()),
        openFirst.slice(0, count).map(thread => threadRow(thread, checks)),
        threads.length > count &&
            el("p", {}, button("Show more", () => setOptions({ notes: String(count + THREADS_STEP) }))),
        threads.length === 0 && el("p", { class: "dim" }, "Outages appear by themselves. A note explains one."));
}

export async function pagesView() {
    const [pages, threads, serving, checks] =
        await Promise.all([list("ListPages"), readThreads(), cached("serving", readServing), readNames()]);
    return [
        card("Status pages", may("configure") && button("Add page", addPage, "primary"),
            pages.some(page => !page.url) && offerServing(serving, "This host does not serve the pages yet."),
            pages.map(page => pageRow(page, checks, serving)),
            pages.length === 0 &&
                emptyState("No status page", "It shows your customers what works, and what did not.")),
        pages.length + threads.length > 0 && notesCard(threads, checks),
    ];
}
