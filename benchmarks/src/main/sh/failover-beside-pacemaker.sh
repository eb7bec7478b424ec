#!/bin/bash
# failover beside Corosync and Pacemaker: crash (power cut), panic (power stays), patience, move, process (killed)
#
#   failover-beside-pacemaker.sh SOURCE-TREE INSTALLED-TREE [WORD...]     without a word, all but patience
#
#   crash      the service's node loses its power
#   panic      it hangs with its power on; the row "untimed" has the first two of a pair, whose devices are not timed
#   patience   the longest pause of that node that the suite forgives ROUNDS times in a row; needs three nodes
#   move       a planned move; after "crash", it goes to the node that has just booted
#   agents     the least that a move can take: a shell calls Quorate's agents, and no manager takes part
#   process    a killed process that is checked every second
#   default    a killed process with default checks and recovery, in clusters of its own
#   report     prints the last results again
#
# Environment: SUITES ("quorate pacemaker"), NODES ("2 3"), TOKENS in ms or "default" for each suite's own (default),
# ROUNDS (5), RESULTS (a folder for them); KEEP=yes adds to the last results. Moves and killed processes are measured
# with the first size and token. With DEVICE=ipmi, both suites run fence_ipmilan on the imitated boards of the system
# tests. With WATCHDOG=yes, Quorate's nodes have a watchdog in place of the fence device. With ARBITER=yes, they have an
# arbiter in place of two_node; that needs the default token.
set -eu

source=$1
tree=$2
shift 2
work=$source/benchmarks/target/beside
. "$source/benchmarks/src/main/site/ground.bash"
. "$source/benchmarks/src/main/site/pacemaker.bash"
java=$(sh "$source/dist/src/main/tree/usr/lib/quorate/launcher/which-java")
classes=$source/benchmarks/target/classes
rounds=${ROUNDS:-5}
results=${RESULTS:-$work/results}
key=$work/conf/disk/etc/corosync/authkey

# The addresses of the service, and what the hosts of each suite are called.
declare -A address=([quorate]=192.168.100.11 [pacemaker]=192.168.100.12) letter=([quorate]=q [pacemaker]=p)
# The slots of a suite's hosts follow this one. The service's last outage is in ms.
declare -A slot=([quorate]=0 [pacemaker]=3) outage=()
suites=${SUITES:-quorate pacemaker}
watchdog=${WATCHDOG:-no}
arbiter=${ARBITER:-no}
device=${DEVICE:-pulled}
# The login of the imitated boards, whose addresses are 192.168.110.121 and up.
board_settings='username=admin password=Sesame42 lanplus=1 cipher=3'

runs() { [[ " $suites " = *" $1 "* ]]; }

# fence_method NUMBER: how Quorate fences that node.
fence_method() {
    local target="port=\"q$1\""
    [ "$device" = pulled ] || target="ip=\"192.168.110.12$1\""
    echo "<fence><method name=\"1\"><device name=\"$device\" $target/></method></fence>"
}

fence_device() {
    local setting agent='agent="fence_pulled"'
    if [ "$device" = ipmi ]; then
        agent='agent="fence_ipmilan"'
        for setting in $board_settings; do agent+=" ${setting%=*}=\"${setting#*=}\""; done
    fi
    echo "<fencedevice name=\"$device\" $agent/>"
}

# stonith ID AGENT NAME=VALUE...: a fence device of Pacemaker.
stonith() {
    local id=$1 setting
    echo "<primitive id=\"$id\" class=\"stonith\" type=\"$2\"><instance_attributes id=\"$id-options\">"
    for setting in "${@:3}"; do
        echo "<nvpair id=\"$id-${setting%=*}\" name=\"${setting%=*}\" value=\"${setting#*=}\"/>"
    done
    echo '</instance_attributes></primitive>'
}

# Both suites have their own defaults, but for the token. Unless $tuned is no, both check the process every second and
# leave the address alone when it dies, as a group of Pacemaker always does.
cluster_conf() {
    local n two= poll= alone= check=
    if [ "$tuned" = yes ]; then
        poll=' status_poll_interval="1"' alone=' __independent_subtree="1"' check='<action name="status" interval="1"/>'
    fi
    [ "$1" != 2 ] || [ "$arbiter" = yes ] || two=' two_node="1" expected_votes="1"'
    echo "<cluster name=\"beside\" config_version=\"1\"><cman$two/>"
    [ "$2" = default ] || echo "<totem token=\"$2\"/>"
    [ "$watchdog" = no ] || echo '<fence_daemon watchdog="/run/watchdog"/>'
    [ "$arbiter" = no ] || echo '<quorumd arbiter="192.168.110.47" status_file="/run/cluster/qdisk"/>'
    echo '<clusternodes>'
    for ((n = 1; n <= $1; n++)); do
        echo "<clusternode name=\"q$n\" nodeid=\"$n\">"
        [ "$watchdog" = yes ] || fence_method "$n"
        echo '</clusternode>'
    done
    echo "</clusternodes><fencedevices>$(fence_device)</fencedevices>"
    echo "<rm$poll><service name=\"answer\"><ip address=\"${address[quorate]}\"/>"
    echo "<script name=\"answer\" file=\"/etc/init.d/answer\"$alone>$check</script></service></rm></cluster>"
}

corosync_conf() {
    local n
    printf '%s\n' 'totem {' 'version: 2' 'cluster_name: beside' 'crypto_cipher: aes256' 'crypto_hash: sha256'
    [ "$2" = default ] || echo "token: $2"
    printf '%s\n' '}' 'quorum {' 'provider: corosync_votequorum'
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
    if [ "$device" = ipmi ]; then
        for ((n = 1; n <= $1; n++)); do
            # shellcheck disable=SC2086
            stonith "board$n" fence_ipmilan "pcmk_host_list=p$n" "ip=192.168.110.12$((n + 3))" $board_settings
        done
    else
        stonith fencing fence_pulled "pcmk_host_list=${hosts# }"
    fi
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

# The boards of the system tests, one for each slot. They run until their input ends, which is with the site.
start_boards() {
    local path=$source/testing/system/target/test-classes:$source/demo/target/classes:$tree/usr/lib/quorate/* tries
    [ -x /usr/sbin/fence_ipmilan ] && command -v ipmi_sim ipmitool > /dev/null ||
        fail "the boards need more programs: apt-get install fence-agents openipmi ipmitool"
    mkdir "$work/conf/boards"
    site station boards 192.168.110.120 cluster
    site at boards sh -c 'sleep infinity | "$@"' sh "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx32m -cp "$path" \
        org.quorate.systemtest.devices.imitation.DeviceServer IPMI 6 "$work/conf/boards" q{1,2,3} p{1,2,3} \
        > "$work/conf/boards.out" 2>&1 &
    for ((tries = 0; tries < 300; tries++)); do
        ! grep -qsx ready "$work/conf/boards.out" || return 0
        sleep 0.1
    done
    fail "the boards do not start; see $work/conf/boards.out"
}

# begin NODES TOKEN TUNED: both clusters and the client, until both services answer and all nodes are there.
begin() {
    nodes=$1
    token=$2
    tuned=$3
    # Pacemaker has no default; 15 s is what its metadata recommends for an init script.
    [ "$tuned" = yes ] && interval=1 || interval=15
    rm -rf "$work/conf"
    mkdir -p "$work/conf" "$results/rounds"
    cp -R "$source/benchmarks/src/main/pacemaker/disk" "$work/conf/disk"
    mkdir -p "$work/conf/disk/etc/corosync" "$work/conf/disk/var/lib/pacemaker/cib"
    cluster_conf "$@" > "$work/conf/disk/etc/cluster/cluster.conf"
    corosync_conf "$@" > "$work/conf/disk/etc/corosync/corosync.conf"
    cib "$@" > "$work/conf/disk/var/lib/pacemaker/cib/cib.xml"
    [ "$watchdog" = no ] || gcc -I/usr/include/fuse3 -o "$work/conf/disk/usr/sbin/blade-watchdog" \
        "$source/testing/system/src/test/site/watchdog.c" -lfuse3 || fail "no watchdog: apt-get install gcc libfuse3-dev"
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
            site slot "$host" $((${slot[$suite]} + n))
            [ "$suite" != pacemaker ] || install_pacemaker "${shared%/shared}/$host/disk"
            hosts+=("$host")
        done
    done
    ! runs pacemaker || chown_pacemaker
    [ "$device" != ipmi ] || start_boards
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
            for host in $(seq -f q%g "$nodes"); do
                [ "$arbiter" = no ] || site enter "$host" grep -qs 'Master Node ID: [0-9]' /run/cluster/qdisk || return 1
            done
            [ "$watchdog" = no ] || return 0
            # For a few seconds after its start, a node has not tested the fence devices: it assumes slow ones, and does
            # not believe their "off".
            for host in $(seq -f q%g "$nodes"); do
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
    file=$results/rounds/$(now)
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
    local from to
    back "$1"
    read -r from to _ <<< "$found"
    outage[$1]=$(((to - from) / 1000))
    note "$1"
}

sleep_ms() { sleep "$(($1 / 1000)).$(printf %03d $(($1 % 1000)))"; }

# boot_of HOST: a number that changes at each boot; nothing while it is off.
boot_of() { cat "${shared%/shared}/$1/pid" 2> /dev/null || :; }

# lose HOST: a board reports the real power, so a host that is to keep its power loses its cables instead.
lose() {
    if [ "$device" = ipmi ] && [ "$fault" != crash ]; then
        site links "$1" unplugged 'bond1 bond0'
    else
        : > "$shared/off-$1"
        [ "$fault" != crash ] || : > "$shared/dark-$1"
        site off "$1"
    fi
}

# bring_back HOST...
bring_back() {
    local host
    for host; do rm -f "$shared/off-$host" "$shared/dark-$host"; done
    start_all "$@"
    settle
}

# await_reboot HOST BOOT: until its board has switched it on again.
await_reboot() {
    local tries
    for ((tries = 0; tries < 300; tries++)); do
        case $(boot_of "$1") in '' | "$2") sleep 0.1 ;; *) return 0 ;; esac
    done
    fail "the board of $1 has not switched it on again"
}

# With a long token both lose their node at once, since both mostly wait.
crash() {
    local suite host together=yes
    local -A lost=()
    [ "$token" = default ] || [ "$token" -ge 3000 ] || together=no
    # Not in step with the heartbeats.
    sleep_ms $((RANDOM % 1000))
    since=$(now)
    for suite in $suites; do
        host=$(owner "$suite")
        lost[$host]=$(boot_of "$host")
        lose "$host"
        [ $together = yes ] || recovered "$suite"
    done
    [ $together = no ] || for suite in $suites; do recovered "$suite"; done
    if [ "$device" = ipmi ] && [ "$fault" != crash ]; then
        for host in "${!lost[@]}"; do await_reboot "$host" "${lost[$host]}"; done
    fi
    bring_back "${!lost[@]}"
}

# As seen by the others it is the same, but the fence device says that the node has power.
panic() { crash; }

# try_pause SUITE MS: pauses all processes of the service's node. Sets verdict to yes if no fencing or start follows.
try_pause() {
    local host
    host=$(owner "$1")
    sleep_ms $((RANDOM % 1000))
    since=$(now)
    : > "$shared/off-$host"
    # shellcheck disable=SC2016
    site enter "$host" bash -c 'cd /proc; pids=()
        for pid in [0-9]*; do [ "$pid" = 1 ] || [ "$pid" = $$ ] || pids+=("$pid"); done
        kill -s STOP "${pids[@]}"; sleep "$0e-3"; kill -s CONT "${pids[@]}"' "$2" 2> /dev/null || :
    # A suite that has given the node up needs a moment to act.
    sleep 3
    if awk -v since="$since" -v l="${letter[$1]}" '{ sub(/\./, "", $1) } $1 > since && $2 ~ "^" l { exit 1 }' \
        "$shared/events"; then
        echo "$1 forgives a pause of $2 ms" >&2
        rm "$shared/off-$host"
        verdict=yes
    else
        echo "$1 does not forgive a pause of $2 ms" >&2
        site off "$host"
        bring_back "$host"
        verdict=no
    fi
}

# No suite forgives more than the outage after a hang. The search begins with the four seconds below that. A pause near
# the limit is forgiven only if it begins soon after a heartbeat, so the result is lowered until it holds in each round.
patience() {
    local suite low high middle passed verdict step=250
    [ "$nodes" = 3 ] && [ "$device$watchdog" = pulledno ] || fail "patience needs NODES=3, and no DEVICE or WATCHDOG"
    [ "${fault:-}" = panic ] || { fault=panic; panic; }
    for suite in $suites; do
        high=$(((${outage[$suite]} / step + 1) * step))
        low=$((high > 4000 ? high - 4000 : 0)) passed=0
        while [ $((high - low)) -gt $step ]; do
            middle=$(((low + high) / 2 / step * step))
            try_pause "$suite" $middle
            if [ $verdict = yes ]; then low=$middle passed=1; else high=$middle; fi
        done
        while [ $passed -lt "$rounds" ] && [ $low -gt 0 ]; do
            try_pause "$suite" $low
            if [ $verdict = yes ]; then passed=$((passed + 1)); else low=$((low - step)) passed=0; fi
        done
        echo "$suite $token $low" >> "$results/patience"
    done
}

# A pair guesses its head start, and does not believe "off", until each node has fenced the other once.
time_devices() {
    runs quorate && [ "$nodes" = 2 ] && [ "$arbiter" = no ] && [[ " ${faults[*]} " =~ \ (crash|panic)\  ]] || return 0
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
    runs quorate || return 0
    host=$(owner quorate)
    away=$(other quorate "$host")
    [ -p "$shared/stopped" ] || mkfifo "$shared/stopped"
    site enter "$host" clusvcadm -Z answer > "$work/said"
    by_agents "$host" "$away" && by_agents "$away" "$host" || { cat "$work/said" >&2; fail "the agents fail"; }
    site enter "$host" clusvcadm -U answer > "$work/said"
}

process() {
    local suite
    # Not in step with the checks.
    sleep_ms $((RANDOM % (interval * 1000)))
    for suite in $suites; do
        since=$(now)
        site enter "$(owner "$suite")" sh -c 'kill -KILL "$(cat /run/answer.pid)"'
        recovered "$suite"
    done
}

report() {
    "$java" -cp "$classes" org.quorate.benchmarks.FailoverReport "$results/rounds"
    [ ! -e "$results/patience" ] ||
        awk '{ printf "With the token %s, %s forgives a pause of %d ms\n", $2, $1, $3 }' "$results/patience"
}

[ $# != 0 ] || set -- crash move agents panic process default
if [ "$1" = report ]; then
    report
    exit
fi
for suite in $suites; do
    [ -n "${slot[$suite]:-}" ] || fail "SUITES has $suite; use quorate, pacemaker or both"
done
[[ $device =~ ^(pulled|ipmi)$ ]] || fail "DEVICE is $device; use ipmi, or leave it out"
faults=() tuning=no patience=no
for word; do
    case $word in
        crash | panic | move | agents) faults+=("$word") ;;
        process) faults+=("$word") tuning=yes ;;
        patience) patience=yes ;;
        default) ;;
        *) fail "$word: not known" ;;
    esac
done
[ "${KEEP:-}" = yes ] || rm -rf "$results/rounds" "$results/patience"
sizes=${NODES:-2 3}
tokens=${TOKENS:-default}
if [[ " $* " = *' default '* ]]; then
    fault=default
    begin "${sizes%% *}" "${tokens%% *}" no
    for ((round = 0; round < rounds; round++)); do process; done
    tear_down
fi
for size in $sizes; do
    for t in $tokens; do
        [ ${#faults[@]} != 0 ] || [ $patience = yes ] || break 2
        fault=
        begin "$size" "$t" $tuning
        time_devices
        for ((round = 0; round < rounds; round++)); do
            for fault in "${faults[@]}"; do "$fault"; done
        done
        [ $patience = no ] || patience
        tear_down
        # What does not depend on these is measured once.
        faults=()
        for word; do case $word in crash | panic) faults+=("$word") ;; esac; done
    done
done
report
