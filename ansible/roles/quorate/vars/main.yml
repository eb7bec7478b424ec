---
# The facts that tasks/survey.yml has set on each node of this run, and the nodes' names by those facts.
_quorate_states: "{{ _quorate_hosts | map('extract', hostvars, '_quorate_state') | list }}"
_quorate_plans: "{{ _quorate_hosts | map('extract', hostvars, '_quorate_plan') | list }}"
_quorate_running: "{{ _quorate_states | selectattr('running') | map(attribute='name') | list }}"
_quorate_idle: "{{ _quorate_states | rejectattr('running') | map(attribute='name') | list }}"
_quorate_stopped: >-
  {{ _quorate_states | rejectattr('running') | selectattr('has_key') | selectattr('has_config') | map(attribute='name')
     | list }}
_quorate_new: "{{ _quorate_idle | reject('in', _quorate_stopped) | list }}"
_quorate_outdated: "{{ _quorate_plans | selectattr('in_turn') | map(attribute='name') | list }}"

# This node runs all tasks that concern the whole cluster, so a failure of one ends the rest.
_quorate_coordinator: "{{ (_quorate_running + _quorate_hosts) | first }}"

# ansible_check_mode is false if a play or a block has asked for check mode.
_quorate_checking: "{{ _quorate_probe is skipped }}"
_quorate_dry_run: "{{ ['--dry-run'] if _quorate_checking else [] }}"

_quorate_config: "{{ lookup('ansible.builtin.template', quorate_config_template) }}"

# The first release that has "quorate config", "quorate node", "quorate start" and "quorate stop".
_quorate_oldest: 0.4.0
_quorate_download_dir: /var/cache/quorate-ansible

_quorate_formats:
  deb:
    separator: "="
    file_endings:
      - _{{ quorate_version }}_all.deb
      - _{{ quorate_version }}_{{ _quorate_state.architecture }}.deb
    refresh: [apt-get, update]
    # Without --no-remove, apt would remove Pacemaker, or any other package that is in the way.
    install: [apt-get, install, --yes, --no-remove, --allow-downgrades, --option=Dpkg::Options::=--force-confold,
              --option=DPkg::Lock::Timeout=300]
  rpm:
    separator: "-"
    file_endings:
      - -{{ quorate_version }}.noarch.rpm
      - -{{ quorate_version }}.{{ _quorate_state.architecture }}.rpm
    refresh: [dnf, --assumeyes, --refresh, makecache]
    install: [dnf, --assumeyes, install]
