package org.quorate.cman.group;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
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
import org.jgroups.Message;
import org.jgroups.MessageFactory;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.stack.Protocol;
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
 * <p>Behind the message its number is sealed; members of older versions give none, and pass over it.
 */
public final class Seal extends Protocol {
    private static final Logger LOG = LoggerFactory.getLogger(Seal.class);

    private static final short ID = 7001;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final int MOST_STRANGERS = 64;

    private final SecretKey key;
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
        this.key = key;
        this.origin = origin;
    }

    @Override
    public Object down(Message message) {
        return down_prot.down(seal(message));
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

    Message seal(Message message) {
        try {
            if (message.src() == null) {
                message.src(local_addr);
            }
            var nonce = new byte[NONCE_BYTES];
            random.nextBytes(nonce);
            var plain = Util.messageToBuffer(message);
            var cipher = cipher(Cipher.ENCRYPT_MODE, nonce);
            var sealed = Arrays.copyOf(nonce, NONCE_BYTES + cipher.getOutputSize(plain.getLength() + Long.BYTES));
            int done = cipher.update(plain.getArray(), plain.getOffset(), plain.getLength(), sealed, NONCE_BYTES);
            var number = ByteBuffer.allocate(Long.BYTES).putLong(lastNumber.incrementAndGet()).array();
            cipher.doFinal(number, 0, Long.BYTES, sealed, NONCE_BYTES + done);
            idle.add(cipher);
            // The transport goes by these flags: out of band, not to be looped back, and so on.
            return new BytesMessage(message.dest(), sealed)
                    .setSrc(message.src())
                    .setFlag(message.getFlags(false), false)
                    .setFlag(message.getFlags(true), true);
        } catch (Exception impossible) {
            throw new IllegalStateException("cannot encrypt a message", impossible);
        }
    }

    Optional<Message> open(Message message) {
        try {
            var sealed = message.getArray();
            int from = message.getOffset();
            int length = message.getLength();
            if (sealed == null || length <= NONCE_BYTES) {
                throw new GeneralSecurityException(
                        "they are not encrypted; compare secauth in cluster.conf on both nodes");
            }
            var cipher = cipher(Cipher.DECRYPT_MODE, Arrays.copyOfRange(sealed, from, from + NONCE_BYTES));
            var plain = cipher.doFinal(sealed, from + NONCE_BYTES, length - NONCE_BYTES);
            idle.add(cipher);
            return Optional.ofNullable(read(plain, message));
        } catch (AEADBadTagException otherKey) {
            origin.apply(message.src()).map(InetAddress::getHostAddress).ifPresent(mismatches::heard);
            tellOfStranger(message.src(), "it has a different cluster key; compare /etc/cluster/authkey on both nodes");
        } catch (Exception foreign) {
            tellOfStranger(message.src(), Objects.requireNonNullElse(foreign.getMessage(), "they are malformed"));
        }
        return Optional.empty();
    }

    /** What was sealed; null for what was heard before, as networks may deliver a datagram twice. */
    private Message read(byte[] plain, Message outer) throws IOException, ClassNotFoundException,
            GeneralSecurityException {
        var in = new ByteArrayDataInputStream(plain);
        var opened = MessageFactory.create(in.readShort());
        opened.readFrom(in);
        if (!Objects.equals(opened.src(), outer.src()) || !Objects.equals(opened.dest(), outer.dest())) {
            throw new GeneralSecurityException("their sender or receiver was changed in transit");
        }
        boolean numbered = plain.length - in.position() >= Long.BYTES;
        return replays.isNew(opened.src(), numbered ? in.readLong() : 0) ? opened : null;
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

    private Cipher cipher(int mode, byte[] nonce) throws GeneralSecurityException {
        var used = idle.poll();
        var cipher = used != null ? used : Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        return cipher;
    }
}
