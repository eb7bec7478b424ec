package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.util.UUID;
import org.jgroups.util.Util;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.HeldKeys;
import org.quorate.wire.peer.Keyring;

/** Replayed and altered messages, messages of older nodes, and those during a change of the key. */
class SealTest {
    private static final SecretKeySpec KEY = new SecretKeySpec(new byte[32], "AES");

    private final Address sender = UUID.randomUUID();
    private final Address receiver = UUID.randomUUID();
    private final Seal theirs = new Seal(KEY, any -> Optional.empty());
    private final Seal ours = new Seal(KEY, any -> Optional.empty());

    @Test
    void opensASealedMessageOnce() {
        var sealed = theirs.seal(message("hello")).getFirst();
        assertThat(text(ours.open(sealed))).isEqualTo("hello");
        assertThat(ours.open(sealed)).as("a recording").isEmpty();
    }

    @Test
    void takesNoOtherSenderOrReceiverThanTheSealedOnes() {
        assertThat(ours.open(theirs.seal(message("a")).getFirst().setSrc(UUID.randomUUID()))).isEmpty();
        assertThat(ours.open(theirs.seal(message("b")).getFirst().setDest(UUID.randomUUID()))).isEmpty();
        assertThat(ours.open(theirs.seal(message("c")).getFirst().setDest(null))).isEmpty();
    }

    @Test
    void takesMessagesOfOlderVersionsAndIsReadByThem() throws Exception {
        var plain = Util.messageToBuffer(message("from before"));
        var sealed = new byte[12 + plain.getLength() + 16];
        cipher(Cipher.ENCRYPT_MODE, sealed)
                .doFinal(plain.getArray(), plain.getOffset(), plain.getLength(), sealed, 12);
        assertThat(text(ours.open(new BytesMessage(receiver, sealed).setSrc(sender)))).isEqualTo("from before");

        var newer = theirs.seal(message("from today")).getFirst();
        var opened = cipher(Cipher.DECRYPT_MODE, newer.getArray())
                .doFinal(newer.getArray(), 12, newer.getLength() - 12);
        assertThat(text(Optional.of(Util.messageFromBuffer(opened, 0, opened.length)))).isEqualTo("from today");
    }

    /** Keys are written {@code a} alone, {@code a+b} when b is accepted, and {@code a>b} after the switch. */
    @ParameterizedTest(name = "{0} to {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # sender | receiver | from a member | from a stranger
          a      | a+b      | 1             | 1
          a+b    | a        | 1             | 1
          a+b    | a+b      | 1             | 1
          a+b    | a>b      | 1             | 1
          a>b    | a+b      | 1             | 1
          a      | a>b      | 1             | 0
          a+c    | a>b      | 1             | 0
          a>b    | a        | 1             | 1
          a+b    | b        | 1             | 1
          b      | a+b      | 1             | 1
          a      | b        | 0             | 0
        """)
    void deliversOnceDuringAChange(String sent, String received, int ofMember, int ofStranger) {
        var from = seal(new Keyring(keys(sent)));
        var to = seal(new Keyring(keys(received)));
        assertThat(delivered(from, to)).isEqualTo(ofStranger);
        to.viewInstalled(List.of(sender));
        assertThat(delivered(from, to)).isEqualTo(ofMember);
    }

    @Test
    void needsTheOldKeyUntilAllMembersAreHeardWithTheNewOne() {
        var theirKeys = new Keyring(keys("a"));
        var ourKeys = new Keyring(keys("a+b"));
        var from = seal(theirKeys);
        var to = seal(ourKeys);
        to.viewInstalled(List.of(sender));
        delivered(from, to);
        assertThat(ourKeys.isOldKeyNeeded()).isTrue();

        theirKeys.replace(keys("a+b"));
        delivered(from, to);
        ourKeys.replace(keys("a>b"));
        assertThat(ourKeys.isOldKeyNeeded()).isFalse();

        to.viewInstalled(List.of(sender, UUID.randomUUID()));
        assertThat(ourKeys.isOldKeyNeeded()).as("a node has joined").isTrue();
    }

    @Test
    void reportsAnotherKeyOfStrangersOnly() {
        var from = seal(new Keyring(keys("a>b")));
        var to = seal(new Keyring(keys("a")));
        to.viewInstalled(List.of(sender));
        delivered(from, to);
        assertThat(to.keyMismatches()).isEmpty();

        to.viewInstalled(List.of());
        delivered(from, to);
        assertThat(to.keyMismatches()).containsExactly("192.0.2.1");
    }

    private long delivered(Seal from, Seal to) {
        return from.seal(message("hello")).stream().flatMap(sealed -> to.open(sealed).stream()).count();
    }

    private static Seal seal(Keyring keys) {
        return new Seal(SealKey.following(keys), any -> Optional.of(InetAddress.ofLiteral("192.0.2.1")));
    }

    private static HeldKeys keys(String text) {
        return new HeldKeys(key(text.substring(0, 1)), key(text.substring(text.length() - 1)), !text.contains("+"));
    }

    private static ClusterKey key(String letter) {
        return ClusterKey.of(letter.repeat(16).getBytes(StandardCharsets.US_ASCII));
    }

    private static Cipher cipher(int mode, byte[] sealed) throws Exception {
        var cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, KEY, new GCMParameterSpec(128, sealed, 0, 12));
        return cipher;
    }

    private Message message(String text) {
        return new BytesMessage(receiver, text.getBytes(StandardCharsets.UTF_8)).setSrc(sender);
    }

    private static String text(Optional<Message> message) {
        var opened = message.orElseThrow();
        return new String(opened.getArray(), opened.getOffset(), opened.getLength(), StandardCharsets.UTF_8);
    }
}
