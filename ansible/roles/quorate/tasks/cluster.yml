---
# Runs on the coordinator alone. The upgrade comes before cluster.conf and new nodes, which may need the new release.
- name: Validate cluster.conf before anything is changed by it
  ansible.builtin.include_tasks: validate.yml
  when: _quorate_running | length == 0 and _quorate_plan.has_commands

- name: Create or start the cluster
  ansible.builtin.include_tasks: setup.yml
  when: _quorate_running | length == 0 and not _quorate_checking

- name: Start the stopped nodes of a running cluster
  ansible.builtin.include_tasks: start.yml
  loop: "{{ _quorate_stopped if _quorate_running and not _quorate_checking else [] }}"
  loop_control:
    loop_var: _quorate_node

# Check mode has not started the stopped nodes, so it would find a problem that a real run does not have.
- name: Upgrade
  ansible.builtin.include_tasks: upgrade.yml
  when: _quorate_outdated | length > 0 and not (_quorate_checking and _quorate_stopped)

- name: Configure and check the running cluster
  when: _quorate_running | length > 0 or not _quorate_checking
  block:
    - name: Apply cluster.conf
      ansible.builtin.import_tasks: apply.yml

    # GFS2 and shared LVM need one more port. A mount that has failed for lack of it is tried again.
    - name: Open the firewall of the running nodes for the kernel's locks
      ansible.builtin.include_tasks: relay.yml
      vars:
        _quorate_arguments: "{{ ['open-firewall'] + _quorate_running | map('extract', _quorate_name_of) | list }}"
      when:
        - quorate_open_firewall | bool and not _quorate_checking
        - _quorate_running | length > 0 and _quorate_applied is changed
        - _quorate_config is search('<clusterfs|<dlm[^>]*kernel')

    - name: Open the firewall of the new nodes
      ansible.builtin.import_tasks: firewall.yml
      when: _quorate_running | length > 0 and _quorate_new | length > 0

    - name: Add the new nodes
      ansible.builtin.include_tasks: relay.yml
      vars:
        _quorate_arguments: [node, add, "{{ _quorate_name_of[_quorate_node] }}"]
      loop: "{{ _quorate_new if _quorate_running and not _quorate_checking else [] }}"
      loop_control:
        loop_var: _quorate_node

    # Only once, since devices lock an account after some wrong passwords. The next check reports the result.
    - name: Test the fence devices
      ansible.builtin.command: quorate check --now --timeout 10
      when: not _quorate_checking and (_quorate_idle | length > 0 or _quorate_applied is changed)
      no_log: true
      changed_when: false
      failed_when: false

    - name: Check the cluster
      ansible.builtin.import_tasks: check.yml
      vars:
        _quorate_node: "{{ inventory_hostname }}"
        _quorate_must_be_well: "{{ not _quorate_checking and _quorate_idle | length > 0 }}"
