#!/bin/sh
# postgres: a PostgreSQL primary with replicas. docs/postgresql.md has the argument why no commit is lost.
# shellcheck disable=SC2154
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/postgres-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="postgres">
  <version>1.0</version>
  <longdesc lang="en">Runs PostgreSQL 15 or later as a primary with replicas, in a service with instances="all" and
    a primary element. It clones empty replicas, promotes only a node that has every acknowledged commit, and rewinds
    an old primary.</longdesc>
  <shortdesc lang="en">A replicated PostgreSQL server.</shortdesc>
  <parameters>
    <parameter name="name" unique="1" primary="1">
      <longdesc lang="en">A name for the resource.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="data" unique="1" required="1">
      <longdesc lang="en">The data directory, on each node's own disk. At first it is empty on all nodes but
        one.</longdesc>
      <shortdesc lang="en">Data directory</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="config_file">
      <longdesc lang="en">The main configuration file. By default it is postgresql.conf in the data directory, or
        where Debian keeps it for that directory.</longdesc>
      <shortdesc lang="en">Configuration file</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="synchronous">
      <longdesc lang="en">on: a commit waits for one replica, unless none is left. strict: it always waits. off: it
        never waits, and a failover may lose it.</longdesc>
      <shortdesc lang="en">Synchronous replication</shortdesc>
      <content type="string" default="on"/>
    </parameter>
    <parameter name="user">
      <longdesc lang="en">The user that the server runs as, and the name of its superuser.</longdesc>
      <shortdesc lang="en">User</shortdesc>
      <content type="string" default="postgres"/>
    </parameter>
    <parameter name="bindir">
      <longdesc lang="en">The directory of PostgreSQL's programs. By default it follows from the version of the
        data.</longdesc>
      <shortdesc lang="en">Directory of the programs</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="secret_file">
      <longdesc lang="en">A secret that is the same on all nodes. The password for replication is derived from
        it.</longdesc>
      <shortdesc lang="en">Shared secret</shortdesc>
      <content type="string" default="/etc/cluster/authkey"/>
    </parameter>
    <parameter name="shutdown_wait">
      <longdesc lang="en">Seconds to wait for a clean shutdown, before an immediate one.</longdesc>
      <shortdesc lang="en">Shutdown timeout (seconds)</shortdesc>
      <content type="number" default="30"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="60"/>
    <action name="stop" timeout="120"/>
    <action name="promote" timeout="1h"/>
    <action name="demote" timeout="120"/>
    <action name="notify" timeout="30"/>
    <action name="status" timeout="60" interval="3"/>
    <action name="monitor" timeout="60" interval="3"/>
    <action name="meta-data" timeout="5"/>
    <action name="validate-all" timeout="5"/>
  </actions>
</resource-agent>
XML
}

OCF_RUNNING_PRIMARY=8

# An instance that is started may have no server yet: a clone takes hours, and must not hold up the other nodes.
start() {
    if [ -z "${OCF_RESKEY_CRM_meta_master_max:-}" ]; then
        ocf_log err 'needs a service with instances="all" and <primary>; for a single server use postgres-8'
        return "$OCF_ERR_CONFIGURED"
    fi
    if [ ! -r "$secret" ]; then
        ocf_log err "cannot read $secret; set secret_file to a file that is the same on all nodes"
        return "$OCF_ERR_CONFIGURED"
    fi
    if ! id -u "$owner" > /dev/null 2>&1; then
        ocf_log err "user=\"$owner\": there is no such user; install PostgreSQL"
        return "$OCF_ERR_INSTALLED"
    fi
    # A server that somebody else started lacks our settings.
    [ -e "$run/serving" ] || stop_server || return
    find_server && is_primary && return "$OCF_SUCCESS"
    find_server || rm -f "$run/serving"
    install -d -m 755 "${run%/*}" "$run" && : > "$run/started" && read_record && tend_replica
}

stop() {
    end_job && stop_server || return "$OCF_ERR_GENERIC"
    [ -e "$run/started" ] || return "$OCF_SUCCESS"
    rm -f "$run/started" "$run/job.note" "$run/job.pause"
    ! is_quorate || withdraw
    return "$OCF_SUCCESS"
}

status() {
    if ! find_server; then
        [ -e "$run/started" ] || return "$OCF_NOT_RUNNING"
        if [ -e "$run/serving" ]; then
            ocf_log err "the server has exited; see $log"
            return "$OCF_ERR_GENERIC"
        fi
    elif is_primary; then
        ! { [ -e "$run/serving" ] && read_record; } || tend_primary || answers || return "$OCF_ERR_GENERIC"
        return "$OCF_RUNNING_PRIMARY"
    elif [ ! -e "$run/started" ]; then
        ocf_log err "a server that the cluster did not start uses $data"
        return "$OCF_ERR_GENERIC"
    fi
    # Without rgmanager's answer nothing can be decided, but the server is none the worse.
    read_record || return "$OCF_SUCCESS"
    tend_replica
}

promote() {
    read_record || return "$OCF_ERR_GENERIC"
    find_server && is_primary && [ "$primary" = "$self" ] && [ -e "$run/serving" ] && return "$OCF_SUCCESS"
    take_over && return "$OCF_SUCCESS"
    : > "$run/promote.failed"
    return "$OCF_ERR_GENERIC"
}

# PostgreSQL cannot demote a running server. A clean shutdown sends all WAL to the replicas first.
demote() {
    restart=''
    if find_server && is_primary; then
        [ ! -e "$run/serving" ] || restart=yes
        end_job && stop_server || return "$OCF_ERR_GENERIC"
    fi
    [ -e "$run/started" ] && is_quorate || return "$OCF_SUCCESS"
    { [ -z "$restart" ] || start_server again; } && read_record && tend_replica
}

# Notifications only save time: the next check would do the same.
notify() {
    [ -e "$run/started" ] || return "$OCF_SUCCESS"
    if find_server && is_primary; then
        [ "$event" = post-stop ] && read_record && tend_primary
    elif [ "$event" = pre-promote ]; then
        read_record && offer_position
    elif [ "$event" != post-stop ]; then
        read_record && tend_replica
    fi
    return "$OCF_SUCCESS"
}

event=${OCF_RESKEY_CRM_meta_notify_type:-}-${OCF_RESKEY_CRM_meta_notify_operation:-}
case ${1:-} in
    promote | demote) prepared "$1" ;;
    notify) case $event in post-stop | post-start | pre-promote | post-promote) prepared notify ;; esac ;;
    *) dispatch "$@" ;;
esac
result=$?
# The end of a copy is as good a reason for a check as the end of the server.
if [ -n "${run:-}" ] && [ "${1:-}" != stop ]; then
    if [ -e "$run/copying" ] && job_runs; then
        main_process "$run/job.pid"
    elif find_server; then
        main_process "$pid"
    fi
fi
exit $result
