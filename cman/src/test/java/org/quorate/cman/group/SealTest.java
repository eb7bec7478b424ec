package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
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

/** Replayed and altered messages, and messages of older nodes. */
class SealTest {
    private static final SecretKeySpec KEY = new SecretKeySpec(new byte[32], "AES");

    private final Address sender = UUID.randomUUID();
    private final Address receiver = UUID.randomUUID();
    private final Seal theirs = new Seal(KEY, any -> Optional.empty());
    private final Seal ours = new Seal(KEY, any -> Optional.empty());

    @Test
    void opensASealedMessageOnce() {
        var sealed = theirs.seal(message("hello"));
        assertThat(text(ours.open(sealed))).isEqualTo("hello");
        assertThat(ours.open(sealed)).as("a recording").isEmpty();
    }

    @Test
    void takesNoOtherSenderOrReceiverThanTheSealedOnes() {
        assertThat(ours.open(theirs.seal(message("a")).setSrc(UUID.randomUUID()))).isEmpty();
        assertThat(ours.open(theirs.seal(message("b")).setDest(UUID.randomUUID()))).isEmpty();
        assertThat(ours.open(theirs.seal(message("c")).setDest(null))).isEmpty();
    }

    @Test
    void takesMessagesOfOlderVersionsAndIsReadByThem() throws Exception {
        var plain = Util.messageToBuffer(message("from before"));
        var sealed = new byte[12 + plain.getLength() + 16];
        cipher(Cipher.ENCRYPT_MODE, sealed)
                .doFinal(plain.getArray(), plain.getOffset(), plain.getLength(), sealed, 12);
        assertThat(text(ours.open(new BytesMessage(receiver, sealed).setSrc(sender)))).isEqualTo("from before");

        var newer = theirs.seal(message("from today"));
        var opened = cipher(Cipher.DECRYPT_MODE, newer.getArray())
                .doFinal(newer.getArray(), 12, newer.getLength() - 12);
        assertThat(text(Optional.of(Util.messageFromBuffer(opened, 0, opened.length)))).isEqualTo("from today");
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
