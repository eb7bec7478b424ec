# The unit is not enabled: installing the package must not open a port.

after_install() {
    after_upgrade
}

after_upgrade() {
    if has systemd-sysusers; then
        systemd-sysusers quorate-arbiter.conf
    elif ! getent passwd quorate-arbiter >/dev/null; then
        useradd --system --user-group --comment 'Quorate arbiter' --home-dir /var/lib/quorate-arbiter \
            --shell /usr/sbin/nologin quorate-arbiter
    fi
    reload_units
    if [ -d /run/systemd/system ] && systemctl --quiet is-active quorate-arbiter; then
        echo "quorate-arbiter: restart it to use the new version, at a time when no cluster depends on its vote"
    fi
}

before_remove() {
    [ ! -d /run/systemd/system ] || systemctl stop quorate-arbiter || :
    [ $format != rpm ] || disable_at_boot
}

after_remove() {
    reload_units
}

disable_at_boot() {
    rm -f /etc/systemd/system/multi-user.target.wants/quorate-arbiter.service
}

purge() {
    disable_at_boot
    rm -rf --one-file-system /var/lib/quorate-arbiter || :
    case $(getent passwd quorate-arbiter) in *':Quorate arbiter:'*) userdel quorate-arbiter || : ;; esac
}
