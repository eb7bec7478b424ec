package org.quorate.wire.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The cluster keys of a running daemon, and the parts of it that follow their changes. Thread-safe. */
public final class Keyring {
    private final List<Consumer<HeldKeys>> followers = new ArrayList<>();
    private HeldKeys held;
    private BooleanSupplier oldKeyNeeded = () -> false;

    public Keyring(HeldKeys held) {
        this.held = held;
    }

    /** The keys in use. */
    public synchronized HeldKeys held() {
        return held;
    }

    /** Gives the follower the keys now, and after each change. */
    public synchronized void follow(Consumer<HeldKeys> follower) {
        follower.accept(held);
        followers.add(follower);
    }

    /** Returns when all followers use these keys. */
    public synchronized void replace(HeldKeys next) {
        followers.forEach(follower -> follower.accept(next));
        held = next;
    }

    /** Sets the source of {@link #isOldKeyNeeded}. */
    public synchronized void oldKeyNeededWhile(BooleanSupplier condition) {
        oldKeyNeeded = condition;
    }

    /** Whether dropping the older of two keys could cut off a member. */
    public synchronized boolean isOldKeyNeeded() {
        return oldKeyNeeded.getAsBoolean();
    }
}
