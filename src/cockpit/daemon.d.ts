// SPDX-License-Identifier: LGPL-2.1-or-later
// Generated from the tables in C. To renew it, run: ninja -C build cockpit-declarations
// If the page needs an "unknown" or a "never", add its table to tests/cockpit/declarations.c.

/** RFC 3339. A missing time is "" on the bus, and null in the output of quctl. */
type Time = string;
/** Such as "1m30s". A missing duration is "0s". */
type Duration = string;
type Secret = string | { kept: true } | { credential: string };
/** A missing object is {} on the bus, and null in the output of quctl. */
type Nested<T> = Partial<T> | null;

type AcknowledgeRequest = {
    checks: string[];
    tags: string[];
    all: boolean;
    duration: Duration;
    reason: string;
    user: string;
};

type AlertInfo = {
    id: string;
    name: string;
    type: string;
    default: boolean;
    disabled: boolean;
    smtp_host: string;
    smtp_port: number;
    smtp_user: string;
    smtp_password: Secret;
    smtp_from: string;
    smtp_to: string[];
    smtp_starttls: boolean;
    smtp_implicit_tls: boolean;
    oauth_url: string;
    oauth_client: string;
    oauth_scope: string;
    oauth_secret: Secret;
    command: string;
    remind: string[];
    tags: string[];
    after: Duration;
    hours: string;
    hours_for: Duration;
    time_zone: string;
    senders: string[];
    subject_template: string;
    body_template: string;
    smtp_from_name: string;
    proxy: string;
    ca: string;
    report:
        | "off"
        | "weekly"
        | "monthly";
    separate: boolean;
    customer: boolean;
    turn: string;
    revision: number;
    endpoint: string;
    pending: number;
    lacking: string[];
    failing_since: Time;
    answer: string;
    failed_test: Nested<unknown>;
    reason: Nested<Reason>;
    retry_at: Time;
    periods: AlertPeriod[];
};

type AlertPeriod = {
    from: Time;
    until: Time;
    active: boolean;
};

type AlertSettings = {
    id: string;
    name: string;
    type: string;
    default: boolean;
    disabled: boolean;
    smtp_host: string;
    smtp_port: number;
    smtp_user: string;
    smtp_password: Secret;
    smtp_from: string;
    smtp_to: string[];
    smtp_starttls: boolean;
    smtp_implicit_tls: boolean;
    oauth_url: string;
    oauth_client: string;
    oauth_scope: string;
    oauth_secret: Secret;
    command: string;
    remind: string[];
    tags: string[];
    after: Duration;
    hours: string;
    hours_for: Duration;
    time_zone: string;
    senders: string[];
    subject_template: string;
    body_template: string;
    smtp_from_name: string;
    proxy: string;
    ca: string;
    report:
        | "off"
        | "weekly"
        | "monthly";
    separate: boolean;
    customer: boolean;
    turn: string;
    revision: number;
};

type Card = {
    id: string;
    since: Time;
    until: Time;
    total: number;
    down: number;
    checks: CardCheck[];
    selected: boolean;
    current: boolean;
    recovered: boolean;
    title: string;
    changed: string[];
    runbooks: string[];
    notified: string[];
    undelivered: string[];
    next_alert: string;
    next_at: Time;
    next_reason: string;
    thread: string;
    note: string;
    may_resolve: boolean;
};

type CardCheck = {
    id: string;
    name: string;
    down: boolean;
    escalates: boolean;
    behind: boolean;
    acknowledged: boolean;
    public: boolean;
    silent: boolean;
    findings: ShownFinding[];
};

type CardFilter = {
    checks: string[];
};

type ChangeDraft = {
    targets: string[];
    fields: unknown;
};

type CheckInfo = {
    id: string;
    name: string;
    type:
        | "http"
        | "tcp"
        | "icmp"
        | "tls"
        | "dns"
        | "beat"
        | "unit"
        | "exec"
        | "udp"
        | "domain"
        | "postgres"
        | "mysql"
        | "redis"
        | "mqtt"
        | "mongodb"
        | "grpc"
        | "node";
    target: string;
    interval: Duration;
    timeout: Duration;
    expect_status: string;
    body_match: string;
    alert_ids: string[];
    suppress_alert_ids: string[];
    depends_on: string[];
    tags: string[];
    after: Duration;
    description: string;
    disabled: boolean;
    nodes: string[];
    probes: string;
    body_regex: string;
    json: string[];
    json_comparisons: string[];
    conditions: string[];
    follow:
        | "on"
        | "off";
    quote_body: boolean;
    method: string;
    headers: string[];
    data: string;
    user: string;
    password: Secret;
    database: string;
    bearer: Secret;
    oauth_url: string;
    oauth_client: string;
    oauth_scope: string;
    oauth_params: string[];
    oauth_secret: Secret;
    login_url: string;
    login_data: Secret;
    login_token: string;
    token_header: string;
    secret_headers: Secret;
    secret_data: Secret;
    grpc_service: string;
    send: string;
    match: string;
    dns_record: string;
    dns_answers: string[];
    dns_exact: boolean;
    dns_rcode: string;
    resolvers: string[];
    slower_than: Duration;
    ip: number;
    all_addresses: boolean;
    invert: boolean;
    rdap_server: string;
    expires: string;
    down_on: string;
    every: Duration;
    schedule: string;
    grace: Duration;
    max_runtime: Duration;
    token: Secret;
    starttls:
        | "none"
        | "smtp"
        | "imap"
        | "pop3"
        | "ldap"
        | "postgres";
    server_name: string;
    http_server_name: string;
    proxy: string;
    tls: boolean;
    ca: string;
    insecure: boolean;
    ignore_expiry: boolean;
    client_cert: string;
    client_key: Secret;
    unstable:
        | "on"
        | "off";
    no_default_alerts: boolean;
    owner: string;
    via: string;
    revision: number;
    state:
        | "unknown"
        | "up"
        | "down";
    since: Time;
    certificate_expires: Time;
    certificate_warning: Time;
    certificate_host: string;
    last_beat: Time;
    beat_duration: Duration;
    start_delay: Duration;
    beat_message: string;
    beat_failed: boolean;
    beat_source: string;
    running_since: Time;
    worse_at: Time;
    late_since: Time;
    ok: number;
    total: number;
    detail: string;
    reasons: Reason[];
    performance: string[];
    response_time: number;
    stale_since: Time;
    stale_reason: string;
    holds: HoldInfo[];
    alerts: unknown[];
    instability:
        | "none"
        | "failing"
        | "settling"
        | "uplink";
    unstable_since: Time;
    unstable_until: Time;
    unstable_detail: string;
    dissent: string;
    recent_probes: number;
    recent_failed: number;
    outage: Nested<unknown>;
};

type CheckName = {
    id: string;
    name: string;
    tags: string[];
    revision: number;
};

type CheckQuery = {
    tags: string[];
    states: string[];
    group: string;
    search: string;
    sort:
        | "urgency"
        | "severity"
        | "name"
        | "response"
        | "tag";
    offset: number;
    limit: number;
    also: string[];
    folded: string[];
    target: string;
};

type CheckSelection = {
    checks: string[];
};

type CheckSettings = {
    id: string;
    name: string;
    type:
        | "http"
        | "tcp"
        | "icmp"
        | "tls"
        | "dns"
        | "beat"
        | "unit"
        | "exec"
        | "udp"
        | "domain"
        | "postgres"
        | "mysql"
        | "redis"
        | "mqtt"
        | "mongodb"
        | "grpc"
        | "node";
    target: string;
    interval: Duration;
    timeout: Duration;
    expect_status: string;
    body_match: string;
    alert_ids: string[];
    suppress_alert_ids: string[];
    depends_on: string[];
    tags: string[];
    after: Duration;
    description: string;
    disabled: boolean;
    nodes: string[];
    probes: string;
    body_regex: string;
    json: string[];
    json_comparisons: string[];
    conditions: string[];
    follow:
        | "on"
        | "off";
    quote_body: boolean;
    method: string;
    headers: string[];
    data: string;
    user: string;
    password: Secret;
    database: string;
    bearer: Secret;
    oauth_url: string;
    oauth_client: string;
    oauth_scope: string;
    oauth_params: string[];
    oauth_secret: Secret;
    login_url: string;
    login_data: Secret;
    login_token: string;
    token_header: string;
    secret_headers: Secret;
    secret_data: Secret;
    grpc_service: string;
    send: string;
    match: string;
    dns_record: string;
    dns_answers: string[];
    dns_exact: boolean;
    dns_rcode: string;
    resolvers: string[];
    slower_than: Duration;
    ip: number;
    all_addresses: boolean;
    invert: boolean;
    rdap_server: string;
    expires: string;
    down_on: string;
    every: Duration;
    schedule: string;
    grace: Duration;
    max_runtime: Duration;
    token: Secret;
    starttls:
        | "none"
        | "smtp"
        | "imap"
        | "pop3"
        | "ldap"
        | "postgres";
    server_name: string;
    http_server_name: string;
    proxy: string;
    tls: boolean;
    ca: string;
    insecure: boolean;
    ignore_expiry: boolean;
    client_cert: string;
    client_key: Secret;
    unstable:
        | "on"
        | "off";
    no_default_alerts: boolean;
    owner: string;
    via: string;
    revision: number;
};

type ChecksEdit = {
    checks: string[];
    fields: unknown;
    add_tag: string;
    remove_tags: string[];
};

type ClusterSettings = {
    version: number;
    updated_at: Time;
    updated_by: string;
    election_timeout: Duration;
    resolvers: string[];
    heartbeat_url: Secret;
    proxy: string;
    probes: string;
    private_url: string;
    beat_url: string;
    cockpit_url: string;
    beat_key: Secret;
    peers: Peer[];
    checks: CheckSettings[];
    alerts: AlertSettings[];
    maintenance: Maintenance[];
    pages: Page[];
};

type DeliveryReport = {
    notification_id: string;
    event: string;
    number: number;
    alert: string;
    alert_id: string;
    recipient: string;
    result: string;
    attempts: number;
    answer: string;
    node_id: string;
    node_name: string;
    created: Time;
    at: Time;
    retry_at: Time;
    kept: boolean;
};

type DocumentChange = {
    kind: string;
    object: string;
    id: string;
    name: string;
    field: string;
    from: string;
    to: string;
    dropped_notifications: number;
    hash: number;
    unused_tokens: string[];
    unused_pages: string[];
};

type DocumentOptions = {
    adopt: boolean;
    add: boolean;
    replace: boolean;
    owner: string;
    base_version: number;
    change_peers: boolean;
    remove_node: string;
    expected: number;
};

type DocumentWarning = {
    line: number;
    column: number;
    field: string;
    text: string;
    fact: string;
    remedy: Nested<Remedy>;
};

type EditedField = {
    field: string;
    label: string;
    from: string;
    to: string;
    lost: string[];
};

type ErrorParts = {
    field: string;
    fact: string;
    remedy: Nested<Remedy>;
};

type ExplainedVote = {
    node_id: string;
    name: string;
    advertise: string;
    result: string;
    counts: boolean;
    is_outsider: boolean;
    detail: string;
    reason: Nested<Reason>;
    address: string;
    name_scope:
        | "unknown"
        | "public"
        | "private";
    round: number;
    age: Duration;
    total: Duration;
    resolve: Duration;
    connect: Duration;
    tls: Duration;
    first_byte: Duration;
    certificate_expires: Time;
    recent: RecentProbe[];
    failure: Nested<FailedProbe>;
    failed_step:
        | "none"
        | "login"
        | "request";
    next_login_in: Duration;
};

type Explanation = {
    id: string;
    name: string;
    type: string;
    target: string;
    disabled: boolean;
    alerts: string[];
    state: string;
    since: Time;
    transitions: number;
    decided_by: string;
    decided_by_name: string;
    decided_term: number;
    decided_ok: number;
    decided_not_ok: number;
    decided_detail: string;
    decided_body: string;
    instability: string;
    unstable_since: Time;
    unstable_until: Time;
    could_quote_body: boolean;
    certificate_expires: Time;
    certificate_name: string;
    certificate_host: string;
    every: Duration;
    schedule: string;
    grace: Duration;
    last_beat: Time;
    beat_duration: Duration;
    beat_message: string;
    beat_source: string;
    beat_output: string;
    findings: ShownFinding[];
    running_since: Time;
    late_since: Time;
    next_beat: Time;
    node_id: string;
    term: number;
    master: string;
    master_name: string;
    quorum: boolean;
    source: string;
    asked: number;
    answered: number;
    interval: Duration;
    timeout: Duration;
    fresh_for: Duration;
    confirm_delay: Duration;
    rounds_needed: number;
    voters: number;
    missing_nodes: string[];
    majority: number;
    steady_probes: number;
    ok: number;
    not_ok: number;
    abstained: number;
    stale: boolean;
    stale_for: Duration;
    detail: string;
    unstable_detail: string;
    dissent: string;
    only_from: string;
    down_needs_all: boolean;
    each_host: boolean;
    withholds_secret: boolean;
    voters_note: string;
    votes: ExplainedVote[];
    phase: string;
    candidate: string;
    agreed: number;
    due_in: Duration;
    rounds: unknown[];
    holds: HoldInfo[];
    deliveries: DeliveryReport[];
    description: string;
    ladder: LadderStep[];
    withheld: unknown[];
    notified: string[];
    undelivered: DeliveryReport[];
    shared: SharedIncident[];
};

type FailedProbe = {
    at: Time;
    detail: string;
    address: string;
    origin: string;
    status: number;
    total: Duration;
    resolve: Duration;
    connect: Duration;
    tls: Duration;
    first_byte: Duration;
    headers: SeenHeader[];
};

type Finding = {
    name: string;
    verdict: string;
    detail: string;
    remedy: string;
    action: Nested<Remedy>;
};

type FormField = {
    name: string;
    label: string;
    section: string;
    input: string;
    help: string;
    default: string;
    example: string;
    choices: string[];
    titles: string[];
    cautions: string[];
    refers_to: string;
    required: boolean;
    everyday: boolean;
    secret: boolean;
    credential: boolean;
    changes_probe: boolean;
    changes_destination: boolean;
    server_default: string;
};

type HistoryFilter = {
    checks: string[];
    tags: string[];
    from: Time;
    to: Time;
    time_zone: string;
    days: boolean;
    hours: boolean;
    structured: boolean;
    unstable: boolean;
    separate: boolean;
    means: boolean;
};

type HoldInfo = {
    kind:
        | "maintenance"
        | "after-maintenance"
        | "acknowledged"
        | "behind"
        | "no-alert"
        | "recovering"
        | "waiting"
        | "escalating"
        | "not observed"
        | "probing"
        | "default alert works"
        | "awaits votes"
        | "nodes down"
        | "other checks"
        | "up unconfirmed"
        | "down again"
        | "down unconfirmed"
        | "end unconfirmed"
        | "renewing"
        | "spaced"
        | "path down";
    name: string;
    until: Time;
    reason: string;
    only_hours: boolean;
};

type IncidentEvent = {
    kind:
        | "queued"
        | "acknowledged";
    at: Time;
    at_latest: boolean;
    name: string;
    reason: string;
    repeats: number;
};

type IncidentRow = {
    kind:
        | "outage"
        | "blind"
        | "gap"
        | "unstable";
    check: string;
    check_id: string;
    id: string;
    start: Time;
    end: Time;
    down: number;
    at_least: boolean;
    unobserved: boolean;
    planned: boolean;
    outages: number;
    cause: string;
    notified: string[];
    acknowledged_by: string;
    acknowledged_reason: string;
    later_causes: string[];
    withdrawn: number;
    withdrawn_by: string;
    withdrawn_reason: string;
    unstable: number;
    changed: string;
    causes: string[];
    events: IncidentEvent[];
    events_omitted: number;
    removed: boolean;
};

type Invitation = {
    id: string;
    replaces: string;
    invited_by: string;
    expires: Time;
};

type JobLines = {
    curl_command: string;
    path: string;
    save_command: string;
    script_test: string;
    run_command: string;
    shell_command: string;
    drop_in: string;
    timer_advice: string;
    cron_times: string;
    cron_zone: string;
};

type JoinOptions = {
    token: string;
    name: string;
    advertise: string;
    bind: string;
    port: number;
    outbound_only: boolean;
};

type Maintenance = {
    id: string;
    name: string;
    checks: string[];
    tags: string[];
    all: boolean;
    start: Time;
    schedule: string;
    duration: Duration;
    reason: string;
    announce: string;
    owner: string;
    revision: number;
};

type LadderStep = {
    alert: string;
    after: Duration;
    hours: string;
    hours_for: Duration;
    turn: string;
    sent_at: Time;
    next: string;
    next_at: Time;
    held: string;
    undelivered: string;
};

type SharedIncident = {
    alert: string;
    key: string;
    checks: number;
};

type MaintenanceInfo = {
    id: string;
    name: string;
    checks: string[];
    tags: string[];
    all: boolean;
    start: Time;
    schedule: string;
    duration: Duration;
    reason: string;
    announce: string;
    owner: string;
    revision: number;
    active: boolean;
    from: Time;
    until: Time;
};

type NewNodeOptions = {
    token: string;
    advertise: string;
    name: string;
};

type NewToken = {
    id: string;
    version: number;
    token: string;
    url: string;
    command: string;
    advice: string;
    terminal_command: string;
    urls: string[];
    server_commands: string;
    pin: string;
    url_file: string;
    job: Nested<JobLines>;
};

type NodeTokenOptions = {
    bind: string;
    port: number;
};

type NoteIncident = {
    id: string;
    since: Time;
};

type NoteInfo = {
    id: string;
    thread: string;
    checks: string[];
    all: boolean;
    incidents: NoteIncident[];
    title: string;
    status:
        | "investigating"
        | "identified"
        | "monitoring"
        | "resolved";
    impact: string;
    text: string;
    keeps_state: boolean;
    keeps_others: boolean;
    at: Time;
    edited: Time;
    leaves_open: boolean;
};

type NotUp = {
    id: string;
    name: string;
    state:
        | "unknown"
        | "up"
        | "down";
    detail: string;
};

type OutageRequest = {
    at: Time;
    reason: string;
    whole_row: boolean;
};

type Overview = {
    time: Time;
    severity:
        | "ok"
        | "info"
        | "warning"
        | "critical";
    state:
        | "unknown"
        | "up"
        | "down";
    unstable: boolean;
    headline: string;
    text: string;
    title: string;
    attention: string;
    checks: number;
    checks_down: number;
    checks_stale: number;
    checks_unstable: number;
    checks_up: number;
    checks_waiting: number;
    checks_disabled: number;
    cannot_probe_after: Duration;
    problem_counts: unknown[];
    problems: Problem[];
};

type Page = {
    id: string;
    name: string;
    title: string;
    description: string;
    links: PageLink[];
    url: string;
    only_by_name: boolean;
    noindex: boolean;
    time_zone: string;
    language: string;
    words: string;
    after: Duration;
    checks: string[];
    tags: string[];
    groups: PageGroup[];
    folded: string[];
    labels: PageLabel[];
    degraded_by: PageDegrader[];
    badges: unknown[];
    logo: string;
    css: string;
    origin: string;
    revision: number;
};

type PageDegrader = {
    check: string;
    by: string;
};

type PageGroup = {
    name: string;
    checks: string[];
    tags: string[];
};

type PageLabel = {
    check: string;
    label: string;
};

type PageLink = {
    text: string;
    url: string;
};

type PagePreview = {
    name: string;
    state: string;
    headline: string;
    at_root: boolean;
    html: string;
    anchor: string;
};

type Peer = {
    node_id: string;
    name: string;
    advertise: string;
    fingerprint: string;
    cert_pem: string;
};

type PeerInfo = {
    node_id: string;
    name: string;
    advertise: string;
    fingerprint: string;
    joining: boolean;
    self: boolean;
    live: boolean;
    last_seen: Time;
    problem: string;
    remedy: string;
    revision: number;
};

type Preset = {
    name: string;
    title: string;
    docs: string;
    source: string;
    problem: string;
    per_incident: boolean;
    merges_repeats: boolean;
    has_subject: boolean;
    sms: boolean;
    shares_incidents: boolean;
    fields: unknown[];
};

type Problem = {
    id: string;
    kind:
        | "other"
        | "node-removed"
        | "no-quorum"
        | "node-lagging"
        | "check-down"
        | "node-offline"
        | "node-uncounted"
        | "second-cluster"
        | "alert-failing"
        | "alert-untested"
        | "no-alert"
        | "edit-rejected"
        | "check-stale"
        | "check-unstable"
        | "check-expiring"
        | "check-disputed"
        | "clock-wrong"
        | "heartbeat-failing"
        | "node-overloaded"
        | "port-differs"
        | "credential-missing"
        | "few-nodes"
        | "note-open";
    severity:
        | "ok"
        | "info"
        | "warning"
        | "critical";
    subject: string;
    subject_id: string;
    fact: string;
    remedy: Nested<Remedy>;
    since: Time;
    due_at: Time;
    due: boolean;
    retry_at: Time;
};

type PrivateCheck = {
    id: string;
    name: string;
    revision: number;
    kind:
        | "shared"
        | "private";
    nodes: string[];
};

type PublicCheck = {
    id: string;
    name: string;
    services: string[];
    impact: string;
    pages: string[];
};

type QueryCounts = {
    total: number;
    attention: number;
    attention_or_late: number;
    maintenance: number;
    tags: string[];
    places: number;
    sections: QuerySection[];
};

type QuerySection = {
    id: string;
    tag: string;
    folded: boolean;
    offset: number;
    checks_down: number;
    checks_stale: number;
    checks_unstable: number;
    checks_up: number;
    checks_waiting: number;
    checks_disabled: number;
    attention_or_late: number;
    severity:
        | "ok"
        | "info"
        | "warning"
        | "critical";
};

type Reason = {
    kind:
        | "other"
        | "no-such-host"
        | "lookup-failed"
        | "connection-refused"
        | "timeout"
        | "bad-certificate"
        | "http-status"
        | "wrong-answer"
        | "too-slow"
        | "redirected"
        | "no-token"
        | "token-refused"
        | "no-credential"
        | "login-refused"
        | "password-withheld"
        | "host-blocked"
        | "mail-status"
        | "no-starttls"
        | "plugin-failed"
        | "unit-failed"
        | "unit-crashed"
        | "job-failed"
        | "job-late"
        | "job-unfinished"
        | "job-too-long"
        | "server-findings"
        | "server-late"
        | "run-unknown"
        | "no-internet"
        | "no-route"
        | "resolver-fails"
        | "resolver-silent"
        | "resolver-slow"
        | "resolver-denies"
        | "no-nss-module"
        | "overloaded"
        | "stalled"
        | "path-fails"
        | "path-poor"
        | "node-silent"
        | "node-reboots"
        | "node-uncounted"
        | "disk-failing"
        | "nodes-unreached"
        | "nodes-disagree"
        | "only-from";
    fault:
        | "unknown"
        | "target"
        | "node"
        | "settings"
        | "service";
    text: string;
    status: number;
    subject: string;
    field: string;
    abstains: boolean;
    votes: number;
};

type RecentFilter = {
    checks: string[];
};

type RecentProbe = {
    result:
        | "ok"
        | "failed"
        | "abstained";
    total: Duration;
    detail: string;
    at: Time;
};

type RecentResults = {
    check_id: string;
    results: string[];
};

type Remedy = {
    action:
        | "none"
        | "add-check"
        | "edit-check"
        | "enable-check"
        | "explain-check"
        | "acknowledge"
        | "add-alert"
        | "edit-alert"
        | "enable-alert"
        | "test-alert"
        | "edit-window"
        | "remove-window"
        | "edit-page"
        | "invite-node"
        | "edit-node"
        | "replace-node"
        | "remove-node"
        | "reset-node"
        | "resolve-note"
        | "preview-config"
        | "edit-cluster"
        | "diagnose"
        | "show-log";
    subject: string;
    field: string;
    value: string;
    clears: boolean;
    secret: boolean;
};

type ReportRange = {
    from: Time;
    to: Time;
    since: Time;
    until: Time;
    complete: boolean;
};

type ReportRow = {
    name: string;
    id: string;
    up: number;
    down: number;
    maintenance: number;
    blind: number;
    disabled: number;
    absent: number;
    availability: string;
    coverage: string;
    incidents: number;
    longest: number;
    withdrawn: number;
    unstable: number;
    at_least: boolean;
    node: boolean;
    removed: boolean;
    days: string[];
    hours: string[];
    day_figures: unknown[];
    hour_figures: unknown[];
    mean_response: number;
};

type ResponseRange = {
    from: Time;
    to: Time;
    days: boolean;
    node: string;
};

type ResponseTime = {
    start: Time;
    count: number;
    sum: number;
    minimum: number;
    maximum: number;
};

type RestoreSummary = {
    created: Time;
    differences: DocumentChange[];
    failed: boolean;
    warnings: string[];
    errors: string[];
};

type SeenHeader = {
    name: string;
    value: string;
};

type ShownFinding = {
    text: string;
    since: Time;
    acknowledged: boolean;
};

type StatusNote = {
    id: string;
    thread: string;
    checks: string[];
    all: boolean;
    incidents: NoteIncident[];
    title: string;
    status:
        | "investigating"
        | "identified"
        | "monitoring"
        | "resolved";
    impact: string;
    text: string;
    keeps_state: boolean;
    keeps_others: boolean;
};

type TagFilter = {
    tags: string[];
};

type TestResult = {
    alert: string;
    delivered: boolean;
    answer: string;
    fact: string;
    reason: Nested<Reason>;
};

type TokenInfo = {
    name: string;
    owner: string;
    allow: string[];
    tags: string[];
    all: boolean;
    targets: string[];
    default_alerts:
        | ""
        | "on"
        | "off";
    created: Time;
    expires: Time;
    ended: boolean;
    alerts: string[];
    pages: string[];
    checks: number;
    windows: number;
};

type TokenReply = {
    outcome:
        | "done"
        | "created"
        | "removed"
        | "bad-token"
        | "forbidden"
        | "not-found"
        | "conflict"
        | "too-large"
        | "invalid"
        | "too-many"
        | "no-quorum"
        | "unknown-outcome"
        | "not-up"
        | "unavailable";
    body: string;
    field: string;
    detail: string;
    retry_after: number;
};

type TokenRequest = {
    name: string;
    owner: string;
    allow: string[];
    tags: string[];
    all: boolean;
    targets: string[];
    duration: Duration;
    default_alerts:
        | ""
        | "on"
        | "off";
};

type Trial = {
    state:
        | "unknown"
        | "up"
        | "down";
    text: string;
    votes: ExplainedVote[];
    only_from: string;
    voters_note: string;
};

type WaitRequest = {
    checks: string[];
    tags: string[];
    timeout: Duration;
};

type Properties = {
    Version: string;
    Directory: string;
    Initialized: boolean;
    NodeId: string;
    Name: string;
    ClusterId: string;
    Fingerprint: string;
    Advertise: string;
    Master: string;
    MasterVia: string;
    MasterName: string;
    MasterViaName: string;
    Term: number;
    Quorum: boolean;
    QuorumLive: number;
    QuorumNeed: number;
    ConfigVersion: number;
    NotesVersion: number;
    BeatUrl: string;
    CockpitUrl: string;
    SettingsRevision: number;
    JoinBytes: number;
    Hint: string;
    PlainHint: string;
    LocalProblems: unknown[];
    TakesBeats: boolean;
    Time: Time;
};

interface Methods {
    Init(options: never): [node_id: string, fingerprint: string, advertise: string, directory: string, secret: string];
    GetSummary(): [summary: Overview];
    ListPeers(): [peers: PeerInfo[]];
    ListChecks(offset: number, limit: number): [checks: CheckInfo[], total: number];
    ListTaggedChecks(filter: Partial<TagFilter>, offset: number, limit: number): [checks: CheckInfo[], total: number];
    FindChecks(text: string): [checks: CheckInfo[]];
    ReadJson(method: string, arguments: object): [json: string];
    QueryChecks(query: Partial<CheckQuery>): [summary: Overview, counts: QueryCounts, checks: CheckInfo[]];
    ListCheckNames(offset: number, limit: number): [check_names: CheckName[], total: number];
    GetCheck(id_or_name: string): [path: string];
    GetAlert(id_or_name: string): [path: string];
    GetPeer(id_or_name: string): [path: string];
    GetWindow(id_or_name: string): [path: string];
    GetPagePath(id_or_name: string): [path: string];
    ListProbes(offset: number, limit: number): [probes: unknown[], total: number];
    ListRecentProbes(filter: Partial<RecentFilter>): [recent_probes: RecentResults[]];
    GetCounters(): [counters: unknown];
    ListAlerts(): [alerts: AlertInfo[]];
    ListAlertTypes(): [types: Preset[]];
    ListFields(object: string, kind: string): [fields: FormField[]];
    SuggestCheck(text: string): [type: string, name: string];
    SplitConnectionString(text: string): [type: string, target: string, user: string, password: string, database: string, tls: boolean, warning: string];
    ListTrust(): [entries: unknown[]];
    ExplainCheck(id_or_name: string): [explanation: Explanation];
    AddCheck(check: Partial<CheckSettings>): [id: string, version: number];
    EditCheck(id_or_name: string, fields: Partial<CheckSettings>): [version: number];
    PutCheck(name: string, check: Partial<CheckSettings>): [id: string, version: number];
    RemoveCheck(id_or_name: string): [version: number];
    RemoveCheckIfUnchanged(id_or_name: string, revision: number): [version: number];
    EnableCheck(id_or_name: string): [version: number];
    DisableCheck(id_or_name: string): [version: number];
    EditChecks(request: Partial<ChecksEdit>): [version: number];
    EnableChecks(request: Partial<CheckSelection>): [version: number];
    DisableChecks(request: Partial<CheckSelection>): [version: number];
    RemoveChecks(request: Partial<CheckSelection>): [version: number];
    TestCheck(id_or_name: string, state: string): [results: TestResult[]];
    TryCheck(id_or_name: string, fields: Partial<CheckSettings>): [dry_run: Trial, warnings: DocumentWarning[]];
    ProbeCheck(id_or_name: string): [names: string[]];
    WaitForChecks(request: Partial<WaitRequest>): [up: boolean, total: number, not_up: NotUp[]];
    ListPrivateChecks(): [private_checks: PrivateCheck[], pending: number, text: string];
    Beat(id_or_name: string, options: never): [];
    BeatWithToken(id_or_name: string, token: string, options: never): [];
    ServeBeats(): [];
    GetBeatRoute(): [hosts: string[], pin: string];
    GetBeatKey(): [secret: string];
    CreateBeatKey(): [];
    RotateBeatKey(): [version: number];
    AddAlert(alert: Partial<AlertSettings>): [id: string, version: number];
    EditAlert(id_or_name: string, fields: Partial<AlertSettings>): [version: number];
    RemoveAlert(id_or_name: string): [version: number, detached_from: string[]];
    RemoveAlertIfUnchanged(id_or_name: string, revision: number): [version: number];
    EnableAlert(id_or_name: string): [version: number];
    DisableAlert(id_or_name: string): [version: number];
    TestAlert(id_or_name: string): [results: TestResult[]];
    SendReport(id_or_name: string, filter: never): [results: TestResult[]];
    TryAlert(id_or_name: string, fields: Partial<AlertSettings>): [results: TestResult[]];
    ListWindows(): [windows: MaintenanceInfo[]];
    AddWindow(window: Partial<Maintenance>): [id: string, version: number];
    EditWindow(id_or_name: string, fields: Partial<Maintenance>): [version: number];
    ExtendWindow(id_or_name: string, duration: string): [version: number];
    EndWindow(id_or_name: string): [version: number];
    PutWindow(name: string, window: Partial<Maintenance>): [id: string, version: number];
    RemoveWindow(id_or_name: string): [version: number];
    RemoveWindowIfUnchanged(id_or_name: string, revision: number): [version: number];
    ListIncidentCards(filter: Partial<CardFilter>): [cards: Card[], total: number];
    Acknowledge(request: Partial<AcknowledgeRequest>): [names: string[]];
    Unacknowledge(request: Partial<AcknowledgeRequest>): [names: string[]];
    ListPages(): [pages: Page[]];
    GetPage(name: string): [page: unknown];
    GetPageHeadline(name: string): [preview: PagePreview];
    PreviewPage(id_or_name: string, fields: Partial<Page>): [preview: PagePreview];
    PreviewChange(method: string, change: Partial<ChangeDraft>): [previews: PagePreview[]];
    PreviewWarnings(method: string, change: Partial<ChangeDraft>): [warnings: DocumentWarning[]];
    AddPage(page: Partial<Page>): [id: string, version: number];
    EditPage(id_or_name: string, fields: Partial<Page>): [version: number];
    RemovePage(id_or_name: string): [version: number];
    RemovePageIfUnchanged(id_or_name: string, revision: number): [version: number];
    ListPublicChecks(): [public_checks: PublicCheck[]];
    ListNotes(): [notes: NoteInfo[]];
    FindThreads(note: Partial<StatusNote>): [notes: NoteInfo[], names: string[]];
    PreviewNote(name: string, note: Partial<StatusNote>): [preview: PagePreview, names: string[]];
    AddNote(note: Partial<StatusNote>): [id: string, names: string[]];
    EditCluster(fields: Partial<ClusterSettings>): [version: number];
    GetReport(filter: Partial<HistoryFilter>, cursor: string, limit: number): [report: ReportRow[], next_cursor: string, range: ReportRange];
    ListIncidents(filter: Partial<HistoryFilter>, cursor: string, limit: number): [incidents: IncidentRow[], next_cursor: string, range: ReportRange];
    GetResponseTimes(id_or_name: string, range: Partial<ResponseRange>): [response_times: ResponseTime[]];
    ExportHistory(cursor: string): [text: string, next_cursor: string, range: ReportRange];
    ImportHistory(text: string, cursor: string): [next_cursor: string];
    RewindHistory(): [version: number];
    AcceptHistoryLoss(): [version: number];
    WithdrawOutage(id_or_name: string, outage: Partial<OutageRequest>): [incidents: IncidentRow[], names: string[]];
    ReinstateOutage(id_or_name: string, outage: Partial<OutageRequest>): [incidents: IncidentRow[], names: string[]];
    GetDocument(): [text: string, version: number];
    ListWarnings(version: number): [warnings: DocumentWarning[]];
    ListLastWarnings(): [warnings: DocumentWarning[]];
    ListEditedFields(version: number): [edited_fields: EditedField[]];
    ExplainChange(method: string, version: number): [warnings: DocumentWarning[], edited_fields: EditedField[]];
    ExplainError(text: string): [error: ErrorParts];
    CheckDocument(text: string, options: Partial<DocumentOptions>): [differences: DocumentChange[], warnings: DocumentWarning[]];
    ApplyDocument(text: string, options: Partial<DocumentOptions>): [version: number];
    ProbeNode(address: string): [node_id: string, fingerprint: string, state: string];
    AddNode(address: string, fingerprint: string): [node_id: string, name: string, version: number];
    EditNode(id_or_name: string, fields: Partial<Peer>): [version: number];
    RemoveNode(node_id: string): [version: number];
    RemoveNodeIfUnchanged(id_or_name: string, revision: number): [version: number];
    InviteNode(duration: string): [id: string, token: string];
    ReplaceNode(id_or_name: string, duration: string): [id: string, token: string];
    ListInvitations(): [invitations: Invitation[]];
    WithdrawInvitation(id: string): [];
    Join(options: Partial<JoinOptions>): [node_id: string, name: string, advertise: string];
    MakeNodeToken(options: Partial<NodeTokenOptions>): [token: string];
    AddNodeByToken(options: Partial<NewNodeOptions>): [node_id: string, name: string, became_outbound_only: boolean, version: number];
    RotateKey(): [fingerprint: string];
    RotateSecret(): [];
    ResetNode(node_id: string): [directory: string];
    AddToken(fields: Partial<TokenRequest>): [token: string];
    ListTokens(): [tokens: TokenInfo[]];
    RemoveToken(name: string): [];
    GetCertificates(): [text: string];
    GetApiKey(): [secret: string, advertise: string];
    CallWithToken(token: string, method: string, name: string, text: string, deadline: number, call: number): [reply: TokenReply];
    CancelCall(call: number): [];
    Diagnose(): [findings: Finding[]];
}
