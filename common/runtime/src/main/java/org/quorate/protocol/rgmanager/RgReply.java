package org.quorate.protocol.rgmanager;

import java.util.List;
import org.quorate.margin.Limit;
import org.quorate.margin.LimitsInForce;
import org.quorate.wire.Declining;
import org.quorate.wire.Refused;

/** A reply from rgmanager. */
public sealed interface RgReply {
    /**
     * What is known of all services.
     *
     * @param ready    whether anything is known: the cluster is quorate and the members have told each other
     * @param services in the order of their names
     */
    record Services(boolean ready, List<ServiceRecord> services) implements RgReply {
        public Services {
            services = services == null ? List.of() : List.copyOf(services);
        }
    }

    /**
     * The members whose managers take part.
     *
     * @param nodes  node ids in ascending order
     * @param master the one that decides under central processing, 0 otherwise
     * @param maintained nodes in maintenance, members or not
     * @param overdue the status checks that hang on the node that answers
     */
    record Managers(List<Integer> nodes, int master, List<Integer> maintained, List<OverdueCheck> overdue)
            implements RgReply {
        public Managers {
            nodes = nodes == null ? List.of() : List.copyOf(nodes);
            maintained = maintained == null ? List.of() : List.copyOf(maintained);
            overdue = overdue == null ? List.of() : List.copyOf(overdue);
        }

        /** No check hangs. */
        public Managers(List<Integer> nodes, int master, List<Integer> maintained) {
            this(nodes, master, maintained, List.of());
        }

        /** No node is in maintenance. */
        public Managers(List<Integer> nodes, int master) {
            this(nodes, master, List.of());
        }
    }

    /** A status check that has run for unusually long: of which type of resource, and since which wall-clock time. */
    record OverdueCheck(ServiceName service, String type, long sinceMillis) {}

    /** The instances of all services that have any, by service and node id; none unless the services are known. */
    record Instances(List<Instance> instances) implements RgReply {
        public Instances {
            instances = instances == null ? List.of() : List.copyOf(instances);
        }
    }

    /** The state from which a prediction starts, in a form that only rgmanager's own code reads. */
    record Snapshot(int configVersion, byte[] state) implements RgReply {}

    /** Whether starts are locked. */
    record Locked(boolean locked) implements RgReply {}

    /** Why a service is where it is. */
    record Explained(Explanation explanation) implements RgReply {}

    /**
     * What another cluster.conf would do.
     *
     * @param services all services of both, in the order of the present one, then those that are new
     * @param remarks  what is odd about the other one, a line each
     */
    record Effect(List<ServiceChange> services, List<String> remarks) implements RgReply {
        public Effect {
            services = services == null ? List.of() : List.copyOf(services);
            remarks = remarks == null ? List.of() : List.copyOf(remarks);
        }
    }

    /**
     * The end of an order. In place of another reply, it says why there is none.
     *
     * @param result what came out
     * @param owner  node id of who runs the service now, 0 for nobody
     * @param why    why so, one line; may be empty
     */
    record Ended(ServiceResult result, int owner, String why) implements RgReply, Declining {
        public Ended {
            result = result == null ? ServiceResult.FAILURE : result;
            why = why == null ? "" : why;
        }

        @Override
        public Refused refusal() {
            return new Refused(result.name(), result.text(), why);
        }
    }

    /** What rgmanager knows. It waits for managers that are about to agree, and knows nothing without quorum. */
    record Facts(ServiceFacts facts) implements RgReply {}

    /** The value of an attribute; empty if it is not set. */
    record Value(String text) implements RgReply {}

    /** The resources of the services, parents first. */
    record Resources(List<ResourceFact> all) implements RgReply {
        public Resources {
            all = List.copyOf(all);
        }
    }

    /** The limits of the agents' calls. */
    record Limits(int version, List<Limit> all) implements RgReply, LimitsInForce {}

    /** The node's line about its turn; empty if the turn has not begun, or the node does not answer. */
    record TurnAnswer(String line) implements RgReply {}
}
