---
# Exit status 5 means that the node runs, but the cluster is not known to have settled. The next check decides.
- name: Run quorate start
  ansible.builtin.command: quorate start
  delegate_to: "{{ _quorate_node }}"
  register: _quorate_start
  changed_when: true
  failed_when: _quorate_start.rc not in [0, 5]
