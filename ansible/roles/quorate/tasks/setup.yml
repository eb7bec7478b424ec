---
- name: Set up the cluster
  block:
    - name: Write the first cluster.conf
      ansible.builtin.copy:
        dest: /etc/cluster/cluster.conf
        content: "{{ _quorate_config }}"
        mode: "0600"
        force: false
      when: _quorate_states | selectattr('has_config') | list | length == 0
      register: _quorate_first
      no_log: true
      diff: false

    - name: Open the firewall
      ansible.builtin.import_tasks: firewall.yml

    - name: Run quorate setup
      ansible.builtin.include_tasks: relay.yml
      vars:
        _quorate_arguments: "{{ ['setup'] + _quorate_setup }}"
  always:
    # setup writes the key only after all of its checks. The next run must be free to write a corrected file.
    - name: Take cluster.conf back if setup has refused the nodes
      ansible.builtin.command:
        cmd: unlink /etc/cluster/cluster.conf
        creates: /etc/cluster/authkey
      when: _quorate_first is changed
