package org.quorate.postgres.server;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.postgres.host.Resource;
import org.quorate.time.Clock;
import org.quorate.time.Moment;

/**
 * Lists the unlogged tables of all databases that are not empty. Each has a file that ends in {@code _init}, so only
 * the databases with such files are asked for names. A connection to each would cost too much, and be in the way of
 * {@code DROP DATABASE}.
 */
final class UnloggedTables {
    /** A check waits this long; the next one has the result of a slower search. */
    private static final Duration WAIT = Duration.ofMillis(500);
    private static final Duration LIMIT = Duration.ofSeconds(5);
    /** A renaming changes no file. */
    private static final Duration NAMES_LAST = Duration.ofMinutes(1);
    /** A second change in the same tick of the file system's clock would not show in a directory's time. */
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final String SUFFIX = "_init";
    /** Indexes, and the sequences of columns, have no name of their own here. */
    private static final String RELATIONS = """
            select relfilenode, case when relkind = 'r' or relkind = 'S' and not exists (select from pg_depend
                    where classid = 'pg_class'::regclass and objid = c.oid and deptype in ('a', 'i'))
                then format('%I.%I.%I', current_database(), nspname, relname) else '' end
            from pg_class c join pg_namespace n on n.oid = relnamespace where relpersistence = 'u'""";

    private final Resource resource;
    private Optional<Thread> running = Optional.empty();
    /** These two belong to the running search. The second is by the OID of the database. */
    private Map<Path, Listing> listings = Map.of();
    private Map<String, Names> databases = Map.of();
    private volatile List<String> found = List.of();

    /** The numbers of the {@code _init} files in a directory with this time. */
    private record Listing(FileTime modified, boolean settled, Set<String> files) {}

    /** The names for the files of a database, empty for one without a name. Other files are of an open transaction. */
    private record Names(Map<String, String> byFile, Moment read) {}

    UnloggedTables(Resource resource) {
        this.resource = resource;
    }

    /** Their names, each with database and schema. The search has a thread of its own, since a disk can hang. */
    List<String> look(Postmaster server, int version) {
        if (running.filter(Thread::isAlive).isEmpty()) {
            running = Optional.of(Thread.ofPlatform().daemon().name("unlogged").start(() -> search(server, version)));
            try {
                running.get().join(WAIT);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        return found;
    }

    private void search(Postmaster server, int version) {
        try {
            var next = new TreeMap<String, Names>();
            var present = filesByDatabase(version);
            present.forEach((oid, files) -> next.put(oid, Optional.ofNullable(databases.get(oid))
                    .filter(known -> known.byFile().keySet().equals(files.keySet())
                            && Clock.MONOTONIC.now().isBefore(known.read().plus(NAMES_LAST)))
                    .orElseGet(() -> ask(server, oid, files.keySet()))));
            databases = next;
            found = present.entrySet().stream().flatMap(database -> database.getValue().entrySet().stream()
                            .filter(file -> hasPages(file.getValue()))
                            .map(file -> next.get(database.getKey()).byFile().getOrDefault(file.getKey(), "")))
                    .filter(name -> !name.isEmpty()).distinct().sorted().toList();
        } catch (IOException | DirectoryIteratorException unreadable) {
            found = List.of("(not known, because a directory cannot be read)");
        }
    }

    /** Deleted rows count until a vacuum has given their pages back. A sequence always has a page. */
    private static boolean hasPages(Path init) {
        String name = init.getFileName().toString();
        return init.resolveSibling(name.substring(0, name.length() - SUFFIX.length())).toFile().length() > 0;
    }

    private Map<String, Map<String, Path>> filesByDatabase(int version) throws IOException {
        var folders = new ArrayList<>(entries(resource.data().resolve("base"), "[0-9]*"));
        for (var tablespace : entries(resource.data().resolve("pg_tblspc"), "[0-9]*")) {
            for (var own : entries(tablespace, "PG_" + version + "_*")) {
                folders.addAll(entries(own, "[0-9]*"));
            }
        }
        var next = new HashMap<Path, Listing>();
        var files = new TreeMap<String, Map<String, Path>>();
        for (var folder : folders) {
            list(folder).ifPresent(listing -> {
                next.put(folder, listing);
                listing.files().forEach(file ->
                        files.computeIfAbsent(folder.getFileName().toString(), _ -> new TreeMap<>())
                                .put(file, folder.resolve(file)));
            });
        }
        listings = next;
        return files;
    }

    /** Empty for a database that has just been dropped, and for a stray file. */
    private Optional<Listing> list(Path folder) throws IOException {
        if (!folder.getFileName().toString().matches("[0-9]{1,10}") || !Files.isDirectory(folder)) {
            return Optional.empty();
        }
        var modified = Files.getLastModifiedTime(folder);
        var known = listings.get(folder);
        if (known != null && known.settled() && known.modified().equals(modified)) {
            return Optional.of(known);
        }
        boolean settled = modified.toInstant().plus(TICK).isBefore(Instant.now());
        var files = new TreeSet<String>();
        entries(folder, "[0-9]*" + SUFFIX).forEach(file -> files.add(file.getFileName().toString()));
        return Optional.of(new Listing(modified, settled, files));
    }

    private static List<Path> entries(Path folder, String glob) throws IOException {
        var all = new ArrayList<Path>();
        try (var entries = Files.newDirectoryStream(folder, glob)) {
            entries.forEach(all::add);
        } catch (NoSuchFileException _) {
            return List.of();
        }
        return all;
    }

    /** A database that admits no login is named as a whole. Each attempt is logged, so the next waits a while. */
    private Names ask(Postmaster server, String oid, Set<String> present) {
        var now = Clock.MONOTONIC.now();
        String database = "database " + oid;
        try (var first = new Sql(server, resource.user(), LIMIT)) {
            var named = first.rows("select datname from pg_database where oid = " + oid, row -> row.getString(1));
            if (named.isEmpty()) {
                return new Names(Map.of(), now);
            }
            database = named.getFirst();
            try (var sql = new Sql(server, resource.user(), database, LIMIT)) {
                var names = new TreeMap<String, String>();
                sql.rows(RELATIONS, row -> names.put(row.getString(1) + SUFFIX, row.getString(2)));
                return new Names(names, now);
            }
        } catch (SQLException refused) {
            String all = database + ".*";
            return new Names(present.stream().collect(Collectors.toMap(file -> file, _ -> all)), now);
        }
    }
}
