#!/bin/sh
# nfsclient: to whom a path is exported by NFS.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/nfs-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="nfsclient">
  <version>1.0</version>
  <longdesc lang="en">Exports the parent resource's path to a host, a network, a netgroup or all clients.</longdesc>
  <shortdesc lang="en">A client of an NFS export.</shortdesc>
  <parameters>
    <parameter name="name" unique="1" primary="1">
      <longdesc lang="en">A name for this client.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="target" required="1">
      <longdesc lang="en">A host, a pattern with *, a network as ADDRESS/PREFIX, or @NETGROUP; see
        exports(5).</longdesc>
      <shortdesc lang="en">Client</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="path" inherit="path">
      <longdesc lang="en">The exported path, inherited from the parent nfsexport or nfsserver.</longdesc>
      <shortdesc lang="en">Path</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="svcname" inherit="service%name">
      <longdesc lang="en">The name of the parent service.</longdesc>
      <shortdesc lang="en">Service</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="fsid" inherit="fsid">
      <longdesc lang="en">The file system id. An fsid in options overrides it.</longdesc>
      <shortdesc lang="en">File system id</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="options">
      <longdesc lang="en">Options as in exports(5), separated by commas.</longdesc>
      <shortdesc lang="en">Export options</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="allow_recover">
      <longdesc lang="en">Restore a missing export without restarting the service. 0 or no disables this.</longdesc>
      <shortdesc lang="en">Restore a missing export</shortdesc>
      <content type="boolean"/>
    </parameter>
    <parameter name="service_name" inherit="service%name">
      <longdesc lang="en">The name of the parent service.</longdesc>
      <shortdesc lang="en">Name of the service</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="use_cache" inherit="service%nfs_client_cache">
      <longdesc lang="en">Accepted for compatibility, ignored.</longdesc>
      <shortdesc lang="en">Cache the export list (no effect)</shortdesc>
      <content type="integer"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="90"/>
    <action name="stop" timeout="5"/>
    <action name="recover" timeout="90"/>
    <!-- Is the path exported to it? -->
    <action name="status" timeout="5" interval="1m"/>
    <action name="monitor" timeout="5" interval="1m"/>
    <action name="meta-data" timeout="5"/>
    <action name="validate-all" timeout="30"/>
  </actions>
  <special tag="rgmanager">
    <attributes ready="1"/>
  </special>
</resource-agent>
XML
}

etab=${QUORATE_ROOT:-}/var/lib/nfs/etab

validate() {
    path=${OCF_RESKEY_path:-}
    target=${OCF_RESKEY_target:-}
    case $path in
        /*) ;;
        *)
            ocf_log err "path=\"$path\" is not absolute; put the nfsclient inside an nfsexport or nfsserver"
            return "$OCF_ERR_ARGS"
            ;;
    esac
    case $target in
        '' | *[[:blank:]]* | *\(* | *\)*)
            ocf_log err "target=\"$target\" is not a host, network or netgroup"
            return "$OCF_ERR_ARGS"
            ;;
    esac
    name_record "nfsclient:$target:$path"
}

# An IPv6 address is written in brackets.
client() {
    case $target in
        @* | \[*) printf %s "$target" ;;
        *:*/*) printf '[%s]/%s' "${target%%/*}" "${target#*/}" ;;
        *:*) printf '[%s]' "$target" ;;
        *) printf %s "$target" ;;
    esac
}

# options: what was configured, and the file system's id unless another is given there.
options() {
    case ,${OCF_RESKEY_options:-}, in
        *,fsid=*) printf %s "$OCF_RESKEY_options" ;;
        *) printf %s "${OCF_RESKEY_options:-}${OCF_RESKEY_fsid:+${OCF_RESKEY_options:+,}fsid=$OCF_RESKEY_fsid}" ;;
    esac
}

equipped() {
    command -v exportfs > /dev/null && return
    ocf_log err "there is no exportfs on this node; install the NFS server"
    return 1
}

# recall: exportfs lists an export by its client's canonical name, and sooner or later by its real path. Both can
# change, so the start records them. Sets started_path, and replaces target.
recall() {
    { read -r started_path && read -r listed; } 2> /dev/null < "$record" && target=$listed
}

check_needs() {
    needs_program exportfs
}

start() {
    equipped || return "$OCF_ERR_INSTALLED"
    options=$(options)
    guard_export_lock
    if ! complaint=$(exportfs -i ${options:+-o "$options"} "$(client):$path" 2>&1 < /dev/null); then
        ocf_log err "cannot export $path to $target: $complaint"
        return "$OCF_ERR_GENERIC"
    fi
    [ -z "$complaint" ] || ocf_log notice "$complaint"
    ! find_export || write_record "$(readlink -m "$path")" "$listed"
    ocf_log info "exported $path to $target"
}

stop() {
    recall || find_export || return "$OCF_SUCCESS"
    equipped || return "$OCF_ERR_GENERIC"
    guard_export_lock
    # Also if the table has lost it: mountd and the kernel keep their copies until exportfs writes the table again.
    # When it does, it resolves links, so that the export may reappear under its real path.
    for _ in 1 2 3; do
        complaint=$(exportfs -u "$(client):$path" 2>&1 < /dev/null)
        find_export || break
    done
    if [ ! -r "$etab" ] || find_export; then
        ocf_log err "$path is still exported to $target: $complaint"
        return "$OCF_ERR_GENERIC"
    fi
    remove_record
    ocf_log info "stopped exporting $path to $target"
}

recover() {
    case ${OCF_RESKEY_allow_recover:-1} in
        0 | [Nn] | [Nn][Oo] | [Ff][Aa][Ll][Ss][Ee] | [Oo][Ff][Ff])
            ocf_log err "$path is not exported to $target, and allow_recover is off"
            return "$OCF_ERR_GENERIC"
            ;;
    esac
    start
}

# find_export: is_exported under any name that the path has or had; leaves that name in path.
find_export() {
    path=$OCF_RESKEY_path
    is_exported && return
    for path in "${started_path:-}" "$(readlink -m "$OCF_RESKEY_path")"; do
        [ "$path" = "$OCF_RESKEY_path" ] || ! is_exported || return 0
    done
    path=$OCF_RESKEY_path
    return 1
}

# is_exported: by exportfs's own table, whose lines are PATH, a tab, CLIENT(OPTIONS). Sets listed to that CLIENT.
is_exported() {
    [ -r "$etab" ] || return 1
    others=''
    tab=$(printf '\t')
    while IFS=$tab read -r exported whom _; do
        case $exported in *\\*) exported=$(printf '%b' "$(spell "$exported")") ;; esac
        [ "$exported" = "$path" ] || continue
        whom=${whom%%\(*}
        case $whom in
            "$target" | "$(client)") listed=$whom && return 0 ;;
        esac
        others="$others $whom"
    done < "$etab"
    case $target in @* | *[*?/]*) return 1 ;; esac
    [ -n "$others" ] || return 1
    # Hosts stand there by the name that the resolver knows them by. While it is silent, a short name stands for the
    # long one that begins with it: nothing has happened to the export, and it has to go before its file system can.
    canonical=$(timeout 2 getent hosts "$target") && set -- $canonical && canonical="${2:-} " || canonical=$target.
    for listed in $others; do
        case "$listed " in "$canonical"*) return 0 ;; esac
    done
    return 1
}

# spell TEXT: with its octal numbers as printf %b wants them: \040 is \0040 there.
spell() {
    printf %s "$1" | sed 's/\\\([0-7][0-7][0-7]\)/\\0\1/g'
}

status() {
    recall
    find_export && return "$OCF_SUCCESS"
    ocf_log err "$path is not exported to $target"
    return "$OCF_NOT_RUNNING"
}

case ${1:-} in
    recover) prepared recover ;;
    # Without validate, because it gets no inherited path.
    ready) answer_ready ;;
    *) dispatch "$@" ;;
esac
