# shellcheck shell=bash disable=SC2034,SC2154
# Hosts with Quorate or Pacemaker. Sourced; needs $source, $tree and $work. Quorate may have more than three.
#
# Environment: LIMIT in seconds for each step (600).
. "$source/benchmarks/src/main/site/ground.bash"
. "$source/benchmarks/src/main/site/pacemaker.bash"
limit=${LIMIT:-600}
disk=$work/conf/disk
token=3000 nodes=3
# Further elements and attributes of cluster.conf.
cman_settings='<cman/>'
# shellcheck disable=SC2016
boot_quorate='for s in ccsd cman fenced rgmanager; do /etc/init.d/$s start || exit 1; done'
boot_pacemaker='corosync && { setsid pacemakerd </dev/null >/dev/null 2>&1 & }'

# cluster_conf VERSION SERVICES
cluster_conf() {
    local n
    echo "<cluster name=\"crowd\" config_version=\"$1\">$cman_settings<totem token=\"$token\"/><clusternodes>"
    for ((n = 1; n <= nodes; n++)); do
        echo "<clusternode name=\"q$n\" nodeid=\"$n\"><fence><method name=\"1\">"
        echo "<device name=\"pulled\" port=\"q$n\"/></method></fence></clusternode>"
    done
    echo '</clusternodes><fencedevices><fencedevice name="pulled" agent="fence_pulled"/></fencedevices><rm>'
    for ((n = 1; n <= $2; n++)); do
        echo "<service name=\"s$n\"><script name=\"s$n\" file=\"/etc/init.d/mark$n\"/></service>"
    done
    echo '</rm></cluster>'
}

# make_disk SCRIPTS: a host's files, with so many init scripts and a cluster.conf without services.
make_disk() {
    local n
    rm -rf "$work"
    mkdir -p "$work/conf"
    cp -R "$source/benchmarks/src/main/pacemaker/disk" "$disk"
    cp "$source/benchmarks/src/main/crowd/disk/etc/init.d/mark" "$disk/etc/init.d"
    # A file for each: rgmanager drops a script whose file another one has.
    for ((n = 1; n <= $1; n++)); do
        ln -s mark "$disk/etc/init.d/mark$n"
    done
    cluster_conf 1 0 > "$disk/etc/cluster/cluster.conf"
}

# power_on LETTER FIRST-SLOT: the hosts, with that disk, on which nothing runs yet.
power_on() {
    local n
    lay "$work/conf"
    shared=/proc/$ground/root/run/quorate-site/ground/shared
    : > "$shared/starts"
    for ((n = 1; n <= nodes; n++)); do
        site slot "$1$n" $(($2 + n - 1))
        site on "$1$n"
    done
}

# on_all LETTER COMMAND
on_all() {
    local n pids=()
    for ((n = 1; n <= nodes; n++)); do
        site enter "$1$n" sh -c "$2" > "$work/$1$n.out" 2>&1 &
        pids[n]=$!
    done
    for ((n = 1; n <= nodes; n++)); do
        wait "${pids[n]}" || { cat "$work/$1$n.out" >&2; fail "$1$n does not start"; }
    done
}

# await COMMAND...: whether it succeeds within the limit.
await() {
    local end=$((SECONDS + limit))
    until "$@"; do
        [ $SECONDS -lt $end ] || return 1
        sleep 0.2
    done
}

# shows COUNT PATTERN: whether clustat prints so many matching lines.
shows() { [ "$(site enter q1 clustat 2>/dev/null | grep -c "$2")" = "$1" ]; }

has_started() { [ "$(wc -l < "$shared/starts")" -ge "$1" ]; }
row() { printf '  %-58s %8.2f\n' "$1" "$(awk "BEGIN { print $2 }")"; }

# timed TITLE STARTS COMMAND...: the time from the command until so many starts have happened in all.
timed() {
    local title=$1 starts=$2 began=$EPOCHREALTIME
    shift 2
    "$@" > "$work/command.out" 2>&1 || { cat "$work/command.out" >&2; fail "failed: $*"; }
    await has_started "$starts" || fail "$title: $(wc -l < "$shared/starts") of $starts starts after $limit s"
    row "$title" "$(stat -c %.3Y "$shared/starts") - $began"
}

# cut_power NODE
cut_power() {
    site off "$1"
    : > "$shared/off-$1"
}

# The number of services on each node that has any, the least first.
loads() { site enter q1 clustat | awk '$3 == "started" { load[$2]++ } END { for (n in load) print load[n] }' | sort -n; }

# start_quorate: the hosts from q1 on form a cluster.
start_quorate() {
    power_on q 1
    boot_hosts
}

# boot_hosts: the same for hosts that have their power already.
boot_hosts() {
    on_all q "$boot_quorate"
    await shows "$nodes" 'Online.*rgmanager' || fail "the cluster does not form"
}

corosync_conf() {
    local n
    printf '%s\n' 'totem {' 'version: 2' 'cluster_name: crowd' "token: $token" 'crypto_cipher: aes256' \
        'crypto_hash: sha256' '}' 'quorum {' 'provider: corosync_votequorum' '}' 'nodelist {'
    for n in 1 2 3; do
        printf '%s\n' 'node {' "name: p$n" "nodeid: $n" "ring0_addr: 192.168.110.2$((n + 3))" '}'
    done
    echo '}'
}

# resources COUNT: Pacemaker's section of that name. The checks have the interval of our script agent.
resources() {
    local n
    echo '<resources><primitive id="fencing" class="stonith" type="fence_pulled"><instance_attributes id="options">'
    echo '<nvpair id="hosts" name="pcmk_host_list" value="p1 p2 p3"/></instance_attributes></primitive>'
    for ((n = 1; n <= $1; n++)); do
        echo "<primitive id=\"s$n\" class=\"lsb\" type=\"mark$n\"><operations>"
        echo "<op id=\"s$n-monitor\" name=\"monitor\" interval=\"30s\"/></operations></primitive>"
    done
    echo '</resources>'
}

pacemaker_is_up() { site enter p1 crm_mon -1 2>/dev/null | grep -q 'Online: \[ p1 p2 p3 \]'; }

# start_pacemaker: the hosts p1 to p3 form a cluster.
start_pacemaker() {
    install_pacemaker "$disk"
    mkdir -p "$disk/etc/corosync/uidgid.d" "$disk/var/lib/pacemaker/cib"
    corosync_conf > "$disk/etc/corosync/corosync.conf"
    head -c 256 /dev/urandom > "$disk/etc/corosync/authkey"
    power_on p 4
    chown_pacemaker
    on_all p "$boot_pacemaker"
    await pacemaker_is_up || fail "the cluster does not form"
}

# for_each_size SIZES SUITE...: calls the script's function of each suite, with $services set. SERVICES overrides SIZES.
for_each_size() {
    local sizes=${SERVICES:-$1} suite
    shift
    [ $# != 0 ] || set -- quorate pacemaker
    for suite; do
        [[ $suite =~ ^(quorate|pacemaker)$ ]] || fail "unknown suite $suite; use quorate or pacemaker"
        for services in $sizes; do "$suite"; done
    done
}
