#!/bin/sh
# The boot of a node: what systemd-tmpfiles would create, and then the daemons.
for pair in postgres:postgresql mysql:mysqld redis:redis; do
    ! id "${pair%:*}" > /dev/null 2>&1 || install -d -o "${pair%:*}" "/run/${pair#*:}"
done
for daemon in ccsd cman fenced rgmanager; do
    "/etc/init.d/$daemon" start || exit 1
done
