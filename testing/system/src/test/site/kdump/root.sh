#!/bin/sh
# Makes a root file system with Debian's kernel, its headers and kdump-tools.
#
#   root.sh DIRECTORY        keeps a finished one

# The kernel for clouds has fewer drivers, so it boots faster. The initrds get only the modules for the disk.
# No fence agent is needed, so kdump-tools takes their place in the list of packages.
# shellcheck disable=SC2016
FENCE_AGENTS=kdump-tools exec sh "$(dirname "$0")/../debian-root.sh" "$1" \
    --include=linux-image-cloud-amd64,linux-headers-cloud-amd64,make,makedumpfile,systemd-sysv,udev,kmod,zstd \
    --setup-hook='mkdir -p "$1/etc/initramfs-tools/conf.d"' \
    --setup-hook='echo MODULES=list > "$1/etc/initramfs-tools/conf.d/few"' \
    --setup-hook='printf "%s\n" virtio_pci virtio_blk > "$1/etc/initramfs-tools/modules"'
