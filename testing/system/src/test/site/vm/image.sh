#!/bin/sh
# Makes the kernel, initrd and disk of the virtual machines, and prints what the installation says. Needs root.
#
#   image.sh DIRECTORY PACKAGES NETWORK INSTALL
#
# NETWORK is a folder with the files for systemd-networkd, and INSTALL the shell line that installs
# /usr/src/quorate/*.deb. That line runs here: in a machine, the start-up caches would take ten times as long.
set -eu
here=$(dirname "$(readlink -f "$0")")
if [ $$ != 1 ]; then
    set -- "$(readlink -m "$1")" "$(readlink -f "$2")" "$(readlink -f "$3")" "$4"
    # The initrd is made below, with few modules.
    sh "$here/../debian-root.sh" "$1/debian" \
        --include=linux-image-amd64,systemd-sysv,udev,dbus,kmod,libpam-runtime,ipmitool \
        --include=e2fsprogs,lvm2,open-iscsi,sg3-utils,postgresql \
        --include=nfs-kernel-server,drbd-utils,resource-agents,iputils-ping,gfs2-utils,lvm2-lockd \
        --include=fapolicyd,selinux-policy-default \
        --dpkgopt='path-exclude=/lib/modules/*/kernel/drivers/gpu/*' \
        --setup-hook='mkdir -p "$1/etc/initramfs-tools/conf.d"' \
        --setup-hook='echo MODULES=list > "$1/etc/initramfs-tools/conf.d/few"' >&2
    exec unshare --mount --net --pid --uts --ipc --fork --kill-child sh "$0" "$@"
fi

cd "$1"
rm -rf changes scratch merged disk.raw key key.pub
mkdir changes scratch merged
mount -t overlay -o lowerdir=debian,upperdir=changes,workdir=scratch overlay merged
inside() { env -i PATH=/usr/sbin:/usr/bin DEBIAN_FRONTEND=noninteractive chroot merged sh -ec "$1"; }

cp -R "$here/disk/." "$here/../guides/disk/etc/nftables.conf" merged
mv merged/nftables.conf merged/etc
install -D -t merged/usr/src/quorate "$2"/*.deb
install -m 644 -t merged/etc/systemd/network "$3"/*

# One key opens all machines, from the test and from each other.
ssh-keygen -q -t ed25519 -N '' -C test -f key
sed 's/^/* /' merged/etc/ssh/ssh_host_ed25519_key.pub > known_hosts
install -d -m 700 merged/root/.ssh
install -m 600 key merged/root/.ssh/id_ed25519
install -m 600 key.pub merged/root/.ssh/authorized_keys
install -m 600 known_hosts merged/root/.ssh

mount -t proc proc merged/proc
mount --rbind /dev merged/dev
inside 'rm -f /etc/hostname /etc/resolv.conf /etc/apt/sources.list /var/lib/dbus/machine-id; : > /etc/machine-id
    echo "127.0.0.1 localhost" > /etc/hosts
    printf "%s\n" virtio_pci virtio_blk ext4 crc32c_generic >> /etc/initramfs-tools/modules
    update-initramfs -u
    sed -i "s/^node.startup = .*/node.startup = automatic/" /etc/iscsi/iscsid.conf
    systemctl enable systemd-networkd systemd-networkd-wait-online nftables initiator-name
    systemctl disable postgresql fapolicyd lvmlockd lvmlocks
    systemctl mask apt-daily.timer apt-daily-upgrade.timer man-db.timer e2scrub_reap.service
    systemctl mask logd.service nfs-blkmap.service getty.target systemd-binfmt.service
    echo RICCI_START=no > /etc/default/cluster' >&2
inside "$4" 2>&1
umount --lazy merged/dev merged/proc

cp merged/boot/vmlinuz-* kernel
cp merged/boot/initrd.img-* initrd
mkfs.ext4 -q -d merged disk.raw 4G >&2
