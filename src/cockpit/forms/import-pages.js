// SPDX-License-Identifier: LGPL-2.1-or-later
// The status pages in the preview of an import. They are public at once, so the user must ask for them.

import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { countText } from "../ui/words.js";

const BOX = "with-pages";

/** @param {string[]} names */
const pagesText = names => `the status ${names.length === 1 ? "page" : "pages"} ${names.join(", ")}`;

/**
 * @param {string[]} offered the names of the pages
 * @param {boolean} checked
 * @param {(isWanted: boolean) => void} showPreview replaces the dialog
 */
export function pagesBox(offered, checked, showPreview) {
    function oninput() {
        showPreview(!checked);
        document.getElementById(BOX)?.focus();
    }
    return offered.length > 0 && el("p", {}, el("label", {},
        el("input", { id: BOX, type: "checkbox", checked, oninput }),
        ` Also import and publish ${pagesText(offered)}`));
}

/**
 * "12 checks and 2 status pages". Alerts count only if they come without checks.
 * @param {{checks: unknown[], alerts: unknown[], pages: unknown[]}} plan
 */
export function additionsText({ checks, alerts, pages }) {
    const counts = { check: checks.length, alert: checks.length > 0 ? 0 : alerts.length, "status page": pages.length };
    return Object.entries(counts).filter(([, n]) => n > 0).map(([noun, n]) => countText(n, noun)).join(" and ");
}

/** @param {string[]} names of the pages that were imported */
export function announcePages(names) {
    if (names.length > 0)
        showMessage(`Added ${pagesText(names)}.`);
}
