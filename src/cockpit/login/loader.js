// SPDX-License-Identifier: LGPL-2.1-or-later
// Takes the place of the script of Cockpit's login page, and loads ours. Browsers keep this file for a day, so it must
// also work with the next release.

const root = document.documentElement;
root.hidden = true; // Cockpit's form
root.style.colorScheme = "light dark";

/** @param {string} problem */
function show(problem) {
    root.replaceChildren(problem);
    root.hidden = false;
}

const showFailure = () => show("Cannot load the login form. Load this page again.");

function hasStorage() {
    try {
        return Boolean(localStorage && sessionStorage);
    } catch {
        return false;
    }
}

fetch("/cockpit/static/version.txt", { cache: "no-store" }).then(response => response.text()).then(version => {
    if (!hasStorage()) {
        show("The login needs cookies and site data. Allow them for this address, and load this page again.");
        return;
    }
    const src = `/cockpit/static/${encodeURIComponent(version)}/login/page.js`;
    root.append(Object.assign(document.createElement("script"), { type: "module", src, onerror: showFailure }));
}, showFailure);
