package org.quorate.packaging;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The files of a package.
 *
 * @param entries by absolute path, so a directory precedes its files
 */
record Payload(SortedMap<String, Entry> entries) {
    private static final Pattern OWN_DIRECTORY = Pattern.compile(".*/(quorate[^/]*|cluster)(/.*)?");
    private static final Pattern GLIBC = Pattern.compile("\0GLIBC_2\\.(\\d+)");

    sealed interface Entry {
        default int mode() {
            return switch (this) {
                case Directory _ -> 0755;
                case Link _ -> 0777;
                case File file -> file.executable() ? 0755 : 0644;
            };
        }
    }

    record Directory() implements Entry {}

    record Link(String target) implements Entry {}

    record File(byte[] bytes, boolean executable) implements Entry {}

    Payload() {
        this(new TreeMap<>());
    }

    /** Adds everything below a directory, if that exists. */
    void addTree(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            return;
        }
        try (var paths = Files.walk(root)) {
            for (Path path : paths.skip(1).toList()) {
                add("/" + root.relativize(path), read(path));
            }
        }
    }

    private static Entry read(Path path) throws IOException {
        if (Files.isSymbolicLink(path)) {
            return new Link(Files.readSymbolicLink(path).toString());
        }
        return Files.isDirectory(path) ? new Directory() : new File(Files.readAllBytes(path), Files.isExecutable(path));
    }

    void addText(String path, String text) {
        add(path, new File(text.getBytes(UTF_8), text.startsWith("#!")));
    }

    private void add(String path, Entry entry) {
        entries.put(path, entry);
        if (path.lastIndexOf('/') > 0) {
            add(path.substring(0, path.lastIndexOf('/')), new Directory());
        }
    }

    SortedMap<String, File> files() {
        var files = new TreeMap<String, File>();
        entries.forEach((path, entry) -> {
            if (entry instanceof File file) {
                files.put(path, file);
            }
        });
        return files;
    }

    /** For rpm and tar, which would change the mode of such a directory, or replace it if it is a link. */
    Payload withoutSystemDirectories() {
        var own = new TreeMap<>(entries);
        own.keySet().removeIf(path -> entries.get(path) instanceof Directory && !OWN_DIRECTORY.matcher(path).matches());
        return new Payload(own);
    }

    /** The processor of the native code; fails if that is for several. */
    Architecture architecture() {
        var firstFiles = new TreeMap<Architecture, String>();
        files().forEach((path, file) -> firstFiles.putIfAbsent(Architecture.of(file.bytes()), path));
        firstFiles.remove(Architecture.ANY);
        if (firstFiles.size() > 1) {
            throw new IllegalStateException("one package has code for several processors: " + firstFiles);
        }
        return firstFiles.isEmpty() ? Architecture.ANY : firstFiles.firstKey();
    }

    /** The glibc version that the native code needs; empty without such code. */
    Optional<String> glibc() {
        return files().values().stream().map(File::bytes)
                .filter(bytes -> Architecture.of(bytes) != Architecture.ANY)
                .flatMap(bytes -> GLIBC.matcher(new String(bytes, ISO_8859_1)).results())
                .map(symbol -> Integer.valueOf(symbol.group(1))).max(Integer::compare).map(minor -> "2." + minor);
    }
}
