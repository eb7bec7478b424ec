package org.quorate.cman.group;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;
import org.jgroups.Address;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.HeldKeys;
import org.quorate.wire.peer.Keyring;

/**
 * The AES key of the {@link Seal}, which follows changes of the cluster key. During a change it stands for two keys,
 * and knows which members have the new one. Thread-safe.
 */
public final class SealKey implements SecretKey {
    private static final long serialVersionUID = 1L;
    private static final int BYTES = 32;

    private transient volatile Keys keys;
    /** The other members of the view. */
    private transient volatile Set<Address> members = Set.of();

    /**
     * The keys between two steps of a change.
     *
     * @param all        the newest first
     * @param switched   see {@link HeldKeys#switched}
     * @param haveNewest the members that were heard with the newer of two keys
     */
    record Keys(List<SecretKey> all, boolean switched, Set<Address> haveNewest) {}

    private SealKey(List<SecretKey> all) {
        keys = new Keys(all, true, ConcurrentHashMap.newKeySet());
    }

    /** The key that follows a daemon's keyring. */
    public static SecretKey following(Keyring keyring) {
        var key = new SealKey(List.of());
        keyring.follow(key::use);
        keyring.oldKeyNeededWhile(key::isOldKeyNeeded);
        return key;
    }

    /** The key itself if it follows a keyring; otherwise one that never changes. */
    static SealKey of(SecretKey key) {
        return key instanceof SealKey following ? following : new SealKey(List.of(key));
    }

    private void use(HeldKeys held) {
        var all = held.all().stream().map(SealKey::derive).toList();
        keys = new Keys(all, held.switched(), all.equals(keys.all()) ? keys.haveNewest()
                : ConcurrentHashMap.newKeySet());
    }

    private static SecretKey derive(ClusterKey key) {
        return new SecretKeySpec(key.derive("cman", BYTES), "AES");
    }

    Keys keys() {
        return keys;
    }

    void viewInstalled(Collection<Address> others) {
        members = Set.copyOf(others);
        keys.haveNewest().retainAll(members);
    }

    boolean isMember(Address sender) {
        return sender != null && members.contains(sender);
    }

    /**
     * Whether a message that one of these keys has opened counts. After the switch, the old key serves only members:
     * a node that joined by it then would be cut off when it is dropped.
     */
    boolean admits(Keys tried, SecretKey opener, Address sender) {
        if (tried.all().size() == 1) {
            return true;
        }
        if (!opener.equals(tried.all().getFirst())) {
            return !tried.switched() || isMember(sender);
        }
        if (isMember(sender)) {
            tried.haveNewest().add(sender);
        }
        return true;
    }

    private boolean isOldKeyNeeded() {
        var now = keys;
        return now.all().size() > 1 && !now.haveNewest().containsAll(members);
    }

    @Override
    public String getAlgorithm() {
        return "AES";
    }

    @Override
    public String getFormat() {
        return "RAW";
    }

    @Override
    public byte[] getEncoded() {
        return keys.all().getFirst().getEncoded();
    }
}
