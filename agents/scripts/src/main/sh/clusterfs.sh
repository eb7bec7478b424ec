#!/bin/sh
# clusterfs: a cluster file system, which many nodes mount at the same time.
#
# So it may be shared by services of one node, and it stays mounted when a service ends: unless force_unmount is set and
# no other service here uses it. rgmanager takes no lock for it, so the agent mounts nothing but a file system that has
# cluster locks of its own.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"
. "$here/nfs-shellfuncs"
. "$here/mount-shellfuncs"
. "$here/disk-shellfuncs"

dlmd_log=/var/log/cluster/dlm_controld.log

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="clusterfs">
  <version>1.0</version>
  <longdesc lang="en">Mounts a GFS2, GFS or OCFS2 file system, which several nodes may mount at the same time and
    several services of a node may share. It refuses any other, and one without cluster locking.</longdesc>
  <shortdesc lang="en">A mounted cluster file system.</shortdesc>
  <parameters>
XML
    device_parameters
    cat <<'XML'
    <parameter name="force_unmount">
      <longdesc lang="en">Unmount when the last service on this node stops, and kill processes that use the file
        system. By default it stays mounted.</longdesc>
      <shortdesc lang="en">Unmount when the last service ends</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="self_fence">
      <longdesc lang="en">Reboot this node immediately if the file system cannot be unmounted.</longdesc>
      <shortdesc lang="en">Reboot if the stop fails</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="fsid">
      <longdesc lang="en">The file system id for NFS exports. An nfsclient can override it.</longdesc>
      <shortdesc lang="en">NFS file system id</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="nfslock" inherit="service%nfslock">
      <longdesc lang="en">Drop the locks of NFS clients on the file system when it cannot be
        unmounted.</longdesc>
      <shortdesc lang="en">Drop locks of NFS clients</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="nfsrestart">
      <longdesc lang="en">Restart the NFS server when the file system cannot be unmounted.</longdesc>
      <shortdesc lang="en">Restart the NFS server</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="options">
      <longdesc lang="en">Mount options, see mount(8). GFS2 gets errors=panic unless they have errors= or
        debug.</longdesc>
      <shortdesc lang="en">Mount options</shortdesc>
      <content type="string"/>
    </parameter>
XML
    findmnt_parameter
    cat <<'XML'
  </parameters>
  <actions>
XML
    mount_actions
    cat <<'XML'
  <special tag="rgmanager">
    <attributes ready="1"/>
XML
    mount_children
}

validate() {
    validate_device
}

is_ours() {
    [ "$place" = "$mountpoint" ] && is_device
}

release() {
    release_nfs
}

# is_cluster_type TYPE
is_cluster_type() {
    case $1 in
        gfs2 | ocfs2 | gfs) ;;
        *) return 1 ;;
    esac
}

# check_options OPTIONS: fails, and sets fault, if one turns the locks off or mounts something else than the device.
check_options() {
    words=$(printf %s "$1" | tr -d '"' | tr -s ', \t' '\n')
    while read -r word; do
        case $word in
            lockproto=lock_dlm | lockproto=lock_gulm) ;;
            lock_nolock | lockproto=* | localcaching | nocluster | bind | rbind | move | loop | loop=* | offset=*)
                fault="the option $word bypasses the cluster locks of $device"
                return 1
                ;;
        esac
    done <<WORDS
$words
WORDS
}

# bytes_at OFFSET COUNT: the device's bytes there, up to the first zero.
bytes_at() {
    dd if="$device" bs=1 skip="$1" count="$2" 2> /dev/null | tr '\0' '\n' | head -n 1
}

# check_gfs: the superblock is at 64 KiB, and its sb_lockproto at byte 96.
check_gfs() {
    protocol=$(bytes_at $((65536 + 96)) 64)
    case $protocol in
        lock_dlm | lock_gulm) return 0 ;;
    esac
    fault="$device has the lock protocol \"$protocol\" instead of lock_dlm"
    return 1
}

# check_file_locks OPTIONS: after check_superblock. OCFS2 has its own rules for these locks.
check_file_locks() {
    [ "$type" != ocfs2 ] && has_option localflocks "$1" || return 0
    fault="the option localflocks bypasses the cluster's file locks on $device"
    return 1
}

# has_option PATTERN OPTIONS
has_option() {
    printf '%s\n' "$2" | tr -d '"' | tr -s ', \t' '\n' | grep -qx "$1"
}

# check_ocfs2: the superblock is block 2, at any block size. Its s_feature_incompat is at byte 224, and bit 8 of that
# is the feature "local".
check_ocfs2() {
    for start in 1024 2048 4096 8192; do
        [ "$(bytes_at $start 8)" = OCFSV2 ] || continue
        features=$(od -A n -t u1 -j $((start + 224)) -N 1 "$device")
        [ $((${features:-8} & 8)) -ne 0 ] || return 0
        break
    done
    fault="$device is an OCFS2 for local mounts, without cluster locks"
    return 1
}

# check_superblock: sets type. Fails, and sets fault, unless the device has a file system with cluster locks.
check_superblock() {
    # -p reads the device instead of a cache, and names no type if it finds several.
    type=$(blkid -p -o value -s TYPE "$device" 2> /dev/null)
    if ! is_cluster_type "$type"; then
        fault="$device has ${type:-no recognizable file system}, not GFS2 or OCFS2"
        return 1
    fi
    if [ "$type" = ocfs2 ]; then check_ocfs2; else check_gfs; fi
}

# check_attributes: the same for fstype and options. It is no part of validate, since a stop must work with any.
check_attributes() {
    if ! is_cluster_type "${OCF_RESKEY_fstype:-gfs2}"; then
        fault="fstype=\"$OCF_RESKEY_fstype\" is not a cluster file system"
        return 1
    fi
    check_options "${OCF_RESKEY_options:-}"
}

# read_mounted_options: sets mounted_options to those of the file system that find_mounts has seen.
read_mounted_options() {
    while read -r mount_id _ _ _ _ _ rest; do
        [ "$mount_id" != "${occupant_entry%% *}" ] || mounted_options=${rest##* }
    done < /proc/self/mountinfo
}

# check_mounted: the same for our mount that find_mounts has seen, which an earlier release or the administrator may
# have made. The result is kept, so that later checks and the stop do not depend on reading the device.
check_mounted() {
    { read -r checked && [ "$checked" = "$occupant_entry" ]; } 2> /dev/null < "$record.checked" && return
    rm -f "$record.checked"
    read_mounted_options
    check_options "${mounted_options:-}" && check_superblock && check_file_locks "${mounted_options:-}" || return 1
    note_checked
}

note_checked() {
    (record=$record.checked && write_record "$occupant_entry")
}

refuse() {
    ocf_log err "$fault, so several nodes must not mount it; use <fs> to mount it on one node"
    return "$OCF_ERR_GENERIC"
}

check_needs() {
    needs_device clusterfs
    needs_program blkid
    [ "${OCF_RESKEY_fstype:-}" = gfs2 ] || return 0
    needs_type gfs2
    ! read_kernel_status || [ -z "$kernel_trouble" ] || lacks "lock manager for GFS2 ($kernel_trouble)"
}

# await_lock_manager: dlmd sets the kernel's lock manager up after its start, or after the update that brings GFS2.
await_lock_manager() {
    waits=0
    until read_kernel_status; do
        if [ ! -e "${QUORATE_ROOT:-}/run/cluster/dlmd.pid" ]; then
            ocf_log err "GFS2 needs dlmd, which does not run; start the cluster with 'quorate start'"
            return 1
        elif [ "$waits" -ge 300 ]; then
            ocf_log err "dlmd has not set up the kernel's lock manager within 60 s; see $dlmd_log, and restart the" \
                "cluster software if it is older than 0.6.0"
            return 1
        fi
        sleep 0.2
        waits=$((waits + 1))
    done
    [ -n "$kernel_trouble" ] || return 0
    ocf_log err "GFS2 needs the kernel's lock manager: $kernel_trouble"
    return 1
}

# check_lock_table: sets table to CLUSTER:NAME, from the options or from sb_locktable at byte 160 of the superblock.
# The kernel refuses that of another cluster too, but says why only in its own log.
check_lock_table() {
    table=$(printf '%s\n' "${OCF_RESKEY_options:-}" | tr -d '"' | tr , '\n' | sed -n 's/^locktable=//p' | tail -n 1)
    table=${table:-$(bytes_at $((65536 + 160)) 64)}
    cluster=$(cat "${QUORATE_ROOT:-}/sys/kernel/config/dlm/cluster/cluster_name" 2> /dev/null) || return 0
    case $table in "$cluster":?*) return 0 ;; esac
    name=${table#*:}
    ocf_log err "$device has the lock table \"$table\", but this cluster is $cluster; if no machine has it mounted," \
        "run tunegfs2 -o locktable=$cluster:${name:-NAME} $device"
    return 1
}

# wants_panic: with errors=panic, a node that finds damage fails like any other, and is fenced. The kernel refuses that
# option beside debug.
wants_panic() {
    ! has_option 'errors=.*' "${OCF_RESKEY_options:-}" && ! has_option debug "${OCF_RESKEY_options:-}"
}

# warn_without_panic: all mounts of a GFS2 on one node have the options of the first.
warn_without_panic() {
    read_mounted_options
    [ "$type" != gfs2 ] || ! wants_panic || has_option errors=panic "${mounted_options:-}" ||
        ocf_log warn "$device was mounted here without errors=panic, so an error would not get this node fenced;" \
            "run mount -o remount,errors=panic $mountpoint"
}

mount_gfs2() {
    await_lock_manager && check_lock_table || return
    options=${OCF_RESKEY_options:-}
    ! wants_panic || options=errors=panic${options:+,$options}
    if complaint=$(LC_ALL=C mount -t gfs2 -o "$options" "$device" "$mountpoint" 2>&1 < /dev/null); then
        confirm_mount && warn_without_panic
        return
    fi
    printf '%s\n' "$complaint" >&2
    case $complaint in
        *'unknown filesystem type'*) why="this kernel has no module gfs2; install the package that has it" ;;
        *'Too many users'*)
            why="it has no free journal; unmount it on all nodes but one, run gfs2_jadd -j 1 there, and unmount it"
            why="$why there too, because a node cannot replay a journal that is newer than its mount"
            ;;
        *'File exists'*) why="another file system on this node has the lock table $table; change one with tunegfs2" ;;
        *) why="dlmd says in $dlmd_log if it lacks quorum, a fencing or TCP port 21065; otherwise see dmesg" ;;
    esac
    ocf_log err "cannot mount $device on $mountpoint: $why"
    return 1
}

start() {
    device_is_here || return "$OCF_ERR_GENERIC"
    rm -f "$record.checked"
    check_attributes && check_superblock && check_file_locks "${OCF_RESKEY_options:-}" || refuse || return
    # A cluster file system takes care of itself: mounting it at a second place harms nobody.
    free_to_mount shared || return "$OCF_ERR_GENERIC"
    if [ -n "$already" ]; then
        check_mounted || refuse || return
        warn_without_panic
        return
    fi
    case ${OCF_RESKEY_fstype:-$type} in
        gfs2) mount_gfs2 ;;
        *) mount_here "${OCF_RESKEY_fstype:-$type}" "${OCF_RESKEY_options:-}" ;;
    esac || return "$OCF_ERR_GENERIC"
    note_checked
}

# is_mounted_without_locks: whether the device is at the mount point although no other node may mount it.
is_mounted_without_locks() {
    [ ! -e "$record.checked" ] && is_held && find_device || return 1
    resolve_place
    find_mounts
    [ "$occupant" = ours ] && ! check_mounted
}

stop() {
    if ! ocf_is_true "${OCF_RESKEY_force_unmount:-}"; then
        if ! is_mounted_without_locks; then
            ocf_log debug "$mountpoint stays mounted: it is a cluster file system, and force_unmount is not set"
            return "$OCF_SUCCESS"
        fi
        ocf_log warning "$fault, so it must not stay mounted"
    fi
    if [ "${OCF_RESKEY_RGMANAGER_meta_refcnt:-0}" -gt 0 ]; then
        ocf_log info "$mountpoint stays mounted: $OCF_RESKEY_RGMANAGER_meta_refcnt other services on this node use it"
        return "$OCF_SUCCESS"
    fi
    unmount_resource unmount_all || return "$OCF_ERR_GENERIC"
}

status() {
    check_device || return
    check_mounted || refuse
}

dispatch_mount 30 "$@"
