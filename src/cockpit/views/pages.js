// SPDX-License-Identifier: LGPL-2.1-or-later
// The status pages, and the notes that they show.

import { may } from "../access.js";
import { readNames } from "../forms/names.js";
import {
    continueThread, correctNote, isOpen, leadingNote, readThreads, withdrawNote, writeNote,
} from "../forms/note.js";
import { removeObject } from "../forms/object.js";
import { servicesOf } from "../forms/page-layout.js";
import { addPage, editPage } from "../forms/page.js";
import { headlineOf } from "../forms/preview.js";
import { offerServing, readServing } from "../forms/serving.js";
import { option, setOptions } from "../address.js";
import { call, list } from "../host.js";
import { cached } from "../past.js";
import { el } from "../ui/dom.js";
import { badge, button, card, emptyState, item, link } from "../ui/parts.js";
import { countText, timeText } from "../ui/words.js";

/** @typedef {Pick<PagePreview, "state" | "headline"> & Partial<PagePreview>} Headline */

const THREADS_STEP = 20;
/** @type {Record<string, string>} by impact */
const KINDS = { none: "notice", minor: "degraded", major: "disrupted" };

/**
 * A public address does not say whether a web server can get the pages from this host.
 * @param {Serving} serving
 */
function servingLine(serving) {
    const { state, origin, socket } = serving;
    const where = state === "on" ? `${origin}, without TLS` : `${socket}, only to its own web server`;
    return offerServing(serving, "This host does not serve the pages.") ||
        el("p", { class: "small dim" }, `This host serves the pages at ${where}.`);
}

/** @param {Page} page @param {Serving} serving */
function addressOf(page, serving) {
    const url = page.url || (serving.state === "on" && `${serving.origin}/${encodeURIComponent(page.name)}/`);
    if (url)
        return link(url);
    return serving.state === "local" && "Only a web server on this host can reach it. Enter its public address.";
}

/**
 * The daemon reads the history for it, so it is read again only after a while, or if the cluster has changed.
 * @param {Page} page
 * @param {Cluster} cluster
 * @param {NoteInfo[][]} threads
 * @returns {Promise<Headline>}
 */
function readHeadline(page, { overview, node }, threads) {
    const ids = [...overview.problems, ...threads.flat()].map(({ id }) => id);
    const key = JSON.stringify([page.id, node.ConfigVersion, overview.headline, ids]);
    return cached(key, () => call("GetPageHeadline", page.id).then(([preview]) => preview,
        error => ({ state: "unknown", headline: `The headline is not known. ${error.message}` })));
}

/** @param {Page} page @param {Headline} now @param {CheckName[]} checks @param {Serving} serving */
function pageRow(page, now, checks, serving) {
    const content = [
        el("b", {}, page.title || page.name),
        badge(countText(servicesOf(page, checks).length, "service")),
        headlineOf(now.state, now.headline),
        el("p", { class: "small" }, addressOf(page, serving)),
        now.at_root && el("p", { class: "small dim" }, "It is reachable without its name, at the root of that host."),
    ];
    return item(page.id, null, content, may("configure") && [
        button("Edit", () => editPage(page.id), "quiet"),
        button("Remove", () => removeObject("Page", page), "quiet danger"),
    ]);
}

/** @param {NoteInfo} note */
function noteRow(note) {
    return el("div", { class: "note", "data-key": note.id },
        el("p", {}, note.text),
        el("div", { class: "small dim" }, timeText(note.at), badge(note.status), may("announce") && [
            button("Correct", () => correctNote(note), "quiet"),
            button("Withdraw", () => withdrawNote(note), "quiet danger"),
        ]));
}

/** @param {NoteInfo[]} thread @param {CheckName[]} checks */
function threadRow(thread, checks) {
    const [last] = thread;
    const names = checks.filter(check => last.checks.includes(check.id)).map(check => check.name);
    const content = [
        el("b", {}, thread.find(note => note.title)?.title ?? "Note"),
        badge(KINDS[last.impact] ?? "incident"),
        isOpen(thread) ? badge("open", "notice") : badge("resolved"),
        el("p", { class: "small dim" }, last.all ? "All pages" : names.join(", ")),
        thread.map(noteRow),
    ];
    return item(last.thread, null, content, may("announce") && [
        button("Add an update", async () => continueThread(await leadingNote(last))),
        isOpen(thread) && button("Resolve", async () => continueThread(await leadingNote(last), "resolved")),
    ]);
}

/** @param {NoteInfo[][]} threads @param {CheckName[]} checks */
function notesCard(threads, checks) {
    const count = Number(option("notes")) || THREADS_STEP;
    const openFirst = [...threads.filter(isOpen), ...threads.filter(thread => !isOpen(thread))];
    return card("Notes for visitors", may("announce") && button("Write a note", () => writeNote()),
        openFirst.slice(0, count).map(thread => threadRow(thread, checks)),
        threads.length > count &&
            el("p", {}, button("Show more", () => setOptions({ notes: String(count + THREADS_STEP) }))),
        threads.length === 0 && el("p", { class: "dim" }, "Outages appear by themselves. A note explains one."));
}

/** @param {Cluster} cluster */
export async function pagesView(cluster) {
    const [pages, threads, serving, checks] =
        await Promise.all([list("ListPages"), readThreads(), cached("serving", readServing), readNames()]);
    const headlines = await Promise.all(pages.map(page => readHeadline(page, cluster, threads)));
    return [
        card("Status pages", may("configure") && button("Add page", addPage, "primary"),
            pages.length > 0 && servingLine(serving),
            pages.map((page, index) => pageRow(page, headlines[index], checks, serving)),
            pages.length === 0 &&
                emptyState("No status page", "It shows your customers what works, and what did not.")),
        pages.length + threads.length > 0 && notesCard(threads, checks),
    ];
}
