// SPDX-License-Identifier: LGPL-2.1-or-later
// Makes the browser download data that the page has.

import { el } from "./dom.js";

/** @param {Blob} file @param {string} name */
export function saveFile(file, name) {
    const link = el("a", { href: URL.createObjectURL(file), download: name });
    link.click();
    URL.revokeObjectURL(link.href);
}
