// SPDX-License-Identifier: LGPL-2.1-or-later
// The list of checks: whether each is well, and was.

import { may } from "../access.js";
import { addressOfCheck, chooseOption, chosenOption, setOptions } from "../address.js";
import { readCardsOfList } from "../cards.js";
import {
    PAGE_SIZE, holdOf, isFiltered, needsAcknowledgement, pageInAddress, pageOptions, readSummary, rememberFold,
} from "../checks.js";
import { acknowledge, askAndUnacknowledge } from "../forms/on-demand.js";
import { remedyButton } from "../forms/remedy.js";
import { redraw } from "../live.js";
import { HOURS_OF_YOUTH, readRecentProbes, readReports } from "../past.js";
import { historyBars, probeBars } from "../ui/charts.js";
import { el } from "../ui/dom.js";
import { findingList } from "../ui/findings.js";
import { actions, alignedPercent, badge, button, chip, emptyState, icon, toneOf, toneOfCheck } from "../ui/parts.js";
import { percentText, secondsText } from "../ui/words.js";
import { incidentCards } from "./cards.js";
import { areControlsFolded, groupButtons, toolbar } from "./check-filter.js";
import { maySelect, readSelected, selectAllBox, selectionBar, selectionBox } from "./check-selection.js";
import { firstSteps } from "./first-steps.js";
import { importedCard } from "./imported.js";
import { TOLD_BY_THE_STATE, otherProblems, problemsOf, problemsOfHiddenChecks } from "./problems.js";

const PROBES_SHOWN = 30;
const SPANS = [["probes", "Last probes"], ["24h", "24 hours"], ["30d", "30 days"]];

/* ---- the past, which is read only for the checks on the screen, and after they are drawn ---- */

/** @type {{span: string, answers: unknown[], reports: Report[], probes: RecentResults[]}} */
let past = { span: "24h", answers: [], reports: [], probes: [] };

/** @param {Report | undefined} report of 24 hours */
const isYoung = report => (report?.bars.filter(bar => bar.classes !== "n").length ?? 0) < HOURS_OF_YOUTH;

/**
 * A young check would have one bar of 24, so it shows its last probes. If all checks are young, the button "Last
 * probes" says so, and the button "24 hours" still gives their hours.
 * @param {Check[]} checks
 * @param {Report[]} reports
 * @param {string | undefined} chosen
 * @returns {{span: string, withProbes: Check[]}}
 */
function decideBars(checks, reports, chosen) {
    if (chosen === "probes" || chosen === "30d")
        return { span: chosen, withProbes: chosen === "probes" ? checks : [] };
    const probed = checks.filter(check => check.type !== "beat");
    const young = probed.filter(check => isYoung(reports.find(({ id }) => id === check.id)));
    if (young.length === 0 || young.length < probed.length)
        return { span: "24h", withProbes: young };
    return chosen ? { span: chosen, withProbes: [] } : { span: "probes", withProbes: young };
}

/** @param {Check[]} checks @param {string} now */
async function requestPast(checks, now) {
    const chosen = chosenOption("past", SPANS);
    const reports = await readReports(checks, chosen === "30d" ? "30d" : "24h", now).catch(() => undefined);
    const { span, withProbes } = decideBars(checks, reports ?? [], chosen);
    const probes = withProbes.length > 0 ? await readRecentProbes(withProbes).catch(() => undefined) : undefined;
    const answers = [reports, probes];
    const isNew = span !== past.span || answers.some((answer, index) => answer !== past.answers[index]);
    if (isNew && chosen === chosenOption("past", SPANS)) {
        past = { span, answers, reports: reports ?? [], probes: probes ?? [] };
        redraw();
    }
}

/** @param {Check} check */
function pastOf(check) {
    const report = past.reports.find(({ id }) => id === check.id);
    const probes = past.probes.find(({ check_id: id }) => id === check.id);
    const title = report && `Up for ${percentText(report.availability)} of the time that was observed, ` +
        `which is ${percentText(report.coverage)} of the last ${past.span === "30d" ? "30 days" : "24 hours"}` +
        (report.unstable > 0 ? `. Unstable for ${secondsText(report.unstable)}` : "");
    // A check that only other nodes probe has no probes here.
    const showsProbes = probes && (probes.results.length > 0 || chosenOption("past", SPANS) === "probes");
    const bars = showsProbes ? probeBars(probes.results, PROBES_SHOWN) : report && historyBars(report);
    return el("div", { class: "past" }, el("div", {}, bars),
        el("p", { title }, report && alignedPercent(report.availability, report.down > 0 ? "" : "dim")));
}

/* ---- rows stay still under the pointer and the keyboard ---- */

/**
 * Only the screen knows its order, because a view that a later one has overtaken is never shown.
 * @param {string} query
 * @returns {string[]} the IDs of the rows, if the user is at the list of that query
 */
function rowsInUse(query) {
    const list = document.querySelector(".checks:hover, .checks :focus-visible")?.closest(".checks");
    if (list?.getAttribute("data-query") !== query)
        return [];
    return [...list.querySelectorAll(".check")].flatMap(item => item.getAttribute("data-key") ?? []);
}

/**
 * A row that has left the page is read by its ID. If one of those checks is gone, their rows give way.
 * @param {Cluster} cluster
 * @param {Check[]} wanted
 * @param {string} query from before the rows were read
 */
async function keepStill(cluster, wanted, query) {
    const ids = rowsInUse(query);
    const missing = ids.filter(id => !wanted.some(check => check.id === id));
    const others = missing.length === 0 ? []
        : await readSummary(cluster.summaries, ["--", ...missing]).then(({ checks }) => checks, () => []);
    const kept = ids.flatMap(id => [...wanted, ...others].find(check => check.id === id) ?? []);
    return [...new Set([...kept, ...wanted])].slice(0, 2 * PAGE_SIZE);
}

/* ---- the list ---- */

/** @param {Check} check */
async function acknowledgeInRow(check) {
    const link = document.activeElement?.closest(".check")?.querySelector("a");
    await acknowledge([check]);
    link?.focus({ preventScroll: true }); // the button is about to disappear
}

/** @param {Check} check @param {Problem[]} problems */
function actionOf(check, problems) {
    if (may("on-call") && needsAcknowledgement(check))
        return button("Acknowledge", () => acknowledgeInRow(check));
    if (may("on-call") && check.state !== "down" && holdOf(check, "acknowledged"))
        return button("Unacknowledge", () => askAndUnacknowledge([check]));
    const lack = problems.find(problem => problem.kind === "no-alert");
    return (lack && remedyButton(lack.remedy)) || el("p", { class: "small dim" }, check.response);
}

/**
 * What the name and the state of a row do not say. The daemon lists only some of many problems.
 * @param {Check} check
 * @param {Problem[]} problems
 */
function factsOf(check, problems) {
    const further = problems.filter(({ kind }) => !TOLD_BY_THE_STATE.includes(kind)).map(({ fact }) => fact);
    const isUnlisted = problems.length === 0 && !check.screen_reason && ["up", "waiting"].includes(check.group);
    // The reason of a healthy check is the time that its certificate has left.
    const onlyExpires = check.group === "up" && further.length === problems.length &&
        problems.some(({ kind }) => kind === "check-expiring");
    return [!onlyExpires && check.screen_reason, ...further, isUnlisted && check.fact].filter(Boolean).join(". ");
}

/** @param {Check} check @param {Card[]} cards they have the findings of a server that reports in time */
function findingsOf(check, cards) {
    const server = check.beat_source && cards.flatMap(card => card.checks).find(({ id }) => id === check.id);
    return server && !server.silent && !check.late_since && findingList([server]);
}

/**
 * On a narrow screen, such a check takes one line. A check that is up has a detail if its last probe did not pass.
 * @param {Check} check
 */
const isCalm = check => toneOfCheck(check) === "good" && check.severity === "ok" && !check.detail &&
    check.holds.every(({ kind }) => kind === "no-alert");

/** @param {Check} check @param {Cluster} cluster @param {Card[]} cards @param {string[]} tags those to show */
function row(check, cluster, cards, tags = check.tags) {
    const findings = findingsOf(check, cards);
    const problems = problemsOf(cluster, check.id);
    const tone = toneOfCheck(check);
    return el("li", { class: isCalm(check) ? "check calm" : "check", "data-key": check.id },
        maySelect() && selectionBox(check),
        icon(tone),
        el("div", { class: "name" },
            el("a", { href: addressOfCheck(check.id) }, check.name),
            tags.map(tag => badge(tag)),
            check.owner && badge(`owner: ${check.owner}`),
            el("p", { class: "small dim clipped" },
                el("span", { class: "kind" }, check.noun), check.target)),
        el("div", { class: "state" },
            el("p", {},
                el("span", { class: tone }, check.text),
                check.screen_held && el("span", { class: "small dim" }, ` · ${check.screen_held}`)),
            findings,
            el("p", { class: check.fact ? "small" : "small dim" },
                factsOf(findings ? { ...check, screen_reason: "" } : check, problems))),
        pastOf(check),
        el("div", { class: "action" }, actionOf(check, problems)));
}

/* ---- grouped by tag: the daemon sorts, counts and folds the sections, also across pages ---- */

/** @param {QuerySection} section @returns {Tone} */
function toneOfSection({ severity, attention_or_late: attention, ...counts }) {
    if (attention > 0)
        return toneOf(severity);
    const others = counts.checks_down + counts.checks_stale + counts.checks_unstable + counts.checks_waiting;
    return counts.checks_up > 0 && others === 0 ? "good" : "dim";
}

/** @param {QuerySection} section */
function statesText(section) {
    return Object.entries({
        down: section.checks_down,
        "without a current state": section.checks_stale,
        unstable: section.checks_unstable,
        up: section.checks_up,
        waiting: section.checks_waiting,
        disabled: section.checks_disabled,
    }).filter(([, n]) => n > 0).map(([word, n]) => `${n} ${word}`).join(", ");
}

/** @param {QuerySection} section once it is folded, it is only on the page on which it begins */
function toggleSection({ id, folded, offset }) {
    const page = Math.floor(offset / PAGE_SIZE);
    rememberFold(id, !folded);
    if (page === pageInAddress())
        redraw();
    else
        setOptions({ page: String(page + 1) });
}

/** @param {QuerySection} section */
function heading(section) {
    const { id, tag, folded, offset, attention_or_late: attention } = section;
    const tone = toneOfSection(section);
    const title = tag || "Without a tag";
    const opener = { class: "opener", "aria-expanded": String(!folded), onclick: () => toggleSection(section) };
    return el("li", { class: "tag-heading", "data-key": id },
        icon(tone),
        el("h2", {}, isFiltered() ? title : el("button", opener, title)),
        el("p", { class: "small dim" }, offset < pageInAddress() * PAGE_SIZE && "continued · ", statesText(section)),
        attention > 0 && badge(`${attention} ${attention === 1 ? "needs" : "need"} attention`, tone));
}

/**
 * A check is listed once, under its first tag. A row that is kept still may have lost its section, and comes first.
 * @param {Check[]} checks
 * @param {QuerySection[]} sections
 * @param {Cluster} cluster
 * @param {Card[]} cards
 */
function rows(checks, sections, cluster, cards) {
    /** @param {Check} check */
    const sectionOf = check => sections.find(({ tag }) => tag === (check.tags[0] ?? ""));
    return [
        checks.filter(check => !sectionOf(check)).map(check => row(check, cluster, cards)),
        sections.map(section => [
            heading(section),
            checks.filter(check => sectionOf(check) === section)
                .map(check => row(check, cluster, cards, check.tags.slice(1))),
        ]),
    ];
}

/* ---- the card ---- */

/** @param {number} page from 0 @param {QueryCounts} counts */
function pager(page, { total, places }) {
    const end = Math.min((page + 1) * PAGE_SIZE, places);
    /** @param {number} step */
    const turn = step => {
        setOptions({ page: String(page + step + 1) });
        scrollTo(0, 0);
    };
    return el("div", { class: "spread" },
        el("p", { class: "dim" }, places === total ? `${page * PAGE_SIZE + 1}–${end} of ${total}`
            : `Page ${page + 1} of ${Math.ceil(places / PAGE_SIZE)}`),
        actions(page > 0 && button("Previous", () => turn(-1)), end < places && button("Next", () => turn(1))));
}

/**
 * @param {Cluster} cluster
 * @param {string} query
 * @param {Summary} summary
 * @param {Check[]} shown
 * @param {import("./check-selection.js").Ticked} selected
 * @param {Card[]} cards
 */
function checkList(cluster, query, summary, shown, selected, cards) {
    const { places, sections } = summary.counts;
    const pressed = chosenOption("past", SPANS) ?? past.span;
    const spans = SPANS.map(([span, title]) => chip(span, title, span === pressed, () => chooseOption("past", span)));

    if (shown.length > 0)
        requestPast([...shown].sort((a, b) => a.id.localeCompare(b.id)), summary.time);
    return el("section", { class: areControlsFolded() ? "card folded" : "card", "aria-label": "Checks" },
        toolbar(summary),
        el("div", { class: "spread" },
            el("div", { class: "actions groups" },
                maySelect() && selectAllBox(cluster, summary, selected), groupButtons(summary)),
            el("div", { class: "actions rare", role: "group", "aria-label": "The time that the bars show" }, spans)),
        shown.length > 0 || sections.length > 0
            ? el("ul", { class: "checks", "data-query": query }, rows(shown, sections, cluster, cards))
            : emptyState("No check matches", "Change the search or the filters."),
        places > PAGE_SIZE && pager(pageInAddress(), summary.counts),
        selectionBar(selected));
}

/** @type {Promise<unknown>} */
let lastRead = Promise.resolve();

/**
 * One at a time, and for the address at its turn. So fast typing does not cause a search for each letter.
 * @param {Cluster} cluster
 */
function readPage(cluster) {
    const read = lastRead.then(() => readSummary(cluster.summaries, pageOptions()));
    lastRead = read.catch(() => {});
    return read;
}

/** @param {Cluster} cluster */
export async function checksView(cluster) {
    const query = pageOptions().join(" ");
    const [summary, { cards, total }] = await Promise.all([readPage(cluster), readCardsOfList()]);
    const lastPage = Math.max(Math.ceil(summary.counts.places / PAGE_SIZE) - 1, 0);
    const isPastTheEnd = summary.checks.length === 0 && pageInAddress() > lastPage;
    if (isPastTheEnd)
        setOptions({ page: String(lastPage + 1) });

    const [shown, selected] =
        await Promise.all([keepStill(cluster, summary.checks, query), readSelected(cluster, summary)]);
    return [
        await incidentCards(cluster, cards, total, otherProblems(cluster, shown, cards)),
        await importedCard(cluster),
        firstSteps(cluster),
        cluster.overview.checks > 0 && checkList(cluster, query, summary, shown, selected, cards),
        problemsOfHiddenChecks(cluster, shown),
    ];
}
