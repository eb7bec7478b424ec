#!/bin/bash
# a quiet cluster: daemons that pause for a minute, also Pacemaker's; the boot, packets and healing of six idle nodes
#
#   quiet-cluster.sh SOURCE-TREE INSTALLED-TREE [pauses|pacemaker|idle]...      all without a word
#
# Environment: DAEMONS to pause (all of the suite), PAUSED nodes of the three ("1 2"), WORK as a second run's folder.
# clusters.bash reads tree and the settings, and sets disk and shared.
# shellcheck disable=SC2034,SC2154
set -eu

source=$1
tree=$2
shift 2
work=${WORK:-$source/benchmarks/target/quiet-cluster}
. "$source/benchmarks/src/main/site/clusters.bash"
token=10000
cman_settings='<cman transport="udpu" wait_for_all="1"/><fence_daemon post_join_delay="300"/>'

# Each of these starts three nodes with one service each.
begin_q() {
    make_disk 3
    start_quorate
    cluster_conf 2 3 > "$shared/next.conf"
    site enter q1 ccs_tool update /srv/shared/next.conf
}

begin_p() {
    local n
    make_disk 3
    start_pacemaker
    {
        echo '<resources><primitive id="fencing" class="stonith" type="fence_pulled"><instance_attributes id="of">'
        echo '<nvpair id="hosts" name="pcmk_host_list" value="p1 p2 p3"/></instance_attributes></primitive>'
        for n in 1 2 3; do
            echo "<primitive id=\"s$n\" class=\"lsb\" type=\"mark$n\"><operations>"
            echo "<op id=\"check$n\" name=\"monitor\" interval=\"15s\"/></operations></primitive>"
        done
        echo '</resources>'
    } > "$shared/next.xml"
    site enter p1 cibadmin --replace --scope resources --xml-file /srv/shared/next.xml
}

# signal LETTER NODES DAEMON SIGNAL: a daemon may be gone by then.
signal() {
    local n
    for ((n = 4 - $2; n <= 3; n++)); do
        site enter "$1$n" sh -c "kill -$4 \$(cat /run/cluster/$3.pid || pidof $3)" 2> /dev/null || [ "$4" = CONT ]
    done
}

harm() {
    if grep -qs ' fencing$' "$shared/events"; then
        echo 'a node is fenced'
    elif has_started 4; then
        echo 'a service is restarted'
    else
        return 1
    fi
}

# pauses LETTER DAEMON...: a cluster serves until a pause has done harm.
pauses() {
    local daemon count began found
    for daemon in ${DAEMONS:-${*:2}}; do
        for count in ${PAUSED:-1 2}; do
            if [ -z "$holder" ]; then
                "begin_$1" > /dev/null
                await has_started 3 || fail "the services do not start"
                sleep 5
            fi
            began=$SECONDS
            signal "$1" "$count" "$daemon" STOP
            if found=$(limit=60 await harm || { signal "$1" "$count" "$daemon" CONT; limit=15 await harm; }); then
                found="$found after $((SECONDS - began)) s"
                tear_down
            fi
            printf '  %-20s on %d of 3 nodes: %s\n' "$daemon" "$count" "${found:-nothing is interrupted}"
        done
    done
    [ -z "$holder" ] || tear_down
}

# of_daemons FILE: that file in /proc of each daemon of all nodes.
of_daemons() {
    local n
    for ((n = 1; n <= nodes; n++)); do
        site enter "q$n" sh -c "for d in ccsd cmand dlmd fenced rgmanager; do
            cat /proc/\$(cat /run/cluster/\$d.pid)/$1; done"
    done
}

cpu_seconds() { of_daemons stat | awk -v tick="$(getconf CLK_TCK)" '{ sum += $14 + $15 } END { print sum / tick }'; }
packets() { inside cat /proc/net/dev | awk '/q[0-9]+-bond1:/ { sum += $11 } END { print sum }'; }
last_epoch_has() { grep ' epoch [0-9]*: ' "$shared/../q6/disk/var/log/cluster/cmand.log" | tail -n 1 | grep -q "$1"; }

# The last node hears nobody until it is alone, while the others still hear it.
heal() {
    local began
    sleep 10
    site enter q6 nft 'table ip cut { chain in { type filter hook input priority 0; iifname "bond1" drop; }; }'
    await last_epoch_has 'with 1 of' || fail "there is no partition"
    # Not in step with the search.
    sleep "$((RANDOM % 2)).$((RANDOM % 10))"
    site enter q6 nft flush ruleset
    began=$EPOCHREALTIME
    await last_epoch_has 'with 6 of' || fail "the partition does not heal"
    row 'from the end of a one-sided partition until it heals, s' "$EPOCHREALTIME - $began"
}

idle() {
    local nodes=6 n sent cpu
    make_disk 0
    { echo 127.0.0.1 localhost; for n in 1 2 3 4 5 6; do echo "192.168.110.2$n q$n"; done; } > "$disk/etc/hosts"
    start_quorate
    row 'CPU time of the boot of a node, s' "$(cpu_seconds) / $nodes"
    sleep 20
    cpu=$(cpu_seconds) sent=$(packets)
    sleep 60
    row 'packets that a node receives in a second' "($(packets) - $sent) / 60 / $nodes"
    row 'CPU time of an idle node, % of a core' "($(cpu_seconds) - $cpu) / 0.6 / $nodes"
    row 'anonymous memory of its daemons, MiB' \
        "$(of_daemons status | awk '/^RssAnon/ { s += $2 } END { print s }') / 1024 / $nodes"
    # A node that holds locks would have to restart before it rejoins.
    site enter q6 /etc/init.d/rgmanager stop > /dev/null
    for n in {1..9}; do heal; done
    tear_down
}

[ $# != 0 ] || set -- pauses pacemaker idle
for word; do
    case $word in
        pauses) echo 'Quorate, a pause of 60 s'; pauses q rgmanager dlmd fenced ccsd ;;
        pacemaker) echo 'Pacemaker, a pause of 60 s'; pauses p pacemaker-{controld,execd,fenced,based} ;;
        idle) echo 'Six idle nodes with udpu'; idle ;;
        *) fail "$word: not known" ;;
    esac
done
