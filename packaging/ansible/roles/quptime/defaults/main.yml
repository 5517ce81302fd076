# SPDX-License-Identifier: LGPL-2.1-or-later
# See "Ansible" in quptime-git(7).
quptime_repository: ""
quptime_repository_key: quptime.asc
quptime_packages: [quptime]
quptime_group: quptime
quptime_name: "{{ inventory_hostname_short }}"
quptime_address: "{{ ansible_host | default(inventory_hostname) }}"
quptime_port: 9901
quptime_config: ""
