package org.quorate.config.schema;

import java.util.List;

/** Services, VMs, addresses, scripts and storage: the resource types that the system itself provides. */
final class SystemResources {
    private SystemResources() {}

    static List<ResourceType> all() {
        return List.of(service(), primary(), vm(), ip(), script(), fs(), clusterFs(), netFs(), bindMount(), nfsExport(),
                nfsClient(), nfsServer(), lvm(), drbd(), ocf(), systemd());
    }

    private static ResourceType service() {
        return ResourceType.of("service", """
                name | text | - | primary required unique | service name; service:NAME is at most 63 bytes
                domain | text | - | live | failover domain
                autostart | truth | 1 | live | start when quorum forms; only 0 and no switch it off
                exclusive | truth | 0 | live | allow no other service on its node; yes or a number above 0
                nfslock | truth | 0 | - | release and reclaim NFS locks on failover; inherited by children
                nfs_client_cache | int | 0 | - | 1 caches the export list
                recovery | word restart relocate disable restart-disable | restart | live | what to do when it fails
                depend | text | - | live | what it requires: service:NAME or vm:NAME, or a list with blanks
                depend_mode | word hard soft | hard | live | hard: stop when the dependency stops; soft: check at start
                max_restarts | int | 0 | live | local restarts allowed before relocating; 0 is no limit
                restart_expire_time | time | 0 | live | time after which a restart is forgotten
                priority | int | 0 | live | start order; central processing only
                stop_failure | word wait fence | - | live newer | overrides stop_failure of rm for this service
                instances | number or all | - | newer | run its resources on that many nodes, or on all that it may use
                with | text | - | live newer | services that it depends on, and on whose node it runs
                apart | text | - | live newer | services that it shares no node with
                apart_mode | word hard soft | hard | live newer | soft: share a node if there is no other
                require | text | - | live newer | checks or node attributes that its node must pass
                needs | text | - | live newer | what it takes of its node's capacity, such as memory=8G cpu=2
                importance | int -1000000..1000000 | 0 | live newer | without room, it stops services with less
                description | text | - | live newer | what it is for, and whom to ask; any local user can read it
                hardrecovery | truth | 0 | live | accepted for compatibility with RHCS 3.0.12, ignored
                """).usedOnce().over("lvm 1/9", "fs 2/8", "clusterfs 3/7", "netfs 4/6", "nfsexport 5/5",
                        "nfsclient 6/4", "ip 7/2", "smb 8/3", "script 9/1");
    }

    /** It has no agent: it holds the resources that follow the primary of a service with instances. */
    private static ResourceType primary() {
        return ResourceType.of("primary", "");
    }

    private static ResourceType vm() {
        return ResourceType.of("vm", """
                name | text | - | primary live | name of the VM in libvirt; after a change, the former VM is not stopped
                domain | text | - | live | failover domain
                autostart | truth | 1 | live | same as for service
                exclusive | truth | 0 | live | same as for service
                recovery | word restart relocate disable restart-disable | - | live | same as for service
                migration_mapping | text | - | live | alternative host names for migration, as member:target,...
                use_virsh | int | - | - | must be 1 or empty; xm (0) is not supported
                xmlfile | text | - | - | file with the VM's libvirt definition
                migrate | word live pause | live | - | whether the VM keeps running during migration
                migrate_options | text | - | newer | extra options for a live migration
                tunnelled | text | - | newer | send migration data through the libvirt connection
                path | text | - | - | directories with VM definitions, separated by colons
                snapshot | text | - | - | directory for the saved image, the same for all nodes
                depend | text | - | live | same as for service
                depend_mode | word hard soft | hard | live | same as for service
                max_restarts | int | 0 | live | same as for service
                restart_expire_time | time | 0 | live | same as for service
                status_program | text | - | live | additional command that checks the VM
                hypervisor | word auto qemu xen | auto | - | kind of hypervisor
                hypervisor_uri | text | auto | - | URI of the libvirt connection
                migration_uri | text | auto | - | URI of the migration target
                no_kill | truth | false | newer | do not destroy the VM if its shutdown times out
                stop_failure | word wait fence | - | live newer | same as for service
                with | text | - | live newer | same as for service
                apart | text | - | live newer | same as for service
                apart_mode | word hard soft | hard | live newer | same as for service
                require | text | - | live newer | same as for service
                needs | text | - | live newer | same as for service
                importance | int -1000000..1000000 | 0 | live newer | same as for service
                description | text | - | live newer | same as for service
                hardrecovery | truth | 0 | live | accepted for compatibility with RHCS 3.0.12, ignored
                """).usedOnce();
    }

    private static ResourceType ip() {
        return ResourceType.of("ip", """
                address | address | - | primary unique | IPv4 or IPv6 address, with an optional /prefix
                family | text | - | - | inet or inet6; by default derived from the address
                monitor_link | truth | 1 | - | fail when the link is down; only 0 and no switch it off
                nfslock | truth | - | from:service/@nfslock | NFS lock workaround, taken from the service
                sleeptime | text | - | - | seconds to wait after removing the address
                disable_rdisc | truth | - | newer | do not update routes by router discovery
                prefer_interface | text | - | newer | interface to use when several fit
                """).usedOnce().never("nfsclient", "nfsexport");
    }

    private static ResourceType script() {
        return ResourceType.of("script", """
                name | text | - | primary unique | resource name
                file | text | - | required unique | init script called with start, stop, status
                service_name | text | - | from:service/@name | name of the enclosing service
                """);
    }

    private static ResourceType fs() {
        return ResourceType.of("fs", """
                name | text | - | primary | resource name
                mountpoint | text | - | required unique | directory to mount on
                device | text | - | required unique | block device, LABEL= or UUID=
                fstype | text | - | - | file system type
                force_unmount | truth | - | - | kill processes that prevent unmounting
                quick_status | truth | - | - | cheap status checks
                self_fence | truth | - | - | reboot this node if stopping fails
                nfslock | truth | - | from:nfslock | NFS lock workaround, taken from the service
                nfsrestart | truth | - | newer | restart NFS daemons when unmounting fails
                fsid | text | - | - | NFS file system id, inherited by children
                force_fsck | truth | - | - | check the file system before mounting
                options | text | - | - | mount options
                use_findmnt | truth | - | newer | use findmnt to look for mounts
                """).usedOnce().over("fs 1/3", "clusterfs 1/3", "nfsexport 3/1");
    }

    private static ResourceType clusterFs() {
        return ResourceType.of("clusterfs", """
                name | text | - | primary | resource name
                mountpoint | text | - | required unique | directory to mount on
                device | text | - | required unique | block device, LABEL= or UUID=
                fstype | text | - | - | file system type
                force_unmount | truth | - | - | kill processes that prevent unmounting
                self_fence | truth | - | - | reboot this node if stopping fails
                fsid | text | - | - | NFS file system id, inherited by children
                nfslock | truth | - | from:service/@nfslock | NFS lock workaround, taken from the service
                nfsrestart | truth | - | newer | restart NFS daemons when unmounting fails
                options | text | - | - | mount options; GFS2 gets errors=panic unless they have errors= or debug
                use_findmnt | truth | - | newer | use findmnt to look for mounts
                """).over("fs 1/3", "clusterfs 1/3", "nfsexport 3/1");
    }

    private static ResourceType netFs() {
        return ResourceType.of("netfs", """
                name | text | - | primary | resource name
                mountpoint | text | - | required unique | directory to mount on
                host | text | - | required | server
                export | text | - | required | exported path or share
                fstype | text | nfs | - | file system type
                no_unmount | truth | - | - | leave mounted on stop
                force_unmount | truth | - | - | kill processes that prevent unmounting
                self_fence | truth | - | newer | reboot this node if stopping fails
                options | text | - | - | mount options
                use_findmnt | truth | - | newer | use findmnt to look for mounts
                """).never("nfsexport", "nfsclient");
    }

    private static ResourceType bindMount() {
        return ResourceType.of("bind-mount", """
                name | text | - | primary unique | resource name
                mountpoint | text | - | required unique | directory to mount on
                source | text | - | required | directory to bind
                force_unmount | truth | - | - | kill processes that prevent unmounting
                """).never("nfsexport");
    }

    private static ResourceType nfsExport() {
        return ResourceType.of("nfsexport", """
                name | text | - | primary | resource name
                device | text | - | from:device | device of the enclosing file system
                path | text | - | from:mountpoint | inherited mount point
                fsid | text | - | from:fsid | NFS file system id, inherited by children
                """).never("nfsexport");
    }

    private static ResourceType nfsClient() {
        return ResourceType.of("nfsclient", """
                name | text | - | primary unique | resource name
                target | text | - | required | host, wildcard, network or netgroup
                path | text | - | from:path | exported directory, inherited
                svcname | text | - | from:service/@name | name of the enclosing service
                fsid | text | - | from:fsid | NFS file system id
                options | text | - | - | export options
                allow_recover | truth | - | - | re-export in place when missing
                service_name | text | - | from:service/@name | name of the enclosing service
                use_cache | int | - | from:service/@nfs_client_cache | inherited nfs_client_cache
                """);
    }

    private static ResourceType nfsServer() {
        return ResourceType.of("nfsserver", """
                name | text | - | primary | resource name
                path | text | - | from:mountpoint | exported directory, inherited
                nfspath | text | .clumanager/nfs | - | where recovery state lives, relative to path
                statdport | int | - | newer | port of rpc.statd
                krbhost | text | - | newer | Kerberos host name
                """).usedOnce().never("nfsexport", "nfsserver").over("nfsclient 1/2", "ip 2/1");
    }

    private static ResourceType lvm() {
        return ResourceType.of("lvm", """
                name | text | - | primary | resource name
                vg_name | text | - | required | volume group
                lv_name | text | - | - | logical volume; without it the whole group
                self_fence | truth | - | - | reboot this node if stopping fails
                nfslock | truth | - | from:service/@nfslock | NFS lock workaround, taken from the service
                """).usedOnce();
    }

    private static ResourceType ocf() {
        return ResourceType.of("ocf", """
                name | text | - | primary unique newer | resource name, passed to the agent as its instance
                provider | text | - | required newer | directory in /usr/lib/ocf/resource.d, such as heartbeat
                type | text | - | required newer | the agent: IPaddr2, Filesystem, ...
                """).anyMore();
    }

    private static ResourceType systemd() {
        return ResourceType.of("systemd", """
                name | text | - | primary unique newer | resource name
                unit | text | - | required unique newer | a unit that is not enabled, such as nginx.service
                """);
    }

    private static ResourceType drbd() {
        return ResourceType.of("drbd", """
                name | text | - | primary unique | resource name
                resource | text | - | required unique | DRBD resource name
                """).usedOnce();
    }
}
