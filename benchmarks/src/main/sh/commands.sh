#!/bin/bash
# the sub-commands of quorate on three nodes with a full record of events: quorate, and pacemaker for their twins
#
#   commands.sh SOURCE-TREE INSTALLED-TREE [quorate|pacemaker]...      both without a word
#
# It leaves out the commands whose time is that of ssh, a reboot or a database.
# Environment: SERVICES ("2 1000"), ROUNDS (3), LIMIT in seconds for each step (600).
# clusters.bash reads tree and token, and sets disk, limit and shared.
# shellcheck disable=SC2034,SC2154
set -eu

source=$1
tree=$2
shift 2
work=$source/benchmarks/target/commands
. "$source/benchmarks/src/main/site/clusters.bash"
java=$(sh "$source/dist/src/main/tree/usr/lib/quorate/launcher/which-java")
token=10000

# The words after "quorate", then the twins. A round leaves the cluster as it has found it.
lines='help | pcs --help
status | pcs status | crm_mon -1
status s1 | pcs resource status s1
check -t 30
check -t 30 --if-down q2 | crm_simulate -LR --node-fail p2
history | pcs stonith history
history --since 30d
service why s1 | crm_resource --why -r s1
node why q3
agents ip | pcs resource describe IPaddr2
fence list | pcs stonith config
fence test
config show | pcs config show
config history | pcs config checkpoint
config diff
node drain --dry-run q2 | crm_simulate -LR --node-down p2
stop --dry-run q1
service move s1 | pcs resource move s1
service restart s1 | pcs resource restart s1
service stop s1 | pcs resource disable s1 --wait
service start s1 | pcs resource enable s1 --wait
service pause s1 | pcs resource unmanage s1
service resume s1 | pcs resource manage s1
service ban s1 q1 | pcs resource ban s1 p1 --wait
service clear s1 | pcs resource clear s1 --wait
service add new script file=/etc/init.d/mark0 | pcs resource create new lsb:mark0 --wait
service set new recovery=relocate | pcs resource meta new migration-threshold=1 --wait
service prefer new q2 | pcs constraint location new prefers p2
service remove --yes new | pcs resource delete new
config set fence_daemon post_fail_delay=1 | pcs property set stonith-timeout=61
config rollback
pause | pcs property set maintenance-mode=true
resume | pcs property set maintenance-mode=false'

# measure HOST: runs the lines of its input in turn, round by round, and prints the median of each.
measure() {
    cat > "$shared/lines"
    # shellcheck disable=SC2016
    site enter "$1" bash -c 'for ((round = 0; round < $0; round++)); do
        while read -r line; do
            began=${EPOCHREALTIME/./} status=0
            $line < /dev/null > /run/said 2>&1 || status=$?
            echo "$((${EPOCHREALTIME/./} - began)) $line"
            # The verdict of these may be a warning.
            case $status:$line in 0:* | 1:quorate\ check* | 1:quorate\ status*) ;; *)
                echo "$line: status $status: $(tail -n 1 /run/said)" >&2; exit 1 ;;
            esac
        done < /srv/shared/lines
    done' "${ROUNDS:-3}" > "$work/times" || fail "a command has failed"
    sort -n "$work/times" | awk 'NR == FNR { time = $1; sub(/[^ ]* /, ""); times[$0, ++count[$0]] = time; next }
        { printf "  %-58s %8.2f\n", $0, times[$0, int((count[$0] + 1) / 2)] / 1e6 }' - "$shared/lines"
}

# make_services: the hosts' files, with one more script for the service that a round adds.
make_services() {
    make_disk "$services"
    ln -s mark "$disk/etc/init.d/mark0"
}

quorate() {
    local n now=$((EPOCHSECONDS * 1000))
    make_services
    power_on q 1
    for n in 1 2 3; do
        "$java" -XX:TieredStopAtLevel=1 -cp "$source/benchmarks/target/classes:$tree/usr/lib/quorate/quorate-common.jar" \
            org.quorate.benchmarks.FullRecord "$shared/q$n/events" "q$n" $now
        site enter "q$n" cp -a "/srv/shared/q$n/events" /var/lib/cluster
    done
    boot_hosts
    cluster_conf 2 "$services" > "$shared/next.conf"
    site enter q1 ccs_tool update /srv/shared/next.conf > /dev/null
    await shows "$services" ' started *$' || fail "clustat does not show $services started services"
    echo "Quorate, $services services, s"
    sed 's/ |.*//; s/^/quorate /' <<< "$lines" | measure q1
    tear_down
}

pacemaker() {
    make_services
    start_pacemaker
    resources "$services" > "$shared/next.xml"
    site enter p1 cibadmin --replace --scope resources --xml-file /srv/shared/next.xml
    await has_started "$services" || fail "Pacemaker has not started $services resources"
    echo "Pacemaker, $services resources, s"
    sed -n 's/^[^|]*| //p' <<< "$lines" | sed 's/ | /\n/g' | measure p1
    tear_down
}

for_each_size "2 1000" "$@"
