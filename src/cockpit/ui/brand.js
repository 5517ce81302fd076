// SPDX-License-Identifier: LGPL-2.1-or-later
// Outside Cockpit's shell, the page has the mark and the colours of a status page, and a phone can install it.

import { el, svg } from "./dom.js";

const ICONS = "/cockpit/static/icons"; // a browser fetches a web manifest without the session's cookie

export const brand = () => el("p", { class: "brand" },
    svg("svg", { width: 28, height: 28, viewBox: "0 0 28 28", "aria-hidden": true },
        svg("rect", { width: 28, height: 28, rx: 8, fill: "currentColor" }),
        svg("path", { d: "M6 15h4l3-7 3 12 2-5h4" })),
    "quptime");

export function useOwnLook() {
    document.title = "quptime";
    document.documentElement.classList.add("own-look");
    document.head.append(
        el("link", { rel: "icon", type: "image/svg+xml", href: `${ICONS}/mark.svg` }),
        el("link", { rel: "apple-touch-icon", href: `${ICONS}/mark.png` }),
        el("link", { rel: "manifest", href: `${ICONS}/web-manifest.json` }),
        el("meta", { name: "theme-color", content: "#0e1218", media: "(prefers-color-scheme: dark)" }),
        el("meta", { name: "theme-color", content: "#f6f7f9" }));
}
