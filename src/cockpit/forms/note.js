// SPDX-License-Identifier: LGPL-2.1-or-later
// Notes for the visitors of status pages.

import { change } from "../access.js";
import { call, list } from "../host.js";
import { showMessage } from "../ui/messages.js";
import { button } from "../ui/parts.js";
import { namesText, timeText } from "../ui/words.js";
import { openForm } from "./form.js";
import { previewNote } from "./preview.js";
import { makeWidget } from "./widgets.js";

/** @typedef {import("./preview.js").NoteDraft} NoteDraft */

/** @type {Field} */
const TITLE = { name: "title", label: "Title", input: "line" };
/** @type {Field} */
const TEXT = { name: "text", label: "Text", input: "text", required: true, help: "This text is public" };
/** @type {Field} */
const STATUS = {
    name: "status", label: "Status", input: "choice",
    choices: ["investigating", "identified", "monitoring", "resolved"],
};
/** @type {Field} */
const CHECKS =
    { name: "checks", label: "Checks", input: "commas", refers_to: "checks", isShown: values => !values.all };
const IMPACTS = { none: "none: only a notice", minor: "minor: degraded", major: "major: disrupted" };

/** @param {Record<string, string>} titles of the choices @returns {Field} */
const impactField = titles =>
    ({ name: "impact", label: "Impact", input: "choice", choices: Object.keys(titles), titles: Object.values(titles) });

/** @param {string} impact of the last note, or "" @returns {Field[]} */
const updateFields = impact =>
    [TEXT, STATUS, impactField({ "": impact ? `unchanged (${impact})` : "unchanged", ...IMPACTS })];

/**
 * The impact follows the states of the chosen checks, until the writer chooses one. A note for all pages names no
 * check, so it begins as a notice.
 * @param {PublicCheck[]} publicChecks
 * @returns {Maker}
 */
const impactWidget = publicChecks => (field, value, attributes) => {
    const widget = makeWidget(impactField(IMPACTS), value, attributes);
    const select = /** @type {HTMLSelectElement} */ (widget.content);
    let isChosen = false;
    select.oninput = () => { isChosen = true; };

    /** @param {NoteDraft} values */
    function follow({ all, checks = [] }) {
        const impacts = publicChecks.filter(({ name }) => !all && checks.includes(name)).map(({ impact }) => impact);
        if (!isChosen)
            select.value = ["major", "minor"].find(impact => impacts.includes(impact)) ?? "none";
    }

    return { ...widget, follow };
};

/** The threads and their notes come newest first. */
export async function readThreads() {
    /** @type {Map<string, NoteInfo[]>} */
    const threads = new Map();
    for (const note of (await list("ListNotes")).reverse())
        threads.set(note.thread, [...threads.get(note.thread) ?? [], note]);
    return [...threads.values()];
}

/** @param {NoteInfo[]} thread newest first */
export const isOpen = ([last]) => last.status !== "resolved" || last.leaves_open;

/**
 * The note that an update of the whole thread continues.
 * @param {NoteInfo} last the newest one
 */
export async function leadingNote(last) {
    const open = last.leaves_open ? await list("FindThreads", {}) : [];
    return open.find(note => note.thread === last.thread) ?? last;
}

const showPages = () => cockpit.location.go(["pages"]);

/** @param {NoteDraft} note */
async function publish(note) {
    const [, pages] = await change("announce", "AddNote", note);
    if (pages.length > 0)
        showMessage(`Published the note on ${pages.join(", ")}.`);
    else
        showMessage("The note is saved, but no status page shows it.", "notice",
            button("Show the pages", showPages, "quiet"));
}

/**
 * A note continues the public incident of its checks, also if a colleague has begun its thread just now.
 * @param {NoteDraft} note
 */
async function withThread(note) {
    const standsAlone = note.impact === "none" || !note.checks;
    const last = standsAlone ? null : (await list("FindThreads", { checks: note.checks })).pop();
    return last ? { ...note, thread: last.thread, keeps_others: true } : note;
}

/**
 * A form that shows the pages as they will be.
 * @param {Omit<import("./form.js").FormSpec, "verb">} spec
 * @param {(values: NoteDraft) => NoteDraft} noteOf
 * @param {(note: NoteDraft) => NoteDraft | Promise<NoteDraft>} complete
 */
function openNoteForm(spec, noteOf, complete = note => note) {
    const form = openForm({
        ...spec,
        verb: "Publish",
        /** @param {NoteDraft} values */
        async submit(values) {
            if (!values.text) // which would withdraw a stored note
                throw Object.assign(new Error("Enter the text"), { field: "text" });
            await publish(await complete(noteOf(values)));
        },
    });
    previewNote(form, () => noteOf({ text: "…", ...form.values() }), complete);
}

/**
 * @param {NoteInfo} last the note that the new one continues
 * @param {NoteInfo["status"]} nextStatus
 * @param {string[]} [names] the checks that the writer may choose from; without them, those of the last note
 */
export function continueThread(last, nextStatus = last.status, names = undefined) {
    const { thread, checks, all, status } = last;
    const hasChoice = names && !all;
    openNoteForm({
        title: nextStatus === "resolved" && status !== "resolved" ? "Resolve" : "Add an update",
        intro: `The last note says: ${last.text}`,
        fields: [...updateFields(last.impact), ...hasChoice ? [CHECKS] : []],
        values: { status: nextStatus, checks: names },
    }, values => {
        // Naming the cause does not say that a service which has recovered fails again.
        const namesCause = status === "investigating" && values.status === "identified";
        const keepsState = (values.status === status || namesCause) && !values.impact;
        const subject = hasChoice ? { keeps_others: true } : { checks, all, keeps_others: keepsState };
        return { ...values, ...subject, thread, keeps_state: keepsState };
    });
}

/** @param {string} prefix of the ID of a thread */
export async function resolveThread(prefix) {
    const thread = (await readThreads()).find(([note]) => note.thread.startsWith(prefix));
    if (!thread || !isOpen(thread))
        throw new Error("Another user has resolved or withdrawn this note.");
    continueThread(await leadingNote(thread[0]), "resolved");
}

/**
 * No page shows a note about a second check, so a note for customers names the services that it degrades.
 * @param {Named[]} checks
 * @param {PublicCheck[]} publicChecks
 * @returns {Named[]}
 */
function servicesOf(checks, publicChecks) {
    const services = checks.flatMap(check => {
        const row = publicChecks.find(({ id }) => id === check.id);
        if (!row || row.services.includes(row.name))
            return [check];
        return publicChecks.filter(({ name }) => row.services.includes(name)).map(({ id, name }) => ({ id, name }));
    });
    return [...new Map(services.map(service => [service.id, service])).values()];
}

/**
 * The daemon says which thread the note continues, and which further checks visitors see in that incident.
 * @param {Named[]} chosen
 */
export async function writeNote(chosen = []) {
    const publicChecks = await list("ListPublicChecks");
    const checks = servicesOf(chosen, publicChecks);
    const [notes, together] =
        checks.length > 0 ? await call("FindThreads", { checks: checks.map(check => check.id) }) : [[], []];
    const names = [...new Set([...checks.map(check => check.name), ...together])].sort();
    const last = notes.pop();
    if (last) {
        continueThread(last, last.status === "resolved" ? "investigating" : last.status, names);
        return;
    }
    openNoteForm({
        title: "Write a note for customers",
        fields: [
            TITLE,
            TEXT,
            { name: "all", label: "All pages", input: "bool" },
            CHECKS,
            { ...impactField(IMPACTS), make: impactWidget(publicChecks) },
            STATUS,
        ],
        values: { checks: names },
    }, values => values, withThread);
}

/** @param {IncidentRow[]} outages */
export async function explainOutages(outages) {
    const checks = outages.map(outage => ({ id: outage.check_id, name: outage.check }));
    const incidents = outages.map(({ id, start }) => ({ id, since: start }));
    if (outages.length === 0)
        throw new Error("The history on this node lacks the outage.");
    if (outages.some(outage => !outage.end))
        return writeNote(checks);
    const ids = servicesOf(checks, await list("ListPublicChecks")).map(({ id }) => id);
    const wasDown = checks.some(({ id }) => ids.includes(id));
    return openNoteForm({
        title: `Explain the outage of ${namesText(checks, 1)}`,
        intro: `Status pages show this note with the outage of ${timeText(outages[0].start)}.`,
        fields: [TITLE, TEXT],
    }, values => ({ ...values, ...!wasDown && { impact: "minor" }, status: "resolved", checks: ids, incidents }));
}

/**
 * Such a period is no incident on a page, so the note stands alone.
 * @param {IncidentRow} period
 */
export function explainUnstablePeriod({ start, end, check: name, check_id: checkId }) {
    if (!end)
        return writeNote([{ id: checkId, name }]);
    return openNoteForm({
        title: `Explain why ${name} was unstable`,
        intro: `Status pages list this note under today's date, so mention the time: ${timeText(start)}.`,
        fields: [TITLE, TEXT],
    }, values => ({ ...values, status: "resolved", impact: "minor", checks: [checkId] }));
}

/**
 * The note keeps its time, and feeds show no new entry.
 * @param {NoteInfo} note
 */
export function correctNote(note) {
    const { id, thread, checks, all, incidents, keeps_state: keepsState } = note;
    const fields = [TITLE, ...updateFields(note.impact)];
    openNoteForm({ title: "Correct this note", fields, values: note }, values => {
        const keepsIt = keepsState && values.status === note.status && (values.impact ?? note.impact) === note.impact;
        return { ...values, id, thread, checks, all, incidents, keeps_state: keepsIt };
    });
}

/** @param {NoteInfo} note */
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
