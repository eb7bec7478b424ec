#!/bin/bash
# the whole run for docs/benchmarks.md, in parts that the head of this script lists
#
#   all.sh SOURCE-TREE INSTALLED-TREE [PART...]      without a word, all but page
#
#   failover   three nodes with each suite's defaults, and Quorate with a token timeout that gives Pacemaker's patience
#   device     three nodes with fence_ipmilan on imitated boards
#   pair       two nodes: failovers, moves to the node that has just booted, and a killed process
#   watchdog   three nodes without fence devices
#   postgres   PostgreSQL beside Patroni
#   size       the memory of an idle node, and 1,000 services
#   commands   the sub-commands of quorate with 2 and 1,000 services, and their twins with 2
#   release    the memory, the start of 1,000 services and the locks beside the last release; needs size
#   page       measures nothing, and puts the tables into docs/benchmarks.md
#
# Each part keeps its results in benchmarks/target/all until it runs again, and every call writes all tables there, to
# tables.md. Environment: ROUNDS of each fault (3), MOVES (15), RELEASE (the commit of 0.6.0).
set -eu
export LC_ALL=C

source=$1
tree=$2
shift 2
out=$source/benchmarks/target/all
java=$(sh "$source/dist/src/main/tree/usr/lib/quorate/launcher/which-java")
rounds=${ROUNDS:-3}
fail() { echo "all: $*" >&2; exit 1; }
# shellcheck source=benchmarks/src/main/all/tables.bash
. "$source/benchmarks/src/main/all/tables.bash"

# script NAME TREE WORD...
script() { bash "$source/benchmarks/src/main/sh/$1.sh" "$source" "${@:2}"; }

# beside WORD...: adds to the rounds of the present part.
beside() { KEEP=yes RESULTS=$out/$part script failover-beside-pacemaker "$tree" "$@"; }

part_failover() {
    local token
    export NODES=3 ROUNDS=$rounds
    beside crash panic patience
    # Quorate's patience is in proportion to its token timeout, whose default is 10 s.
    token=$(awk '{ pause[$1] = $3 } END { printf "%d00", 100 * pause["pacemaker"] / pause["quorate"] + 0.5 }' \
        "$out/$part/patience")
    SUITES=quorate TOKENS=$token beside crash panic patience
}

part_device() { NODES=3 ROUNDS=$rounds DEVICE=ipmi beside crash panic; }

part_pair() {
    export NODES=2
    ROUNDS=${MOVES:-15} beside crash move agents
    ROUNDS=$rounds beside panic default
}

part_watchdog() { NODES=3 ROUNDS=$rounds SUITES=quorate WATCHDOG=yes beside crash; }

part_postgres() {
    script postgres "$tree" quorate:$((rounds > 2 ? 2 : rounds)) patroni:$((rounds > 2 ? 2 : rounds)) |
        tee "$out/$part/said"
}

# sizes TREE
sizes() {
    script node "$1" memory
    SERVICES=1000 SECONDS_IDLE=1 script many-services "$1" quorate
}

part_size() { sizes "$tree" | tee "$out/$part/said"; }

part_commands() {
    SERVICES=2 script commands "$tree" | tee "$out/$part/2"
    SERVICES=1000 script commands "$tree" quorate | tee "$out/$part/1000"
}

part_release() {
    local former copy=$out/tree-${RELEASE:-b9f518ce}
    former=$(sh "$source/testing/system/src/test/site/former.sh" "$source" "${RELEASE:-b9f518ce}")
    # That tree has no start-up caches, which save both time and memory.
    if [ ! -d "$copy/usr/lib/quorate/aot" ]; then
        rm -rf "$copy"
        cp -a "$former" "$copy"
        sh "${former%/target/root}/src/main/assemble/train.sh" "${former%/dist/target/root}" "$copy"
        sh "$copy/usr/lib/quorate/training/contents.sh" "$copy/usr/lib/quorate"
    fi
    [ -d "$copy/usr/lib/quorate/aot" ] || fail "the last release got no start-up caches"
    export CLIENTS=session
    { sizes "$copy"; script locks "$copy" first; } | tee "$out/$part/said"
    script locks "$tree" first | tee "$out/$part/locks"
}

[ $# != 0 ] || set -- failover device pair watchdog postgres size commands release
for part; do
    [ "$part" = page ] || declare -F "part_$part" > /dev/null || fail "there is no part $part; see the head of $0"
done
[ -d "$tree/usr/lib/quorate/aot" ] || echo "all: this tree has no start-up caches, so its figures are too high" >&2
mkdir -p "$out"
failed=
for part; do
    [ "$part" != page ] || continue
    echo "== $part, at a load of $(cut -d' ' -f1 /proc/loadavg)"
    began=$SECONDS
    rm -rf "${out:?}/$part"
    mkdir "$out/$part"
    # In the background, because a shell ignores "set -e" in a command whose failure is tested.
    (set -o pipefail; "part_$part") &
    if wait $!; then : > "$out/$part/complete"; else failed="$failed $part"; fi
    echo "== $part took $((SECONDS - began)) s"
done
tables > "$out/tables.md"
cat "$out/tables.md"
[ -z "$failed" ] || fail "these parts have failed:$failed"
[[ " $* " != *' page '* ]] || write_page "$out/tables.md" "$source/docs/benchmarks.md"
