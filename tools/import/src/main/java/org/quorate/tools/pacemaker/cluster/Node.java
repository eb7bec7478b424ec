package org.quorate.tools.pacemaker.cluster;

import java.util.Optional;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Origin;

/**
 * A cluster node.
 *
 * @param origin     its entry in the CIB, or else in corosync.conf, under the node's name
 * @param id         its id in the CIB, which need not be a number
 * @param attributes its permanent node attributes
 * @param corosync   its entry in corosync.conf
 */
public record Node(Origin origin, String id, Values attributes, Values utilization, Values corosync) {
    /** The node attributes that Pacemaker supplies and that never change. */
    public static final Set<String> BUILT_IN = Set.of("#uname", "#id", "#kind", "#cluster-name", "#site-name");

    public String name() {
        return origin.id();
    }

    /** Whether it is to run no resources. */
    public boolean isInStandby() {
        return attributes.is("standby", false);
    }

    /** A permanent or built-in attribute. */
    public Optional<String> attribute(String name, Values clusterOptions) {
        return switch (name) {
            case "#uname" -> Optional.of(name());
            case "#id" -> Optional.of(id);
            case "#kind" -> Optional.of("cluster");
            case "#cluster-name" -> clusterOptions.get("cluster-name");
            case "#site-name" -> attributes.get("site-name").or(() -> clusterOptions.get("cluster-name"));
            default -> attributes.get(name);
        };
    }
}
