#!/bin/sh
# fs: a local file system on shared storage, mounted on one node at a time.
#
# That only one node mounts it is rgmanager's care (its locks, and fencing). The agent's own share: it never mounts a
# device twice on this node, and it never says "stopped" while the device is mounted anywhere here, because the next
# node would then write to the same blocks.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"
. "$here/nfs-shellfuncs"
. "$here/mount-shellfuncs"
. "$here/disk-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="fs">
  <version>1.0</version>
  <longdesc lang="en">Mounts a non-cluster file system on one node at a time.</longdesc>
  <shortdesc lang="en">A mounted file system.</shortdesc>
  <parameters>
XML
    device_parameters
    cat <<'XML'
    <parameter name="force_unmount">
      <longdesc lang="en">Kill processes that use the file system before unmounting. Otherwise they make the stop
        fail. They are always killed if a failed stop would fence or reboot the node.</longdesc>
      <shortdesc lang="en">Force unmount</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="quick_status">
      <longdesc lang="en">Check only that the file system is mounted, without reading, writing or logging.</longdesc>
      <shortdesc lang="en">Quick status checks</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="self_fence">
      <longdesc lang="en">Reboot this node immediately if the file system cannot be unmounted.</longdesc>
      <shortdesc lang="en">Reboot if the stop fails</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="nfslock" inherit="nfslock">
      <longdesc lang="en">Drop the locks of NFS clients on the file system when it cannot be unmounted.</longdesc>
      <shortdesc lang="en">Drop locks of NFS clients</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="nfsrestart">
      <longdesc lang="en">Restart the NFS server when the file system cannot be unmounted.</longdesc>
      <shortdesc lang="en">Restart the NFS server</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="fsid">
      <longdesc lang="en">The file system id for NFS exports. An nfsclient can override it.</longdesc>
      <shortdesc lang="en">NFS file system id</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="force_fsck">
      <longdesc lang="en">Run fsck before mounting, even on a journaling file system. Other file systems are always
        checked.</longdesc>
      <shortdesc lang="en">Always check before mounting</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="options">
      <longdesc lang="en">Mount options, see mount(8).</longdesc>
      <shortdesc lang="en">Mount options</shortdesc>
      <content type="string"/>
    </parameter>
XML
    findmnt_parameter
    cat <<'XML'
  </parameters>
  <actions>
    <action name="start" timeout="900"/>
    <action name="stop" timeout="30"/>
    <!-- Is it mounted in the right place? -->
    <action name="status" interval="1m" timeout="10"/>
    <action name="monitor" interval="1m" timeout="10"/>
    <!-- Can it be read? -->
    <action name="status" depth="10" timeout="30" interval="30"/>
    <action name="monitor" depth="10" timeout="30" interval="30"/>
    <!-- Can it be written, unless it is mounted read-only? -->
    <action name="status" depth="20" timeout="30" interval="1m"/>
    <action name="monitor" depth="20" timeout="30" interval="1m"/>
    <action name="meta-data" timeout="5"/>
    <action name="validate-all" timeout="5"/>
  </actions>
  <special tag="rgmanager">
    <attributes maxinstances="1" probe="1" ready="1"/>
XML
    mount_children
}

validate() {
    validate_device
}

is_ours() {
    is_device
}

release() {
    release_nfs
}

check_needs() {
    needs_device fs
    needs_type "${OCF_RESKEY_fstype:-auto}"
    ! ocf_is_true "${OCF_RESKEY_force_fsck:-}" || needs_program fsck
}

start() {
    device_is_here || return "$OCF_ERR_GENERIC"
    free_to_mount || return "$OCF_ERR_GENERIC"
    [ -z "$already" ] || return "$OCF_SUCCESS"
    if find_opener "$device"; then
        ocf_log err "$device is open in process $opener; it is not mounted before that has ended"
        return "$OCF_ERR_GENERIC"
    fi
    check_before_mounting || return "$OCF_ERR_GENERIC"
    mount_here "${OCF_RESKEY_fstype:-}" "${OCF_RESKEY_options:-}" || return "$OCF_ERR_GENERIC"
    switch_quotas_on
}

# switch_quotas_on: mounting with them does not yet limit anybody, except on xfs. A service without its limits is better
# than none.
switch_quotas_on() {
    kinds=''
    case ,${OCF_RESKEY_options:-}, in *,quota,* | *,usrquota,* | *,usrjquota=*) kinds=u ;; esac
    case ,${OCF_RESKEY_options:-}, in *,grpquota,* | *,grpjquota=*) kinds=${kinds}g ;; esac
    [ -n "$kinds" ] && [ "$type" != xfs ] || return 0
    # Where nobody has ever counted who uses how much, that is done first.
    quotaon "-$kinds" "$mountpoint" > /dev/null 2>&1 && return
    complaint=$(quotacheck "-$kinds" "$mountpoint" 2>&1 && quotaon "-$kinds" "$mountpoint" 2>&1) && return
    ocf_log warning "$mountpoint is mounted, but quotas could not be enabled: $complaint"
}

# A journal is replayed by mounting; without one, or when asked to, the file system is checked first.
check_before_mounting() {
    type=${OCF_RESKEY_fstype:-}
    [ -n "$type" ] || type=$(blkid -o value -s TYPE "$device" 2> /dev/null)
    if ! ocf_is_true "${OCF_RESKEY_force_fsck:-}"; then
        case $type in
            ext2 | minix | vfat | msdos) ;;
            *) return 0 ;;
        esac
    fi
    fsck ${type:+-t "$type"} -p "$device" < /dev/null >&2
    result=$?
    # fsck(8): 1 is "errors corrected"; 2 wants a restart of the system, 4 and more left errors or could not check.
    [ $result -gt 1 ] || return 0
    ocf_log err "$device: fsck failed with exit status $result; not mounting it"
    return 1
}

stop() {
    unmount_resource give_up_device || return "$OCF_ERR_GENERIC"
}

# give_up_device: where the cluster has not mounted the disk, a program that has it open is left to the probes.
give_up_device() {
    unmount_all && await_release || return
    [ -z "${stopping_entry:-}" ] || [ -z "$number" ] || await_openers "$device" "$device"
}

# await_release: until the kernel has done with the device, 3 s at the most. Another name space may still have it
# mounted, as that of a container, and what was detached while in use (umount -l) lives on where no table shows it.
await_release() {
    [ -n "$number" ] && name=$(readlink "/sys/dev/block/$number") || return 0
    attempt=0
    while is_kept "${name##*/}"; do
        attempt=$((attempt + 1))
        if [ "$attempt" -gt 15 ]; then
            users=$(describe_processes "$(hidden_users)")
            ocf_log err "$device is not mounted here, but still in use by ${users:-the kernel}"
            ! ocf_is_true "${OCF_RESKEY_self_fence:-}" || restart_node "$device is in use"
            return 1
        fi
        # A namespace may be one that lasts only a moment, such as that of a probe.
        ! is_forced || case $attempt in
            1) signal TERM "$(list_users "$device")" ;;
            4) signal TERM "$(hidden_users)" ;;
            [89] | 1?) signal KILL "$(hidden_users)" ;;
        esac
        sleep 0.2
    done
}

# is_kept NAME: whether the file system lives on. A container shares the kernel's signs with its neighbours, so there
# they count only for a mount that the cluster has made, and only together with a sign of its own.
is_kept() {
    is_in_use "$1" || return 1
    is_machine || [ -n "${detached:-}" ] || { [ -n "${stopping_entry:-}" ] && [ -n "$(namespace_users "$number")" ]; }
}

hidden_users() {
    { list_users "$device"; echo; namespace_users "$number"; } | tr -cs '0-9' '\n' | sort -nu
}

status() {
    ! ocf_is_true "${OCF_RESKEY_quick_status:-}" || quiet=yes
    check_device
}

probe() {
    probe_device
}

dispatch_mount 30 "$@"
