<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
 "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!--
  A check monitors one target. Its path is /org/quptime1/check/ID, escaped by sd_bus_path_encode(3). Changes of the
  configuration and the state emit PropertiesChanged. State always comes with Detail, StaleSince and StaleReason.
  Votes and measurements emit no signal: read them with Manager.ListChecks(), which also has the description.
-->
<node>
  <interface name="org.quptime1.Check">

    <!-- Id: The permanent ID of the check, by default a UUID. -->
    <property name="Id" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Name: The unique name of the check. -->
    <property name="Name" type="s" access="read"/>

    <!--
      Type: The type of the check, such as "http". See quptime-checks(7). Each node has a built-in check of type
      "node", with the ID of the node. See quptime-nodes(7).
    -->
    <property name="Type" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Target: A URL, host:port, host, unit or command, depending on Type. Empty for a beat check. In a URL, ***
      replaces the login and each key. -->
    <property name="Target" type="s" access="read"/>

    <!-- Interval: The effective time between probes. -->
    <property name="Interval" type="s" access="read"/>

    <!-- Timeout: The effective timeout of one probe. -->
    <property name="Timeout" type="s" access="read"/>

    <!-- ExpectStatus: The expected HTTP statuses, such as "200,300-399". Empty for other types of checks. -->
    <property name="ExpectStatus" type="s" access="read"/>

    <!-- BodyMatch: The text that the HTTP body must contain, or empty. -->
    <property name="BodyMatch" type="s" access="read"/>

    <!-- AlertIds: The IDs or names of the attached alerts. -->
    <property name="AlertIds" type="as" access="read"/>

    <!-- SuppressAlertIds: The IDs or names of the alerts that do not apply to this check, even by default or by a tag. -->
    <property name="SuppressAlertIds" type="as" access="read"/>

    <!-- DependsOn: The IDs or names of the checks that this check depends on. -->
    <property name="DependsOn" type="as" access="read"/>

    <!-- Tags: The tags of the check. -->
    <property name="Tags" type="as" access="read"/>

    <!-- After: How long the check must be down before DOWN is sent, such as "5m0s". "0s" means at once. -->
    <property name="After" type="s" access="read"/>

    <!-- Disabled: Whether the check is disabled. A disabled check is not probed, and its state is unknown. -->
    <property name="Disabled" type="b" access="read"/>

    <!-- Nodes: The names or IDs of the nodes that probe and vote. Empty means all nodes. -->
    <property name="Nodes" type="as" access="read"/>

    <!-- Probes: How many of these nodes probe and vote: a number, or "all". If empty, the setting of the cluster
      applies. Total is the number in effect. -->
    <property name="Probes" type="s" access="read"/>

    <!-- BodyRegex: The regular expression that the HTTP body must match, or empty. -->
    <property name="BodyRegex" type="s" access="read"/>

    <!-- Json: The values that a JSON body must contain, each as PATH=VALUE or as a comparison. -->
    <property name="Json" type="as" access="read"/>

    <!-- JsonComparisons: The entries of Json that are comparisons, such as "load != 5". To edit them, set json. -->
    <property name="JsonComparisons" type="as" access="read"/>

    <!-- Conditions: Further expectations, such as "body !contains Error". See quptime-probes(7). -->
    <property name="Conditions" type="as" access="read"/>

    <!-- Follow: Whether an HTTP check follows redirects: "on" or "off". -->
    <property name="Follow" type="s" access="read"/>

    <!-- QuoteBody: Whether Detail ends with the start of the error page. -->
    <property name="QuoteBody" type="b" access="read"/>

    <!-- Method: The HTTP method. Empty means GET, or POST if the request has a body. -->
    <property name="Method" type="s" access="read"/>

    <!-- Headers: The request headers that are not secret. -->
    <property name="Headers" type="as" access="read"/>

    <!-- User: The user for basic or digest authentication, or for the login to a database. May be empty. -->
    <property name="User" type="s" access="read"/>

    <!-- Database: The database that a postgres or mysql check logs in to, or empty. -->
    <property name="Database" type="s" access="read"/>

    <!-- OauthUrl: The token endpoint, if the check logs in with OAuth. Otherwise empty. -->
    <property name="OauthUrl" type="s" access="read"/>

    <!-- OauthClient: The client ID for the token endpoint, or empty. -->
    <property name="OauthClient" type="s" access="read"/>

    <!-- OauthScope: The scope of the token, or empty. -->
    <property name="OauthScope" type="s" access="read"/>

    <!-- OauthParams: Further parameters of the token request, each as NAME=VALUE. -->
    <property name="OauthParams" type="as" access="read"/>

    <!-- LoginUrl: The URL at which the check logs in before it asks its target, or empty. -->
    <property name="LoginUrl" type="s" access="read"/>

    <!-- LoginToken: The JSON path of the token in the answer of LoginUrl. Empty means its cookies are sent. -->
    <property name="LoginToken" type="s" access="read"/>
    <!-- TokenHeader: The header for the token of LoginToken or OauthUrl, as "NAME" or "NAME: WORD". Empty means that it is sent as a bearer token. -->
    <property name="TokenHeader" type="s" access="read"/>

    <!-- GrpcService: The service whose health a grpc check asks for. Empty means the whole server. -->
    <property name="GrpcService" type="s" access="read"/>

    <!-- Send: The text that a TCP or UDP check sends, or empty. -->
    <property name="Send" type="s" access="read"/>

    <!-- Match: The text that a TCP or UDP check expects, or empty. -->
    <property name="Match" type="s" access="read"/>

    <!-- DnsRecord: The record type that a DNS check queries. Empty means A. -->
    <property name="DnsRecord" type="s" access="read"/>

    <!-- DnsAnswers: The records that a DNS check expects. -->
    <property name="DnsAnswers" type="as" access="read"/>

    <!-- DnsExact: Whether any other record is a failure. -->
    <property name="DnsExact" type="b" access="read"/>

    <!-- DnsRcode: The expected response code. Empty means NOERROR. -->
    <property name="DnsRcode" type="s" access="read"/>

    <!-- Resolvers: The name servers of this check. If empty, those of the cluster or the node are used. -->
    <property name="Resolvers" type="as" access="read"/>

    <!-- SlowerThan: A probe that takes longer fails. "0s" means no limit. -->
    <property name="SlowerThan" type="s" access="read"/>

    <!-- Ip: The IP version that probes use: 4 or 6, or 0 for both. -->
    <property name="Ip" type="t" access="read"/>

    <!-- AllAddresses: Whether each address of the target's name must pass the probe. -->
    <property name="AllAddresses" type="b" access="read"/>

    <!-- Invert: Whether the check is up if its probe fails, and down if the probe succeeds. -->
    <property name="Invert" type="b" access="read"/>

    <!-- RdapServer: The RDAP server or bootstrap file of a domain check. Empty means the list of IANA. -->
    <property name="RdapServer" type="s" access="read"/>

    <!-- Expires: The end of a domain's registration as YYYY-MM-DD, if a user has entered it. -->
    <property name="Expires" type="s" access="read"/>

    <!-- DownOn: The exit statuses that mean down for an exec check, such as "2,4-6". Empty means 1 and 2. -->
    <property name="DownOn" type="s" access="read"/>

    <!-- Every: The time between the beats of a job, unless the check has a schedule. -->
    <property name="Every" type="s" access="read"/>

    <!-- Schedule: The calendar expression or cron line of the beats, or empty. -->
    <property name="Schedule" type="s" access="read"/>

    <!-- Grace: The effective time that a beat may be late. -->
    <property name="Grace" type="s" access="read"/>

    <!-- MaxRuntime: The longest time from a start to its beat. "0s" means no limit. -->
    <property name="MaxRuntime" type="s" access="read"/>

    <!-- Starttls: The protocol that starts TLS: "none", "smtp", "imap", "pop3", "ldap" or "postgres". -->
    <property name="Starttls" type="s" access="read"/>

    <!-- ServerName: The name that a TLS or gRPC check requests and verifies, or empty for the host of the target. -->
    <property name="ServerName" type="s" access="read"/>

    <!-- HttpServerName: The same for an HTTP check. -->
    <property name="HttpServerName" type="s" access="read"/>

    <!-- Proxy: The proxy of an HTTP, TCP, TLS or gRPC check, with "***" for its login, or "none". If empty, an
         HTTP check uses that of the cluster. -->
    <property name="Proxy" type="s" access="read"/>

    <!-- Tls: Whether a grpc, redis, mqtt or mongodb check connects with TLS. -->
    <property name="Tls" type="b" access="read"/>

    <!-- Insecure: Whether probes accept a certificate without verifying it. A database or grpc check then also
         sends its secrets without TLS. -->
    <property name="Insecure" type="b" access="read"/>

    <!-- IgnoreExpiry: Whether the end of the certificate is neither shown nor announced. -->
    <property name="IgnoreExpiry" type="b" access="read"/>

    <!-- Unstable: Whether the check can get the mark "unstable": "on" or "off". Instability has the mark. -->
    <property name="Unstable" type="s" access="read"/>

    <!-- NoDefaultAlerts: Whether only the alerts apply that the check names or shares a tag with. -->
    <property name="NoDefaultAlerts" type="b" access="read"/>

    <!-- Owner: The pipeline that manages the check, or empty. Its tokens may change and remove the check. -->
    <property name="Owner" type="s" access="read"/>

    <!-- Via: The ID or name of the check of the line through which the nodes reach the target, or empty. -->
    <property name="Via" type="s" access="read"/>

    <!-- Revision: The configuration version that last changed this check. -->
    <property name="Revision" type="t" access="read"/>

    <!-- State: The state that the cluster agreed on: "unknown", "up" or "down". -->
    <property name="State" type="s" access="read"/>

    <!-- Since: The time of the last state change. -->
    <property name="Since" type="s" access="read"/>

    <!-- CertificateExpires: The end of the certificate that a majority of the nodes is served, or empty.
      For a domain check, when the registration ends. -->
    <property name="CertificateExpires" type="s" access="read"/>

    <!-- CertificateWarning: When the first EXPIRING about that end is due, or empty. -->
    <property name="CertificateWarning" type="s" access="read"/>

    <!-- CertificateHost: The host that serves that certificate after a redirect, with its port unless that is 443.
      Empty if the target itself serves it. -->
    <property name="CertificateHost" type="s" access="read"/>

    <!-- LastBeat: The time of the last beat, or empty. -->
    <property name="LastBeat" type="s" access="read"/>

    <!-- BeatDuration: The time from the start of the job to the last beat, if the job reported its start. -->
    <property name="BeatDuration" type="s" access="read"/>

    <!-- StartDelay: How late the job's timer may start it, as the job has reported. A beat may be late by this and Grace. -->
    <property name="StartDelay" type="s" access="read"/>

    <!-- BeatMessage: The message of the last beat, or empty. -->
    <property name="BeatMessage" type="s" access="read"/>

    <!-- BeatFailed: True if the last beat reported a failure. -->
    <property name="BeatFailed" type="b" access="read"/>

    <!-- BeatSource: "server" or "job", as the last beat has shown. Empty before the first beat. -->
    <property name="BeatSource" type="s" access="read"/>

    <!-- RunningSince: The time of a start that no beat has followed yet, or empty. -->
    <property name="RunningSince" type="s" access="read"/>

    <!-- WorseAt: While a server is down, when a further failure last became worth a notification, after delays and
      holds. At first, it is the time at which the master noted the outage.  -->
    <property name="WorseAt" type="s" access="read"/>

    <!-- LateSince: When the report of a late server was due, or empty. It is also empty if the check is stale, or
      down for that silence. -->
    <property name="LateSince" type="s" access="read"/>

    <!-- Ok: The number of fresh votes for up. -->
    <property name="Ok" type="t" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>

    <!-- Total: The number of nodes that may vote. -->
    <property name="Total" type="t" access="read"/>

    <!--
      Detail: The errors of failed probes, and the reasons for abstentions. If the check is down and no fresh vote has
      an error, it is the error that decided the state. While the text changes with every probe, it emits no signal of
      its own. The signal follows when a probe repeats the text.
    -->
    <property name="Detail" type="s" access="read"/>

    <!--
      Reasons: The same as data, so that no program has to search Detail. Each row has:
      - kind (s): such as "timeout" or "job-failed". quctl-json(7) lists the kinds, and later versions may add more.
        "password-withheld", "host-blocked" and "only-from" are "other" here, but not in the rows of ListChecks().
      - fault (s): where the cause lies: "target", "node", "settings", "service" or "unknown"
      - text (s): the sentence, without advice for a shell
      - status (t): the HTTP status or the exit status, or 0
      - subject (s): the unit, the scheduled run or the origin that the sentence is about, or empty
      - field (s): the setting that is at fault, or empty
      - abstains (b): the nodes cannot probe, so this is no failure of the check
      - votes (t): how many nodes give this reason, if Detail says so: for abstentions, and if the failures differ. Else 0.
    -->
    <property name="Reasons" type="aa{sv}" access="read"/>

    <!--
      Performance: The performance data from the last run of an exec check on this node. Each item has the form
      "LABEL=VALUE UNIT". The unit can be empty.
    -->
    <property name="Performance" type="as" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>

    <!--
      ResponseTime: The duration of the last probe of this node, in microseconds. It is 0 if that probe failed, or if
      this node does not probe the check.
    -->
    <property name="ResponseTime" type="t" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>

    <!-- StaleSince: The time since which this node does not know that the state is current, or empty. -->
    <property name="StaleSince" type="s" access="read"/>

    <!-- StaleReason: Why the state is stale: "no-master", "lagging", "few-votes" or "no-majority". Otherwise empty. -->
    <property name="StaleReason" type="s" access="read"/>

    <!--
      Holds: Why notifications of this check are held back. See quptime-notifications(7). Each row has:
      - kind (s): "maintenance", "after-maintenance", "acknowledged", "behind", "no-alert", "recovering",
        "waiting" if every alert waits for a delay or for its hours, or "escalating" if only some do
      - name (s): the window, the user, the dependency or only node, or the next alert, or empty
      - until (s): when the hold ends, or empty. For "recovering", RECOVERED is sent then if the check stays up.
      - reason (s): the text that a user gave, or empty. "escalating" has "further failure" if the message
        is a STILL DOWN about a server.
      - only_hours (b): the delay of an alert is over, and its DOWN waits only for its hours
    -->
    <property name="Holds" type="aa{sv}" access="read"/>

    <!--
      Alerts: The alerts that apply to this check. Each has name (s) and default (b). If default is true, the alert
      applies only because it is a default alert. If none applies to the check of a node, these are the alerts
      that apply to the most enabled checks, unless the check suppresses an alert.
    -->
    <property name="Alerts" type="aa{sv}" access="read"/>

    <!--
      Instability: The mark "unstable" of a target that fails some of its requests. It is "none" without the mark, and
      "failing" while a majority of the nodes sees enough failures. With "settling", the failures have stopped, and the
      mark waits for its end. "uplink" is like "failing", and occurs only in a mark that an earlier release has stored.
    -->
    <property name="Instability" type="s" access="read"/>

    <!-- UnstableSince: The time of the first failed probe that counts for that mark, or empty. -->
    <property name="UnstableSince" type="s" access="read"/>

    <!-- UnstableUntil: The time of the last failed probe while the mark is "settling", or empty. -->
    <property name="UnstableUntil" type="s" access="read"/>

    <!-- UnstableDetail: The share of failed probes and their reason, while a majority sees enough failures. -->
    <property name="UnstableDetail" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>

    <!-- Dissent: The nodes whose probes keep failing while the check is up and has no mark, with their reasons. -->
    <property name="Dissent" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>

    <!-- RecentProbes: How many probes of this node RecentFailed covers, at most 40. Abstentions are left out. -->
    <property name="RecentProbes" type="t" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>

    <!-- RecentFailed: How many of the last probes of this node have failed. -->
    <property name="RecentFailed" type="t" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>

    <!-- Outage: While the check is down, what GetSummary() needs: "id", "due_at", and whether it is "behind" a
      dependency. Otherwise it is empty. -->
    <property name="Outage" type="a{sv}" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>
  </interface>
</node>
