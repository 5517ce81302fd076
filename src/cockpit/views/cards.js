// SPDX-License-Identifier: LGPL-2.1-or-later
// A card for each incident. On a phone, its checks, its cause and its actions fit the first screen.
// A card that needs no person takes one line, until the user opens it.

import { may } from "../access.js";
import { addressOfCheck } from "../address.js";
import { readSummary } from "../checks.js";
import {
    askAndAcknowledge, askAndUnacknowledge, explainOutages, resolveThread, writeNote,
} from "../forms/on-demand.js";
import { redraw } from "../live.js";
import { cached, readIncidents } from "../past.js";
import { el } from "../ui/dom.js";
import { findingList } from "../ui/findings.js";
import { actions, button, entry, icon, withLinks } from "../ui/parts.js";
import { countText, nearTimeText } from "../ui/words.js";

const CARDS_SHOWN = 3;
const LINES_SHOWN = 5;
const FINDINGS_SHOWN = 2;
const CHECKS_SHOWN = 4;
const CHECKS_STEP = 100;
const CHECKS_READ = 12; // of a card, for its causes
const CAUSES_SHOWN = 3;
const NOTE_CHECKS_MAX = 200;

/** @type {Set<string>} of keyOf() */
const unticked = new Set();
/** @type {Map<string, number>} how many checks a card shows, if the user has asked for more */
const unfolded = new Map();
/** @type {Map<string, boolean>} whether the user has opened or closed a card that needs no person */
const opened = new Map();
let showsAllCards = false;

/** @param {Card} card @param {CardCheck} check */
const keyOf = (card, check) => `${card.id} ${check.id}`;
/** @param {string[]} texts */
const distinct = texts => [...new Set(texts.filter(Boolean))];
/** @param {CardCheck} check the findings of a server that reports are its cause */
const needsCause = check => Boolean(check.down && (check.silent || !check.findings?.length));
/** @param {CardCheck} check */
const rankOf = check => Number(needsCause(check)) + Number(Boolean(check.down));
/** @param {Card} card the checks whose rows are read */
const sampleOf = card => [...card.checks].sort((a, b) => rankOf(b) - rankOf(a)).slice(0, CHECKS_READ);
/** @param {Card} card */
const needsPerson = card => Boolean(card.may_resolve) || card.checks.some(check => check.escalates);
/** @param {Card} card the reader of a link has asked for the selected one */
const isOpen = card => needsPerson(card) || (opened.get(card.id) ?? Boolean(card.selected));

/** @param {Card} card which has ended @param {CardCheck[]} checks @returns {Promise<IncidentRow[]>} from the history */
async function readOutages({ since, until }, checks) {
    const to = new Date(Date.parse(until) + 1000).toISOString();
    const { incidents } = await readIncidents({ checks: checks.map(({ id }) => id), from: since, to });
    const outages = incidents.filter(row => row.kind === "outage" && !row.withdrawn_by)
        .sort((a, b) => a.start.localeCompare(b.start));
    // A card has the latest outage of each check, but its time may also reach an earlier one.
    return [...new Map(outages.map(row => [row.check_id, row])).values()];
}

/* ---- the parts of a card ---- */

/** @param {Card} card @returns {Tone} */
function toneOfCard(card) {
    if (card.recovered)
        return "good";
    return card.checks.some(check => check.escalates) ? "bad" : "dim";
}

/** @param {Card} card @param {CardCheck} check @param {Check | undefined} row */
function remarkOn(card, check, row) {
    if (!check.down)
        return row?.state === "up" ? card.down > 0 && "up" : row?.state ?? "not down";
    if (check.acknowledged)
        return card.checks.some(other => other.escalates) && "acknowledged";
    return !check.escalates && "in maintenance";
}

/** @param {Card} card @param {CardCheck} check @param {Check | undefined} row */
function checkChip(card, check, row) {
    const key = keyOf(card, check);
    const onchange = () => unticked.delete(key) || unticked.add(key);
    const remark = remarkOn(card, check, row);
    const hasBox = check.escalates && card.total > 1 && may("on-call");
    return el("li", { class: "chip", "data-key": check.id },
        hasBox && el("label", {}, el("input",
            { type: "checkbox", "aria-label": `Include ${check.name}`, checked: !unticked.has(key), onchange })),
        el("a", { href: addressOfCheck(check.id) }, check.name),
        remark && el("span", { class: "small dim" }, remark));
}

/** @param {Card} card @param {Check[]} rows */
function checkChips(card, rows) {
    const ordered = [...card.checks.filter(check => check.escalates), ...card.checks.filter(check => !check.escalates)];
    const shown = ordered.slice(0, unfolded.get(card.id) ?? CHECKS_SHOWN);
    const label = `and ${card.total - shown.length} more`;
    const onclick = () => unfolded.set(card.id, shown.length + CHECKS_STEP) && redraw();
    return el("ul", { class: "actions" },
        shown.map(check => checkChip(card, check, rows.find(({ id }) => id === check.id))),
        shown.length < card.total && el("li", {},
            shown.length < card.checks.length ? el("button", { class: "chip", onclick }, label) : label));
}

/**
 * A cause that all share is given once, and without names.
 * @param {Card} card
 * @param {{name: string, reason: string}[]} failures of many checks, only some are read
 */
function causes(card, failures) {
    const reasons = distinct(failures.map(({ reason }) => reason));
    const isShared = reasons.length === 1 && failures.length >= (card.down || card.total);
    return reasons.slice(0, CAUSES_SHOWN).map(reason => {
        const [first, second] = failures.filter(failure => failure.reason === reason);
        const names = !isShared && el("b", {}, second ? `${first.name} and others: ` : `${first.name}: `);
        return el("p", { class: "cause" }, card.down === 0 && el("span", { class: "dim" }, "Was: "), names, reason);
    });
}

/** @param {Card} card */
async function acknowledgeTicked(card) {
    const escalating = card.checks.filter(check => check.escalates);
    const ticked = escalating.filter(check => !unticked.has(keyOf(card, check)));
    if (ticked.length === 0)
        throw new Error("Tick the checks that you want to acknowledge.");
    await askAndAcknowledge(ticked, escalating.filter(check => !check.behind && !ticked.includes(check)),
        findingList(ticked));
}

/** @param {Card} card */
async function tellCustomers(card) {
    const published = card.checks.filter(check => check.public).slice(0, NOTE_CHECKS_MAX);
    const down = published.filter(check => check.down);
    const past = card.down === 0 && !card.thread ? await readOutages(card, published) : [];
    if (past.length > 0)
        return explainOutages(past);
    // The daemon adds the rest of their incident.
    return writeNote(down.length > 0 ? down : published, { isPicked: false });
}

/** @param {Card} card */
function buttons(card) {
    const acknowledged = card.checks.filter(check => check.acknowledged);
    const toggle = card.checks.some(check => check.escalates)
        ? button("Acknowledge", () => acknowledgeTicked(card), "primary")
        : acknowledged.length > 0 && button("Unacknowledge", () => askAndUnacknowledge(acknowledged));
    if (toggle)
        toggle.dataset.key = "toggle"; // so that it keeps the focus
    return actions(
        may("on-call") && toggle,
        may("announce") && [
            card.may_resolve && button("Resolve", () => resolveThread(card.thread), "primary"),
            card.checks.some(check => check.public) && button("Tell customers", () => tellCustomers(card)),
        ]);
}

/** @param {Check[]} rows @param {string} now */
function acknowledgements(rows, now) {
    const holds = rows.flatMap(row => row.holds).filter(hold => hold.kind === "acknowledged");
    /** @param {string} until several checks would need a line for each end */
    const endText = until => rows.length === 1 && until ? ` until ${nearTimeText(until, now)}` : "";
    const texts = holds.map(({ name, until, reason }) => name + endText(until) + (reason ? `: ${reason}` : ""));
    return distinct(texts).map(text => el("p", { class: "dim" }, `Acknowledged by ${text}`));
}

/** @param {Card} card @param {string} now */
function nextMessage({ next_alert: alert, next_at: at, next_reason: reason }, now) {
    return [alert, at && `at ${nearTimeText(at, now)}`, reason && `(${reason})`].filter(Boolean).join(" ");
}

/** @param {Card} card @param {IncidentRow[]} outages @param {string} now */
function facts(card, outages, now) {
    return el("dl", {},
        entry("Changed", distinct([...card.changed, ...outages.map(outage => outage.changed)])),
        entry("Runbook", card.runbooks.map(withLinks)),
        entry("Notified", card.down > 0 ? [card.notified.join(", ") || "no alert yet"] : []),
        entry("Not notified", card.undelivered.map(name => el("span", { class: "bad" }, `${name}: not delivered`))),
        entry("Alerts", distinct([distinct(outages.flatMap(outage => outage.notified)).join(", ")])),
        entry("Next", card.next_alert ? [nextMessage(card, now)] : []),
        entry("Last note", card.note ? [card.note] : []));
}

/** @param {Card} card @param {string} now */
function timeOf({ since, until, recovered }, now) {
    if (!until)
        return `found ${nearTimeText(since, now)}`;
    return `${recovered ? "since" : "until"} ${nearTimeText(until, now)}`;
}

/** @param {Card} card which needs no person */
function whyClosed(card) {
    if (card.checks.some(check => check.acknowledged))
        return "acknowledged";
    return card.down > 0 && "in maintenance";
}

/**
 * If a card has all outages, the headline above it already is its title.
 * @param {Card} card
 * @param {Overview} overview
 */
const isInHeadline = (card, { state, checks_down: nDown }) => state === "down" && card.down > 0 && card.down === nDown;
/** @param {Card} card @param {Overview} overview its title links to its check, which then needs no chip */
const isNamedByLink = (card, overview) => isInHeadline(card, overview) && card.total === 1 && needsPerson(card);

/** @param {Card} card @param {Overview} overview */
function headingOf(card, overview) {
    const subject = card.total === 1 ? card.checks[0].name : countText(card.total, "check");
    if (isNamedByLink(card, overview))
        return ["Incident: ", el("a", { href: addressOfCheck(card.checks[0].id) }, subject)];
    const title = isInHeadline(card, overview) ? `Incident: ${subject}` : card.title;
    const onclick = () => opened.set(card.id, !isOpen(card)) && redraw();
    const opener = { class: "opener", "aria-expanded": String(isOpen(card)), onclick };
    return needsPerson(card) ? title : el("button", opener, title);
}

/** @param {Card} card @param {Cluster} cluster */
function titleLine(card, { overview, summary: { time: now } }) {
    return el("div", { class: "title" },
        icon(toneOfCard(card)),
        el("h2", {}, headingOf(card, overview)),
        el("span", { class: "small dim" }, (!isOpen(card) && whyClosed(card)) || timeOf(card, now)));
}

/** @param {Card} card its title says that already */
const withoutLoneSilence = card => card.total === 1 ? [{ ...card.checks[0], silent: false }] : card.checks;

/** @param {Cluster} cluster @param {Card} card @param {Check[]} allRows */
async function openCard(cluster, card, allRows) {
    const { hasQuorum, overview, summary: { time: now } } = cluster;
    const sample = sampleOf(card);
    /** @param {CardCheck[]} checks */
    const rowsOf = checks => checks.flatMap(({ id }) => allRows.find(row => row.id === id) ?? []);
    const outages = card.down > 0 ? []
        : await cached(`card ${card.id} ${card.until}`, () => readOutages(card, sample).catch(() => []));
    const down = rowsOf(sample.filter(needsCause)).filter(row => row.state === "down");
    const failures = card.down > 0 ? down.map(row => ({ name: row.name, reason: row.screen_reason }))
        : outages.map(outage => ({ name: outage.check, reason: outage.causes.join("; ") }));
    return [
        el("div", { class: "stack" },
            titleLine(card, cluster),
            !isNamedByLink(card, overview) && checkChips(card, rowsOf(sample)),
            causes(card, failures),
            findingList(withoutLoneSilence(card), FINDINGS_SHOWN),
            hasQuorum && buttons(card)),
        el("div", { class: "stack" }, acknowledgements(rowsOf(sample), now), facts(card, outages, now)),
    ];
}

/** @param {Cluster} cluster @param {Card} card @param {Check[]} rows */
async function drawCard(cluster, card, rows) {
    const attributes = { "data-tone": toneOfCard(card), "data-key": card.id, "aria-label": card.title };
    if (isOpen(card))
        return el("section", { class: "card incident", ...attributes }, await openCard(cluster, card, rows));
    return el("section", { class: "card incident closed", ...attributes },
        el("div", { class: "stack" }, titleLine(card, cluster)));
}

function showAllCards() {
    showsAllCards = true;
    redraw();
}

/** @param {Card[]} cards all that need a person are shown before any other, except for that of a link */
function chooseShown(cards) {
    const urgent = cards.filter(needsPerson);
    const others = cards.filter(card => !needsPerson(card));
    if (showsAllCards)
        return [urgent, others];
    if (urgent.length > CARDS_SHOWN)
        return [urgent.slice(0, CARDS_SHOWN), others.filter(card => card.selected)];
    return [urgent, others.slice(0, LINES_SHOWN)];
}

/**
 * @param {Cluster} cluster
 * @param {Card[]} cards
 * @param {number} total with those that the daemon has left out
 * @param {Content} problems what else needs a person
 */
export async function incidentCards(cluster, cards, total = cards.length, problems = null) {
    const [urgent, others] = chooseShown(cards);
    const shown = [...urgent, ...others];
    const ids = shown.filter(isOpen).flatMap(sampleOf).map(({ id }) => id);
    const known = cluster.summary.checks;
    const rows = ids.every(id => known.some(row => row.id === id)) ? known
        : await readSummary(cluster.summaries, ["--", ...ids]).then(({ checks }) => checks, () => known); // one is gone
    const drawn = await Promise.all(shown.map(card => drawCard(cluster, card, rows)));
    const rest = countText(total - shown.length, "more incident");
    return [
        drawn.slice(0, urgent.length),
        problems,
        drawn.slice(urgent.length),
        shown.length < total && el("p", { class: "dim", "data-key": "more" }, shown.length < cards.length
            ? el("button", { class: "chip", onclick: showAllCards }, `Show ${rest}`)
            : `The list has the checks of ${rest}.`),
    ];
}
