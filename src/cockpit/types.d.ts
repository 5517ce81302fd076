// SPDX-License-Identifier: LGPL-2.1-or-later
// For tsc only. quctl(1) and dbus/org.quptime1.Manager.xml describe the data.

/** A dictionary of the bus, without its variants. */
type Row = Record<string, any>;
type Content = Node | string | false | null | undefined | Content[];
type Tone = "good" | "bad" | "notice" | "dim" | "";
type Action = "configure" | "pause" | "test" | "on-call" | "announce" | "manage-trust";

interface Check {
    id: string;
    name: string;
    type: string;
    target: string;
    tags: string[];
    holds: { kind: string, name: string }[];
    group: string;
    state: string;
    text: string;
    reason: string;
    held: string;
    response: string;
    figures?: string;
    bars?: string[];
}

interface Summary {
    state: string;
    unstable: boolean;
    headline: string;
    text: string;
    hint: string;
    time: string;
    groups: { name: string, title: string, count: number }[];
    nodes: { node_id: string, name: string, self: boolean, problem: string, state: string, text: string }[];
    failing_alerts: { id: string, reason: string }[];
    checks: Check[];
}

interface Line {
    role: "text" | "title" | "labelled" | "headings" | "cells";
    spans: { text: string, tone: Tone }[];
}

interface Hour {
    start: string;
    count: number;
    sum: number;
}

interface Why {
    lines: Line[];
    incidents: Line[];
    response: string;
    response_times: Hour[];
}

interface Cluster {
    summary: Summary;
    alerts: Row[];
    hasQuorum: boolean;
}

type Reading = { phase: "ready", cluster: Cluster } | { phase: "stopped" | "new" | "silent", problem?: string };
type View = (cluster: Cluster, id: string) => Content | Promise<Content>;

/** A row of ListFields(). Only the page's own forms have the input "time", or refer to tags. */
interface Field {
    name: string;
    label: string;
    input: "line" | "duration" | "text" | "file" | "commas" | "lines" | "bool" | "choice" | "time";
    help?: string;
    default?: string;
    example?: string;
    choices?: string[];
    titles?: string[];
    refers_to?: "" | "alerts" | "checks" | "nodes" | "tags";
    required?: boolean;
    everyday?: boolean;
    secret?: boolean;
    credential?: boolean;
}

interface Widget {
    content: Content;
    read(): any;
}

interface BusClient {
    call(path: string, iface: string, method: string, args: unknown[], options?: object): Promise<any[]>;
    subscribe(match: object, handler: () => void): void;
    addEventListener(event: "close", handler: () => void): void;
    close(): void;
}

interface ProcessError {
    message: string;
    problem: string | null;
    exit_status: number | null;
}

declare const cockpit: {
    hidden: boolean;
    location: { path: string[], go(path: string[]): void, replace(path: string[]): void };
    addEventListener(event: "locationchanged" | "visibilitychange", handler: () => void): void;
    dbus(name: string | null, options: object): BusClient;
    spawn(argv: string[], options: object): {
        then(done: (output: string) => void, failed: (error: ProcessError, output: string) => void): void;
    };
    user(): Promise<{ name: string }>;
};
