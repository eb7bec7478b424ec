---
- name: Write the repository's key
  ansible.builtin.copy:
    dest: /etc/pki/rpm-gpg/RPM-GPG-KEY-quorate
    content: "{{ quorate_repository_key | trim }}\n"
    mode: "0644"

- name: Add the dnf repository
  ansible.builtin.yum_repository:
    name: quorate
    description: Quorate
    baseurl: "{{ quorate_repository_url.rstrip('/') }}/rpm/$basearch"
    gpgkey: file:///etc/pki/rpm-gpg/RPM-GPG-KEY-quorate
    gpgcheck: true
    repo_gpgcheck: true
