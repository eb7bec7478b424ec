package org.quorate.ccsd.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.ccsd.file.Document.UnusableException;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.XmlDeclaration;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files; each is written whole or not at all, and is on the disk when a method returns. */
public final class ConfigStore {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigStore.class);
    /** As the original's umask made it: the file holds passwords of fence devices. */
    private static final int MODE = 0640;
    private static final Set<PosixFilePermission> OF_OTHERS = PosixFilePermissions.fromString("------rwx");
    private static final String SET_ASIDE = "cluster.conf.local-";

    /** Also of a file that is not well-formed. */
    private static final Pattern VERSION = Pattern.compile("config_version\\s*=\\s*[\"'](\\d{1,9})[\"']");

    private final Path live;
    private final Path staging;
    private final Path interrupted;
    private final Path dryRun;

    public ConfigStore(Paths paths) {
        this.live = paths.clusterConf();
        this.staging = live.resolveSibling("cluster.conf-update");
        this.interrupted = live.resolveSibling("cluster.conf-interrupted");
        this.dryRun = live.resolveSibling(".cluster.conf-trial");
    }

    /** The live file's path, for complaints. */
    public Path live() {
        return live;
    }

    /**
     * Takes all rights of other users from cluster.conf, the keys, and the copies that editors and administrators leave
     * beside them. A group keeps its rights, since somebody has chosen it.
     */
    public void closeToOthers() {
        try (var files = Files.newDirectoryStream(live.getParent(), "{cluster.conf,authkey,arbiter.key}*")) {
            files.forEach(ConfigStore::close);
        } catch (IOException unreadable) {
            LOG.debug("cannot list {}: {}", live.getParent(), why(unreadable));
        }
    }

    private static void close(Path file) {
        try {
            var rights = Files.getPosixFilePermissions(file);
            if (Files.isRegularFile(file) && rights.removeAll(OF_OTHERS)) {
                Files.setPosixFilePermissions(file, rights);
                LOG.warn("{} was open to all users, and is closed now; they may have read its secrets", file);
            }
        } catch (NoSuchFileException gone) {
            LOG.debug("{} was removed meanwhile", file);
        } catch (IOException failed) {
            LOG.warn("cannot close {} to other users: {}", file, why(failed));
        }
    }

    /** What went wrong with a file, for a person. */
    public static String why(IOException failed) {
        return switch (failed) {
            case AccessDeniedException denied -> denied.getFile() + ": Permission denied";
            case FileSystemException named when named.getReason() != null ->
                named.getFile() + ": " + named.getReason();
            default -> String.valueOf(failed.getMessage());
        };
    }

    /**
     * The file on the disk, which somebody may be editing, or may have replaced by one that others can read.
     *
     * @throws UnusableException when no cluster could run with it
     * @throws IOException       when it cannot be read
     */
    public Document read() throws IOException, UnusableException {
        closeToOthers();
        return read(live);
    }

    private static Document read(Path file) throws IOException, UnusableException {
        try (var in = Files.newInputStream(file)) {
            return Document.of(in.readNBytes(ClusterFile.LARGEST + 1), file.toString());
        }
    }

    /** Puts a document beside the live file. */
    public void stage(Document document) throws IOException {
        Files.createDirectories(live.getParent());
        AtomicFile.write(staging, document.bytes(), MODE);
    }

    /** Finds out whether a document could be put beside the live file; nothing of it stays. */
    public void tryToStage(Document document) throws IOException {
        Files.createDirectories(live.getParent());
        try {
            AtomicFile.write(dryRun, document.bytes(), MODE);
        } finally {
            Files.deleteIfExists(dryRun);
        }
    }

    /**
     * Makes what is staged the live file. This is a rename: a disk that is full by now does not hinder it.
     *
     * @throws IOException when it failed; what was staged is there still
     */
    public void activateStaged(Document document) throws IOException {
        AtomicFile.rename(staging, live);
        forgetInterruptedBy(document);
    }

    /** Makes a document the live file. Another that is staged stays so: an update may be under way. */
    public void activate(Document document) throws IOException {
        Files.createDirectories(live.getParent());
        AtomicFile.write(live, document.bytes(), MODE);
        if (Files.exists(staging) && Files.mismatch(staging, live) < 0) {
            discard();
        }
        forgetInterruptedBy(document);
    }

    /** Removes what was staged. */
    public void discard() throws IOException {
        Files.deleteIfExists(staging);
    }

    /** Keeps what was staged as interrupted, if anything was; it may be in force on another node. */
    public void keepInterrupted() throws IOException {
        if (Files.exists(staging)) {
            AtomicFile.rename(staging, interrupted);
        }
    }

    /** What was interrupted, if anything was and it can be read. */
    public Optional<Document> interrupted() throws IOException {
        if (!Files.exists(interrupted)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(interrupted));
        } catch (UnusableException damaged) {
            throw new IOException(interrupted + ": " + damaged.getMessage(), damaged);
        }
    }

    /** Removes what was interrupted. */
    public void forgetInterrupted() throws IOException {
        Files.deleteIfExists(interrupted);
    }

    private void forgetInterruptedBy(Document newer) throws IOException {
        if (interrupted().filter(one -> one.candidate().version() > newer.candidate().version()).isEmpty()) {
            forgetInterrupted();
        }
    }

    /** Keeps a file that has to give way to the cluster's; gives where. */
    public Path setAside(Document document) throws IOException {
        return setAside(Integer.toString(document.candidate().version()), document.bytes());
    }

    /** Never in the place of another that was kept. */
    private Path setAside(String version, byte[] bytes) throws IOException {
        for (int number = 1; ; number++) {
            var aside = live.resolveSibling(SET_ASIDE + version + (number == 1 ? "" : "." + number));
            boolean there = Files.exists(aside);
            if (!there) {
                AtomicFile.write(aside, bytes, MODE);
            }
            if (!there || Arrays.equals(Files.readAllBytes(aside), bytes)) {
                return aside;
            }
        }
    }

    /**
     * Keeps the live file if somebody has edited it and has not brought it into force, finished or not; gives where.
     */
    public Optional<Path> keepEdited(Document inForce, Document next) throws IOException {
        var bytes = Files.exists(live) ? XmlDeclaration.movedToStart(Files.readAllBytes(live)) : inForce.bytes();
        if (bytes.length == 0 || Arrays.equals(bytes, inForce.bytes()) || Arrays.equals(bytes, next.bytes())) {
            return Optional.empty();
        }
        var version = VERSION.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        return Optional.of(setAside(version.find() ? version.group(1) : "unfinished", bytes));
    }

    /** The files that had to give way and are still there. */
    public List<String> setAside() throws IOException {
        if (!Files.isDirectory(live.getParent())) {
            return List.of();
        }
        try (var files = Files.list(live.getParent())) {
            return files.map(Path::toString).filter(name -> name.contains("/" + SET_ASIDE)).sorted().toList();
        }
    }
}
