#!/bin/sh
set -e
date >> /var/log/boots
/etc/init.d/machine
[ ! -e /etc/lvmlockd.enabled ] || setsid -f lvmlockd --foreground
/etc/init.d/cman start
/etc/init.d/rgmanager start
