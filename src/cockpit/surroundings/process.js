// SPDX-License-Identifier: LGPL-2.1-or-later
// Programs, through Cockpit's connection.

const ENVIRONMENT = ["LC_ALL=C.UTF-8", "QUPTIME_NO_START=1"];

/** @param {string[]} argv @param {object} options of cockpit.spawn() */
export const startProcess = (argv, options = {}) =>
    cockpit.spawn(argv, { err: "message", environ: ENVIRONMENT, ...options });

/**
 * @param {Process} process
 * @param {number[]} accepted exit statuses that are no error if there is output
 * @returns {Promise<string>}
 */
export function outputOf(process, accepted = []) {
    return new Promise((resolve, reject) => process.then(resolve, (error, output) => {
        if (output && accepted.includes(Number(error.exit_status)))
            resolve(output);
        else
            reject(new Error(error.message.replace(/^error: /, "")));
    }));
}
