#!/bin/sh
# postgres-8: a PostgreSQL server of any version; the name is that of old configurations.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"
. "$here/server-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="postgres-8">
  <version>1.0</version>
  <longdesc lang="en">Runs PostgreSQL 8 or later. It listens on the service's addresses, if there are any.</longdesc>
  <shortdesc lang="en">A PostgreSQL server.</shortdesc>
XML
    begin_server_parameters
    cat <<'XML'
    <parameter name="config_file">
      <longdesc lang="en">The main configuration file.</longdesc>
      <shortdesc lang="en">Configuration file</shortdesc>
      <content type="string" default="/var/lib/pgsql/data/postgresql.conf"/>
    </parameter>
    <parameter name="postmaster_user">
      <longdesc lang="en">The user that the server runs as.</longdesc>
      <shortdesc lang="en">User</shortdesc>
      <content type="string" default="postgres"/>
    </parameter>
    <parameter name="postmaster_options">
      <longdesc lang="en">Server options. Include -D DIRECTORY unless the configuration sets
        data_directory.</longdesc>
      <shortdesc lang="en">Options</shortdesc>
      <content type="string" default="-D /var/lib/pgsql/data"/>
    </parameter>
    <parameter name="startup_wait">
      <longdesc lang="en">Seconds to wait until the server accepts connections, not counting crash
        recovery.</longdesc>
      <shortdesc lang="en">Start-up timeout (seconds)</shortdesc>
      <content type="number" default="10"/>
    </parameter>
XML
    service_name_parameter
    shutdown_wait_parameter
    server_actions 30 0
}

kind=postgres-8
# A shutdown that is cut short in its checkpoint leaves a crash recovery to the next start.
watches_progress=yes
action=${1:-}

validate() {
    instance_folder || return
    config=${OCF_RESKEY_config_file:-/var/lib/pgsql/data/postgresql.conf}
    owner=${OCF_RESKEY_postmaster_user:-postgres}
    find_program xargs || return "$OCF_ERR_INSTALLED"
    # A word a line, taken apart as by a shell: there may be quotes.
    if ! options=$(printf %s "${OCF_RESKEY_postmaster_options:--D /var/lib/pgsql/data}" |
        xargs -n 1 printf '%s\n' 2> /dev/null); then
        ocf_log err "postmaster_options=\"$OCF_RESKEY_postmaster_options\": a quote is not closed"
        return "$OCF_ERR_ARGS"
    fi
    data=''
    [ "$action" != ready ] || ! is_brought "$config" || return 0
    # The configuration may lie apart from the data; then it is what says where they are.
    data=$(sed -n "s/^[[:blank:]]*data_directory[[:blank:]=]*'\([^']*\)'.*/\1/p" "$config" 2> /dev/null | tail -n 1)
    [ -n "$data" ] || with_options find_data_folder
}

# with_options COMMAND ARGUMENT...: runs it with the words of postmaster_options behind.
with_options() {
    IFS='
'
    set -f
    set -- "$@" $options
    set +f
    unset IFS
    "$@"
}

# find_data_folder OPTION...: sets data to what follows -D.
find_data_folder() {
    data=''
    while [ $# -gt 0 ]; do
        case $1 in
            -D) data=${2:-} ;;
            -D*) data=${1#-D} ;;
        esac
        shift
    done
}

# Debian keeps each version in a place of its own; the data say which one they are of.
equipment() {
    if [ -z "$data" ]; then
        ocf_log err "no data directory; set -D in postmaster_options or data_directory in $config"
        return "$OCF_ERR_CONFIGURED"
    fi
    read -r version 2> /dev/null < "$data/PG_VERSION" || version=''
    find_program "/usr/lib/postgresql/$version/bin/postgres" "/usr/pgsql-$version/bin/postgres" postgres postmaster ||
        return "$OCF_ERR_INSTALLED"
    if [ ! -r "$config" ]; then
        ocf_log err "config_file=\"$config\" cannot be read"
        return "$OCF_ERR_CONFIGURED"
    fi
    if ! id -u "$owner" > /dev/null 2>&1; then
        ocf_log err "postmaster_user=\"$owner\": there is no such user"
        return "$OCF_ERR_CONFIGURED"
    fi
}

# The version is unknown while the data is on a service's file system.
check_needs() {
    needs_user "$owner"
    needs_file "$config"
    version=''
    [ -z "$data" ] || is_brought "$data" || read -r version 2> /dev/null < "$data/PG_VERSION"
    case $version in
        [0-9].[0-9] | [0-9][0-9])
            needs_program "/usr/lib/postgresql/$version/bin/postgres" "/usr/pgsql-$version/bin/postgres" \
                postgres postmaster
            ;;
        *) needs_program postgres postmaster /usr/lib/postgresql/*/bin/postgres /usr/pgsql-*/bin/postgres ;;
    esac
}

start() {
    already_running && return "$OCF_SUCCESS"
    equipment || return
    make_folder || return "$OCF_ERR_GENERIC"
    # Its own lock names a process of the node that it ran on before; here that number may be anybody's.
    if [ -z "$(users_of_data)" ]; then
        as_user "$owner" rm -f "$data/postmaster.pid"
    fi
    addresses=$(joined , $(service_addresses))
    with_options launch "$owner" "$program" -c config_file="$config" ${addresses:+-c listen_addresses="$addresses"}
    until await_ready "$(seconds "${OCF_RESKEY_startup_wait:-}" 10)"; do
        # Who ended its recovery would begin it anew, here or on the next node, and never see the end of it.
        is_starting || ready || return "$OCF_ERR_GENERIC"
        ocf_log notice "the database is still recovering; waiting"
    done
}

# is_starting: whether it says so by itself. It would be ready at once, had it nothing to recover.
is_starting() {
    find_process || return 1
    case $(sed -n 8p "$data/postmaster.pid" 2> /dev/null) in
        starting*) return 0 ;;
    esac
    return 1
}

# Its own pid file names our process first and says in the eighth line how far it has come (since version 10).
ready() {
    find_process || return 1
    { read -r its_pid && read -r _ && read -r _ && read -r port && read -r sockets && read -r _ && read -r _; } \
        2> /dev/null < "$data/postmaster.pid" || return 1
    [ "$its_pid" = "$pid" ] || return 1
    read -r version 2> /dev/null < "$data/PG_VERSION" || return 1
    if [ "${version%%.*}" -ge 10 ]; then
        case $(sed -n 8p "$data/postmaster.pid") in
            ready*) ;;
            *) return 1 ;;
        esac
    else
        # An older one has nothing to say once its first seven lines are there; that it listens has to do.
        listens || return 1
    fi
    [ "${OCF_CHECK_LEVEL:-0}" -ge 10 ] && [ -n "$sockets" ] && command -v pg_isready > /dev/null || return 0
    (cd / && as_user "$owner" pg_isready -q -h "$sockets" -p "$port" -t 5)
}

# INT ends the clients' sessions, TERM would wait for them. QUIT leaves the work to recovery.
stop() {
    end_process "$(seconds "${OCF_RESKEY_shutdown_wait:-}" 15)" INT QUIT || return "$OCF_ERR_GENERIC"
    await_no_backend
}

# await_no_backend: each session is in a process group of its own. When the server had to be killed, they end by
# themselves a moment later; until then the data are in use.
await_no_backend() {
    for attempt in 1 2 3 4 5 6 7 8 9 10; do
        left=$(users_of_data)
        [ -n "$left" ] || return "$OCF_SUCCESS"
        [ "$attempt" -lt 6 ] || kill -s KILL $left 2> /dev/null
        sleep 0.2
    done
    ocf_log err "processes $left still use $data"
    return "$OCF_ERR_GENERIC"
}

# users_of_data: prints the processes of PostgreSQL that work in the data folder; all of its processes do. Those that
# we started are found by their mark too, in case the folder or the configuration has moved.
users_of_data() {
    {
        # A link is read and not followed: it may lead to a file system that does not answer.
        # A server runs only as the user who has the data, and any other user can imitate one.
        here=$(readlink -f "$data") && find /proc/[0-9]*/cwd -maxdepth 0 -lname "$here" -printf '%h\n' 2> /dev/null |
            while read -r process; do
                ! runs_as "${process#/proc/}" "$owner" "$(stat -c %u "$here" 2> /dev/null)" || echo "$process"
            done
        marked_processes | sed 's, .*,,; s,^,/proc/,'
    } | sort -u | while read -r process; do
        case $(readlink "$process/exe") in
            */postgres | */postmaster | */postgres' (deleted)') echo "${process#/proc/}" ;;
        esac
    done
}

status() {
    check_process
}

dispatch "$@"
