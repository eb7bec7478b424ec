---
# meta/argument_specs.yml describes all variables.
quorate_group: quorate
quorate_packages: [quorate, quorate-agents, quorate-runtime]
quorate_package_dir: ""
quorate_repository_url: ""
quorate_repository_key: ""
quorate_config_template: default.conf.j2
quorate_fence_password: ""
quorate_two_node: false
quorate_services: ""
quorate_setup_options: []
quorate_force_config: false
quorate_check_attempts: 60
