<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
 "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!--
  The daemon, at /org/quptime1 under the name org.quptime1. It is available on the system or session bus, and on the
  private socket. The object is also the org.freedesktop.DBus.ObjectManager for checks, alerts, nodes,
  maintenance windows and status pages.

  All interfaces use the same types:
  - An integer is a t.
  - A duration is a string such as "30s" or "1m30s".
  - A time is an RFC 3339 string such as "2026-05-12T15:01:32Z". An empty string means never.
  - Some figures of time are integers instead. The text of each gives its unit: seconds or microseconds.
  - A dictionary (a{sv}) uses the field names of cluster.yaml. Properties use the same names in CamelCase, so
    node_id becomes NodeId.

  In a dictionary argument, an integer may also be u, q, x, i or n. Integers and booleans may also be strings. An
  unknown key is an error.

  Secrets are write-only. A secret that is set is shown as the dictionary {"kept": true}. Writing that dictionary
  leaves the secret unchanged. The login and the keys in a URL are shown as ***, which works in the same way. The
  secret of an alert or a check may also be {"credential": NAME}. SECRETS in quptime-cluster.yaml(5) explains
  credentials, and lists the changes after which you must send a secret again.

  Root and the daemon's user may call every method. Only they can connect to the private socket. On the system bus,
  other users may read, and need the listed polkit action for all other methods.

  Unauthorized calls fail with org.freedesktop.DBus.Error.AccessDenied. If too many calls or replies are waiting, or
  if a call or its answer is too large, the error is org.freedesktop.DBus.Error.LimitsExceeded. The daemon's own
  errors have the prefix org.quptime1.Error:
  - Invalid: An argument is invalid.
  - Exists: The name or ID is already in use.
  - NotFound: The object does not exist.
  - Conflict: Another client changed the object after you read it.
  - Refused: The call is valid, but not possible in the current state.
  - NoQuorum: Not enough nodes can reach each other, or can store changes. Nothing was changed.
  - UnknownOutcome: Contact with the master was lost. The change may have been applied, so check before you retry.
  - NotInitialized: The node is not initialized. Call Init() or Join() first.
  - Failed: An internal error occurred.
-->
<node name="/org/quptime1">
  <interface name="org.quptime1.Manager">
    <!--
      Init: Creates this node's identity and a cluster of one node. Fails with Exists if the node is already
      initialized. The reply contains the secret only if it was generated. All options are optional:
      - name (s): the name of the node (default: the host name)
      - advertise (s): the host:port that other nodes connect to
      - bind (s): the address to listen on (default: all)
      - port (t): the port to listen on (default: 9901)
      - secret (s): the cluster secret of another node (default: generated)
      - key_type (s): "ed25519" or "rsa3072" (default: "ed25519")

      Requires the polkit action org.quptime1.manage-trust.
    -->
    <method name="Init">
      <arg type="a{sv}" name="options" direction="in"/>
      <arg type="s" name="node_id" direction="out"/>
      <arg type="s" name="fingerprint" direction="out"/>
      <arg type="s" name="advertise" direction="out"/>
      <arg type="s" name="directory" direction="out"/>
      <arg type="s" name="secret" direction="out"/>
    </method>

    <!--
      GetSummary: Says whether all is well, as this node sees it. It needs no quorum, and its size does not grow with
      the number of checks. The dictionary has:
      - time (s): the cluster's clock
      - severity (s): of the worst problem: "ok", "info", "warning" or "critical"
      - state (s): "up", "down" or "unknown", by the checks, the nodes and the failing alerts alone
      - unstable (b): the state is "up", but the headline is about unstable checks
      - headline, text (s): the first statement about these, and all statements as sentences
      - title (s): the headline for screens, such as "13 servers have problems"
      - attention (s): sentences about the other problems that need a person, or empty
      - checks, checks_down, checks_stale, checks_unstable, checks_up, checks_waiting, checks_disabled (t): counts
      - cannot_probe_after (t): the least time for which a check is stale before CANNOT PROBE is due
      - problem_counts (aa{sv}): "kind", "severity", "count", and how many of these are "due"
      - problems (aa{sv}): the worst first, and at most 50 of each kind

      Each problem has:
      - id (s): stays while the fact changes. An outage gets a new ID after RECOVERED. If the check fails again
        earlier, the old ID returns.
      - kind (s): see quctl(1), PROBLEMS. Later versions add kinds.
      - severity (s)
      - subject, subject_id (s): the check, alert or node; empty for this node or the whole cluster
      - fact (s): a sentence without a full stop, which names no command and no option
      - remedy (a{sv}): "action", "subject", and for an edit "field", "value", "clears" and "secret"; may be empty
      - since (s): a time, or empty
      - due_at (s), due (b): when the problem is worth a notification, and whether that time has come. The time is
        empty while maintenance, a dependency or an acknowledgement holds it back, and if it is never due.
      - retry_at (s): the time of the next attempt if a service is away, or empty

      An outage is due after its shortest delay, also without an alert and outside the hours of an alert.
    -->
    <method name="GetSummary">
      <arg type="a{sv}" name="summary" direction="out"/>
    </method>

    <!-- ListPeers: Lists the nodes in configuration order. Each row has the fields of org.quptime1.Peer. -->
    <method name="ListPeers">
      <arg type="aa{sv}" name="peers" direction="out"/>
    </method>

    <!--
      ListChecks: Lists at most limit checks in configuration order, skipping offset rows. If limit is 0 or above
      1000, it is 1000. Each row has the fields of org.quptime1.Check. The result total is the number of all checks.
    -->
    <method name="ListChecks">
      <arg type="t" name="offset" direction="in"/>
      <arg type="t" name="limit" direction="in"/>
      <arg type="aa{sv}" name="checks" direction="out"/>
      <arg type="t" name="total" direction="out"/>
    </method>

    <!--
      ListTaggedChecks: Like ListChecks(), but offset, limit and total cover only the checks that the filter selects.
      Its one member is tags (as). A check needs one of these, and "a+b" needs both.
    -->
    <method name="ListTaggedChecks">
      <arg type="a{sv}" name="filter" direction="in"/>
      <arg type="t" name="offset" direction="in"/>
      <arg type="t" name="limit" direction="in"/>
      <arg type="aa{sv}" name="checks" direction="out"/>
      <arg type="t" name="total" direction="out"/>
    </method>

    <!--
      FindChecks: Lists the check whose ID or name is text. If there is none, lists the first 10 checks whose IDs begin
      with text, ignoring case. The rows are those of ListChecks(). The list is empty if nothing matches.
    -->
    <method name="FindChecks">
      <arg type="s" name="text" direction="in"/>
      <arg type="aa{sv}" name="checks" direction="out"/>
    </method>

    <!--
      ReadJson: Calls another method, and returns its results as one JSON object, by their names. That is several
      times faster for long lists. The method is ListChecks, ListProbes, ListIncidentCards, GetReport, ListIncidents or
      GetResponseTimes.
      Others fail with org.freedesktop.DBus.Error.UnknownMethod. The dictionary has the arguments by their names, and a
      missing argument is empty.

      A row lacks its empty members: "", "0s", 0, false, [] and an absent dictionary. A missing member never means a
      default. All other values are as the method returns them, also the lists and dictionaries within a row.
    -->
    <method name="ReadJson">
      <arg type="s" name="method" direction="in"/>
      <arg type="a{sv}" name="arguments" direction="in"/>
      <arg type="s" name="json" direction="out"/>
    </method>

    <!--
      QueryChecks: Filters and sorts the checks, and returns one page. It leaves out the check of a node that is up,
      unedited and not in maintenance. All keys of the query are optional:
      - tags (as): ignore the checks without one of these tags, also in the summary and the counts
      - target (s): likewise ignore the checks with another target. The keys in a URL count, but not its login or a
        leading http://.
      - states (as): "up", "down", "unknown" or "disabled". A stale "up" is unknown.
      - group (s): "down", "stale", "unstable", "up", "waiting", "disabled", "attention", "attention-or-late"
        or "maintenance"
      - search (s): terms that must all occur in the name, type, target, tags, owner, detail or problems, ignoring case.
        The term "tag:NAME" requires that tag.
      - sort (s): "urgency" (default), "severity" of the worst problem, "name", "response" for the slowest first,
        or "tag" for the first tag and then the severity, with the untagged checks last
      - offset, limit (t): as in ListChecks()
      - also (as): at most 200 IDs. These checks follow the page if they are not on it.
      - folded (as): at most 1000 IDs of sections. Each takes one place in the offset and the limit, and has no rows.

      The summary is that of GetSummary(), and the rows are those of ListChecks(). The counts are:
      - total (t): the matching checks on all pages
      - attention, maintenance (t): all checks with a warning or worse, and all in a maintenance window
      - attention_or_late (t): also counts late servers
      - tags (as): the tags of all checks
      - places (t): like total, but a folded section counts once
      - sections (aa{sv}): with the order "tag", one for each first tag on the page. It has id ("tag:NAME" or
        "untagged"), tag, folded, and the offset of its first place. Its checks_down to checks_disabled,
        attention_or_late and worst severity cover all its checks, whatever the states, the group and the search are.
    -->
    <method name="QueryChecks">
      <arg type="a{sv}" name="query" direction="in"/>
      <arg type="a{sv}" name="summary" direction="out"/>
      <arg type="a{sv}" name="counts" direction="out"/>
      <arg type="aa{sv}" name="checks" direction="out"/>
    </method>

    <!--
      ListCheckNames: Like ListChecks(), but a row has only id, name, tags and revision. It leaves out the same checks
      of nodes as QueryChecks(). These count for offset, limit and total, so a page may have fewer rows.
    -->
    <method name="ListCheckNames">
      <arg type="t" name="offset" direction="in"/>
      <arg type="t" name="limit" direction="in"/>
      <arg type="aa{sv}" name="check_names" direction="out"/>
      <arg type="t" name="total" direction="out"/>
    </method>

    <!-- GetCheck: Returns the object of the check with this ID or name, or fails with NotFound. -->
    <method name="GetCheck">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="o" name="path" direction="out"/>
    </method>

    <!-- GetAlert: Returns the object of an alert, like GetCheck(). -->
    <method name="GetAlert">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="o" name="path" direction="out"/>
    </method>

    <!-- GetPeer: Returns the object of a node, like GetCheck(). -->
    <method name="GetPeer">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="o" name="path" direction="out"/>
    </method>

    <!-- GetWindow: Returns the object of a maintenance window, like GetCheck(). -->
    <method name="GetWindow">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="o" name="path" direction="out"/>
    </method>

    <!-- GetPagePath: Returns the object of a status page, like GetCheck(). -->
    <method name="GetPagePath">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="o" name="path" direction="out"/>
    </method>

    <!--
      ListProbes: Lists the last probe of this node for at most limit checks, skipping offset checks. If limit is 0 or
      above 1000, it is 1000. The result total is the number of all checks. A check has no row if this node has not
      probed it or abstains. Each row has:
      - check_id, address (s), ok (b)
      - http_status, http_version (t), http_over_tls (b): of the last response; the version 11 is HTTP/1.1
      - at, certificate_expires (s): times
      - total, resolve, connect, tls, first_byte (s): the duration of the probe and its phases
    -->
    <method name="ListProbes">
      <arg type="t" name="offset" direction="in"/>
      <arg type="t" name="limit" direction="in"/>
      <arg type="aa{sv}" name="probes" direction="out"/>
      <arg type="t" name="total" direction="out"/>
    </method>

    <!--
      ListRecentProbes: Lists the last 60 probes of this node for each check whose ID is in checks (as) of the filter,
      at most 200. Each row has check_id (s), and results (as): "ok", "failed" or "abstained", oldest first.
    -->
    <method name="ListRecentProbes">
      <arg type="a{sv}" name="filter" direction="in"/>
      <arg type="aa{sv}" name="recent_probes" direction="out"/>
    </method>

    <!--
      GetCounters: Returns what this node has done since its daemon started: "probes_ok", "probes_failed",
      "probes_abstained", "probes_late" and "deliveries". The last has a row for each alert, with "alert_id" and the
      numbers of attempts that were "delivered", "failed", "rejected" permanently or whose result is "unknown".
    -->
    <method name="GetCounters">
      <arg type="a{sv}" name="counters" direction="out"/>
    </method>

    <!--
      ListAlerts: Lists the alerts in configuration order. Each row has the fields of org.quptime1.Alert, plus
      smtp_password, subject_template, body_template, and those fields of its preset that are set.
    -->
    <method name="ListAlerts">
      <arg type="aa{sv}" name="alerts" direction="out"/>
    </method>

    <!--
      ListAlertTypes: Lists the presets that this node knows; see quptime-channels(7). Each row has:
      - name, title, docs (s): the type for AddAlert(), the name of the service, and a link
      - source (s): "built-in", the path of a file, or "cluster" if only an existing alert has the preset
      - problem (s): why the file cannot be used, or empty
      - per_incident, merges_repeats, has_subject, sms (b): how the service treats messages
      - shares_incidents (b): checks that fail together share an incident, unless the alert has separate
      - fields (aa{sv}): name, help, pattern, default (s), and required, secret, is_number, is_url (b)

      Pass these fields to AddAlert() and EditAlert() like all others. If you pass the unchanged type to
      EditAlert(), the alert gets this node's version of the preset.
    -->
    <method name="ListAlertTypes">
      <arg type="aa{sv}" name="types" direction="out"/>
    </method>

    <!--
      ListFields: Describes a form. The object is "check" or "alert", and the kind is its type, such as "http". For an
      empty kind, the only row is the field type, with all kinds as choices. Each row has:
      - name (s): the key for AddCheck() or AddAlert()
      - label, help, default, example (s): texts for the user
      - section (s): the title of the field's part of the form, or empty for the short form. The rows of a part are together.
      - input (s): "line", "duration", "text", "file", "choice", "bool", or for a list "commas" or "lines"
      - choices, titles (as): the values of a choice, and optionally a text for each
      - cautions (as): for each kind of alert, why a form should ask before it sends a test, or an empty text
      - refers_to (s): "checks", "alerts" or "nodes" if the list contains their names
      - required, everyday (b): whether it must be set, and whether it belongs in a short form
      - secret, credential (b): whether it is write-only, and whether it can name a credential
      - changes_probe (b): whether an edit is worth a TryCheck()
      - changes_destination (b): whether the field belongs to the destination of an alert; see TryAlert()
      - server_default (s): the value to set in a new beat check that watches a server, or empty
    -->
    <method name="ListFields">
      <arg type="s" name="object" direction="in"/>
      <arg type="s" name="kind" direction="in"/>
      <arg type="aa{sv}" name="fields" direction="out"/>
    </method>

    <!--
      SuggestCheck: Returns the type and the name that "quctl check add" derives from this target. The type is empty
      if it is not clear. The name omits the parts that may be secrets.
    -->
    <method name="SuggestCheck">
      <arg type="s" name="text" direction="in"/>
      <arg type="s" name="type" direction="out"/>
      <arg type="s" name="name" direction="out"/>
    </method>

    <!--
      SplitConnectionString: Splits a text such as "postgres://monitor@db/shop" into the fields of a check, as
      AddCheck() does with its target. A form can then show them. Nothing is stored. The type is empty if the text is no
      connection string, and an invalid one is an error. The warning is about a part that is dropped, or empty.
    -->
    <method name="SplitConnectionString">
      <arg type="s" name="text" direction="in"/>
      <arg type="s" name="type" direction="out"/>
      <arg type="s" name="target" direction="out"/>
      <arg type="s" name="user" direction="out"/>
      <arg type="s" name="password" direction="out"/>
      <arg type="s" name="database" direction="out"/>
      <arg type="b" name="tls" direction="out"/>
      <arg type="s" name="warning" direction="out"/>
    </method>

    <!--
      ListTrust: Lists the keys that this node trusts. Each row has node_id, address, fingerprint and added_at.
    -->
    <method name="ListTrust">
      <arg type="aa{sv}" name="entries" direction="out"/>
    </method>

    <!--
      ExplainCheck: Explains the state of a check. Works on every node, even without a quorum. Waits at most three
      seconds for the other nodes.

      The check and its state:
      - id, name, type, target, interval, timeout, state, since (s), disabled (b), holds (aa{sv}): as in org.quptime1.Check
      - description (s): likewise
      - alerts (as): the names of the alerts that apply
      - transitions (t): the number of state changes
      - decided_by, decided_by_name (s), decided_term (t): the master and term of the last state change
      - decided_ok, decided_not_ok (t), decided_detail (s): the result of the deciding round, until it had a majority
      - decided_body (s): the start of the error page that decided_detail quotes, or empty
      - instability, unstable_since, unstable_until (s): as in org.quptime1.Check, but empty without the mark "unstable"
      - could_quote_body (b): true if the check is down by a wrong status, and quote_body could be set
      - certificate_expires, certificate_host (s): as in org.quptime1.Check
      - certificate_name (s): the CA certificate that ends first, or empty if the server's own certificate does
      - every, schedule, last_beat, beat_duration, beat_message, beat_source, running_since (s): likewise
      - grace (s): the sum of Grace and StartDelay
      - beat_output (s): the last message of a job, with its line breaks
      - findings (aa{sv}): those of a server's last report, the newest first, with text, since (s) and acknowledged (b); a list that was cut ends with the text "and more"
      - late_since (s): as in org.quptime1.Check
      - next_beat (s): when the next beat is expected

      If an alert of the check has a delay or hours, or if a server's further failure waits,
      ladder (aa{sv}) has a row for each alert, shortest delay first:
      - alert, hours, hours_for, turn (s): the name, the hours and the turn of the alert
      - after (s): the longer delay of the check and the alert
      - sent_at (s): the time of its DOWN in the present incident, or empty
      - undelivered (s): "pending" or "failed" if that DOWN has reached no recipient
      - next, next_at (s): the next message, such as "DOWN", "STILL DOWN" or "RECOVERED", and its time if that is known
      - held (s): "maintenance", "behind", "acknowledged" or "not observed" if that holds the message back

      For the present outage, or else for the mark "unstable":
      - notified (as): the names of the alerts whose DOWN or UNSTABLE has reached a recipient
      - undelivered (aa{sv}): the rows of deliveries for each such message that has reached no recipient
      - shared (aa{sv}): a row for each shared incident that has the check, with the name of the alert (s), the
        key (s) in the on-call service, and the number of checks (t) that still have that key

      Each of at most 256 rows of withheld (aa{sv}) is a message that is due, but that the master does not send yet.
      There are none if the master does not answer.
      - alert, event (s): the name of the alert, and the event as in AlertDelivered
      - reason (s): "down unconfirmed" for DOWN; "up unconfirmed" or "down again" for RECOVERED;
        "end unconfirmed" or "renewing" for EXPIRING; "spaced" for UNSTABLE
        and STABLE; "awaits votes" or
        "nodes down" or "path down" for CANNOT PROBE; "other checks" for DOWN, RECOVERED and PROBED AGAIN;
        empty if this node does not know the reason

      The source of the explanation:
      - node_id, master, master_name (s), term (t), quorum (b): the status of this node
      - source (s): "master" for current votes, "pushed" for the last report of an unreachable master, or "nodes"
        if each node reported its own vote
      - asked, answered (t): the number of other nodes, and how many answered

      The rules:
      - fresh_for (s): how long a vote counts
      - confirm_delay (s): the delay between two rounds
      - rounds_needed (t): how many consecutive rounds must agree
      - voters, majority (t): the number of voters, and how many must agree
      - missing_nodes (as): the nodes that the check names, but the cluster does not have
      - steady_probes (t): the most good probes in a row that the mark "unstable" waits for

      The votes:
      - ok, not_ok, abstained (t): the numbers of fresh votes
      - stale (b), stale_for (s): whether fresh votes are too few for a majority, and for how long
      - detail, unstable_detail, dissent (s): as in org.quptime1.Check
      - only_from (s): the nodes that alone reach a private target, separated by commas; see ListPrivateChecks()
      - down_needs_all (b): no node has reached the target yet, so DOWN needs a failure on every node
      - each_host (b): each node probes its own host, so one failure is DOWN, and majority is the number of voters
      - withholds_secret (b): some nodes may not try the target, because another machine could get the check's secret
      - voters_note (s): sentences that say which nodes vote on a private target, and why the others do not

      Each row of votes (aa{sv}) describes one voter:
      - node_id, name, advertise (s): the node
      - result (s): "ok", "failed", "abstained" or "silent"
      - counts (b): whether the vote is fresh
      - name_scope (s): only in TryCheck(); "private" if the target has a private address, "public", or "unknown"
      - is_outsider (b): the node has no vote, because only other nodes have reached the private target
      - detail (s): the error, or the reason for abstaining
      - reason (a{sv}): the same as a row of Reasons in org.quptime1.Check, or empty
      - address (s): the address that was probed
      - round (t): the round that requested the probe
      - age (s): the time since the probe ended
      - total, resolve, connect, tls, first_byte (s): the duration of the probe and its phases
      - certificate_expires (s): the end of the certificate that this node was served
      - failed_step (s): if the check logs in first and the probe has not passed, "login" or "request"; otherwise "none"
      - next_login_in (s): with a failed step, the time until the node may log in again. It does so in its first probe after that
      - recent (aa{sv}): the last 60 probes of this node, oldest first, each with result, total, detail and at (s).
        detail is the reason of a failure, if the node still knows it. at is the time of the probe. It can be too early by a
        second and a sixteenth of the pause before the probe. The list is empty if
        the node did not answer. A restart, or an edit that changes the probe, clears it
      - failure (a{sv}): the last failed probe of this node, also if the check is up again; it is empty like recent.
        It has at, detail, address and origin (s), status (t), the five durations, and headers (aa{sv}), each with name and
        value (s). origin is where a redirect has led.

      The decision in progress, if there is a master:
      - phase (s): "calm", "suspect", "round", "between" or "proposed"
      - candidate (s), agreed (t): the possible new state, and how many rounds agreed on it
      - due_in (s): the maximum time until the phase ends

      Each row of rounds (aa{sv}) describes a recent round, newest first:
      - number (t), open (b), age (s): the round, whether it is running, and the time since its start
      - ok, not_ok, abstained, silent (t): the numbers of votes, including those after the majority
      - said (s): "up", "down", or empty if there was no majority

      Each of at most 256 rows of deliveries (aa{sv}) describes a notification to one recipient, newest first:
      - notification_id, event, alert, alert_id, recipient, result, answer (s): as in AlertDelivered
      - number (t): the number of the state change
      - attempts (t), node_id, node_name (s): the number of attempts, and the node that made the last one
      - created, at, retry_at (s): the times of creation, the last attempt and the earliest retry
      - kept (b): true if the row is in the cluster state, false if it is only in memory
    -->
    <method name="ExplainCheck">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="explanation" direction="out"/>
    </method>

    <!--
      AddCheck: Adds a check, and returns when a majority of the nodes has stored it. The check has the fields of
      cluster.yaml: at least name, type and, except for a beat check, target. If id is missing, it is generated.
      Returns the new configuration version. Requires the polkit action org.quptime1.configure.
    -->
    <method name="AddCheck">
      <arg type="a{sv}" name="check" direction="in"/>
      <arg type="s" name="id" direction="out"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      EditCheck: Changes the given fields of a check. An empty value clears a field. If revision (t) is given and is
      not current, the call fails with Conflict. Requires the polkit action org.quptime1.configure.
    -->
    <method name="EditCheck">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      PutCheck: Adds the check with this name, or replaces all its fields. The type of a check cannot change. The call
      is safe to repeat: equal fields make no new version. Requires the polkit action org.quptime1.configure.
    -->
    <method name="PutCheck">
      <arg type="s" name="name" direction="in"/>
      <arg type="a{sv}" name="check" direction="in"/>
      <arg type="s" name="id" direction="out"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemoveCheck: Removes a check with its state and votes. Requires the polkit action org.quptime1.configure.
    -->
    <method name="RemoveCheck">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemoveCheckIfUnchanged: Like RemoveCheck(), but fails with Conflict unless the check still has this revision.
      Requires the polkit action org.quptime1.configure.
    -->
    <method name="RemoveCheckIfUnchanged">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="revision" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!-- EnableCheck: Enables a check. The nodes probe it at once. Requires the polkit action org.quptime1.pause. -->
    <method name="EnableCheck">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      DisableCheck: Disables a check. Its state becomes unknown, and its incident is closed. Requires the polkit action
      org.quptime1.pause.
    -->
    <method name="DisableCheck">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      EditChecks: Edits many checks in one change, which has one version. If one of them is missing or would become
      invalid, nothing is changed, and the error names that check. The edit applies to the checks as the master has
      them, so it keeps other edits, also of the tags. The request has:
      - checks (as): their IDs or names, up to all checks of the cluster
      - fields (a{sv}): disabled, interval or timeout, as for EditCheck()
      - add_tag (s): a tag that each check gets
      - remove_tags (as): at most 1024 tags that each check loses

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="EditChecks">
      <arg type="a{sv}" name="request" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      EnableChecks: Enables many checks in one change, and fails as EditChecks() does. The request has only checks (as).
      A check may be enabled already. Requires the polkit action org.quptime1.pause.
    -->
    <method name="EnableChecks">
      <arg type="a{sv}" name="request" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      DisableChecks: Disables many checks in one change, and fails as EditChecks() does. The request has only
      checks (as). A check may be disabled already. Requires the polkit action org.quptime1.pause.
    -->
    <method name="DisableChecks">
      <arg type="a{sv}" name="request" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemoveChecks: Removes many checks in one change, and fails as EditChecks() does. The request has only checks (as).
      Requires the polkit action org.quptime1.configure.
    -->
    <method name="RemoveChecks">
      <arg type="a{sv}" name="request" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      TestCheck: Sends a test notification through every alert that applies to a check. Its title starts with
      "TEST". The state is "down", "recovered", "up", "unstable" or "stable". An empty state means "down".
      Each row of results has:
      - alert (s): the name of the alert
      - delivered (b): whether the notification was delivered
      - answer (s): one line for each recipient
      - fact (s): the same for a form, with labels instead of options; empty if the answer fits
      - reason (a{sv}): "kind", "fault", "status" and "field" of the last failure, as in an alert's Reason

      Fails with Refused if no alert applies, or if too many tests are running. The limits are 8 per node and 32 per
      cluster.

      Requires the polkit action org.quptime1.test.
    -->
    <method name="TestCheck">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="s" name="state" direction="in"/>
      <arg type="aa{sv}" name="results" direction="out"/>
    </method>

    <!--
      TryCheck: Probes a check once on each of its nodes, and saves nothing. If id_or_name is empty, the fields are
      those of AddCheck(), otherwise those of EditCheck(). The errors and the rules for secrets are the same.
      The request is really sent, also a POST. It needs no quorum, and its timeout is at most one minute.
      The warnings are rows as in ListWarnings(). dry_run has:
      - state (s): "up" or "down" if a majority agrees, otherwise "unknown"
      - text (s): that result as a sentence
      - votes (aa{sv}): as in ExplainCheck(). An offline node is "silent", with the reason in detail.
      - only_from, voters_note (s): as in ExplainCheck()

      Fails with Refused for a beat check, for the check of a node, or if 8 checks are being tried.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="TryCheck">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="a{sv}" name="dry_run" direction="out"/>
      <arg type="aa{sv}" name="warnings" direction="out"/>
    </method>

    <!--
      ProbeCheck: Makes the nodes of a check probe it now, and returns their names without waiting for the results.
      The votes count, and ExplainCheck() shows them. Fails with NoQuorum, or with Refused for a disabled check, a
      beat check or the check of a node.

      Requires the polkit action org.quptime1.test.
    -->
    <method name="ProbeCheck">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="as" name="names" direction="out"/>
    </method>

    <!--
      WaitForChecks: Makes the nodes probe some checks, and answers when all of them are up, or at the timeout. A check
      passes if a majority of its nodes has a run of good probes that began after the call, and its state is up.
      quptime-api(7) has the rule. Set the timeout of your D-Bus call above that of the wait. The wait ends if the caller
      disconnects. request has:

      - checks (as): IDs or names
      - tags (as): also the checks with one of these tags, except beat checks and disabled checks
      - timeout (s): a duration of at most 1h; the default is 50s

      The timeout is no error, so read up. total is the number of selected checks. not_up has a row for each check that has
      not passed, sorted by name:

      - id (s), name (s)
      - state (s): "up", "down" or "unknown"; a check can still be "up" while its new probes fail
      - detail (s): why it has not passed

      Fails with NotFound if a name or a tag matches nothing. Fails with Refused for the name of a disabled check or of
      one without a probe, and if 32 calls are already waiting on the node. Fails with NoQuorum if the nodes cannot agree
      or cannot probe for 15 seconds.

      Requires the polkit action org.quptime1.test.
    -->
    <method name="WaitForChecks">
      <arg type="a{sv}" name="request" direction="in"/>
      <arg type="b" name="up" direction="out"/>
      <arg type="t" name="total" direction="out"/>
      <arg type="aa{sv}" name="not_up" direction="out"/>
    </method>

    <!--
      ListPrivateChecks: Lists the checks of private targets that only some nodes have reached, by their names.
      pending is always 0. text is empty, or says why all nodes vote, as during an upgrade. A row has:
      - id, name (s), revision (t)
      - kind (s): always "private"
      - nodes (as): the nodes that have reached the target. Only these nodes vote.
    -->
    <method name="ListPrivateChecks">
      <arg type="aa{sv}" name="private_checks" direction="out"/>
      <arg type="t" name="pending" direction="out"/>
      <arg type="s" name="text" direction="out"/>
    </method>

    <!--
      Beat: Reports to a beat check that its job has run. The configuration version does not change. After the
      error UnknownOutcome, the daemon keeps retrying. Requires the polkit action org.quptime1.beat.

      The options:
      - start (b): the job only begins; excludes fail, log and message
      - fail (b): the job failed
      - log (b): only write the message to this node's journal, with priority debug; excludes start and fail
      - message (s): at most 400 bytes, which all local users can read
      - exit_status (t): that of the job, which the reason then names; needs fail
      - findings (b): the beat is from a server; with fail, the message lists findings, the newest first, joined by "; ", and a new one causes STILL DOWN
      - all_findings (s): replaces the message with a list of up to 4096 bytes, of which 30 findings are kept; needs findings and fail
      - http (b): the beat came over HTTP, so the next one needs a node that takes such beats
      - known_nodes (t): with http, how many nodes the sender would try; with 1, the next beat needs this node
      - run (s): an ID of at most 64 bytes; the success of another run does not end the latest one
      - start_delay (s): how late the job may start on purpose, which is added to the grace time from now on; also with log, unless the call has a token
      - at (s), duration (s): the time and length of a past run, from a backup; it replaces no later beat
    -->
    <method name="Beat">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="options" direction="in"/>
    </method>

    <!-- BeatWithToken: Like Beat, for any user with the token of the check. A wrong token is the error Refused. -->
    <method name="BeatWithToken">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="s" name="token" direction="in"/>
      <arg type="a{sv}" name="options" direction="in"/>
    </method>

    <!--
      ServeBeats: Says that the caller takes beats over HTTP for this node, until it disconnects or the daemon restarts.
      quptime-http calls it. While no live node takes such beats, a job that uses them does not go down for a missing beat.
    -->
    <method name="ServeBeats"/>

    <!--
      GetBeatRoute: Returns the advertised hosts of the nodes, and the pin of the cluster's key for beats. With the
      setting "beat_url", there are no hosts. The pin has the form "sha256//BASE64", and is empty if there is no key.
    -->
    <method name="GetBeatRoute">
      <arg name="hosts" type="as" direction="out"/>
      <arg name="pin" type="s" direction="out"/>
    </method>

    <!--
      GetBeatKey: Returns the key for beats to quptime-http(8), or an empty text if there is none. Only root, the
      daemon's user and the user _quptime-http may call it, on any connection.
    -->
    <method name="GetBeatKey">
      <arg name="secret" type="s" direction="out"/>
    </method>

    <!--
      CreateBeatKey: Generates the key for beats, unless the cluster has one. All nodes must support it. Requires the
      polkit action org.quptime1.configure.
    -->
    <method name="CreateBeatKey">
    </method>

    <!--
      RotateBeatKey: Replaces the key for beats. Each URL file with the previous pin stops working. Requires the polkit
      action org.quptime1.manage-trust.
    -->
    <method name="RotateBeatKey">
      <arg name="version" type="t" direction="out"/>
    </method>

    <!--
      AddAlert: Adds an alert, like AddCheck(). The fields name and type are required. If a template has a syntax
      error, the call fails with Invalid and reports the line and column. Requires the polkit action
      org.quptime1.configure.
    -->
    <method name="AddAlert">
      <arg type="a{sv}" name="alert" direction="in"/>
      <arg type="s" name="id" direction="out"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      EditAlert: Changes the given fields of an alert, like EditCheck(). Requires the polkit action
      org.quptime1.configure.
    -->
    <method name="EditAlert">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemoveAlert: Removes an alert and drops its pending notifications. The result detached_from lists the names of
      the checks that used the alert. Requires the polkit action org.quptime1.configure.
    -->
    <method name="RemoveAlert">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="version" direction="out"/>
      <arg type="as" name="detached_from" direction="out"/>
    </method>

    <!--
      RemoveAlertIfUnchanged: Like RemoveAlert(), but fails with Conflict unless the alert still has this revision.
      Requires the polkit action org.quptime1.configure.
    -->
    <method name="RemoveAlertIfUnchanged">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="revision" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!-- EnableAlert: Enables an alert. Requires the polkit action org.quptime1.pause. -->
    <method name="EnableAlert">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      DisableAlert: Disables an alert and drops its pending notifications. TestAlert() still works. Requires the
      polkit action org.quptime1.pause.
    -->
    <method name="DisableAlert">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      TestAlert: Sends a test DOWN notification through one alert. Results and limits are those of TestCheck().
      Requires the polkit action org.quptime1.test.
    -->
    <method name="TestAlert">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="aa{sv}" name="results" direction="out"/>
    </method>

    <!--
      SendReport: Sends a report from this node's history through one alert, at once. It has only the checks that the
      alert applies to. Of the filter of GetReport(), it takes checks, tags, from, to and time_zone. Results and limits
      are those of TestAlert(), and a failure counts as a failed test. Requires the polkit action org.quptime1.test.
    -->
    <method name="SendReport">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="filter" direction="in"/>
      <arg type="aa{sv}" name="results" direction="out"/>
    </method>

    <!--
      TryAlert: Sends a test DOWN notification through an alert that is not saved. If id_or_name is empty, the fields are
      those of AddAlert(), otherwise those of EditAlert(). The errors and the rules for secrets are the same. Only this
      node sends, and it needs no quorum. The result is that of TestAlert(). Fails with Refused if this node may not
      send for the alert or lacks its credential, or if 8 alerts are being tried.

      The node keeps its last 16 results for an hour. If the next AddAlert() or EditAlert() on this node saves the alert
      with the same destination, the result sets or ends its FailedTest.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="TryAlert">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="aa{sv}" name="results" direction="out"/>
    </method>

    <!--
      ListWindows: Lists the maintenance windows, and then the announced reboots of nodes. Each row has:
      - id (s), revision (t) and the fields of AddWindow
      - from, until (s): the current or next occurrence, or empty
      - active (b): whether that occurrence is in progress
    -->
    <method name="ListWindows">
      <arg type="aa{sv}" name="windows" direction="out"/>
    </method>

    <!--
      AddWindow: Adds a maintenance window. See quptime-cluster.yaml(5) for the rules. The fields are:
      - name (s): by default, the name of the first check or tag
      - checks, tags (as), or all (b): what the window covers
      - start (s) for a one-off window, or schedule (s) for a recurring one: by default, the window starts now
      - duration (s): by default, "1h"
      - reason (s): a text for other users
      - announce (s): a public text for status pages

      Requires the polkit action org.quptime1.on-call. With announce, it also requires org.quptime1.announce.
    -->
    <method name="AddWindow">
      <arg type="a{sv}" name="window" direction="in"/>
      <arg type="s" name="id" direction="out"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      EditWindow: Sets the given fields of a window, which are those of AddWindow(). An empty value clears a field.
      If a one-off window is changed or moved, its announcement keeps its ID on status pages.
      With revision (t), it fails if the window was changed since.

      Requires the polkit action org.quptime1.on-call. With announce, it also requires org.quptime1.announce. So does
      any field but name, duration, reason and revision, if the window has an announcement.
    -->
    <method name="EditWindow">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      ExtendWindow: Adds the duration to a one-off window, or to the current occurrence of a recurring window.
      If the named window is not active, the active window whose first check or tag has that name is taken.

      Requires the polkit action org.quptime1.on-call.
    -->
    <method name="ExtendWindow">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="s" name="duration" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      EndWindow: Ends and removes a one-off window, or ends the current occurrence of a recurring window.
      It finds the window like ExtendWindow(). The name of a check or tag never removes a planned window.

      Requires the polkit action org.quptime1.on-call.
    -->
    <method name="EndWindow">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      PutWindow: Adds the window with this name, or replaces all its fields, which are those of AddWindow(). Without a
      start or a schedule it begins now. An active window then keeps its start, and the duration counts from now.

      Requires the polkit action org.quptime1.on-call. With a public text, it also needs org.quptime1.announce.
    -->
    <method name="PutWindow">
      <arg type="s" name="name" direction="in"/>
      <arg type="a{sv}" name="window" direction="in"/>
      <arg type="s" name="id" direction="out"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemoveWindow: Ends a window and removes it, with all future occurrences.

      Requires the polkit action org.quptime1.on-call.
    -->
    <method name="RemoveWindow">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemoveWindowIfUnchanged: Like RemoveWindow(), but fails with Conflict unless the window still has this revision.
      Requires the polkit action org.quptime1.on-call.
    -->
    <method name="RemoveWindowIfUnchanged">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="revision" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      ListIncidentCards: Lists the open incidents. Each has the checks whose latest outages overlap and began within
      2 minutes, outside maintenance. It is open while one of them is down or acknowledged, or while a note about it
      is unresolved. Up to 10 minutes in which a check was up again do not count. A server moves to the newest card
      that began with one of its findings. Cards that escalate precede the others.
      The filter may have checks (as), at most 256 IDs or names. Their cards come first, even if they are not open.
      At most 20 cards are returned, and total counts all. A card has:
      - id (s), selected (b): the ID of its first outage, and whether it has a check of the filter
      - since, until (s): the first verdict, and when the last check stopped being down, or empty
      - total, down (t): the number of its checks, and of those that are down
      - current (b): one of them is down now, and not only last seen down
      - title (s), recovered (b): such as "shop is too slow", and whether all checks are up
      - checks (aa{sv}): at most 1000, with id, name (s), down, acknowledged, escalates and public (b). A check
        escalates if it is down, and neither acknowledged nor in maintenance. Such checks are left out last.
        With behind (b), a dependency holds that escalation back for now.
        A server has silent (b), and findings as in ExplainCheck(); past 2000 in one answer, only its newest.
        A check is public if ListPublicChecks() has it. It can still be acknowledged when it is up again.
      - changed, runbooks (as): at most 3 changes of targets and 3 descriptions, of the checks that are down
      - notified, undelivered (as): the alerts whose DOWN has arrived, and those whose DOWN has not
      - next_alert, next_at (s): the next alert to get DOWN or a server's further failure, and when; or empty
      - next_reason (s): "further failure", as in the property Holds; or empty
      - thread, note (s), may_resolve (b): the unresolved thread, its last text, and whether none of its checks is down
    -->
    <method name="ListIncidentCards">
      <arg type="a{sv}" name="filter" direction="in"/>
      <arg type="aa{sv}" name="cards" direction="out"/>
      <arg type="t" name="total" direction="out"/>
    </method>

    <!--
      Acknowledge: Acknowledges outages in the name of the calling user. Fails if a named check is not down. The result
      lists at most 256 of the acknowledged checks. The request has:
      - checks, tags (as), or all (b): the selected checks
      - duration (s): at most "365d"; "12h" if it is missing or "0s"
      - reason (s): a text for other users
      - user (s): the user on whose behalf root calls

      Requires the polkit action org.quptime1.on-call.
    -->
    <method name="Acknowledge">
      <arg type="a{sv}" name="request" direction="in"/>
      <arg type="as" name="names" direction="out"/>
    </method>

    <!--
      Unacknowledge: Ends acknowledgements. Selects and returns checks like Acknowledge.

      Requires the polkit action org.quptime1.on-call.
    -->
    <method name="Unacknowledge">
      <arg type="a{sv}" name="request" direction="in"/>
      <arg type="as" name="names" direction="out"/>
    </method>

    <!--
      ListPages: Lists the status pages. Each row has the fields of a page in quptime-cluster.yaml(5), and revision (t).
    -->
    <method name="ListPages">
      <arg type="aa{sv}" name="pages" direction="out"/>
    </method>

    <!--
      GetPage: Returns all that a status page shows, and nothing private. IDs are digests. The page has:
      - id, name, title, description, url, time_zone, language, words, after, logo, css (s)
      - links (aa{sv}): text, url (s)
      - noindex (b): search engines are asked not to list the page
      - at_root (b): the root of the URL's host serves the page, so it is reachable without its name
      - at (s): the time of the answer
      - unknown_since (s): since when this node has no master or lags, or empty
      - recorded_since (s), incomplete (b): the start of the history, and whether this node lacks a part of it
      - omitted (t): the number of selected checks beyond the limit of 200
      - services, incidents, maintenance (aa{sv})

      Each service has:
      - id, label, group, since (s), badges (as)
      - folded (b): its group is shown as one row
      - state (s): up, down, maintenance, paused or unknown
      - waiting (b): the state is unknown, but the first result is not overdue
      - degraded (b): the state is up, but the check has the mark "unstable", or its check in degraded_by is down
      - up, down, maintenance, blind, longest (t): seconds in 90 days; blind is the time that was not observed
      - unstable (t): the part of up in which the service was degraded in this way
      - incidents (t): their number
      - at_least (b): down and longest are lower bounds
      - days (aa{sv}): runs of equal days, with count (t), up (b), and the seconds of one day in down, maintenance,
        blind and unstable (t)
      - hours (aa{sv}): the start as at (t), in microseconds since 1970, and the average (t) response time in
        microseconds

      The incidents come newest first. Each has:
      - id, title, since, until (s), services (as)
      - all (b): one of its notes is about the whole page
      - degraded, disrupted (as): the services for which the impact minor or major of a note still holds
      - down (t), at_least (b): the seconds down, and whether a part was not observed
      - confirmed, locations (t): how many nodes see the outage now, and how many vote
      - outages (aa{sv}): service, since, until (s); again and first_until (s) if it was up in between: when it last
        went down, and when it first came up; unobserved (b) if until is the end of the monitoring, and no recovery;
        then also seen_up (s) once the service is known to be up again.
        Beyond the newest 2000 of the page, only the first and the last outage of each service are listed.
      - recovered (s): if the incident is open, a recovery of its services that its outages may lack
      - updates (aa{sv}): the notes, with id, at, edited, status, impact and text (s), and keeps_state (b).
        With settled (b), its services are well again, and other notes give the status of the incident.
        title (s) is that of the note, if neither its text nor the title of the incident has it.
      - steps (aa{sv}): what has happened, newest first, with id, service, at and status (s). kind (s) is down,
        down-again, up, unobserved, note or early-note; a note has the ID of its update. No later event changes a step.
        An incident that began before all nodes had version 2.1 has none.
      - not_in_feed (b): the feed omits it, because its entry might differ from the one that readers have seen
      - former_labels (aa{sv}): service and label (s), for each name that its entry keeps after a rename

      omitted_incidents (t) counts the past incidents beyond the newest 50.

      Each row of maintenance has id, text, announced, changed, from, until (s) and services (as). Its entry in the
      feed omits the year of worded (s). not_in_feed and former_labels are as for an incident. The rows of
      called_off have the same members. Such work was cancelled if changed is before from, and else completed early.
    -->
    <method name="GetPage">
      <arg type="s" name="name" direction="in"/>
      <arg type="a{sv}" name="page" direction="out"/>
    </method>

    <!--
      GetPageHeadline: Returns the result of PreviewPage() for the page as it is, with an empty html.
    -->
    <method name="GetPageHeadline">
      <arg type="s" name="name" direction="in"/>
      <arg type="a{sv}" name="preview" direction="out"/>
    </method>

    <!--
      PreviewPage: Renders a status page that is not saved, with the present states, the history and the notes. If
      id_or_name is empty, the fields are those of AddPage(), and otherwise those of EditPage(). The call fails as
      these would for invalid fields. It stores nothing, needs no quorum, and is not logged. The preview has:
      - name (s), at_root (b): as in GetPage()
      - state (s): of the whole page; up, degraded, down, maintenance, paused or unknown
      - headline (s): in the language of the page
      - html (s): the file still.html
      - anchor (s): from PreviewNote(), the ID of the element that has the note; or empty

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="PreviewPage">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="a{sv}" name="preview" direction="out"/>
    </method>

    <!--
      PreviewChange: Returns the result of GetPageHeadline() after a change, for each page whose headline it would
      alter at once. It stores nothing. The method is EditCheck, EnableCheck, DisableCheck, RemoveCheck, AddWindow,
      EditWindow, EndWindow, RemoveWindow or EditPage, and the caller needs its polkit action. The change has:
      - targets (as): IDs or names, to each of which the method is applied; at most 200, except for RemoveCheck
      - fields (a{sv}): of the addition or the edit
    -->
    <method name="PreviewChange">
      <arg type="s" name="method" direction="in"/>
      <arg type="a{sv}" name="change" direction="in"/>
      <arg type="aa{sv}" name="previews" direction="out"/>
    </method>

    <!--
      PreviewWarnings: Returns the rows that ListWarnings() would have after a change, such as what else a removal or a
      new name affects. It stores nothing. The method edits or removes a check, an alert, a window, a page or a node,
      such as RemoveCheck or EditPage, and the caller needs its polkit action. The change is as for PreviewChange().
    -->
    <method name="PreviewWarnings">
      <arg type="s" name="method" direction="in"/>
      <arg type="a{sv}" name="change" direction="in"/>
      <arg type="aa{sv}" name="warnings" direction="out"/>
    </method>

    <!--
      AddPage: Adds a status page with the fields of quptime-cluster.yaml(5).

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="AddPage">
      <arg type="a{sv}" name="page" direction="in"/>
      <arg type="s" name="id" direction="out"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      EditPage: Replaces the given fields of a status page. With revision (t), it fails if the page was changed since.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="EditPage">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemovePage: Removes a status page.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="RemovePage">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemovePageIfUnchanged: Like RemovePage(), but fails with Conflict unless the page still has this revision.
      Requires the polkit action org.quptime1.configure.
    -->
    <method name="RemovePageIfUnchanged">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="revision" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      ListPublicChecks: Lists the checks that affect a status page, also as the second check of degraded_by. A row has:
      - id, name (s)
      - services (as): the names of the shown checks that it affects, which include its own if a page shows it
      - impact (s): major if one of these is down outside maintenance, minor if one is degraded, or else none
      - pages (as): the names of the pages that show the check itself, and so publish its notes
    -->
    <method name="ListPublicChecks">
      <arg type="aa{sv}" name="public_checks" direction="out"/>
    </method>

    <!--
      ListNotes: Lists the newest 1000 notes of this node's history, oldest first, without withdrawn ones. Each row has
      the fields of AddNote, with the IDs of the checks, and the times at and edited (s).
      With leaves_open (b), a note has resolved its own checks, but not its whole thread.
    -->
    <method name="ListNotes">
      <arg type="aa{sv}" name="notes" direction="out"/>
    </method>

    <!--
      FindThreads: Says which thread a new note continues. It reads checks, all, impact and status, as in AddNote().
      Of each thread, it returns the last unresolved note about one of these checks, oldest first. If there is none, it
      returns that of the open incident in which a page shows one of them. The names are those of all checks that
      the pages show in such incidents. A note with the impact none continues only a thread with that impact.
    -->
    <method name="FindThreads">
      <arg type="a{sv}" name="note" direction="in"/>
      <arg type="aa{sv}" name="notes" direction="out"/>
      <arg type="as" name="names" direction="out"/>
    </method>

    <!--
      PreviewNote: Like PreviewPage(), for a stored page as it would be after AddNote(). It also returns the names of
      the pages that would show the note. An empty name selects the first of them, and fails with NotFound if there is
      none.

      Requires the polkit action org.quptime1.announce.
    -->
    <method name="PreviewNote">
      <arg type="s" name="name" direction="in"/>
      <arg type="a{sv}" name="note" direction="in"/>
      <arg type="a{sv}" name="preview" direction="out"/>
      <arg type="as" name="names" direction="out"/>
    </method>

    <!--
      AddNote: Publishes a note, and returns its ID and the names of the pages that show it. The fields are:
      - text (s): plain text of at most 2048 bytes
      - checks (as), or all (b): a page shows the note if it shows one of the checks
      - status (s): investigating, identified, monitoring or resolved; by default that of the thread, or investigating
      - impact (s): none, minor or major; by default, the note or its thread keeps its impact
      - title (s): of the incident; by default, the thread keeps its title
      - thread (s): of an earlier note; by default, the note begins a thread
      - keeps_state (b): the note only adds its text, so services that work stay operational. The daemon sets it, unless
        the note has an impact, or the status investigating or resolved.
      - keeps_others (b): its status and impact do not apply to the thread's open notes about other checks
      - incidents (aa{sv}): past outages, each with id (s), and its start as since (s)
      - id (s): replaces all fields of that note, which keeps its time. An empty text then withdraws the note.

      A note that resolves an incident ends the acknowledgements of its checks that are up.

      If ListNotes() has no note with that id or thread, the call fails with NotFound.

      Requires the polkit action org.quptime1.announce.
    -->
    <method name="AddNote">
      <arg type="a{sv}" name="note" direction="in"/>
      <arg type="s" name="id" direction="out"/>
      <arg type="as" name="names" direction="out"/>
    </method>

    <!--
      EditCluster: Changes top-level settings of quptime-cluster.yaml(5), such as "heartbeat_url". An empty value
      clears a setting. With the field "revision", the call fails with Conflict unless that is the SettingsRevision.
      Requires the polkit action org.quptime1.configure.
    -->
    <method name="EditCluster">
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      GetReport: Returns the availability, with one row for each check. The call reads this node's copy of the
      history, and needs no quorum. See quptime-history(7). All keys of the filter are optional:
      - checks (as): IDs or names, also of removed checks; a name means each check that had it in the range, and
        the newest check that has it as its last name
      - tags (as): selects by the newest tags of a check; without checks and tags, all checks are selected
      - from, to (s): the range in RFC 3339, without its end; "to" defaults to "until" of the answer, and "from"
        to seven days before "to"
      - days, hours (b): also return the figures of each day, or of each hour
      - structured (b): return these figures as dictionaries, in day_figures and hour_figures
      - time_zone (s): the zone of these days and hours (default: UTC)
      - unstable (b): ListIncidents() also returns the periods in which checks were unstable, and the days and hours
        of GetReport() have their unstable seconds
      - separate (b): ListIncidents() gives each outage of an incident its own row
      - means (b): also return mean_response. Each part then waits up to 3 seconds for the other nodes.

      Each row has:
      - name, id (s): the check; checks that did not exist in the range are omitted, unless the filter names them
      - up, down, maintenance, blind, disabled, absent (t): seconds, which add up to the range; blind is the time
        that was not observed
      - availability, coverage (s): the share of the observed time that was up, and the share of the time that was
        observed; percentages such as "99.950", rounded down, or empty if there is no figure
      - incidents (t): how many incidents have a second of the class down in the range
      - longest (t): the most such seconds of one incident
      - at_least (b): one of them was not fully observed, so down and longest are lower bounds
      - withdrawn (t): the part of blind that belongs to withdrawn outages
      - unstable (t): the part of up in which the check was unstable
      - node, removed (b): whether it is the check of a node, and whether the cluster no longer has it
      - days, hours (as): one text each, such as "2026-11-03 86340 60 0 0 0 0". It has the date, or the start of the
        hour in RFC 3339, and then the six numbers of seconds in the order above. If the filter has unstable, and
        there are unstable seconds, these follow as a seventh number.
      - day_figures, hour_figures (aa{sv}): the same with structured. Each has the date or time as start (s), and the
        seconds as up_sec, down_sec, maintenance_sec, blind_sec, disabled_sec, absent_sec and unstable_sec (t).
      - mean_response (t): with means, the microseconds of an average successful probe of all nodes that answer;
        0 if there is no figure

      The answer comes in parts. Pass an empty cursor first, and then each next_cursor with the same filter, until
      next_cursor is empty. All parts describe the same moment. A part has at most "limit" rows (0: 1000) and 20,000
      days or hours, and may have none. The rows are sorted by ID. range has:
      - from, to (s): the range that was used
      - since (s): the start of recorded time; earlier seconds are absent
      - until (s): now, or the end of recorded time if this node is not current; later seconds are absent
      - complete (b): false if this node lacks a part of the history, which then counts as not observed

      If 16 requests to the history already wait, the error is org.quptime1.Error.Refused.
    -->
    <method name="GetReport">
      <arg type="a{sv}" name="filter" direction="in"/>
      <arg type="s" name="cursor" direction="in"/>
      <arg type="t" name="limit" direction="in"/>
      <arg type="aa{sv}" name="report" direction="out"/>
      <arg type="s" name="next_cursor" direction="out"/>
      <arg type="a{sv}" name="range" direction="out"/>
    </method>

    <!--
      ListIncidents: Returns the incidents that touch a range, and the times that were not observed. The arguments,
      the parts and range are those of GetReport(). The gaps in which a selected check existed come first, and then the
      rows of each check. A row describes the whole incident, also beyond the range. But a withdrawal divides it:
      - kind (s): "outage", "blind" if one check was not observed, or "gap" if no check was observed; only if the
        filter asks for it, "unstable" for a period with that mark, which is no incident
      - check, check_id (s): the newest name and the ID of the check; empty for a gap
      - id (s): the ID of the incident, which is only unique together with start
      - start, end (s): RFC 3339; end is empty while the incident lasts
      - down (t): the seconds that count as down, so without maintenance and time that was not observed
      - at_least (b): a part of the outage was not observed, so down is a lower bound
      - unobserved (b): the check was still down, or unstable, when it was disabled or removed
      - planned (b): the check was down only in maintenance; right after an outage, the row has the id of that outage
      - outages (t): how often the check went down during the incident
      - cause (s): why the check first went down, or the most frequent reason when it became unstable
      - notified (as): the alerts for which a DOWN or UNSTABLE was created; the journal shows whether it was delivered
      - acknowledged_by, acknowledged_reason (s): the latest acknowledgement
      - events (aa{sv}): the notifications and acknowledgements of this row, oldest first. Each has:
        kind (s), which is "queued" if a DOWN or UNSTABLE was created, or "acknowledged";
        at (s), in RFC 3339; at_latest (b), if the exact time is lost and may be earlier;
        name (s) of the alert or the user at that time; reason (s) of an acknowledgement;
        and repeats (t), the number of later such messages for the same alert. Reminders are not recorded.
      - events_omitted (t): the events beyond 32 alerts and 8 acknowledgements
      - removed (b): its check no longer exists
      - changed (s): what was different about the target when it first went down, as in the DOWN
      - later_causes (as): the other causes, of its later outages and in its notifications
      - causes (as): for screens, each cause or finding once
      - withdrawn (t): the seconds that count as not observed instead of down; see WithdrawOutage()
      - withdrawn_by, withdrawn_reason (s): empty unless the outage is withdrawn
      - unstable (t): the seconds of an unstable period that GetReport() counts
    -->
    <method name="ListIncidents">
      <arg type="a{sv}" name="filter" direction="in"/>
      <arg type="s" name="cursor" direction="in"/>
      <arg type="t" name="limit" direction="in"/>
      <arg type="aa{sv}" name="incidents" direction="out"/>
      <arg type="s" name="next_cursor" direction="out"/>
      <arg type="a{sv}" name="range" direction="out"/>
    </method>

    <!--
      GetResponseTimes: Returns how long this node's successful scheduled probes of a check took. The check is an ID or
      a name, also of a removed check. A node keeps 336 hours and 730 days, so the answer always has one part. All keys
      of the range are optional:
      - from, to (s): RFC 3339; the default is everything up to now
      - days (b): return UTC days instead of hours
      - node (s): the ID or name of a node, to get the times of that node's probes. The daemon asks it, and waits up to 3 s.
        If it is offline or does not answer, the error is org.quptime1.Error.Refused. Another
        node is not asked about a removed check. Call the method for each node at once, so that none delays the others.

      There is a row for each hour or day that overlaps the range and has such a probe, oldest first:
      - start (s): RFC 3339
      - count (t): the number of probes
      - sum, minimum, maximum (t): their durations in microseconds

      If 16 requests to the history already wait, the error is org.quptime1.Error.Refused.
    -->
    <method name="GetResponseTimes">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="range" direction="in"/>
      <arg type="aa{sv}" name="response_times" direction="out"/>
    </method>

    <!--
      ExportHistory: Returns the history as text for ImportHistory(), in parts of about 1 MiB. Join the texts of all
      parts. The cursors and range are those of GetReport().

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="ExportHistory">
      <arg type="s" name="cursor" direction="in"/>
      <arg type="s" name="text" direction="out"/>
      <arg type="s" name="next_cursor" direction="out"/>
      <arg type="a{sv}" name="range" direction="out"/>
    </method>

    <!--
      ImportHistory: Fills in what the history lacks, from an export of this cluster or of an earlier one. The time
      between two clusters counts as not observed. Send whole lines, at most 4 MiB in a call. Pass an empty cursor
      first, and then each next_cursor. The call with the last line returns an empty next_cursor when a majority has
      stored the entries. After 75 s it fails with UnknownOutcome, and the import can be repeated.
      Before the last line, nothing is changed. A node receives one import at a time, and a new one cancels the previous.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="ImportHistory">
      <arg type="s" name="text" direction="in"/>
      <arg type="s" name="cursor" direction="in"/>
      <arg type="s" name="next_cursor" direction="out"/>
    </method>

    <!--
      RewindHistory: Discards the recorded time that lies in the future, after the clocks of most nodes were ahead.
      The call is refused if the history does not end in the future.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="RewindHistory">
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      AcceptHistoryLoss: Accepts that the entries which this node lacks are lost. Their time counts as not observed,
      and an import can still fill it. The range of ExportHistory() is then complete on all nodes, until further
      entries are lost. The call is refused if this node lacks no entry, or can copy them from another node.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="AcceptHistoryLoss">
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      WithdrawOutage: Marks an outage that has ended as a false alarm. It leaves the status pages, and its time down
      counts as not observed. The check is an ID or a name, also of a removed check. The keys of outage are:
      - at (s): RFC 3339; selects the outage that starts in this second, or else the only one in the minute from then
      - reason (s): why it was a false alarm; required, at most 512 bytes; pages do not show it
      - whole_row (b): also the outages that ListIncidents() has in one row with that one

      After the commit, the call waits up to 10 s for the other nodes. The result names lists those that have not
      stored the change yet. The result incidents has one row, as in ListIncidents().

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="WithdrawOutage">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="outage" direction="in"/>
      <arg type="aa{sv}" name="incidents" direction="out"/>
      <arg type="as" name="names" direction="out"/>
    </method>

    <!--
      ReinstateOutage: Undoes WithdrawOutage(). It has the same arguments and results, but needs no reason.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="ReinstateOutage">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="outage" direction="in"/>
      <arg type="aa{sv}" name="incidents" direction="out"/>
      <arg type="as" name="names" direction="out"/>
    </method>

    <!--
      GetDocument: Returns the cluster configuration as YAML of at most 16 MiB, and its version. Secrets and unknown
      fields are hidden, and ApplyDocument() leaves hidden values unchanged.
    -->
    <method name="GetDocument">
      <arg type="s" name="text" direction="out"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      ListWarnings: Returns the warnings about the change that resulted in this version. A warning names an effect on
      status pages, windows or beat URLs, dropped notifications, or a new setting that can never take effect. The rows
      are those of CheckDocument(). The node keeps the warnings of its clients' last 64 additions, edits, removals,
      acknowledgements, notes and replacements of nodes.
      For any other version, the list is empty. If a warning concerns one field of a check or an
      alert, field has its name. The warning about the incidents that an alert can no longer end has the field
      "incidents".
    -->
    <method name="ListWarnings">
      <arg type="t" name="version" direction="in"/>
      <arg type="aa{sv}" name="warnings" direction="out"/>
    </method>

    <!--
      ListLastWarnings: Like ListWarnings(), for the calling user's last Acknowledge(), Unacknowledge() or AddNote() on
      this node. These return no version. A warning names an acknowledgement that was shortened, or one that a resolving
      note has not ended. Another says that the acknowledgement of a node does not cover its server check.
    -->
    <method name="ListLastWarnings">
      <arg type="aa{sv}" name="warnings" direction="out"/>
    </method>

    <!--
      ListEditedFields: Returns what the edit that resulted in this version has replaced. The node keeps it as long as
      the warnings. Only the user who made the edit gets it. For any other user, change or version, the list is empty.
      Each row has:
      - field, label (s): the field's name, and its label in a form
      - from, to (s): the old and the new value, as one line for people. If they are equal, the difference is hidden.
      - lost (as): the recipients or conditions that the field no longer has

      *** replaces secrets, request bodies and the values of most headers. In a URL, it replaces the login and the
      keys.
    -->
    <method name="ListEditedFields">
      <arg type="t" name="version" direction="in"/>
      <arg type="aa{sv}" name="edited_fields" direction="out"/>
    </method>

    <!--
      ExplainChange: Returns what a client should show after the calling user's successful call of this method, such as
      "EditCheck". version is the result of that call, or 0 if the method returns none. The warnings are those of
      ListWarnings() or of ListLastWarnings(), whichever belongs to the method. edited_fields is that of
      ListEditedFields() if the method is an edit, and otherwise empty. An unknown method causes the error Invalid.
    -->
    <method name="ExplainChange">
      <arg type="s" name="method" direction="in"/>
      <arg type="t" name="version" direction="in"/>
      <arg type="aa{sv}" name="warnings" direction="out"/>
      <arg type="aa{sv}" name="edited_fields" direction="out"/>
    </method>

    <!--
      ExplainError: Returns the parts of an error about a change, for a form. text is the whole message of the error.
      The node keeps its last 64 errors. For any other text, the parts are empty.
      - field (s): the field of the object, if the error concerns one
      - fact (s): the message without the field, and without commands and options. Other fields have their labels.
      - remedy (a{sv}): as in CheckDocument()
    -->
    <method name="ExplainError">
      <arg type="s" name="text" direction="in"/>
      <arg type="a{sv}" name="error" direction="out"/>
    </method>

    <!--
      CheckDocument: Previews ApplyDocument(), with the same options and errors. It changes nothing and needs no
      quorum. Each row of differences has:
      - kind (s): "added", "removed" or "changed"
      - object (s): "check", "alert", "window", "page", "peer" for a node, or "document" for a cluster-wide setting
      - id, name (s): the object
      - field, from, to (s): the changed field and its values, with secrets shown as ***
      - dropped_notifications (t): how many pending notifications of this alert are dropped
      - hash (t): for the option expected of ApplyDocument()
      - unused_tokens, unused_pages (as): of a removed check, the API tokens and pages that remain, but then select
        no check. Each name is in one row.

      The warnings are those of ListWarnings(). Unencrypted mail and the option adopt also cause warnings.
      Each has line (t), column (t), field (s), text (s), and fact (s): the text without commands and options of quctl.
      remedy (a{sv}) has:
      - action (s): "none", or one such as "add-alert" or "edit-check"; later versions may add others
      - subject (s): the name of the object; if it is empty, the user chooses one. For "show-log", it is a unit.
      - field, value (s): what to edit; if value is empty, the user enters one
      - clears (b): the field is to be emptied
      - secret (b): the field is a secret

      The call needs authorization because it reveals whether a guessed secret is correct.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="CheckDocument">
      <arg type="s" name="text" direction="in"/>
      <arg type="a{sv}" name="options" direction="in"/>
      <arg type="aa{sv}" name="differences" direction="out"/>
      <arg type="aa{sv}" name="warnings" direction="out"/>
    </method>

    <!--
      ApplyDocument: Applies a cluster configuration of at most 16 MiB, like an edit of cluster.yaml. The daemon
      compares the text with the version that the text names. It merges the differences, field by field, with later
      changes. Returns the resulting configuration version. All options are optional:
      - base_version (t): Overrides the version in the text.
      - adopt (b): Restores a backup. Checks, alerts, windows and pages are added, or replace those with the same ID.
        Nothing is removed, and the nodes are unchanged.
      - add (b): The text lists only new checks, alerts, windows and pages. Unlike with adopt, they are validated and
        converted as in any other edit. If a name or an ID is in use, the call fails with Invalid.
      - replace (b): The text lists all checks, alerts, windows and pages, matched by name. See quptime-git(7). Only
        quctl reads {file: PATH}.
      - owner (s): With replace, the text lists all checks and windows of this owner, and nothing else. Without it,
        replace keeps the omitted checks and windows that have an owner.
      - change_peers (b): Allows changes to nodes, such as their addresses.
      - remove_node (s): Allows the text to omit this node, which is then removed.
      - expected (t): The sum of hash over all rows of CheckDocument(). The text must still add, remove and change
        the same objects and fields.

      The calls on one node take turns, and each waits up to 60 s for its turn. If another change comes first, the
      daemon compares the text again, for up to 15 s. After either time, the call fails with Refused.

      Other changes to nodes fail with Refused, and nodes cannot be added. The options change_peers and remove_node
      also need the action org.quptime1.manage-peers.

      An error in the text fails with Invalid and reports the line, column and field. The call fails with Conflict
      in these cases:
      - The text and the cluster changed the same field.
      - The text is an unchanged copy of an older version.
      - The text omits an object, and this node does not have the base version.
      - The differences are not the expected ones. Call CheckDocument() again.

      Requires the polkit action org.quptime1.configure.
    -->
    <method name="ApplyDocument">
      <arg type="s" name="text" direction="in"/>
      <arg type="a{sv}" name="options" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      ProbeNode: Returns the identity of the node at address (host:port), without trusting it. Compare the
      fingerprint with the output of "quctl fingerprint" on that node. The result state is a description for
      display. Fails with Refused if that node has checks, alerts, pages or windows, or is in a cluster with other nodes.
      Requires the polkit action org.quptime1.manage-peers.
    -->
    <method name="ProbeNode">
      <arg type="s" name="address" direction="in"/>
      <arg type="s" name="node_id" direction="out"/>
      <arg type="s" name="fingerprint" direction="out"/>
      <arg type="s" name="state" direction="out"/>
    </method>

    <!--
      AddNode: Adds the node at address, if its fingerprint matches. Returns when the node votes, so use a long
      timeout. Requires the polkit action org.quptime1.manage-peers.
    -->
    <method name="AddNode">
      <arg type="s" name="address" direction="in"/>
      <arg type="s" name="fingerprint" direction="in"/>
      <arg type="s" name="node_id" direction="out"/>
      <arg type="s" name="name" direction="out"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      EditNode: Changes the fields "name" and "advertise" (host:port) of a node. Its node.yaml is unchanged. With the
      field "revision", the call fails with Conflict unless the node still has it.
      Requires the polkit action org.quptime1.manage-peers.
    -->
    <method name="EditNode">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemoveNode: Removes a node from the cluster, and rejects its key permanently. It also succeeds for a node that has
      already left. Requires the polkit action org.quptime1.manage-peers.
    -->
    <method name="RemoveNode">
      <arg type="s" name="node_id" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RemoveNodeIfUnchanged: Like RemoveNode(), but fails with Conflict unless the node still has this revision.
      Requires the polkit action org.quptime1.manage-peers.
    -->
    <method name="RemoveNodeIfUnchanged">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="t" name="revision" direction="in"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      InviteNode: Creates an invitation for one host, and returns the token for Join(). The duration is at most "30d",
      or empty for one hour. Requires the polkit action org.quptime1.manage-peers.
    -->
    <method name="InviteNode">
      <arg type="s" name="duration" direction="in"/>
      <arg type="s" name="id" direction="out"/>
      <arg type="s" name="token" direction="out"/>
    </method>

    <!--
      ReplaceNode: Combines RemoveNode() and InviteNode() in one change. The new node takes the name of the old one,
      and its dependencies, windows and settings. Requires the polkit action org.quptime1.manage-peers.
    -->
    <method name="ReplaceNode">
      <arg type="s" name="id_or_name" direction="in"/>
      <arg type="s" name="duration" direction="in"/>
      <arg type="s" name="id" direction="out"/>
      <arg type="s" name="token" direction="out"/>
    </method>

    <!--
      ListInvitations: Returns the open invitations, without their tokens. Each has "id", "replaces", "invited_by" and
      "expires".
    -->
    <method name="ListInvitations">
      <arg type="aa{sv}" name="invitations" direction="out"/>
    </method>

    <!--
      WithdrawInvitation: Makes the token of an invitation invalid. Requires the polkit action
      org.quptime1.manage-peers.
    -->
    <method name="WithdrawInvitation">
      <arg type="s" name="id" direction="in"/>
    </method>

    <!--
      Join: Joins a cluster, and returns when this node votes. This may take 85 seconds. The node must be
      uninitialized, or alone and empty. The option "token" (s) is required. "name", "advertise", "bind" and "port"
      are as for Init(). With "outbound_only" (b), the node joins without an address, and the result "advertise" is
      empty. A cluster can have one such node. Requires the polkit action org.quptime1.manage-trust.
    -->
    <method name="Join">
      <arg type="a{sv}" name="options" direction="in"/>
      <arg type="s" name="node_id" direction="out"/>
      <arg type="s" name="name" direction="out"/>
      <arg type="s" name="advertise" direction="out"/>
    </method>

    <!--
      MakeNodeToken: Returns a token with which a node of a cluster can add this node. This node must be uninitialized,
      or alone and empty. The options "bind" and "port" are as for Init(). The token works once, and ends after an hour,
      with a restart, or with the next token. Requires the polkit action org.quptime1.manage-trust.
    -->
    <method name="MakeNodeToken">
      <arg type="a{sv}" name="options" direction="in"/>
      <arg type="s" name="token" direction="out"/>
    </method>

    <!--
      AddNodeByToken: Connects to a new node and adds it, which gives it all secrets. The options "token" (s), from
      MakeNodeToken() on that node, and "advertise" (s), its host or host:port, are required. "name" (s) renames it.
      If this node has a loopback address and the new one is on another host, this node becomes outbound-only. Returns
      when the node votes, so use a long timeout. Requires the polkit action org.quptime1.manage-peers.
    -->
    <method name="AddNodeByToken">
      <arg type="a{sv}" name="options" direction="in"/>
      <arg type="s" name="node_id" direction="out"/>
      <arg type="s" name="name" direction="out"/>
      <arg type="b" name="became_outbound_only" direction="out"/>
      <arg type="t" name="version" direction="out"/>
    </method>

    <!--
      RotateKey: Replaces the key of this node. All nodes must be live. Requires the polkit action
      org.quptime1.manage-trust.
    -->
    <method name="RotateKey">
      <arg type="s" name="fingerprint" direction="out"/>
    </method>

    <!--
      RotateSecret: Replaces the cluster secret on all nodes, and withdraws all invitations. Requires the polkit
      action org.quptime1.manage-trust.
    -->
    <method name="RotateSecret">
    </method>

    <!--
      ResetNode: Resets this node, which then waits for Init(). The argument must be this node's ID. Returns the
      directory that the old files were moved to. A member first leaves its cluster, and the call fails as RemoveNode()
      would. A copy of a node, or a node without a master, does not leave. Afterwards the property Hint says which
      case applied. The call may wait 25 s for a master. Requires the polkit action org.quptime1.manage-trust.
    -->
    <method name="ResetNode">
      <arg type="s" name="node_id" direction="in"/>
      <arg type="s" name="directory" direction="out"/>
    </method>

    <!--
      AddToken: Creates a token for the HTTP API, and returns its secret. The cluster stores only a hash, so the secret
      cannot be shown again. If the cluster has no key for beats, it gets one. The fields are:
      - name (s): unique among the tokens
      - owner (s): of the checks and windows that it may change; by default its name
      - allow (as): its rights, of "on-call", "test", "configure" and "announce"; without one it only reads
      - tags (as), all (b): the checks that it sees; one of the two is required
      - targets (as): with "configure", the hosts that its checks may probe: HOST, *.DOMAIN or "any"
      - default_alerts (s): "on" or "off", for its checks. If empty, a check takes the default alerts unless it shares
        a tag with an enabled alert, and with all it always takes them. With "configure" and tags, the field is
        required if no enabled alert has one of these tags.
      - duration (s): after which it ends, such as "90d", but not 0; by default it never ends

      Requires the polkit action org.quptime1.manage-trust.
    -->
    <method name="AddToken">
      <arg type="a{sv}" name="fields" direction="in"/>
      <arg type="s" name="token" direction="out"/>
    </method>

    <!--
      ListTokens: Returns the tokens, sorted by name and without their secrets. Each has the fields of AddToken()
      except duration, and:
      - created (s), expires (s), ended (b): expires is empty if it never ends
      - alerts (as): the alerts that its checks can notify
      - pages (as): the status pages that select one of its tags
      - checks (t), windows (t): how many its owner has
    -->
    <method name="ListTokens">
      <arg type="aa{sv}" name="tokens" direction="out"/>
    </method>

    <!--
      RemoveToken: Removes a token. The checks and windows of its owner stay.
      Requires the polkit action org.quptime1.manage-trust.
    -->
    <method name="RemoveToken">
      <arg type="s" name="name" direction="in"/>
    </method>

    <!--
      GetCertificates: Returns the certificates that the nodes present on the port of the HTTP API, as PEM. There is one
      for each advertised host. Fails if the cluster has no key for beats, which the first token creates.
    -->
    <method name="GetCertificates">
      <arg type="s" name="text" direction="out"/>
    </method>

    <!--
      GetApiKey: Like GetBeatKey, and for the same users. It also returns the advertised address of this node, from
      which quptime-http(8) makes its certificate.
    -->
    <method name="GetApiKey">
      <arg type="s" name="secret" direction="out"/>
      <arg type="s" name="advertise" direction="out"/>
    </method>

    <!--
      CallWithToken: Calls a method with the rights and the scope of a token, instead of those of the user. This is how
      quptime-http serves the HTTP API. The node first proves that it has all confirmed changes, also for a read.

      The method is PutCheck, RemoveCheck, PutWindow, RemoveWindow, Acknowledge, Unacknowledge or WaitForChecks. The
      token needs the right that ends the name of its polkit action. The methods ReadStatus, ReadChecks and ReadWindows
      exist only here, and need no right. Without a name they return a page, and take tags, limit and after.

      name is that of the check or window, or empty. text is the dictionary of the method as JSON, of at most 64 KiB.
      After the deadline, in microseconds of CLOCK_BOOTTIME, the call is refused. call is a number for CancelCall(),
      or 0.

      A refusal is a reply too, and no D-Bus error. The reply has:
      - outcome (s): "done", "created" or "removed"; otherwise "bad-token", "forbidden", "not-found", "conflict",
        "too-large", "invalid", "too-many", "no-quorum", "unavailable", "unknown-outcome" or "not-up"
      - body (s): the result as JSON, or empty
      - detail (s), field (s): why the call was refused, and the member of the text that this is about
      - retry_after (t): the seconds after which a repeat may succeed, or 0
    -->
    <method name="CallWithToken">
      <arg type="s" name="token" direction="in"/>
      <arg type="s" name="method" direction="in"/>
      <arg type="s" name="name" direction="in"/>
      <arg type="s" name="text" direction="in"/>
      <arg type="t" name="deadline" direction="in"/>
      <arg type="t" name="call" direction="in"/>
      <arg type="a{sv}" name="reply" direction="out"/>
    </method>

    <!--
      CancelCall: Ends the caller's pending CallWithToken() with this number, whose outcome is then "unknown-outcome".
      A wait stops, but a change may still be applied. An unknown number is no error.
    -->
    <method name="CancelCall">
      <arg type="t" name="call" direction="in"/>
    </method>

    <!--
      Diagnose: Checks this node for problems, and changes nothing. Also works before Init(). Each row has:
      - name (s): the subject, such as "cluster", "disk", "peer ID" or "alert NAME"
      - verdict (s): "ok", "warn" or "fail"
      - detail (s): the finding
      - remedy (s): the fix, or empty
      - action (a{sv}): the fix as data, like the remedy in CheckDocument(); may be empty

      The daemon queries the clocks of the other nodes and looks up one host name. All nodes connect to the mail servers
      and webhooks, at most once in five seconds and without sending a notification. The call takes up to seven seconds.
    -->
    <method name="Diagnose">
      <arg type="aa{sv}" name="findings" direction="out"/>
    </method>

    <!--
      CheckStateChanged: The cluster agreed on a new state of a check. The states are "unknown", "up" and "down".
      The detail is the error of a failed probe, or empty.
    -->
    <signal name="CheckStateChanged">
      <arg type="s" name="check_id"/>
      <arg type="s" name="name"/>
      <arg type="s" name="from"/>
      <arg type="s" name="to"/>
      <arg type="s" name="when"/>
      <arg type="s" name="detail"/>
    </signal>

    <!--
      CheckStabilityChanged: The mark "unstable" of a check began, ended or has another phase.
      - from, to: values of the property Instability of org.quptime1.Check
      - when: the time at which this node learned of it
      - detail: the share of failed probes and their reason, or empty
    -->
    <signal name="CheckStabilityChanged">
      <arg type="s" name="check_id"/>
      <arg type="s" name="name"/>
      <arg type="s" name="from"/>
      <arg type="s" name="to"/>
      <arg type="s" name="when"/>
      <arg type="s" name="detail"/>
    </signal>

    <!--
      CheckWorsened: A server that is down has a further failure. No delay or hold applies to this signal.
      A finding that returns causes it at most once an hour.
      - cause: "finding" or "silence"
      - when: the time at which the master noted it
      - detail: the further findings, or the missed report
    -->
    <signal name="CheckWorsened">
      <arg type="s" name="check_id"/>
      <arg type="s" name="name"/>
      <arg type="s" name="cause"/>
      <arg type="s" name="when"/>
      <arg type="s" name="detail"/>
    </signal>

    <!--
      AlertDelivered: An attempt to notify one recipient succeeded or failed.
      - alert, check: the names of the alert and the check
      - event: "DOWN", "RECOVERED", "REMINDER" or another message of quptime-notifications(7). A notification about
        several checks has one signal for each check when its result is final
      - result: "delivered", "pending" (will be retried), "refused" (failed permanently) or "expired"
      - answer: the last answer of the mail server or webhook, without secrets
    -->
    <signal name="AlertDelivered">
      <arg type="s" name="notification_id"/>
      <arg type="s" name="alert"/>
      <arg type="s" name="check"/>
      <arg type="s" name="event"/>
      <arg type="s" name="recipient"/>
      <arg type="s" name="result"/>
      <arg type="s" name="answer"/>
    </signal>

    <!--
      NoteChanged: A note was added, replaced or withdrawn. The arguments are the fields of AddNote(), and the text of
      a withdrawn note is empty. A node that was offline, or copies its history from another node, may only change
      NotesVersion.
    -->
    <signal name="NoteChanged">
      <arg type="s" name="id"/>
      <arg type="s" name="thread"/>
      <arg type="s" name="status"/>
      <arg type="s" name="title"/>
      <arg type="s" name="text"/>
    </signal>

    <!-- Version: The version of the daemon, such as "1.0.0". -->
    <property name="Version" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Directory: The configuration directory. -->
    <property name="Directory" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Initialized: Whether this node is initialized. If not, the node and cluster properties are empty. -->
    <property name="Initialized" type="b" access="read"/>

    <!-- NodeId: The ID of this node, a UUID. -->
    <property name="NodeId" type="s" access="read"/>

    <!-- Name: The name of this node. -->
    <property name="Name" type="s" access="read"/>

    <!-- ClusterId: The ID of the cluster, a UUID. -->
    <property name="ClusterId" type="s" access="read"/>

    <!-- Fingerprint: The hash of this node's public key, with the prefix "sha256:". -->
    <property name="Fingerprint" type="s" access="read"/>

    <!-- Advertise: The host:port that the other nodes connect to. Empty if the node is outbound-only. -->
    <property name="Advertise" type="s" access="read"/>

    <!-- Master: The node ID of the master, or empty if this node knows no master. -->
    <property name="Master" type="s" access="read"/>

    <!-- MasterVia: The ID of the node through which the master is reachable. Empty for a direct connection. -->
    <property name="MasterVia" type="s" access="read"/>

    <!-- MasterName: The name of the node in Master. -->
    <property name="MasterName" type="s" access="read"/>

    <!-- MasterViaName: The name of the node in MasterVia. -->
    <property name="MasterViaName" type="s" access="read"/>

    <!-- Term: The election term. It increases with every election. -->
    <property name="Term" type="t" access="read"/>

    <!-- Quorum: Whether a majority of the voters is live and there is a master. -->
    <property name="Quorum" type="b" access="read"/>

    <!-- QuorumLive: The number of live voters, including this node. -->
    <property name="QuorumLive" type="t" access="read"/>

    <!-- QuorumNeed: The number of live voters that a quorum needs. -->
    <property name="QuorumNeed" type="t" access="read"/>

    <!-- ConfigVersion: The version of the cluster configuration. It increases with every change. -->
    <property name="ConfigVersion" type="t" access="read"/>
    <!-- NotesVersion: Changes whenever a note may have changed. Discard copies of pages then. Each node has its own. -->
    <property name="NotesVersion" type="t" access="read"/>
    <!-- BeatUrl: The setting "beat_url" of the cluster, or empty. -->
    <property name="BeatUrl" type="s" access="read"/>
    <!-- CockpitUrl: The setting "cockpit_url" of the cluster, or empty. -->
    <property name="CockpitUrl" type="s" access="read"/>
    <!-- SettingsRevision: Changes with each top-level setting, once all nodes are upgraded. See EditCluster(). -->
    <property name="SettingsRevision" type="t" access="read"/>
    <!-- JoinBytes: How much a node that is joining over a slow line has received; otherwise 0. -->
    <property name="JoinBytes" type="t" access="read"/>

    <!-- Hint: A warning for the administrator, or empty. -->
    <property name="Hint" type="s" access="read"/>
    <!-- PlainHint: The same without commands, for a reader who has no shell. -->
    <property name="PlainHint" type="s" access="read"/>
    <!--
      LocalProblems: The problems that no other object shows, as in GetSummary(), but without their times. The problem
      with the id "second-cluster" has the kind "other" here.
    -->
    <property name="LocalProblems" type="aa{sv}" access="read"/>
    <!-- TakesBeats: Whether quptime-http(8) takes beats and serves status pages for this node; see ServeBeats(). -->
    <property name="TakesBeats" type="b" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>
    <!-- Time: The cluster's clock. It dates all other times, and may differ from the caller's. -->
    <property name="Time" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>
  </interface>
</node>
