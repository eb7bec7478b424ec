package org.quorate.conga.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.SignatureException;
import java.util.Base64;
import org.quorate.conga.security.Identity;
import org.quorate.system.AtomicFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Signatures of finished audit files, as {@code openssl dgst -sha256} makes and verifies them. */
record Seals(Identity identity) {
    private static final Logger LOG = LoggerFactory.getLogger(Seals.class);

    /** Signs a file and makes it read-only. A sealed file is never signed again. */
    void seal(Path file) throws IOException {
        if (!Files.exists(file) || exists(file)) {
            return;
        }
        try {
            var signer = identity.signature();
            signer.initSign(identity.key());
            byte[] seal = feed(signer, file).sign();
            AtomicFile.write(sealOf(file), seal, 0400);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
            LOG.info("audit: sealed {} with {}", file.getFileName(), Base64.getEncoder().encodeToString(seal));
        } catch (GeneralSecurityException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    boolean exists(Path file) {
        return Files.exists(sealOf(file));
    }

    /** Deletes a file and its seal. */
    void deleteWith(Path file) throws IOException {
        Files.delete(file);
        Files.deleteIfExists(sealOf(file));
    }

    boolean verifies(Path file) throws IOException {
        try {
            var verifier = identity.signature();
            verifier.initVerify(identity.chain().getFirst().getPublicKey());
            return feed(verifier, file).verify(Files.readAllBytes(sealOf(file)));
        } catch (GeneralSecurityException | NoSuchFileException broken) {
            return false;
        }
    }

    private static Signature feed(Signature signature, Path file) throws IOException, SignatureException {
        try (var in = Files.newInputStream(file)) {
            var buffer = new byte[8192];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                signature.update(buffer, 0, count);
            }
        }
        return signature;
    }

    private static Path sealOf(Path file) {
        return Path.of(file + ".sig");
    }
}
