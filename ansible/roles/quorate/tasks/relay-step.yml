---
# Steps and results hold the cluster key.
- name: Run the step on its machines
  ansible.builtin.command:
    cmd: sh
    stdin: "{{ _quorate_request.program }}"
  delegate_to: "{{ _quorate_host_of[_quorate_request.node] | default(_quorate_request.node) }}"
  loop: "{{ (_quorate_next.stdout | from_json).requests }}"
  loop_control:
    loop_var: _quorate_request
  register: _quorate_step
  no_log: true
  ignore_unreachable: true
  changed_when: false
  failed_when: false

- name: Return the results
  ansible.builtin.command:
    argv: "{{ _quorate_relay_command + ['answer'] }}"
    stdin: |
      {% for result in _quorate_step.results %}
      {{ result.rc | default(255) }}:{{ result.stdout | default('') | b64encode }}:
      {{- result.stderr | default(result.msg | default('')) | b64encode }}
      {% endfor %}
  register: _quorate_next
  no_log: true
  changed_when: false

- name: Go on with the next step
  ansible.builtin.include_tasks: relay-step.yml
  when: "'requests' in _quorate_next.stdout | from_json"
