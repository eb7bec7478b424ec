---
# Installs the planned packages on _quorate_node. It calls apt-get and dnf itself, because the packages require each
# other's exact version, and the module apt cannot install files in one transaction with their dependencies.
- name: Install the packages
  delegate_to: "{{ _quorate_node }}"
  vars:
    _quorate_wanted: "{{ hostvars[_quorate_node]._quorate_plan }}"
  block:
    - name: Copy the package files
      ansible.builtin.copy:
        src: "{{ _quorate_file }}"
        dest: "{{ _quorate_download_dir }}/"
        mode: "0644"
        directory_mode: "0755"
      diff: false
      loop: "{{ _quorate_wanted.files }}"
      loop_control:
        loop_var: _quorate_file

    - name: Refresh the package lists
      ansible.builtin.command:
        argv: "{{ _quorate_wanted.format.refresh }}"
      changed_when: false

    - name: Run the package manager
      vars:
        _quorate_copies: >-
          {{ [_quorate_download_dir] | product(_quorate_wanted.files | map('basename')) | map('join', '/') | list }}
        _quorate_versions: >-
          {{ _quorate_wanted.packages | product([quorate_version]) | map('join', _quorate_wanted.format.separator)
             | list }}
      ansible.builtin.command:
        argv: "{{ _quorate_wanted.format.install + (_quorate_copies or _quorate_versions) }}"
      environment:
        DEBIAN_FRONTEND: noninteractive
      changed_when: true

    - name: Remove the package files
      ansible.builtin.file:
        path: "{{ _quorate_download_dir }}"
        state: absent
      when: _quorate_wanted.files | length > 0
