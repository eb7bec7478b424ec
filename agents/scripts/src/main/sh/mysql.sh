#!/bin/sh
# mysql: a MySQL or MariaDB server that listens on an address of its service.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"
. "$here/server-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="mysql">
  <version>1.0</version>
  <longdesc lang="en">Runs a MySQL or MariaDB server on listen_address, or on the service's first address.</longdesc>
  <shortdesc lang="en">A MySQL or MariaDB server.</shortdesc>
XML
    begin_server_parameters
    cat <<'XML'
    <parameter name="config_file">
      <longdesc lang="en">The only option file that is read.</longdesc>
      <shortdesc lang="en">Configuration file</shortdesc>
      <content type="string" default="/etc/my.cnf"/>
    </parameter>
    <parameter name="listen_address">
      <longdesc lang="en">The default is the service's first address, or else the one in the option file.</longdesc>
      <shortdesc lang="en">Address to listen on</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="mysqld_options">
      <longdesc lang="en">Additional options for mysqld.</longdesc>
      <shortdesc lang="en">Options</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="startup_wait">
      <longdesc lang="en">Seconds to wait until the server accepts connections. The wait goes on while the server
        reads or writes, as in a crash recovery.</longdesc>
      <shortdesc lang="en">Start-up timeout (seconds)</shortdesc>
      <content type="integer" default="30"/>
    </parameter>
XML
    shutdown_wait_parameter
    service_name_parameter
    server_actions 0 0
}

kind=mysql
# A crash recovery that is cut short begins anew on the next node, and so does that after a shutdown that is killed.
watches_progress=yes
programs='mysqld mariadbd /usr/libexec/mysqld'

validate() {
    instance_folder || return
    config=${OCF_RESKEY_config_file:-/etc/my.cnf}
}

equipment() {
    find_program $programs || return "$OCF_ERR_INSTALLED"
    if [ ! -r "$config" ]; then
        ocf_log err "config_file=\"$config\" cannot be read"
        return "$OCF_ERR_CONFIGURED"
    fi
}

# option NAME: prints the value that an option of the server has by its configuration and by mysqld_options; the last
# one counts.
option() {
    {
        ! command -v my_print_defaults > /dev/null ||
            my_print_defaults --defaults-file="$config" mysqld server mariadb mariadbd
        printf '%s\n' ${OCF_RESKEY_mysqld_options:-}
    } | sed -n "s/^--$1=//p" | tail -n 1
}

check_needs() {
    needs_program $programs
    needs_file "$config" && ! is_brought "$config" || config=/dev/null
    owner=$(option user)
    [ -z "$owner" ] || needs_user "$owner"
}

start() {
    already_running && return "$OCF_SUCCESS"
    equipment || return
    address=${OCF_RESKEY_listen_address:-}
    [ -n "$address" ] || address=$(service_addresses | head -n 1)
    owner=$(option user)
    [ -n "$owner" ] || owner=$(first_user mysql)
    make_folder "$owner" || return "$OCF_ERR_GENERIC"
    forget_lock
    rm -f "$folder/run/mysqld.pid"
    launch '' "$program" --defaults-file="$config" --pid-file="$folder/run/mysqld.pid" \
        ${address:+--bind-address="$address"} ${OCF_RESKEY_mysqld_options:-} ${owner:+--user="$owner"}
    await_ready "$(seconds "${OCF_RESKEY_startup_wait:-}" 30)" || return "$OCF_ERR_GENERIC"
}

# forget_lock: MySQL locks its socket by a file that names its process, and does not start while there is one of that
# number. The file may be from the node that it ran on before; here the number may be another server's.
forget_lock() {
    data=$(option datadir)
    socket=$(option socket)
    case $socket in
        /*) ;;
        *) socket=${data:-/var/lib/mysql}/${socket:-mysql.sock} ;;
    esac
    grep -qF " $socket" /proc/net/unix || [ ! -e "$socket.lock" ] || as_user "${owner:-root}" rm -f "$socket.lock"
}

# A ping is answered also by a server that does not let us in. It goes to the server's own socket: the configuration
# need not tell it to clients, and theirs by default may be that of another server. Where there is no client, the pid
# file has to do: it is written shortly before connections are taken. Without encryption, since a client that expects it
# takes the word of a server that has too many connections for none.
ready() {
    [ -s "$folder/run/mysqld.pid" ] || return 1
    ping=$(command -v mysqladmin || command -v mariadb-admin) || return 0
    socket=$(option socket)
    case $socket in
        '' | /*) ;;
        # It works in the folder of its data.
        *) socket=/proc/$pid/cwd/$socket ;;
    esac
    "$ping" --defaults-file="$config" ${socket:+--protocol=socket --socket="$socket"} --loose-skip-ssl \
        --connect-timeout=5 ping > /dev/null 2>&1
}

# What its tables need is written back before it ends: better wait long than recover on the other node.
stop() {
    end_process "$(seconds "${OCF_RESKEY_shutdown_wait:-}" 20)" TERM || return "$OCF_ERR_GENERIC"
}

status() {
    check_process
}

dispatch "$@"
