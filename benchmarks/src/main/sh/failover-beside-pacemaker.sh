#!/bin/bash
# failover beside Corosync and Pacemaker: crash (power cut), panic (power stays), move (planned), process (killed)
#
#   failover-beside-pacemaker.sh SOURCE-TREE INSTALLED-TREE [crash|panic|move|agents|process|default]...   or all
#   failover-beside-pacemaker.sh SOURCE-TREE INSTALLED-TREE report      once more what was measured last
#
# Environment: NODES ("2 3"), TOKENS ("1000 3000 10000"), ROUNDS of everything (5); KEEP=yes adds to what was measured
# last. Moves and killed processes are measured with the first of each. The word "default" is a killed process with
# default checks and recovery, in clusters of its own. With WATCHDOG=yes, Quorate's nodes have a watchdog in place of
# the fence device. With ARBITER=yes, they have an arbiter in place of two_node; that needs the default token.
# The word "agents" is the least that a move can take: a shell calls Quorate's agents, and no manager takes part.
# The row "untimed" has the first two panics of a pair, before fenced has measured its devices.
set -eu

source=$1
tree=$2
shift 2
work=$source/benchmarks/target/beside
. "$source/benchmarks/src/main/site/ground.bash"
java=$(sh "$source/dist/src/main/tree/usr/lib/quorate/launcher/which-java")
classes=$source/benchmarks/target/classes
rounds=${ROUNDS:-5}
key=$work/conf/disk/etc/corosync/authkey

for program in corosync pacemakerd crm_mon crm_resource; do
    command -v $program >/dev/null || fail "there is no $program: apt-get install corosync pacemaker pacemaker-cli-utils"
done
[ -x /usr/lib/ocf/resource.d/heartbeat/IPaddr2 ] || fail "there is no IPaddr2: apt-get install resource-agents"

# The addresses of the service, and what the hosts of each suite are called.
declare -A address=([quorate]=192.168.100.11 [pacemaker]=192.168.100.12) letter=([quorate]=q [pacemaker]=p)
suites='quorate pacemaker'
watchdog=${WATCHDOG:-no}
arbiter=${ARBITER:-no}

# Both suites have their own defaults, but for the token. Unless $tuned is no, both check the process every second and
# leave the address alone when it dies, as a group of Pacemaker always does.
cluster_conf() {
    local n two= poll= alone= check=
    if [ "$tuned" = yes ]; then
        poll=' status_poll_interval="1"' alone=' __independent_subtree="1"' check='<action name="status" interval="1"/>'
    fi
    [ "$1" != 2 ] || [ "$arbiter" = yes ] || two=' two_node="1" expected_votes="1"'
    echo "<cluster name=\"beside\" config_version=\"1\"><cman$two/><totem token=\"$2\"/>"
    [ "$watchdog" = no ] || echo '<fence_daemon watchdog="/run/watchdog"/>'
    [ "$arbiter" = no ] || echo '<quorumd arbiter="192.168.110.47" status_file="/run/cluster/qdisk"/>'
    echo '<clusternodes>'
    for ((n = 1; n <= $1; n++)); do
        echo "<clusternode name=\"q$n\" nodeid=\"$n\">"
        [ "$watchdog" = yes ] || echo "<fence><method name=\"1\"><device name=\"pulled\" port=\"q$n\"/></method></fence>"
        echo '</clusternode>'
    done
    echo '</clusternodes><fencedevices><fencedevice name="pulled" agent="fence_pulled"/></fencedevices>'
    echo "<rm$poll><service name=\"answer\"><ip address=\"${address[quorate]}\"/>"
    echo "<script name=\"answer\" file=\"/etc/init.d/answer\"$alone>$check</script></service></rm></cluster>"
}

corosync_conf() {
    local n
    printf '%s\n' 'totem {' 'version: 2' 'cluster_name: beside' "token: $2" 'crypto_cipher: aes256' \
        'crypto_hash: sha256' '}' 'quorum {' 'provider: corosync_votequorum'
    [ "$1" != 2 ] || echo 'two_node: 1'
    printf '%s\n' '}' 'logging {' 'to_logfile: yes' 'logfile: /var/log/corosync/corosync.log' 'to_syslog: no' \
        'timestamp: hires' '}' 'nodelist {'
    for ((n = 1; n <= $1; n++)); do
        printf '%s\n' 'node {' "name: p$n" "nodeid: $n" "ring0_addr: 192.168.110.2$((n + 3))" '}'
    done
    echo '}'
}

# Stickiness as pcs sets it, so that the service does not go back when its old node returns.
cib() {
    local n hosts=
    for ((n = 1; n <= $1; n++)); do hosts="$hosts p$n"; done
    echo '<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">'
    echo '<configuration><crm_config/><nodes/><resources>'
    echo '<primitive id="fencing" class="stonith" type="fence_pulled"><instance_attributes id="fencing-options">'
    echo "<nvpair id=\"fencing-hosts\" name=\"pcmk_host_list\" value=\"${hosts# }\"/></instance_attributes></primitive>"
    echo '<group id="service"><primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">'
    echo "<instance_attributes id=\"address-options\"><nvpair id=\"address-ip\" name=\"ip\" value=\"${address[pacemaker]}\"/>"
    echo '</instance_attributes><operations><op id="address-monitor" name="monitor" interval="10s"/></operations></primitive>'
    echo '<primitive id="answer" class="lsb" type="answer"><operations>'
    echo "<op id=\"answer-monitor\" name=\"monitor\" interval=\"${interval}s\"/></operations></primitive></group>"
    echo '</resources><constraints/><rsc_defaults><meta_attributes id="defaults">'
    echo '<nvpair id="stickiness" name="resource-stickiness" value="1"/></meta_attributes></rsc_defaults>'
    echo '</configuration><status/></cib>'
}

# start HOST: its suite, from nothing.
start() {
    site on "$1"
    [ "$watchdog" = no ] || [ "${1%?}" != q ] || site enter "$1" sh -c ': > /run/watchdog; blade-watchdog /run/watchdog'
    case $1 in
        q*) site enter "$1" sh -c 'for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit 1; done' ;;
        p*) site enter "$1" sh -c 'corosync && { setsid pacemakerd </dev/null >/dev/null 2>&1 & }' ;;
    esac > "$work/$1.out" 2>&1 || { cat "$work/$1.out" >&2; fail "$1 does not start"; }
}

start_all() {
    local host pids=()
    for host; do
        start "$host" &
        pids+=($!)
    done
    for pid in "${pids[@]}"; do wait "$pid"; done
}

# begin NODES TOKEN TUNED: both clusters and the client, until both services answer and all nodes are there.
begin() {
    nodes=$1
    token=$2
    tuned=$3
    # Pacemaker has no default; 15 s is what its metadata recommends for an init script.
    [ "$tuned" = yes ] && interval=1 || interval=15
    rm -rf "$work/conf"
    mkdir -p "$work/conf" "$work/rounds"
    cp -R "$source/benchmarks/src/main/pacemaker/disk" "$work/conf/disk"
    mkdir -p "$work/conf/disk/etc/corosync" "$work/conf/disk/var/lib/pacemaker/cib"
    cluster_conf "$@" > "$work/conf/disk/etc/cluster/cluster.conf"
    corosync_conf "$@" > "$work/conf/disk/etc/corosync/corosync.conf"
    cib "$@" > "$work/conf/disk/var/lib/pacemaker/cib/cib.xml"
    [ "$watchdog" = no ] || gcc -I/usr/include/fuse3 -o "$work/conf/disk/usr/sbin/blade-watchdog" \
        "$source/system-tests/src/test/site/watchdog.c" -lfuse3 || fail "no watchdog: apt-get install gcc libfuse3-dev"
    head -c 256 /dev/urandom > "$key"
    arbiter_command=(env "QUORATE_ROOT=$work/conf/arbiter" "$tree/usr/sbin/quorate-arbiter")
    [ "$arbiter" = no ] || (umask 077; "${arbiter_command[@]}" add beside > "$work/conf/disk/etc/cluster/arbiter.key")
    lay "$work/conf"
    if [ "$arbiter" = yes ]; then
        site station arbiter 192.168.110.47 cluster
        site at arbiter "${arbiter_command[@]}" serve > "$work/arbiter" 2>&1 &
    fi
    shared=/proc/$ground/root/run/quorate-site/ground/shared
    : > "$shared/events"
    site station client 192.168.100.2 business
    hosts=()
    for suite in $suites; do
        for ((n = 1; n <= nodes; n++)); do
            host=${letter[$suite]}$n
            site slot "$host" $((n + (${#hosts[@]} / nodes) * 3))
            hosts+=("$host")
        done
    done
    inside sh -c 'for d in /run/quorate-site/ground/p*/disk/var/lib/pacemaker; do
        chown -R hacluster:haclient $d; chmod 750 $d/cib; chmod 600 $d/cib/cib.xml; done'
    site at client "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx32m -cp "$classes" \
        org.quorate.benchmarks.ServiceClient 7 "${address[quorate]}" "${address[pacemaker]}" > "$work/client" 2>&1 &
    start_all "${hosts[@]}"
    settle
}

# owner SUITE: the host that answered last.
owner() { awk -v a="${address[$1]}" '$3 == a { host = $4 } END { print host }' "$work/client"; }

other() {
    local host
    for host in "${hosts[@]}"; do
        [ "${host%?}" != "${letter[$1]}" ] || [ "$host" = "$2" ] || { echo "$host"; return; }
    done
}

# all_there SUITE: whether the services run and every node is a full member.
all_there() {
    local host
    host=$(owner "$1")
    [ -n "$host" ] || return 1
    case $1 in
        quorate)
            [ "$(site enter "$host" clustat 2>/dev/null | grep -c 'Online.*rgmanager')" = "$nodes" ] || return 1
            for host in "${hosts[@]:0:nodes}"; do
                [ "$arbiter" = no ] || site enter "$host" grep -qs 'Master Node ID: [0-9]' /run/cluster/qdisk || return 1
            done
            [ "$watchdog" = no ] || return 0
            # For a few seconds after its start, a node has not tested the fence devices: it assumes slow ones, and does
            # not believe their "off".
            for host in "${hosts[@]:0:nodes}"; do
                site enter "$host" fence_tool dump | grep -q 'devices checked' || return 1
                [ "$(site enter "$host" grep -c ' q[0-9]' /var/lib/cluster/fenced.devices)" = $((nodes - 1)) ] || return 1
            done 2>/dev/null
            ;;
        pacemaker)
            site enter "$host" crm_mon -1 2>/dev/null > "$work/crm_mon" || return 1
            [ "$(sed -n 's/.*Online: \[\(.*\)\].*/\1/p' "$work/crm_mon" | wc -w)" = "$nodes" ]
            ;;
    esac
}

settle() {
    local tries suite
    for suite in $suites; do
        for ((tries = 0; tries < 120; tries++)); do
            ! all_there "$suite" || continue 2
            sleep 0.5
        done
        fail "$suite is not complete after 60 s"
    done
}

# back SUITE: waits until the service has been started after $since, and the client's line about that silence.
back() {
    local tries
    for ((tries = 0; tries < 600; tries++)); do
        found=$(awk -v a="${address[$1]}" -v l="${letter[$1]}" -v since="$since" '
            NR == FNR { gsub(/\./, "", $1); if ($1 > since && $2 ~ "^" l && $3 == "starting") began = $1; next }
            began && $3 == a && $1 < began && $2 > began { print; exit }' "$shared/events" "$work/client")
        [ -z "$found" ] || return 0
        sleep 0.1
    done
    fail "$1 does not answer 60 s after this: $fault"
}

now() { echo "${EPOCHREALTIME/./}"; }

# note SUITE: what the client, the agents and the daemons of those who live say about this round.
note() {
    local host file
    file=$work/rounds/$(now)
    {
        echo "round $1 $fault $nodes $token"
        echo "client $found"
        tail -n 20 "$shared/events" | sed -n "/ ${letter[$1]}[0-9] /s/^/event /p"
        for host in "${hosts[@]}"; do
            [ "${host%?}" = "${letter[$1]}" ] || continue
            [ "$(site state "$host")" = on ] || continue
            site enter "$host" sh -c 'for f in /var/log/cluster/cmand.log /var/log/cluster/fenced.log \
                /var/log/cluster/rgmanager.log /var/log/corosync/corosync.log /var/log/pacemaker/pacemaker.log; do
                    name=${f##*/}
                    [ ! -r $f ] || tail -n 400 $f | sed "s/^/${name%.log} /"
                done'
        done
    } > "$file.new"
    mv "$file.new" "$file"
}

recovered() {
    back "$1"
    note "$1"
}

# With a long token both lose their node at once: Quorate is done before Corosync has given up waiting.
crash() {
    local suite host lost=()
    since=$(now)
    for suite in pacemaker quorate; do
        host=$(owner "$suite")
        : > "$shared/off-$host"
        [ "$fault" != crash ] || : > "$shared/dark-$host"
        site off "$host"
        lost+=("$host")
        [ "$token" -ge 3000 ] || recovered "$suite"
    done
    [ "$token" -lt 3000 ] || for suite in $suites; do recovered "$suite"; done
    for host in "${lost[@]}"; do rm -f "$shared/off-$host" "$shared/dark-$host"; done
    start_all "${lost[@]}"
    settle
}

# As seen by the others it is the same, but the fence device says that the node has power.
panic() { crash; }

# A pair guesses its head start until each node has fenced the other once.
time_devices() {
    [ "$nodes" = 2 ] && [ "$arbiter" = no ] && [[ " ${faults[*]} " = *' panic '* ]] || return 0
    fault=untimed
    crash
    crash
}

move() {
    local suite host
    for suite in $suites; do
        # The other suite is still busy after its service answers, and both share the cores.
        sleep 2
        host=$(owner "$suite")
        since=$(now)
        case $suite in
            quorate) site enter "$host" clusvcadm -r answer -m "$(other "$suite" "$host")" ;;
            pacemaker) site enter "$host" crm_resource --move --resource service --node "$(other "$suite" "$host")" ;;
        esac > "$work/said" 2>&1 || { cat "$work/said" >&2; fail "$suite does not move its service"; }
        recovered "$suite"
        [ "$suite" != pacemaker ] || site enter "$host" crm_resource --clear --resource service > "$work/said" 2>&1
    done
}

# by_agents FROM TO: the two hosts meet at a pipe, so the start follows the stop at once.
by_agents() {
    local setup="cd /usr/share/cluster && export OCF_RESKEY_address=${address[quorate]}"
    setup="$setup OCF_RESKEY_file=/etc/init.d/answer"
    sleep 2
    since=$(now)
    site enter "$2" sh -c "$setup && read -r _ < /srv/shared/stopped && ./ip.sh start && ./script.sh start" &
    site enter "$1" sh -c "$setup && exec 3> /srv/shared/stopped && ./script.sh stop && ./ip.sh stop && echo >&3" &&
        wait $! && recovered quorate
} > "$work/said" 2>&1

agents() {
    local host away
    host=$(owner quorate)
    away=$(other quorate "$host")
    [ -p "$shared/stopped" ] || mkfifo "$shared/stopped"
    site enter "$host" clusvcadm -Z answer > "$work/said"
    by_agents "$host" "$away" && by_agents "$away" "$host" || { cat "$work/said" >&2; fail "the agents fail"; }
    site enter "$host" clusvcadm -U answer > "$work/said"
}

process() {
    local suite pause=$((RANDOM % (interval * 1000)))
    # Not in step with the checks.
    sleep "$((pause / 1000)).$(printf %03d $((pause % 1000)))"
    for suite in $suites; do
        since=$(now)
        site enter "$(owner "$suite")" sh -c 'kill -KILL "$(cat /run/answer.pid)"'
        recovered "$suite"
    done
}

report() { "$java" -cp "$classes" org.quorate.benchmarks.FailoverReport "$work/rounds"; }

[ $# != 0 ] || set -- crash panic move agents process default
if [ "$1" = report ]; then
    report
    exit
fi
faults=()
for word; do
    case $word in
        crash | panic | move | agents | process) faults+=("$word") ;;
        default) ;;
        *) fail "$word: not known" ;;
    esac
done
[ "${KEEP:-}" = yes ] || rm -rf "$work"
sizes=${NODES:-2 3}
tokens=${TOKENS:-1000 3000 10000}
if [[ " $* " = *' default '* ]]; then
    fault=default
    begin "${sizes%% *}" "${tokens%% *}" no
    for ((round = 0; round < rounds; round++)); do process; done
    tear_down
fi
for size in $sizes; do
    for t in $tokens; do
        [ ${#faults[@]} != 0 ] || break 2
        begin "$size" "$t" yes
        time_devices
        for ((round = 0; round < rounds; round++)); do
            for fault in "${faults[@]}"; do "$fault"; done
        done
        tear_down
        # What does not depend on these is measured once.
        faults=()
        for word; do case $word in crash | panic) faults+=("$word") ;; esac; done
    done
done
report
