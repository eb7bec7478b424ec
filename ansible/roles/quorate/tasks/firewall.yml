---
- name: Open the firewall
  ansible.builtin.include_tasks: relay.yml
  vars:
    _quorate_arguments: >-
      {{ ['open-firewall'] + _quorate_arbiter_options + _quorate_idle | map('extract', _quorate_name_of) | list }}
  when: quorate_open_firewall | bool and _quorate_idle | length > 0 and not _quorate_checking
