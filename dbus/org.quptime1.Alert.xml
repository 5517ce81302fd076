<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
 "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!--
  An alert sends notifications to a mail server, a service or a program. Its path is /org/quptime1/alert/ID, escaped by
  sd_bus_path_encode(3). Use Manager.ListAlerts() to read its templates, its CA certificates and the fields of its
  preset. Secrets cannot be read.
-->
<node>
  <interface name="org.quptime1.Alert">

    <!-- Id: The permanent ID of the alert, by default a UUID. -->
    <property name="Id" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Name: The unique name of the alert. -->
    <property name="Name" type="s" access="read"/>

    <!-- Type: "smtp", "command", or a name from Manager.ListAlertTypes(). -->
    <property name="Type" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Default: Whether the alert applies to every check that does not suppress it. -->
    <property name="Default" type="b" access="read"/>

    <!-- Disabled: Whether the alert is disabled. A disabled alert sends no notifications. -->
    <property name="Disabled" type="b" access="read"/>

    <!-- SmtpHost: The mail server. All Smtp properties are empty for other types of alerts. -->
    <property name="SmtpHost" type="s" access="read"/>

    <!-- SmtpPort: The effective port of the mail server. -->
    <property name="SmtpPort" type="t" access="read"/>

    <!-- SmtpUser: The user name for the mail server, or empty. -->
    <property name="SmtpUser" type="s" access="read"/>

    <!-- SmtpFrom: The sender address. -->
    <property name="SmtpFrom" type="s" access="read"/>

    <!-- SmtpTo: The recipient addresses. -->
    <property name="SmtpTo" type="as" access="read"/>

    <!-- SmtpStarttls: Whether STARTTLS and a valid certificate are required. If false, STARTTLS is used
         without verification if the server offers it. -->
    <property name="SmtpStarttls" type="b" access="read"/>

    <!-- SmtpImplicitTls: Whether TLS starts with the first byte. On port 465 it does so in any case. -->
    <property name="SmtpImplicitTls" type="b" access="read"/>

    <!-- OauthUrl: The token endpoint, if the alert logs in with OAuth. Otherwise empty. -->
    <property name="OauthUrl" type="s" access="read"/>

    <!-- OauthClient: The client ID for the token endpoint, or empty. -->
    <property name="OauthClient" type="s" access="read"/>

    <!-- OauthScope: The scope of the token, or empty. -->
    <property name="OauthScope" type="s" access="read"/>

    <!-- Command: The program and arguments of a command alert, or empty. -->
    <property name="Command" type="s" access="read"/>

    <!-- Remind: The times after DOWN at which reminders are sent, such as "1h". The last one repeats. -->
    <property name="Remind" type="as" access="read"/>

    <!-- Tags: The alert applies to every check that has one of these tags and does not suppress it. -->
    <property name="Tags" type="as" access="read"/>

    <!-- After: How long a check must be down before the alert gets DOWN, such as "10m0s". "0s" means at once. -->
    <property name="After" type="s" access="read"/>

    <!-- Hours: The calendar expression at which each period of the alert's hours starts. If empty, the alert
         sends at any time. -->
    <property name="Hours" type="s" access="read"/>

    <!-- HoursFor: The length of each of these periods, or "0s". -->
    <property name="HoursFor" type="s" access="read"/>

    <!-- TimeZone: The zone of the times in the default texts. Empty means UTC. -->
    <property name="TimeZone" type="s" access="read"/>

    <!-- Senders: The IDs of the nodes that may send this alert. If empty, all nodes may. -->
    <property name="Senders" type="as" access="read"/>

    <!-- SmtpFromName: The name that mail programs show for the sender. Empty if there is none. -->
    <property name="SmtpFromName" type="s" access="read"/>

    <!-- Proxy: The proxy of the alert, with "***" for its login. Empty if there is none. -->
    <property name="Proxy" type="s" access="read"/>

    <!-- Report: How often the alert sends a report on its checks: "off", "weekly" or "monthly". More values may come. -->
    <property name="Report" type="s" access="read"/>

    <!-- Separate: Whether each check gets an incident of its own in an on-call service, even if many fail together. -->
    <property name="Separate" type="b" access="read"/>

    <!-- Customer: Whether the alert gets only the outages and reports of its checks, and takes no part in the escalation. -->
    <property name="Customer" type="b" access="read"/>

    <!-- Turn: The week in which its Hours apply, such as "1/2" for the first of each two weeks, or empty. -->
    <property name="Turn" type="s" access="read"/>

    <!-- Revision: The configuration version that last changed this alert. -->
    <property name="Revision" type="t" access="read"/>

    <!-- Endpoint: The host and port of the mail server, the host of the webhook, or the command. -->
    <property name="Endpoint" type="s" access="read"/>

    <!-- Pending: The number of pending notifications. -->
    <property name="Pending" type="t" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>

    <!-- Lacking: The IDs of the live nodes that lack the alert's credential. -->
    <property name="Lacking" type="as" access="read"/>

    <!-- FailingSince: The creation time of the oldest notification that failed, or empty. -->
    <property name="FailingSince" type="s" access="read"/>

    <!-- Answer: The last error from the mail server or webhook, without secrets. Empty if nothing failed. -->
    <property name="Answer" type="s" access="read"/>

    <!-- FailedTest: From a test message that did not arrive until a message arrives: "alert_id", the "revision" that
      was tested, the time "at", the "answer" without secrets, and its "reason". Otherwise it is empty. -->
    <property name="FailedTest" type="a{sv}" access="read"/>

    <!-- Reason: The cause of Answer, with the members of a check's Reasons. Its "text" names no option and no
      command. Its "field" is the setting to correct if the "fault" is "settings". With another fault, it is the
      setting to check if the alert has never worked. Empty if nothing failed. -->
    <property name="Reason" type="a{sv}" access="read"/>

    <!-- RetryAt: The time of the next attempt to send a notification that has failed, or empty. -->
    <property name="RetryAt" type="s" access="read"/>

    <!-- Periods: The next three periods of Hours within its Turn, beginning with the current one. Each has the times
      "from" and "until", and "active" if it has begun. Empty if the alert is disabled, or has no further period. -->
    <property name="Periods" type="aa{sv}" access="read"/>
  </interface>
</node>
