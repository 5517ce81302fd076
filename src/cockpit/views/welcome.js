// SPDX-License-Identifier: LGPL-2.1-or-later
// A host without a working daemon, and the way from there to the first test message.

import { may, needsRoot } from "../access.js";
import { addAlert, testAlert } from "../forms/alert.js";
import { addCheck } from "../forms/check.js";
import { openForm } from "../forms/form.js";
import { importChecks } from "../forms/import.js";
import { joinCluster } from "../forms/join.js";
import { showLog } from "../forms/remedy.js";
import { isEmpty, restoreBackup } from "../forms/restore.js";
import { QUCTL, announceChange, events, run } from "../host.js";
import { redraw } from "../live.js";
import { surroundings } from "../surroundings.js";
import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { actions, button, card, icon, item } from "../ui/parts.js";

const HIDDEN_KEY = "quptime:first-steps-hidden";
// The output has the cluster secret, which stays on the host.
const INIT = ["sh", "-c", 'exec "$@" >/dev/null', "sh", ...QUCTL, "init"];

/** @type {Field[]} */
const INIT_FIELDS = [
    { name: "name", label: "Name", input: "line", help: "Set the name of this node (default: the host name)" },
    {
        name: "advertise", label: "Address", input: "line", example: "alpha.example.com:9901",
        help: "Set the address at which other nodes and jobs will reach this host. You can leave it empty.",
    },
];

let isGuiding = false;
let isTested = false;

function start() {
    return surroundings.start?.()
        .catch(() => showMessage("quptime did not start.", "bad", button("Show the log", showLog, "quiet")));
}

function initialize() {
    openForm({
        title: "Set up this host",
        fields: INIT_FIELDS,
        verb: "Set up",
        async submit(values) {
            const options = Object.entries(values).map(([name, value]) => `--${name}=${value}`);
            await run([...INIT, ...options], { asRoot: needsRoot("manage-trust") });
            announceChange();
        },
    });
}

/** @param {string} title @param {Content} text @param {Content[]} content */
function wholePage(title, text, ...content) {
    return el("section", { class: "card empty", role: "status" },
        el("h1", {}, title), el("p", { class: "dim" }, text), content);
}

/** @param {Content[]} buttons */
function forAdministrators(...buttons) {
    return may("manage-trust") ? actions(buttons) : el("p", {}, "Turn on administrative access first.");
}

/** @param {{phase: string, problem?: string}} reading */
export function unavailableView({ phase, problem }) {
    switch (phase) {
    case "stopped":
        return wholePage("quptime is not running", "This host monitors nothing, and knows no states.",
            surroundings.start
                ? forAdministrators(button("Start and enable", start, "primary"))
                : el("p", {}, surroundings.howToStart));
    case "new":
        return wholePage("Welcome to quptime", "Monitor websites, servers and jobs, and get notified if they fail.",
            forAdministrators(button("Set up this host", initialize, "primary"), button("Join a cluster", joinCluster)),
            el("p", { class: "small dim" }, "To import monitors or restore a backup, set up this host first."));
    default:
        return wholePage("Status unknown", problem, el("p", { class: "small dim" },
            surroundings.hasGivenUp?.() ? "Correct the proxy, and load this page again." : "This page keeps trying."));
    }
}

function hideGuide() {
    localStorage.setItem(HIDDEN_KEY, "yes");
    isGuiding = false;
    redraw();
}

events.addEventListener("tested", () => {
    isTested = true;
    redraw();
});

/**
 * Restoring and joining need an empty node, so they are offered before the first check.
 * @param {Cluster} cluster
 */
function waysToStart({ overview, alerts, summary }) {
    const ways = [
        {
            title: "Start from scratch", text: "Enter a website, such as www.example.com. An alert comes next.",
            offer: may("configure") && button("Add a check", addCheck, "primary"),
        },
        {
            title: "Bring your monitors", text: "From Uptime Kuma, Gatus, a CSV file or a list of URLs.",
            offer: may("configure") && button("Import", importChecks),
        },
        {
            title: "Continue from a backup", text: "Get back the checks, alerts and history of an earlier node.",
            offer: may("configure") && isEmpty(overview, alerts) && button("Restore a backup", restoreBackup),
        },
        {
            title: "Become a further node", text: "If you already have a node, join before you add a check.",
            offer: may("manage-trust") && isEmpty(overview, alerts) && summary.nodes.length === 1 &&
                button("Join a cluster", joinCluster),
        },
    ];
    const rows = ways.filter(way => way.offer).map(({ title, text, offer }) =>
        item(title, null, [el("b", {}, title), el("p", { class: "small dim" }, text)], offer));
    return card("First steps", null,
        rows.length > 0 ? rows : el("p", { class: "dim" }, "An operator or an administrator can add the first check."));
}

/**
 * Shown from a missing check or alert until a test message is delivered.
 * @param {Cluster} cluster
 */
export function firstSteps(cluster) {
    const { overview, alerts } = cluster;
    const hasCheck = overview.checks > 0;
    const hasAlert = alerts.length > 0;
    if (!hasCheck || (!hasAlert && may("configure") && !localStorage.getItem(HIDDEN_KEY)))
        isGuiding = true;
    else if (isTested)
        isGuiding = false;
    if (!isGuiding)
        return null;
    if (!hasCheck)
        return waysToStart(cluster);

    const steps = [
        { label: "Add a check", isDone: true, action: addCheck },
        { label: "Add an alert", text: "Get notified by mail, chat or phone.", isDone: hasAlert, action: addAlert },
        { label: "Send a test", text: "Make sure that a message arrives.", action: () => testAlert(alerts[0]) },
    ];
    const next = steps.find(step => !step.isDone);
    return card("First steps", button("Hide", hideGuide, "quiet"), steps.map((step, index) =>
        item(step.label,
            step.isDone ? icon("good") : el("span", { class: "number" }, String(index + 1)),
            [el("b", {}, step.label), el("p", { class: "small dim" }, step.isDone ? "Done." : step.text)],
            step === next && may("configure") && button(step.label, step.action, "primary"))));
}
