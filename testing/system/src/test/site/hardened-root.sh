#!/bin/sh
# Makes the root file system of the hardened machines, a Debian 13. Their /etc/boot does the hardening.
#
#   hardened-root.sh DIRECTORY [MMDEBSTRAP-OPTION...]

# The package with all fence agents would bring a gigabyte of cloud libraries.
export SUITE=trixie FENCE_AGENTS=fence-agents-ipmilan,fence-agents-bladecenter
exec sh "${0%/*}/debian-root.sh" "$@" --include=dbus,network-manager,sudo,libpam-runtime,lvm2,e2fsprogs
