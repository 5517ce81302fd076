// SPDX-License-Identifier: LGPL-2.1-or-later
// A link is one WebSocket to Cockpit. cockpit.js opens only one in a document, so each further link has a hidden frame.

import { el } from "../ui/dom.js";
import { failedProcess } from "./process.js";

const OPEN_TIMEOUT_MS = 20000;
const LINGER_MS = 5000; // the calls that fail with a link need the timers of its frame

/** @param {Window} view that has loaded cockpit.js @returns {Link} */
export function linkOf(view) {
    const globals = /** @type {Window & {cockpit: typeof cockpit, Array: ArrayConstructor}} */ (view);
    const { dbus, spawn, user, logout, transport } = globals.cockpit;
    const client = dbus(null, { bus: "internal" });
    return {
        // spawn() recognizes only the arrays of its own frame.
        ways: { dbus, spawn: (argv, options) => spawn(globals.Array.from(argv), options), user },
        token: () => transport.csrf_token,
        logOut: () => logout(false),
        drop: () => view.frameElement?.remove(),
        opened: new Promise(resolve => client.wait().then(() => resolve(true), () => resolve(false))),
        closed: new Promise(resolve => client.addEventListener("close", (_, { problem }) => resolve(problem))),
    };
}

/** @param {HTMLIFrameElement} frame */
async function linkIn(frame) {
    await new Promise(resolve => frame.addEventListener("load", resolve));
    const link = linkOf(/** @type {Window} */ (frame.contentWindow));
    return await link.opened ? link : null;
}

/** @returns {Promise<Link | null>} a link to the session that the cookie names, or null if that has failed */
export async function openLink() {
    const frame = el("iframe", { hidden: true, src: new URL("link.html", import.meta.url) });
    document.body.append(frame);
    /** @type {Promise<null>} */
    const timeout = new Promise(resolve => setTimeout(resolve, OPEN_TIMEOUT_MS, null));
    const link = await Promise.race([linkIn(frame).catch(() => null), timeout]); // the frame may show an error page
    if (link)
        link.closed.then(() => setTimeout(() => frame.remove(), LINGER_MS));
    else
        frame.remove();
    return link;
}

/**
 * On a closed link, cockpit.js would wait for ever. These fail at once.
 * @param {string} message
 * @returns {Link["ways"]}
 */
export function closedWays(message) {
    return {
        dbus() {
            throw new Error(message);
        },
        spawn: () => failedProcess(message, "disconnected"),
        user: () => Promise.reject(new Error(message)),
    };
}
