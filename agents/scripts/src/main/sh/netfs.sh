#!/bin/sh
# netfs: a file system of another host, mounted while the service runs here.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"
. "$here/mount-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="netfs">
  <version>1.0</version>
  <longdesc lang="en">Mounts an NFS export or a CIFS share.</longdesc>
  <shortdesc lang="en">A mounted network file system.</shortdesc>
  <parameters>
    <parameter name="name" primary="1">
      <longdesc lang="en">A name for the file system.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="mountpoint" unique="1" required="1">
      <longdesc lang="en">The directory to mount on. It is created if necessary.</longdesc>
      <shortdesc lang="en">Mount point</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="host" required="1">
      <longdesc lang="en">Name or address of the server.</longdesc>
      <shortdesc lang="en">Server</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="export" required="1">
      <longdesc lang="en">The exported path, or the name of the share.</longdesc>
      <shortdesc lang="en">Export</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="fstype">
      <longdesc lang="en">nfs, nfs4 or cifs.</longdesc>
      <shortdesc lang="en">File system type</shortdesc>
      <content type="string" default="nfs"/>
    </parameter>
    <parameter name="no_unmount">
      <longdesc lang="en">Leave it mounted when the service stops.</longdesc>
      <shortdesc lang="en">Leave it mounted</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="force_unmount">
      <longdesc lang="en">Kill processes that use the file system before unmounting, and force the unmount if the
        server does not answer.</longdesc>
      <shortdesc lang="en">Force unmount</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="self_fence">
      <longdesc lang="en">Reboot this node immediately if the file system cannot be unmounted.</longdesc>
      <shortdesc lang="en">Reboot if the stop fails</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="options">
      <longdesc lang="en">Mount options, see mount(8) and nfs(5). Without any, NFS is mounted with sync.</longdesc>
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
    <child type="nfsexport" forbid="1"/>
    <child type="nfsclient" forbid="1"/>
  </special>
</resource-agent>
XML
}

validate() {
    place_of "${OCF_RESKEY_mountpoint:-}" || return "$OCF_ERR_ARGS"
    host=${OCF_RESKEY_host:-}
    export=${OCF_RESKEY_export:-}
    if [ -z "$host" ] || [ -z "$export" ]; then
        ocf_log err "host=\"$host\" export=\"$export\": both are required"
        return "$OCF_ERR_ARGS"
    fi
    fstype=${OCF_RESKEY_fstype:-nfs}
    case $fstype in
        nfs | nfs4)
            # What the service was told to be written must not die with this node.
            options=${OCF_RESKEY_options:-sync}
            # An IPv6 address is written in brackets.
            case $host in
                *:*) host="[$(without_brackets "$host")]" ;;
            esac
            device=$host:$export
            ;;
        cifs)
            options=${OCF_RESKEY_options:-}
            device=//$host/${export#/}
            ;;
        *)
            ocf_log err "fstype=\"$fstype\" must be nfs, nfs4 or cifs"
            return "$OCF_ERR_ARGS"
            ;;
    esac
}

without_brackets() {
    bare=${1#[}
    printf %s "${bare%]}"
}

# is_ours: only what is at our own place; other services may have mounted the same export elsewhere. The kernel leaves
# out a slash at the end, or adds one, and a server may have several names: its path counts.
is_ours() {
    [ "$place" = "$mountpoint" ] || return 1
    case $source in
        "$device" | "${device%/}" | "$device/") return 0 ;;
    esac
    [ "$fstype" != cifs ] && [ "${source#*:}" != "$source" ] &&
        { [ "${source##*:}" = "$export" ] || [ "${source##*:}" = "${export%/}" ]; }
}

# A server that does not answer would hold us for ever: who unmounts, who looks at the mount point, who asks fuser. So
# there is an end to writing back what is left, later attempts have 2 s, and the kernel alone is asked for users. By
# force such a mount is cut off: who waits for the server is told that it failed.
patience=120
! ocf_is_true "${OCF_RESKEY_force_unmount:-}" || patience=30
umount_one() {
    complaint=$(timeout "$patience" umount "$1" 2>&1 < /dev/null)
    if [ $? -eq 124 ]; then
        complaint="$host does not answer"
        ! is_forced || timeout 2 umount -f "$1" 2> /dev/null < /dev/null
    fi
    patience=2
}

list_users() {
    search_users "$1"
}

release() {
    :
}

identify() {
    :
}

# The kernel can mount without a helper, but then reads no file of credentials, and needs the address of an NFS server.
check_needs() {
    case $fstype:,$options in
        cifs:*,cred*=*) needs_program mount.cifs ;;
        cifs:* | *,addr=*) needs_program mount ;;
        *) needs_program "mount.$fstype" ;;
    esac
}

start() {
    free_to_mount shared || return "$OCF_ERR_GENERIC"
    [ -z "$already" ] || return "$OCF_SUCCESS"
    mount_here "$fstype" "$options" || return "$OCF_ERR_GENERIC"
}

stop() {
    if ocf_is_true "${OCF_RESKEY_no_unmount:-}"; then
        ocf_log debug "$mountpoint stays mounted: no_unmount is set"
        return "$OCF_SUCCESS"
    fi
    unmount_resource unmount_all || return "$OCF_ERR_GENERIC"
}

status() {
    check_mount
}

dispatch_mount $((patience + 30)) "$@"
