package org.quorate.ccsd.key;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.ccsd.core.key.KeyRules;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.daemon.KeySocket;
import org.quorate.protocol.ccs.KeyState;
import org.quorate.protocol.ccs.KeyStep;
import org.quorate.protocol.ccs.KeyStep.Action;
import org.quorate.system.Paths;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.ClusterKeyException;
import org.quorate.wire.peer.HeldKeys;
import org.quorate.wire.peer.KeyFiles;

/** This node's cluster keys. A step is done when it is on the disk and every running daemon has confirmed it. */
public final class NodeKeys {
    /** The daemons that use the key. */
    private static final List<String> DAEMONS = List.of("ccsd", "cmand", "dlmd");

    private final Paths paths;
    private final KeyFiles files;
    /** What the files held when they were last readable. */
    private volatile KeyState stored = KeyState.NONE;

    public NodeKeys(Paths paths) {
        this.paths = paths;
        this.files = new KeyFiles(paths.authKey());
    }

    /** The keys on the disk; if they cannot be read, those that were there before. Waits for no step. */
    public KeyState state() {
        try {
            return stateOf(read());
        } catch (RefusedException unusable) {
            return stored;
        }
    }

    /** The keys on the disk. */
    KeyState onDisk() throws RefusedException {
        return stateOf(read());
    }

    private HeldKeys read() throws RefusedException {
        try {
            var held = files.read();
            stored = stateOf(held);
            return held;
        } catch (ClusterKeyException unusable) {
            throw new RefusedException(new Refused("ENOKEY", unusable.getMessage()));
        }
    }

    private static KeyState stateOf(HeldKeys held) {
        return new KeyState(held.oldest().id(), held.newest().id(), held.switched());
    }

    /** The held key with this id. */
    ClusterKey key(String id) throws RefusedException {
        return read().all().stream().filter(key -> key.id().equals(id)).findFirst().orElseThrow(this::otherChange);
    }

    /**
     * Takes a step.
     *
     * @param given the new key, for ACCEPT
     */
    synchronized KeyState take(KeyStep step, Optional<ClusterKey> given) throws RefusedException {
        boolean oldKeyNeeded = reload(false);
        if (step.action() != Action.BEGIN) {
            return take(step, given, oldKeyNeeded);
        }
        var fresh = ClusterKey.of(ClusterKey.generate());
        return take(new KeyStep(Action.BEGIN, step.from(), fresh.id(), false), Optional.of(fresh), oldKeyNeeded);
    }

    /** Drops the old key even if members need it. */
    synchronized void dropAnyway(KeyStep drop) throws RefusedException {
        take(drop, Optional.empty(), false);
    }

    private KeyState take(KeyStep step, Optional<ClusterKey> given, boolean oldKeyNeeded) throws RefusedException {
        var before = read();
        var state = KeyRules.after(stateOf(before), step, oldKeyNeeded).orElseThrow(this::otherChange);
        var known = Stream.concat(before.all().stream(), given.stream()).toList();
        var after = new HeldKeys(find(known, state.oldest()), find(known, state.newest()), state.switched());
        try {
            files.store(before, after);
        } catch (IOException failed) {
            throw new RefusedException(new Refused("EIO", "cannot write " + ConfigStore.why(failed)));
        }
        if (!after.equals(before)) {
            reload(false);
        }
        return state;
    }

    private static ClusterKey find(List<ClusterKey> known, String id) throws RefusedException {
        return known.stream().filter(key -> key.id().equals(id)).findFirst().orElseThrow(() ->
                new RefusedException(new Refused("EINVAL", "the request lacks the key " + id)));
    }

    private RefusedException otherChange() {
        return new RefusedException(new Refused("EBUSY", "it takes part in another change of the key",
                "if that stays so, stop the cluster software there and copy " + files.authKey() + " to it"));
    }

    /**
     * Has all running daemons use the keys on the disk, and says whether one still needs the old key.
     *
     * @param force see {@link KeySocket.Reload}
     */
    synchronized boolean reload(boolean force) throws RefusedException {
        boolean oldKeyNeeded = false;
        for (String daemon : DAEMONS) {
            try {
                oldKeyNeeded |= KeySocket.reload(paths, daemon, force).oldKeyNeeded();
            } catch (IOException silent) {
                throw new RefusedException(new Refused("EHOSTDOWN", silent.getMessage()));
            }
        }
        return oldKeyNeeded;
    }
}
