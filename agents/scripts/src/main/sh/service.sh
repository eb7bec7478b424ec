#!/bin/sh
# service: the root of a resource tree. It holds other resources together and does nothing of its own.
case $0 in */*) . "${0%/*}/ocf-shellfuncs" ;; *) . ./ocf-shellfuncs ;; esac

meta_data() {
    cat <<'XML'
<?xml version="1.0" encoding="UTF-8"?>
<resource-agent version="rgmanager 2.0" name="service">
  <version>1.0</version>
  <longdesc lang="en">A service: resources that run together on one node and move together to another.</longdesc>
  <shortdesc lang="en">A cluster service.</shortdesc>
  <parameters>
    <parameter name="name" unique="1" required="1" primary="1">
      <longdesc lang="en">The service's name; service:NAME has at most 63 bytes.</longdesc>
      <shortdesc lang="en">Name</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="domain" reconfig="1">
      <longdesc lang="en">The failover domain: which nodes may or should run the service.</longdesc>
      <shortdesc lang="en">Failover domain</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="autostart" reconfig="1">
      <longdesc lang="en">1: start the service once the cluster is quorate. 0: leave it disabled until it is
        enabled.</longdesc>
      <shortdesc lang="en">Start when the cluster is quorate</shortdesc>
      <content type="boolean" default="1"/>
    </parameter>
    <parameter name="hardrecovery" reconfig="1">
      <longdesc lang="en">Accepted for compatibility, ignored.</longdesc>
      <shortdesc lang="en">Reboot if the stop fails (no effect)</shortdesc>
      <content type="boolean" default="0"/>
    </parameter>
    <parameter name="exclusive" reconfig="1">
      <longdesc lang="en">Do not share a node with other services. An administrator's request overrides
        this.</longdesc>
      <shortdesc lang="en">Exclusive</shortdesc>
      <content type="boolean" default="0"/>
    </parameter>
    <parameter name="nfslock">
      <longdesc lang="en">Notify NFS clients to reclaim their locks after a move. The service's file systems and
        addresses inherit this.</longdesc>
      <shortdesc lang="en">Let NFS clients reclaim locks</shortdesc>
      <content type="boolean" default="0"/>
    </parameter>
    <parameter name="nfs_client_cache">
      <longdesc lang="en">1: cache the NFS export list for a few seconds.</longdesc>
      <shortdesc lang="en">Cache the export list</shortdesc>
      <content type="integer" default="0"/>
    </parameter>
    <parameter name="recovery" reconfig="1">
      <longdesc lang="en">The reaction to a failed resource: restart (locally, then elsewhere), relocate, disable or
        restart-disable.</longdesc>
      <shortdesc lang="en">Recovery policy</shortdesc>
      <content type="string" default="restart"/>
    </parameter>
    <parameter name="depend">
      <longdesc lang="en">What must run before this starts: service:NAME, or a list with blanks.</longdesc>
      <shortdesc lang="en">Dependency</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="depend_mode">
      <longdesc lang="en">hard: stop when the dependency stops. soft: check the dependency only at start.</longdesc>
      <shortdesc lang="en">Dependency mode</shortdesc>
      <content type="string" default="hard"/>
    </parameter>
    <parameter name="max_restarts">
      <longdesc lang="en">Restarts allowed on one node within restart_expire_time. The next failure relocates the
        service. 0 means no limit.</longdesc>
      <shortdesc lang="en">Maximum restarts</shortdesc>
      <content type="string" default="0"/>
    </parameter>
    <parameter name="restart_expire_time">
      <longdesc lang="en">The time after which a restart no longer counts towards max_restarts.</longdesc>
      <shortdesc lang="en">Restart expiry time</shortdesc>
      <content type="string" default="0"/>
    </parameter>
    <parameter name="priority">
      <longdesc lang="en">The order in which services are placed, 1 first. Only for central processing.</longdesc>
      <shortdesc lang="en">Priority</shortdesc>
      <content type="integer" default="0"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="5"/>
    <action name="stop" timeout="5"/>
    <!-- No status: a service is as healthy as its resources. -->
    <action name="reconfig" timeout="5"/>
    <action name="recover" timeout="5"/>
    <action name="reload" timeout="5"/>
    <action name="meta-data" timeout="5"/>
    <action name="validate-all" timeout="5"/>
  </actions>
  <special tag="rgmanager">
    <attributes maxinstances="1" no_op="1"/>
    <child type="lvm" start="1" stop="9"/>
    <child type="fs" start="2" stop="8"/>
    <child type="clusterfs" start="3" stop="7"/>
    <child type="netfs" start="4" stop="6"/>
    <child type="nfsexport" start="5" stop="5"/>
    <child type="nfsclient" start="6" stop="4"/>
    <child type="ip" start="7" stop="2"/>
    <child type="smb" start="8" stop="3"/>
    <child type="script" start="9" stop="1"/>
  </special>
</resource-agent>
XML
}

validate() {
    if [ -z "${OCF_RESKEY_name:-}" ]; then
        ocf_log err "a service needs a name"
        return "$OCF_ERR_ARGS"
    fi
}

# rgmanager does not call these, because the metadata says no_op. Remove that if you make them do something.
case ${1:-} in
    start | stop | restart | recover | reload | reconfig | status | monitor) exit "$OCF_SUCCESS" ;;
    validate-all | verify-all) validate ;;
    meta-data) meta_data ;;
    *) unimplemented "${1:-}" ;;
esac
