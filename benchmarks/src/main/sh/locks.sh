#!/bin/bash
# the lock manager on three nodes: speed beside Redis and JGroups, and a million locks
#
#   locks.sh SOURCE-TREE INSTALLED-TREE [first|speed|scale|limit]...      all but limit without a word
#
# first and speed need redis-server, speed also cc. Environment: ROUNDS of each workload for speed (9); WORKLOADS
# ("ALONE MANY_NAMES HANDOFF") and CLIENTS ("session client") for first.
set -eu
export LC_ALL=C

source=$1
tree=$2
shift 2
work=$source/benchmarks/target/locks
java=$(sh "$source/dist/src/main/tree/usr/lib/quorate/launcher/which-java")

on() { QUORATE_ROOT=$work/n$1 ip netns exec "n$1" "$tree/usr/sbin/$2" "${@:3}"; }

measure() {
    local built=$source/benchmarks/target
    "$java" -XX:+UseSerialGC -XX:-UsePerfData -Xms512m \
        -cp "$built/lock-peer/*:$built/classes:$tree/usr/lib/quorate/*" \
        "org.quorate.benchmarks.lock.$1" "$work" "${@:2}"
}

cluster() {
    rm -rf "$work"
    mkdir -p "$work"
    mount -t tmpfs none /run
    ip link set lo up
    ip link add name switch type bridge mcast_snooping 0
    ip link set dev switch up
    (umask 377 && head -c 128 /dev/urandom > "$work/authkey")
    {
        echo '<cluster name="locks" config_version="1"><fence_daemon clean_start="1"/><clusternodes>'
        for n in 1 2 3; do echo "<clusternode name=\"10.77.0.$n\" nodeid=\"$n\"/>"; done
        echo '</clusternodes><rm/></cluster>'
    } > "$work/cluster.conf"
    for n in 1 2 3; do
        ip netns add n$n
        ip link add name n$n type veth peer name eth0 netns n$n
        ip link set dev n$n master switch up
        ip -n n$n addr add 10.77.0.$n/24 dev eth0
        ip -n n$n link set lo up
        ip -n n$n link set eth0 up
        ip -n n$n route add default dev eth0
        mkdir -p "$work/n$n/etc/cluster"
        cp "$work/cluster.conf" "$work/authkey" "$work/n$n/etc/cluster/"
        { on $n ccsd && on $n cmand && on $n cman_tool -t 60 -q wait && on $n dlmd; } &
    done
    wait
    echo "$(nproc) cores, load average $(cut -d ' ' -f 1 /proc/loadavg)"
}

redis() {
    # In a session of its own, like the daemons: the scheduler shares time between sessions.
    setsid redis-server --bind 127.0.0.1 --port 6379 --save '' --dir "$work" > "$work/redis.log" &
}

# first CLIENT WORKLOAD
first() {
    redis
    measure LockStart 6379 "$@"
}

speed() {
    redis
    cc -O2 -o "$work/relay" "$source/benchmarks/src/main/c/relay.c"
    for n in 1 2 3; do setsid ip netns exec n$n "$work/relay" $n "$work/n$n/relay.sock" & done
    sleep 11    # dlmd returns the memory of its start-up after 10 s
    awk '/^Pss:/ { printf "idle dlmd: %.1f MiB PSS\n", $2 / 1024 }' \
        "/proc/$(cat "$work/n1/run/cluster/dlmd.pid")/smaps_rollup"
    for n in 1 2 3; do
        setsid ip netns exec n$n "$java" -XX:+UseSerialGC -XX:-UsePerfData -Xmn12m --enable-native-access=ALL-UNNAMED \
            -cp "$source/benchmarks/target/classes:$tree/usr/lib/quorate/*" org.quorate.benchmarks.lock.NettyRelay \
            $n "$work/n$n/netty.sock" "$work/authkey" > "$work/n$n/netty.log" &
    done
    timeout 60 sh -c 'for n in 1 2 3; do until [ -S "$work/n$n/netty.sock" ]; do sleep 0.1; done; done'
    measure LockSpeed 6379 "${ROUNDS:-9}"
}

# in_new_cluster COMMAND
in_new_cluster() {
    # shellcheck disable=SC2086
    unshare $user --net --mount --pid --fork --kill-child --mount-proc -- bash -euc "cluster; $1"
}

need() { command -v "$1" > /dev/null || { echo "locks: install $2 first" >&2; exit 1; }; }

export -f on measure cluster redis first speed
export source tree work java
user=
[ "$(id -u)" = 0 ] || user='--user --map-root-user'
[ $# != 0 ] || set -- first speed scale
for word; do
    case $word in
        first)
            need redis-server redis-server
            for workload in ${WORKLOADS:-ALONE MANY_NAMES HANDOFF}; do
                for client in ${CLIENTS:-session client}; do
                    in_new_cluster "first $client $workload"
                done
            done
            ;;
        speed)
            need redis-server redis-server
            need cc 'a C compiler'
            in_new_cluster speed
            ;;
        scale | limit) in_new_cluster "measure LockScale $word" ;;
        *) echo "locks: $word: unknown; use first, speed, scale or limit" >&2; exit 2 ;;
    esac
done
