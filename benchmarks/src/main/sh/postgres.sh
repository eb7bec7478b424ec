#!/bin/bash
# PostgreSQL with two replicas under pgbench, with an archive: quorate, pacemaker (with PAF), patroni
#
#   postgres.sh SOURCE-TREE INSTALLED-TREE [SUITE[:ROUNDS]]...      without a word, all three with 5 rounds each
#
# A round is a switchover, a killed backend, a frozen postmaster, a power cut of the primary, and 10 s of pgbench at
# full speed. Fails if Quorate loses an acknowledged commit. Needs root. Environment: TOKEN in ms (each suite's
# default), LIMIT in seconds for each step (600), SCALE for pgbench (70, which is 1 GB), RATE of its transactions a
# second while faults strike (200), and THAW, the seconds after which a postmaster that is still frozen is woken (30).
#
# Each suite's file in ../postgres sets letter, addresses, returns_by_itself and log, and defines:
#   set_up                  starts the cluster and the database
#   is_ready PRIMARY        whether the suite could fail over now
#   switch_over FROM TO
#   boot HOST               starts the suite on the old primary
# shellcheck disable=SC1090,SC2034,SC2154
set -eu

source=$1
tree=$2
shift 2
work=$source/benchmarks/target/postgres
. "$source/benchmarks/src/main/site/clusters.bash"
java=$(sh "$source/dist/src/main/tree/usr/lib/quorate/launcher/which-java")
suites=$source/benchmarks/src/main/postgres
bin=/usr/lib/postgresql/15/bin
address=192.168.100.30
as_postgres='setpriv --reuid postgres --regid postgres --init-groups env -C / HOME=/var/lib/postgresql'
directories='install -d -o postgres -m 700 /srv/pg /run/postgresql /srv/shared/wal'
# The archive takes 0.1 s to say that it lacks a file, as one on another machine may. Before a rewind, Patroni 3.0
# runs both commands without a shell, and gzip would then replace the WAL that the rewind needs.
archive_command='sh -c "gzip -1 < %p > /srv/shared/wal/%f.new && mv /srv/shared/wal/%f.new /srv/shared/wal/%f"'
restore_command='sh -c "sleep 0.1; test -e /srv/shared/wal/%f && gunzip < /srv/shared/wal/%f > %p"'
thaw=${THAW:-30}

sql() { site enter "$1" $bin/psql -XAtq -h 127.0.0.1 -U postgres -c "$2"; }

create_database() {
    site enter "$1" sh -ec "$as_postgres $bin/initdb -N -A trust -D /srv/pg
        echo 'host all postgres 192.168.100.0/24 trust' >> /srv/pg/pg_hba.conf" > /dev/null
    site enter "$1" tee -a /srv/pg/postgresql.conf > /dev/null <<END
archive_mode = on
archive_command = '$archive_command'
restore_command = '$restore_command'
END
}

# has_replicas COUNT: whether a host streams to so many others. Sets primary.
has_replicas() {
    local query="select count(*) from pg_stat_replication where state = 'streaming'"
    for primary in "$letter"{1,2,3}; do
        [ "$(sql "$primary" "$query" 2> /dev/null)" != "$1" ] || return 0
    done
    return 1
}

settle() { await has_replicas 2 && await is_ready "$primary" || fail "$suite has no primary with two replicas"; }
commits() { wc -l < "$work/commits"; }
has_commits() { [ "$(commits)" -ge "$1" ]; }
is_primary() { [ "$(sql "$1" 'select pg_is_in_recovery()' 2> /dev/null)" = f ]; }
await_commits() { await has_commits $(($(commits) + 20)) || fail "$suite accepts no commits"; }

# longest_pause COMMAND...: the longest time in ms without a commit, from before it until commits flow again.
longest_pause() {
    local first
    await_commits
    first=$(commits)
    "$@" >> "$work/commands.out"
    await_commits
    sed -n "$first,$(commits)p" "$work/commits" |
        awk 'NR > 1 && $2 - last > longest { longest = $2 - last } { last = $2 } END { printf "%d\n", longest / 1e6 }'
}

# pgbench ARGUMENT...: from the client, on whichever address accepts writes.
pgbench() {
    local hosts=${addresses[*]}
    site at client $bin/pgbench "$@" "host=${hosts// /,} user=postgres dbname=postgres \
        target_session_attrs=read-write connect_timeout=2"
}

# load: runs until its file is removed, or the script has ended.
load() {
    while [ -e "$work/load" ] && kill -s 0 $$ 2> /dev/null; do
        pgbench -n -c 4 -R "${RATE:-200}" -T 5 &> /dev/null &
        # A session on a machine without power never ends.
        timeout 6 tail -s 0.1 --pid $! -f /dev/null || :
        sleep 0.2
    done
}

# kill_backend HOST: as the OOM killer does.
kill_backend() {
    site enter "$1" sh -c "kill -s KILL \$(pgrep -o -P \$(head -n 1 /srv/pg/postmaster.pid) -f ' 192.168.100.2\\(')"
}

accepts_writes() {
    local host
    for host in "${addresses[@]}"; do
        ! site at client timeout 1 $bin/psql -Xqh "$host" -U postgres -c 'insert into t values (0)' 2> /dev/null ||
            return 0
    done
    return 1
}

# frozen_time HOST: the time in ms until a new connection can commit. Old ones go on while the postmaster is frozen.
frozen_time() {
    local began=${EPOCHREALTIME/./} pid
    pid=$(site enter "$1" head -n 1 /srv/pg/postmaster.pid)
    site enter "$1" kill -s STOP "$pid"
    limit=$thaw await accepts_writes || site enter "$1" kill -s CONT "$pid"
    echo $(((${EPOCHREALTIME/./} - began) / 1000))
}

cut_power() {
    site off "$1"
    touch "$shared/off-$1" "$shared/dark-$1"
}

# return_time HOST: the time in ms from its power-on until it streams from the new primary.
return_time() {
    local began=${EPOCHREALTIME/./}
    rm "$shared/off-$1" "$shared/dark-$1"
    site on "$1"
    site enter "$1" sh -c "$directories"
    boot "$1" >> "$work/commands.out" 2>&1
    if ! await has_replicas 2; then
        site enter "$1" tail -n 40 "$log" >&2
        fail "$1 does not become a replica"
    fi
    echo $(((${EPOCHREALTIME/./} - began) / 1000))
}

# row TITLE FILE
row() {
    sort -n "$work/$2" | awk -v title="$1" '{ ms[NR] = $1 } END { printf "  %-38s %6d (%d to %d), %d rounds\n",
        title, (ms[int((NR + 1) / 2)] + ms[int(NR / 2) + 1]) / 2, ms[1], ms[NR], NR }'
}

report() {
    local lost
    head -n "$(commits)" "$work/commits" | cut -d' ' -f1 | sort > "$work/acknowledged"
    lost=$(sql "$primary" 'table t' | sort | comm -23 "$work/acknowledged" - | wc -l)
    echo "$suite, ms"
    row 'switchover, without commits' switchovers
    row 'killed backend, without commits' backends
    row "frozen postmaster, at most $thaw s" frozen
    row 'power cut, without commits' power-cuts
    [ "$returns_by_itself" = no ] || row 'from its boot until it is a replica' returns
    row 'commits a second, 8 clients' rates
    echo "  lost: $lost of $(wc -l < "$work/acknowledged") acknowledged commits"
    [ "$lost" = 0 ] || [ "$suite" != quorate ] || fail "acknowledged commits were lost"
}

measure() {
    local round
    . "$suites/$suite.bash"
    make_disk 0
    set_up > "$work/commands.out"
    settle
    sql "$primary" 'create table t (i int)'
    site station client 192.168.100.2 business
    pgbench -iq -s "${SCALE:-70}" -I dtGvp &>> "$work/commands.out"
    sql "$primary" checkpoint
    : > "$work/commits"
    site at client "$java" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
        "$source/testing/system/src/test/java/org/quorate/systemtest/replicated/CommitLoop.java" "${addresses[@]}" \
        >> "$work/commits" 2> "$work/client.err" &
    for ((round = 1; round <= rounds; round++)); do
        pgbench -n -c 8 -T 10 | sed -n 's/^tps = \([0-9]*\).*/\1/p' >> "$work/rates"
        : > "$work/load"
        load &
        loader=$!
        longest_pause switch_over "$primary" "$letter$((${primary#?} % 3 + 1))" >> "$work/switchovers"
        settle
        longest_pause kill_backend "$primary" >> "$work/backends"
        settle
        frozen_time "$primary" >> "$work/frozen"
        settle
        longest_pause cut_power "$primary" >> "$work/power-cuts"
        # Patroni archives the old primary's last WAL at its boot. A replica that has not yet turned to the new primary
        # would replay that, and be stuck. No real machine boots so soon.
        (await has_replicas 1) || fail "$suite has no replica after the power cut"
        return_time "$primary" >> "$work/returns"
        rm "$work/load"
        wait $loader
        settle
    done
    report
    tear_down
}

[ -x $bin/postgres ] || fail "there is no PostgreSQL 15: apt-get install postgresql"
[ $# != 0 ] || set -- quorate pacemaker patroni
for word; do
    [[ $word =~ ^(quorate|pacemaker|patroni)(:([1-9][0-9]*))?$ ]] ||
        fail "unknown suite $word; use quorate, pacemaker or patroni, each with an optional :ROUNDS"
    suite=${BASH_REMATCH[1]} rounds=${BASH_REMATCH[3]:-5}
    measure
done
