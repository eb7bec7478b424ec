---
# The check also waits for the patch of an interrupted run.
- name: Make sure that the cluster is well
  ansible.builtin.import_tasks: check.yml
  vars:
    _quorate_node: "{{ inventory_hostname }}"
    _quorate_must_be_well: true

- name: Prepare the command of each node
  ansible.builtin.include_tasks: install.yml
  vars:
    _quorate_later: true
  loop: "{{ _quorate_patched }}"
  loop_control:
    loop_var: _quorate_node

- name: Start the patch
  ansible.builtin.include_tasks: relay.yml
  vars:
    _quorate_arguments: >-
      {{ ['node', 'patch', '--force', '--no-wait', '--timeout', ([quorate_check_attempts | int, 1] | max * 5) | string]
         + ['--node'] | product(_quorate_patched | map('extract', _quorate_name_of)) | map('join', '=') | list
         + ['--', 'sh ' ~ _quorate_download_dir ~ '/upgrade.sh'] }}

- name: Follow the patch
  ansible.builtin.command: quorate node patch --continue --quiet
  changed_when: true
