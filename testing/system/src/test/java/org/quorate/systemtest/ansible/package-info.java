/** The Ansible role, run by ansible-playbook against Debian machines. The tests know it by docs/ansible.md. */
package org.quorate.systemtest.ansible;
