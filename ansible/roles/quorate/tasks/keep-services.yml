---
# Fails if the template would remove services because quorate_services has no value.
- name: Protect the services from a missing variable
  # hostvars has the inventory's variables, but not the role's defaults. The lookup shows whether the template reads it.
  when:
    - quorate_services | default('', true) | trim | length == 0
    - hostvars[inventory_hostname].quorate_services | default(none) != ''
    - lookup('ansible.builtin.template', _quorate_template, template_vars={'quorate_services':'<service/>'})
      != _quorate_config
  block:
    - name: Read the active cluster.conf
      ansible.builtin.command: quorate config show
      register: _quorate_active
      no_log: true
      check_mode: false
      changed_when: false

    - name: Check that no service is removed
      vars:
        _quorate_pattern: (?s)<!--.*?-->|<(?:service|vm)\b[^>]*?\sname\s*=\s*["']([^"']+)
        _quorate_removed: >-
          {{ _quorate_active.stdout | regex_findall(_quorate_pattern) | select | list
             | difference(_quorate_config | regex_findall(_quorate_pattern)) }}
      ansible.builtin.assert:
        that: _quorate_removed | length == 0
        fail_msg: >-
          quorate_services has no value, so {{ quorate_config_template }} would remove
          {{ _quorate_removed | join(', ') }}. Check the spelling of your variables. If you mean it, set
          quorate_services to '<!-- none -->'.
        quiet: true
