# SPDX-License-Identifier: LGPL-2.1-or-later
galaxy_info:
  author: quptime
  description: Install quptime, form a cluster and apply its configuration
  license: LGPL-2.1-or-later
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
