// SPDX-License-Identifier: LGPL-2.1-or-later
// The notes of the status pages, by thread.

import { may } from "../access.js";
import { continueThread, readThreads, withdrawNote, writeNote } from "../forms/note.js";
import { el } from "../ui/dom.js";
import { badge, button, card, emptyState, item, timeText } from "../ui/parts.js";

const THREADS_MAX = 50;

/** @param {Row} note */
function noteRow(note) {
    return el("div", { class: "note", "data-key": note.id },
        el("p", {}, note.text),
        el("div", { class: "small dim" }, timeText(note.at), badge(note.status),
            may("announce") && button("Withdraw", () => withdrawNote(note), "quiet danger")));
}

/**
 * @param {Row[]} thread newest first
 * @param {Check[]} checks
 */
function threadRow(thread, checks) {
    const [last] = thread;
    const names = checks.filter(check => last.checks.includes(check.id)).map(check => check.name);
    const content = [
        el("b", {}, thread.find(note => note.title)?.title ?? "Note"),
        el("p", { class: "small dim" }, last.all ? "All pages" : names.join(", ")),
        thread.map(noteRow),
    ];
    return item(last.thread, null, content, may("announce") && button("Add an update", () => continueThread(last)));
}

/** @param {Cluster} cluster */
export async function notesView({ summary }) {
    const threads = await readThreads();
    return card("Notes for customers", may("announce") && button("Write a note", () => writeNote(), "primary"),
        threads.slice(0, THREADS_MAX).map(thread => threadRow(thread, summary.checks)),
        threads.length > THREADS_MAX && el("p", { class: "dim" }, 'For older notes, run "quctl note list".'),
        threads.length === 0 && emptyState("No notes", "A note informs the visitors of your status pages."));
}
