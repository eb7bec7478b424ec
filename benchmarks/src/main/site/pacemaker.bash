# shellcheck shell=bash disable=SC2154
# Corosync and Pacemaker for hosts in namespaces. Sourced after ground.bash; needs $source.
#
# Debian's packages would enable both daemons on this machine, and add commands and agents that tests can find. So
# unless they are installed already, they are only unpacked, and copied to the disks of the hosts.
unpacked=$source/benchmarks/target/pacemaker

unpack_pacemaker() (
    local packages deb
    set -o pipefail
    packages=$(apt-get -s install --no-install-recommends corosync pacemaker pacemaker-cli-utils pcs |
        awk '$1 == "Inst" && $3 !~ /^\[/ { print $2 }') || return 1
    rm -rf "$unpacked" && mkdir -p "$unpacked" && cd "$unpacked" || return 1
    # shellcheck disable=SC2086
    apt-get download $packages || return 1
    for deb in *.deb; do dpkg -x "$deb" new || return 1; done
    # /lib is a link on the hosts. The benchmarks write a configuration of their own.
    [ ! -d new/lib ] || cp -R new/lib new/usr || return 1
    rm -rf new/lib new/etc && mv new root
)

# install_pacemaker DISK
install_pacemaker() {
    [ -x /usr/lib/ocf/resource.d/heartbeat/IPaddr2 ] && getent passwd hacluster > /dev/null ||
        fail "there is no IPaddr2, or no user hacluster: apt-get install resource-agents"
    ! command -v pacemakerd > /dev/null || return 0
    [ -d "$unpacked/root" ] || unpack_pacemaker > "$unpacked.log" 2>&1 ||
        fail "cannot unpack Pacemaker; run apt-get update, and see $unpacked.log"
    cp -R --preserve=mode "$unpacked/root/." "$1"
}

# Gives Pacemaker's user its files on the disks of all hosts whose names begin with p.
chown_pacemaker() {
    # shellcheck disable=SC2016
    inside sh -ec 'for var in /run/quorate-site/ground/p*/disk/var; do
        mkdir -p "$var/log/pacemaker" "$var/lib/pacemaker/cib"
        chown -R hacluster:haclient "$var/log/pacemaker" "$var/lib/pacemaker"
        chmod -R go= "$var/lib/pacemaker/cib"; done'
}
