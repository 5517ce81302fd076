// SPDX-License-Identifier: LGPL-2.1-or-later
// Notes for the visitors of status pages.

import { change } from "../access.js";
import { list } from "../host.js";
import { showMessage } from "../ui/messages.js";
import { isSame } from "./control.js";
import { openForm } from "./form.js";

/** @param {string} impact of the last note, or "" @returns {Field[]} */
const updateFields = impact => [
    { name: "text", label: "Text", input: "text", required: true, help: "This text is public" },
    {
        name: "status", label: "Status", input: "choice",
        choices: ["investigating", "identified", "monitoring", "resolved"],
    },
    {
        name: "impact", label: "Impact", input: "choice",
        choices: ["", "none", "minor", "major"],
        titles: [
            impact ? `unchanged (${impact})` : "not stated",
            "none: only a notice", "minor: degraded", "major: disrupted",
        ],
    },
];

/** @type {Field[]} */
const NOTE_FIELDS = [
    { name: "title", label: "Title", input: "line" },
    ...updateFields(""),
    { name: "checks", label: "Checks", input: "commas", refers_to: "checks" },
    { name: "all", label: "All pages", input: "bool" },
];

/** The threads and their notes come newest first. */
export async function readThreads() {
    /** @type {Map<string, Row[]>} */
    const threads = new Map();
    for (const note of (await list("ListNotes")).reverse())
        threads.set(note.thread, [...threads.get(note.thread) ?? [], note]);
    return [...threads.values()];
}

/** @param {Row} note */
async function publish(note) {
    const [, pages] = await change("announce", "AddNote", note);
    if (pages.length > 0)
        showMessage(`Published the note on ${pages.join(", ")}.`);
    else
        showMessage('The note is saved, but no status page shows it. See "quctl page list".', "notice");
}

/** @param {Row} last the newest note of the thread */
export function continueThread(last) {
    const { thread, checks, all, status } = last;
    openForm({
        title: "Add an update",
        intro: `The last note says: ${last.text}`,
        fields: updateFields(last.impact),
        values: { status },
        verb: "Publish",
        submit(values) {
            const addsOnlyText = values.status === status && !values.impact;
            return publish({ ...values, thread, checks, all, keeps_state: addsOnlyText });
        },
    });
}

/**
 * Continues the unresolved thread about this check alone. One with further checks may be on further pages.
 * @param {Check} [check]
 */
export async function writeNote(check) {
    const threads = check ? await readThreads() : [];
    const unresolved = threads.map(([last]) => last)
        .find(last => last.status !== "resolved" && last.impact !== "none" && isSame(last.checks, [check?.id]));
    if (unresolved) {
        continueThread(unresolved);
        return;
    }
    openForm({
        title: "Write a note for customers",
        fields: NOTE_FIELDS,
        values: { checks: check ? [check.name] : [] },
        verb: "Publish",
        submit: publish,
    });
}

/** @param {Row} note */
export function withdrawNote({ id, thread, checks, all, text }) {
    openForm({
        title: "Withdraw this note?",
        intro: text,
        verb: "Withdraw",
        isDangerous: true,
        async submit() {
            await change("announce", "AddNote", { id, thread, checks, all, text: "" });
            showMessage("Withdrew the note.");
        },
    });
}
