// SPDX-License-Identifier: LGPL-2.1-or-later
// Acknowledgements and maintenance.

import { change, may, needsRoot } from "../access.js";
import { showMessage } from "../ui/messages.js";
import { openForm } from "./form.js";
import { report } from "./object.js";

/** @type {Field} */
const REASON = { name: "reason", label: "Reason", input: "line", help: "For colleagues; status pages do not show it" };
/** @type {Field} */
const DURATION = { name: "duration", label: "Duration", input: "duration", default: "1h", help: "Such as 30m or 2h" };

/** @type {Field[]} */
const WINDOW_FIELDS = [
    { name: "checks", label: "Checks", input: "commas", refers_to: "checks" },
    { name: "tags", label: "Tags", input: "commas", refers_to: "tags" },
    { name: "all", label: "All checks", input: "bool" },
    DURATION,
    REASON,
    { name: "announce", label: "Announcement", input: "text", everyday: false, help: "Publish this on status pages" },
    { name: "start", label: "Start", input: "time", everyday: false, help: "In your time zone (default: now)" },
    { name: "schedule", label: "Schedule", input: "line", everyday: false, help: "Repeat it, as in Sun 03:00 UTC" },
    { name: "name", label: "Name", input: "line", everyday: false, help: "By default, that of the first check or tag" },
];

/** @param {Check} check @param {string} kind */
export const holdOf = (check, kind) => check.holds.find(hold => hold.kind === kind);
/** @param {Check} check */
export const needsAcknowledgement = check =>
    check.state === "down" && !holdOf(check, "acknowledged") && !holdOf(check, "maintenance");

/** @param {Check} check @param {Row} values */
export async function acknowledge(check, values = {}) {
    const onBehalf = needsRoot("on-call") ? { user: (await cockpit.user()).name } : {};
    await change("on-call", "Acknowledge", { ...values, ...onBehalf, checks: [check.id] });
    showMessage(`Acknowledged ${check.name}.`);
}

/** @param {Check} check */
export function askAndAcknowledge(check) {
    openForm({
        title: `Acknowledge ${check.name}`,
        intro: "This pauses the reminders and the escalation of this outage.",
        fields: [REASON, { ...DURATION, default: "12h" }],
        verb: "Acknowledge",
        submit: values => acknowledge(check, values),
    });
}

/** @param {Check} check */
export async function unacknowledge(check) {
    await change("on-call", "Unacknowledge", { checks: [check.id] });
    showMessage(`${check.name} is no longer acknowledged.`);
}

/** @param {string[]} checks their names */
export function startMaintenance(checks) {
    openForm({
        title: "Start maintenance",
        fields: WINDOW_FIELDS.filter(field => field.name !== "announce" || may("announce")),
        values: { checks },
        verb: "Start",
        async submit(values) {
            const action = values.announce && needsRoot("announce") ? "announce" : "on-call";
            const [, version] = await change(action, "AddWindow", values);
            report(values.start || values.schedule ? "Planned the maintenance." : "Started the maintenance.", version);
        },
    });
}

/** @param {string} name */
export function extendMaintenance(name) {
    openForm({
        title: `Extend the maintenance ${name}`,
        fields: [{ ...DURATION, label: "By" }],
        verb: "Extend",
        async submit({ duration = DURATION.default }) {
            const [version] = await change("on-call", "ExtendWindow", name, duration);
            report("Extended the maintenance.", version);
        },
    });
}

/** @param {string} name */
export function endMaintenance(name) {
    openForm({
        title: `End the maintenance ${name}?`,
        intro: "It ends for all its checks. Those that are still down send notifications.",
        verb: "End",
        async submit() {
            const [version] = await change("on-call", "EndWindow", name);
            report("Ended the maintenance.", version);
        },
    });
}
