// SPDX-License-Identifier: LGPL-2.1-or-later
// Acknowledgements.

import { change, needsRoot } from "../access.js";
import { showMessage } from "../ui/messages.js";
import { button } from "../ui/parts.js";
import { countText } from "../ui/words.js";
import { openForm } from "./form.js";

/** @type {Field} */
export const REASON =
    { name: "reason", label: "Reason", input: "line", help: "For colleagues; status pages do not show it" };
/** @type {Field} */
export const DURATION =
    { name: "duration", label: "Duration", input: "duration", default: "1h", help: "Such as 30m or 2h" };

/** @param {Check} check @param {string} kind */
export const holdOf = (check, kind) => check.holds.find(hold => hold.kind === kind);
/** @param {Check} check */
export const needsAcknowledgement = check =>
    check.state === "down" && !holdOf(check, "acknowledged") && !holdOf(check, "maintenance");

/** @param {Check[]} checks */
const namesText = checks => checks.length === 1 ? checks[0].name : countText(checks.length, "check");

/** @param {Check[]} checks */
export async function unacknowledge(checks) {
    await change("on-call", "Unacknowledge", { checks: checks.map(check => check.id) });
    showMessage(`Ended the acknowledgement of ${namesText(checks)}.`);
}

/** @param {Check[]} checks @param {Row} values */
export async function acknowledge(checks, values = {}) {
    const onBehalf = needsRoot("on-call") ? { user: (await cockpit.user()).name } : {};
    await change("on-call", "Acknowledge", { ...values, ...onBehalf, checks: checks.map(check => check.id) });
    showMessage(`Acknowledged ${namesText(checks)}.`, "good", button("Undo", () => unacknowledge(checks), "quiet"));
}

/** @param {Check} check */
export function askAndAcknowledge(check) {
    openForm({
        title: `Acknowledge ${check.name}`,
        intro: "This pauses the reminders and the escalation of this outage.",
        fields: [REASON, { ...DURATION, default: "12h" }],
        verb: "Acknowledge",
        submit: values => acknowledge([check], values),
    });
}
