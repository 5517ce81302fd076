// SPDX-License-Identifier: LGPL-2.1-or-later
// The logo of a status page, as a data URL. A picture that the daemon would refuse is scaled down.

import { el, update } from "../ui/dom.js";
import { actions, button } from "../ui/parts.js";

const URL_MAX_BYTES = 32768; // PAGE_ASSET_MAX_BYTES
const FILE_MAX_MIB = 20;
const STORED_TYPES = /^data:image\/(png|jpeg|gif|webp|svg\+xml);/;
// A page shows at most 192 by 32 pixels, and a sharp screen triples that. The last height always fits.
const HEIGHTS = [96, 64, 48, 32, 24];
const WIDTH_PER_HEIGHT = 6;

/** @param {File} file @returns {Promise<HTMLImageElement>} */
function load(file) {
    return new Promise((resolve, reject) => {
        const image = new Image();
        const reader = new FileReader();
        reader.onload = () => { image.src = String(reader.result); };
        image.onload = () => resolve(image);
        reader.onerror = image.onerror = () => reject(new Error(`The browser cannot read ${file.name} as a picture.`));
        reader.readAsDataURL(file);
    });
}

/** @param {HTMLImageElement} image @param {number} height @returns {string[]} the lossless encoding first */
function scaled(image, height) {
    const factor = Math.min(height / image.height, height * WIDTH_PER_HEIGHT / image.width, 1);
    const canvas = el("canvas", { width: Math.ceil(image.width * factor), height: Math.ceil(image.height * factor) });
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext("2d"));
    context.imageSmoothingQuality = "high";
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return ["image/png", "image/webp"].map(type => canvas.toDataURL(type));
}

/** @param {string} url */
const fits = url => url.length <= URL_MAX_BYTES && STORED_TYPES.test(url);

/** @param {File} file */
async function logoOf(file) {
    if (file.size > FILE_MAX_MIB * 1024 * 1024)
        throw new Error(`${file.name} is larger than ${FILE_MAX_MIB} MiB.`);
    const image = await load(file);
    const url = fits(image.src) ? image.src : HEIGHTS.flatMap(height => scaled(image, height)).find(fits);
    if (!url)
        throw new Error(`${file.name} has no width or no height.`);
    return url;
}

/** @type {Maker} */
export function logoWidget(field, value, attributes) {
    let url = value ?? "";
    const picker = el("input", { ...attributes, type: "file", accept: "image/*" });
    const result = el("div", { class: "logo", role: "status" });

    /** @param {string} next @param {string} problem */
    function show(next, problem = "") {
        url = next;
        update(result, [
            url && actions(el("img", { src: url, alt: field.label }), button("Remove the picture", remove, "quiet")),
            problem && el("p", { class: "small bad" }, problem),
        ]);
    }

    function remove() {
        picker.value = "";
        picker.focus();
        show("");
    }

    picker.onchange = async () => {
        const file = picker.files?.[0];
        if (!file)
            return;
        picker.setCustomValidity("The picture is still being read."); // which holds back the form
        await logoOf(file).then(show, error => show(url, error.message));
        picker.setCustomValidity("");
    };
    show(url);
    return { content: [picker, result], read: () => url };
}
