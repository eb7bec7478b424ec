package org.quorate.config.schema;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** All that cluster.conf may hold. */
public final class Schema {
    private static final ElementRule CLUSTER = ElementRule.of("cluster", Occurs.ONCE, "all", "the root element", """
            name | text | - | required cluster | cluster name, at most 15 bytes
            config_version | 1 to 2147483647 | - | required now | must increase with every change
            alias | text | name | old never | display name for old tools
            """,
            MembershipSections.cman(), MembershipSections.uidgid(), MembershipSections.totem(),
            QuorumDiskSection.quorumd(), ServiceSections.fenceDaemon(), ServiceSections.fenceXvmd(),
            ServiceSections.dlm(), ServiceSections.gfsControld(), ServiceSections.group(), ServiceSections.logging(),
            MembershipSections.clusternodes(), ServiceSections.fenceDevices(), ServiceSections.rm(),
            ServiceSections.acceptedWarning(), ServiceSections.clvmd());

    /** In the order of the page. */
    private static final List<ResourceType> TYPES =
            Stream.concat(SystemResources.all().stream(), ApplicationResources.all().stream()).toList();
    private static final Map<String, ResourceType> BY_NAME = byName();

    private static final List<AttributeRule> OF_ANY_RESOURCE = AttributeRule.table("""
            ref | text | - | - | name of a shared resource to use; replaces all parameters
            __independent_subtree | word 0 1 2 yes non-critical | 0 | live | a failure restarts or stops only it
            __enforce_timeouts | truth | 0 | live | fail an action as soon as it exceeds its timeout
            __max_failures | int | 0 | live | failures tolerated within __failure_expire_time
            __failure_expire_time | time | 0 | live | time until a failure is forgotten
            __max_restarts | int | 0 | live | restarts of an independent subtree within __restart_expire_time
            __restart_expire_time | time | 0 | live | time until a restart is forgotten
            __pid_file | text | - | live newer | pid file of a process whose exit brings the check forward, or none
            __no_probe_on | text | - | live newer | nodes on which no stray copy of it is looked for; * for all
            __keep_processes | truth | - | live newer | its stop leaves a shared daemon behind, so nothing is killed
            __health | text | - | live newer | health check: an http://, https:// or tcp:// address, or a program
            __health_interval | time | 3 | live newer | time from one health check to the next
            __health_timeout | time | 3 | live newer | time limit for the answer
            __health_failures | int 1.. | 3 | live newer | failed health checks in a row that count as a failure
            __health_patience | time | 120 | live newer | how long it may fail them while it starts or is busy
            __files | text | - | live newer | files and folders that must be the same on all nodes, with blanks between
            __stopped | flag | 0 | newer | it stays stopped, with what is nested in it, while its service runs
            """, Live.RESOURCE);

    private static final ElementRule ACTION = ElementRule.of("action", Occurs.ANY, "rgmanager",
            "overrides the interval or timeout of an action", """
            name | text | - | required now | start, stop, status, monitor, ...
            depth | number or * | 0 | now | check depth that this applies to; * for all
            interval | time | of the agent | now | time between checks
            timeout | time | of the agent | now | time limit for the action
            """);

    private Schema() {}

    /** The root element and all below it but resources. */
    public static ElementRule cluster() {
        return CLUSTER;
    }

    /** The resource types, the system's own first. */
    public static List<ResourceType> types() {
        return TYPES;
    }

    /** A resource type. */
    public static Optional<ResourceType> type(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    /** The names of all resource types. */
    public static Set<String> typeNames() {
        return BY_NAME.keySet();
    }

    /** What any resource may have besides its type's parameters. */
    public static List<AttributeRule> ofAnyResource() {
        return OF_ANY_RESOURCE;
    }

    /** One of them. */
    public static Optional<AttributeRule> ofAnyResource(String name) {
        return AttributeRule.named(name, OF_ANY_RESOURCE);
    }

    /** The element that changes the times of a resource's actions. */
    public static ElementRule action() {
        return ACTION;
    }

    private static Map<String, ResourceType> byName() {
        Map<String, ResourceType> byName = new TreeMap<>();
        TYPES.forEach(type -> byName.put(type.name(), type));
        return Collections.unmodifiableMap(byName);
    }
}
