package org.quorate.wire.arbiter;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.quorate.cli.SavedText;

/**
 * The secret that one cluster shares with its arbiter. It is made together with the cluster's store and opens no
 * other, so a node cannot mistake a new store, or another arbiter's, for the one that it has been using.
 */
public final class ArbiterKey {
    /** The name of its file in {@code /etc/cluster}. */
    public static final String FILE = "arbiter.key";
    /** The length of the secret. */
    public static final int SECRET_BYTES = 32;
    /** The longest cluster name, in bytes of UTF-8. */
    public static final int MAX_NAME_BYTES = 64;
    private static final String FORMAT = "quorate-arbiter-key-1";
    private static final int MAX_FILE_BYTES = 1024;

    private final String cluster;
    private final byte[] secret;

    /** The key of a cluster whose name passes {@link #isClusterName}. */
    public ArbiterKey(String cluster, byte[] secret) {
        assert isClusterName(cluster) && secret.length == SECRET_BYTES;
        this.cluster = cluster;
        this.secret = secret.clone();
    }

    /** A new key. */
    public static ArbiterKey generate(String cluster) {
        var secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return new ArbiterKey(cluster, secret);
    }

    /** Whether an arbiter can serve a cluster of this name, which is then safe in a file name and in a log line. */
    public static boolean isClusterName(String name) {
        for (char letter : name.toCharArray()) {
            if (letter == '/' || Character.isISOControl(letter)) {
                return false;
            }
        }
        return !name.isEmpty() && name.equals(name.strip()) && name.getBytes(UTF_8).length <= MAX_NAME_BYTES;
    }

    /** The key in a text, which may have a byte order mark and white space around it. */
    public static Optional<ArbiterKey> parse(String text) {
        var words = text.replace("\uFEFF", "").strip().split(" ", 3);
        boolean valid = words.length == 3 && words[0].equals(FORMAT) && words[1].length() == 2 * SECRET_BYTES
                && words[1].chars().allMatch(HexFormat::isHexDigit) && isClusterName(words[2]);
        return valid ? Optional.of(new ArbiterKey(words[2], HexFormat.of().parseHex(words[1]))) : Optional.empty();
    }

    /**
     * Reads a node's key file.
     *
     * @throws IOException with one line for the administrator, unless it holds a key of this cluster
     */
    public static ArbiterKey read(Path file, String cluster) throws IOException {
        String remedy = "; copy it from another node, or save what 'quorate-arbiter add " + cluster
                + "' prints on the arbiter";
        byte[] bytes;
        try (var in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_FILE_BYTES);
        } catch (NoSuchFileException missing) {
            throw new IOException(file + " is missing" + remedy, missing);
        } catch (AccessDeniedException denied) {
            throw new IOException(file + ": permission denied; run as root", denied);
        } catch (IOException failed) {
            throw new IOException(file + ": " + failed.getMessage() + remedy, failed);
        }
        String text = SavedText.plain(bytes);
        // The cluster's name may itself have an unusual space.
        var exact = parse(new String(bytes, UTF_8)).filter(one -> one.cluster.equals(cluster));
        var key = exact.or(() -> parse(text)).orElseThrow(() -> new IOException(file + (text.isBlank() ? " is empty"
                : " is not one line of the form '" + FORMAT + " SECRET CLUSTER' in UTF-8") + remedy));
        if (!key.cluster.equals(cluster)) {
            throw new IOException(file + " belongs to cluster " + key.cluster + ", not to " + cluster + remedy);
        }
        return key;
    }

    /** The cluster's name. */
    public String cluster() {
        return cluster;
    }

    /** A copy of the secret. */
    public byte[] secret() {
        return secret.clone();
    }

    /** The content of a key file, without its line end. */
    public String line() {
        return FORMAT + " " + HexFormat.of().formatHex(secret) + " " + cluster;
    }
}
