---
- name: Prepare all nodes at once
  any_errors_fatal: true
  block:
    - name: Find out what is to do
      ansible.builtin.import_tasks: survey.yml

    - name: Add the repository
      ansible.builtin.include_tasks: repository-{{ _quorate_state.format }}.yml
      when: quorate_repository_url | length > 0

    - name: Install on the nodes whose daemons do not run
      ansible.builtin.include_tasks: install.yml
      vars:
        _quorate_node: "{{ inventory_hostname }}"
      when: _quorate_plan.at_once and not _quorate_checking

- name: Change the cluster from one node
  ansible.builtin.include_tasks: cluster.yml
  when: inventory_hostname == _quorate_coordinator

- name: End the play on all nodes if that has failed
  ansible.builtin.fail:
    msg: The role has failed on {{ _quorate_coordinator }}; see above.
  when: _quorate_coordinator not in ansible_play_batch
