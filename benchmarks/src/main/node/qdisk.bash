# Measures qdiskd beside the other daemons of a node; run there by src/main/sh/qdisk.sh.
set -eu
device=$1 warm_up=$2 intervals=$3 heuristic=$4

cat > /etc/cluster/cluster.conf <<END
<cluster name="lone" config_version="1">
  <quorumd device="$device" reboot="0">${heuristic:+<heuristic program=\"$heuristic\"/>}</quorumd>
  <fence_daemon clean_start="1"/>
  <clusternodes>
    <clusternode name="amcluster1" nodeid="1"/>
    $(for id in {2..16}; do echo "<clusternode name='192.168.110.$((200 + id))' nodeid='$id'/>"; done)
  </clusternodes>
  <rm/>
</cluster>
END
for script in cman rgmanager; do /etc/init.d/$script start < /dev/null > /dev/null; done
cman_tool wait -q -t 60
sleep "$warm_up"

process=/proc/$(cat /run/cluster/qdiskd.pid)
ticks() { awk '{ print $14 + $15 }' "$process/stat"; }
before=$(ticks)
sleep "$intervals"
awk -v ticks=$(($(ticks) - before)) -v hz="$(getconf CLK_TCK)" -v intervals="$intervals" '/^Pss:/ {
    printf "processor time for one interval, all threads: %.1f ms\n", ticks * 1000 / hz / intervals
    printf "PSS: %.1f MiB\n", $2 / 1024 }' "$process/smaps_rollup"
echo "other nodes seen on the disk: $(grep -c 'is UP' /var/log/cluster/qdiskd.log)"
