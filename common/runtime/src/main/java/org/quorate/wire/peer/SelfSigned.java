package org.quorate.wire.peer;

import java.security.GeneralSecurityException;
import java.security.KeyPair;

/**
 * The least X.509 certificate that carries a key: TLS wants one, and we only look at the key in it. It is valid for all
 * time.
 */
final class SelfSigned {
    private static final int SEQUENCE = 0x30;
    private static final int SET = 0x31;
    private static final int INTEGER = 0x02;
    private static final int BIT_STRING = 0x03;
    private static final int UTF8 = 0x0c;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int EXPLICIT_0 = 0xa0;

    private static final byte[] COMMON_NAME = {0x06, 0x03, 0x55, 0x04, 0x03};

    private SelfSigned() {}

    /** The certificate over this pair's public key, in DER (RFC 5280, RFC 5758, RFC 8410). */
    static byte[] certificate(KeyPair pair, IdentityAlgorithm signer) throws GeneralSecurityException {
        var algorithm = Der.value(SEQUENCE, signer.identifier());
        var name = Der.value(SEQUENCE,
                Der.value(SET, Der.value(SEQUENCE, COMMON_NAME, Der.text(UTF8, "Quorate cluster"))));
        var validity = Der.value(SEQUENCE, Der.text(GENERALIZED_TIME, "20000101000000Z"),
                Der.text(GENERALIZED_TIME, "99991231235959Z"));
        var toBeSigned = Der.value(SEQUENCE,
                Der.value(EXPLICIT_0, Der.value(INTEGER, new byte[] {2})),
                Der.value(INTEGER, new byte[] {1}),
                algorithm, name, validity, name, pair.getPublic().getEncoded());
        return Der.value(SEQUENCE, toBeSigned, algorithm,
                Der.value(BIT_STRING, new byte[] {0}, signer.sign(pair.getPrivate(), toBeSigned)));
    }
}
