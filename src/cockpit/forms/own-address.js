// SPDX-License-Identifier: LGPL-2.1-or-later
// The address of this page, to which messages link. The daemon warns if it is on loopback.

import { change } from "../access.js";
import { surroundings } from "../surroundings.js";
import { el } from "../ui/dom.js";
import { phoneGuideLink } from "../ui/manual.js";
import { showMessage } from "../ui/messages.js";
import { openForm } from "./form.js";
import { revisionOf, settingsSubject } from "./revision.js";

/** @param {string} url "" ends the links @param {Row} shown the settings, if a form has shown them */
export async function saveAddress(url, shown = {}) {
    await change("configure", "EditCluster", { cockpit_url: url, ...revisionOf(shown) });
    showMessage(url ? `Messages now link to ${url}.` : "Messages no longer link to this page.");
}

/** @param {string} address the present one, or "" */
export async function editAddress(address) {
    openForm({
        title: "Link messages to this page",
        intro: el("p", {}, phoneGuideLink(surroundings.phoneGuide)),
        fields: [{
            name: "cockpit_url", label: "Address of this page", input: "line", example: "https://uptime.example.com",
            help: "As the readers of the messages reach it. Empty it to end the links",
        }],
        values: { cockpit_url: address || surroundings.address },
        verb: "Save",
        subject: await settingsSubject({ cockpit_url: "Address" }, node => ({ cockpit_url: node.CockpitUrl })),
        // A pasted address names a tab.
        submit: ({ cockpit_url: url = "" }, form) => saveAddress(url.trim().replace(/#.*/, ""), form.shown),
    });
}
