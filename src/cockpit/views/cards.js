// SPDX-License-Identifier: LGPL-2.1-or-later
// A card for each incident. On a phone, its checks, its cause and its actions fit the first screen.

import { may } from "../access.js";
import { addressOfCheck } from "../address.js";
import { readSummary } from "../checks.js";
import { explainOutages, resolveThread, writeNote } from "../forms/note.js";
import { askAndAcknowledge, askAndUnacknowledge } from "../forms/on-call.js";
import { redraw } from "../live.js";
import { cached, readIncidents } from "../past.js";
import { el } from "../ui/dom.js";
import { actions, button, entry, icon, withLinks } from "../ui/parts.js";
import { countText, nearTimeText } from "../ui/words.js";

const CARDS_SHOWN = 3;
const CHECKS_SHOWN = 4;
const CHECKS_STEP = 100;
const CHECKS_READ = 12; // of a card, for its causes
const CAUSES_SHOWN = 3;
const NOTE_CHECKS_MAX = 200;

/** @type {Set<string>} of keyOf() */
const unticked = new Set();
/** @type {Map<string, number>} how many checks a card shows, if the user has asked for more */
const unfolded = new Map();
let showsAllCards = false;

/** @param {Card} card @param {CardCheck} check */
const keyOf = (card, check) => `${card.id} ${check.id}`;
/** @param {string[]} texts */
const distinct = texts => [...new Set(texts.filter(Boolean))];
/** @param {Card} card those that are down come first */
const sampleOf = card => [...card.checks].sort((a, b) => Number(b.down) - Number(a.down)).slice(0, CHECKS_READ);

/** @param {Card} card which has ended @param {CardCheck[]} checks @returns {Promise<Row[]>} from the history */
async function readOutages({ since, until }, checks) {
    const to = new Date(Date.parse(until) + 1000).toISOString();
    const { incidents } = await readIncidents({ checks: checks.map(({ id }) => id), from: since, to });
    return incidents.filter(row => row.kind === "outage");
}

/* ---- the parts of a card ---- */

/** @param {Card} card @param {Check[]} rows @returns {[Tone, string]} */
function titleOf(card, rows) {
    const n = card.down || card.total;
    const subject = n === 1 ? sampleOf(card)[0].name : countText(n, "check");
    const [is, was] = n === 1 ? ["is", "was"] : ["are", "were"];
    const only = card.down === 1 && rows.find(row => row.name === subject);
    if (card.down > 0 && rows.filter(row => row.slow).length === card.down)
        return ["bad", `${subject} ${is} too slow`];
    if (card.down > 1 && rows.filter(row => row.word === "has a problem").length === card.down)
        return ["bad", `${card.down} servers have problems`];
    if (only && only.predicate)
        return ["bad", `${subject} ${only.predicate}`];
    if (card.down > 0)
        return ["bad", card.current ? `${subject} ${is} down` : `${subject} ${was} last seen down`];
    const isUp = rows.length === card.total && rows.every(row => row.state === "up");
    return isUp ? ["good", `${subject} ${is} up again`] : ["dim", `${subject} ${was} down`];
}

/** @param {Card} card @param {CardCheck} check @param {Check | undefined} row */
function remarkOn(card, check, row) {
    if (!check.down)
        return row?.state === "up" ? card.down > 0 && "up" : row?.state ?? "not down";
    if (check.acknowledged)
        return card.checks.some(other => other.escalates) && "acknowledged";
    if (!check.escalates)
        return "in maintenance";
    return card.down > 1 && row?.word !== "down" && row?.word;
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
    const shown = card.checks.slice(0, unfolded.get(card.id) ?? CHECKS_SHOWN);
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
    askAndAcknowledge(ticked, escalating.filter(check => !check.behind && !ticked.includes(check)));
}

/** @param {Card} card */
async function tellCustomers(card) {
    const published = card.checks.filter(check => check.public).slice(0, NOTE_CHECKS_MAX);
    const down = published.filter(check => check.down);
    if (card.down === 0 && !card.thread)
        return explainOutages(await readOutages(card, published));
    return writeNote(down.length > 0 ? down : published); // the daemon adds the rest of their incident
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

/** @param {Check[]} rows */
function acknowledgements(rows) {
    const holds = rows.flatMap(row => row.holds).filter(hold => hold.kind === "acknowledged");
    return distinct(holds.map(({ name, reason }) => reason ? `${name}: ${reason}` : name))
        .map(text => el("p", { class: "dim" }, `Acknowledged by ${text}`));
}

/** @param {Card} card @param {string} now */
function nextMessage({ next_alert: alert, next_at: at, next_reason: reason }, now) {
    return [alert, at && `at ${nearTimeText(at, now)}`, reason && `(${reason})`].filter(Boolean).join(" ");
}

/** @param {Card} card @param {Row[]} outages @param {string} now */
function facts(card, outages, now) {
    return el("dl", {},
        entry("Changed", distinct([...card.changed, ...outages.map(outage => outage.changed)])),
        entry("Runbook", card.runbooks.map(withLinks)),
        entry("Told", card.down > 0 ? [card.notified.join(", ") || "nobody yet"] : []),
        entry("Not told", card.undelivered.map(name => el("span", { class: "bad" }, `${name}: not delivered`))),
        entry("Alerts", distinct([distinct(outages.flatMap(outage => outage.notified)).join(", ")])),
        entry("Next", card.next_alert ? [nextMessage(card, now)] : []),
        entry("Last note", card.note ? [card.note] : []));
}

/** @param {Cluster} cluster @param {Card} card @param {Check[]} allRows */
async function drawCard({ hasQuorum, summary: { time: now } }, card, allRows) {
    const sample = sampleOf(card);
    const rows = sample.flatMap(({ id }) => allRows.find(row => row.id === id) ?? []);
    const outages = card.down > 0 ? []
        : await cached(`card ${card.id} ${card.until}`, () => readOutages(card, sample).catch(() => []));
    const failures = card.down > 0 ? rows.filter(row => row.state === "down")
        : outages.map(outage => ({ name: outage.check, reason: outage.cause }));
    const [tone, title] = titleOf(card, rows);
    const time = card.until ? `until ${nearTimeText(card.until, now)}` : `found ${nearTimeText(card.since, now)}`;
    return el("section", { class: "card incident", "data-tone": tone, "data-key": card.id, "aria-label": title },
        el("div", { class: "stack" },
            el("div", { class: "title" }, icon(tone), el("h2", {}, title),
                el("span", { class: "small dim" }, tone === "good" ? `since ${nearTimeText(card.until, now)}` : time)),
            checkChips(card, rows),
            causes(card, failures),
            hasQuorum && buttons(card)),
        el("div", { class: "stack" }, acknowledgements(rows), facts(card, outages, now)));
}

function showAllCards() {
    showsAllCards = true;
    redraw();
}

/** @param {Cluster} cluster @param {Card[]} cards @param {number} total with those that the daemon has left out */
export async function incidentCards(cluster, cards, total = cards.length) {
    const shown = showsAllCards ? cards : cards.slice(0, CARDS_SHOWN);
    const ids = shown.flatMap(sampleOf).map(({ id }) => id);
    const known = cluster.summary.checks;
    const rows = ids.every(id => known.some(row => row.id === id)) ? known
        : await readSummary(cluster.summaries, ["--", ...ids]).then(({ checks }) => checks, () => known); // one is gone
    const rest = countText(total - shown.length, "more incident");
    return [
        await Promise.all(shown.map(card => drawCard(cluster, card, rows))),
        shown.length < total && el("p", { class: "dim", "data-key": "more" }, shown.length < cards.length
            ? el("button", { class: "chip", onclick: showAllCards }, `Show ${rest}`)
            : `The list has the checks of ${rest}.`),
    ];
}
