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
# The nodes that a patch upgrades.
_quorate_patched: >-
  {{ _quorate_plans | selectattr('restart') | map(attribute='name') | list if not _quorate_checking else [] }}

# This node runs all tasks that concern the whole cluster, so a failure of one ends the rest.
_quorate_coordinator: "{{ (_quorate_running + _quorate_hosts) | first }}"

# ansible_check_mode is false if a play or a block has asked for check mode.
_quorate_checking: "{{ _quorate_probe is skipped }}"
_quorate_dry_run: "{{ ['--dry-run'] if _quorate_checking else [] }}"

# The hosts of the group, and their names in the cluster.
_quorate_arbiters: >-
  {{ groups[quorate_group] | zip(groups[quorate_group] | map('extract', hostvars)
     | map(attribute='quorate_arbiter', default='no') | map('bool')) | selectattr('1') | map('first') | list }}
_quorate_nodes: "{{ groups[quorate_group] | reject('in', _quorate_arbiters) | sort }}"
_quorate_name_of: >-
  {%- set names = {} -%}
  {%- for host in groups[quorate_group] -%}
  {%- set _ = names.update({host: hostvars[host].quorate_node_name | default(host)}) -%}
  {%- endfor -%}
  {{ names }}
_quorate_host_of: "{{ dict(_quorate_name_of.values() | zip(_quorate_name_of.keys())) }}"

_quorate_arbiter_options: >-
  {{ ['--arbiter'] | product(_quorate_arbiters | map('extract', _quorate_name_of)) | map('join', '=') | list }}
_quorate_link_options: >-
  {%- set options = [] -%}
  {%- for host in _quorate_nodes if hostvars[host].quorate_altname is defined -%}
  {%- set _ = options.append('--altname=' ~ _quorate_name_of[host] ~ '=' ~ hostvars[host].quorate_altname) -%}
  {%- endfor -%}
  {{ options }}
_quorate_setup: >-
  {{ quorate_setup_options + _quorate_arbiter_options + _quorate_link_options
     + (['--watchdog'] if quorate_watchdog | bool else [])
     + ['--', quorate_cluster_name] + _quorate_nodes | map('extract', _quorate_name_of) | list }}
_quorate_devices: >-
  {{ quorate_fence_devices or ({} if quorate_fence_device is undefined else {'power': quorate_fence_device
     | combine({'password': quorate_fence_password} if quorate_fence_password else {})}) }}
_quorate_relay_command: [sh, "{{ _quorate_relay.path }}/relay.sh", "{{ _quorate_relay.path }}"]

_quorate_generated: "{{ quorate_config_template == 'default.conf.j2' }}"
_quorate_template: "{{ 'generated.conf.j2' if _quorate_generated else quorate_config_template }}"
_quorate_config: "{{ lookup('ansible.builtin.template', _quorate_template) }}"

# The last release, from which a cluster can be upgraded node by node.
_quorate_oldest: 0.6.0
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
