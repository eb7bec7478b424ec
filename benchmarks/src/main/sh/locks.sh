#!/bin/bash
# the lock manager on three nodes: speed beside Redis and JGroups, and a million locks
#
#   locks.sh SOURCE-TREE INSTALLED-TREE [speed|scale|limit]...      speed and scale without a word
#
# speed needs redis-server and cc. Environment: ROUNDS of each workload (9).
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

speed() {
    # In a session of its own, like the daemons: the scheduler shares time between sessions.
    setsid redis-server --bind 127.0.0.1 --port 6379 --save '' --dir "$work" > "$work/redis.log" &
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

export -f on measure cluster speed
export source tree work java
user=
[ "$(id -u)" = 0 ] || user='--user --map-root-user'
[ $# != 0 ] || set -- speed scale
for word; do
    case $word in
        speed)
            command -v redis-server > /dev/null || { echo "locks: install redis-server first" >&2; exit 1; }
            command -v cc > /dev/null || { echo "locks: install a C compiler first" >&2; exit 1; }
            inside=speed
            ;;
        scale | limit) inside="measure LockScale $word" ;;
        *) echo "locks: $word: unknown; use speed, scale or limit" >&2; exit 2 ;;
    esac
    # shellcheck disable=SC2086
    unshare $user --net --mount --pid --fork --kill-child --mount-proc -- bash -euc "cluster; $inside"
done
