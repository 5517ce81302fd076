// SPDX-License-Identifier: LGPL-2.1-or-later
// Shows an outage in Cockpit's menu and in the browser's tab, also while the user is on another page.

const MARK = "⚠ ";
const SEPARATOR = " — ";
/** @type {Record<string, string>} */
const TYPES = { critical: "error", warning: "warning" };

const shell = /** @type {Window} */ (top).document; // Cockpit's own page, which has the same origin
let outage = "";
let lastSignal = "";

function markTab() {
    const end = shell.title.startsWith(MARK) ? shell.title.lastIndexOf(SEPARATOR) + SEPARATOR.length : 0;
    shell.title = (outage && MARK + outage + SEPARATOR) + shell.title.slice(end);
}

// Cockpit writes its title again whenever it draws its menu.
new MutationObserver(() => outage && !shell.title.startsWith(MARK) && markTab())
    .observe(shell.head, { childList: true, subtree: true });

/**
 * For each notification, Cockpit draws its menu and sets the address of this page again. So only a change is sent.
 * @param {string} severity
 * @param {string} title
 */
export function signal(severity, title) {
    if (lastSignal === severity + title)
        return;
    lastSignal = severity + title;
    const type = TYPES[severity];
    cockpit.transport.control("notify", { page_status: type ? { type, title } : null });
    outage = severity === "critical" ? title : "";
    markTab();
}
