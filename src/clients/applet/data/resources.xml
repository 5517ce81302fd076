<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: LGPL-2.1-or-later -->
<gresources>
  <gresource prefix="/org/quptime/Applet1">
    <file>details.ui</file>
    <file>panel.xml</file>
    <file>preferences.ui</file>
    <file>style.css</file>
    <file>window.ui</file>
    <file alias="gtk/help-overlay.ui">shortcuts.ui</file>
  </gresource>
  <gresource prefix="/org/quptime/Applet1/icons/scalable/apps">
    <file>org.quptime.Applet1.svg</file>
    <file>org.quptime.Applet1-down-symbolic.svg</file>
    <file>org.quptime.Applet1-unknown-symbolic.svg</file>
    <file>org.quptime.Applet1-up-symbolic.svg</file>
  </gresource>
</gresources>
