// SPDX-License-Identifier: LGPL-2.1-or-later
// All checks in the order of the summary, with search, filters and pages.

import { may } from "../access.js";
import { addCheck } from "../forms/check.js";
import { acknowledge, needsAcknowledgement } from "../forms/on-call.js";
import { redraw } from "../live.js";
import { bars } from "../ui/charts.js";
import { el } from "../ui/dom.js";
import { actions, badge, button, emptyState, icon, toneOf } from "../ui/parts.js";
import { historyOf, requestHistory } from "./history-cache.js";
import { firstSteps } from "./welcome.js";

const PAGE_SIZE = 50;
const DAYS = 30;

const filter = { text: "", group: "", tag: "", page: 0 };

/** @param {Partial<typeof filter>} changes */
function setFilter(changes) {
    Object.assign(filter, { page: 0 }, changes);
    redraw();
}

/** @param {Check} check */
function matches(check) {
    const text = [check.name, check.type, check.target, check.reason, ...check.tags].join(" ").toLowerCase();
    return (!filter.group || check.group === filter.group) &&
        (!filter.tag || check.tags.includes(filter.tag)) &&
        filter.text.toLowerCase().split(" ").every(word => text.includes(word));
}

/** @param {Check[]} checks */
function toolbar(checks) {
    const tags = [...new Set([filter.tag, ...checks.flatMap(check => check.tags)])].filter(Boolean).sort();
    /** @param {string} name @returns {(event: {target: HTMLInputElement}) => void} */
    const sets = name => event => setFilter({ [name]: event.target.value });

    return el("div", { class: "toolbar" },
        el("input", {
            type: "search", placeholder: "Search", "aria-label": "Search", value: filter.text, oninput: sets("text"),
        }),
        tags.length > 0 && el("select", { "aria-label": "Tag", onchange: sets("tag") }, ["", ...tags].map(tag =>
            el("option", { value: tag, "data-key": tag, selected: tag === filter.tag }, tag || "All tags"))),
        may("configure") && button("Add check", addCheck, "primary"));
}

/** @param {Summary} summary */
function groupButtons(summary) {
    const groups = [{ name: "", title: "All", count: summary.checks.length }, ...summary.groups]
        .filter(group => group.count > 0 || group.name === filter.group);
    return actions(groups.map(({ name, title, count }) => el("button", {
        class: "chip",
        "data-key": name,
        "aria-pressed": String(name === filter.group),
        onclick: () => setFilter({ group: name }),
    }, `${title} `, el("b", {}, String(count)))));
}

/** @param {Check} check */
function row(check) {
    const history = historyOf(check);
    const tone = toneOf(check.group);
    return el("li", { class: "check", "data-key": check.id },
        icon(tone),
        el("div", {},
            el("a", { href: `#/checks/${encodeURIComponent(check.id)}` }, check.name),
            check.tags.map(tag => badge(tag)),
            el("p", { class: "small dim clipped" }, check.target || check.type)),
        el("div", { class: "state spread" },
            el("div", {},
                el("p", { class: tone }, check.text),
                el("p", { class: "small" }, check.reason),
                el("p", { class: "small notice" }, check.held)),
            may("on-call") && needsAcknowledgement(check) && button("Acknowledge", () => acknowledge(check))),
        el("div", { class: "days" }, history?.bars && bars(history.bars.slice(-DAYS), `90 days: ${history.figures}`)),
        el("div", { class: "response small dim" }, check.response));
}

/** @param {number} page @param {number} total */
function pager(page, total) {
    const end = Math.min((page + 1) * PAGE_SIZE, total);
    /** @param {number} step */
    const turn = step => {
        setFilter({ page: page + step });
        scrollTo(0, 0);
    };
    return el("div", { class: "spread" },
        el("p", { class: "dim" }, `${page * PAGE_SIZE + 1}–${end} of ${total}`),
        actions(page > 0 && button("Previous", () => turn(-1)), end < total && button("Next", () => turn(1))));
}

/** @param {Summary} summary */
function checkList(summary) {
    const found = summary.checks.filter(matches);
    const page = Math.min(filter.page, Math.ceil(found.length / PAGE_SIZE) - 1);
    const shown = found.slice(page * PAGE_SIZE, (page + 1) * PAGE_SIZE);

    requestHistory(shown);
    return el("section", { class: "card", "aria-label": "Checks" },
        toolbar(summary.checks),
        el("div", { class: "spread" },
            groupButtons(summary),
            el("p", { class: "caption small dim" }, el("span", {}, `Last ${DAYS} days`), el("span", {}, "Response"))),
        found.length > 0
            ? el("ul", { class: "checks" }, shown.map(row))
            : emptyState("No check matches", "Change the search or the filters."),
        found.length > PAGE_SIZE && pager(page, found.length));
}

/** @param {Cluster} cluster */
export function checksView(cluster) {
    return [firstSteps(cluster), cluster.summary.checks.length > 0 && checkList(cluster.summary)];
}
