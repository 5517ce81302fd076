// SPDX-License-Identifier: LGPL-2.1-or-later
// Notes for the visitors of status pages.

import { change } from "../access.js";
import { call, list } from "../host.js";
import { rowWithId } from "../objects.js";
import { el, update } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { button, callout } from "../ui/parts.js";
import { namesText, timeText } from "../ui/words.js";
import { openForm } from "./form.js";
import { newsOf, readSituation, warningOf } from "./note-news.js";
import { followDraft, previewNote } from "./preview.js";
import { labelled } from "./revision.js";
import { makeWidget } from "./widgets.js";

/** @typedef {import("./preview.js").NoteDraft} NoteDraft */
/** @typedef {import("./note-news.js").Situation} Situation */

/** @type {Field} */
const TITLE = { name: "title", label: "Title", input: "line" };
/** @type {Field} */
const TEXT = { name: "text", label: "Text", input: "text", required: true, help: "This text is public" };
const STATUSES = ["investigating", "identified", "monitoring", "resolved"];
/** @type {Field} */
const CHECKS =
    { name: "checks", label: "Checks", input: "commas", refers_to: "checks", isShown: values => !values.all };
const IMPACTS = { none: "none: only a notice", minor: "minor: degraded", major: "major: disrupted" };

/** @param {Record<string, string>} titles of the choices @returns {Field} */
const impactField = titles =>
    ({ name: "impact", label: "Impact", input: "choice", choices: Object.keys(titles), titles: Object.values(titles) });

/**
 * The first choice sends no status. The daemon then takes the one that fits when the note is published.
 * @param {string} title of that choice
 * @returns {Field}
 */
const statusField = title =>
    ({ name: "status", label: "Status", input: "choice", choices: ["", ...STATUSES], titles: [title, ...STATUSES] });

/** @param {NoteInfo} note the last one, or the one to correct @returns {Field[]} */
const updateFields = ({ status, impact }) => [
    TEXT,
    statusField(`unchanged (${status})`),
    impactField({ "": impact ? `unchanged (${impact})` : "unchanged", ...IMPACTS }),
];

/**
 * The impact follows the states of the chosen checks, until the writer chooses one. A note about an outage needs none,
 * and an impact would outlast a recovery during the writing. A note for all pages names no check, so it begins as a
 * notice. The status "investigating" reports trouble, which a notice would deny.
 * @param {() => PublicCheck[]} readChecks as the writer has last seen them
 * @returns {Field}
 */
function followingImpact(readChecks) {
    const field = impactField({ "": "automatic: as the checks show", ...IMPACTS });
    /** @type {Set<string>} */
    const seenDown = new Set();

    /** @type {Maker} */
    function make(_, value, attributes) {
        const widget = makeWidget(field, value, attributes);
        const select = /** @type {HTMLSelectElement} */ (widget.content);
        let isChosen = false;
        select.oninput = () => { isChosen = true; };

        /** @param {NoteDraft} values */
        function follow({ all, checks = [], status }) {
            const named = readChecks().filter(({ name }) => !all && checks.includes(name));
            readChecks().filter(({ impact }) => impact === "major").forEach(({ id }) => seenDown.add(id));
            if (isChosen)
                return;
            if (named.some(({ id }) => seenDown.has(id)))
                select.value = "";
            else if (named.some(({ impact }) => impact === "minor"))
                select.value = "minor";
            else
                select.value = status === "investigating" ? "" : "none";
        }

        return { ...widget, follow };
    }

    return { ...field, make };
}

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
    if (!last)
        return note;
    /** @type {NoteDraft} */
    const sequel = { ...note, thread: last.thread, keeps_others: true };
    return last.status === "resolved" ? reopened(sequel) : sequel;
}

/**
 * For an outage that has outlasted its thread. That is no news about the services that work.
 * @param {NoteDraft} note
 * @returns {NoteDraft}
 */
const reopened = note => note.status || note.impact ? note : { ...note, status: "investigating", keeps_state: true };

/** @param {NoteDraft} note which continues a resolved thread, and leaves it so if the outage has ended by now */
async function reopenedWhileDown(note) {
    const open = await list("FindThreads", { checks: note.checks ?? [] });
    return open.some(({ thread, status }) => thread === note.thread && status === "resolved") ? reopened(note) : note;
}

/**
 * A form that shows the pages as they will be. It publishes only if the writer has seen all that has changed.
 * @param {(seen: () => Situation) => Omit<import("./form.js").FormSpec, "verb">} specOf
 * @param {(values: NoteDraft) => NoteDraft} noteOf
 * @param {(note: NoteDraft) => NoteDraft | Promise<NoteDraft>} complete
 */
async function openNoteForm(specOf, noteOf, complete = note => note) {
    const warning = el("div", { role: "status" });
    let seen = await readSituation();
    let version = 0;
    let warned = "";

    /** @param {string} text */
    function showWarning(text) {
        warned = text;
        update(warning, text && callout("notice", text));
    }

    /** @param {Situation} now @param {string[]} news */
    function showNews(now, news) {
        const lines = [...news, "Check your text and the preview, and publish again."];
        seen = now;
        version++;
        form.follow();
        form.showOutcome(callout("notice", [el("b", {}, "The note is not published yet.\n"), lines.join("\n")]), []);
    }

    const form = openForm({
        ...specOf(() => seen),
        verb: "Publish",
        /** @param {NoteDraft} values */
        async submit(values) {
            if (!values.text) // which would withdraw a stored note
                throw Object.assign(new Error("Enter the text"), { field: "text" });
            const note = await complete(noteOf(values));
            const now = await readSituation();
            if (note.thread && !now.notes.some(({ id, thread }) => note.id ? id === note.id : thread === note.thread))
                throw new Error("Another user has withdrawn the note. Copy your text, and write a new note.");
            const news = newsOf(note, seen, now);
            const due = await warningOf(note, now);
            if (news.length === 0 && (!due || due === warned))
                return publish(note);
            showNews(now, news);
            showWarning(due);
            return false;
        },
    });
    const readDraft = () => noteOf({ text: "…", ...form.values() });
    previewNote(form, readDraft, complete, () => version);
    form.outcome.before(warning);
    followDraft(form, () => ({ ...readDraft(), text: "", title: "" }), // a failed reading is repeated on publishing
        note => warningOf(note, seen).then(showWarning, () => {}));
}

/**
 * @param {NoteInfo} last the note that the new one continues
 * @param {"resolved" | ""} status
 * @param {string[]} [names] the checks that the writer may choose from; without them, those of the last note
 * @param {string[]} leftOut further checks of the outage, whose pages do not show the thread
 */
export function continueThread(last, status = "", names = undefined, leftOut = []) {
    const { thread, checks, all } = last;
    const hasChoice = names && !all;
    const isReopened = Boolean(names) && last.status === "resolved";
    const fields = updateFields(isReopened ? { ...last, status: "investigating" } : last);
    return openNoteForm(() => ({
        title: status ? "Resolve" : "Add an update",
        intro: [
            el("p", {}, `The last note says: ${last.text}`),
            leftOut.length > 0 && el("p", { class: "dim" },
                `A page that shows ${namesText(leftOut.map(name => ({ name })))} does not have this thread. ` +
                "To publish there too, tick that under Checks."),
        ],
        fields: hasChoice ? [...fields, CHECKS] : fields,
        values: { status, checks: names },
    }), values => {
        const addsText = !values.impact && (!values.status || values.status === "identified");
        const subject = hasChoice ? { keeps_others: true } : { checks, all, keeps_others: addsText };
        return { ...values, ...subject, thread };
    }, isReopened ? reopenedWhileDown : undefined);
}

/** @param {string} prefix of the ID of a thread */
export async function resolveThread(prefix) {
    const thread = (await readThreads()).find(([note]) => note.thread.startsWith(prefix));
    if (!thread || !isOpen(thread))
        throw new Error("Another user has resolved or withdrawn this note.");
    await continueThread(await leadingNote(thread[0]), "resolved");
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
 * An update keeps the readers of its thread. For example, the checks of two customers fail together, and the first
 * note has named only one. Their card has both, but the update must not reach the page of the other.
 * @param {NoteInfo} last the note that the update continues
 * @param {PublicCheck[]} publicChecks
 * @returns {string[]} the names of the checks that would take it to a further page
 */
function checksWithOtherReaders(last, publicChecks) {
    const named = publicChecks.filter(({ id }) => last.all || last.checks.includes(id));
    /** @param {PublicCheck} check a daemon of LEVEL_MIN names no pages, so any other check may add readers */
    const pagesOf = ({ id, pages = [id] }) => pages;
    const readers = new Set(named.flatMap(pagesOf));
    return publicChecks.filter(check => pagesOf(check).some(page => !readers.has(page))).map(({ name }) => name);
}

/**
 * The daemon says which thread the note continues, and which further checks visitors see in that incident.
 * @param {Named[]} chosen
 * @param {{isPicked?: boolean}} options false: the checks are those of a card, and not the author's own choice
 */
export async function writeNote(chosen = [], { isPicked = true } = {}) {
    const publicChecks = await list("ListPublicChecks");
    const checks = servicesOf(chosen, publicChecks);
    const [notes, together] =
        checks.length > 0 ? await call("FindThreads", { checks: checks.map(check => check.id) }) : [[], []];
    const names = [...new Set([...checks.map(check => check.name), ...together])].sort();
    const last = notes.pop();
    if (last) {
        const picked = isPicked ? checks.map(({ name }) => name) : [];
        const others = checksWithOtherReaders(last, publicChecks);
        const leftOut = names.filter(name => others.includes(name) && !picked.includes(name));
        return continueThread(last, "", names.filter(name => !leftOut.includes(name)), leftOut);
    }
    return openNoteForm(seen => ({
        title: "Write a note for customers",
        fields: [
            TITLE,
            TEXT,
            { name: "all", label: "All pages", input: "bool" },
            CHECKS,
            followingImpact(() => seen().checks),
            statusField("automatic"),
        ],
        values: { checks: names },
    }), values => values, withThread);
}

/** @param {IncidentRow[]} outages */
export async function explainOutages(outages) {
    const checks = outages.map(outage => ({ id: outage.check_id, name: outage.check }));
    const incidents = outages.map(({ id, start }) => ({ id, since: start }));
    if (outages.length === 0)
        throw new Error("The history on this node lacks the outage.");
    if (outages.some(outage => !outage.end))
        return writeNote(checks);
    const [publicChecks, notes] = await Promise.all([list("ListPublicChecks"), list("ListNotes")]);
    const services = servicesOf(checks, publicChecks);
    const starts = [...new Set(outages.map(({ start }) => start).sort().map(start => timeText(start)))];
    const wasDown = checks.some(check => services.some(({ id }) => id === check.id));
    // If the notes during the outages went to one customer, so does this one, unless its writer chooses more.
    const [first] = outages.map(({ start }) => Date.parse(start)).sort((a, b) => a - b);
    const told = notes.filter(note =>
        Date.parse(note.at) >= first && services.some(({ id }) => note.checks.includes(id)));
    const hasOtherReaders = (/** @type {Named} */ { name }) =>
        told.length > 0 && told.every(note => checksWithOtherReaders(note, publicChecks).includes(name));
    const readers = services.filter(service => !hasOtherReaders(service)).map(({ name }) => name).sort();
    const hasChoice = services.length > 1;
    return openNoteForm(() => ({
        title: `Explain the outage of ${namesText(checks, 1)}`,
        intro: `Status pages show this note with the ${starts.length > 1 ? "outages" : "outage"} of ` +
            `${starts.join(" and ")}.`,
        fields: hasChoice ? [TITLE, TEXT, { ...CHECKS, required: true }] : [TITLE, TEXT],
        values: { checks: readers },
    }), values => ({
        ...!hasChoice && { checks: services.map(({ id }) => id) },
        ...values,
        ...!wasDown && { impact: "minor" },
        status: "resolved",
        incidents,
    }));
}

/**
 * Such a period is no incident on a page, so the note stands alone.
 * @param {IncidentRow} period
 */
export function explainUnstablePeriod({ start, end, check: name, check_id: checkId }) {
    if (!end)
        return writeNote([{ id: checkId, name }]);
    return openNoteForm(() => ({
        title: `Explain why ${name} was unstable`,
        intro: `Status pages list this note under today's date, so mention the time: ${timeText(start)}.`,
        fields: [TITLE, TEXT],
    }), values => ({ ...values, status: "resolved", impact: "minor", checks: [checkId] }));
}

/**
 * The note keeps its time, and feeds show no new entry.
 * @param {NoteInfo} note
 */
export function correctNote(note) {
    const { id, thread, checks, all, incidents, status, title, text } = note;
    const fields = [TITLE, ...updateFields(note)];
    return openNoteForm(() => ({ title: "Correct this note", fields, values: { title, text } }),
        values => ({ status, ...values, id, thread, checks, all, incidents }));
}

/** @param {NoteInfo} note */
export function withdrawNote(note) {
    const { id, thread, checks, all, text } = note;
    const withdrawal = { id, thread, checks, all, text: "" };
    const form = openForm({
        title: "Withdraw this note?",
        facts: { shown: text, read: now => now.text },
        verb: "Withdraw",
        isDangerous: true,
        subject: {
            name: "the note",
            shown: note,
            read: async () => rowWithId((await list("ListNotes")).map(row => ({ ...row, name: row.id })), id),
            fields: labelled({ title: "Title", text: "Text", status: "Status" }),
        },
        async submit() {
            await change("announce", "AddNote", withdrawal);
            showMessage("Withdrew the note.");
        },
    });
    previewNote(form, () => withdrawal);
}
