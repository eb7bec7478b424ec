# Prints one node's part of a report, as lines of "file DIRECTORY NAME CONTENT", the last two in Base64.
# It never reads the cluster key.

# Without cluster.conf, passwords in the logs could not be recognized.
[ "$(id -u)" = 0 ] || { echo "needs root" >&2; exit 1; }

# emit DIRECTORY NAME: standard input becomes that file.
emit() {
    printf 'file %s %s ' "$1" "$(printf %s "$2" | base64 -w 0)"
    base64 -w 0
    echo
}

# plain TEXT: a file name for one of the commands or paths below.
plain() {
    printf %s "$1" | tr -cs 'A-Za-z0-9.:-' _
}

# Each command has a time limit, because a daemon may hang.
while read -r command; do
    { timeout -k 1 8 $command </dev/null 2>&1 || echo "(exit status $?)"; } | tail -c 1M |
        emit state "$(plain "$command").txt"
done <<END
date --iso-8601=ns
uname -a
uptime
free -m
ccs_tool -V
clustat -l
clustat --json
cman_tool status
cman_tool nodes
ccs_tool status
ccs_tool history
fence_tool ls
fence_tool dump
dlm_tool ls
group_tool ls
ip -s address
ip route
ss -tuan
nft list ruleset
findmnt -o TARGET,SOURCE,FSTYPE
ps -eo pid,ppid,stat,lstart,time,rss,comm
END

timeout -k 1 15 quorate probe-history --record 0 </dev/null 2>&1 | emit log events.txt
timeout 8 journalctl --no-pager -n 2000 -o short-iso-precise -u ccsd -u cmand -u dlmd -u fenced -u qdiskd \
    -u rgmanager 2>&1 | emit log journal.txt
dmesg 2>&1 | tail -n 1000 | emit log dmesg.txt

for file in /etc/hosts /etc/os-release /usr/lib/quorate/jdk; do
    [ ! -f $file ] || emit settings "$(plain "${file#/}")" < $file
done
for name in cluster ccsd cman fenced qdiskd rgmanager; do
    for file in /etc/sysconfig/$name /etc/default/$name; do
        [ ! -f $file ] || grep -a '^ *[^# ]' $file | emit settings "$(plain "${file#/}")"
    done
done

[ ! -f /etc/cluster/cluster.conf ] || emit config cluster.conf < /etc/cluster/cluster.conf
for file in /var/lib/cluster/history/*conf*; do
    [ ! -f "$file" ] || emit history "${file##*/}" < "$file"
done

# The end of each log, including its last rotation. A JVM's crash log is cut before its memory dumps.
for file in /var/log/cluster/*.log; do
    [ -f "$file" ] || continue
    rotated=$(ls -t "$file"?* 2>/dev/null | head -n 1)
    case $file in
        */luci-setup.log) echo "left out: it holds the one-time password" ;;
        *-crash.log) sed '/^[^#]/,$d' "$file" ;;
        *:* | */agent-*) tail -c 64K "$file" ;;
        *) gzip -cdf ${rotated:+"$rotated"} "$file" | tail -c 2M ;;
    esac | emit log "${file##*/}"
done
