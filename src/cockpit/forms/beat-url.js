// SPDX-License-Identifier: LGPL-2.1-or-later
// The URL of a beat check. quctl generates or reads the token, and knows the addresses and the pin.

import { needsRoot } from "../access.js";
import { QUCTL, list, run } from "../host.js";
import { currentCluster } from "../live.js";
import { rowWithId } from "../objects.js";
import { isLoopback } from "../surroundings/host-name.js";
import { el, update } from "../ui/dom.js";
import { callout } from "../ui/parts.js";
import { folded, jobLines, serverLines } from "./beat-lines.js";
import { openForm } from "./form.js";
import { subjectOf } from "./object.js";
import { EXPOSURE, offerServing, reachNote, readServing, serve } from "./serving.js";

/**
 * Returns the offer to take beats, why other hosts may not reach the URLs, and a function that puts this host's
 * public name into a text.
 * @param {string[]} urls
 * @param {() => unknown} onServed
 * @returns {Promise<[Content, Content, (text: string) => string]>}
 */
export async function describeServing(urls, onServed) {
    const isChosen = Boolean(currentCluster()?.node.BeatUrl); // by the administrator, for a web server
    const serving = await readServing();
    const isServedHere = !isChosen && Boolean(serving.origin); // now or later, so that the lines stay valid
    const { host } = new URL(urls[0]);
    const otherHost = urls.slice(1).map(url => new URL(url)).find(({ hostname }) => !isLoopback(hostname))?.host;
    const offer = !isChosen &&
        offerServing(serving, `This host takes no beats yet. ${EXPOSURE}`, () => serve().then(onServed));
    const notes = [
        isServedHere && reachNote(serving, otherHost),
        !isChosen && serving.state === "local" &&
            callout("notice", "This URL works only on this host. Other hosts need the address of your web server."),
        urls.length > 1 && el("p", { class: "small dim" }, "Each of the other nodes must be set up to take beats too."),
    ];
    /** @param {string} text which has the address with http://, or with https:// for the pin */
    const named = text => text.replaceAll(`://${host}/`, `://${new URL(serving.origin).host}/`);
    return [offer, notes, isServedHere ? named : text => text];
}

/**
 * Returns when the user has closed the dialog.
 * @param {string} id
 * @param {string[]} verb of quctl
 * @param {{asRoot: boolean, isServer: boolean, follows?: import("./form.js").Form}} options
 */
async function showPrinted(id, verb, { asRoot, isServer, follows }) {
    const check = rowWithId(await list("FindChecks", id), id);
    const argv = [...QUCTL, "--json=short", "check", ...verb, "--", id];
    /** @type {NewToken} */
    const printed = JSON.parse(await run(argv, { asRoot }));
    const mayBeEither = !check.beat_source; // only the first beat shows what the check is for
    const details = el("div", { class: "stack" });

    async function describe() {
        const [offer, notes, named] = await describeServing(printed.urls, describe);
        const [lines, otherLines] = isServer ? [serverLines, jobLines] : [jobLines, serverLines];
        const otherUse = isServer ? "For a job instead" : "For the disks and services of a server instead";
        update(details, [
            offer,
            lines(printed, named, notes),
            mayBeEither && folded(otherUse, otherLines(printed, named, null)),
            el("p", { class: "small dim" }, "Only an administrator can show these lines again."),
        ]);
    }

    await describe();
    const title = isServer ? `Watch ${check.name}` : `The URL of ${check.name}`;
    const { dialog } = openForm({ follows, title, verb: "Done", intro: details });
    await new Promise(resolve => dialog.addEventListener("close", resolve));
}

/**
 * @param {string} id
 * @param {boolean} isServer the check is for a server, and not for a job
 * @param {import("./form.js").Form} follows
 */
export const showNewBeatUrl = (id, isServer, follows) =>
    showPrinted(id, ["edit", "--new-token"], { asRoot: needsRoot("configure"), isServer, follows });

/** @param {Check} check */
export const showBeatUrls = check =>
    showPrinted(check.id, ["urls"], { asRoot: true, isServer: check.noun === "server" });

/** @param {Check} check */
export async function replaceBeatUrl(check) {
    openForm({
        title: `Replace the URL of ${check.name}?`,
        intro: "The present URL stops working.",
        verb: "Replace",
        isDangerous: true,
        subject: await subjectOf("Check", check.id),
        submit: (_, form) => showNewBeatUrl(check.id, check.noun === "server", form),
    });
}
