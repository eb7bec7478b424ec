package org.quorate.wire.peer;

import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.ECPublicKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.KeyAgreement;

/** The signature algorithms of TLS between nodes. Each derives the same key pair from the cluster key on every node. */
enum IdentityAlgorithm {
    /** It is used whenever both sides allow it. */
    ED25519("EdDSA", "Ed25519", "ed25519", "06032b6570"),
    /** For FIPS policies, which forbid Ed25519. */
    P256("EC", "SHA256withECDSA", "ecdsa_secp256r1_sha256", "06082a8648ce3d040302");

    /** 64 bits more than the order has, so that the remainder has no useful bias (FIPS 186-5, A.2.1). */
    private static final int P256_SEED_BYTES = 40;

    final String keyType;
    final String signature;
    final String tlsScheme;
    private final String identifierHex;

    IdentityAlgorithm(String keyType, String signature, String tlsScheme, String identifierHex) {
        this.keyType = keyType;
        this.signature = signature;
        this.tlsScheme = tlsScheme;
        this.identifierHex = identifierHex;
    }

    /** The signature's object identifier, in DER. */
    byte[] identifier() {
        return HexFormat.of().parseHex(identifierHex);
    }

    KeyPair derive(ClusterKey key) throws GeneralSecurityException {
        return switch (this) {
            case ED25519 -> edwardsPair(key.derive("tls", 32));
            case P256 -> primePair(key.derive("tls p256", P256_SEED_BYTES));
        };
    }

    byte[] sign(PrivateKey key, byte[] bytes) throws GeneralSecurityException {
        var signer = Signature.getInstance(signature);
        signer.initSign(key);
        signer.update(bytes);
        return signer.sign();
    }

    private static KeyPair edwardsPair(byte[] seed) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("Ed25519");
        generator.initialize(255, new Seeded(seed));
        var pair = generator.generateKeyPair();
        if (pair.getPrivate() instanceof EdECPrivateKey made
                && made.getBytes().filter(bytes -> Arrays.equals(bytes, seed)).isPresent()) {
            return pair;
        }
        throw new NoSuchAlgorithmException("the provider of Ed25519 ignores the seed");
    }

    /**
     * A PKCS#11 provider ignores a seed, and Java has no call for the public key of a private one. A key agreement with
     * the curve's generator gives that key's x. Two points have this x, and a signature tells which is meant.
     */
    private static KeyPair primePair(byte[] seed) throws GeneralSecurityException {
        var named = AlgorithmParameters.getInstance("EC");
        named.init(new ECGenParameterSpec("secp256r1"));
        var domain = named.getParameterSpec(ECParameterSpec.class);
        var keys = KeyFactory.getInstance("EC");
        var scalar = new BigInteger(1, seed).mod(domain.getOrder().subtract(BigInteger.ONE)).add(BigInteger.ONE);
        var secret = keys.generatePrivate(new ECPrivateKeySpec(scalar, domain));
        var agreement = KeyAgreement.getInstance("ECDH");
        agreement.init(secret);
        agreement.doPhase(keys.generatePublic(new ECPublicKeySpec(domain.getGenerator(), domain)), true);
        byte[] proof = P256.sign(secret, P256.identifier());
        for (var point : pointsAt(new BigInteger(1, agreement.generateSecret()), domain)) {
            var candidate = keys.generatePublic(new ECPublicKeySpec(point, domain));
            var verifier = Signature.getInstance(P256.signature);
            verifier.initVerify(candidate);
            verifier.update(P256.identifier());
            if (verifier.verify(proof)) {
                return new KeyPair(candidate, secret);
            }
        }
        throw new GeneralSecurityException("the provider of P-256 rejects its own signature");
    }

    /** The prime is 3 modulo 4, so a square root is one power. All of these numbers are public. */
    private static List<ECPoint> pointsAt(BigInteger x, ECParameterSpec domain) {
        var curve = domain.getCurve();
        var prime = ((ECFieldFp) curve.getField()).getP();
        var y = x.pow(3).add(curve.getA().multiply(x)).add(curve.getB())
                .modPow(prime.add(BigInteger.ONE).shiftRight(2), prime);
        return List.of(new ECPoint(x, y), new ECPoint(x, prime.subtract(y)));
    }

    /** Gives the derived bytes to the key generator. */
    private static final class Seeded extends SecureRandom {
        private static final long serialVersionUID = 1L;

        private final byte[] seed;

        Seeded(byte[] seed) {
            this.seed = seed;
        }

        @Override
        public void nextBytes(byte[] bytes) {
            System.arraycopy(seed, 0, bytes, 0, Math.min(seed.length, bytes.length));
        }
    }
}
