# SPDX-License-Identifier: LGPL-2.1-or-later
# Also asks the hosts outside --limit. Otherwise a new host would create a second cluster.
- name: Find the nodes
  ansible.builtin.stat:
    path: /etc/quptime/node.yaml
    get_checksum: false
  delegate_to: "{{ item }}"
  loop: "{{ groups[quptime_group] }}"
  ignore_unreachable: true # has no effect with run_once
  register: quptime_found

- name: Choose the node that invites the others
  vars:
    members: "{{ quptime_found.results | selectattr('stat', 'defined') | selectattr('stat.exists')
                 | map(attribute='item') | list }}"
  ansible.builtin.set_fact:
    quptime_members: "{{ members }}"
    quptime_first: "{{ (members + ansible_play_batch) | first }}"
    quptime_options:
      - --name={{ quptime_name }}
      - --advertise={{ '[%s]' % quptime_address if ':' in quptime_address else quptime_address }}:{{ quptime_port }}
      - --port={{ quptime_port }}

- name: Check that no cluster is overlooked
  ansible.builtin.assert:
    that: quptime_members | length > 0 or quptime_found.results | rejectattr('stat', 'defined') | list | length == 0
    fail_msg: A host does not answer and may already have a cluster. Start it, or remove it from the group.
    quiet: true

- name: Create the cluster
  when: quptime_members | length == 0 and inventory_hostname == quptime_first and not ansible_check_mode
  # The output has the cluster secret.
  ansible.builtin.shell: quctl init {{ quptime_options | map('quote') | join(' ') }} >/dev/null
  changed_when: true

- name: Wait for a quorum
  ansible.builtin.command: quctl status --quiet --check quorum
  delegate_to: "{{ quptime_first }}"
  run_once: true
  register: quptime_quorum
  until: quptime_quorum.rc == 0
  retries: 30
  delay: 1
  changed_when: false
  when: not ansible_check_mode

- name: Add the other nodes
  when: inventory_hostname not in quptime_members + [quptime_first] and not ansible_check_mode
  block:
    - name: Create an invitation
      ansible.builtin.command: quctl node invite --quiet --for 15m
      delegate_to: "{{ quptime_first }}"
      register: quptime_invitation
      changed_when: true
      no_log: true

    - name: Join the cluster
      ansible.builtin.command:
        argv: "{{ ['quctl', 'join', '-'] + quptime_options }}"
        stdin: "{{ quptime_invitation.stdout }}"
      throttle: 1
      register: quptime_joined
      changed_when: true
      no_log: true
  rescue:
    - name: Show the error without the token
      ansible.builtin.fail:
        msg: "{{ quptime_joined.stderr | default(quptime_invitation.stderr) }}"
