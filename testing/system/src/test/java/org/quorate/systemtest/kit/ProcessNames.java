package org.quorate.systemtest.kit;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.demo.site.Blade;

/**
 * Reads the names of one machine's processes, cheaply enough for many looks a second. It leaves out JVMs and their
 * supervisors, and does not read them again: no worker is one of them or their direct child. For one thread at a time.
 */
public final class ProcessNames {
    private static final int ENOUGH_BYTES = 256;

    /** The folders of the processes that the last look left out. A process that ends is forgotten, with its pid. */
    private Set<File> leftOut = Set.of();

    /** The first word of each command line, by the machine's own pid; empty while the machine is off. */
    public SortedMap<Integer, String> on(Blade machine) {
        return machine.root().map(root -> in(root.resolve("proc"))).orElseGet(TreeMap::new);
    }

    SortedMap<Integer, String> in(Path proc) {
        var names = new TreeMap<Integer, String>();
        var leaveOut = new HashSet<File>();
        // Null if the power was cut just now.
        File[] processes = proc.toFile().listFiles((_, name) -> Character.isDigit(name.charAt(0)));
        for (File process : processes == null ? new File[0] : processes) {
            if (leftOut.contains(process)) {
                leaveOut.add(process);
                continue;
            }
            String line = commandLine(process);
            String name = line.split("\0", 2)[0];
            if (name.endsWith("/bin/java") || line.contains("\0--guard\0")) {
                leaveOut.add(process);
            } else {
                names.put(Integer.valueOf(process.getName()), name);
            }
        }
        leftOut = leaveOut;
        return names;
    }

    private static String commandLine(File process) {
        try (var file = new FileInputStream(new File(process, "cmdline"))) {
            var bytes = new byte[ENOUGH_BYTES];
            return new String(bytes, 0, Math.max(0, file.read(bytes)), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }
}
