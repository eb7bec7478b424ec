#!/bin/sh
# ip: an address that moves with its service.
#
# An agent's time is time that the service is away, so this one asks the kernel once (`ip addr`), reads the answer
# with the shell's own means, and lets the kernel itself look for duplicates and announce the address.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/address-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="ip">
  <version>1.0</version>
  <longdesc lang="en">Adds an IPv4 or IPv6 address to the interface whose subnet contains it, and can monitor the
    link.</longdesc>
  <shortdesc lang="en">A floating IP address.</shortdesc>
  <parameters>
    <parameter name="address" unique="1" primary="1">
      <longdesc lang="en">The address, optionally with /PREFIX. The default prefix is that of the
        interface.</longdesc>
      <shortdesc lang="en">IP address</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="family">
      <longdesc lang="en">inet or inet6. Otherwise the family is detected from the address.</longdesc>
      <shortdesc lang="en">Address family</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="monitor_link">
      <longdesc lang="en">Fail start and status while the interface has no link. 0 or no disables this.</longdesc>
      <shortdesc lang="en">Monitor the link</shortdesc>
      <content type="boolean" default="1"/>
    </parameter>
    <parameter name="nfslock" inherit="service%nfslock">
      <longdesc lang="en">Notify NFS clients to reclaim their locks after the address is added.</longdesc>
      <shortdesc lang="en">Let NFS clients reclaim locks</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="sleeptime">
      <longdesc lang="en">Seconds to wait after removing the address. By default the agent only verifies that it is
        gone.</longdesc>
      <shortdesc lang="en">Wait after removal (seconds)</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="disable_rdisc">
      <longdesc lang="en">Accepted for compatibility, ignored. The agent never changes routes.</longdesc>
      <shortdesc lang="en">Disable router discovery (no effect)</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="prefer_interface">
      <longdesc lang="en">The interface to use if several subnets contain the address.</longdesc>
      <shortdesc lang="en">Preferred interface</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="20"/>
    <action name="stop" timeout="20"/>
    <!-- Is the address here, and has its interface a link? -->
    <action name="status" interval="20" timeout="10"/>
    <action name="monitor" interval="20" timeout="10"/>
    <!-- Does it answer, too? -->
    <action name="status" depth="10" interval="60" timeout="20"/>
    <action name="monitor" depth="10" interval="60" timeout="20"/>
    <!-- Puts back an address that has vanished. -->
    <action name="recover" timeout="20"/>
    <action name="meta-data" timeout="20"/>
    <action name="validate-all" timeout="20"/>
  </actions>
  <special tag="rgmanager">
    <attributes maxinstances="1" probe="1" ready="1"/>
    <child type="nfsclient" forbid="1"/>
    <child type="nfsexport" forbid="1"/>
  </special>
</resource-agent>
XML
}

# validate: reads the resource's attributes into address, prefix (empty unless given), family and wanted (its words).
validate() {
    address=${OCF_RESKEY_address:-}
    prefix=''
    case $address in
        */*) prefix=${address#*/} address=${address%%/*} ;;
    esac
    case ${OCF_RESKEY_family:-} in
        inet | inet6) family=$OCF_RESKEY_family ;;
        *) case $address in *:*) family=inet6 ;; *) family=inet ;; esac ;;
    esac
    [ "$family" = inet ] && width=32 number=4 || width=128 number=6
    if ! words_of "$family" "$address"; then
        ocf_log err "\"${OCF_RESKEY_address:-}\" is not an address of family $family"
        return "$OCF_ERR_ARGS"
    fi
    wanted=$words
    case ${OCF_RESKEY_address} in
        */*)
            if ! is_number "$prefix" || [ "$prefix" -lt 1 ] || [ "$prefix" -gt "$width" ]; then
                ocf_log err "\"$OCF_RESKEY_address\": the prefix must be between 1 and $width"
                return "$OCF_ERR_ARGS"
            fi
            ;;
    esac
}

watches_link() {
    case ${OCF_RESKEY_monitor_link:-1} in
        0 | no) return 1 ;;
    esac
    return 0
}

# ---- Neighbours ----

# taken: whether another host on the network has the address. The kernel is told to resolve it as if we
# wanted to talk to it; a holder on the same network answers within a millisecond, silence is taken as "free" after
# 40, in one sleep: each is a process. (Tools that probe by themselves take a second for it.)
taken() {
    if ! ip -"$number" -batch - 2> /dev/null <<BATCH
neigh flush to $address dev $device
neigh replace $address dev $device use
BATCH
    then
        ocf_log notice "cannot check for a duplicate of $address on $device"
        return 1
    fi
    sleep 0.04
    answered || return 1
    # Switches, routers and clouds answer on behalf of hosts, also of those that have given the address up.
    probe_by_ping || probe_by_tcp || verdict=unknown
    case $verdict in
        alive) ocf_log err "$address is in use on the network of $device: $answer answers for it" ;;
        unknown)
            ocf_log err "$address may be in use on the network of $device: $answer answers for it;" \
                "install ping, which tells a host from a proxy"
            ;;
        *)
            ocf_log notice "$answer answers for $address on $device, but no host replies to $verdict; taking it over"
            return 1
            ;;
    esac
    return 0
}

# probe_by_ping: sets verdict to alive, or to what got no reply within 1 s. Fails if it cannot tell.
probe_by_ping() {
    command -v ping > /dev/null || return 1
    # With a deadline, ping repeats its request until it has a reply.
    ping -n -q -c 1 -i 0.2 -w 1 -I "$device" "$address" < /dev/null > /dev/null 2>&1
    case $? in
        0) verdict=alive ;;
        1) verdict=ping ;;
        *) return 1 ;;
    esac
}

# probe_by_tcp: the same without ping. A host accepts or refuses a connection; firewalls rarely drop those for SSH.
probe_by_tcp() {
    # shellcheck disable=SC2016 # for bash to expand
    reply=$(LC_ALL=C timeout 1 bash -c ': < "/dev/tcp/$0/22"' "$address" 2>&1 < /dev/null)
    case $?:$reply in
        0:* | *'Connection refused'*) verdict=alive ;;
        124:* | *'No route to host'*) verdict='a connection to port 22 (ping would be more reliable)' ;;
        *) return 1 ;;
    esac
}

# answered: whether the resolution begun by taken has an answer; sets answer to the neighbour's hardware address.
answered() {
    if [ "$family" = inet ]; then
        while read -r neighbour _ state answer _ through; do
            [ "$neighbour/$through" != "$address/$device" ] || [ $((state & 2)) -eq 0 ] || return 0
        done < /proc/net/arp
        return 1
    fi
    answer=$(ip -6 neigh show to "$address" dev "$device")
    case $answer in
        *lladdr*) answer=${answer#*lladdr } answer=${answer%% *} ;;
        *) return 1 ;;
    esac
}

# announce: tells the neighbours who remember another holder, and is not waited for. For IPv4 arping does it, three
# times; for IPv6, and where there is no arping, the kernel does. There are two programs of that name: for the other one
# -s is no address, so that it fails at once instead of waiting for answers that nobody gives.
announce() {
    if [ "$family" = inet ] && command -v arping > /dev/null; then
        { announce_by_arping || announce_by_kernel; } < /dev/null > /dev/null 2>&1 &
    else
        announce_by_kernel
    fi
}

# announce_by_arping: once a second, and only while the address is here. A late announcement would draw clients back
# from the next owner, or make its start find the address in use.
announce_by_arping() {
    for pause in 1 1 0; do
        [ -n "$(ip -o address show dev "$device" to "$address")" ] || return 0
        sleep $pause &
        arping -q -U -c 1 -s "$address" -I "$device" "$address" || return 1
        wait
    done
}

# announce_by_kernel: when told to (arp_notify, ndisc_notify), it announces all addresses of an interface whose hardware
# address is set, also when it is set to what it is.
announce_by_kernel() {
    if [ "$family" = inet ]; then
        switch=/proc/sys/net/ipv4/conf/$device/arp_notify
    else
        switch=/proc/sys/net/ipv6/conf/$device/ndisc_notify
    fi
    hardware=${listing#*: "$device"[:@]}
    hardware=${hardware#*link/}
    case $hardware in
        ether*) hardware=${hardware#ether } hardware=${hardware%% *} ;;
        # Point-to-point links have no neighbours.
        *) return 0 ;;
    esac
    before=0
    # The kernel gives such a file away one character at a time and then ends it: read fails although it has read.
    read -r before < "$switch"
    if ! echo 1 > "$switch" || ! ip link set dev "$device" address "$hardware"; then
        ocf_log notice "cannot announce $address on $device; neighbours may use the old MAC address for a while"
        return 1
    fi
    [ "$before" = 1 ] || echo "$before" > "$switch"
}

# ---- Addresses that a node lives on ----

# is_named: whether cluster.conf gives the address to a node, a fence device or the arbiter; rgmanager has resolved the
# names. Sets whose, and side to "own" for an address of this node.
is_named() {
    [ -s "$records/essential/$wanted" ] && read -r side whose < "$records/essential/$wanted"
}

# is_primary: after a survey; sets whose. A service's address moves up when the interface loses its own, hence the mark.
is_primary() {
    [ -n "$primary" ] && [ ! -s "$records/ip-$wanted.held" ] && whose="this node's own address on $holder"
}

# is_broadcast: whether the kernel takes the address for that of a whole network, so that no client could connect to
# it. Such an address is odd, which spares half of all starts the question.
is_broadcast() {
    case $address in *:*) return 1 ;; *.3 | *.7 | *.[1-9]*[13579]) ;; *) return 1 ;; esac
    [ -n "$(ip -4 route show table local type broadcast "$address" 2> /dev/null)" ]
}

# mark_held: records that the address is a service's. It costs no process, and neither does emptying the mark.
mark_held() {
    [ ! -s "$records/ip-$wanted.held" ] || return 0
    { [ -d "$records" ] || mkdir -p "$records"; } && echo "$address" > "$records/ip-$wanted.held"
} 2> /dev/null

# refuse_essential: ends the action if a node lives on the address. Wants a survey.
refuse_essential() {
    ! is_named && ! is_primary || leave_alone "$address is $whose"
}

# ---- Actions ----

link_suffices() {
    watches_link || return 0
    has_link "$1" && return 0
    ocf_log err "$1 has no link"
    return 1
}

check_needs() {
    needs_program ip && ! brings networks || return
    # A secondary address has the network of its primary, and the shell is slow to read hundreds of them.
    listing=$(ip addr show | grep -v -e ' secondary ' -e valid_lft) || cannot_tell
    read_listing
    device=${holder:-$device}
    if is_named; then
        # ccsd reports that by itself.
        return 0
    elif is_primary; then
        report essential "ip \"$OCF_RESKEY_address\" has the primary address of $holder on $(uname -n)"
    elif is_broadcast; then
        report essential "ip \"$OCF_RESKEY_address\" has the broadcast address of a network of $(uname -n)"
    elif [ -z "$device" ]; then
        report network "no interface that is up is in the network of $address"
    elif ! link_suffices "$device" 2> /dev/null; then
        report network "$device, the interface for $address, is down or has no carrier"
    fi
}

start() {
    equipped || return "$OCF_ERR_INSTALLED"
    survey || return "$OCF_ERR_GENERIC"
    refuse_essential
    if is_broadcast; then
        ocf_log err "$address is the broadcast address of its network; choose another"
        return "$OCF_ERR_CONFIGURED"
    fi
    if [ -n "$holder" ]; then
        mark_held
        link_suffices "$holder" || return "$OCF_ERR_GENERIC"
        ocf_log info "$address is already on $holder"
        return "$OCF_SUCCESS"
    fi
    if [ -z "$device" ]; then
        ocf_log err "no interface that is up has a network that contains $address"
        return "$OCF_ERR_GENERIC"
    fi
    link_suffices "$device" || return "$OCF_ERR_GENERIC"
    taken && return "$OCF_ERR_GENERIC"
    mark_held
    add && await_usable || return "$OCF_ERR_GENERIC"
    ocf_log info "added $address/${prefix:-$length} to $device"
    announce
    reclaim_locks
    return "$OCF_SUCCESS"
}

# recover: network managers remove the addresses that they do not know. Any other failure is for the recovery policy.
recover() {
    equipped && survey && [ -z "$holder" ] && count_loss || return "$OCF_ERR_GENERIC"
    # The interface's own address and its link may be away for a moment too.
    end=$((now + 8))
    until [ -n "$device" ] && link_suffices "$device" 2> /dev/null || [ "$now" -ge $end ]; do
        sleep 0.1
        survey || return "$OCF_ERR_GENERIC"
        IFS=. read -r now _ < /proc/uptime
    done
    start || return
    ocf_log warn "$address had vanished and is back; a network manager may have removed it"
}

# count_loss: sets now, and fails at the fifth loss within five minutes. The count then begins anew.
count_loss() {
    IFS=. read -r now _ < /proc/uptime
    losses=$records/ip-losses-$address earlier=''
    [ ! -r "$losses" ] || read -r earlier < "$losses"
    set -- "$now"
    for loss in $earlier; do
        [ $((now - loss)) -ge 300 ] || set -- "$@" "$loss"
    done
    if [ $# -ge 5 ]; then
        rm -f "$losses"
        ocf_log err "$address has vanished $# times in five minutes; find the program that removes it"
        return 1
    fi
    mkdir -p "$records" && echo "$*" > "$losses"
}

# nodad, for IPv6: we have looked for a duplicate ourselves; the kernel would keep the address unusable for seconds.
# Without preferred_lft 0, the node's own connections would come from this address, and break when it moves.
add() {
    if [ "$family" = inet ]; then
        ip -4 addr add "$address/${prefix:-$length}" dev "$device"
    else
        ip -6 addr add "$address/${prefix:-$length}" dev "$device" nodad preferred_lft 0
    fi
}

# await_usable: an IPv6 address is there before the kernel takes packets for it, and announces it only then. It does the
# rest by itself a moment later.
await_usable() {
    [ "$family" = inet6 ] || return 0
    for wait in 0.01 0.02 0.05 0.1 0.2 0.5 1 2 ''; do
        ! takes_packets || return 0
        [ -z "$wait" ] || sleep "$wait"
    done
    ocf_log err "$address is on $device, but the kernel does not accept packets for it"
    ip -6 addr del "$address/${prefix:-$length}" dev "$device"
    return 1
}

# takes_packets: whether the kernel takes packets to the address as its own.
takes_packets() {
    case $(ip -"$number" route get "$address" 2> /dev/null) in
        local*) return 0 ;;
    esac
    return 1
}

reclaim_locks() {
    ocf_is_true "${OCF_RESKEY_nfslock:-}" && command -v sm-notify > /dev/null || return 0
    sm-notify -f -v "$address" < /dev/null > /dev/null 2>&1 &
}

# remove: the first IPv4 address of a network would take the others of it along, which may be other services', unless
# the next one is to follow it. That stays so: several services may stop at once.
remove() {
    if [ "$family" = inet ]; then
        echo 1 > "/proc/sys/net/ipv4/conf/$holder/promote_secondaries"
    fi 2> /dev/null
    ip -"$number" addr del "$address/$held" dev "$holder"
}

stop() {
    equipped || return "$OCF_ERR_INSTALLED"
    removed=no
    for attempt in 1 2 3; do
        survey || return "$OCF_ERR_GENERIC"
        [ -n "$holder" ] || break
        # Only the cluster can have put the address of another machine here, and it must come off again.
        if is_primary || { is_named && [ "$side" = own ]; }; then
            is_named
            leave_alone "$address is $whose" "$OCF_SUCCESS"
        fi
        remove && removed=yes && ocf_log info "removed $address/$held from $holder"
    done
    if [ -n "$holder" ]; then
        # The last removal has not been checked yet.
        survey || return "$OCF_ERR_GENERIC"
        if [ -n "$holder" ]; then
            ocf_log err "$address is still on $holder"
            return "$OCF_ERR_GENERIC"
        fi
    fi
    [ ! -s "$records/ip-$wanted.held" ] || true > "$records/ip-$wanted.held"
    if [ $removed = yes ] && is_number "${OCF_RESKEY_sleeptime:-}" && [ "$OCF_RESKEY_sleeptime" -gt 0 ]; then
        sleep "$OCF_RESKEY_sleeptime"
    fi
    return "$OCF_SUCCESS"
}

status() {
    equipped || return "$OCF_ERR_INSTALLED"
    survey || return "$OCF_ERR_GENERIC"
    refuse_essential
    if [ -z "$holder" ]; then
        ocf_log err "$address is not on any interface"
        return "$OCF_NOT_RUNNING"
    fi
    # An earlier release may have added it. A probe changes nothing.
    [ "${1:-}" = probing ] || mark_held
    case $holder_state in
        *' dadfailed '*)
            ocf_log err "$address on $holder is a duplicate"
            return "$OCF_ERR_GENERIC"
            ;;
    esac
    link_suffices "$holder" || return "$OCF_ERR_GENERIC"
    [ "${OCF_CHECK_LEVEL:-0}" -lt 10 ] || answers || return "$OCF_ERR_GENERIC"
    return "$OCF_SUCCESS"
}

# answers: whether the kernel takes packets to the address as its own, and answers them where there is a ping to try.
answers() {
    if ! takes_packets; then
        ocf_log err "packets to $address do not reach this node's own address"
        return 1
    fi
    if command -v ping > /dev/null && ! ping -"$number" -n -q -c 1 -W 2 "$address" < /dev/null > /dev/null 2>&1; then
        ocf_log err "$address does not answer"
        return 1
    fi
}

# hides_loopback: whether neighbours get no answer for an address on lo. The servers behind a load balancer with direct
# routing all have its address there.
hides_loopback() {
    [ "$family" = inet6 ] || grep -qx '[128]' /proc/sys/net/ipv4/conf/all/arp_ignore \
        "/proc/sys/net/ipv4/conf/${device:-all}/arp_ignore"
}

probe() {
    command -v ip > /dev/null || return "$OCF_NOT_RUNNING"
    found=$(ip -o -"$number" addr show to "$address") || return "$OCF_ERR_GENERIC"
    [ -n "$found" ] || return "$OCF_NOT_RUNNING"
    survey || return "$OCF_ERR_GENERIC"
    ! is_named && ! is_primary || return "$OCF_NOT_RUNNING"
    uses=''
    while read -r _ link _ written _; do
        [ "$link" = lo ] && hides_loopback || uses="${uses:+$uses, and }$written is on $link"
    done <<FOUND
$found
FOUND
    [ -n "$uses" ] || return "$OCF_NOT_RUNNING"
    [ "${uses#*/}" = "${prefix:-$length} is on $device" ] && status probing 2> /dev/null ||
        seen "$PROBE_MISPLACED" "$uses"
    seen "$OCF_SUCCESS" "$uses"
}

equipped() {
    command -v ip > /dev/null && return
    ocf_log err "ip is not installed; install iproute2"
    return 1
}

set -f
case ${1:-} in
    recover) prepared recover ;;
    *) dispatch "$@" ;;
esac
