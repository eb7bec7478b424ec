package org.quorate.ccsd.core.key;

import java.util.Collection;
import java.util.Optional;
import org.quorate.protocol.ccs.KeyState;
import org.quorate.protocol.ccs.KeyStep;

/** The effect of a step on one node's keys. Steps may come late, twice, or from several commands at once. */
public final class KeyRules {
    private KeyRules() {}

    /**
     * The state after a step; empty if the step belongs to another change than this node's.
     *
     * @param step         for BEGIN, with the id of a fresh key
     * @param oldKeyNeeded whether a member of this node's view has not been heard with the new key
     */
    public static Optional<KeyState> after(KeyState state, KeyStep step, boolean oldKeyNeeded) {
        var accepted = new KeyState(step.from(), step.to(), false);
        boolean pending = state.changing() && state.newest().equals(step.to());
        var unchanged = Optional.of(state).filter(_ -> state.holds(step.to()));
        return switch (step.action()) {
            case CHECK -> Optional.of(state);
            case BEGIN -> Optional.of(state.equals(KeyState.of(step.from())) ? accepted : state);
            case SHARE -> unchanged;
            case ACCEPT -> unchanged.or(() -> Optional.of(accepted).filter(_ -> mayAccept(state, step)));
            case SWITCH -> pending ? Optional.of(new KeyState(state.oldest(), step.to(), true)) : unchanged;
            case DROP -> pending && state.switched() && !oldKeyNeeded ? Optional.of(KeyState.of(step.to())) : unchanged;
        };
    }

    /** Of two new keys that nobody has switched to, the lower id wins. So the members never switch to both. */
    private static boolean mayAccept(KeyState state, KeyStep step) {
        return state.oldest().equals(step.from()) && (!state.changing()
                || !state.switched() && (step.inUse() || step.to().compareTo(state.newest()) < 0));
    }

    /** Whether another node has finished the change that this one is in, which may then finish it by itself. */
    public static boolean isOvertaken(KeyState state, Collection<KeyState> others) {
        return state.changing() && others.stream().anyMatch(other -> other.oldest().equals(state.newest()));
    }
}
