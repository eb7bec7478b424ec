#!/bin/sh
# vm: a virtual machine, by libvirt. It is a service of its own, and can move to another node while it runs.
# shellcheck disable=SC2034,SC2154 # shared with libvirt-shellfuncs
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"
. "$here/libvirt-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="vm">
  <version>1.0</version>
  <longdesc lang="en">Runs a virtual machine through libvirt. A VM without child resources can be migrated
    live.</longdesc>
  <shortdesc lang="en">A virtual machine.</shortdesc>
  <parameters>
    <parameter name="name" primary="1">
      <longdesc lang="en">The VM's name in libvirt.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="domain" reconfig="1">
      <longdesc lang="en">The failover domain: which nodes may or should run the VM.</longdesc>
      <shortdesc lang="en">Failover domain</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="autostart" reconfig="1">
      <longdesc lang="en">1: start the VM once the cluster is quorate. 0: leave it disabled until it is
        enabled.</longdesc>
      <shortdesc lang="en">Start when the cluster is quorate</shortdesc>
      <content type="boolean" default="1"/>
    </parameter>
    <parameter name="hardrecovery" reconfig="1">
      <longdesc lang="en">Accepted for compatibility, ignored.</longdesc>
      <shortdesc lang="en">Reboot if the stop fails (no effect)</shortdesc>
      <content type="boolean" default="0"/>
    </parameter>
    <parameter name="exclusive" reconfig="1">
      <longdesc lang="en">Do not share a node with other services.</longdesc>
      <shortdesc lang="en">Exclusive</shortdesc>
      <content type="boolean" default="0"/>
    </parameter>
    <parameter name="recovery" reconfig="1">
      <longdesc lang="en">The reaction to a failure: restart, relocate, disable or restart-disable.</longdesc>
      <shortdesc lang="en">Recovery policy</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="migration_mapping" reconfig="1">
      <longdesc lang="en">MEMBER:HOST,MEMBER:HOST: host names to use for migration instead of the members'
        names.</longdesc>
      <shortdesc lang="en">Migration host names</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="use_virsh">
      <longdesc lang="en">Must be 1 or unset. xm is not supported.</longdesc>
      <shortdesc lang="en">Use virsh</shortdesc>
      <content type="integer" default=""/>
    </parameter>
    <parameter name="xmlfile">
      <longdesc lang="en">The libvirt XML definition. The default is a file in path, or else the definition stored in
        libvirt.</longdesc>
      <shortdesc lang="en">Definition file</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="migrate">
      <longdesc lang="en">live: keep the VM running during migration. pause: suspend it.</longdesc>
      <shortdesc lang="en">Migration type</shortdesc>
      <content type="string" default="live"/>
    </parameter>
    <parameter name="migrate_options">
      <longdesc lang="en">Additional options for virsh migrate.</longdesc>
      <shortdesc lang="en">Migration options</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="tunnelled">
      <longdesc lang="en">If set to any value, migrate through the libvirt connection.</longdesc>
      <shortdesc lang="en">Tunnel the migration</shortdesc>
      <content type="string" default=""/>
    </parameter>
    <parameter name="path">
      <longdesc lang="en">Colon-separated directories to search for the definition, NAME or NAME.xml.</longdesc>
      <shortdesc lang="en">Search path</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="snapshot">
      <longdesc lang="en">A shared directory. The VM is saved there on stop and restored on start.</longdesc>
      <shortdesc lang="en">Snapshot directory</shortdesc>
      <content type="string" default=""/>
    </parameter>
    <parameter name="depend">
      <longdesc lang="en">What must run before this starts: service:NAME, or a list with blanks.</longdesc>
      <shortdesc lang="en">Dependency</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="depend_mode">
      <longdesc lang="en">hard: stop when the dependency stops. soft: check the dependency only at start.</longdesc>
      <shortdesc lang="en">Dependency mode</shortdesc>
      <content type="string" default="hard"/>
    </parameter>
    <parameter name="max_restarts" reconfig="1">
      <longdesc lang="en">Restarts allowed on one node within restart_expire_time. The next failure relocates the VM.
        0 means no limit.</longdesc>
      <shortdesc lang="en">Maximum restarts</shortdesc>
      <content type="string" default="0"/>
    </parameter>
    <parameter name="restart_expire_time" reconfig="1">
      <longdesc lang="en">The time after which a restart no longer counts towards max_restarts.</longdesc>
      <shortdesc lang="en">Restart expiry time</shortdesc>
      <content type="string" default="0"/>
    </parameter>
    <parameter name="status_program" reconfig="1">
      <longdesc lang="en">A command that exits with 0 if the VM is healthy.</longdesc>
      <shortdesc lang="en">Additional status check</shortdesc>
      <content type="string" default=""/>
    </parameter>
    <parameter name="hypervisor">
      <longdesc lang="en">auto, qemu or xen.</longdesc>
      <shortdesc lang="en">Hypervisor</shortdesc>
      <content type="string" default="auto"/>
    </parameter>
    <parameter name="hypervisor_uri">
      <longdesc lang="en">auto: qemu:///system or xen:///, depending on the hypervisor.</longdesc>
      <shortdesc lang="en">libvirt URI</shortdesc>
      <content type="string" default="auto"/>
    </parameter>
    <parameter name="migration_uri">
      <longdesc lang="en">auto: qemu+ssh://HOST/system or xen+ssh://HOST/system; %s stands for the host.</longdesc>
      <shortdesc lang="en">libvirt URI of a migration target</shortdesc>
      <content type="string" default="auto"/>
    </parameter>
    <parameter name="no_kill">
      <longdesc lang="en">If the shutdown times out, fail instead of destroying the VM.</longdesc>
      <shortdesc lang="en">Never destroy the VM</shortdesc>
      <content type="boolean" default="false"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="300"/>
    <action name="stop" timeout="120"/>
    <!-- Does it run? -->
    <action name="status" timeout="10" interval="30"/>
    <action name="monitor" timeout="10" interval="30"/>
    <!-- Does it do its work? -->
    <action name="status" depth="10" timeout="20" interval="60"/>
    <action name="monitor" depth="10" timeout="20" interval="60"/>
    <!-- Which attributes may change while it runs is rgmanager's affair: nothing is to be done. -->
    <action name="reconfig" timeout="10"/>
    <action name="migrate" timeout="10m"/>
    <action name="meta-data" timeout="5"/>
    <action name="validate-all" timeout="5"/>
  </actions>
  <special tag="rgmanager">
    <attributes maxinstances="1" probe="1" ready="1" init_on_add="0" destroy_on_delete="0"/>
  </special>
</resource-agent>
XML
}

# migrate: what rgmanager makes of the exit status.
GUEST_GONE=6
STILL_HERE=150

validate() {
    vm=${OCF_RESKEY_name:-}
    case $vm in
        '' | -* | */*)
            ocf_log err "name=\"$vm\" is not a valid VM name"
            return "$OCF_ERR_ARGS"
            ;;
    esac
    case ${OCF_RESKEY_use_virsh:-1} in
        1) ;;
        *)
            ocf_log err "use_virsh=\"$OCF_RESKEY_use_virsh\": only virsh is supported; leave it out"
            return "$OCF_ERR_CONFIGURED"
            ;;
    esac
    hypervisor=${OCF_RESKEY_hypervisor:-auto}
    if [ "$hypervisor" = auto ]; then
        [ -d /proc/xen ] && hypervisor=xen || hypervisor=qemu
    fi
    case $hypervisor in
        qemu) uri=qemu:///system to=qemu+ssh://%s/system ;;
        xen) uri=xen:/// to=xen+ssh://%s/system ;;
        *)
            ocf_log err "hypervisor=\"$hypervisor\" must be auto, qemu or xen"
            return "$OCF_ERR_ARGS"
            ;;
    esac
    [ "${OCF_RESKEY_hypervisor_uri:-auto}" = auto ] || uri=$OCF_RESKEY_hypervisor_uri
    [ "${OCF_RESKEY_migration_uri:-auto}" = auto ] || to=$OCF_RESKEY_migration_uri
    image=${OCF_RESKEY_snapshot:+$OCF_RESKEY_snapshot/$vm}
}

equipped() {
    command -v virsh > /dev/null && return
    ocf_log err "there is no virsh on this node; install the libvirt client"
    return 1
}

# description: prints the file that describes the VM, if there is one.
description() {
    if [ -n "${OCF_RESKEY_xmlfile:-}" ]; then
        printf %s "$OCF_RESKEY_xmlfile"
        return
    fi
    IFS=:
    for place in ${OCF_RESKEY_path:-}; do
        for file in "$place/$vm" "$place/$vm.xml"; do
            if [ -f "$file" ]; then
                printf %s "$file"
                return
            fi
        done
    done
}

# describes FILE: whether it is about this VM. Another one would be started unseen, and perhaps run elsewhere.
describes() {
    [ -r "$1" ] || {
        ocf_log err "cannot read $1, the definition of $vm"
        return 1
    }
    written=$(printf %s "$vm" | sed 's/&/\&amp;/g; s/</\&lt;/g')
    grep -qF "<name>$written</name>" "$1" && return
    ocf_log err "$1 does not define a VM named $vm"
    return 1
}

# restore: goes on where the VM was saved. The image is put aside first: once the VM has run on, the disks do not
# fit it any more, whatever becomes of this node meanwhile.
restore() {
    mv -fT "$image" "$image.used" || {
        ocf_log err "cannot rename $image, which must not be restored twice; make its directory writable or remove it"
        return "$OCF_ERR_GENERIC"
    }
    if virsh_here restore --running "$image.used" > /dev/null; then
        rm -f "$image.used"
        ocf_log info "restored $vm from $image"
        return "$OCF_SUCCESS"
    fi
    ocf_log warning "cannot restore $vm from $image; booting it instead"
    mv -fT "$image.used" "$image.broken"
    boot
}

# What libvirt itself saved on this node, as when it shut down, is forced aside: the VM may have run elsewhere since.
boot() {
    file=$(description)
    if [ -n "$file" ]; then
        describes "$file" || return "$OCF_ERR_GENERIC"
        set -- create "$file"
    elif [ -n "$id" ]; then
        set -- start --force-boot "$id"
    else
        ocf_log err "VM $vm is not defined in libvirt, and neither xmlfile nor path has its definition"
        return "$OCF_ERR_GENERIC"
    fi
    if ! complaint=$(virsh_here "$@" 2>&1); then
        ocf_log err "cannot start $vm: $complaint"
        return "$OCF_ERR_GENERIC"
    fi
    ocf_log info "started $vm"
}

check_needs() {
    needs_program virsh || return
    if ! ask_state; then
        case $known in
            *'ailed to connect'*) brings files || lacks 'running libvirt' ;;
            *) cannot_tell ;;
        esac
        return
    fi
    IFS=:
    for place in ${OCF_RESKEY_xmlfile:-${OCF_RESKEY_path:-}}; do
        ! is_brought "$place" || return
    done
    file=$(description)
    if [ -n "$file" ]; then
        needs_file "$file" && { describes "$file" 2> /dev/null || lacks "definition of the VM $vm in $file"; }
    elif [ -z "$id" ]; then
        brings files || lacks "definition of the VM $vm"
    fi
}

start() {
    equipped || return "$OCF_ERR_INSTALLED"
    find_state || unanswered || return
    if runs; then
        ocf_log info "$vm is already $state"
        return "$OCF_SUCCESS"
    fi
    if [ -n "$image" ] && [ -f "$image" ]; then
        restore
    else
        boot
    fi
}

# A node that boots would start the VM by itself, wherever it runs by then. Every node stops what it has before it
# takes part, so this is seen to in time.
leave_to_cluster() {
    [ -n "$id" ] && soon list --all --autostart --uuid | grep -qxF "$id" || return
    ocf_log warning "libvirt would start $vm whenever this node boots; disabling that (virsh autostart --disable)"
    soon autostart --disable "$id" > /dev/null
}

# Within the 120 s that a stop is given: 90 s to shut down, then it is destroyed. Its type has no attribute for another
# time; the variable is for those who try the agent by hand.
stop() {
    equipped || return "$OCF_ERR_INSTALLED"
    find_state || unanswered || return
    leave_to_cluster
    if is_off; then
        ! is_lost || return "$OCF_ERR_GENERIC"
        return "$OCF_SUCCESS"
    fi
    if runs; then
        if [ -n "$image" ] && may_save && virsh_here save "$id" "$image" > /dev/null; then
            ocf_log info "saved $vm to $image"
            return "$OCF_SUCCESS"
        fi
        shut_down && return
        if ocf_is_true "${OCF_RESKEY_no_kill:-}"; then
            ocf_log err "$vm did not shut down, and no_kill prevents destroying it"
            return "$OCF_ERR_GENERIC"
        fi
        ocf_log warning "$vm did not shut down; destroying it"
    else
        ocf_log warning "$vm is $state; cleaning up"
    fi
    # libvirt itself waits for half a minute until the process has let go of its disks.
    virsh_here destroy "$id" > /dev/null 2>&1
    find_state && is_off && return "$OCF_SUCCESS"
    ocf_log err "$vm cannot be destroyed"
    return "$OCF_ERR_GENERIC"
}

# may_save: libvirt writes the image as root, and follows links.
may_save() {
    in_directory "$OCF_RESKEY_snapshot" rm -f "./$vm"
}

shut_down() {
    # It cannot shut down while it stands still.
    case $state in
        paused) soon resume "$id" > /dev/null ;;
        pmsuspended) soon dompmwakeup "$id" > /dev/null ;;
    esac
    ask_at=$(uptime)
    end=$((ask_at + ${OCF_RESKEY_shutdown_wait:-90}))
    while now=$(uptime) && [ "$now" -lt "$end" ]; do
        # Asked again now and then: a VM that is just booting does not listen.
        if [ "$now" -ge "$ask_at" ]; then
            soon shutdown "$id" > /dev/null 2>&1
            ask_at=$((now + 15))
        fi
        sleep 1
        find_state && is_off && { ocf_log info "shut $vm down"; return; }
    done
    return 1
}

status() {
    equipped || return "$OCF_ERR_INSTALLED"
    find_state || return "$OCF_ERR_GENERIC"
    # A VM that arrives is paused until all of it is here; it counts as running where it comes from.
    if ! runs; then
        ocf_log err "$vm is $state"
        # What has crashed may be kept, with its disks, for somebody to look at: only what is off may start elsewhere.
        is_off && ! is_lost || return "$OCF_ERR_GENERIC"
        return "$OCF_NOT_RUNNING"
    fi
    [ "${OCF_CHECK_LEVEL:-0}" -ge 10 ] && [ -n "${OCF_RESKEY_status_program:-}" ] || return "$OCF_SUCCESS"
    # Before rgmanager ends this agent, which would not tell what hangs.
    timeout -k 5 "${OCF_RESKEY_answer_wait:-45}" sh -c "$OCF_RESKEY_status_program" < /dev/null && return "$OCF_SUCCESS"
    [ $? -eq 124 ] && what='times out' || what=fails
    ocf_log err "$vm runs, but $OCF_RESKEY_status_program $what"
    return "$OCF_ERR_GENERIC"
}

probe() {
    . "$here/identity-shellfuncs"
    answer=$OCF_NOT_RUNNING id=''
    if command -v virsh > /dev/null; then
        if ask_state; then
            is_off || identify_vm "$(description)"
            case $state in running | idle | paused) seen "$OCF_SUCCESS" "the VM $vm is $state" ;; esac
            is_off || seen "$PROBE_MISPLACED" "the VM $vm is $state"
        else
            unanswered
            [ $? -eq "$OCF_ERR_INSTALLED" ] || answer=$OCF_ERR_GENERIC
        fi
    fi
    if find_process; then
        identify_process
        seen "$PROBE_MISPLACED" "the VM $vm runs as process $pid, but libvirt does not show it"
    fi
    [ -z "$id" ] || [ "$answer" -ne "$OCF_NOT_RUNNING" ] || ! wants_identity || identify_vm "$(description)"
    return "$answer"
}

# host_of MEMBER: prints the name that VMs are sent to, as a URI has it.
host_of() {
    host=$1
    rest=$(printf %s "${OCF_RESKEY_migration_mapping:-}" | tr -d '[:space:]'),
    while [ -n "$rest" ]; do
        entry=${rest%%,*}
        rest=${rest#*,}
        case $entry in
            "$1":*)
                host=${entry#"$1":}
                break
                ;;
        esac
    done
    case $host in
        \[*) ;;
        *:*:*) host=[$host] ;;
    esac
    printf %s "$host"
}

# migrate MEMBER
migrate() {
    equipped || return "$OCF_ERR_INSTALLED"
    if [ -z "${1:-}" ]; then
        ocf_log err "migrate needs a target member"
        return "$OCF_ERR_ARGS"
    fi
    host=$(host_of "$1")
    case $to in
        *%s*) target=${to%%%s*}$host${to#*%s} ;;
        *) target=$to ;;
    esac
    find_state || return "$OCF_ERR_GENERIC"
    if [ "$state" = gone ]; then
        ocf_log err "cannot migrate $vm to $target: it is not here"
        return "$GUEST_GONE"
    fi
    sent=$id
    set -- migrate
    [ "${OCF_RESKEY_migrate:-live}" = pause ] || set -- "$@" --live ${OCF_RESKEY_migrate_options:-}
    [ -z "${OCF_RESKEY_tunnelled:-}" ] || set -- "$@" --p2p --tunnelled
    if complaint=$(virsh_here "$@" "$id" "$target" 2>&1); then
        ocf_log info "$vm has migrated to $host"
        return "$OCF_SUCCESS"
    fi
    ocf_log err "cannot migrate $vm to $target: $complaint"
    find_state || return "$OCF_ERR_GENERIC"
    is_off || return "$STILL_HERE"
    # Perhaps only the answer was lost.
    if (uri=$target && find_state && [ "$id $state" = "$sent running" ]); then
        ocf_log info "$vm runs on $host despite the error"
        return "$OCF_SUCCESS"
    fi
    # The next check finds it off, looks for it on all nodes and starts it where it may run.
    [ "$state" = gone ] && return "$GUEST_GONE"
    return "$OCF_NOT_RUNNING"
}

case ${1:-} in
    migrate) prepared migrate "${2:-}" ;;
    reconfig) prepared : ;;
    *) dispatch "$@" ;;
esac
