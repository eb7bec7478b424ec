package org.quorate.wire.arbiter;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.util.Random;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

class HmacTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    @Test
    void agreesWithTheJdkAtEveryLength() throws GeneralSecurityException {
        var random = new Random(FIRST_SEED + 1);
        var key = new byte[Hmac.BYTES];
        var prefix = new byte[Long.BYTES];
        var body = new byte[300];
        var reference = Mac.getInstance("HmacSHA256");
        for (int length = 0; length <= body.length; length++) {
            random.nextBytes(key);
            random.nextBytes(prefix);
            random.nextBytes(body);
            reference.init(new SecretKeySpec(key, "HmacSHA256"));
            reference.update(prefix);
            reference.update(body, 0, length);
            assertThat(Hmac.of(key, prefix, body, length)).isEqualTo(reference.doFinal());
        }
    }
}
