# SPDX-License-Identifier: LGPL-2.1-or-later
# A new directory for each run has no leftovers of deleted files.
- name: Apply the files on one node
  delegate_to: "{{ quptime_first }}"
  run_once: true
  check_mode: false
  block:
    - name: Create a private directory
      ansible.builtin.tempfile:
        path: /run
        state: directory
      register: quptime_directory
      changed_when: false

    - name: Copy the files
      ansible.builtin.copy:
        src: "{{ quptime_config }}/"
        dest: "{{ quptime_directory.path }}/"
        mode: "0600"
      diff: false
      changed_when: false

    - name: Replace the configuration
      ansible.builtin.command:
        cmd: quctl config apply --replace {{ '--dry-run' if ansible_check_mode else '' }} .
        chdir: "{{ quptime_directory.path }}"
        stdin: "no" # a pipe, so that quctl does not ask on the terminal of ssh
      register: quptime_applied
      changed_when: quptime_applied.rc == 5
      failed_when: quptime_applied.rc not in [0, 5]

    - name: Show the changes
      ansible.builtin.debug:
        var: quptime_applied.stdout_lines
      when: quptime_applied is changed

    - name: Show the warnings
      ansible.builtin.debug:
        var: quptime_applied.stderr_lines
      when: quptime_applied.stderr_lines | length > 0
  always:
    - name: Remove the directory
      ansible.builtin.file:
        path: "{{ quptime_directory.path }}"
        state: absent
      when: quptime_directory.path is defined
      changed_when: false
