package org.quorate.demo.site;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A host on one of the networks that is not a blade: it has an address, and processes of this machine run at it. */
public final class Station {
    private final SiteNamespaces ground;
    private final String name;

    Station(SiteNamespaces ground, String name) {
        this.ground = ground;
        this.name = name;
    }

    /** Runs a command at it. */
    public Output run(Duration limit, String... command) {
        return Output.of(limit, asking(command));
    }

    /** Starts a command at it that goes on; it ends with the site at the latest. */
    public Process start(String... command) throws IOException {
        return new ProcessBuilder(asking(command)).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    }

    /** The same for a command that outlives this program. It must not keep this program's output open. */
    Process startDetached(String... command) throws IOException {
        return new ProcessBuilder(asking(command)).redirectErrorStream(true).start();
    }

    /** The command line that runs a command at it. */
    List<String> asking(String... command) {
        return ground.asking(Stream.concat(Stream.of("at", name), Stream.of(command)).toArray(String[]::new));
    }
}
