package org.quorate.rgmanager.core.attribute;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;

/** The attributes that mean something to rgmanager. */
public final class AttributeNames {
    /** Among the findings of an agent, it says that a switchover would break something. */
    public static final String SWITCHOVER = "switchover";
    /** A stored value of the whole cluster: the wall-clock second at which it last went on after a cold start. */
    public static final String RESUMED = "#resumed";
    /** The stored value with the nodes that have been managers. */
    public static final String MANAGERS = "#managers";

    private static final String OWN = "#";
    private static final String RUNS_BY = OWN + "runs-by-";
    private static final String LACK = OWN + "lack-";
    private static final String UNHEALTHY = OWN + "unhealthy-";
    private static final String IDENTITY = OWN + "identity-";

    private AttributeNames() {}

    /** Whether only rgmanager may write it; if it is a node's, only that of the node. */
    public static boolean isOwn(String name) {
        return name.startsWith(OWN);
    }

    /** The result of a {@code check}: 1 or 0. */
    public static String check(String check) {
        return OWN + "check-" + check;
    }

    /** Why a unit has failed on the node. It lasts until the unit's next start there. */
    public static String fault(ServiceName unit) {
        return OWN + "fault-" + unit;
    }

    /** What the node lacks for a service, by its last test. */
    public static String lack(ServiceName service) {
        return LACK + service;
    }

    /** The service that an attribute of {@link #lack} is about. */
    public static Optional<ServiceName> lackingService(String name) {
        return name.startsWith(LACK) ? Optional.of(new ServiceName(name.substring(LACK.length()))) : Optional.empty();
    }

    /** A value of the whole cluster: the resource at this path is left running although its health check fails. */
    public static String unhealthy(String path) {
        return UNHEALTHY + path;
    }

    /** The path of the resource that an attribute of {@link #unhealthy} is about. */
    public static Optional<String> unhealthyResource(String name) {
        return name.startsWith(UNHEALTHY) ? Optional.of(name.substring(UNHEALTHY.length())) : Optional.empty();
    }

    /** Set while the node's instance is promoted although the node is not the primary. */
    public static String usurper(ServiceName service) {
        return OWN + "usurper-" + service;
    }

    /** The version of cluster.conf that the node's instances have been compared with. */
    public static String version() {
        return OWN + "version";
    }

    /** The version of cluster.conf by which the node runs a unit that has missed an update. */
    public static String runsBy(ServiceName unit) {
        return RUNS_BY + unit;
    }

    /** The unit that an attribute of {@link #runsBy} is about. */
    public static Optional<ServiceName> outdatedUnit(String name) {
        return name.startsWith(RUNS_BY) ? Optional.of(new ServiceName(name.substring(RUNS_BY.length())))
                : Optional.empty();
    }

    /** Set while the node knows that fencing has switched off another one, which has reserved services. */
    public static String sawOff(int other) {
        return OWN + "saw-off-" + other;
    }

    /** How far the node's instance is in a rolling restart; absent if that does not wait for it. */
    public static String rollStage(ServiceName service) {
        return OWN + "roll-" + service;
    }

    /** A stored value of the whole cluster: the node ids that had the instances beside the last primary. */
    public static String dataNodes(ServiceName service) {
        return OWN + "data-" + service;
    }

    /** Stored for a node whose data a {@link ForcedStart} has given up, until its instance has followed a primary. */
    public static String overruled(ServiceName service) {
        return OWN + "overruled-" + service;
    }

    /** A value of the whole cluster: the identity of a VM on its last owner, or one of the {@link StoredDisks}. */
    public static String identity(String part) {
        return IDENTITY + part;
    }

    public static boolean isIdentity(String name) {
        return name.startsWith(IDENTITY);
    }

    /** The name of the part that an attribute of {@link #identity} is about. */
    static String identifiedPart(String name) {
        return name.substring(IDENTITY.length());
    }

    /** Set by an agent that wants no instance on the node. */
    public static String ban(ServiceName service) {
        return "ban-" + service;
    }

    /** The promotion score. */
    public static String score(String resource) {
        return "master-" + resource;
    }

    /** How many bytes the node's replica is behind the primary. */
    public static String lag(String resource) {
        return "lag-" + resource;
    }

    /** True on the replicas that may serve readers, and on the primary while there is none. */
    public static String readable(String resource) {
        return "readable-" + resource;
    }

    /** What an agent has found that {@code quorate check} should show. */
    public static String findings(String resource) {
        return "findings-" + resource;
    }

    /** Whether an attribute has findings which say that a switchover would break something. */
    public static boolean endangersSwitchover(NodeAttribute attribute) {
        return attribute.name().startsWith(findings("")) && List.of(attribute.value().split(" ")).contains(SWITCHOVER);
    }

    /** An agent's text on how old its copy is, shown while there is no primary. */
    public static String age(String resource) {
        return "age-" + resource;
    }

    /** An agent's text for the instance's row in clustat. */
    public static String note(String resource) {
        return "note-" + resource;
    }
}
