# SPDX-License-Identifier: LGPL-2.1-or-later
# See "Ansible" in quptime-git(7).
# The URL of a release. If it is empty, the host's apt sources are used.
quptime_repository: ""
# Your verified copy of the release's quptime.asc.
quptime_repository_key: quptime.asc
# The packages to install.
quptime_packages: [quptime]
# The inventory group of the cluster.
quptime_group: quptime
# The name, the address and the peer port of a new node.
quptime_name: "{{ inventory_hostname_short }}"
quptime_address: "{{ ansible_host | default(inventory_hostname) }}"
quptime_port: 9901
# A directory on the controller that is applied, if any.
quptime_config: ""
