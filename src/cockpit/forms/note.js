// SPDX-License-Identifier: LGPL-2.1-or-later
// Notes for the visitors of status pages.

import { change } from "../access.js";
import { list } from "../host.js";
import { showMessage } from "../ui/messages.js";
import { button } from "../ui/parts.js";
import { timeText } from "../ui/words.js";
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
    { name: "all", label: "All pages", input: "bool" },
    { name: "checks", label: "Checks", input: "commas", refers_to: "checks", isShown: values => !values.all },
];

/** The threads and their notes come newest first. */
export async function readThreads() {
    /** @type {Map<string, Row[]>} */
    const threads = new Map();
    for (const note of (await list("ListNotes")).reverse())
        threads.set(note.thread, [...threads.get(note.thread) ?? [], note]);
    return [...threads.values()];
}

const showPages = () => cockpit.location.go(["pages"]);

/** @param {Row} note */
async function publish(note) {
    const [, pages] = await change("announce", "AddNote", note);
    if (pages.length > 0)
        showMessage(`Published the note on ${pages.join(", ")}.`);
    else
        showMessage("The note is saved, but no status page shows it.", "notice",
            button("Show the pages", showPages, "quiet"));
}

/** @param {Row} last the newest note of the thread @param {string} nextStatus */
export function continueThread(last, nextStatus = last.status) {
    const { thread, checks, all, status } = last;
    openForm({
        title: nextStatus === last.status ? "Add an update" : "Resolve",
        intro: `The last note says: ${last.text}`,
        fields: updateFields(last.impact),
        values: { status: nextStatus },
        verb: "Publish",
        submit(values) {
            const addsOnlyText = values.status === status && !values.impact;
            return publish({ ...values, thread, checks, all, keeps_state: addsOnlyText });
        },
    });
}

/**
 * Continues the unresolved thread about this check alone. One with further checks may be on further pages.
 * @param {{id: string, name: string}} [check]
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

/** @param {Row} incident a row of ListIncidents() */
export function explainOutage({ id, start, end, check: name, check_id: checkId }) {
    if (!end)
        return writeNote({ id: checkId, name });
    return openForm({
        title: `Explain the outage of ${name}`,
        intro: `Status pages show this note with the outage of ${timeText(start)}.`,
        fields: NOTE_FIELDS.slice(0, 2),
        verb: "Publish",
        submit: values =>
            publish({ ...values, status: "resolved", checks: [checkId], incidents: [{ id, since: start }] }),
    });
}

/**
 * Such a period is no incident on a page, so the note stands alone.
 * @param {Row} period a row of ListIncidents()
 */
export function explainUnstablePeriod({ start, end, check: name, check_id: checkId }) {
    if (!end)
        return writeNote({ id: checkId, name });
    return openForm({
        title: `Explain why ${name} was unstable`,
        intro: `Status pages list this note under today's date, so mention the time: ${timeText(start)}.`,
        fields: NOTE_FIELDS.slice(0, 2),
        verb: "Publish",
        submit: values => publish({ ...values, status: "resolved", checks: [checkId] }),
    });
}

/**
 * The note keeps its time, and feeds show no new entry.
 * @param {Row} note
 */
export function correctNote(note) {
    const { id, thread, checks, all, incidents, keeps_state: keepsState } = note;
    openForm({
        title: "Correct this note",
        fields: NOTE_FIELDS.slice(0, 4),
        values: note,
        verb: "Publish",
        async submit(values) {
            if (!values.text) // which would withdraw the note
                throw Object.assign(new Error("Enter the text"), { field: "text" });
            const keepsIt = keepsState && values.status === note.status && (values.impact ?? "") === note.impact;
            await publish({ ...values, id, thread, checks, all, incidents, keeps_state: keepsIt });
        },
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
