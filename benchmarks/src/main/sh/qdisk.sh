#!/bin/bash
# memory of qdiskd and its processor time for one interval, as master of 16 nodes on a loop device
#
#   qdisk.sh SOURCE-TREE INSTALLED-TREE
#
# Needs root. Environment: INTERVALS to measure (60), WARM_UP in seconds (60), HEURISTIC (none).
set -eu

source=$1
tree=$2
work=$source/benchmarks/target/qdisk
. "$source/benchmarks/src/main/site/ground.bash"

[ $userns = no ] || fail "a loop device needs root"
rm -rf "$work"
lay "$source/benchmarks/src/main/node"
site slot am1 1
site on am1

truncate -s 10M "$work/disk"
device=$(losetup --find --show "$work/disk")
# Detached while it is open, the device goes away with its last user.
exec 6< "$device"
losetup --detach "$device"
echo y | QUORATE_ROOT=$work "$tree/usr/sbin/mkqdisk" -c "$device" -l benchmark > /dev/null
"$(cat "$tree/usr/lib/quorate/jdk")/bin/java" -cp "$source/benchmarks/target/classes:$source/benchmarks/target/lib/*" \
    org.quorate.benchmarks.DiskHeartbeats "$device" lone 7>&- &
peers=$!
trap 'kill $peers; end' EXIT

site enter am1 bash -c "$(cat "$source/benchmarks/src/main/node/qdisk.bash")" qdisk \
    "$device" "${WARM_UP:-60}" "${INTERVALS:-60}" "${HEURISTIC:-}"
