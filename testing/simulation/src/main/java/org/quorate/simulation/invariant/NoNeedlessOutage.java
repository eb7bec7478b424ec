package org.quorate.simulation.invariant;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/**
 * Until a fault hits a planned move, a target that cannot start costs no outage: nothing is started there, and the
 * service is not stopped unless another node can take it. On a network that loses nothing, nothing waits between the
 * stop and the start either.
 */
public final class NoNeedlessOutage implements Invariant {
    /** More than the exchanges and three calls of agents take. A probe or a timeout would add to that. */
    private static final Duration LONGEST_GAP = Duration.ofMillis(400);

    private Optional<Move> move = Optional.empty();
    /** When the last resource of the moving service stopped; empty once one has started. */
    private Optional<Moment> stopped = Optional.empty();

    private record Move(World world, String service, List<NodeId> unable, boolean stays, boolean lossy) {}

    /**
     * A move begins.
     *
     * @param unable the nodes on which the service, or one that is with it, cannot start
     * @param stays  whether the service has no node to go to, and may stay where it is
     * @param lossy  whether packets are lost, each of which delays the move by a retransmission
     */
    public void begin(World world, String service, Collection<NodeId> unable, boolean stays, boolean lossy) {
        move = Optional.of(new Move(world, service, List.copyOf(unable), stays, lossy));
        stopped = Optional.empty();
    }

    /** The move is over, or a fault hits it. */
    public void end() {
        move = Optional.empty();
    }

    @Override
    public Optional<String> judge(WorldEvent happening) {
        return move.flatMap(present -> judge(present, happening)
                .map(why -> "a needless outage: " + why + (present.lossy() ? ", before the move's fault" : "")));
    }

    private Optional<String> judge(Move present, WorldEvent happening) {
        var now = present.world().time().now();
        if (happening instanceof WorldEvent.ResourceStopped(_, var service, _) && service.equals(present.service())) {
            stopped = Optional.of(now);
            return Optional.of(service + " is stopped, and no other node is ready").filter(_ -> present.stays());
        }
        if (happening instanceof WorldEvent.ResourceStarted(var node, var service, _)
                && service.equals(present.service())) {
            var gap = stopped.map(then -> then.until(now))
                    .filter(time -> !present.lossy() && time.compareTo(LONGEST_GAP) > 0);
            stopped = Optional.empty();
            return present.unable().contains(node) ? Optional.of(service + " is tried on node " + node)
                    : gap.map(time -> service + " starts " + time.toMillis() + " ms after its stop");
        }
        return Optional.empty();
    }
}
