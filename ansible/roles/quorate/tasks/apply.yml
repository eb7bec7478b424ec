---
- name: Generate cluster.conf
  ansible.builtin.include_tasks: generate.yml
  when: _quorate_generated and _quorate_plan.has_commands

- name: Check the services
  ansible.builtin.import_tasks: keep-services.yml
  when: _quorate_plan.has_commands

# The template is meant to replace all services.
- name: Run quorate config apply
  ansible.builtin.command:
    argv: >-
      {{ ['quorate', 'config', 'apply', '-', '--json'] + _quorate_dry_run
         + (['--force'] if quorate_force_config | bool else [])
         + (['--override', 'later-changes'] if quorate_version is version('0.7.0', '>=')
            and not (_quorate_dry_run and _quorate_plan.packages) else []) }}
    stdin: "{{ _quorate_config }}"
    stdin_add_newline: false
  when: _quorate_plan.has_commands
  register: _quorate_apply
  no_log: true
  check_mode: false
  changed_when: false
  failed_when: false

# The command's input has the passwords, but its output leaves them out.
- name: Report the effect of cluster.conf
  ansible.builtin.assert:
    that: _quorate_apply.rc == 0
    success_msg: "{{ _quorate_apply.stderr_lines }}"
    fail_msg: "{{ _quorate_apply.stderr_lines }}"
  when: _quorate_plan.has_commands
  register: _quorate_applied
  changed_when: _quorate_apply.rc == 0 and (_quorate_apply.stdout | from_json).changed

- name: Say that the installed release cannot predict the effect of cluster.conf
  ansible.builtin.debug:
    msg: After the upgrade, cluster.conf is replaced if it differs from the template.
  when: not _quorate_plan.has_commands
