package org.quorate.rgmanager.core.request;

import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalResult;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/** The next step of a request, with its continuation; {@code StepRunner} interprets it. */
public sealed interface RequestStep {
    /**
     * The request is over.
     *
     * @param result what came out
     * @param owner  node id of who runs the service now, 0 for nobody or not known
     * @param why    one line; may be empty
     */
    record Answer(ServiceResult result, int owner, String why) implements RequestStep {
        /** A line longer than this is cut: it goes into messages and logs. */
        private static final int LONGEST = 500;

        public Answer {
            why = why.length() <= LONGEST ? why : why.substring(0, LONGEST) + "...";
        }

        static Answer of(ServiceResult result) {
            return new Answer(result, 0, "");
        }

        static Answer done() {
            return of(ServiceResult.SUCCESS);
        }

        static Answer because(ServiceResult result, String why) {
            return new Answer(result, 0, why);
        }

        boolean isDone() {
            return result == ServiceResult.SUCCESS;
        }
    }

    /**
     * The service's lock is to be held: nobody else runs the service from then on.
     *
     * @param refused   looked at while it is waited for: why it need not be waited for any longer
     * @param then      if it is held already
     * @param waited    once it is held, if that took time
     * @param otherwise if it is not to be had
     */
    record Own(Supplier<Optional<Answer>> refused, Supplier<RequestStep> then, Supplier<RequestStep> waited,
            Function<Answer, RequestStep> otherwise) implements RequestStep {}

    /**
     * The record is to be changed, on all members at once.
     *
     * @param change    what becomes of the record as it is then; empty if it may not be changed any more
     * @param event     whether services that depend on this one are to be looked at
     * @param then      once it is written
     * @param otherwise if it was not changed
     */
    record Write(Function<ServiceRecord, Optional<ServiceRecord>> change, boolean event, Supplier<RequestStep> then,
            Supplier<RequestStep> otherwise) implements RequestStep {}

    /** The service's tree is to be operated on, here. */
    record Operate(Operation operation, Function<Outcome, RequestStep> then) implements RequestStep {}

    /**
     * What came out of an operation.
     *
     * @param result of the traversal
     * @param why    which agents failed in it and how; empty if none did
     */
    record Outcome(TraversalResult result, String why) {
        /** There was nothing to operate on. */
        public static final Outcome NOTHING = new Outcome(TraversalResult.SUCCESS, "");

        /** Whether the operation failed. */
        public boolean failure() {
            return result.failure();
        }

        /** Whether it may run all the same: an inquiry got no answer. */
        public boolean uncertain() {
            return result.uncertain();
        }
    }

    /** The agent is to move the running service to another member; {@code then} takes its exit code and output. */
    record Migrate(int target, BiFunction<Integer, String, RequestStep> then) implements RequestStep {}

    /** One call of an agent is to be run, which starts and stops nothing; {@code then} is as for a migration. */
    record Call(RunAgent agent, BiFunction<Integer, String, RequestStep> then) implements RequestStep {}

    /**
     * The VM is started only if it cannot have been sent to another member in a migration whose end nobody knows.
     * Its lock is held.
     *
     * @param then      if it cannot
     * @param otherwise if it may, and is not to be started
     */
    record Alone(Supplier<RequestStep> then, Function<Answer, RequestStep> otherwise) implements RequestStep {}

    /**
     * Nothing of the service is here, although no stop has shown that: the agent says that the VM has gone, or an
     * administrator vouches for it.
     */
    record Vacated(Supplier<RequestStep> then) implements RequestStep {}

    /** The VM is not here, and whoever could have sent it does so no more: it is not expected any more. */
    record NotArrived(Supplier<RequestStep> then) implements RequestStep {}

    /** Another member is to be asked. If it has left, the answer is {@link ServiceResult#NO_NODE}. */
    record Ask(int target, ServiceRequest request, Function<Answer, RequestStep> then) implements RequestStep {
        /** Whether it is ordered to start the service. */
        public boolean isStart() {
            return request == ServiceRequest.START_REMOTE || request == ServiceRequest.START_RECOVER;
        }
    }

    /** All members are to probe the service, unless they have just done so or the start is a failover. */
    record Probe(Supplier<RequestStep> then) implements RequestStep {}

    /**
     * An agent has found a VM of the service's name here. Unless the cluster has brought it, the probes tell whether it
     * is the service's own.
     */
    record Identify(Supplier<RequestStep> own, Supplier<RequestStep> foreign) implements RequestStep {}

    /** Nothing is to be done for a while. */
    record Pause(Duration length, Supplier<RequestStep> then) implements RequestStep {}

    /** Nothing is to be done until a condition on the records of dependents holds, or the limit has passed. */
    record Await(BooleanSupplier condition, Duration limit, Supplier<RequestStep> then) implements RequestStep {}

    /** What is written from here on is for this reason, and not any more for that of the request. */
    record Because(String why, Supplier<RequestStep> then) implements RequestStep {}

    /** The stop that follows is for a move to this member, which may queue for the locks meanwhile; 0 for none. */
    record HandOver(int successor, Supplier<RequestStep> then) implements RequestStep {}

    /** Something is decided for which nothing is written. */
    record Decide(DecisionKind kind, String what, String why, Supplier<RequestStep> then) implements RequestStep {
        /** A decision that does not bear on the verdict. */
        public Decide(String what, String why, Supplier<RequestStep> then) {
            this(DecisionKind.OTHER, what, why, then);
        }
    }

    /**
     * The administrator is to be told.
     *
     * @param line in RHCS's words, which scripts look for
     * @param more what to add to them
     */
    record Alert(String line, String more, Supplier<RequestStep> then) implements RequestStep {}
}
