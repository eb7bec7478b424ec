# shellcheck shell=sh disable=SC2154
# What the scripts share that may reboot this node: a line in cmand's log, and the reset. Reads root and tree.

log() {
    stamp=$(date '+%F %T.%N')           # the date of uutils takes no width
    echo "${stamp%??????} cmand WARN  $1" >> "$root/var/log/cluster/cmand.log" &     # the disk may hang
    timeout 1 logger -t cmand "$1"
}

# ccsd reads them after the boot, for "quorate node why".
leave_last_words() (
    umask 077
    cd /var/lib/cluster && echo "1 $(date +%s)000 reset $1" > last-words && sync last-words .
)

# reboot_node WHY [timed]: as the daemons do it, without waiting for any service or disk, and never from below another
# root. A machine that is being switched off stays off. That shuts its devices down first, which can hang, so the reset
# follows it, and takes its place if the other nodes have timed the end of this one.
reboot_node() {
    if [ -n "$root$tree" ]; then
        log "rebooting is disabled, so reboot this node manually: $1"
        exit 0
    fi
    # The line gets a second to be written, and no more: the other nodes may be counting.
    [ -z "${2:-}" ] && [ -e /run/cluster/powering-off ] && ending='switching off' || ending=rebooting
    { leave_last_words "$1" 8<&- 9<&- & log "$ending this node: $1"; } &
    sleep 1
    if [ "$ending" != rebooting ]; then
        { echo s > /proc/sysrq-trigger && echo o > /proc/sysrq-trigger; } || timeout 5 /sbin/poweroff -fn
        sleep 10
    fi
    { echo s > /proc/sysrq-trigger && echo b > /proc/sysrq-trigger; } || timeout 5 /sbin/reboot -fn ||
        log "cannot reboot; reboot this node manually"
    exit 0
}
