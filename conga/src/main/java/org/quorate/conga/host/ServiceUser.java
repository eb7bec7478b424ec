package org.quorate.conga.host;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.Optional;
import java.util.stream.LongStream;
import org.quorate.system.Paths;

/** The system user that a program started by root switches to. */
public record ServiceUser(int uid, int gid) {
    /** Empty if there is no such user, if this process is not root, and under QUORATE_ROOT. */
    public static Optional<ServiceUser> find(String name, Paths paths) throws IOException {
        if (!isRoot() || paths.root().getNameCount() > 0) {
            return Optional.empty();
        }
        return NameService.entryOf(name).map(entry ->
                new ServiceUser(Integer.parseUnsignedInt(entry.get(2)), Integer.parseUnsignedInt(entry.get(3))));
    }

    public static boolean isRoot() throws IOException {
        return call("geteuid") == 0;
    }

    /** Hands over a folder that root owns. The folder comes last, so the user cannot change it during the walk. */
    public void takeOver(Path folder) throws IOException {
        if (Files.getAttribute(Files.createDirectories(folder), "unix:uid").equals(0)) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            try (var files = Files.walk(folder.toRealPath())) {
                for (var file : files.toList().reversed()) {
                    own(file, LinkOption.NOFOLLOW_LINKS);
                }
            }
        }
    }

    public void own(Path file, LinkOption... links) throws IOException {
        Files.setAttribute(file, "unix:uid", uid, links);
        Files.setAttribute(file, "unix:gid", gid, links);
    }

    /** Gives up root for good. libc does that for all threads. */
    public void become() throws IOException {
        // Opens all jars now, because they may be in a folder that only root can enter.
        Collections.list(ClassLoader.getSystemResources("META-INF/MANIFEST.MF"));
        if (call("setgroups", 0, 0) != 0 || call("setgid", gid) != 0 || call("setuid", uid) != 0) {
            throw new IOException("cannot switch to user id " + uid + "; allow CAP_SETUID and CAP_SETGID");
        }
    }

    @SuppressWarnings("restricted")
    private static int call(String function, long... arguments) throws IOException {
        var linker = Linker.nativeLinker();
        var layouts = Collections.nCopies(arguments.length, JAVA_LONG).toArray(MemoryLayout[]::new);
        try {
            return (int) linker.downcallHandle(linker.defaultLookup().findOrThrow(function),
                    FunctionDescriptor.of(JAVA_INT, layouts))
                    .invokeWithArguments(LongStream.of(arguments).boxed().toList());
        } catch (Throwable failed) {
            throw new IOException("cannot call " + function + ": " + failed.getMessage(), failed);
        }
    }
}
