// SPDX-License-Identifier: LGPL-2.1-or-later
// The name by which other hosts most likely reach this one.

/** @param {string} host without a port */
export const isLoopback = host => /^((.*\.)?localhost|127\..*|\[::1\]|)$/.test(host);

/**
 * undefined: both the node and the browser use loopback.
 * @param {Properties} node
 */
export const publicNameOf = node =>
    [node.Advertise.replace(/:\d+$/, ""), location.hostname].find(host => !isLoopback(host));
