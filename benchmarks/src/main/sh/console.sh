#!/bin/bash
# the web console on the demo's two nodes: first page, delay of live state, memory, and a large overview
#
# Needs root, OpenSSL, Chromium, and "npm ci" in conga/web.
set -euo pipefail
home=$1 tree=$2
work=$(mktemp -d)
java=$(sh "$tree/usr/lib/quorate/launcher/which-java")

trap '[ -z "${holder:-}" ] || kill -KILL "$holder"; rm -rf "$work"' EXIT
"$java" -Xmx64m -Dquorate.source="$home" -Dquorate.claim="$work/claim" \
    -cp "$tree/usr/lib/quorate/quorate-dist.jar" org.quorate.demo.Demo up --console > "$work/out"
. "$work/claim/site"
line=$(grep ^One-time "$work/out")
nsenter -t "$ground" -m -n -p sh /run/quorate-site/ground/site.sh at client \
    node "$home/benchmarks/src/main/console/measure.mjs" "$(command -v chromium)" "${line##* }"
echo "load average: $(cut -d' ' -f1 /proc/loadavg) on $(nproc) cores"
