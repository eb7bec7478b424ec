package org.quorate.postgres.data;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.postgres.core.fact.Inventory;
import org.quorate.postgres.core.fact.Inventory.Condition;
import org.quorate.postgres.host.TextFiles;

/**
 * The directories that make up a copy. PostgreSQL cannot tell whether a tablespace is as old as the data directory, so
 * both get the same stamp after each checkpoint.
 *
 * <p>Format 1 of the data directory's file has the lines {@code 1}, then the node, and then for each tablespace its
 * number, the stamps that it may have with commas between them, and its path.
 */
record Parts(Path data) {
    /** Backups leave out the files that begin like this, and do not get the tablespaces' stamps either. */
    static final String FILE = "pgsql_tmp.quorate-parts";
    /** Beside a tablespace's files, since a file among them would make DROP TABLESPACE fail. */
    private static final String STAMP = "quorate.stamp.";
    private static final String FORMAT = "1";

    private record Stamped(List<String> stamps, Path location) {}

    /** The node that has written the file; empty if there is none. */
    String owner() {
        return lines().stream().findFirst().orElse("");
    }

    private List<String> lines() {
        var lines = TextFiles.read(data.resolve(FILE)).lines().toList();
        return lines.indexOf(FORMAT) == 0 ? lines.subList(1, lines.size()) : List.of();
    }

    private SortedMap<String, Stamped> stamped() {
        var all = new TreeMap<String, Stamped>();
        lines().stream().skip(1).map(line -> line.split(" ", 3)).filter(words -> words.length == 3)
                .forEach(words -> all.put(words[0], new Stamped(List.of(words[1].split(",")), Path.of(words[2]))));
        return all;
    }

    /** With {@code restoring}, the tablespaces are not judged: the start of a backup first makes their links. */
    List<Inventory.Part> observe(int version, String stamp, Condition wal, boolean restoring) throws IOException {
        var parts = new ArrayList<>(List.of(part(Inventory.Kind.DATA, data, Condition.WHOLE),
                part(Inventory.Kind.WAL, target(data.resolve(DataDirectory.WAL)), wal)));
        var stamped = stamped();
        for (var link : tablespaces().entrySet()) {
            parts.add(part(Inventory.Kind.TABLESPACE, link.getValue(), restoring ? Condition.WHOLE
                    : condition(link.getValue(), version, stamp, stamped.getOrDefault(link.getKey(),
                            new Stamped(List.of(), data)))));
        }
        return parts;
    }

    private Condition condition(Path location, int version, String stamp, Stamped known) throws IOException {
        if (Staging.versions(location, version).isEmpty()) {
            return Condition.MISSING;
        }
        // A stamp that is gone shows nothing: somebody may have tidied up, or moved only the server's files.
        String found = stampOf(location, version);
        boolean otherStamp = known.location().equals(location) && !found.isEmpty() && !known.stamps().contains(found);
        return otherStamp || new NewestFiles(data).showsOlder(location, stamp) ? Condition.MISMATCHED
                : Condition.WHOLE;
    }

    private static Inventory.Part part(Inventory.Kind kind, Path path, Condition condition) {
        return new Inventory.Part(kind, path.toString(), condition, path.toFile().getUsableSpace(),
                path.toFile().getTotalSpace());
    }

    /** Their directories, by their numbers. */
    private SortedMap<String, Path> tablespaces() throws IOException {
        var all = new TreeMap<String, Path>();
        for (String name : TextFiles.names(data.resolve(Staging.LINKS))) {
            var link = data.resolve(Staging.LINKS).resolve(name);
            var location = target(link);
            if (!location.equals(link)) {
                all.put(name, location);
            }
        }
        return all;
    }

    private static Path target(Path path) throws IOException {
        try {
            return Files.isSymbolicLink(path) ? path.resolveSibling(Files.readSymbolicLink(path)) : path;
        } catch (NoSuchFileException _) {
            // The server has just dropped the tablespace.
            return path;
        }
    }

    private static String stampOf(Path location, int version) {
        return TextFiles.read(location.resolve(STAMP + version)).strip();
    }

    /** Notes that the parts belong together, and to this node. It writes nothing unless something has changed. */
    void stamp(String node, int version, String stamp) throws IOException {
        new NewestFiles(data).forget();
        var known = stamped();
        var tablespaces = tablespaces();
        tablespaces.values().removeIf(location -> !Files.isDirectory(location));
        var both = new TreeMap<String, Stamped>();
        var next = new TreeMap<String, Stamped>();
        tablespaces.forEach((number, location) -> {
            String old = stampOf(location, version);
            if (!old.isEmpty()) {
                both.put(number, new Stamped(old.equals(stamp) ? List.of(old) : List.of(old, stamp), location));
            }
            next.put(number, new Stamped(List.of(stamp), location));
        });
        // A crash between two of these writes must not look like a mismatch.
        write(node, both);
        for (var location : tablespaces.values()) {
            TextFiles.update(location.resolve(STAMP + version), stamp + "\n");
        }
        write(node, next);
        for (var dropped : known.values()) {
            if (!tablespaces.containsValue(dropped.location())) {
                Files.deleteIfExists(dropped.location().resolve(STAMP + version));
            }
        }
    }

    /** Notes the newest files of a server that has stopped. */
    void noteStop(int version, String stamp) throws IOException {
        var folders = new ArrayList<Path>();
        for (var location : tablespaces().values()) {
            folders.addAll(Staging.versions(location, version));
        }
        new NewestFiles(data).note(folders, stamp);
    }

    private void write(String node, SortedMap<String, Stamped> tablespaces) throws IOException {
        var text = new StringBuilder(FORMAT + "\n" + node + "\n");
        tablespaces.forEach((number, one) -> text.append(number).append(' ').append(String.join(",", one.stamps()))
                .append(' ').append(one.location()).append('\n'));
        TextFiles.update(data.resolve(FILE), text.toString());
    }
}
