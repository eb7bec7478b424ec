---
# Installs the planned packages on _quorate_node. It calls apt-get and dnf itself, because the packages require each
# other's exact version, and the module apt cannot install files in one transaction with their dependencies.
# With _quorate_later, it only leaves a script that does this and restarts the daemons.
- name: Install the packages
  delegate_to: "{{ _quorate_node }}"
  vars:
    _quorate_wanted: "{{ hostvars[_quorate_node]._quorate_plan }}"
    _quorate_now: "{{ not _quorate_later | default(false) }}"
    _quorate_copies: >-
      {{ [_quorate_download_dir] | product(_quorate_wanted.files | map('basename')) | map('join', '/') | list }}
    _quorate_versions: >-
      {{ _quorate_wanted.packages | product([quorate_version]) | map('join', _quorate_wanted.format.separator) | list }}
    _quorate_install: "{{ _quorate_wanted.format.install + (_quorate_copies or _quorate_versions) }}"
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
      when: _quorate_wanted.packages | length > 0
      changed_when: false

    - name: Run the package manager
      ansible.builtin.command:
        argv: "{{ _quorate_install }}"
      environment:
        DEBIAN_FRONTEND: noninteractive
      when: _quorate_now
      changed_when: true

    - name: Remove the package files
      ansible.builtin.file:
        path: "{{ _quorate_download_dir }}"
        state: absent
      when: _quorate_now and _quorate_wanted.files | length > 0

    - name: Make the folder for the script
      ansible.builtin.file:
        path: "{{ _quorate_download_dir }}"
        state: directory
        mode: "0755"
      when: not _quorate_now

    # Exit status 5 means that the node runs, but the cluster is not known to have settled. The patch waits for that.
    - name: Write the script
      ansible.builtin.copy:
        dest: "{{ _quorate_download_dir }}/upgrade.sh"
        content: |
          set -e
          export DEBIAN_FRONTEND=noninteractive
          {{ _quorate_install | map('quote') | join(' ') if _quorate_wanted.packages else ':' }}
          rm -r {{ _quorate_download_dir }}
          quorate stop
          quorate start || [ $? = 5 ]
        mode: "0600"
      when: not _quorate_now
