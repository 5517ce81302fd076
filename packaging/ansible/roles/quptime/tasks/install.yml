# SPDX-License-Identifier: LGPL-2.1-or-later
- name: Add the repository
  when: quptime_repository | length > 0
  block:
    - name: Install the key of the repository
      ansible.builtin.copy:
        src: "{{ quptime_repository_key }}"
        dest: /etc/apt/keyrings/quptime.asc
        mode: "0644"

    - name: Add the apt source
      ansible.builtin.apt_repository:
        repo: deb [signed-by=/etc/apt/keyrings/quptime.asc] {{ quptime_repository }} ./
        filename: quptime

- name: Install the packages
  ansible.builtin.apt:
    name: "{{ quptime_packages }}"
  when: quptime_packages | length > 0

- name: Start the service
  ansible.builtin.systemd:
    name: quptime
    enabled: true
    state: started
