package org.quorate.rgmanager.core.policy;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.rgmanager.core.agreement.RecoveryNote;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.attribute.Rivals;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.rgmanager.core.tree.Threshold;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Moment;
import org.quorate.wording.Phrase;

/** The cluster state that a request may read. All of it may have changed at the next step. */
public interface ClusterState {
    /** Node id of this member. */
    int self();

    /** Node ids of the members whose managers take part, ascending. */
    List<Integer> online();

    /** Where a node is. */
    Presence presence(int node);

    /** Whether the cluster may act. */
    boolean quorate();

    /** Whether nothing is to be started, since the administrator or this member's end says so. */
    boolean locked();

    /** Whether this member's manager is to end. */
    boolean ending();

    /** What is written of a service. */
    ServiceRecord record(ServiceName service);

    /** A service's record, including a change that this member has sent and not yet heard back. */
    default ServiceRecord expected(ServiceName service) {
        return record(service);
    }

    /** How many services run or start on a member, by their records. */
    default long writtenLoad(int node) {
        return declared().stream().filter(service -> MemberChoice.runner(record(service)) == node).count();
    }

    /** The order of some members for a service. It counts other services where this member has sent them. */
    default Ranking ranking(ServiceName service, List<Integer> considered) {
        return MemberChoice.ofAll(this).ranking(service, considered);
    }

    /** What cluster.conf says. */
    ServiceConfiguration configuration();

    /** The present moment. */
    Moment now();

    /** Wall-clock time in seconds since 1970, for display. */
    long wallSeconds();

    /**
     * Whether a failed service stays with the node that could not stop it, until a stop succeeds there or somebody
     * vouches that nothing runs. In RHCS, any node can disable it.
     */
    default boolean guardsRemains() {
        return false;
    }

    /** Whether a node's manager takes part. */
    default boolean isOnline(int node) {
        return node != 0 && presence(node) == Presence.ONLINE;
    }

    /** Members whose managers do not take part: nobody can say what runs there. */
    default List<Integer> silent() {
        return List.of();
    }

    /** Nodes that failed and are not fenced yet. Locks that they mastered are granted to nobody until then. */
    default List<Integer> victims() {
        return List.of();
    }

    /** The part of a service's past that its recovery depends on. */
    default RecoveryNote note(ServiceName service) {
        return RecoveryNote.NONE;
    }

    /** Whether a service is stopped, and would be started again without an order. */
    default boolean isStartDue(ServiceName service) {
        return false;
    }

    /** The value of the administrator's order with one of the {@code OrderNames}, if one is in force. */
    default Optional<String> order(String name) {
        return Optional.empty();
    }

    /** Whether an administrator has ordered that nothing is started, stopped or checked on a node. */
    default boolean isHandsOff(int node) {
        return node != 0 && order(OrderNames.handsOff(node)).filter(OrderNames.YES::equals).isPresent();
    }

    /** Whether an administrator has frozen the service itself. */
    default boolean isFrozenByOrder(ServiceName service) {
        return order(OrderNames.frozen(service)).filter(OrderNames.YES::equals).isPresent();
    }

    /** The node for whose sake a service is frozen: its hands-off owner, or the node that has reserved it. */
    default Optional<Integer> handsOffFor(ServiceName service) {
        return Optional.of(record(service).owner()).filter(this::isHandsOff);
    }

    /** The order that keeps a service, or one of its units, off a node; to be read behind the node's name. */
    default Optional<String> ban(ServiceName unit, int node) {
        if (isHandsOff(node) && !isHandsOff(record(unit).holder())) {
            return Optional.of(Phrase.HANDS_OFF.mark() + "; " + Phrase.RESUME_NODE.mark(nameOf(node)) + " ends that");
        }
        var service = configuration().replicated().serviceOf(unit);
        return order(new OrderNames.Ban(service, node).name()).map(value -> "banned"
                + OrderNames.Ban.end(value).map(end -> " until " + Instant.ofEpochSecond(end)).orElse("")
                + "; " + Phrase.LIFT_BAN.mark(service, nameOf(node)) + " lifts that");
    }

    /** What was seen of a service or instance on the nodes; {@link SightingRules} says what follows from it. */
    default List<Sighting> sightings(ServiceName unit) {
        return List.of();
    }

    /** Whether the members are to probe a service before a node is chosen for it, or before it is stopped to move. */
    default boolean isProbeDue(ServiceName service) {
        return false;
    }

    /** The ban or the stray copy that keeps a service off a node; to be read behind the node's name. */
    default Optional<String> exclusion(ServiceName unit, int node) {
        return ban(unit, node).or(() -> new SightingRules(this, unit).against(node));
    }

    /** What a node lacks for a service that it does not hold; to be read behind the node's name. */
    default Optional<String> lack(ServiceName service, int node) {
        return attribute(node, AttributeNames.lack(service)).filter(_ -> record(service).holder() != node)
                .map(why -> "not ready, since " + why);
    }

    /** Whether the members are tested for what they lack before a move that the cluster chooses. */
    default boolean testsReadiness() {
        return false;
    }

    /** Whether the resource at a path is unmanaged, or nested in one that is. */
    default boolean isUnmanaged(String path) {
        for (int end = path.length(); end > 0; end = path.lastIndexOf('/', end - 1)) {
            if (order(OrderNames.unmanaged(path.substring(0, end))).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** What the unmanaged resources of a service wait for, if it has any. */
    default Optional<String> unmanaged(ServiceName service) {
        var paths = configuration().root(service).stream().flatMap(TreeNode::subtree).map(TreeNode::path)
                .filter(path -> order(OrderNames.unmanaged(path)).isPresent()).toList();
        return paths.stream().findFirst().map(first -> Phrase.RESUME_RESOURCE.mark(service, first)
                + "; " + Phrase.UNMANAGED.mark() + ": " + String.join(", ", paths));
    }

    /** Whether a node without a manager may have stored later orders than all managers. */
    default boolean mayKnowLaterOrders(int node) {
        return false;
    }

    /** Whether a change of configuration holds a service on this member. */
    default boolean reconfiguring(ServiceName service) {
        return false;
    }

    /** Whether an administrator's request to disable or stop a service waits on this member. */
    default boolean isStopWaiting(ServiceName service) {
        return false;
    }

    /** Whether cluster.conf has a node with this id. */
    default boolean isConfigured(int node) {
        return configuration().nodes().containsKey(node);
    }

    /** For messages. */
    default String nameOf(int node) {
        return configuration().nameOf(node);
    }

    /** All services, in the order of the tree. */
    default List<ServiceName> services() {
        return configuration().services();
    }

    /** The services as cluster.conf declares them, without instances. Only these count as a member's load. */
    default List<ServiceName> declared() {
        return configuration().declared();
    }

    /** Whether it is a primary or an instance, which only a plan starts or moves. */
    default boolean isUnit(ServiceName service) {
        return configuration().replicated().isUnit(service);
    }

    /** What cluster.conf says of a service. */
    default ServicePolicy policy(ServiceName service) {
        return configuration().policy(service);
    }

    /** Whether a member is in maintenance, so that nothing is to be started there. */
    default boolean isMaintained(int node) {
        return false;
    }

    /**
     * Whether a member's {@linkplain #isMaintained drain} gives way to a service that has no other place. Beside
     * release 0.6.0, which lacks the word for that in cluster.conf, only the open walk tells. A member's word about its
     * drain may come before cluster.conf has that here, and is taken back only after cluster.conf has lost it.
     */
    default boolean isSoftlyDrained(int node) {
        return !isEvacuating(node) && switch (configuration().drainOf(node)) {
            case SOFT -> true;
            case NONE -> wasSoftlyDrained(node) || walkThatDrains(node).isPresent();
            case HARD -> walkThatDrains(node).filter(walk -> !walk.has(attribute(0, WalkNote.SOFT).orElse("")))
                    .isPresent();
        };
    }

    private Optional<WalkNote> walkThatDrains(int node) {
        return attribute(0, WalkNote.ATTRIBUTE).flatMap(WalkNote::parse)
                .filter(walk -> walk.ownsDrainOf(nameOf(node), attribute(0, WalkNote.ADOPTED).orElse("")));
    }

    /** Whether the drain of a member that is still {@linkplain #isMaintained in maintenance} was a soft one. */
    default boolean wasSoftlyDrained(int node) {
        return false;
    }

    /** Whether a member {@linkplain #isMaintained gets no services} because it is to be fenced; only it knows that. */
    default boolean isEvacuating(int node) {
        return false;
    }

    /** The value of a node attribute: the one that lasts until the node's reboot, or else the stored one. */
    default Optional<String> attribute(int node, String name) {
        return Optional.empty();
    }

    /** The nodes that may have newer stored attributes than all managers; usually none. */
    default List<Integer> missedAtColdStart() {
        return List.of();
    }

    /** The sides between whose stored attributes an administrator has to choose; usually none. */
    default List<Rivals.Side> rivalSides() {
        return List.of();
    }

    /** Whether a power cut could still undo the last forced start. */
    default boolean isStoringForcedStart() {
        return false;
    }

    /** What the services that may run on a member need together, by their records. */
    default SortedMap<String, Long> usedCapacity(int node) {
        return configuration().relations().needsOf(service -> record(service).holder() == node);
    }

    /** How its failover domain and its rules rate a member, were just these members online. */
    default Score score(ServiceName service, int node, List<Integer> online) {
        return MemberChoice.ofAll(this).ranking(service, online).score(node);
    }

    /** How often the service was restarted here, if that is limited. */
    default Optional<Threshold> restarts(ServiceName service) {
        return configuration().root(service).flatMap(root -> root.restarts());
    }

    /** Whether one member decides about all services, so that the others do only what it orders. */
    default boolean central() {
        return configuration().central();
    }
}
