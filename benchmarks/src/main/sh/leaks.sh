#!/bin/bash
# threads, descriptors and memory of the daemons over 1,000 updates, 1,000 relocations and 10,000 status queries
#
#   leaks.sh SOURCE-TREE INSTALLED-TREE
#
# Fails if a daemon ends with more threads or descriptors than after the first batch, or with 20 % more memory.
# Environment: SERVICES (100), BATCHES (10) of 100 updates, 100 relocations and 1,000 status queries.
# clusters.bash reads tree and sets disk and shared.
# shellcheck disable=SC2034,SC2154
set -eu

source=$1
tree=$2
work=$source/benchmarks/target/leaks
. "$source/benchmarks/src/main/site/clusters.bash"
java=$(sh "$source/dist/src/main/tree/usr/lib/quorate/launcher/which-java")
services=${SERVICES:-100}

# Prints node, daemon, threads, descriptors and PSS in KiB. The JVM's pools of threads grow and shrink with the load, up
# to a fixed size: those that run virtual threads, and those that wait for child processes.
sample() {
    local n
    for n in 1 2 3; do
        # shellcheck disable=SC2016
        site enter "q$n" sh -c 'for daemon in ccsd cmand fenced dlmd rgmanager; do
            cd "/proc/$(cat /run/cluster/$daemon.pid)" || exit 1
            echo "$0 $daemon $(cat task/*/comm | grep -vcE "^(ForkJoinPool|process reaper)") $(ls fd | wc -l)" \
                "$(sed -n "s/^Pss: *\([0-9]*\).*/\1/p" smaps_rollup)"
        done' "q$n"
    done
}

# A status check may be running, and Java returns freed memory every 10 s. So the lowest of several samples counts.
at_rest() {
    for _ in 1 2 3 4 5 6; do
        sleep 3
        sample
    done | awk '
        { name = $1 " " $2 }
        !((name, 3) in least) { names[++count] = name }
        { for (i = 3; i <= 5; i++) if (!((name, i) in least) || $i < least[name, i]) least[name, i] = $i }
        END { for (n = 1; n <= count; n++) print names[n], least[names[n], 3], least[names[n], 4], least[names[n], 5] }'
}

# batches FIRST LAST
batches() {
    site enter q1 "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/srv/shared/classes:/usr/lib/quorate/*' \
        org.quorate.benchmarks.EverydayWork $(($2 - $1 + 1)) "/etc/init.d/mark$((services + 1))"
}

make_disk $((services + 1))
cluster_conf 1 "$services" > "$disk/etc/cluster/cluster.conf"
start_quorate
await shows "$services" ' started *$' || fail "the services do not start"
cp -R "$source/benchmarks/target/classes" "$shared"
batches 1 1
at_rest > "$work/first"
batches 2 "${BATCHES:-10}"
at_rest > "$work/last"
paste "$work/first" "$work/last" | awk '
    BEGIN { printf "%-14s %12s %12s %22s\n", "first -> last", "threads", "descriptors", "PSS, MiB" }
    {
        leaks = $8 > $3 || $9 > $4 || $10 > 1.2 * $5
        failed += leaks
        printf "%-3s %-10s %5d -> %3d %5d -> %3d %7.1f -> %5.1f %+4.0f %%%s\n", $1, $2, $3, $8, $4, $9,
            $5 / 1024, $10 / 1024, 100 * ($10 / $5 - 1), leaks ? "  LEAK" : ""
    }
    END { exit failed > 0 }'
