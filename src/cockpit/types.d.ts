// SPDX-License-Identifier: LGPL-2.1-or-later
// For tsc only: the page's own types, and what quctl prints without a table. daemon.d.ts has those of the tables.

/** Data without a fixed shape, such as the values of a form. Nothing checks its members. */
type Row = Record<string, any>;
type Attributes = Record<string, unknown>;
type Content = Node | string | false | null | undefined | Content[];
type Tone = "good" | "bad" | "notice" | "dim" | "";
type Action = "configure" | "pause" | "test" | "on-call" | "announce" | "manage-peers" | "manage-trust";

type Method = keyof Methods;
type Arguments<M extends Method> = Parameters<Methods[M]>;
type Results<M extends Method> = ReturnType<Methods[M]>;
/** Its first result is a list of rows. */
type ListMethod = { [M in Method]: Results<M> extends [object[], ...unknown[]] ? M : never }[Method];
/** An error of the daemon also has the parts of ExplainError(). */
type Failure = Error & Partial<ErrorParts> & { offer?: HTMLElement };

interface Named {
    id: string;
    name: string;
}

/** What quctl prints as JSON, by its verb. */
interface Outputs {
    status: Summary;
    why: Why;
    report: Report[];
    doctor: Finding[];
}

/** A row of "quctl status --summary". */
interface Check extends CheckName,
    Pick<CheckInfo, "type" | "beat_source" | "late_since" | "target" | "owner" | "holds" | "detail"> {
    noun: string;
    group: string;
    state: string;
    word: string;
    text: string;
    screen_reason: string;
    screen_held: string;
    response: string;
    severity: string;
    fact: string;
}

/** The output of "quctl status --summary". Its checks are one page. */
interface Summary {
    time: string;
    groups: { name: string, title: string, count: number }[];
    nodes: (Pick<PeerInfo, "node_id" | "name" | "self" | "problem"> & { state: string, text: string })[];
    counts: QueryCounts;
    checks: Check[];
}

/** A row of "quctl report --bars". */
interface Report extends Omit<ReportRow,
    "availability" | "coverage" | "days" | "hours" | "mean_response" | `${string}_figures`> {
    response_ms?: number | null; // only without --bars
    availability: string | null;
    coverage: string | null;
    bars: { start: string, classes: string, text: string }[];
}

/** The output of "quctl why --summary". */
interface Why {
    screen_cause: string;
    screen_escalation: string[];
    findings: (ShownFinding & { ignore_line: string, ignore_remark: string })[];
    findings_advice: string[];
    report_title: string;
    report: { spans: { text: string, tone: string }[] }[];
    explanation: Explanation;
    response_times: ResponseTime[];
}

/** What the cards of one check are drawn from. */
interface CheckPage {
    mayUseAnyNode: boolean; // its settings name no nodes
    hasLimit: boolean; // for its response time
    mayGetLimit: boolean;
    second?: CheckInfo; // the check that has such a limit for it
    check: Check;
    explanation: Explanation;
    hours: ResponseTime[];
    problems: Problem[];
    nodes: Summary["nodes"];
    /** Of the last 90 days, newest first. */
    past: { incidents: IncidentRow[], isComplete: boolean, error?: Error };
    now: string;
}

/** In milliseconds since 1970, like all instants of a chart. */
interface Stretch {
    from: number;
    to: number;
}

/** Response times, in milliseconds. */
interface Times {
    mean: number;
    minimum: number;
    maximum: number;
}

/** What a node has measured in a stretch. A line joins two points only if their stretches touch. */
interface ChartPoint extends Stretch {
    at: number;
    times?: Times;
    hasFailed?: boolean;
    /** The milliseconds at which its cross stands. */
    failedAfter?: number;
    /** What is shown if there are no times. */
    text?: string;
}

interface ChartLine {
    key: string;
    name: string;
    points: ChartPoint[];
    total?: Times;
    /** Why its points are not known. */
    absence?: string;
}

/** A place of the cursor. */
interface ChartStop extends Stretch {
    at: number;
    text: string;
}

interface ChartBand extends Stretch {
    isOutage: boolean;
    text: string;
}

interface Chart extends Stretch {
    /** Another key is another chart, which has no cursor yet. */
    key: string;
    lines: ChartLine[];
    stops: ChartStop[];
    bands: ChartBand[];
}

interface Cluster {
    overview: Overview;
    summary: Summary;
    /** For readSummary(). */
    summaries: Map<string, Promise<Summary>>;
    alerts: AlertInfo[];
    node: Properties;
    hasQuorum: boolean;
}

type Reading = { phase: "ready", cluster: Cluster } | { phase: "stopped" | "new" | "silent", problem?: string };
type View = (cluster: Cluster, id: string) => Content | Promise<Content>;

/** A row of ListFields(). Only the page's own forms have the last two inputs, or refer to tags. */
interface Field extends Partial<FormField> {
    name: string;
    label: string;
    input: "line" | "duration" | "text" | "file" | "commas" | "lines" | "bool" | "choice" | "time" | "clock";
    refers_to?: "" | "alerts" | "checks" | "nodes" | "tags";
    // The rest is the page's own.
    isUnfolded?: boolean;
    /** What the empty box shows instead of the default. */
    placeholder?: string;
    /** The original of this copy has a secret here. */
    lacksCopiedSecret?: boolean;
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

type Maker = (field: Field, value: any, attributes: Attributes) => Widget;

interface BusClient {
    call(path: string, iface: string, method: string, args: unknown[], options?: object): Promise<any[]>;
    subscribe(match: object, handler: () => void): void;
    /** Until it is open. */
    wait(): Promise<void>;
    addEventListener(event: "close", handler: (event: Event, options: { problem: string }) => void): void;
    close(): void;
}

interface ProcessError {
    message: string;
    problem: string | null;
    exit_status: number | null;
    /** Such as "TERM". */
    exit_signal?: string | null;
}

/** Its data is text, or with the option "binary" a Uint8Array. Only binary input is cut into messages that fit. */
interface Process {
    then(done: (output: any, errors: string) => void, failed: (error: ProcessError, output: any) => void): void;
    input(data?: Uint8Array, hasMore?: boolean): Process;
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
    /** The options of a channel of Cockpit that leads to the daemon of that name. */
    busOf(name: string): { bus: string, name?: string, address?: string };
    /** Asks for no signals but those of the manager. */
    limitSignals?(client: Pick<BusClient, "call">): void;
    quctl: string[];

    /** The options that give a connection or a program administrative access. */
    asRoot: object;
    /** Returns after the first call of onChange(). */
    watchRoot(onChange: (hasRoot: boolean) => void): Promise<void>;
    readGranted(actions: string[]): Promise<string[]>;

    /** Of Cockpit, as this browser reaches it. */
    address: string;
    /** The place in the manual that says how a phone reaches the page. */
    phoneGuide: string;
    /** Whether a form offers to name a credential instead of a secret. */
    offersCredentials: boolean;
    /** The kinds of checks and alerts that cannot run here. */
    missingKinds: string[];
    /** Why a probe may have failed here, although its target works. */
    explainFailure?(target: string, votes: ExplainedVote[]): string | undefined;
    /** The commands that bring quptime-beat to a host, if the user has no package of it. */
    beatScript?: { fetch: string, unpack: string };
    readServing(node: Properties): Promise<Serving>;
    serve?(): Promise<unknown>;
    start?(): Promise<unknown>;
    /** Takes the place of start(). */
    howToStart?: string;
    showLog?(unit: string): void;
    logOut?(): void;
    /** Only if the page has the browser's tab to itself. */
    setTabIcon?(state: TabState): void;
}

type TabState = "calm" | "critical" | "unknown";

/**
 * Why a container's tab loads again: after a login, after "Log out", for another session or version, or for a portal.
 * After "leaving", the next document ends a session that is still open. After "left" it does not, so there is no loop.
 */
type Step = "entering" | "leaving" | "left" | "renewing" | "signing-on";

interface LoginAnswer {
    /** "portal": a sign-on portal has answered instead of Cockpit. */
    outcome: "accepted" | "refused" | "portal" | "failed";
    /** Identifies the session. */
    token?: string;
    pass?: string;
}

/** One WebSocket to a session of Cockpit. */
interface Link {
    ways: Pick<typeof cockpit, "dbus" | "spawn" | "user">;
    /** As in LoginAnswer, once the link has opened. */
    token(): string | undefined;
    logOut(): void;
    /** Ends a link in a frame. `closed` may then never settle. */
    drop(): void;
    opened: Promise<boolean>;
    /** With Cockpit's name for the problem. */
    closed: Promise<string>;
}

interface ServiceSettings {
    /** Its path, escaped for a D-Bus address. */
    socket: string;
    public_port: number;
    /** A hash of the page's files. */
    version: string;
}

declare const cockpit: {
    manifests: { quptime?: { service?: ServiceSettings } };
    logout(reload: boolean): void;
    hidden: boolean;
    location: {
        href: string;
        path: string[];
        options: Record<string, string | string[]>;
        go(path: string[]): void;
        replace(path: string[], options?: object): void;
    };
    transport: { csrf_token?: string; control(command: string, options: object): void };
    jump(address: string): void;
    addEventListener(event: "locationchanged" | "visibilitychange", handler: () => void): void;
    dbus(name: string | null, options: object): BusClient;
    spawn(argv: string[], options: object): Process;
    user(): Promise<{ name: string }>;
};
