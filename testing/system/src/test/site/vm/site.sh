#!/bin/sh
# Three virtual machines: node1 and node2 with IPMI boards, and node3 as a client or an iSCSI target. Each has a spare
# disk, and two cables to each of two switches. They share /dev/vdc. Run it in the folder for their state, where "image"
# leads to what image.sh made. The files "kernel-options" and "cpus" there are optional.
#
#   site.sh serve                   as process 1 of new namespaces: prints "ready", and runs until its input ends
#
# In those namespaces:
#
#   site.sh power N on|off|status   off is a power cut
#   site.sh monitor N COMMAND...    commands of QEMU's monitor
#   site.sh ssh N LINE              a shell line, as root on nodeN
#   site.sh env COMMAND...          a program of this machine, at the addresses 192.168.100.1 and 192.168.110.1
#   site.sh sql STATEMENT           asks PostgreSQL at the service's address
#   site.sh commit                  inserts 1, 2, 3 and so on into the table "numbers"; prints those acknowledged
set -eu
self=$(readlink -f "$0")
net=192.168.100

monitor() {
    socket=node$1.monitor
    shift
    printf '%s\n' "$@" | socat -t 10 - "unix-connect:$socket"
}

# QEMU runs all the time. A machine without power is one that is stopped, and reset before it goes on.
power() {
    case $(monitor "$1" 'info status') in
        *'VM status: running'*) now=on ;;
        *'VM status: '*) now=off ;;
        *) return 1 ;;
    esac
    case $2:$now in
        status:*) echo $now ;;
        on:off) monitor "$1" system_reset > /dev/null; monitor "$1" cont > /dev/null ;;
        off:on) monitor "$1" stop > /dev/null ;;
    esac
}

# Requests of ipmi_sim, as ipmi_lan(5) has them: "get power", "set power 0" and "set power 1".
chassis() {
    case $2:$3:${4:-} in
        get:power:) state=$(power "$1" status); [ "$state" = on ] && echo power:1 || echo power:0 ;;
        set:power:0) power "$1" off ;;
        set:power:1) power "$1" on ;;
        *) return 1 ;;
    esac
}

start_board() {
    ip address add "$net.12$1/24" dev vmswitch
    {
        printf '%s\n' "name \"node$1\"" 'set_working_mc 0x20' 'startlan 1' "addr $net.12$1 623" 'priv_limit admin'
        printf 'allowed_auths_%s md5\n' callback user operator admin
        printf 'guid %032d\nendlan\n' "$1"
        printf '%s\n' "chassis_control \"sh $self chassis $1\"" 'user 2 true "admin" "secret" admin 10 md5'
    } > "node$1.board"
    ipmi_sim -n -p -s . -c "node$1.board" -f board.commands > "node$1.board.log" 2>&1 &
}

# The machine type "pc" has no watchdog of its own, so /dev/watchdog is the i6300ESB. Mostly one machine
# is busy at a time, so each may use two cores.
start_machine() {
    cables=
    for cable in 0 1 2 3; do
        [ $cable -lt 2 ] && switch=vmswitch || switch=vmswitch2
        ip tuntap add "node$1-$cable" mode tap
        ip link set "node$1-$cable" master $switch up
        cables="$cables -netdev tap,id=tap$cable,ifname=node$1-$cable,script=no,downscript=no
            -device virtio-net-pci,id=eth$cable,netdev=tap$cable,mac=02:00:00:00:0$1:0$cable,romfile="
    done
    cp --sparse=always image/disk.raw "node$1.raw"
    truncate -s 64M "node$1.spare"
    # Emulation is slow at clearing memory, and at code that moves.
    boot="root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 tsc=reliable"
    boot="$boot mitigations=off init_on_alloc=0 transparent_hugepage=never norandmaps cryptomgr.notests"
    [ ! -e kernel-options ] || boot="$boot $(cat kernel-options)"
    # shellcheck disable=SC2086
    qemu-system-x86_64 -daemonize -S -no-shutdown -nodefaults -display none -machine pc -accel tcg -cpu Westmere \
        -smp "$(cat cpus 2> /dev/null || echo 2)" -m 2048 -kernel image/kernel -initrd image/initrd \
        -append "$boot systemd.hostname=node$1 systemd.machine_id=$(printf %032d "$1")" \
        -drive "file=node$1.raw,format=raw,if=virtio,cache=unsafe" \
        -drive "file=node$1.spare,format=raw,if=virtio,cache=unsafe" \
        -drive file=array.raw,format=raw,if=virtio,cache=unsafe,file.locking=off \
        $cables -device virtio-rng-pci -device i6300esb \
        -serial "file:node$1.console" -monitor "unix:node$1.monitor,server=on,wait=off"
}

serve() {
    [ $$ = 1 ] && [ "$(ip -o link | wc -l)" = 1 ] || { echo "site.sh: serve needs new namespaces" >&2; exit 2; }
    mount -t tmpfs tmpfs /run
    ip link set lo up
    ip link add vmswitch up address 02:00:00:00:00:01 type bridge
    ip address add $net.1/24 dev vmswitch
    ip link add vmswitch2 up address 02:00:00:00:00:02 type bridge
    ip address add 192.168.110.1/24 dev vmswitch2
    truncate -s 128M array.raw
    printf '%s\n' 'mc_setbmc 0x20' 'mc_add 0x20 0 no-device-sdrs 1 1 0 0x80 0 0' 'mc_enable 0x20' > board.commands
    for node in 1 2; do
        start_machine $node
        start_board $node
    done
    start_machine 3
    echo ready
    read -r _ || true
}

sql() {
    PGCONNECT_TIMEOUT=5 timeout 20 psql -XqAt -h $net.30 -U postgres -c "$1"
}

commit() {
    number=0
    while sleep 0.25; do
        number=$((number + 1))
        if sql "insert into numbers values ($number)" 2>> client.log; then echo $number; fi
    done
}

action=$1
shift
# Elsewhere, these addresses may be somebody else's.
[ "$action" = serve ] || ip link show vmswitch > /dev/null || exit 2
case $action in
    serve | power | chassis | monitor | sql | commit | env) "$action" "$@" ;;
    ssh)
        exec ssh -F none -i image/key -o UserKnownHostsFile=image/known_hosts -o BatchMode=yes -o ConnectTimeout=20 \
            -o KexAlgorithms=curve25519-sha256 -o ServerAliveInterval=5 -o ServerAliveCountMax=4 "root@$net.2$1" "$2"
        ;;
    *) echo "site.sh: there is no action '$action'" >&2; exit 2 ;;
esac
