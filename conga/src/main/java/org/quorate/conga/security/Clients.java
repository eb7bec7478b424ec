package org.quorate.conga.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.quorate.conga.http.Json;

/** The certificates that a ricci trusts, one file each. They are read at every request, so revocation is immediate. */
public final class Clients {
    private static final Duration CODE_LIFE = Duration.ofMinutes(10);

    private final Path folder;
    private final InstantSource clock;
    private final Throttle throttle;
    private final BiPredicate<String, String> isPassword;

    /** A trusted console or command. */
    public record Client(String fingerprint, String name, boolean readOnly, String since) {}

    private record Code(String digest, boolean readOnly, long expiresMs) {}

    /** {@code isPassword} gets the client's address and its secret. */
    public Clients(Path folder, InstantSource clock, BiPredicate<String, String> isPassword) {
        this.isPassword = isPassword;
        this.folder = folder;
        this.clock = clock;
        throttle = new Throttle(clock);
    }

    public Optional<Client> find(String fingerprint) throws IOException {
        return Json.load(file(fingerprint), Client.class);
    }

    public List<Client> all() throws IOException {
        return Json.loadAll(folder.resolve("clients"), Client.class);
    }

    public void trust(String fingerprint, String name, boolean readOnly) throws IOException {
        Json.store(file(fingerprint), new Client(fingerprint, name.replaceAll("[^\\w@.:-]", "_"), readOnly,
                LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).toString()));
    }

    public void revoke(String fingerprint) throws IOException {
        Files.deleteIfExists(file(fingerprint));
    }

    /** Makes a code for one enrolment. It replaces the previous code. */
    public String newCode(boolean readOnly) throws IOException {
        String code = Tokens.random(10);
        Json.store(folder.resolve("code.json"),
                new Code(Tokens.digest(code), readOnly, clock.millis() + CODE_LIFE.toMillis()));
        return code;
    }

    /** Trusts a certificate if the secret is the current code, or the password of the system account ricci. */
    public boolean enrol(String fingerprint, String name, String address, String secret)
            throws IOException, InterruptedException {
        return throttle.attempt(List.of(address), () -> {
            var code = redeem(secret);
            if (code.isEmpty() && !isPassword.test(address, secret)) {
                return false;
            }
            trust(fingerprint, name, code.map(Code::readOnly).orElse(false));
            return true;
        });
    }

    private synchronized Optional<Code> redeem(String secret) throws IOException {
        var code = Json.load(folder.resolve("code.json"), Code.class)
                .filter(one -> clock.millis() < one.expiresMs() && Tokens.matches(Tokens.digest(secret), one.digest()));
        if (code.isPresent()) {
            Files.delete(folder.resolve("code.json"));
        }
        return code;
    }

    private Path file(String fingerprint) {
        return folder.resolve("clients").resolve(fingerprint + ".json");
    }
}
