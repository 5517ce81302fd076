// SPDX-License-Identifier: LGPL-2.1-or-later
// Links to the manual that is installed beside the page. It opens in a new tab, so that an open form stays.

import { el } from "./dom.js";

const ADDRESS = new URL("../manual.html", import.meta.url).href;

/** @param {string} text @param {string} place a page of docs/, as in "jobs", or its section, as in "jobs/encryption" */
export const manualLink = (text, place = "contents") =>
    el("a", { href: `${ADDRESS}#${place}`, target: "_blank" }, text);

/** @param {string | undefined} place the guide that fits the surroundings */
export const phoneGuideLink = place => manualLink("How to reach this page from a phone", place);
