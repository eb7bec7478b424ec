#!/bin/sh
set -e
date >> /var/log/boots
[ ! -d /usr/src/quorate ] || install-packages
/etc/init.d/machine
[ ! -e /etc/lvmlockd.enabled ] || setsid -f lvmlockd --foreground
/etc/init.d/cman start
/etc/init.d/rgmanager start
