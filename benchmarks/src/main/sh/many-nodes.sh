#!/bin/bash
# many real ccsds and cmands: until one epoch of all, how many lose each other, until all know of a death
#
#   many-nodes.sh SOURCE-TREE INSTALLED-TREE [nodes|members]...      both without a word
#
# nodes: each with a ccsd and a cmand of its own in a network namespace. They start in groups, then cluster.conf is
# updated, then the machine is busy for a while, then one loses its network.
# members: channels and cores alone, many in a few processes; one of them is killed.
#
# Environment: NODES (32), AT_ONCE that start together (half), BUSY seconds (60), TOKEN (10000), REALTIME=no to deny
# cmand its priority, LIMIT in seconds for each step (170);
# MEMBERS (128), PROCESSES (4), ROUNDS (5).
set -eu
export LC_ALL=C

source=$1
tree=$2
shift 2
work=$source/benchmarks/target/many-nodes
nodes=${NODES:-32}
busy=${BUSY:-60}
token=${TOKEN:-10000}
limit=${LIMIT:-170}
java=$(sh "$source/dist/src/main/tree/usr/lib/quorate/launcher/which-java")
rm -rf "$work"
mkdir -p "$work"

measure() { "$java" -XX:+UseSerialGC -cp "$source/benchmarks/target/classes:$tree/usr/lib/quorate/*" "$@"; }

on() {
    local restricted=()
    [ "${REALTIME:-yes}" = yes ] || restricted=(setpriv --bounding-set -sys_nice)
    QUORATE_ROOT=$work/n$1 ip netns exec "n$1" "${restricted[@]}" "$tree/usr/sbin/$2" "${@:3}"
}

mac() { printf '02:00:0a:4d:00:%02x' "$1"; }

host() {
    ip netns add "n$1"
    ip link add name "n$1" type veth peer name eth0 address "$(mac "$1")" netns "n$1"
    ip link set dev "n$1" master switch up
    ip -n "n$1" addr add "10.77.0.$1/24" dev eth0
    ip -n "n$1" link set lo up
    ip -n "n$1" link set eth0 up
    ip -n "n$1" route add default dev eth0
    ip -n "n$1" -batch "$work/neighbours"
    mkdir -p "$work/n$1/etc/cluster"
    cp "$work/cluster.conf" "$work/authkey" "$work/n$1/etc/cluster/"
}

# configuration VERSION
configuration() {
    local n
    echo "<cluster name=\"many\" config_version=\"$1\"><totem token=\"$token\"/><fence_daemon clean_start=\"1\"/>"
    echo '<clusternodes>'
    for ((n = 1; n <= nodes; n++)); do echo "<clusternode name=\"10.77.0.$n\" nodeid=\"$n\"/>"; done
    echo '</clusternodes><rm/></cluster>'
}

# one_epoch SINCE NODES: waits until so many nodes, from the first on, have one epoch.
one_epoch() { measure org.quorate.benchmarks.EpochLogs "$work" "$1" "$2" "$limit"; }

# together FIRST LAST: starts these nodes at once and waits until all from the first node on have one epoch.
together() {
    local n since
    since=${EPOCHREALTIME/./}
    for ((n = $1; n <= $2; n++)); do
        { on "$n" ccsd && on "$n" cmand; } > "$work/n$n/out" 2>&1 &
    done
    one_epoch "$since" "$2"
}

# A ccsd joins its group in a later epoch than its node, and until then an update is refused.
await_ccsds() {
    local end=$((SECONDS + limit))
    while grep -L 'all members have version' "$work"/n*/var/log/cluster/ccsd.log | grep -q .; do
        [ $SECONDS -lt $end ] || { echo "  not all ccsds take part after $limit s"; return; }
        sleep 1
    done
}

update() {
    echo 'An update of cluster.conf:'
    await_ccsds
    local began=$SECONDS
    configuration 2 > "$work/next.conf"
    on 1 ccs_tool update "$work/next.conf" > "$work/update.out" 2>&1 || tail -n 3 "$work/update.out"
    echo "  $(grep -l 'config_version="2"' "$work"/n*/etc/cluster/cluster.conf | wc -l) nodes have it after" \
        "$((SECONDS - began)) s"
}

real_nodes() {
    mount -t tmpfs none /run
    ip link add name switch type bridge mcast_snooping 0
    ip link set dev switch up
    configuration 1 > "$work/cluster.conf"
    head -c 128 /dev/urandom > "$work/authkey"
    chmod 400 "$work/authkey"
    # All namespaces share the kernel's table of neighbours, which holds 1,024 entries that are not permanent.
    for ((n = 1; n <= nodes; n++)); do
        echo "neighbour replace 10.77.0.$n lladdr $(mac "$n") dev eth0"
    done > "$work/neighbours"
    for ((n = 1; n <= nodes; n++)); do host "$n"; done
    at_once=${AT_ONCE:-$((nodes / 2))}
    began=$SECONDS
    for ((n = 0; n < nodes; n += at_once)); do together $((n + 1)) $((n + at_once < nodes ? n + at_once : nodes)); done
    echo "  $((SECONDS - began)) s in all; memory in use on the machine: $(free -m | awk '/^Mem/ { print $3 }') MiB"
    since=${EPOCHREALTIME/./}
    update
    for ((n = 0; n < 2 * $(nproc); n++)); do timeout "$busy" sh -c 'while :; do :; done' & done
    sleep "$busy"
    echo "$busy s with $((2 * $(nproc))) busy processes beside:"
    one_epoch "$since" "$nodes"
    echo "One loses its network:"
    since=${EPOCHREALTIME/./}
    ip link set dev "n$nodes" down
    one_epoch "$since" $((nodes - 1))
}

members() {
    ip link set lo up multicast on
    ip route add 224.0.0.0/4 dev lo
    for ((n = 1; n <= ${MEMBERS:-128}; n++)); do ip addr add "10.77.0.$n/24" dev lo; done
    measure org.quorate.benchmarks.ManyMembers "${MEMBERS:-128}" "${PROCESSES:-4}" "${ROUNDS:-5}"
}

export -f measure on mac host configuration one_epoch together await_ccsds update real_nodes members
export source tree work nodes busy token limit java
user=
[ "$(id -u)" = 0 ] || user='--user --map-root-user'
[ $# != 0 ] || set -- nodes members
for word; do
    case $word in
        nodes) inside=real_nodes ;;
        members) inside=members ;;
        *) echo "many-nodes: $word: not known" >&2; exit 2 ;;
    esac
    # shellcheck disable=SC2086
    unshare $user --net --mount --pid --fork --kill-child --mount-proc -- bash -euc $inside
done
