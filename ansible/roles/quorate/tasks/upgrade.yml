---
# Every release has clustat. If it fails, the check before the first node says why.
- name: Find the nodes that run services
  ansible.builtin.command: clustat -x
  register: _quorate_clustat
  check_mode: false
  changed_when: false
  failed_when: false

# They come last, so that their services move to nodes that are upgraded already. That is the order of
# "quorate node patch", which the release that is being replaced may lack.
- name: Upgrade one node after the other
  vars:
    _quorate_owners: >-
      {{ _quorate_clustat.stdout | regex_findall(' owner="([^"]*)"') | select('in', _quorate_host_of)
         | map('extract', _quorate_host_of) | list }}
  ansible.builtin.include_tasks: upgrade-node.yml
  loop: >-
    {{ _quorate_outdated | reject('in', _quorate_owners) | list
       + _quorate_outdated | select('in', _quorate_owners) | list }}
  loop_control:
    loop_var: _quorate_node

- name: Make sure that the cluster is well after the last node
  ansible.builtin.import_tasks: check.yml
  vars:
    _quorate_node: "{{ inventory_hostname }}"
    _quorate_must_be_well: true
