// SPDX-License-Identifier: LGPL-2.1-or-later
// What is set once for the whole cluster, the version and the manual, and the findings of "quctl doctor".

import { isAdministrator, may } from "../access.js";
import { downloadBackup } from "../forms/backup.js";
import { editHeartbeat, hasHeartbeat } from "../forms/heartbeat.js";
import { editAddress } from "../forms/own-address.js";
import { mendButton } from "../forms/remedy.js";
import { list, quctl } from "../host.js";
import { redraw } from "../live.js";
import { el } from "../ui/dom.js";
import { manualLink } from "../ui/manual.js";
import { actions, badge, button, card, icon, item, titled, toneOf } from "../ui/parts.js";
import { sentenceOf, timeText } from "../ui/words.js";
import { tokensCard } from "./tokens.js";

const VERDICTS = ["fail", "warn", "ok"];

/**
 * The doctor connects to mail servers, so it runs once for each visit, and when the nodes or the settings change.
 * @type {{at: number, findings?: Finding[]}?}
 */
let diagnosis = null;
let diagnosedState = "";
cockpit.addEventListener("locationchanged", () => { diagnosis = null; });

async function diagnose() {
    /** @type {typeof diagnosis} */
    const started = diagnosis = { at: Date.now() };
    started.findings = await quctl("doctor")
        .catch(error => [{ name: "doctor", verdict: "fail", detail: error.message, remedy: "", action: null }]);
    redraw();
}

/** @param {string} title @param {Content} text @param {Content} action */
const row = (title, text, action) => item(title, null, titled(title, text), action);

/** @param {Properties} node */
function generalCard({ CockpitUrl: address, Version: version }) {
    return card("General", null,
        row("Address of this page",
            address ? `Messages link to their check at ${address}.`
                : "Not set. With an address, a message links to its check, where you acknowledge it.",
            may("configure") && button("Set the address", () => editAddress(address))),
        row("Version", `This node runs quptime ${version}.`, manualLink("Manual")));
}

/** @param {Problem | undefined} failure only the doctor knows its cause */
function heartbeatText(failure) {
    if (!failure)
        return "Set. That service notifies you when the calls stop.";
    const finding = diagnosis?.findings?.find(({ name, verdict }) => name === "heartbeat" && verdict === "fail");
    return el("span", { class: "bad" }, `Set, but failing. ${sentenceOf(finding?.detail ?? failure.fact)}.`);
}

/** @param {boolean} isHeartbeatSet @param {Problem | undefined} failure of the heartbeat */
function precautionsCard(isHeartbeatSet, failure) {
    return card("If all nodes fail", null,
        row("Heartbeat URL",
            isHeartbeatSet ? heartbeatText(failure) : "Not set. Only an outside service can notify you then.",
            may("configure") && button("Set the URL", editHeartbeat)),
        row("Backup", "An administrator can save the configuration and the history in one file.",
            isAdministrator() && button("Download a backup", downloadBackup)));
}

/** @param {Finding} finding */
function findingRow({ name, verdict, detail, remedy, action }) {
    return item(name, icon(toneOf(verdict)), [
        el("b", {}, name),
        verdict !== "ok" && badge(verdict, toneOf(verdict)),
        el("p", { class: "small" }, detail),
        remedy && el("details", { class: "small" }, el("summary", {}, "How to fix it in a shell"), remedy),
    ], mendButton(action));
}

function doctorCard() {
    if (!diagnosis?.findings)
        return card("Doctor", null, el("p", { class: "dim" }, "Examining this node…"));
    const { at, findings } = diagnosis;
    return card("Doctor", actions(el("p", { class: "small dim" }, timeText(at)), button("Run again", diagnose)),
        VERDICTS.flatMap(verdict => findings.filter(finding => finding.verdict === verdict)).map(findingRow));
}

/** @param {Cluster} cluster */
export async function settingsView({ node, overview }) {
    const [peers, tokens, isHeartbeatSet] =
        await Promise.all([list("ListPeers"), list("ListTokens"), hasHeartbeat(node)]);
    const failure = overview.problems.find(({ kind }) => kind === "heartbeat-failing");
    const state = JSON.stringify(
        [peers.map(peer => [peer.name, peer.advertise, peer.joining]), node.SettingsRevision, failure?.fact]);
    if (!diagnosis || state !== diagnosedState)
        diagnose();
    diagnosedState = state;
    return [generalCard(node), precautionsCard(isHeartbeatSet, failure), tokensCard(tokens), doctorCard()];
}
