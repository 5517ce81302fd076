<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
 "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!--
  The settings of a status page. Its path is /org/quptime1/page/ID, escaped by sd_bus_path_encode(3). Use
  Manager.ListPages() to read its labels, degraded_by, logo and style sheet, and Manager.GetPage() to read what it shows.
-->
<node>
  <interface name="org.quptime1.Page">

    <!-- Id: The permanent ID of the page. -->
    <property name="Id" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Name: The unique name of the page. -->
    <property name="Name" type="s" access="read"/>

    <!-- Title: The public title, or empty. -->
    <property name="Title" type="s" access="read"/>

    <!-- Url: The public address, or empty. -->
    <property name="Url" type="s" access="read"/>

    <!-- TimeZone: The time zone of the page. Empty means UTC. -->
    <property name="TimeZone" type="s" access="read"/>

    <!-- Checks: The IDs or names of the shown checks. -->
    <property name="Checks" type="as" access="read"/>

    <!-- Tags: The page shows the checks with one of these tags. -->
    <property name="Tags" type="as" access="read"/>

    <!-- Groups: The groups of the page. Each has name (s), and checks and tags (as). -->
    <property name="Groups" type="aa{sv}" access="read"/>

    <!-- Revision: The configuration version that last changed this page. -->
    <property name="Revision" type="t" access="read"/>

    <!-- Description: The public text below the title, or empty. -->
    <property name="Description" type="s" access="read"/>

    <!-- Links: The links in the header. Each has text and url (s). -->
    <property name="Links" type="aa{sv}" access="read"/>

    <!-- After: How long an outage must last to be listed as an incident. "0s" means that all are listed. -->
    <property name="After" type="s" access="read"/>

    <!-- Language: The language of the page, such as "de". Empty means English. -->
    <property name="Language" type="s" access="read"/>

    <!-- Folded: The names of the groups that are shown as one row. -->
    <property name="Folded" type="as" access="read"/>

    <!-- OnlyByName: The page is not served at the root of its URL's host. -->
    <property name="OnlyByName" type="b" access="read"/>

    <!-- Noindex: Search engines are asked not to list the page. -->
    <property name="Noindex" type="b" access="read"/>
  </interface>
</node>
