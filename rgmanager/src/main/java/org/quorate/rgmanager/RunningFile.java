package org.quorate.rgmanager;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.system.AtomicFile;
import org.quorate.wire.Cbor;
import org.quorate.wire.MalformedFrameException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored list of local services, from which a restarted rgmanager adopts them. Gone after a reboot,
 * as what ran is.
 *
 * <p>It changes with every state of a service; the cluster.conf that all this runs by, which may have megabytes, lies
 * in files of its own beside it, which are there before this one names them.
 */
final class RunningFile {
    private static final Logger LOG = LoggerFactory.getLogger(RunningFile.class);
    private static final int MODE = 0600;

    private final Path file;
    private final DocumentFiles documents;

    /**
     * What is in the file.
     *
     * @param running  the records of what runs here
     * @param document the cluster.conf that it runs by; empty if nothing is known
     * @param kept     what runs by another cluster.conf
     */
    record Content(List<VersionedRecord> running, byte[] document, List<Kept> kept) {
        static final Content NOTHING = new Content(List.of(), new byte[0]);

        Content {
            running = running == null ? List.of() : List.copyOf(running);
            document = document == null ? new byte[0] : document;
            kept = kept == null ? List.of() : List.copyOf(kept);
        }

        Content(List<VersionedRecord> running, byte[] document) {
            this(running, document, List.of());
        }
    }

    /** A service that runs by another cluster.conf than the rest. */
    record Kept(ServiceName service, byte[] document) {}

    RunningFile(Path file) {
        this.file = file;
        documents = new DocumentFiles(file.toAbsolutePath().getParent(), file.getFileName() + ".conf-");
    }

    /**
     * As it is on the disk.
     *
     * @param document that of a manager which wrote all into one file; empty if it lies beside this one
     * @param kept     likewise
     * @param by       name of the file with the cluster.conf
     * @param others   what runs by another, and the name of its file
     */
    private record Stored(List<VersionedRecord> running, byte[] document, List<Kept> kept, String by,
            List<KeptBy> others) {
        boolean isComplete() {
            return all(running, one -> one.record() != null && one.record().name() != null)
                    && all(kept, one -> one.service() != null && one.document() != null)
                    && all(others, one -> one.service() != null && one.by() != null) && (by == null || others != null);
        }

        private static <T> boolean all(List<T> list, Predicate<T> complete) {
            return list == null || list.stream().allMatch(one -> one != null && complete.test(one));
        }
    }

    private record KeptBy(ServiceName service, String by) {}

    /** Where it lies. */
    Path path() {
        return file;
    }

    Content read() {
        try {
            return Files.exists(file) ? content(Cbor.read(Files.readAllBytes(file), Stored.class)) : Content.NOTHING;
        } catch (MalformedFrameException damaged) {
            LOG.warn("{} is damaged: stopping the local services instead of adopting them", file);
        } catch (IOException unreadable) {
            LOG.warn("cannot read {}: {}; stopping the local services instead of adopting them",
                    file, unreadable.getMessage());
        }
        return Content.NOTHING;
    }

    private Content content(Stored stored) throws IOException {
        if (stored == null || !stored.isComplete()) {
            throw new IOException("it is damaged");
        }
        if (stored.by() == null) {
            return new Content(stored.running(), stored.document(), stored.kept());
        }
        var read = new TreeMap<String, byte[]>();
        read.put(stored.by(), documents.read(stored.by()));
        for (var one : stored.others()) {
            if (!read.containsKey(one.by())) {
                read.put(one.by(), documents.read(one.by()));
            }
        }
        return new Content(stored.running(), read.get(stored.by()), stored.others().stream()
                .map(one -> new Kept(one.service(), read.get(one.by()))).toList());
    }

    /** Writes it as a whole. After a failure there is no file, so that the next manager believes no outdated one. */
    void write(Content content) {
        try {
            var by = documents.keep(content.document());
            var needed = new TreeSet<>(Set.of(by));
            var others = new ArrayList<KeptBy>();
            for (var one : content.kept()) {
                others.add(new KeptBy(one.service(), documents.keep(one.document())));
                needed.add(others.getLast().by());
            }
            AtomicFile.write(file, Cbor.write(new Stored(content.running(), null, null, by, others)), MODE);
            documents.forgetAllBut(needed);
        } catch (IOException full) {
            LOG.error("cannot write {}: {}; if rgmanager crashes, its services will be stopped instead of adopted",
                    file, full.getMessage());
            discard();
        }
    }

    private void discard() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            LOG.error("cannot remove the outdated {}: {}", file, failed.getMessage());
        }
    }
}
