// SPDX-License-Identifier: LGPL-2.1-or-later
// Notes for the visitors of status pages.

import { change } from "../access.js";
import { list, quctl } from "../host.js";
import { showMessage } from "../ui/messages.js";
import { button } from "../ui/parts.js";
import { timeText } from "../ui/words.js";
import { isSame } from "./control.js";
import { openForm } from "./form.js";
import { previewNote } from "./preview.js";
import { makeWidget } from "./widgets.js";

/** @type {Field} */
const TITLE = { name: "title", label: "Title", input: "line" };
/** @type {Field} */
const TEXT = { name: "text", label: "Text", input: "text", required: true, help: "This text is public" };
/** @type {Field} */
const STATUS = {
    name: "status", label: "Status", input: "choice",
    choices: ["investigating", "identified", "monitoring", "resolved"],
};
const IMPACTS = { none: "none: only a notice", minor: "minor: degraded", major: "major: disrupted" };

/** @param {Record<string, string>} titles of the choices @returns {Field} */
const impactField = titles =>
    ({ name: "impact", label: "Impact", input: "choice", choices: Object.keys(titles), titles: Object.values(titles) });

/** @param {string} impact of the last note, or "" @returns {Field[]} */
const updateFields = impact =>
    [TEXT, STATUS, impactField({ "": impact ? `unchanged (${impact})` : "unchanged", ...IMPACTS })];

/** @param {"down" | "unstable"} group @returns {Promise<string[]>} the checks that a page shows in that trouble */
async function namesIn(group) {
    /** @type {Summary} */
    const { checks } = await quctl("status", "--summary", `--group=${group}`);
    return checks.filter(check => !check.holds.some(hold => hold.kind === "maintenance")).map(check => check.name);
}

/**
 * The impact follows the states of the chosen checks, until the writer chooses one. A note for all pages names no
 * check, so it begins as a notice.
 * @param {string[]} down
 * @param {string[]} unstable
 * @returns {Maker}
 */
const impactWidget = (down, unstable) => (field, value, attributes) => {
    const widget = makeWidget(impactField(IMPACTS), value, attributes);
    const select = /** @type {HTMLSelectElement} */ (widget.content);
    let isChosen = false;
    select.oninput = () => { isChosen = true; };

    /** @param {Row} values */
    function follow({ all, checks }) {
        /** @param {string[]} names */
        const isAbout = names => !all && names.some(name => checks.includes(name));
        if (isChosen)
            return;
        if (isAbout(down))
            select.value = "major";
        else
            select.value = isAbout(unstable) ? "minor" : "none";
    }

    return { ...widget, follow };
};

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

/**
 * A form that shows the pages as they will be.
 * @param {Omit<import("./form.js").FormSpec, "verb">} spec
 * @param {(values: Row) => Row} noteOf
 */
function openNoteForm(spec, noteOf) {
    const form = openForm({
        ...spec,
        verb: "Publish",
        async submit(values) {
            if (!values.text) // which would withdraw a stored note
                throw Object.assign(new Error("Enter the text"), { field: "text" });
            await publish(noteOf(values));
        },
    });
    previewNote(form, () => noteOf({ text: "…", ...form.values() }));
}

/** @param {Row} last the newest note of the thread @param {string} nextStatus */
export function continueThread(last, nextStatus = last.status) {
    const { thread, checks, all, status } = last;
    openNoteForm({
        title: nextStatus === last.status ? "Add an update" : "Resolve",
        intro: `The last note says: ${last.text}`,
        fields: updateFields(last.impact),
        values: { status: nextStatus },
    }, values => {
        const addsOnlyText = values.status === status && !values.impact;
        return { ...values, thread, checks, all, keeps_state: addsOnlyText };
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
    const [down, unstable] = await Promise.all([namesIn("down"), namesIn("unstable")]);
    openNoteForm({
        title: "Write a note for customers",
        fields: [
            TITLE,
            TEXT,
            { name: "all", label: "All pages", input: "bool" },
            { name: "checks", label: "Checks", input: "commas", refers_to: "checks", isShown: values => !values.all },
            { ...impactField(IMPACTS), make: impactWidget(down, unstable) },
            STATUS,
        ],
        values: { checks: check ? [check.name] : [] },
    }, values => values);
}

/** @param {Row} incident a row of ListIncidents() */
export function explainOutage({ id, start, end, check: name, check_id: checkId }) {
    if (!end)
        return writeNote({ id: checkId, name });
    return openNoteForm({
        title: `Explain the outage of ${name}`,
        intro: `Status pages show this note with the outage of ${timeText(start)}.`,
        fields: [TITLE, TEXT],
    }, values => ({ ...values, status: "resolved", checks: [checkId], incidents: [{ id, since: start }] }));
}

/**
 * Such a period is no incident on a page, so the note stands alone.
 * @param {Row} period a row of ListIncidents()
 */
export function explainUnstablePeriod({ start, end, check: name, check_id: checkId }) {
    if (!end)
        return writeNote({ id: checkId, name });
    return openNoteForm({
        title: `Explain why ${name} was unstable`,
        intro: `Status pages list this note under today's date, so mention the time: ${timeText(start)}.`,
        fields: [TITLE, TEXT],
    }, values => ({ ...values, status: "resolved", impact: "minor", checks: [checkId] }));
}

/**
 * The note keeps its time, and feeds show no new entry.
 * @param {Row} note
 */
export function correctNote(note) {
    const { id, thread, checks, all, incidents, keeps_state: keepsState } = note;
    const fields = [TITLE, ...updateFields(note.impact)];
    openNoteForm({ title: "Correct this note", fields, values: note }, values => {
        const keepsIt = keepsState && values.status === note.status && (values.impact ?? note.impact) === note.impact;
        return { ...values, id, thread, checks, all, incidents, keeps_state: keepsIt };
    });
}

/** @param {Row} note */
export function withdrawNote({ id, thread, checks, all, text }) {
    const withdrawal = { id, thread, checks, all, text: "" };
    const form = openForm({
        title: "Withdraw this note?",
        intro: text,
        verb: "Withdraw",
        isDangerous: true,
        async submit() {
            await change("announce", "AddNote", withdrawal);
            showMessage("Withdrew the note.");
        },
    });
    previewNote(form, () => withdrawal);
}
