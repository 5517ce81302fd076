# SPDX-License-Identifier: LGPL-2.1-or-later
- name: Check the inventory
  ansible.builtin.assert:
    that: quptime_group in group_names
    fail_msg: Put all nodes into the inventory group "{{ quptime_group }}", or set quptime_group.
    quiet: true

- name: Install quptime
  ansible.builtin.import_tasks: install.yml

- name: Form the cluster
  ansible.builtin.import_tasks: cluster.yml

- name: Apply the configuration
  ansible.builtin.import_tasks: config.yml
  when: quptime_config | length > 0 and (quptime_members | length > 0 or not ansible_check_mode)
