---
galaxy_info:
  role_name: quorate
  namespace: quorate
  author: The Quorate project
  description: Installs, configures and upgrades a Quorate cluster.
  license: Apache-2.0
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [all]
dependencies: []
