package org.quorate.simulation.daemon;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.simulation.world.SimulatedProcess;

/** Agent calls of one kind that hang until a test lets them end, as on storage that does not answer. */
public final class HeldCalls {
    private final String resource;
    private final String operation;
    /** The calls that have begun to hang, including those that were killed since. */
    private final List<Call> calls = new ArrayList<>();
    /** Whether further calls run as usual. */
    private boolean released;

    private record Call(SimulatedProcess agent, Consumer<Boolean> end) {}

    HeldCalls(String resource, String operation) {
        this.resource = resource;
        this.operation = operation;
    }

    boolean covers(String calledResource, String calledOperation) {
        return !released && resource.equals(calledResource) && operation.equals(calledOperation);
    }

    /** Holds a call; {@code end} is told whether it fails. */
    void add(SimulatedProcess agent, Consumer<Boolean> end) {
        calls.add(new Call(agent, end));
    }

    /** Whether a call hangs just now. */
    public boolean isHanging() {
        return calls.stream().anyMatch(call -> call.agent().isAlive());
    }

    /** Lets the hanging calls and all later ones do their work. */
    public void release() {
        end(false);
    }

    /** Lets the hanging calls fail; later ones do their work. */
    public void fail() {
        end(true);
    }

    private void end(boolean fails) {
        released = true;
        calls.stream().filter(call -> call.agent().isAlive()).toList().forEach(call -> call.end().accept(fails));
    }
}
