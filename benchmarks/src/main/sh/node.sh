#!/bin/bash
# a lone quorate node with one service: start, commands, memory, idle (its load), health (the load of its checks)
#
#   node.sh SOURCE-TREE INSTALLED-TREE [start|commands|memory|idle|health]...      without a word all but the last
#
# Environment: ROUNDS of each start (5) and command (20), SECONDS_IDLE (60).
set -eu

source=$1
tree=$2
shift 2
work=$source/benchmarks/target/node
. "$source/benchmarks/src/main/site/ground.bash"

rm -rf "$work"
lay "$source/benchmarks/src/main/node"
site slot am1 1
site on am1
[ $# != 0 ] || set -- start commands memory idle
site enter am1 env ROUNDS="${ROUNDS:-}" SECONDS_IDLE="${SECONDS_IDLE:-60}" \
    bash -c "$(cat "$source/benchmarks/src/main/node/measure.bash")" measure "$@"
