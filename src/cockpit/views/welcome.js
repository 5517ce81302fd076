// SPDX-License-Identifier: LGPL-2.1-or-later
// A host without a working daemon, and the way to one.

import { may, needsRoot } from "../access.js";
import { openForm } from "../forms/form.js";
import { joinCluster } from "../forms/join.js";
import { showLog } from "../forms/remedy.js";
import { QUCTL, announceChange, run } from "../host.js";
import { surroundings } from "../surroundings.js";
import { el } from "../ui/dom.js";
import { manualLink } from "../ui/manual.js";
import { showMessage } from "../ui/messages.js";
import { actions, button } from "../ui/parts.js";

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
        el("h1", {}, title), el("p", { class: "dim" }, text), content, el("p", {}, manualLink("Manual")));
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
            surroundings.hasGivenUp?.() ? "Correct that, and load this page again." : "This page keeps trying."));
    }
}
