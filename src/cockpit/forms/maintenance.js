// SPDX-License-Identifier: LGPL-2.1-or-later
// Starting, planning, editing and ending maintenance.

import { change, may, needsRoot } from "../access.js";
import { list, timeZoneName } from "../host.js";
import { rowWithId } from "../objects.js";
import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { changesFrom, isSame } from "./control.js";
import { openForm } from "./form.js";
import { followHeadlines, headlinesBlock, readHeadlines } from "./headlines.js";
import { TAGS_HELP } from "./names.js";
import { DURATION, REASON } from "./on-call.js";
import { subjectOf } from "./object.js";
import { labelled, revisionOf } from "./revision.js";

/** @typedef {Partial<Maintenance & {when: string, days: string, time: string, zone: string}>} Values of the form */

const OTHER = "other";
const WEEKDAYS = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];
/** The days of a schedule, in the syntax of systemd and in words. */
const DAYS = new Map([
    ...WEEKDAYS.map(day => /** @type {[string, string]} */ ([day.slice(0, 3), `Every ${day}`])),
    ["*-*-*", "Every day"],
    ["Mon..Fri", "Monday to Friday"],
    ["*-*-01", "The first day of each month"],
    [OTHER, "Other times…"],
]);

/** @param {Values} values */
const repeats = values => values.when === "repeating";
/** @param {Values} values */
const repeatsSimply = values => repeats(values) && values.days !== OTHER;

/** @type {Field[]} */
const FIELDS = [
    {
        name: "when", label: "When", input: "choice",
        choices: ["now", "later", "repeating"], titles: ["Now", "Later", "Repeating"],
    },
    {
        name: "start", label: "Start", input: "time", required: true, help: "In your time zone",
        isShown: values => values.when === "later",
    },
    {
        name: "days", label: "Days", input: "choice", choices: [...DAYS.keys()], titles: [...DAYS.values()],
        isShown: repeats,
    },
    { name: "time", label: "Start", input: "clock", required: true, isShown: repeatsSimply },
    { name: "zone", label: "Time zone", input: "line", required: true, isShown: repeatsSimply },
    {
        name: "schedule", label: "Schedule", input: "line", required: true, example: "Sat *-*-08..14 22:00 UTC",
        help: "A calendar event of systemd. The example is the second Saturday of each month",
        isShown: values => repeats(values) && !repeatsSimply(values),
    },
    DURATION,
    { name: "all", label: "All checks", input: "bool" },
    { name: "checks", label: "Checks", input: "commas", refers_to: "checks", isShown: values => !values.all },
    {
        name: "tags", label: "Or tags", input: "commas", refers_to: "tags", help: TAGS_HELP,
        isShown: values => !values.all,
    },
    REASON,
    {
        name: "announce", label: "Announcement", input: "text",
        help: "Status pages publish this text. They show the maintenance without it, too",
    },
    { name: "name", label: "Name", input: "line", help: "By default, that of the first check or tag" },
];
const usualTimes = async () => ({ days: "Sun", time: "03:00", zone: await timeZoneName() });
const allowedFields = () => FIELDS.filter(field => field.name !== "announce" || may("announce"));

/**
 * "Sun 04:00 Europe/Berlin" has the days "Sun", a time and a zone.
 * @param {string} schedule
 */
function partsOf(schedule) {
    const [, days = "*-*-*", time, zone] = schedule.match(/^(?:(\S+) )?(\d\d:\d\d) (\S+)$/) ?? [];
    return time && DAYS.has(days) ? { days, time, zone } : { days: OTHER };
}

/** @param {string} schedule */
export function scheduleText(schedule) {
    const { days, time, zone } = partsOf(schedule);
    return days === OTHER ? schedule : `${DAYS.get(days)} at ${time}, ${zone}`;
}

/** @param {Values} values @returns {Partial<Maintenance>} */
function windowOf({ when, days, time, zone, ...fields }) {
    if (!fields.all && !fields.checks && !fields.tags)
        throw Object.assign(new Error("choose checks, tags or all checks"), { field: "checks" });
    if (when === "later" && !fields.start)
        throw Object.assign(new Error("enter a date and a time"), { field: "start" });
    if (repeatsSimply({ when, days }) && !time) // systemd would read midnight
        throw Object.assign(new Error("enter a time"), { field: "time" });
    if (repeatsSimply({ when, days }) && !zone)
        throw Object.assign(new Error("enter a time zone"), { field: "zone" });
    if (repeatsSimply({ when, days }))
        return { ...fields, schedule: [days === "*-*-*" ? "" : days, time, zone].filter(Boolean).join(" ") };
    if (when === "repeating" && !fields.schedule)
        throw Object.assign(new Error("enter the times"), { field: "schedule" });
    return fields;
}

/** @param {Values} fields an announcement needs a second right */
const actionFor = fields => fields.announce && needsRoot("announce") ? "announce" : "on-call";

/**
 * A window that has not begun is previewed as if it began now.
 * @param {import("./form.js").Form} form
 * @param {MaintenanceInfo} [row] the window that is edited
 */
function showPublicEffect(form, row) {
    followHeadlines(form, "on-call", () => {
        /** @type {Values} */
        const { all = false, checks = [], tags = [], when } = form.values();
        const fields = { all, checks, tags };
        if (!all && checks.length + tags.length === 0)
            return null;
        if (row?.active)
            return { draft: { method: "EditWindow", targets: [row.id], fields: { ...fields, ...timesOf(form) } } };
        return { draft: { method: "AddWindow", fields }, when: when === "now" ? "" : " during the maintenance" };
    });
}

/** @param {import("./form.js").Form} form a later start or a shorter duration can end an active window */
const timesOf = form => form.values(({ isChanged, field }) => isChanged && ["start", "duration"].includes(field.name));

/** @param {string[]} checks their names */
export async function startMaintenance(checks) {
    const form = openForm({
        title: "Maintenance",
        intro: el("p", { class: "dim" }, "An outage during maintenance sends no message, and does not count as down."),
        fields: allowedFields(),
        values: { checks, ...await usualTimes() },
        verb: "Save",
        async submit(values) {
            const [id] = await change(actionFor(values), "AddWindow", windowOf(values));
            // A repeating window may cover the present. It is saved, so an error here is no failure.
            const windows = values.when === "now" ? [] : await list("ListWindows").catch(() => []);
            const hasBegun = values.when === "now" || windows.some(row => row.id === id && row.active);
            showMessage(hasBegun ? "Started the maintenance." : "Planned the maintenance.");
        },
    });
    showPublicEffect(form);
}

/** @param {string} id or the name @returns {Promise<MaintenanceInfo & Values>} with the values of the form */
async function readWindow(id) {
    const row = rowWithId(await list("ListWindows"), id);
    const times = row.schedule ? { when: "repeating", ...partsOf(row.schedule) } : { when: "later" };
    return { ...row, ...await usualTimes(), ...times };
}

/** @param {import("./form.js").Form} form */
async function saveWindow(form) {
    const shown = /** @type {MaintenanceInfo} */ (form.shown);
    const emptied = { start: "", schedule: "", checks: [], tags: [], reason: "", duration: "" };
    const wanted = { ...emptied, ...form.control("announce") && { announce: "" }, ...windowOf(form.values()) };
    const changes = changesFrom(shown, wanted);
    if (isSame(changes, {}))
        return;
    await change(actionFor({ ...shown, ...changes }), "EditWindow", shown.id, { ...changes, ...revisionOf(shown) });
    showMessage("Saved the maintenance.");
}

/** @param {string} id or the name */
export async function editMaintenance(id) {
    const row = await readWindow(id);
    const when = { ...FIELDS[0], choices: ["later", "repeating"], titles: ["Once", "Repeating"] };
    const opened = openForm({
        title: `Edit the maintenance ${row.name}`,
        fields: [when, ...allowedFields().slice(1)],
        values: row,
        verb: "Save",
        subject: { ...await subjectOf("Window", row.id, () => readWindow(row.id)), shown: row },
        submit: (_, form) => saveWindow(form),
    });
    showPublicEffect(opened, row);
    return opened;
}

/**
 * The period of an announced reboot has no window, and no one edits it.
 * @param {string} name
 */
async function windowSubject(name) {
    const found = (await list("ListWindows")).find(row => row.name === name || row.id === name);
    if (!found)
        return undefined;
    const subject = await subjectOf("Window", found.id);
    return { ...subject, fields: [...subject.fields, ...labelled({ until: "End" })] };
}

/** @param {string} name */
export async function extendMaintenance(name) {
    openForm({
        title: `Extend the maintenance ${name}`,
        fields: [{ ...DURATION, label: "By" }],
        verb: "Extend",
        subject: await windowSubject(name),
        async submit({ duration = DURATION.default }) {
            await change("on-call", "ExtendWindow", name, duration);
            showMessage("Extended the maintenance.");
        },
    });
}

/** @param {string} name */
export async function endMaintenance(name) {
    const headlines = await readHeadlines("on-call", { method: "EndWindow", targets: [name] });
    openForm({
        title: `End the maintenance ${name}?`,
        intro: [
            el("p", {}, "It ends for all its checks. Those that are still down send notifications."),
            headlinesBlock(headlines),
        ],
        verb: "End",
        subject: await windowSubject(name),
        async submit() {
            await change("on-call", "EndWindow", name);
            showMessage("Ended the maintenance.");
        },
    });
}
