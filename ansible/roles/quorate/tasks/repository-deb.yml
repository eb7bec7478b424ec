---
- name: Write the repository's key
  ansible.builtin.copy:
    dest: /etc/apt/keyrings/quorate.asc
    content: "{{ quorate_repository_key | trim }}\n"
    mode: "0644"

- name: Add the apt repository
  ansible.builtin.copy:
    dest: /etc/apt/sources.list.d/quorate.list
    content: |
      deb [signed-by=/etc/apt/keyrings/quorate.asc] {{ quorate_repository_url.rstrip('/') }}/apt stable main
    mode: "0644"
