#!/bin/sh
# nfsserver: an NFS server that moves with its service, and takes along what it knows of its clients.
#
# What statd and the NFS server have to remember over a restart lies on the service's own file system and is put where
# they look for it by a bind mount. A node runs one such service at a time, and no NFS server of its own.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"
. "$here/nfs-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="nfsserver">
  <version>1.0</version>
  <longdesc lang="en">Runs the NFS server as part of a service, with the state of its clients on a file system of the
    service.</longdesc>
  <shortdesc lang="en">An NFS server.</shortdesc>
  <parameters>
    <parameter name="name" primary="1">
      <longdesc lang="en">A name for the server.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="path" inherit="mountpoint">
      <longdesc lang="en">The exported path, which also holds the server's state. The default is the parent's mount
        point.</longdesc>
      <shortdesc lang="en">Path</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="nfspath">
      <longdesc lang="en">The state directory, relative to path.</longdesc>
      <shortdesc lang="en">State directory</shortdesc>
      <content type="string" default=".clumanager/nfs"/>
    </parameter>
    <parameter name="statdport">
      <longdesc lang="en">A fixed port for rpc.statd, for firewalls. By default any free port is used.</longdesc>
      <shortdesc lang="en">Port of rpc.statd</shortdesc>
      <content type="integer" default=""/>
    </parameter>
    <parameter name="krbhost">
      <longdesc lang="en">The host name of the Kerberos principal. It should match the service's address.</longdesc>
      <shortdesc lang="en">Kerberos host name</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="5"/>
    <action name="stop" timeout="5"/>
    <action name="recover" timeout="5"/>
    <!-- Does the NFS server run? -->
    <action name="status" timeout="5" interval="30"/>
    <action name="monitor" timeout="5" interval="30"/>
    <action name="meta-data" timeout="5"/>
    <action name="validate-all" timeout="30"/>
  </actions>
  <special tag="rgmanager">
    <attributes maxinstances="1" ready="1"/>
    <child type="nfsexport" forbid="1"/>
    <child type="nfsserver" forbid="1"/>
    <child type="nfsclient" start="1" stop="2"/>
    <child type="ip" start="2" stop="1"/>
  </special>
</resource-agent>
XML
}

seat=${QUORATE_ROOT:-}/var/lib/nfs

validate() {
    case ${OCF_RESKEY_path:-} in
        /*) ;;
        *)
            ocf_log err "path=\"${OCF_RESKEY_path:-}\" is not absolute; put the nfsserver inside a file system"
            return "$OCF_ERR_ARGS"
            ;;
    esac
    keep=${OCF_RESKEY_path%/}/${OCF_RESKEY_nfspath:-.clumanager/nfs}
    if ! is_number "${OCF_RESKEY_statdport:-0}"; then
        ocf_log err "statdport=\"$OCF_RESKEY_statdport\" is not a number"
        return "$OCF_ERR_ARGS"
    fi
}

# What moves: the folders of whom to tell after a restart (statd), and of who may reclaim (nfsd, version 4).
MOVES='sm sm.bak statd v4recovery nfsdcltrack nfsdcld'

# find_state: sets state to keep, for path-shellfuncs: clients may write to the export, and so make links in it. Links
# on the way to a mount point are left to the agent that has mounted it.
find_state() {
    state=$(readlink -f "$OCF_RESKEY_path")
    [ "$state" != / ] && mountpoint -q "$state" || state=$OCF_RESKEY_path
    state=$state${keep#"${OCF_RESKEY_path%/}"}
}

# take_seats: the service's state comes to lie where the programs look for it.
take_seats() {
    for what in $MOVES; do
        [ -d "$seat/$what" ] || continue
        seated "$what" && continue
        if [ ! -d "$keep/$what" ]; then
            make_directory_for "$(stat -L -c %u:%g "$seat/$what")" "$(stat -L -c %a "$seat/$what")" "$state/$what" ||
                return 1
        fi
        copy_label "$seat/$what" "$state/$what"
        in_directory "$state/$what" mount --no-canonicalize --bind /proc/self/cwd "$seat/$what" || return 1
    done
}

# copy_label FROM TO: SELinux lets the NFS daemons open only files with the label of their own folder.
copy_label() {
    [ ! -e /sys/fs/selinux/enforce ] || in_directory "$2" chcon -hR --reference="$1" . ||
        ocf_log warn "cannot give $2 the SELinux label of $1; clients may lose their locks at a failover"
}

leave_seats() {
    left=0
    for what in $MOVES; do
        # While the server is ours, so is what is mounted there, even if its source has been moved or deleted.
        if seated "$what" || { [ "$(holder)" = "$keep" ] && mountpoint -q "$seat/$what"; }; then
            umount "$seat/$what" || left=1
        fi
    done
    return $left
}

# seated NAME: whether the service's folder is mounted there.
seated() {
    [ -d "$keep/$1" ] && [ "$seat/$1" -ef "$keep/$1" ]
}

check_needs() {
    needs_nfs_server
}

start() {
    if [ ! -d "$OCF_RESKEY_path" ]; then
        ocf_log err "$OCF_RESKEY_path is not a directory"
        return "$OCF_ERR_GENERIC"
    fi
    if nfs_runs; then
        [ "$(holder)" != "$keep" ] || return "$OCF_SUCCESS"
        ocf_log err "another NFS server runs on this node; disable it, because the service starts its own"
        return "$OCF_ERR_GENERIC"
    fi
    end_programs nfsdcld
    find_state
    if ! take_seats; then
        ocf_log err "cannot mount $keep over $seat"
        leave_seats
        return "$OCF_ERR_GENERIC"
    fi
    # Before it runs, so that there is never one that stop would not find.
    if ! mkdir -p "${note%/*}" || ! printf '%s\n' "$keep" > "$note"; then
        ocf_log err "cannot write $note"
        leave_seats
        return "$OCF_ERR_GENERIC"
    fi
    start_statd
    start_tracker
    if ! start_nfs; then
        ocf_log err "the NFS server cannot be started"
        stop
        return "$OCF_ERR_GENERIC"
    fi
    in_directory "$state" set_scope ||
        ocf_log warn "cannot set the server scope from $keep/scope; NFSv4 clients lose their locks in a move"
    ocf_log info "started the NFS server, its state is in $keep"
    # Clients of versions 2 and 3 are told to reclaim their locks.
    ! command -v sm-notify > /dev/null || sm-notify -f < /dev/null > /dev/null 2>&1 &
}

# set_scope: NFSv4.1 clients reclaim locks only from a server of the same scope. The kernel takes the scope from the
# host name of whoever last set the number of threads, so that is done once more, under a name kept with the state.
set_scope() {
    if [ ! -s scope ]; then
        rm -f scope.new && dd if=/proc/sys/kernel/random/uuid of=scope.new conv=excl,fsync status=none &&
            mv -fT scope.new scope && sync . || return 1
    fi
    scope=$(dd if=scope iflag=nofollow,nonblock count=1 status=none) && cd / && nfs_runs &&
        unshare --uts sh -c 'echo "$1" > /proc/sys/kernel/hostname && rpc.nfsd "$2"' sh "$scope" "$threads"
}

# holder: prints whose state the server runs on, as start noted it. If the note is lost, the mounts tell.
note=$records/nfsserver
holder() {
    [ -f "$note" ] && read -r whose < "$note" && printf %s "$whose" && return
    for part in $MOVES; do
        seated "$part" && printf %s "$keep" && return
    done
}

# One that runs without our port or state would be of no use.
start_statd() {
    command -v rpc.statd > /dev/null || return 0
    end_programs rpc.statd
    rpc.statd --no-notify ${OCF_RESKEY_statdport:+--port "$OCF_RESKEY_statdport"} \
        ${OCF_RESKEY_krbhost:+--name "$OCF_RESKEY_krbhost"} < /dev/null > /dev/null 2>&1 ||
        ocf_log notice "cannot start rpc.statd; NFSv3 clients cannot lock files"
}

# start_tracker: what remembers the clients of version 4 keeps its files open. So it begins when these are in their
# place, and ends before they leave it. systemd starts it with the server.
start_tracker() {
    [ -d /run/systemd/system ] || ! command -v nfsdcld > /dev/null || nfsdcld < /dev/null > /dev/null 2>&1 || :
}

# is_of_nfs PID: any user can give a process a daemon's name. rpc.statd takes the user who has its directory.
is_of_nfs() {
    runs_as "$1" 0 statd rpcuser $(stat -c %u /var/lib/nfs/sm /var/lib/nfs/statd)
}

# end_programs NAME...: ends the NFS server's processes of these names and waits, for 5 s at most, until they are gone.
end_programs() {
    tries=0
    while [ $tries -lt 100 ]; do
        found=no
        for process in /proc/[0-9]*; do
            read -r word < "$process/comm" || continue
            case " $* " in
                *" $word "*) is_of_nfs "${process#/proc/}" && kill "${process#/proc/}" && found=yes ;;
            esac
        done 2> /dev/null
        [ $found = yes ] || return 0
        tries=$((tries + 1))
        sleep 0.05
    done
}

stop() {
    if [ "$(holder)" = "$keep" ]; then
        control_nfs stop
        # The init script may have let clients keep it busy; no threads is what counts.
        ! nfs_runs || rpc.nfsd 0
        if nfs_runs; then
            ocf_log err "the NFS server cannot be stopped"
            return "$OCF_ERR_GENERIC"
        fi
        end_programs rpc.statd nfsdcld
    fi
    if ! leave_seats; then
        ocf_log err "$keep is still mounted below $seat"
        return "$OCF_ERR_GENERIC"
    fi
    [ "$(holder)" != "$keep" ] || rm -f "$note"
}

recover() {
    stop && start
}

status() {
    if nfs_runs && [ "$(holder)" = "$keep" ]; then
        return "$OCF_SUCCESS"
    fi
    ocf_log err "the NFS server is not running"
    return "$OCF_NOT_RUNNING"
}

case ${1:-} in
    recover) prepared recover ;;
    # Without validate, because it gets no inherited path.
    ready) answer_ready ;;
    *) dispatch "$@" ;;
esac
