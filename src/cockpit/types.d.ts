// SPDX-License-Identifier: LGPL-2.1-or-later
// For tsc only. quctl(1) and dbus/org.quptime1.Manager.xml describe the data.

/** A dictionary of the bus, without its variants. */
type Row = Record<string, any>;
type Content = Node | string | false | null | undefined | Content[];
type Tone = "good" | "bad" | "notice" | "dim" | "";
type Action = "configure" | "pause" | "test" | "on-call" | "announce" | "manage-peers" | "manage-trust";

interface Named {
    id: string;
    name: string;
}

/** A row of ListCheckNames(). */
interface CheckName extends Named {
    tags: string[];
}

interface Check extends CheckName {
    type: string;
    beat_source: string;
    late_since: string | null;
    target: string;
    holds: { kind: string, name: string, until: string, reason: string }[];
    group: string;
    state: string;
    word: string;
    predicate: string;
    slow: boolean;
    text: string;
    screen_reason: string;
    held: string;
    response: string;
    severity: string;
    fact: string;
}

interface Finding {
    text: string;
    since: string;
    acknowledged: boolean;
}

interface CardCheck extends Named {
    down: boolean;
    escalates: boolean;
    behind: boolean;
    acknowledged: boolean;
    public: boolean;
    silent: boolean;
    findings?: Finding[];
}

/** A row of ListIncidentCards(). Its empty texts and false values are undefined. */
interface Card {
    id: string;
    since: string;
    until: string;
    total: number;
    down: number;
    checks: CardCheck[];
    selected: boolean;
    recovered: boolean;
    title?: string;
    changed: string[];
    runbooks: string[];
    notified: string[];
    undelivered: string[];
    next_alert: string;
    next_at: string;
    next_reason?: string;
    thread: string;
    note: string;
    may_resolve: boolean;
}

interface Remedy {
    action?: string;
    subject?: string;
    field?: string;
}

interface Problem {
    id: string;
    kind: string;
    severity: string;
    subject_id: string;
    fact: string;
    remedy?: Remedy;
    retry_at?: string;
}

/** The result of GetSummary(). */
interface Overview {
    severity: string;
    state: string;
    headline: string;
    title?: string;
    text: string;
    attention: string;
    checks: number;
    problems: Problem[];
}

/** The output of "quctl status --summary". Its checks are one page. */
interface Summary {
    time: string;
    groups: { name: string, title: string, count: number }[];
    nodes: { node_id: string, name: string, self: boolean, problem: string, state: string, text: string }[];
    counts: { total: number, attention_or_late: number, maintenance: number, tags: string[] };
    checks: Check[];
}

/** A row of "quctl report --bars". */
interface Report {
    id: string;
    name: string;
    node: boolean;
    removed: boolean;
    availability: string | null;
    coverage: string | null;
    incidents: number;
    down: number;
    longest: number;
    at_least: boolean;
    blind: number;
    maintenance: number;
    unstable: number;
    bars: { start: string, classes: string, text: string }[];
}

interface Why {
    screen_cause: string;
    escalation: string[];
    findings: (Finding & { ignore_line: string, ignore_remark: string })[];
    findings_advice: string[];
    report_title: string;
    report: { spans: { text: string, tone: string }[] }[];
    explanation: Row;
    response_times: Row[];
}

/** What the cards of one check are drawn from. */
interface CheckPage {
    mayGetLimit: boolean; // for its response time
    second?: Row; // the check that has such a limit for it
    check: Check;
    explanation: Row;
    hours: Row[];
    problems: Problem[];
    nodes: Summary["nodes"];
    /** Of the last 90 days, newest first. */
    past: { incidents: Row[], isComplete: boolean, error?: Error };
    now: string;
}

/** A part of a chart's horizontal axis, in any unit. */
interface Stretch {
    from: number;
    to: number;
    text: string;
}

interface Chart {
    from: number;
    to: number;
    firstText: string;
    columns: (Stretch & { ms: number })[];
    outages: Stretch[];
}

interface Cluster {
    overview: Overview;
    summary: Summary;
    /** For readSummary(). */
    summaries: Map<string, Promise<Summary>>;
    alerts: Row[];
    node: Row;
    hasQuorum: boolean;
}

type Reading = { phase: "ready", cluster: Cluster } | { phase: "stopped" | "new" | "silent", problem?: string };
type View = (cluster: Cluster, id: string) => Content | Promise<Content>;

/** A row of ListFields(). Only the page's own forms have the last two inputs, or refer to tags. */
interface Field {
    name: string;
    label: string;
    input: "line" | "duration" | "text" | "file" | "commas" | "lines" | "bool" | "choice" | "time" | "clock";
    section?: string;
    help?: string;
    default?: string;
    example?: string;
    choices?: string[];
    titles?: string[];
    cautions?: string[];
    refers_to?: "" | "alerts" | "checks" | "nodes" | "tags";
    required?: boolean;
    everyday?: boolean;
    secret?: boolean;
    credential?: boolean;
    changes_probe?: boolean;
    changes_destination?: boolean;
    // The rest is the page's own.
    isUnfolded?: boolean;
    isShown?: (values: Row) => boolean;
    /** One control for several lists. Its value is an array of them. */
    parts?: string[];
    make?: Maker;
}

interface Widget {
    content: Content;
    read(): any;
    /** Gets the values of the whole form, at first and after each input. */
    follow?(values: Row): void;
}

type Maker = (field: Field, value: any, attributes: Row) => Widget;

interface BusClient {
    call(path: string, iface: string, method: string, args: unknown[], options?: object): Promise<any[]>;
    subscribe(match: object, handler: () => void): void;
    addEventListener(event: "close", handler: (event: Event, options: { problem: string }) => void): void;
    close(): void;
}

interface ProcessError {
    message: string;
    problem: string | null;
    exit_status: number | null;
}

/** Its data is text, or with the option "binary" a Uint8Array. */
interface Process {
    then(done: (output: any, errors: string) => void, failed: (error: ProcessError, output: any) => void): void;
    input(data?: string | Uint8Array | null, hasMore?: boolean): Process;
    stream(handler: (data: any) => void): Process;
    close(problem?: string): void;
}

/** Whether the node serves status pages and takes beats. */
interface Serving {
    state: "missing" | "off" | "local" | "on";
    /** Where this host is reached once it is on. It is empty if only its own web server can do that. */
    origin: string;
    socket?: string;
    /** What to do if the state is "missing". */
    advice?: string;
}

/** All that differs between a host and a container. An optional action is missing where it is impossible. */
interface Surroundings {
    watchDaemon(onChange: () => void): void;
    /** A name that changes with each start of the daemon, or "" if it is not running. */
    findDaemon(): Promise<string>;
    /** findDaemon() will fail until the user loads the page again. */
    hasGivenUp?(): boolean;
    connect(name: string, options?: object): BusClient;
    quctl: string[];

    /** The options that give a connection or a program administrative access. */
    asRoot: object;
    /** Returns after the first call of onChange(). */
    watchRoot(onChange: (hasRoot: boolean) => void): Promise<void>;
    readGranted(actions: string[]): Promise<string[]>;

    /** Of Cockpit, as this browser reaches it. */
    address: string;
    /** The kinds of checks and alerts that cannot run here. */
    missingKinds: string[];
    /** Why a probe may have failed here, although its target works. */
    explainFailure?(target: string, votes: Row[]): string | undefined;
    readServing(node: Row): Promise<Serving>;
    serve?(): Promise<unknown>;
    start?(): Promise<unknown>;
    /** Takes the place of start(). */
    howToStart?: string;
    showLog?(unit: string): void;
    logOut?(): void;
}

interface ServiceSettings {
    /** Its path, escaped for a D-Bus address. */
    socket: string;
    public_port: number;
}

declare const cockpit: {
    manifests: { quptime?: { service?: ServiceSettings } };
    logout(): void;
    hidden: boolean;
    location: {
        href: string;
        path: string[];
        options: Row;
        go(path: string[]): void;
        replace(path: string[], options?: Row): void;
    };
    transport: { csrf_token?: string; control(command: string, options: object): void };
    jump(address: string): void;
    addEventListener(event: "locationchanged" | "visibilitychange", handler: () => void): void;
    dbus(name: string | null, options: object): BusClient;
    spawn(argv: string[], options: object): Process;
    user(): Promise<{ name: string }>;
};
