package org.quorate.systemtest.trio;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.ProcessNames;

/**
 * The resources that run on a blade, according to the kernel: processes that call themselves {@code work:} or {@code
 * VM:}.
 */
final class Running {
    /** Behind the name of what runs a second time on the same blade. */
    static final String AGAIN = " again";

    private Running() { }

    /** By name such as {@code work:web}, to the process as the blade numbers it; nothing of a blade that is off. */
    static SortedMap<String, Integer> on(Blade blade) {
        return on(blade, new ProcessNames());
    }

    /** Like {@link #on(Blade)}, for a watch that looks again and again. */
    static SortedMap<String, Integer> on(Blade blade, ProcessNames names) {
        SortedMap<String, Integer> running = new TreeMap<>();
        names.on(blade).forEach((pid, name) -> {
            // A VM that is paused, or not all there yet, is none that does anything.
            if (name.startsWith("work:") || name.startsWith("guest:") && !isStopped(blade, pid)) {
                running.put(running.containsKey(name) ? name + AGAIN : name, pid);
            }
        });
        return running;
    }

    private static boolean isStopped(Blade blade, int pid) {
        Optional<Path> root = blade.root();
        try {
            return root.isEmpty() || Files.readString(root.get().resolve("proc/" + pid + "/stat")).contains(") T ");
        } catch (IOException ended) {
            // What has ended is as little alive as what is stopped.
            return true;
        }
    }
}
