---
# Reports the problems that _quorate_node sees. With _quorate_must_be_well, it waits for their end, or fails.
- name: Check the cluster
  vars:
    # Releases differ from the first upgraded node to the last. An accepted warning is a notice.
    _quorate_problems: >-
      {{ (_quorate_health.stdout | from_json).problems | rejectattr('severity', 'eq', 'notice')
         | rejectattr('kind', 'eq', 'release-differs') | map(attribute='title') | list
         if _quorate_health.stdout is match('[{]') else ['quorate check does not work'] }}
  block:
    # The causes of problems may quote a resource agent, and so a password.
    - name: Run quorate check
      ansible.builtin.command: quorate check --json --timeout 10
      delegate_to: "{{ _quorate_node }}"
      register: _quorate_health
      until: >-
        _quorate_problems | length == 0 or not _quorate_must_be_well
        or _quorate_health.attempts >= quorate_check_attempts | int
      retries: "{{ [quorate_check_attempts | int, 1] | max }}"
      delay: 5
      no_log: true
      check_mode: false
      changed_when: false
      failed_when: false

    - name: Report the cluster's problems
      vars:
        _quorate_verdict: >-
          The cluster is not well: {{ _quorate_problems | join('; ') }}. Run 'quorate check' on {{ _quorate_node }}.
      ansible.builtin.assert:
        that: not _quorate_must_be_well
        success_msg: "{{ _quorate_verdict }}"
        fail_msg: "{{ _quorate_verdict }}"
      when: _quorate_problems | length > 0
