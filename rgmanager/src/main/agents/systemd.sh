#!/bin/sh
# systemd: a unit of systemd as part of a service. systemd starts and stops it, rgmanager says where.
case $0 in */*) . "${0%/*}/ocf-shellfuncs" ;; *) . ./ocf-shellfuncs ;; esac

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="systemd">
  <version>1.0</version>
  <longdesc lang="en">Runs a systemd unit as part of a service. The unit must not be enabled, or every node would
    start it at boot.</longdesc>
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
    <!-- systemd has limits of its own for each unit, TimeoutStartSec and TimeoutStopSec, by default below these. -->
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
    order=/run/systemd/system/$unit.d/quorate.conf
    name_record "systemd:$unit"
    if ! command -v systemctl > /dev/null; then
        ocf_log err "there is no systemctl on this node; units need systemd"
        return "$OCF_ERR_INSTALLED"
    fi
}

# recall: unit may be an alias, which can be removed while the unit runs. The start has recorded its real name.
recall() {
    recorded=''
    read -r recorded 2> /dev/null < "$record"
    unit=${recorded:-$unit}
}

# remember: records the real name, if unit is an alias.
remember() {
    [ "${id:-$unit}" = "$unit" ] || write_record "$id"
}

# find_state: sets id, load, active, sub, result and tasks to what systemd says of the unit, and names its main process.
# Fails with the agent's exit status when systemd does not answer: for a moment it answers nobody, when it starts anew
# because it was updated. With the argument "promptly", a node that was booted without systemd is asked only once.
find_state() {
    id='' load='' active='' sub='' result='' tasks=''
    for pause in 0.1 0.2 0.5 1 2 4 ''; do
        answer=$(systemctl show -p Id -p LoadState -p ActiveState -p SubState -p Result -p TasksCurrent -p MainPID \
            -- "$unit" 2>&1) && break
        [ "${1:-}" != promptly ] || [ -d /run/systemd/system ] || break
        [ -z "$pause" ] || sleep "$pause"
    done
    while IFS='=' read -r property value; do
        case $property in
            Id) id=$value ;;
            LoadState) load=$value ;;
            ActiveState) active=$value ;;
            SubState) sub=$value ;;
            Result) result=$value ;;
            TasksCurrent) tasks=$value ;;
            MainPID) main_process "$value" ;;
        esac
    done <<TEXT
$answer
TEXT
    [ -n "$active" ] && return
    ocf_log err "cannot get the state of $unit from systemd: $answer"
    # sd_booted(3): without this directory, the node was not booted with systemd.
    [ -d /run/systemd/system ] || return "$OCF_ERR_INSTALLED"
    return "$OCF_ERR_GENERIC"
}

# tell VERB [OPTION]: has systemd do it, and waits. A systemd that restarts meanwhile keeps the job but drops the client,
# so it is asked again.
tell() {
    complaint=$(systemctl "$@" -- "$unit" 2>&1) && return
    case $complaint in
        *onnect*) find_state && complaint=$(systemctl "$@" -- "$unit" 2>&1) ;;
        *) return 1 ;;
    esac
}

# explain: the last lines of the unit's own journal, for whoever reads ours.
explain() {
    command -v journalctl > /dev/null || return 0
    journalctl -q --no-pager -n 5 -o cat -u "$unit" < /dev/null 2> /dev/null | while IFS= read -r line; do
        ocf_log err "$unit: $line"
    done
}

# hold: a machine that shuts down stops all its units at once. This one waits for rgmanager, which stops it in its turn,
# after what needs it. Call it after the start: with this order, a start would wait for a stopping rgmanager, and
# rgmanager for the start.
hold() {
    [ ! -e "$order" ] || return 0
    mkdir -p "${order%/*}" && printf '[Unit]\nBefore=rgmanager.service\n' > "$order" && systemctl daemon-reload ||
        ocf_log warning "$unit may stop in the wrong order when this node shuts down"
}

# release: its turn has come, and rgmanager waits for it.
release() {
    [ -e "$order" ] || return 0
    rm "$order" && systemctl daemon-reload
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

# find_starter: whether the unit would start at boot, outside the cluster. Sets parent to the unit that pulls it in, if
# that is known, and link to the file that says so. The word of is-enabled is not enough: a generator may link a unit
# below one that is disabled, as Debian's does for PostgreSQL, or below a target, as podman's does.
find_starter() {
    visited='' parent='' link=''
    enablement=$(systemctl is-enabled -- "$unit" 2> /dev/null)
    wanted_at_boot "$unit" || [ "$enablement" = enabled ] || return 1
    for place in $(systemctl show --value -p UnitPath); do
        # The link may be below an alias of the parent, such as default.target.
        for file in "$place/$parent".*/"${id:-$unit}" "$place"/*.target.*/"${id:-$unit}"; do
            [ ! -L "$file" ] || link=${link:-$file}
        done
    done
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
    find_state promptly 2> /dev/null || {
        [ $? -eq "$OCF_ERR_INSTALLED" ] || cannot_tell
        lacks 'running systemd' || return
    }
    case $load in
        loaded) ! find_starter || report boot "${link:-${parent:-$unit}}" ;;
        not-found) lacks "unit $unit" ;;
        *) lacks "unit $unit that can be started ($load)" ;;
    esac
}

start() {
    find_state || return
    if [ "$load" != loaded ]; then
        ocf_log err "$unit is $load on this node"
        return "$OCF_ERR_INSTALLED"
    fi
    stays_off_at_boot || return "$OCF_ERR_CONFIGURED"
    remember
    case $active in
        active | reloading | refreshing)
            hold
            ocf_log info "$unit is already active"
            return "$OCF_SUCCESS"
            ;;
    esac
    # The default mode would cancel a pending shutdown.
    if ! tell start --job-mode=fail; then
        ocf_log err "cannot start $unit: $complaint"
        explain
        return "$OCF_ERR_GENERIC"
    fi
    # A unit without RemainAfterExit may have done its work and be gone: that is no service to watch.
    find_state || return "$OCF_ERR_GENERIC"
    if [ "$active" != active ]; then
        ocf_log err "$unit did not start: it is $active ($sub, $result)"
        explain
        return "$OCF_ERR_GENERIC"
    fi
    hold
    ocf_log info "started $unit"
}

stop() {
    recall
    find_state || return
    release
    case $load:$active in
        # systemd refuses to stop these, and has nothing to stop.
        not-found:inactive | error:inactive | bad-setting:inactive) ;;
        *)
            if ! tell stop; then
                ocf_log err "cannot stop $unit: $complaint"
                explain
                return "$OCF_ERR_GENERIC"
            fi
            ;;
    esac
    find_state || return "$OCF_ERR_GENERIC"
    case $active in
        inactive) ;;
        # What systemd had to kill is gone too; the mark it leaves would be in the way of nothing but a reader.
        failed) systemctl reset-failed -- "$unit" > /dev/null 2>&1 || : ;;
        *)
            ocf_log err "$unit did not stop: it is $active ($sub)"
            return "$OCF_ERR_GENERIC"
            ;;
    esac
    await_end || return "$OCF_ERR_GENERIC"
    remove_record
}

has_tasks() {
    # The number is what older ones say for none.
    case $tasks in
        '' | 0 | *[!0-9]* | 18446744073709551615) return 1 ;;
    esac
}

# await_end: until none of the unit's processes is left. systemd gives up on those that it must not kill: a database
# that takes long to shut down often has SendSIGKILL=no.
await_end() {
    for wait in 0.1 0.2 0.5 1 2 ''; do
        find_state || return
        has_tasks || return 0
        [ -z "$wait" ] || sleep "$wait"
    done
    ocf_log err "$unit has been stopped, but its processes are still running: $tasks"
    return 1
}

status() {
    recall
    find_state || return
    case $active:$sub in
        active:* | reloading:* | refreshing:*)
            remember
            # The cluster may have adopted it without a start.
            [ ! -d /run/systemd/system ] || hold
            return "$OCF_SUCCESS"
            ;;
        # systemd restarts by Restart= what has just failed: recovery is rgmanager's, who counts restarts.
        activating:auto-restart*) ;;
        activating:*) return "$OCF_SUCCESS" ;;
    esac
    ocf_log err "$unit is $active ($sub, $result)"
    explain
    return "$OCF_NOT_RUNNING"
}

probe() {
    find_state promptly 2> /dev/null || {
        [ $? -eq "$OCF_ERR_INSTALLED" ] || cannot_tell
        return "$OCF_NOT_RUNNING"
    }
    case $active:$sub in
        inactive:* | failed:* | maintenance:*)
            has_tasks || return "$OCF_NOT_RUNNING"
            seen "$PROBE_MISPLACED" "$unit is $active, but its processes are still running"
            ;;
        activating:auto-restart* | deactivating:*) seen "$PROBE_MISPLACED" "$unit is $active ($sub)" ;;
    esac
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
dispatch "$@"
