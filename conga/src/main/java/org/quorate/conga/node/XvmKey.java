package org.quorate.conga.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import org.quorate.conga.http.ApiException;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;

/** The key that fence_xvm shares with the hypervisors. It travels in Base64. */
public record XvmKey(Paths paths) {
    private static final int SMALLEST_BYTES = 16;
    private static final int LARGEST_BYTES = 4096;

    public String read() throws IOException {
        if (!Files.exists(file())) {
            throw ApiException.notFound(file().toString());
        }
        return Base64.getEncoder().encodeToString(Files.readAllBytes(file()));
    }

    public void write(String base64) throws IOException {
        try {
            store(Base64.getDecoder().decode(base64.replaceAll("\\s", "")));
        } catch (IllegalArgumentException malformed) {
            throw ApiException.invalid("the key must be in Base64");
        }
    }

    public void generate(String size) throws IOException {
        var key = new byte[size.isEmpty() ? LARGEST_BYTES
                : Integer.parseInt(ApiException.require(size, "\\d{1,4}", "the size is a number of bytes"))];
        new SecureRandom().nextBytes(key);
        store(key);
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file());
    }

    private void store(byte[] key) throws IOException {
        if (key.length < SMALLEST_BYTES || key.length > LARGEST_BYTES) {
            throw ApiException.invalid("the key must have " + SMALLEST_BYTES + " to " + LARGEST_BYTES + " bytes");
        }
        Files.createDirectories(paths.configFolder());
        AtomicFile.write(file(), key, 0600);
    }

    private Path file() {
        return paths.configFolder().resolve("fence_xvm.key");
    }
}
