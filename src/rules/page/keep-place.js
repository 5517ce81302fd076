// SPDX-License-Identifier: LGPL-2.1-or-later
// Carries the visitor's place and opened rows across the reload of index.html. The browser itself reloads the
// page, so the page stays current also if this script is blocked or fails.
"use strict";

const KEY = `quptime ${new URL(".", location.href).pathname}`;
const RELOAD_MAX_MS = 10000; // after a longer absence, a link to the page leads to its top

/** @typedef {Record<string, true | string>} Choices */
/** @typedef {[name: string, top: number][]} Place */

const rows = [...document.querySelectorAll("details")].filter(row => row.id);
/** @param {Element} row */
const stateOf = row => row.querySelector(".state")?.textContent ?? "";

// An incident keeps its ID when it moves to the past, but the visitor must not move with it.
/** @param {Element} mark */
const nameOf = mark => `${mark.localName} ${mark.id}`;
/** @param {Element} mark */
const topOf = mark => mark.getBoundingClientRect().top;
const shownMarks = () => [...document.querySelectorAll("h1, main [id]")]
    .filter(mark => !mark.parentElement?.closest("details:not([open])"));

// A choice is true for a row that the visitor opened. For a closed row, it is the state in which the visitor
// closed it, so new trouble opens the row again. Returns the choices that still hold.
/** @param {Choices} choices */
function restoreRows(choices) {
    /** @type {Choices} */
    const kept = {};
    for (const row of rows) {
        const choice = choices[row.id];
        if (choice === true || choice === stateOf(row)) {
            row.open = choice === true;
            kept[row.id] = choice;
        }
    }
    return kept;
}

// A new incident pushes the services down. So a place is a list of marks with their distances from the top of
// the window, and the first mark that is still shown decides. The top of the page stays the top.
function findPlace() {
    /** @type {Place} */
    const marks = scrollY > 0 ? shownMarks().map(mark => [nameOf(mark), topOf(mark)]) : [];
    return [...marks.filter(([, top]) => top >= 0), ...marks.filter(([, top]) => top < 0).reverse()];
}

/** @param {Place} place @param {string | undefined} focused */
function restorePlace(place, focused) {
    const marks = new Map(shownMarks().map(mark => [nameOf(mark), mark]));
    const [name, top] = place.find(([candidate]) => marks.has(candidate)) ?? ["", 0];
    const found = marks.get(name);
    if (found)
        scrollBy({ top: topOf(found) - top, behavior: /** @type {ScrollBehavior} */ ("instant") });
    rows.find(row => row.id === focused)?.querySelector("summary")?.focus({ preventScroll: true });
}

// If the browser forbids the storage, the script ends here, and the browser's own rules apply.
const saved = JSON.parse(sessionStorage.getItem(KEY) ?? "null") ?? { choices: {}, place: [] };
const chosen = restoreRows(saved.choices);
const wasOpen = rows.map(row => row.open);
const [arrival] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
const followsLink = arrival?.type === "navigate";
const isNewVisit = followsLink && (location.hash || Date.now() - saved.left > RELOAD_MAX_MS);

history.scrollRestoration = "manual";
if (!isNewVisit)
    restorePlace(saved.place, saved.focused);

addEventListener("pagehide", () => {
    rows.forEach((row, i) => {
        if (row.open !== wasOpen[i])
            chosen[row.id] = row.open || stateOf(row);
        wasOpen[i] = row.open;
    });
    const focused = document.querySelector("summary:focus-visible")?.parentElement?.id;
    sessionStorage.setItem(KEY, JSON.stringify({ choices: chosen, place: findPlace(), focused, left: Date.now() }));
});
