---
argument_specs:
  main:
    short_description: Install, configure and upgrade a Quorate cluster
    options:
      quorate_cluster_name:
        description: The cluster's name.
        required: true
      quorate_version:
        description: The packages' version and release, such as 0.7.0-1. Changing it upgrades the cluster.
        required: true
      quorate_group:
        description: The inventory group of all nodes.
      quorate_node_name:
        description: Each host's name in the cluster. By default it is the inventory name.
      quorate_altname:
        description: Each node's name on the second link.
      quorate_arbiter:
        description: Whether this host of the group is the arbiter instead of a node.
        type: bool
      quorate_watchdog:
        description: Whether each node fences itself by its watchdog.
        type: bool
      quorate_open_firewall:
        description: Whether the cluster's ports are opened on the machines that the role sets up.
        type: bool
      quorate_packages:
        description: The packages to install. Other packages of Quorate are upgraded where they are installed.
        type: list
        elements: str
      quorate_package_dir:
        description: A directory on the control machine that holds the package files.
      quorate_repository_url:
        description: The address of the repositories, without /apt or /rpm. It replaces quorate_package_dir.
      quorate_repository_key:
        description: The text of the armored public key that has signed the repositories.
      quorate_config_template:
        description: The template of cluster.conf.
      quorate_node_id:
        description: For the default template, each node's id. It must never change.
        type: int
      quorate_fence_device:
        description: For the default template, the fence agent and its parameters for all nodes.
        type: dict
      quorate_fence_target:
        description: For the default template, the fence parameters that select each node.
        type: dict
      quorate_fence_password:
        description: For the default template, the fence device's password.
        no_log: true
      quorate_fence_devices:
        description: Several fence devices by name, each with its agent and its parameters for all nodes.
        type: dict
        no_log: true
      quorate_fence_targets:
        description: For each of those devices, the fence parameters that select each node.
        type: dict
      quorate_fence_methods:
        description: The alternatives in order. Each is the name of a device, or a list of those that fence together.
        type: list
      quorate_two_node:
        description: For the default template, whether the cluster is in two-node mode.
        type: bool
      quorate_services:
        description: For the default template, the XML inside the element rm.
      quorate_setup_options:
        description: Further arguments of quorate setup, such as --token.
        type: list
        elements: str
      quorate_force_config:
        description: Whether cluster.conf is applied with --force.
        type: bool
      quorate_check_attempts:
        description: How often quorate check is asked, 5 s apart, before the role gives up on the cluster being well.
        type: int
