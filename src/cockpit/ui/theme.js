// SPDX-License-Identifier: LGPL-2.1-or-later
// Cockpit keeps the user's choice of light or dark in the local storage.

export function followTheme() {
    const prefersDark = matchMedia("(prefers-color-scheme: dark)");
    const apply = () => {
        const style = localStorage.getItem("shell:style") ?? "auto";
        document.documentElement.classList.toggle("dark", style === "auto" ? prefersDark.matches : style === "dark");
    };
    addEventListener("storage", apply);
    prefersDark.addEventListener("change", apply);
    apply();
}
