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

# A daemon that crashed would come back as this release, among others that it cannot work with.
refuse_beside_old_daemons() {
    running rgmanager fenced dlmd qdiskd cmand ccsd || return 0
    installed=$(/usr/sbin/cmand -V 2>/dev/null) || return 0
    case $installed in
        'cmand 0.'[1-5].*)
            echo "quorate: daemons of ${installed#* } are running; upgrade and restart all nodes one release at a" \
                "time, or stop the cluster on all nodes, then install again" >&2
            exit 1
            ;;
    esac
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
