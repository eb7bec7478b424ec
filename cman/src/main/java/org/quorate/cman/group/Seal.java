package org.quorate.cman.group;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.MessageFactory;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ByteArray;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.FastArray;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.Util;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts and authenticates every message with the cluster key, headers and all (AES-GCM). It stands directly above
 * the transport, so that discovery, heartbeats and views are sealed as well: what was not made by somebody who has the
 * key ends here, and so does what claims another sender than its maker, or is heard a second time. JGroups' own
 * SYM_ENCRYPT encrypts without authenticating, and not discovery.
 *
 * <p>Behind the message its number is sealed; a node of 0.1.0 gives none, and passes over it. While the
 * cluster key is being changed, each message is sent under both keys with one number, so it is delivered once.
 */
public final class Seal extends Protocol {
    private static final Logger LOG = LoggerFactory.getLogger(Seal.class);

    private static final short ID = 7001;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int MOST_STRANGERS = 64;

    private final SealKey key;
    private final Function<Address, Optional<InetAddress>> origin;
    private final SecureRandom random = new SecureRandom();
    /** Creating a cipher and expanding its key costs more than opening a heartbeat. */
    private final Queue<Cipher> idle = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastNumber = new AtomicLong();
    private final KeyMismatches mismatches = new KeyMismatches(System::nanoTime);
    private final ReplayFilter replays = new ReplayFilter();
    /** Addresses that the log has named, each once. */
    private final Set<String> strangers = new HashSet<>();

    static {
        ClassConfigurator.addProtocol(ID, Seal.class);
    }

    /**
     * Makes one.
     *
     * @param origin tells the IP address of a sender, for the log
     */
    Seal(SecretKey key, Function<Address, Optional<InetAddress>> origin) {
        this.key = SealKey.of(key);
        this.origin = origin;
    }

    @Override
    public Object down(Message message) {
        seal(message).forEach(down_prot::down);
        return null;
    }

    @Override
    public Object down(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            viewInstalled(event.<View>getArg().getMembers());
        }
        return super.down(event);
    }

    void viewInstalled(List<Address> members) {
        key.viewInstalled(members.stream().filter(member -> !member.equals(local_addr)).toList());
    }

    @Override
    public Object up(Message message) {
        return open(message).map(up_prot::up).orElse(null);
    }

    @Override
    public void up(MessageBatch batch) {
        @SuppressWarnings("unchecked")
        var messages = (FastArray<Message>.FastIterator) batch.iterator();
        while (messages.hasNext()) {
            open(messages.next()).ifPresentOrElse(messages::replace, messages::remove);
        }
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    List<String> keyMismatches() {
        return mismatches.recent();
    }

    /** One message for each held key. */
    List<Message> seal(Message message) {
        try {
            if (message.src() == null) {
                message.src(local_addr);
            }
            var plain = Util.messageToBuffer(message);
            var number = ByteBuffer.allocate(Long.BYTES).putLong(lastNumber.incrementAndGet()).array();
            var sealed = new ArrayList<Message>(2);
            for (var one : key.keys().all()) {
                // The transport goes by these flags: out of band, not to be looped back, and so on.
                sealed.add(new BytesMessage(message.dest(), encrypt(one, plain, number))
                        .setSrc(message.src())
                        .setFlag(message.getFlags(false), false)
                        .setFlag(message.getFlags(true), true));
            }
            return sealed;
        } catch (Exception impossible) {
            throw new IllegalStateException("cannot encrypt a message", impossible);
        }
    }

    private byte[] encrypt(SecretKey with, ByteArray plain, byte[] number) throws GeneralSecurityException {
        var nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        var cipher = cipher(Cipher.ENCRYPT_MODE, with, nonce);
        var sealed = Arrays.copyOf(nonce, NONCE_BYTES + cipher.getOutputSize(plain.getLength() + Long.BYTES));
        int done = cipher.update(plain.getArray(), plain.getOffset(), plain.getLength(), sealed, NONCE_BYTES);
        cipher.doFinal(number, 0, Long.BYTES, sealed, NONCE_BYTES + done);
        idle.add(cipher);
        return sealed;
    }

    Optional<Message> open(Message message) {
        try {
            if (message.getArray() == null || message.getLength() <= NONCE_BYTES) {
                throw new GeneralSecurityException(
                        "they are not encrypted; compare secauth in cluster.conf on both nodes");
            }
            var keys = key.keys();
            for (var one : keys.all()) {
                var plain = decrypt(one, message);
                if (plain.isPresent()) {
                    var in = new ByteArrayDataInputStream(plain.get());
                    var opened = read(in, message);
                    return key.admits(keys, one, opened.src()) && isNew(opened, in) ? Optional.of(opened)
                            : Optional.empty();
                }
            }
            otherKey(message.src());
        } catch (Exception foreign) {
            tellOfStranger(message.src(), Objects.requireNonNullElse(foreign.getMessage(), "they are malformed"));
        }
        return Optional.empty();
    }

    /** Empty if it was sealed with another key. */
    private Optional<byte[]> decrypt(SecretKey with, Message message) throws GeneralSecurityException {
        var sealed = message.getArray();
        int from = message.getOffset();
        var cipher = cipher(Cipher.DECRYPT_MODE, with, Arrays.copyOfRange(sealed, from, from + NONCE_BYTES));
        try {
            return Optional.of(cipher.doFinal(sealed, from + NONCE_BYTES, message.getLength() - NONCE_BYTES));
        } catch (AEADBadTagException otherKey) {
            return Optional.empty();
        } finally {
            idle.add(cipher);
        }
    }

    /** A member that is a step ahead or behind in a change also sends with a key that this node lacks. */
    private void otherKey(Address sender) {
        if (!key.isMember(sender) && !Objects.equals(sender, local_addr)) {
            origin.apply(sender).map(InetAddress::getHostAddress).ifPresent(mismatches::heard);
            tellOfStranger(sender, "it has a different cluster key; copy /etc/cluster/authkey from a member of the"
                    + " running cluster to the node that is not one");
        }
    }

    private static Message read(ByteArrayDataInputStream in, Message outer) throws IOException, ClassNotFoundException,
            GeneralSecurityException {
        var opened = MessageFactory.create(in.readShort());
        opened.readFrom(in);
        if (!Objects.equals(opened.src(), outer.src()) || !Objects.equals(opened.dest(), outer.dest())) {
            throw new GeneralSecurityException("their sender or receiver was changed in transit");
        }
        return opened;
    }

    /** Networks may deliver a datagram twice. */
    private boolean isNew(Message opened, ByteArrayDataInputStream rest) throws IOException {
        boolean numbered = rest.limit() - rest.position() >= Long.BYTES;
        return replays.isNew(opened.src(), numbered ? rest.readLong() : 0);
    }

    private void tellOfStranger(Address sender, String why) {
        String from = origin.apply(sender).map(InetAddress::getHostAddress).orElse("an unknown address");
        synchronized (strangers) {
            if (strangers.size() >= MOST_STRANGERS || !strangers.add(from)) {
                return;
            }
        }
        LOG.warn("dropping packets from {}: {}", from, why);
    }

    private Cipher cipher(int mode, SecretKey with, byte[] nonce) throws GeneralSecurityException {
        var used = idle.poll();
        var cipher = used != null ? used : Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, with, new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
