package org.quorate.arbiter;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import org.quorate.system.AtomicFile;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.arbiter.Refusal;

/** The folder with a {@link StoreFile} for each enrolled cluster. Commands change it while the server runs. */
record StoreFolder(Path path) {
    private static final String SUFFIX = ".store";

    /** The enrolled clusters, sorted. */
    List<String> clusters() throws IOException {
        try (var files = Files.list(path)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .filter(ArbiterKey::isClusterName).sorted().toList();
        } catch (NoSuchFileException nothingEnrolled) {
            return List.of();
        }
    }

    /** Enrols a cluster. The key is always a new one, so that no node takes the empty store for its former one. */
    ArbiterKey add(String cluster, int maxClusters) throws IOException {
        Files.createDirectories(path);
        try (var lock = FileChannel.open(path.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = lock.lock()) {
            var enrolled = clusters();
            if (enrolled.contains(cluster)) {
                throw new IOException("a cluster named " + cluster + " is enrolled already; if it is the same one,"
                        + " 'quorate-arbiter key " + cluster + "' prints its key, else give it another name");
            }
            if (enrolled.size() >= maxClusters) {
                throw new IOException(enrolled.size() + " clusters are enrolled, which is the limit; remove one, or use"
                        + " another arbiter");
            }
            var key = ArbiterKey.generate(cluster);
            var fresh = path.resolve("new");
            Files.deleteIfExists(fresh);
            try {
                StoreFile.create(fresh, key);
                AtomicFile.rename(fresh, fileOf(cluster));
            } finally {
                Files.deleteIfExists(fresh);
            }
            return key;
        }
    }

    StoreFile open(String cluster, boolean writable) throws IOException {
        try {
            return new StoreFile(fileOf(cluster), cluster, writable);
        } catch (NoSuchFileException missing) {
            throw notEnrolled(cluster);
        }
    }

    Instant lastWrite(String cluster) throws IOException {
        return Files.getLastModifiedTime(fileOf(cluster)).toInstant();
    }

    void remove(String cluster) throws IOException {
        if (!Files.deleteIfExists(fileOf(cluster))) {
            throw notEnrolled(cluster);
        }
        try (var folder = FileChannel.open(path)) {
            folder.force(true);
        }
    }

    /** A failure in one line. Java's message for some of them is only the path. */
    static String describe(IOException failure) {
        return switch (failure) {
            case AccessDeniedException denied ->
                denied.getFile() + ": permission denied; it must belong to the user that runs quorate-arbiter";
            case FileSystemException other when other.getReason() == null ->
                other.getFile() + ": cannot be used; check that it and its folder are in place";
            default -> failure.getMessage();
        };
    }

    private static Refusal notEnrolled(String cluster) {
        return new Refusal(Refusal.Reason.UNKNOWN_CLUSTER, "no cluster " + cluster
                + " is enrolled; see 'quorate-arbiter list'");
    }

    private Path fileOf(String cluster) {
        return path.resolve(cluster + SUFFIX);
    }
}
