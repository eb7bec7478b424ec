---
- name: Make sure that the cluster is well
  ansible.builtin.import_tasks: check.yml
  vars:
    _quorate_must_be_well: true

# An installation restarts nothing. It comes first, because the installed release may lack "quorate stop".
- name: Install the packages
  ansible.builtin.include_tasks: install.yml
  when: hostvars[_quorate_node]._quorate_plan.packages | length > 0 and not _quorate_checking

- name: Restart the daemons
  when: hostvars[_quorate_node]._quorate_plan.restart and hostvars[_quorate_node]._quorate_plan.has_commands
  block:
    # It moves the services away, and refuses if one would stay down or quorum would be lost. A drain would add
    # nothing to that, and an interrupted run would leave one behind that looks like an administrator's.
    - name: Run quorate stop
      ansible.builtin.command:
        argv: "{{ ['quorate', 'stop'] + _quorate_dry_run }}"
      delegate_to: "{{ _quorate_node }}"
      check_mode: false
      changed_when: true

    - name: Start the node again
      ansible.builtin.include_tasks: start.yml
      when: not _quorate_checking
