---
# Has quorate setup print cluster.conf. The fence parameters go by its input, since every user can read a command line.
- name: Generate cluster.conf
  vars:
    _quorate_options: "{{ lookup('ansible.builtin.template', 'fence-options.j2') | default('', true) }}"
  ansible.builtin.command:
    argv: >-
      {{ ['quorate', 'setup', '--print', '--fence-option-file', '/dev/stdin']
         + lookup('ansible.builtin.template', 'print-options.j2').splitlines() | select | list + _quorate_setup }}
    stdin: "{{ _quorate_options }}\n"
  environment:
    QUORATE_VERBATIM_OPTIONS: "1"
  register: _quorate_printed
  no_log: true
  check_mode: false
  changed_when: false
  failed_when: false

- name: Report why the variables describe no cluster
  ansible.builtin.fail:
    msg: "{{ _quorate_printed.stderr_lines }}"
  when: _quorate_printed.rc != 0
