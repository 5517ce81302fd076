// SPDX-License-Identifier: LGPL-2.1-or-later
// A host without a working daemon, and the way from there to the first test message.

import { may, needsRoot } from "../access.js";
import { addAlert, testAlert } from "../forms/alert.js";
import { addCheck } from "../forms/check.js";
import { openForm } from "../forms/form.js";
import { showLog } from "../forms/remedy.js";
import { announceChange, events, run } from "../host.js";
import { redraw } from "../live.js";
import { el } from "../ui/dom.js";
import { showMessage } from "../ui/messages.js";
import { button, card, icon, item } from "../ui/parts.js";

const HIDDEN_KEY = "quptime:first-steps-hidden";
// The output has the cluster secret, which stays on the host.
const INIT = 'exec quctl --system init "$@" >/dev/null';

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
    return run(["systemctl", "enable", "--now", "quptime"], { asRoot: true })
        .catch(() => showMessage("quptime did not start.", "bad", button("Show the log", showLog, "quiet")));
}

function initialize() {
    openForm({
        title: "Set up this host",
        fields: INIT_FIELDS,
        verb: "Set up",
        async submit(values) {
            const options = Object.entries(values).map(([name, value]) => `--${name}=${value}`);
            await run(["sh", "-c", INIT, "sh", ...options], { asRoot: needsRoot("manage-trust") });
            announceChange();
        },
    });
}

/** @param {string} title @param {Content} text @param {Content[]} content */
function wholePage(title, text, ...content) {
    return el("section", { class: "card empty", role: "status" },
        el("h1", {}, title), el("p", { class: "dim" }, text), content);
}

/** @param {string} label @param {() => unknown} action */
function administratorButton(label, action) {
    return may("manage-trust") ? button(label, action, "primary") : el("p", {}, "Turn on administrative access first.");
}

/** @param {{phase: string, problem?: string}} reading */
export function unavailableView({ phase, problem }) {
    switch (phase) {
    case "stopped":
        return wholePage("quptime is not running", "This host monitors nothing, and knows no states.",
            administratorButton("Start and enable", start));
    case "new":
        return wholePage("Welcome to quptime", "Monitor websites, servers and jobs, and get notified if they fail.",
            administratorButton("Set up this host", initialize),
            el("p", { class: "small dim" },
                "To join a cluster instead, run ", el("code", {}, "quctl node invite"), " on one of its nodes."));
    default:
        return wholePage("Status unknown", problem, el("p", { class: "small dim" }, "This page keeps trying."));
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
 * Shown from a missing check or alert until a test message is delivered.
 * @param {Cluster} cluster
 */
export function firstSteps({ overview, alerts }) {
    const hasCheck = overview.checks > 0;
    const hasAlert = alerts.length > 0;
    if (!hasCheck || (!hasAlert && may("configure") && !localStorage.getItem(HIDDEN_KEY)))
        isGuiding = true;
    else if (isTested)
        isGuiding = false;
    if (!isGuiding)
        return null;

    const steps = [
        { label: "Add a check", text: "Enter a website, such as www.example.com.", isDone: hasCheck, action: addCheck },
        { label: "Add an alert", text: "Get notified by mail, chat or phone.", isDone: hasAlert, action: addAlert },
        { label: "Send a test", text: "Make sure that a message arrives.", action: () => testAlert(alerts[0]) },
    ];
    const next = steps.find(step => !step.isDone);
    return card("First steps", hasCheck && button("Hide", hideGuide, "quiet"), steps.map((step, index) =>
        item(step.label,
            step.isDone ? icon("good") : el("span", { class: "number" }, String(index + 1)),
            [el("b", {}, step.label), el("p", { class: "small dim" }, step.isDone ? "Done." : step.text)],
            step === next && may("configure") && button(step.label, step.action, "primary"))));
}
