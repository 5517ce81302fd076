// SPDX-License-Identifier: LGPL-2.1-or-later
// Which checks a status page shows, in which order and groups, and under which names. The order is that of
// cluster/page-checks.c. Each step changes only what it must, so all else stays as it is stored.

import { selectingEntry } from "../tags.js";

export const SERVICES_MAX = 200; // PAGE_CHECKS_MAX
/** The fields of a page that a layout reads and writes. */
export const LAYOUT_FIELDS = ["checks", "groups", "folded", "labels"];

/**
 * @typedef {object} Section a group, or the part above the first group
 * @property {string} key it stays when the group is renamed or moved
 * @property {string} name
 * @property {string[]} checks IDs or names
 * @property {string[]} tags
 * @property {boolean} isFolded
 */

/**
 * @typedef {object} Service
 * @property {CheckName} check
 * @property {Section} section
 * @property {string} [tag] if only this tag puts the check on the page
 */

/** @param {unknown[]} list @param {number} a @param {number} b */
function swap(list, a, b) {
    [list[a], list[b]] = [list[b], list[a]];
}

export class Layout {
    /** @param {Partial<Page>} page @param {CheckName[]} checks in the order of the configuration */
    constructor({ groups = [], folded = [], labels = [], ...page }, checks) {
        this.checks = checks;
        this.byId = new Map(checks.map(check => [check.id, check]));
        this.byName = new Map(checks.map(check => [check.name, check]));
        this.sectionsMade = 0;
        this.top = this.makeSection({ checks: page.checks, tags: page.tags });
        this.groups = groups.map(group => this.makeSection({ ...group, isFolded: folded.includes(group.name) }));
        this.labels = labels;
    }

    /** @param {Partial<Section>} stored @returns {Section} */
    makeSection({ name = "", checks = [], tags = [], isFolded = false }) {
        return { key: String(this.sectionsMade++), name, checks, tags, isFolded };
    }

    /** @returns {unknown[]} the values of LAYOUT_FIELDS */
    get stored() {
        return structuredClone([
            this.top.checks,
            this.groups.map(({ name, checks, tags }) => ({ name, checks, tags })),
            this.groups.filter(group => group.isFolded).map(group => group.name),
            this.labels,
        ]);
    }

    get sections() {
        return [this.top, ...this.groups];
    }

    /**
     * A page may name a check that the list lacks, such as that of a node. It keeps its place.
     * @param {string} reference
     * @returns {CheckName}
     */
    find(reference) {
        return this.byId.get(reference) ?? this.byName.get(reference) ??
            { id: reference, name: reference, tags: [], revision: 0 };
    }

    /**
     * Each check appears once: a name comes before a tag, and a group before the top.
     * @returns {Service[]} in the public order, also those for which the page has no room
     */
    selected() {
        const choosers = [...this.groups, this.top];
        /** @type {Map<string, Service>} */
        const placed = new Map();
        /** @param {Service} service */
        const place = service => placed.has(service.check.id) || placed.set(service.check.id, service);

        for (const section of choosers)
            section.checks.forEach(reference => place({ check: this.find(reference), section }));
        for (const section of choosers.filter(({ tags }) => tags.length > 0)) {
            for (const check of this.checks) {
                const tag = selectingEntry(section.tags, check.tags);
                if (tag)
                    place({ check, section, tag });
            }
        }
        return this.sections.flatMap(section => [...placed.values()].filter(service => service.section === section));
    }

    /** Checks that only a tag selects give way to the named ones. */
    shown() {
        const selected = this.selected();
        let room = SERVICES_MAX - selected.filter(service => !service.tag).length;
        return selected.filter(service => !service.tag || room-- > 0);
    }

    /** @param {CheckName} check */
    labelOf(check) {
        return this.labels.find(entry => this.find(entry.check).id === check.id)?.label ?? "";
    }

    /** @param {CheckName} check @param {string} label "" shows the name of the check */
    setLabel(check, label) {
        const others = this.labels.filter(entry => this.find(entry.check).id !== check.id);
        this.labels = label ? [...others, { check: check.id, label }] : others;
    }

    /**
     * The label stays, or a tag could bring the check back under its private name.
     * @param {CheckName} check
     */
    remove(check) {
        for (const section of this.sections)
            section.checks = section.checks.filter(reference => this.find(reference).id !== check.id);
    }

    /** @param {CheckName} check @param {Section} section */
    append(check, section) {
        this.remove(check);
        section.checks = [...section.checks, check.id];
    }

    /**
     * Only named checks have an order of their own, and they come first. So if a tag selects A, B, C and D, moving C
     * up names A and C. B and D follow by their tag.
     * @param {Service} service
     * @param {number} step -1 or 1, within its section
     */
    move({ check, section }, step) {
        const members = this.shown().filter(service => service.section === section);
        const from = members.findIndex(service => service.check.id === check.id);
        swap(members, from, from + step);
        const lastNamed = members.map(service => !service.tag).lastIndexOf(true);
        const end = Math.max(lastNamed, Math.min(from, from + step)) + 1;
        section.checks = members.slice(0, end).map(service => service.check.id);
    }

    addGroup() {
        let number = this.groups.length + 1;
        while (this.groups.some(({ name }) => name === `Group ${number}`))
            number++;
        const group = this.makeSection({ name: `Group ${number}` });
        this.groups.push(group);
        return group;
    }

    /** @param {Section} group @param {number} step -1 or 1 */
    moveGroup(group, step) {
        const from = this.groups.indexOf(group);
        swap(this.groups, from, from + step);
    }

    /**
     * Its named checks stay on the page, and its tags go with it.
     * @param {Section} group
     */
    removeGroup(group) {
        const named = this.shown().filter(service => service.section === group && !service.tag);
        named.forEach(({ check }) => this.append(check, this.top));
        this.groups = this.groups.filter(other => other !== group);
    }
}

/** @param {Page} page @param {CheckName[]} checks @returns {CheckName[]} those that the page shows */
export const servicesOf = (page, checks) =>
    new Layout(page, checks).shown().map(service => service.check).filter(check => checks.includes(check));
