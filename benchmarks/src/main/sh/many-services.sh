#!/bin/bash
# many services on three nodes: quorate (update, clustat, one more, idling, power cut), pacemaker (update)
#
#   many-services.sh SOURCE-TREE INSTALLED-TREE [quorate|pacemaker]...      both without a word
#
# Environment: SERVICES ("100 1000"), SECONDS_IDLE (30), LIMIT in seconds for each step (600).
# clusters.bash reads tree and sets disk, limit and shared.
# shellcheck disable=SC2034,SC2154
set -eu

source=$1
tree=$2
shift 2
work=$source/benchmarks/target/many-services
. "$source/benchmarks/src/main/site/clusters.bash"

# Clock ticks that the daemons of q1 and q2, which outlive the run, have used so far: their own, and their agents'.
ticks() {
    local n
    for n in 1 2; do
        # shellcheck disable=SC2016
        site enter "q$n" sh -c 'for d in ccsd cmand fenced dlmd rgmanager; do
            cat "/proc/$(cat /run/cluster/$d.pid)/stat"; done'
    done | awk '{ own += $14 + $15; agents += $16 + $17 } END { print own, agents }'
}

# costing COMMAND...: runs it, and adds its CPU time on one node.
costing() {
    local own agents own_after agents_after per_second=$((2 * $(getconf CLK_TCK)))
    read -r own agents < <(ticks)
    "$@"
    read -r own_after agents_after < <(ticks)
    row "  CPU of a node's daemons" "($own_after - $own) / $per_second"
    row "  CPU of a node's agents" "($agents_after - $agents) / $per_second"
}

update() {
    cluster_conf "$2" "$3" > "$shared/next.conf"
    timed "$1" "$3" site enter q1 ccs_tool update /srv/shared/next.conf
    await shows "$3" ' started *$' || fail "clustat does not show $3 started services"
}

idle() {
    sleep "$1"
    echo "  idling for $1 s"
}

# median_time COMMAND...: in microseconds, of five runs on q1.
median_time() {
    # shellcheck disable=SC2016
    site enter q1 bash -c 'for _ in 1 2 3 4 5; do
        began=${EPOCHREALTIME/./}; "$@" > /dev/null; echo $((${EPOCHREALTIME/./} - began)); done' bash "$@" |
        sort -n | sed -n 3p
}

quorate() {
    local lost
    make_disk $((services + 1))
    start_quorate
    echo "Quorate, $services services, s"
    costing update "from the update until all have started" 2 "$services"
    echo "  services on each node: $(loads | xargs)"
    row "clustat, median of 5" "$(median_time clustat) / 1000000"
    update "from an update until one more has started" 3 $((services + 1))
    costing idle "${SECONDS_IDLE:-30}"
    lost=$(site enter q1 clustat | grep -c ' q3 .*started')
    costing timed "from a power cut until that node's $lost have started" $((services + 1 + lost)) cut_power q3
    [ "$(wc -l < "$shared/starts")" = $((services + 1 + lost)) ] || fail "some services were started again"
    tear_down
}

pacemaker() {
    make_disk "$services"
    start_pacemaker
    resources "$services" > "$shared/next.xml"
    echo "Pacemaker, $services resources, s"
    timed "from the update until all have started" "$services" \
        site enter p1 cibadmin --replace --scope resources --xml-file /srv/shared/next.xml
    tear_down
}

for_each_size "100 1000" "$@"
