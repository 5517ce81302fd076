<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
 "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!--
  A maintenance window holds back notifications. See quptime-maintenance(7). Its path is /org/quptime1/window/ID,
  escaped by sd_bus_path_encode(3). Use Manager.ListWindows() to read its public text, and the announced reboots of
  nodes.
-->
<node>
  <interface name="org.quptime1.Window">

    <!-- Id: The permanent ID of the window. -->
    <property name="Id" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Name: The unique name of the window. -->
    <property name="Name" type="s" access="read"/>

    <!-- Checks: The IDs or names of the covered checks. -->
    <property name="Checks" type="as" access="read"/>

    <!-- Tags: The window covers the checks with one of these tags. -->
    <property name="Tags" type="as" access="read"/>

    <!-- All: Whether the window covers all checks. -->
    <property name="All" type="b" access="read"/>

    <!-- Start: The start of a one-off window, or empty. -->
    <property name="Start" type="s" access="read"/>

    <!-- Schedule: The calendar expression or cron line of a recurring window, or empty. -->
    <property name="Schedule" type="s" access="read"/>

    <!-- Duration: The effective length of an occurrence. One in which the clocks go back may last longer; see Until. -->
    <property name="Duration" type="s" access="read"/>

    <!-- Reason: A text for other users, or empty. -->
    <property name="Reason" type="s" access="read"/>

    <!-- Owner: The pipeline that manages the window, or empty. Its tokens may change and remove the window. -->
    <property name="Owner" type="s" access="read"/>

    <!-- Revision: The configuration version that last changed this window. -->
    <property name="Revision" type="t" access="read"/>

    <!-- Active: Whether an occurrence is in progress. -->
    <property name="Active" type="b" access="read"/>

    <!-- From: The start of the current or next occurrence, or empty. -->
    <property name="From" type="s" access="read"/>

    <!-- Until: The end of that occurrence, or empty. -->
    <property name="Until" type="s" access="read"/>
  </interface>
</node>
