package org.quorate.rgmanager.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds the units that a script has stopped, and whose processes go on. The unit that systemd makes of an init script
 * has {@code KillMode=process}, so it is inactive as soon as that script returns.
 *
 * @param hierarchy where the control groups are mounted
 */
record StoppedUnits(Path hierarchy) {
    private static final String SHOW = "exec systemctl show -p ActiveState -p ActiveExitTimestampMonotonic -- \"$0\"";
    private static final String LEFT_AT = "ActiveExitTimestampMonotonic=";

    /** The groups of the mentioned units that are not active since a time of {@link System#nanoTime}. */
    List<ControlGroup> since(long nanos, Mentions mentions) throws IOException, InterruptedException {
        var stopped = new ArrayList<ControlGroup>();
        for (var unit : unitsIn(new ControlGroup(hierarchy.resolve("system.slice")))
                .filter(group -> mentions.include(group.name()) && group.isPopulated()).toList()) {
            var state = ShellQuery.ask(SHOW, List.of(unit.name())).lines().toList();
            if (state.stream().anyMatch(line -> line.matches("ActiveState=(inactive|deactivating|failed)"))
                    && state.stream().anyMatch(line -> line.startsWith(LEFT_AT)
                            && Long.parseLong(line.substring(LEFT_AT.length()))
                                    >= TimeUnit.NANOSECONDS.toMicros(nanos))) {
                stopped.add(unit);
            }
        }
        return stopped;
    }

    /** The instances of a template are in a slice of their own. */
    private static Stream<ControlGroup> unitsIn(ControlGroup slice) {
        return slice.children().flatMap(child -> child.name().endsWith(".slice") ? unitsIn(child) : Stream.of(child));
    }
}
