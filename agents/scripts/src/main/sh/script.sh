#!/bin/sh
# script: a program of the administrator that knows start, stop and status as an LSB init script does.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="script">
  <version>1.0</version>
  <longdesc lang="en">Runs an init script that follows the Linux Standard Base as part of a service.</longdesc>
  <shortdesc lang="en">An init script as a cluster resource.</shortdesc>
  <parameters>
    <parameter name="name" unique="1" primary="1">
      <longdesc lang="en">A name for the script.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="file" unique="1" required="1">
      <longdesc lang="en">The absolute path of the script, which is called with start, stop or status.</longdesc>
      <shortdesc lang="en">Path of the script</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="service_name" inherit="service%name">
      <longdesc lang="en">The name of the parent service, passed to the script.</longdesc>
      <shortdesc lang="en">Name of the service</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <!-- How long an init script takes is its own affair: no limits, and no deeper checks. -->
    <action name="start" timeout="0"/>
    <action name="stop" timeout="0"/>
    <action name="status" interval="30s" timeout="0"/>
    <action name="monitor" interval="30s" timeout="0"/>
    <action name="meta-data" timeout="0"/>
    <action name="validate-all" timeout="0"/>
  </actions>
</resource-agent>
XML
}

file=${OCF_RESKEY_file:-}

validate() {
    case $file in
        /*) ;;
        *)
            ocf_log err "file=\"$file\" is not an absolute path; give the path of an init script"
            return "$OCF_ERR_ARGS"
            ;;
    esac
    if [ ! -f "$file" ]; then
        ocf_log err "$file does not exist or is not a file"
        return "$OCF_ERR_INSTALLED"
    fi
    if [ ! -x "$file" ]; then
        ocf_log err "$file is not executable"
        return "$OCF_ERR_PERM"
    fi
    # A shell would run it, and report success for every action.
    if [ ! -s "$file" ]; then
        ocf_log err "$file is empty"
        return "$OCF_ERR_INSTALLED"
    fi
    check_first_line || return "$OCF_ERR_INSTALLED"
}

# check_first_line: fails if the script cannot be interpreted. The shell would only say "not found".
check_first_line() {
    first=''
    IFS= read -r first 2> /dev/null < "$file"
    case $first in
        # A binary has no lines, and Perl ignores a carriage return after an option.
        ?ELF* | '#!'*perl\ -*) return 0 ;;
        # The usual case. Each pattern below would cost a process.
        '#!'*[A-Za-z0-9]) ;;
        "$(printf '\377\376')"* | "$(printf '\376\377')"*)
            ocf_log err "$file begins with a UTF-16 byte order mark; convert the file with dos2unix"
            return 1
            ;;
        *"$(printf '\r')")
            ocf_log err "$file: the first line ends with a carriage return; convert the file with dos2unix"
            return 1
            ;;
        "$(printf '\357\273\277')"*)
            # The mark hides the #! line, so sh runs the script. That works if it is written for sh.
            sh -n "$file" 2> /dev/null && level=warning || level=err
            ocf_log "$level" "$file begins with a byte order mark; remove it with dos2unix"
            [ "$level" = warning ]
            return
            ;;
        '#!'*) ;;
        *) return 0 ;;
    esac
    # shellcheck disable=SC2086 # the interpreter and its argument
    set -- ${first#??}
    case ${1:-}:${2:-} in
        :) return 0 ;;
        */env:[!-]*) shift ;;
    esac
    command -v "$1" > /dev/null && return
    ocf_log err "$file: its interpreter $1 is not installed"
    return 1
}

# runnable: validate for start and stop. "Not installed" tells rgmanager that the script did not run. rgmanager accepts
# that from a stop only if the resource was never started on this node.
runnable() {
    validate && return
    [ $? -ne "$OCF_ERR_ARGS" ] || return "$OCF_ERR_ARGS"
    return "$OCF_ERR_INSTALLED"
}

# The script must not read what is meant for the daemon, hence no standard input.
run() {
    "$file" "$1" < /dev/null
}

# name_pid_file: passes on the line "# pidfile: PATH" of a chkconfig header, unless the script has named its process.
name_pid_file() {
    [ -n "${QUORATE_MAIN_PROCESS:-}" ] && [ ! -s "$QUORATE_MAIN_PROCESS" ] || return 0
    while read -r mark key path _; do
        case "$mark $key" in
            '# pidfile:') main_process "$path" && break ;;
            '#'* | ' ') ;;
            *) break ;;
        esac
    done 2> /dev/null < "$file"
    return 0
}

# failed ACTION CODE: the agent's exit status for a failed start or stop. LSB's 5, too, means "not installed".
failed() {
    ocf_log err "$file $1 failed with exit status $2"
    [ "$2" -ne 5 ] || return "$OCF_ERR_INSTALLED"
    return "$OCF_ERR_GENERIC"
}

start() {
    runnable || return
    run start || failed start $? || return
    name_pid_file
}

stop() {
    runnable || {
        stop_refused $?
        return
    }
    run stop && return
    code=$?
    # LSB: 7 says that it was not running. With any other number nobody knows what still runs.
    [ "$code" -eq 7 ] || failed stop "$code"
}

# reload: LSB's 2 and 3 say that the script has no such action.
reload() {
    validate || return "$OCF_ERR_GENERIC"
    run reload && return
    code=$?
    [ "$code" -ne 2 ] && [ "$code" -ne 3 ] || return "$OCF_ERR_UNIMPLEMENTED"
    failed reload "$code"
}

# sees_a_neighbour: whether a probe has succeeded only because another resource runs the same program.
sees_a_neighbour() {
    [ -n "${QUORATE_PROBE:-}" ] && [ -r "$here/neighbour-shellfuncs" ] || return
    # The regular probe must stay cheap, and asks only scripts that nobody believes. A probe before a start may name the
    # main process.
    wants_identity || [ -n "${QUORATE_MAIN_PROCESS:-}" ] || return
    . "$here/neighbour-shellfuncs" && is_explained || return
    ocf_log info "$file status succeeds only because of the processes of another resource"
}

status() {
    validate || return
    run status
    code=$?
    if [ "$code" -eq 0 ]; then
        ! sees_a_neighbour || return "$OCF_NOT_RUNNING"
        name_pid_file
        return
    fi
    ocf_log err "$file status failed with exit status $code"
    # LSB: 1 and 2 are dead with traces left, 3 is not running.
    case $code in
        1 | 2 | 3) return "$OCF_NOT_RUNNING" ;;
    esac
    return "$OCF_ERR_GENERIC"
}

case ${file%/*} in /etc/init.d | /etc/rc.d | /etc/rc.d/init.d) refuse_system_program "${file##*/}" "${1:-}" ;; esac
case ${1:-} in
    start) start ;;
    stop) stop ;;
    status | monitor) status ;;
    restart) stop && start ;;
    reload) reload ;;
    validate-all | verify-all) validate ;;
    meta-data) meta_data ;;
    *) unimplemented "${1:-}" ;;
esac
