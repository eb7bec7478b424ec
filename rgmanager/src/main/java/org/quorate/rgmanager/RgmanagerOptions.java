package org.quorate.rgmanager;

import java.util.List;
import org.quorate.daemon.DaemonOptions;
import org.quorate.daemon.StartFailure;

/**
 * The command line, less what all daemons understand.
 *
 * @param debug      {@code -d}, or {@code RGMANAGER_DEBUG} in the environment: the machine is never rebooted
 * @param noWatchdog {@code -w}: the machine is never rebooted
 * @param noInit     {@code -N}: what may be left behind is not stopped first
 */
record RgmanagerOptions(boolean debug, boolean noWatchdog, boolean noInit) {
    static final String HELP = """
              -d, -w       never reboot the node (implied by -D)
              -N           do not stop leftover resources at start
              -q           accepted for compatibility, ignored
            """;

    static RgmanagerOptions of(List<String> arguments) throws StartFailure {
        var line = DaemonOptions.parse("rgmanager", "dwNq", arguments);
        boolean debug = line.has('d') || System.getenv("RGMANAGER_DEBUG") != null;
        return new RgmanagerOptions(debug, debug || line.has('w'), line.has('N'));
    }
}
