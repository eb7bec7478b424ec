#!/bin/sh
# systemd: a unit of systemd as part of a service. systemd starts and stops it, rgmanager says where.
case $0 in */*) here=${0%/*} ;; *) here=. ;; esac
. "$here/ocf-shellfuncs"
. "$here/unit-shellfuncs"

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="systemd">
  <version>1.0</version>
  <longdesc lang="en">Runs a systemd unit as part of a service. That includes the units that it triggers or
    consists of. None of them starts at boot.</longdesc>
  <shortdesc lang="en">A systemd unit as a cluster resource.</shortdesc>
  <parameters>
    <parameter name="name" unique="1" primary="1">
      <longdesc lang="en">A name for the resource.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="unit" unique="1" required="1">
      <longdesc lang="en">The unit, such as nginx.service. The default suffix is .service.</longdesc>
      <shortdesc lang="en">Unit</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <!-- systemd has limits of its own for each unit, TimeoutStartSec and TimeoutStopSec, by default below these.
      What still runs shortly before the stop's timeout is killed. -->
    <action name="start" timeout="120"/>
    <action name="stop" timeout="120"/>
    <action name="status" interval="10s" timeout="10"/>
    <action name="monitor" interval="10s" timeout="10"/>
    <action name="meta-data" timeout="5"/>
    <action name="validate-all" timeout="10"/>
  </actions>
  <special tag="rgmanager">
    <attributes probe="1" ready="1"/>
  </special>
</resource-agent>
XML
}

unit=${OCF_RESKEY_unit:-}

validate() {
    case $unit in
        '' | -* | *[[:space:]]*)
            ocf_log err "unit=\"$unit\" is not the name of a unit; write for example nginx.service"
            return "$OCF_ERR_ARGS"
            ;;
        *.*) ;;
        *) unit=$unit.service ;;
    esac
    given=$unit
    name_record "systemd:$unit"
    if ! command -v systemctl > /dev/null; then
        ocf_log err "there is no systemctl on this node; units need systemd"
        return "$OCF_ERR_INSTALLED"
    fi
}

# recall: reads what was last seen running. The record's first line is the unit's real name, because an alias can be
# removed while the unit runs. Each further line is "ROLE UNIT RESTARTS", with systemd's count of its own restarts.
recall() {
    recorded='' known_units='' counts=' '
    [ -e "$record" ] || return 0
    {
        read -r recorded
        unit=${recorded:-$unit}
        while read -r role id restarts; do
            recorded="$recorded
$role $id $restarts"
            counts="$counts$id/$restarts "
            [ "$role" = root ] || known_units="$known_units $role:$id"
        done
    } < "$record"
}

remember() {
    read_root
    lines=$id
    for_family note_unit
    [ "$lines" != "${recorded:-}" ] || return 0
    write_record "$lines"
    for_family keep_member
}

note_unit() {
    is_down || [ "$kind" = job ] || lines="$lines
$role $id $restarts"
}

# find_state: finds the unit's family, and reads the unit's own values. Fails with the agent's exit status when systemd
# does not answer.
find_state() {
    if find_family "$unit" "${known_units:-}" && [ -n "$family" ]; then
        read_root
        return
    fi
    ocf_log err "cannot get the state of $unit from systemd: $answer"
    # sd_booted(3): without this directory, the node was not booted with systemd.
    [ -d /run/systemd/system ] || return "$OCF_ERR_INSTALLED"
    return "$OCF_ERR_GENERIC"
}

# name_main_process: the unit's own, or else the first of its members'.
name_main_process() {
    [ "$pid" != 0 ] && [ "$kind" != job ] && [ "$kind" != once ] || return 0
    main_process "$pid"
    return 1
}

# tell COMMAND...: runs a systemctl command, which waits for its jobs. A systemd that restarts meanwhile keeps the jobs
# but drops the client, so it is asked again.
tell() {
    complaint=$("$@" 2>&1) && return
    case $complaint in
        *onnect*) ask_systemd -p Id -- "$unit" && complaint=$("$@" 2>&1) ;;
        *) return 1 ;;
    esac
}

# explain: what the program of the unit that was last read has printed in this run, and then what systemd says of it.
# The program's lines have no level, so rgmanager picks those that sound like the cause. systemd's are only for the log.
explain() {
    command -v journalctl > /dev/null || return 0
    timeout 1 journalctl --sync
    own=$(read_journal 10 "_SYSTEMD_INVOCATION_ID=$invocation")
    # After a restart by systemd, it is the run before that has failed.
    [ -n "$own" ] || [ "$restarts" = 0 ] || own=$(read_journal 10 -b "_SYSTEMD_UNIT=$id")
    [ -z "$own" ] || printf '%s\n' "$own" | while IFS= read -r line; do printf '%s: %s\n' "$id" "$line"; done >&3
    read_journal 5 -b "UNIT=$id" _PID=1 | while IFS= read -r line; do ocf_log info "systemd: $line"; done 2>&3
} 3>&2 2> /dev/null

# read_journal LINES MATCH...
read_journal() {
    timeout 2 journalctl -q --no-pager -o cat -n "$@" < /dev/null
}

# Drop-ins apply in the order of their names, and this one must come after an administrator's.
DROP_IN=zz-quorate.conf

# hold: gives the family's units a drop-in. A machine that shuts down stops all its units at once, but these wait for
# rgmanager, which stops them in their turn. And systemd does not restart them, because recovery is up to rgmanager,
# which counts the failures. Call it after the start: with this order, a start would wait for a stopping rgmanager, and
# rgmanager for the start.
hold() {
    changed=''
    for_family hold_unit && { [ -z "$changed" ] || systemctl daemon-reload; } ||
        ocf_log warning "$unit may stop in the wrong order when this node shuts down"
}

hold_unit() {
    set -- "/run/systemd/system/$id.d"
    [ ! -e "$1/$DROP_IN" ] && [ "$kind" != job ] || return 0
    ! is_down || [ "$role" = served ] || return 0
    changed=yes
    mkdir -p "$1" && {
        printf '[Unit]\nBefore=rgmanager.service\n'
        case $id in *.service) printf '[Service]\nRestart=no\nRestartForceExitStatus=\n' ;; esac
    } > "$1/$DROP_IN"
}

# release: their turn has come, and rgmanager waits for them. Release 0.6.0 wrote quorate.conf, under the given name.
release() {
    drop_ins=''
    for_family find_drop_ins
    id=$given && find_drop_ins
    # shellcheck disable=SC2086 # names of units have no spaces
    [ -z "$drop_ins" ] || { rm -f $drop_ins && systemctl daemon-reload; }
}

find_drop_ins() {
    for file in "/run/systemd/system/$id.d/$DROP_IN" "/run/systemd/system/$id.d/quorate.conf"; do
        [ ! -e "$file" ] || drop_ins="$drop_ins $file"
    done
}

# mark: gives each service of the family a timer slack of its own, the time by which the kernel may wake a process late.
# Unlike the control group and the environment, that is inherited through "su -". Without logind, nothing leaves its
# group that way. The drop-in stays until the next boot.
mark() {
    [ -d /run/systemd/sessions ] || return 0
    changed=''
    for_family mark_unit && { [ -z "$changed" ] || systemctl daemon-reload; } ||
        ocf_log warning "a stop of $unit may miss the processes that it starts by su"
}

mark_unit() {
    case $id in *.service) ;; *) return 0 ;; esac
    set -- "/run/systemd/system/$id.d"
    [ ! -e "$1/$MARK" ] && is_down || return 0
    # Only root can open a session, and a unit may have chosen its own slack.
    [ "$(systemctl show -p User,TimerSlackNSec -- "$id" | grep -cxE 'User=(root|0)?|TimerSlackNSec=50000')" = 2 ] ||
        return 0
    # rgmanager gives its other resources values below 100000. Programs that set their own choose round numbers.
    slack=$((100001 + $(echo "$id" | cksum | cut -d ' ' -f 1) % 50000 * 2))
    while (set +f && grep -qsx "TimerSlackNSec=$slack" /run/systemd/system/*.d/"$MARK"); do
        slack=$((slack + 2))
    done
    mkdir -p "$1" && printf '[Service]\nTimerSlackNSec=%s\n' "$slack" > "$1/$MARK" || return
    # systemd keeps only the units that others refer to, and reads the rest anew without a reload.
    [ "$(systemctl show -p TimerSlackNSec -- "$id")" = "TimerSlackNSec=$slack" ] || changed=yes
}

# wanted_at_boot UNIT: whether something that starts at boot pulls it in, directly or through others. A socket, timer
# or path that triggers it counts too. Sets parent to the unit that wants or triggers it directly.
wanted_at_boot() {
    visited="$visited $1 "
    for wanter in $(systemctl show --value -p WantedBy -p RequiredBy -p UpheldBy -p TriggeredBy -- "$1"); do
        case $visited in *" $wanter "*) continue ;; esac
        # The recursion overwrites variables, but not arguments.
        set -- "$wanter"
        if starts_at_boot "$1" || wanted_at_boot "$1"; then
            parent=$1
            return 0
        fi
    done
    return 1
}

# starts_at_boot UNIT: it is enabled, or the target of this boot or of the next. Other targets may be active because
# the cluster or an administrator has started them.
starts_at_boot() {
    [ "$(systemctl is-enabled -- "$1" 2> /dev/null)" != enabled ] || return 0
    case $1 in
        multi-user.target) ;;
        *.target)
            [ "$1" = "$(systemctl show --value -p Id default.target)" ] ||
                cat /proc/cmdline /proc/1/cmdline | tr '\0 ' '\n\n' | grep -qxF -e "systemd.unit=$1" -e "--unit=$1"
            ;;
        *) return 1 ;;
    esac
}

# is_guarded: whether the boot guard will keep the unit from starting. It does not yet for a unit of a draft, nor while
# this node's ccsd is of release 0.6.0, nor if someone has masked it.
is_guarded() {
    is_listed "$given" || return
    set -- "$(systemctl show -p LoadState,WantedBy quorate-boot-guard.service)"
    case $1 in *LoadState=loaded*) ;; *) return 1 ;; esac
    case $1 in *sysinit.target*) ;; *) return 1 ;; esac
}

# find_starter: whether the unit would start at boot, outside the cluster. Sets parent to the unit that pulls it in, if
# that is known, and link to the file that says so. The word of is-enabled is not enough: a generator may link a unit
# below one that is disabled, as Debian's does for PostgreSQL, or below a target, as podman's does.
find_starter() {
    visited='' parent='' link=''
    ! is_guarded || return
    enablement=$(systemctl is-enabled -- "$unit" 2> /dev/null)
    wanted_at_boot "$unit" || [ "$enablement" = enabled ] || return 1
    set +f
    for place in $(systemctl show --value -p UnitPath); do
        # The link may be below an alias of the parent, such as default.target.
        for file in "$place/$parent".*/"${id:-$unit}" "$place"/*.target.*/"${id:-$unit}"; do
            [ ! -L "$file" ] || link=${link:-$file}
        done
    done
    set -f
}

# stays_off_at_boot: fails with a message if the unit would start outside the cluster.
stays_off_at_boot() {
    find_starter || return 0
    case $enablement:$link in
        enabled:*)
            ocf_log warning "$unit is enabled: it would start at boot, outside the cluster; run systemctl disable $unit"
            return 1
            ;;
        */generator*/*) advice='change the setting from which the link is generated, such as WantedBy= of a Quadlet' ;;
        enabled-runtime:*) advice="run systemctl disable $unit --runtime" ;;
        *) advice="remove that dependency" ;;
    esac
    [ "$(systemctl is-enabled -- "$parent" 2> /dev/null)" != enabled ] || advice="run systemctl disable $parent"
    case $parent in
        *.socket | *.timer | *.path)
            ocf_log warning "$parent starts at boot, and would start $unit outside the cluster;" \
                "run systemctl disable --now $parent, or remove it from the unit that wants it"
            return 1
            ;;
    esac
    ocf_log warning "$unit is enabled by ${link:-a dependency}: it would start at boot with $parent," \
        "outside the cluster; $advice"
    return 1
}

check_needs() {
    promptly=yes
    find_state 2> /dev/null || {
        [ $? -eq "$OCF_ERR_INSTALLED" ] || cannot_tell
        lacks 'running systemd' || return
    }
    case $load in
        loaded) ! find_starter || report boot "${link:-${parent:-$unit}}" ;;
        not-found) lacks "unit $unit" ;;
        *) lacks "unit $unit that can be started ($load)" ;;
    esac
}

# is_healthy: whether a unit of the family is as it should be while the resource runs. Sets fault if it is not.
is_healthy() {
    fault="$id is $active ($sub, $result)"
    [ "$role" != trigger ] && [ "$kind" != job ] || return 0
    case $sub in auto-restart*) return 1 ;; esac
    case ${counts:-} in
        *" $id/"*)
            count=${counts#*" $id/"}
            # Until the drop-in applies, systemd may be faster than the check.
            if [ "$restarts" -gt "${count%% *}" ]; then
                fault="$id has failed, and systemd has restarted it"
                return 1
            fi
            watched=yes
            ;;
        # A member that was added since the start need not run yet.
        *" $unit/"*) watched='' ;;
        *) is_pulled && [ "$load" = loaded ] && watched=yes || watched='' ;;
    esac
    ! is_running && [ "$active" != activating ] || return 0
    [ "$role" != root ] || return 1
    [ -n "$watched" ] || [ "$role" = served ] || return 0
    # Only a steady member that the start pulls in may not end even in good order.
    [ "$result" = success ] && { [ "$kind" != steady ] || ! is_pulled; }
}

# is_settled: whether systemd has finished starting a unit of the family.
is_settled() {
    ! is_pulled || [ "$kind" = job ] || [ "$job" = - ]
}

# reset_failure: the mark of an old failure would count as a new one.
reset_failure() {
    [ "$active" != failed ] || systemctl reset-failed -- "$id" > /dev/null 2>&1 || :
}

start() {
    find_state || return
    if [ "$load" != loaded ]; then
        ocf_log err "$unit is $load on this node"
        return "$OCF_ERR_INSTALLED"
    fi
    stays_off_at_boot || return "$OCF_ERR_CONFIGURED"
    if is_running && for_family is_healthy; then
        take_over
        ocf_log info "$unit is already active"
        return "$OCF_SUCCESS"
    fi
    read_root
    # For the stop that follows a failed start.
    [ "$id" = "$unit" ] || write_record "$id"
    for_family reset_failure
    mark
    # The default mode would cancel a pending shutdown.
    if ! tell systemctl start --job-mode=fail -- "$unit"; then
        ocf_log err "cannot start $unit: $complaint"
        find_state && { for_family has_not_failed && read_root; explain; }
        return "$OCF_ERR_GENERIC"
    fi
    # systemctl waits only for the members that are ordered before the unit.
    while find_state || return "$OCF_ERR_GENERIC"; ! for_family is_settled; do
        sleep 0.1
    done
    # A unit without RemainAfterExit may have done its work and be gone: that is no service to watch.
    if ! for_family is_healthy; then
        [ "$role" != root ] || fault="it is $active ($sub, $result)"
        ocf_log err "$unit did not start: $fault"
        explain
        return "$OCF_ERR_GENERIC"
    fi
    take_over
    ocf_log info "started $unit"
}

has_not_failed() {
    [ "$result" = success ]
}

# take_over: the family is healthy, and is the cluster's from now on.
take_over() {
    remember
    hold
    for_family name_main_process || :
}

status() {
    recall
    find_state || return
    if ! for_family is_healthy; then
        ocf_log err "$fault"
        explain
        return "$OCF_NOT_RUNNING"
    fi
    # The cluster may have adopted it without a start.
    take_over
}

reload() {
    [ "$(systemctl show --value -p CanReload -- "$unit")" = yes ] || return "$OCF_ERR_UNIMPLEMENTED"
    tell systemctl reload -- "$unit" && return
    ocf_log err "cannot reload $unit: $complaint"
    find_state && explain
    return "$OCF_ERR_GENERIC"
}

stop() {
    recall
    find_state || return
    set_deadline
    for_family keep_member
    release
    # Until its trigger has stopped, a unit may start again, and a socket may add instances.
    stop_units is_trigger && stop_units true || return "$OCF_ERR_GENERIC"
    if ! for_family has_ended; then
        end_processes || return "$OCF_ERR_GENERIC"
    fi
    for_family reset_failure
    remove_record
    # The stop after a boot spares a failover that time, and covers a start by hand.
    mark
    return "$OCF_SUCCESS"
}

# set_deadline: sets deadline to the uptime at which the family is killed, early enough for the stop to end in time. It
# is empty if rgmanager does not tell the timeout.
set_deadline() {
    set -- "${OCF_RESKEY_RGMANAGER_meta_timeout:-120}"
    deadline=''
    is_number "$1" && [ "$1" -gt 0 ] || return 0
    read_clock
    deadline=$((now + ($1 > 20 ? $1 - 10 : ($1 + 1) / 2)))
}

read_clock() {
    IFS=. read -r now _ < /proc/uptime
}

is_trigger() {
    case $id in *.socket | *.timer | *.path | *.automount) return 0 ;; esac
    return 1
}

# stop_units TEST: has systemd stop the units that pass the test, waits until the deadline at most, and looks again.
stop_units() {
    chosen=''
    for_family choose "$1"
    [ -n "$chosen" ] || return 0
    read_clock
    # shellcheck disable=SC2086 # names of units have no spaces
    tell ${deadline:+timeout $((deadline > now ? deadline - now : 1))} systemctl stop -- $chosen
    find_state || return
    for_family is_stopping && return
    ocf_log err "cannot stop $id: ${complaint:-it is $active ($sub)}"
    explain
    return 1
}

choose() {
    "$1" || return 0
    # systemd forgets the relatives of a stopped unit.
    [ "$role" = root ] || known_units="$known_units $role:$id"
    is_down && [ "$job" = - ] || chosen="$chosen $id"
}

# is_stopping: fails for a chosen unit whose stop systemd has refused or cancelled.
is_stopping() {
    case "$chosen " in *" $id "*) is_down || [ "$active" = deactivating ] || [ "$job" != - ] ;; esac
}

has_ended() {
    is_down && ! is_populated
}

is_empty() {
    ! is_populated
}

# end_processes: ends what systemd has left. It leaves processes alone by KillMode= and SendSIGKILL=, and may wait for
# longer than the cluster can. Those of a stopped unit get a second, SIGTERM, and the unit's TimeoutStopSec up to 30 s.
end_processes() {
    case $patience in [1-9]s | [12][0-9]s) grace=${patience%s} ;; *ms) grace=1 ;; *) grace=30 ;; esac
    if ! await_empty 1; then
        for_family send TERM
        await_empty "$grace" || for_family send KILL
    fi
    # A unit may run further commands of its stop. SIGKILL does not end a process that waits for a dead disk.
    for pause_after_kill in 0.05 0.1 0.2 0.5 1 1 1 1 ''; do
        find_state || return
        for_family has_ended && return
        [ -n "$pause_after_kill" ] || break
        sleep "$pause_after_kill"
        for_family send KILL
    done
    if is_populated; then
        ocf_log err "$id has been killed, but its processes are still running: $(list_processes | xargs)"
    else
        ocf_log err "$id did not stop: it is $active ($sub)"
    fi
    return 1
}

# await_empty SECONDS: until no process of the family is left. Fails after that time, or at the deadline.
await_empty() {
    ticks=$(($1 * 10))
    until for_family is_empty; do
        read_clock
        [ "$ticks" -gt 0 ] && [ "$now" -lt "${deadline:-$((now + 1))}" ] || return
        ticks=$((ticks - 1))
        sleep 0.1
    done
}

send() {
    is_populated || return 0
    ocf_log warning "$id still has processes after its stop; sending SIG$1 to $(list_processes | xargs)"
    signal_group "$1" || :
}

# is_unused: whether a unit of the family shows no sign of the resource.
is_unused() {
    [ "$role" = trigger ] || has_ended
}

probe() {
    promptly=yes
    find_state 2> /dev/null || {
        [ $? -eq "$OCF_ERR_INSTALLED" ] || cannot_tell
        return "$OCF_NOT_RUNNING"
    }
    if is_down; then
        ! for_family is_unused || return "$OCF_NOT_RUNNING"
        ! is_down || seen "$PROBE_MISPLACED" "$id is $active, but its processes are still running"
        seen "$PROBE_MISPLACED" "$id is $active without $unit"
    fi
    for_family is_healthy || seen "$PROBE_MISPLACED" "$id is $active ($sub)"
    read_root
    # A start would refuse these.
    [ "$load" = loaded ] || seen "$PROBE_MISPLACED" "$unit is $active, but $load"
    ! find_starter || seen "$PROBE_MISPLACED" "$unit is $active, and starts at boot"
    seen "$OCF_SUCCESS" "$unit is $active"
}

case $unit in
    *.service | *.socket | *.target | *.timer) refuse_system_program "${unit%.*}" "${1:-}" ;;
    *) refuse_system_program "$unit" "${1:-}" ;;
esac
command -v systemctl > /dev/null || case ${1:-} in
    probe) exit "$OCF_NOT_RUNNING" ;;
    ready) lacks 'program systemctl' || exit "$OCF_ERR_INSTALLED" ;;
esac
[ "${1:-}" != reload ] || { prepared reload; exit; }
dispatch "$@"
