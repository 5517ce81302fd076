// SPDX-License-Identifier: LGPL-2.1-or-later
// Builds and updates elements. A string always becomes text, never markup.

const HANDLERS = [
    "onclick", "oninput", "onchange", "onsubmit", "onfocus", "onblur", "onkeydown", "onpointerdown", "onpointermove",
    "onpointerleave",
];
const USERS_ATTRIBUTES = ["aria-busy", "open"]; // they follow what the user does, and survive an update

/** @param {Content} content @returns {Node[]} */
function nodesOf(content) {
    if (Array.isArray(content))
        return content.flatMap(nodesOf);
    if (!content)
        return [];
    return [typeof content === "string" ? new Text(content) : content];
}

/**
 * @template {Element} T
 * @param {T} element
 * @param {Attributes} attributes
 * @param {Content} content
 */
function fill(element, attributes, content) {
    for (const [name, value] of Object.entries(attributes)) {
        if (HANDLERS.includes(name))
            Reflect.set(element, name, value);
        else if (value !== false && value !== undefined)
            element.setAttribute(name, String(value));
    }
    element.append(...nodesOf(content));
    return element;
}

/**
 * @template {keyof HTMLElementTagNameMap} T
 * @param {T} tag
 * @param {Attributes} attributes
 * @param {Content[]} content
 */
export function el(tag, attributes = {}, ...content) {
    return fill(document.createElement(tag), attributes, content);
}

/** @param {string} tag @param {Attributes} attributes @param {Content[]} content */
export function svg(tag, attributes, ...content) {
    return fill(document.createElementNS("http://www.w3.org/2000/svg", tag), attributes, content);
}

/** @param {string} id */
export const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {Node} node */
const identityOf = node => `${node.nodeName} ${node instanceof Element && node.getAttribute("data-key")}`;

/** @param {Node} node @param {Node} model */
function imitate(node, model) {
    if (!(node instanceof Element && model instanceof Element)) {
        if (node.nodeValue !== model.nodeValue)
            node.nodeValue = model.nodeValue;
        return;
    }
    for (const name of node.getAttributeNames()) {
        if (!model.hasAttribute(name) && !USERS_ATTRIBUTES.includes(name))
            node.removeAttribute(name);
    }
    for (const { name, value } of model.attributes) {
        if (node.getAttribute(name) !== value)
            node.setAttribute(name, value);
    }
    for (const name of HANDLERS)
        Reflect.set(node, name, Reflect.get(model, name));
    const value = Reflect.get(model, "value"); // a select loses it with its options
    update(node, [...model.childNodes]);
    if (node instanceof HTMLInputElement && node.type === "checkbox")
        node.checked = model.hasAttribute("checked");
    else if (node.matches("input, select") && node !== document.activeElement)
        Reflect.set(node, "value", value);
}

/**
 * Gives the parent this content. Children with the same tag and data-key stay, and so do the focus and the selection.
 * @param {Element} parent @param {Content} content
 */
export function update(parent, content) {
    const unused = [...parent.childNodes];
    const children = nodesOf(content).map(model => {
        const index = unused.findIndex(node => identityOf(node) === identityOf(model));
        if (index < 0)
            return model;
        const [kept] = unused.splice(index, 1);
        if (kept !== model)
            imitate(kept, model);
        return kept;
    });
    unused.forEach(node => node.remove());
    children.forEach((child, index) => {
        if (parent.childNodes[index] !== child)
            parent.insertBefore(child, parent.childNodes[index] ?? null);
    });
}
