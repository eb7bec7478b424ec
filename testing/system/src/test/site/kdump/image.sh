#!/bin/sh
# Makes the kernel, initrd and disk of a virtual machine with kdump and Quorate, in an empty folder. Needs root.
#
#   image.sh DIRECTORY ROOT TREE        ROOT is what root.sh made, and TREE the installed tree
set -eu
here=$(dirname "$(readlink -f "$0")")
[ $$ = 1 ] || exec unshare --mount --net --pid --fork --kill-child sh "$0" "$@"

cd "$1"
mkdir changes scratch merged
mount -t overlay -o "lowerdir=$2,upperdir=changes,workdir=scratch" overlay merged

# The tree's start-up caches fit only the JDK that made them.
read -r jdk < "$3/usr/lib/quorate/jdk"
mkdir -p "merged$jdk"
cp -a "$jdk/." "merged$jdk"
cp -a "$3/." merged
cp -R "$here/disk/." merged
cp merged/boot/vmlinuz-* kernel
cp merged/boot/initrd.img-* initrd

mount -t proc proc merged/proc
mount --rbind /dev merged/dev
env -i PATH=/usr/sbin:/usr/bin chroot merged sh -es <<'END'
    release=$(ls /lib/modules)
    make -s -C "/lib/modules/$release/build" M=/usr/src/oops modules
    # Under emulation, kdump-tools would take minutes to make its initrd. It makes another unless the copy matches.
    kdump-config symlinks "$release"
    cp /etc/kdump/sysctl.conf "/var/lib/kdump/latest_sysctls-$release"
    echo node1 > /etc/hostname
    (umask 077; head -c 128 /dev/urandom > /etc/cluster/authkey)
    systemctl enable scenario
    # ccsd and cmand keep the record. Each further daemon would only slow the emulation down.
    systemctl mask dlmd fenced qdiskd ssh getty.target timers.target e2scrub_reap
END
umount --lazy merged/dev merged/proc

mkfs.ext4 -q -d merged disk.raw 3G
