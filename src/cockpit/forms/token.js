// SPDX-License-Identifier: LGPL-2.1-or-later
// Adding and removing the tokens of the HTTP API.

import { change } from "../access.js";
import { call, list } from "../host.js";
import { rowWithId } from "../objects.js";
import { el } from "../ui/dom.js";
import { manualLink } from "../ui/manual.js";
import { showMessage } from "../ui/messages.js";
import { button, callout } from "../ui/parts.js";
import { saveFile } from "../ui/save-file.js";
import { countText } from "../ui/words.js";
import { copyable } from "./clipboard.js";
import { openForm } from "./form.js";
import { labelled } from "./revision.js";

/** @type {Field[]} each has the name of its right */
const RIGHTS = [
    { name: "on-call", label: "Maintenance", input: "bool", help: "Start maintenance, and acknowledge outages" },
    { name: "test", label: "Wait", input: "bool", help: "Wait until checks are up" },
    { name: "configure", label: "Own checks", input: "bool", help: "Add checks, and change or remove only those" },
    {
        name: "announce", label: "Publish", input: "bool",
        help: "Add checks that status pages show, and announce maintenance",
    },
];

/** @type {Field[]} */
const FIELDS = [
    { name: "name", label: "Name", input: "line", required: true, example: "ci" },
    { name: "all", label: "All checks", input: "bool" },
    {
        // No choice among the existing tags, because a pipeline's tag is new.
        name: "tags", label: "Tags", input: "commas", required: true, example: "preview",
        help: "The token sees the checks that have one of these tags. An entry such as shop+staging needs both",
        isShown: values => !values.all,
    },
    ...RIGHTS,
    {
        name: "targets", label: "Targets", input: "commas", required: true, example: "*.preview.example.com",
        help: "The hosts that its checks may probe, or \"any\". Your nodes will send requests there",
        isShown: values => values.configure,
    },
    {
        name: "default_alerts", label: "If its check fails", input: "choice", choices: ["", "on", "off"],
        titles: ["Notify the alerts with its tags", "Also notify the default alerts", "Never notify default alerts"],
        isShown: values => values.configure && !values.all,
    },
    { name: "duration", label: "Ends after", input: "duration", placeholder: "Never", help: "Such as 90d" },
    {
        name: "owner", label: "Owner", input: "line", placeholder: "Its name", section: "Replace another token",
        help: "With the owner of another token, this token may change that token's checks",
    },
];

export async function downloadCertificates() {
    const [text] = await call("GetCertificates");
    saveFile(new Blob([text], { type: "application/x-pem-file" }), "quptime.pem");
}

/** @param {TokenInfo} token @returns {Content} whom its checks reach */
function reachOf({ allow, alerts, pages }) {
    return [
        allow.includes("configure") && (alerts.length > 0 ? el("p", {}, `Its checks can notify ${alerts.join(", ")}.`)
            : callout("notice", "Its checks notify no alert.")),
        pages.length > 0 && el("p", {}, `These status pages show checks with its tags: ${pages.join(", ")}.`),
    ];
}

/** @param {string} name @param {string} secret is shown only once, so no error may hide it */
async function showSecret(name, secret) {
    const tokens = await list("ListTokens").catch(() => []);
    const token = tokens.find(row => row.name === name);
    openForm({
        title: `Added the token ${name}`,
        intro: el("div", { class: "stack" },
            el("p", {}, "Store it as a secret of your pipeline now. It cannot be shown again."),
            copyable("Token", secret),
            token && reachOf(token),
            el("p", {}, "The pipeline also needs the certificates of the nodes, and the API must be on. See ",
                manualLink("Pipelines and the API", "api"), "."),
            el("div", {}, button("Download the certificates", downloadCertificates))),
        verb: "Done",
    });
}

export function addToken() {
    openForm({
        title: "Add a token",
        intro: el("p", {}, "Each token can read the state of its checks. Tick what else it may do."),
        fields: FIELDS,
        verb: "Add",
        async submit(values) {
            const rights = RIGHTS.map(right => right.name);
            const settings = Object.fromEntries(Object.entries(values).filter(([name]) => !rights.includes(name)));
            const allow = rights.filter(right => values[right]);
            const [secret] = await change("manage-trust", "AddToken", { ...settings, allow });
            await showSecret(values.name, secret);
        },
    });
}

/** @param {TokenInfo} token */
export function removeToken(token) {
    const { name, owner, checks, windows } = token;
    const owned = [checks > 0 && countText(checks, "check"), windows > 0 && countText(windows, "maintenance window")]
        .filter(Boolean).join(" and ");
    openForm({
        title: `Remove the token ${name}?`,
        intro: el("p", {}, "Pipelines that use it will fail at once.",
            owned && ` This does not remove the ${owned} of the owner ${owner}.`),
        verb: "Remove",
        isDangerous: true,
        subject: { // a token is never edited, but another one can take its name
            name: `the token ${name}`,
            shown: token,
            read: async () => rowWithId((await list("ListTokens")).map(row => ({ ...row, id: row.name })), name),
            fields: labelled({ created: "Added", owner: "Owner", tags: "Tags", allow: "Rights" }),
        },
        async submit() {
            await change("manage-trust", "RemoveToken", name);
            showMessage(`Removed the token ${name}.`);
        },
    });
}
