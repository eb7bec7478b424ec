---
- name: Generate cluster.conf
  ansible.builtin.include_tasks: generate.yml
  when: _quorate_generated and _quorate_plan.has_commands

- name: Run ccs_config_validate
  ansible.builtin.command:
    cmd: ccs_config_validate -q -f /dev/stdin
    stdin: "{{ _quorate_config }}"
  register: _quorate_validation
  no_log: true
  check_mode: false
  changed_when: false
  failed_when: false

- name: Report the errors of cluster.conf
  ansible.builtin.fail:
    msg: "{{ _quorate_validation.stdout_lines + _quorate_validation.stderr_lines }}"
  when: _quorate_validation.rc != 0
