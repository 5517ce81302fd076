// SPDX-License-Identifier: LGPL-2.1-or-later
// Acknowledgements.

import { change, needsRoot } from "../access.js";
import { NAMED_PER_CALL, readCards } from "../cards.js";
import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { button, callout } from "../ui/parts.js";
import { countText, namesText } from "../ui/words.js";
import { openForm } from "./form.js";

/** @typedef {Partial<AcknowledgeRequest>} Values */

/** @type {Field} */
export const REASON =
    { name: "reason", label: "Reason", input: "line", help: "For colleagues; status pages do not show it" };
/** @type {Field} */
export const DURATION =
    { name: "duration", label: "Duration", input: "duration", default: "1h", help: "Such as 30m or 2h" };

/** @param {Named[]} checks */
const subjectText = checks => checks.length === 1 ? checks[0].name : countText(checks.length, "check");
/** @param {Named[]} checks */
const leftOutText = checks => `${namesText(checks)} ${checks.length === 1 ? "is" : "are"} not acknowledged.`;

/** @param {"Acknowledge" | "Unacknowledge"} method @param {Named[]} checks @param {Values} values */
async function changeAll(method, checks, values = {}) {
    const ids = checks.map(check => check.id);
    for (let first = 0; first < ids.length; first += NAMED_PER_CALL)
        await change("on-call", method, { ...values, checks: ids.slice(first, first + NAMED_PER_CALL) });
}

/** @param {Named[]} checks */
export async function unacknowledge(checks) {
    await changeAll("Unacknowledge", checks);
    showMessage(`Ended the acknowledgement of ${subjectText(checks)}.`);
}

/**
 * On a card, this takes the place of Acknowledge, perhaps by a colleague and just before the user's tap.
 * @param {Named[]} checks
 */
export function askAndUnacknowledge(checks) {
    openForm({
        title: "End the acknowledgement?",
        intro: `The reminders and the escalation of ${namesText(checks)} resume.`,
        verb: "Unacknowledge",
        isDangerous: true,
        submit: () => unacknowledge(checks),
    });
}

/**
 * Covers only these checks, and names the others of their incidents, and of incidents with a next message.
 * One that has recovered meanwhile is left out, because the daemon would refuse all.
 * @param {Named[]} checks
 * @param {Values} values
 */
export async function acknowledge(checks, values = {}) {
    const onBehalf = needsRoot("on-call") ? { user: (await cockpit.user()).name } : {};
    const ids = new Set(checks.map(check => check.id));
    const { cards } = await readCards([...ids]);
    const related = cards.filter(card => card.selected || card.next_alert).flatMap(card => card.checks);
    const recovered = new Set(related.filter(check => !check.down).map(check => check.id));
    const down = checks.filter(check => !recovered.has(check.id));
    const others = related.filter(check => check.escalates && !check.behind && !ids.has(check.id));
    if (down.length === 0)
        throw new Error("The outage has ended, so there is nothing to acknowledge.");

    await changeAll("Acknowledge", down, { ...values, ...onBehalf });
    showMessage(`Acknowledged ${subjectText(down)}.`, "good", button("Undo", () => unacknowledge(down), "quiet"),
        others.length > 0 ? [leftOutText(others)] : []);
}

/**
 * The dialog keeps its list, so a check that fails while it is open is not covered.
 * @param {Named[]} checks
 * @param {Named[]} others of the same incident
 * @param {Content} findings all that this covers on servers
 */
export function askAndAcknowledge(checks, others = [], findings = null) {
    const form = openForm({
        title: `Acknowledge ${subjectText(checks)}`,
        intro: [
            el("p", {}, `This pauses the reminders and the escalation of ${namesText(checks)}. ` +
                "A check that fails later is not covered."),
            findings,
            others.length > 0 && callout("notice", leftOutText(others)),
        ],
        fields: [REASON, { ...DURATION, default: "12h" }],
        verb: "Acknowledge",
        submit: values => acknowledge(checks, values),
    });
    form.mainButton.focus(); // or the keyboard of a phone would cover it
}
