# Neither unit is enabled: ricci starts with its first client, and only the administrator knows where luci should run.

after_install() {
    after_upgrade
}

after_upgrade() {
    restrict_logs
    if has systemd-sysusers; then
        systemd-sysusers quorate-console.conf
    elif ! getent passwd luci >/dev/null; then
        useradd --system --user-group --comment 'Quorate web console' --home-dir /var/lib/luci \
            --shell /usr/sbin/nologin luci
    fi
    reload_units
    if running ricci luci; then
        echo "quorate-console: restart ricci and luci to use the new version; that does not affect the cluster"
    fi
}

before_remove() {
    for script in luci ricci; do
        ! running $script || /etc/init.d/$script stop
    done
    [ $format != rpm ] || disable_at_boot
}

after_remove() {
    reload_units
}

disable_at_boot() {
    disable_scripts luci ricci
    rm -f /etc/systemd/system/multi-user.target.wants/ricci.service \
        /etc/systemd/system/multi-user.target.wants/luci.service
}

purge() {
    disable_at_boot
    rm -rf --one-file-system /var/lib/luci /var/lib/ricci || :
    remove_logs luci luci-setup ricci
    case $(getent passwd luci) in *':Quorate web console:'*) userdel luci || : ;; esac
}
