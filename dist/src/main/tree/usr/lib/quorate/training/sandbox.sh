#!/bin/sh
# Runs run.sh's one-node cluster on a machine that may be a live node. renew-caches calls it in new namespaces.
# The training run gets /usr and /etc read-only, no devices and no network, and writes only to WORK/var.
#
#   sandbox.sh WORK JAVA-HOME
set -eu
PATH=/usr/sbin:/usr/bin:/sbin:/bin

[ $$ = 1 ] || { echo "sandbox.sh: run renew-caches instead" >&2; exit 2; }
work=$1 java_home=$(readlink -f "$2")
training=/usr/lib/quorate/training

share() {
    mkdir -p "$2"
    mount --bind -o ro "$1" "$2"
}

mount -t tmpfs -o mode=755 training "$work/root"
cd "$work/root"
mkdir -p dev etc/init.d proc run/cluster run/lock/subsys tmp var
mount --bind "$work/var" var
mkdir -p var/log/cluster var/lib/cluster
ln -s /run /run/lock var
for directory in /usr /bin /sbin /lib /lib64 "$java_home"; do
    if [ -L "$directory" ]; then
        cp -P "$directory" .
    elif [ -d "$directory" ]; then
        share "$directory" ".$directory"
    fi
done

# The system's /etc, without this node's cluster and its settings.
share /etc system-etc
cp -R $training/disk/. .
mkdir -p etc/default etc/sysconfig
: > etc/resolv.conf
(umask 277; head -c 128 /dev/urandom > etc/cluster/authkey)
for file in /etc/* /etc/init.d/*; do
    # ricci's init script has this suffix until dpkg has configured its package.
    link=.${file%.dpkg-new}
    [ -e "$link" ] || [ -L "$link" ] || ln -s "/system-${file#/}" "$link"
done

for device in null zero random urandom; do
    : > dev/$device
    mount --bind /dev/$device dev/$device
done
ln -s /proc/self/fd dev/fd
mount -t proc proc proc
echo am1 > proc/sys/kernel/hostname
mount -o remount,bind,ro proc

# Drop all other mounts: a service's file system must not stay mounted here when the service moves to another node.
pivot_root . .
umount -l .
cd /

ip link set lo up
ip link add cluster type veth peer name switch
ip address add 192.168.110.21/24 dev cluster
ip link set switch up
ip link set cluster up

# Without the capabilities for a reboot or for real-time priority.
exec nice setpriv --bounding-set=-all,+net_bind_service env -i PATH=$PATH JAVA_HOME="$java_home" sh $training/run.sh
