#!/bin/sh
# Boots a node: network, storage, cluster.
set -e
date >> /var/log/boots
/etc/init.d/network start

# The first node to boot prepares the storage that all share.
flock /srv/shared/san.lock sh -ec '
    [ ! -e /srv/shared/san ] || exit 0
    mkdir /srv/shared/san
    echo data > /srv/shared/san/data
    truncate -s 1M /srv/shared/san/qdisk
    echo y | QUORATE_ROOT=/var/empty mkqdisk -c /srv/shared/san/qdisk -l ordinary'
# This node's path to it. All I/O on /san hangs while the FUSE server is stopped.
mkdir /san
bindfs -f /srv/shared/san /san &
echo $! > /run/san.pid
until [ -e /san/data ]; do kill -0 $!; sleep 0.05; done

if [ -x /usr/sbin/blade-watchdog ]; then
    : > /run/watchdog
    blade-watchdog /run/watchdog "$(cat /srv/shared/watchdog.driver 2> /dev/null || echo blade)"
fi

/etc/init.d/cman start
/etc/init.d/rgmanager start
