package org.quorate.agents.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.agents.files.FileRoots.Reason;
import org.quorate.agents.files.FileRoots.Root;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.protocol.ccs.ServiceFile;
import org.quorate.protocol.ccs.ServiceFile.Kind;
import org.quorate.protocol.ccs.ServiceFile.Summary;
import org.quorate.system.Paths;
import org.quorate.wire.peer.Digest;

/**
 * Lists the files of services on this node. A root that is a symbolic link is followed, and a link inside a folder is
 * not. A file is read again only after it has changed. Any thread may ask, and a call can hang with a disk.
 */
public final class FileLister {
    /** The limits of one root. They suit settings and certificates, and keep data out. */
    static final int MOST_ENTRIES = 2000;
    static final long MOST_BYTES = 16L << 20;
    private static final int PERMISSIONS = 0777;

    private final Map<Path, Known> known = new ConcurrentHashMap<>();

    /** An entry, and the attributes of its inode by which it is known to be unchanged. */
    private record Known(Map<String, Object> stamp, Optional<ServiceFile> file) {}

    /** The form in which bytes get their digest. */
    public record Content(byte[] bytes) {}

    /** The state of each root of the services that a node may run. */
    public List<Summary> summaries(Element cluster, String node, Paths paths) {
        var roots = new FileRoots(cluster, paths);
        return ServiceSettings.allOf(cluster).values().stream().filter(service -> roots.concern(service, node))
                .flatMap(service -> roots.of(service).stream().flatMap(root -> state(roots, root).stream()
                        .map(state -> new Summary(service.name(), root.path().toString(), state)))).toList();
    }

    private Optional<String> state(FileRoots roots, Root root) {
        try {
            var files = list(roots, root);
            return !files.isEmpty() || root.reason() == Reason.UNIT
                    ? Optional.of(digest(files.toString().getBytes(UTF_8)))
                    : Optional.of(Summary.MISSING).filter(_ -> root.reason() == Reason.NAMED);
        } catch (IOException unlisted) {
            return Optional.of(Summary.TOO_LARGE).filter(_ -> root.reason() == Reason.NAMED);
        }
    }

    /** All that is at or below a root, each folder before its content; nothing if it does not exist. */
    public List<ServiceFile> list(FileRoots roots, Root root) throws IOException {
        var listing = new Listing(roots, root.path());
        if (Files.exists(roots.placeOf(root.path()))) {
            listing.add(root.path(), roots.placeOf(root.path()).toRealPath());
        }
        return listing.files;
    }

    static String digest(byte[] bytes) {
        return Digest.of(new Content(bytes)).text();
    }

    /** The bytes of a file that is no link. */
    static byte[] read(Path place) throws IOException {
        try (var in = Files.newInputStream(place, NOFOLLOW_LINKS)) {
            return in.readNBytes((int) MOST_BYTES);
        }
    }

    private final class Listing {
        private final FileRoots roots;
        private final Path root;
        private final List<ServiceFile> files = new ArrayList<>();
        private long bytes;

        Listing(FileRoots roots, Path root) {
            this.roots = roots;
            this.root = root;
        }

        void add(Path name, Path place) throws IOException {
            var stamp = Files.readAttributes(place, "unix:ino,ctime,size,mode", NOFOLLOW_LINKS);
            bytes += (long) stamp.get("size");
            if (files.size() >= MOST_ENTRIES || bytes > MOST_BYTES) {
                throw new IOException(root + " has more than " + MOST_ENTRIES + " entries or " + (MOST_BYTES >> 20)
                        + " MiB; name only the settings in it");
            }
            var entry = known.get(name);
            if (entry == null || !entry.stamp().equals(stamp)) {
                entry = new Known(stamp, describe(name, place, (int) stamp.get("mode") & PERMISSIONS));
                known.put(name, entry);
            }
            entry.file().ifPresent(files::add);
            if (entry.file().filter(file -> file.kind() == Kind.FOLDER).isPresent()) {
                addContent(name, place);
            }
        }

        private void addContent(Path name, Path place) throws IOException {
            try (var children = Files.list(place)) {
                for (var child : children.limit(MOST_ENTRIES).map(Path::getFileName).sorted().toList()) {
                    if (Files.isSymbolicLink(place.resolve(child)) || !roots.isShared(name.resolve(child))) {
                        add(name.resolve(child), place.resolve(child));
                    }
                }
            } catch (UncheckedIOException unreadable) {
                throw unreadable.getCause();
            }
        }
    }

    /** Empty for a socket, a pipe or a device. */
    private static Optional<ServiceFile> describe(Path name, Path place, int mode) throws IOException {
        var attributes = Files.readAttributes(place, PosixFileAttributes.class, NOFOLLOW_LINKS);
        if (attributes.isSymbolicLink()) {
            return Optional.of(new ServiceFile(name.toString(), Kind.LINK, Files.readSymbolicLink(place).toString(), 0,
                    "", ""));
        }
        return attributes.isOther() ? Optional.empty() : Optional.of(new ServiceFile(name.toString(),
                attributes.isDirectory() ? Kind.FOLDER : Kind.FILE, attributes.isDirectory() ? "" : digest(read(place)),
                mode, attributes.owner().getName(), attributes.group().getName()));
    }
}
