#!/bin/sh
# Adds a virtual machine to the folder that becomes a node's disk.
#
#   image.sh DOWNLOAD DISK [PROGRAM...]
#
# DOWNLOAD is the directory of download.sh. The virtual machine gets this machine's mount, umount, modprobe and ss,
# and each PROGRAM of this machine or of DOWNLOAD.
set -eu
here=$(dirname "$(readlink -f "$0")")
download=$1 disk=$2
shift 2
root=$disk/initrd
machine=$disk/usr/local/lib/machine
release=$(cat "$download/release")
compile() { gcc -O -Wall -Werror -pthread -o "$@"; }

mkdir -p "$root/bin" "$root/usr/bin" "$root/lib/modules/$release" "$disk/usr/bin" "$machine"
compile "$disk/usr/bin/machine" -I/usr/include/fuse3 "$here/machine.c" -lfuse3
compile "$machine/mount-table.so" -shared -fPIC -fno-delete-null-pointer-checks -Wno-nonnull-compare \
    "$here/mount-table.c"
compile "$root/usr/bin/inside" "$here/inside.c"
compile "$root/usr/bin/records" "$here/records.c"

for program in mount umount modprobe ss "$@"; do
    cp "$(PATH=$download:$PATH command -v "$program")" "$root/usr/bin"
    echo "$program"
done > "$machine/programs"
ldd "$root"/usr/bin/* | grep -o '/[^ ]* (0x' | cut -d ' ' -f 1 | sort -u | xargs cp --parents -L -t "$root"
cp "$download/busybox" "$root/bin"
install "$here/init" "$root"
cp "$download"/modules/* "$root/lib/modules/$release"
(cd "$root/lib/modules/$release" && touch modules.order modules.builtin modules.builtin.modinfo)
depmod -b "$root" "$release"

(cd "$root" && find . | bin/busybox cpio -o -H newc) > "$machine/initrd"
rm -r "$root"
cp "$download/kernel" "$machine"
