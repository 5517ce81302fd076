// SPDX-License-Identifier: LGPL-2.1-or-later
// The tokens of the HTTP API, on the tab Settings.

import { may } from "../access.js";
import { addToken, downloadCertificates, removeToken } from "../forms/token.js";
import { el } from "../ui/dom.js";
import { manualLink } from "../ui/manual.js";
import { actions, badge, button, card, item } from "../ui/parts.js";
import { countText, timeText } from "../ui/words.js";

/** @type {Record<string, string>} */
const RIGHTS = { "on-call": "start maintenance", test: "wait", configure: "manage its checks", announce: "publish" };

/** @param {TokenInfo} token */
function scopeText({ all, tags, allow, targets }) {
    const rights = allow.map(right => RIGHTS[right] ?? right);
    return [
        all ? "Sees all checks." : `Sees checks with the tag ${tags.join(" or ")}.`,
        rights.length > 0 ? `May ${rights.join(", ")}.` : "May only read.",
        targets.length > 0 && `Targets: ${targets.join(", ")}.`,
    ].filter(Boolean).join(" ");
}

/** @param {TokenInfo} token */
function lifeText({ name, owner, created, expires, ended }) {
    return [
        `Added ${timeText(created)}.`,
        expires && `${ended ? "Ended" : "Ends"} ${timeText(expires)}.`,
        owner !== name && `Its owner is ${owner}.`,
    ].filter(Boolean).join(" ");
}

/** @param {TokenInfo} token the comma ends the name of the owner */
function checksLink({ owner, checks }) {
    const href = `#/checks?search=${encodeURIComponent(`owner:${owner},`)}`;
    return checks > 0 && [" Has ", el("a", { href }, countText(checks, "check")), "."];
}

/** @param {TokenInfo} token */
function tokenRow(token) {
    return item(token.name, null, [
        el("b", {}, token.name),
        token.ended && badge("ended", "bad"),
        el("p", { class: "small" }, scopeText(token)),
        el("p", { class: "small dim" }, lifeText(token), checksLink(token)),
    ], may("manage-trust") && button("Remove", () => removeToken(token), "quiet danger"));
}

/** @param {TokenInfo[]} tokens */
export function tokensCard(tokens) {
    return card("API tokens",
        actions(tokens.length > 0 && button("Download the certificates", downloadCertificates),
            may("manage-trust") && button("Add a token", addToken)),
        tokens.map(tokenRow),
        tokens.length === 0 && el("p", { class: "small dim" },
            "With a token, a pipeline can start maintenance, add its own checks, and wait until they are up. See ",
            manualLink("Pipelines and the API", "api"), "."));
}
