---
# The nodes that need a restart are one patch. Check mode, and a release whose patch needs a terminal, take them here.
- name: Upgrade the nodes that the patch leaves out
  ansible.builtin.include_tasks: upgrade-node.yml
  loop: "{{ _quorate_outdated | reject('in', _quorate_patched) | list }}"
  loop_control:
    loop_var: _quorate_node

- name: Upgrade the other nodes by a patch
  ansible.builtin.include_tasks: patch.yml
  when: _quorate_patched | length > 0

- name: Make sure that the cluster is well after the last node
  ansible.builtin.import_tasks: check.yml
  vars:
    _quorate_node: "{{ inventory_hostname }}"
    _quorate_must_be_well: true
