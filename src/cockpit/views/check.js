// SPDX-License-Identifier: LGPL-2.1-or-later
// One check: its state, its figures and its chart, and then its past. The card of an incident comes first, and what
// that card says is not repeated.

import { change, isAdministrator, may } from "../access.js";
import { addressOfCheck } from "../address.js";
import { readCards } from "../cards.js";
import { holdOf, needsAcknowledgement, readSummary } from "../checks.js";
import {
    askAndAcknowledge, copyCheck, editCheck, endMaintenance, removeObject, replaceBeatUrl, showBeatUrls,
    startMaintenance, switchCheck, unacknowledge, warnWhenSlow, writeNote,
} from "../forms/on-demand.js";
import { findSecondCheck, isTimedKind } from "../forms/second-check.js";
import { offerServing, readServing } from "../forms/serving.js";
import { list, quctl } from "../host.js";
import { cached } from "../past.js";
import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { actions, badge, button, callout, emptyState, entry, toneOfCheck, withLinks } from "../ui/parts.js";
import { millisecondsOf, secondsText, shortDuration } from "../ui/words.js";
import { incidentCards } from "./cards.js";
import { detailCards } from "./check-details.js";
import { pastCards, readPast } from "./check-past.js";
import { reportCard } from "./check-report.js";
import { TOLD_BY_THE_STATE, otherProblems, problemRow, problemsOf } from "./problems.js";

/** @param {Check} check */
const isProbed = check => check.group !== "disabled" && !["beat", "node"].includes(check.type);

/** @param {Check} check */
async function probe(check) {
    const [nodes] = await change("test", "ProbeCheck", check.id);
    showMessage(`Probing ${check.name} from ${nodes.join(", ")}.`);
}

/** @param {Card | undefined} card @returns {CardCheck | undefined} a card of several checks speaks of them all */
const onlyCheckOf = card => card?.total === 1 ? card.checks[0] : undefined;

/** @param {Check} check @param {Card | undefined} card which has the buttons for the whole incident */
function onCallButtons(check, card) {
    const isButtonOfCard = onlyCheckOf(card)?.acknowledged;
    const maintenance = holdOf(check, "maintenance");
    return [
        !card && needsAcknowledgement(check) &&
            button("Acknowledge", () => askAndAcknowledge([check]), "primary"),
        !isButtonOfCard && holdOf(check, "acknowledged") &&
            button("Unacknowledge", () => unacknowledge([check])),
        maintenance
            ? button("End maintenance", () => endMaintenance(maintenance.name))
            : button("Start maintenance", () => startMaintenance([check.name])),
    ];
}

/** @param {Check} check */
function settingsButtons(check) {
    const verb = check.group === "disabled" ? "Enable" : "Disable";
    const mayAddAndRemove = may("configure") && check.type !== "node";
    return actions(
        may("configure") && button("Edit", () => editCheck(check.id), "quiet"),
        mayAddAndRemove && button("Copy", () => copyCheck(check.id), "quiet"),
        may("pause") && button(verb, () => switchCheck(check, verb), "quiet"),
        mayAddAndRemove && button("Remove", () => removeObject("Check", check), "quiet danger"));
}

/**
 * The card of a current outage of this check alone has its cause, and the notified alerts.
 * @param {Explanation} explanation
 * @param {Card | undefined} card
 */
const isLeftToCard = ({ state, stale, quorum }, card) =>
    card?.total === 1 && card.down > 0 && state === "down" && !stale && quorum;

/**
 * Whether the sentence about the cause would say more than "up for 3h" or "disabled".
 * @param {Explanation} explanation
 */
function hasCause({ disabled, state, stale, instability, late_since: lateSince, dissent, not_ok: failures }) {
    const isPlainlyUp = state === "up" && !stale && !instability && !lateSince && !dissent && failures === 0;
    return !disabled && !isPlainlyUp;
}

/**
 * If all alerts have the same delay at all hours, one line names them.
 * @param {Explanation} explanation
 */
const escalates = ({ ladder, withheld }) =>
    withheld.length > 0 || ladder.some(step => step.after !== ladder[0].after || step.hours);

/** @param {Explanation} explanation */
function alertsText({ alerts, ladder }) {
    const delay = ladder[0]?.after ?? "0s";
    return (alerts.join(", ") || "no alert") + (delay === "0s" ? "" : ` after ${shortDuration(delay)}`);
}

/** @param {Why} why @param {Card | undefined} card */
function alertFacts({ explanation, screen_escalation: escalation }, card) {
    const { notified, undelivered, shared, ladder } = explanation;
    const isInEscalation = escalates(explanation) && ladder.length > 0;
    const names = notified.length > 0 ? entry("Notified", [notified.join(", ")])
        : !isInEscalation && entry("Notifies", [alertsText(explanation)]);
    return [
        !isLeftToCard(explanation, card) && names,
        entry("Not notified", undelivered.map(({ alert, answer, result }) =>
            el("span", { class: "bad" }, `${alert}: ${answer || result}`))),
        entry("Shared incident", (shared ?? []).map(({ alert, key }) => `${alert}: ${key}`)),
        entry("Escalation", escalates(explanation) ? escalation : []),
    ];
}

/** @param {CheckPage} page */
function witnesses({ check, explanation, nodes }) {
    const names = explanation.votes.filter(vote => vote.counts && vote.result === "failed").map(vote => vote.name);
    return nodes.length > 1 && check.type !== "beat" && names.length > 0 && entry("Seen by", [names.join(", ")]);
}

/** @param {ExplainedVote} vote */
function hasRefusedLogin({ reason }) {
    return reason?.kind === "token-refused" || reason?.kind === "login-refused";
}

/** Which step has failed on each node, and when it logs in again. @param {ExplainedVote[]} votes */
function loginLines(votes) {
    return votes.filter(vote => vote.counts && (vote.failed_step ?? "none") !== "none").map(vote => {
        const seconds = Math.floor(millisecondsOf(vote.next_login_in) / 1000);
        const step = vote.failed_step === "login" ? "The login" : "The request after the login";
        const place = votes.length > 1 ? ` on ${vote.name}` : "";
        const next = seconds > 0 ? `The next login is in ${secondsText(seconds)}.` : "The next probe logs in again.";
        return `${step} has failed${place}. ${next}`;
    });
}

/** @param {CheckPage} page @param {Why} why @param {Card | undefined} card */
function facts(page, why, card) {
    const { check, explanation, second } = page;
    // The escalation names the delays, and the card of this check alone names its acknowledgement.
    const namedElsewhere = ["waiting", "escalating", onlyCheckOf(card)?.acknowledged && "acknowledged"];
    const holds = check.holds.filter(hold => !namedElsewhere.includes(hold.kind));
    // The phrase has the daemon's own reasons, but not those of users.
    const reasons = holds.map(hold => hold.reason).filter(Boolean);
    const hasRunbook = explanation.description && !card?.runbooks.includes(explanation.description);
    return el("dl", {},
        isLeftToCard(explanation, card) && witnesses(page),
        entry("Voters", explanation.voters_note ? [explanation.voters_note] : []),
        entry(explanation.votes.some(hasRefusedLogin) ? "No login yet" : "Not reached yet",
            explanation.down_needs_all ? ["DOWN needs a failure on every node."] : []),
        entry("Login", loginLines(explanation.votes)),
        alertFacts(why, card),
        entry("On hold", holds.length > 0 ? [[check.screen_held, ...reasons].join(": ")] : []),
        entry("When slow", second ? [el("a", { href: addressOfCheck(second.id) }, second.name)] : []),
        entry("Runbook", hasRunbook ? [withLinks(explanation.description)] : []));
}

/** @param {CheckPage} page @param {Why} why @param {Card | undefined} card */
function overview(page, why, card) {
    const { check, explanation, problems } = page;
    const tone = toneOfCheck(check);
    const showsCause = hasCause(explanation) && !isLeftToCard(explanation, card);
    return el("section", { class: "card overview" },
        el("div", { class: "spread" },
            el("div", {},
                el("h2", {}, check.name, badge(showsCause ? check.word : check.text, tone)),
                el("p", { class: "dim" }, withLinks(check.target) || check.noun,
                    check.tags.map(tag => badge(tag)))),
            settingsButtons(check)),
        showsCause && callout(tone, why.screen_cause),
        problems.filter(problem => !TOLD_BY_THE_STATE.includes(problem.kind)).map(problemRow),
        el("div", { class: "facts" }, facts(page, why, card), actions(
            may("on-call") && onCallButtons(check, card),
            may("test") && isProbed(check) && button("Probe now", () => probe(check)),
            isAdministrator() && check.type === "beat" && button("Show URLs", () => showBeatUrls(check)),
            may("configure") && check.type === "beat" && button("New URL", () => replaceBeatUrl(check)),
            may("announce") && button("Write a note", () => writeNote([check])))));
}

/**
 * Messages link to "check/ID". Their reader also gets an incident that is over, unless the check has a new problem.
 * @param {Cluster} cluster
 * @param {string} id
 */
async function cardsOf(cluster, id) {
    const isLinked = cockpit.location.path[0] === "check" && problemsOf(cluster, id).length === 0;
    return (await readCards([id])).cards.filter(card => card.selected && (card.down > 0 || card.thread || isLinked));
}

/** @param {Cluster} cluster @param {string} id or the name */
export async function checkView(cluster, id) {
    const found = (await list("FindChecks", id)).find(row => [row.id, row.name].includes(id));
    if (!found)
        return emptyState("There is no such check", "It may have been removed.",
            el("a", { href: "#/checks" }, "All checks"));

    const now = cluster.summary.time;
    /** @type {[Summary, Why, CheckPage["past"], Card[]]} */
    const [{ checks: [check] }, why, past, incidents] = await Promise.all([
        readSummary(cluster.summaries, ["--", found.id]),
        quctl("why", "--summary", "--", found.id),
        readPast(found.id, now),
        cardsOf(cluster, found.id),
    ]);
    const hasNoLimit = found.slower_than === "0s" && !found.invert && await isTimedKind(found.type);
    const second = hasNoLimit ? await findSecondCheck(found) : undefined;
    /** @type {CheckPage} */
    const page = {
        check,
        explanation: why.explanation,
        hours: why.response_times,
        mayUseAnyNode: found.nodes.length === 0,
        hasLimit: found.slower_than !== "0s",
        mayGetLimit: hasNoLimit && !second,
        second,
        problems: problemsOf(cluster, check.id),
        nodes: cluster.summary.nodes,
        past,
        now,
    };
    const needsServer = check.type === "beat" && !cluster.node.BeatUrl;
    const limitButton = may("configure") && isProbed(check) && page.mayGetLimit &&
        button("Warn when slow", () => warnWhenSlow(page), "quiet");
    const [serving, { measurements, events }, details] = await Promise.all([
        needsServer && cached("serving", readServing), pastCards(page, limitButton), detailCards(page),
    ]);
    return [
        await incidentCards(cluster, incidents),
        serving && offerServing(serving, "This host takes no beats by URL."),
        overview(page, why, incidents[0]),
        measurements,
        reportCard(why, now, Boolean(onlyCheckOf(incidents[0])?.findings?.length)),
        otherProblems(cluster, [check], incidents, "Other problems"),
        events,
        details,
    ];
}
