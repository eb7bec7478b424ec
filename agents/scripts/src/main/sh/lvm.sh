#!/bin/sh
# lvm: a volume group, or one volume of it, that is active on one node at a time.
#
# The node that has it puts its own name on it as a tag, and activates only what has that tag. The start also makes sure
# that no node activates it by itself at boot. That the other node is really gone is the care of rgmanager: its locks,
# and fencing.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/identity-shellfuncs"
. "$here/process-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="lvm">
  <version>1.0</version>
  <longdesc lang="en">Activates a volume group or logical volume on shared storage. LVM tags restrict it to one
    node. The start turns its autoactivation off; before LVM 2.03.12, volume_list in lvm.conf must exclude
    it.</longdesc>
  <shortdesc lang="en">A volume group or logical volume.</shortdesc>
  <parameters>
    <parameter name="name" primary="1">
      <longdesc lang="en">The resource's name.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="vg_name" required="1">
      <longdesc lang="en">The name of the volume group.</longdesc>
      <shortdesc lang="en">Volume group</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="lv_name">
      <longdesc lang="en">The name of the logical volume. The default is the whole group.</longdesc>
      <shortdesc lang="en">Logical volume</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="self_fence">
      <longdesc lang="en">Reboot this node immediately if the volume cannot be deactivated or untagged.</longdesc>
      <shortdesc lang="en">Reboot if the stop fails</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="nfslock" inherit="service%nfslock">
      <longdesc lang="en">Inherited from the service.</longdesc>
      <shortdesc lang="en">Let NFS clients reclaim locks</shortdesc>
      <content type="boolean"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="5"/>
    <action name="stop" timeout="5"/>
    <!-- Is it active here, and ours? -->
    <action name="status" timeout="5" interval="1h"/>
    <action name="monitor" timeout="5" interval="1h"/>
    <action name="meta-data" timeout="5"/>
    <action name="validate-all" timeout="30"/>
  </actions>
  <special tag="rgmanager">
    <attributes maxinstances="1" probe="1" ready="1"/>
  </special>
</resource-agent>
XML
}

validate() {
    group=${OCF_RESKEY_vg_name:-}
    volume=${OCF_RESKEY_lv_name:-}
    case $group/$volume in
        /* | *[!A-Za-z0-9+_.@/-]* | -* | *//*)
            ocf_log err "vg_name=\"$group\" lv_name=\"$volume\": not valid LVM names"
            return "$OCF_ERR_ARGS"
            ;;
    esac
    # What is meant: VG, or VG/LV; and what kind of thing carries the tag.
    what=$group${volume:+/$volume}
    [ -n "$volume" ] && kind=lv || kind=vg
    owner=${QUORATE_NODE:-$(uname -n)}
}

equipped() {
    command -v lvm > /dev/null && return
    ocf_log err "lvm is not installed; install lvm2"
    return 1
}

# It complains about files that rgmanager has open.
export LVM_SUPPRESS_FD_WARNINGS=1

# ask FIELD: prints it of what is meant, without blanks.
ask() {
    lvm "${kind}s" --noheadings -o "$1" "$what" 2> /dev/null < /dev/null | tr -d ' '
}

# tags: ours and those of others, one a line.
tags() {
    ask "${kind}_tags" | tr ',' '\n'
}

is_tagged() {
    tags | grep -qxF "$owner"
}

# count_volumes: sets active and inactive to how many of its volumes are so, without those that are to stay inactive, as
# thin snapshots are. Fails when LVM cannot say.
count_volumes() {
    active=0 inactive=0
    states=$(lvm lvs --noheadings -o lv_active,lv_attr "$what" 2> /dev/null < /dev/null) || return 1
    # For an inactive one nothing stands before its attributes, whose tenth letter tells that it is left out.
    while read -r word _; do
        case $word in
            active) active=$((active + 1)) ;;
            ?????????k*) ;;
            *) inactive=$((inactive + 1)) ;;
        esac
    done <<STATES
$states
STATES
}

is_active() {
    count_volumes && [ "$active" -gt 0 ] && [ "$inactive" -eq 0 ]
}

is_inactive() {
    count_volumes && [ "$active" -eq 0 ]
}

# is_partial: whether a disk of the group is missing, by the fourth of six letters.
is_partial() {
    lvm vgs --noheadings -o vg_attr "$group" 2> /dev/null < /dev/null | tr -d ' ' | grep -qx '...p..'
}

# import_advice: prints a remedy if only the devices file hides it. vgcreate and vgextend enter a disk on one node only.
import_advice() {
    lvm "${kind}s" --noheadings -o vg_attr --readonly --devicesfile '' "$what" 2> /dev/null < /dev/null | tr -d ' ' |
        grep -qx '...-..' && printf %s " (LVM's devices file lacks a disk; run vgimportdevices $group)"
}

# system_id: prints the group's system ID, if it has one. LVM hides such a group from all machines but one.
system_id() {
    lvm vgs --noheadings -o vg_systemid --foreign "$group" 2> /dev/null < /dev/null | tr -d ' '
}

# system_id_advice: prints a remedy if the system ID hides the group.
system_id_advice() {
    holder=$(system_id)
    [ -n "$holder" ] && [ -z "$(kind=vg what=$group && ask vg_name)" ] &&
        printf %s " (the system ID $holder reserves it for that machine; run vgchange --systemid '' $group there)"
}

# own: our tag instead of all others. Those are names of nodes that had it before us.
own() {
    tagged=''
    for tag in $(tags); do
        if [ "$tag" = "$owner" ]; then
            tagged=yes
        else
            ocf_log notice "taking $what over from $tag"
            change --deltag "$tag" || return 1
        fi
    done
    [ -n "$tagged" ] || change --addtag "$owner"
}

change() {
    lvm "${kind}change" "$@" "$what" > /dev/null < /dev/null
}

# ---- Autoactivation: udev activates each group that appears, on every node that sees the disk ----

# autoactivation: prints 1 or 0; nothing if LVM lacks the flag.
autoactivation() {
    lvm "${kind}s" --noheadings -o "${kind}_autoactivation" --binary "$what" 2> /dev/null < /dev/null | tr -d ' '
}

# forbid_autoactivation: in the metadata on the disk, which holds for all nodes. LVM before 2.03.12 lacks that flag.
forbid_autoactivation() {
    flag=$(autoactivation)
    [ "$flag" != 0 ] || return 0
    if change --setautoactivation n 2> /dev/null; then
        ocf_log notice "turned autoactivation of $what off, so that no node activates it at boot"
        return 0
    fi
    if [ "$flag" = 1 ]; then
        ocf_log err "cannot turn autoactivation off; try ${kind}change --setautoactivation n $what"
        return "$OCF_ERR_GENERIC"
    fi
    is_excluded || {
        ocf_log err "every node would activate $what at boot; on all nodes, set volume_list in lvm.conf to the local" \
            "groups only, and rebuild the initramfs"
        return "$OCF_ERR_CONFIGURED"
    }
}

is_excluded() {
    is_excluded_by volume_list || is_excluded_by auto_activation_volume_list
}

# is_excluded_by LIST: whether lvm.conf has that list, and it does not name the resource. It may name the node's tag.
is_excluded_by() {
    list=$(lvm dumpconfig "activation/$1" 2> /dev/null < /dev/null) || return 1
    case $list in
        *"\"$group\""* | *"\"$group/${volume:+$volume\"}"*) return 1 ;;
        *"$1"*=*) return 0 ;;
    esac
    return 1
}

# ---- The kernel's view, which needs neither the disk nor the lvm program ----

# mapped: prints the UUIDs of the device-mapper devices that have the resource's name, or had it at the start.
mapped() {
    # In a device's name, a single dash separates group and volume.
    stem=$(echo "$what" | sed 's/-/--/g; s,/,-,')
    started=$(cat "$record" 2> /dev/null)
    for entry in /sys/block/dm-*/dm; do
        { read -r name < "$entry/name" && read -r uuid < "$entry/uuid"; } || continue
        case $kind:$uuid:$name in
            vg:LVM-*:"$stem"-[!-]* | lv:LVM-*:"$stem") echo "$uuid" ;;
            *:LVM-*) ! printf '%s\n' "$started" | grep -qxF "$uuid" || echo "$uuid" ;;
        esac
    done 2> /dev/null
}

# is_held: for watched.
is_held() {
    validate && { [ -e "$record" ] || [ -n "$(mapped)" ]; }
}

# progress: for watched. Deactivation has no cache to write back.
progress() {
    :
}

# may_be_active: for when LVM cannot say. If the kernel did not show it after the start either, nobody can.
may_be_active() {
    [ -n "$(mapped)" ] || [ -e "/dev/$what" ] || { [ -e "$record" ] && ! grep -q . "$record"; }
}

# ---- The group's identity ----

# mark_group: sets marks to the group's UUID, with which the kernel's UUID of each volume begins. Before it come some of
# the disks: a group that was created again on them is still the resource.
mark_group() {
    marks=''
    for disk in $(disks | head -n 3); do
        mark_device "$disk"
    done
    uuid=$(printf '%s\n' "${devices:-}" | sed -n '1s/^LVM-\(.\{32\}\).\{32\}.*/\1/p')
    mark "vg=${uuid:-$(group_uuid)}"
}

# disks [OPTION]
disks() {
    briefly lvm vgs --noheadings -o pv_name "$@" "$group"
}

group_uuid() {
    briefly lvm vgs --noheadings -o vg_uuid "$group" | tr -d ' -'
}

# is_foreign: whether the group of that name is another than the stored one.
is_foreign() {
    [ -n "$stored" ] || return 1
    marks="vg=$(group_uuid)"
    ! compare_marks "$stored" || return 1
    mark_group
    compare_marks "$stored"
    [ $? -eq 1 ]
}

# is_resource NUMBER: for find_opener. LVM is asked only if some process has a disk open. With
# LVM-activate, the owner's system ID hides the group from the standbys.
is_resource() {
    [ -n "${members+known}" ] || members=$(disks --foreign | xargs -r stat -L -c '0x%t:0x%T')
    for member in $members; do
        ! overlaps "$1" "$((${member%:*})):$((${member#*:}))" || return 0
    done
    return 1
}

# ---- Actions ----

# deactivate: fails with a message if a volume stays active.
deactivate() {
    # It may be in use for a moment by those who look at every new device.
    for _ in 1 2 3 4 5; do
        is_inactive && return
        change -a n 2> /dev/null || sleep 0.5
    done
    is_inactive && return
    complaint=$(lvm "${kind}change" -a n "$what" 2>&1 > /dev/null < /dev/null)
    ocf_log err "$what is still active: $complaint"
    return 1
}

check_needs() {
    needs_program lvm && ! brings devices || return
    limit_lvm
    [ -n "$volume" ] && thing="logical volume $volume in $group" || thing="volume group $group"
    found=$(lvm "${kind}s" --noheadings -o "${kind}_name" "$what" 2> /dev/null < /dev/null)
    [ $? -lt 124 ] || cannot_tell
    if [ -z "$found" ]; then
        lacks "$thing$(system_id_advice || import_advice)"
    elif read_stored "lvm:$what" && is_foreign; then
        lacks "volume group that is stored for $group (for a new group, run quorate service accept-disk)"
    elif is_partial; then
        lacks "complete volume group $group$(import_advice)"
    elif [ -z "$(autoactivation)" ] && ! is_excluded; then
        lacks "volume_list in lvm.conf that excludes $group"
    fi
}

start() {
    equipped || return "$OCF_ERR_INSTALLED"
    if ! ask "${kind}_name" | grep -q .; then
        ocf_log err "$what not found on this node$(system_id_advice || import_advice)"
        return "$OCF_ERR_GENERIC"
    fi
    patient=yes
    ! is_foreign || refuse_other "$group is another volume group here than the stored one" || return "$OCF_ERR_GENERIC"
    if [ ! -e "$record" ] && find_opener; then
        ocf_log err "a disk of $group is open in process $opener; it is not activated before that has ended"
        return "$OCF_ERR_GENERIC"
    fi
    if is_partial; then
        ocf_log err "$group lacks a physical volume; restore it, or remove it with vgreduce --removemissing"
        return "$OCF_ERR_GENERIC"
    fi
    forbid_autoactivation || return
    # Another node may have changed it since, and the kernel would go on with its old tables and pool metadata.
    if ! is_tagged && ! is_inactive; then
        ocf_log warning "$what was activated outside the cluster; deactivating it first"
        deactivate || return "$OCF_ERR_GENERIC"
    fi
    if ! own; then
        ocf_log err "cannot tag $what for this node"
        return "$OCF_ERR_GENERIC"
    fi
    write_record "$(mapped)"
    # Whatever lvm.conf says: what bears our tag, and only that.
    change --config "activation { volume_list = [ \"@$owner\" ] }" -a y
    write_record "$(mapped)"
    if ! is_active; then
        ocf_log err "cannot activate $what"
        return "$OCF_ERR_GENERIC"
    fi
    ocf_log info "activated $what"
}

stop() {
    if ! command -v lvm > /dev/null || ! ask "${kind}_name" | grep -q .; then
        stop_unseen
        return
    fi
    if [ ! -e "$record" ] && is_foreign; then
        ocf_log info "$group is another volume group here than the stored one, and is left alone"
        return "$OCF_SUCCESS"
    fi
    if ! deactivate; then
        restart_if_told deactivated
        return "$OCF_ERR_GENERIC"
    fi
    if [ -n "$(mapped)" ]; then
        ocf_log err "LVM calls $what inactive, but the kernel still has volumes of it; see dmsetup info -c"
        restart_if_told deactivated
        return "$OCF_ERR_GENERIC"
    fi
    # Where the cluster has not activated it, a program that has a disk open is left to the probes.
    [ ! -e "$record" ] || await_openers "a disk of $group" || return "$OCF_ERR_GENERIC"
    if is_tagged && ! change --deltag "$owner"; then
        ocf_log err "$what is not active any more, but is still tagged for this node"
        restart_if_told "given up"
        return "$OCF_ERR_GENERIC"
    fi
    remove_record
    ocf_log info "deactivated $what"
}

# stop_unseen: the stop when LVM does not find it. Its disk, its name or lvm itself may have gone while it is active.
stop_unseen() {
    if may_be_active; then
        ocf_log err "$what cannot be found, but may still be active; see dmsetup info -c"
        restart_if_told deactivated
        return "$OCF_ERR_GENERIC"
    fi
    remove_record
    ocf_log info "$what not found on this node"
}

# restart_if_told WHAT: it cannot be that.
restart_if_told() {
    ! ocf_is_true "${OCF_RESKEY_self_fence:-}" || restart_node "$what cannot be $1"
}

status() {
    equipped || return "$OCF_ERR_INSTALLED"
    if [ ! -e "$record" ] && is_foreign; then
        ocf_log err "$group is another volume group here than the stored one"
        return "$OCF_NOT_RUNNING"
    fi
    if ! is_active; then
        if [ "$active" -eq 0 ] && [ -n "$(mapped)" ]; then
            ocf_log err "LVM does not show $what as active, but the kernel still has it"
            return "$OCF_ERR_GENERIC"
        fi
        ocf_log err "$what is not active"
        return "$OCF_NOT_RUNNING"
    fi
    if ! is_tagged; then
        ocf_log err "$what is active, but not tagged for this node: its tags are \"$(ask "${kind}_tags")\""
        return "$OCF_ERR_GENERIC"
    fi
    # An earlier version has started it. That is no reason to fail it, but other nodes may boot before its next start.
    if [ ! -e "$record" ]; then
        write_record "$(mapped)"
        forbid_autoactivation || :
    fi
}

# limit_lvm: for probe and ready. LVM reads every disk, including a dead one.
limit_lvm() {
    lvm() {
        timeout -s KILL 5 lvm "$@"
    }
}

identify() (
    mark_group
    tell_identity
)

# unused: ends a probe that has found no active volume.
unused() {
    if find_opener; then
        # This finding holds up all starts, so the stop after a pause need not end an fsck.
        [ -n "$devices" ] || remove_record
        used "$PROBE_MISPLACED" "a disk of $group is open in process $opener"
    fi
    ! wants_identity || identify
    exit "$OCF_NOT_RUNNING"
}

# used STATUS TEXT
used() {
    identify
    seen "$@"
}

probe() {
    limit_lvm
    devices=$(record=/dev/null && mapped)
    # Where sysfs shows the device mapper, the usual answer needs no disk.
    [ -n "$devices" ] || [ ! -e /sys/class/misc/device-mapper ] || unused
    if ! count_volumes || [ "$active" -eq 0 ]; then
        [ -n "$devices" ] || unused
        used "$PROBE_MISPLACED" "the kernel has volumes of $what, which LVM does not show as active"
    fi
    if is_tagged; then
        [ "$inactive" -eq 0 ] || used "$PROBE_MISPLACED" "some volumes of $what are active"
        used "$OCF_SUCCESS" "$what is active"
    fi
    # The sixth letter of the attributes. A thin or VDO pool (t, d) is open as soon as one of its volumes is active.
    ! printf '%s\n' "$states" | grep -q ' [^ td][^ ]\{4\}o[^ ]* *$' ||
        used "$PROBE_MISPLACED" "$what is active and open, but not tagged for this node"
    # Until its first start, every node may activate it at boot. While nothing has it open, that is no use of it.
    [ "$(autoactivation)" != 1 ] || unused
    used "$PROBE_MISPLACED" "$what is active, but not tagged for this node"
}

# refuse_system_group ACTION: ends the action if a volume of the group holds a system directory.
refuse_system_group() {
    [ -n "${OCF_RESKEY_vg_name:-}" ] && [ -d "/dev/$OCF_RESKEY_vg_name" ] || return 0
    while read -r source place _; do
        is_system_directory "$place" || continue
        for mapped in "/dev/$OCF_RESKEY_vg_name"/*; do
            # shellcheck disable=SC3013 # POSIX has -ef since 2024, and dash for much longer
            [ ! "$mapped" -ef "$source" ] || end_essential "$OCF_RESKEY_vg_name holds $place of this node" "$1"
        done
    done < /proc/self/mounts
}

refuse_system_group "${1:-}"
name_record "lvm:${OCF_RESKEY_vg_name:-}/${OCF_RESKEY_lv_name:-}"
case ${1:-} in
    stop) watched 30 prepared stop ;;
    *) dispatch "$@" ;;
esac
