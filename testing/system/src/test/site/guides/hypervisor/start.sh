#!/bin/sh
# Starts the sshd of the guides' libvirt host. Run it at a station of a site, in a mount namespace of its own.
set -eu

mkdir -p /run/hypervisor /run/sshd
cp "${0%/*}/virsh" /run/hypervisor
ssh-keygen -q -t ed25519 -N '' -f /run/hypervisor/key
# A login must neither read this machine's settings nor write to its records.
mount --bind /run/hypervisor /usr/local/bin
mount -t tmpfs -o mode=700 root /root
mount -t tmpfs log /var/log

ip address add 192.168.100.11/24 dev eth0
/usr/sbin/sshd -f /dev/null -h /run/hypervisor/key -o ListenAddress=192.168.100.11 -o PidFile=none \
    -o AuthorizedKeysFile=/run/quorate-site/ground/shared/authorized_keys -o StrictModes=no \
    -o PasswordAuthentication=no -o KexAlgorithms=curve25519-sha256
