#!/bin/sh
# openldap: a directory server that listens on the addresses of its service.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/server-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="openldap">
  <version>1.0</version>
  <longdesc lang="en">Runs an OpenLDAP directory server. URLs without a host use the service's addresses, if there are
    any.</longdesc>
  <shortdesc lang="en">An OpenLDAP directory server.</shortdesc>
XML
    begin_server_parameters
    cat <<'XML'
    <parameter name="config_file">
      <longdesc lang="en">slapd.conf, or a configuration directory in LDIF format.</longdesc>
      <shortdesc lang="en">Configuration file or directory</shortdesc>
      <content type="string" default="/etc/openldap/slapd.conf"/>
    </parameter>
    <parameter name="url_list">
      <longdesc lang="en">The URLs to listen on, separated by spaces.</longdesc>
      <shortdesc lang="en">URLs</shortdesc>
      <content type="string" default="ldap:///"/>
    </parameter>
    <parameter name="slapd_options">
      <longdesc lang="en">Additional options for slapd.</longdesc>
      <shortdesc lang="en">Options</shortdesc>
      <content type="string"/>
    </parameter>
XML
    shutdown_wait_parameter
    service_name_parameter
    server_actions 0 0
}

kind=openldap
programs='slapd /usr/lib/openldap/slapd /usr/libexec/slapd'

validate() {
    instance_folder || return
    config=${OCF_RESKEY_config_file:-/etc/openldap/slapd.conf}
}

equipment() {
    find_program $programs || return "$OCF_ERR_INSTALLED"
    if [ ! -r "$config" ]; then
        ocf_log err "config_file=\"$config\" cannot be read"
        return "$OCF_ERR_CONFIGURED"
    fi
}

# urls: those of url_list; one without a host, or with the host 0, becomes one for each address of the service.
urls() {
    addresses=$(service_addresses)
    for url in ${OCF_RESKEY_url_list:-ldap:///}; do
        protocol=${url%%://*}
        rest=${url#*://}
        case $protocol:${rest%%[:/]*} in
            ldap: | ldaps: | ldap:0 | ldaps:0)
                if [ -n "$addresses" ]; then
                    for address in $addresses; do
                        echo "$protocol://$(in_brackets "$address")${rest#0}"
                    done
                    continue
                fi
                ;;
        esac
        echo "$url"
    done
}

check_needs() {
    needs_program $programs
    needs_file "$config"
    needs_option_user ${OCF_RESKEY_slapd_options:-}
}

start() {
    already_running && return "$OCF_SUCCESS"
    equipment || return
    owner=$(first_user ldap openldap)
    make_folder || return "$OCF_ERR_GENERIC"
    [ -d "$config" ] && form=-F || form=-f
    case " ${OCF_RESKEY_slapd_options:-} " in
        *' -u'*) owner='' ;;
    esac
    joined ' ' $(urls) > "$folder/urls"
    read -r listen < "$folder/urls" || :
    # A level keeps it in the foreground; this one lets it say only what matters, such as why it ends.
    launch '' "$program" -d 32768 "$form" "$config" -h "$listen" ${owner:+-u "$owner"} ${OCF_RESKEY_slapd_options:-}
    await_ready 20 || return "$OCF_ERR_GENERIC"
}

# Whether it answers at its first URL. The client asks for the name of this node first, which a silent name server must
# not delay for long. Without a client nobody can tell, and what lives for half a second is ready.
ready() {
    read -r first _ < "$folder/urls" || :
    if command -v ldapsearch > /dev/null; then
        RES_OPTIONS='timeout:1 attempts:1' timeout 10 ldapsearch -x -H "$first" -b '' -s base > /dev/null 2>&1
        # 255: nobody answers there. Everything else is an answer, be it a refusal.
        case $?:$first in
            124:*) return 1 ;;
            # Or its certificate is not for us: it bears a name, and we ask by address. It may want one of ours, too.
            255:ldaps:*) listens ;;
            255:*) return 1 ;;
        esac
        return
    fi
    sleep 0.5
    find_process
}

stop() {
    end_process "$(seconds "${OCF_RESKEY_shutdown_wait:-}" 20)" TERM || return "$OCF_ERR_GENERIC"
}

status() {
    check_process
}

dispatch "$@"
