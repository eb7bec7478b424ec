#!/bin/sh
# postgres: a PostgreSQL primary with replicas. The supervisor decides; this agent passes the calls to it.
# shellcheck disable=SC2034,SC2154
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"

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
    <parameter name="wal_directory">
      <longdesc lang="en">Where a clone keeps its WAL, if the data directory has no pg_wal yet.</longdesc>
      <shortdesc lang="en">WAL directory</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="connection">
      <longdesc lang="en">Options of libpq for the connections between the nodes, such as
        sslmode=verify-full.</longdesc>
      <shortdesc lang="en">Connection options</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="clone_command">
      <longdesc lang="en">A shell command that restores a backup into the empty directory $PGDATA. A clone tries it
        before pg_basebackup.</longdesc>
      <shortdesc lang="en">Clone command</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="never_primary">
      <longdesc lang="en">Nodes that are never promoted, separated by blanks.</longdesc>
      <shortdesc lang="en">Never primary</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="never_synchronous">
      <longdesc lang="en">Nodes that no commit waits for, separated by blanks. They are never promoted
        either.</longdesc>
      <shortdesc lang="en">Never synchronous</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="max_lag">
      <longdesc lang="en">The MiB of WAL by which a replica may be behind and still get readers.</longdesc>
      <shortdesc lang="en">Lag limit for readers (MiB)</shortdesc>
      <content type="number" default="16"/>
    </parameter>
    <parameter name="role_port">
      <longdesc lang="en">A TCP port on which a load balancer can ask for the role by HTTP; 0 for none.</longdesc>
      <shortdesc lang="en">Port for role checks</shortdesc>
      <content type="number" default="0"/>
    </parameter>
    <parameter name="stall_timeout">
      <longdesc lang="en">Seconds for which the disk of the primary may take no writes before a replica takes over; 0
        for no limit. It should be longer than a snapshot takes.</longdesc>
      <shortdesc lang="en">Limit for a stalled disk (seconds)</shortdesc>
      <content type="number" default="120"/>
    </parameter>
    <parameter name="settings" reconfig="1">
      <longdesc lang="en">Lines of postgresql.conf for all nodes, separated by semicolons.</longdesc>
      <shortdesc lang="en">Settings for all nodes</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="hba" reconfig="1">
      <longdesc lang="en">Lines of pg_hba.conf for all nodes, separated by semicolons.</longdesc>
      <shortdesc lang="en">Access rules for all nodes</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="180"/>
    <action name="stop" timeout="180"/>
    <action name="promote" timeout="24h"/>
    <action name="demote" timeout="180"/>
    <action name="notify" timeout="30"/>
    <action name="reconfig" timeout="120"/>
    <action name="status" timeout="120" interval="3"/>
    <action name="monitor" timeout="120" interval="3"/>
    <action name="meta-data" timeout="5"/>
    <action name="validate-all" timeout="5"/>
  </actions>
  <special tag="rgmanager">
    <attributes ready="1" quiet_demote="1"/>
  </special>
</resource-agent>
XML
}

OCF_RUNNING_PRIMARY=8
action=${1:-}

validate() {
    name=${OCF_RESKEY_name:-} data=${OCF_RESKEY_data:-} owner=${OCF_RESKEY_user:-postgres}
    synchronous=${OCF_RESKEY_synchronous:-on} shutdown_wait=${OCF_RESKEY_shutdown_wait:-30}
    max_lag=${OCF_RESKEY_max_lag:-16} role_port=${OCF_RESKEY_role_port:-0}
    stall_timeout=${OCF_RESKEY_stall_timeout:-120} settings=${OCF_RESKEY_settings:-} rules=${OCF_RESKEY_hba:-}
    secret=${OCF_RESKEY_secret_file:-/etc/cluster/authkey}
    case $name in
        '' | .* | *[!A-Za-z0-9_.-]*) invalid "name=\"$name\": use letters, digits, _, . and -" || return ;;
    esac
    case $data in
        /*[!/]*) ;;
        *) invalid "data=\"$data\": give the full path of the data directory" || return ;;
    esac
    case ${OCF_RESKEY_wal_directory:-/} in
        /*) ;;
        *) invalid "wal_directory=\"$OCF_RESKEY_wal_directory\": give a full path" || return ;;
    esac
    case $synchronous in
        on | strict | off) ;;
        *) invalid "synchronous=\"$synchronous\": use on, strict or off" || return ;;
    esac
    is_count "$shutdown_wait" || invalid "shutdown_wait=\"$shutdown_wait\": give a number of seconds" || return
    is_count "$stall_timeout" || invalid "stall_timeout=\"$stall_timeout\": give a number of seconds" || return
    case $settings$rules in
        *[[:cntrl:]]*) settings=$(one_line "$settings") rules=$(one_line "$rules") ;;
    esac
    is_count "$max_lag" || invalid "max_lag=\"$max_lag\": give a number of MiB" || return
    { is_count "$role_port" && [ "$role_port" -le 65535 ]; } ||
        invalid "role_port=\"$role_port\": give a port, or 0 for none" || return
    [ "$action" = ready ] || data=$(readlink -m "$data")
    run=${QUORATE_ROOT:-}/run/quorate-postgres/$name
    work=$run/work
    log=${QUORATE_ROOT:-}/var/log/cluster/postgres-$name.log
    attributes="postgres-$name-state master-$name note-$name lag-$name readable-$name findings-$name"
    attributes="$attributes postgres-$name-slots postgres-$name-settings postgres-$name-login"
    attributes="$attributes postgres-$name-trials postgres-$name-archiver postgres-$name-order"
    attributes="$attributes postgres-$name-port postgres-$name-holdings postgres-$name-room age-$name"
    watermark=postgres-$name-watermark
    # The server's user may be unable to enter the current directory.
    cd "$here" && here=$PWD && cd / && . "$here/postgres-shellfuncs"
}

one_line() {
    printf %s "$1" | tr '\n\r' '[;*]'
}

is_count() {
    is_number "$1" && [ ${#1} -le 9 ]
}

invalid() {
    ocf_log err "$1"
    return "$OCF_ERR_ARGS"
}

# The programs are where the supervisor's class Programs looks. An empty replica does not know its version yet.
check_needs() {
    needs_user "$owner"
    needs_file "$secret"
    needs_program setpriv
    needs_program "$programs/postgres-supervisor"
    version=''
    is_brought "$data" || read -r version 2> /dev/null < "$data/PG_VERSION"
    if [ -n "${OCF_RESKEY_bindir:-}" ]; then
        needs_program "$OCF_RESKEY_bindir/postgres"
    elif is_count "$version"; then
        needs_program "/usr/lib/postgresql/$version/bin/postgres" "/usr/pgsql-$version/bin/postgres" /usr/bin/postgres
    else
        needs_program /usr/bin/postgres /usr/lib/postgresql/*/bin/postgres /usr/pgsql-*/bin/postgres
    fi
    # A clone brings a file that is in the data directory.
    case ${OCF_RESKEY_config_file:-} in '' | "${data%/}"/*) ;; *) needs_file "$OCF_RESKEY_config_file" ;; esac
    # A running instance reports on the settings that it has.
    [ -n "$reported" ] || is_brought "$data" || [ "$(shared)" = "$(cat "$run/shared" 2> /dev/null)" ] || try_draft
}

shared() {
    printf '%s\n' "$settings" "$rules"
}

note_shared() (
    umask 077 && shared > "$run/shared"
)

try_draft() {
    [ $((${#settings} + ${#rules})) -le 16000 ] || lacks "room for over 16000 bytes in settings and hba" || return
    { work=$(mktemp -d) && chown "$owner" "$work"; } || cannot_tell
    label postgresql_db_t "$work"
    found=$(cd "$work" && export settings rules && become_supervisor ready)
    set -- $?
    rm -rf "$work"
    [ "$1" = 0 ] || cannot_tell
    case $found in lacks*) reported=yes ;; esac
    [ -z "$found" ] || printf '%s\n' "$found"
}

# delegate ACTION [CANDIDATE]: returns the supervisor's answer.
delegate() {
    ask "$@" || { outcome=SILENT watched=0 why="the supervisor does not answer; see $log"; }
    [ "$watched" = 0 ] || ! is_number "$watched" || main_process "$watched"
    case $outcome in
        SUCCESS) answer=$OCF_SUCCESS level=warning ;;
        PRIMARY) answer=$OCF_RUNNING_PRIMARY level=warning ;;
        *) answer=$OCF_ERR_GENERIC level=err ;;
    esac
    case $why in
        *'the server has exited')
            cause=$(cause_of_exit)
            why="$why${cause:+: $cause}; see $log"
            ;;
    esac
    [ -z "$why" ] || ocf_log "$level" "$why"
    return "$answer"
}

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
    for directory in "$OCF_RESKEY_data" ${OCF_RESKEY_wal_directory:+"$OCF_RESKEY_wal_directory"}; do
        hand_over "$directory" || return "$OCF_ERR_GENERIC"
    done
    prepare_run && note_shared && : > "$run/started" || return "$OCF_ERR_GENERIC"
    delegate START || [ "$outcome" = PRIMARY ]
}

# hand_over DIRECTORY: gives a missing or empty one, such as a new file system, to the server's user.
hand_over() {
    if [ ! -e "$1" ] || is_empty "$1"; then
        make_directory_for "$owner" 700 "$1"
    fi
}

# A shutdown checkpoint takes time, which a node without quorum does not have.
lacks_quorum() {
    [ "$(crm node -q 2> /dev/null)" = 0 ]
}

own_state() {
    crm attribute -l reboot -n "postgres-$name-state" -q -d ''
}

stop() {
    find_processes
    # After a demotion there is no server, but the supervisor has yet to store where the WAL ends.
    { [ -z "$servers" ] && ! { find_supervisor && is_running "$supervisor"; }; } || lacks_quorum || delegate STOP
    end_processes || return
    if [ -e "$run/started" ] && ! lacks_quorum; then
        withdraw 2> /dev/null
    fi
    rm -rf "$run"
}

withdraw() {
    for attribute in $attributes; do
        case ${attribute#"postgres-$name-"} in state | login | archiver | order | holdings) continue ;; esac
        crm attribute -l reboot -n "$attribute" -D &
    done
    case $(own_state) in
        # A copy that was promoted by hand keeps the others from being promoted, also while it is stopped.
        *' manual') ;;
        # A state without a login would look like an instance that needs the former password.
        *) crm attribute -l reboot -n "postgres-$name-state" -D &&
            crm attribute -l reboot -n "postgres-$name-login" -D ;;
    esac
    wait
}

status() {
    if [ ! -e "$run/started" ]; then
        find_processes
        [ -n "$servers" ] || return "$OCF_NOT_RUNNING"
        ocf_log err "a server that the cluster did not start uses $data"
        return "$OCF_ERR_GENERIC"
    fi
    delegate STATUS || [ "$outcome" != SILENT ] || unsupervised
    return "$answer"
}

# unsupervised: sets answer. A server that runs is not stopped for its supervisor, but the cluster is told.
unsupervised() {
    find_processes
    [ -n "$servers" ] || return
    self=$(crm node -n)
    case $(own_state) in
        *' primary') answer=$OCF_RUNNING_PRIMARY ;;
        *) answer=$OCF_SUCCESS && serve_put "$self" "master-$name" -1 ;;
    esac
    serve_put "$self" "note-$name" "$why" && serve_put "$self" "findings-$name" attention
}

promote() {
    delegate PROMOTE
}

demote() {
    if [ ! -e "$run/started" ] || lacks_quorum; then end_processes; else delegate DEMOTE; fi
}

# Each call brings the settings. A failure is left to the next check.
reconfig() {
    [ ! -e "$run/started" ] || { note_shared && delegate STATUS; }
    return "$OCF_SUCCESS"
}

# Notifications only save time: the next check would do the same.
notify() {
    [ ! -e "$run/started" ] || delegate "$@"
    return "$OCF_SUCCESS"
}

case ${1:-}:${OCF_RESKEY_CRM_meta_notify_type:-}-${OCF_RESKEY_CRM_meta_notify_operation:-} in
    promote:* | demote:* | reconfig:*) prepared "$1" ;;
    notify:pre-promote) prepared notify PRE_PROMOTE "${OCF_RESKEY_CRM_meta_notify_promote_uname:-}" ;;
    notify:post-promote)
        [ "${OCF_RESKEY_CRM_meta_notify_promote_uname:-}" = "${OCF_RESKEY_CRM_meta_on_node:-?}" ] ||
            prepared notify CHANGED
        ;;
    notify:post-stop | notify:post-start) prepared notify CHANGED ;;
    notify:*) ;;
    *) dispatch "$@" ;;
esac
