---
# meta/argument_specs.yml describes all variables.
quorate_group: quorate
quorate_packages: [quorate, quorate-agents, quorate-runtime]
quorate_package_dir: ""
quorate_repository_url: ""
quorate_repository_key: ""
quorate_config_template: default.conf.j2
quorate_fence_password: ""
quorate_fence_devices: {}
quorate_fence_methods: []
quorate_watchdog: false
quorate_open_firewall: false
quorate_two_node: false
quorate_services: ""
quorate_setup_options: []
quorate_force_config: false
quorate_check_attempts: 60
