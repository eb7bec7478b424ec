#!/bin/sh
# tomcat-6: a Tomcat of any version; the name is that of old configurations.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/path-shellfuncs"
. "$here/server-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="tomcat-6">
  <version>1.0</version>
  <longdesc lang="en">Runs Tomcat 6 or later. Its connectors listen on the service's addresses, if there are
    any.</longdesc>
  <shortdesc lang="en">A Tomcat server.</shortdesc>
XML
    begin_server_parameters
    cat <<'XML'
    <parameter name="config_file">
      <longdesc lang="en">A file of shell variables: CATALINA_BASE, CATALINA_HOME, JAVA_HOME, TOMCAT_USER and so
        on.</longdesc>
      <shortdesc lang="en">Configuration file</shortdesc>
      <content type="string" default="/etc/tomcat6/tomcat6.conf"/>
    </parameter>
XML
    shutdown_wait_parameter 30
    service_name_parameter
    server_actions 0 0
}

kind=tomcat-6

validate() {
    instance_folder || return
    config=${OCF_RESKEY_config_file:-/etc/tomcat6/tomcat6.conf}
}

# read_settings: sets home, base, owner and starter, from the variables of the configuration file.
read_settings() {
    set -a
    . "$config"
    set +a
    base=${CATALINA_BASE:-${CATALINA_HOME:-}}
    home=${CATALINA_HOME:-$base}
    owner=${TOMCAT_USER:-$(first_user tomcat "${base##*/}")}
    starter=$home/bin/catalina.sh
    # Red Hat's packages lack that script.
    [ -e "$starter" ] || [ ! -e "$home/bin/bootstrap.jar" ] || starter=${JAVA_HOME:+$JAVA_HOME/bin/}java
}

equipment() {
    if [ ! -r "$config" ]; then
        ocf_log err "config_file=\"$config\" cannot be read"
        return "$OCF_ERR_CONFIGURED"
    fi
    read_settings
    find_program "$starter" || return "$OCF_ERR_INSTALLED"
    if [ ! -r "$base/conf/server.xml" ]; then
        ocf_log err "$config: CATALINA_BASE=\"$base\" has no conf/server.xml"
        return "$OCF_ERR_CONFIGURED"
    fi
}

# configure: server.xml with each connector once for every address of the service, and without the port of shutdown: we
# do not need it, and a second server of this node could not have it.
configure() {
    make_copy_of "$base/conf/server.xml" "$folder/server.xml" || return
    # Tomcat's user often owns conf, and must not get a copy of a file that only root can read.
    original=$(as_user "${owner:-root}" cat "$base/conf/server.xml") || return
    printf '%s\n' "$original" | addresses=$(joined ' ' $(service_addresses)) awk '
        { text = text $0 "\n" }
        END {
            if (match(text, /<Server[ \t\n][^>]*/)) {
                element = substr(text, RSTART, RLENGTH)
                sub(/[ \t\n]port="[0-9]*"/, " port=\"-1\"", element)
                text = substr(text, 1, RSTART - 1) element substr(text, RSTART + RLENGTH)
            }
            count = split(ENVIRON["addresses"], address)
            while (count > 0 && match(text, /<Connector[ \t\n]/)) {
                printf "%s", substr(text, 1, RSTART - 1)
                text = substr(text, RSTART)
                end = index(text, ">")
                if (substr(text, end - 1, 1) != "/") {
                    end = index(text, "</Connector>") + length("</Connector>") - 1
                }
                element = substr(text, length("<Connector") + 1, end - length("<Connector"))
                text = substr(text, end + 1)
                sub(/[ \t\n]address=("[^"]*"|\047[^\047]*\047)/, "", element)
                for (i = 1; i <= count; i++) {
                    printf "%s", "<Connector address=\"" address[i] "\"" element
                }
            }
            printf "%s", text
        }' > "$folder/server.xml"
}

# The configuration is a script, and any user can cause this test. So it is run only if it is root's alone.
check_needs() {
    needs_file "$config" && ! is_brought "$config" && only_root_controls "$config" || return
    read_settings > /dev/null
    needs_program "$starter"
    needs_file "$base/conf/server.xml"
    needs_user "${owner:-root}"
}

start() {
    already_running && return "$OCF_SUCCESS"
    equipment || return
    make_folder || return "$OCF_ERR_GENERIC"
    if ! configure; then
        ocf_log err "cannot write $folder/server.xml"
        return "$OCF_ERR_GENERIC"
    fi
    export CATALINA_HOME="$home" CATALINA_BASE="$base"
    unset CATALINA_PID
    case $starter in
        *.sh) launch "$owner" "$program" run -config "$folder/server.xml" ;;
        *) launch_bootstrap ;;
    esac
    await_ready 120 || return "$OCF_ERR_GENERIC"
}

launch_bootstrap() {
    # As for catalina.sh, the options may have quotes.
    eval "set -- ${JAVA_OPTS:-} ${CATALINA_OPTS:-}"
    launch "$owner" "$program" "$@" -classpath "$home/bin/bootstrap.jar:$home/bin/tomcat-juli.jar" \
        "-Dcatalina.home=$home" "-Dcatalina.base=$base" "-Djava.io.tmpdir=${CATALINA_TMPDIR:-$base/temp}" \
        -Djava.util.logging.manager=org.apache.juli.ClassLoaderLogManager \
        "-Djava.util.logging.config.file=$base/conf/logging.properties" \
        org.apache.catalina.startup.Bootstrap -config "$folder/server.xml" start
}

# It says so once its connectors listen: in the language of its Java, but always where it says it and how long it took.
ready() {
    grep -q -e 'Server startup in' -e 'startup\.Catalina\.start .*[0-9]' "$output"
}

stop() {
    end_process "$(seconds "${OCF_RESKEY_shutdown_wait:-}" 30)" TERM || return "$OCF_ERR_GENERIC"
}

status() {
    if ! find_process; then
        ocf_log err "is not running"
        return "$OCF_NOT_RUNNING"
    fi
    if [ "${OCF_CHECK_LEVEL:-0}" -ge 10 ] && ! listens; then
        ocf_log err "process $pid runs but has no listening connector"
        return "$OCF_ERR_GENERIC"
    fi
}

dispatch "$@"
