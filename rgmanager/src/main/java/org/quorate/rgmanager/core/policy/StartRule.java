package org.quorate.rgmanager.core.policy;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.wording.Phrase;

/**
 * Whether a service, a primary or an instance may start on a node. Every choice of a node asks here, and the chosen
 * node asks again when it writes the start.
 */
public record StartRule(ClusterState cluster, PlacementRules rules, ServiceName service) {
    /** The kinds of obstacle, in the order in which they are looked for. RHCS has other result codes for each. */
    public enum Kind {
        /** A service that it depends on does not run. */
        DEPENDENCY,
        /** The node is in maintenance, or outside the restricted failover domain. */
        NODE,
        /** A ban, a stray copy, or a rule between services. */
        RULE,
        /** An exclusive service is in the way, or the node's instance cannot be promoted. */
        ROOM
    }

    /** An obstacle to a start; {@code why} is to be read behind the node's name. */
    public record Obstacle(Kind kind, String why) {}

    /** The rule by the records, and by what this member has asked to be written. */
    public StartRule(ClusterState cluster, ServiceName service) {
        this(cluster, PlacementRules.of(cluster, cluster::expected), service);
    }

    /** Why the service may not start on a node. */
    public Optional<Obstacle> against(int node) {
        return dependency().or(() -> againstNode(node));
    }

    /** The obstacle on a node, dependencies aside. A migration asks only this, since it starts nothing. */
    public Optional<Obstacle> againstNode(int node) {
        return bar(node).or(() -> rules.againstRoom(service, node).map(why -> new Obstacle(Kind.ROOM, why)));
    }

    /** The obstacles that give a node the score "illegal", and that a running service leaves it for. */
    public Optional<Obstacle> bar(int node) {
        if (!isDrained(node) && cluster.configuration().allows(service, node)) {
            return byRule(node);
        }
        return Optional.of(new Obstacle(Kind.NODE, !cluster.isMaintained(node)
                ? cluster.configuration().scoreWhy(service, node, List.of(node), cluster.record(service))
                : cluster.isEvacuating(node) ? "to be fenced" : Phrase.DRAINED.mark()));
    }

    /** Whether a node would be barred even if the failover domain allowed it. */
    public boolean isBarredBesidesDomain(int node) {
        return isDrained(node) || byRule(node).isPresent();
    }

    private boolean isDrained(int node) {
        return cluster.isMaintained(node) && !new LastResort(cluster, rules, node).isOpenTo(service);
    }

    /** Whether a node is in the domain, and not drained in any way. It asks no other rule, so those may ask it. */
    public static boolean isEligible(ClusterState cluster, ServiceName service, int node) {
        return !cluster.isMaintained(node) && cluster.configuration().allows(service, node);
    }

    /** Whether a node is {@linkplain #isEligible eligible}, and the service is not banned from it. */
    public static boolean isPermitted(ClusterState cluster, ServiceName service, int node) {
        return isEligible(cluster, service, node) && cluster.ban(service, node).isEmpty();
    }

    private Optional<Obstacle> byRule(int node) {
        return rules.against(service, node).map(why -> new Obstacle(Kind.RULE, why));
    }

    /** Why the service may start on no node. */
    public Optional<Obstacle> dependency() {
        return missingDependency().map(cluster::record).map(other -> new Obstacle(Kind.DEPENDENCY, "it depends on "
                + other.name() + (other.is(STARTED) ? ", whose node has failed"
                        : ", which is " + ServicePhrases.state(other.state()))));
    }

    /** Whether all that the service depends on runs. */
    public boolean dependencyMet() {
        return missingDependency().isEmpty();
    }

    /** The dependency to name in a message: the first that does not run, or else the first. */
    public Optional<ServiceName> decisiveDependency() {
        return missingDependency().or(() -> cluster.policy(service).depend().stream().findFirst());
    }

    private Optional<ServiceName> missingDependency() {
        return cluster.policy(service).depend().stream().filter(other -> !runs(cluster.record(other))).findFirst();
    }

    /** A record says started until its failed node is fenced. */
    private boolean runs(ServiceRecord record) {
        return record.is(STARTED) && switch (cluster.presence(record.owner())) {
            case ONLINE, SILENT -> true;
            case VICTIM, GONE -> false;
        };
    }
}
