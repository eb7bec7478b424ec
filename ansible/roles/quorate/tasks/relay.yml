---
# Runs quorate with _quorate_arguments. Ansible carries its steps to the machines, so they need no ssh between them.
- name: Make a folder for the relay
  ansible.builtin.tempfile:
    state: directory
    path: /run
    prefix: quorate-relay.
  register: _quorate_relay

- name: Relay the command
  block:
    - name: Copy the relay
      ansible.builtin.copy:
        src: relay.sh
        dest: "{{ _quorate_relay.path }}/"
        mode: "0600"
      diff: false

    - name: Start quorate {{ _quorate_arguments | first }}
      ansible.builtin.command:
        argv: "{{ _quorate_relay_command + ['start'] + _quorate_arguments }}"
      register: _quorate_next
      no_log: true
      changed_when: true

    - name: Carry out its steps
      ansible.builtin.include_tasks: relay-step.yml
      when: "'requests' in _quorate_next.stdout | from_json"
  always:
    - name: End the relay
      ansible.builtin.command:
        argv: "{{ _quorate_relay_command + ['end'] }}"
      register: _quorate_output
      changed_when: false

- name: Report the result of quorate {{ _quorate_arguments | first }}
  ansible.builtin.assert:
    that: (_quorate_next.stdout | from_json).status == 0
    success_msg: "{{ _quorate_output.stdout_lines }}"
    fail_msg: "{{ _quorate_output.stdout_lines }}"
