<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!-- The members of the two panel protocols that the applet implements. -->
<node>
  <interface name="org.kde.StatusNotifierItem">
    <property name="Category" type="s" access="read"/>
    <property name="Id" type="s" access="read"/>
    <property name="Title" type="s" access="read"/>
    <property name="Status" type="s" access="read"/>
    <property name="IconName" type="s" access="read"/>
    <property name="IconAccessibleDesc" type="s" access="read"/>
    <property name="ToolTip" type="(sa(iiay)ss)" access="read"/>
    <property name="ItemIsMenu" type="b" access="read"/>
    <property name="Menu" type="o" access="read"/>
    <method name="Activate"><arg type="i" name="x"/><arg type="i" name="y"/></method>
    <method name="SecondaryActivate"><arg type="i" name="x"/><arg type="i" name="y"/></method>
    <signal name="NewIcon"/>
    <signal name="NewToolTip"/>
  </interface>
  <interface name="com.canonical.dbusmenu">
    <property name="Version" type="u" access="read"/>
    <property name="Status" type="s" access="read"/>
    <method name="GetLayout">
      <arg type="i" name="parent"/><arg type="i" name="depth"/><arg type="as" name="properties"/>
      <arg type="u" name="revision" direction="out"/><arg type="(ia{sv}av)" name="layout" direction="out"/>
    </method>
    <method name="GetGroupProperties">
      <arg type="ai" name="ids"/><arg type="as" name="properties"/>
      <arg type="a(ia{sv})" name="items" direction="out"/>
    </method>
    <method name="Event">
      <arg type="i" name="id"/><arg type="s" name="event"/><arg type="v" name="data"/><arg type="u" name="time"/>
    </method>
    <method name="AboutToShow"><arg type="i" name="id"/><arg type="b" name="changed" direction="out"/></method>
    <signal name="LayoutUpdated"><arg type="u" name="revision"/><arg type="i" name="parent"/></signal>
  </interface>
</node>
