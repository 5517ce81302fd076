// SPDX-License-Identifier: LGPL-2.1-or-later
// The services of a status page, as one table in the public order.

import { el, update } from "../ui/dom.js";
import { actions, badge, button, choice } from "../ui/parts.js";
import { countText } from "../ui/words.js";
import { isSame } from "./control.js";
import { Finder } from "./names.js";
import { Layout, SERVICES_MAX } from "./page-layout.js";

/** @typedef {import("./page-layout.js").Section} Section */
/** @typedef {import("./page-layout.js").Service} Service */
/** @typedef {{target: HTMLInputElement}} Typing */

const TITLES = ["Check", "Public name", "Group", "Order"];
const NAME_MAX = 128; // the daemon counts bytes, but its error would not name the row
const FOLD_HELP = "Visitors see one row with the worst state, until they open the group";

class Table {
    /** @param {Layout} layout */
    constructor(layout) {
        this.layout = layout;
        /** The section that gets the next chosen check. */
        this.receiver = layout.top;
        this.finder = new Finder("Checks to add", () => this.draw());
        this.chooser = el("div", { class: "actions" });
        this.offers = el("div", { class: "actions offers" });
        this.summary = el("div", { class: "small", role: "status" });
        this.rows = el("tbody");
        /** @type {Map<string, string>} what each row was drawn from */
        this.looks = new Map();
        this.table = el("table", {},
            el("thead", {}, el("tr", {}, TITLES.map(title => el("th", { scope: "col" }, title)))),
            this.rows);
        this.element = el("div", { class: "services stack", role: "group", "aria-label": "Services" },
            actions(this.finder.search, this.chooser), this.offers, this.table, this.summary);
    }

    /**
     * An element that moves loses the focus, so it gets it back. If it is gone, the one that took its place does.
     * @param {() => unknown} step changes the layout
     */
    change(step) {
        const focused = document.activeElement;
        const peers = () => [...this.element.querySelectorAll(focused?.matches(".chip") ? ".chip" : ".remove")];
        const position = peers().findIndex(peer => peer === focused);
        step();
        this.draw();
        const next = focused?.isConnected ? focused : peers()[position] ?? peers().pop() ?? this.finder.search;
        /** @type {HTMLElement} */ (next).focus({ preventScroll: true });
        next.scrollIntoView({ block: "nearest" });
        this.element.dispatchEvent(new Event("input", { bubbles: true }));
    }

    /**
     * A disabled button could not keep the focus at the end of the list.
     * @param {"up" | "down" | "remove"} kind @param {string} label @param {false | (() => unknown)} step
     */
    stepButton(kind, label, step) {
        return el("button", {
            type: "button", class: `quiet ${kind}`, "data-key": kind, "aria-label": label, title: label,
            "aria-disabled": !step && "true", onclick: () => step && this.change(step),
        }, { up: "↑", down: "↓", remove: "×" }[kind]);
    }

    /** @param {string} name @param {number} index @param {number} count @param {(step: number) => void} move */
    arrows(name, index, count, move) {
        return [
            this.stepButton("up", `Move ${name} up`, index > 0 && (() => move(-1))),
            this.stepButton("down", `Move ${name} down`, index < count - 1 && (() => move(1))),
        ];
    }

    /** @param {string} label @param {Section} chosen @param {(section: Section) => unknown} choose */
    sectionChoice(label, chosen, choose) {
        const { sections, top } = this.layout;
        const options = sections.map(section => [section.key, section === top ? "No group" : section.name]);
        return choice(label, options, chosen.key, key => choose(sections.find(each => each.key === key) ?? top));
    }

    /** @param {Service} service @param {number} index in its section @param {number} count */
    serviceRow(service, index, count) {
        const { layout } = this;
        const { check, section, tag } = service;
        const key = `check ${check.id}`;
        const choices = layout.groups.map(group => [group.key, group.name]);
        const look = JSON.stringify([section.key, tag, index === 0, index === count - 1, choices]);
        const present = [...this.rows.rows].find(row => row.dataset.key === key);
        if (present && this.looks.get(key) === look) // making 200 rows again would delay each move
            return present;
        this.looks.set(key, look);

        const label = el("input", {
            "aria-label": `Public name of ${check.name}`, placeholder: check.name, value: layout.labelOf(check),
            maxlength: NAME_MAX,
            oninput: (/** @type {Typing} */ event) => layout.setLabel(check, event.target.value.trim()),
        });
        const group =
            this.sectionChoice(`Group of ${check.name}`, section, to => this.change(() => layout.append(check, to)));
        return el("tr", { "data-key": key },
            el("th", { scope: "row" }, check.name, tag && badge(`tag ${tag}`)),
            el("td", { "data-title": TITLES[1] }, label),
            el("td", { "data-title": TITLES[2] }, group),
            el("td", { class: "order" },
                this.arrows(check.name, index, count, step => layout.move(service, step)),
                !tag && this.stepButton("remove", `Remove ${check.name}`, () => layout.remove(check))));
    }

    /** @param {Section} group @param {boolean} isEmpty */
    groupRow(group, isEmpty) {
        const { layout } = this;
        const title = `the group ${group.name}`;
        const name = el("input", {
            "aria-label": `Name of ${title}`, value: group.name, required: true, maxlength: NAME_MAX,
            onchange: () => this.draw(),
            oninput: (/** @type {Typing} */ event) => { group.name = event.target.value.trim(); },
        });
        const fold = el("input", {
            type: "checkbox", "aria-label": `Fold ${title}`, checked: group.isFolded,
            oninput: () => { group.isFolded = !group.isFolded; },
        });
        const index = layout.groups.indexOf(group);
        return el("tr", { class: "group", "data-key": `group ${group.key}` },
            el("th", { scope: "row", colspan: 2 }, name,
                group.tags.map(tag => badge(`tag ${tag}`)), isEmpty && badge("empty, so not shown")),
            el("td", {}, el("label", { title: FOLD_HELP }, fold, "Fold")),
            el("td", { class: "order" },
                this.arrows(title, index, layout.groups.length, step => layout.moveGroup(group, step)),
                this.stepButton("remove", `Remove ${title}`, () => layout.removeGroup(group))));
    }

    addGroup() {
        this.change(() => { this.receiver = this.layout.addGroup(); });
        const name = /** @type {HTMLInputElement} */ (this.rows.querySelector("tr:last-child input"));
        name.focus();
        name.select();
    }

    /** @param {Service[]} shown */
    drawOffers(shown) {
        const { layout, finder } = this;
        const onPage = new Set(shown.map(service => service.check.id));
        const names = layout.checks.filter(check => !onPage.has(check.id)).map(check => check.name);
        const found = finder.find(names);
        /** @param {string[]} chosen */
        const add = chosen =>
            this.change(() => chosen.forEach(name => layout.append(layout.find(name), this.receiver)));

        if (!layout.sections.includes(this.receiver))
            this.receiver = layout.top;
        update(this.chooser, [
            layout.groups.length > 0 && el("label", {}, "Add to",
                this.sectionChoice("Add to", this.receiver, section => { this.receiver = section; })),
            button("Add a group", () => this.addGroup(), "quiet"),
        ]);
        update(this.offers, [
            finder.offer(found, name =>
                el("button", { type: "button", class: "chip", "data-key": name, onclick: () => add([name]) }, name)),
            found.length > 1 && shown.length + found.length <= SERVICES_MAX &&
                button(`Add all ${found.length}`, () => add(found), "quiet"),
        ]);
    }

    /** @param {Service[]} shown */
    drawSummary(shown) {
        const omitted = this.layout.selected().length - SERVICES_MAX;
        const hasTags = this.layout.sections.some(section => section.tags.length > 0);
        update(this.summary, [
            el("p", {}, shown.length === 0 ? "The page has no service yet. Choose checks or tags."
                : `Visitors see the state and the past of ${countText(shown.length, "service")}, in this order.`),
            hasTags && el("p", { class: "notice" },
                "A check that gets a tag of this page later is public too. If a move takes the tag off a row, " +
                "that check stays on the page without it."),
            omitted > 0 && el("p", { class: "bad" },
                `A page shows at most ${SERVICES_MAX} services, so it leaves out ${omitted}.`),
        ]);
    }

    draw() {
        const { layout } = this;
        const shown = layout.shown();
        this.drawOffers(shown);
        this.drawSummary(shown);
        update(this.rows, layout.sections.map(section => {
            const members = shown.filter(service => service.section === section);
            return [
                section !== layout.top && this.groupRow(section, members.length === 0),
                members.map((service, index) => this.serviceRow(service, index, members.length)),
            ];
        }));
        this.table.hidden = !this.rows.hasChildNodes();
    }
}

/**
 * Its value is that of LAYOUT_FIELDS. The tags of the page are a field of their own.
 * @param {CheckName[]} allChecks
 * @returns {Maker}
 */
export const tableWidget = allChecks => (field, [checks, groups, folded, labels]) => {
    const layout = new Layout({ checks, groups, folded, labels }, allChecks);
    const table = new Table(layout);

    /** @param {Partial<Page>} values */
    function follow({ tags = [] }) {
        if (!isSame(tags, layout.top.tags)) {
            layout.top.tags = tags;
            table.draw();
        }
    }

    table.draw();
    return { content: table.element, follow, read: () => layout.stored };
};
