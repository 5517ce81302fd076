// SPDX-License-Identifier: LGPL-2.1-or-later
// Makes a D-Bus call that is too large for one message to Cockpit. The input of a program has no such limit, so the
// call goes to a cockpit-bridge of its own. That is the program which makes the small calls too, so the rights, the
// results and the errors are the same. doc/protocol.md in Cockpit's sources describes the frames.

import { startProcess } from "./process.js";

// Without these variables, the bridge would start a session bus and an SSH agent.
const BRIDGE = ["env", "DBUS_SESSION_BUS_ADDRESS=disabled:", "SSH_AUTH_SOCK=/dev/null", "cockpit-bridge"];
const CONTROL = "";
const CHANNEL = "call";
const NEWLINE = 10;

const encoder = new TextEncoder();

/** @param {Process} bridge @param {string} channel @param {object} message */
function write(bridge, channel, message) {
    const frame = encoder.encode(`${channel}\n${JSON.stringify(message)}`);
    bridge.input(encoder.encode(`${frame.length}\n`), true);
    bridge.input(frame, true);
}

/**
 * A frame is its length in bytes, a line break, its channel, a line break, and JSON.
 * @param {(message: any) => void} onMessage
 * @returns {(bytes: Uint8Array) => void} takes the output in any pieces
 */
function frameReader(onMessage) {
    const decoder = new TextDecoder();
    let text = "";
    let missingBytes = 0; // 0: the text is the beginning of a length
    return bytes => {
        while (bytes.length > 0) {
            const isInFrame = missingBytes > 0;
            const piece = bytes.subarray(0, isInFrame ? missingBytes : 1);
            bytes = bytes.subarray(piece.length);
            text += decoder.decode(piece, { stream: true });
            if (isInFrame) {
                missingBytes -= piece.length;
                if (missingBytes === 0) {
                    onMessage(JSON.parse(text.slice(text.indexOf("\n"))));
                    text = "";
                }
            } else if (piece[0] === NEWLINE) {
                missingBytes = Number(text);
                text = "";
            }
        }
    };
}

/**
 * @param {object} bus the options of a channel that lead to the daemon
 * @param {object} request with the members "call" and "type" of Cockpit's protocol
 * @param {object} access options of cockpit.spawn()
 * @returns {Promise<any[]>}
 */
export function callThroughBridge(bus, request, access) {
    const bridge = startProcess(BRIDGE, { binary: true, ...access });
    /** @type {Promise<any[]>} */
    const results = new Promise((resolve, reject) => {
        /** @param {string} why */
        const fail = why => reject(new Error(`The daemon has not answered, so the outcome is unknown: ${why}`));
        bridge.stream(frameReader(({ reply, error, command, message, problem }) => {
            if (reply)
                resolve(reply[0] ?? []);
            else if (error)
                reject(Object.assign(new Error(error[1][0] ?? error[0]), { name: error[0] }));
            else if (command === "close")
                fail(message ?? problem);
        }));
        bridge.then(() => fail("cockpit-bridge has ended"), error => fail(error.message));
    });
    write(bridge, CONTROL, { command: "init", version: 1, host: "localhost", superuser: false });
    write(bridge, CONTROL, { command: "open", channel: CHANNEL, payload: "dbus-json3", ...bus });
    write(bridge, CHANNEL, { ...request, id: "1" });
    return results.finally(() => bridge.input()); // the bridge ends with its input
}
