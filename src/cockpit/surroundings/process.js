// SPDX-License-Identifier: LGPL-2.1-or-later
// Programs, through Cockpit's connection.

const ENVIRONMENT = ["LC_ALL=C.UTF-8", "QUPTIME_NO_START=1"];
/** @type {Record<number, string>} */
const SIGNALS = { 1: "HUP", 2: "INT", 6: "ABRT", 9: "KILL", 11: "SEGV", 15: "TERM" };

// Cockpit ends the connection at a frame of 128 KiB, and Firefox sends each message as one frame. Above 64 KiB,
// Chromium may cut a message within a character, which ends the connection of Cockpit 287.
const MESSAGE_MAX_BYTES = 60000;

/** @param {unknown} content */
export const fitsInMessage = content => new TextEncoder().encode(JSON.stringify(content)).length <= MESSAGE_MAX_BYTES;

/** @param {string} message @param {string} problem as Cockpit would name it @returns {Process} */
export function failedProcess(message, problem) {
    /** @type {Process} */
    const process = {
        then: (_, failed) => failed({ message, problem, exit_status: null }, ""),
        input: () => process,
        stream: () => process,
        close() {},
    };
    return process;
}

/** @param {string[]} argv @param {object} options of cockpit.spawn() */
export function startProcess(argv, options = {}) {
    if (!fitsInMessage([argv, options]))
        return failedProcess("The input is too long.", "too-large");
    return cockpit.spawn(argv, { err: "message", environ: ENVIRONMENT, ...options });
}

/**
 * A program that was killed could not say why. Cockpit 287 names the signal, and Cockpit 337 negates its number.
 * @param {ProcessError} error
 */
function reasonOf({ message, exit_signal: name, exit_status: status }) {
    const signal = name ?? (status && status < 0 ? SIGNALS[-status] ?? -status : null);
    if (signal === "KILL")
        return "the program was killed by signal KILL, most likely at the memory limit of its host or container";
    return signal ? `the program was killed by signal ${signal}` : message.replace(/^error: /, "");
}

/**
 * @param {Process} process
 * @param {number[]} accepted exit statuses that are no error if there is output
 * @returns {Promise<string>}
 */
export function outputOf(process, accepted = []) {
    /** @param {string | Uint8Array} output */
    const textOf = output => typeof output === "string" ? output : new TextDecoder().decode(output);
    return new Promise((resolve, reject) => process.then(output => resolve(textOf(output)), (error, output) => {
        if (output?.length > 0 && accepted.includes(Number(error.exit_status)))
            resolve(textOf(output));
        else
            reject(Object.assign(new Error(reasonOf(error)), { status: error.exit_status }));
    }));
}
