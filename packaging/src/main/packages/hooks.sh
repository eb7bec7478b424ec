# Each installation script is made of this file, the package's own hooks.sh, and deb.sh or rpm.sh, which calls the hooks.
# $format is deb or rpm. A failing before_* hook cancels the operation.

before_install() { :; }
before_upgrade() { refuse_beside_old_daemons; }
after_install() { :; }
after_upgrade() { :; }
after_trigger() { :; }
before_remove() { :; }
after_remove() { :; }
purge() { :; }

has() { command -v "$1" >/dev/null; }

reload_units() {
    [ ! -d /run/systemd/system ] || systemctl daemon-reload || :
}

# running DAEMON...: whether any of them runs. Another user may have got the pid of a dead one.
running() {
    for daemon; do
        pid=$(cat "/run/cluster/$daemon.pid" 2>/dev/null) || continue
        uid=$(sed -n 's/^Uid:.\([0-9]*\).*/\1/p' "/proc/$pid/status" 2>/dev/null) || continue
        [ "$uid" = 0 ] || [ "$daemon:$uid" = "luci:$(id -u luci 2>/dev/null)" ] || continue
        if grep -qs org.quorate "/proc/$pid/cmdline"; then return 0; fi
    done
    return 1
}

# A daemon that crashed would come back as this release, among others that it cannot work with. The running daemons
# count, not the installed version: an earlier upgrade may have restarted nothing. 0.2.0 has no quorate-client.jar,
# 0.3.0 has no quorate-postgres.jar, and no release before 0.5.0 has cmand's package "silence".
refuse_beside_old_daemons() {
    for name in rgmanager fenced dlmd qdiskd cmand ccsd; do
        running $name || continue
        jar=$(tr '\0' '\n' < "/proc/$pid/cmdline" | grep -m 1 '/quorate-dist\.jar$') || continue
        if [ -e "$jar" ] && ! grep -qsF org/quorate/cman/core/silence/ "${jar%/*}/quorate-cman.jar"; then
            old_release=0.2.0
            [ ! -e "${jar%/*}/quorate-client.jar" ] || old_release=0.3.0
            [ ! -e "${jar%/*}/quorate-postgres.jar" ] || old_release=0.4.0
            echo "quorate: daemons of $old_release are running; upgrade and restart all nodes one release at a time," \
                "or stop the cluster on all nodes, then install again" >&2
            exit 1
        fi
    done
}

disable_scripts() {
    for script; do rm -f /etc/rc?.d/[SK][0-9][0-9]"$script" /etc/rc.d/rc?.d/[SK][0-9][0-9]"$script"; done
}

# Releases up to 0.3.0 let every user read the logs. The owner and the group stay as the administrator set them.
restrict_logs() {
    [ ! -d /var/log/cluster ] || chmod -R o= /var/log/cluster/ || :
}

remove_logs() {
    for daemon; do
        rm -f "/var/log/cluster/$daemon.log"* "/var/log/cluster/$daemon-crash.log"*
    done
    rmdir /var/log/cluster 2>/dev/null || :
}
