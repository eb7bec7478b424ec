#!/bin/sh
# apache: a web server with a configuration of its own, listening on the addresses of its service.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"
. "$here/server-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="apache">
  <version>1.0</version>
  <longdesc lang="en">Runs an Apache web server. It listens only on the service's addresses, at the configured ports.
    If the service has no address, the configuration is used unchanged.</longdesc>
  <shortdesc lang="en">An Apache web server.</shortdesc>
  <parameters>
    <parameter name="name" primary="1">
      <longdesc lang="en">The server's name. It names the runtime directory, and the configuration can test it with
        &lt;IfDefine NAME&gt;.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="httpd">
      <longdesc lang="en">The path of the server program. The default is httpd or apache2.</longdesc>
      <shortdesc lang="en">Server program</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="server_root">
      <longdesc lang="en">The base directory for relative paths in the configuration.</longdesc>
      <shortdesc lang="en">ServerRoot</shortdesc>
      <content type="string" default="/etc/httpd"/>
    </parameter>
    <parameter name="config_file">
      <longdesc lang="en">The main configuration file, absolute or relative to the ServerRoot.</longdesc>
      <shortdesc lang="en">Configuration file</shortdesc>
      <content type="string" default="conf/httpd.conf"/>
    </parameter>
    <parameter name="httpd_options">
      <longdesc lang="en">Additional command-line options.</longdesc>
      <shortdesc lang="en">Options</shortdesc>
      <content type="string"/>
    </parameter>
XML
    shutdown_wait_parameter
    service_name_parameter
    server_actions 0 1
}

kind=apache
programs=${OCF_RESKEY_httpd:-httpd apache2}

validate() {
    instance_folder || return
    root=${OCF_RESKEY_server_root:-/etc/httpd}
    config=${OCF_RESKEY_config_file:-conf/httpd.conf}
    case $config in /*) ;; *) config=$root/$config ;; esac
}

# What is needed to run it, and is not needed to stop it.
equipment() {
    find_program $programs || return "$OCF_ERR_INSTALLED"
    if [ ! -d "$root" ] || [ ! -r "$config" ]; then
        ocf_log err "server_root=\"$root\" config_file=\"$config\": one of them does not exist"
        return "$OCF_ERR_CONFIGURED"
    fi
    # Debian keeps variables there that its configuration relies on.
    if [ -r "$root/envvars" ]; then
        export APACHE_CONFDIR="$root"
        . "$root/envvars"
        [ -z "${APACHE_RUN_DIR:-}" ] || make_directory "$APACHE_RUN_DIR" || return "$OCF_ERR_GENERIC"
        [ -z "${APACHE_LOCK_DIR:-}" ] || make_lock_directory || return "$OCF_ERR_GENERIC"
    fi
}

# make_lock_directory: it is in /run/lock, where any user can take its name first. Ours is used then.
make_lock_directory() {
    [ -e "$APACHE_LOCK_DIR" ] || [ -L "$APACHE_LOCK_DIR" ] || make_directory "$APACHE_LOCK_DIR" || return
    case $(stat -c %U "$APACHE_LOCK_DIR") in
        root | "${APACHE_RUN_USER:-root}") ;;
        *)
            ocf_log warning "$APACHE_LOCK_DIR belongs to another user; using $folder/run instead"
            APACHE_LOCK_DIR=$folder/run
            ;;
    esac
}

# configure: the configuration with each Listen for our addresses. Included files are written into it where they have a
# Listen themselves.
configure() {
    make_copy_of "$config" "$folder/httpd.conf" || return
    addresses=$(joined ' ' $(for address in $(service_addresses); do in_brackets "$address"; echo; done))
    addresses=$addresses root=$root awk '
        # What a directive is told: a word, or several in quotes.
        function argument(line) {
            sub(/^[ \t]*[^ \t]+[ \t]+/, "", line)
            if (match(line, /^"[^"]*"/)) {
                return substr(line, 2, RLENGTH - 2)
            }
            sub(/[ \t].*/, "", line)
            return line
        }
        # The files that an Include means, a line each: the shell knows the same patterns, and of a folder it means all.
        function included(line,    path, command, files) {
            if (tolower(line) !~ /^[ \t]*include(optional)?[ \t]/) {
                return ""
            }
            path = argument(line)
            path = path ~ /^\// ? path : root "/" path
            gsub("[^]A-Za-z0-9_/.*?[-]", "\\\\&", path)
            command = "find -L " path " -type f 2> /dev/null | LC_ALL=C sort"
            while ((command | getline line) > 0) {
                files = files line "\n"
            }
            close(command)
            return files
        }
        function listens(file, depth,    line, found) {
            while (!found && depth < 9 && (getline line < file) > 0) {
                found = tolower(line) ~ /^[ \t]*listen[ \t]/ || any_listens(included(line), depth)
            }
            close(file)
            return found
        }
        function any_listens(files, depth,    file, count, i) {
            count = split(files, file, "\n")
            for (i = 1; i < count; i++) {
                if (listens(file[i], depth + 1)) {
                    return 1
                }
            }
            return 0
        }
        function show(path, depth,    line, word, files, file, count, i) {
            while ((getline line < path) > 0) {
                split(line, word)
                word[1] = tolower(word[1])
                files = included(line)
                if (word[1] == "serverroot") {
                    root = argument(line)
                }
                if (word[1] == "listen") {
                    listen(word[2], word[3])
                } else if (any_listens(files, depth)) {
                    count = split(files, file, "\n")
                    for (i = 1; i < count; i++) {
                        if (listens(file[i], depth + 1)) {
                            show(file[i], depth + 1)
                        } else {
                            print "Include \"" file[i] "\""
                        }
                    }
                } else if (word[1] != "pidfile") {
                    print line
                }
            }
            close(path)
        }
        function listen(what, protocol,    count, address, i) {
            count = split(ENVIRON["addresses"], address)
            if (count == 0) {
                print "Listen " what " " protocol
            }
            sub(/.*:/, "", what)
            for (i = 1; i <= count; i++) {
                if (!((address[i], what) in done)) {
                    print "Listen " address[i] ":" what " " protocol
                }
                done[address[i], what] = 1
            }
        }
        BEGIN {
            root = ENVIRON["root"]
            show(ARGV[1], 0)
        }' "$config" > "$folder/httpd.conf" &&
        echo "PidFile \"$folder/httpd.pid\"" >> "$folder/httpd.conf"
}

check_needs() {
    needs_program $programs
    needs_file "$root" && needs_file "$config"
}

start() {
    already_running && return "$OCF_SUCCESS"
    equipment || return
    make_folder || return "$OCF_ERR_GENERIC"
    if ! configure; then
        ocf_log err "cannot write $folder/httpd.conf"
        return "$OCF_ERR_GENERIC"
    fi
    # The name is there for <IfDefine>: so services can share a configuration.
    set -- -D "$OCF_RESKEY_name" -d "$root" -f "$folder/httpd.conf" ${OCF_RESKEY_httpd_options:-}
    if ! complaint=$("$program" "$@" -t 2>&1); then
        ocf_log err "invalid configuration: $complaint"
        return "$OCF_ERR_CONFIGURED"
    fi
    rm -f "$folder/httpd.pid"
    launch '' "$program" "$@" -D FOREGROUND
    await_ready 20 || return "$OCF_ERR_GENERIC"
}

# It has bound its addresses before it writes its pid file.
ready() {
    [ -s "$folder/httpd.pid" ] && listens
}

stop() {
    end_process "$(seconds "${OCF_RESKEY_shutdown_wait:-}" 20)" TERM || return "$OCF_ERR_GENERIC"
}

status() {
    check_process
}

dispatch "$@"
