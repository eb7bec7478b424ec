package org.quorate.daemon;

import java.util.List;
import org.quorate.cli.CommandLine;

/** The options of one daemon beyond those that {@link Daemon} handles. Daemons take no other arguments. */
public final class DaemonOptions {
    private DaemonOptions() {}

    /**
     * Parses {@link Context#arguments}.
     *
     * @param letters as for getopt(3)
     * @throws StartFailure for anything but these options
     */
    public static CommandLine parse(String daemon, String letters, List<String> arguments) throws StartFailure {
        var line = CommandLine.read(letters, arguments);
        if (!line.words().isEmpty()) {
            throw usage(daemon, "unknown option " + line.words().getFirst());
        }
        if (line.mistake().isPresent()) {
            var wrong = line.mistake().get();
            throw usage(daemon, wrong.lacksArgument() ? "option " + wrong.option() + " requires an argument"
                    : wrong.isGarbled() ? wrong.getMessage() : "unknown option " + wrong.option());
        }
        return line;
    }

    /** A usage error that points to the daemon's help. */
    public static StartFailure usage(String daemon, String problem) {
        return new StartFailure(ExitStatus.USAGE, problem + "; try '" + daemon + " -h'");
    }
}
