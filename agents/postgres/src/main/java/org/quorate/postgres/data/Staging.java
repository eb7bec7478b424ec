package org.quorate.postgres.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.host.TextFiles;
import org.quorate.system.AtomicFile;

/**
 * A clone beside the old copy, and the moves that replace the one by the other. Each directory of the database, also
 * those of its WAL and its tablespaces, has its part of the clone inside, since it may be a file system of its own.
 * The name of the part in the data directory says how far the work is, so it can go on after a crash.
 */
record Staging(Resource resource) {
    /** The clone is being made. */
    static final String FILLING = "quorate.cloning";
    /** The clone is whole, and the old copy is being deleted. */
    static final String COMPLETE = "quorate.complete";
    /** The old copy is gone, and the clone is being moved up. */
    static final String MOVING = "quorate.moving";
    /** Everything beside it may be deleted. Release 0.3.0 leaves it behind if it is interrupted in its last step. */
    static final String DISCARDED = "quorate.cloned";

    static final String LINKS = "pg_tblspc";

    private static final List<String> KEPT = List.of(DataDirectory.LOST_AND_FOUND, FILLING);

    private Path data() {
        return resource.data();
    }

    Path wal() {
        return data().resolve(DataDirectory.WAL);
    }

    Path filling() {
        return data().resolve(FILLING);
    }

    /** Whether a directory has nothing to lose. */
    static boolean isBare(Path directory) throws IOException {
        return KEPT.containsAll(TextFiles.names(directory));
    }

    /** Creates the directories, checks that there is room, and removes what an earlier attempt has left. */
    void prepare(List<Path> tablespaces, int version, boolean mayDropOld) throws IOException {
        boolean requested = Files.exists(data().resolve(DataDirectory.CLONE_REQUEST));
        Files.createDirectories(data());
        if (Files.getPosixFilePermissions(data()).stream().anyMatch(bit -> bit.name().startsWith("OTHERS"))) {
            Files.setPosixFilePermissions(data(), PosixFilePermissions.fromString("rwx------"));
        }
        if (Files.exists(data().resolve(DISCARDED))) {
            discard();
        }
        prepareWal(requested);
        var own = targets(data());
        for (var location : tablespaces) {
            if (!Files.isDirectory(location) && !location.toFile().mkdirs() || !Files.isWritable(location)) {
                throw new IOException("the tablespace " + location + " is missing; create it for " + resource.user());
            }
            if (!own.contains(location) && !requested && !versions(location, version).isEmpty()) {
                throw new IOException("the tablespace " + location + " has other data; move that away");
            }
        }
        remove(tablespaces);
        for (var place : Stream.concat(Stream.of(data()), own.stream()).filter(Files::exists).toList()) {
            if (Trees.sizeBytes(place) > place.toFile().getUsableSpace()) {
                makeRoom(place, mayDropOld);
                return;
            }
        }
    }

    private void prepareWal(boolean requested) throws IOException {
        if (!Files.exists(wal(), LinkOption.NOFOLLOW_LINKS) && resource.walDirectory().isPresent()) {
            var target = resource.walDirectory().get();
            if (!requested && !isBare(target)) {
                throw new IOException(target + " has the WAL of another copy; move that away");
            }
            Files.createDirectories(target);
            Files.createSymbolicLink(wal(), target);
        } else if (!Files.exists(wal(), LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(wal());
        }
        if (!Files.isWritable(wal())) {
            throw new IOException(resource.user() + " cannot write to " + wal());
        }
    }

    private void makeRoom(Path place, boolean mayDropOld) throws IOException {
        if (!mayDropOld) {
            throw new IOException(place + " has no room for a second copy; create " + data().resolve(
                    DataDirectory.CLONE_REQUEST) + " to have the old one deleted first");
        }
        Files.createDirectory(data().resolve(DISCARDED));
        TextFiles.sync(data());
        discard();
    }

    /** Removes the parts of a clone that is not whole. */
    void remove(List<Path> tablespaces) throws IOException {
        for (var link : targets(filling())) {
            if (link.endsWith(FILLING)) {
                Trees.delete(link);
            }
        }
        for (var directory : Stream.concat(Stream.of(wal(), data()), tablespaces.stream()).toList()) {
            Trees.delete(directory.resolve(FILLING));
        }
    }

    private void discard() throws IOException {
        deleteOld(DISCARDED, targets(data()));
        Trees.delete(data().resolve(DISCARDED));
    }

    private void deleteOld(String marker, List<Path> tablespaces) throws IOException {
        String version = TextFiles.read(data().resolve(marker.equals(COMPLETE) ? COMPLETE : "").resolve("PG_VERSION"));
        for (var location : version.isBlank() ? List.<Path>of() : tablespaces) {
            for (var old : versions(location, Integer.parseInt(version.strip()))) {
                Trees.delete(old);
            }
        }
        Trees.deleteContent(wal(), KEPT);
        Trees.deleteContent(data(), List.of(DataDirectory.LOST_AND_FOUND, DataDirectory.WAL, marker));
    }

    /** Makes a whole clone the one that counts. */
    void complete(Mark mark) throws IOException {
        DataDirectory.remove(filling(), List.of("recovery.signal", "quorate.promote", DataDirectory.CLONE_REQUEST));
        DataDirectory.write(filling(), mark);
        AtomicFile.rename(filling(), data().resolve(COMPLETE));
    }

    /** Replaces the old copy, or goes on with that. */
    void install() throws IOException {
        var moving = data().resolve(MOVING);
        if (!Files.exists(moving)) {
            deleteOld(COMPLETE, targets(data().resolve(COMPLETE)).stream().filter(link -> link.endsWith(FILLING))
                    .map(Path::getParent).toList());
            AtomicFile.rename(data().resolve(COMPLETE), moving);
        }
        // The link of a tablespace is replaced by a rename, since a missing one could not be made again.
        for (String name : TextFiles.names(moving.resolve(LINKS))) {
            var link = moving.resolve(LINKS).resolve(name);
            if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).endsWith(FILLING)) {
                var location = Files.readSymbolicLink(link).getParent();
                Trees.moveContent(location.resolve(FILLING), location);
                Files.deleteIfExists(moving.resolve(FILLING));
                AtomicFile.rename(Files.createSymbolicLink(moving.resolve(FILLING), location), link);
            }
        }
        Trees.moveContent(wal().resolve(FILLING), wal());
        var stagedWal = moving.resolve(DataDirectory.WAL);
        if (!Files.isSymbolicLink(stagedWal)) {
            Trees.moveContent(stagedWal, wal());
        }
        Files.deleteIfExists(stagedWal);
        Trees.moveContent(moving, data());
    }

    /** The directories of the tablespaces of a copy. */
    private static List<Path> targets(Path copy) throws IOException {
        var targets = new ArrayList<Path>();
        for (String name : TextFiles.names(copy.resolve(LINKS))) {
            if (Files.isSymbolicLink(copy.resolve(LINKS).resolve(name))) {
                targets.add(Files.readSymbolicLink(copy.resolve(LINKS).resolve(name)));
            }
        }
        return targets;
    }

    /** A tablespace has one directory for each major version that uses it. */
    static List<Path> versions(Path location, int version) throws IOException {
        return TextFiles.names(location).stream().filter(name -> name.startsWith("PG_" + version + "_"))
                .map(location::resolve).toList();
    }
}
