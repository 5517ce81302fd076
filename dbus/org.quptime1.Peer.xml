<!DOCTYPE node PUBLIC "-//freedesktop//DTD D-BUS Object Introspection 1.0//EN"
 "http://www.freedesktop.org/standards/dbus/1.0/introspect.dtd">
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<!--
  Each node of the cluster has this interface, including the local node. Its path is /org/quptime1/peer/ID, with the
  node ID escaped by sd_bus_path_encode(3).
-->
<node>
  <interface name="org.quptime1.Peer">

    <!-- NodeId: The node ID, a UUID. -->
    <property name="NodeId" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Name: The name of the node. Methods accept the name in place of the node ID. -->
    <property name="Name" type="s" access="read"/>

    <!-- Advertise: The host:port that the other nodes connect to. Empty if the node is outbound-only. -->
    <property name="Advertise" type="s" access="read"/>

    <!-- Fingerprint: The hash of the node's public key, with the prefix "sha256:". -->
    <property name="Fingerprint" type="s" access="read"/>

    <!-- Joining: Whether the node was added but does not vote yet. -->
    <property name="Joining" type="b" access="read"/>

    <!-- Self: Whether this is the local node. -->
    <property name="Self" type="b" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="const"/>
    </property>

    <!-- Live: Whether the node was reachable within the last few seconds. -->
    <property name="Live" type="b" access="read"/>

    <!-- LastSeen: The time of the last contact, or empty. -->
    <property name="LastSeen" type="s" access="read">
      <annotation name="org.freedesktop.DBus.Property.EmitsChangedSignal" value="false"/>
    </property>

    <!--
      Problem: The reason why a node that answers does not count towards the quorum, such as a full disk or a refused
      connection. Empty if the node counts, or is silent.
    -->
    <property name="Problem" type="s" access="read"/>

    <!-- Remedy: The fix for the problem, or empty. -->
    <property name="Remedy" type="s" access="read"/>

    <!-- Revision: The version of the configuration that last changed this node. -->
    <property name="Revision" type="t" access="read"/>
  </interface>
</node>
