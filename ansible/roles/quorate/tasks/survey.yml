---
- name: Check the variables
  ansible.builtin.assert:
    that: item.holds
    fail_msg: "{{ item.otherwise }}"
    quiet: true
  loop:
    - holds: "{{ inventory_hostname in groups[quorate_group] | default([]) }}"
      otherwise: "{{ inventory_hostname }} is not in the group {{ quorate_group }}; add it, or set quorate_group."
    - holds: "{{ quorate_version | string is match('[0-9]+([.][0-9]+)+-[0-9]')
        and quorate_version is version(_quorate_oldest, '>=') }}"
      otherwise: quorate_version must be {{ _quorate_oldest }}-1 or later, and include the release after the hyphen.
    - holds: "{{ (quorate_package_dir | length > 0) != (quorate_repository_url | length > 0) }}"
      otherwise: Set either quorate_package_dir or quorate_repository_url.
    - holds: "{{ quorate_repository_url | length == 0 or 'BEGIN PGP PUBLIC KEY' in quorate_repository_key }}"
      otherwise: quorate_repository_key must be the text of the repository's armored public key.
    - holds: "{{ not _quorate_generated or _quorate_devices | length > 0 or '--watchdog' in _quorate_setup }}"
      otherwise: Set quorate_fence_device, quorate_fence_devices or quorate_watchdog; check their spelling.
  loop_control:
    label: variables

# The tasks that use the result hide their errors along with its passwords. This one shows only errors.
- name: Check that the template can be rendered
  ansible.builtin.assert:
    that: >-
      (query('ansible.builtin.template', 'print-options.j2', 'fence-options.j2') if _quorate_generated
       else _quorate_config) | length > 0
    fail_msg: "{{ quorate_config_template }} is empty."
    quiet: true

- name: Find out whether this is check mode
  ansible.builtin.command: "true"
  register: _quorate_probe
  changed_when: false

- name: Read the node's state
  ansible.builtin.command:
    cmd: sh
    stdin: "{{ lookup('ansible.builtin.file', 'state.sh') }}"
  register: _quorate_read
  check_mode: false
  changed_when: false

- name: Note the state
  ansible.builtin.set_fact:
    _quorate_hosts: "{{ ansible_play_batch | reject('in', _quorate_arbiters) | list }}"
    _quorate_state: "{{ _quorate_read.stdout | from_json | combine({'name': inventory_hostname}) }}"

- name: Check that the run has a running node, or all nodes
  ansible.builtin.assert:
    that: _quorate_running | length > 0 or groups[quorate_group] is subset(ansible_play_batch)
    fail_msg: >-
      The cluster runs on no node of this run, and can be started only on all nodes together. Include a node on which it
      runs, or all of the group {{ quorate_group }}; see --limit and serial.
    quiet: true

- name: Plan the node's packages
  vars:
    _quorate_format: "{{ _quorate_formats[_quorate_state.format] }}"
    _quorate_current: >-
      {{ _quorate_state.versions | dict2items | selectattr('value', 'eq', quorate_version) | map(attribute='key')
         | list }}
    _quorate_needed: >-
      {{ ['quorate-arbiter'] + quorate_packages | intersect(['quorate-runtime'])
         if inventory_hostname in _quorate_arbiters else quorate_packages }}
    _quorate_missing: >-
      {{ _quorate_needed | union(_quorate_state.versions | list) | difference(_quorate_current) | sort }}
    _quorate_names: >-
      {{ [quorate_package_dir ~ '/'] | product(_quorate_missing, _quorate_format.file_endings) | map('join') | list }}
  ansible.builtin.set_fact:
    _quorate_plan:
      name: "{{ inventory_hostname }}"
      format: "{{ _quorate_format }}"
      packages: "{{ _quorate_missing }}"
      files: "{{ query('ansible.builtin.fileglob', *_quorate_names) if quorate_package_dir else [] }}"
      at_once: "{{ not _quorate_state.member and _quorate_missing | length > 0 }}"
      in_turn: "{{ _quorate_state.member and (_quorate_missing | length > 0 or _quorate_state.stale) }}"
      restart: "{{ _quorate_state.member and ('quorate' in _quorate_missing or _quorate_state.stale) }}"
      # Check mode installs nothing, so it has only the commands of the installed release.
      has_commands: >-
        {{ not _quorate_checking or _quorate_state.versions.quorate | default('0') is version(_quorate_oldest, '>=') }}

- name: Check that the package files exist
  ansible.builtin.assert:
    that: _quorate_plan.files | length == _quorate_plan.packages | length
    fail_msg: >-
      {{ quorate_package_dir }} must have one file of version {{ quorate_version }} for
      {{ _quorate_state.architecture }} for each of {{ _quorate_plan.packages | join(', ') }}.
    quiet: true
  when: quorate_package_dir | length > 0

- name: Show the plan
  vars:
    _quorate_steps: >-
      {{ (['install ' ~ _quorate_plan.packages | join(', ') ~ ' ' ~ quorate_version] if _quorate_plan.packages else [])
         + (['start the cluster software'] if inventory_hostname in _quorate_idle else [])
         + (['move the services away, and restart the daemons'] if _quorate_plan.restart else []) }}
  ansible.builtin.debug:
    msg: "{{ _quorate_steps }}"
  when: _quorate_steps | length > 0
  changed_when: _quorate_checking
